// Converts spreadsheets (.xlsx, ECMA-376) to CSV, so that any table that Daymark reads can be a
// workbook.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"

namespace daymark::workbook {

// A workbook beyond one of these limits is refused. A million rows of five columns are within them.
inline constexpr std::uint64_t unpacked_max = 768UL << 20;  ///< Bytes of XML that are read.
inline constexpr std::size_t table_max = 192UL << 20;       ///< Bytes of text.
inline constexpr std::size_t cells_max = 10'000'000;

/// True if the file starts like a workbook of any version, even one that read_workbook refuses.
[[nodiscard]] bool is_workbook(ByteView file);

/// The first sheet that has cells, or the one that is named, as CSV in UTF-8 for NamedTable and
/// TableReader. Hidden sheets come last. Row 7 is line 7. Numbers have up to 15 digits and are
/// scientific beyond, dates are "2026-03-01" or "2026-03-01 12:00:00". What is written once over
/// several rows stands in each of them. A formula that was saved without its result is
/// "#UNCALCULATED!".
///
/// Errors: errc::workbook_form, errc::workbook_old, errc::workbook_locked, errc::workbook_foreign,
/// errc::workbook_size, errc::workbook_empty, errc::workbook_sheet.
[[nodiscard]] Result<std::string> read_workbook(ByteView file, std::string_view sheet = {});

/// In their order. Errors: as read_workbook's.
[[nodiscard]] Result<std::vector<std::string>> sheet_names(ByteView file);

}  // namespace daymark::workbook
