#include "daymark/egress/record.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "daymark/base/error_table.h"
#include "daymark/crypto/random.h"
#include "daymark/egress/errors.h"
#include "daymark/egress/record_print.h"

namespace daymark::egress {
namespace {

constexpr UnixMillis morning{1'796'083'200'000};

Address v4(Byte last) {
  return {{192, 0, 2, last}, false};
}

/// Returns a record of one day, during which the recorder crashed once.
Record day() {
  Record out;
  out.host = "node7";
  out.asked = hours(24);
  out.periods = {
      {morning, morning + hours(2), CountingMethod::programs, errc::egress_untold},
      {morning + hours(3), morning + hours(24), CountingMethod::tables, errc::egress_over}};
  out.flows = {{{"rsync", "rsync", "/system.slice/backup.service", v4(2), 22, 6, false},
                {12'000'000, 9'000},
                morning,
                morning + hours(1)},
               {{"kworker/0:1", "python3.11", "/user.slice", {{0x20, 1, 0xd, 0xb8}, true}, 53, 17},
                {512, 4},
                morning,
                morning},
               {{"", "", "/", v4(9), 8443, 6, true}, {40, 1}, morning, morning}};
  out.loopback = {77, 7};
  out.small = {1000, 10};
  out.unheld = {60, 1};
  out.interfaces = {{"eth0", 13'000'000}};
  out.unseen = {errc::egress_unseen_root, errc::egress_unseen_bypass};
  return out;
}

class RecordTest : public ::testing::Test {
 protected:
  [[nodiscard]] std::vector<Byte> signed_as(const Record& record) {
    return sign_record(record, signer).value();
  }

  /// Returns the name of the error with which the verifier rejects the record.
  [[nodiscard]] std::string_view fate(const Record& record) {
    const auto read = verify_record(signed_as(record));
    return read ? "ok" : entry_of(read.error().code).name;
  }

  crypto::SeededRandom random{7};
  crypto::SecretKey secret{random.draw<32>()};
  crypto::SecretSigner signer{secret};
};

TEST_F(RecordTest, IsReadAsItWasWritten) {
  const Record record = day();
  const std::vector<Byte> file = signed_as(record);
  EXPECT_TRUE(is_record_file(ByteView(file).first(64)));
  const auto read = verify_record(file);
  ASSERT_TRUE(read) << entry_of(read.error().code).name;
  EXPECT_EQ(read->key, signer.public_key());
  EXPECT_EQ(read->record.host, "node7");
  ASSERT_EQ(read->record.flows.size(), 3U);
  for (std::size_t i = 0; i < 3; ++i) {
    EXPECT_EQ(read->record.flows[i].key, record.flows[i].key);
    EXPECT_EQ(read->record.flows[i].sum, record.flows[i].sum);
    EXPECT_EQ(read->record.flows[i].last, record.flows[i].last);
  }
  EXPECT_EQ(read->record.unseen, record.unseen);
  EXPECT_EQ(signed_as(read->record), file);
}

TEST_F(RecordTest, EveryChangedByteIsRefused) {
  const std::vector<Byte> file = signed_as(day());
  for (std::size_t i = 0; i < file.size(); ++i) {
    std::vector<Byte> altered = file;
    altered[i] ^= 1;
    EXPECT_FALSE(verify_record(altered)) << i;
    EXPECT_FALSE(verify_record(ByteView(file).first(i))) << i;
  }
}

TEST_F(RecordTest, InconsistentRecordsAreRejected) {
  EXPECT_EQ(fate(day()), "ok");
  const auto with = [&](auto change) {
    Record record = day();
    change(record);
    return fate(record);
  };
  EXPECT_EQ(with([](Record& r) { r.periods.clear(); }), "egress_record");
  EXPECT_EQ(with([](Record& r) { std::swap(r.periods[0], r.periods[1]); }), "egress_record");
  EXPECT_EQ(with([](Record& r) { r.periods[0].until = morning - hours(1); }), "egress_record");
  EXPECT_EQ(with([](Record& r) { r.periods[0].ending = errc::egress_record; }), "egress_record");
  EXPECT_EQ(with([](Record& r) { r.unseen = {errc::egress_over}; }), "egress_record");
  EXPECT_EQ(with([](Record& r) { r.unseen[1] = r.unseen[0]; }), "egress_record");
  EXPECT_EQ(with([](Record& r) { r.flows[0].first = morning + hours(2); }), "egress_record");
  // Control characters would affect the reader's terminal.
  EXPECT_EQ(with([](Record& r) { r.flows[0].key.process = "\x1b[2J"; }), "egress_record");
  EXPECT_EQ(with([](Record& r) { r.flows[0].key.unit = "\xC2\x9B"; }), "egress_record");
  EXPECT_EQ(with([](Record& r) { r.host = "a\nb"; }), "egress_record");
  EXPECT_EQ(with([](Record& r) { r.flows[0].key.unit = "/系统"; }), "ok");
}

TEST_F(RecordTest, GapsAreWhatNoPeriodCovers) {
  Record record = day();
  const auto spans = [&] {
    std::vector<std::pair<std::int64_t, std::int64_t>> out;
    for (const Gap& gap : gaps_of(record))
      out.emplace_back((gap.from - morning).value / 3'600'000,
                       (gap.until - morning).value / 3'600'000);
    return out;
  };
  using Spans = std::vector<std::pair<std::int64_t, std::int64_t>>;
  EXPECT_EQ(spans(), (Spans{{2, 3}}));
  EXPECT_EQ(gaps_of(record)[0].reason, errc::egress_untold);
  record.periods[1].until = morning + hours(20);
  record.periods[1].ending = errc::egress_stopped;
  EXPECT_EQ(spans(), (Spans{{2, 3}, {20, 24}}));
  // Counting continued immediately with the other method.
  record.periods[0].until = record.periods[1].from;
  EXPECT_EQ(spans(), (Spans{{20, 24}}));
  record.periods[1].until = morning + hours(25);
  EXPECT_TRUE(spans().empty());
}

TEST_F(RecordTest, SumsSaturate) {
  Record record = day();
  EXPECT_EQ(total_of(record), (Sum{12'000'000 + 512 + 40 + 1000 + 60, 9'000 + 4 + 1 + 10 + 1}));
  record.small.bytes = ~std::uint64_t{0};
  EXPECT_EQ(total_of(record).bytes, ~std::uint64_t{0});
}

TEST_F(RecordTest, PrintsForPeopleAndPrograms) {
  const SignedRecord record{day(), signer.public_key()};
  const auto json = nlohmann::json::parse(to_json(record, Language::english));
  EXPECT_EQ(json["left"]["bytes"], total_of(record.record).bytes);
  EXPECT_EQ(json["gaps"][0]["reason"]["name"], "egress_untold");
  EXPECT_EQ(json["flows"][1]["address"], "2001:db8::");
  EXPECT_EQ(json["unseen"].size(), 2U);
  const std::string text = to_text(record, Language::english);
  for (const char* words :
       {"tcp 192.0.2.2:22", "kworker/0:1 (python3.11)", "udp [2001:db8::]:53", "(unknown)",
        "tcp 192.0.2.9, inbound to port 8443", "gap ", "12.0 MB", "eth0 13.0 MB"})
    EXPECT_NE(text.find(words), std::string::npos) << words << " is not in\n" << text;
  EXPECT_NE(to_text(record, Language::simplified_chinese).find("断电"), std::string::npos);
}

TEST_F(RecordTest, CsvEscapesFormulas) {
  Record record = day();
  record.flows[0].key.process = "=1+1";
  record.flows[1].key.unit = "/a,\"b\"";
  const std::string csv = to_csv(record);
  EXPECT_NE(csv.find("\r\n'=1+1,rsync,"), std::string::npos) << csv;
  EXPECT_NE(csv.find(",\"/a,\"\"b\"\"\","), std::string::npos) << csv;
  EXPECT_EQ(std::ranges::count(csv, '\n'), 4);
}

TEST(BytesInWords, AreRoundedToOneDigit) {
  EXPECT_EQ(bytes_in_words(0), "0 B");
  EXPECT_EQ(bytes_in_words(999), "999 B");
  EXPECT_EQ(bytes_in_words(1000), "1.0 kB");
  EXPECT_EQ(bytes_in_words(999'949), "999.9 kB");
  EXPECT_EQ(bytes_in_words(999'950), "1.0 MB");
  EXPECT_EQ(bytes_in_words(~std::uint64_t{0}), "18.4 EB");
}

}  // namespace
}  // namespace daymark::egress
