// Lines of the plain-text tables that GPU tools print.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/input/input_summary.h"

namespace daymark::usage::internal {

using Cells = std::vector<std::string_view>;

[[nodiscard]] Cells words_of(std::string_view line);

/// Splits a header whose columns are aligned with spaces. "AI Core(%)", "# Entity" and
/// "power.draw [W]" are one cell each.
[[nodiscard]] Cells aligned_header_cells(std::string_view line);

/// Splits a row below such a header. "182 W", "GPU 0", "NPS1, SPX, 0", "0.5/ 48.0 GB", "N/A Mb/s"
/// and
/// "[GPU is lost]" are one cell each.
[[nodiscard]] Cells aligned_row_cells(std::string_view line);

/// Makes one cell of `cells[first]` and the next. Both must be views of the same line.
void join_with_next(Cells& cells, std::size_t first);

/// Recognises a line that is known to hold no sample, such as a rule, a comment or a shell prompt.
[[nodiscard]] std::optional<SkipReason> harmless_line(std::string_view line);

/// Reads the box that `npu-smi info` prints, which has two lines for each chip. Not thread-safe.
class NpuInfoLines {
 public:
  enum class Kind : unsigned char {
    other,    ///< The line is outside the box.
    header,   ///< The line names columns or the tool's version.
    process,  ///< The line belongs to the list of processes.
    first,    ///< The line is the first of a chip.
    second,   ///< The line completes a chip, and cells() holds its values.
    damaged,
  };

  [[nodiscard]] static bool is_header(std::string_view line);

  /// The names of the columns of cells().
  [[nodiscard]] static Cells header_cells();

  [[nodiscard]] Kind take(std::string_view line);

  [[nodiscard]] Cells cells() const { return {npu_, chip_, name_, power_, ai_core_}; }

 private:
  bool is_in_processes_ = false;
  bool has_first_ = false;
  std::string npu_;
  std::string chip_;
  std::string name_;
  std::string power_;
  std::string ai_core_;
};

}  // namespace daymark::usage::internal
