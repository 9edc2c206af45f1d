#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/cvm/quote_verdict.h"

namespace daymark::evidence::cvm {

namespace {

std::vector<std::string_view> differences(const VmImage& image, const GuestClaims& claims) {
  std::vector<std::string_view> out;
  for (const auto& [name, value] : claims.measurements) {
    const auto approved = image.measurements.find(name);
    const bool matches = approved != image.measurements.end()
                             ? approved->second == value
                             : name == "rtmr3" || value.find_first_not_of('0') == std::string::npos;
    if (!matches) out.emplace_back(name);
  }
  return out;
}

Result<void> check_image(std::span<const VmImage> images, QuoteVerdict& verdict) {
  GuestClaims& claims = *verdict.claims;
  const VmImage& closest = *std::ranges::min_element(
      images, {}, [&](const VmImage& image) { return differences(image, claims).size(); });
  const std::vector<std::string_view> differing = differences(closest, claims);
  if (differing.empty()) {
    claims.image = closest.name;
    return ok();
  }
  verdict.item.facts.push_back({"policy", fmt::format("the closest image, \"{}\", differs in {}",
                                                      closest.name, fmt::join(differing, ", "))});
  return fail(errc::cvm_image_unknown);
}

/// Returns an empty text if the policy is met.
std::string snp_breach(const VmPolicy& policy, const GuestClaims& claims) {
  if (!claims.vmpl) return {};
  for (const auto& [name, version] : claims.tcb_versions) {
    const auto least = policy.snp_min_tcb.find(name);
    if (least != policy.snp_min_tcb.end() && version < least->second)
      return fmt::format("\"snp_min_tcb\" requires {} {}", name, least->second);
  }
  if (policy.snp_vmpl && policy.snp_vmpl != claims.vmpl)
    return fmt::format("\"snp_vmpl\" requires VMPL {}", *policy.snp_vmpl);
  return policy.snp_alias_check && !claims.has_alias_check
             ? "\"snp_alias_check\" requires the memory alias check"
             : "";
}

/// A demand concerns a quote only if it names one of the quote's checks.
Result<void> check_allowed(const EvidencePolicy& policy, QuoteVerdict& verdict) {
  if (std::string breach = snp_breach(policy.vm, *verdict.claims); !breach.empty()) {
    verdict.item.facts.push_back({"policy", std::move(breach)});
    return fail(errc::snp_policy);
  }
  for (const Ground& ground : verdict.item.grounds) {
    if (ground.finding == Finding::held || std::ranges::count(policy.demand, ground.question) == 0)
      continue;
    verdict.item.facts.push_back({"policy", fmt::format("\"demand\" lists {}", ground.question)});
    return fail(errc::policy_demand);
  }
  return ok();
}

Answer record(std::string_view question, const Result<void>& result, Errc success,
              QuoteVerdict& verdict) {
  if (verdict.check(question, result)) return {Finding::held, {success, no_field, 0}};
  return {Finding::failed, result.error()};
}

}  // namespace

void apply_vm_policy(const EvidencePolicy* policy, QuoteVerdict& verdict) {
  if (!verdict.claims) return;
  if (policy == nullptr || policy->vm.images.empty()) {
    verdict.skip("known");
    verdict.notes.push_back(errc::note_image);
  } else {
    verdict.item.known =
        record("known", check_image(policy->vm.images, verdict), errc::cvm_image_known, verdict);
  }
  if (policy == nullptr) {
    verdict.skip("allowed");
  } else {
    verdict.item.allowed =
        record("allowed", check_allowed(*policy, verdict), errc::policy_allowed, verdict);
  }
}

}  // namespace daymark::evidence::cvm
