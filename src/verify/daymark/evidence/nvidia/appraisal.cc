// Answers the questions that follow "genuine": whether a certificate is revoked, whether the
// measurements match the vendor's reference values (RIM or CoRIM), and whether the user's policy
// allows the device.
#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/text.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/nvidia/appraisal_internal.h"
#include "daymark/evidence/nvidia/part_values_internal.h"

namespace daymark::evidence {

namespace {

Answer answer_of(Finding finding, Error reason) {
  return {finding, reason};
}

Answer held_by(Errc code) {
  return answer_of(Finding::held, {code, no_field, 0});
}

/// First word of the certificate's name as reference values write it: "LS_10 A01 …" is LS10.
std::string product_of(std::string_view model) {
  std::string out;
  for (const char c : model) {
    if (c == ' ') break;
    if (c != '_') out += c;
  }
  return out;
}

std::vector<ReferenceNeed> needs_of(const GenuineDevice& device, std::string_view product) {
  if (device.type == "switch") return {{RimKind::switch_bios, product, device.vbios}};
  return {{RimKind::driver, product, device.driver}, {RimKind::vbios, product, device.vbios}};
}

/// Chooses the reference file for each part of the device.
Result<std::vector<const ReferenceFile*>> choose_all(const std::vector<ReferenceNeed>& needs,
                                                     const VerifyOptions& options) {
  std::vector<const ReferenceFile*> out;
  for (const ReferenceNeed& need : needs) {
    if (need.version.empty()) return fail(errc::rim_unstated);
    DAYMARK_TRY(const ReferenceFile* const file,
                choose_reference(options.references, need, options.as_of));
    out.push_back(file);
  }
  return out;
}

UsedReference used_of(const ReferenceFile& file) {
  const VerifiedRim& rim = *file.rim;
  return {file.name,
          name_of(rim.kind()),
          rim.content().version,
          rim.content().tag_id,
          {rim.valid_until().value / 1000 * 1000}};
}

Answer appraise_signers(const std::vector<const ReferenceFile*>& files,
                        const VerifyOptions& options, EvidenceVerdict& verdict) {
  if (options.answers == nullptr) return {};
  std::vector<RevocationSubject> subjects;
  for (const ReferenceFile* const file : files)
    std::ranges::move(file->rim->revocable(), std::back_inserter(subjects));
  return appraise_revocation(subjects, options, verdict);
}

}  // namespace

Answer appraise_revocation(std::span<const RevocationSubject> subjects,
                           const VerifyOptions& options, EvidenceVerdict& verdict) {
  if (options.answers == nullptr || options.answers->empty()) return {};
  RevocationTerms terms;
  terms.as_of = options.as_of;
  terms.nonce = options.ocsp_nonce;
  if (options.policy != nullptr) terms.hold_accepted = options.policy->hold_accepted;
  Answer out = held_by(errc::ocsp_good);
  for (const RevocationSubject& subject : subjects) {
    const RevocationFinding found = options.answers->find(subject, terms);
    if (found.revoked()) {
      out = answer_of(Finding::failed, found.reason);
    } else if (!found.good() && out.finding == Finding::held) {
      out = answer_of(Finding::unknown, found.reason);
    }
    verdict.revocation.push_back(found);
  }
  return out;
}

Answer appraise_known(const SpdmReport& report, const VerifyOptions& options,
                      EvidenceVerdict& verdict) {
  const Answer by_manifest = appraise_parts(report, options, verdict);
  const bool decided =
      by_manifest.finding == Finding::held || by_manifest.finding == Finding::failed;
  if (decided || options.references.empty()) return by_manifest;
  const std::string product = product_of(verdict.device->certified.model);
  const auto files = choose_all(needs_of(*verdict.device, product), options);
  if (!files) {
    const Errc why = files.error().code;
    const bool open = why == errc::rim_missing || why == errc::rim_unstated;
    return answer_of(open ? Finding::unknown : Finding::failed, files.error());
  }
  std::vector<std::span<const GoldenValue>> golden;
  for (const ReferenceFile* const file : *files) {
    verdict.references.push_back(used_of(*file));
    golden.push_back(file->rim->golden());
  }
  verdict.comparison = compare(report, golden);
  const auto matches = check_matches(*verdict.comparison);
  if (!matches) return answer_of(Finding::failed, matches.error());
  const Answer signers = appraise_signers(*files, options, verdict);
  const bool stands = signers.finding == Finding::held || signers.finding == Finding::not_judged;
  return stands ? held_by(errc::rim_match) : signers;
}

namespace {

Answer parts_unknown(Error reason) {
  return {Finding::unknown, reason};
}

/// Collects the values of all files, or returns the error of the first invalid one.
Result<std::vector<PartValue>> all_values(const VerifyOptions& options) {
  std::vector<PartValue> out;
  for (const DeviceReference& one : options.corims) {
    if (!one.corim) return fail(one.corim.error());
    DAYMARK_CHECK(one.corim->corim().check_valid_at(options.as_of));
    const std::vector<PartValue>& values = one.corim->values();
    out.insert(out.end(), values.begin(), values.end());
  }
  return out;
}

void add_words(const PartComparison& comparison, EvidenceVerdict& verdict) {
  verdict.facts.push_back(
      {"reference values",
       fmt::format("{} parts match, {} differ, {} are not in the report", comparison.matched,
                   comparison.differing.size(), comparison.elsewhere)});
  for (const std::string& part : comparison.differing)
    verdict.facts.push_back({"differs", part});
}

}  // namespace

Answer appraise_parts(const SpdmReport& report, const VerifyOptions& options,
                      EvidenceVerdict& verdict) {
  if (options.corims.empty()) return {};
  const auto stated = stated_parts(report, verdict.device->certified);
  if (!stated) return parts_unknown(stated.error());
  const auto references = all_values(options);
  if (!references) return {Finding::failed, references.error()};
  const PartComparison comparison = compare_parts(*stated, *references);
  if (comparison.matched == 0 && comparison.differing.empty()) {
    return parts_unknown({errc::rim_missing, no_field, 0});
  }
  add_words(comparison, verdict);
  if (!comparison.differing.empty()) return {Finding::failed, {errc::rim_mismatch, no_field, 0}};
  return {Finding::held, {errc::rim_match, no_field, 0}};
}

namespace {

/// Folds the case of a letter, and returns 0 for a separator, so that "LS_10" matches "LS10".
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

/// "GH100" matches "GH100 A01 GSP BROM", but a full name matches only itself.
bool is_same_model(std::string_view allowed, std::string_view model) {
  const std::string begins = bare_text(allowed);
  const std::string whole = bare_text(model);
  return whole.starts_with(begins) &&
         (whole.size() == begins.size() || whole[begins.size()] == ' ');
}

/// One list in the policy, and the device's value for it.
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

/// Tells the user which option supplies a check that the policy demands.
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
