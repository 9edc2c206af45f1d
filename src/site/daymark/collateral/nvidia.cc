// NVIDIA's service for reference values (RIMs), and its OCSP responder.
#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/error_table.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/collateral/downloads_internal.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/evidence_json.h"
#include "daymark/evidence/json_tree.h"
#include "daymark/evidence/nvidia/spdm_report.h"
#include "daymark/evidence/pki/der_internal.h"
#include "daymark/evidence/pki/revocation_internal.h"

namespace daymark::collateral {

namespace {

struct WantedRim {
  std::string id;
  std::string version;
};

/// The IDs are those that NVIDIA's own verifiers request.
std::vector<WantedRim> wanted_rims(const evidence::GenuineDevice& device,
                                   const evidence::SpdmReport& report) {
  using enum evidence::OpaqueType;
  const auto stated = [&](evidence::OpaqueType type) {
    const std::string_view text = text_of(report.find(type).value_or(ByteView()));
    return ascii_upper(trim(text.substr(0, text.find('\0'))));
  };
  std::string vbios = ascii_upper(device.vbios);
  std::erase(vbios, '.');
  // A switch does not state its board.
  if (device.type == "switch") return {{"NV_SWITCH_BIOS_5612_0002_890_" + vbios, device.vbios}};
  std::string chip = stated(chip_info);
  if (chip.empty()) chip = device.certified.model.substr(0, device.certified.model.find(' '));
  const std::string driver = chip.starts_with("GH") ? "DRIVER_GH100" : "CC_DRIVER_" + chip;
  return {{fmt::format("NV_GPU_{}_{}", driver, device.driver), device.driver},
          {fmt::format("NV_GPU_VBIOS_{}_{}_{}_{}", stated(project), stated(project_sku),
                       stated(chip_sku), vbios),
           device.vbios}};
}

/// An ID becomes part of a URL and of a file name.
bool is_rim_id_character(char c) {
  return (c >= '0' && c <= '9') || (ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z') || c == '_' ||
         c == '.' || c == '-';
}

/// `content` has fewer than 256 bytes.
std::string der_element(Byte tag, std::string_view content) {
  std::string out(1, static_cast<char>(tag));
  if (content.size() >= 0x80) out += '\x81';
  out += static_cast<char>(content.size());
  return out.append(content);
}

/// RFC 6960 §4.1.1. It has no nonce, because the response is saved for later use.
std::string ocsp_request(const evidence::RevocationSubject& subject) {
  namespace der = evidence::der;
  constexpr std::string_view sha384_oid = "\x60\x86\x48\x01\x65\x03\x04\x02\x02";
  const bool needs_zero = subject.serial.empty() || subject.serial.front() >= 0x80;
  const std::string serial = std::string(needs_zero ? 1 : 0, '\0').append(text_of(subject.serial));
  std::string out = der_element(der::sequence, der_element(der::object_identifier, sha384_oid) +
                                                   der_element(der::null, {})) +
                    der_element(der::octet_string, text_of(subject.issuer->name_hash())) +
                    der_element(der::octet_string, text_of(subject.issuer->key_hash())) +
                    der_element(der::integer, serial);
  // These are CertID, Request, requestList, TBSRequest and OCSPRequest.
  for (int level = 0; level < 5; ++level)
    out = der_element(der::sequence, out);
  return out;
}

Outcome<Document> request_status(const evidence::RevocationSubject& subject, Downloads& downloads) {
  DAYMARK_TRY(const Download response,
              downloads.request(downloads.context().services.nvidia_ocsp, {},
                                {ocsp_request(subject), "application/ocsp-request"}));
  const auto answer = evidence::parse_ocsp(bytes_of(response.body));
  if (!answer) return response.reject(describe(Failure(answer.error())));
  // A revocation is saved like any other status. The verifier decides whether it is current.
  constexpr std::array signed_findings{errc::ocsp_revoked, errc::ocsp_held,    errc::ocsp_unknown,
                                       errc::ocsp_stale,   errc::ocsp_not_yet, errc::ocsp_no_end};
  const auto status = evidence::judge_answer(*answer, subject, {answer->produced_at, {}, {}});
  if (!status && std::ranges::count(signed_findings, status.error().code) == 0)
    return response.reject(describe(Failure(status.error())));
  const evidence::OcspSingle& first = answer->statuses.front();
  return Document{response.body, "der",
                  first.next_update.value_or(first.this_update + minutes(60))};
}

void fetch_statuses(std::span<const evidence::RevocationSubject> subjects, Downloads& downloads) {
  for (const evidence::RevocationSubject& subject : subjects) {
    const std::string name = fmt::format("nvidia-ocsp-{:.16}", to_hex(subject.fingerprint));
    if (!downloads.has_result(name)) downloads.save(name, request_status(subject, downloads));
  }
}

/// Also fetches the statuses of the RIM's signers.
Outcome<Document> request_rim(const WantedRim& wanted, const evidence::RimVerifier& verifier,
                              Downloads& downloads) {
  DAYMARK_TRY(const Download response,
              downloads.request(downloads.context().services.nvidia_rim, "/v1/rim/" + wanted.id));
  const auto tree = evidence::JsonTree::parse(response.body);
  const auto xml = tree ? tree->root()["rim"].bytes() : std::nullopt;
  if (!xml) return response.reject();
  const auto rim = verifier.verify(*xml);
  if (!rim) return response.reject(describe(Failure(rim.error())));
  if (!equals_ignore_case(rim->content().version, wanted.version)) return response.reject();
  fetch_statuses(rim->revocable(), downloads);
  return Document{std::string(text_of(*xml)), "xml", rim->valid_until()};
}

}  // namespace

Result<void> fetch_nvidia(const evidence::EvidenceItem& item, const VendorTrust& trust,
                          Downloads& downloads) {
  if (!item) return fail(item.error());
  const FetchContext& context = downloads.context();
  // What the sender says about the nonce and the architecture does not matter here.
  evidence::NvidiaEvidence bare;
  bare.report = item->report;
  bare.chain = item->chain.empty() ? evidence::unwrap_redfish_chain(context.chain) : item->chain;
  const evidence::EvidenceVerdict verdict = trust.reports.verify(bare, {std::nullopt, context.now});
  if (!verdict.device) return fail(verdict.reason);
  DAYMARK_TRY(const evidence::VerifiedChain chain, trust.chains.verify(bare.chain));
  fetch_statuses(chain.revocable(), downloads);
  DAYMARK_TRY(const evidence::SpdmReport report, evidence::parse_report(bare.report));
  for (const WantedRim& wanted : wanted_rims(*verdict.device, report)) {
    if (wanted.version.empty() || !std::ranges::all_of(wanted.id, is_rim_id_character))
      return fail(errc::rim_unstated);
    const std::string name = "nvidia-rim-" + wanted.id;
    if (!downloads.has_result(name))
      downloads.save(name, request_rim(wanted, trust.rims, downloads));
  }
  return ok();
}

}  // namespace daymark::collateral
