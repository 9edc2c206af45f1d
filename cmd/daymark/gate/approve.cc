// daymark gate approve: lists of approved programs, with their libraries and signed models.

#include "common/commands.h"
#include "common/options.h"
#include "evidence/model_trust.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/gate/library_list.h"
#include "daymark/gate/list_builder.h"
#include "daymark/gate/served_model.h"

namespace daymark::cli {

namespace {

struct ApproveOptions {
  gate::ListContents contents;
  std::vector<std::string> bundles;
  ModelTrustOptions trust;
  std::string out;
};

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

Outcome<Exit> approve(const ApproveOptions& options, const Session& session) {
  gate::ListContents contents = options.contents;
  if (contents.programs.empty() && options.bundles.empty() && contents.libraries.empty()) {
    return refuse(
        errc::usage_wrong, "gate approve",
        "Specify at least one program, library (--library) or signed model (--model-signature).");
  }
  if (!options.bundles.empty()) {
    DAYMARK_TRY(const evidence::ModelTrust trust, model_trust(options.trust, session));
    DAYMARK_TRY(contents.models, model_entries(options.bundles, trust));
  }
  DAYMARK_TRY(const gate::WrittenList list, gate::write_approved_list(contents, options.out));

  const std::string root = to_hex(list.root);
  nlohmann::ordered_json answer{{"program_root", root}, {"programs", list.names}};
  std::string text = fmt::format("{} programs, root {}", list.names.size(), root);
  if (list.library_count > 0) {
    answer["libraries"] = list.library_count;
    text += fmt::format("\n{} libraries in {}", list.library_count,
                        gate::library_list_beside(options.out));
  }
  session.print(answer, text);
  return Exit::success;
}

}  // namespace

void define_gate_approve(CLI::App& command, Session& session) {
  auto options = std::make_shared<ApproveOptions>();
  command.add_option("program", options->contents.programs, "Executable files to approve");
  add_required(command, "--out", options->out, "File to write the list to");
  command.add_flag("--with-libraries", options->contents.with_linked_libraries,
                   "Also approve the shared libraries that the programs link to");
  add_repeatable(command, "--library", options->contents.libraries,
                 "Approve this library, or all libraries in this directory (repeatable)");
  add_repeatable(command, "--model-signature", options->bundles,
                 "Approve the model that this signature bundle signs. The model's files are not "
                 "needed (repeatable)");
  add_model_trust(command, options->trust);
  command.footer(
      "Example: daymark gate approve ./train --out programs.cbor\n"
      "Example: daymark gate approve ./serve --with-libraries --library /opt/venv "
      "--model-signature model.sig --signer maker.pub --out programs.cbor");
  session.on_run(command, [options, &session] { return approve(*options, session); });
}

}  // namespace daymark::cli
