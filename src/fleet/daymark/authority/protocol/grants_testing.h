// Credentials for tests of routes that need authentication. For tests only.
#pragma once

#include <string>

#include "daymark/authority/protocol/grants.h"

namespace daymark::authority::testing {

/// Grants in memory.
class KeyRing final : public GrantSource {
 public:
  explicit KeyRing(Random& random) : random_(random) {}

  /// Returns a new credential, which is valid at once.
  std::string grant(Role role, std::optional<ChipId> chip = {}, UnixMillis granted = {}) {
    const std::string credential = make_credential(random_);
    (void)grants_.add({{role, chip}, credential_hash(credential).value(), granted});
    return credential;
  }

  void revoke(const std::string& credential) {
    (void)grants_.remove(Grant{{}, credential_hash(credential).value(), {}}.id());
  }

  Outcome<void> exchange(const std::string& id, const Grant& next) override {
    DAYMARK_CHECK(about(grants_.remove(id), id));
    return about(grants_.add(next), next.id());
  }

  Outcome<std::shared_ptr<const Grants>> current() override {
    return std::make_shared<const Grants>(grants_);
  }

  Outcome<void> add(const Grant& grant) override { return about(grants_.add(grant), grant.id()); }

  Outcome<void> remove(const std::string& id) override { return about(grants_.remove(id), id); }

 private:
  Random& random_;
  Grants grants_;
};

}  // namespace daymark::authority::testing
