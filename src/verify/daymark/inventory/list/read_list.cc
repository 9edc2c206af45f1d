#include "daymark/inventory/list/read_list.h"

#include <algorithm>
#include <optional>

#include <fmt/format.h>

#include "daymark/base/input/encoding.h"
#include "daymark/base/input/unicode_nfc.h"
#include "daymark/base/text.h"
#include "daymark/catalog/cards.h"
#include "daymark/inventory/list/errors.h"
#include "daymark/inventory/list/phrases_internal.h"
#include "daymark/inventory/list/readers_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"
#include "daymark/inventory/list/vocabulary.h"
#include "daymark/workbook/workbook.h"

namespace daymark::census {

namespace internal {

Outcome<std::string> host_of_list(const ReadOptions& options, const std::string& file) {
  std::string out = options.host.empty() ? host_of_file(file) : options.host;
  if (out.empty()) return refuse(errc::census_host, file);
  return out;
}

namespace {

/// Stored values are later printed on terminals and written to text files. Names that look the same
/// get the same bytes. A vGPU or a MIG instance is not a card, so only its host remains.
void tidy_entry(Entry& entry, InputSummary& summary) {
  for (std::string& text : entry.facts.texts)
    if (!text.empty() && !is_safe_text(text)) text = sanitise(text, {.replacement = ' '});
  for (const Fact fact : {Fact::host, Fact::site, Fact::rack})
    if (!is_printable_ascii(entry.facts[fact])) entry.facts[fact] = to_nfc(entry.facts[fact]);
  if (!catalog::is_virtual_gpu(entry.facts[Fact::model]) &&
      !catalog::is_mig_uuid(entry.facts[Fact::uuid]))
    return;
  summary.add_note({"slices_not_counted", list_phrase::input_shares, true});
  entry.count = 0;
  entry.facts[Fact::serial] = entry.facts[Fact::uuid] = "";
}

}  // namespace

void add_entry(Entry entry, EntryDetails details, const ReadOptions& options, ParsedList& out) {
  if (!options.take_entry || !out.list.entries.empty()) {
    out.list.entries.push_back(std::move(entry));
    if (options.with_details) out.details.push_back(std::move(details));
    return;
  }
  tidy_entry(entry, out.summary);
  ++out.taken_entries;
  out.taken_gpus += entry.is_named() ? 1 : entry.count;
  options.take_entry(entry, details);
}

}  // namespace internal

namespace {

/// Recognises a line that only a tool's output for human readers has. Returns the error that names
/// the command to use instead. An error message of nvidia-smi counts only if the list `is_empty`.
std::optional<Errc> error_for_unsupported_output(std::string_view line, bool is_empty) {
  const auto words = internal::split_tokens(line, " \t|");
  const auto starts = [&](std::initializer_list<std::string_view> expected) {
    return words.size() >= expected.size() &&
           std::equal(expected.begin(), expected.end(), words.begin());
  };
  const bool is_boxed = trim(line).starts_with('|');
  const bool is_failure = starts({"NVIDIA-SMI", "has", "failed"}) ||
                          starts({"No", "devices", "were", "found"}) ||
                          starts({"Failed", "to", "initialize", "NVML:"});
  if (starts({"apiVersion:", "v1"}) || starts({"NAME", "STATUS", "ROLES", "AGE"}) ||
      line.starts_with("CreationTimestamp:  "))
    return errc::census_kubectl;
  if ((is_boxed && starts({"NVIDIA-SMI"}) && line.contains("Version")) ||
      line.contains("=NVSMI LOG=") || (starts({"GPU"}) && line.contains(" (UUID: GPU-")) ||
      (is_empty && is_failure))
    return errc::census_smi_text;
  if (is_empty && starts({"Serial", "Number", ":"})) return errc::census_smi_text;
  if ((is_boxed && starts({"npu-smi"})) || (is_empty && starts({"PRODUCT_SERIAL:"})) ||
      starts({"NPU", "ID", ":"}) || starts({"NPU", "ID", "Chip", "ID"}) ||
      line.contains("= ROCm System Management Interface =") || (is_boxed && starts({"AMD-SMI"})))
    return errc::census_tool_text;
  return std::nullopt;
}

Outcome<void> refuse_unsupported_output(std::string_view text, const std::string& file,
                                        bool is_empty) {
  constexpr std::size_t shown_bytes = 72;
  internal::ToolLines line(text);
  for (std::size_t i = 0; i < internal::head_lines_max && line.next(); ++i) {
    if (const auto error = error_for_unsupported_output(line.text(), is_empty)) {
      return refuse(
          *error, file,
          fmt::format("line {}: {}", line.number(), shortened(trim(line.text()), shown_bytes)));
    }
  }
  return {};
}

/// In these formats, a line is not a row.
bool is_table_markup(std::string_view text) {
  internal::ToolLines line(text);
  for (std::size_t i = 0; i < internal::head_lines_max && line.next(); ++i) {
    for (const std::string_view start : {"<table", "{|", ".. list-table::", "```{list-table}"})
      if (starts_with_ignore_case(trim(line.text()), start)) return true;
  }
  return false;
}

/// A manual's table may use the words of sinfo, but sinfo writes its header in capitals.
bool may_be_table(const Failure& failure) {
  return (failure.error.code == errc::census_sinfo_nodes ||
          failure.error.code == errc::census_sinfo_gres) &&
         ascii_upper(failure.detail) != failure.detail;
}

/// Formats with a strict structure are tried first. A table is what remains.
Outcome<void> read_decoded_list(std::string text, const ReadOptions& options, ParsedList& out) {
  if (is_table_markup(text)) return refuse(errc::census_markup, out.list.file);
  if (internal::is_xml_list(text)) return internal::read_nvidia_smi(text, options, out);
  DAYMARK_TRY(const bool is_json, internal::read_json_list(text, options, out));
  if (is_json) return {};
  DAYMARK_CHECK(refuse_unsupported_output(text, out.list.file, false));
  const bool is_table = options.mapping.rows || !options.saved.empty();
  const Outcome<bool> is_slurm = is_table ? false : internal::read_slurm_text(text, out);
  if (is_slurm.value_or(false)) return {};
  if (!is_slurm && !may_be_table(is_slurm.error())) return std::unexpected(is_slurm.error());
  if (!is_slurm) out.summary = {};
  const std::string head = text.substr(0, std::size_t{1} << 16U);
  Outcome<void> read = internal::read_table_text(std::move(text), options, out);
  if (!is_slurm && !read && read.error().error.code != errc::census_readings &&
      !read.error().detail.starts_with("line "))
    return std::unexpected(is_slurm.error());
  const bool is_empty = read ? out.list.entries.size() + out.taken_entries == 0
                             : read.error().error.code == errc::census_columns;
  if (is_empty) DAYMARK_CHECK(refuse_unsupported_output(head, out.list.file, true));
  return read;
}

/// True if the file is a list in the encoding that is detected.
bool is_readable_without_encoding(std::string_view content, ReadOptions options) {
  options.encoding.clear();
  options.review = {};
  options.take_entry = {};
  const auto decoded = decode_text(std::string(content), options.encoding);
  ParsedList ignored;
  return decoded && read_decoded_list(decoded->text, options, ignored);
}

Outcome<void> read_text_file(std::string_view content, const ReadOptions& options,
                             ParsedList& out) {
  auto decoded = decode_text(std::string(content), options.encoding);
  // The null bytes of UTF-16 are gone after decoding.
  const std::string_view text = decoded ? std::string_view(decoded->text) : content;
  if (options.encoding.empty() && text.substr(0, text.find('\n')).contains('\0') &&
      !content.starts_with("\xFF\xFE") && !content.starts_with("\xFE\xFF"))
    return refuse(errc::census_list, out.list.file, "it is not a text file");
  if (!decoded) {
    decoded.error().subject = out.list.file;
    return std::unexpected(std::move(decoded.error()));
  }
  const Outcome<void> read = read_decoded_list(std::move(decoded->text), options, out);
  if (!read && !options.encoding.empty() && is_readable_without_encoding(content, options))
    return refuse(errc::census_encoding, out.list.file);
  DAYMARK_CHECK(read);
  if (!options.sheet.empty() || !options.sheets.empty())
    out.summary.add_note({"sheet_option_unused", list_phrase::table_not_workbook});
  out.summary.encoding = decoded->encoding.name;
  out.summary.is_encoding_assumed = decoded->encoding.is_assumed;
  return {};
}

/// `passed` repeats one part of the summary, for programs that were written for version 0.2.
void fill_passed(ParsedList& out) {
  const auto& skipped = out.summary.skipped;
  const auto group = std::ranges::find(skipped, SkipReason::not_accelerator, &SkippedRows::reason);
  if (out.passed.count > 0 || group == skipped.end()) return;
  out.passed = {static_cast<std::size_t>(group->count), group->examples.front().line,
                group->examples.front().text};
}

}  // namespace

Outcome<ParsedList> read_list(std::string_view content, const std::string& file,
                              const ReadOptions& given) {
  ReadOptions options = given;
  if (given.review) {
    options.review = [&](TableView view) {
      view.file = file;
      return given.review(view);
    };
  }
  ParsedList out;
  out.list.file = file;
  Outcome<void> read = workbook::is_workbook(bytes_of(content))
                           ? internal::read_table_workbook(bytes_of(content), options, out)
                           : read_text_file(content, options, out);
  if (!read && read.error().subject.empty()) read.error().subject = file;
  DAYMARK_CHECK(read);
  for (Entry& entry : out.list.entries)
    internal::tidy_entry(entry, out.summary);
  fill_passed(out);
  return out;
}

}  // namespace daymark::census
