// Packed lists, whose entries take a quarter of the memory, for fleets with a million GPUs. It also
// has the functions of inventory.h, inventory_print.h and list_file.h for such lists, which do not
// copy their texts.
#pragma once

#include <deque>
#include <span>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/inventory/census/inventory.h"
#include "daymark/inventory/list/list.h"

namespace daymark::census {

struct FactViews {
  std::array<std::string_view, fact_count> texts;

  [[nodiscard]] std::string_view operator[](Fact fact) const {
    return texts.at(static_cast<std::size_t>(fact));
  }

  friend bool operator==(const FactViews&, const FactViews&) = default;
};

/// An Entry whose texts are stored elsewhere.
struct EntryView {
  std::uint64_t line = 0;
  std::uint32_t count = 1;
  FactViews facts = {};

  [[nodiscard]] bool is_named() const {
    return !facts[Fact::serial].empty() || !facts[Fact::uuid].empty();
  }
};

[[nodiscard]] EntryView view_of(const Entry& entry);

/// A text that repeats the one in the entry before is stored once. Adding an entry invalidates all
/// views. The texts of one list must stay below 4 GiB, which the limits on files ensure.
class PackedEntries {
 public:
  void push_back(const EntryView& entry);

  [[nodiscard]] std::uint32_t size() const { return static_cast<std::uint32_t>(rows_.size()); }

  [[nodiscard]] EntryView operator[](std::size_t index) const;

  [[nodiscard]] std::string_view fact(std::size_t index, Fact fact) const {
    return text(rows_[index].texts.at(static_cast<std::size_t>(fact)));
  }

  [[nodiscard]] std::uint64_t gpus() const { return gpus_; }

 private:
  struct Row {
    std::uint64_t line = 0;
    std::uint32_t count = 0;
    std::array<std::uint32_t, fact_count> texts = {};
  };

  [[nodiscard]] std::string_view text(std::uint32_t number) const {
    return {characters_.data() + bounds_[number], bounds_[number + 1] - bounds_[number]};
  }

  std::deque<Row> rows_;
  std::string characters_;
  std::vector<std::uint32_t> bounds_{0,
                                     0};  ///< Text 0 is empty, and text N ends at bounds_[N + 1].
  std::uint64_t gpus_ = 0;
};

/// The members are those of List.
struct PackedList {
  std::string file;
  ListKind kind = ListKind::sheet;
  std::string signer = {};
  UnixMillis taken = {};
  PackedEntries entries = {};
};

[[nodiscard]] PackedList pack(const List& list);
[[nodiscard]] std::vector<PackedList> pack(std::span<const List> lists);
[[nodiscard]] List unpack(const PackedList& list);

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
