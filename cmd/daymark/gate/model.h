// Signed models under the gate: what `gate run --model` starts a server with, and how `gate
// approve` lists one.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "model/trust.h"
#include "common/session.h"

#include "daymark/gate/served_model.h"

namespace daymark::cli {

struct GateModelOptions {
  std::string folder;
  std::string bundle;
  ModelTrustOptions trust;
  ModelHashOptions hashing;
  bool is_quiet = false;  ///< says nothing on stderr
};

/// --model, --bundle and whom to trust.
void add_gate_model(CLI::App& command, GateModelOptions& options);

struct HeldModel {
  std::unique_ptr<gate::ServedModel> model;
  bool is_read_only = false;  ///< for this process and what it starts
};

/// Holds the folder read-only where that can be done, says so where it can't, and verifies the
/// model. Call it before other threads start. Errors: those of gate::ServedModel::admit.
[[nodiscard]] Outcome<HeldModel> hold_model(const GateModelOptions& options,
                                            const evidence::ModelTrust& trust,
                                            const Session& session);

/// Says so where no argument of a command names the model: the server may serve another one.
void note_unnamed_model(const GateModelOptions& options, const std::vector<std::string>& command,
                        const Session& session);

[[nodiscard]] nlohmann::ordered_json to_json(const HeldModel& held);

/// Entries for signed models, by their bundles. Errors: those of gate::entry_of_bundle.
[[nodiscard]] Outcome<std::vector<gate::ModelEntry>> model_entries(
    const std::vector<std::string>& bundles, const evidence::ModelTrust& trust);

}  // namespace daymark::cli
