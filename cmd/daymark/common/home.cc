#include "common/home.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "common/phrases.h"

#include "daymark/agent/last_state.h"
#include "daymark/authority/client/chip_lookup.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/setup.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::cli {

namespace {

std::string in_environment(const char* name) {
  const char* const value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): nobody sets it
  return value == nullptr ? "" : value;
}

std::string default_folder() {
  const std::string chosen = in_environment("DAYMARK_HOME");
  return chosen.empty() ? in_environment("HOME") + "/.daymark" : chosen;
}

}  // namespace

std::string home_folder(const std::string& given) {
  std::error_code none;
  const std::filesystem::path path = given.empty() ? default_folder() : given;
  return std::filesystem::absolute(path, none).lexically_normal().string();
}

std::string saved_key() {
  const auto home = home_context();
  return home && *home ? (*home)->key : "";
}

std::vector<std::string> home_keys() {
  namespace key = installation::key;
  const installation::Directory folder(home_folder());
  std::vector<std::string> out;
  for (const char* const party : {key::maker, key::owner, key::regulator, key::authority}) {
    std::string file = folder.secret_key(party);
    if (path_exists(file)) out.push_back(std::move(file));
  }
  if (std::string saved = saved_key(); !saved.empty()) out.push_back(std::move(saved));
  return out;
}

std::string gpu_names(const std::vector<installation::ContextChip>& gpus) {
  std::string out;
  for (const installation::ContextChip& gpu : gpus)
    out += (out.empty() ? "" : ", ") + gpu.name;
  return out;
}

Outcome<installation::ContextChip> home_chip(const installation::Context& home,
                                             const std::string& text, Language language) {
  const auto found = installation::chips_named(home, text);
  if (found.size() == 1) return found.front();
  std::string names = gpu_names(found.empty() ? home.chips : found);
  if (names.empty()) names = common_phrase::none.format(language);
  return refuse(errc::usage_wrong, {},
                (found.empty() ? common_phrase::unknown_gpu : common_phrase::ambiguous_gpu)
                    .format(language, text, names));
}

Outcome<std::string> qualified_chip(const std::string& text) {
  if (from_hex_fixed<ChipId::size>(text)) return text;
  DAYMARK_TRY(const auto home, home_context());
  if (!home) return text;
  if (!installation::chips_named(*home, text).empty()) {
    DAYMARK_TRY(const installation::ContextChip chip, home_chip(*home, text, Language::english));
    return chip.id;
  }
  // A retired GPU is no longer in the context, but its directory remains.
  const bool was_local = authority::is_plain_name(text) &&
                         path_exists(installation::Directory(home_folder()).state(text));
  return was_local ? installation::host_name() + "/" + text : text;
}

Outcome<ChipId> resolve_chip(const std::string& text, const authority::AuthorityClient& server) {
  DAYMARK_TRY(const std::string name, qualified_chip(text));
  if (const auto id = from_hex_fixed<ChipId::size>(name)) return ChipId{*id};
  DAYMARK_TRY(const authority::ChipEntry entry, client::find_chip(server, name));
  return entry.chip;
}

Outcome<ChipId> resolve_chip(const std::string& text, const AuthorityAccess& access) {
  DAYMARK_TRY(const std::string name, qualified_chip(text));
  if (const auto id = from_hex_fixed<ChipId::size>(name)) return ChipId{*id};
  DAYMARK_TRY(const auto home, home_context());
  if (!home && access.url.empty()) {
    return refuse(errc::usage_wrong, {},
                  text +
                      " is not a chip ID. A chip ID has 32 hexadecimal digits. Names and serial "
                      "numbers can only be looked up in an installation or at an authority.");
  }
  DAYMARK_TRY(const authority::AuthorityClient server, client_of(access));
  return resolve_chip(name, server);
}

Outcome<std::string> chip_id_of(const std::string& text, const AuthorityAccess& access) {
  DAYMARK_TRY(const ChipId chip, resolve_chip(text, access));
  return to_hex(chip.view());
}

bool is_absent(const installation::ContextChip& chip) {
  return agent::was_absent(installation::Directory(home_folder()).state(chip.name));
}

bool is_absent_at(const std::string& socket) {
  const auto home = home_context();
  return home && *home && std::ranges::any_of((*home)->chips, [&](const auto& chip) {
           return chip.governor == socket && is_absent(chip);
         });
}

Outcome<std::optional<installation::Context>> home_context() {
  return installation::read_context(installation::Directory(home_folder()));
}

}  // namespace daymark::cli
