#include "daymark/authority/access/door.h"

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"

namespace daymark::authority {

namespace {

constexpr std::string_view bearer_scheme = "bearer ";

/// The scheme's name is case-insensitive (RFC 9110 §11.1).
std::optional<std::string_view> presented_credential(const net::HttpRequest& request) {
  std::string_view value = net::header_of(request.headers, "Authorization");
  if (!starts_with_ignore_case(value, bearer_scheme)) return std::nullopt;
  value.remove_prefix(bearer_scheme.size());
  return value;
}

}  // namespace

Outcome<void> Caller::check_chip(const ChipId& wanted) const {
  if (!chip || *chip == wanted) return {};
  return refuse(errc::authority_chip_denied, to_hex(wanted.view()));
}

Outcome<Caller> Door::admit(const net::HttpRequest& request, Roles roles) const {
  if (roles.is_public()) return Caller{};
  std::shared_ptr<const Grants> grants;
  if (grants_ != nullptr) {
    DAYMARK_TRY(grants, grants_->current());
  }
  return admit_by(grants.get(), request, roles);
}

Outcome<Caller> Door::admit_by(const Grants* grants, const net::HttpRequest& request, Roles roles) {
  const std::string subject = request.method + " " + request.path;
  if (grants == nullptr || grants->empty()) {
    return refuse(errc::authority_unprovisioned, subject);
  }
  const auto credential = presented_credential(request);
  if (!credential) return refuse(errc::authority_credential_missing, subject);
  const std::optional<Grant> grant = grants->of(*credential);
  if (!grant) return refuse(errc::authority_credential_unknown, subject);
  if (!roles.has(grant->scope.role)) {
    return refuse(errc::authority_role_denied, subject, std::string(name_of(grant->scope.role)));
  }
  return Caller{grant->scope.role, grant->id(),          grant->scope.chip,
                grant->granted,    grant->scope.purpose, grant->hash};
}

}  // namespace daymark::authority
