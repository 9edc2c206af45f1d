// Whether the verifier's owner wants such a device.
#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/text.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/nvidia/appraisal_internal.h"

namespace daymark::evidence {

namespace {

/// A letter without its case; 0 for what people put between letters or leave out: "LS_10", "LS10".
char bare_letter(char c) {
  if (c == '_' || c == '-') return '\0';
  return ascii_lower(c);
}

std::string bare_text(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (const char letter = bare_letter(c); letter != '\0') out += letter;
  }
  return out;
}

bool is_same_text(std::string_view allowed, std::string_view value) {
  return bare_text(allowed) == bare_text(value);
}

/// "GH100" allows every "GH100 A01 GSP BROM"; the longer name only itself.
bool is_same_model(std::string_view allowed, std::string_view model) {
  const std::string begins = bare_text(allowed);
  const std::string whole = bare_text(model);
  return whole.starts_with(begins) &&
         (whole.size() == begins.size() || whole[begins.size()] == ' ');
}

/// A list of the policy with what the device has.
struct Listed {
  std::string_view member;
  const std::vector<std::string>& allowed;
  std::string_view value;
  Errc breach;
};

bool is_listed(const Listed& one) {
  const auto same = one.breach == errc::policy_model ? is_same_model : is_same_text;
  return one.allowed.empty() ||
         std::ranges::any_of(one.allowed, [&](const auto& text) { return same(text, one.value); });
}

std::string breach_words(const Listed& one) {
  return fmt::format("\"{}\" lists {}; the device has {}", one.member, fmt::join(one.allowed, ", "),
                     one.value.empty() ? "none stated" : one.value);
}

bool is_held(const EvidenceVerdict& verdict, std::string_view question) {
  return std::ranges::any_of(verdict.grounds, [&](const Ground& ground) {
    return ground.question == question && ground.finding == Finding::held;
  });
}

/// What answers a question that a policy demands.
std::string_view remedy_of(std::string_view question) {
  if (question == "freshness") return ": pass the nonce with --nonce";
  if (question == "revocation") return ": pass OCSP responses with --ocsp";
  if (question == "known") return ": pass reference values with --rim";
  return "";
}

Result<void> check_policy(const EvidencePolicy& policy, EvidenceVerdict& verdict) {
  const GenuineDevice& device = *verdict.device;
  const std::array<Listed, 4> lists{
      {{"models", policy.models, device.certified.model, errc::policy_model},
       {"drivers", policy.drivers, device.driver, errc::policy_driver},
       {"vbios", policy.vbios, device.vbios, errc::policy_vbios},
       {"modes", policy.modes, device.mode, errc::policy_mode}}};
  for (const Listed& one : lists) {
    if (is_listed(one)) continue;
    verdict.facts.push_back({"policy", breach_words(one)});
    return fail(one.breach);
  }
  for (std::size_t i = 0; i < policy.demand.size(); ++i) {
    const std::string& question = policy.demand[i];
    if (is_held(verdict, question)) continue;
    verdict.facts.push_back(
        {"policy", fmt::format("\"demand\" lists {}{}", question, remedy_of(question))});
    return fail(errc::policy_demand, field::policy_member, static_cast<std::uint32_t>(i));
  }
  return ok();
}

}  // namespace

Answer appraise_allowed(const VerifyOptions& options, EvidenceVerdict& verdict) {
  if (options.policy == nullptr) return {};
  const auto allowed = check_policy(*options.policy, verdict);
  if (!allowed) return {Finding::failed, allowed.error()};
  return {Finding::held, {errc::policy_allowed, no_field, 0}};
}

}  // namespace daymark::evidence
