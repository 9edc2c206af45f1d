#include "daymark/node/installation/credentials.h"

#include <filesystem>

#include "daymark/authority/access/grant_folder.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/node/installation/setup.h"

namespace daymark::installation {

Outcome<void> grant_once(const Directory& directory, authority::Role role, UnixMillis now,
                         Random& random) {
  const std::string file = directory.credential(authority::name_of(role));
  const authority::GrantFolder granted(directory.part(key::authority));
  DAYMARK_TRY(const authority::Grants grants, granted.read());
  if (path_exists(file)) {
    DAYMARK_TRY(const std::string credential, authority::read_credential(file));
    if (grants.of(credential)) return {};
  }
  // A secret that the authority does not know may have been revoked, so we never grant it again.
  const std::string secret = authority::make_credential(random);
  DAYMARK_CHECK(write_text(file, secret + "\n", FileMode::secret));
  DAYMARK_TRY(const Digest hash, authority::credential_hash(secret));
  return granted.grant({{role, std::nullopt}, hash, now});
}

Outcome<std::string> rotate_credential(const Directory& directory, authority::Role role,
                                       UnixMillis now, Random& random) {
  const std::string file = directory.credential(authority::name_of(role));
  const authority::GrantFolder granted(directory.part(key::authority));
  DAYMARK_TRY(const authority::Grants grants, granted.read());
  if (const auto before = grants.of(authority::read_credential(file).value_or(""))) {
    DAYMARK_CHECK(granted.revoke(before->id()));
  }
  std::error_code none;
  std::filesystem::remove(file, none);
  DAYMARK_CHECK(grant_once(directory, role, now, random));
  return authority::read_credential(file);
}

}  // namespace daymark::installation
