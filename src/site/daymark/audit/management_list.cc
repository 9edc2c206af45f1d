#include "daymark/audit/management_list.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/audit/errors.h"
#include "daymark/base/json_source_internal.h"

namespace daymark::audit {

namespace {

using nlohmann::json;

constexpr std::size_t functions_max = 1024;

struct TextMember {
  const char* name;
  std::string ManagementFunction::* place;
};

struct ListMember {
  const char* name;
  std::vector<std::string> ManagementFunction::* place;
};

constexpr std::array texts{
    TextMember{"name", &ManagementFunction::name}, TextMember{"of", &ManagementFunction::vendor},
    TextMember{"kind", &ManagementFunction::kind}, TextMember{"can", &ManagementFunction::can},
    TextMember{"shut", &ManagementFunction::shut}};
constexpr std::array lists{ListMember{"processes", &ManagementFunction::processes},
                           ListMember{"units", &ManagementFunction::units},
                           ListMember{"files", &ManagementFunction::files},
                           ListMember{"doors", &ManagementFunction::doors},
                           ListMember{"sources", &ManagementFunction::sources}};

/// Parses the list. Every error includes `subject` and the number of the entry.
class ManagementReader {
 public:
  explicit ManagementReader(std::string subject) : subject_(std::move(subject)) {}

  Outcome<ManagementList> read(const json& all) {
    ManagementList out;
    const auto date = internal::text_member(all, "as_of");
    constexpr std::size_t date_size = 10;
    if (!date || date->size() != date_size) return bad("as_of must be a date such as 2026-01-31");
    out.as_of = *date;
    const auto entries = all.find("functions");
    const bool good = entries != all.end() && entries->is_array() && all.size() == 2 &&
                      entries->size() <= functions_max;
    if (!good) return bad("the file must have exactly two fields: as_of, and the list functions");
    for (const json& entry : *entries) {
      ++number_;
      DAYMARK_TRY(out.functions.emplace_back(), read_function(entry));
    }
    return out;
  }

 private:
  [[nodiscard]] std::unexpected<Failure> bad(const std::string& what) const {
    return refuse(errc::audit_management, subject_,
                  number_ == 0 ? what : fmt::format("entry {}: {}", number_, what));
  }

  Outcome<ManagementFunction> read_function(const json& entry) {
    ManagementFunction out;
    std::size_t known = 0;
    for (const TextMember& member : texts) {
      auto text = internal::text_member(entry, member.name);
      if (!text || text->empty())
        return bad(fmt::format("{} is missing or is not a string", member.name));
      out.*member.place = *std::move(text);
      ++known;
    }
    for (const ListMember& member : lists) {
      if (!entry.contains(member.name)) continue;
      DAYMARK_TRY(out.*member.place, read_texts(entry[member.name], member.name));
      ++known;
    }
    if (entry.contains("settings")) {
      DAYMARK_TRY(out.settings, read_settings(entry["settings"]));
      ++known;
    }
    if (known != entry.size()) return bad("it has an unknown field");
    return checked(std::move(out));
  }

  Outcome<ManagementFunction> checked(ManagementFunction entry) const {
    const bool is_sourced =
        !entry.sources.empty() && std::ranges::all_of(entry.sources, [](const std::string& one) {
          return one.starts_with("https://");
        });
    if (!is_sourced) return bad("sources must be a list of https:// URLs");
    const bool shows = !entry.processes.empty() || !entry.units.empty() || !entry.files.empty() ||
                       !entry.doors.empty() || !entry.settings.empty();
    if (!shows) {
      return bad(
          "it needs at least one of `processes`, `units`, `files`, `doors` and "
          "`settings`");
    }
    return entry;
  }

  Outcome<std::vector<std::string>> read_texts(const json& items, const char* name) const {
    std::vector<std::string> out;
    for (const json& item : items) {
      if (!item.is_string()) return bad(fmt::format("{} must be a list of strings", name));
      out.push_back(item.get<std::string>());
    }
    return out;
  }

  Outcome<std::vector<PermittingSetting>> read_settings(const json& items) const {
    std::vector<PermittingSetting> out;
    for (const json& item : items) {
      const auto file = internal::text_member(item, "file");
      const auto name = internal::text_member(item, "name");
      const auto value = internal::text_member(item, "value");
      if (!file || !name || !value)
        return bad("each setting needs the fields file, name and value");
      out.push_back({*file, *name, *value});
    }
    return out;
  }

  std::string subject_;
  std::size_t number_ = 0;
};

}  // namespace

Outcome<ManagementList> read_management(std::string_view text, std::string subject) {
  DAYMARK_TRY(const json all, internal::read_json(text, subject));
  return ManagementReader(std::move(subject)).read(all);
}

}  // namespace daymark::audit
