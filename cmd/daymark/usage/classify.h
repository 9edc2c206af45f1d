// daymark usage classify and learn: what chips were used for, and the models that tell it.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_usage_classify(CLI::App& family, Session& session);
void add_usage_learn(CLI::App& family, Session& session);

}  // namespace daymark::cli
