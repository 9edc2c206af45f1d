#include "daymark/audit/vulnerabilities.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <compare>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "daymark/audit/errors.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"

namespace daymark::audit {

namespace {

constexpr std::size_t entries_max = 4096;

/// Parses numbers separated by dots. Returns nothing for any other text.
std::optional<std::vector<std::uint32_t>> numbers_of(std::string_view version) {
  std::vector<std::uint32_t> out;
  const char* at = version.data();
  const char* const end = at + version.size();
  while (at != end) {
    std::uint32_t number = 0;
    const auto [next, problem] = std::from_chars(at, end, number);
    if (problem != std::errc()) return std::nullopt;
    out.push_back(number);
    at = next;
    if (at == end) return out;
    if (*at != '.') return std::nullopt;
    ++at;
    if (at == end) return std::nullopt;
  }
  return std::nullopt;
}

struct Version {
  std::vector<std::uint32_t> numbers;
  bool is_released = true;

  friend auto operator<=>(const Version&, const Version&) = default;
};

/// Whether the text after a version's numbers marks a pre-release. Returns nothing if it is neither
/// that, nor a post-release, nor the suffix of a local or vendor build.
std::optional<bool> is_prerelease_suffix(std::string_view suffix) {
  constexpr std::array<std::string_view, 10> before_release{
      "a", "b", "rc", "dev", "alpha", "beta", "pre", "preview", "nightly", "snapshot"};
  if (suffix.empty() || suffix.starts_with('+')) return false;
  const bool is_set_apart = suffix.find_first_of("-_ ") == 0;
  if (is_set_apart || suffix.starts_with('.')) suffix.remove_prefix(1);
  const std::string lower = ascii_lower(suffix);
  const std::string word = lower.substr(0, lower.find_first_not_of("abcdefghijklmnopqrstuvwxyz"));
  if (std::ranges::find(before_release, word) != before_release.end()) return true;
  return is_set_apart || word == "post" ? std::optional(false) : std::nullopt;
}

std::string_view without_version_prefix(std::string_view text) {
  text = trim(text);
  return starts_with_ignore_case(text, "v") ? text.substr(1) : text;
}

/// Parses versions such as "v0.8.5.post1", "0.11.0rc2", "0.8.4-rhoai" and "0.17.1+cu128".
std::optional<Version> version_in(std::string_view text) {
  text = without_version_prefix(text);
  std::string_view head = text.substr(0, text.find_first_not_of("0123456789."));
  if (head.size() < text.size() && head.ends_with('.')) head.remove_suffix(1);
  auto numbers = numbers_of(head);
  const std::optional<bool> is_prerelease = is_prerelease_suffix(text.substr(head.size()));
  if (!numbers || !is_prerelease) return std::nullopt;
  while (!numbers->empty() && numbers->back() == 0)
    numbers->pop_back();
  return Version{*std::move(numbers), !*is_prerelease};
}

/// A commit hash can start with digits, and a build without tags calls itself 0.0.0 or 0.1.dev1.
bool is_comparable_version(std::string_view text) {
  text = without_version_prefix(text);
  const std::optional<Version> version = version_in(text);
  const bool is_dotted = text.substr(0, text.find_first_not_of("0123456789.")).contains('.');
  return version && is_dotted && !version->numbers.empty() && !text.starts_with("0.1.dev");
}

bool is_date(std::string_view text) {
  constexpr std::string_view form = "dddd-dd-dd";
  const auto fits = [](char wanted, char c) {
    return wanted == 'd' ? c >= '0' && c <= '9' : c == wanted;
  };
  return text.size() == form.size() && std::ranges::equal(form, text, fits);
}

bool is_plain_version(std::string_view text) {
  return numbers_of(text).has_value();
}

/// Reads a required text field, which `is_valid` must accept. `rule` describes it for the error.
Outcome<std::string> checked_text(const JsonNode& object, const char* name,
                                  bool (*is_valid)(std::string_view), std::string_view rule) {
  DAYMARK_TRY(const JsonNode field, object.at(name));
  DAYMARK_TRY(std::string out, field.text());
  if (!is_valid(out)) return field.must_be(rule);
  return out;
}

constexpr std::string_view version_rule = "a version number such as 1.2.3";
constexpr std::string_view date_rule = "a date such as 2026-01-31";

Outcome<Vulnerability> read_entry(const JsonNode& entry) {
  const auto is_any = [](std::string_view) { return true; };
  const auto is_https = [](std::string_view url) { return url.starts_with("https://"); };
  Vulnerability out;
  DAYMARK_TRY(out.component, checked_text(entry, "component", is_any, ""));
  DAYMARK_TRY(out.branch, checked_text(entry, "branch", is_any, ""));
  DAYMARK_TRY(out.before, checked_text(entry, "before", is_plain_version, version_rule));
  DAYMARK_TRY(out.published, checked_text(entry, "published", is_date, date_rule));
  DAYMARK_TRY(out.source, checked_text(entry, "source", is_https, "an https:// URL"));
  DAYMARK_TRY(const JsonNode ids, entry.at("ids"));
  DAYMARK_TRY(out.ids, ids.texts());
  if (out.ids.empty() || std::ranges::find(out.ids, "") != out.ids.end()) {
    return ids.must_be("a list of names");
  }
  if (const auto from = entry.find("from"); from && !from->is("")) {
    DAYMARK_TRY(out.from, checked_text(entry, "from", is_plain_version, version_rule));
  }
  if (const auto what = entry.find("what")) {
    DAYMARK_TRY(out.what, what->text());
  }
  DAYMARK_CHECK(entry.has_only(
      {"component", "branch", "from", "before", "ids", "published", "what", "source"}));
  return out;
}

bool is_of_branch(const Vulnerability& entry, std::string_view version) {
  return entry.branch.empty() || without_version_prefix(version).starts_with(entry.branch + ".");
}

/// If an entry is invalid, `out` contains those before it.
Outcome<void> read_list(std::string_view text, const std::string& subject, VulnerabilityList& out) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(text, {subject, errc::audit_list}));
  const JsonNode root = document.root();
  DAYMARK_TRY(out.as_of, checked_text(root, "as_of", is_date, date_rule));
  DAYMARK_CHECK(root.has_only({"as_of", "entries"}));
  DAYMARK_TRY(const JsonNode list, root.at("entries"));
  DAYMARK_TRY(const std::vector<JsonNode> entries, list.items(entries_max));
  for (const JsonNode& entry : entries) {
    const JsonNode labelled = entry.labelled(fmt::format("entry {}", out.entries.size() + 1));
    DAYMARK_TRY(Vulnerability read, read_entry(labelled));
    out.entries.push_back(std::move(read));
  }
  return {};
}

}  // namespace

Result<VulnerabilityList> parse_vulnerabilities(std::string_view text) {
  VulnerabilityList out;
  const Outcome<void> read = read_list(text, "", out);
  if (read) return out;
  if (read.error().error.code != errc::audit_list) return fail(read.error().error);
  return fail(errc::audit_list, field::audit_entry, static_cast<std::uint32_t>(out.entries.size()));
}

Outcome<VulnerabilityList> read_vulnerabilities(std::string_view text, const std::string& subject) {
  VulnerabilityList out;
  DAYMARK_CHECK(read_list(text, subject, out));
  return out;
}

bool is_version_before(std::string_view version, std::string_view other) {
  const auto left = version_in(version);
  const auto right = version_in(other);
  return left && right && *left < *right;
}

VulnerabilityFinding find_vulnerabilities(const VulnerabilityList& list, std::string_view component,
                                          std::string_view version) {
  VulnerabilityFinding out;
  if (!is_comparable_version(version)) return out;
  out.is_version_valid = true;
  for (const Vulnerability& entry : list.entries) {
    if (entry.component != component || !is_of_branch(entry, version)) continue;
    out.branch_listed = true;
    const bool is_older = !entry.from.empty() && is_version_before(version, entry.from);
    if (is_version_before(version, entry.before) && !is_older) out.matches.push_back(entry);
  }
  return out;
}

}  // namespace daymark::audit
