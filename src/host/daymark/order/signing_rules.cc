#include "daymark/order/signing_rules.h"

#include <algorithm>
#include <array>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/order/errors.h"
#include "daymark/order/geofence.h"

namespace daymark::order {

namespace {

constexpr std::size_t programs_most = 64;

Outcome<std::uint64_t> count_at(const JsonNode& bounds, std::string_view name) {
  DAYMARK_TRY(const JsonNode end, bounds.at(name));
  return end.number<std::uint64_t>();
}

Outcome<Millis> span_at(const JsonNode& bounds, std::string_view name) {
  DAYMARK_TRY(const JsonNode end, bounds.at(name));
  return end.whole_seconds();
}

/// Reads "least" and "most" of the field `name` with `read`.
template <class Value>
Outcome<Between<Value>> between(const JsonNode& root, std::string_view name,
                                Outcome<Value> (*read)(const JsonNode&, std::string_view)) {
  DAYMARK_TRY(const JsonNode bounds, root.at(name));
  DAYMARK_CHECK(bounds.has_only({"least", "most"}));
  Between<Value> out;
  DAYMARK_TRY(out.least, read(bounds, "least"));
  DAYMARK_TRY(out.most, read(bounds, "most"));
  if (out.most < out.least) return bounds.must_be("a range whose least is not above its most");
  return out;
}

Outcome<std::vector<Digest>> programs_at(const JsonNode& root) {
  std::vector<Digest> out;
  if (!root.has("programs")) return out;
  DAYMARK_TRY(const JsonNode list, root.at("programs"));
  if (list.is("any")) return out;
  DAYMARK_TRY(const auto items, list.items(programs_most));
  for (const JsonNode& item : items) {
    DAYMARK_TRY(const Digest program, item.bytes<32>());
    out.push_back(program);
  }
  return out;
}

Outcome<bool> denials_at(const JsonNode& root) {
  if (!root.has("denials")) return false;
  constexpr auto words = std::to_array<std::string_view>({"none", "with_finding"});
  DAYMARK_TRY(const JsonNode member, root.at("denials"));
  DAYMARK_TRY(const std::size_t word, member.word(words));
  return word == 1;
}

/// Reads the optional terms.
Outcome<void> read_other_terms(const JsonNode& root, SigningRules& out) {
  out.any_programs = root.has("programs") && out.programs.empty();
  if (root.has("level_least")) {
    DAYMARK_TRY(out.level, between(root, "level_least", count_at));
  }
  constexpr auto words = std::to_array<std::string_view>({"any", "required"});
  if (root.has("job_classes")) {
    DAYMARK_TRY(const JsonNode member, root.at("job_classes"));
    DAYMARK_CHECK(member.word(std::span(words).first(1)));
    out.any_job_classes = true;
  }
  if (!root.has("fence")) return {};
  DAYMARK_TRY(const JsonNode member, root.at("fence"));
  DAYMARK_TRY(const std::size_t word, member.word(words));
  out.any_fence = true;
  out.needs_fence = word == 1;
  return {};
}

/// The name of the rule that the leaf breaks, or an empty string.
std::string_view broken(const Leaf& leaf, const SigningRules& rules) {
  if (leaf.kind == LeafKind::denial) {
    return leaf.finding == Digest{} || rules.denials ? "" : "denials";
  }
  if (!rules.validity.has(leaf.not_after - leaf.not_before)) return "validity";
  if (!rules.allowance.has(leaf.allowance.value)) return "allowance_teraops";
  if (!rules.cluster.has(leaf.cluster_max)) return "cluster";
  if (rules.link && !rules.link->has(leaf.link_megabytes_per_second)) {
    return "link_megabytes_per_second";
  }
  if (rules.level && !rules.level->has(leaf.level_least)) return "level_least";
  if (rules.needs_fence && !leaf.has_fence) return "fence";
  const bool approved =
      rules.programs.empty() ||
      std::ranges::find(rules.programs, leaf.program_root) != rules.programs.end();
  return approved ? "" : "programs";
}

}  // namespace

Outcome<SigningRules> parse_signing_rules(std::string_view json) {
  DAYMARK_TRY(const JsonDocument document,
              JsonDocument::parse(json, {.name = "rules", .path_is_subject = true}));
  const JsonNode root = document.root();
  DAYMARK_CHECK(
      root.has_only({"validity", "allowance_teraops", "cluster", "link_megabytes_per_second",
                     "programs", "denials", "fence", "level_least", "job_classes"}));
  SigningRules out;
  DAYMARK_TRY(out.validity, between(root, "validity", span_at));
  DAYMARK_TRY(out.allowance, between(root, "allowance_teraops", count_at));
  DAYMARK_TRY(out.cluster, between(root, "cluster", count_at));
  if (root.has("link_megabytes_per_second")) {
    DAYMARK_TRY(out.link, between(root, "link_megabytes_per_second", count_at));
  }
  DAYMARK_TRY(out.programs, programs_at(root));
  DAYMARK_CHECK(read_other_terms(root, out));
  DAYMARK_TRY(out.denials, denials_at(root));
  return out;
}

Outcome<void> keeps_rules(const Leaf& leaf, const SigningRules& rules) {
  const std::string_view member = broken(leaf, rules);
  if (member.empty()) return {};
  return refuse(errc::signing_rule, to_hex(leaf.chip.view()), std::string(member));
}

std::string_view unnamed_term(const Leaf& leaf, const SigningRules& rules, const Leaf* last,
                              UnixMillis now) {
  if (leaf.kind == LeafKind::denial) return {};
  if (leaf.not_before > now + hours(1)) return "start";
  // Zero is the widest value of each of these terms.
  const auto narrows = [&]<class Term>(Term Leaf::* term) {
    return leaf.*term != Term{} && (last == nullptr || leaf.*term != last->*term);
  };
  if (!rules.link && narrows(&Leaf::link_megabytes_per_second)) return "link_megabytes_per_second";
  // Every governor has level 1 at least.
  if (!rules.level && leaf.level_least > 1 && narrows(&Leaf::level_least)) return "level_least";
  const bool all_classes = leaf.job_classes == ~std::uint32_t{0};
  if (!rules.any_job_classes && !all_classes && narrows(&Leaf::job_classes)) return "job_classes";
  const bool names_programs = rules.any_programs || !rules.programs.empty();
  if (!names_programs && narrows(&Leaf::program_root)) return "programs";
  if (rules.any_fence || !leaf.has_fence) return {};
  const bool had_fence = last != nullptr && last->has_fence;
  return had_fence && fence_id(last->fence) == fence_id(leaf.fence) ? "" : "fence";
}

}  // namespace daymark::order
