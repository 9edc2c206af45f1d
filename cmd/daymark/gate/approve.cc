// daymark gate approve: lists of approved programs, with their libraries and signed models.
#include <algorithm>
#include <filesystem>

#include "gate/model.h"
#include "gate/subcommands.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/ports.h"
#include "daymark/gate/errors.h"
#include "daymark/gate/library_list.h"
#include "daymark/gate/linked_libraries.h"
#include "daymark/gate/program.h"
#include "daymark/order/content_writer.h"

namespace daymark::cli {

namespace {

struct ApproveOptions {
  std::vector<std::string> programs;
  std::vector<std::string> libraries;
  bool with_libraries = false;
  std::vector<std::string> bundles;
  ModelTrustOptions trust;
  std::string out;
};

/// An entry with a name of its own.
struct Approved {
  std::string name;
  Digest digest{};
};

/// The libraries that the user named, and those that the dynamic linker reports.
Outcome<std::vector<std::string>> library_files(const ApproveOptions& options,
                                                const std::vector<gate::OpenedProgram>& programs) {
  std::vector<std::string> out;
  const auto take = [&out](const std::vector<std::string>& files) {
    out.insert(out.end(), files.begin(), files.end());
  };
  for (const std::string& path : options.libraries) {
    DAYMARK_TRY(const auto files, gate::code_files_in(path));
    take(files);
  }
  for (const gate::OpenedProgram& program : programs) {
    if (!options.with_libraries) break;
    DAYMARK_TRY(const auto files, gate::linked_libraries(program.path));
    take(files);
  }
  std::ranges::sort(out);
  const auto twice = std::ranges::unique(out);
  out.erase(twice.begin(), twice.end());
  return out;
}

/// A file with two names gets only one entry.
void add_entry(std::vector<Approved>& entries, std::string name, const Digest& digest) {
  if (std::ranges::find(entries, digest, &Approved::digest) != entries.end()) return;
  entries.push_back({std::move(name), digest});
}

/// Programs and models, in the order in which they were named.
Outcome<std::vector<Approved>> named_entries(const ApproveOptions& options,
                                             const std::vector<gate::OpenedProgram>& programs,
                                             const Session& session) {
  std::vector<Approved> out;
  out.reserve(programs.size() + options.bundles.size());
  for (const gate::OpenedProgram& one : programs)
    add_entry(out, std::filesystem::path(one.path).filename().string(), one.digest);
  if (options.bundles.empty()) return out;
  DAYMARK_TRY(const evidence::ModelTrust trust, model_trust(options.trust, session));
  DAYMARK_TRY(const auto models, model_entries(options.bundles, trust));
  for (const gate::ModelEntry& one : models)
    add_entry(out, one.name, one.statement);
  return out;
}

/// The list is what a policy order carries: made by the same writer. `space` holds it.
Outcome<order::PolicyContent> make_list(const std::vector<Approved>& entries,
                                        std::vector<Byte>& space) {
  if (entries.size() > order::programs_max) {
    return refuse(errc::gate_too_many, fmt::format("{} entries", entries.size()));
  }
  order::PolicySource source;
  source.programs.reserve(entries.size());
  for (const Approved& one : entries)
    source.programs.push_back({one.name, one.digest});
  space = order::write_policy(source);
  return about(order::parse_policy(space), "programs");
}

Outcome<Exit> approve(const ApproveOptions& options, const Session& session) {
  if (options.programs.empty() && options.bundles.empty() && options.libraries.empty()) {
    return refuse(errc::usage_wrong, "gate approve",
                  "Specify at least one program, library (--library) or signed model (--bundle).");
  }
  std::vector<gate::OpenedProgram> programs;
  programs.reserve(options.programs.size());
  for (const std::string& path : options.programs) {
    DAYMARK_TRY(programs.emplace_back(), gate::open_program(path));
  }
  DAYMARK_TRY(std::vector<Approved> entries, named_entries(options, programs, session));
  std::vector<std::string> names;
  names.reserve(entries.size());
  for (const Approved& one : entries)
    names.push_back(one.name);
  DAYMARK_TRY(const auto files, library_files(options, programs));
  DAYMARK_TRY(const auto libraries, gate::hash_libraries(files));
  const std::string text = gate::write_library_list(libraries);
  if (!libraries.empty()) {
    entries.push_back({std::string(gate::libraries_name), crypto::sha256(bytes_of(text))});
  }
  std::vector<Byte> space;
  DAYMARK_TRY(const order::PolicyContent policy, make_list(entries, space));
  // Write the library file first, so that the list never refers to a missing file.
  const std::string beside = gate::library_list_beside(options.out);
  if (!libraries.empty()) DAYMARK_CHECK(write_text(beside, text));
  DAYMARK_CHECK(write_file(options.out, policy.programs));
  const std::string root = to_hex(policy.program_root);
  nlohmann::ordered_json answer{{"program_root", root}, {"programs", names}};
  std::string said = fmt::format("{} programs, root {}", names.size(), root);
  if (!libraries.empty()) {
    answer["libraries"] = libraries.size();
    said += fmt::format("\n{} libraries in {}", libraries.size(), beside);
  }
  session.print(answer, said);
  return Exit::success;
}

}  // namespace

void add_gate_approve(CLI::App& family, Session& session) {
  auto options = std::make_shared<ApproveOptions>();
  CLI::App* command = family.add_subcommand("approve", "Create a list of approved programs");
  command->add_option("program", options->programs, "Executable files to approve");
  command->add_option("--out", options->out, "File to write the list to")->required();
  command->add_flag("--with-libraries", options->with_libraries,
                    "Also approve the shared libraries that the programs link to");
  command
      ->add_option("--library", options->libraries,
                   "Approve this library, or all libraries in this directory (repeatable)")
      ->allow_extra_args(false);
  command
      ->add_option("--bundle", options->bundles,
                   "Approve the model that this signature bundle signs. The model's files are not "
                   "needed (repeatable)")
      ->allow_extra_args(false);
  add_model_trust(*command, options->trust);
  command->footer(
      "Example: daymark gate approve ./train --out programs.cbor\n"
      "Example: daymark gate approve ./serve --with-libraries --library /opt/venv --bundle "
      "model.sig --key maker.pub --out programs.cbor");
  session.on_run(*command, [options, &session] { return approve(*options, session); });
}

}  // namespace daymark::cli
