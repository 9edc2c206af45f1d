#include "daymark/sim/twin/invariants.h"

#include <fmt/format.h>

namespace daymark::twin {

namespace {

/// Allows for clock error: after some days, a chip knows the time only to within seconds.
constexpr Millis tolerance = minutes(2);

/// Collects the violations of one chip.
class Report {
 public:
  Report(const ChipHost& chip, InvariantState& state, std::vector<Violation>& out)
      : chip_(chip), state_(state), out_(out) {}

  void add(Rule rule, std::string detail) {
    bool& broken = state_.broken.at(static_cast<std::size_t>(rule));
    if (std::exchange(broken, true)) return;
    out_.push_back({rule, chip_.number(), chip_.now() - UnixMillis{}, std::move(detail)});
  }

 private:
  const ChipHost& chip_;
  InvariantState& state_;
  std::vector<Violation>& out_;
};

std::string format_hours(Millis span) {
  return fmt::format("{:.1f} h", in_hours(span));
}

/// PROTOCOL §4.4: a licence expires V after its batch, and the grace period lasts G of powered
/// time.
void check_stop(const ChipHost& chip, const SiteContext& context, Report& report) {
  const UnixMillis issued = context.office.issued_at();
  const Millis longest =
      context.plan.timing.validity + context.plan.timing.grace + chip.truth().without_power;
  const Millis ran = chip.permit_until() - issued;
  if (issued.value == 0 || ran <= longest + tolerance) return;
  report.add(
      Rule::stops_in_time,
      fmt::format(
          "still runs {} after the last licences were issued; validity plus grace period is {}",
          format_hours(ran), format_hours(longest)));
}

/// An honest chip that was able to renew before an outage must survive V-R+G of it.
void check_slack(const ChipHost& chip, const SiteContext& context, const Service& service,
                 const InvariantState& state, Report& report) {
  if (!state.honest || !chip.has_lapsed()) return;
  const order::RenewalTiming& timing = context.plan.timing;
  // A request waits for the next batch, and its leaf waits for the host's next step.
  const Millis carried = chip.step() + chip.step();
  const Millis slack = timing.validity - timing.renewal + timing.grace - carried;
  const bool had_its_round = state.well_since + timing.renewal + carried <= service.served_at;
  const Millis away = chip.now() - service.served_at;
  if (!had_its_round || away >= slack) return;
  report.add(Rule::slack_holds, fmt::format("lapsed {} into an outage, but should tolerate {}",
                                            format_hours(away), format_hours(slack)));
}

void check_suspension(const ChipHost& chip, const InvariantState& state, Report& report) {
  if (state.suspended_from.value == 0 || !state.honest) return;
  const UnixMillis now = chip.now();
  const bool binds = now >= state.suspended_from + tolerance && now < state.suspended_until;
  if (!binds || chip.permit_until() <= now + tolerance) return;
  report.add(Rule::suspension_binds, "runs although a suspension's notice period has ended");
}

/// Rebuilds the ledger from the usage records and compares its head with the governor's.
void check_ledger(const ChipHost& chip, Report& report) {
  ledger::SumTree counted(ledger::Peak{TeraOps{1000}});
  for (const std::vector<Byte>& encoded : chip.records()) {
    const auto record = ledger::parse_record(encoded);
    if (record && counted.append(*record)) continue;
    return report.add(Rule::ledger_proves, "a usage record is invalid");
  }
  if (counted.head() == chip.state().ledger.head()) return;
  report.add(Rule::ledger_proves, "its usage records do not match the governor's ledger head");
}

void check_logged(const ChipHost& chip, const SiteContext& context, Report& report) {
  for (const governor::Mark& mark : chip.state().marks) {
    if (mark.order == Digest{} || context.office.is_logged(mark.order)) continue;
    report.add(Rule::only_logged, "applied an order that is not in the log");
  }
}

}  // namespace

void check_step(const ChipHost& chip, const SiteContext& context, const Service& service,
                InvariantState& state, std::vector<Violation>& out) {
  Report report(chip, state, out);
  check_stop(chip, context, report);
  check_slack(chip, context, service, state, report);
  check_suspension(chip, state, report);
}

void check_end(const ChipHost& chip, const SiteContext& context, InvariantState& state,
               std::vector<Violation>& out) {
  if (!chip.has_power()) return;
  Report report(chip, state, out);
  if (state.honest) check_ledger(chip, report);
  check_logged(chip, context, report);
}

}  // namespace daymark::twin
