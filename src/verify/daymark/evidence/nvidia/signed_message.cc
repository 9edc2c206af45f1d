#include <openssl/evp.h>

#include "daymark/evidence/errors.h"
#include "daymark/evidence/nvidia/signed_message_internal.h"

namespace daymark::evidence {

namespace {

constexpr std::string_view signing_prefix = "dmtf-spdm-v1.2.*";
constexpr std::size_t signing_prefixes = 4;
constexpr std::string_view signing_purpose = "responder-measurements signing";
/// The purpose is right-aligned in a field of this size.
constexpr std::size_t signing_purpose_size = 36;
constexpr std::size_t spdm_hash_size = 48;

}  // namespace

std::vector<Byte> spdm_signing_message(ByteView signed_bytes) {
  std::string text;
  for (std::size_t i = 0; i < signing_prefixes; ++i)
    text += signing_prefix;
  text.append(signing_purpose_size - signing_purpose.size(), '\0');
  text += signing_purpose;
  const ByteView head = bytes_of(text);
  std::vector<Byte> out(head.begin(), head.end());
  out.resize(head.size() + spdm_hash_size);
  const bool hashed = EVP_Digest(signed_bytes.data(), signed_bytes.size(), out.data() + head.size(),
                                 nullptr, EVP_sha384(), nullptr) == 1;
  return hashed ? out : std::vector<Byte>{};
}

Result<void> check_report_signature(const VerifiedChain& chain, const SpdmReport& report) {
  if (report.version == SpdmVersion::v1_1) {
    return chain.verify_signature(report.signed_bytes, report.signature);
  }
  const std::vector<Byte> message = spdm_signing_message(report.signed_bytes);
  if (message.empty()) return fail(errc::evidence_signature, field::report);
  return chain.verify_signature(message, report.signature);
}

}  // namespace daymark::evidence
