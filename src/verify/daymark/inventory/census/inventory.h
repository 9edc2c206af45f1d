// What several lists say together: each accelerator once, and where they contradict each other.
//
// Lists name the same accelerator by serial number or uuid. What one says and another doesn't is
// put together; where two differ, what was said first is shown, and the difference is told with
// file and line. Nothing is decided here.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/inventory/census/list.h"

namespace daymark::census {

/// An entry of a list, by their numbers.
struct EntryIndex {
  std::uint32_t list = 0;
  std::uint32_t entry = 0;
};

/// One accelerator that has a serial number or a uuid.
struct Accelerator {
  Facts facts;
  std::array<EntryIndex, fact_count> from{};  ///< who said each of them
  std::vector<EntryIndex> said;               ///< all that name it
  bool is_listed = false;                     ///< by a paper
  bool is_shown = false;                      ///< by its host's own program
  /// Whether programs of two hosts show it, or one serial number on two of them.
  bool is_shown_twice = false;
};

/// Accelerators of which a host says how many it has, and no list the names.
struct UnnamedGpus {
  std::string host;
  std::string model;
  std::uint32_t count = 0;
  EntryIndex from;
  bool is_listed = false;
};

struct SourcedValue {
  std::string value;
  EntryIndex from;
};

/// Two statements of which one is wrong.
struct Contradiction {
  std::string about;  ///< serial number, uuid or host
  /// A fact's name; "listed twice" for two lines of one list, "number" for how many a host has.
  std::string_view what;
  SourcedValue one;
  SourcedValue other;
};

struct Inventory {
  std::vector<Accelerator> accelerators;  ///< in the order in which they were first named
  std::vector<UnnamedGpus> unnamed;
  std::size_t machines = 0;  ///< hosts that any list names
  std::vector<Contradiction> contradictions;
};

/// The same lists give the same inventory.
[[nodiscard]] Inventory join(std::span<const List> lists);

/// "gpus.csv:14".
[[nodiscard]] std::string name_of(const EntryIndex& place, std::span<const List> lists);

/// How many accelerators there are, those without names included.
[[nodiscard]] std::size_t count_all(const Inventory& inventory);

}  // namespace daymark::census
