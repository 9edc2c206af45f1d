#include "daymark/gate/kubernetes/observe_only_check.h"

#include "daymark/agent/transport.h"
#include "daymark/governor/client.h"

namespace daymark::kubernetes {

namespace {

/// The timeout is short, because a warning is not worth a delay.
constexpr Millis short_patience{500};

}  // namespace

Result<void> foresee(const governor::Status& status, const gate::JobRequest& request) {
  if (status.standing != governor::Standing::observing) return ok();
  governor::Status later = status;
  later.standing = governor::Standing::licensed;
  if (later.current.id == 0) later.current = later.queued;
  return later.current.id == 0 ? ok() : judge(later, request);
}

Outcome<void> foresee_chips(const gate::JobRequest& request,
                            std::span<const gate::LocalGovernor> chips) {
  Outcome<void> first;
  for (const gate::LocalGovernor& chip : chips) {
    governor::Client client(agent::socket_transport(chip.socket, short_patience));
    const Outcome<governor::OwnedStatus> status = client.status();
    if (!status) return {};
    const Outcome<void> later = about(foresee(status->status, request), chip.name);
    if (later) return {};
    if (first) first = later;
  }
  return first;
}

}  // namespace daymark::kubernetes
