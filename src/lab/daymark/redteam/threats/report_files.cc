#include "daymark/redteam/threats/report_files.h"

#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"

namespace daymark::threats {

namespace {

Outcome<void> check_writable(const std::string& file) {
  std::error_code failed;
  const std::filesystem::path directory = std::filesystem::absolute(file, failed).parent_path();
  if (!file.empty() && !std::filesystem::is_directory(directory, failed))
    return refuse(errc::file_not_written, file, "its directory does not exist");
  if (std::filesystem::is_directory(file, failed))
    return refuse(errc::file_not_written, file, "it is a directory");
  return {};
}

Outcome<std::string> markdown_page(const std::string& file, const std::string& tables) {
  if (!path_exists(file)) return tables;
  DAYMARK_TRY(const std::string page, read_text(file));
  const std::optional<std::string> out = replace_tables(page, tables);
  if (out) return *out;
  return refuse(errc::file_exists, file,
                "to have the tables inserted, add the lines <!-- begin: daymark redteam --all --> "
                "and <!-- end: daymark redteam --all --> to the file");
}

}  // namespace

Outcome<void> check_report_files(const ReportFiles& files) {
  DAYMARK_CHECK(check_writable(files.html));
  DAYMARK_CHECK(check_writable(files.markdown));
  if (!files.markdown.empty()) DAYMARK_CHECK(markdown_page(files.markdown, ""));
  return {};
}

Outcome<void> write_report_files(const ThreatReport& report, const ReportFiles& files) {
  if (!files.html.empty()) DAYMARK_CHECK(write_text(files.html, to_html(report)));
  if (files.markdown.empty()) return {};
  DAYMARK_TRY(const std::string page, markdown_page(files.markdown, to_markdown(report)));
  return write_text(files.markdown, page);
}

}  // namespace daymark::threats
