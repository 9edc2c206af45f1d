// Finds secret keys that are missing, damaged or readable by other users.
#include <algorithm>
#include <filesystem>

#include "daymark/crypto/key_file.h"
#include "daymark/node/health/facts_internal.h"
#include "daymark/node/installation/enforcement.h"
#include "daymark/node/installation/production/local_roles.h"
#include "daymark/node/installation/setup.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::health {

namespace {

namespace fs = std::filesystem;
namespace key = installation::key;

bool is_file(const std::string& path) {
  std::error_code none;
  return fs::exists(path, none);
}

/// The secret files without which one of this machine's services can't start.
std::vector<std::string> required_files(const installation::Directory& directory,
                                        const installation::Settings& settings,
                                        const order::Charter* charter) {
  if (settings.joined) {
    std::vector<std::string> out;
    for (const installation::NodeRole service : settings.joined_services())
      out.push_back(directory.secret_key(installation::name_of(service)));
    return out;
  }
  std::vector<std::string> out{directory.secret_key(key::log)};
  if (!settings.tls_pin.empty()) out.push_back(directory.certificate_key());
  if (charter == nullptr) return out;
  std::ranges::copy(installation::missing_service_keys(directory, *charter),
                    std::back_inserter(out));
  return out;
}

/// Finds the parties' keys that this installation created and that the charter still lists. An
/// installation that was created with `--parties` has another name, and never had them.
void find_lost_party_keys(const installation::Directory& directory, const order::Charter& charter,
                          std::vector<KeyFault>& out) {
  if (charter.name != installation::trial_name && charter.name != installation::metering_name)
    return;
  for (const std::string_view name : {key::owner, key::maker, key::regulator, key::authority}) {
    const std::string file = directory.secret_key(name);
    const auto keys = crypto::read_public_keys(directory.public_key(name));
    if (is_file(file) || !keys || !charter.party_of(crypto::key_id(keys->sign))) continue;
    const bool signs_licences = name == key::authority && installation::is_enforcing(directory);
    out.push_back(
        {file, signs_licences ? KeyFault::Kind::signer_missing : KeyFault::Kind::missing});
  }
}

void inspect_files(const std::string& folder, std::vector<KeyFault>& out) {
  std::error_code failed;
  for (fs::directory_iterator file(folder, failed); !failed && file != fs::directory_iterator();
       file.increment(failed)) {
    const fs::path& path = file->path();
    if (path.extension() != ".key" && path.extension() != ".credential") continue;
    std::error_code none;
    const fs::perms others = fs::perms::group_all | fs::perms::others_all;
    const bool is_pair = path.extension() == ".key" && path.filename() != "tls.key";
    if ((file->status(none).permissions() & others) != fs::perms::none) {
      out.push_back({path.string(), KeyFault::Kind::exposed});
    } else if (is_pair && !crypto::read_key_pair(path.string())) {
      out.push_back({path.string(), KeyFault::Kind::damaged});
    }
  }
}

}  // namespace

std::vector<KeyFault> inspect_keys(const Facts& facts, const order::Charter* charter) {
  const installation::Directory directory(facts.directory);
  std::vector<KeyFault> out;
  for (const std::string& folder : {directory.law(), directory.keys(), directory.client()})
    inspect_files(folder, out);
  std::ranges::sort(out, {}, &KeyFault::file);
  if (!facts.settings) {
    const auto party = installation::read_context(directory).value_or(std::nullopt);
    if (party && party->key.starts_with('/') && !is_file(party->key))
      out.push_back({party->key, KeyFault::Kind::missing});
    return out;
  }
  for (const std::string& file : required_files(directory, *facts.settings, charter))
    if (!is_file(file)) out.push_back({file, KeyFault::Kind::missing});
  if (facts.is_first_machine() && charter != nullptr)
    find_lost_party_keys(directory, *charter, out);
  for (const installation::GovernedChip& chip : facts.settings->chips) {
    const std::string folder = directory.chip(chip.name);
    inspect_files(folder, out);
    // A GPU that has never been started has no key yet.
    const bool has_state = is_file(folder + "/chip.pub") || is_file(folder + "/counter");
    if (has_state && !is_file(folder + "/chip.key"))
      out.push_back({folder + "/chip.key", KeyFault::Kind::missing});
  }
  return out;
}

}  // namespace daymark::health
