#include "daymark/authority/client/transfer.h"

#include <algorithm>
#include <string>

#include "daymark/authority/protocol/parsed_order.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/order/errors.h"

namespace daymark::client {

namespace {

Outcome<governor::OrderParts> latest_transfer(const authority::AuthorityClient& former,
                                              const std::string& chip) {
  DAYMARK_TRY(const std::string body, former.list("/orders"));
  DAYMARK_TRY(const auto document, about(parse_json(body), former.url()));
  std::string latest;
  for (const auto& order : json_field(document, "items")) {
    const nlohmann::json& chips = json_field(order, "chips");
    const bool names_chip = std::find(chips.begin(), chips.end(), chip) != chips.end();
    if (names_chip && text_field(order, "kind") == "transfer") latest = text_field(order, "hash");
  }
  if (latest.empty()) {
    return refuse(errc::usage_wrong, chip,
                  "The former authority has no record of a transfer of this GPU. Check the chip ID "
                  "and --former-authority.");
  }
  return former.message(latest);
}

}  // namespace

Outcome<authority::Handover> fetch_transfer(const authority::AuthorityClient& former,
                                            const ChipId& chip,
                                            const std::optional<std::vector<Byte>>& charter) {
  authority::Handover out;
  DAYMARK_TRY(out.transfer, latest_transfer(former, to_hex(chip.view())));
  DAYMARK_TRY(out.charter, charter ? *charter : former.charter());
  DAYMARK_TRY(const auto parsed, authority::reopen(out.transfer));
  if (crypto::sha256(out.charter) == parsed->order.charter) return out;
  return refuse(errc::order_charter, "--charter",
                "specify the charter file under which the transfer was signed");
}

}  // namespace daymark::client
