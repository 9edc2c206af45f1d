// The readers behind read_list. Each adds to a reading whose list has its file's name.
#pragma once

#include <optional>

#include "daymark/inventory/census/json_items_internal.h"
#include "daymark/inventory/census/read_list.h"

namespace daymark::census::internal {

void pass_over(ParsedList& out, std::uint64_t line, std::string_view words);

/// Whether the text is a table of NetBox's; then it is read. Errors: errc::csv_malformed.
[[nodiscard]] Outcome<bool> read_netbox_table(std::string_view text, const ReadOptions& options,
                                              ParsedList& out);
/// A device, an inventory item or a module of NetBox's API. False for anything else.
bool take_netbox_item(const JsonItem& item, const ReadOptions& options, ParsedList& out);

/// Errors: errc::census_columns, errc::census_rounded, errc::census_host, errc::csv_malformed.
[[nodiscard]] Outcome<void> read_sheet(std::string_view text, const ReadOptions& options,
                                       ParsedList& out);

/// Errors: errc::census_xml, errc::census_host.
[[nodiscard]] Outcome<void> read_nvidia_smi(std::string_view text, const ReadOptions& options,
                                            ParsedList& out);

/// Whether some line has GPUs as Slurm writes them: "gpu:h100:8".
[[nodiscard]] bool is_sinfo(std::string_view text);
/// Errors: errc::census_gres.
[[nodiscard]] Outcome<void> read_sinfo(std::string_view text, ParsedList& out);
/// A node of `sinfo --json`, of Slurm 22.05 or of 23.11 and later; passes over one without GPUs.
/// Errors: errc::census_gres.
[[nodiscard]] Outcome<void> take_slurm_node(const JsonItem& item, ParsedList& out);

/// A node of Kubernetes; passes over one without accelerators.
void take_kubernetes_node(const JsonItem& item, ParsedList& out);

/// The host that a list without one is about. Errors: errc::census_host.
[[nodiscard]] Outcome<std::string> host_of_list(const ReadOptions& options,
                                                const std::string& file);

}  // namespace daymark::census::internal
