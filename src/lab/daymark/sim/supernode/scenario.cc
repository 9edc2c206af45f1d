#include "daymark/sim/supernode/scenario.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/agent/words.h"
#include "daymark/base/error_table.h"
#include "daymark/base/phrase.h"
#include "daymark/base/time.h"
#include "daymark/cluster/errors.h"
#include "daymark/governor/errors.h"
#include "daymark/sim/supernode/chip_bundle.h"
#include "daymark/sim/supernode/errors.h"
#include "daymark/sim/supernode/proof_verifier.h"
#include "daymark/tlog/checkpoint.h"

namespace daymark::supernode {
namespace phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/sim/supernode/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace phrase

namespace {

using governor::Standing;

constexpr Millis suspended_for = days(1);
/// Shorter than the validity of a location measurement, so no chip needs a new ranging session.
constexpr Millis first_job_length = minutes(10);

/// Returns text such as "pod_sum (384 + 1 > 384)".
std::string refusal_text(const Outcome<void>& answer) {
  if (answer) return "granted";
  const Failure& why = answer.error();
  const std::string name(entry_of(why.error.code).name);
  return why.detail.empty() ? name : fmt::format("{} ({})", name, why.detail);
}

class Scenario {
 public:
  Scenario(Machine& machine, const StepCallback& on_step, ScenarioResult& out, Language language)
      : machine_(machine), on_step_(on_step), out_(out), language_(language) {}

  Outcome<void> run() {
    DAYMARK_CHECK(enrolled());
    DAYMARK_CHECK(licensed());
    DAYMARK_CHECK(one_job());
    DAYMARK_CHECK(one_more_refused("one_more_refused"));
    DAYMARK_CHECK(two_jobs());
    DAYMARK_CHECK(one_more_refused("one_more_refused_again"));
    DAYMARK_CHECK(carried_away());
    DAYMARK_CHECK(suspension_announced());
    DAYMARK_CHECK(grace_over());
    DAYMARK_CHECK(suspension_binds());
    DAYMARK_CHECK(suspension_ends());
    return proven();
  }

 private:
  /// Records a step. A step that failed ends the scenario.
  Outcome<void> record_step(const char* name, bool kept, std::string text) {
    Step step{name, machine_.now(), std::move(text), kept};
    if (out_.moments.size() > shown_) step.moment = out_.moments.size() - 1;
    shown_ = out_.moments.size();
    out_.steps.push_back(std::move(step));
    on_step_(out_.steps.back());
    return kept ? Outcome<void>{} : refuse(errc::supernode_unkept, name, out_.steps.back().text);
  }

  /// Records the current status of all chips, with an attestation from each.
  Outcome<void> record_moment(const char* name) {
    DAYMARK_TRY(std::vector<ChipStatus> cells, machine_.look());
    SignedMoment moment{name, {}};
    for (const auto& chip : machine_.fleet().chips()) {
      DAYMARK_TRY(auto attestation, chip->client().attest(bytes_of(moment.name)));
      moment.attestations.push_back(std::move(attestation.bytes));
    }
    proof_.moments.push_back(std::move(moment));
    out_.moments.push_back({name, machine_.now(), std::move(cells)});
    return {};
  }

  /// The status of the nodes' chips at the last recorded moment.
  [[nodiscard]] std::span<const ChipStatus> cells() const {
    return std::span(out_.moments.back().cells).first(machine_.chips());
  }

  [[nodiscard]] std::size_t count(Standing standing) const {
    return static_cast<std::size_t>(std::ranges::count(cells(), standing, &ChipStatus::standing));
  }

  [[nodiscard]] std::size_t at_work() const {
    return static_cast<std::size_t>(
        std::ranges::count_if(cells(), [](const ChipStatus& cell) { return cell.job != 0; }));
  }

  [[nodiscard]] std::span<const ChipStatus> last_node() const { return cells().last(node_chips); }

  /// The chip that is moved abroad. It belongs to the training job.
  [[nodiscard]] std::size_t moved_chip() const { return machine_.nodes() / 3 * node_chips + 3; }

  Outcome<void> enrolled() {
    DAYMARK_TRY(const std::string head, machine_.fleet().authority().client().get("/checkpoint"));
    DAYMARK_TRY(const tlog::Checkpoint read, about(tlog::parse_checkpoint(head), "checkpoint"));
    const std::size_t chips = machine_.chips() + 1;
    return record_step("enrolled", read.head.size.value == chips,
                       phrase::enrolled.format(language_, machine_.chips(), machine_.nodes(),
                                               read.head.size.value));
  }

  Outcome<void> licensed() {
    // Chips request a licence in one round and receive it in the next. Then the notice period
    // starts.
    DAYMARK_CHECK(machine_.pass(hours(1)));
    DAYMARK_CHECK(machine_.pass(hours(1)));
    const Millis notice = machine_.fleet().charter().bounds.notice;
    DAYMARK_CHECK(machine_.pass(notice));
    DAYMARK_CHECK(record_moment("licences in force"));
    return record_step("licensed", count(Standing::licensed) == machine_.chips(),
                       phrase::licensed.format(language_, notice.value / days(1).value,
                                               count(Standing::licensed), machine_.cluster()));
  }

  Outcome<Job> start(const std::string& name, std::size_t first_node, std::size_t nodes) {
    DAYMARK_TRY(Job job, machine_.start(name, first_node, nodes));
    out_.jobs.push_back(job);
    return job;
  }

  Outcome<void> one_job() {
    DAYMARK_TRY(const Job job, start("pretraining", 0, machine_.nodes()));
    DAYMARK_CHECK(record_moment("one job on all chips"));
    const bool kept = job.signers == machine_.chips() && at_work() == machine_.chips();
    return record_step(
        "one_job", kept,
        phrase::one_job.format(language_, job.name, job.chips(), job.signers, job.sum, at_work()));
  }

  Outcome<void> one_more_refused(const char* name) {
    const Outcome<void> site = machine_.ask_register_for_one_more();
    const Outcome<void> chip = machine_.ask_chip_for_one_more();
    const bool kept = !site && site.error().error.code == errc::pod_sum && !chip &&
                      chip.error().error.code == errc::gov_cluster;
    return record_step(name, kept,
                       phrase::spare_refused.format(language_, machine_.chips() + 1,
                                                    refusal_text(site), refusal_text(chip)));
  }

  Outcome<void> two_jobs() {
    machine_.fleet().clock().step(first_job_length);
    DAYMARK_CHECK(machine_.end("pretraining"));
    const std::size_t larger = (machine_.nodes() * 2 + 1) / 3;
    DAYMARK_TRY(const Job first, start("training", 0, larger));
    DAYMARK_TRY(const Job second, start("inference", larger, machine_.nodes() - larger));
    DAYMARK_CHECK(record_moment("two jobs share the pod"));
    const bool kept = second.sum == machine_.chips() && at_work() == machine_.chips();
    return record_step(
        "two_jobs", kept,
        phrase::two_jobs.format(language_, first.name, first.chips(), second.name, second.chips(),
                                first.signers, second.signers, at_work()));
  }

  Outcome<void> carried_away() {
    machine_.carry(moved_chip(), remote_location());
    DAYMARK_CHECK(machine_.pass(days(1)));
    DAYMARK_CHECK(record_moment("a chip was carried away"));
    const ChipStatus& cell = cells()[moved_chip()];
    const bool kept = cell.standing == Standing::grace && cell.reason == errc::gov_fence_outside &&
                      count(Standing::licensed) == machine_.chips() - 1;
    return record_step(
        "carried_away", kept,
        phrase::moved_abroad.format(language_, chip_name(moved_chip(), machine_.nodes()),
                                    agent::name_of(cell.standing), entry_of(cell.reason).name,
                                    machine_.fleet().charter().bounds.grace.value / days(1).value));
  }

  Outcome<void> suspension_announced() {
    DAYMARK_CHECK(machine_.pass(hours(12)));
    announced_ = machine_.now();
    DAYMARK_CHECK(machine_.suspend(machine_.nodes() - 1, suspended_for));
    DAYMARK_CHECK(record_moment("a suspension is announced"));
    const auto works = std::ranges::count_if(
        last_node(), [](const ChipStatus& cell) { return cell.announced && cell.job != 0; });
    return record_step("suspension_announced", works == node_chips,
                       phrase::suspension_announced.format(language_, machine_.nodes(),
                                                           to_rfc3339(binding()), works));
  }

  [[nodiscard]] UnixMillis binding() const {
    return announced_ + machine_.fleet().charter().bounds.notice;
  }

  Outcome<void> grace_over() {
    DAYMARK_CHECK(machine_.pass(binding() - machine_.now() - hours(11)));
    DAYMARK_CHECK(record_moment("its grace is over"));
    const ChipStatus& cell = cells()[moved_chip()];
    const bool kept =
        cell.standing == Standing::lapsed && cell.job == 0 && at_work() == machine_.chips() - 1;
    return record_step(
        "grace_over", kept,
        phrase::grace_expired.format(language_, chip_name(moved_chip(), machine_.nodes()),
                                     entry_of(cell.reason).name, at_work()));
  }

  Outcome<void> suspension_binds() {
    DAYMARK_CHECK(machine_.pass(hours(12)));
    DAYMARK_CHECK(record_moment("the suspension binds"));
    const auto held = std::ranges::count(last_node(), Standing::suspended, &ChipStatus::standing);
    const bool kept = held == node_chips && at_work() == machine_.chips() - 1 - node_chips;
    return record_step(
        "suspension_binds", kept,
        phrase::suspension_starts.format(language_, held, machine_.nodes(), at_work()));
  }

  Outcome<void> suspension_ends() {
    DAYMARK_CHECK(machine_.pass(suspended_for));
    DAYMARK_CHECK(record_moment("the suspension is over"));
    const auto held = std::ranges::count(last_node(), Standing::licensed, &ChipStatus::standing);
    const bool kept = held == node_chips && at_work() == machine_.chips() - 1;
    return record_step(
        "suspension_ends", kept,
        phrase::suspension_ends.format(language_, held, machine_.nodes(), at_work()));
  }

  Outcome<void> proven() {
    for (const auto& chip : machine_.fleet().chips()) {
      DAYMARK_TRY(auto parts, bundle_of(machine_.fleet(), *chip));
      proof_.chips.push_back(std::move(parts));
    }
    DAYMARK_TRY(const cluster::Record pods, machine_.pods_record());
    proof_.pods = cluster::write_record(pods);
    proof_.owner = vouch_for_pods(proof_.pods, machine_.fleet().keys("owner").sign);
    std::vector<Byte> file = write_proof(proof_);
    const ProofVerdict verdict = judge_proof(file, out_.charter);
    const bool kept =
        verdict.result == bundle::BundleResult::verified && verdict.pods.most == machine_.chips();
    const std::string said = phrase::proof_verified.format(
        language_, static_cast<double>(file.size()) * 1e-6, entry_of(verdict.reason).name,
        verdict.part.empty() ? "" : " (" + verdict.part + ")", verdict.chips, verdict.pods.most);
    DAYMARK_CHECK(record_step("proven", kept, said));
    out_.proof = std::move(file);
    return {};
  }

  Machine& machine_;
  const StepCallback& on_step_;
  ScenarioResult& out_;
  Language language_;
  Proof proof_;
  std::size_t shown_ = 0;  ///< how many moments are already attached to a step
  UnixMillis announced_;
};

}  // namespace

std::string chip_name(std::size_t chip, std::size_t nodes) {
  if (chip >= nodes * node_chips) return "spare";
  return fmt::format("{}-{}", chip / node_chips + 1, chip % node_chips + 1);
}

Outcome<ScenarioResult> run_scenario(const MachinePlan& plan, const StepCallback& on_step) {
  DAYMARK_TRY(const std::unique_ptr<Machine> machine, Machine::open(plan));
  ScenarioResult out;
  out.nodes = machine->nodes();
  out.cluster = machine->cluster();
  out.charter = machine->fleet().charter().hash;
  const Outcome<void> ran = Scenario(*machine, on_step, out, plan.language).run();
  const bool has_result = ran || ran.error().error.code == errc::supernode_unkept;
  return has_result ? Outcome<ScenarioResult>(std::move(out)) : std::unexpected(ran.error());
}

}  // namespace daymark::supernode
