#include "daymark/inventory/census/inventory.h"

#include <algorithm>
#include <bit>
#include <map>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/inventory/census/host_names_internal.h"
#include "daymark/inventory/census/packed_inventory.h"
#include "daymark/inventory/list/vocabulary.h"
#include "daymark/inventory/stocktake/challenge.h"

namespace daymark::census {

namespace {

using stocktake::normal_serial;

/// True if the two statuses contradict each other.
bool are_other_whereabouts(std::string_view a, std::string_view b) {
  const Whereabouts first = whereabouts_of(a);
  const Whereabouts second = whereabouts_of(b);
  const auto is_away = [](Whereabouts one) {
    return one == Whereabouts::gone || one == Whereabouts::repaired;
  };
  return (is_away(first) && second == Whereabouts::in_use) ||
         (is_away(second) && first == Whereabouts::in_use);
}

bool are_other_makers(std::string_view a, std::string_view b) {
  const std::string first = maker_of(a);
  const std::string second = maker_of(b);
  return !first.empty() && !second.empty() && first != second;
}

bool is_uuid_of_gpu(std::string_view uuid) {
  return !uuid.empty() && normal_uuid(uuid).find_first_not_of('0') != std::string::npos;
}

/// Finds GPUs by a name. It stores only hashes, and asks for the name of a GPU whose hash fits.
class GpuIndex {
 public:
  explicit GpuIndex(std::size_t names_max) : slots_(std::bit_ceil(2 * names_max + 1)) {}

  /// Returns the first GPU with this name. If there is none, it adds and returns `next`.
  template <class NameOf>
  std::uint32_t find_or_add(std::string_view name, std::uint32_t next, const NameOf& name_of_gpu) {
    const auto hash = static_cast<std::uint32_t>(std::hash<std::string_view>()(name));
    for (std::size_t i = hash;; ++i) {
      Slot& slot = slots_[i & (slots_.size() - 1)];
      if (slot.gpu == UINT32_MAX) slot = {hash, next};
      if (slot.gpu == next || (slot.hash == hash && name_of_gpu(slot.gpu) == name)) return slot.gpu;
    }
  }

 private:
  struct Slot {
    std::uint32_t hash = 0;
    std::uint32_t gpu = UINT32_MAX;
  };

  std::vector<Slot> slots_;
};

/// Merges entries into GPUs. Entries with a UUID come first, because two GPUs on one board share a
/// serial number.
class InventoryMerger {
 public:
  explicit InventoryMerger(PackedInventory& out) : lists_(out.lists), out_(out) {}

  void run() {
    std::size_t entries = 0;
    for (const PackedList& list : lists_)
      entries += list.entries.size();
    out_.gpus.reserve(entries);
    GpuIndex index(entries);
    each_entry(true, [&](const EntryView& entry, EntryIndex place) {
      const std::uint32_t gpu = index.find_or_add(
          normal_uuid(entry.facts[Fact::uuid]), next_gpu(), [&](std::uint32_t one) {
            return normal_uuid(out_.fact(out_.gpus[one].first, Fact::uuid));
          });
      merge(gpu, entry, place);
    });
    index = GpuIndex(entries);
    const auto serial_of = [&](std::uint32_t one) {
      return normal_serial(out_.fact(out_.gpus[one], Fact::serial));
    };
    std::multimap<std::uint32_t, std::uint32_t> same_board;
    for (std::uint32_t i = 0; i < next_gpu(); ++i) {
      const std::string serial = serial_of(i);
      const std::uint32_t first = serial.empty() ? i : index.find_or_add(serial, i, serial_of);
      if (first == i) continue;
      compare_hosts(out_.gpus[first], out_.gpus[i]);
      same_board.emplace(first, i);
    }
    each_entry(false, [&](const EntryView& entry, EntryIndex place) {
      const std::uint32_t gpu =
          index.find_or_add(normal_serial(entry.facts[Fact::serial]), next_gpu(), serial_of);
      merge(gpu, entry, place);
      for (auto [other, end] = same_board.equal_range(gpu); other != end; ++other)
        merge(other->second, entry, place);
    });
  }

 private:
  [[nodiscard]] std::uint32_t next_gpu() const {
    return static_cast<std::uint32_t>(out_.gpus.size());
  }

  template <class See>
  void each_entry(bool with_uuid, const See& see) const {
    for (std::uint32_t list = 0; list < lists_.size(); ++list) {
      const PackedEntries& entries = lists_[list].entries;
      for (std::uint32_t i = 0; i < entries.size(); ++i) {
        if (is_uuid_of_gpu(entries.fact(i, Fact::uuid)) != with_uuid) continue;
        const EntryView entry = entries[i];
        if (with_uuid || internal::has_identifier(entry)) see(entry, EntryIndex{list, i});
      }
    }
  }

  [[nodiscard]] SourcedValue value_of(const PackedGpu& gpu, Fact fact) const {
    return {std::string(out_.fact(gpu, fact)), gpu.source(fact)};
  }

  /// GPUs on one board must be in the same host.
  void compare_hosts(PackedGpu& one, PackedGpu& other) {
    if (!one.has(Fact::host) || !other.has(Fact::host) ||
        !internal::differ(Fact::host, out_.fact(one, Fact::host), out_.fact(other, Fact::host)))
      return;
    one.is_shown_twice = other.is_shown_twice = true;
    note(one, name_of(Fact::host), value_of(one, Fact::host), value_of(other, Fact::host));
  }

  void merge(std::uint32_t number, const EntryView& entry, EntryIndex place) {
    const bool is_new = number == next_gpu();
    PackedGpu& gpu = is_new ? out_.gpus.emplace_back() : out_.gpus[number];
    if (is_new) {
      gpu.first = place;
    } else {
      const auto other = std::ranges::find(gpu.others, place.list, &EntryIndex::list);
      if (gpu.first.list == place.list || other != gpu.others.end())
        note_repeat(gpu, gpu.first.list == place.list ? gpu.first : *other, place);
      gpu.others.push_back(place);
    }
    for (std::size_t i = 0; i < fact_count; ++i) {
      if (!entry.facts.texts[i].empty())
        merge_fact(gpu, static_cast<Fact>(i), entry.facts.texts[i], place);
    }
    (is_paper(lists_[place.list].kind) ? gpu.is_listed : gpu.is_shown) = true;
  }

  void merge_fact(PackedGpu& gpu, Fact fact, std::string_view said, EntryIndex place) {
    const std::string_view known = out_.fact(gpu, fact);
    if (!known.empty() && internal::differ(fact, known, said)) {
      const bool is_told_by_hosts =
          !is_paper(lists_[gpu.source(fact).list].kind) && !is_paper(lists_[place.list].kind);
      if (fact == Fact::host && is_told_by_hosts) gpu.is_shown_twice = true;
      note(gpu, name_of(fact), value_of(gpu, fact), {std::string(said), place});
    } else if (known.empty() || (fact == Fact::host && said.size() > known.size())) {
      // If several machines share a short host name, the longer name says which one it is.
      gpu.set(fact, place);
    }
  }

  /// Shows both serials if they match only without their hyphens, spaces and leading zeros, because
  /// they may then be two GPUs after all.
  void note_repeat(const PackedGpu& gpu, EntryIndex first, EntryIndex second) {
    const std::string one(out_.fact(first, Fact::serial));
    const std::string other(out_.fact(second, Fact::serial));
    const bool is_same = equals_ignore_case(one, other);
    note(gpu, "listed twice", {is_same ? "" : one, first}, {is_same ? "" : other, second});
  }

  void note(const PackedGpu& gpu, std::string_view what, SourcedValue one, SourcedValue other) {
    out_.rest.contradictions.push_back({out_.name(gpu), what, std::move(one), std::move(other)});
  }

  std::span<const PackedList> lists_;
  PackedInventory& out_;
};

}  // namespace

bool internal::has_identifier(const EntryView& entry) {
  const std::string_view serial = entry.facts[Fact::serial];
  if (serial.find_first_of("123456789") != std::string_view::npos) return true;
  return !normal_serial(serial).empty() || is_uuid_of_gpu(entry.facts[Fact::uuid]);
}

bool internal::differ(Fact fact, std::string_view a, std::string_view b) {
  if (a == b) return false;
  switch (fact) {
    case Fact::vendor: return are_other_makers(a, b);
    case Fact::model: return are_other_models(a, b);
    case Fact::uuid: return normal_uuid(a) != normal_uuid(b);
    case Fact::host: return are_other_hosts(a, b);
    case Fact::status: return are_other_whereabouts(a, b);
    case Fact::serial:
    case Fact::successor: return normal_serial(a) != normal_serial(b);
    case Fact::site:
    case Fact::rack: break;
  }
  return normal_words(a) != normal_words(b);
}

std::vector<EntryIndex> PackedGpu::said() const {
  std::vector<EntryIndex> out{first};
  out.insert(out.end(), others.begin(), others.end());
  return out;
}

PackedInventory join_packed(std::span<const PackedList> lists) {
  PackedInventory out{lists};
  InventoryMerger(out).run();
  internal::join_machines(out);
  return out;
}

Inventory join(std::span<const List> lists) {
  const std::vector<PackedList> packed = pack(lists);
  PackedInventory joined = join_packed(packed);
  Inventory out = std::move(joined.rest);
  out.accelerators.reserve(joined.gpus.size());
  for (const PackedGpu& gpu : joined.gpus) {
    out.accelerators.push_back(
        {{}, gpu.from, gpu.said(), gpu.is_listed, gpu.is_shown, gpu.is_shown_twice});
    for (std::size_t i = 0; i < fact_count; ++i)
      out.accelerators.back().facts.texts[i] = joined.fact(gpu, static_cast<Fact>(i));
  }
  return out;
}

std::string name_of(const EntryIndex& place, std::span<const List> lists) {
  const List& list = lists[place.list];
  return fmt::format("{}:{}", list.file, list.entries[place.entry].line);
}

std::size_t count_all(const Inventory& inventory) {
  std::size_t out = inventory.accelerators.size();
  for (const UnnamedGpus& some : inventory.unnamed)
    out += some.count;
  return out;
}

}  // namespace daymark::census
