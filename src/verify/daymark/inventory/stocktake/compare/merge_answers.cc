// Merges the answers so that each GPU appears once for each host that reports it. A host may answer
// again after a failure, and a board may have several GPUs.
#include <algorithm>
#include <set>
#include <tuple>

#include "daymark/inventory/stocktake/compare/answer_timing.h"
#include "daymark/inventory/stocktake/compare/compare_list_internal.h"

namespace daymark::stocktake::internal {

namespace {

/// Identifies a device by its self-reported values.
using Named = std::pair<std::string_view, std::string_view>;

/// Answers with mostly the same devices come from one host, whatever name they use, unless they
/// name different sites or were measured in two places. Posing as one host gains nothing, because
/// each device counts once.
class MachineNumbers {
 public:
  std::size_t number_of(const CheckedAnswer& answer) {
    std::map<std::size_t, std::size_t> shared;
    for (const Claim& claim : answer.claims) {
      for (const std::size_t machine : machines_with(claim, answer.is_from_bmc))
        ++shared[machine];
    }
    const std::size_t count = answer.claims.size();
    const auto found = std::ranges::find_if(shared, [&](const auto& machine_and_count) {
      const auto& [machine, common] = machine_and_count;
      return 2 * common > std::min(machines_[machine].size, count) && may_be(machine, answer);
    });
    if (found != shared.end()) {
      machines_[found->first].note_timing(answer);
      return found->first;
    }
    for (const Claim& claim : answer.claims) {
      devices_.emplace(claim.uuid, machines_.size());
      if (!claim.serial.empty())
        serials_.emplace(SourceAndSerial(answer.is_from_bmc, claim.serial), machines_.size());
    }
    machines_.push_back({&answer, count});
    machines_.back().note_timing(answer);
    return machines_.size() - 1;
  }

 private:
  struct Machine {
    const CheckedAnswer* first = nullptr;
    std::size_t size = 0;
    const AnswerTiming* closest = nullptr;  ///< That of its answer with the shortest round trip.

    void note_timing(const CheckedAnswer& answer) {
      const auto shortest = [](const AnswerTiming& one) {
        return std::ranges::min(one.round_trips, {}, &RoundTrip::rtt_ms).rtt_ms;
      };
      if (!answer.timing || answer.is_from_bmc) return;
      if (closest == nullptr || shortest(*answer.timing) < shortest(*closest))
        closest = answer.timing.get();
    }
  };

  using SourceAndSerial = std::pair<bool, std::string_view>;

  /// A server can answer through both its BMC and its driver, which need not agree on UUIDs.
  [[nodiscard]] std::set<std::size_t> machines_with(const Claim& claim, bool is_from_bmc) const {
    std::set<std::size_t> out;
    for (auto [at, end] = devices_.equal_range(claim.uuid); at != end; ++at)
      out.insert(at->second);
    for (auto [at, end] = serials_.equal_range({!is_from_bmc, claim.serial}); at != end; ++at)
      out.insert(at->second);
    return out;
  }

  static bool is_placed(const CheckedAnswer& answer) {
    return answer.host.km_most && answer.far.code == Errc{};
  }

  /// A host that receives the challenges of two sites may name the only site of each. This is a
  /// contradiction only if beacons found it near both.
  [[nodiscard]] bool may_be(std::size_t machine, const CheckedAnswer& answer) const {
    const AnswerTiming* const closest = machines_[machine].closest;
    if (closest != nullptr && answer.timing && !answer.is_from_bmc &&
        are_from_two_places(*closest, *answer.timing))
      return false;
    const CheckedAnswer& first = *machines_[machine].first;
    if (first.boot && answer.boot && first.host.tpm != answer.host.tpm) return false;
    const bool is_one_site =
        first.place.empty() || answer.place.empty() || first.place == answer.place;
    const bool is_one_name = !answer.host.host.empty() && first.host.host == answer.host.host;
    return is_one_site || (is_one_name && !(is_placed(first) && is_placed(answer)));
  }

  std::multimap<std::string_view, std::size_t> devices_;  ///< Maps a UUID to host indices.
  std::multimap<SourceAndSerial, std::size_t> serials_;
  std::vector<Machine> machines_;
};

/// Returns a value that is greater for better evidence of a GPU.
auto strength_of(const ReportedGpu& shown) {
  const Claim& claim = *shown.claim;
  const bool is_near = shown.answer->far.code == Errc{};
  return std::tuple(claim.holds, claim.is_signed(), is_near, !claim.serial.empty(), claim.level,
                    claim.signer == Signer::gpu);
}

/// Sorts by `key`, with the best evidence first, and lets `keep` select from each group.
template <class Key, class Keep>
void reduce_groups(std::vector<ReportedGpu>& all, const Key& key, const Keep& keep) {
  std::ranges::stable_sort(all, [&](const ReportedGpu& a, const ReportedGpu& b) {
    const auto first = key(a);
    const auto second = key(b);
    return first != second ? first < second : strength_of(a) > strength_of(b);
  });
  std::vector<ReportedGpu> kept;
  for (std::size_t begin = 0, end = 0; begin < all.size(); begin = end) {
    while (end < all.size() && key(all[end]) == key(all[begin]))
      ++end;
    keep(std::span(all).subspan(begin, end - begin), kept);
  }
  all = std::move(kept);
}

void keep_strongest(std::span<const ReportedGpu> group, std::vector<ReportedGpu>& out) {
  out.push_back(group.front());
}

/// GPUs on one board share a serial. They count separately if each signs with its own key
/// of the same kind.
void keep_each_key(std::span<const ReportedGpu> group, std::vector<ReportedGpu>& out) {
  std::set<Digest> seen;
  for (const ReportedGpu& one : group) {
    const bool is_same_kind = one.claim->signer == group.front().claim->signer;
    const bool is_new =
        one.claim->is_signed() && is_same_kind && seen.insert(one.claim->device).second;
    if (is_new || &one == &group.front()) out.push_back(one);
  }
}

/// Adds the GPUs from rejected answers that are listed and appear in no other answer.
void add_refused(std::span<const CheckedAnswer> answers, const ListIndex& listed,
                 std::vector<ReportedGpu>& out) {
  std::set<Named> seen;
  const auto is_new = [&](const Claim& claim) {
    return seen.insert({claim.serial, claim.uuid}).second;
  };
  for (const CheckedAnswer& answer : answers) {
    if (!answer.host.refused) std::ranges::for_each(answer.claims, is_new);
  }
  for (const CheckedAnswer& answer : answers) {
    if (!answer.host.refused) continue;
    for (const Claim& claim : answer.claims) {
      const bool is_asked = !listed.rows_for(answer, claim).empty();
      if (is_asked && is_new(claim)) out.push_back({&answer, &claim});
    }
  }
}

}  // namespace

std::vector<ReportedGpu> merge_answers(std::span<const CheckedAnswer> answers,
                                       const ListIndex& listed) {
  std::vector<ReportedGpu> out;
  MachineNumbers machines;
  // A BMC's answer comes first, because it joins those of the virtual machines on its server.
  std::map<const CheckedAnswer*, std::size_t> numbers;
  for (const bool is_from_bmc : {true, false}) {
    for (const CheckedAnswer& answer : answers) {
      if (!answer.host.refused && answer.is_from_bmc == is_from_bmc)
        numbers[&answer] = machines.number_of(answer);
    }
  }
  for (const CheckedAnswer& answer : answers) {
    if (answer.host.refused) continue;
    const std::size_t machine = numbers.at(&answer);
    for (const Claim& claim : answer.claims)
      out.push_back({&answer, &claim, machine});
  }
  reduce_groups(
      out,
      [](const ReportedGpu& one) {
        return std::pair(one.machine, std::string_view(one.claim->uuid));
      },
      keep_strongest);
  reduce_groups(
      out,
      [](const ReportedGpu& one) {
        const Claim& claim = *one.claim;
        const std::string_view uuid = claim.serial.empty() ? std::string_view(claim.uuid) : "";
        return std::tuple(one.machine, std::string_view(claim.serial), uuid);
      },
      keep_each_key);
  add_refused(answers, listed, out);
  return out;
}

}  // namespace daymark::stocktake::internal
