#include "daymark/egress/destinations.h"

#include <arpa/inet.h>
#include <gtest/gtest.h>

#include "daymark/egress/errors.h"

namespace daymark::egress {
namespace {

Record sent_to(const std::string& address, std::uint16_t port = 443,
               std::uint8_t protocol = IPPROTO_TCP, bool served = false) {
  FlowKey key{"curl", "curl", "/user.slice", {{}, address.contains(':')}, port, protocol, served};
  const int family = key.address.is_v6 ? AF_INET6 : AF_INET;
  EXPECT_EQ(::inet_pton(family, address.c_str(), key.address.bytes.data()), 1);
  Record out;
  out.asked = hours(1);
  out.periods = {{{}, UnixMillis{} + hours(1), CountingMethod::programs, errc::egress_over}};
  out.flows = {{key, {100, 1}, {}, {}}};
  return out;
}

DestinationCheck compared(const std::string& list, const Record& record) {
  return check_destinations(record, parse_allow_list(list, "list").value());
}

bool declares(const std::string& list, const Record& record) {
  return compared(list, record).result == DestinationResult::declared;
}

TEST(Destinations, NetworksEndAtTheirBoundaries) {
  for (int last = 0; last < 256; ++last) {
    const Record record = sent_to("192.0.2." + std::to_string(last));
    EXPECT_EQ(declares("192.0.2.64/27", record), last >= 64 && last < 96) << last;
    EXPECT_EQ(declares("::ffff:192.0.2.7", record), last == 7) << last;
  }
  EXPECT_TRUE(declares("[2001:DB8::/33]:443", sent_to("2001:db8:7fff::1")));
  EXPECT_FALSE(declares("[2001:db8::/33]:443", sent_to("2001:db8:8000::")));
  EXPECT_FALSE(declares("2001:db8::1:443", sent_to("2001:db8::1")));
  EXPECT_TRUE(declares("0.0.0.0/0", sent_to("192.0.2.1")));
  EXPECT_FALSE(declares("0.0.0.0/0", sent_to("2001:db8::1")));
  EXPECT_FALSE(declares("::/0", sent_to("192.0.2.1")));
  EXPECT_FALSE(declares("", sent_to("192.0.2.1")));
}

TEST(Destinations, PortsProtocolsAndDirectionsMustMatch) {
  for (std::uint16_t port = 79; port <= 83; ++port)
    EXPECT_EQ(declares("192.0.2.1:80-82", sent_to("192.0.2.1", port)), port != 79 && port != 83);
  EXPECT_TRUE(declares("udp 192.0.2.1:53", sent_to("192.0.2.1", 53, IPPROTO_UDP)));
  EXPECT_FALSE(declares("udp 192.0.2.1:53", sent_to("192.0.2.1", 53)));
  EXPECT_TRUE(declares("ip-47 192.0.2.1", sent_to("192.0.2.1", 0, 47)));
  const Record reply = sent_to("192.0.2.1", 22, IPPROTO_TCP, true);
  EXPECT_TRUE(declares("192.0.2.1", reply));
  EXPECT_TRUE(declares("inbound tcp 192.0.2.1:22", reply));
  EXPECT_FALSE(declares("192.0.2.1:22", reply));
  EXPECT_FALSE(declares("inbound 192.0.2.1", sent_to("192.0.2.1", 22)));
}

TEST(Destinations, AHostNameMeansTheAddressesAfterIt) {
  const std::string list = "mirror.example.com:443 = 192.0.2.1, 2001:db8::/64";
  EXPECT_TRUE(declares(list, sent_to("192.0.2.1")));
  EXPECT_TRUE(declares(list, sent_to("2001:db8::5")));
  EXPECT_FALSE(declares(list, sent_to("2001:db8::5", 80)));
  EXPECT_FALSE(declares(list, sent_to("192.0.2.2")));
}

TEST(Destinations, AnIncompleteRecordIsNeverDeclared) {
  std::vector<Record> records(4, sent_to("192.0.2.1"));
  records[0].periods[0] = {{}, UnixMillis{1}, CountingMethod::programs, errc::egress_stopped};
  records[1].unheld = {60, 1};
  records[2].small = {60, 0};
  records[3].periods[0].way = CountingMethod::tables;
  const std::vector causes{errc::egress_has_gaps, errc::egress_overflowed, errc::egress_overflowed,
                           errc::egress_sampled};
  for (std::size_t i = 0; i < records.size(); ++i) {
    const DestinationCheck check = compared("192.0.2.1", records[i]);
    EXPECT_EQ(check.result, DestinationResult::undecided);
    EXPECT_EQ(check.incomplete, std::vector{causes[i]});
    EXPECT_EQ(compared("192.0.2.2", records[i]).result, DestinationResult::undeclared);
  }
}

TEST(Destinations, TheSmallestUndeclaredFlowIsPrintedToo) {
  Record record = sent_to("192.0.2.1");
  record.flows.resize(100, Flow(record.flows[0]));
  record.flows.back().key.process = "smallest";
  EXPECT_TRUE(to_text(compared("", record), record, Language::english).contains("smallest (curl)"));
}

TEST(AllowList, ReadsFilesAsEditorsSaveThem) {
  std::string utf16 = "\xFF\xFE";
  for (const char c : std::string_view("192.0.2.1:443\r\n"))
    utf16 += {c, '\0'};
  for (const std::string& list :
       std::vector<std::string>{utf16, "\xEF\xBB\xBF# mirror\r\rTCP\t192.0.2.1：443",
                                ";;\r\n\"192.0.2.1:443\";;", "192.0.2.1:443 # \xBE\xB5\xCF\xF1"}) {
    EXPECT_TRUE(declares(list, sent_to("192.0.2.1"))) << list;
    EXPECT_FALSE(declares(list, sent_to("192.0.2.1", 80))) << list;
  }
}

TEST(AllowList, NamesTheLineThatItRefuses) {
  const auto expect_refused = [](const std::string& line, Errc code) {
    const auto list = parse_allow_list("::1\r\n\r\n" + line, "list");
    ASSERT_FALSE(list) << line;
    EXPECT_EQ(list.error().error.code, code) << line;
    EXPECT_EQ(list.error().subject, "list:3");
  };
  for (const char* line :
       {"192.0.2", "192.0.2.010", "192.0.2.0/33", "0.0.0.0/", "192.0.2.1:", "192.0.2.1:0",
        "192.0.2.1:65536", "192.0.2.1:9-8", "192.0.2.1:80,443", "192.0.2.1 192.0.2.2", "tcp",
        "[::1", "https://example.com", "::1 = ::2", "a = 192.0.2.1:80", "::1\x1b"}) {
    expect_refused(line, errc::egress_allow_line);
  }
  expect_refused("example.com:443", errc::egress_allow_name);
  expect_refused("example.com =", errc::egress_allow_name);
  expect_refused("192.0.2.1/24", errc::egress_allow_network);
  std::string many = "example.com =";
  for (std::size_t i = 0; i < allow_rules_max; ++i)
    many += " ::2";
  EXPECT_TRUE(parse_allow_list(many, "list"));
  expect_refused(many, errc::egress_allow_size);
}

}  // namespace
}  // namespace daymark::egress
