#include "daymark/sim/twin/invariants.h"

#include <fmt/format.h>

#include "daymark/ledger/path.h"

namespace daymark::twin {

namespace {

/// Allows for clock error: after some days, a chip knows the time only to within seconds.
constexpr Millis tolerance = minutes(2);

/// Collects the violations of one chip.
class Report {
 public:
  Report(const ChipHost& chip, InvariantState& watched, std::vector<Violation>& out)
      : chip_(chip), watched_(watched), out_(out) {}

  void add(Rule rule, std::string detail) {
    bool& broken = watched_.broken.at(static_cast<std::size_t>(rule));
    if (std::exchange(broken, true)) return;
    out_.push_back({rule, chip_.number(), chip_.now() - UnixMillis{}, std::move(detail)});
  }

 private:
  const ChipHost& chip_;
  InvariantState& watched_;
  std::vector<Violation>& out_;
};

std::string words(Millis span) {
  return fmt::format("{:.1f} h", in_hours(span));
}

/// PROTOCOL §4.4: a licence expires V after its batch, and the grace period lasts G of powered
/// time.
void judge_stop(const ChipHost& chip, const SiteContext& ground, Report& report) {
  const UnixMillis issued = ground.office.issued_at();
  const Millis longest =
      ground.plan.timing.validity + ground.plan.timing.grace + chip.truth().without_power;
  const Millis ran = chip.permit_until() - issued;
  if (issued.value == 0 || ran <= longest + tolerance) return;
  report.add(
      Rule::stops_in_time,
      fmt::format(
          "still runs {} after the last licences were issued; validity plus grace period is {}",
          words(ran), words(longest)));
}

/// An honest chip that was able to renew before an outage must survive V-R+G of it.
void judge_slack(const ChipHost& chip, const SiteContext& ground, const Service& service,
                 const InvariantState& watched, Report& report) {
  if (!watched.honest || !chip.has_lapsed()) return;
  const order::RenewalTiming& timing = ground.plan.timing;
  // A request waits for the next batch, and its leaf waits for the host's next step.
  const Millis carried = chip.step() + chip.step();
  const Millis slack = timing.validity - timing.renewal + timing.grace - carried;
  const bool had_its_round = watched.well_since + timing.renewal + carried <= service.served_at;
  const Millis away = chip.now() - service.served_at;
  if (!had_its_round || away >= slack) return;
  report.add(Rule::slack_holds, fmt::format("lapsed {} into an outage, but should tolerate {}",
                                            words(away), words(slack)));
}

void judge_suspension(const ChipHost& chip, const InvariantState& watched, Report& report) {
  if (watched.suspended_from.value == 0 || !watched.honest) return;
  const UnixMillis now = chip.now();
  const bool binds = now >= watched.suspended_from + tolerance && now < watched.suspended_until;
  if (!binds || chip.permit_until() <= now + tolerance) return;
  report.add(Rule::suspension_binds, "runs although a suspension's notice period has ended");
}

/// Rebuilds the ledger from the usage records and compares its head with the governor's.
void judge_ledger(const ChipHost& chip, Report& report) {
  ledger::SumTree counted(ledger::Peak{TeraOps{1000}});
  for (const std::vector<Byte>& encoded : chip.records()) {
    const auto record = ledger::parse_record(encoded);
    if (record && counted.append(*record)) continue;
    return report.add(Rule::ledger_proves, "a usage record is invalid");
  }
  if (counted.head() == chip.state().ledger.head()) return;
  report.add(Rule::ledger_proves, "its usage records do not match the governor's ledger head");
}

void judge_logged(const ChipHost& chip, const SiteContext& ground, Report& report) {
  for (const governor::Mark& mark : chip.state().marks) {
    if (mark.order == Digest{} || ground.office.is_logged(mark.order)) continue;
    report.add(Rule::only_logged, "applied an order that is not in the log");
  }
}

}  // namespace

void judge_step(const ChipHost& chip, const SiteContext& ground, const Service& service,
                InvariantState& watched, std::vector<Violation>& out) {
  Report report(chip, watched, out);
  judge_stop(chip, ground, report);
  judge_slack(chip, ground, service, watched, report);
  judge_suspension(chip, watched, report);
}

void judge_end(const ChipHost& chip, const SiteContext& ground, InvariantState& watched,
               std::vector<Violation>& out) {
  if (!chip.has_power()) return;
  Report report(chip, watched, out);
  if (watched.honest) judge_ledger(chip, report);
  judge_logged(chip, ground, report);
}

}  // namespace daymark::twin
