#include "daymark/base/numbered_copy.h"

#include <filesystem>

#include "daymark/base/errors.h"

namespace daymark {

Outcome<std::string> make_numbered_copy(const std::string& file, std::size_t limit) {
  using std::filesystem::perms;
  DAYMARK_TRY(const std::vector<Byte> content, read_file(file, limit));
  std::error_code error;
  const perms allowed = std::filesystem::status(file, error).permissions();
  const bool is_public = !error && (allowed & perms::others_read) != perms::none;
  for (unsigned number = 1;; ++number) {
    std::string name = file + "." + std::to_string(number);
    if (std::filesystem::exists(name, error)) continue;
    const Outcome<void> written =
        write_new_file(name, content, is_public ? FileMode::shared : FileMode::secret);
    if (written) return name;
    if (written.error().error.code != errc::file_exists) return std::unexpected(written.error());
  }
}

}  // namespace daymark
