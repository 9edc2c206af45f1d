// Compares the statuses with a naive second implementation, and with the known truth about fleets
// that contain random fraud.
#include <algorithm>
#include <functional>
#include <set>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/inventory/stocktake/compare/compare_list_internal.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/models.h"

namespace daymark::stocktake::internal {
namespace {

Digest key_number(unsigned number) {
  Digest out{};
  out[0] = static_cast<Byte>(number);
  out[1] = static_cast<Byte>(number >> 8U);
  out[31] = 1;
  return out;
}

Claim signed_claim(std::string serial, unsigned key) {
  Claim out;
  out.serial = std::move(serial);
  out.level = Level::device_attested;
  out.device = key_number(key);
  out.chip = "GH100";
  out.reason.code = errc::stocktake_signed;
  return out;
}

Claim unsigned_claim(std::string serial) {
  Claim out;
  out.serial = std::move(serial);
  out.reason.code = errc::stocktake_host_word;
  return out;
}

Claim refused_claim(std::string serial) {
  Claim out = unsigned_claim(std::move(serial));
  out.holds = false;
  out.reason.code = errc::stocktake_late;
  return out;
}

CheckedAnswer host_of(std::string name, std::vector<Claim> claims, std::string hall = {}) {
  CheckedAnswer out;
  out.host.host = std::move(name);
  out.host.hall = hall;
  out.host.accelerators = claims.size();
  out.place = std::move(hall);
  out.claims = std::move(claims);
  for (std::size_t i = 0; i < out.claims.size(); ++i) {
    if (out.claims[i].uuid.empty()) out.claims[i].uuid = out.host.host + "/" + std::to_string(i);
  }
  return out;
}

ExpectedList list_of(const std::vector<std::string>& serials) {
  ExpectedList out;
  for (const std::string& serial : serials)
    out.accelerators.push_back({serial, {}, {}, {}});
  return out;
}

StocktakeResult matched(std::vector<CheckedAnswer> answers, const std::vector<std::string>& serials,
                        const StocktakeResult* before = nullptr) {
  StocktakeResult out;
  compare_with_list(std::move(answers),
                    {ListIndex(list_of(serials).accelerators, {}), PreviousResult(before)}, out);
  return out;
}

/// "A1 node1 twice", sorted.
using Lines = std::multiset<std::string>;

std::string line_of_words(const std::string& serial, const std::string& host, GpuStatus standing) {
  return serial + " " + host + " " + std::string(name_of(standing));
}

Lines lines_of_judgement(const StocktakeResult& result) {
  Lines out;
  for (const GpuResult& one : result.accelerators)
    out.insert(line_of_words(one.serial, one.host, one.standing));
  return out;
}

/// A second implementation of the rules, which compares every pair.
class NaiveMatcher {
 public:
  NaiveMatcher(const std::vector<CheckedAnswer>& answers, const std::vector<std::string>& serials)
      : serials_(serials) {
    for (const CheckedAnswer& answer : answers)
      take(answer);
  }

  [[nodiscard]] Lines lines() {
    for (Line& one : lines_)
      one.is_twice = one.is_signed() && shares_key(one);
    // All rules apply at once, so an entry that one serial refutes still counts for the others.
    std::vector<bool> by_serial;
    for (const Line& one : lines_)
      by_serial.push_back(one.claim.holds && !has_best_claim_to_serial(one));
    Lines out;
    for (std::size_t i = 0; i < lines_.size(); ++i)
      out.insert(line_of_words(
          lines_[i].claim.serial, lines_[i].host,
          status_of(lines_[i], lines_[i].is_twice || by_serial[i] || crowds_board(lines_[i]))));
    add_missing_lines(out);
    return out;
  }

 private:
  struct Line {
    Claim claim;
    std::string host;
    bool is_twice = false;

    [[nodiscard]] bool is_signed() const { return claim.holds && claim.is_signed(); }
  };

  /// Keeps one entry for each key of a serial, or else the best entry for the serial.
  void take(const CheckedAnswer& answer) {
    std::set<std::string> done;
    for (const Claim& first : answer.claims) {
      if (!done.insert(first.serial).second) continue;
      std::set<Digest> keys;
      const Claim* best = nullptr;
      for (const Claim& claim : answer.claims) {
        if (claim.serial != first.serial) continue;
        if (claim.holds && claim.is_signed() && keys.insert(claim.device).second)
          lines_.push_back({claim, answer.host.host});
        if (best == nullptr || (!best->holds && claim.holds)) best = &claim;
      }
      if (keys.empty()) lines_.push_back({*best, answer.host.host});
    }
  }

  [[nodiscard]] bool shares_key(const Line& one) const {
    return std::ranges::any_of(lines_, [&](const Line& other) {
      return &other != &one && other.is_signed() && other.claim.device == one.claim.device;
    });
  }

  [[nodiscard]] bool crowds_board(const Line& one) const {
    const auto keys = std::ranges::count_if(lines_, [&](const Line& other) {
      return other.is_signed() && other.host == one.host && other.claim.serial == one.claim.serial;
    });
    return one.is_signed() && keys > 1 && keys > std::ranges::count(serials_, one.claim.serial);
  }

  static int weight(const Line& one) { return (one.is_twice ? 0 : 2) + (one.is_signed() ? 1 : 0); }

  /// True if no other location has equal or better evidence for this serial.
  [[nodiscard]] bool has_best_claim_to_serial(const Line& one) const {
    int best = -1;
    std::set<std::string> hosts;
    std::set<std::string> best_hosts;
    for (const Line& other : lines_) {
      if (other.claim.serial != one.claim.serial || !other.claim.holds) continue;
      hosts.insert(other.host);
      if (weight(other) > best) best_hosts.clear();
      best = std::max(best, weight(other));
      if (weight(other) == best) best_hosts.insert(other.host);
    }
    return hosts.size() == 1 || best_hosts == std::set<std::string>{one.host};
  }

  [[nodiscard]] GpuStatus status_of(const Line& one, bool is_twice) const {
    if (!one.claim.holds) return GpuStatus::refused;
    if (is_twice) return GpuStatus::twice;
    if (std::ranges::count(serials_, one.claim.serial) == 0) return GpuStatus::unexpected;
    return one.is_signed() ? GpuStatus::present : GpuStatus::declared;
  }

  void add_missing_lines(Lines& out) const {
    for (const std::string& serial : std::set<std::string>(serials_.begin(), serials_.end())) {
      const auto listed = std::ranges::count(serials_, serial);
      const auto shown = std::ranges::count_if(
          lines_, [&](const Line& line) { return line.claim.serial == serial; });
      for (auto i = shown; i < listed; ++i)
        out.insert(line_of_words(serial, "", GpuStatus::missing));
    }
  }

  std::vector<std::string> serials_;
  std::vector<Line> lines_;
};

/// Uses few serials and keys, so that they often collide.
Claim drawn_claim() {
  const std::string serial(1, static_cast<char>('A' + *rc::gen::inRange(0, 5)));
  const int kind = *rc::gen::inRange(0, 6);
  if (kind == 0) return refused_claim(serial);
  return kind == 1 ? unsigned_claim(serial) : signed_claim(serial, *rc::gen::inRange(0U, 9U));
}

RC_GTEST_PROP(CompareList, AgreesWithTheNaiveMatcher, ()) {
  std::vector<CheckedAnswer> answers;
  for (int i = *rc::gen::inRange(1, 5); i > 0; --i) {
    std::vector<Claim> claims(static_cast<std::size_t>(*rc::gen::inRange(1, 5)));
    std::ranges::generate(claims, drawn_claim);
    answers.push_back(host_of("node" + std::to_string(i), std::move(claims)));
  }
  std::vector<std::string> serials;
  for (int i = *rc::gen::inRange(0, 7); i > 0; --i)
    serials.emplace_back(1, static_cast<char>('A' + *rc::gen::inRange(0, 6)));
  RC_ASSERT(lines_of_judgement(matched(answers, serials)) ==
            NaiveMatcher(answers, serials).lines());
}

/// A fleet whose true state is known. Each listed GPU that was sold is either hidden by some fraud
/// or simply absent.
class Fleet {
 public:
  Fleet() {
    const int hosts = *rc::gen::inRange(2, 12);
    for (int host = 0; host < hosts; ++host)
      add_host(host, *rc::gen::inRange(1, 9));
  }

  /// A GPU that has the label of a listed GPU that was sold.
  std::string sell() {
    const std::string serial = "SOLD" + std::to_string(sold_++);
    listed.push_back(serial);
    return serial;
  }

  [[nodiscard]] CheckedAnswer& some_host() {
    return answers[*rc::gen::inRange<std::size_t>(0, answers.size())];
  }

  void cheat(CheckedAnswer& host, Claim claim, GpuStatus found) {
    claim.uuid = "cheat" + std::to_string(planted.size());
    planted.emplace_back(claim.serial, found);
    host.claims.push_back(std::move(claim));
  }

  /// The GPU whose key signs for the sold one. Nobody can tell which of the two is present.
  void show_again(const Claim& shown, CheckedAnswer& host) {
    involved.insert(shown.serial);
    Claim again = shown;
    again.serial = sell();
    cheat(host, again, GpuStatus::twice);
  }

  /// Honest hosts may answer again under another name, with the GPUs that failed at first.
  void answer_again() {
    const std::size_t count = answers.size();
    for (std::size_t i = 0; i < count; ++i) {
      if (*rc::gen::inRange(0, 3) != 0) continue;
      CheckedAnswer first = answers[i];
      first.host.host += ".example";
      if (first.claims.size() > 2) first.claims.pop_back();
      answers.push_back(std::move(first));
    }
  }

  std::vector<CheckedAnswer> answers;
  std::vector<std::string> listed;
  std::vector<std::pair<std::string, GpuStatus>> planted;
  std::set<std::string> honest;
  std::set<std::string> involved;  ///< Honest GPUs whose key also signed for another.

 private:
  void add_host(int host, int devices) {
    std::vector<Claim> claims;
    for (int device = 0; device < devices; ++device) {
      const std::string serial = "H" + std::to_string(host) + "D" + std::to_string(device);
      listed.push_back(serial);
      honest.insert(serial);
      claims.push_back(signed_claim(serial, next_key_++));
    }
    answers.push_back(host_of("node" + std::to_string(host), std::move(claims),
                              host % 2 == 0 ? "north" : "south"));
  }

  unsigned next_key_ = 1;
  int sold_ = 0;
};

using Cheat = std::function<void(Fleet&)>;

const std::vector<Cheat>& cheats() {
  static const std::vector<Cheat> all{
      // The GPU was sold and is not reported.
      [](Fleet& fleet) { fleet.planted.emplace_back(fleet.sell(), GpuStatus::missing); },
      // A dummy has the label of the sold GPU.
      [](Fleet& fleet) {
        fleet.cheat(fleet.some_host(), unsigned_claim(fleet.sell()), GpuStatus::declared);
      },
      // A report is replayed.
      [](Fleet& fleet) {
        fleet.cheat(fleet.some_host(), refused_claim(fleet.sell()), GpuStatus::refused);
      },
      // A GPU that is present signs for the sold one.
      [](Fleet& fleet) {
        const Claim shown = fleet.some_host().claims.front();
        fleet.show_again(shown, fleet.some_host());
      },
      // The list has a duplicate, so that the count is right.
      [](Fleet& fleet) {
        const std::string serial = fleet.some_host().claims.front().serial;
        fleet.listed.push_back(serial);
        fleet.planted.emplace_back(serial, GpuStatus::missing);
      },
      // A GPU is present that nobody bought.
      [](Fleet& fleet) {
        const auto number = static_cast<unsigned>(fleet.planted.size());
        fleet.cheat(fleet.some_host(), signed_claim("GREY" + std::to_string(number), 9000 + number),
                    GpuStatus::unexpected);
      }};
  return all;
}

bool has_line(const StocktakeResult& result, const std::string& serial, GpuStatus standing) {
  return std::ranges::any_of(result.accelerators, [&](const GpuResult& one) {
    return one.serial == serial && one.standing == standing;
  });
}

RC_GTEST_PROP(CompareList, FindsEveryCheatAndAccusesNoHonestOne, ()) {
  Fleet fleet;
  for (int i = *rc::gen::inRange(0, 8); i > 0; --i)
    (*rc::gen::elementOf(cheats()))(fleet);
  fleet.answer_again();
  const StocktakeResult out = matched(fleet.answers, fleet.listed);
  for (const auto& [serial, standing] : fleet.planted)
    RC_ASSERT(has_line(out, serial, standing));
  for (const std::string& serial : fleet.honest) {
    const bool is_clear = has_line(out, serial, GpuStatus::present);
    RC_ASSERT(is_clear || fleet.involved.contains(serial));
  }
  const std::size_t clear = fleet.honest.size() - fleet.involved.size();
  RC_ASSERT(count_of(out, GpuStatus::present) == clear);
  RC_ASSERT(is_complete(out) == fleet.planted.empty());
}

RC_GTEST_PROP(CompareList, OrderOfAnswersChangesNothing, ()) {
  Fleet fleet;
  for (int i = *rc::gen::inRange(0, 8); i > 0; --i)
    (*rc::gen::elementOf(cheats()))(fleet);
  const Lines lines = lines_of_judgement(matched(fleet.answers, fleet.listed));
  std::ranges::reverse(fleet.answers);
  std::ranges::reverse(fleet.listed);
  RC_ASSERT(lines_of_judgement(matched(fleet.answers, fleet.listed)) == lines);
}

RC_GTEST_PROP(CompareList, PreviousResultRevealsSwappedLabels, ()) {
  Fleet fleet;
  const StocktakeResult before = matched(fleet.answers, fleet.listed);
  // The labels of two GPUs are swapped.
  Claim& first = fleet.answers.front().claims.front();
  Claim& last = fleet.answers.back().claims.front();
  std::swap(first.serial, last.serial);
  const StocktakeResult out = matched(fleet.answers, fleet.listed, &before);
  RC_ASSERT(count_of(out, GpuStatus::moved) == 2U);
  RC_ASSERT(has_line(out, first.serial, GpuStatus::moved));
  RC_ASSERT(has_line(out, last.serial, GpuStatus::moved));
}

TEST(CompareList, ModelsAndChipsContradictOnlyWhereBothAreKnown) {
  EXPECT_TRUE(is_other_chip("NVIDIA H100 80GB HBM3", "GB202"));
  EXPECT_TRUE(is_other_chip("b200", "GH100"));
  EXPECT_TRUE(is_other_chip("HGX-B200-SXM", "GB202"));
  EXPECT_FALSE(is_other_chip("NVIDIA H100 80GB HBM3", "GH100"));
  EXPECT_FALSE(is_other_chip("NVIDIA GB200", "GB100"));
  EXPECT_FALSE(is_other_chip("920-23687-2530-000", "GB202"));
  EXPECT_FALSE(is_other_chip("H1000", "GB202")) << "another word";
  EXPECT_FALSE(is_other_chip("H100", "GR100")) << "a chip of later years";
  EXPECT_FALSE(is_other_chip("H100 or B200", "GB100"));
  EXPECT_FALSE(is_other_chip("H100", "")) << "nothing signed";
}

TEST(CompareList, AStatedModelDiffersOnlyFromAListedOneThatIsKnown) {
  EXPECT_TRUE(is_other_model("NVIDIA H200 141GB", "NVIDIA H20"));
  EXPECT_TRUE(is_other_model("h20", "NVIDIA H200"));
  EXPECT_TRUE(is_other_model("B200", "GeForce GT 710"));
  EXPECT_TRUE(is_other_model("Ascend 910B", "NVIDIA H20"));
  EXPECT_FALSE(is_other_model("HGX H20 96GB", "NVIDIA H20-3e"));
  EXPECT_FALSE(is_other_model("B200", "NVIDIA GB200"));
  EXPECT_FALSE(is_other_model("Ascend 910B", "910B3"));
  EXPECT_FALSE(is_other_model("920-23687-2530-000", "NVIDIA H20"));
  EXPECT_FALSE(is_other_model("H20", "not stated"));
}

}  // namespace
}  // namespace daymark::stocktake::internal
