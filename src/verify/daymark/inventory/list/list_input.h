// The steps around read_list() that all commands share, so that they report the same number of GPUs
// for a file.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "daymark/inventory/list/read_list.h"

namespace daymark::census {

inline constexpr std::size_t list_file_size_max = std::size_t{1} << 30U;

/// Reads a file, or standard input for "-". Errors: those of read_file, and errc::csv_malformed for
/// a compressed file.
[[nodiscard]] Outcome<std::string> load_list_file(const std::string& path);

/// Like read_list(), but also accepts a list that names no host.
[[nodiscard]] Outcome<ParsedList> read_list_of_any_host(std::string_view content,
                                                        const std::string& file,
                                                        ReadOptions options);

/// Adds a column with the serials of GPUs to those that `options` already names.
void add_serial_column(std::string name, ReadOptions& options);

/// Adds a value of --column to `options`. It is FACT=NAME, such as "host=Device", or only the NAME
/// of a column with serials. Errors: errc::usage_wrong.
[[nodiscard]] Outcome<void> add_column_name(const std::string& text, ReadOptions& options);

[[nodiscard]] inline std::uint64_t count_gpus(const Entry& entry) {
  return entry.is_named() ? 1 : entry.count;
}

/// A serial that is listed twice counts twice.
[[nodiscard]] std::uint64_t count_gpus(const List& list);

/// Explains why a list has no GPUs.
[[nodiscard]] Translated why_no_gpus(const ParsedList& parsed);

/// Adds why_no_gpus() to the summary, if the list has no GPUs.
void note_if_no_gpus(ParsedList& parsed);

}  // namespace daymark::census
