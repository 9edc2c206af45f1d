#include "daymark/audit/vulnerabilities.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <compare>
#include <optional>
#include <utility>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/audit/errors.h"
#include "daymark/base/json_source_internal.h"

namespace daymark::audit {

namespace {

using nlohmann::json;

constexpr std::size_t entries_max = 4096;

/// `number` is the entry's index, from 0. `what` names the field and the expected value.
std::unexpected<Failure> bad_entry(std::size_t number, const std::string& what) {
  const Error error{errc::audit_list, field::audit_entry, static_cast<std::uint32_t>(number)};
  return std::unexpected(Failure(error, "", fmt::format("entry {}: {}", number + 1, what)));
}

std::unexpected<Failure> bad_list(std::string what) {
  const Error error{errc::audit_list, field::audit_entry, 0};
  return std::unexpected(Failure(error, "", std::move(what)));
}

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

/// Parses versions such as "0.8.5.post1", "0.11.0rc2", "2.72.0dev" and "0.17.1+cu128".
std::optional<Version> version_in(std::string_view text) {
  constexpr std::array<std::string_view, 4> before_release{"a", "b", "rc", "dev"};
  constexpr std::array<std::string_view, 2> after_release{"+", "post"};
  const std::string_view head = text.substr(0, text.find_first_not_of("0123456789."));
  const std::string_view tail = text.substr(head.size());
  const auto begins_with = [tail](std::string_view word) { return tail.starts_with(word); };
  const bool is_early = std::ranges::any_of(before_release, begins_with);
  const bool is_known = tail.empty() || is_early || std::ranges::any_of(after_release, begins_with);
  const bool dotted = !tail.empty() && head.ends_with('.');
  auto numbers = numbers_of(head.substr(0, head.size() - (dotted ? 1 : 0)));
  if (!numbers || !is_known) return std::nullopt;
  return Version{*std::move(numbers), !is_early};
}

bool is_date(std::string_view text) {
  constexpr std::string_view form = "dddd-dd-dd";
  const auto fits = [](char wanted, char c) {
    return wanted == 'd' ? c >= '0' && c <= '9' : c == wanted;
  };
  return text.size() == form.size() && std::ranges::equal(form, text, fits);
}

/// Describes the first invalid field, or returns "" if all are valid.
std::string trouble_with(const Vulnerability& entry) {
  if (!numbers_of(entry.before))
    return fmt::format("before is \"{}\", not a version number such as 1.2.3", entry.before);
  if (!entry.from.empty() && !numbers_of(entry.from))
    return fmt::format("from is \"{}\", not a version number such as 1.2.3", entry.from);
  if (!is_date(entry.published))
    return fmt::format("published is \"{}\", not a date such as 2026-01-31", entry.published);
  if (!entry.source.starts_with("https://"))
    return fmt::format("source is \"{}\", not an https:// URL", entry.source);
  return {};
}

Outcome<std::vector<std::string>> read_ids(const json& entry, std::size_t number) {
  const auto ids = entry.find("ids");
  std::vector<std::string> out;
  if (ids != entry.end() && ids->is_array()) {
    for (const json& id : *ids)
      out.push_back(id.is_string() ? id.get<std::string>() : std::string());
  }
  const bool is_good = !out.empty() && std::ranges::find(out, "") == out.end();
  if (!is_good) return bad_entry(number, "ids must be a list of names");
  return out;
}

Outcome<Vulnerability> read_entry(const json& entry, std::size_t number) {
  Vulnerability out;
  constexpr std::array<const char*, 5> names{"component", "branch", "before", "published",
                                             "source"};
  const std::array<std::string*, 5> places{&out.component, &out.branch, &out.before, &out.published,
                                           &out.source};
  for (std::size_t i = 0; i < names.size(); ++i) {
    auto text = daymark::internal::text_member(entry, names.at(i));
    if (!text)
      return bad_entry(number, fmt::format("{} is missing or is not a string", names.at(i)));
    *places.at(i) = *std::move(text);
  }
  DAYMARK_TRY(out.ids, read_ids(entry, number));
  std::size_t known = names.size() + 1;
  for (const auto& [name, place] : {std::pair("from", &out.from), std::pair("what", &out.what)}) {
    if (!entry.contains(name)) continue;
    auto text = daymark::internal::text_member(entry, name);
    if (!text) return bad_entry(number, fmt::format("{} must be a string", name));
    *place = *std::move(text);
    ++known;
  }
  if (entry.size() != known) {
    return bad_entry(number,
                     "only these fields are allowed: component, branch, from, before, ids, "
                     "published, what and source");
  }
  const std::string trouble = trouble_with(out);
  return trouble.empty() ? Outcome<Vulnerability>(std::move(out)) : bad_entry(number, trouble);
}

bool is_of_branch(const Vulnerability& entry, std::string_view version) {
  return entry.branch.empty() || version.starts_with(entry.branch + ".");
}

Outcome<VulnerabilityList> list_in(const json& all) {
  VulnerabilityList out;
  const auto as_of = daymark::internal::text_member(all, "as_of");
  if (!as_of || !is_date(*as_of)) return bad_list("as_of must be a date such as 2026-01-31");
  if (all.size() != 2) return bad_list("only the fields as_of and entries are allowed");
  out.as_of = *as_of;
  const auto entries = all.find("entries");
  if (entries == all.end() || !entries->is_array() || entries->size() > entries_max)
    return bad_list(fmt::format("entries must be a list of at most {} items", entries_max));
  out.entries.reserve(entries->size());
  for (const json& entry : *entries) {
    DAYMARK_TRY(out.entries.emplace_back(), read_entry(entry, out.entries.size()));
  }
  return out;
}

}  // namespace

Result<VulnerabilityList> parse_vulnerabilities(std::string_view text) {
  DAYMARK_TRY(const json all, daymark::internal::parse_json(text));
  auto out = list_in(all);
  if (!out) return fail(out.error().error);
  return *std::move(out);
}

Outcome<VulnerabilityList> read_vulnerabilities(std::string_view text, const std::string& subject) {
  DAYMARK_TRY(const json all, daymark::internal::read_json(text, subject));
  auto out = list_in(all);
  if (out) return out;
  // The detail already names the entry.
  return refuse(out.error().error.code, subject, out.error().detail);
}

bool is_version_before(std::string_view version, std::string_view other) {
  const auto left = version_in(version);
  const auto right = version_in(other);
  return left && right && *left < *right;
}

VulnerabilityFinding find_vulnerabilities(const VulnerabilityList& list, std::string_view component,
                                          std::string_view version) {
  VulnerabilityFinding out;
  for (const Vulnerability& entry : list.entries) {
    if (entry.component != component || !is_of_branch(entry, version)) continue;
    out.branch_listed = true;
    const bool is_older = !entry.from.empty() && is_version_before(version, entry.from);
    if (is_version_before(version, entry.before) && !is_older) out.matches.push_back(entry);
  }
  return out;
}

}  // namespace daymark::audit
