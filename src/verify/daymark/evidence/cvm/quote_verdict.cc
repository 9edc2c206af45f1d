#include "daymark/evidence/cvm/quote_verdict.h"

#include <algorithm>

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/evidence/cvm/errors.h"

namespace daymark::evidence::cvm {

Verdict verdict_for(Errc failure) {
  constexpr std::array open{
      errc::cvm_unsupported,         errc::cvm_truncated,         errc::cvm_unreadable,
      errc::cvm_log_unreadable,      errc::cvm_log_incomplete,    errc::collateral_missing,
      errc::collateral_not_current,  errc::collateral_evaluation, errc::tdx_tcb_status,
      errc::snp_certificate_missing, errc::snp_issuer_unknown,    errc::answer_nonce_unknown,
      errc::answer_key_unknown,      errc::answer_unlinked,       errc::evidence_form,
      errc::evidence_json,           errc::evidence_json_limit,   errc::evidence_items,
      errc::evidence_service_answer, errc::hex_malformed,         errc::snp_signer_unclear};
  return std::ranges::count(open, failure) != 0 ? Verdict::undecided : Verdict::refused;
}

bool is_worse(Verdict one, Verdict other) {
  return one != other && (one == Verdict::refused || other == Verdict::genuine);
}

QuoteVerdict begin_verdict(std::string_view kind, UnixMillis as_of) {
  QuoteVerdict out;
  out.item.kind = kind;
  out.item.as_of = as_of;
  out.item.verdict = Verdict::genuine;
  out.item.reason.code = errc::cvm_genuine;
  out.item.genuine = {Finding::held, out.item.reason};
  return out;
}

bool QuoteVerdict::check(std::string_view question, const Result<void>& result) {
  if (result) {
    item.grounds.push_back({question, Finding::held});
    return true;
  }
  const Verdict verdict = verdict_for(result.error().code);
  const Finding finding = verdict == Verdict::refused ? Finding::failed : Finding::unknown;
  item.grounds.push_back({question, finding});
  if (!is_worse(verdict, item.verdict)) return false;
  item.verdict = verdict;
  item.reason = result.error();
  if (question != "known" && question != "allowed") item.genuine = {finding, item.reason};
  return false;
}

std::vector<Fact> hexadecimal(std::span<const Measurement> measurements) {
  std::vector<Fact> out;
  for (const Measurement& one : measurements)
    out.push_back({std::string(one.name), to_hex(one.value)});
  return out;
}

Result<void> check_validity(std::initializer_list<const VendorCertificate*> chain,
                            UnixMillis time) {
  for (const VendorCertificate* const certificate : chain) {
    if (time < certificate->valid_from) return fail(errc::chain_not_yet_valid);
    if (time > certificate->valid_until) return fail(errc::chain_expired);
  }
  return ok();
}

Result<void> check_revocation(const Signer& issuer, std::span<const VendorCertificate> subjects,
                              const QuoteContext& context) {
  Result<void> out = fail(errc::collateral_missing);
  for (const RevocationList& list : context.collateral.revocation_lists) {
    if (!equal(list.issuer, issuer.certificate.subject)) continue;
    const bool is_listed = std::ranges::find_first_of(subjects, list.serials, equal,
                                                      &VendorCertificate::serial) != subjects.end();
    if (is_listed && list.valid_from <= context.as_of && issuer.issued(list))
      return fail(errc::cvm_revoked);
    if (out) continue;
    if (list.is_valid_at(context.as_of)) {
      out = issuer.issued(list) ? ok() : fail(errc::collateral_signature);
    } else if (out.error().code == errc::collateral_missing) {
      out = fail(errc::collateral_not_current);
    }
  }
  return out;
}

}  // namespace daymark::evidence::cvm
