#include "daymark/gate/levels.h"

#include <algorithm>
#include <array>

namespace daymark::gate {

namespace {

constexpr std::array<GateLevel, 9> levels{{
    {GateKind::program, "program",
     "A program starts and keeps running only while the GPU permits it.",
     "starting the program directly", "unaccounted usage in the GPU's ledger"},
    {GateKind::devices, "devices", "The kernel lets only jobs with a permit open a GPU.",
     "root leaving the slice, a cgroup that is not guarded, or a file descriptor that was already "
     "open",
     "processes without a permit in `gate holders`"},
    {GateKind::slurm, "slurm", "Slurm does not queue or start a job that the GPUs would refuse.",
     "starting a program outside Slurm", "usage without a job in the usage records"},
    {GateKind::container, "container",
     "A container that uses a GPU does not start if the GPUs would refuse it.",
     "a container engine that has hooks disabled or runs rootless",
     "usage without a permit in the usage records"},
    {GateKind::kubernetes, "kubernetes",
     "The cluster does not admit workloads that exceed the licence.",
     "a process outside Kubernetes, or a privileged pod that requests no GPU",
     "usage without a pod in the usage records"},
    {GateKind::pod, "pod", "The total number of GPUs in all jobs stays within the licence.",
     "a job that does not contact the cluster quota service",
     "busy GPUs that are not listed in any log entry"},
    {GateKind::nccl, "nccl", "An NCCL communicator that exceeds the licence cannot be created.",
     "unsetting the environment variables, or using another library",
     "ranks that are not listed in any log entry"},
    {GateKind::model, "model", "An inference server starts only with a signed, approved model.",
     "starting the server directly", "a server running without a permit"},
    {GateKind::data, "data",
     "Sealed data can be decrypted only where the governor meets the data owner's policy.",
     "root on that host, who can keep data once it is decrypted",
     "the owner's release log, which names the GPU"},
}};

}  // namespace

std::span<const GateLevel> gate_levels() {
  return levels;
}

const GateLevel& level_of(GateKind kind) {
  return *std::ranges::find(levels, kind, &GateLevel::kind);
}

std::string level_note(GateKind kind) {
  const GateLevel& level = level_of(kind);
  std::string out = "(L1, gate ";
  out.append(level.name).append("; can be bypassed by ").append(level.round);
  out.append("; detectable through ").append(level.seen).append(")");
  return out;
}

}  // namespace daymark::gate
