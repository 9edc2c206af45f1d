// daymark pod log, verify pods: the register's log for strangers, and their judgement of it.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_pod_log(CLI::App& family, Session& session);
void add_verify_pods(CLI::App& family, Session& session);

}  // namespace daymark::cli
