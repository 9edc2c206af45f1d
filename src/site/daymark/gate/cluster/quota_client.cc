#include "daymark/gate/cluster/quota_client.h"

#include <algorithm>
#include <array>
#include <memory>

#include "daymark/base/error_table.h"
#include "daymark/cbor/items.h"
#include "daymark/cluster/errors.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/proxy.h"
#include "daymark/net/unix_socket.h"
#include "daymark/net/url.h"

namespace daymark::cluster {

namespace {

/// Decodes a response's result with `read`. Errors: the service's refusal.
template <class Read>
auto result_of(ByteView answer, Read read)
    -> Outcome<typename decltype(read(std::declval<cbor::Reader&>()))::value_type> {
  cbor::Reader in(answer);
  DAYMARK_CHECK(open_pod_answer(in));
  DAYMARK_TRY(auto out, about(read(in), "register"));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

/// True if the service could not be reached, as opposed to refusing the request.
bool is_unreachable(Errc code) {
  constexpr std::array silent{errc::net_unreachable, errc::net_timeout, errc::net_closed};
  return std::ranges::find(silent, code) != silent.end() || net::is_proxy_error(code);
}

Result<std::vector<AllocationSummary>> read_list(cbor::Reader& in) {
  return cbor::read_list(in, pod_list_max, read_view);
}

}  // namespace

QuotaChannel socket_channel(const std::string& path) {
  return [client = std::make_shared<net::FrameClient>(path)](ByteView request) {
    return client->call(request, pod_patience);
  };
}

QuotaChannel http_channel(const std::string& url, const net::HttpAccess& access) {
  return [to = net::join_url(url, "pods"), access](ByteView request) -> Outcome<std::vector<Byte>> {
    const net::HttpLimits limits{.connect_timeout = pod_patience, .answer_timeout = pod_patience};
    DAYMARK_TRY(net::HttpResponse answer,
                net::http_post(to, {.body = text_of(request)}, access, limits));
    DAYMARK_TRY(const std::string body, net::body_of(std::move(answer), to));
    const ByteView bytes = bytes_of(body);
    return std::vector<Byte>(bytes.begin(), bytes.end());
  };
}

Outcome<std::vector<Byte>> QuotaClient::call(
    QuotaOp op, const std::function<void(cbor::Writer&)>& arguments) const {
  Outcome<std::vector<Byte>> answer = channel_(pod_request(op, arguments));
  if (answer || !is_unreachable(answer.error().error.code)) return answer;
  const Failure& why = answer.error();
  return refuse(errc::pod_silent, why.subject, std::string(sentence(why.error.code)));
}

Outcome<void> QuotaClient::call_for_status(
    QuotaOp op, const std::function<void(cbor::Writer&)>& arguments) const {
  DAYMARK_TRY(const std::vector<Byte> answer, call(op, arguments));
  cbor::Reader in(answer);
  return open_pod_answer(in);
}

Outcome<Allocation> QuotaClient::open(const AllocationRequest& request) const {
  DAYMARK_TRY(const std::vector<Byte> answer,
              call(QuotaOp::open, [&](cbor::Writer& out) { put_wish(out, request); }));
  return result_of(answer, read_place);
}

Outcome<Allocation> QuotaClient::renew(const std::string& job, Millis life) const {
  DAYMARK_TRY(const std::vector<Byte> answer,
              call(QuotaOp::renew, [&](cbor::Writer& out) { put_renewal(out, {job, life}); }));
  return result_of(answer, read_place);
}

Outcome<void> QuotaClient::close(const std::string& job, Errc why) const {
  return call_for_status(QuotaOp::close, [&](cbor::Writer& out) {
    out.open_array(2);
    out.put_text(job);
    out.put_unsigned(std::to_underlying(why));
  });
}

Outcome<std::uint32_t> QuotaClient::sign(const JobId& job,
                                         std::span<const ChipSignature> signatures) const {
  std::uint32_t out = 0;
  while (!signatures.empty()) {
    const auto some = signatures.first(std::min(signatures.size(), pod_signatures_max));
    const AllocationDetails part{job, {}, {}, {some.begin(), some.end()}};
    DAYMARK_TRY(const std::vector<Byte> answer,
                call(QuotaOp::sign, [&](cbor::Writer& to) { cluster::put_opening(to, part); }));
    DAYMARK_TRY(const std::uint64_t own,
                result_of(answer, [](cbor::Reader& in) { return in.read_unsigned(); }));
    out += static_cast<std::uint32_t>(own);
    signatures = signatures.subspan(some.size());
  }
  return out;
}

Outcome<ClusterUsage> QuotaClient::sum(const std::string& job) const {
  DAYMARK_TRY(const std::vector<Byte> answer,
              call(QuotaOp::sum, [&](cbor::Writer& out) { out.put_text(job); }));
  return result_of(answer, read_sum);
}

Outcome<std::vector<AllocationSummary>> QuotaClient::list() const {
  std::vector<AllocationSummary> out;
  while (true) {
    const std::string after = out.empty() ? "" : out.back().job;
    DAYMARK_TRY(const std::vector<Byte> answer,
                call(QuotaOp::list, [&](cbor::Writer& to) { to.put_text(after); }));
    DAYMARK_TRY(std::vector<AllocationSummary> page, result_of(answer, read_list));
    const bool advances = !page.empty() && page.front().job > after;
    if (!advances) return out;
    out.insert(out.end(), std::make_move_iterator(page.begin()),
               std::make_move_iterator(page.end()));
  }
}

Outcome<void> QuotaClient::count(const RankCount& count) const {
  return call_for_status(QuotaOp::count, [&](cbor::Writer& out) { put_count(out, count); });
}

Outcome<void> QuotaClient::back(const BackingReport& backing) const {
  return call_for_status(QuotaOp::back, [&](cbor::Writer& out) { put_backing(out, backing); });
}

}  // namespace daymark::cluster
