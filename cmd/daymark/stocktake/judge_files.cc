#include "stocktake/judge_files.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <memory>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/errors.h"

namespace daymark::cli {

namespace {

namespace fs = std::filesystem;
using Bytes = std::vector<Byte>;

constexpr std::string_view answer_ending = ".answer";
/// All kinds of files of a stocktake are told by fewer.
constexpr std::size_t first_bytes = 64;

/// At most `most` bytes of a file, in memory that is as large as they are.
Outcome<Bytes> read_beginning(const std::string& path, std::uint64_t most) {
  std::error_code error;
  const std::uint64_t size = fs::file_size(path, error);
  if (error) return refuse(errc::file_not_opened, path, error.message());
  std::ifstream in(path, std::ios::binary);
  if (!in) return refuse(errc::file_not_opened, path, std::generic_category().message(errno));
  Bytes out(std::min(size, most));
  in.read(reinterpret_cast<char*>(out.data()), static_cast<std::streamsize>(out.size()));
  if (in.gcount() != static_cast<std::streamsize>(out.size())) {
    return refuse(errc::file_not_read, path);
  }
  return out;
}

struct AnswerPath {
  std::string path;
  std::string name;  ///< without the folder that was named: records go to strangers
};

/// What was named, sorted by kind.
struct SortedFiles {
  std::vector<std::string> challenges;
  std::vector<AnswerPath> answers;
  std::vector<std::string> records;
};

/// By its name, so that a broken one is reported, or by its content, since mail programs rename.
bool is_answer_at(const fs::path& path) {
  if (path.extension() == answer_ending) return true;
  const auto first = read_beginning(path.string(), first_bytes);
  return first && stocktake::is_answer_file(*first) && path.extension() != ".part";
}

Outcome<void> sort_folder(const std::string& folder, SortedFiles& out) {
  std::error_code error;
  std::vector<AnswerPath> found;
  for (fs::recursive_directory_iterator at(folder, error), end; !error && at != end;
       at.increment(error)) {
    std::error_code none;
    if (!at->is_regular_file(none) || !is_answer_at(at->path())) continue;
    found.push_back({at->path().string(), at->path().lexically_relative(folder).string()});
  }
  if (error) return refuse(errc::file_not_read, folder, error.message());
  std::ranges::sort(found, {}, &AnswerPath::name);
  std::ranges::move(found, std::back_inserter(out.answers));
  return {};
}

Outcome<void> sort_file(const std::string& file, SortedFiles& out) {
  std::error_code none;
  if (fs::is_directory(file, none)) return sort_folder(file, out);
  DAYMARK_TRY(const Bytes first, read_beginning(file, first_bytes));
  if (stocktake::is_challenge_file(first)) {
    out.challenges.push_back(file);
  } else if (stocktake::is_record_file(first)) {
    out.records.push_back(file);
  } else if (stocktake::is_answer_file(first) || file.ends_with(answer_ending)) {
    out.answers.push_back({file, fs::path(file).filename().string()});
  } else {
    const bool is_list = stocktake::is_expected_file(first);
    return refuse(errc::usage_wrong, file,
                  is_list ? "This is an auditor's list. Give it with --list."
                          : "This file is not a stocktake challenge, answer or record.");
  }
  return {};
}

Outcome<void> check_sorted(const SortedFiles& sorted) {
  const std::size_t others = sorted.challenges.size() + sorted.answers.size();
  const std::string form = "daymark stocktake judge site.challenge *.answer";
  if (!sorted.records.empty() && (sorted.records.size() > 1 || others > 0)) {
    return refuse(errc::usage_wrong, sorted.records.front(),
                  "A record already contains the challenge and answers. Give it as the only file.");
  }
  if (!sorted.records.empty()) return {};
  if (sorted.challenges.empty()) {
    return refuse(errc::usage_wrong, "stocktake judge", "No challenge was given. Example: " + form);
  }
  if (sorted.answers.empty()) {
    return refuse(errc::usage_wrong, "stocktake judge", "No answer was given. Example: " + form);
  }
  return {};
}

/// "hall.list" beside "hall.challenge", unless others are named.
Outcome<std::vector<std::string>> lists_for(const std::string& challenge,
                                            const std::vector<std::string>& named) {
  if (!named.empty()) return named;
  std::string beside = fs::path(challenge).replace_extension(".list").string();
  std::error_code none;
  if (fs::exists(beside, none)) return std::vector{std::move(beside)};
  return refuse(errc::file_not_opened, beside,
                "use --list to give the list that was written with the challenge");
}

Outcome<PosedStocktake> parse_posed(const stocktake::ChallengeFiles& files,
                                    const std::string& subject) {
  PosedStocktake out;
  out.digest = stocktake::digest_of_challenge(files.challenge);
  DAYMARK_TRY(out.challenge, about(stocktake::parse_challenge(files.challenge), subject));
  DAYMARK_TRY(out.list, about(stocktake::parse_expected(files.list), subject));
  DAYMARK_CHECK(about(stocktake::check_list(out.challenge, out.list), subject));
  return out;
}

/// The list that a challenge was made of, out of those that were named or from beside it.
Outcome<void> add_posed(const std::string& file, const std::vector<std::string>& lists,
                        StocktakeCase& out) {
  DAYMARK_TRY(const Bytes challenge, read_file(file, stocktake::record_size_max));
  DAYMARK_TRY(const std::vector<std::string> names, lists_for(file, lists));
  std::optional<Failure> failed;
  for (const std::string& name : names) {
    DAYMARK_TRY(Bytes list, read_file(name, stocktake::record_size_max));
    stocktake::ChallengeFiles files{challenge, std::move(list)};
    auto posed = parse_posed(files, name);
    if (posed) {
      out.posed.push_back(*std::move(posed));
      out.head.challenges.push_back(std::move(files));
      return {};
    }
    failed = posed.error();
  }
  return std::unexpected(*failed);
}

Outcome<StocktakeCase> open_record(const std::string& file) {
  DAYMARK_TRY(Bytes read, read_beginning(file, stocktake::record_size_max + 1));
  const auto content = std::make_shared<const Bytes>(std::move(read));
  DAYMARK_TRY(stocktake::Record parsed, about(stocktake::parse_record(*content), file));
  StocktakeCase out;
  out.head = std::move(parsed.head);
  for (const stocktake::ChallengeFiles& files : out.head.challenges) {
    DAYMARK_TRY(PosedStocktake posed, parse_posed(files, file));
    out.posed.push_back(std::move(posed));
  }
  out.answers = parsed.answers.size();
  out.each_answer = [content, answers = std::move(parsed.answers)](
                        const StocktakeCase::Taker& take) -> Outcome<void> {
    for (const auto& [name, answer] : answers)
      DAYMARK_CHECK(take(name, answer));
    return {};
  };
  return out;
}

}  // namespace

bool is_stocktake_record(const std::string& file) {
  const auto first = read_beginning(file, first_bytes);
  return first && stocktake::is_record_file(*first);
}

Outcome<StocktakeCase> open_stocktake(const std::vector<std::string>& files,
                                      const std::vector<std::string>& lists) {
  SortedFiles sorted;
  for (const std::string& file : files)
    DAYMARK_CHECK(sort_file(file, sorted));
  DAYMARK_CHECK(check_sorted(sorted));
  if (!sorted.records.empty()) return open_record(sorted.records.front());
  StocktakeCase out;
  for (const std::string& challenge : sorted.challenges)
    DAYMARK_CHECK(add_posed(challenge, lists, out));
  out.answers = sorted.answers.size();
  out.each_answer =
      [answers = std::move(sorted.answers)](const StocktakeCase::Taker& take) -> Outcome<void> {
    for (const AnswerPath& one : answers) {
      // What is longer than an answer can be is judged as such, not a reason to stop.
      DAYMARK_TRY(const Bytes content, read_beginning(one.path, stocktake::answer_size_max + 1));
      DAYMARK_CHECK(take(stocktake::printable_name(one.name), content));
    }
    return {};
  };
  return out;
}

}  // namespace daymark::cli
