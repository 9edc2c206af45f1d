// Opens an authority's credentials from outside the server, in a directory or in PostgreSQL.
#pragma once

#include <memory>
#include <string>

#include "daymark/authority/postgres/session.h"
#include "daymark/authority/protocol/grants.h"

namespace daymark::authority {

struct GrantStore {
  std::unique_ptr<postgres::Session> database;  ///< Null if the grants are in a directory.
  std::unique_ptr<GrantSource> grants;
  /// True for a directory that neither an authority nor a cluster quota service has used yet.
  bool is_unused = false;
};

/// Uses the directory or the database, whichever contains the fleet, as the server does. Either
/// may be empty. Errors: those of database_in_use, postgres::open_home and check_folder_usable.
[[nodiscard]] Outcome<GrantStore> open_grant_store(const std::string& directory,
                                                   const std::string& database_url);

/// Creates a credential, writes it to the new file `file` with mode 0600, and grants it.
/// Errors: those of write_new_file and GrantSource::add.
[[nodiscard]] Outcome<Grant> issue_credential(GrantSource& grants, const GrantScope& scope,
                                              const std::string& file, UnixMillis now,
                                              Random& random);

}  // namespace daymark::authority
