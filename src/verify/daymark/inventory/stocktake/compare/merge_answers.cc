// Merges the answers so that each GPU appears once for each host that reports it, and then finds
// keys, serials, chassis and TPMs that are in two locations. A host may answer again after a
// failure, and a board may have several GPUs.
#include <algorithm>
#include <set>
#include <tuple>

#include "daymark/inventory/stocktake/compare/answer_timing.h"
#include "daymark/inventory/stocktake/compare/compare_list_internal.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/models.h"
#include "daymark/inventory/stocktake/server_rows.h"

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

namespace {

// Finds a key, serial, chassis or TPM that is in two locations. At most one of them can be right.

using Group = std::span<ReportedGpu* const>;
/// Pairs of UUID and serial.
using Devices = std::set<std::pair<std::string_view, std::string_view>>;

Devices devices_of(const CheckedAnswer& answer) {
  Devices out;
  for (const Claim& claim : answer.claims)
    out.emplace(claim.uuid, claim.serial);
  return out;
}

const Digest& key_of_tpm(const ReportedGpu* one) {
  return one->answer->host.tpm;
}

const Digest& certificate_of_tpm(const ReportedGpu* one) {
  return one->answer->endorsement;
}

class DuplicateFinder {
 public:
  DuplicateFinder(const ListIndex& listed, const PreviousResult& history)
      : listed_(listed), history_(history) {}

  /// A key belongs to one device, so every entry in the group conflicts with every other.
  void check_device(Group group) const {
    if (group.size() > 1) settle(group, errc::stocktake_device_twice, by_itself);
  }

  /// Checks the entries of one serial or listed server. Entries on the same host don't conflict.
  void check_hosts(Group group, Errc rule) const {
    const auto elsewhere = [&](const ReportedGpu* one) {
      return !by_machine(*one, *group.front());
    };
    if (std::ranges::any_of(group, elsewhere)) settle(group, rule, by_machine);
  }

  /// Checks the GPUs that signed under one serial in one host.
  void check_board(Group group) const {
    const Claim& first = *group.front()->claim;
    const std::size_t listed = listed_.rows_of(first.serial).size();
    if (group.size() <= std::max(listed, chips_per_board(first.chip))) return;
    for (ReportedGpu* const one : group)
      blame(*one, errc::stocktake_serial_keys, *group.front());
  }

  /// The GPUs signed nothing, so nothing shows which answer is right. A host may answer again under
  /// another name with the same devices, or under the same name with more devices.
  static void check_tpm(Group group) {
    const auto size = [](const ReportedGpu* one) { return one->answer->claims.size(); };
    const ReportedGpu& fullest = **std::ranges::max_element(group, {}, size);
    const Devices all = devices_of(*fullest.answer);
    const auto differs = [&](const ReportedGpu* one) {
      if (one->answer == fullest.answer) return false;
      const Devices own = devices_of(*one->answer);
      const bool is_same_name = one->answer->host.host == fullest.answer->host.host;
      return is_same_name ? !std::ranges::includes(all, own) : own != all;
    };
    const auto other = std::ranges::find_if(group, differs);
    if (other == group.end()) return;
    for (ReportedGpu* const one : group)
      blame(*one, errc::stocktake_tpm_twice, one->answer == fullest.answer ? **other : fullest);
  }

 private:
  using SameSide = bool (*)(const ReportedGpu&, const ReportedGpu&);

  static bool by_itself(const ReportedGpu& a, const ReportedGpu& b) { return &a == &b; }

  static bool by_machine(const ReportedGpu& a, const ReportedGpu& b) {
    return a.machine == b.machine;
  }

  static void blame(ReportedGpu& one, Errc rule, const ReportedGpu& other) {
    if (one.twice != Errc{}) return;
    one.twice = rule;
    one.other = &other;
  }

  /// Ranks the support for a statement, with the strongest criterion first. A statement that
  /// another rule refuted can't contradict others. Signatures by unknown keys (L1) count as no
  /// signature.
  [[nodiscard]] auto support_of(const ReportedGpu& shown) const {
    const Claim& claim = *shown.claim;
    const std::string* const earlier = history_.earlier_serial_of(claim);
    const bool had_serial = earlier != nullptr && *earlier == claim.serial;
    const auto rows = listed_.rows_for(*shown.answer, claim);
    const std::string& site = shown.answer->host.hall;
    const bool is_listed_here = std::ranges::any_of(rows, [&](const ExpectedAccelerator& row) {
      return !row.hall.empty() && ListIndex::fits(row, site);
    });
    return std::tuple(shown.twice == Errc{}, shown.answer->far.code == Errc{}, had_serial,
                      std::max(claim.level, Level::host_signed), is_listed_here);
  }

  void settle(Group group, Errc rule, SameSide same_side) const {
    const auto support = [&](const ReportedGpu* one) { return support_of(*one); };
    ReportedGpu* const best = *std::ranges::max_element(group, {}, support);
    const auto is_rival = [&](const ReportedGpu* one) {
      return !same_side(*one, *best) && support(one) == support(best);
    };
    const auto rival = std::ranges::find_if(group, is_rival);
    for (ReportedGpu* const one : group) {
      if (!same_side(*one, *best)) {
        blame(*one, rule, *best);
      } else if (rival != group.end()) {
        blame(*one, rule, **rival);
      }
    }
  }

  const ListIndex& listed_;
  const PreviousResult& history_;
};

/// Sorts the entries by `key`, and calls `judge` for each group with the same key.
template <class Key, class InventoryComparison>
void each_group(std::vector<ReportedGpu*> all, const Key& key, const InventoryComparison& judge) {
  std::ranges::stable_sort(all, {}, key);
  for (std::size_t begin = 0, end = 0; begin < all.size(); begin = end) {
    while (end < all.size() && key(all[end]) == key(all[begin]))
      ++end;
    judge(Group(all).subspan(begin, end - begin));
  }
}

template <class IsAsked>
std::vector<ReportedGpu*> those(std::vector<ReportedGpu>& all, const IsAsked& is_asked) {
  std::vector<ReportedGpu*> out;
  for (ReportedGpu& one : all) {
    if (one.claim->holds && is_asked(one)) out.push_back(&one);
  }
  return out;
}

}  // namespace

void find_duplicates(std::vector<ReportedGpu>& shown, const ListIndex& listed,
                     const PreviousResult& history) {
  const DuplicateFinder finder(listed, history);
  each_group(
      those(shown, [](const ReportedGpu& one) { return one.claim->is_signed(); }),
      [](const ReportedGpu* one) -> const Digest& { return one->claim->device; },
      [&](Group group) { finder.check_device(group); });
  each_group(
      those(shown, [](const ReportedGpu& one) { return !one.claim->serial.empty(); }),
      [](const ReportedGpu* one) -> const std::string& { return one->claim->serial; },
      [&](Group group) { finder.check_hosts(group, errc::stocktake_serial_twice); });
  each_group(
      those(shown,
            [](const ReportedGpu& one) {
              return one.claim->is_signed() && !one.claim->serial.empty();
            }),
      [](const ReportedGpu* one) {
        return std::pair(one->machine, std::string_view(one->claim->serial));
      },
      [&](Group group) { finder.check_board(group); });
  const auto server_of = [&](const ReportedGpu* one) {
    const auto rows = listed.rows_for(*one->answer, *one->claim);
    return rows.empty() ? std::string_view() : chassis_of(rows.front().serial);
  };
  each_group(those(shown, [&](const ReportedGpu& one) { return !server_of(&one).empty(); }),
             server_of,
             [&](Group group) { finder.check_hosts(group, errc::stocktake_chassis_twice); });
  // A TPM can create any number of keys, but its certificate identifies it.
  for (const auto tpm_of : {key_of_tpm, certificate_of_tpm}) {
    const auto is_asked = [&](const ReportedGpu& one) {
      return !one.claim->is_signed() && tpm_of(&one) != Digest{};
    };
    each_group(those(shown, is_asked), tpm_of, DuplicateFinder::check_tpm);
  }
}

}  // namespace daymark::stocktake::internal
