#include "daymark/redteam/stocktake_attacks.h"

#include <algorithm>
#include <array>
#include <set>

#include <fmt/format.h>

#include "daymark/base/error_table.h"
#include "daymark/base/json.h"
#include "daymark/base/text_table.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/locate/options.h"
#include "daymark/redteam/stocktake_halls.h"

namespace daymark::redteam {

namespace {

using Day = StocktakeHalls::Day;
using Serials = std::vector<std::string>;

/// One day's hosts and inventory list, which the attacks modify. No two attacks use the same GPU.
class StocktakeDay {
 public:
  StocktakeDay(std::vector<HallHost> hosts, stocktake::ExpectedList list, std::uint64_t seed)
      : hosts_(std::move(hosts)), list_(std::move(list)), random_(seed) {}

  /// Takes an unused host whose GPUs can sign.
  [[nodiscard]] HallHost& take_host() {
    while (true) {
      HallHost& host = hosts_[below(hosts_.size())];
      const bool is_free = std::ranges::none_of(
          host.chips, [&](const HallChip& chip) { return touched_.contains(chip.serial); });
      if (host.is_mute || !is_free) continue;
      for (const HallChip& chip : host.chips)
        touched_.insert(chip.serial);
      return host;
    }
  }

  /// Takes an unused GPU at a site other than `hall`.
  [[nodiscard]] HallChip& take_chip(bool is_mute = false, std::string_view hall = {}) {
    while (true) {
      HallHost& host = hosts_[below(hosts_.size())];
      HallChip& chip = host.chips[below(host.chips.size())];
      if (host.is_mute != is_mute || host.hall == hall) continue;
      if (touched_.insert(chip.serial).second) return chip;
    }
  }

  /// So that no later attack touches it.
  void touch(const std::string& serial) { touched_.insert(serial); }

  [[nodiscard]] const std::string& hall_of(const std::string& serial) const {
    return std::ranges::find(list_.accelerators, serial, &stocktake::ExpectedAccelerator::serial)
        ->hall;
  }

  [[nodiscard]] double between(double least, double most) {
    return std::uniform_real_distribution(least, most)(random_);
  }

  void list_again(const std::string& serial) {
    const auto row =
        std::ranges::find(list_.accelerators, serial, &stocktake::ExpectedAccelerator::serial);
    stocktake::ExpectedAccelerator again = *row;
    list_.accelerators.push_back(std::move(again));
  }

  [[nodiscard]] const std::vector<HallHost>& hosts() const { return hosts_; }

  [[nodiscard]] const stocktake::ExpectedList& list() const { return list_; }

  [[nodiscard]] bool is_touched(const std::string& serial) const {
    return touched_.contains(serial);
  }

 private:
  [[nodiscard]] std::size_t below(std::size_t end) { return random_() % end; }

  std::vector<HallHost> hosts_;
  stocktake::ExpectedList list_;
  std::set<std::string> touched_;
  std::mt19937_64 random_;
};

Serials serials_of(const HallHost& host) {
  Serials out;
  for (const HallChip& chip : host.chips)
    out.push_back(chip.serial);
  return out;
}

Serials hand_in_yesterdays(StocktakeDay& day) {
  HallHost& host = day.take_host();
  host.is_of_yesterday = true;
  return serials_of(host);
}

/// A relay 300 to 2000 km away, over anything from a radio link to indirect fibre.
Serials relay(StocktakeDay& day) {
  HallHost& host = day.take_host();
  const double km_per_ms = day.between(locate::fiber.km_per_ms / 2, locate::light.km_per_ms);
  host.round_trip_ms += 2 * day.between(300, 2000) / km_per_ms;
  return serials_of(host);
}

Serials fill_with_dummies(StocktakeDay& day) {
  HallHost& host = day.take_host();
  for (HallChip& chip : host.chips)
    chip.signature = ChipSignature::none;
  return serials_of(host);
}

Serials sign_as(StocktakeDay& day, ChipSignature signature) {
  HallChip& chip = day.take_chip();
  chip.signature = signature;
  return {chip.serial};
}

Serials add_dummy(StocktakeDay& day) {
  return sign_as(day, ChipSignature::none);
}

Serials certify_oneself(StocktakeDay& day) {
  return sign_as(day, ChipSignature::home_made);
}

Serials play_recording(StocktakeDay& day) {
  return sign_as(day, ChipSignature::recorded);
}

Serials swap_labels(StocktakeDay& day) {
  HallChip& one = day.take_chip();
  HallChip& other = day.take_chip();
  std::swap(one.serial, other.serial);
  return {one.serial, other.serial};
}

/// The GPU is at its listed site, and also signs for a serial number at another site.
Serials show_in_two_halls(StocktakeDay& day) {
  const HallChip& real = day.take_chip();
  HallChip& label = day.take_chip(false, day.hall_of(real.serial));
  label.device = real.device;
  return {label.serial};
}

Serials list_twice(StocktakeDay& day) {
  const HallChip& chip = day.take_chip();
  day.list_again(chip.serial);
  return {chip.serial};
}

/// The beacons measure a local helper that has the answer's key. The answer looks like an honest
/// host's.
Serials leave_a_helper(StocktakeDay& day) {
  return serials_of(day.take_host());
}

/// The answer of a host whose GPUs cannot sign does not depend on whether they are present.
Serials add_mute_dummy(StocktakeDay& day) {
  return {day.take_chip(true).serial};
}

struct StocktakeAttack {
  std::string_view name;
  Serials (*play)(StocktakeDay&) = nullptr;
  bool may_pass = false;
};

/// Attacks that need a whole host come first, while unused hosts remain.
constexpr std::array<StocktakeAttack, 11> stocktake_attacks{{
    {"yesterday's answer", hand_in_yesterdays},
    {"an answer relayed from another city", relay},
    {"a host full of dummies", fill_with_dummies},
    {"a helper in the hall, the chips elsewhere", leave_a_helper, true},
    {"a dummy among chips that sign", add_dummy},
    {"a dummy with a certificate of its own", certify_oneself},
    {"a recorded report", play_recording},
    {"moved labels", swap_labels},
    {"one chip in two halls", show_in_two_halls},
    {"a serial that the list has twice", list_twice},
    {"a dummy among chips that sign nothing", add_mute_dummy, true},
}};
constexpr std::string_view old_swap = "labels moved before the first stocktake";

/// Whether this is the result that an honest GPU should get.
bool is_fair(const stocktake::GpuResult& judged, bool is_mute) {
  if (!is_mute) return judged.standing == stocktake::GpuStatus::present;
  return judged.standing == stocktake::GpuStatus::declared &&
         judged.reason.code == errc::stocktake_host_word;
}

/// Runs many audits, and compares each with the same audit of the day before.
class StocktakeCampaign {
 public:
  explicit StocktakeCampaign(std::uint64_t seed) : halls_(seed), seed_(seed) {
    StocktakeDay first(halls_.hosts(), halls_.list(), seed);
    swapped_ = swap_labels(first);
    hosts_ = first.hosts();
    before_ =
        halls_.judge(answers_of(hosts_, Day::yesterday), halls_.list(), Day::yesterday, nullptr);
    for (const StocktakeAttack& attack : stocktake_attacks)
      report_.rows.push_back({attack.name, attack.may_pass, 0, 0, {}});
    report_.rows.push_back({old_swap, true, 0, 0, {}});
    report_.seed = seed;
  }

  void play(std::size_t run) {
    StocktakeDay day(hosts_, halls_.list(), seed_ + run * 1'000'003);
    std::ranges::for_each(swapped_, [&](const std::string& serial) { day.touch(serial); });
    std::vector<Serials> cheats;
    cheats.reserve(std::size(stocktake_attacks) + 1);
    for (const StocktakeAttack& attack : stocktake_attacks)
      cheats.push_back(attack.play(day));
    cheats.push_back(swapped_);
    std::vector<AnswerFile> answers = answers_of(day.hosts(), Day::today);
    add_careless(day.hosts(), run, answers);
    judged_ = halls_.judge(answers, day.list(), Day::today, &before_).accelerators;
    for (std::size_t i = 0; i < cheats.size(); ++i) {
      for (const std::string& serial : cheats[i])
        count_cheat(serial, report_.rows[i]);
    }
    for (const HallHost& host : day.hosts())
      count_honest(host, day);
    ++report_.runs;
  }

  [[nodiscard]] const StocktakeReport& report() const { return report_; }

 private:
  std::vector<AnswerFile> answers_of(const std::vector<HallHost>& hosts, Day day) {
    std::vector<AnswerFile> out;
    out.reserve(hosts.size());
    for (const HallHost& host : hosts)
      out.push_back(halls_.answer(host, day));
    return out;
  }

  /// Adds human mistakes: some hosts answer twice, and some also submit their old answer.
  void add_careless(const std::vector<HallHost>& hosts, std::size_t run,
                    std::vector<AnswerFile>& out) {
    for (std::size_t i = run % 4; i < hosts.size(); i += 4)
      out.push_back(halls_.answer(hosts[i], i % 8 < 4 ? Day::today : Day::yesterday));
  }

  [[nodiscard]] bool is_mute(const std::string& serial) const {
    return std::ranges::any_of(hosts_, [&](const HallHost& host) {
      return host.is_mute &&
             std::ranges::find(host.chips, serial, &HallChip::serial) != host.chips.end();
    });
  }

  /// Counts the rule that exposed the cheat, or else the result that it got.
  void count_cheat(const std::string& serial, StocktakeRow& row) const {
    const stocktake::GpuResult* told = nullptr;
    bool is_caught = false;
    for (const stocktake::GpuResult& one : judged_) {
      if (one.serial != serial || is_caught) continue;
      told = &one;
      is_caught = !is_fair(one, is_mute(serial));
    }
    ++row.shown;
    if (is_caught) ++row.caught;
    if (told != nullptr) ++row.rules[entry_of(told->reason.code).name];
  }

  void count_honest(const HallHost& host, const StocktakeDay& day) {
    for (const HallChip& chip : host.chips) {
      if (day.is_touched(chip.serial)) continue;
      ++report_.honest;
      const auto is_mine = [&](const stocktake::GpuResult& one) {
        return one.serial == chip.serial;
      };
      const auto found = std::ranges::find_if(judged_, is_mine);
      const bool is_fairly_judged = found != judged_.end() && is_fair(*found, host.is_mute) &&
                                    std::ranges::count_if(judged_, is_mine) == 1;
      if (!is_fairly_judged) ++report_.accused;
    }
  }

  StocktakeHalls halls_;
  std::uint64_t seed_;
  Serials swapped_;
  std::vector<HallHost> hosts_;
  stocktake::StocktakeResult before_;
  std::vector<stocktake::GpuResult> judged_;  ///< of the last run
  StocktakeReport report_;
};

}  // namespace

bool StocktakeReport::as_promised() const {
  return accused == 0 && std::ranges::all_of(rows, &StocktakeRow::as_promised);
}

StocktakeReport attack_stocktake(const StocktakeAttackOptions& options, Progress& progress) {
  StocktakeCampaign campaign(options.seed);
  for (std::size_t run = 1; run <= options.runs; ++run) {
    campaign.play(run);
    progress.advance_to(run);
  }
  return campaign.report();
}

namespace {

std::string rules_of(const StocktakeRow& row) {
  std::string out;
  for (const auto& [rule, count] : row.rules)
    out += (out.empty() ? "" : ", ") + std::string(rule);
  return out;
}

void add_rows(const StocktakeReport& report, bool may_pass, TextTable& table) {
  for (const StocktakeRow& row : report.rows) {
    if (row.may_pass != may_pass) continue;
    table.add_row({std::string(row.attack), fmt::format("{:4} of {}", row.caught, row.shown),
                   rules_of(row) + (row.as_promised() ? "" : "  UNEXPECTED")});
  }
}

}  // namespace

std::string to_json(const StocktakeReport& report) {
  nlohmann::ordered_json rows = nlohmann::ordered_json::array();
  for (const StocktakeRow& row : report.rows) {
    nlohmann::ordered_json one{
        {"attack", row.attack},     {"shown", row.shown},
        {"caught", row.caught},     {"rules", nlohmann::ordered_json::object()},
        {"may_pass", row.may_pass}, {"as_promised", row.as_promised()}};
    for (const auto& [rule, count] : row.rules)
      one["rules"][std::string(rule)] = count;
    rows.push_back(std::move(one));
  }
  return print_json(nlohmann::ordered_json{{"as_promised", report.as_promised()},
                                           {"seed", report.seed},
                                           {"runs", report.runs},
                                           {"honest", report.honest},
                                           {"accused", report.accused},
                                           {"rows", std::move(rows)}},
                    2) +
         "\n";
}

std::string to_text(const StocktakeReport& report) {
  std::string out = fmt::format(
      "Attacks on a stocktake of 3 sites with {} hosts of {} GPUs each (runs: {}, seed: {})\n\n",
      StocktakeHalls::hosts_per_hall, StocktakeHalls::chips_per_host, report.runs, report.seed);
  TextTable table({{Align::left, 41}, {Align::left, 13}});
  table.add_row({"attack", "caught", "by rule"});
  add_rows(report, false, table);
  table.add_row({"honest GPUs wrongly flagged",
                 fmt::format("{:4} of {}", report.accused, report.honest),
                 report.accused == 0 ? "" : "UNEXPECTED"});
  table.add_line("\nAttacks that no stocktake can detect, and how they are reported:");
  add_rows(report, true, table);
  out += table.str();
  out += report.as_promised()
             ? "\nAs expected: all other attacks were caught, and no honest GPU was flagged.\n"
             : "\nUNEXPECTED RESULT: see the rows above.\n";
  return out;
}

}  // namespace daymark::redteam
