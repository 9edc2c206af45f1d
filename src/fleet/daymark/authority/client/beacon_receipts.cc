#include "daymark/authority/client/beacon_receipts.h"

#include <map>

#include <nlohmann/json.hpp>

#include "daymark/authority/client/chip_list.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/cbor/items.h"
#include "daymark/ranging/receipt.h"

namespace daymark::client {

namespace {

Result<ReceiptList> read_receipt_list(cbor::Reader& reader) {
  constexpr std::size_t receipts_max = 4096;
  return cbor::read_byte_strings(reader, receipts_max, ranging::receipt_size_max);
}

}  // namespace

Outcome<ReceiptList> fetch_beacon_receipts(const authority::AuthorityClient& server,
                                           const ChipId& chip) {
  const std::string route = "/chips/" + to_hex(chip.view()) + "/ranging";
  DAYMARK_TRY(const std::string body, server.get(route));
  cbor::Reader reader(bytes_of(body));
  return about(read_receipt_list(reader), route);
}

Outcome<void> each_gpu_receipts(const authority::AuthorityClient& server,
                                const TakeReceipts& take) {
  DAYMARK_TRY(const std::string list, fetch_chip_list(server, {}));
  const auto gpus = listed_chips(parse_json(list).value_or(nullptr), {});
  std::map<ChipId, ReceiptList> by_chip;
  DAYMARK_CHECK(each_survey_row(server, "/statements", 0, [&](cbor::Reader row) -> Result<void> {
    DAYMARK_CHECK(row.enter_array_of(3));
    DAYMARK_CHECK(row.read_item());
    DAYMARK_TRY(ReceiptList receipts, read_receipt_list(row));
    for (std::vector<Byte>& receipt : receipts) {
      DAYMARK_TRY(const ranging::Receipt claimed, ranging::parse_receipt(receipt));
      by_chip[crypto::chip_id(claimed.chip)].push_back(std::move(receipt));
    }
    return ok();
  }));
  for (const ListedChip& gpu : gpus) {
    if (gpu.state == "released") continue;
    DAYMARK_TRY(const auto id, about(from_hex_fixed<ChipId::size>(gpu.id), "/chips"));
    take(ChipId{id}, gpu.host.empty() ? "" : gpu.host + "/" + gpu.name, by_chip[ChipId{id}]);
  }
  return {};
}

}  // namespace daymark::client
