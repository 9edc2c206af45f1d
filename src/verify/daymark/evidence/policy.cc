#include "daymark/evidence/policy.h"

#include <array>
#include <charconv>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/tpm/tpm_fields_internal.h"
#include "daymark/evidence/tpm/tpm_public.h"
#include "daymark/evidence/tpm/tpm_structures.h"

namespace daymark::evidence {

namespace {

constexpr std::size_t policy_entries_max = 256;
constexpr std::array<std::string_view, 6> demandable{
    "freshness", "firmware identity", "revocation", "known", "issuer", "event log"};

constexpr std::array<std::string_view, 15> policy_members{
    "models",      "drivers",   "vbios",          "modes",
    "demand",      "pcrs",      "hold_accepted",  "tpm_firmware",
    "ek_issuers",  "vm_images", "tcb_accepted",   "min_tcb_evaluation",
    "snp_min_tcb", "snp_vmpl",  "snp_alias_check"};

/// "SHA256:7:<hex>".
std::optional<AllowedPcr> pcr_of(std::string_view text) {
  AllowedPcr out;
  const std::size_t first = text.find(':');
  constexpr std::size_t none = std::string_view::npos;
  const std::size_t second = first == none ? none : text.find(':', first + 1);
  if (second == none) return std::nullopt;
  for (const std::uint16_t hash : {tpm_alg::sha256, tpm_alg::sha384, tpm_alg::sha512}) {
    std::string name(tpm_hash_name(hash));
    std::erase(name, '-');
    if (name == text.substr(0, first)) out.hash = hash;
  }
  const std::string_view number = text.substr(first + 1, second - first - 1);
  const auto [end, code] = std::from_chars(number.data(), number.data() + number.size(), out.pcr);
  const bool whole = code == std::errc() && end == number.data() + number.size();
  const auto value = from_hex(text.substr(second + 1));
  const bool good = out.hash != 0 && whole && out.pcr < pcr_count && value &&
                    value->size() == tpm_hash_size(out.hash);
  if (!good) return std::nullopt;
  out.value = *value;
  return out;
}

/// Returns the list for a field whose strings are stored unchanged.
std::vector<std::string>* list_of(std::string_view name, EvidencePolicy& policy) {
  const std::array<std::pair<std::string_view, std::vector<std::string>*>, 8> lists{
      {{"models", &policy.models},
       {"drivers", &policy.drivers},
       {"vbios", &policy.vbios},
       {"modes", &policy.modes},
       {"tpm_firmware", &policy.tpm_firmware},
       {"ek_issuers", &policy.ek_issuers},
       {"tcb_accepted", &policy.vm.tcb_accepted},
       {"demand", &policy.demand}}};
  for (const auto& [known, list] : lists) {
    if (known == name) return list;
  }
  return nullptr;
}

Outcome<VmImage> read_vm_image(const JsonNode& image) {
  if (image.has("measurement")) {
    DAYMARK_CHECK(image.has_only({"name", "measurement", "host_data"}));
  } else {
    DAYMARK_CHECK(image.has_only({"name", "mrtd", "rtmr0", "rtmr1", "rtmr2", "rtmr3", "mrconfigid",
                                  "mrowner", "mrownerconfig"}));
    for (const char* const required : {"mrtd", "rtmr0", "rtmr1", "rtmr2"})
      DAYMARK_CHECK(image.at(required));
  }
  VmImage out{image.path(), {}};
  DAYMARK_TRY(const std::vector<JsonNode::Field> fields, image.fields());
  for (const auto& [name, value] : fields) {
    if (name == "name") {
      DAYMARK_TRY(out.name, value.plain_text(200));
      continue;
    }
    const std::size_t size = name == "host_data" ? 32 : 48;
    const auto bytes = from_any_hex(value.text().value_or(""));
    if (!bytes || bytes->size() != size)
      return value.must_be(std::to_string(size) + " bytes in hexadecimal");
    out.measurements[name] = to_hex(*bytes);
  }
  return out;
}

/// Returns false for a member that is a list.
Outcome<bool> read_vm_setting(std::string_view name, const JsonNode& value, VmPolicy& out) {
  if (name == "min_tcb_evaluation") {
    DAYMARK_TRY(out.min_tcb_evaluation, value.number());
  } else if (name == "snp_vmpl") {
    DAYMARK_TRY(out.snp_vmpl, value.number(0, 3));
  } else if (name == "snp_alias_check") {
    DAYMARK_TRY(out.snp_alias_check, value.boolean());
  } else if (name == "snp_min_tcb") {
    DAYMARK_CHECK(value.has_only({"fmc", "boot_loader", "tee", "snp", "microcode"}));
    DAYMARK_TRY(const std::vector<JsonNode::Field> fields, value.fields());
    for (const auto& [component, version] : fields) {
      DAYMARK_TRY(out.snp_min_tcb[component], version.number(0, 255));
    }
  } else {
    return false;
  }
  return true;
}

/// Adds one item of the list `name` to the policy.
Outcome<void> read_policy_item(std::string_view name, const JsonNode& item, EvidencePolicy& out) {
  if (name == "hold_accepted") {
    DAYMARK_TRY(out.hold_accepted.emplace_back(), item.bytes<sizeof(Digest)>());
    return {};
  }
  if (name == "vm_images") {
    DAYMARK_TRY(out.vm.images.emplace_back(), read_vm_image(item));
    return {};
  }
  if (name == "tcb_accepted") DAYMARK_CHECK(item.word(tcb_statuses));
  DAYMARK_TRY(std::string text, item.text());
  if (text.empty()) return item.invalid("is empty");
  if (name == "pcrs") {
    auto pcr = pcr_of(text);
    if (!pcr) return item.must_be("in the form bank:number:digest, such as SHA256:7:…");
    out.pcrs.push_back(*std::move(pcr));
    return {};
  }
  if (name == "demand") DAYMARK_CHECK(item.word(demandable));
  list_of(name, out)->push_back(std::move(text));
  return {};
}

Outcome<EvidencePolicy> read_policy_members(std::string_view text) {
  if (text.size() > policy_size_max)
    return refuse(errc::policy_form, {}, "it is larger than 64 KiB");
  DAYMARK_TRY(const JsonDocument document,
              JsonDocument::parse(plain_text(bytes_of(text)), {{}, errc::policy_form}));
  // An unknown field might be a requirement, so it is rejected and not ignored.
  DAYMARK_CHECK(document.root().has_only(policy_members));
  DAYMARK_TRY(const std::vector<JsonNode::Field> lists, document.root().fields());
  EvidencePolicy out;
  for (const auto& [name, list] : lists) {
    DAYMARK_TRY(const bool is_setting, read_vm_setting(name, list, out.vm));
    if (is_setting) continue;
    DAYMARK_TRY(const std::vector<JsonNode> items, list.items(policy_entries_max));
    if (name == "vm_images" && items.empty()) return list.invalid("is empty");
    for (const JsonNode& item : items)
      DAYMARK_CHECK(read_policy_item(name, item, out));
  }
  return out;
}

}  // namespace

Outcome<EvidencePolicy> read_policy(std::string_view text, std::string file) {
  auto out = read_policy_members(text);
  if (out) return out;
  Failure& failure = out.error();
  failure.subject = std::move(file);
  if (failure.error.code == errc::policy_form) failure.error.field = field::policy_member;
  return out;
}

Result<EvidencePolicy> parse_policy(std::string_view text) {
  auto policy = read_policy(text);
  if (!policy) return fail(policy.error().error);
  return *std::move(policy);
}

}  // namespace daymark::evidence
