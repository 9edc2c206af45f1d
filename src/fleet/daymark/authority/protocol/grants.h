// The credentials that were granted, each with a role. A credential is 32 random bytes. The
// authority stores only its SHA-256, so its files and backups give no access.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/protocol/roles.h"
#include "daymark/base/failure.h"
#include "daymark/base/ids.h"
#include "daymark/base/random.h"
#include "daymark/base/units.h"
#include "daymark/crypto/ports.h"

namespace daymark::authority {

/// What a machine that joins by a token does for the fleet. With `services`, it may run one
/// witness, one beacon and one mirror.
enum class Purpose : unsigned char { host, witness, beacon, mirror, services };

[[nodiscard]] std::string_view name_of(Purpose purpose);
[[nodiscard]] std::optional<Purpose> purpose_named(std::string_view name);

/// What a credential is for.
struct GrantScope {
  Role role = Role::monitor;
  std::optional<ChipId> chip;  ///< an agent's chip; none: any chip
  /// Set for a join token, and for the credential that it yields. That credential covers only its
  /// host's chips. Its `chip` is all zeros, so that an earlier release lets it act for no chip.
  std::optional<Purpose> purpose = {};  // NOLINT(readability-redundant-member-init)

  [[nodiscard]] static GrantScope of_host(Purpose purpose) {
    return {Role::agent, ChipId{}, purpose};
  }

  /// For lists: "any", "own" or a chip's id; empty for other roles than agents.
  [[nodiscard]] std::string chip_text() const;

  friend bool operator==(const GrantScope&, const GrantScope&) = default;
};

struct Grant {
  GrantScope scope;
  Digest hash{};  ///< SHA-256 of the credential's 32 bytes
  UnixMillis granted;
  /// The id of the administrator or token that it came from; empty: somebody with access to the
  /// store.
  std::string granted_by = {};  // NOLINT(readability-redundant-member-init)
  std::uint32_t uses = 1;       ///< How many more machines a join token admits.

  /// The first 8 bytes of the hash. It names the grant in lists, and gives no access.
  [[nodiscard]] std::string id() const;
};

/// Longer than a join token is valid, so that its late user is told why it fails.
inline constexpr Millis token_kept = days(7);

/// A fresh credential as text: "daymark-credential-" and 64 hexadecimal digits.
[[nodiscard]] std::string make_credential(Random& random);

/// The SHA-256 by which the credential is known. Errors: errc::authority_credential_malformed.
[[nodiscard]] Result<Digest> credential_hash(std::string_view credential);

/// All grants of an authority. Safe to read from several threads.
class Grants {
 public:
  /// The form of `print`. Errors: errc::json_malformed, errc::hex_malformed, errc::time_malformed,
  /// errc::authority_grants_malformed for an unknown role, a chip with another role than agent, or
  /// one credential twice.
  [[nodiscard]] static Result<Grants> parse(std::string_view json);
  /// {"grants":[{"role","chip","granted","sha256"}]}; the chip is "any" or an id, null for other
  /// roles than agents. A grant may have "purpose" and "granted_by", and the list "revoked" holds
  /// the hashes of former credentials.
  [[nodiscard]] std::string print() const;

  [[nodiscard]] bool empty() const { return by_id_.empty(); }

  /// All grants, sorted by id.
  [[nodiscard]] std::vector<Grant> list() const;

  /// The grant of a presented credential, or none. Takes time that depends on its public id alone.
  [[nodiscard]] std::optional<Grant> of(std::string_view credential) const;

  [[nodiscard]] std::optional<Grant> find(std::string_view id) const;

  /// Errors: errc::authority_grants_malformed where it is known already,
  /// errc::authority_credential_revoked. Tokens that have expired by its time are removed.
  [[nodiscard]] Result<void> add(const Grant& grant);
  /// Errors: errc::authority_grant_unknown.
  [[nodiscard]] Result<void> remove(const std::string& id);

  /// Counts one use of a join token, and removes it with its last. Errors: as for `remove`.
  [[nodiscard]] Result<void> spend(const std::string& id);

  /// Takes over the grants and revocations of `changes`.
  void merge(const Grants& changes);
  /// Removes a grant, if it is there, without marking it as revoked.
  void forget(const Digest& hash);

 private:
  [[nodiscard]] Result<void> insert(const Grant& grant);

  std::map<std::string, Grant, std::less<>> by_id_;
  std::set<Digest> revoked_;
};

/// Where grants are looked up for authentication: a directory, PostgreSQL or a mock.
class GrantSource {
 public:
  virtual ~GrantSource() = default;

  /// The grants as they are now. Safe from several threads.
  [[nodiscard]] virtual Outcome<std::shared_ptr<const Grants>> current() = 0;

  /// Spends one grant (Grants::spend) and adds another, in one step. Safe from several threads.
  /// Errors: errc::authority_grant_unknown where the first is known no more,
  /// errc::authority_role_denied where the grants never change.
  [[nodiscard]] virtual Outcome<void> exchange(const std::string& id, const Grant& next) {
    (void)next;
    return refuse(errc::authority_role_denied, id);
  }

  /// Either half of that. Errors: as above.
  [[nodiscard]] virtual Outcome<void> add(const Grant& grant) {
    return refuse(errc::authority_role_denied, grant.id());
  }

  [[nodiscard]] virtual Outcome<void> remove(const std::string& id) {
    return refuse(errc::authority_role_denied, id);
  }
};

}  // namespace daymark::authority
