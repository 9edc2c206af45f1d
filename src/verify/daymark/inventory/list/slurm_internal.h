// Interprets Slurm's generic resources (GRES), such as "gpu:h100:8(S:0-1),shard:64", and finds the
// columns of sinfo's text output, which the user chooses with -o or -O.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/inventory/list/cluster_nodes_internal.h"

namespace daymark::census::internal {

/// True if the text is "(null)", or begins with a name, a colon and a type or count.
[[nodiscard]] bool looks_like_gres(std::string_view text);

/// True if it also contains an accelerator, as "tmp:1T,dcu:4" does.
[[nodiscard]] bool has_accelerator_gres(std::string_view text);

/// True if one GRES, of which the end may be missing, is or could be an accelerator.
[[nodiscard]] bool may_be_accelerator_gres(std::string_view text);

/// Remembers its results, because most nodes of a cluster are alike. Not thread-safe.
class GresReader {
 public:
  /// Returns null if an accelerator has no valid count, which happens if sinfo cuts a column.
  [[nodiscard]] std::shared_ptr<const NodeDevices> read(std::string_view gres);

 private:
  std::map<std::string, std::shared_ptr<const NodeDevices>, std::less<>> known_;
};

struct SinfoLayout {
  struct Title {
    std::string name;
    std::size_t start = 0;  ///< The position in the line.
  };

  char separator = ' ';       ///< A space stands for any run of spaces and tabs.
  std::vector<Title> titles;  ///< Empty if there is no header.
  std::size_t width = 0;      ///< The length of the header with its padding.
  std::optional<std::size_t> node, gres, state, partition, node_count;
};

/// Whether sinfo may have cut a value, which it does without any mark.
enum class SinfoFit : std::uint8_t {
  complete,
  fills_column,  ///< It is exactly as long as a width that was given with -o.
  runs_on,       ///< It fills a column of -O, so nothing separates it from the next.
};

struct SinfoRow {
  std::string_view node, gres, state, partition, node_count;
  SinfoFit node_fit = SinfoFit::complete;
  SinfoFit gres_fit = SinfoFit::complete;
};

/// Returns the layout if the line is a header of sinfo. It may lack the nodes or the GRES.
[[nodiscard]] std::optional<SinfoLayout> parse_sinfo_header(std::string_view line);

/// Returns a layout if every line of the text, apart from prompts and messages, has a GRES. The
/// layout has no node column unless exactly one column can hold host names.
[[nodiscard]] std::optional<SinfoLayout> infer_sinfo_layout(std::string_view text);

/// True for the lines that sinfo prints above a table: the cluster's name and the time.
[[nodiscard]] bool is_sinfo_caption(std::string_view line);

/// Returns nothing if the line does not have the layout's columns. The layout must have a node
/// column, and a GRES column if it has a header.
[[nodiscard]] std::optional<SinfoRow> split_sinfo_row(std::string_view line,
                                                      const SinfoLayout& layout);

/// True if the text has only the characters of a host list such as "gpu[01-04],old1".
[[nodiscard]] bool is_host_list(std::string_view text);

}  // namespace daymark::census::internal
