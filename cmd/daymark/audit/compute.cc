// daymark audit compute: counts GPUs that cannot sign, by timing a computation that fewer GPUs
// could not finish as quickly.
#include <cmath>

#include "audit/translate.h"
#include "common/arguments.h"
#include "common/commands.h"
#include "common/data_files.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/progress.h"
#include "daymark/catalog/device_models.h"
#include "daymark/crypto/random.h"
#include "daymark/inventory/compute/check.h"
#include "daymark/inventory/compute/errors.h"
#include "daymark/inventory/compute/planning.h"
#include "daymark/inventory/compute/prover.h"
#include "daymark/inventory/stocktake/compute_result.h"
#include "daymark/inventory/stocktake/input_files.h"
#include "daymark/inventory/stocktake/new_stocktake.h"
#include "daymark/opencl/prover.h"

namespace daymark::cli {

namespace {

struct ComputeOptions {
  std::string task;
  std::string answer;
  std::string out;
  std::string model;
  std::string catalog = data_path("catalog");
  std::string length = "10m";
  std::string took;
  std::string deadline;
  std::string stocktake;
  std::string host;
  std::vector<std::uint32_t> devices;
  std::optional<std::uint32_t> free_mebibytes;
  std::uint32_t chips = 1;
  double outside = 0;  ///< The memory bandwidth of the CPUs in GB/s, or 0 for the default.
  bool trial = false;
  bool measure_only = false;
};

Outcome<catalog::Chip> load_model(const ComputeOptions& options, const std::string& model) {
  DAYMARK_TRY(const catalog::Catalog known, catalog::load_catalog(options.catalog));
  // A directory that --catalog names may have no devices.csv.
  const auto devices = catalog::DeviceModels::load(options.catalog);
  const catalog::DeviceModel* const variant = devices ? devices->find_variant(model) : nullptr;
  if (variant != nullptr && known.find_model(model) != nullptr) {
    return refuse(errc::usage_wrong, "--gpu-model",
                  fmt::format("The {} differs in speed or memory from the catalogue's {}, so the "
                              "challenge would not fit it. Add it to a copy of chips.csv, and give "
                              "its ID and --catalog.",
                              variant->model, known.find_model(model)->id));
  }
  return compute::find_model(known, model);
}

std::string format_seconds(double seconds) {
  return seconds < 10 ? fmt::format("{:.1f} s", seconds) : fmt::format("{:.0f} s", seconds);
}

/// Rounds down, so that an answer within the printed time is never late.
std::string format_deadline(double seconds) {
  return format_seconds(seconds < 10 ? std::floor(seconds * 10) / 10 : std::floor(seconds));
}

std::string describe_prediction(const compute::Task& task, const compute::Prediction& prediction,
                                const Phrasebook& say) {
  const std::string fewer = task.chips == 1 ? say(stocktake_phrase::host_alone)
                                            : say(stocktake_phrase::count_of_them, task.chips - 1);
  std::string out =
      say(stocktake_phrase::expected_durations, task.chips, task.model,
          format_seconds(prediction.seconds), fewer, format_deadline(prediction.seconds_one_fewer));
  if (prediction.chips_shown < task.chips)
    out += say(stocktake_phrase::answer_in_expected_time, prediction.chips_shown, task.chips);
  if (prediction.chips_shown > 0) {
    out += say(stocktake_phrase::deadline_shows, format_deadline(prediction.deadline_seconds),
               prediction.chips_shown, task.chips,
               100 * (prediction.deadline_seconds / prediction.seconds - 1));
  } else {
    out += say(stocktake_phrase::challenge_too_weak);
  }
  if (task.model.starts_with("ascend")) out += say(stocktake_phrase::ascend_cannot_answer);
  return out + say(stocktake_phrase::timings_unmeasured);
}

Outcome<double> free_bytes_of(const ComputeOptions& options, const compute::ChipSpeed& speed) {
  constexpr double mebibyte = 1U << 20U;
  constexpr std::uint32_t least = 2048;
  if (!options.free_mebibytes) return compute::free_share_assumed * speed.bytes;
  const double out = *options.free_mebibytes * mebibyte;
  if (*options.free_mebibytes < least || out > speed.bytes) {
    return refuse(errc::usage_wrong, "--free-memory",
                  fmt::format("Give the free memory of one GPU in MiB, from {} to {}.", least,
                              std::floor(speed.bytes / mebibyte)));
  }
  return out;
}

Outcome<Exit> new_trial(const ComputeOptions& options, const Session& session) {
  compute::Task task = compute::trial_task(options.chips);
  if (!compute::is_for_processors(task)) {
    return refuse(errc::usage_wrong, "--gpus",
                  "That is too many GPUs for a trial on a CPU. Use a smaller number.");
  }
  crypto::SystemRandom().fill(task.seed);
  DAYMARK_CHECK(write_new_file(options.out, compute::print_task(task)));
  session.print({{"challenge", options.out},
                 {"digest", to_hex(compute::digest_of(task))},
                 {"trial", true},
                 {"chips", task.chips}},
                audit_phrases(session)(stocktake_phrase::wrote_trial, options.out, options.out));
  return Exit::success;
}

Outcome<Exit> new_task(const ComputeOptions& options, const Session& session) {
  if (options.chips == 0 || options.chips > compute::chips_most) {
    return refuse(errc::usage_wrong, "--gpus",
                  fmt::format("The number of GPUs must be from 1 to {}.", compute::chips_most));
  }
  if (options.trial) return new_trial(options, session);
  if (options.model.empty()) {
    return refuse(errc::usage_wrong, "--gpu-model",
                  "Give a model such as h20-sxm, or use --trial.");
  }
  DAYMARK_TRY(const Millis length, duration_argument("--for", options.length));
  if (length < seconds(1) || length > minutes(20)) {
    return refuse(errc::usage_wrong, "--for",
                  "Expected a duration from 1s to 20m, not " + options.length);
  }
  DAYMARK_TRY(const catalog::Chip chip, load_model(options, options.model));
  DAYMARK_TRY(const compute::ChipSpeed speed, compute::speed_of(chip));
  DAYMARK_TRY(const double free_bytes, free_bytes_of(options, speed));
  compute::Task task = compute::plan_task(speed, options.chips,
                                          static_cast<double>(length.value) / 1000, free_bytes);
  task.model = chip.id;
  crypto::SystemRandom().fill(task.seed);
  DAYMARK_CHECK(write_new_file(options.out, compute::print_task(task)));
  const compute::Prediction prediction =
      compute::predict(task, speed, compute::assume_host_bandwidth(options.outside));
  session.print({{"challenge", options.out},
                 {"digest", to_hex(compute::digest_of(task))},
                 {"trial", false},
                 {"model", task.model},
                 {"chips", task.chips},
                 {"seconds_expected", prediction.seconds},
                 {"deadline_seconds", prediction.deadline_seconds},
                 {"timings_measured", false},
                 {"device_bytes", compute::device_bytes_needed(task)},
                 {"chips_shown", prediction.chips_shown},
                 {"seconds_least_of_one_less", prediction.seconds_one_fewer}},
                audit_phrases(session)(stocktake_phrase::wrote, options.out) + "\n" +
                    describe_prediction(task, prediction, audit_phrases(session)));
  return Exit::success;
}

Outcome<compute::Task> read_task(const std::string& file) {
  constexpr std::size_t most = 4096;
  DAYMARK_TRY(const std::vector<Byte> content, read_file(file, most));
  return about(compute::parse_task(content), file);
}

/// Returns the duration in seconds, or nullopt if the option was not given.
Outcome<std::optional<double>> optional_seconds(const char* option, const std::string& text) {
  if (text.empty()) return std::nullopt;
  DAYMARK_TRY(const Millis duration, duration_argument(option, text));
  if (duration.value <= 0) {
    return refuse(errc::usage_wrong, option,
                  "The duration must be greater than zero, such as 75s.");
  }
  return static_cast<double>(duration.value) / 1000;
}

/// Without --deadline, a trial has no deadline, and neither has a model that the catalogue lacks.
Outcome<std::optional<double>> deadline_of(const ComputeOptions& options,
                                           const compute::Task& task) {
  if (!options.deadline.empty()) return optional_seconds("--deadline", options.deadline);
  const Outcome<catalog::Chip> chip = load_model(options, task.model);
  if (!chip) return std::nullopt;
  DAYMARK_TRY(const compute::ChipSpeed speed, compute::speed_of(*chip));
  return compute::predict(task, speed, {}).deadline_seconds;
}

/// One run of `compute answer`. Its times include the preparation, as the auditor's time does.
class ComputeAnswerCommand {
 public:
  ComputeAnswerCommand(const ComputeOptions& options, const Session& session,
                       const compute::Task& task)
      : options_(options), session_(session), task_(task) {}

  Outcome<Exit> run_on_cpu() {
    compute::CpuWorker worker(task_);
    const compute::ComputeAnswer answer = compute::answer_task(task_, worker, progress_bar());
    return write(answer, stocktake_phrase::wrote_compute_answer);
  }

  Outcome<Exit> run_on_devices() {
    DAYMARK_TRY(const std::optional<double> deadline, deadline_of(options_, task_));
    DAYMARK_TRY(const auto found, opencl::find_devices());
    DAYMARK_TRY(const auto devices, opencl::choose_devices(task_, found, options_.devices));
    DAYMARK_TRY(opencl::DeviceProver prover, opencl::DeviceProver::create(task_, devices));
    DAYMARK_TRY(const double remaining, prover.measure(clock_));
    const double expected = elapsed() + remaining;
    const bool is_in_time = !deadline || expected < *deadline;
    std::string text;
    for (const opencl::Device& device : devices) {
      document_["devices"].push_back(device.name);
      text += say_(stocktake_phrase::opencl_device, device.name);
    }
    document_["seconds_expected"] = expected;
    text += say_(stocktake_phrase::measured_speed, format_seconds(expected));
    if (deadline) {
      document_["deadline_seconds"] = *deadline;
      document_["can_meet_deadline"] = is_in_time;
      text += say_(is_in_time ? stocktake_phrase::deadline_can_be_met
                              : stocktake_phrase::deadline_cannot_be_met,
                   format_deadline(*deadline));
    } else {
      text += say_(stocktake_phrase::deadline_unknown);
    }
    if (options_.measure_only) {
      session_.print(document_, text + "\n");
      return exit_of(is_in_time);
    }
    session_.log(text);
    DAYMARK_TRY(const compute::ComputeAnswer answer, prover.answer(progress_bar()));
    return write(answer, stocktake_phrase::wrote_opencl_answer);
  }

 private:
  double elapsed() { return static_cast<double>((clock_.tick() - began_).value) / 1000; }

  [[nodiscard]] compute::ProverProgress progress_bar() const {
    const std::uint64_t steps = std::uint64_t{task_.chips} * task_.links + task_.rounds;
    return [bar = std::make_shared<Progress>("compute", steps)](std::size_t done) {
      bar->advance_to(done);
    };
  }

  Outcome<Exit> write(const compute::ComputeAnswer& answer, const Phrase& message) {
    const std::string out = options_.out.empty() ? options_.task + ".answer" : options_.out;
    const std::vector<Byte> file = compute::print_answer(answer);
    const double seconds = elapsed();
    DAYMARK_CHECK(write_file(out, file));
    document_.update({{"answer", out}, {"bytes", file.size()}, {"seconds", seconds}});
    session_.print(document_, say_(message, out, file.size(), format_seconds(seconds)));
    return Exit::success;
  }

  const ComputeOptions& options_;
  const Session& session_;
  const compute::Task& task_;
  Phrasebook say_ = audit_phrases(session_);
  SystemClock clock_;
  TickMillis began_ = clock_.tick();
  nlohmann::ordered_json document_;
};

Outcome<Exit> answer_task(const ComputeOptions& options, const Session& session) {
  DAYMARK_TRY(const compute::Task task, read_task(options.task));
  ComputeAnswerCommand command(options, session, task);
  const bool asks_for_devices =
      !options.devices.empty() || !options.deadline.empty() || options.measure_only;
  if (asks_for_devices || !compute::is_for_processors(task)) return command.run_on_devices();
  return command.run_on_cpu();
}

/// Describes how many GPUs a valid answer shows.
std::string describe_gpus_shown(const compute::Task& task, std::optional<double> took,
                                std::uint32_t shown, const Phrasebook& say) {
  if (compute::is_trial(task)) return say(stocktake_phrase::trial_shows_no_gpus);
  if (!took) return say(stocktake_phrase::took_hint);
  std::string out;
  if (shown > 0) {
    out = say(stocktake_phrase::response_time_shows, format_seconds(*took), shown, task.chips,
              task.model) +
          "  ";
  }
  if (shown < task.chips)
    out += say(stocktake_phrase::late_not_shown, task.chips - shown, task.chips) + "  ";
  return out + say(stocktake_phrase::timings_unmeasured);
}

/// Writes the result of a valid answer for `audit compare`.
Outcome<void> write_compute_result(const ComputeOptions& options, const compute::Task& task,
                                   std::uint32_t shown, double took, UnixMillis now) {
  DAYMARK_TRY(const auto file, read_file(options.stocktake, stocktake::record_size_max));
  DAYMARK_TRY(const auto challenge, about(stocktake::parse_challenge(file), options.stocktake));
  const std::string list_path = stocktake::list_path_for(options.stocktake);
  DAYMARK_TRY(const auto list_file, read_file(list_path, stocktake::record_size_max));
  DAYMARK_TRY(const auto list, about(stocktake::parse_expected(list_file), list_path));
  DAYMARK_CHECK(about(stocktake::check_list(challenge, list), list_path));
  if (now < challenge.from || now > challenge.until) {
    return refuse(errc::usage_wrong, options.stocktake,
                  "A result can be added only during the stocktake's window.");
  }
  const stocktake::ComputeResult result{
      .challenge = stocktake::digest_of_challenge(file),
      .host = options.host,
      .model = task.model,
      .task = compute::digest_of(task),
      .chips_claimed = task.chips,
      .chips_shown = shown,
      .elapsed_ms = static_cast<std::uint64_t>(std::llround(took * 1000)),
      .time = now};
  return write_new_file(options.out, stocktake::print_compute_result(result, list.salt));
}

Outcome<Exit> check_answer(const ComputeOptions& options, const Session& session) {
  DAYMARK_TRY(const compute::Task task, read_task(options.task));
  DAYMARK_TRY(const std::optional<double> took, optional_seconds("--took", options.took));
  DAYMARK_TRY(const std::vector<Byte> file, read_file(options.answer, compute::answer_size_max));
  const Result<compute::ComputeAnswer> answer = compute::parse_answer(file, task);
  if (!answer && answer.error().code != errc::compute_other_task)
    return std::unexpected(Failure(answer.error(), options.answer));
  crypto::SystemRandom random;
  const Result<void> checked =
      answer ? compute::check_answer(task, *answer, random) : Result<void>(fail(answer.error()));
  const Errc reason = checked ? errc::compute_holds : checked.error().code;
  std::uint32_t shown = 0;
  if (checked && took && !compute::is_trial(task)) {
    DAYMARK_TRY(const catalog::Chip chip, load_model(options, task.model));
    DAYMARK_TRY(const compute::ChipSpeed speed, compute::speed_of(chip));
    shown =
        compute::chips_shown(task, speed, *took, compute::assume_host_bandwidth(options.outside));
  }
  nlohmann::ordered_json document{{"holds", checked.has_value()},
                                  {"reason", error_json(reason, session.language())},
                                  {"chips_stated", task.chips},
                                  {"chips_shown", shown},
                                  {"timings_measured", false},
                                  {"work_unseen", compute::share_unseen(task.work_probes)},
                                  {"memory_unseen", compute::share_unseen(task.memory_probes)}};
  const Phrasebook say = audit_phrases(session);
  std::string text =
      fmt::format("{}: {}\n  {}\n", options.answer,
                  say(checked ? stocktake_phrase::valid : stocktake_phrase::rejected),
                  sentence(reason, session.language()));
  if (checked) text += "  " + describe_gpus_shown(task, took, shown, say);
  if (checked && took && !options.stocktake.empty()) {
    DAYMARK_CHECK(write_compute_result(options, task, shown, *took, session.clock()->now()));
    document["result"] = options.out;
    text += say(stocktake_phrase::wrote, options.out) + "\n";
  }
  session.print(document, text);
  return exit_of(checked.has_value() && (!took || compute::is_trial(task) || shown == task.chips));
}

void add_outside_option(CLI::App& command, ComputeOptions& options) {
  command
      .add_option("--outside", options.outside,
                  "Memory bandwidth of the host's CPUs, in GB/s (default: 1700, or 280 per GPU)")
      ->check(CLI::NonNegativeNumber);
}

}  // namespace

void define_audit_compute_new(CLI::App& command, Session& session) {
  auto options = std::make_shared<ComputeOptions>();
  command.add_option("--gpu-model", options->model,
                     "GPU model from the catalogue, such as h20-sxm");
  add_with_default(command, "--gpus", options->chips,
                   "Number of GPUs that the host claims to have");
  add_with_default(command, "--for", options->length,
                   "How long the GPUs spend reading and hashing their memory, from 1s to 20m");
  add_outside_option(command, *options);
  command.add_option("--free-memory", options->free_mebibytes,
                     "Free memory of each GPU, in MiB (default: 93% of the model's memory)");
  command.add_flag("--trial", options->trial,
                   "Create a small trial challenge that a CPU can answer");
  add_catalog_option(command, options->catalog);
  add_required(command, "--out", options->out, "File to write");
  command.footer(
      "Example: daymark audit compute new --gpu-model h20-sxm --gpus 8 --out site.compute");
  on_run_translated(session, command, [options, &session] { return new_task(*options, session); });
}

void define_audit_compute_answer(CLI::App& command, Session& session) {
  auto options = std::make_shared<ComputeOptions>();
  add_required(command, "challenge", options->task, "Challenge file from the auditor");
  command.add_option("--out", options->out, "File to write (default: CHALLENGE.answer)");
  add_repeatable(command, "--opencl-devices", options->devices,
                 "OpenCL device numbers, one for each GPU, such as 0,1 (default: the first GPUs)")
      ->delimiter(',');
  command.add_option("--deadline", options->deadline,
                     "Time that the auditor allows, such as 700s (default: from the catalogue)");
  command.add_flag("--measure", options->measure_only,
                   "Only measure the devices; exit 1 if they cannot meet the deadline");
  command.footer("Example: daymark audit compute answer trial.compute");
  on_run_translated(session, command,
                    [options, &session] { return answer_task(*options, session); });
}

void define_audit_compute_check(CLI::App& command, Session& session) {
  auto options = std::make_shared<ComputeOptions>();
  add_required(command, "challenge", options->task, "Original challenge file");
  add_required(command, "answer", options->answer, "Answer file from the host");
  CLI::Option* took = command.add_option(
      "--took", options->took,
      "Time from sending the challenge to receiving the answer, by your clock, such as 75s");
  add_outside_option(command, *options);
  add_catalog_option(command, options->catalog);
  CLI::Option* stocktake = command.add_option(
      "--stocktake", options->stocktake,
      "Challenge of the audit to write a result for; its .list file must be beside it");
  CLI::Option* host = command.add_option("--host", options->host, "Host's name in the audit");
  CLI::Option* out = command.add_option("--out", options->out, "Result file to write");
  stocktake->needs(took, host, out);
  host->needs(stocktake);
  out->needs(stocktake);
  command.footer("Example: daymark audit compute check site.compute node7.answer --took 75s");
  on_run_translated(session, command,
                    [options, &session] { return check_answer(*options, session); });
}

}  // namespace daymark::cli
