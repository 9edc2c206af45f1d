#include "daymark/redteam/threats/cluster_attacks.h"

#include <random>

#include "daymark/cluster/allocation_table.h"
#include "daymark/gate/cluster/job_ranks.h"
#include "daymark/gate/job_request.h"
#include "daymark/redteam/threats/tally.h"

namespace daymark::threats {

namespace {

/// A job with more chips than the cluster limit allows.
struct LargeJob {
  std::uint32_t licensed = 0;
  std::uint32_t chips = 0;
  std::uint32_t piece = 0;  ///< chips in each piece, which is within the limit
};

LargeJob draw_job(std::mt19937_64& random) {
  LargeJob out;
  out.licensed = static_cast<std::uint32_t>(8 + random() % 505);
  out.chips =
      static_cast<std::uint32_t>(out.licensed + 1 + random() % (std::uint64_t{3} * out.licensed));
  out.piece = static_cast<std::uint32_t>(1 + random() % out.licensed);
  return out;
}

Outcome<void> ask_whole(const LargeJob& job) {
  governor::Status chip;
  chip.standing = governor::Standing::licensed;
  chip.current.id = 1;
  chip.current.cluster_max = job.licensed;
  return about(gate::judge(chip, {.chips = job.chips}), "gate");
}

/// Each host forms its own communicator.
Outcome<void> split_ranks(const LargeJob& job) {
  cluster::JobRanks ranks;
  for (std::uint32_t begun = 0; begun < job.chips; begun += job.piece) {
    const std::uint32_t here = std::min(job.piece, job.chips - begun);
    ranks.set(std::to_string(begun), {here, here}, {});
  }
  return about(cluster::check_sum(ranks.total(), {job.licensed}), "gate");
}

/// Each piece is a separate job.
Outcome<void> split_job(const LargeJob& job) {
  cluster::AllocationTable book;
  for (std::uint32_t begun = 0; begun < job.chips; begun += job.piece) {
    JobId piece;
    for (std::size_t i = 0; i < sizeof begun; ++i)
      piece.bytes.at(i) = static_cast<Byte>((begun + 1) >> (8 * i));
    const std::uint32_t chips = std::min(job.piece, job.chips - begun);
    DAYMARK_CHECK(about(cluster::check_sum(book.sum_with(piece, chips), {job.licensed}), "gate"));
    book.set(piece, chips);
  }
  return {};
}

Tally cluster_tally(std::string attack) {
  AttackResult out;
  out.threat = "gates";
  out.attack = std::move(attack);
  out.ground = "gates";
  out.passes = "the whole job is allowed to start";
  out.seen_by = "scheduler, container engine, NCCL";
  return Tally(std::move(out));
}

}  // namespace

std::vector<AttackResult> attack_clusters(std::uint64_t seed, std::uint64_t tries) {
  std::mt19937_64 random(seed);
  Tally whole = cluster_tally("a job is larger than its licence's cluster");
  Tally ranks = cluster_tally("the same as many small communicators");
  Tally jobs = cluster_tally("the same as many small jobs");
  for (std::uint64_t i = 0; i < tries; ++i) {
    const LargeJob job = draw_job(random);
    whole.count(ask_whole(job));
    ranks.count(split_ranks(job));
    jobs.count(split_job(job));
  }
  return {whole.finish(), ranks.finish(), jobs.finish()};
}

}  // namespace daymark::threats
