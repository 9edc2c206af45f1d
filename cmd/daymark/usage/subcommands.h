// The subcommands of `daymark usage`. Each function adds its subcommands to the given parent.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_usage_classify(CLI::App& family, Session& session);
void add_usage_learn(CLI::App& family, Session& session);
void add_usage_collect(CLI::App& family, Session& session);
void add_usage_statement(CLI::App& family, Session& session);
void add_usage_fleet(CLI::App& family, Session& session);
void add_usage_open(CLI::App& family, Session& session);
void add_usage_check(CLI::App& family, Session& session);
void add_usage_reconcile(CLI::App& family, Session& session);

}  // namespace daymark::cli
