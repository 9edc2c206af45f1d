#include "daymark/node/installation/production/secret_keys.h"

#include <algorithm>
#include <filesystem>

#include "daymark/base/file.h"
#include "daymark/crypto/key_file.h"
#include "daymark/tlog/policy.h"

namespace daymark::installation {

std::vector<LocalKey> find_secret_keys(const std::string& root) {
  namespace fs = std::filesystem;
  constexpr int depth_max = 4;
  constexpr std::size_t key_file_size_max = 1024;
  std::vector<LocalKey> out;
  std::error_code error;
  fs::recursive_directory_iterator entry(root, fs::directory_options::skip_permission_denied,
                                         error);
  for (; !error && entry != fs::recursive_directory_iterator(); entry.increment(error)) {
    if (entry.depth() >= depth_max) entry.disable_recursion_pending();
    std::error_code ignored;
    if (entry->path().extension() != ".key" || !entry->is_regular_file(ignored)) continue;
    // read_key_pair would skip a key with the wrong file mode, which is on this machine all the
    // same.
    const std::string file = entry->path().string();
    const auto keys = crypto::parse_key_pair(read_text(file, key_file_size_max).value_or(""));
    if (keys) out.push_back({file, crypto::ed25519_public(keys->sign)});
  }
  std::ranges::sort(out, {}, &LocalKey::file);
  return out;
}

std::string file_of(std::span<const LocalKey> keys, const crypto::PublicKey& key) {
  const auto found = std::ranges::find(keys, key, &LocalKey::key);
  return found == keys.end() ? std::string() : found->file;
}

std::vector<std::string> local_services(const order::Charter& charter,
                                        std::span<const LocalKey> keys) {
  std::vector<std::string> out;
  for (const std::string_view text : {charter.log_policy, charter.mirror_policy}) {
    const Result<tlog::Policy> policy = tlog::Policy::parse(text);
    for (std::size_t i = 0; policy && i < policy->member_count(); ++i) {
      if (file_of(keys, policy->witness_key(i).key).empty()) continue;
      out.emplace_back(policy->member_name(i));
    }
  }
  for (const order::BeaconEntry& beacon : charter.beacon_list()) {
    if (!file_of(keys, beacon.key).empty()) out.emplace_back(beacon.name);
  }
  return out;
}

}  // namespace daymark::installation
