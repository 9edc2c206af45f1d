#include "daymark/node/health/order_lookup.h"

#include <future>

#include "daymark/authority/protocol/answers.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/node/gpu_status.h"

namespace daymark::health {

namespace {

using OrderJson = nlohmann::ordered_json;

Outcome<std::string> accepted_body(net::HttpResponse response, const std::string& url) {
  if (response.status == 200) return std::move(response.body);
  return refuse(errc::authority_refused, url, authority::error_sentence(response.body));
}

/// A host may read only the signed messages of orders that apply to its own GPUs.
Outcome<OrderJson> read_as_host(const AuthorityAddress& server, const GpuFacts& gpu,
                                const Digest& hash, const Probes& probes) {
  const std::string url =
      server.url + "/orders/" + to_hex(hash) + "/message?chip=" + to_hex(gpu.state->chip.view());
  DAYMARK_TRY(net::HttpResponse response, probes.get(url, server.access));
  DAYMARK_TRY(const std::string body, accepted_body(std::move(response), url));
  DAYMARK_TRY(const governor::OrderParts parts,
              about(authority::parse_message_answer(bytes_of(body)), url));
  DAYMARK_TRY(const std::vector<Byte> charter,
              governor::Client(probes.governor(gpu.chip.governor)).charter());
  DAYMARK_TRY(const node::OrderSummary summary, node::summarise_order(parts, hash, charter));
  OrderJson out{
      {"hash", to_hex(hash)}, {"kind", order::name_of(summary.kind)}, {"signers", summary.signers}};
  if (summary.reason) out["reason"] = sanitise(*summary.reason);
  return out;
}

Outcome<OrderJson> read_order(const AuthorityAddress& server, const GpuFacts& gpu,
                              const Digest& hash, const Probes& probes) {
  const std::string url = server.url + "/orders/" + to_hex(hash);
  DAYMARK_TRY(net::HttpResponse response, probes.get(url, server.access));
  if (response.status == 403) return read_as_host(server, gpu, hash, probes);
  DAYMARK_TRY(const std::string body, accepted_body(std::move(response), url));
  DAYMARK_TRY(const nlohmann::json order, about(parse_json(body), url));
  if (!order.is_object()) return refuse(errc::json_malformed, url);
  return OrderJson(order);
}

}  // namespace

OrderJson look_up_orders(const AuthorityAddress& authority, const GpuFacts& gpu,
                         const Probes& probes) {
  const std::vector<Digest> hashes = node::restricting_orders(gpu.state->status.status);
  std::vector<std::future<Outcome<OrderJson>>> orders;
  orders.reserve(hashes.size());
  for (const Digest& hash : hashes) {
    orders.push_back(
        std::async(std::launch::async, [&] { return read_order(authority, gpu, hash, probes); }));
  }
  OrderJson out = OrderJson::array();
  for (std::size_t i = 0; i < hashes.size(); ++i) {
    const Outcome<OrderJson> order = orders[i].get();
    out.push_back(order ? *order
                        : OrderJson{{"hash", to_hex(hashes[i])},
                                    {"error", sanitise(describe(order.error()))}});
  }
  return out;
}

}  // namespace daymark::health
