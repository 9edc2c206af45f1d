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
  for (const auto& order : document.value("items", nlohmann::json::array())) {
    const auto chips = order.value("chips", std::vector<std::string>());
    const bool names_chip = std::ranges::find(chips, chip) != chips.end();
    if (names_chip && order.value("kind", "") == "transfer") latest = order.value("hash", "");
  }
  if (latest.empty()) {
    return refuse(errc::usage_wrong, chip,
                  "The former authority has no record of a transfer of this GPU. Check the chip ID "
                  "and --from.");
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
