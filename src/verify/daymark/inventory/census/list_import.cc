#include "daymark/inventory/census/list_import.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/inventory/census/board_return.h"

namespace daymark::census {
namespace {

constexpr std::size_t imported_file_max = std::size_t{1} << 30U;

std::vector<std::string_view> all_fact_names() {
  std::vector<std::string_view> out;
  out.reserve(fact_count);
  for (std::size_t i = 0; i < fact_count; ++i)
    out.push_back(name_of(static_cast<Fact>(i)));
  return out;
}

}  // namespace

Outcome<void> add_column_name(const std::string& text, ReadOptions& options) {
  const std::size_t equals = text.find('=');
  const std::vector<std::string_view> facts = all_fact_names();
  const auto fact = std::ranges::find(facts, std::string_view(text).substr(0, equals));
  if (equals == std::string::npos || equals + 1 == text.size() || fact == facts.end()) {
    return refuse(
        errc::usage_wrong, "--column",
        fmt::format(
            "--column {} is not valid. Use FACT=NAME, such as serial=SN, where FACT is one of {}.",
            text, fmt::join(facts, ", ")));
  }
  // The table reader compares column names in lower case, with underscores for spaces.
  std::string name = ascii_lower(text.substr(equals + 1));
  std::ranges::replace(name, ' ', '_');
  options.columns[static_cast<Fact>(fact - facts.begin())] = std::move(name);
  return {};
}

Outcome<ParsedList> read_list_file(const std::string& path, const ReadOptions& options,
                                   const CharterLoader& load_charter) {
  const std::string name = std::filesystem::path(path).lexically_normal().string();
  DAYMARK_TRY(const std::vector<Byte> content, read_file(path, imported_file_max));
  if (!is_board_return(content)) return read_list(text_of(content), name, options);
  DAYMARK_TRY(const std::vector<Byte> encoded, load_charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  DAYMARK_TRY(const auto record, about(open_board_return(content, charter), name));
  return ParsedList{.list = list_of(record, name), .passed = {}};
}

Outcome<void> forget_list(const std::string& name, std::vector<List>& lists) {
  if (std::erase_if(lists, [&](const List& list) { return list.file == name; }) > 0) return {};
  std::string detail =
      name + (lists.empty() ? " cannot be removed, because no list has been imported."
                            : " is not an imported list. The imported lists are:");
  for (const List& list : lists)
    detail.append(" ").append(list.file);
  return refuse(errc::usage_wrong, "--forget", detail);
}

}  // namespace daymark::census
