// Compares each reported GPU with the inventory list and the previous result, and sets its status.
#include <algorithm>
#include <cmath>
#include <iterator>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "daymark/inventory/stocktake/cloud_answers.h"
#include "daymark/inventory/stocktake/compare/compare_list_internal.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/image/format.h"
#include "daymark/inventory/stocktake/models.h"
#include "daymark/inventory/stocktake/result_messages.h"
#include "daymark/inventory/stocktake/server_rows.h"

namespace daymark::stocktake::internal {
namespace {

constexpr Error reason_of(Errc code) {
  return {code, no_field, 0};
}

/// True if the values are equal or either is unknown.
bool may_be_same(const std::string& a, const std::string& b) {
  return a.empty() || b.empty() || a == b;
}

// A previous result in JSON has no dates, and only their order matters.
constexpr UnixMillis previous_time{1};
constexpr UnixMillis current_time{2};

evidence::DeviceObservation key_observation(UnixMillis time, const Digest& device, Signer signer) {
  // Results of version 0.2 name no signer.
  const auto kind = static_cast<unsigned>(signer == Signer::none ? Signer::gpu : signer);
  return {evidence::DeviceClaim::identity, {}, {}, time, false, device, kind};
}

class StatusClassifier {
 public:
  StatusClassifier(const ComparisonInput& with, const ReportedGpu& shown)
      : with_(with), shown_(shown), claim_(*shown.claim), host_(shown.answer->host) {
    out_.serial = claim_.serial;
    out_.model = claim_.model;
    out_.hall = host_.hall;
    out_.host = host_.host;
    out_.is_from_cloud = shown.answer->is_from_cloud;
    // The slot by which the audit image names a device without a driver does not identify it.
    const bool is_slot =
        shown.answer->boot && claim_.serial.empty() && !shown.answer->servers.empty();
    if (!out_.is_from_cloud && !is_slot) out_.uuid = claim_.uuid;
    out_.level = claim_.level;
    out_.device = claim_.device;
    out_.chip = claim_.chip;
    out_.time = shown.answer->time;
    out_.firmware = claim_.firmware;
    out_.proof = claim_.proof;
    out_.signer = claim_.signer;
    out_.is_from_bmc = shown.answer->is_from_bmc;
    out_.timing = shown.answer->timing;
    out_.stated_chassis = shown.answer->stated_chassis;
    // If one key signed for two GPUs, nothing shows whose firmware it measured.
    if (shown.twice != errc::stocktake_device_twice) out_.measurements = claim_.measurements;
  }

  GpuResult judge() && {
    const std::string& serial = claim_.serial;
    rows_ = with_.listed.rows_for(*shown_.answer, claim_);
    if (!claim_.holds) {
      say(GpuStatus::refused, claim_.reason.code);
      out_.reason = claim_.reason;
    } else if (shown_.twice != Errc{}) {
      const HostResult& other = shown_.other->answer->host;
      say(GpuStatus::twice, shown_.twice, place_words(other.hall, other.host));
      if (shown_.twice == errc::stocktake_device_twice) add_other_serial();
    } else if (shown_.answer->has_changed_firmware &&
               shown_.answer->far.code != errc::stocktake_outside) {
      say(GpuStatus::moved, errc::image_firmware_differs);
    } else if (shown_.answer->far.code != Errc{}) {
      const Errc code = shown_.answer->far.code;
      say(GpuStatus::elsewhere, code,
          host_.km_most && code != errc::stocktake_outside
              ? fmt::format("≤ {:.0f} km", std::ceil(*host_.km_most))
              : "");
    } else if (rows_.empty()) {
      say(GpuStatus::unexpected,
          serial.empty() ? errc::stocktake_no_serial : errc::stocktake_unlisted);
    } else if (!is_another_model() && !is_moved()) {
      classify_by_evidence();
    }
    return std::move(out_);
  }

 private:
  void say(GpuStatus status, Errc code, std::string words = {}) {
    out_.standing = status;
    out_.reason = reason_of(code);
    out_.words = std::move(words);
  }

  /// If one key has two serials in the same host, the location alone does not distinguish them.
  void add_other_serial() {
    const std::string& other = shown_.other->claim->serial;
    if (other.empty() || other == claim_.serial) return;
    out_.words += (out_.words.empty() ? "" : ", ") + other;
  }

  /// Checks both the GPU's certificate and the model that its host reports.
  bool is_another_model() {
    const std::string& listed = rows_.front().model;
    for (const std::string& named : {listed, claim_.model}) {
      if (!is_other_chip(named, claim_.chip)) continue;
      say(GpuStatus::refused, errc::stocktake_other_model, claim_.chip + ", " + named);
      return true;
    }
    if (claim_.model == claim_.chip || !is_other_model(listed, claim_.model)) return false;
    say(GpuStatus::refused, errc::stocktake_stated_model, claim_.model + " ≠ " + listed);
    return true;
  }

  bool is_moved() {
    const std::string* const earlier = with_.history.earlier_serial_of(claim_);
    if (earlier != nullptr && !out_.is_from_cloud && !may_be_same(*earlier, claim_.serial)) {
      say(GpuStatus::moved, errc::stocktake_relabelled, *earlier);
      return true;
    }
    const ListedMachine* const machine = shown_.answer->machine;
    if (machine != nullptr && std::ranges::count(machine->rows, rows_.front().serial) == 0) {
      say(GpuStatus::moved, errc::image_other_machine, rows_.front().note);
      return true;
    }
    const GpuResult* const before = with_.history.by_serial(claim_.serial);
    if (before != nullptr && is_changed_since(*before)) return true;
    const auto fits = [&](const ExpectedAccelerator& row) {
      return ListIndex::fits(row, host_.hall);
    };
    const bool is_compared = !host_.hall.empty() && with_.listed.compares_sites();
    if (!is_compared || std::ranges::any_of(rows_, fits)) return false;
    say(GpuStatus::moved, errc::stocktake_other_hall, rows_.front().hall);
    return true;
  }

  bool is_changed_since(const GpuResult& before) {
    const std::string old_place = place_words(before.hall, before.host);
    if (with_.history.has_new_key(claim_)) {
      say(GpuStatus::moved, errc::stocktake_replaced, old_place);
      return true;
    }
    const bool is_same_host = may_be_same(before.host, host_.host) ||
                              with_.history.is_same_host(before.host, *shown_.answer);
    if (is_same_host &&
        (may_be_same(before.hall, host_.hall) || is_same_site(before.hall, host_.hall)))
      return false;
    const bool is_listed_here = std::ranges::any_of(rows_, [&](const ExpectedAccelerator& row) {
      return !row.hall.empty() && is_same_site(row.hall, host_.hall);
    });
    const bool is_listed_in_machine =
        shown_.answer->machine != nullptr && rows_.front().serial == claim_.serial;
    if (is_listed_in_machine ||
        (is_listed_here && !before.hall.empty() && !is_same_site(before.hall, host_.hall))) {
      out_.moved_from = old_place;
      return false;
    }
    say(GpuStatus::moved, errc::stocktake_moved, old_place);
    return true;
  }

  /// A GPU counts as present only if it signed itself, or its ERoT did.
  void classify_by_evidence() {
    const GpuResult* const before = with_.history.by_serial(claim_.serial);
    const bool fell_silent = before != nullptr && before->device != Digest{};
    if (claim_.is_signed()) return say(GpuStatus::present, claim_.reason.code);
    if (fell_silent) return say(GpuStatus::declared, errc::stocktake_fell_silent);
    const bool is_vouched =
        claim_.reason.code == errc::stocktake_vouched ||
        (claim_.reason.code == errc::image_reported && claim_.level == Level::tpm_bound);
    say(is_vouched ? GpuStatus::vouched : GpuStatus::declared, claim_.reason.code);
  }

  const ComparisonInput& with_;
  const ReportedGpu& shown_;
  const Claim& claim_;
  const HostResult& host_;
  std::span<const ExpectedAccelerator> rows_;
  GpuResult out_;
};

/// Handles invalid answers from hosts that also sent a valid one.
void mark_superseded_answers(std::vector<CheckedAnswer>& answers) {
  std::map<std::pair<std::string_view, std::string_view>, bool> held;
  for (const CheckedAnswer& answer : answers) {
    for (const Claim& claim : answer.claims)
      held[{claim.serial, claim.uuid}] |= claim.holds;
  }
  for (CheckedAnswer& answer : answers) {
    const bool is_made_good = answer.host.refused && !answer.claims.empty() &&
                              std::ranges::all_of(answer.claims, [&](const Claim& claim) {
                                return held.at({claim.serial, claim.uuid});
                              });
    if (!is_made_good) continue;
    answer.host.refused = false;
    answer.host.reason = reason_of(errc::stocktake_again);
  }
}

bool has_site(std::span<const IssuedChallenge> challenges, const std::string& name) {
  const auto is_it = [&](const Site& one) { return is_same_site(one.name, name); };
  return std::ranges::any_of(challenges, [&](const IssuedChallenge& issued) {
    return std::ranges::any_of(issued.challenge.halls, is_it);
  });
}

}  // namespace

ListIndex::ListIndex(std::vector<ExpectedAccelerator> accelerators,
                     std::span<const IssuedChallenge> challenges)
    : rows_(std::move(accelerators)) {
  std::set<std::string> sites;
  for (const ExpectedAccelerator& row : rows_)
    sites.insert(row.hall);
  const auto has_sites = [](const IssuedChallenge& issued) {
    return !issued.challenge.halls.empty();
  };
  const auto is_asked = [&](const std::string& site) { return has_site(challenges, site); };
  compares_sites_ =
      std::ranges::none_of(challenges, has_sites) || std::ranges::any_of(sites, is_asked);
  std::ranges::stable_sort(
      rows_, {}, [](const ExpectedAccelerator& row) { return std::tie(row.serial, row.hall); });
}

std::span<const ExpectedAccelerator> ListIndex::rows_of(std::string_view serial) const {
  const auto found = std::ranges::equal_range(
      rows_, serial, {},
      [](const ExpectedAccelerator& row) -> std::string_view { return row.serial; });
  return {found.begin(), found.end()};
}

std::span<const ExpectedAccelerator> ListIndex::rows_for(const CheckedAnswer& answer,
                                                         const Claim& claim) const {
  std::span<const ExpectedAccelerator> out;
  if (chassis_of(claim.serial).empty()) out = rows_of(claim.serial);
  for (const std::string& server : answer.servers)
    if (out.empty()) out = rows_of(server);
  return out;
}

bool ListIndex::fits(const ExpectedAccelerator& row, const std::string& site) {
  return row.hall.empty() || is_same_site(row.hall, site);
}

PreviousResult::PreviousResult(const StocktakeResult* before) : keys_(current_time) {
  if (before == nullptr) return;
  for (const GpuResult& one : before->accelerators) {
    const bool was_there = one.standing != GpuStatus::missing &&
                           one.standing != GpuStatus::refused && one.standing != GpuStatus::twice;
    if (!was_there) continue;
    if (!one.serial.empty() && serials_.try_emplace(one.serial, &one).second)
      ++host_sizes_[one.host];
    if (one.device != Digest{} && one.serial != serial_from_key(one.device))
      keys_.add(one.serial, key_observation(previous_time, one.device, one.signer));
  }
}

const GpuResult* PreviousResult::by_serial(const std::string& serial) const {
  const auto found = serials_.find(serial);
  return found == serials_.end() ? nullptr : found->second;
}

const std::string* PreviousResult::earlier_serial_of(const Claim& claim) const {
  return claim.is_signed() ? keys_.serial_of(claim.device) : nullptr;
}

bool PreviousResult::has_new_key(const Claim& claim) const {
  return keys_.is_new_key(claim.serial, key_observation(current_time, claim.device, claim.signer));
}

bool PreviousResult::is_same_host(const std::string& name, const CheckedAnswer& answer) const {
  std::set<std::string_view> serials;
  std::size_t common = 0;
  for (const Claim& claim : answer.claims) {
    const GpuResult* const before = by_serial(claim.serial);
    if (serials.insert(claim.serial).second && before != nullptr && before->host == name) ++common;
  }
  return common > 0 && 2 * common > std::max(serials.size(), host_sizes_.at(name));
}

std::size_t attention_rank(GpuStatus status) {
  return static_cast<std::size_t>(std::ranges::find(attention_order, status) -
                                  attention_order.begin());
}

void compare_with_list(std::vector<CheckedAnswer> answers, const ComparisonInput& with,
                       StocktakeResult& out) {
  std::vector<ReportedGpu> shown = merge_answers(answers, with.listed);
  find_duplicates(shown, with.listed, with.history);
  out.accelerators.reserve(shown.size());
  for (const ReportedGpu& one : shown)
    out.accelerators.push_back(StatusClassifier(with, one).judge());
  assign_rows(shown, with.listed, out.accelerators);
  std::ranges::stable_sort(out.accelerators, {}, [](const GpuResult& one) {
    return std::tuple(attention_rank(one.standing), std::string_view(one.hall),
                      std::string_view(one.host), std::string_view(one.serial),
                      std::string_view(one.uuid));
  });
  mark_superseded_answers(answers);
  for (CheckedAnswer& answer : answers)
    out.hosts.push_back(std::move(answer.host));
  std::ranges::stable_sort(out.hosts, {}, [](const HostResult& one) {
    return std::tuple(!one.refused, std::string_view(one.hall), std::string_view(one.host),
                      std::string_view(one.file));
  });
}

namespace {

// Assigns GPUs to the rows of the list, so that every row is counted exactly once.

using Rows = std::span<const ExpectedAccelerator>;

void note_row(const ExpectedAccelerator& row, GpuResult& out) {
  out.listed_model = row.model;
  out.listed_hall = row.hall;
  out.chassis = chassis_of(row.serial);
}

GpuResult missing_row(const ExpectedAccelerator& row, bool is_first) {
  GpuResult out;
  note_row(row, out);
  out.model = row.model;
  out.hall = row.hall;
  out.words = row.note;
  if (out.chassis.empty()) out.serial = row.serial;
  out.reason.code = is_first ? errc::stocktake_missing : errc::stocktake_listed_twice;
  return out;
}

/// Handles a GPU for which all rows of its serial or server are taken.
void mark_surplus(const ExpectedAccelerator& row, GpuResult& out) {
  note_row(row, out);
  const bool has_no_fault = attention_rank(out.standing) >= attention_rank(GpuStatus::declared);
  if (out.chassis.empty() || !has_no_fault) {
    out.is_extra = true;
    return;
  }
  out.standing = GpuStatus::unexpected;
  out.reason = {errc::stocktake_server_over, no_field, 0};
  out.words = out.chassis;
}

/// Each GPU takes a row of its own site if possible. Returns the remaining rows.
std::vector<const ExpectedAccelerator*> take_rows(Rows rows, std::vector<GpuResult*> takers) {
  std::ranges::stable_sort(takers, std::ranges::greater(),
                           [](const GpuResult* one) { return attention_rank(one->standing); });
  while (takers.size() > rows.size()) {
    mark_surplus(rows.front(), *takers.back());
    takers.pop_back();
  }
  std::multimap<std::string, GpuResult*> by_site;
  for (GpuResult* const one : takers)
    by_site.emplace(normal_site(one->hall), one);
  std::vector<const ExpectedAccelerator*> left;
  for (const ExpectedAccelerator& row : rows) {
    const auto here = by_site.find(normal_site(row.hall));
    if (here == by_site.end()) {
      left.push_back(&row);
    } else {
      note_row(row, *by_site.extract(here).mapped());
    }
  }
  for (const auto& [site, one] : by_site) {
    note_row(*left.back(), *one);
    left.pop_back();
  }
  return left;
}

}  // namespace

void assign_rows(std::span<const ReportedGpu> shown, const ListIndex& listed,
                 std::vector<GpuResult>& results) {
  std::map<const ExpectedAccelerator*, std::vector<GpuResult*>> takers;
  for (std::size_t i = 0; i < shown.size(); ++i) {
    const Rows rows = listed.rows_for(*shown[i].answer, *shown[i].claim);
    if (rows.empty()) {
      results[i].is_extra = results[i].standing != GpuStatus::unexpected;
    } else {
      takers[rows.data()].push_back(&results[i]);
    }
  }
  std::vector<GpuResult> missing;
  for (Rows rest = listed.rows(); !rest.empty();) {
    const Rows rows = listed.rows_of(rest.front().serial);
    rest = rest.subspan(rows.size());
    const auto found = takers.find(rows.data());
    const bool is_shown = found != takers.end();
    const auto left = take_rows(rows, is_shown ? found->second : std::vector<GpuResult*>{});
    const Errc of_server = is_shown ? errc::stocktake_server_short : errc::stocktake_server_missing;
    for (const ExpectedAccelerator* const row : left) {
      missing.push_back(missing_row(*row, !is_shown && row == left.front()));
      if (missing.back().chassis.empty()) continue;
      missing.back().reason.code = of_server;
      if (is_shown)
        missing.back().words = fmt::format("{} / {}", rows.size() - left.size(), rows.size());
    }
  }
  std::ranges::move(missing, std::back_inserter(results));
}

}  // namespace daymark::stocktake::internal
