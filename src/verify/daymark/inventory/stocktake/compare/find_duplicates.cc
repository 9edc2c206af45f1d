// Finds a key, serial, chassis or TPM that is in two locations. At most one of them can be right.
#include <algorithm>
#include <set>
#include <tuple>

#include "daymark/inventory/stocktake/compare/compare_list_internal.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/models.h"
#include "daymark/inventory/stocktake/server_rows.h"

namespace daymark::stocktake::internal {

namespace {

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
