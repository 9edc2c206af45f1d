#include "daymark/evidence/policy.h"

#include <algorithm>
#include <array>
#include <charconv>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/hex.h"
#include "daymark/base/json_internal.h"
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

constexpr std::array<std::string_view, 9> policy_members{
    "models", "drivers",       "vbios",        "modes",     "demand",
    "pcrs",   "hold_accepted", "tpm_firmware", "ek_issuers"};

/// With what is wrong, in words.
std::unexpected<Failure> policy_refused(std::string words) {
  return std::unexpected(
      Failure(Error{errc::policy_form, field::policy_member, 0}, {}, std::move(words)));
}

Outcome<std::vector<std::string>> read_texts(const std::string& name, const nlohmann::json& value) {
  const auto refused = [&] {
    return policy_refused(fmt::format("\"{}\" must be a list of at most {} strings: [\"…\"]", name,
                                      policy_entries_max));
  };
  if (!value.is_array() || value.size() > policy_entries_max) return refused();
  std::vector<std::string> out;
  for (const nlohmann::json& one : value) {
    if (!one.is_string() || one.get_ref<const std::string&>().empty()) return refused();
    out.push_back(one.get<std::string>());
  }
  return out;
}

Outcome<std::vector<Digest>> read_fingerprints(const std::vector<std::string>& texts) {
  std::vector<Digest> out;
  for (const std::string& text : texts) {
    const auto digest = from_hex_fixed<sizeof(Digest)>(text);
    if (!digest) return policy_refused(fmt::format("\"{}\" is not 64 hexadecimal digits", text));
    out.push_back(*digest);
  }
  return out;
}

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

Outcome<std::vector<AllowedPcr>> read_pcrs(const std::vector<std::string>& texts) {
  std::vector<AllowedPcr> out;
  for (const std::string& text : texts) {
    auto pcr = pcr_of(text);
    if (!pcr) {
      return policy_refused(
          fmt::format("\"{}\" must have the form bank:number:digest, such as SHA256:7:…", text));
    }
    out.push_back(*std::move(pcr));
  }
  return out;
}

Outcome<void> check_demands(const std::vector<std::string>& questions) {
  for (const std::string& question : questions) {
    if (std::ranges::find(demandable, question) != demandable.end()) continue;
    return policy_refused(fmt::format("\"{}\" cannot be demanded; the choices are {}", question,
                                      fmt::join(demandable, ", ")));
  }
  return {};
}

/// Where a member's texts are kept as they are.
std::vector<std::string>* list_of(std::string_view name, EvidencePolicy& policy) {
  const std::array<std::pair<std::string_view, std::vector<std::string>*>, 7> lists{
      {{"models", &policy.models},
       {"drivers", &policy.drivers},
       {"vbios", &policy.vbios},
       {"modes", &policy.modes},
       {"tpm_firmware", &policy.tpm_firmware},
       {"ek_issuers", &policy.ek_issuers},
       {"demand", &policy.demand}}};
  for (const auto& [known, list] : lists) {
    if (known == name) return list;
  }
  return nullptr;
}

Outcome<void> read_member(const std::string& name, const nlohmann::json& value,
                          EvidencePolicy& out) {
  // A member that is not understood might be a demand: refused rather than passed over.
  if (std::ranges::find(policy_members, name) == policy_members.end()) {
    return policy_refused(fmt::format("\"{}\" is not a policy field; the fields are: {}", name,
                                      fmt::join(policy_members, ", ")));
  }
  DAYMARK_TRY(auto texts, read_texts(name, value));
  if (name == "hold_accepted") {
    DAYMARK_TRY(out.hold_accepted, read_fingerprints(texts));
    return {};
  }
  if (name == "pcrs") {
    DAYMARK_TRY(out.pcrs, read_pcrs(texts));
    return {};
  }
  if (name == "demand") DAYMARK_CHECK(check_demands(texts));
  *list_of(name, out) = std::move(texts);
  return {};
}

Outcome<EvidencePolicy> read_policy_members(std::string_view text) {
  if (text.size() > policy_size_max) return policy_refused("it is larger than 64 KiB");
  DAYMARK_TRY(const nlohmann::json document, internal::parse_json(plain_text(bytes_of(text))));
  if (!document.is_object()) return policy_refused("it does not begin with \"{\"");
  EvidencePolicy out;
  for (const auto& [name, value] : document.items())
    DAYMARK_CHECK(read_member(name, value, out));
  return out;
}

}  // namespace

Outcome<EvidencePolicy> read_policy(std::string_view text, std::string file) {
  auto out = read_policy_members(text);
  if (!out) out.error().subject = std::move(file);
  return out;
}

Result<EvidencePolicy> parse_policy(std::string_view text) {
  auto policy = read_policy(text);
  if (!policy) return fail(policy.error().error);
  return *std::move(policy);
}

}  // namespace daymark::evidence
