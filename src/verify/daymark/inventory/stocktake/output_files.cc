#include "daymark/inventory/stocktake/output_files.h"

#include <algorithm>
#include <filesystem>

#include "daymark/base/numbered_copy.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/input_files.h"

namespace daymark::stocktake {

namespace {

/// Symbolic links are left alone, because /dev/stdout is one.
Outcome<void> keep_old_content(const std::string& file, const CopyNotice& notice) {
  std::error_code ignored;
  const bool is_regular = is_regular_file(std::filesystem::symlink_status(file, ignored));
  if (!is_regular || std::filesystem::is_empty(file, ignored)) return {};
  DAYMARK_TRY(const std::string copy, make_numbered_copy(file, record_size_max));
  if (notice) notice(file, copy);
  return {};
}

bool is_record_of(const std::string& file, const RecordHead& head) {
  if (!is_stocktake_record(file)) return false;
  const auto old = open_stocktake({file}, {});
  return old && std::ranges::equal(old->head.challenges, head.challenges, {},
                                   &ChallengeFiles::challenge, &ChallengeFiles::challenge);
}

}  // namespace

Outcome<void> check_not_stocktake_file(const std::string& file) {
  if (is_stocktake_file(file)) return refuse(errc::stocktake_overwrite, file);
  return {};
}

Outcome<void> write_output(const std::string& file, std::string_view content,
                           const CopyNotice& notice) {
  const std::string_view first_line = content.substr(0, content.find('\n'));
  const auto old = read_beginning(file, first_line.size());
  if (old && text_of(*old) != first_line) DAYMARK_CHECK(keep_old_content(file, notice));
  return write_text(file, content);
}

Outcome<void> keep_other_record(const std::string& file, const RecordHead& head,
                                const CopyNotice& notice) {
  return is_record_of(file, head) ? Outcome<void>() : keep_old_content(file, notice);
}

}  // namespace daymark::stocktake
