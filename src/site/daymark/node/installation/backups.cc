#include "daymark/node/installation/backups.h"

#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/folder_copy.h"
#include "daymark/base/path_exists.h"
#include "daymark/crypto/key_file.h"
#include "daymark/node/installation/setup.h"

namespace daymark::installation {

Directory saved_installation(const std::string& backup) {
  return Directory(backup + "/installation");
}

Outcome<void> copy_keys_and_settings(const Directory& from, const Directory& to) {
  const Directory staging(to.root() + "/unfinished");
  std::error_code failed;
  std::filesystem::remove_all(staging.root(), failed);
  for (const std::string& secrets : {staging.keys(), to.client()}) {
    DAYMARK_CHECK(make_folder(secrets));
    std::filesystem::permissions(secrets, std::filesystem::perms::owner_all, failed);
  }
  DAYMARK_CHECK(copy_folder(from.client(), to.client()));
  for (const auto file : {&Directory::terms, &Directory::rules, &Directory::gate_settings}) {
    if (!std::filesystem::exists((from.*file)(), failed)) continue;
    DAYMARK_TRY(const std::vector<Byte> content, read_file((from.*file)()));
    DAYMARK_CHECK(write_file((to.*file)(), content));
  }
  DAYMARK_CHECK(copy_folder(from.law(), staging.law()));
  return commit_staged_setup(to, staging);
}

std::vector<authority::LocalCosigner> local_cosigners(const Directory& keys,
                                                      const Directory& home) {
  std::vector<authority::LocalCosigner> out;
  for (const char* const name : {key::witness, key::mirror_a, key::mirror_b}) {
    const Outcome<crypto::PublicKeys> found = crypto::read_public_keys(keys.public_key(name));
    if (found) out.push_back({found->sign, home.part(name)});
  }
  return out;
}

Outcome<void> add_party_keys(const Directory& directory, authority::EntryOpener& opener) {
  for (const char* const party : {key::owner, key::maker, key::regulator, key::authority}) {
    if (!path_exists(directory.secret_key(party))) continue;
    DAYMARK_TRY(const crypto::KeyPair keys, crypto::read_key_pair(directory.secret_key(party)));
    opener.add_key(keys.open);
  }
  return {};
}

}  // namespace daymark::installation
