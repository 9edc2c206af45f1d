#include "daymark/authority/client/chip_history.h"

#include <utility>

#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/bundle/charters.h"
#include "daymark/order/order.h"
#include "daymark/tlog/proof.h"

namespace daymark::client {

namespace {

/// An order names the charter that was in force when it was made. If that can't be fetched, the
/// order is reported as not proven.
void fetch_charter_of(const governor::OrderParts& message, const authority::AuthorityClient& server,
                      bundle::Charters& charters) {
  const auto read = order::parse_signed_order(message.envelope);
  if (!read || charters.find(read->order.charter) != nullptr) return;
  const Outcome<std::string> found = server.get("/charter?hash=" + to_hex(read->order.charter));
  if (!found) return;
  const ByteView bytes = bytes_of(*found);
  static_cast<void>(charters.add({bytes.begin(), bytes.end()}));
}

std::string proof_status(const std::string& hash, const governor::OrderParts& message,
                         const bundle::Charters& charters) {
  const auto read = order::parse_signed_order(message.envelope);
  if (!read || to_hex(read->order.hash) != hash) return "not the order that was asked for";
  const order::Charter* const charter = charters.find(read->order.charter);
  if (charter == nullptr) return "made under another charter";
  if (message.proof.empty()) return "not logged yet";
  const auto witnesses = tlog::Policy::parse(charter->log_policy);
  const auto mirrors = tlog::Policy::parse(charter->mirror_policy);
  const auto proof = tlog::parse_proof(message.proof);
  if (!witnesses || !mirrors || !proof) return "not proven";
  const auto logged = tlog::verify_logged(message.envelope, *proof, {&*witnesses, &*mirrors});
  return logged ? "proven" : "not proven: " + std::string(entry_of(logged.error().code).name);
}

}  // namespace

Outcome<ChipHistory> fetch_chip_history(const authority::AuthorityClient& server,
                                        const ChipId& chip,
                                        const std::optional<std::vector<Byte>>& trusted_charter) {
  bundle::Charters charters;
  DAYMARK_TRY(std::vector<Byte> charter, trusted_charter ? *trusted_charter : server.charter());
  DAYMARK_CHECK(about(charters.add(std::move(charter)), "charter"));
  DAYMARK_TRY(const std::string body, server.get("/chips/" + to_hex(chip.view())));
  ChipHistory out;
  DAYMARK_TRY(out.record, about(parse_json(body), "authority"));
  if (!json_field(out.record, "orders").is_array()) {
    return refuse(errc::json_malformed, "authority", "orders");
  }
  for (nlohmann::json& item : out.record["orders"]) {
    const std::string hash = text_field(item, "hash");
    DAYMARK_TRY(governor::OrderParts message, server.message(hash));
    if (!trusted_charter) fetch_charter_of(message, server, charters);
    item["proof"] = proof_status(hash, message, charters);
    out.messages.emplace(hash, std::move(message));
  }
  return out;
}

}  // namespace daymark::client
