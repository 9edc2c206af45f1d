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
constexpr Millis first_timeout = seconds(2);
constexpr Millis later_timeout{50};

struct GovernorResponse {
  Outcome<void> result;
  bool is_free = false;  ///< True if no licence restricts the GPU.
};

GovernorResponse ask_chip(const JobRequest& request, const LocalGovernor& chip, Millis& timeout) {
  governor::Client client(agent::socket_transport(chip.socket, timeout));
  const Outcome<governor::OwnedStatus> status = client.status();
  if (status) {
    return {about(judge(status->status, request), chip.name),
            governor::is_free(status->status.standing)};
  }
  if (status.error().error.code == errc::net_timeout) timeout = later_timeout;
  const std::optional<agent::LastState> last = agent::read_last_state(chip.state_file);
  if (last && last->is_free) return {{}, true};
  // A job that runs on other hosts must not depend on this host's service.
  if (!last || request.chips_here > 0) return {std::unexpected(status.error())};
  const bool fits = last->cluster_max == 0 || request.chips <= last->cluster_max;
  return {fits ? Outcome<void>{} : refuse(errc::gov_cluster, chip.name)};
}

}  // namespace

JobRequest with_size_in_cards(JobRequest request, std::span<const LocalGovernor> chips) {
  unsigned per_card = 1;
  for (const LocalGovernor& chip : chips)
    per_card = std::max(per_card, chip.devices);
  request.chips = (request.chips / per_card) + (request.chips % per_card == 0 ? 0U : 1U);
  return request;
}

bool observed_last(const std::string& state_file) {
  return agent::read_last_state(state_file).value_or(agent::LastState{}).is_free;
}

Result<void> judge(const governor::Status& status, const JobRequest& request) {
  if (governor::is_free(status.standing)) return ok();
  const bool bounded = status.current.id != 0 && request.chips > status.current.cluster_max;
  // PROTOCOL §12.5: a GPU's state is checked on its own host.
  if (request.chips_here == 0) return bounded ? fail(errc::gov_cluster) : ok();
  const bool stopped = status.standing == governor::Standing::suspended ||
                       status.standing == governor::Standing::lapsed;
  if (stopped) return fail(status.reason);
  if (!request.may_share && status.job != JobId{}) return fail(errc::gov_other_job);
  return bounded ? fail(errc::gov_cluster) : ok();
}

std::vector<LocalGovernor> present_chips(std::span<const LocalGovernor> chips) {
  std::vector<LocalGovernor> out;
  std::ranges::copy_if(chips, std::back_inserter(out), [](const LocalGovernor& chip) {
    return !agent::was_absent(chip.state_file);
  });
  return out;
}

Outcome<void> ask_chips(const JobRequest& request, std::span<const LocalGovernor> chips) {
  std::vector<LocalGovernor> present = present_chips(chips);
  // If only the size is checked, the licences of absent GPUs are better than nothing.
  if (present.empty() && request.chips_here == 0) present.assign(chips.begin(), chips.end());
  const std::size_t needed = std::max<std::size_t>(request.chips_here, 1);
  if (present.size() < needed) {
    return refuse(errc::admission_chips, request.job, std::to_string(present.size()));
  }
  std::size_t accepting = 0;
  std::optional<Failure> first;
  std::vector<const LocalGovernor*> refusing;
  Millis timeout = first_timeout;
  bool is_licensed = false;
  for (const LocalGovernor& chip : present) {
    const GovernorResponse answer = ask_chip(request, chip, timeout);
    accepting += answer.result ? 1U : 0U;
    is_licensed = is_licensed || (answer.result && !answer.is_free);
    if (accepting >= needed && is_licensed) return {};
    if (!answer.result) refusing.push_back(&chip);
    if (!answer.result && !first) first = answer.result.error();
  }
  if (accepting < needed) return std::unexpected(*first);
  // Only unrestricted GPUs accepted the job. The size must still be allowed by one of the others.
  JobRequest size = request;
  size.chips_here = 0;
  Outcome<void> out;
  for (const LocalGovernor* const chip : refusing) {
    out = ask_chip(size, *chip, timeout).result;
    if (out) break;
  }
  return out;
}

}  // namespace daymark::gate
