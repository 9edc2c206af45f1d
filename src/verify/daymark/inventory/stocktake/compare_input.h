// The part of compare_files that needs no file system. The program and the console share it.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "daymark/inventory/stocktake/compare_files.h"
#include "daymark/inventory/stocktake/input_files.h"

namespace daymark::stocktake {

/// Returns the content of a file, or errc::file_too_large if it has more than `limit` bytes.
using FileReader =
    std::function<Outcome<std::vector<Byte>>(const std::string& file, std::size_t limit)>;

/// Adds a challenge to `out`, with the first of `lists` that matches it. Errors:
/// errc::stocktake_other_list, and those of the files.
[[nodiscard]] Outcome<void> load_challenge(const std::string& file,
                                           const std::vector<std::string>& lists,
                                           const FileReader& read, StocktakeInput& out);

/// The result owns `bytes`. Errors: errc::stocktake_record, errc::stocktake_other_list.
[[nodiscard]] Outcome<StocktakeInput> load_record(const std::string& file, std::vector<Byte> bytes);

/// Compares the input that was loaded from `options.files`. It writes no record, but completes
/// `input.head` for one before it visits the answers. Errors: as for compare_files.
[[nodiscard]] Outcome<StocktakeResult> compare_input(StocktakeInput& input,
                                                     const CompareFilesOptions& options,
                                                     const FileReader& read, UnixMillis now);

}  // namespace daymark::stocktake
