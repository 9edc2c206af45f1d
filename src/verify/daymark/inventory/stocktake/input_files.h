// Finds and reads the files of a stocktake: challenges with their lists and answers, or a record
// that contains them all.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "daymark/inventory/stocktake/compare.h"
#include "daymark/inventory/stocktake/record.h"

namespace daymark::stocktake {

/// A challenge, with the list from which it was created.
struct LoadedChallenge {
  Challenge challenge;
  Digest digest{};
  ExpectedList list;
};

struct StocktakeInput {
  RecordHead head;
  std::vector<LoadedChallenge> challenges;  ///< Never empty.
  std::size_t answers = 0;
  using Visitor = std::function<Outcome<void>(const std::string& name, ByteView content)>;
  /// Calls the visitor with one answer at a time, so that answer files are not all in memory.
  std::function<Outcome<void>(const Visitor& visit)> each_answer;
};

/// `files` is either one record, or any number of challenges, answers and directories of answers.
/// `lists` are matched to the challenges by their hashes. If there are none, each challenge's list
/// is read from list_path_for. Errors: errc::usage_wrong, errc::stocktake_other_list, and those of
/// the files.
[[nodiscard]] Outcome<StocktakeInput> open_stocktake(const std::vector<std::string>& files,
                                                     const std::vector<std::string>& lists);

/// True if the file can be read and begins like a record.
[[nodiscard]] bool is_stocktake_record(const std::string& file);

/// True if the file can be read and begins like a challenge, list, answer or record.
[[nodiscard]] bool is_stocktake_file(const std::string& file);

/// The FileReader (compare_input.h) of the program.
[[nodiscard]] Outcome<std::vector<Byte>> read_from_disk(const std::string& path, std::size_t limit);

/// Reads at most `most` bytes of a regular file, without allocating more than it reads.
[[nodiscard]] Outcome<std::vector<Byte>> read_beginning(const std::string& path,
                                                        std::uint64_t most);

}  // namespace daymark::stocktake
