#include "daymark/inventory/census/list_import.h"

#include <algorithm>
#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/inventory/census/board_return.h"
#include "daymark/inventory/census/phrases_internal.h"
#include "daymark/inventory/list/list_input.h"
#include "daymark/inventory/list/vocabulary.h"

namespace daymark::census {
namespace {

bool have_same_entries(const PackedEntries& one, const PackedEntries& other) {
  if (one.size() != other.size()) return false;
  for (std::size_t i = 0; i < one.size(); ++i)
    if (one[i].count != other[i].count || one[i].facts != other[i].facts) return false;
  return true;
}

/// Returns the sorted hashes of the hosts, serials and UUIDs.
std::vector<std::size_t> hashed_names(const PackedEntries& entries) {
  std::vector<std::size_t> out;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const FactViews facts = entries[i].facts;
    for (const std::string& name :
         {normal_host(facts[Fact::host]), normal_words(facts[Fact::serial]),
          normal_uuid(facts[Fact::uuid])})
      if (!name.empty()) out.push_back(std::hash<std::string>()(name));
  }
  std::ranges::sort(out);
  return out;
}

bool share_host_or_gpu(const PackedEntries& one, const PackedEntries& other) {
  const std::vector<std::size_t> names = hashed_names(one);
  return std::ranges::any_of(hashed_names(other), [&](std::size_t name) {
    return std::ranges::binary_search(names, name);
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

void warn_about_list_name(const PackedList& list, std::span<const PackedList> lists,
                          InputSummary& summary) {
  for (const PackedList& known : lists) {
    if (known.entries.size() == 0) continue;
    const bool is_same = have_same_entries(known.entries, list.entries);
    if (known.file != list.file && is_same) {
      summary.add_note(
          {"imported_twice", phrase::import_same_entries.format_all(known.file), true});
    }
    if (known.file == list.file && !is_same && !share_host_or_gpu(known.entries, list.entries)) {
      summary.add_note({"replaces_unrelated_list",
                        phrase::import_unrelated.format_all(known.entries.gpus()), true});
    }
  }
}

Outcome<void> forget_list(const std::string& name, std::vector<PackedList>& lists) {
  if (std::erase_if(lists, [&](const PackedList& list) { return list.file == name; }) > 0)
    return {};
  std::string detail =
      name + (lists.empty() ? " cannot be removed, because no list has been imported."
                            : " is not an imported list. The imported lists are:");
  for (const PackedList& list : lists)
    detail.append(" ").append(list.file);
  return refuse(errc::usage_wrong, "--forget", detail);
}

}  // namespace daymark::census
