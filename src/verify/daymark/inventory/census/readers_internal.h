// The readers behind read_list. Each appends to a ParsedList whose file name is already set.
#pragma once

#include <optional>

#include "daymark/inventory/census/json_items_internal.h"
#include "daymark/inventory/census/read_list.h"

namespace daymark::census::internal {

void pass_over(ParsedList& out, std::uint64_t line, std::string_view words);

/// Reads the text and returns true if it is a NetBox table. Errors: errc::csv_malformed.
[[nodiscard]] Outcome<bool> read_netbox_table(std::string_view text, const ReadOptions& options,
                                              ParsedList& out);
/// Reads a device, inventory item or module from NetBox's API. Returns false for anything else.
bool take_netbox_item(const JsonItem& item, const ReadOptions& options, ParsedList& out);

/// Errors: errc::census_columns, errc::census_rounded, errc::census_host, errc::csv_malformed.
[[nodiscard]] Outcome<void> read_sheet(std::string_view text, const ReadOptions& options,
                                       ParsedList& out);

/// Errors: errc::census_xml, errc::census_host.
[[nodiscard]] Outcome<void> read_nvidia_smi(std::string_view text, const ReadOptions& options,
                                            ParsedList& out);

/// True if any line has GPUs in Slurm's notation, such as "gpu:h100:8".
[[nodiscard]] bool is_sinfo(std::string_view text);
/// Errors: errc::census_gres.
[[nodiscard]] Outcome<void> read_sinfo(std::string_view text, ParsedList& out);
/// Reads a node from `sinfo --json` (Slurm 22.05, or 23.11 and later), and skips it if it has no
/// GPUs. Errors: errc::census_gres.
[[nodiscard]] Outcome<void> take_slurm_node(const JsonItem& item, ParsedList& out);

/// Reads a Kubernetes node, and skips it if it has no GPUs.
void take_kubernetes_node(const JsonItem& item, ParsedList& out);

/// Returns the host for a list that names none. Errors: errc::census_host.
[[nodiscard]] Outcome<std::string> host_of_list(const ReadOptions& options,
                                                const std::string& file);

}  // namespace daymark::census::internal
