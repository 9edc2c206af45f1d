// daymark service host: governs and meters all of this machine's GPUs in one service.

#include "common/arguments.h"
#include "common/chip_peak.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "common/home.h"
#include "common/options.h"
#include "service/host_stocktake.h"

#include "daymark/base/log.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/crypto/random.h"
#include "daymark/net/signals.h"
#include "daymark/node/health/monitor.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/host_options.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/job_notes.h"
#include "daymark/node/service.h"
#include "daymark/node/service_setup.h"

namespace daymark::cli {

namespace {

struct HostRunOptions {
  std::string directory;
  std::string exporter;  ///< The URL of its metrics page.
  std::string poll = "60s";
  std::string period = "1s";
  std::string metrics;
  std::string job_labels = "off";
  std::string peak;
  std::string notes = node::default_notes_folder;
  bool allow_public = false;
  HostStocktakeOptions stocktake;
};

/// Saves --peak-tera-ops in the installation, where `status` and `gpu readings` read it.
Outcome<GpuPeaks> remembered_peaks(const installation::Directory& directory,
                                   const std::string& given) {
  DAYMARK_TRY(auto saved, installation::with_saved_options(directory, {}));
  if (!given.empty() && given != saved.peak) {
    saved.peak = given == "off" ? "" : given;
    DAYMARK_CHECK(installation::save_host_options(directory, saved));
  }
  return GpuPeaks::load(directory);
}

Outcome<node::ServiceOptions> service_options(const HostRunOptions& options,
                                              const installation::Directory& directory,
                                              const installation::Settings& settings) {
  DAYMARK_TRY(node::ServiceOptions out, node::service_options_for(directory, settings));
  DAYMARK_TRY(const GpuPeaks peaks, remembered_peaks(directory, options.peak));
  out.account = [peaks](const installation::GovernedChip& chip) {
    return account_options(peaks.of(chip));
  };
  if (const std::string notices = peaks.notices(settings.chips, Language::english);
      !notices.empty())
    write_log(LogLevel::warning, "host", std::string(trim(notices)));
  out.recording = data_path("telemetry/h100_nanogpt_baseline.csv");
  out.notes = options.notes;

  DAYMARK_TRY(out.poll, duration_argument("--poll", options.poll));
  DAYMARK_TRY(out.sample_period, duration_argument("--every", options.period));
  out.figures = options.metrics;
  out.labels_jobs = options.job_labels == "on";
  out.allow_public = options.allow_public;
  return out;
}

Outcome<Exit> run_host(HostRunOptions options, const Session& session) {
  const installation::Directory directory(home_folder(options.directory));
  if (!path_exists(directory.settings())) {
    return refuse(errc::installation_none, directory.root(),
                  "run `daymark up`, which creates an installation and also runs this service");
  }
  // This must come before any thread starts, or that thread could receive the signals.
  std::stop_source ending;
  const net::StopSignals signals([&] { ending.request_stop(); });
  DAYMARK_TRY(const installation::Settings settings, installation::read_settings(directory));
  const std::unique_ptr<Clock> clock = session.clock();
  crypto::SystemRandom random;
  DAYMARK_TRY(const authority::AuthorityClient authority,
              node::agent_client_for(directory, settings));
  DAYMARK_TRY(node::ServiceOptions how, service_options(options, directory, settings));
  node::set_drivers(how, options.exporter, *clock);
  health::Monitor monitor(directory, *clock);
  how.clock_file = session.clock_file();
  how.on_outage = [&] { monitor.forget_responses(); };
  how.extra_metrics = [&] { return monitor.metrics(); };
  DAYMARK_TRY(node::Service service,
              node::Service::open(std::move(how),
                                  {clock.get(), &random, &authority, authority.credential_hash()}));
  options.stocktake.installation = directory.root();
  options.stocktake.log = directory.log("stocktake");
  const std::jthread stocktakes = answer_stocktakes(options.stocktake, session);
  service.run(ending.get_token());
  return Exit::success;
}

}  // namespace

void define_service_host(CLI::App& command, Session& session) {
  auto options = std::make_shared<HostRunOptions>();
  add_installation_option(command, options->directory);
  command.add_option("--from-exporter", options->exporter,
                     "Read telemetry from the DCGM exporter at this URL (http://HOST:PORT/metrics) "
                     "instead of the driver");
  add_with_default(command, "--every", options->period, "Interval between telemetry samples");
  add_with_default(command, "--poll", options->poll,
                   "Longest interval between checks of the GPUs and of the authority while nothing "
                   "changes. Orders and licences arrive at once");
  command.add_option("--metrics", options->metrics,
                     "Serve Prometheus metrics at HOST:PORT under /metrics (default: off)");
  add_with_default(command, "--job-labels", options->job_labels,
                   "Whether the GPU metrics name each job, account, pod and namespace")
      ->check(CLI::IsMember({"on", "off"}));
  add_peak_option(command, options->peak);
  command.add_flag("--allow-public", options->allow_public,
                   "Allow other machines to read the metrics");
  add_with_default(command, "--jobs", options->notes,
                   "Directory in which the scheduler's prolog records running jobs")
      ->envname("DAYMARK_JOBS");
  command
      .add_option("--challenge-dir", options->stocktake.folder,
                  "Directory to watch for the challenges of inventory audits. Each is answered "
                  "once, in the same directory")
      ->envname("DAYMARK_STOCKTAKE");
  command
      .add_option("--site", options->stocktake.hall,
                  "Name of the site where this machine is installed, for inventory audits")
      ->envname("DAYMARK_HALL");
  command.footer("Example: daymark service host --metrics 127.0.0.1:9400");
  session.on_run(command, [options, &session] { return run_host(*options, session); });
}

}  // namespace daymark::cli
