#include "daymark/node/installation/production/local_roles.h"

#include <algorithm>
#include <optional>

#include "daymark/base/file.h"
#include "daymark/crypto/key_file.h"
#include "daymark/node/installation/production/secret_keys.h"
#include "daymark/node/installation/setup.h"

namespace daymark::installation {

namespace {

std::string current_charter_file(const Directory& directory) {
  return directory.law() + "/current.charter";
}

/// The URL of the witness or mirror with this key, or nothing if the charter does not list it.
std::optional<std::string> listed_url(const order::Charter& charter, const crypto::PublicKey& key) {
  for (const std::string_view text : {charter.log_policy, charter.mirror_policy}) {
    const Result<tlog::Policy> policy = tlog::Policy::parse(text);
    for (std::size_t i = 0; policy && i < policy->member_count(); ++i) {
      if (policy->witness_key(i).key == key) return std::string(policy->witness_url(i));
    }
  }
  return std::nullopt;
}

bool is_listed(const order::Charter& charter, const crypto::PublicKey& key) {
  const auto beacons = charter.beacon_list();
  return charter.party_of(crypto::key_id(key)) || listed_url(charter, key) ||
         std::ranges::find(beacons, key, &order::BeaconEntry::key) != beacons.end();
}

}  // namespace

bool is_key_in_use(const Directory& directory, const std::string& name,
                   const order::Charter& charter) {
  const Outcome<crypto::KeyPair> keys = crypto::read_key_pair(directory.secret_key(name));
  return keys && is_listed(charter, crypto::ed25519_public(keys->sign));
}

std::vector<std::string> held_parties(const Directory& directory, const order::Charter& charter) {
  const std::vector<LocalKey> local = find_secret_keys(directory.keys());
  std::vector<std::string> out;
  for (const order::Party& party : charter.party_list()) {
    if (!file_of(local, party.key).empty() || !file_of(local, party.spare).empty()) {
      out.emplace_back(party.name);
    }
  }
  return out;
}

std::vector<std::string> missing_service_keys(const Directory& directory,
                                              const order::Charter& charter) {
  std::vector<std::string> out;
  for (const char* const name : {key::witness, key::mirror_a, key::mirror_b, key::beacon}) {
    const auto keys = crypto::read_public_keys(directory.public_key(name));
    if (keys && is_listed(charter, keys->sign) && !is_key_in_use(directory, name, charter)) {
      out.push_back(directory.secret_key(name));
    }
  }
  return out;
}

std::map<std::string, std::string> moved_peers(const Directory& directory, const Settings& settings,
                                               const order::Charter& charter) {
  std::map<std::string, std::string> out;
  for (const auto& [name, offset] :
       {std::pair{key::witness, port::witness}, std::pair{key::mirror_a, port::mirror_a},
        std::pair{key::mirror_b, port::mirror_b}}) {
    const Outcome<crypto::KeyPair> keys = crypto::read_key_pair(directory.secret_key(name));
    if (!keys) continue;
    const std::string url = listed_url(charter, crypto::ed25519_public(keys->sign)).value_or("");
    if (!url.empty() && url != settings.url(offset)) out[url] = settings.url(offset);
  }
  return out;
}

Outcome<void> save_current_charter(const Directory& directory, const std::vector<Byte>& encoded) {
  if (read_current_charter(directory).value_or(std::vector<Byte>()) == encoded) return {};
  return write_file(current_charter_file(directory), encoded);
}

Outcome<std::vector<Byte>> read_current_charter(const Directory& directory) {
  Outcome<std::vector<Byte>> saved =
      read_file(current_charter_file(directory), order::charter_size_max);
  if (saved && order::parse_charter(*saved)) return saved;
  return read_file(directory.charter(), order::charter_size_max);
}

}  // namespace daymark::installation
