// Whether a device's parts are those of the maker's CoRIM.
#include <fmt/format.h>

#include "daymark/evidence/errors.h"
#include "daymark/evidence/nvidia/appraisal_internal.h"
#include "daymark/evidence/nvidia/manifest_internal.h"

namespace daymark::evidence {

namespace {

Answer parts_unknown(Error reason) {
  return {Finding::unknown, reason};
}

/// Values of all files; the first that is no good is the error.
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

}  // namespace daymark::evidence
