#include "daymark/gate/cluster/quota_protocol.h"

#include "daymark/cbor/items.h"
#include "daymark/cbor/layout.h"
#include "daymark/cluster/errors.h"

namespace daymark::cluster {

namespace {

constexpr std::uint64_t message_version = 1;
constexpr std::size_t error_text_max = 1024;

/// The *Parts structs mirror the request types, with string views in place of strings.
struct RequestParts {
  std::string_view job;
  Millis life;
  ClusterLimit bound;
  std::uint32_t chips = 0;
};

constexpr auto request_layout = cbor::layout<RequestParts>(
    cbor::items(5, field::pod_job),
    DAYMARK_MEMBER(RequestParts, job, field::pod_job, cluster::job_name_max),
    DAYMARK_MEMBER(RequestParts, chips, field::pod_job),
    DAYMARK_MEMBER(RequestParts, life, field::pod_job),
    DAYMARK_MEMBER(RequestParts, bound.chips, field::pod_job),
    DAYMARK_MEMBER(RequestParts, bound.observed, field::pod_job));

constexpr auto allocation_layout = cbor::layout<Allocation>(
    cbor::items(5, field::pod_job), DAYMARK_MEMBER(Allocation, job, field::pod_job),
    DAYMARK_MEMBER(Allocation, chips, field::pod_job),
    DAYMARK_MEMBER(Allocation, sum, field::pod_job),
    DAYMARK_MEMBER(Allocation, until, field::pod_job),
    DAYMARK_MEMBER(Allocation, is_new, field::pod_job));

constexpr auto sum_layout = cbor::layout<ClusterUsage>(
    cbor::items(3, field::pod_job), DAYMARK_MEMBER(ClusterUsage, others, field::pod_job),
    DAYMARK_MEMBER(ClusterUsage, bound.chips, field::pod_job),
    DAYMARK_MEMBER(ClusterUsage, bound.observed, field::pod_job));

struct CountParts {
  std::string_view job;
  std::string_view host;
  HostRanks ranks;
  ClusterLimit bound;
};

constexpr auto count_layout =
    cbor::layout<CountParts>(cbor::items(6, field::pod_job),
                             DAYMARK_MEMBER(CountParts, job, field::pod_job, cluster::job_name_max),
                             DAYMARK_MEMBER(CountParts, host, field::pod_job, 255),
                             DAYMARK_MEMBER(CountParts, ranks.here, field::pod_job),
                             DAYMARK_MEMBER(CountParts, ranks.largest, field::pod_job),
                             DAYMARK_MEMBER(CountParts, bound.chips, field::pod_job),
                             DAYMARK_MEMBER(CountParts, bound.observed, field::pod_job));

struct ViewParts {
  std::string_view job;
  JobId id;
  std::uint32_t chips = 0;
  std::uint32_t signers = 0;
  UnixMillis opened;
  UnixMillis until;
  bool counted = false;
};

constexpr auto view_layout = cbor::layout<ViewParts>(
    cbor::items(7, field::pod_job),
    DAYMARK_MEMBER(ViewParts, job, field::pod_job, cluster::job_name_max),
    DAYMARK_MEMBER(ViewParts, id, field::pod_job), DAYMARK_MEMBER(ViewParts, chips, field::pod_job),
    DAYMARK_MEMBER(ViewParts, signers, field::pod_job),
    DAYMARK_MEMBER(ViewParts, opened, field::pod_job),
    DAYMARK_MEMBER(ViewParts, until, field::pod_job),
    DAYMARK_MEMBER(ViewParts, counted, field::pod_job));

Result<void> read_version(cbor::Reader& in) {
  DAYMARK_TRY(const std::uint64_t version, in.read_unsigned());
  return version == message_version ? ok() : fail(errc::pod_form);
}

}  // namespace

void put_wish(cbor::Writer& out, const AllocationRequest& request) {
  cbor::put_layout(out, request_layout,
                   RequestParts{request.job, request.life, request.bound, request.chips});
}

Result<AllocationRequest> read_wish(cbor::Reader& in) {
  RequestParts out;
  DAYMARK_CHECK(cbor::read_layout(in, request_layout, out));
  return AllocationRequest{std::string(out.job), out.chips, out.life, out.bound};
}

void put_place(cbor::Writer& out, const Allocation& place) {
  cbor::put_layout(out, allocation_layout, place);
}

Result<Allocation> read_place(cbor::Reader& in) {
  Allocation out;
  DAYMARK_CHECK(cbor::read_layout(in, allocation_layout, out));
  return out;
}

void put_sum(cbor::Writer& out, const ClusterUsage& sum) {
  cbor::put_layout(out, sum_layout, sum);
}

Result<ClusterUsage> read_sum(cbor::Reader& in) {
  ClusterUsage out;
  DAYMARK_CHECK(cbor::read_layout(in, sum_layout, out));
  return out;
}

void put_count(cbor::Writer& out, const RankCount& count) {
  cbor::put_layout(out, count_layout, CountParts{count.job, count.host, count.ranks, count.bound});
}

Result<RankCount> read_count(cbor::Reader& in) {
  CountParts out;
  DAYMARK_CHECK(cbor::read_layout(in, count_layout, out));
  return RankCount{std::string(out.job), std::string(out.host), out.ranks, out.bound};
}

void put_backing(cbor::Writer& out, const BackingReport& backing) {
  out.open_array(4);
  out.put_text(backing.job);
  out.put_text(backing.host);
  out.put_unsigned(backing.here);
  out.open_array(backing.chips.size());
  for (const crypto::PublicKey& chip : backing.chips)
    out.put_bytes(chip.bytes);
}

Result<BackingReport> read_backing(cbor::Reader& in) {
  BackingReport out;
  DAYMARK_CHECK(in.enter_array_of(4, field::pod_job));
  DAYMARK_TRY(out.job, in.read_text(cluster::job_name_max, field::pod_job));
  DAYMARK_TRY(out.host, in.read_text(255, field::pod_job));
  DAYMARK_TRY(out.here, cbor::read_as<std::uint32_t>(in, cluster::chips_max, field::pod_job));
  DAYMARK_TRY(const std::size_t count, in.enter_array(host_chips_max));
  out.chips.resize(count);
  for (crypto::PublicKey& chip : out.chips) {
    DAYMARK_TRY(chip.bytes, in.read_array_of_bytes<32>());
  }
  return out;
}

void put_view(cbor::Writer& out, const AllocationSummary& view) {
  cbor::put_layout(out, view_layout,
                   ViewParts{view.job, view.id, view.chips, view.signers, view.opened, view.until,
                             view.counted});
}

Result<AllocationSummary> read_view(cbor::Reader& in) {
  ViewParts out;
  DAYMARK_CHECK(cbor::read_layout(in, view_layout, out));
  return AllocationSummary{std::string(out.job), out.id,    out.chips,  out.signers,
                           out.opened,           out.until, out.counted};
}

void put_renewal(cbor::Writer& out, const RenewRequest& request) {
  out.open_array(2);
  out.put_text(request.job);
  out.put_unsigned(static_cast<std::uint64_t>(std::max<std::int64_t>(request.life.value, 0)));
}

Result<RenewRequest> read_renewal(cbor::Reader& in) {
  DAYMARK_CHECK(in.enter_array_of(2, field::pod_job));
  DAYMARK_TRY(const std::string_view job, in.read_text(cluster::job_name_max, field::pod_job));
  DAYMARK_TRY(const std::uint64_t life, in.read_unsigned_up_to(cbor::millis_max, field::pod_job));
  return RenewRequest{std::string(job), {static_cast<std::int64_t>(life)}};
}

std::vector<Byte> pod_request(QuotaOp op, const std::function<void(cbor::Writer&)>& arguments) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(3);
    out.put_unsigned(message_version);
    out.put_unsigned(std::to_underlying(op));
    arguments(out);
  });
}

Result<QuotaOp> read_pod_op(cbor::Reader& in) {
  DAYMARK_CHECK(in.enter_array_of(3));
  DAYMARK_CHECK(read_version(in));
  DAYMARK_TRY(const std::uint64_t op, in.read_unsigned_up_to(std::to_underlying(QuotaOp::back)));
  return op == 0 ? fail(errc::pod_form) : Result<QuotaOp>(static_cast<QuotaOp>(op));
}

std::vector<Byte> pod_answer(const std::function<void(cbor::Writer&)>& result) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(3);
    out.put_unsigned(message_version);
    out.put_unsigned(0);
    result(out);
  });
}

std::vector<Byte> pod_refusal(const Failure& why) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(4);
    out.put_unsigned(message_version);
    out.put_unsigned(std::to_underlying(why.error.code));
    out.put_text(std::string_view(why.subject).substr(0, error_text_max));
    out.put_text(std::string_view(why.detail).substr(0, error_text_max));
  });
}

Outcome<void> open_pod_answer(cbor::Reader& in) {
  DAYMARK_TRY(const std::size_t items, in.enter_array(4));
  DAYMARK_CHECK(read_version(in));
  DAYMARK_TRY(const std::uint64_t code, in.read_unsigned_up_to(0xFFFF));
  if (code == 0 && items == 3) return {};
  if (code == 0 || items != 4) return refuse(errc::pod_form, "register");
  DAYMARK_TRY(const std::string_view subject, in.read_text(error_text_max));
  DAYMARK_TRY(const std::string_view detail, in.read_text(error_text_max));
  return refuse(static_cast<Errc>(code), std::string(subject), std::string(detail));
}

}  // namespace daymark::cluster
