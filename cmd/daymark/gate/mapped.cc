#include "gate/mapped.h"

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"

namespace daymark::cli {

namespace {

constexpr const char* refusing = "refuse";

std::string digest_text(const gate::SeenCode& code) {
  return code.kind == gate::CodeKind::file ? to_hex(code.digest) : "";
}

}  // namespace

void add_gate_mapped(CLI::App& command, GateMappedOptions& options) {
  command
      .add_option("--mapped", options.mode,
                  "Compare the libraries and other code that the job maps with the approved lists. "
                  "'note' reports unapproved code, and 'refuse' freezes the job")
      ->check(CLI::IsMember({"note", refusing}));
}

Outcome<std::unique_ptr<gate::MappedWatch>> mapped_watch(const GateMappedOptions& options,
                                                         const MappedSetting& setting,
                                                         governor::Client& governor) {
  if (options.mode.empty()) return nullptr;
  const bool refuses = options.mode == refusing;
  if (refuses && setting.lists.empty()) {
    return refuse(errc::usage_wrong, "--mapped refuse",
                  "This mode needs a list of approved programs. Specify one with --programs.");
  }
  gate::MappedRules rules;
  rules.refuses = refuses;
  rules.lists = setting.lists;
  rules.cache = setting.cache;
  return gate::MappedWatch::make(std::move(rules), {&governor, setting.note});
}

nlohmann::ordered_json to_json(const gate::CodeNote& note) {
  nlohmann::ordered_json out{{"event", "mapped"},
                             {"reason", entry_of(note.reason).name},
                             {"file", note.code.path},
                             {"digest", nullptr},
                             {"process", note.code.process}};
  if (note.code.kind == gate::CodeKind::file) out["digest"] = to_hex(note.code.digest);
  return out;
}

std::string to_text(const gate::CodeNote& note, Language language) {
  return fmt::format("{}: {} {}", note.code.path, sentence(note.reason, language),
                     digest_text(note.code));
}

}  // namespace daymark::cli
