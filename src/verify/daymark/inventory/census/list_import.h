// The steps of `daymark audit import`. Errors name the options of that command.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/inventory/census/packed_inventory.h"
#include "daymark/inventory/list/list_input.h"

namespace daymark::census {

/// Returns the encoded charter. It is called only for a board return record, to check its signer.
using CharterLoader = std::function<Outcome<std::vector<Byte>>()>;

/// Reads a list or a board return record. Errors: those of load_list_file, read_list,
/// `load_charter` and open_board_return.
[[nodiscard]] Outcome<ParsedList> read_list_file(const std::string& path,
                                                 const ReadOptions& options,
                                                 const CharterLoader& load_charter);

/// Lists are identified by their file name as it was typed. Adds a warning to `summary` if `list`
/// seems to be one of `lists` under another name, or to be unrelated to the one that it will
/// replace.
void warn_about_list_name(const PackedList& list, std::span<const PackedList> lists,
                          InputSummary& summary);

/// Removes the list that was imported from the file `name`. Errors: errc::usage_wrong, with the
/// names of the imported lists.
[[nodiscard]] Outcome<void> forget_list(const std::string& name, std::vector<PackedList>& lists);

}  // namespace daymark::census
