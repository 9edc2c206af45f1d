#include "daymark/gate/permits/job_programs.h"

#include <algorithm>

#include <fcntl.h>

#include "daymark/base/file.h"
#include "daymark/gate/permits/job_control.h"
#include "daymark/os/cgroup.h"
#include "daymark/os/proc_fs.h"

namespace daymark::permits {

namespace {

constexpr std::size_t list_max = 65'536;

}  // namespace

void ProgramProofs::put_into(governor::PermitRequest& request) const {
  request.program_name = name;
  request.program = digest;
  const std::size_t count = std::min(places.size(), request.proofs.size());
  for (; request.proof_count < count; ++request.proof_count) {
    const gate::ApprovedPrograms::Place& place = places[request.proof_count];
    request.proofs[request.proof_count] = {place.index, place.size, place.path};
  }
}

Outcome<JobPrograms::Lists> JobPrograms::read(const std::vector<std::string>& files) {
  Lists out;
  out.reserve(files.size());
  for (const std::string& file : files) {
    DAYMARK_TRY(std::vector<Byte> encoded, read_file(file, list_max));
    DAYMARK_TRY(gate::ApprovedPrograms list,
                about(gate::ApprovedPrograms::parse(std::move(encoded)), file));
    out.push_back(std::move(list));
  }
  return out;
}

Outcome<JobPrograms> JobPrograms::open(std::vector<std::string> lists, std::string processes) {
  DAYMARK_TRY(Lists read_lists, read(lists));
  return JobPrograms(std::move(lists), std::move(processes), std::move(read_lists));
}

void JobPrograms::read_again() {
  Outcome<Lists> now = read(files_);
  if (!now || std::ranges::equal(*now, lists_, {}, &gate::ApprovedPrograms::root,
                                 &gate::ApprovedPrograms::root)) {
    return;
  }
  lists_ = *std::move(now);
  known_.clear();
}

std::shared_ptr<const ProgramProofs> JobPrograms::of(const FoundJob& job) {
  if (!are_asked()) return nullptr;
  read_again();
  for (const std::string& group : work_groups(job)) {
    for (const int process : os::cgroup_processes(group))
      if (auto program = run_by(process)) return program;
  }
  return nullptr;
}

std::shared_ptr<const ProgramProofs> JobPrograms::run_by(int process) {
  const std::string path = os::ProcFs(processes_).path(process, "exe");
  const net::Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file.is_open()) return nullptr;
  const std::atomic<bool> never{false};
  const Outcome<Digest> digest = digests_.digest_of(file.get(), path, never);
  if (!digest) return nullptr;
  const auto known = known_.find(*digest);
  return known != known_.end() ? known->second : known_[*digest] = find(*digest);
}

/// A request carries one name, and a proof is valid only for the name in its list.
std::shared_ptr<const ProgramProofs> JobPrograms::find(const Digest& digest) const {
  auto out = std::make_shared<ProgramProofs>();
  out->digest = digest;
  for (const gate::ApprovedPrograms& list : lists_) {
    const auto place = list.place_of(digest, out->name);
    if (!place) continue;
    if (out->places.empty()) out->name = place->name;
    if (place->name == out->name) out->places.push_back(*place);
  }
  return out->places.empty() ? nullptr : out;
}

}  // namespace daymark::permits
