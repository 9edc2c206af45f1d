#include "daymark/authority/protocol/batch_terms.h"

#include <algorithm>
#include <memory>

#include <fmt/format.h>

#include "daymark/authority/protocol/fence_terms.h"
#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/time.h"
#include "daymark/governor/errors.h"
#include "daymark/governor/judge.h"
#include "daymark/order/charter.h"
#include "daymark/order/errors.h"

namespace daymark::authority {

namespace {

Outcome<void> read_term(std::string_view name, const JsonNode& field, const FenceReader& read_fence,
                        LicenceTerms& out) {
  if (name == "validity_s") {
    DAYMARK_TRY(const std::uint32_t validity, field.number(1));
    out.validity = seconds(validity);
  } else if (name == "not_before") {
    DAYMARK_TRY(out.not_before, field.time());
  } else if (name == "allowance_teraops") {
    DAYMARK_TRY(out.allowance.value, field.number<std::uint64_t>());
  } else if (name == "cluster_max") {
    DAYMARK_TRY(out.cluster_max, field.number());
  } else if (name == "link_megabytes_per_second") {
    DAYMARK_TRY(out.link_megabytes_per_second, field.number());
  } else if (name == "program_root") {
    DAYMARK_TRY(out.program_root, field.bytes<sizeof(Digest)>());
  } else if (name == "level_least") {
    DAYMARK_TRY(out.level_least, field.number<std::uint8_t>());
  } else if (name == "job_classes") {
    DAYMARK_TRY(out.job_classes, field.number());
  } else if (name == "fence") {
    out.has_fence = false;
    if (field.is_null()) return {};
    DAYMARK_TRY(const std::optional<order::Fence> fence, read_fence(field));
    out.has_fence = fence.has_value();
    out.fence = fence.value_or(order::Fence{});
  } else {
    return field.invalid("is not a known field");
  }
  return {};
}

/// Rejects a leaf that a chip could not parse. Otherwise the mistake would be noticed only after
/// its batch had been signed and logged.
Outcome<void> check_readable(const order::Leaf& leaf, const JsonNode& source) {
  std::vector<Byte> space(order::leaf_size_max);
  const Result<ByteView> written = order::write_leaf(leaf, space);
  const auto read = written ? order::parse_leaf(*written) : std::unexpected(written.error());
  if (read) return {};
  return source.invalid(fmt::format("has an invalid value: {}", label_of(read.error().field)));
}

/// Applies the fields of `node`, other than those in `skipped`, on top of `start`.
Outcome<LicenceTerms> licence_of(const JsonNode& node, const FenceReader& read_fence,
                                 LicenceTerms start,
                                 std::span<const std::string_view> skipped = {}) {
  DAYMARK_TRY(const std::vector<JsonNode::Field> fields, node.fields());
  for (const auto& [name, field] : fields) {
    if (std::ranges::find(skipped, name) != skipped.end()) continue;
    DAYMARK_CHECK(read_term(name, field, read_fence, start));
  }
  if (start.validity.value <= 0) return node.error(R"("validity_s" is missing)");
  order::Leaf leaf;
  grant(start, UnixMillis{}, leaf);
  DAYMARK_CHECK(check_readable(leaf, node));
  return start;
}

Outcome<DenialTerms> denial_of(const JsonNode& node) {
  DenialTerms out;
  DAYMARK_TRY(const JsonNode reason, node.at("reason"));
  DAYMARK_TRY(out.reason, reason.text());
  if (out.reason.empty() || out.reason.size() > order::reason_size_max) {
    return reason.must_be(fmt::format("1 to {} bytes long", order::reason_size_max));
  }
  if (const auto finding = node.find("finding")) {
    DAYMARK_TRY(out.finding, finding->bytes<sizeof(Digest)>());
  }
  if (const auto until = node.find("appeal_until")) {
    DAYMARK_TRY(out.appeal_until, until->time());
  }
  order::Leaf leaf;
  deny(out, leaf);
  DAYMARK_CHECK(check_readable(leaf, node));
  return out;
}

/// Reads an optional object whose field names are chip IDs.
Outcome<std::vector<std::pair<ChipId, JsonNode>>> by_chip(const JsonNode& root,
                                                          std::string_view name) {
  std::vector<std::pair<ChipId, JsonNode>> out;
  const auto object = root.find(name);
  if (!object || object->is_null()) return out;
  DAYMARK_TRY(std::vector<JsonNode::Field> fields, object->fields());
  for (auto& [chip, field] : fields) {
    const auto id = from_hex_fixed<ChipId::size>(chip);
    if (!id) return field.invalid("is not a chip ID");
    out.emplace_back(ChipId{*id}, std::move(field));
  }
  return out;
}

Outcome<BatchTerms> terms_of(const JsonNode& root, const FenceReader& read_fence) {
  constexpr std::array<std::string_view, 3> sections{"terms", "deny", "simulate_omission"};
  BatchTerms out;
  DAYMARK_TRY(out.common, licence_of(root, read_fence, {}, sections));
  DAYMARK_TRY(const auto chips, by_chip(root, "terms"));
  for (const auto& [chip, node] : chips) {
    DAYMARK_TRY(out.chips[chip], licence_of(node, read_fence, out.common));
  }
  DAYMARK_TRY(const auto denials, by_chip(root, "deny"));
  for (const auto& [chip, node] : denials) {
    DAYMARK_TRY(out.denials[chip], denial_of(node));
  }
  const auto omissions = root.find("simulate_omission");
  if (!omissions || omissions->is_null()) return out;
  DAYMARK_TRY(const std::vector<JsonNode> omitted, omissions->items());
  for (const JsonNode& chip : omitted) {
    DAYMARK_TRY(const auto id, chip.bytes<ChipId::size>());
    out.simulated_omissions.insert(ChipId{id});
  }
  return out;
}

/// The member that lets a licence permit nothing.
std::string_view void_member(const order::Leaf& leaf) {
  if (leaf.cluster_max == 0) return "cluster_max";
  return leaf.allowance.value == 0 ? "allowance_teraops" : "program_root";
}

}  // namespace

void grant(const LicenceTerms& terms, UnixMillis now, order::Leaf& leaf) {
  leaf.kind = order::LeafKind::licence;
  leaf.not_before = terms.not_before.value != 0 ? terms.not_before : now;
  leaf.not_after = leaf.not_before + terms.validity;
  leaf.allowance = terms.allowance;
  leaf.cluster_max = terms.cluster_max;
  leaf.link_megabytes_per_second = terms.link_megabytes_per_second;
  leaf.has_fence = terms.has_fence;
  leaf.fence = terms.fence;
  leaf.program_root = terms.program_root;
  leaf.level_least = terms.level_least;
  leaf.job_classes = terms.job_classes;
}

void deny(const DenialTerms& terms, order::Leaf& leaf) {
  leaf.kind = order::LeafKind::denial;
  leaf.denial_reason = terms.reason;
  leaf.finding = terms.finding;
  leaf.appeal_until = terms.appeal_until;
}

bool needs_no_finding(const order::Leaf& leaf) {
  const bool structural =
      leaf.denial_reason == no_request_reason || leaf.denial_reason == released_reason;
  return structural && leaf.finding == Digest{};
}

Outcome<BatchTerms> parse_terms_with(std::string_view json, const FenceReader& read) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(json, {"terms"}));
  return terms_of(document.root(), read);
}

Outcome<BatchTerms> parse_terms(std::string_view json, const order::Charter& charter) {
  return parse_terms_with(json, [&](const JsonNode& field) -> Outcome<std::optional<order::Fence>> {
    DAYMARK_TRY(const TermsFence read, read_fence_field(field, charter, {&charter, 1}));
    return read.fence;
  });
}

Outcome<void> check_terms(const LicenceTerms& terms, const order::Charter& charter,
                          UnixMillis now) {
  const auto leaf = std::make_unique<order::Leaf>();
  grant(terms, now, *leaf);
  if (governor::permits_nothing(*leaf)) {
    return refuse(errc::gov_licence_void, "terms", std::string(void_member(*leaf)));
  }
  DAYMARK_CHECK(about(governor::check_licence(*leaf, charter.bounds, now), "terms"));
  if (leaf->not_after <= now) return refuse(errc::gov_leaf_over, "terms");
  return leaf->has_fence ? check_fence(leaf->fence, charter) : Outcome<void>{};
}

}  // namespace daymark::authority
