#include "daymark/sim/supernode/scenario.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/agent/words.h"
#include "daymark/base/error_table.h"
#include "daymark/base/time.h"
#include "daymark/cluster/errors.h"
#include "daymark/governor/errors.h"
#include "daymark/report/story.h"
#include "daymark/sim/supernode/chip_bundle.h"
#include "daymark/sim/supernode/errors.h"
#include "daymark/sim/supernode/proof_verifier.h"
#include "daymark/tlog/checkpoint.h"

namespace daymark::supernode {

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

class Rehearsal {
 public:
  Rehearsal(Machine& machine, const StepCallback& tell, ScenarioResult& out, Language language)
      : machine_(machine), tell_(tell), out_(out), language_(language) {}

  Outcome<void> play() {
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
  /// Formats the pattern for the chosen language.
  template <class... Values>
  [[nodiscard]] std::string words(const report::Translated& patterns,
                                  const Values&... values) const {
    return fmt::format(fmt::runtime(patterns.at(static_cast<std::size_t>(language_))), values...);
  }

  /// Records a step. A step that failed ends the scenario.
  Outcome<void> note(const char* name, bool kept, std::string text) {
    Step step{name, machine_.now(), std::move(text), kept};
    if (out_.moments.size() > shown_) step.moment = out_.moments.size() - 1;
    shown_ = out_.moments.size();
    out_.steps.push_back(std::move(step));
    tell_(out_.steps.back());
    return kept ? Outcome<void>{} : refuse(errc::supernode_unkept, name, out_.steps.back().text);
  }

  /// Records the current status of all chips, with an attestation from each.
  Outcome<void> look(const char* name) {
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
  [[nodiscard]] std::size_t stray() const { return machine_.nodes() / 3 * node_chips + 3; }

  Outcome<void> enrolled() {
    DAYMARK_TRY(const std::string head, machine_.fleet().authority().client().get("/checkpoint"));
    DAYMARK_TRY(const tlog::Checkpoint read, about(tlog::parse_checkpoint(head), "checkpoint"));
    const std::size_t chips = machine_.chips() + 1;
    return note("enrolled", read.head.size.value == chips,
                words({"Enrolled {} GPUs in {} nodes, plus one spare. The log has {} entries.",
                       "已登记 {} 张加速卡（{} 个节点）和一张备用卡。"
                       "日志有 {} 个条目。",
                       "已登記 {} 張加速卡（{} 個節點）和一張備用卡。"
                       "日誌有 {} 個條目。"},
                      machine_.chips(), machine_.nodes(), read.head.size.value));
  }

  Outcome<void> licensed() {
    // Chips request a licence in one round and receive it in the next. Then the notice period
    // starts.
    DAYMARK_CHECK(machine_.pass(hours(1)));
    DAYMARK_CHECK(machine_.pass(hours(1)));
    const Millis notice = machine_.fleet().charter().bounds.notice;
    DAYMARK_CHECK(machine_.pass(notice));
    DAYMARK_CHECK(look("licences in force"));
    return note(
        "licensed", count(Standing::licensed) == machine_.chips(),
        words(
            {"After a notice period of {} days, {} GPUs are licensed, with a cluster limit of {}.",
             "{} 天公示期结束后，{} 张加速卡获得许可，"
             "集群上限为 {} 张。",
             "{} 天公示期結束後，{} 張加速卡取得許可，"
             "叢集上限為 {} 張。"},
            notice.value / days(1).value, count(Standing::licensed), machine_.cluster()));
  }

  Outcome<Job> start(const std::string& name, std::size_t first_node, std::size_t nodes) {
    DAYMARK_TRY(Job job, machine_.start(name, first_node, nodes));
    out_.jobs.push_back(job);
    return job;
  }

  Outcome<void> one_job() {
    DAYMARK_TRY(const Job job, start("pretraining", 0, machine_.nodes()));
    DAYMARK_CHECK(look("one job on all chips"));
    const bool kept = job.signers == machine_.chips() && at_work() == machine_.chips();
    return note(
        "one_job", kept,
        words({"The {} job is allocated {} GPUs: {} signed for a total of {}, and {} are running.",
               "作业 {} 分配到 {} 张加速卡："
               "{} 张签名确认总数为 {}，{} 张正在运行。",
               "作業 {} 分配到 {} 張加速卡："
               "{} 張簽署確認總數為 {}，{} 張正在執行。"},
              job.name, job.chips(), job.signers, job.sum, at_work()));
  }

  Outcome<void> one_more_refused(const char* name) {
    const Outcome<void> site = machine_.ask_register_for_one_more();
    const Outcome<void> chip = machine_.ask_chip_for_one_more();
    const bool kept = !site && site.error().error.code == errc::pod_sum && !chip &&
                      chip.error().error.code == errc::gov_cluster;
    return note(name, kept,
                words({"The spare (GPU {}) tries to join. The quota service responds with {}, and "
                       "its own governor with {}.",
                       "备用卡（第 {} 张）请求加入。"
                       "集群配额服务返回 {}，其治理器返回 {}。",
                       "備用卡（第 {} 張）請求加入。"
                       "叢集配額服務回應 {}，其治理器回應 {}。"},
                      machine_.chips() + 1, refusal_text(site), refusal_text(chip)));
  }

  Outcome<void> two_jobs() {
    machine_.fleet().clock().step(first_job_length);
    DAYMARK_CHECK(machine_.end("pretraining"));
    const std::size_t larger = (machine_.nodes() * 2 + 1) / 3;
    DAYMARK_TRY(const Job first, start("training", 0, larger));
    DAYMARK_TRY(const Job second, start("inference", larger, machine_.nodes() - larger));
    DAYMARK_CHECK(look("two jobs share the pod"));
    const bool kept = second.sum == machine_.chips() && at_work() == machine_.chips();
    return note("two_jobs", kept,
                words({"Pretraining ends. The {} job gets {} GPUs and the {} job gets {}: {} + {} "
                       "signed, and {} are running.",
                       "预训练结束。作业 {} 分到 {} 张，"
                       "作业 {} 分到 {} 张："
                       "{} + {} 张已签名，{} 张正在运行。",
                       "預訓練結束。作業 {} 分到 {} 張，"
                       "作業 {} 分到 {} 張："
                       "{} + {} 張已簽署，{} 張正在執行。"},
                      first.name, first.chips(), second.name, second.chips(), first.signers,
                      second.signers, at_work()));
  }

  Outcome<void> carried_away() {
    machine_.carry(stray(), abroad());
    DAYMARK_CHECK(machine_.pass(days(1)));
    DAYMARK_CHECK(look("a chip was carried away"));
    const ChipStatus& cell = cells()[stray()];
    const bool kept = cell.standing == Standing::grace && cell.reason == errc::gov_fence_outside &&
                      count(Standing::licensed) == machine_.chips() - 1;
    return note("carried_away", kept,
                words({"GPU {} is moved to Tokyo. Its state is now {} ({}), for at most {} days.",
                       "加速卡 {} 被运到东京，"
                       "状态变为 {}（{}），最多持续 {} 天。",
                       "加速卡 {} 被運到東京，"
                       "狀態變為 {}（{}），最多持續 {} 天。"},
                      chip_name(stray(), machine_.nodes()), agent::name_of(cell.standing),
                      entry_of(cell.reason).name,
                      machine_.fleet().charter().bounds.grace.value / days(1).value));
  }

  Outcome<void> suspension_announced() {
    DAYMARK_CHECK(machine_.pass(hours(12)));
    announced_ = machine_.now();
    DAYMARK_CHECK(machine_.suspend(machine_.nodes() - 1, suspended_for));
    DAYMARK_CHECK(look("a suspension is announced"));
    const auto works = std::ranges::count_if(
        last_node(), [](const ChipStatus& cell) { return cell.announced && cell.job != 0; });
    return note("suspension_announced", works == node_chips,
                words({"The owner and a regulator suspend node {} with effect from {}. Its {} GPUs "
                       "keep running until then.",
                       "所有者和一个监管方暂停节点 {}，自 {} 起生效。"
                       "在此之前，其 {} 张加速卡继续运行。",
                       "所有者和一個監管方暫停節點 {}，自 {} 起生效。"
                       "在此之前，其 {} 張加速卡繼續執行。"},
                      machine_.nodes(), to_rfc3339(binding()), works));
  }

  [[nodiscard]] UnixMillis binding() const {
    return announced_ + machine_.fleet().charter().bounds.notice;
  }

  Outcome<void> grace_over() {
    DAYMARK_CHECK(machine_.pass(binding() - machine_.now() - hours(11)));
    DAYMARK_CHECK(look("its grace is over"));
    const ChipStatus& cell = cells()[stray()];
    const bool kept =
        cell.standing == Standing::lapsed && cell.job == 0 && at_work() == machine_.chips() - 1;
    return note(
        "grace_over", kept,
        words({"The grace period of GPU {} has expired ({}). The other {} GPUs keep running.",
               "加速卡 {} 的宽限期已结束（{}）。"
               "其余 {} 张继续运行。",
               "加速卡 {} 的寬限期已結束（{}）。"
               "其餘 {} 張繼續執行。"},
              chip_name(stray(), machine_.nodes()), entry_of(cell.reason).name, at_work()));
  }

  Outcome<void> suspension_binds() {
    DAYMARK_CHECK(machine_.pass(hours(12)));
    DAYMARK_CHECK(look("the suspension binds"));
    const auto held = std::ranges::count(last_node(), Standing::suspended, &ChipStatus::standing);
    const bool kept = held == node_chips && at_work() == machine_.chips() - 1 - node_chips;
    return note("suspension_binds", kept,
                words({"The notice period ends, and {} GPUs in node {} are suspended. {} other "
                       "GPUs keep running.",
                       "公示期结束，{} 张加速卡（节点 {}）被暂停。"
                       "另有 {} 张继续运行。",
                       "公示期結束，{} 張加速卡（節點 {}）被暫停。"
                       "另有 {} 張繼續執行。"},
                      held, machine_.nodes(), at_work()));
  }

  Outcome<void> suspension_ends() {
    DAYMARK_CHECK(machine_.pass(suspended_for));
    DAYMARK_CHECK(look("the suspension is over"));
    const auto held = std::ranges::count(last_node(), Standing::licensed, &ChipStatus::standing);
    const bool kept = held == node_chips && at_work() == machine_.chips() - 1;
    return note("suspension_ends", kept,
                words({"The suspension expires, and {} GPUs in node {} are licensed again. {} GPUs "
                       "are running in total.",
                       "暂停到期，{} 张加速卡（节点 {}）恢复许可。"
                       "共有 {} 张正在运行。",
                       "暫停到期，{} 張加速卡（節點 {}）恢復許可。"
                       "共有 {} 張正在執行。"},
                      held, machine_.nodes(), at_work()));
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
    const std::string said = words(
        {"The proof file ({:.1f} MB) was checked, with the result {}{}. It covers {} GPUs, of "
         "which at most {} ran at the same time.",
         "已核实证明文件（{:.1f} MB），结果为 {}{}。"
         "文件涵盖 {} 张加速卡，同时运行的最多 {} 张。",
         "已核實證明檔案（{:.1f} MB），結果為 {}{}。"
         "檔案涵蓋 {} 張加速卡，同時執行的最多 {} 張。"},
        static_cast<double>(file.size()) * 1e-6, entry_of(verdict.reason).name,
        verdict.part.empty() ? "" : " (" + verdict.part + ")", verdict.chips, verdict.pods.most);
    DAYMARK_CHECK(note("proven", kept, said));
    out_.proof = std::move(file);
    return {};
  }

  Machine& machine_;
  const StepCallback& tell_;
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

Outcome<ScenarioResult> rehearse(const MachinePlan& plan, const StepCallback& tell) {
  DAYMARK_TRY(const std::unique_ptr<Machine> machine, Machine::open(plan));
  ScenarioResult out;
  out.nodes = machine->nodes();
  out.cluster = machine->cluster();
  out.charter = machine->fleet().charter().hash;
  const Outcome<void> played = Rehearsal(*machine, tell, out, plan.language).play();
  const bool is_told = played || played.error().error.code == errc::supernode_unkept;
  return is_told ? Outcome<ScenarioResult>(std::move(out)) : std::unexpected(played.error());
}

}  // namespace daymark::supernode
