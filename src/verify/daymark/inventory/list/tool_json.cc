// Reads JSON that kubectl, sinfo, scontrol or NetBox wrote.
#include <algorithm>
#include <array>

#include "daymark/base/errors.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/netbox_internal.h"
#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/readers_internal.h"
#include "daymark/inventory/list/slurm_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"

namespace daymark::census::internal {

namespace {

/// Passes each item to the reader of its format, and counts it.
class SchedulerItems {
 public:
  explicit SchedulerItems(ParsedList& out) : out_(out), nodes_(out) {}

  Outcome<void> take(const JsonItem& item) {
    // A document follows its items.
    const bool is_document =
        item.list.empty() && (follows_items_ || item.at("kind").ends_with("List"));
    follows_items_ = !item.list.empty();
    const bool is_node = is_kubernetes_node(item);
    if (is_node || is_slurm_item(item)) {
      ++out_.summary.rows_read;
      ++node_items_;
      out_.list.kind = is_node ? ListKind::kubernetes : ListKind::slurm;
      return is_node ? take_kubernetes_node(item, nodes_) : take_slurm_item(item, gres_, nodes_);
    }
    if (is_document) {
      take_document(item);
    } else {
      skip_item(item);
    }
    return {};
  }

  Outcome<void> finish() {
    if (node_items_ == 0) return refuse(errc::census_list, out_.list.file, "it lists no nodes");
    out_.summary.format = out_.list.kind == ListKind::kubernetes ? "Kubernetes" : "sinfo";
    nodes_.finish();
    if (has_continuation_ && !has_last_page_) {
      const Translated text =
          remaining_ == 0
              ? list_phrase::node_pages_missing.format_all(node_items_)
              : list_phrase::node_pages_counted.format_all(node_items_, node_items_ + remaining_);
      out_.summary.add_note({"pages_missing", text, true});
    }
    return {};
  }

 private:
  void take_document(const JsonItem& document) {
    if (document.at("metadata/continue").empty()) {
      has_last_page_ = true;
      return;
    }
    const auto remaining = parse_digits(document.at("metadata/remainingItemCount")).value_or(0);
    remaining_ = has_continuation_ ? std::min(remaining_, remaining) : remaining;
    has_continuation_ = true;
  }

  void skip_item(const JsonItem& item) {
    const bool is_damaged = item.list == "errors" || item.list == "nodes" || item.list == "sinfo" ||
                            equals_ignore_case(item.at("kind"), "Node") ||
                            item.at("kind") == "Status";
    std::string_view text = item.at("metadata/name");
    for (const std::string_view path : {"name", "description", "error", "message", "kind"})
      if (text.empty()) text = item.at(path);
    ++out_.summary.rows_read;
    out_.summary.skip(is_damaged ? SkipReason::damaged : SkipReason::unused, {item.line}, text);
  }

  ParsedList& out_;
  ClusterNodes nodes_;
  GresReader gres_;
  std::uint64_t node_items_ = 0;
  std::uint32_t remaining_ = 0;
  bool follows_items_ = false;
  bool has_continuation_ = false;
  bool has_last_page_ = false;
};

Outcome<void> read_json_documents(std::string_view text, const ReadOptions& options,
                                  ParsedList& out) {
  DAYMARK_TRY(const bool is_netbox, read_netbox_json(text, options, out));
  if (is_netbox) return {};
  SchedulerItems items(out);
  constexpr auto lists = std::to_array<std::string_view>({"items"});
  const auto take = [&](const JsonItem& item) { return items.take(item); };
  DAYMARK_CHECK(each_item(text, out.list.file, take, lists));
  return items.finish();
}

/// A prompt such as "[root@host ~]#" or a title such as "[Hall A]" also starts with a bracket.
bool begins_json(std::string_view line) {
  line = trim(line);
  if (!line.starts_with('{') && !line.starts_with('[')) return false;
  const std::string_view rest = trim(line.substr(1));
  return rest.empty() || std::string_view("\"{}[]").contains(rest.front());
}

/// Returns the number of the line where JSON begins, or 0.
std::uint64_t first_json_line(std::string_view text) {
  constexpr std::size_t lines_above_max = 20;
  ToolLines line(text);
  for (std::size_t i = 0; i < lines_above_max && line.next(); ++i)
    if (begins_json(line.text())) return line.number();
  return 0;
}

/// Replaces prompts, fences and messages with spaces, which keeps the line numbers. The result is
/// empty if there are none, so that a large file is not copied.
std::string without_stray_lines(std::string_view text, std::uint64_t first, InputSummary& strays) {
  std::string out;
  for (ToolLines line(text); line.next();) {
    const bool is_above = line.number() < first;
    const char start = line.text().front();
    if (!is_above && std::string_view(" \t{}]\",").contains(start)) continue;
    if (!is_above && !is_wrapper_line(line.text()) && !is_tool_message(line.text())) continue;
    if (!is_above && begins_json(line.text())) continue;
    skip_stray_line(line, SkipReason::title, strays);
    if (out.empty()) out = text;
    const auto from = static_cast<std::size_t>(line.original().data() - text.data());
    out.replace(from, line.original().size(), line.original().size(), ' ');
  }
  return out;
}

void add_stray_lines(const InputSummary& strays, InputSummary& summary) {
  summary.rows_read += strays.rows_read;
  for (const SkippedRows& group : strays.skipped) {
    for (std::uint64_t i = 0; i < group.count; ++i) {
      const SkippedRow& row = group.examples[std::min<std::size_t>(i, group.examples.size() - 1)];
      summary.skip(group.reason, {row.line}, row.text);
    }
  }
}

}  // namespace

Outcome<bool> read_json_list(std::string_view text, const ReadOptions& options, ParsedList& out) {
  const std::uint64_t first = first_json_line(text);
  if (first == 0) return false;
  InputSummary strays;
  const std::string cleaned = without_stray_lines(text, first, strays);
  const std::string_view json = cleaned.empty() ? text : cleaned;
  ParsedList parsed = out;
  const auto read = read_json_documents(json, options, parsed);
  // A table can have a line that looks like JSON, for example in a cell with line breaks.
  const bool may_be_table = !read && !begins_json(trim(text).substr(0, trim(text).find('\n'))) &&
                            !json.contains("\"metadata\"") && !json.contains("\"results\"") &&
                            !json.contains("\"gres\"");
  if (may_be_table) return false;
  DAYMARK_CHECK(read);
  out = std::move(parsed);
  add_stray_lines(strays, out.summary);
  return true;
}

}  // namespace daymark::census::internal
