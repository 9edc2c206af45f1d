#include "daymark/inventory/stocktake/compare.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <thread>

#include "daymark/inventory/stocktake/compare_list_internal.h"
#include "daymark/inventory/stocktake/errors.h"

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
         std::ranges::all_of(challenge.halls, [](const Site& hall) { return hall.radius_km > 0; });
}

}  // namespace

struct InventoryComparison::State {
  internal::Questions questions;
  std::optional<evidence::NvidiaVerifier> own_verifier;
  const StocktakeResult* before = nullptr;
  std::vector<ExpectedAccelerator> expected;
  std::vector<WaitingAnswer> waiting;
  std::size_t waiting_bytes = 0;
  std::vector<internal::Testimony> heard;
  StocktakeResult out;

  void pose(const Challenge& challenge, const Digest& digest, const ExpectedList& list) {
    append_to(expected, list);
    internal::PosedChallenge& posed = questions.challenges.emplace_back(challenge, digest);
    posed.challenge.expected = {};
    out.title += (out.title.empty() || challenge.title.empty() ? "" : ", ") + challenge.title;
    out.expected += list.accelerators.size();
    out.skipped_rows += list.skipped_rows;
    out.challenges.push_back({challenge.title, digest, challenge.from, challenge.until,
                              list.accelerators.size(), challenge.beacons.size(),
                              checks_place(challenge)});
  }

  /// Verifies the buffered answers on all cores, preserving their order.
  void hear_waiting() {
    const std::size_t first = heard.size();
    heard.resize(first + waiting.size());
    std::atomic<std::size_t> next{0};
    const auto run = [&] {
      for (std::size_t i = next++; i < waiting.size(); i = next++)
        heard[first + i] = internal::hear_answer(questions, waiting[i].file, waiting[i].content);
    };
    {
      const std::size_t cores = std::max(1U, std::thread::hardware_concurrency());
      std::vector<std::jthread> others;
      for (std::size_t i = 1; i < std::min(cores, waiting.size()); ++i)
        others.emplace_back(run);
      run();
    }
    waiting.clear();
    waiting_bytes = 0;
  }
};

std::string_view name_of(GpuStatus standing) {
  constexpr std::array<std::string_view, 9> names{"present",   "unsigned",   "missing",
                                                  "twice",     "unexpected", "moved",
                                                  "elsewhere", "refused",    "vouched"};
  return names.at(static_cast<std::size_t>(standing));
}

std::size_t count_of(const StocktakeResult& judgement, GpuStatus standing) {
  return static_cast<std::size_t>(
      std::ranges::count(judgement.accelerators, standing, &GpuResult::standing));
}

bool is_complete(const StocktakeResult& judgement) {
  return count_of(judgement, GpuStatus::present) == judgement.accelerators.size() &&
         std::ranges::none_of(judgement.hosts, &HostResult::refused);
}

Result<void> check_list(const Challenge& challenge, const ExpectedList& expected) {
  return hash_serials(expected) == challenge.expected ? ok() : fail(errc::stocktake_other_list);
}

InventoryComparison::InventoryComparison(const Challenge& challenge, const Digest& digest,
                                         const ExpectedList& expected,
                                         const CompareOptions& options)
    : state_(std::make_unique<State>()) {
  State& state = *state_;
  state.questions.as_of = options.as_of;
  state.questions.reports = options.reports;
  if (options.reports == nullptr) {
    // This fails only if the crypto library lacks an algorithm. No report is accepted in that case.
    auto own = evidence::NvidiaVerifier::create();
    if (own) state.questions.reports = &state.own_verifier.emplace(*std::move(own));
  }
  for (const std::vector<Byte>& encoded : options.tpm_keys) {
    auto key = evidence::TpmKey::parse(encoded);
    if (key) state.questions.tpms.push_back({*std::move(key), encoded});
  }
  state.before = options.before;
  if (!options.tpm_authorities.empty()) {
    state.questions.tpm_authorities = evidence::EkAuthorities::create(options.tpm_authorities);
  }
  state.questions.references = options.references;
  state.questions.revocation = options.revocation;
  state.out.sample_seed = crypto::sha256(expected.salt);
  state.out.challenge = digest;
  state.out.as_of = options.as_of;
  state.out.rehearsal = options.rehearsal;
  state.out.known_tpms = state.questions.tpms.size();
  state.pose(challenge, digest, expected);
}

InventoryComparison::InventoryComparison(InventoryComparison&&) noexcept = default;
InventoryComparison& InventoryComparison::operator=(InventoryComparison&&) noexcept = default;
InventoryComparison::~InventoryComparison() = default;

Result<void> InventoryComparison::add(const Challenge& challenge, const Digest& digest,
                                      const ExpectedList& expected) {
  for (const internal::PosedChallenge& posed : state_->questions.challenges) {
    const Challenge& other = posed.challenge;
    if (challenge.from > other.until || other.from > challenge.until) {
      return fail(errc::stocktake_windows);
    }
  }
  state_->pose(challenge, digest, expected);
  return ok();
}

void InventoryComparison::take(const std::string& file, ByteView content) {
  State& state = *state_;
  state.waiting.push_back({file, {content.begin(), content.end()}});
  state.waiting_bytes += content.size();
  const bool is_enough = state.waiting.size() >= waiting_answers_max;
  if (is_enough || state.waiting_bytes >= waiting_bytes_max) state.hear_waiting();
}

StocktakeResult InventoryComparison::finish() && {
  State& state = *state_;
  state.hear_waiting();
  const internal::Comparison with{
      internal::Listed(std::move(state.expected), state.questions.challenges),
      internal::History(state.before)};
  internal::match_answers(std::move(state.heard), with, state.out);
  return std::move(state.out);
}

}  // namespace daymark::stocktake
