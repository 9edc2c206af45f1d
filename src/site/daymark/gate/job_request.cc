#include "daymark/gate/job_request.h"

#include <algorithm>
#include <optional>

#include "daymark/agent/last_state.h"
#include "daymark/agent/transport.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/governor/client.h"
#include "daymark/governor/errors.h"
#include "daymark/net/errors.h"

namespace daymark::gate {

namespace {

/// One process serves all governors, so after one timeout the others get a much shorter one.
constexpr Millis first_patience = seconds(2);
constexpr Millis later_patience{50};

struct ChipAnswer {
  Outcome<void> said;
  bool is_free = false;  ///< True if no licence restricts the GPU.
};

ChipAnswer ask_chip(const JobRequest& question, const LocalGovernor& chip, Millis& patience) {
  governor::Client client(agent::socket_transport(chip.socket, patience));
  const Outcome<governor::OwnedStatus> status = client.status();
  if (status) {
    return {about(judge(status->status, question), chip.name),
            governor::is_free(status->status.standing)};
  }
  if (status.error().error.code == errc::net_timeout) patience = later_patience;
  const std::optional<agent::LastState> last = agent::read_last_state(chip.state_file);
  if (last && last->is_free) return {{}, true};
  // A job that runs on other hosts must not depend on this host's service.
  if (!last || question.chips_here > 0) return {std::unexpected(status.error())};
  const bool fits = last->cluster_max == 0 || question.chips <= last->cluster_max;
  return {fits ? Outcome<void>{} : refuse(errc::gov_cluster, chip.name)};
}

}  // namespace

bool observed_last(const std::string& state_file) {
  return agent::read_last_state(state_file).value_or(agent::LastState{}).is_free;
}

Result<void> judge(const governor::Status& status, const JobRequest& question) {
  if (governor::is_free(status.standing)) return ok();
  const bool bounded = status.current.id != 0 && question.chips > status.current.cluster_max;
  // PROTOCOL §12.5: a GPU's state is checked on its own host.
  if (question.chips_here == 0) return bounded ? fail(errc::gov_cluster) : ok();
  const bool stopped = status.standing == governor::Standing::suspended ||
                       status.standing == governor::Standing::lapsed;
  if (stopped) return fail(status.reason);
  if (!question.may_share && status.job != JobId{}) return fail(errc::gov_other_job);
  return bounded ? fail(errc::gov_cluster) : ok();
}

std::vector<LocalGovernor> present_chips(std::span<const LocalGovernor> chips) {
  std::vector<LocalGovernor> out;
  std::ranges::copy_if(chips, std::back_inserter(out), [](const LocalGovernor& chip) {
    return !agent::was_absent(chip.state_file);
  });
  return out;
}

Outcome<void> ask_chips(const JobRequest& question, std::span<const LocalGovernor> chips) {
  std::vector<LocalGovernor> present = present_chips(chips);
  // If only the size is checked, the licences of absent GPUs are better than nothing.
  if (present.empty() && question.chips_here == 0) present.assign(chips.begin(), chips.end());
  const std::size_t needed = std::max<std::size_t>(question.chips_here, 1);
  if (present.size() < needed) {
    return refuse(errc::admission_chips, question.job, std::to_string(present.size()));
  }
  std::size_t willing = 0;
  std::optional<Failure> first;
  std::vector<const LocalGovernor*> unwilling;
  Millis patience = first_patience;
  bool is_licensed = false;
  for (const LocalGovernor& chip : present) {
    const ChipAnswer answer = ask_chip(question, chip, patience);
    willing += answer.said ? 1U : 0U;
    is_licensed = is_licensed || (answer.said && !answer.is_free);
    if (willing >= needed && is_licensed) return {};
    if (!answer.said) unwilling.push_back(&chip);
    if (!answer.said && !first) first = answer.said.error();
  }
  if (willing < needed) return std::unexpected(*first);
  // Only unrestricted GPUs accepted the job. The size must still be allowed by one of the others.
  JobRequest size = question;
  size.chips_here = 0;
  Outcome<void> out;
  for (const LocalGovernor* const chip : unwilling) {
    out = ask_chip(size, *chip, patience).said;
    if (out) break;
  }
  return out;
}

}  // namespace daymark::gate
