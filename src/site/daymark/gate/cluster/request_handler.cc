#include "daymark/gate/cluster/request_handler.h"

#include <algorithm>

#include "daymark/base/errors.h"
#include "daymark/cluster/errors.h"

namespace daymark::cluster {

namespace {

Outcome<std::vector<Byte>> place_answer(const Outcome<Allocation>& place) {
  if (!place) return std::unexpected(place.error());
  return pod_answer([&](cbor::Writer& out) { put_place(out, *place); });
}

Outcome<std::vector<Byte>> done_answer(const Outcome<void>& done) {
  if (!done) return std::unexpected(done.error());
  return pod_answer([](cbor::Writer& out) { out.put_null(); });
}

}  // namespace

std::vector<Byte> RequestHandler::answer(ByteView request, AccessRight right,
                                         const QuotaCaller& caller) {
  const std::lock_guard lock(mutex_);
  Outcome<std::vector<Byte>> out = act(request, right, caller);
  if (!out && out.error().error.code == errc::file_not_written) write_failed_ = true;
  return out ? *std::move(out) : pod_refusal(out.error());
}

Outcome<void> RequestHandler::attend() {
  const std::lock_guard lock(mutex_);
  return pods_.attend();
}

Outcome<std::vector<Byte>> RequestHandler::act(ByteView request, AccessRight right,
                                               const QuotaCaller& caller) {
  cbor::Reader in(request);
  DAYMARK_TRY(const QuotaOp op, read_pod_op(in));
  if (only_reads(op)) return look(op, in);
  if (right != AccessRight::change) return refuse(errc::pod_reader, "register");
  return change(op, in, caller);
}

Outcome<std::vector<Byte>> RequestHandler::look(QuotaOp op, cbor::Reader& in) {
  DAYMARK_TRY(const std::string_view job, in.read_text(cluster::job_name_max));
  DAYMARK_CHECK(in.expect_end());
  if (op == QuotaOp::sum) {
    // After a failed write, the total omits the jobs that could not be stored. A successful
    // response would also make hosts think that the outage is over.
    if (write_failed_) DAYMARK_CHECK(pods_.check_writable());
    write_failed_ = false;
    return pod_answer([&](cbor::Writer& out) { put_sum(out, pods_.sum(std::string(job))); });
  }
  std::vector<AllocationSummary> list = pods_.list();
  std::erase_if(list, [&](const AllocationSummary& view) { return view.job <= job; });
  list.resize(std::min(list.size(), pod_list_max));
  return pod_answer([&](cbor::Writer& out) {
    out.open_array(list.size());
    for (const AllocationSummary& view : list)
      put_view(out, view);
  });
}

Outcome<std::vector<Byte>> RequestHandler::change(QuotaOp op, cbor::Reader& in,
                                                  const QuotaCaller& caller) {
  if (op == QuotaOp::open) {
    DAYMARK_TRY(const AllocationRequest wish, read_wish(in));
    DAYMARK_CHECK(in.expect_end());
    return place_answer(pods_.open_pod(wish, caller));
  }
  if (op == QuotaOp::renew) {
    DAYMARK_TRY(const RenewRequest wish, read_renewal(in));
    DAYMARK_CHECK(in.expect_end());
    return place_answer(pods_.renew(wish.job, wish.life, caller));
  }
  if (op == QuotaOp::count) {
    DAYMARK_TRY(const RankCount count, read_count(in));
    DAYMARK_CHECK(in.expect_end());
    return done_answer(pods_.count(count, caller));
  }
  if (op == QuotaOp::back) {
    DAYMARK_TRY(const BackingReport backing, read_backing(in));
    DAYMARK_CHECK(in.expect_end());
    return done_answer(pods_.back(backing, caller));
  }
  return op == QuotaOp::close ? done_answer(close(in, caller)) : sign(in, caller);
}

Outcome<void> RequestHandler::close(cbor::Reader& in, const QuotaCaller& caller) {
  DAYMARK_CHECK(in.enter_array_of(2));
  DAYMARK_TRY(const std::string_view job, in.read_text(cluster::job_name_max));
  DAYMARK_TRY(const std::uint64_t why, in.read_unsigned_up_to(0xFFFF));
  DAYMARK_CHECK(in.expect_end());
  return pods_.close(std::string(job), static_cast<Errc>(why), caller);
}

Outcome<std::vector<Byte>> RequestHandler::sign(cbor::Reader& in, const QuotaCaller& caller) {
  DAYMARK_TRY(AllocationDetails signed_for, cluster::read_opening(in));
  DAYMARK_CHECK(in.expect_end());
  DAYMARK_TRY(const std::uint32_t own,
              pods_.sign(signed_for.job, std::move(signed_for.signatures), caller));
  return pod_answer([&](cbor::Writer& out) { out.put_unsigned(own); });
}

}  // namespace daymark::cluster
