// What lists say of accelerators: one model, whichever tool wrote them.
//
// A list is kept as it was read. What several say of the same accelerator is joined anew each time
// (inventory.h), so that no contradiction is decided by the order in which they came.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/units.h"

namespace daymark::census {

/// Who speaks. Numbers are kept in files.
enum class ListKind : std::uint8_t {
  sheet = 1,
  netbox = 2,
  nvidia_smi = 3,
  slurm = 4,
  kubernetes = 5,
  returned = 6,  ///< a signed statement (board_return.h)
};

inline constexpr std::size_t list_kind_count = 6;

/// "spreadsheet", "NetBox", "nvidia-smi"…
[[nodiscard]] std::string_view name_of(ListKind kind);

/// Whether people keep the list; the others are told by the machines themselves.
[[nodiscard]] constexpr bool is_paper(ListKind kind) {
  return kind == ListKind::sheet || kind == ListKind::netbox || kind == ListKind::returned;
}

/// What an entry may say.
enum class Fact : std::uint8_t {
  vendor,
  model,
  serial,
  uuid,
  host,
  site,
  rack,
  status,
  successor,  ///< serial number of the board that came in its place
};

inline constexpr std::size_t fact_count = 9;

/// "vendor", "model"…
[[nodiscard]] std::string_view name_of(Fact fact);

/// Texts as they were written, without the white space around them; empty where nothing was said.
struct Facts {
  std::array<std::string, fact_count> texts;

  [[nodiscard]] std::string& operator[](Fact fact) {
    return texts.at(static_cast<std::size_t>(fact));
  }

  [[nodiscard]] const std::string& operator[](Fact fact) const {
    return texts.at(static_cast<std::size_t>(fact));
  }

  friend bool operator==(const Facts&, const Facts&) = default;
};

/// One accelerator, several alike on a host, or a host alone.
struct Entry {
  std::uint64_t line = 0;  ///< where it begins in the file, from 1
  /// Without serial and uuid: how many there are; 0 where the entry is about the host alone.
  std::uint32_t count = 1;
  Facts facts;

  [[nodiscard]] bool is_named() const {
    return !facts[Fact::serial].empty() || !facts[Fact::uuid].empty();
  }

  friend bool operator==(const Entry&, const Entry&) = default;
};

struct List {
  std::string file;  ///< as it was named when it was taken in
  ListKind kind = ListKind::sheet;
  std::string signer;  ///< party that signed it; empty for the word of whoever keeps it
  UnixMillis taken;    ///< when it was taken in
  std::vector<Entry> entries;

  friend bool operator==(const List&, const List&) = default;
};

}  // namespace daymark::census
