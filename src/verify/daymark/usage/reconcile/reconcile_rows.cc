#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <iostream>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/input/cell_words.h"
#include "daymark/base/text.h"
#include "daymark/usage/reconcile/reconcile_rows_internal.h"

namespace daymark::usage::internal {

namespace {

constexpr std::uint64_t compared_file_max = std::uint64_t{1} << 30U;
constexpr const char* compared_file_limit = "the limit is 1 GiB";

}  // namespace

Outcome<std::unique_ptr<std::istream>> open_compared_file(const std::string& path) {
  if (path == "-") return std::make_unique<std::istream>(std::cin.rdbuf());
  std::error_code no_size;
  const std::uintmax_t size = std::filesystem::file_size(path, no_size);
  if (no_size == std::errc::is_a_directory) {
    return refuse(errc::file_not_read, path, no_size.message());
  }
  if (!no_size && size > compared_file_max) {
    return refuse(errc::file_too_large, path, compared_file_limit);
  }
  auto file = std::make_unique<std::ifstream>(path, std::ios::binary);
  if (!*file) return refuse(errc::file_not_opened, path, std::generic_category().message(errno));
  return file;
}

Outcome<bool> ComparedRows::next() {
  while (true) {
    DAYMARK_TRY(const bool more, table_.next_or_damaged(cells_));
    if (!more) return finish();
    if (table_.offset() > compared_file_max) {
      return refuse(errc::file_too_large, "", compared_file_limit);
    }
    ++summary_.rows_read;
    if (table_.damage() == RowDamage::none) return true;
    skip_damaged(errc::csv_malformed, "");
  }
}

Outcome<bool> ComparedRows::finish() {
  summary_.encoding = input_.encoding().name;
  summary_.is_encoding_assumed = input_.encoding().is_assumed;
  std::uint64_t data_rows = summary_.rows_read;
  using enum SkipReason;
  for (const SkipReason reason : {title, header, total, remark, damaged})
    data_rows -= summary_.rows_skipped(reason);
  if (first_damage_ && data_rows == 0) return std::unexpected(*first_damage_);
  return false;
}

void ComparedRows::skip_damaged(Errc code, std::string_view what) {
  if (!first_damage_) first_damage_ = failure(code, what).error();
  skip(SkipReason::damaged);
}

bool ComparedRows::is_decoration() const {
  const std::string_view row = trim(text());
  const std::size_t prompt_end = std::min(row.find("$ "), row.find("# "));
  const bool is_prompt = prompt_end != std::string_view::npos &&
                         row.substr(0, prompt_end).contains('@') &&
                         row.substr(0, prompt_end).find_first_of("|,;\t") == std::string_view::npos;
  return is_prompt || row.starts_with('#') || row.starts_with('$') || row.starts_with("```") ||
         row.find_first_not_of("-=+|:,; \t") == std::string_view::npos;
}

bool ComparedRows::is_total() const {
  const auto first = std::ranges::find_if_not(cells_, &std::string_view::empty);
  return first != cells_.end() && is_total_label(*first);
}

std::unexpected<Failure> ComparedRows::failure(Errc code, std::string_view what) const {
  return std::unexpected(Failure(Error{code, no_field, static_cast<std::uint32_t>(line())}, "",
                                 fmt::format("line {}{}", line(), what)));
}

}  // namespace daymark::usage::internal
