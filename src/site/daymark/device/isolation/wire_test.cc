#include <limits>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/device/isolation/channel_internal.h"

namespace daymark::device::wire {
namespace {

template <class T>
std::string encoded_reply(const Outcome<T>& reply) {
  std::string out;
  put_reply(reply, out);
  return out;
}

Inventory full_inventory() {
  Inventory out{"serial", "part", {{"VBIOS", "96"}}, {{"nvlink", "switch", "0:1"}}, {}, {}, {}, {}};
  out.domain = LinkDomain{"ab", 7};
  out.place = Place{"chassis", 1, 2, 3, 4};
  out.protection.encrypted_links = false;
  return out;
}

TEST(WireTest, CarriesNestedValuesAndFailures) {
  const Inventory read =
      parse_reply<Inventory>(encoded_reply<Inventory>(full_inventory()))->value();
  EXPECT_EQ(read.links.at(0).peer, "switch");
  EXPECT_EQ(read.domain->clique, 7U);
  EXPECT_EQ(read.place->module, 4U);
  EXPECT_EQ(read.protection.encrypted_links, false);
  EXPECT_FALSE(read.protection.confidential.has_value());

  const auto failed = encoded_reply<Inventory>(refuse(errc::device_lost, "GPU 1", "code 15"));
  const Failure failure = parse_reply<Inventory>(failed)->error();
  EXPECT_EQ(failure.error.code, errc::device_lost);
  EXPECT_EQ(failure.subject + "/" + failure.detail, "GPU 1/code 15");
}

TEST(WireTest, RefusesTruncatedAndExtendedReplies) {
  const std::string whole = encoded_reply<Inventory>(full_inventory());
  for (std::size_t size = 0; size < whole.size(); ++size)
    EXPECT_FALSE(parse_reply<Inventory>(whole.substr(0, size))) << size;
  EXPECT_FALSE(parse_reply<Inventory>(whole + '\0'));
  EXPECT_FALSE(parse_reply<std::vector<int>>("\x01\xff\xff\xff\xff"));
}

TEST(WireTest, DropsReadingsThatAreNotNumbers) {
  usage::Sample sample;
  sample.watts = std::numeric_limits<double>::quiet_NaN();
  sample.busy = 0.5;
  const auto read = parse_reply<usage::Sample>(encoded_reply<usage::Sample>(sample))->value();
  EXPECT_FALSE(read.watts.has_value());
  EXPECT_EQ(read.busy, 0.5);
}

RC_GTEST_PROP(WireProperty, ACorruptedReplyIsRefusedOrEncodesToItself, (char byte)) {
  std::string message = encoded_reply<Inventory>(full_inventory());
  message.at(*rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, message.size()))) = byte;
  const auto read = parse_reply<Inventory>(message);
  if (read) RC_ASSERT(encoded_reply(*read) == message);
}

TEST(ChannelTest, RefusesAMalformedOrOversizedReply) {
  SocketPair sockets;
  Channel channel(std::move(sockets.ours), "GPU", minutes(1));
  ASSERT_TRUE(send_message(sockets.theirs.get(), "nonsense"));
  EXPECT_EQ(channel.call<unsigned>({}).error().detail, "it sent a malformed reply");
  ASSERT_TRUE(send_message(sockets.theirs.get(), std::string(message_size_max + 1, 'x')));
  EXPECT_EQ(channel.call<unsigned>({}).error().detail, "its reply is too long");
}

TEST(DriverChildTest, WithholdsVariablesThatTheLibrariesDoNotNeed) {
  const std::array<const char*, 5> all{"PGPASSWORD=x", "LD_LIBRARY_PATH=/a", "DAYMARK_CREDENTIAL=y",
                                       "HTTPS_PROXY=http://u:p@proxy", nullptr};
  EXPECT_EQ(driver_environment(all.data()), std::vector<std::string>{"LD_LIBRARY_PATH=/a"});
}

TEST(DriverChildTest, FindsTheLauncherOfAProgram) {
  using std::string_view_literals::operator""sv;
  const std::string_view line = "qemu\0-L\0/root\0bin/daymark\0host\0"sv;
  EXPECT_EQ(launcher_words(line, "bin/daymark"),
            (std::vector<std::string>{"qemu", "-L", "/root", "bin/daymark"}));
  EXPECT_TRUE(launcher_words(line, "other").empty());
}

}  // namespace
}  // namespace daymark::device::wire
