#include "daymark/evidence/nvidia/device_corim.h"

#include <algorithm>

#include "daymark/evidence/errors.h"
#include "daymark/evidence/nvidia/part_values_internal.h"

namespace daymark::evidence {

namespace {

constexpr std::uint64_t tag_bytes_comid = 506;

/// Reference triples of one CoMID: {4: {0: triples}}.
Result<std::vector<PartValue>> values_of_comid(ByteView bytes) {
  DAYMARK_TRY(const CborTree tree, CborTree::parse(bytes));
  const auto kinds = tree.root().find(4);
  const auto triples = kinds ? kinds->find(0) : std::nullopt;
  if (!triples) return std::vector<PartValue>{};
  return read_part_values(*triples);
}

/// `content` has passed read_corim: 501({1: [506(<<CoMID>>)]}).
Result<std::vector<PartValue>> values_of_corim(ByteView content) {
  DAYMARK_TRY(const CborTree tree, CborTree::parse(content));
  const auto tags = tree.root().content().find(1);
  if (!tags) return tree.root().fail_here(errc::corim_form, field::corim_part);
  DAYMARK_TRY(const auto items, tags->items(field::corim_part));
  std::vector<PartValue> out;
  for (const CborItem& item : items) {
    if (item.tag() != tag_bytes_comid) continue;
    DAYMARK_TRY(const ByteView comid, item.content().bytes(0, token_size_max, field::corim_part));
    DAYMARK_TRY(auto values, values_of_comid(comid));
    out.insert(out.end(), std::make_move_iterator(values.begin()),
               std::make_move_iterator(values.end()));
  }
  return out;
}

bool is_same_part(const PartValue& a, const PartValue& b) {
  return a.environment == b.environment && a.key == b.key;
}

bool is_met_by(const PartValue& wanted, const PartValue& stated) {
  const bool says_nothing = wanted.digests.empty() && !wanted.svn && !wanted.raw;
  if (wanted.has_more || says_nothing) return false;
  const auto is_stated = [&](const PartDigest& digest) {
    return std::ranges::find(stated.digests, digest) != stated.digests.end();
  };
  const bool digest = wanted.digests.empty() || std::ranges::any_of(wanted.digests, is_stated);
  const bool version =
      !wanted.svn || (stated.svn && (wanted.svn_is_minimum ? *stated.svn >= *wanted.svn
                                                           : *stated.svn == *wanted.svn));
  return digest && version && (!wanted.raw || wanted.raw == stated.raw);
}

}  // namespace

Result<VerifiedDeviceCorim> verify_device_corim(ByteView file, const VerifyingKey& key) {
  DAYMARK_TRY(VerifiedCorim corim, verify_corim(file, key));
  DAYMARK_TRY(const CoseMessage message, parse_cose(file, Untagged::refused));
  DAYMARK_TRY(auto values, values_of_corim(message.payload.value_or(ByteView{})));
  return VerifiedDeviceCorim(std::move(corim),
                             std::make_shared<const std::vector<PartValue>>(std::move(values)));
}

PartComparison compare_parts(const std::vector<PartValue>& stated,
                             const std::vector<PartValue>& references) {
  PartComparison out;
  for (const PartValue& wanted : references) {
    const auto found = std::ranges::find_if(
        stated, [&](const PartValue& one) { return is_same_part(one, wanted); });
    if (found == stated.end()) {
      ++out.elsewhere;
    } else if (is_met_by(wanted, *found)) {
      ++out.matched;
    } else {
      out.differing.push_back(wanted.words);
    }
  }
  return out;
}

}  // namespace daymark::evidence
