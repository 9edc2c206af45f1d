#include "daymark/catalog/names.h"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/catalog/errors.h"
#include "daymark/catalog/name_text_internal.h"

namespace daymark::catalog {

namespace {

/// Whether `typed` spells consecutive words of `name`, ignoring letter case and spaces.
bool spells_part_of(std::string_view typed, std::string_view name) {
  const std::string wanted = ascii_lower(fmt::format("{}", fmt::join(words_of(typed), "")));
  const std::vector<std::string_view> words = words_of(name);
  for (std::size_t first = 0; first < words.size(); ++first) {
    std::string joined;
    for (std::size_t i = first; i < words.size(); ++i) {
      joined += ascii_lower(words[i]);
      if (joined == wanted) return true;
    }
  }
  return false;
}

const System* system_by_words(const Catalog& catalog, std::string_view typed) {
  // "H20" means the chip, although it is also a word of "HGX H20".
  const auto is_chip = [&](const Chip& chip) { return spells_part_of(typed, full_name(chip)); };
  const auto is_meant = [&](const System& system) { return spells_part_of(typed, system.name); };
  if (std::ranges::any_of(catalog.chips(), is_chip)) return nullptr;
  if (std::ranges::count_if(catalog.systems(), is_meant) != 1) return nullptr;
  return &*std::ranges::find_if(catalog.systems(), is_meant);
}

}  // namespace

std::vector<std::string_view> words_of(std::string_view name) {
  constexpr std::string_view between = " -()";
  std::vector<std::string_view> out;
  while (true) {
    const std::size_t begin = name.find_first_not_of(between);
    if (begin == std::string_view::npos) return out;
    const std::size_t end = std::min(name.find_first_of(between, begin), name.size());
    out.push_back(name.substr(begin, end - begin));
    name.remove_prefix(end);
  }
}

std::vector<std::string> names_in(std::string_view list) {
  std::vector<std::string> out;
  while (!list.empty()) {
    const std::size_t end = std::min(list.find(';'), list.size());
    const std::string_view name = trim(list.substr(0, end), " ");
    if (!name.empty()) out.emplace_back(name);
    list.remove_prefix(std::min(end + 1, list.size()));
  }
  return out;
}

std::string full_name(const Chip& chip) {
  return chip.vendor.empty() ? chip.name : chip.vendor + " " + chip.name;
}

Outcome<NamedEntry> named_entry(const Catalog& catalog, std::string_view name) {
  if (const System* const system = catalog.find_system(name)) return NamedEntry{.system = system};
  if (const Chip* const chip = catalog.find_chip(name)) return NamedEntry{.chip = chip};
  if (const System* const system = system_by_words(catalog, name))
    return NamedEntry{.system = system};
  if (const Chip* const chip = catalog.find_model(name)) return NamedEntry{.chip = chip};
  return refuse(errc::catalog_unknown, std::string(name),
                "daymark gpu catalog list shows all names");
}

Outcome<const System*> named_system(const Catalog& catalog, std::string_view name) {
  const NamedEntry entry = named_entry(catalog, name).value_or(NamedEntry{});
  if (entry.system != nullptr) return entry.system;
  std::string problem;
  if (entry.chip != nullptr) {
    const auto found = std::ranges::find(catalog.systems(), entry.chip->id, &System::chip_id);
    if (found != catalog.systems().end()) return &*found;
    problem = fmt::format("no system is built from the chip {}; ", entry.chip->id);
  }
  std::vector<std::string_view> ids;
  std::ranges::transform(catalog.systems(), std::back_inserter(ids), &System::id);
  return refuse(errc::catalog_unknown, std::string(name),
                fmt::format("{}the systems are {}", problem, fmt::join(ids, ", ")));
}

}  // namespace daymark::catalog
