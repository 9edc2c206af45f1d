#include "daymark/inventory/stocktake/challenge.h"

#include <algorithm>
#include <functional>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/base/hex.h"
#include "daymark/inventory/stocktake/errors.h"

namespace daymark::stocktake {
namespace {

std::string drawn_words(std::size_t least, std::size_t most) {
  const auto size = *rc::gen::inRange(least, most + 1);
  return *rc::gen::container<std::string>(size, rc::gen::inRange(' ', '~'));
}

Digest drawn_digest() {
  return *rc::gen::arbitrary<Digest>();
}

order::PlaceE7 drawn_place() {
  return {*rc::gen::inRange(-900'000'000, 900'000'001),
          *rc::gen::inRange(-1'800'000'000, 1'800'000'001)};
}

Challenge drawn_challenge() {
  Challenge out;
  out.title = drawn_words(0, title_size_max);
  out.number = drawn_digest();
  out.from = {*rc::gen::inRange<std::int64_t>(0, 1'000'000'000'000)};
  out.until = {out.from.value + *rc::gen::inRange<std::int64_t>(1, 1'000'000'000)};
  for (int i = *rc::gen::inRange(0, 4); i > 0; --i) {
    out.halls.push_back({std::to_string(i) + drawn_words(0, 60), drawn_place(),
                         *rc::gen::inRange(0U, radius_km_max + 1)});
  }
  for (int i = *rc::gen::inRange(0, 4); i > 0; --i)
    out.beacons.push_back(
        {drawn_words(1, 64), {drawn_digest()}, drawn_place(), drawn_words(1, 64)});
  out.expected = *rc::gen::container<std::vector<Digest>>(rc::gen::arbitrary<Digest>());
  std::ranges::sort(out.expected);
  return out;
}

RC_GTEST_PROP(Challenge, ReadsWhatItWrote, ()) {
  const Challenge given = drawn_challenge();
  const std::vector<Byte> file = print_challenge(given);
  const auto read = parse_challenge(file);
  RC_ASSERT(read.has_value());
  RC_ASSERT(read->title == given.title);
  RC_ASSERT(read->number == given.number);
  RC_ASSERT(read->from == given.from && read->until == given.until);
  RC_ASSERT(read->expected == given.expected);
  RC_ASSERT(std::ranges::equal(read->halls, given.halls, [](const Site& a, const Site& b) {
    return a.name == b.name && a.place == b.place && a.radius_km == b.radius_km;
  }));
  RC_ASSERT(std::ranges::equal(
      read->beacons, given.beacons, [](const ListeningBeacon& a, const ListeningBeacon& b) {
        return a.name == b.name && a.key == b.key && a.place == b.place && a.address == b.address;
      }));
  RC_ASSERT(is_challenge_file(file) && !is_expected_file(file));
}

/// A challenge that uses every field.
Challenge whole_challenge() {
  Challenge out;
  out.title = "Audit of three halls";
  out.from = {1'800'000'000'000};
  out.until = {1'800'000'600'000};
  out.halls = {{"north", {12'900'000, 1'038'500'000}, 50}, {"south", {-1, -1}, 1}};
  out.beacons = {{"b1", {}, {1, 2}, "192.0.2.1:4460"}};
  out.expected = {Digest{1}, Digest{1}, Digest{2}};
  return out;
}

TEST(Challenge, TruncatedFileIsRejected) {
  const std::vector<Byte> file = print_challenge(whole_challenge());
  ASSERT_TRUE(parse_challenge(file));
  for (std::size_t size = 0; size < file.size(); ++size)
    EXPECT_FALSE(parse_challenge(ByteView(file).first(size))) << size;
  std::vector<Byte> longer = file;
  longer.push_back(0);
  EXPECT_FALSE(parse_challenge(longer));
}

TEST(Challenge, EachFieldHasItsBounds) {
  using Change = std::function<void(Challenge&)>;
  const std::pair<const char*, Change> wrong[] = {
      {"long title", [](Challenge& c) { c.title.assign(title_size_max + 1, 'a'); }},
      {"bell in the title", [](Challenge& c) { c.title = "a\a"; }},
      {"C1 control in the title", [](Challenge& c) { c.title = "a\u009Bb"; }},
      {"no window", [](Challenge& c) { c.until = c.from; }},
      {"window backwards", [](Challenge& c) { std::swap(c.until, c.from); }},
      {"year 10000", [](Challenge& c) { c.until = {253'402'300'800'000}; }},
      {"hall without a name", [](Challenge& c) { c.halls[0].name.clear(); }},
      {"two halls of one name", [](Challenge& c) { c.halls[0].name = c.halls[1].name; }},
      {"latitude", [](Challenge& c) { c.halls[0].place.latitude = 900'000'001; }},
      {"longitude", [](Challenge& c) { c.beacons[0].place.longitude = -1'800'000'001; }},
      {"too wide", [](Challenge& c) { c.halls[0].radius_km = radius_km_max + 1; }},
      {"one beacon twice", [](Challenge& c) { c.beacons.push_back(c.beacons[0]); }},
      {"beacon nowhere", [](Challenge& c) { c.beacons[0].address.clear(); }},
      {"hashes out of order", [](Challenge& c) { std::swap(c.expected[0], c.expected[2]); }}};
  for (const auto& [name, change] : wrong) {
    Challenge one = whole_challenge();
    change(one);
    EXPECT_FALSE(parse_challenge(print_challenge(one))) << name;
  }
}

TEST(Challenge, LimitsTheNumberOfSites) {
  Challenge many;
  many.until = {1};
  for (std::size_t i = 0; i < halls_max; ++i)
    many.halls.push_back({std::to_string(i), {}, 1});
  EXPECT_TRUE(parse_challenge(print_challenge(many)));
  many.halls.push_back({"one more", {}, 1});
  EXPECT_FALSE(parse_challenge(print_challenge(many)));
}

RC_GTEST_PROP(ExpectedList, ReadsWhatItWrote, ()) {
  ExpectedList given{drawn_digest(), {}};
  for (int i = *rc::gen::inRange(0, 5); i > 0; --i)
    given.accelerators.push_back({normal_serial("A" + drawn_words(0, 60)), drawn_words(0, 128),
                                  drawn_words(0, 64), drawn_words(0, 1024)});
  const std::vector<Byte> file = print_expected(given);
  const auto read = parse_expected(file);
  RC_ASSERT(read.has_value());
  RC_ASSERT(read->salt == given.salt);
  RC_ASSERT(std::ranges::equal(read->accelerators, given.accelerators,
                               [](const ExpectedAccelerator& a, const ExpectedAccelerator& b) {
                                 return a.serial == b.serial && a.model == b.model &&
                                        a.hall == b.hall && a.note == b.note;
                               }));
  RC_ASSERT(is_expected_file(file) && !is_challenge_file(file));
  RC_ASSERT(!parse_challenge(file).has_value());
}

TEST(ExpectedList, AcceptsOnlyNormalisedSerials) {
  for (const char* serial : {"", "abc", "0123", "12-3", "12 3", "\x7F"}) {
    const ExpectedList list{{}, {{serial, "", "", ""}}};
    EXPECT_FALSE(parse_expected(print_expected(list))) << serial;
  }
  const std::vector<Byte> file = print_expected({{}, {{"123", "H100", "north", "rack 4"}}});
  ASSERT_TRUE(parse_expected(file));
  for (std::size_t size = 0; size < file.size(); ++size)
    EXPECT_FALSE(parse_expected(ByteView(file).first(size))) << size;
}

TEST(Serial, SpellingsCompareEqual) {
  const std::pair<const char*, const char*> spellings[] = {
      {"1650324012345", "1650324012345"},
      {" 01650324-012345\t", "1650324012345"},
      {"165 0324 012345", "1650324012345"},
      {"pcb0a1c", "PCB0A1C"},
      {"\u00A0pc\u2013b\u200B1\uFEFF", "PCB1"},
      {"\uFF11\uFF10\uFF21\uFF42\uFF0D\uFF5A", "10ABZ"},
      {"0000000000000", ""},
      {"", ""},
      {"序号1", "序号1"}};
  for (const auto& [written, normal] : spellings) {
    EXPECT_EQ(normal_serial(written), normal) << written;
    EXPECT_EQ(normal_serial(normal), normal) << written;
  }
  EXPECT_EQ(normal_site("zu\u0308rich 1"), normal_site("Z\u00FCrich-1"));
}

TEST(Serial, IsHashedWithItsSalt) {
  // The expected value is the sha256sum of 'daymark stocktake serial v1\0', 32 zero bytes and
  // "123".
  EXPECT_EQ(to_hex(hash_serial({}, "123")),
            "479f7bf3665ed6dee62beec967e264b4181f6fb6c70125a2d9a5fb6ea19168e0");
  EXPECT_NE(hash_serial({1}, "123"), hash_serial({}, "123"));
  const ExpectedList list{{}, {{"2", "", "", ""}, {"1", "", "", ""}, {"2", "", "", ""}}};
  const std::vector<Digest> hashes = hash_serials(list);
  EXPECT_EQ(hashes.size(), 3U);
  EXPECT_TRUE(std::ranges::is_sorted(hashes));
  EXPECT_EQ(std::ranges::count(hashes, hash_serial({}, "2")), 2);
}

}  // namespace
}  // namespace daymark::stocktake
