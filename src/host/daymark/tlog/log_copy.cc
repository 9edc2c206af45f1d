#include "daymark/tlog/log_copy.h"

#include <filesystem>
#include <vector>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/folder_copy.h"

namespace daymark::tlog {

namespace {

constexpr const char* folded_head = "head.signed";

/// The result is empty if there is no checkpoint yet.
std::vector<Byte> head_in(const std::string& folder) {
  return read_file(folder + "/" + folded_head).value_or(std::vector<Byte>{});
}

Outcome<void> copy_head(const std::string& from, const std::string& to, const char* name) {
  const auto content = read_file(from + "/" + name);
  return content ? write_file(to + "/" + name, *content) : Outcome<void>{};
}

/// Copies the published checkpoint first and the journal last, so that the journal reaches that
/// checkpoint. Tiles never change.
Outcome<void> copy_once(const std::string& from, const std::string& to) {
  std::error_code none;
  std::filesystem::remove_all(to + "/journal", none);
  for (const char* const name : {"checkpoint", "head.seen", folded_head})
    DAYMARK_CHECK(copy_head(from, to, name));
  DAYMARK_CHECK(copy_folder(from + "/tile", to + "/tile", OnCopied::keep));
  return copy_folder(from + "/journal", to + "/journal");
}

}  // namespace

Outcome<void> copy_log(const std::string& from, const std::string& to) {
  constexpr int attempts = 100;
  DAYMARK_CHECK(make_folder(to));
  for (int i = 0; i < attempts; ++i) {
    // A log removes files only after replacing this checkpoint, so the copy is complete if it is
    // unchanged.
    const std::vector<Byte> before = head_in(from);
    DAYMARK_CHECK(copy_once(from, to));
    if (head_in(from) == before) return {};
  }
  return refuse(errc::file_not_read, from, "its journal was compacted too often during the copy");
}

}  // namespace daymark::tlog
