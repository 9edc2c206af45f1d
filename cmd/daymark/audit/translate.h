// Translates the messages of `daymark audit` and `daymark gpu catalog`.
#pragma once

#include <functional>

#include "audit/phrases.h"
#include "common/session.h"

#include "daymark/catalog/phrasebook.h"
#include "daymark/inventory/stocktake/output_files.h"

namespace daymark::cli {

using catalog::Phrasebook;

[[nodiscard]] Phrasebook audit_phrases(const Session& session);

/// Logs to `session`, which must outlive the result.
[[nodiscard]] stocktake::CopyNotice copy_notice(const Session& session);

/// Like Session::on_run, but translates the detail of a failure.
void on_run_translated(Session& session, CLI::App& command, std::function<Outcome<Exit>()> work);

}  // namespace daymark::cli
