// daymark gate webhook, gate kueue: what a Kubernetes cluster may take in.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_gate_webhook(CLI::App& family, Session& session);

}  // namespace daymark::cli
