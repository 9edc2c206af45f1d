#include "daymark/inventory/census/list_import.h"

#include <algorithm>
#include <filesystem>
#include <unordered_set>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/inventory/census/board_return.h"
#include "daymark/inventory/census/phrases_internal.h"
#include "daymark/inventory/list/list_input.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census {
namespace {

bool have_same_entries(const List& one, const List& other) {
  return std::ranges::equal(one.entries, other.entries, [](const Entry& a, const Entry& b) {
    return a.count == b.count && a.facts == b.facts;
  });
}

bool share_host_or_gpu(const List& one, const List& other) {
  const auto names_of = [](const Entry& entry) {
    return std::array{normal_host(entry.facts[Fact::host]), normal_words(entry.facts[Fact::serial]),
                      normal_uuid(entry.facts[Fact::uuid])};
  };
  std::unordered_set<std::string> names;
  for (const Entry& entry : one.entries) {
    for (std::string& name : names_of(entry))
      if (!name.empty()) names.insert(std::move(name));
  }
  const auto is_known = [&](const std::string& name) { return names.contains(name); };
  return std::ranges::any_of(other.entries, [&](const Entry& entry) {
    return std::ranges::any_of(names_of(entry), is_known);
  });
}

}  // namespace

Outcome<ParsedList> read_list_file(const std::string& path, const ReadOptions& options,
                                   const CharterLoader& load_charter) {
  const std::string name = std::filesystem::path(path).lexically_normal().string();
  DAYMARK_TRY(const std::string text, load_list_file(path));
  const ByteView content = bytes_of(text);
  if (!is_board_return(content)) return read_list(text, name, options);
  DAYMARK_TRY(const std::vector<Byte> encoded, load_charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  DAYMARK_TRY(const auto record, about(open_board_return(content, charter), name));
  ParsedList out{.list = list_of(record, name), .passed = {}};
  out.summary.format = name_of(out.list.kind);
  out.summary.rows_read = out.summary.rows_used = out.list.entries.size();
  return out;
}

void warn_about_list_name(ParsedList& parsed, const std::vector<List>& lists) {
  for (const List& known : lists) {
    if (known.entries.empty()) continue;
    const bool is_same = have_same_entries(known, parsed.list);
    if (known.file != parsed.list.file && is_same) {
      parsed.summary.add_note(
          {"imported_twice", phrase::import_same_entries.format_all(known.file), true});
    }
    if (known.file == parsed.list.file && !is_same && !share_host_or_gpu(known, parsed.list)) {
      parsed.summary.add_note({"replaces_unrelated_list",
                               phrase::import_unrelated.format_all(count_gpus(known)), true});
    }
  }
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
