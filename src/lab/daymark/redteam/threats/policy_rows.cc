// Maps the attacks of redteam/law_attacks.h to entries of the threat model.
#include <algorithm>
#include <array>
#include <atomic>
#include <mutex>
#include <optional>
#include <thread>

#include "daymark/base/time.h"
#include "daymark/redteam/law_attacks.h"
#include "daymark/redteam/threats/order_attacks.h"

namespace daymark::threats {

namespace {

using redteam::LawAttack;
using redteam::LawRow;

/// The attacks that belong to one entry of the threat model.
struct LawGroup {
  std::string_view threat;
  std::string_view who;   ///< LawAttack::who, or any_party
  std::string_view does;  ///< a prefix of LawAttack::what; empty matches all
  std::string_view attack;
  std::string_view seen_by;
};

constexpr std::string_view any_party = "party";

/// The first match applies.
constexpr std::array law_groups = {
    LawGroup{"authority", "the authority", "issues no", "the only authority issues nothing more",
             "everybody: the next licence has a date"},
    LawGroup{"licence-without-work", "the authority", "",
             "the authority issues licences that permit no work", "authority, chip"},
    LawGroup{"witness", "a witness", "", "one witness is silent, or days off", "authority"},
    LawGroup{"mirror", "a mirror", "", "one mirror is silent", "authority"},
    LawGroup{"beacon", "a beacon", "", "one beacon is silent, or years off", "chip"},
    LawGroup{"host", "a host", "", "a host runs two agents, or starts its chip anew and anew", ""},
    LawGroup{"order-in-the-way", any_party, "resumes again",
             "one party crowds others' orders out with its own", "authority"},
    LawGroup{"signer", any_party, "resumes", "one party resumes by wrong dates", "authority"},
    LawGroup{"quorum-coerced", any_party, "",
             "one party alone suspends, releases, amends or approves", "authority"}};

const LawGroup& group_of(const LawAttack& attack) {
  const bool is_helper =
      std::ranges::find(law_groups, attack.who, &LawGroup::who) != law_groups.end();
  const std::string_view who = is_helper ? attack.who : any_party;
  return *std::ranges::find_if(law_groups, [&](const LawGroup& group) {
    return group.who == who && attack.what.starts_with(group.does);
  });
}

AttackResult empty_row(const LawGroup& group) {
  AttackResult out;
  out.threat = group.threat;
  out.attack = group.attack;
  out.ground = "law";
  out.passes = "an honest GPU stops before the notice period ends, is released, or gets no licence";
  out.seen_by = group.seen_by;
  return out;
}

void count_law(const LawRow& row, AttackResult& out) {
  ++out.passed.tries;
  const bool stops = row.attack.is_exception && row.stopped_after.has_value();
  if (!row.as_promised() || stops) ++out.passed.count;
  out.may_pass = out.may_pass || row.attack.is_exception;
  if (stops) out.sign = "GPUs stop after " + to_words(*row.stopped_after);
  if (out.sign.empty() && row.answer != "accepted") out.sign = row.answer;
}

/// Runs each attack on its own fleet, two at a time.
class LawSeries {
 public:
  LawSeries(std::uint64_t seed, const std::function<void(std::uint64_t)>& progress)
      : seed_(seed), progress_(progress), rows_(redteam::law_attacks().size()) {}

  void play() {
    const std::jthread other([this] { play_next(); });
    play_next();
  }

  [[nodiscard]] const std::vector<std::optional<Outcome<LawRow>>>& rows() const { return rows_; }

 private:
  void play_next() {
    for (std::size_t i = next_++; i < rows_.size(); i = next_++) {
      rows_[i] = redteam::play_attack(redteam::law_attacks()[i], seed_);
      const std::scoped_lock lock(mutex_);
      if (progress_) progress_(++done_);
    }
  }

  std::uint64_t seed_;
  const std::function<void(std::uint64_t)>& progress_;
  std::vector<std::optional<Outcome<LawRow>>> rows_;
  std::atomic<std::size_t> next_ = 0;
  std::mutex mutex_;
  std::uint64_t done_ = 0;
};

}  // namespace

std::uint64_t law_tries() {
  return redteam::law_attacks().size();
}

Outcome<std::vector<AttackResult>> attack_law(
    std::uint64_t seed, const std::function<void(std::uint64_t tries)>& progress) {
  LawSeries series(seed, progress);
  series.play();
  std::vector<AttackResult> out;
  out.reserve(law_groups.size());
  for (const LawGroup& group : law_groups)
    out.push_back(empty_row(group));
  for (const auto& played : series.rows()) {
    if (!*played) return std::unexpected(played->error());
    const auto index = static_cast<std::size_t>(&group_of((*played)->attack) - law_groups.data());
    count_law(**played, out.at(index));
  }
  return out;
}

}  // namespace daymark::threats
