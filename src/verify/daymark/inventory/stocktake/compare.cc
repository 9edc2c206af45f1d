#include "daymark/inventory/stocktake/compare.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <map>
#include <set>
#include <thread>

#include "daymark/inventory/stocktake/claims.h"
#include "daymark/inventory/stocktake/cloud_answers.h"
#include "daymark/inventory/stocktake/compare/compare_list_internal.h"
#include "daymark/inventory/stocktake/compute_result.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/machines.h"
#include "daymark/inventory/stocktake/signed_measurements.h"

namespace daymark::stocktake {

namespace {

// Answers are buffered until there are enough for all cores, up to a few megabytes.
constexpr std::size_t waiting_answers_max = 256;
constexpr std::size_t waiting_bytes_max = 16UL << 20;

struct WaitingAnswer {
  std::string file;
  std::vector<Byte> content;
};

/// Combines the lists of several challenges.
void append_to(std::vector<ExpectedAccelerator>& out, const ExpectedList& expected) {
  out.insert(out.end(), expected.accelerators.begin(), expected.accelerators.end());
}

bool checks_place(const Challenge& challenge) {
  return !challenge.beacons.empty() && !challenge.halls.empty() &&
         std::ranges::all_of(challenge.halls, [](const Site& site) { return site.radius_km > 0; });
}

/// Runs `work` on up to `most` threads. The console's WebAssembly module has only one.
void run_on_cores(const auto& work, [[maybe_unused]] std::size_t most) {
#ifndef __wasi__
  const std::size_t cores = std::max(1U, std::thread::hardware_concurrency());
  std::vector<std::jthread> others;
  for (std::size_t i = 1; i < std::min(cores, most); ++i)
    others.emplace_back(work);
#endif
  work();
}

/// A cloud states no serials, so its GPUs get those that their keys had in the previous result.
/// Those that another answer already shows are removed.
void identify_cloud_gpus(std::vector<internal::CheckedAnswer>& answers,
                         const internal::ComparisonInput& with) {
  std::set<Digest> keys;
  std::set<std::string> serials;
  for (const internal::CheckedAnswer& answer : answers) {
    for (const internal::Claim& claim : answer.claims) {
      if (answer.is_from_cloud || !claim.holds) continue;
      keys.insert(claim.device);
      serials.insert(claim.serial);
    }
  }
  for (internal::CheckedAnswer& answer : answers) {
    if (!answer.is_from_cloud) continue;
    for (internal::Claim& claim : answer.claims) {
      const std::string* const earlier = with.history.earlier_serial_of(claim);
      if (earlier != nullptr && !earlier->empty() && with.listed.rows_of(claim.serial).empty())
        claim.serial = *earlier;
    }
    std::erase_if(answer.claims, [&](const internal::Claim& claim) {
      return !keys.insert(claim.device).second || serials.contains(claim.serial);
    });
  }
}

}  // namespace

struct InventoryComparison::State {
  internal::CheckContext context;
  std::optional<evidence::NvidiaVerifier> own_verifier;
  const StocktakeResult* before = nullptr;
  const ReaderChoices* reader = nullptr;
  std::vector<ExpectedAccelerator> expected;
  std::vector<WaitingAnswer> waiting;
  std::size_t waiting_bytes = 0;
  std::vector<internal::CheckedAnswer> checked_answers;
  MeasurementPool measurements;
  std::map<std::string, ComputeResult> compute_by_host;
  std::map<Digest, std::string> host_of_task;
  std::optional<CloudAnswers> cloud;
  StocktakeResult out;

  void add_challenge(const Challenge& challenge, const Digest& digest, const ExpectedList& list) {
    append_to(expected, list);
    internal::IssuedChallenge& issued =
        context.challenges.emplace_back(challenge, digest, list.salt);
    issued.challenge.expected = {};
    issued.machines = list.machines;
    issued.is_trusted = reader != nullptr && std::ranges::count(reader->challenges, digest) > 0;
    out.title += (out.title.empty() || challenge.title.empty() ? "" : ", ") + challenge.title;
    out.expected += list.accelerators.size();
    out.skipped_rows += list.skipped_rows;
    if (!list.mapping.empty()) out.mappings.push_back(list.mapping);
    out.challenges.push_back({challenge.title, digest, challenge.from, challenge.until,
                              list.accelerators.size(), challenge.beacons.size(),
                              checks_place(challenge), challenge.beacons,
                              challenge.number == scheduled_nonce(list.salt)});
  }

  /// Verifies the buffered answers on all cores, preserving their order.
  void check_waiting() {
    const std::size_t first = checked_answers.size();
    checked_answers.resize(first + waiting.size());
    std::atomic<std::size_t> next{0};
    const auto run = [&] {
      for (std::size_t i = next++; i < waiting.size(); i = next++) {
        checked_answers[first + i] =
            internal::check_answer(context, waiting[i].file, waiting[i].content);
      }
    };
    run_on_cores(run, waiting.size());
    waiting.clear();
    waiting_bytes = 0;
    for (internal::CheckedAnswer& answer : std::span(checked_answers).subspan(first)) {
      for (internal::Claim& claim : answer.claims) {
        if (claim.measurements) claim.measurements = measurements.share(claim.measurements);
      }
    }
  }

  void check_cloud_files(const CloudAnswers::Files& files) {
    CloudAnswer answer;
    const Challenge* challenge = &context.challenges.front().challenge;
    for (const internal::IssuedChallenge& issued : context.challenges) {
      challenge = &issued.challenge;
      answer = cloud->verify(files, issued.challenge, issued.digest, context.as_of);
      if (answer.nonce) break;
    }
    if (answer.verdict.verdict != evidence::Verdict::undecided)
      checked_answers.push_back(internal::check_cloud_answer(context, *challenge, answer));
    out.cloud_answers.push_back(std::make_shared<const CloudAnswer>(std::move(answer)));
  }

  Result<void> take_compute_result(ByteView file) {
    DAYMARK_TRY(const ComputeResult result, parse_compute_result(file));
    const auto issued =
        std::ranges::find(context.challenges, result.challenge, &internal::IssuedChallenge::digest);
    if (issued == context.challenges.end()) return fail(errc::stocktake_other_challenge);
    if (!equal(file, print_compute_result(result, issued->list_salt)))
      return fail(errc::stocktake_compute_tag);
    if (host_of_task.try_emplace(result.task, result.host).first->second != result.host)
      return fail(errc::stocktake_compute_twice);
    ComputeResult& best = compute_by_host.try_emplace(result.host, result).first->second;
    if (result.chips_shown > best.chips_shown) best = result;
    return ok();
  }
};

std::string_view name_of(GpuStatus status) {
  constexpr std::array<std::string_view, 9> names{"present",   "unsigned",   "missing",
                                                  "twice",     "unexpected", "moved",
                                                  "elsewhere", "refused",    "vouched"};
  return names.at(static_cast<std::size_t>(status));
}

std::size_t count_of(const StocktakeResult& result, GpuStatus status) {
  return static_cast<std::size_t>(
      std::ranges::count(result.accelerators, status, &GpuResult::standing));
}

bool is_complete(const StocktakeResult& result) {
  return count_of(result, GpuStatus::present) == result.accelerators.size() &&
         std::ranges::none_of(result.hosts, &HostResult::refused) &&
         std::ranges::all_of(result.cloud_answers, &CloudAnswer::is_genuine);
}

Result<void> check_list(const Challenge& challenge, const ExpectedList& expected) {
  const bool has_its_machines =
      challenge.image
          ? expected.machines && crypto::sha256(print_expected(expected)) == challenge.image->list
          : !expected.machines;
  if (!has_its_machines) return fail(errc::stocktake_other_list);
  return hash_serials(expected) == challenge.expected ? ok() : fail(errc::stocktake_other_list);
}

InventoryComparison::InventoryComparison(const Challenge& challenge, const Digest& digest,
                                         const ExpectedList& expected,
                                         const CompareOptions& options)
    : state_(std::make_unique<State>()) {
  State& state = *state_;
  state.context.as_of = options.as_of;
  state.context.reports = options.reports;
  if (options.reports == nullptr) {
    // This fails only if the crypto library lacks an algorithm. No report is accepted in that case.
    auto own = evidence::NvidiaVerifier::create();
    if (own) state.context.reports = &state.own_verifier.emplace(*std::move(own));
  }
  for (const std::vector<Byte>& encoded : options.tpm_keys) {
    auto key = evidence::TpmKey::parse(encoded);
    if (key) state.context.tpms.push_back({*std::move(key), encoded});
  }
  state.cloud.emplace(options);
  state.before = options.before;
  state.reader = options.reader;
  if (options.reader != nullptr) state.context.now = options.reader->query.now;
  if (!options.tpm_authorities.empty()) {
    state.context.tpm_authorities = evidence::EkAuthorities::create(options.tpm_authorities);
  }
  state.context.references = options.references;
  state.context.revocation = options.revocation;
  state.context.ascend_roots = options.ascend_roots;
  state.out.sample_seed = crypto::sha256(expected.salt);
  state.out.challenge = digest;
  state.out.as_of = options.as_of;
  state.out.rehearsal = options.rehearsal;
  state.out.known_tpms = state.context.tpms.size();
  state.add_challenge(challenge, digest, expected);
}

InventoryComparison::InventoryComparison(InventoryComparison&&) noexcept = default;
InventoryComparison& InventoryComparison::operator=(InventoryComparison&&) noexcept = default;
InventoryComparison::~InventoryComparison() = default;

Result<void> InventoryComparison::add(const Challenge& challenge, const Digest& digest,
                                      const ExpectedList& expected) {
  for (const internal::IssuedChallenge& issued : state_->context.challenges) {
    const Challenge& other = issued.challenge;
    if (challenge.from > other.until || other.from > challenge.until) {
      return fail(errc::stocktake_windows);
    }
  }
  state_->add_challenge(challenge, digest, expected);
  return ok();
}

void InventoryComparison::take(const std::string& file, ByteView content) {
  State& state = *state_;
  if (is_compute_result_file(content)) {
    const Result<void> taken = state.take_compute_result(content);
    if (taken) return;
    HostResult& rejected = state.checked_answers.emplace_back().host;
    rejected.file = file;
    rejected.refused = true;
    rejected.reason = taken.error();
    return;
  }
  // A file that is named as an answer must not pass as collateral.
  const bool is_hosts = is_answer_file(content) ||
                        (file.ends_with(".answer") && cloud_file_of(content) != CloudFile::quote);
  if (!is_hosts && state.cloud->add(file, content)) return;
  state.waiting.push_back({file, {content.begin(), content.end()}});
  state.waiting_bytes += content.size();
  const bool is_enough = state.waiting.size() >= waiting_answers_max;
  if (is_enough || state.waiting_bytes >= waiting_bytes_max) state.check_waiting();
}

StocktakeResult InventoryComparison::finish() && {
  State& state = *state_;
  state.check_waiting();
  const internal::ComparisonInput with{
      internal::ListIndex(std::move(state.expected), state.context.challenges),
      internal::PreviousResult(state.before)};
  for (const CloudAnswers::Files& files : state.cloud->answers())
    state.check_cloud_files(files);
  if (!state.out.cloud_answers.empty()) identify_cloud_gpus(state.checked_answers, with);
  std::optional<ImageAudit> image = internal::choose_machine_answers(
      state.context.challenges, state.before, state.checked_answers);
  internal::compare_with_list(std::move(state.checked_answers), with, state.out);
  if (state.reader != nullptr) apply_reader_choices(*state.reader, state.out);
  state.out.is_order_unclear = state.before != nullptr && !state.before->challenges.empty() &&
                               start_of(*state.before) >= start_of(state.out);
  if (image) {
    internal::mark_absent_gpus(*image, state.out);
    internal::conclude_machines(state.out, *image);
    state.out.image = std::make_shared<const ImageAudit>(*std::move(image));
  }
  for (const auto& [host, result] : state.compute_by_host)
    state.out.compute.push_back(std::make_shared<const ComputeResult>(result));
  return std::move(state.out);
}

}  // namespace daymark::stocktake
