#include "common/output_guard.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>

#include "common/home.h"
#include "common/phrases.h"

#include "daymark/base/errors.h"
#include "daymark/node/installation/directory.h"
#include "daymark/tpm/sealed_file.h"

namespace daymark::cli {

namespace {

/// What differs from the usual for an option that names a file to write.
struct OutputRule {
  std::string_view command;  ///< Empty for every command.
  std::string_view option;
  /// Arguments that may name the same file, because the command deals with that case itself.
  std::array<std::string_view, 3> may_repeat{};
  /// Text at the start of every such output. It tells an earlier output from the other files in an
  /// input directory.
  std::string_view mark{};
  /// Further files that are written: "+X" appends X to the name, and ".X" replaces its extension.
  std::array<std::string_view, 4> companions{};
  bool writes_installation = false;
  /// Several users may share the file, and one who cannot read it must still be able to run jobs.
  bool may_be_unreadable = false;
};

/// The first rule that matches applies. An option whose name ends in "-out" needs no rule.
constexpr auto output_rules = std::to_array<OutputRule>({
    {.command = "service agent", .option = "--metrics-file", .writes_installation = true},
    {.command = "service agent", .option = "--records", .writes_installation = true},
    {.command = "service agent", .option = "--state", .writes_installation = true},
    {"service beacon", "--mesh"},
    {"service beacon", "--metrics-file"},
    {"charter amend", "file", {"--charter"}},
    {.command = "charter export",
     .option = "file",
     .may_repeat = {"--charter"},
     .writes_installation = true},
    {"gpu enroll", "--tpm-document"},
    {"doctor", "--report"},
    {.command = "gate approve", .option = "--out", .companions = {"+.libraries"}},
    {.command = "gate run", .option = "--event-file", .may_be_unreadable = true},
    {"gpu reseal", "--recovery-file"},
    {.command = "evidence log-proof", .option = "--out", .companions = {"+.entry", "+.tlog-proof"}},
    {.command = "evidence sign-model",
     .option = "--out",
     .mark = "application/vnd.dev.sigstore.bundle"},
    {.command = "allocation log", .option = "--out", .mark = "daymark-pods-record-"},
    {"gate seal", "--data-key"},
    {"audit compare", "--csv", {"files", "--list"}},
    {"audit compare", "--html", {"files", "--list"}},
    {"audit compare", "--save-record", {"files", "--list", "--before"}},
    {.command = "audit new", .option = "--out", .companions = {".list"}},
    {.command = "usage learn", .option = "--out", .mark = "\"unseen_weight\""},
    {"usage report", "--sign"},
    {.command = "usage statement",
     .option = "--out",
     .companions = {"+.html", "+.csv", "+.proof", "+.focus.csv"}},
    {.command = "", .option = "--cache", .mark = "-digests v", .may_be_unreadable = true},
    {"", "--blank"},
    {"", "--csv"},
    {"", "--describe"},
    {"", "--export"},
    {"", "--html"},
    {"", "--markdown"},
    {"", "--out"},
    {"", "--save"},
    {"", "--save-charter"},
    {"", "--save-mapping", {"--mapping"}},
    {"", "--svg"},
    {"", "--todo"},
});

/// The values of these arguments are words, after which a user may well name the output.
constexpr auto word_arguments = std::to_array<std::string_view>(
    {"command",         "id",       "kind",     "name",     "order",
     "--account",       "--at",     "--by",     "--gpu",    "--gpu-model",
     "--trust-gpu",     "--as-of",  "gpus",     "--commit", "--country",
     "--form",          "--host",   "--job",    "--month",  "--name",
     "--near",          "--nonce",  "--reason", "--serial", "--site",
     "--site-location", "--system", "--text",   "--title"});

std::optional<OutputRule> output_rule_for(std::string_view command, std::string_view option) {
  const auto* const found = std::ranges::find_if(output_rules, [&](const OutputRule& rule) {
    return rule.option == option && (rule.command.empty() || rule.command == command);
  });
  if (found != output_rules.end()) return *found;
  return option.ends_with("-out") ? std::optional(OutputRule{}) : std::nullopt;
}

/// Empty if the file cannot be read.
std::optional<std::string> start_of_file(const std::string& path) {
  constexpr std::size_t size = 65'536;
  std::ifstream file(path, std::ios::binary);
  if (!file) return std::nullopt;
  std::string out(size, '\0');
  file.read(out.data(), size);
  out.resize(static_cast<std::size_t>(file.gcount()));
  return out;
}

/// A damaged key counts too, because it may still be repairable.
bool is_secret_content(std::string_view start) {
  constexpr auto headers = std::to_array<std::string_view>(
      {"daymark-secret-key ", "daymark-opening-key ", "daymark-sealing-key-", "daymark-credential-",
       "daymark-join-", "daymark-simulated-maker "});
  // A header may follow the first bytes of a CBOR array.
  const auto is_header = [&](std::string_view header) { return start.find(header) <= 3; };
  return std::ranges::any_of(headers, is_header) || start.contains("PRIVATE KEY-----") ||
         tpm::parse_sealed_file(bytes_of(start)).has_value();
}

bool is_same_file(const std::string& one, const std::string& other) {
  std::error_code missing;
  return std::filesystem::equivalent(one, other, missing);
}

bool is_file_below(const std::string& file, const std::string& directory) {
  std::error_code missing;
  std::filesystem::path at = std::filesystem::canonical(file, missing);
  while (at.has_relative_path()) {
    at = at.parent_path();
    if (is_same_file(at, directory)) return true;
  }
  return false;
}

/// Commands read these files without being told to.
bool is_installation_file(const std::string& file) {
  const installation::Directory home(home_folder());
  const auto is_part = [&](const std::string& part) {
    return is_same_file(file, part) || is_file_below(file, part);
  };
  return std::ranges::any_of(
      std::array{home.law(), home.client(), home.part("chips"), home.part("authority"),
                 home.part("fleet"), home.gate(), home.gate_settings(), home.labels(), home.terms(),
                 home.rules()},
      is_part);
}

class GuardedOption {
 public:
  GuardedOption(const CLI::App& command, std::string words, OutputRule rule, const Session& session)
      : command_(&command), words_(std::move(words)), rule_(rule), session_(&session) {}

  void operator()(const std::string& value) const {
    check(value);
    for (const std::string_view companion : rule_.companions) {
      if (companion.starts_with('+')) check(value + std::string(companion.substr(1)));
      if (companion.starts_with('.'))
        check(std::filesystem::path(value).replace_extension(companion));
    }
  }

 private:
  void check(const std::string& file) const {
    std::error_code missing;
    if (!std::filesystem::is_regular_file(file, missing)) return;
    const std::string why = reason_to_keep(file);
    if (!why.empty()) throw RefusedOutput(Failure(errc::file_exists, file, why));
  }

  [[nodiscard]] std::string reason_to_keep(const std::string& file) const {
    const Language language = session_->language();
    const std::optional<std::string> start = start_of_file(file);
    if (!start)
      return rule_.may_be_unreadable ? "" : common_phrase::output_unreadable.format(language);
    if (is_secret_content(*start)) return common_phrase::output_is_secret.format(language);
    const bool may_be_output = start->empty() || start->contains(rule_.mark);
    for (const CLI::App* at = command_; at != nullptr; at = at->get_parent()) {
      for (const CLI::Option* const option : at->get_options()) {
        if (is_input(*option) && names_file(*option, file, may_be_output))
          return common_phrase::output_is_input.format(language, option->get_name());
      }
    }
    if (rule_.writes_installation || !is_installation_file(file)) return {};
    return common_phrase::output_is_installation.format(language);
  }

  [[nodiscard]] bool is_input(const CLI::Option& option) const {
    const std::string name = option.get_name();
    return option.get_type_size_max() > 0 && !output_rule_for(words_, name) &&
           std::ranges::count(rule_.may_repeat, name) == 0 &&
           std::ranges::count(word_arguments, name) == 0;
  }

  /// A value may be a file, NAME=FILE, "-" for the standard input, or a directory.
  static bool names_file(const CLI::Option& option, const std::string& file, bool may_be_output) {
    return std::ranges::any_of(option.results(), [&](const std::string& value) {
      return is_same_file(file, value == "-" ? "/dev/stdin" : value) ||
             is_same_file(file, value.substr(value.find('=') + 1)) ||
             (!may_be_output && is_file_below(file, value));
    });
  }

  const CLI::App* command_;
  std::string words_;
  OutputRule rule_;
  const Session* session_;
};

}  // namespace

void guard_outputs(CLI::App& command, std::string_view words, const Session& session) {
  // CLI11 calls these checks when it has read all arguments, and before it runs any command.
  for (CLI::Option* const option : command.get_options()) {
    if (const auto rule = output_rule_for(words, option->get_name()))
      option->each(GuardedOption(command, std::string(words), *rule, session));
  }
}

}  // namespace daymark::cli
