// daymark stocktake compute: work that only so many chips can do in time, for those that sign
// nothing.
#include <cmath>

#include "common/arguments.h"
#include "common/data_files.h"
#include "stocktake/subcommands.h"
#include "stocktake/words.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/progress.h"
#include "daymark/crypto/random.h"
#include "daymark/inventory/compute/check.h"
#include "daymark/inventory/compute/errors.h"
#include "daymark/inventory/compute/prover.h"
#include "daymark/inventory/compute/timing.h"

namespace daymark::cli {

namespace {

struct ComputeOptions {
  std::string task;
  std::string answer;
  std::string out;
  std::string model;
  std::string catalog;
  std::string length = "1m";
  std::string took;
  std::uint32_t chips = 1;
  double outside = 0;  ///< GB/s; 0 for what the module expects
  bool trial = false;
};

compute::SpeedAssumptions expectations_of(const ComputeOptions& options) {
  compute::SpeedAssumptions out;
  if (options.outside == 0) return out;
  out.host_reads = options.outside * 1e9;
  out.host_reads_a_chip = 0;
  return out;
}

/// By the catalogue's name, or by that of the driver.
Outcome<catalog::Chip> chip_named(const ComputeOptions& options, const std::string& model) {
  DAYMARK_TRY(const catalog::Catalog known, catalog::load_catalog(options.catalog));
  const catalog::Chip* chip = known.find_chip(model);
  if (chip == nullptr) chip = known.find_model(model);
  if (chip != nullptr) return *chip;
  std::string names;
  for (const catalog::Chip& one : known.chips())
    names += (names.empty() ? "" : ", ") + one.id;
  return refuse(
      errc::usage_wrong, "--model",
      fmt::format("The model {} is not in the catalogue. Choose one of: {}", model, names));
}

std::string seconds_in_words(double seconds) {
  return seconds < 10 ? fmt::format("{:.1f} s", seconds) : fmt::format("{:.0f} s", seconds);
}

/// What a challenge can tell apart, by the catalogue.
struct Promise {
  double expected = 0;      ///< seconds
  std::uint32_t shown = 0;  ///< chips, by an answer that comes then
  double one_less = 0;      ///< seconds that one chip fewer needs at least
};

Promise promise_of(const compute::Task& task, const compute::ChipSpeed& speed,
                   const compute::SpeedAssumptions& how) {
  const double expected = compute::seconds_expected(task, speed, how);
  return {expected, compute::chips_shown(task, speed, expected, how),
          compute::seconds_least(task, speed, task.chips - 1, how)};
}

std::string text_of_promise(const compute::Task& task, const Promise& promise,
                            const Phrasebook& say) {
  const std::string fewer =
      task.chips == 1 ? say("The host alone") : say("{} of them", task.chips - 1);
  const std::string out =
      say("{} x {} should need {}. {} would need at least {}.\n", task.chips, task.model,
          seconds_in_words(promise.expected), fewer, seconds_in_words(promise.one_less));
  if (promise.shown == task.chips) {
    return out + say("An answer in less than {} shows {} of {} GPUs, with {:.0f} % to spare.\n",
                     seconds_in_words(promise.one_less), task.chips, task.chips,
                     100 * (promise.one_less / promise.expected - 1));
  }
  return out + say("An answer in the expected time shows only {} of {} GPUs, because the host "
                   "could do the rest of the work itself.\n",
                   promise.shown, task.chips);
}

/// For a processor: some seconds of work.
compute::Task trial_task(std::uint32_t chips) {
  compute::Task out;
  out.model = "trial";
  out.chips = chips;
  out.side = 128;
  out.links = 16;
  out.rounds = 8;
  out.work_probes = 256;
  out.memory_probes = 64;
  return out;
}

Outcome<Exit> new_trial(const ComputeOptions& options, const Session& session) {
  compute::Task task = trial_task(options.chips);
  if (!compute::is_for_processors(task)) {
    return refuse(errc::usage_wrong, "--chips",
                  "That is too many GPUs for a trial on a CPU. Use a smaller number.");
  }
  crypto::SystemRandom().fill(task.seed);
  DAYMARK_CHECK(write_new_file(options.out, compute::print_task(task)));
  session.print({{"challenge", options.out},
                 {"digest", to_hex(compute::digest_of(task))},
                 {"trial", true},
                 {"chips", task.chips}},
                audit_phrases(session)("wrote {}: a trial that runs on a CPU and shows no "
                                       "GPUs\nnext: daymark stocktake compute answer {}\n",
                                       options.out, options.out));
  return Exit::success;
}

Outcome<Exit> new_task(const ComputeOptions& options, const Session& session) {
  if (options.chips == 0 || options.chips > compute::chips_most) {
    return refuse(errc::usage_wrong, "--chips",
                  fmt::format("The number of GPUs must be from 1 to {}.", compute::chips_most));
  }
  if (options.trial) return new_trial(options, session);
  if (options.model.empty())
    return refuse(errc::usage_wrong, "--model", "Give a model such as h20-sxm, or use --trial.");
  DAYMARK_TRY(const Millis length, duration_argument("--for", options.length));
  if (length < seconds(1) || length > minutes(20)) {
    return refuse(errc::usage_wrong, "--for",
                  "Expected a duration from 1s to 20m, not " + options.length);
  }
  DAYMARK_TRY(const catalog::Chip chip, chip_named(options, options.model));
  DAYMARK_TRY(const compute::ChipSpeed speed, compute::speed_of(chip));
  compute::Task task =
      compute::plan_task(speed, options.chips, static_cast<double>(length.value) / 1000);
  task.model = chip.id;
  crypto::SystemRandom().fill(task.seed);
  DAYMARK_CHECK(write_new_file(options.out, compute::print_task(task)));
  const Promise promise = promise_of(task, speed, expectations_of(options));
  session.print({{"challenge", options.out},
                 {"digest", to_hex(compute::digest_of(task))},
                 {"trial", false},
                 {"model", task.model},
                 {"chips", task.chips},
                 {"seconds_expected", promise.expected},
                 {"chips_shown", promise.shown},
                 {"seconds_least_of_one_less", promise.one_less}},
                audit_phrases(session)("wrote {}", options.out) + "\n" +
                    text_of_promise(task, promise, audit_phrases(session)));
  return Exit::success;
}

Outcome<compute::Task> read_task(const std::string& file) {
  constexpr std::size_t most = 4096;
  DAYMARK_TRY(const std::vector<Byte> content, read_file(file, most));
  return about(compute::parse_task(content), file);
}

Outcome<Exit> answer_task(const ComputeOptions& options, const Session& session) {
  DAYMARK_TRY(const compute::Task task, read_task(options.task));
  if (!compute::is_for_processors(task)) return refuse(errc::compute_size, options.task);
  const std::string out = options.out.empty() ? options.task + ".answer" : options.out;
  SystemClock clock;
  const TickMillis began = clock.tick();
  compute::CpuWorker processor(task);
  Progress progress("compute", std::uint64_t{task.chips} * task.links + task.rounds);
  const std::vector<Byte> answer = compute::print_answer(compute::answer_task(
      task, processor, [&progress](std::size_t done) { progress.advance_to(done); }));
  const double seconds = static_cast<double>((clock.tick() - began).value) / 1000;
  DAYMARK_CHECK(write_file(out, answer));
  session.print({{"answer", out}, {"bytes", answer.size()}, {"seconds", seconds}},
                audit_phrases(session)("wrote {}: {} bytes, computed in {} on this CPU\n", out,
                                       answer.size(), seconds_in_words(seconds)));
  return Exit::success;
}

/// Seconds until the answer was there, by the auditor's clock; none where nobody says.
Outcome<std::optional<double>> time_taken(const ComputeOptions& options) {
  if (options.took.empty()) return std::nullopt;
  DAYMARK_TRY(const Millis took, duration_argument("--took", options.took));
  if (took.value <= 0) {
    return refuse(errc::usage_wrong, "--took",
                  "The duration must be greater than zero, such as 75s.");
  }
  return static_cast<double>(took.value) / 1000;
}

/// What an answer that holds says about chips.
std::string text_of_chips(const compute::Task& task, std::optional<double> took,
                          std::uint32_t shown, const Phrasebook& say) {
  if (task.model == "trial") return say("A trial shows no GPUs.\n");
  if (!took) return say("To see how many GPUs it shows, give the response time with --took.\n");
  return say(
      "Answering within {} needs at least {} of {} {}, or equally fast hardware, in any "
      "location.\n",
      seconds_in_words(*took), shown, task.chips, task.model);
}

Outcome<Exit> check_answer(const ComputeOptions& options, const Session& session) {
  DAYMARK_TRY(const compute::Task task, read_task(options.task));
  DAYMARK_TRY(const std::optional<double> took, time_taken(options));
  DAYMARK_TRY(const std::vector<Byte> file, read_file(options.answer, compute::answer_size_max));
  const Result<compute::ComputeAnswer> answer = compute::parse_answer(file, task);
  if (!answer && answer.error().code != errc::compute_other_task)
    return std::unexpected(Failure(answer.error(), options.answer));
  crypto::SystemRandom random;
  const Result<void> checked =
      answer ? compute::check_answer(task, *answer, random) : Result<void>(fail(answer.error()));
  const Errc reason = checked ? errc::compute_holds : checked.error().code;
  std::uint32_t shown = 0;
  if (checked && took && task.model != "trial") {
    DAYMARK_TRY(const catalog::Chip chip, chip_named(options, task.model));
    DAYMARK_TRY(const compute::ChipSpeed speed, compute::speed_of(chip));
    shown = compute::chips_shown(task, speed, *took, expectations_of(options));
  }
  const nlohmann::ordered_json document{
      {"holds", checked.has_value()},
      {"reason", error_json(reason, session.language())},
      {"chips_stated", task.chips},
      {"chips_shown", shown},
      {"work_unseen", compute::share_unseen(task.work_probes)},
      {"memory_unseen", compute::share_unseen(task.memory_probes)}};
  const Phrasebook say = audit_phrases(session);
  std::string text =
      fmt::format("{}: {}\n  {}\n", options.answer, say(checked ? "valid" : "rejected"),
                  sentence(reason, session.language()));
  if (checked) text += "  " + text_of_chips(task, took, shown, say);
  session.print(document, text);
  return exit_of(checked.has_value() && (!took || task.model == "trial" || shown == task.chips));
}

void add_new_task(CLI::App& family, Session& session) {
  auto options = std::make_shared<ComputeOptions>();
  options->catalog = data_path("catalog");
  CLI::App* command =
      family.add_subcommand("new", "Create a compute challenge and print what an answer can show");
  command->add_option("--model", options->model, "GPU model from the catalogue, such as h20-sxm");
  command->add_option("--chips", options->chips, "Number of GPUs that the host claims to have")
      ->capture_default_str();
  command
      ->add_option("--for", options->length,
                   "How long the GPUs spend reading their memory, from 1s to 20m")
      ->capture_default_str();
  command->add_option(
      "--outside", options->outside,
      "Memory bandwidth of the host's CPUs, in GB/s (default: 1700, or 280 per GPU)");
  command->add_flag("--trial", options->trial,
                    "Create a small trial challenge that a CPU can answer");
  command->add_option("--catalog", options->catalog, "Directory with the catalogue's CSV files");
  command->add_option("--out", options->out, "File to write")->required();
  command->footer(
      "Example: daymark stocktake compute new --model h20-sxm --chips 8 --out site.compute");
  on_run_translated(session, *command, [options, &session] { return new_task(*options, session); });
}

void add_answer_task(CLI::App& family, Session& session) {
  auto options = std::make_shared<ComputeOptions>();
  CLI::App* command = family.add_subcommand(
      "answer", "Answer a compute challenge on this CPU (there is no GPU implementation)");
  command->add_option("challenge", options->task, "Challenge file from the auditor")->required();
  command->add_option("--out", options->out, "File to write (default: CHALLENGE.answer)");
  command->footer("Example: daymark stocktake compute answer trial.compute");
  on_run_translated(session, *command,
                    [options, &session] { return answer_task(*options, session); });
}

void add_check_answer(CLI::App& family, Session& session) {
  auto options = std::make_shared<ComputeOptions>();
  options->catalog = data_path("catalog");
  CLI::App* command = family.add_subcommand(
      "check", "Check an answer; exit 1 if it is rejected or shows fewer GPUs than claimed");
  command->add_option("challenge", options->task, "Original challenge file")->required();
  command->add_option("answer", options->answer, "Answer file from the host")->required();
  command->add_option(
      "--took", options->took,
      "Time from sending the challenge to receiving the answer, by your clock, such as 75s");
  command->add_option(
      "--outside", options->outside,
      "Memory bandwidth of the host's CPUs, in GB/s (default: 1700, or 280 per GPU)");
  command->add_option("--catalog", options->catalog, "Directory with the catalogue's CSV files");
  command->footer("Example: daymark stocktake compute check site.compute node7.answer --took 75s");
  on_run_translated(session, *command,
                    [options, &session] { return check_answer(*options, session); });
}

}  // namespace

void add_stocktake_compute(CLI::App& family, Session& session) {
  CLI::App* command =
      family.add_subcommand("compute", "Count GPUs that can't sign by timing a computation");
  command->require_subcommand(1);
  add_new_task(*command, session);
  add_answer_task(*command, session);
  add_check_answer(*command, session);
}

}  // namespace daymark::cli
