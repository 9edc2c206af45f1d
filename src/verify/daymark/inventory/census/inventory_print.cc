#include "daymark/inventory/census/inventory_print.h"

#include <algorithm>
#include <functional>
#include <map>
#include <tuple>

#include <fmt/format.h>

#include "daymark/base/csv_cell.h"
#include "daymark/base/json.h"
#include "daymark/inventory/census/packed_inventory.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census {

namespace {

using nlohmann::ordered_json;

/// Contradictions with the same cause, such as two files that use different names for a site.
struct SameContradiction {
  const Contradiction* first = nullptr;
  std::size_t count = 0;
};

std::vector<SameContradiction> without_repeats(const Inventory& inventory) {
  using Key = std::tuple<std::string_view, std::string_view, std::string_view, std::uint32_t,
                         std::uint32_t>;
  std::map<Key, std::size_t> known;
  std::vector<SameContradiction> out;
  for (const Contradiction& one : inventory.contradictions) {
    const Key key{one.what, one.one.value, one.other.value, one.one.from.list, one.other.from.list};
    const auto [found, is_new] = known.try_emplace(key, out.size());
    if (is_new) out.push_back({&one, 0});
    ++out[found->second].count;
  }
  return out;
}

/// What is printed about either kind of inventory, beside the GPUs themselves.
struct PrintedInventory {
  const Inventory& inventory;
  std::function<std::string(const EntryIndex&)> name_of_place;
  std::size_t all = 0;
  std::size_t named = 0;
  std::size_t serials = 0;
  std::size_t uuids = 0;
};

PrintedInventory printed(const Inventory& inventory, std::span<const List> lists) {
  PrintedInventory out{inventory,
                       [lists](const EntryIndex& place) { return name_of(place, lists); },
                       count_all(inventory), inventory.accelerators.size()};
  for (const Accelerator& gpu : inventory.accelerators) {
    out.serials += gpu.facts[Fact::serial].empty() ? 0U : 1U;
    out.uuids += gpu.facts[Fact::uuid].empty() ? 0U : 1U;
  }
  return out;
}

PrintedInventory printed(const PackedInventory& inventory) {
  const auto name_of_place = [lists = inventory.lists](const EntryIndex& place) {
    return fmt::format("{}:{}", lists[place.list].file,
                       lists[place.list].entries[place.entry].line);
  };
  PrintedInventory out{inventory.rest, name_of_place,
                       count_all(inventory.rest) + inventory.gpus.size(), inventory.gpus.size()};
  for (const PackedGpu& gpu : inventory.gpus) {
    out.serials += gpu.has(Fact::serial) ? 1U : 0U;
    out.uuids += gpu.has(Fact::uuid) ? 1U : 0U;
  }
  return out;
}

std::string contradiction_line(const SameContradiction& same, const PrintedInventory& in) {
  const auto words = [&](const SourcedValue& said) {
    const std::string from = in.name_of_place(said.from);
    return said.value.empty() ? from : fmt::format("{} ({})", said.value, from);
  };
  const Contradiction& one = *same.first;
  const std::string others =
      same.count > 1 ? fmt::format("; {} more like this", same.count - 1) : "";
  return fmt::format("  {}: {}: {}, {}{}\n", one.about, one.what, words(one.one), words(one.other),
                     others);
}

std::string inventory_text(const PrintedInventory& in, std::size_t rows_most) {
  const Inventory& inventory = in.inventory;
  const std::size_t sites = inventory.sites;
  std::string out = fmt::format("Total: {} ({} with a serial number, {} with a UUID) on {}{}\n",
                                counted(in.all, "GPU"), in.serials, in.uuids,
                                counted(inventory.machines, "machine"),
                                sites == 0 ? "" : " in " + counted(sites, "site"));
  const std::vector<SameContradiction> all = without_repeats(inventory);
  if (all.empty()) return out;
  out += counted(inventory.contradictions.size(), "contradiction") + ":\n";
  for (const SameContradiction& same : std::span(all).first(std::min(rows_most, all.size())))
    out += contradiction_line(same, in);
  if (all.size() > rows_most)
    out += fmt::format("  … and {} more; use --json to list all\n", all.size() - rows_most);
  return out;
}

std::string inventory_json(const PrintedInventory& in) {
  ordered_json contradictions = ordered_json::array();
  for (const Contradiction& one : in.inventory.contradictions) {
    contradictions.push_back({{"about", one.about},
                              {"what", one.what},
                              {"one", one.one.value},
                              {"one_from", in.name_of_place(one.one.from)},
                              {"other", one.other.value},
                              {"other_from", in.name_of_place(one.other.from)}});
  }
  const ordered_json out{{"accelerators", in.all},
                         {"named", in.named},
                         {"machines", in.inventory.machines},
                         {"sites", in.inventory.sites},
                         {"contradictions", std::move(contradictions)}};
  return print_json(out, 2);
}

/// `fact_of` takes the index of a GPU and a Fact, and `said_of` only the index.
template <class FactOf, class SaidOf>
std::string inventory_csv(const PrintedInventory& in, const FactOf& fact_of,
                          const SaidOf& said_of) {
  std::string out;
  for (std::size_t i = 0; i < fact_count; ++i)
    out.append(name_of(static_cast<Fact>(i))).append(",");
  out += "from\r\n";
  for (std::size_t gpu = 0; gpu < in.named; ++gpu) {
    for (std::size_t i = 0; i < fact_count; ++i)
      out.append(csv_cell(fact_of(gpu, static_cast<Fact>(i)))).append(",");
    std::string from;
    for (const EntryIndex& place : said_of(gpu))
      from += (from.empty() ? "" : " ") + in.name_of_place(place);
    out += csv_cell(from) + "\r\n";
  }
  return out;
}

}  // namespace

std::string to_text(const Inventory& inventory, std::span<const List> lists,
                    std::size_t rows_most) {
  return inventory_text(printed(inventory, lists), rows_most);
}

std::string to_text(const PackedInventory& inventory) {
  return inventory_text(printed(inventory), 20);
}

std::string to_json(const Inventory& inventory, std::span<const List> lists) {
  return inventory_json(printed(inventory, lists));
}

std::string to_json(const PackedInventory& inventory) {
  return inventory_json(printed(inventory));
}

std::string to_csv(const Inventory& inventory, std::span<const List> lists) {
  return inventory_csv(
      printed(inventory, lists),
      [&](std::size_t gpu, Fact fact) { return inventory.accelerators[gpu].facts[fact]; },
      [&](std::size_t gpu) { return inventory.accelerators[gpu].said; });
}

std::string to_csv(const PackedInventory& inventory) {
  return inventory_csv(
      printed(inventory),
      [&](std::size_t gpu, Fact fact) { return inventory.fact(inventory.gpus[gpu], fact); },
      [&](std::size_t gpu) { return inventory.gpus[gpu].said(); });
}

}  // namespace daymark::census
