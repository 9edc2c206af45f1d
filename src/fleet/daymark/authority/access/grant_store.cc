#include "daymark/authority/access/grant_store.h"

#include "daymark/authority/access/grant_folder.h"
#include "daymark/authority/postgres/grants.h"
#include "daymark/authority/postgres/state.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/service.h"
#include "daymark/authority/storage/residence.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"

namespace daymark::authority {

Outcome<GrantStore> open_grant_store(const std::string& directory,
                                     const std::string& database_url) {
  DAYMARK_TRY(const auto database, database_in_use(directory, database_url));
  GrantStore out;
  if (database) {
    DAYMARK_TRY(out.database, postgres::open_home(*database));
    out.grants = postgres::grants_in(*out.database);
    return out;
  }
  DAYMARK_TRY(const StoreState state, folder_state(directory));
  if (state.residence == Residence::left) {
    return refuse(errc::authority_moved, directory,
                  "this command also needs --store with the URL of " + state.destination);
  }
  DAYMARK_CHECK(check_usable(state, directory));
  out.grants = std::make_unique<WatchedGrants>(GrantFolder(directory));
  out.is_unused =
      !path_exists(directory + "/authority.db") && !path_exists(directory + "/register.key");
  return out;
}

Outcome<Grant> issue_credential(GrantSource& grants, const GrantScope& scope,
                                const std::string& file, UnixMillis now, Random& random) {
  const std::string credential = make_credential(random);
  DAYMARK_TRY(const Digest hash, credential_hash(credential));
  // The file is written first, so that no credential is granted that nobody has.
  DAYMARK_CHECK(write_new_file(file, bytes_of(credential + "\n"), FileMode::secret));
  Grant granted{scope, hash, now};
  DAYMARK_CHECK(grants.add(granted));
  return granted;
}

}  // namespace daymark::authority
