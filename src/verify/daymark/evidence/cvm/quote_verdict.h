// Verifies one TDX quote or SEV-SNP report offline. docs/spec/confidential-vms.md lists the checks.
#pragma once

#include <initializer_list>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "daymark/evidence/cvm/collateral.h"
#include "daymark/evidence/cvm/quotes.h"
#include "daymark/evidence/cvm/roots.h"
#include "daymark/evidence/cvm/rtmr_log.h"
#include "daymark/evidence/policy.h"
#include "daymark/evidence/verdict.h"

namespace daymark::evidence::cvm {

/// What a quote says. It exists only once the signatures lead to the vendor's root.
struct GuestClaims {
  std::string processor;    ///< Such as "Intel TDX" or "AMD SEV-SNP (Genoa)".
  std::string hardware_id;  ///< The PPID or chip ID. A cloud's key (VLEK) identifies no chip.
  std::vector<Byte> report_data;
  std::vector<Fact> measurements;
  std::string fmspc = {};
  std::string tcb_status = {};  ///< It is empty for AMD, and without Intel's collateral.
  std::map<std::string, std::string> tcb_parts = {};  ///< The statuses of which it is the worst.
  std::set<std::string> advisories = {};
  std::optional<unsigned> evaluation_number = {};
  std::map<std::string, unsigned> tcb_versions = {};  ///< Only AMD has these and the VMPL.
  std::optional<unsigned> vmpl = {};
  bool has_alias_check = false;
  std::string image = {};  ///< The name of the policy's image that it matches.

  /// Guests differ in it unless they run the same software on the same hardware.
  [[nodiscard]] std::string guest_id() const {
    std::string out = hardware_id;
    for (const Fact& measurement : measurements)
      out += measurement.value;
    return out;
  }
};

struct QuoteVerdict {
  /// Its kind is "tdx-quote" or "snp-report".
  EvidenceVerdict item;
  std::optional<GuestClaims> claims;
  std::vector<Errc> notes;

  /// Records a check, and returns whether it passed. The first refusal decides the verdict, or else
  /// the first check that was undecided.
  bool check(std::string_view question, const Result<void>& result);

  bool check(std::string_view question, bool has_passed, Errc otherwise) {
    return check(question, has_passed ? ok() : fail(otherwise));
  }

  void skip(std::string_view question) { item.grounds.push_back({question, Finding::not_judged}); }
};

/// Whether a failed check refutes the evidence, or only leaves it undecided.
[[nodiscard]] Verdict verdict_for(Errc failure);

/// Refused is worse than undecided, which is worse than genuine.
[[nodiscard]] bool is_worse(Verdict one, Verdict other);

struct QuoteContext {
  const VendorRoots& roots;
  const Collateral& collateral;
  UnixMillis as_of;
  const EvidencePolicy* policy = nullptr;
};

/// These decide whether a quote is genuine. `logs` and `certificates` came with it.
[[nodiscard]] QuoteVerdict verify_tdx_quote(ByteView content, std::span<const Result<Rtmrs>> logs,
                                            const QuoteContext& context);
[[nodiscard]] QuoteVerdict verify_snp_report(ByteView content,
                                             std::span<const VendorCertificate> certificates,
                                             const QuoteContext& context);

/// Decides "known" and "allowed". It runs last, because a policy can demand the other checks.
void apply_vm_policy(const EvidencePolicy* policy, QuoteVerdict& verdict);

// The rest is shared by the two verifiers.

/// Returns a verdict that stays genuine until a check fails.
[[nodiscard]] QuoteVerdict begin_verdict(std::string_view kind, UnixMillis as_of);

[[nodiscard]] std::vector<Fact> hexadecimal(std::span<const Measurement> measurements);

/// Errors: errc::chain_not_yet_valid, errc::chain_expired.
[[nodiscard]] Result<void> check_validity(std::initializer_list<const VendorCertificate*> chain,
                                          UnixMillis time);

/// An expired list can revoke `subjects`, but only a current one clears them.
/// Errors: errc::cvm_revoked, errc::collateral_missing, errc::collateral_not_current,
/// errc::collateral_signature.
[[nodiscard]] Result<void> check_revocation(const Signer& issuer,
                                            std::span<const VendorCertificate> subjects,
                                            const QuoteContext& context);

}  // namespace daymark::evidence::cvm
