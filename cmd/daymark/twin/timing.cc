// daymark twin load|recovery|stop|grace: licences, and when a fleet stops.
#include "common/arguments.h"
#include "twin/subcommands.h"
#include "twin/timing_fleet.h"

#include "daymark/model/impact/grace.h"
#include "daymark/model/impact/load.h"
#include "daymark/model/impact/outage.h"
#include "daymark/model/impact/recovery.h"

namespace daymark::cli {

namespace {

struct LoadTexts {
  impact::LoadOptions asked;
  FleetQuestion common;
  std::string renewal = "6h";
  std::string issue_every = "1h";
};

Outcome<Exit> tell_load(const LoadTexts& options, const Session& session) {
  impact::LoadOptions asked = options.asked;
  DAYMARK_TRY(asked.renewal, duration_argument("--renewal", options.renewal));
  DAYMARK_TRY(asked.issue_every, duration_argument("--issue-every", options.issue_every));
  return tell_of_fleet(impact::load_answer, asked, options.common, session);
}

void add_load(CLI::App& family, Session& session) {
  auto options = std::make_shared<LoadTexts>();
  impact::LoadOptions& asked = options->asked;
  CLI::App* command = family.add_subcommand(
      "load", "Estimate the load that a fleet puts on the authority, the log and the beacons");
  add_fleet_options(*command, options->common.fleet);
  command->add_option("--renewal", options->renewal, "Time between licence renewals of a GPU")
      ->capture_default_str();
  command->add_option("--issue-every", options->issue_every, "Time between licence batches")
      ->capture_default_str();
  command->add_option("--signers", asked.signers, "Signatures required per batch")
      ->capture_default_str();
  command
      ->add_option("--capacity", asked.capacity_per_s,
                   "Renewals per second that the authority can serve")
      ->capture_default_str();
  command->add_option("--landmarks", asked.landmarks, "Beacons that a GPU contacts per renewal")
      ->capture_default_str();
  command->add_option("--probes", asked.probes, "Packets sent to each beacon")
      ->capture_default_str();
  add_drawing_options(*command, options->common.drawing);
  command->footer("Example: daymark twin load --chips 1500000 --renewal 24h");
  session.on_run(*command, [options, &session] { return tell_load(*options, session); });
}

struct RecoveryTexts {
  impact::RecoveryOptions asked;
  FleetQuestion common;
  TimingTexts timing;
  std::string outage = "12h";
};

Outcome<Exit> tell_recovery(const RecoveryTexts& options, const Session& session) {
  impact::RecoveryOptions asked = options.asked;
  DAYMARK_TRY(asked.timing, timing_of(options.timing));
  DAYMARK_TRY(asked.outage, duration_argument("--outage", options.outage));
  return tell_of_fleet(impact::recovery_answer, asked, options.common, session);
}

void add_recovery(CLI::App& family, Session& session) {
  auto options = std::make_shared<RecoveryTexts>();
  CLI::App* command = family.add_subcommand(
      "recovery", "Estimate how long the authority needs to recover from an outage");
  add_fleet_options(*command, options->common.fleet);
  command->add_option("--outage", options->outage, "Length of the outage")->capture_default_str();
  command
      ->add_option("--capacity", options->asked.capacity_per_s,
                   "Renewals per second that the authority can serve")
      ->capture_default_str();
  add_timing_options(*command, options->timing);
  add_drawing_options(*command, options->common.drawing);
  command->footer(
      "Example: daymark twin recovery --chips 1500000 --renewal 24h --outage 12h --capacity 100");
  session.on_run(*command, [options, &session] { return tell_recovery(*options, session); });
}

struct StopTexts {
  impact::StopOptions asked;
  FleetQuestion common;
  TimingTexts timing;
};

Outcome<Exit> tell_stop(const StopTexts& options, const Session& session) {
  impact::StopOptions asked = options.asked;
  DAYMARK_TRY(asked.timing, timing_of(options.timing));
  return tell_of_fleet(impact::stop_answer, asked, options.common, session);
}

void add_stop(CLI::App& family, Session& session) {
  auto options = std::make_shared<StopTexts>();
  CLI::App* command = family.add_subcommand(
      "stop", "Estimate when a fleet stops after licences are no longer issued");
  add_fleet_options(*command, options->common.fleet);
  add_timing_options(*command, options->timing);
  command
      ->add_option("--powered", options->asked.powered,
                   "Fraction of the time that GPUs are powered on")
      ->capture_default_str();
  add_drawing_options(*command, options->common.drawing);
  command->footer(
      "Example: daymark twin stop --renewal 6h --validity 24h --grace 48h --svg stop.svg");
  session.on_run(*command, [options, &session] { return tell_stop(*options, session); });
}

struct GraceTexts {
  impact::GraceOptions asked;
  impact::Quorum quorum;
  TimingTexts timing;
  DrawingOptions drawing;
  std::string outage = "1h";
  std::string away = "8h";
  bool by_signers = false;
};

Outcome<Exit> tell_grace(GraceTexts options, const Session& session) {
  impact::GraceOptions& asked = options.asked;
  asked.seed = options.drawing.seed;
  DAYMARK_TRY(asked.timing, timing_of(options.timing));
  DAYMARK_TRY(asked.outages.mean, duration_argument("--outage", options.outage));
  DAYMARK_TRY(options.quorum.away, duration_argument("--away", options.away));
  if (options.by_signers) asked.quorum = options.quorum;
  return print_answer(impact::grace_answer(asked), options.drawing.svg, session);
}

void add_signer_options(CLI::App& command, GraceTexts& options) {
  CLI::Option* const signers = command.add_option(
      "--signers", options.quorum.signers,
      "Derive the outages from this many signers, each unavailable independently");
  signers->each([&options](const std::string&) { options.by_signers = true; });
  command.add_option("--needed", options.quorum.needed, "Signatures required per batch")
      ->capture_default_str()
      ->needs(signers);
  command
      .add_option("--signer-availability", options.quorum.availability,
                  "Fraction of the time that each signer is available")
      ->capture_default_str()
      ->needs(signers);
  command.add_option("--away", options.away, "Average length of a signer's absence")
      ->capture_default_str()
      ->needs(signers);
}

void add_grace(CLI::App& family, Session& session) {
  auto options = std::make_shared<GraceTexts>();
  impact::GraceOptions& asked = options->asked;
  CLI::App* command = family.add_subcommand(
      "grace", "Estimate the grace period that keeps compliant GPUs running through outages");
  add_timing_options(*command, options->timing);
  command
      ->add_option("--availability", asked.outages.availability,
                   "Fraction of the time that licences can be issued")
      ->capture_default_str();
  command->add_option("--outage", options->outage, "Mean length of an outage")
      ->capture_default_str();
  command->add_option("--risk", asked.risk, "Acceptable probability per year that a licence lapses")
      ->capture_default_str();
  command->add_option("--loss", asked.loss, "Fraction of a GPU's renewal attempts that fail")
      ->capture_default_str();
  add_signer_options(*command, *options);
  add_drawing_options(*command, options->drawing);
  command->footer(
      "Examples: daymark twin grace --availability 0.99 --outage 8h\n"
      "          daymark twin grace --signers 5 --needed 3 --signer-availability 0.99");
  session.on_run(*command, [options, &session] { return tell_grace(*options, session); });
}

}  // namespace

void add_twin_timing(CLI::App& family, Session& session) {
  add_load(family, session);
  add_recovery(family, session);
  add_stop(family, session);
  add_grace(family, session);
}

}  // namespace daymark::cli
