#include "gate/model.h"

#include <algorithm>
#include <filesystem>

#include "daymark/base/file.h"
#include "daymark/gate/read_only_view.h"

namespace daymark::cli {

void add_gate_model(CLI::App& command, GateModelOptions& options) {
  const std::size_t before = command.get_options().size();
  CLI::Option* const folder =
      command.add_option("--model", options.folder,
                         "Signed model (directory or file) to verify before the program starts. It "
                         "must be on the approved lists that the GPU requires");
  CLI::Option* const bundle =
      command.add_option("--model-signature", options.bundle, "The model's signature bundle")
          ->needs(folder);
  folder->needs(bundle);
  add_model_trust(command, options.trust);
  const std::vector<CLI::Option*> all = command.get_options();
  for (std::size_t i = before; i < all.size(); ++i)
    all[i]->group("Signed model");
}

Outcome<HeldModel> hold_model(const GateModelOptions& options, const evidence::ModelTrust& trust,
                              const Session& session) {
  HeldModel out;
  const Outcome<void> held = gate::hold_read_only(options.folder);
  out.is_read_only = held.has_value();
  if (!held && !options.is_quiet) session.log(describe(held.error(), session.language()));
  const ModelHashing hashing(options.hashing);
  DAYMARK_TRY(out.model,
              gate::ServedModel::admit({options.folder, options.bundle}, trust, hashing.options()));
  return out;
}

void note_unnamed_model(const GateModelOptions& options, const std::vector<std::string>& command,
                        const Session& session) {
  std::error_code ignored;
  std::string plain = std::filesystem::path(options.folder).lexically_normal().string();
  if (plain.size() > 1 && plain.ends_with('/')) plain.pop_back();
  const std::string whole = std::filesystem::weakly_canonical(plain, ignored).string();
  const auto names_it = [&](const std::string& argument) {
    return argument.find(plain) != std::string::npos || argument.find(whole) != std::string::npos;
  };
  if (options.is_quiet || std::ranges::any_of(command, names_it)) return;
  session.log("none of the program's arguments mentions " + plain +
              ", so Daymark can't tell whether it serves this model");
}

nlohmann::ordered_json to_json(const HeldModel& held) {
  const evidence::ModelVerdict& verdict = held.model->verdict();
  return {{"name", held.model->entry().name}, {"statement", verdict.statement},
          {"files", verdict.files},           {"bytes", verdict.bytes},
          {"signer", verdict.signer},         {"read_only", held.is_read_only}};
}

Outcome<std::vector<gate::ModelEntry>> model_entries(const std::vector<std::string>& bundles,
                                                     const evidence::ModelTrust& trust) {
  std::vector<gate::ModelEntry> out;
  out.reserve(bundles.size());
  for (const std::string& bundle : bundles) {
    DAYMARK_TRY(const std::string text, read_text(bundle, evidence::model_bundle_max));
    DAYMARK_TRY(out.emplace_back(), about(gate::entry_of_bundle(text, trust), bundle));
  }
  return out;
}

}  // namespace daymark::cli
