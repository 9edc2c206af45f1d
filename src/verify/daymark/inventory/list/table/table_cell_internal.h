// Reads the cells of an inventory table: serial numbers, GPU counts and node counts.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/result.h"

namespace daymark::census::internal {

struct SerialCell {
  /// As written, but without quoting, labels, number formats and remarks.
  std::vector<std::string> serials;
  /// True if the cell, or a part of it between separators, is neither a serial nor a placeholder.
  bool has_other_text = false;
};

/// A placeholder such as "n/a" has no serials. Errors: errc::census_rounded for a value such as
/// 1.65E+12, errc::census_range, and errc::census_serial for a serial that is too long or has
/// control characters.
[[nodiscard]] Result<SerialCell> read_serial_cell(std::string_view cell);

/// True if a serial is too long to be a count, a row number, a model or a usual host name.
[[nodiscard]] bool is_long_serial(std::string_view serial);

/// True if the cell has long serials and nothing else, or serials that were rounded or abbreviated.
[[nodiscard]] bool has_long_serials(std::string_view cell);

/// True for a word in capitals. A few serials have no digit, which read_serial_cell() requires.
[[nodiscard]] bool is_letters_only_serial(std::string_view cell);

/// True for an empty cell and for texts such as "n/a", "-" and "TBD".
[[nodiscard]] bool is_placeholder_cell(std::string_view cell);

[[nodiscard]] bool has_ascii_digit(std::string_view text);
[[nodiscard]] bool is_ascii_number(std::string_view text);

inline constexpr std::uint32_t table_count_max = 100'000'000;

struct GpuCell {
  enum State : std::uint8_t {
    none,
    uncounted,  ///< It names a GPU, but no number.
    counted,
    unclear,  ///< It has numbers that cannot simply be added, as in "2 or 4".
  };

  struct Term {
    std::uint32_t count = 0;
    std::string model;
  };

  State state = none;
  std::uint32_t count = 0;
  std::vector<Term> terms = {};  ///< It is empty for a mere number.
  bool is_per_node = false;      ///< The cell says so, as "4 each" and a GRES do.
};

/// Reads "8", "8卡", "4x A100 + 2x T4", "H100 (x8)" or "gpu:h100:4". Unless the cell is
/// `about_gpus`, as the name of its column shows, a number counts only beside a GPU's name.
[[nodiscard]] GpuCell read_gpu_cell(std::string_view cell, bool about_gpus);

/// True if the cell by itself states a number of GPUs, as "4x A100" does.
[[nodiscard]] inline bool has_gpu_count(std::string_view cell) {
  return read_gpu_cell(cell, false).count > 0;
}

struct NodeCell {
  std::optional<std::uint32_t> number = {};  ///< As in "12", "12 Dell R750" or "gpu (12 nodes)".
  std::vector<std::string> hosts = {};       ///< It is empty unless the cell names several.
  bool has_unit = false;                     ///< The number is followed by a word such as "nodes".
  bool may_be_name = false;                  ///< The hosts are those of a range such as "n1-4".
  bool is_unclear = false;
};

/// Expands Slurm's ranges, lists, and ranges such as "gpu01-gpu04", "gpu1~4" and "gpu01/02".
[[nodiscard]] NodeCell read_node_cell(std::string_view cell);

}  // namespace daymark::census::internal
