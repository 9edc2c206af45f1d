#include "daymark/inventory/firmware/comparison.h"

#include <algorithm>
#include <limits>
#include <optional>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/evidence/device_history.h"
#include "daymark/inventory/firmware/errors.h"

namespace daymark::measurements {

namespace {

/// Two devices with different values are a tie, not a sign that every device has its own value.
constexpr std::size_t per_device_group_min = 3;

Configuration configuration_of(const Report& report) {
  const stocktake::SignedMeasurements& from = *report.measurements;
  std::string decoder = to_hex(from.decoder_status);
  if (decoder == "aa") decoder = "on";
  if (decoder == "55") decoder = "off";
  return {.signer = from.signer,
          .model = {},
          .driver = from.driver,
          .vbios = ascii_upper(trim(from.vbios)),
          .mode = from.mode,
          .decoder = decoder,
          .are_versions_signed = from.are_versions_signed};
}

/// Returns an empty view if the device has no such hash, and nothing if its reports disagree.
std::optional<std::string_view> measured_hash(const Member& member, unsigned index) {
  std::optional<std::string_view> out;
  for (const Report* report : member.reports) {
    const auto& values = report->measurements->values;
    const auto found = std::ranges::lower_bound(values, index, {}, &stocktake::Measurement::index);
    const bool is_hash = found != values.end() && found->index == index && !found->is_raw;
    const std::string_view hash = is_hash ? text_of(found->value) : "";
    if (out && *out != hash) return std::nullopt;
    out = hash;
  }
  return out;
}

class GroupComparison {
 public:
  explicit GroupComparison(Group& group) : group_(group) {}

  void run(const MeasurementList& list) {
    for (const Member& member : group_.members) {
      for (const Report* report : member.reports)
        collect_indices(*report);
    }
    for (const unsigned index : hashed_)
      vote(index);
    for (const ListEntry& entry : list) {
      Configuration listed = entry.configuration;
      listed.model = group_.configuration.model;
      if (listed == group_.configuration) compare_with(entry);
    }
    const Errc common = common_reason(!list.empty());
    for (Member& member : group_.members) {
      member.reason = member.unlike_list.empty() ? common : errc::measurements_unlike_list;
      if (!member.unlike_group.empty()) member.reason = errc::measurements_unlike_group;
    }
  }

 private:
  void collect_indices(const Report& report) {
    using enum evidence::SpdmValueType;
    for (const stocktake::Measurement& one : report.measurements->values) {
      // Plain values include the device's serial number, as in blocks 26 and 50 of a GB100.
      (one.is_raw ? group_.ignored : hashed_).insert(one.index);
      if (one.type == rom || one.type == firmware) code_.insert(one.index);
    }
  }

  void vote(unsigned index) {
    std::map<std::string_view, std::size_t> votes;
    std::string_view leader;
    for (const Member& member : group_.members) {
      const auto hash = measured_hash(member, index);
      if (hash && ++votes[*hash] > votes[leader]) leader = *hash;
    }
    const std::size_t size = group_.members.size();
    const bool is_shared = votes[leader] > 1;
    // Code that differs on every device is never ignored.
    if (!is_shared && size >= per_device_group_min && !code_.contains(index)) {
      group_.ignored.insert(index);
      return;
    }
    group_.ignored.erase(index);
    group_.compared.insert(index);
    if (2 * votes[leader] <= size) {
      group_.tied.insert(index);
      return;
    }
    if (is_shared && !leader.empty()) group_.majority[index].assign(leader.begin(), leader.end());
    for (Member& member : group_.members)
      if (measured_hash(member, index) != leader) member.unlike_group.insert(index);
  }

  void compare_with(const ListEntry& entry) {
    group_.listed_gpus = std::max(group_.listed_gpus, entry.gpus);
    for (const auto& [index, hash] : entry.hashes) {
      listed_.insert(index);
      for (Member& member : group_.members)
        if (measured_hash(member, index) != text_of(hash)) member.unlike_list.insert(index);
    }
  }

  /// The reason for the members in which no difference was found.
  [[nodiscard]] Errc common_reason(bool has_list) const {
    if (group_.compared.empty()) return errc::measurements_no_hashes;
    if (!group_.tied.empty()) return errc::measurements_tie;
    if (has_list) {
      return std::ranges::includes(listed_, group_.compared) ? errc::measurements_like_list
                                                             : errc::measurements_not_listed;
    }
    return group_.members.size() == 1 ? errc::measurements_alone : errc::measurements_like_group;
  }

  Group& group_;
  Indices hashed_;
  Indices code_;
  Indices listed_;
};

using Reports = std::vector<const Report*>;

std::string most_claimed_model(const Group& group) {
  std::map<std::string, std::size_t> votes;
  for (const Member& member : group.members)
    ++votes[ascii_upper(trim(member.reports.front()->model))];
  return std::ranges::max_element(votes, {}, [](const auto& one) { return one.second; })->first;
}

std::vector<Group> compare_together(const Reports& reports, const MeasurementList& list) {
  std::map<Configuration, std::map<Digest, Member>> sorted;
  for (const Report* report : reports)
    sorted[configuration_of(*report)][report->device].reports.push_back(report);
  std::map<std::string_view, std::size_t> groups_of_signer;
  for (const auto& [configuration, members] : sorted)
    ++groups_of_signer[configuration.signer];
  std::vector<Group> out;
  for (auto& [configuration, members] : sorted) {
    Group& group = out.emplace_back();
    group.configuration = configuration;
    for (auto& [device, member] : members) {
      if (configuration.vbios.empty()) member.reason = errc::measurements_no_version;
      group.members.push_back(std::move(member));
    }
    std::ranges::stable_sort(group.members, {}, [](const Member& member) -> const std::string& {
      return member.reports.front()->name;
    });
    if (!configuration.are_versions_signed) {
      group.configuration.model = most_claimed_model(group);
      group.is_split_by_claim = groups_of_signer.at(configuration.signer) > 1;
    }
    if (!configuration.vbios.empty()) GroupComparison(group).run(list);
  }
  return out;
}

/// Compares each dated report with the others in its file, which were made at about the same time.
class FirmwareHistory {
 public:
  FirmwareHistory(std::span<const Report> reports, const MeasurementList& list) {
    std::map<std::string_view, Reports> by_file;
    for (const Report& report : reports)
      if (report.time.value != 0) by_file[report.file].push_back(&report);
    if (by_file.size() < 2) return;
    for (const auto& [file, some] : by_file) {
      for (const Group& group : compare_together(some, list))
        std::ranges::for_each(group.members, [&](const Member& member) { add(member); });
    }
  }

  [[nodiscard]] bool is_superseded(const Report& report) const {
    return history_.is_superseded(to_hex(report.device), evidence::DeviceClaim::firmware,
                                  report.file);
  }

  void note_change(const Report& earlier, Member& member) const {
    const Report& current = *member.reports.front();
    if (configuration_of(earlier) != configuration_of(current) ||
        earlier.measurements->values != current.measurements->values)
      member.has_changed = true;
    if (different_.contains(&earlier)) member.differed_before = true;
  }

 private:
  void add(const Member& member) {
    const bool is_different = member.match() == Match::different;
    const auto basis = is_different ? evidence::Basis::differs(evidence::Source::chip, {})
                                    : evidence::Basis::not_shown();
    for (const Report* report : member.reports) {
      history_.add(to_hex(report->device), {evidence::DeviceClaim::firmware, report->file, basis,
                                            report->time, report->is_date_proved, report->device});
      if (is_different) different_.insert(report);
    }
  }

  evidence::DeviceHistory history_{{std::numeric_limits<std::int64_t>::max()}};
  std::set<const Report*> different_;
};

}  // namespace

Match Member::match() const {
  if (!unlike_group.empty() || !unlike_list.empty()) return Match::different;
  const bool is_same =
      reason == errc::measurements_like_group || reason == errc::measurements_like_list;
  return is_same ? Match::same : Match::undecided;
}

evidence::Basis basis_of(const Group& group, const Member& member, const Report& report) {
  using enum evidence::Source;
  using evidence::Basis;
  // Without a challenge, it is only self-reported that the report is current.
  const Basis proof =
      report.proof ? *report.proof : Basis::reported(third_party, Level::declared, {});
  if (!member.unlike_group.empty())
    return Basis::differs(proof.rests_on(erot) ? erot : chip, report.time);
  if (member.match() != Match::same) return Basis::not_shown();
  if (group.members.size() == 1) return Basis::reported(third_party, Level::declared, report.time);
  if (!group.is_split_by_claim) return proof;
  return proof.with(Basis::reported(bmc, Level::declared, report.time));
}

Report report_of(const stocktake::GpuResult& gpu, const std::string& name,
                 const std::string& file) {
  return {name, gpu.host,           gpu.model, gpu.device, gpu.time, gpu.measurements,
          file, gpu.is_date_proved, gpu.proof};
}

std::vector<Group> compare(std::span<const Report> reports, const MeasurementList& list) {
  const FirmwareHistory history(reports, list);
  Reports current;
  std::multimap<Digest, const Report*> superseded;
  for (const Report& report : reports) {
    if (history.is_superseded(report)) {
      superseded.emplace(report.device, &report);
    } else {
      current.push_back(&report);
    }
  }
  std::vector<Group> out = compare_together(current, list);
  for (Group& group : out) {
    for (Member& member : group.members) {
      for (auto [at, end] = superseded.equal_range(member.reports.front()->device); at != end; ++at)
        history.note_change(*at->second, member);
    }
  }
  return out;
}

MeasurementList list_of(std::span<const Group> groups) {
  MeasurementList out;
  for (const Group& group : groups) {
    if (!group.majority.empty())
      out.push_back({group.configuration, group.members.size(), group.majority});
  }
  return out;
}

}  // namespace daymark::measurements
