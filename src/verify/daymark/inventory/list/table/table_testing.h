// Reads tables in tests, and checks that each row is accounted for.
#pragma once

#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "daymark/inventory/list/read_list.h"

namespace daymark::census::table_testing {

inline ParsedList parsed(std::string_view content, const ReadOptions& options = {}) {
  const Outcome<ParsedList> out = read_list(content, "list.csv", options);
  EXPECT_TRUE(out) << content << "\n" << describe(out.error());
  if (!out) return {};
  EXPECT_EQ(out->summary.rows_used + out->summary.rows_skipped(), out->summary.rows_read)
      << content;
  return *out;
}

inline Failure refused(std::string_view content, const ReadOptions& options = {}) {
  const Outcome<ParsedList> out = read_list(content, "list.csv", options);
  return out ? Failure(Error{}) : out.error();
}

inline std::uint64_t gpus_in(const ParsedList& read) {
  std::uint64_t out = 0;
  for (const Entry& entry : read.list.entries)
    out += entry.is_named() ? 1 : entry.count;
  return out;
}

/// Returns "12" for a result, and "4? 12?" if the user must choose. It checks that the mapping of
/// each reading, saved and loaded again, gives that reading's total.
inline std::string totals_in(std::string_view content, ReadOptions options = {}) {
  std::vector<TableReading> readings;
  options.review = [&](const TableView& view) {
    if (!view.readings.empty()) readings = view.readings;
    return std::nullopt;
  };
  const Outcome<ParsedList> read = read_list(content, "list.csv", options);
  const auto expect_total = [&](std::span<const TableMapping> mappings, std::uint64_t gpus) {
    const auto saved = parse_mappings(print_mappings(mappings), "map.json");
    EXPECT_EQ(gpus_in(parsed(content, {.saved = saved.value()})), gpus) << content;
  };
  if (read) expect_total(read->mappings, gpus_in(*read));
  if (read) return std::to_string(gpus_in(*read));
  std::vector<std::string> out;
  for (const TableReading& one : readings) {
    if (one.mapping.rows) expect_total({&one.mapping, 1}, one.gpus);
    out.push_back(fmt::format("{}?", one.gpus));
  }
  return out.empty() ? describe(read.error()) : fmt::format("{}", fmt::join(out, " "));
}

inline void expect_totals(const std::string& header,
                          std::initializer_list<std::pair<const char*, const char*>> tables) {
  for (const auto& [rows, totals] : tables)
    EXPECT_EQ(totals_in(header + rows + "\n"), totals) << header << rows;
}

/// Returns one fact of each entry, separated by spaces.
inline std::string facts_in(const ParsedList& read, Fact fact) {
  std::vector<std::string> out;
  out.reserve(read.list.entries.size());
  for (const Entry& entry : read.list.entries)
    out.push_back(entry.facts[fact]);
  return fmt::format("{}", fmt::join(out, " "));
}

/// Returns the names of the warnings, separated by spaces.
inline std::string warnings_in(const ParsedList& read) {
  std::vector<std::string> out;
  for (const InputNote& note : read.summary.notes)
    if (note.is_warning) out.push_back(note.name);
  return fmt::format("{}", fmt::join(out, " "));
}

}  // namespace daymark::census::table_testing
