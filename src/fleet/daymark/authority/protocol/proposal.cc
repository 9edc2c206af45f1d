#include "daymark/authority/protocol/proposal.h"

#include <algorithm>

#include "daymark/cbor/items.h"
#include "daymark/cbor/sign.h"
#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/errors.h"

namespace daymark::authority {

namespace {

constexpr std::string_view decline_purpose = "daymark decline v1";
constexpr std::string_view admission_id_purpose = "daymark admission id v1";
constexpr std::size_t overtaken_size_max = 512;
/// Every party may decline every proposal, every admission and the licence draft.
constexpr std::size_t declines_max = (proposals_max + joining_max + 1) * order::parties_max;

/// A decline whose signature has not been verified.
struct DeclineFields {
  FleetId fleet;
  Digest item{};
  crypto::PublicKey key;
};

Result<DeclineFields> parse_decline(ByteView message) {
  DAYMARK_TRY(const cbor::Sign1 parsed, cbor::parse_sign1(message));
  cbor::Reader reader(parsed.payload);
  DeclineFields out;
  DAYMARK_CHECK(reader.enter_array_of(3));
  DAYMARK_TRY(out.fleet.bytes, reader.read_array_of_bytes<FleetId::size>());
  DAYMARK_TRY(out.item, reader.read_array_of_bytes<32>());
  DAYMARK_TRY(out.key.bytes, reader.read_array_of_bytes<32>());
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

}  // namespace

Digest admission_id(const Admission& admission, const order::Charter& charter) {
  const std::vector<Byte> fields = cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(4);
    writer.put_bytes(admission.chip.bytes);
    writer.put_text(admission.model);
    writer.put_text(admission.serial);
    writer.put_bytes(charter.hash);
  });
  return crypto::tagged_hash(admission_id_purpose, fields);
}

Outcome<std::vector<Byte>> sign_decline(const Digest& item, const FleetId& fleet,
                                        crypto::Signer& key) {
  const crypto::PublicKey public_key = key.public_key();
  const std::vector<Byte> payload = cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(3);
    writer.put_bytes(fleet.view());
    writer.put_bytes(item);
    writer.put_bytes(public_key.bytes);
  });
  return cbor::sign1(payload, decline_purpose, key);
}

Result<Decline> open_decline(ByteView message, const order::Charter& charter) {
  DAYMARK_TRY(const DeclineFields fields, parse_decline(message));
  if (fields.fleet != charter.fleet) return fail(errc::order_charter);
  const std::optional<std::size_t> party = charter.party_of(crypto::key_id(fields.key));
  if (!party) return fail(errc::order_signer_unknown);
  const order::Party& named = charter.parties.at(*party);
  if (fields.key != named.key && fields.key != named.spare) return fail(errc::order_signer_unknown);
  DAYMARK_CHECK(cbor::open_sign1(message, decline_purpose, fields.key));
  return Decline{fields.item, *party};
}

std::vector<Byte> print_proposal_list(const ProposalList& list) {
  return cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(3);
    writer.open_array(list.proposals.size());
    for (const ListedProposal& proposal : list.proposals) {
      writer.open_array(2);
      writer.put_bytes(proposal.order_file);
      writer.put_text(proposal.overtaken);
    }
    cbor::put_byte_strings(writer, list.declines);
    writer.put_integer(list.amendment_at.value);
  });
}

Result<ProposalList> parse_proposal_list(ByteView encoded) {
  constexpr std::uint64_t latest_time = 253'402'300'799'000;  // The end of the year 9999.
  cbor::Reader reader(encoded);
  ProposalList out;
  DAYMARK_CHECK(reader.enter_array_of(3));
  DAYMARK_TRY(const std::size_t proposals, reader.enter_array(proposals_max));
  for (std::size_t i = 0; i < proposals; ++i) {
    DAYMARK_CHECK(reader.enter_array_of(2));
    DAYMARK_TRY(const ByteView file, reader.read_bytes(1, order::order_file_size_max));
    DAYMARK_TRY(const std::string_view overtaken, reader.read_text(overtaken_size_max));
    out.proposals.push_back({{file.begin(), file.end()}, std::string(overtaken)});
  }
  DAYMARK_TRY(out.declines, cbor::read_byte_strings(reader, declines_max, decline_size_max));
  DAYMARK_TRY(out.amendment_at.value, cbor::read_as<std::int64_t>(reader, latest_time));
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

tlog::MemberSet decliners(std::span<const std::vector<Byte>> messages, const Digest& item,
                          const order::Charter& charter) {
  tlog::MemberSet out = 0;
  for (const std::vector<Byte>& message : messages) {
    const Result<DeclineFields> fields = parse_decline(message);
    if (!fields || fields->item != item) continue;
    if (const Result<Decline> decline = open_decline(message, charter)) {
      out |= party_bit(decline->party);
    }
  }
  return out;
}

std::vector<tlog::MemberSet> remaining_signers(const order::Charter& charter, order::OrderKind kind,
                                               tlog::MemberSet signers, tlog::MemberSet declined) {
  std::vector<tlog::MemberSet> candidates;
  for (const tlog::MemberSet set : order::minimal_signers(charter, kind)) {
    if ((set & ~signers & declined) == 0) candidates.push_back(set & ~signers);
  }
  // A subset is a smaller number than its superset, so it is seen first.
  std::ranges::sort(candidates);
  std::vector<tlog::MemberSet> out;
  for (const tlog::MemberSet set : candidates) {
    const auto is_subset = [&](tlog::MemberSet kept) { return (kept & ~set) == 0; };
    if (std::ranges::none_of(out, is_subset)) out.push_back(set);
  }
  return out;
}

bool may_read(const order::Charter& charter, std::size_t party, order::OrderKind kind) {
  if ((charter.parties.at(party).reads >> static_cast<unsigned>(kind) & 1U) != 0) return true;
  return std::ranges::any_of(order::minimal_signers(charter, kind),
                             [&](tlog::MemberSet set) { return (set & party_bit(party)) != 0; });
}

}  // namespace daymark::authority
