#include "daymark/gate/cluster/request_handler.h"

#include <algorithm>

#include "daymark/base/errors.h"
#include "daymark/cbor/items.h"
#include "daymark/cluster/errors.h"

namespace daymark::cluster {

namespace {

Outcome<std::vector<Byte>> allocation_response(const Outcome<Allocation>& allocation) {
  if (!allocation) return std::unexpected(allocation.error());
  return pod_answer([&](cbor::Writer& out) { put_place(out, *allocation); });
}

Outcome<std::vector<Byte>> empty_response(const Outcome<void>& done) {
  if (!done) return std::unexpected(done.error());
  return pod_answer([](cbor::Writer& out) { out.put_null(); });
}

}  // namespace

std::vector<Byte> RequestHandler::answer(ByteView request, AccessRight right,
                                         const QuotaCaller& caller) {
  const std::lock_guard lock(mutex_);
  Outcome<std::vector<Byte>> out = dispatch(request, right, caller);
  if (!out && out.error().error.code == errc::file_not_written) write_failed_ = true;
  return out ? *std::move(out) : pod_refusal(out.error());
}

Outcome<void> RequestHandler::tick() {
  const std::lock_guard lock(mutex_);
  return service_.tick();
}

Outcome<std::vector<Byte>> RequestHandler::dispatch(ByteView request, AccessRight right,
                                                    const QuotaCaller& caller) {
  cbor::Reader in(request);
  DAYMARK_TRY(const QuotaOp op, read_pod_op(in));
  if (only_reads(op)) return serve_read(op, in);
  if (right != AccessRight::change) return refuse(errc::pod_reader, "register");
  return serve_change(op, in, caller);
}

Outcome<std::vector<Byte>> RequestHandler::serve_read(QuotaOp op, cbor::Reader& in) {
  DAYMARK_TRY(const std::string_view job, in.read_text(cluster::job_name_max));
  DAYMARK_CHECK(in.expect_end());
  if (op == QuotaOp::sum) {
    // After a failed write, the total omits the jobs that could not be stored. A successful
    // response would also make hosts think that the outage is over.
    if (write_failed_) DAYMARK_CHECK(service_.check_writable());
    write_failed_ = false;
    return pod_answer([&](cbor::Writer& out) { put_sum(out, service_.sum(std::string(job))); });
  }
  std::vector<AllocationSummary> list = service_.list();
  std::erase_if(list, [&](const AllocationSummary& view) { return view.job <= job; });
  list.resize(std::min(list.size(), pod_list_max));
  return pod_answer([&](cbor::Writer& out) { cbor::put_list(out, list, put_view); });
}

Outcome<std::vector<Byte>> RequestHandler::serve_change(QuotaOp op, cbor::Reader& in,
                                                        const QuotaCaller& caller) {
  if (op == QuotaOp::open) {
    DAYMARK_TRY(const AllocationRequest request, read_wish(in));
    DAYMARK_CHECK(in.expect_end());
    return allocation_response(service_.allocate(request, caller));
  }
  if (op == QuotaOp::renew) {
    DAYMARK_TRY(const RenewRequest request, read_renewal(in));
    DAYMARK_CHECK(in.expect_end());
    return allocation_response(service_.renew(request.job, request.life, caller));
  }
  if (op == QuotaOp::count) {
    DAYMARK_TRY(const RankCount count, read_count(in));
    DAYMARK_CHECK(in.expect_end());
    return empty_response(service_.count(count, caller));
  }
  if (op == QuotaOp::back) {
    DAYMARK_TRY(const BackingReport backing, read_backing(in));
    DAYMARK_CHECK(in.expect_end());
    return empty_response(service_.back(backing, caller));
  }
  return op == QuotaOp::close ? empty_response(close(in, caller)) : sign(in, caller);
}

Outcome<void> RequestHandler::close(cbor::Reader& in, const QuotaCaller& caller) {
  DAYMARK_CHECK(in.enter_array_of(2));
  DAYMARK_TRY(const std::string_view job, in.read_text(cluster::job_name_max));
  DAYMARK_TRY(const std::uint64_t why, in.read_unsigned_up_to(0xFFFF));
  DAYMARK_CHECK(in.expect_end());
  return service_.close(std::string(job), static_cast<Errc>(why), caller);
}

Outcome<std::vector<Byte>> RequestHandler::sign(cbor::Reader& in, const QuotaCaller& caller) {
  DAYMARK_TRY(AllocationDetails signed_for, cluster::read_opening(in));
  DAYMARK_CHECK(in.expect_end());
  DAYMARK_TRY(const std::uint32_t own,
              service_.sign(signed_for.job, std::move(signed_for.signatures), caller));
  return pod_answer([&](cbor::Writer& out) { out.put_unsigned(own); });
}

}  // namespace daymark::cluster
