#include "daymark/inventory/stocktake/input_files.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/cloud_answers.h"
#include "daymark/inventory/stocktake/compare_input.h"
#include "daymark/inventory/stocktake/compute_result.h"
#include "daymark/inventory/stocktake/new_stocktake.h"

namespace daymark::stocktake {

namespace {

namespace fs = std::filesystem;
using FileBytes = std::vector<Byte>;

constexpr std::string_view answer_extension = ".answer";
constexpr const char* judge_example = "daymark audit compare site.challenge *.answer";
/// This is enough to recognise every kind of stocktake file.
constexpr std::size_t first_bytes = 64;

struct AnswerPath {
  std::string path;
  std::string name;  ///< Relative to the given directory, because records go to third parties.
  CloudFile cloud = CloudFile::none;
  bool is_named = false;  ///< False if it was found in a directory.
};

/// The input files, sorted by kind.
struct SortedFiles {
  std::vector<std::string> challenges;
  std::vector<AnswerPath> answers;
  std::vector<std::string> records;
};

bool is_answer_or_result(ByteView first) {
  return is_answer_file(first) || is_compute_result_file(first);
}

/// Recognises an answer by its extension, so that a broken one is reported, or by its content,
/// because mail programs rename files.
bool is_answer_at(const fs::path& path) {
  if (path.extension() == answer_extension) return true;
  const auto first = read_beginning(path.string(), first_bytes);
  return first && is_answer_or_result(*first) && path.extension() != ".part";
}

CloudFile cloud_file_at(const fs::path& path) {
  std::error_code ignored;
  if (path.extension() == ".part" || fs::file_size(path, ignored) > evidence::evidence_file_max ||
      is_stocktake_file(path.string()))
    return CloudFile::none;
  const CloudFile out = cloud_file_of(
      read_beginning(path.string(), evidence::evidence_file_max).value_or(FileBytes()));
  return out != CloudFile::quote && path.extension() == answer_extension ? CloudFile::none : out;
}

std::unexpected<Failure> refuse_other_file(const std::string& file) {
  return refuse(errc::usage_wrong, file,
                "This file is not a stocktake challenge, answer or record.");
}

/// Collateral and separate GPU reports belong to a stocktake only if it has a quote.
Outcome<void> remove_unused_cloud_files(std::vector<AnswerPath>& answers) {
  if (std::ranges::count(answers, CloudFile::quote, &AnswerPath::cloud) > 0) return {};
  for (const AnswerPath& one : answers)
    if (one.is_named && one.cloud != CloudFile::none) return refuse_other_file(one.path);
  std::erase_if(answers, [](const AnswerPath& one) { return one.cloud != CloudFile::none; });
  return {};
}

Outcome<void> sort_directory(const std::string& directory, SortedFiles& out) {
  std::error_code error;
  std::vector<AnswerPath> found;
  for (fs::recursive_directory_iterator at(directory, error), end; !error && at != end;
       at.increment(error)) {
    std::error_code ignored;
    if (!at->is_regular_file(ignored)) continue;
    const CloudFile cloud = cloud_file_at(at->path());
    if (cloud == CloudFile::none && !is_answer_at(at->path())) continue;
    found.push_back(
        {at->path().string(), at->path().lexically_relative(directory).string(), cloud});
  }
  if (error) return refuse(errc::file_not_read, directory, error.message());
  std::ranges::sort(found, {}, &AnswerPath::name);
  std::ranges::move(found, std::back_inserter(out.answers));
  return {};
}

Outcome<void> sort_file(const std::string& file, SortedFiles& out) {
  std::error_code ignored;
  if (fs::is_directory(file, ignored)) return sort_directory(file, out);
  DAYMARK_TRY(const FileBytes first, read_beginning(file, first_bytes));
  if (is_challenge_file(first)) {
    out.challenges.push_back(file);
  } else if (is_record_file(first)) {
    out.records.push_back(file);
  } else if (const CloudFile cloud = cloud_file_at(file); cloud != CloudFile::none ||
                                                          is_answer_or_result(first) ||
                                                          file.ends_with(answer_extension)) {
    out.answers.push_back({file, fs::path(file).filename().string(), cloud, true});
  } else if (is_expected_file(first)) {
    return refuse(errc::usage_wrong, file, "This is an auditor's list. Give it with --list.");
  } else {
    return refuse_other_file(file);
  }
  return {};
}

Outcome<void> check_sorted(const SortedFiles& sorted) {
  const std::size_t others = sorted.challenges.size() + sorted.answers.size();

  if (!sorted.records.empty() && (sorted.records.size() > 1 || others > 0)) {
    return refuse(errc::usage_wrong, sorted.records.front(),
                  "A record must be the only file. Give an earlier record with --before.");
  }
  if (!sorted.records.empty()) return {};
  if (sorted.challenges.empty()) {
    return refuse(errc::usage_wrong, "audit compare",
                  std::string("No challenge was given. Example: ") + judge_example);
  }

  return {};
}

/// Returns the given lists, or else the list beside the challenge.
Outcome<std::vector<std::string>> lists_for(const std::string& challenge,
                                            const std::vector<std::string>& named) {
  if (!named.empty()) return named;
  std::string beside = list_path_for(challenge);
  if (path_exists(beside)) return std::vector{std::move(beside)};
  return refuse(errc::file_not_opened, beside,
                "use --list to give the list that was written with the challenge");
}

}  // namespace

Outcome<FileBytes> read_beginning(const std::string& path, std::uint64_t most) {
  std::error_code error;
  const std::uint64_t size = fs::file_size(path, error);
  if (error) return refuse(errc::file_not_opened, path, error.message());
  std::ifstream in(path, std::ios::binary);
  if (!in) return refuse(errc::file_not_opened, path, std::generic_category().message(errno));
  FileBytes out(std::min(size, most));
  in.read(reinterpret_cast<char*>(out.data()), static_cast<std::streamsize>(out.size()));
  if (in.gcount() != static_cast<std::streamsize>(out.size())) {
    return refuse(errc::file_not_read, path);
  }
  return out;
}

Outcome<FileBytes> read_from_disk(const std::string& path, std::size_t limit) {
  return read_file(path, limit);
}

bool is_stocktake_record(const std::string& file) {
  const auto first = read_beginning(file, first_bytes);
  return first && is_record_file(*first);
}

bool is_stocktake_file(const std::string& file) {
  const FileBytes first = read_beginning(file, first_bytes).value_or(FileBytes());
  return is_challenge_file(first) || is_expected_file(first) || is_answer_or_result(first) ||
         is_record_file(first);
}

Outcome<StocktakeInput> open_stocktake(const std::vector<std::string>& files,
                                       const std::vector<std::string>& lists) {
  SortedFiles sorted;
  for (const std::string& file : files)
    DAYMARK_CHECK(sort_file(file, sorted));
  DAYMARK_CHECK(remove_unused_cloud_files(sorted.answers));
  DAYMARK_CHECK(check_sorted(sorted));
  if (!sorted.records.empty()) {
    const std::string& file = sorted.records.front();
    DAYMARK_TRY(FileBytes content, read_beginning(file, record_size_max + 1));
    return load_record(file, std::move(content));
  }
  StocktakeInput out;
  for (const std::string& challenge : sorted.challenges) {
    DAYMARK_TRY(const std::vector<std::string> names, lists_for(challenge, lists));
    DAYMARK_CHECK(load_challenge(challenge, names, read_from_disk, out));
  }
  // If no machine of a sample answers, the collector's empty directory is the result.
  const bool may_be_empty =
      out.challenges.front().challenge.image && files.size() > sorted.challenges.size();
  if (sorted.answers.empty() && !may_be_empty) {
    return refuse(errc::usage_wrong, "audit compare",
                  std::string("No answer was given or found. Example: ") + judge_example);
  }
  out.answers = sorted.answers.size();
  out.each_answer =
      [answers = std::move(sorted.answers)](const StocktakeInput::Visitor& visit) -> Outcome<void> {
    for (const AnswerPath& one : answers) {
      // An oversized file is rejected as an answer, and does not stop the comparison.
      const std::size_t limit =
          one.cloud == CloudFile::none ? answer_size_max : evidence::evidence_file_max;
      DAYMARK_TRY(const FileBytes content, read_beginning(one.path, limit + 1));
      DAYMARK_CHECK(visit(printable_name(one.name), content));
    }
    return {};
  };
  return out;
}

}  // namespace daymark::stocktake
