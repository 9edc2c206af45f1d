#include "daymark/inventory/stocktake/record.h"

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/base/file_simulated_testing.h"
#include "daymark/inventory/stocktake/errors.h"

namespace daymark::stocktake {
namespace {

using simulated::Fault;
using simulated::Files;

RecordHead some_head() {
  RecordHead out;
  out.as_of = {1'772'000'000'000};
  out.rehearsal = true;
  out.tpm_keys = {{1, 2}, {3}};
  out.before = "{}";
  out.challenges = {{{4}, {5, 6}}, {{7}, {8}}};
  return out;
}

const std::vector<std::pair<std::string, std::vector<Byte>>>& some_answers() {
  static const std::vector<std::pair<std::string, std::vector<Byte>>> all{
      {"hall/node1.answer", std::vector<Byte>(70'000, 9)}, {"机房.answer", {}}};
  return all;
}

Outcome<void> write_record(FileCalls& calls, const RecordHead& head = some_head()) {
  RecordWriter writer(calls, "a");
  DAYMARK_CHECK(writer.open(head, some_answers().size()));
  for (const auto& [name, answer] : some_answers())
    DAYMARK_CHECK(writer.add(name, answer));
  return writer.finish();
}

std::vector<Byte> record_bytes(const RecordHead& head = some_head()) {
  Files files;
  EXPECT_TRUE(write_record(files, head));
  return read_file(files, "a").value_or(std::vector<Byte>{});
}

TEST(Record, RoundTrips) {
  const std::vector<Byte> file = record_bytes();
  EXPECT_TRUE(is_record_file(file));
  const auto read = parse_record(file);
  ASSERT_TRUE(read);
  EXPECT_EQ(read->head.as_of, some_head().as_of);
  EXPECT_TRUE(read->head.rehearsal);
  EXPECT_EQ(read->head.tpm_keys, some_head().tpm_keys);
  EXPECT_EQ(read->head.before, "{}");
  EXPECT_EQ(read->head.challenges[0].list, some_head().challenges[0].list);
  EXPECT_EQ(read->head.challenges[1].challenge, some_head().challenges[1].challenge);
  ASSERT_EQ(read->answers.size(), 2U);
  for (std::size_t i = 0; i < 2; ++i) {
    EXPECT_EQ(read->answers[i].first, some_answers()[i].first);
    EXPECT_TRUE(equal(read->answers[i].second, some_answers()[i].second));
  }
}

TEST(Record, TruncatedFileIsRejected) {
  const std::vector<Byte> file = record_bytes();
  for (std::size_t size = 0; size < file.size(); size += size < 200 ? 1 : 997)
    EXPECT_FALSE(parse_record(ByteView(file).first(size))) << size;
  std::vector<Byte> longer = file;
  longer.push_back(0);
  EXPECT_FALSE(parse_record(longer));
  RecordHead unasked = some_head();
  unasked.challenges.clear();
  EXPECT_EQ(parse_record(record_bytes(unasked)).error().code, errc::stocktake_record);
}

TEST(Record, AFaultLeavesWhatWasThere) {
  std::size_t struck = 0;
  for (const Fault fault : {Fault::io_error, Fault::no_space, Fault::read_only}) {
    for (std::size_t at = 1; at < 20; ++at) {
      Files files;
      ASSERT_TRUE(write_file(files, "a", bytes_of("old")));
      files.break_at({at, fault, false});
      const bool written = write_record(files).has_value();
      struck += files.struck() ? 1U : 0U;
      files.repair();
      const auto found = read_file(files, "a");
      ASSERT_TRUE(found);
      // If syncing the directory failed, the file may already have been replaced.
      EXPECT_TRUE(parse_record(*found) || (!written && text_of(*found) == "old")) << at;
      std::vector<std::string> names;
      ASSERT_EQ(files.list(".", names), 0);
      EXPECT_EQ(names.size(), 1U) << at;
    }
  }
  EXPECT_GT(struck, 15U);
}

TEST(Record, FileNamesAreSanitised) {
  EXPECT_EQ(printable_name("hall/node1.answer"), "hall/node1.answer");
  EXPECT_EQ(printable_name("机房.answer"), "机房.answer");
  EXPECT_EQ(printable_name("a\x1B[2J\n"), "a?[2J?");
  EXPECT_EQ(printable_name("\xFFz"), "?z");
  EXPECT_EQ(printable_name("机房\n\u200Fa"), "机房??a");
}

}  // namespace
}  // namespace daymark::stocktake
