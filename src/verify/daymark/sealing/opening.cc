#include "daymark/sealing/opening.h"

#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/crypto/errors.h"
#include "daymark/sealing/errors.h"
#include "daymark/sealing/judge.h"

namespace daymark::sealing {

Outcome<OpenedGrant> open_grant(const Grant& grant, const OpeningQuestion& question) {
  DAYMARK_TRY(const Release release, verify_grant(grant, question.sealed));
  const governor::Attestation& claims = question.claims;
  if (release.chip != claims.chip) {
    return refuse(errc::grant_chip, "grant", to_hex(crypto::chip_id(release.chip).view()));
  }
  OpenedGrant out;
  DAYMARK_TRY(out.policy, parse_policy(grant.policy));
  DAYMARK_CHECK(judge_claims(claims, out.policy));
  out.ends = release.released->ends;
  out.life = out.ends - claims.clock.latest;
  if (out.life <= Millis{0}) {
    return refuse(errc::grant_over, "grant", "it expired at " + to_rfc3339(out.ends));
  }
  DAYMARK_TRY(std::vector<Byte> key, about(crypto::open(grant.sealed, question.secret), "grant"));
  const bool is_key = key.size() == sizeof(DataKey);
  if (is_key) copy_bytes(key, out.key);
  crypto::erase(key);
  return is_key ? Outcome<OpenedGrant>(std::move(out)) : refuse(errc::seal_not_opened, "grant");
}

}  // namespace daymark::sealing
