#include "daymark/inventory/census/census.h"

#include <algorithm>
#include <array>
#include <map>
#include <unordered_map>
#include <vector>

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/inventory/census/custody.h"
#include "daymark/inventory/census/inventory.h"
#include "daymark/inventory/list/vocabulary.h"
#include "daymark/inventory/stocktake/challenge.h"

namespace daymark::census {
namespace {

/// One GPU and the keys that were enrolled for its serial number or UUID.
struct ChipGroup {
  const Accelerator* accelerator = nullptr;  ///< Null if it is in no list.
  std::vector<const EnrolledChip*> chips;    ///< The most recently attested key comes first.
};

/// Indexes groups by serial and UUID. GPUs on one board share a serial, which then refers to the
/// first of them that has no key yet.
class GroupIndex {
 public:
  explicit GroupIndex(std::vector<ChipGroup>& groups) : groups_(groups) {}

  void add(const std::string& name, std::size_t group) {
    if (!name.empty()) by_name_[name].push_back(group);
  }

  /// Returns null if no GPU has this name.
  [[nodiscard]] ChipGroup* find(const std::string& name) {
    const auto found = by_name_.find(name);
    if (found == by_name_.end()) return nullptr;
    const auto free = std::ranges::find_if(
        found->second, [&](std::size_t group) { return groups_[group].chips.empty(); });
    return &groups_[free == found->second.end() ? found->second.front() : *free];
  }

 private:
  std::vector<ChipGroup>& groups_;
  std::unordered_map<std::string, std::vector<std::size_t>> by_name_;
};

/// Puts each listed GPU, and each key that was enrolled by `at`, into exactly one group. The groups
/// point into both arguments.
std::vector<ChipGroup> group_chips(const Inventory& inventory, const Custody& custody,
                                   UnixMillis at) {
  std::vector<ChipGroup> out;
  out.reserve(inventory.accelerators.size() + custody.chips.size());
  GroupIndex serials(out);
  GroupIndex uuids(out);
  for (const Accelerator& accelerator : inventory.accelerators) {
    serials.add(stocktake::normal_serial(accelerator.facts[Fact::serial]), out.size());
    uuids.add(normal_uuid(accelerator.facts[Fact::uuid]), out.size());
    out.push_back({&accelerator, {}});
  }
  for (const EnrolledChip& chip : custody.chips) {
    if (chip.enrolled && *chip.enrolled > at) continue;
    const std::string serial = stocktake::normal_serial(chip.serial);
    ChipGroup* group = serials.find(serial);
    if (group == nullptr) group = uuids.find(normal_uuid(chip.serial));
    if (group == nullptr) {
      serials.add(serial, out.size());
      out.push_back({});
      group = &out.back();
    }
    group->chips.push_back(&chip);
  }
  for (ChipGroup& group : out)
    std::ranges::stable_sort(group.chips, std::greater(), &EnrolledChip::heard);
  return out;
}

constexpr std::size_t shown_digits = 12;  // Enough digits of a hash to look it up.

/// Returns a text such as "release 4b1c… since 2026-03-01T12:00:00Z: returned to its maker".
std::string cause_words(const Cause& cause) {
  return fmt::format("{} {} since {}{}{}", cause.kind, cause.hash.substr(0, shown_digits),
                     to_rfc3339(cause.since), cause.reason.empty() ? "" : ": ", cause.reason);
}

/// Returns the normalised serial or UUID under which a baseline stores the GPU.
std::string baseline_key(const Facts& facts) {
  const std::string serial = stocktake::normal_serial(facts[Fact::serial]);
  return serial.empty() ? normal_uuid(facts[Fact::uuid]) : serial;
}

/// A group of GPUs that may fail, each of which was at risk for a different time.
struct Risk {
  std::size_t devices = 0;
  double shares = 0;

  void add(double share) {
    ++devices;
    shares += share;
  }

  [[nodiscard]] double share() const {
    return devices == 0 ? 0 : shares / static_cast<double>(devices);
  }
};

/// Counts the GPUs in custody on one host.
struct HostCount {
  std::size_t there = 0;
  std::size_t silent = 0;  ///< Those that fell silent since the previous census.
};

class CensusBuilder {
 public:
  explicit CensusBuilder(const CensusInput& input) : input_(input), inventory_(join(input.lists)) {}

  Census run() {
    for (const ChipGroup& group : group_chips(inventory_, *input_.custody, input_.at))
      count(group);
    out_.at = input_.at;
    out_.within = input_.within;
    out_.rate = input_.rate;
    out_.contradictions = inventory_.contradictions.size();
    if (input_.last != nullptr) out_.since = input_.last->at;
    find_silent_hosts();
    add_counts();
    std::ranges::stable_sort(out_.chips, {}, [](const CountedChip& chip) {
      return std::pair(!chip.is_twice, chip.standing);
    });
    return std::move(out_);
  }

 private:
  void count(const ChipGroup& group) {
    accelerator_ = group.accelerator;
    CountedChip chip = describe(group);
    chip.gpu = ++gpus_;
    if (group.chips.empty()) place_unheld(chip);
    if (chip.is_listed && !is_explained(chip.standing)) {
      listed_risk_.add(share_failing(input_.rate, time_listed()));
    }
    if (group.chips.empty()) return put(std::move(chip));
    const bool has_two_keys = group.chips.size() > 1 && is_heard(*group.chips[1]);
    chip.is_twice = chip.is_twice || has_two_keys;
    for (const EnrolledChip* const held : group.chips) {
      CountedChip one = chip;
      one.chip = held->id;
      one.heard = held->heard;
      one.fence = fence_at(*held);
      one.is_torn = held->is_torn;
      one.is_twice = one.is_twice || held->is_torn;
      one.is_listed = chip.is_listed && held == group.chips.front();
      if (held == group.chips.front() || has_two_keys) {
        place_held(one, *held);
      } else {
        one.standing = CensusStatus::away;
        one.cause = "attests with a different key: " + group.chips.front()->id;
      }
      put(std::move(one));
    }
  }

  [[nodiscard]] CountedChip describe(const ChipGroup& group) const {
    CountedChip out;
    if (group.accelerator == nullptr) {
      out.facts[Fact::serial] = group.chips.front()->serial;
      out.facts[Fact::model] = group.chips.front()->model;
      return out;
    }
    out.facts = group.accelerator->facts;
    out.is_listed = group.accelerator->is_listed;
    out.is_twice = group.accelerator->is_shown_twice;
    out.from = place_words(group.accelerator->said.front());
    return out;
  }

  [[nodiscard]] std::string place_words(const EntryIndex& place) const {
    return name_of(place, input_.lists);
  }

  /// Ignores the geofence state of an attestation that is newer than the census.
  [[nodiscard]] Fence fence_at(const EnrolledChip& held) const {
    if (held.heard && *held.heard <= input_.at) return held.fence;
    if (input_.last == nullptr) return Fence::none;
    const auto seen = input_.last->chips.find(held.id);
    return seen == input_.last->chips.end() ? Fence::none : seen->second.fence;
  }

  [[nodiscard]] bool is_heard(const EnrolledChip& held) const {
    return held.heard && input_.at - *held.heard <= input_.within;
  }

  void place_held(CountedChip& chip, const EnrolledChip& held) {
    const std::vector<Cause> causes = input_.custody->causes_of(held.id, input_.at);
    // An order takes the GPU out of the fleet. A finding only explains a GPU that is silent.
    const auto gone = std::ranges::find_if(causes, [&](const Cause& cause) {
      return cause.explains && (cause.kind != "finding" || !is_heard(held));
    });
    if (held.is_torn) chip.cause = "no single location is consistent with its beacon measurements";
    if (!causes.empty()) chip.cause = cause_words(gone == causes.end() ? causes.back() : *gone);
    if (gone != causes.end()) {
      chip.standing = CensusStatus::away;
      return;
    }
    const bool was_silent = input_.last != nullptr && input_.last->chips.contains(held.id) &&
                            !input_.last->had(held.id);
    if (!is_heard(held)) {
      place_silent(chip, held, was_silent);
    }
    if (chip.standing != CensusStatus::away && !was_silent)
      held_risk_.add(share_failing(input_.rate, time_at_risk(held)));
  }

  void place_silent(CountedChip& chip, const EnrolledChip& held, bool was_silent) {
    chip.standing = was_silent ? CensusStatus::silent_before : CensusStatus::silent;
    if (held.attests && !held.heard) {
      chip.standing = CensusStatus::away;
      chip.cause = "attests without a signed timestamp, because no beacon responds to it";
    } else if (is_listed_as_gone(chip)) {
      chip.standing = CensusStatus::away;
    }
  }

  /// Returns the period in which a failure would make the GPU count as silent in this census. It
  /// starts when the GPU was last known to be present.
  [[nodiscard]] Millis time_at_risk(const EnrolledChip& held) const {
    const UnixMillis end = input_.at - input_.within;
    if (input_.last != nullptr && input_.last->chips.contains(held.id))
      return end - (input_.last->at - input_.last->within);
    return held.enrolled ? end - *held.enrolled : Millis{};
  }

  /// True if a list says that the GPU was returned, sold or lost. It also sets the cause.
  [[nodiscard]] bool is_listed_as_gone(CountedChip& chip) const {
    if (accelerator_ == nullptr) return false;
    const Whereabouts where = whereabouts_of(chip.facts[Fact::status]);
    const std::string& successor = chip.facts[Fact::successor];
    const bool is_away = where == Whereabouts::repaired || where == Whereabouts::gone;
    if (!is_away && successor.empty()) return false;
    const Fact fact = is_away ? Fact::status : Fact::successor;
    const EntryIndex& place = accelerator_->from.at(static_cast<std::size_t>(fact));
    const std::string& signer = input_.lists[place.list].signer;
    chip.cause = fmt::format("{}{}{} ({}{}{})", is_away ? chip.facts[Fact::status] : "gone",
                             successor.empty() ? "" : ", replaced by ", successor,
                             place_words(place), signer.empty() ? "" : ", signed by ", signer);
    return true;
  }

  void place_unheld(CountedChip& chip) {
    const bool was_missing =
        input_.last != nullptr && input_.last->missing.contains(baseline_key(chip.facts));
    if (accelerator_->is_shown) {
      chip.standing = CensusStatus::shown;
    } else if (is_listed_as_gone(chip)) {
      chip.standing = CensusStatus::away;
    } else {
      chip.standing = was_missing ? CensusStatus::missing_before : CensusStatus::missing;
    }
  }

  /// True if this status needs no new explanation since the previous census.
  static bool is_explained(CensusStatus standing) {
    return standing == CensusStatus::away || standing == CensusStatus::missing_before;
  }

  /// Returns the time since the previous census, or else since the GPU's list was imported.
  [[nodiscard]] Millis time_listed() const {
    const UnixMillis known = input_.lists[accelerator_->said.front().list].taken;
    return input_.at - (input_.last == nullptr ? known : input_.last->at);
  }

  void put(CountedChip chip) {
    ++status_counts_.at(static_cast<std::size_t>(chip.standing));
    const std::string& host = chip.facts[Fact::host];
    if (chip.standing == CensusStatus::attested) ++hosts_[normal_host(host)].there;
    if (chip.standing == CensusStatus::silent) ++hosts_[normal_host(host)].silent;
    out_.chips.push_back(std::move(chip));
  }

  void find_silent_hosts() {
    for (const auto& [name, host] : hosts_) {
      if (name.empty() || host.there > 0 || host.silent < 2) continue;
      out_.silent_hosts.push_back({name, host.silent});
      silent_together_ += host.silent;
    }
  }

  [[nodiscard]] std::size_t counted(CensusStatus standing) const {
    return status_counts_.at(static_cast<std::size_t>(standing));
  }

  void add_counts() {
    using enum CensusStatus;
    const std::size_t enrolled = counted(attested) + counted(silent) + counted(silent_before);
    const std::size_t listed = count_listed();
    const std::size_t fenced = counted(attested) - count_attested(Fence::none);
    const std::size_t inside = count_attested(Fence::inside);
    add_count({"exported", listed, listed}, listed_risk_);
    add_count({"enrolled", enrolled, listed}, held_risk_);
    add_count({"attested", counted(attested), enrolled}, held_risk_);
    // A hardware failure can't move a GPU outside its geofence or into two locations.
    add_count({"inside", inside, fenced, {}, count_attested(Fence::outside) == 0}, held_risk_);
    add_absence("silent", counted(silent), held_risk_);
    // GPUs on an entirely silent host did not fail independently, so they are reported separately.
    CensusCount& alone = out_.figures.back();
    alone.is_normal = alone.count - silent_together_ <= alone.honest->high;
    add_absence("missing", counted(missing), listed_risk_);
    const std::size_t all = out_.chips.size();
    out_.figures.push_back({"silent_before", counted(silent_before), enrolled});
    out_.figures.push_back({"missing_before", counted(missing_before), listed});
    out_.figures.push_back({"explained", counted(away), all});
    out_.figures.push_back({"shown", counted(shown), all});
    const std::size_t twice = count_if(&CountedChip::is_twice);
    out_.figures.push_back({"two_places", twice, all, {}, twice == 0});
  }

  template <class IsOne>
  [[nodiscard]] std::size_t count_if(IsOne is_one) const {
    return static_cast<std::size_t>(std::ranges::count_if(out_.chips, is_one));
  }

  [[nodiscard]] std::size_t count_attested(Fence fence) const {
    return count_if([&](const CountedChip& chip) {
      return chip.standing == CensusStatus::attested && chip.fence == fence;
    });
  }

  [[nodiscard]] std::size_t count_listed() const {
    std::size_t out = count_if(&CountedChip::is_listed);
    for (const UnnamedGpus& some : inventory_.unnamed)
      out += some.is_listed ? some.count : 0;
    return out;
  }

  /// Adds a count together with its expected failures.
  void add_count(CensusCount figure, const Risk& risk) {
    figure.honest = expected_failures(figure.count, risk.share(), out_.rate);
    out_.figures.push_back(figure);
  }

  void add_absence(std::string_view name, std::size_t count, const Risk& risk) {
    const ExpectedFailures honest = expected_failures(risk.devices, risk.share(), out_.rate);
    out_.figures.push_back({name, count, risk.devices, honest, count <= honest.high});
  }

  const CensusInput& input_;
  Inventory inventory_;
  const Accelerator* accelerator_ = nullptr;  ///< The GPU of the current group.
  std::size_t gpus_ = 0;
  Census out_;
  std::array<std::size_t, 7> status_counts_{};
  std::map<std::string, HostCount> hosts_;
  std::size_t silent_together_ = 0;
  Risk held_risk_;
  Risk listed_risk_;
};

}  // namespace

std::string_view name_of(CensusStatus standing) {
  constexpr std::array<std::string_view, 7> names{
      "silent", "missing", "silent_before", "missing_before", "shown", "away", "attested"};
  return names.at(static_cast<std::size_t>(standing));
}

bool Census::is_normal() const {
  return silent_hosts.empty() && std::ranges::all_of(figures, &CensusCount::is_normal);
}

const CensusCount& Census::figure(std::string_view name) const {
  static const CensusCount none{};
  const auto found = std::ranges::find(figures, name, &CensusCount::name);
  return found == figures.end() ? none : *found;
}

Census take_census(const CensusInput& input) {
  return CensusBuilder(input).run();
}

Baseline baseline_of(const Census& census) {
  Baseline out{.at = census.at, .within = census.within, .chips = {}, .missing = {}};
  for (const CountedChip& chip : census.chips) {
    const bool is_missing =
        chip.standing == CensusStatus::missing || chip.standing == CensusStatus::missing_before;
    if (is_missing) out.missing.insert(baseline_key(chip.facts));
    if (!chip.chip.empty()) out.chips[chip.chip] = {chip.heard, chip.fence};
  }
  return out;
}

}  // namespace daymark::census
