// The functions of inventory.h, inventory_print.h and list_file.h for packed lists, whose texts are
// not copied.
#pragma once

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/inventory/census/inventory.h"
#include "daymark/inventory/census/packed_list.h"

namespace daymark::census {

/// The members are those of Accelerator. The value of each fact is stored in the entry that `from`
/// names.
struct PackedGpu {
  std::array<EntryIndex, fact_count> from{};
  std::uint16_t known = 0;  ///< It has one bit for each fact that has a value.
  bool is_listed = false;
  bool is_shown = false;
  bool is_shown_twice = false;
  EntryIndex first = {};  ///< With `others`, these are all entries that name this GPU.
  std::vector<EntryIndex> others = {};

  [[nodiscard]] bool has(Fact fact) const {
    return (known >> static_cast<unsigned>(fact) & 1U) != 0;
  }

  [[nodiscard]] EntryIndex source(Fact fact) const {
    return from.at(static_cast<std::size_t>(fact));
  }

  void set(Fact fact, EntryIndex source) {
    from.at(static_cast<std::size_t>(fact)) = source;
    known |= static_cast<std::uint16_t>(1U << static_cast<unsigned>(fact));
  }

  [[nodiscard]] std::vector<EntryIndex> said() const;
};

/// It refers to the lists, which must outlive it and stay unchanged.
struct PackedInventory {
  std::span<const PackedList> lists;
  std::vector<PackedGpu> gpus = {};
  Inventory rest = {};  ///< It has everything but the accelerators.

  [[nodiscard]] std::string_view fact(EntryIndex place, Fact fact) const {
    return lists[place.list].entries.fact(place.entry, fact);
  }

  [[nodiscard]] std::string_view fact(const PackedGpu& gpu, Fact one) const {
    return gpu.has(one) ? fact(gpu.source(one), one) : std::string_view();
  }

  /// Returns the serial, or else the UUID.
  [[nodiscard]] std::string name(const PackedGpu& gpu) const {
    return std::string(fact(gpu, gpu.has(Fact::serial) ? Fact::serial : Fact::uuid));
  }
};

[[nodiscard]] PackedInventory join_packed(std::span<const PackedList> lists);

[[nodiscard]] std::string to_text(const PackedInventory& inventory);
[[nodiscard]] std::string to_json(const PackedInventory& inventory);
[[nodiscard]] std::string to_csv(const PackedInventory& inventory);

[[nodiscard]] std::vector<Byte> print_packed_lists(std::span<const PackedList> lists);
/// Errors: those of parse_lists().
[[nodiscard]] Result<std::vector<PackedList>> parse_packed_lists(ByteView file);

namespace internal {
/// True if two values of a fact contradict each other, ignoring differences in spelling.
[[nodiscard]] bool differ(Fact fact, std::string_view a, std::string_view b);

/// True if the entry has a serial or UUID that can identify a GPU. A serial of zeros cannot.
[[nodiscard]] bool has_identifier(const EntryView& entry);

/// Copies a host's site, rack and status to those of its GPUs that have none, and compares its GPU
/// count with the number of named GPUs.
void join_machines(PackedInventory& out);
}  // namespace internal

}  // namespace daymark::census
