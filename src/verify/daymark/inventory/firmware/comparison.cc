#include "daymark/inventory/firmware/comparison.h"

#include <algorithm>
#include <optional>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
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
          .model = from.are_versions_signed ? "" : ascii_upper(trim(report.model)),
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
    for (const ListEntry& entry : list)
      if (entry.configuration == group_.configuration) compare_with(entry);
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

}  // namespace

Match Member::match() const {
  if (!unlike_group.empty() || !unlike_list.empty()) return Match::different;
  const bool is_same =
      reason == errc::measurements_like_group || reason == errc::measurements_like_list;
  return is_same ? Match::same : Match::undecided;
}

std::vector<Group> compare(std::span<const Report> reports, const MeasurementList& list) {
  std::map<Configuration, std::map<Digest, Member>> sorted;
  for (const Report& report : reports)
    sorted[configuration_of(report)][report.device].reports.push_back(&report);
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
    if (!configuration.vbios.empty()) GroupComparison(group).run(list);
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
