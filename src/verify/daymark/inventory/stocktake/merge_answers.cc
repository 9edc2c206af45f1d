// Out of many answers, each accelerator once for each host that shows it: hosts answer again where
// the first try failed, and boards have several chips.
#include <algorithm>
#include <set>
#include <tuple>

#include "daymark/inventory/stocktake/compare_list_internal.h"

namespace daymark::stocktake::internal {

namespace {

/// A device by its host's word.
using Named = std::pair<std::string_view, std::string_view>;

/// Answers that describe mostly the same devices are of one host, whatever it is called there, if
/// they don't name two halls. Nothing is won by posing as one: each device counts once.
class MachineNumbers {
 public:
  std::size_t number_of(const Testimony& answer) {
    std::map<std::size_t, std::size_t> shared;
    for (const Claim& claim : answer.claims) {
      const auto known = devices_.equal_range(claim.uuid);
      for (auto at = known.first; at != known.second; ++at)
        ++shared[at->second];
    }
    const std::size_t count = answer.claims.size();
    const auto found = std::ranges::find_if(shared, [&](const auto& machine_and_count) {
      const auto& [machine, common] = machine_and_count;
      return 2 * common > std::min(machines_[machine].size, count) && may_be(machine, answer);
    });
    if (found != shared.end()) return found->first;
    for (const Claim& claim : answer.claims)
      devices_.emplace(claim.uuid, machines_.size());
    machines_.push_back({&answer, count});
    return machines_.size() - 1;
  }

 private:
  struct Machine {
    const Testimony* first = nullptr;
    std::size_t size = 0;
  };

  static bool is_placed(const Testimony& answer) {
    return answer.host.km_most && answer.far.code == Errc{};
  }

  /// A host that is sent the challenges of two halls may name the only hall of each. That it can't
  /// be in both is shown where beacons found it near both.
  [[nodiscard]] bool may_be(std::size_t machine, const Testimony& answer) const {
    const Testimony& first = *machines_[machine].first;
    const bool is_one_hall =
        first.place.empty() || answer.place.empty() || first.place == answer.place;
    const bool is_one_name = !answer.host.host.empty() && first.host.host == answer.host.host;
    return is_one_hall || (is_one_name && !(is_placed(first) && is_placed(answer)));
  }

  std::multimap<std::string_view, std::size_t> devices_;  ///< machines by UUID
  std::vector<Machine> machines_;
};

/// The more of it, the more an answer says for an accelerator.
auto strength_of(const Shown& shown) {
  const Claim& claim = *shown.claim;
  const bool is_near = shown.answer->far.code == Errc{};
  return std::tuple(claim.holds, claim.is_signed(), is_near, !claim.serial.empty(), claim.level);
}

/// Sorts by `key`, the strongest first, and keeps of each group what `keep` chooses.
template <class Key, class Keep>
void thin_out(std::vector<Shown>& all, const Key& key, const Keep& keep) {
  std::ranges::stable_sort(all, [&](const Shown& a, const Shown& b) {
    const auto first = key(a);
    const auto second = key(b);
    return first != second ? first < second : strength_of(a) > strength_of(b);
  });
  std::vector<Shown> kept;
  for (std::size_t begin = 0, end = 0; begin < all.size(); begin = end) {
    while (end < all.size() && key(all[end]) == key(all[begin]))
      ++end;
    keep(std::span(all).subspan(begin, end - begin), kept);
  }
  all = std::move(kept);
}

void keep_strongest(std::span<const Shown> group, std::vector<Shown>& out) {
  out.push_back(group.front());
}

/// Chips of one board share its serial, and count as several where each signs by its own key.
void keep_each_key(std::span<const Shown> group, std::vector<Shown>& out) {
  std::set<Digest> seen;
  for (const Shown& one : group) {
    const bool is_new = one.claim->is_signed() && seen.insert(one.claim->device).second;
    if (is_new || &one == &group.front()) out.push_back(one);
  }
}

/// Of answers that are refused as a whole, what is on the list and in no other one.
void add_refused(std::span<const Testimony> answers, const Listed& listed,
                 std::vector<Shown>& out) {
  std::set<Named> seen;
  const auto is_new = [&](const Claim& claim) {
    return seen.insert({claim.serial, claim.uuid}).second;
  };
  for (const Testimony& answer : answers) {
    if (!answer.host.refused) std::ranges::for_each(answer.claims, is_new);
  }
  for (const Testimony& answer : answers) {
    if (!answer.host.refused) continue;
    for (const Claim& claim : answer.claims) {
      const bool is_asked = !listed.rows_for(answer, claim).empty();
      if (is_asked && is_new(claim)) out.push_back({&answer, &claim});
    }
  }
}

}  // namespace

std::vector<Shown> gather_shown(std::span<const Testimony> answers, const Listed& listed) {
  std::vector<Shown> out;
  MachineNumbers machines;
  for (const Testimony& answer : answers) {
    if (answer.host.refused) continue;
    const std::size_t machine = machines.number_of(answer);
    for (const Claim& claim : answer.claims)
      out.push_back({&answer, &claim, machine});
  }
  thin_out(
      out,
      [](const Shown& one) { return std::pair(one.machine, std::string_view(one.claim->uuid)); },
      keep_strongest);
  thin_out(
      out,
      [](const Shown& one) {
        const Claim& claim = *one.claim;
        const std::string_view uuid = claim.serial.empty() ? std::string_view(claim.uuid) : "";
        return std::tuple(one.machine, std::string_view(claim.serial), uuid);
      },
      keep_each_key);
  add_refused(answers, listed, out);
  return out;
}

}  // namespace daymark::stocktake::internal
