#include "daymark/sim/supernode/chip_bundle.h"

#include "daymark/base/hex.h"
#include "daymark/bundle/builder.h"
#include "daymark/cbor/reader.h"

namespace daymark::supernode {

namespace {

constexpr std::size_t receipts_most = 4096;

Outcome<std::vector<std::vector<Byte>>> receipts_of(const authority::AuthorityClient& client,
                                                    const ChipId& chip) {
  DAYMARK_TRY(const std::string body, client.get("/chips/" + to_hex(chip.view()) + "/receipts"));
  cbor::Reader in(bytes_of(body));
  DAYMARK_TRY(const std::size_t count, about(in.enter_array(receipts_most), "receipts"));
  std::vector<std::vector<Byte>> out;
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_TRY(const ByteView one,
                about(in.read_bytes(1, governor::document_size_max), "receipts"));
    out.emplace_back(one.begin(), one.end());
  }
  return out;
}

}  // namespace

Outcome<std::vector<bundle::Part>> bundle_of(sim::SmallFleet& fleet, sim::FleetChip& chip) {
  const authority::AuthorityClient& client = fleet.authority().client();
  DAYMARK_TRY(const auto attestation, chip.client().attest(fleet.random().draw<32>()));
  const ByteView charter = fleet.charter().encoded;
  DAYMARK_TRY(bundle::Builder builder, bundle::Builder::begin({charter.begin(), charter.end()}));
  builder.add_attestation(attestation.bytes);
  DAYMARK_TRY(const auto feed, client.feed(chip.id(), 0, 0));
  for (const governor::OrderParts& order : feed)
    DAYMARK_CHECK(builder.add_order(order));
  DAYMARK_TRY(auto receipts, receipts_of(client, chip.id()));
  for (std::vector<Byte>& receipt : receipts) {
    const Result<Digest> order = bundle::receipted_order(receipt);
    if (order && !builder.has_order(*order)) {
      DAYMARK_TRY(const governor::OrderParts message, client.message(to_hex(*order)));
      DAYMARK_CHECK(builder.add_order(message));
    }
    builder.add_receipt(std::move(receipt));
  }
  const std::uint64_t licence = attestation.content.licence;
  if (licence != 0) {
    DAYMARK_TRY(const governor::LeafParts leaf, client.leaf(chip.id(), licence));
    DAYMARK_TRY(const order::SignedOrder batch,
                about(order::parse_signed_order(leaf.batch.envelope), "batch"));
    DAYMARK_CHECK(
        builder.add_leaf(leaf.batch, {leaf.leaf, leaf.index, {batch.order.count}, leaf.path}));
  }
  for (const std::vector<Byte>& ranging : chip.rangings())
    builder.add_ranging(ranging);
  return std::move(builder).finish();
}

}  // namespace daymark::supernode
