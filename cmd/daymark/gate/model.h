// Signed models for `gate run --model` and `gate approve --model-signature`.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "common/session.h"
#include "evidence/model_trust.h"

#include "daymark/gate/served_model.h"

namespace daymark::cli {

struct GateModelOptions {
  std::string folder;
  std::string bundle;
  ModelTrustOptions trust;
  ModelHashOptions hashing;
  bool is_quiet = false;  ///< Suppresses warnings.
};

/// Adds --model, --bundle and the trust options.
void add_gate_model(CLI::App& command, GateModelOptions& options);

struct HeldModel {
  std::unique_ptr<gate::ServedModel> model;
  bool is_read_only = false;  ///< For this process and its children.
};

/// Mounts the directory read-only, or warns that it cannot, and verifies the model. Call it before
/// other threads start. Errors: those of gate::ServedModel::admit.
[[nodiscard]] Outcome<HeldModel> hold_model(const GateModelOptions& options,
                                            const evidence::ModelTrust& trust,
                                            const Session& session);

/// Warns if no argument of the command mentions the model, since the server may then serve another.
void note_unnamed_model(const GateModelOptions& options, const std::vector<std::string>& command,
                        const Session& session);

[[nodiscard]] nlohmann::ordered_json to_json(const HeldModel& held);

/// The list entries for these bundles. Errors: those of gate::entry_of_bundle.
[[nodiscard]] Outcome<std::vector<gate::ModelEntry>> model_entries(
    const std::vector<std::string>& bundles, const evidence::ModelTrust& trust);

}  // namespace daymark::cli
