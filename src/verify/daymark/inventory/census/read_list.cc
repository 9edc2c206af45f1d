#include "daymark/inventory/census/read_list.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/table_reader.h"
#include "daymark/base/text.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/inventory/census/errors.h"
#include "daymark/inventory/census/readers_internal.h"
#include "daymark/inventory/census/vocabulary.h"
#include "daymark/workbook/workbook.h"

namespace daymark::census {

namespace internal {

void pass_over(ParsedList& out, std::uint64_t line, std::string_view words) {
  constexpr std::size_t shown = 60;
  if (++out.passed.count > 1) return;
  out.passed.line = line;
  out.passed.words = shortened(words, shown);
}

Outcome<std::string> host_of_list(const ReadOptions& options, const std::string& file) {
  std::string out = options.host.empty() ? host_of_file(file) : options.host;
  if (out.empty()) return refuse(errc::census_host, file);
  return out;
}

}  // namespace internal

namespace {

using internal::JsonItem;

/// Each format uses a different name for its array. A single node or device is the whole document.
Outcome<void> take_item(const JsonItem& item, const ReadOptions& options, ParsedList& out) {
  const bool is_node = !item.at("metadata/name").empty() && item.at("kind") != "List";
  if (is_node) {
    out.list.kind = ListKind::kubernetes;
    internal::take_kubernetes_node(item, out);
    return {};
  }
  const bool is_slurm = item.list == "sinfo" || item.list == "nodes";
  if (is_slurm) {
    out.list.kind = ListKind::slurm;
    return internal::take_slurm_node(item, out);
  }
  if (internal::take_netbox_item(item, options, out)) out.list.kind = ListKind::netbox;
  return {};
}

Outcome<void> read_json(std::string_view text, const ReadOptions& options, ParsedList& out) {
  DAYMARK_CHECK(internal::each_item(
      text, out.list.file, [&](const JsonItem& item) { return take_item(item, options, out); }));
  const bool is_known = out.list.kind != ListKind::sheet;
  return is_known ? Outcome<void>{} : refuse(errc::census_list, out.list.file);
}

Outcome<void> read_text_list(std::string_view text, const ReadOptions& options, ParsedList& out) {
  if (internal::is_sinfo(text)) {
    out.list.kind = ListKind::slurm;
    return internal::read_sinfo(text, out);
  }
  if (options.columns.empty()) {
    DAYMARK_TRY(const bool is_netbox, internal::read_netbox_table(text, options, out));
    if (is_netbox) out.list.kind = ListKind::netbox;
    if (is_netbox) return {};
  }
  return internal::read_sheet(text, options, out);
}

/// Skips leading white space.
char first_character(std::string_view text) {
  const std::size_t at = text.find_first_not_of(" \t\r\n");
  return at == std::string_view::npos ? '\0' : text[at];
}

/// True if the text starts with a byte order mark, which PowerShell adds to redirected output.
bool is_marked(std::string_view text) {
  return text.starts_with("\xEF\xBB\xBF") || text.starts_with("\xFF\xFE") ||
         text.starts_with("\xFE\xFF");
}

Outcome<void> read_content(std::string_view content, const ReadOptions& options, ParsedList& out) {
  std::string plain;
  if (is_marked(content)) {
    plain = evidence::plain_text(bytes_of(content));
    content = plain;
  }
  if (workbook::is_workbook(bytes_of(content))) {
    DAYMARK_TRY(plain,
                about(workbook::read_workbook(bytes_of(content), options.sheet), out.list.file));
    return read_text_list(plain, options, out);
  }
  const bool is_program = content.substr(0, content.find('\n')).contains('\0');
  if (is_program && !is_marked(content)) return refuse(errc::census_list, out.list.file);
  const char first = first_character(content);
  if (first == '{' || first == '[') return read_json(content, options, out);
  if (first != '<') return read_text_list(content, options, out);
  out.list.kind = ListKind::nvidia_smi;
  return internal::read_nvidia_smi(content, options, out);
}

/// Stored values are later printed on terminals and written to text files.
Outcome<void> make_plain(List& list) {
  for (Entry& entry : list.entries) {
    auto& texts = entry.facts.texts;
    if (!std::ranges::all_of(texts, is_valid_utf8))
      return refuse(errc::census_list, list.file, fmt::format("line {} is not UTF-8", entry.line));
    for (std::string& text : texts)
      text = sanitise(text, {.replacement = ' '});
  }
  return {};
}

}  // namespace

Outcome<ParsedList> read_list(std::string_view content, const std::string& file,
                              const ReadOptions& options) {
  ParsedList out;
  out.list.file = file;
  DAYMARK_CHECK(read_content(content, options, out));
  DAYMARK_CHECK(make_plain(out.list));
  return out;
}

}  // namespace daymark::census
