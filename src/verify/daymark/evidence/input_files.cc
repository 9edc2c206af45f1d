#include "daymark/evidence/input_files.h"

#include <utility>

#include "daymark/base/file.h"
#include "daymark/crypto/key_file.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/evidence_file.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/pki/pem.h"
#include "daymark/evidence/tpm/tpm_activation.h"
#include "daymark/evidence/tpm/tpm_quote_file.h"

namespace daymark::evidence {

namespace {

/// One CoRIM can describe implementations, devices or both.
void add_corim(const std::string& file, ByteView content, const std::optional<VerifyingKey>& key,
               ReferenceSet& out) {
  const auto no_key = fail(errc::verifying_key_missing);
  out.corims.push_back({file, key ? verify_corim(content, *key) : no_key});
  out.device_corims.push_back({file, key ? verify_device_corim(content, *key) : no_key});
}

/// Reads one certificate in DER or PEM format.
Outcome<std::vector<Byte>> read_certificate_file(const std::string& file) {
  DAYMARK_TRY(auto content, read_file(file, chain_text_max));
  if (!daymark::text_of(content).contains("-----BEGIN")) return content;
  DAYMARK_TRY(const auto all, about(parse_pem_certificates(daymark::text_of(content)), file));
  return all.front();
}

/// Reads a file that contains bytes, raw or encoded as text. Does nothing if `file` is empty.
template <class Target>
Outcome<void> read_tpm_part(const std::string& file, std::size_t limit, Target& out) {
  if (file.empty()) return {};
  DAYMARK_TRY(std::vector<Byte> content, read_file(file, limit));
  if (content.empty()) return refuse(errc::tpm_part_empty, file);
  auto decoded = bytes_in_text(content);
  out = decoded ? *std::move(decoded) : std::move(content);
  return {};
}

Outcome<void> read_signer_file(const std::string& file, crypto::PublicKey& out) {
  if (file.empty()) return {};
  DAYMARK_TRY(const auto keys, crypto::read_public_keys(file));
  out = keys.sign;
  return {};
}

Outcome<void> read_tpm_parts(const TpmFiles& files, TpmParts& out) {
  DAYMARK_CHECK(read_tpm_part(files.signature, tpmt_signature_max, out.signature));
  DAYMARK_CHECK(read_tpm_part(files.pcrs, pcr_file_max, out.pcrs));
  if (!files.event_log.empty()) {
    // Some cloud kernels expose an empty event log. The verdict reports that.
    DAYMARK_TRY(out.log, read_file(files.event_log, event_log_max));
  }
  return read_tpm_part(files.quote, evidence_file_max, out.quote);
}

Outcome<void> read_tpm_trust(const TpmFiles& files, TpmQuoteOptions& out) {
  DAYMARK_CHECK(read_tpm_part(files.key, tpm_key_file_max, out.key));
  DAYMARK_CHECK(read_tpm_part(files.enrolment, evidence_file_max, out.enrolment));
  DAYMARK_CHECK(read_signer_file(files.maker, out.maker));
  DAYMARK_CHECK(read_tpm_part(files.activation, tpm_activation_max, out.activation));
  DAYMARK_CHECK(read_signer_file(files.challenger, out.challenger));
  if (!files.endorsement.empty()) {
    DAYMARK_TRY(out.endorsement, read_certificate_file(files.endorsement));
  }
  if (!files.authorities.empty()) {
    DAYMARK_TRY(out.authorities, read_text(files.authorities, authorities_text_max));
    if (out.authorities.empty()) return refuse(errc::tpm_part_empty, files.authorities);
  }
  if (files.reference.empty()) return {};
  DAYMARK_TRY(const auto content, read_file(files.reference, pcr_file_max));
  DAYMARK_TRY(out.reference, about(parse_pcr_values(content, {}), files.reference));
  return {};
}

}  // namespace

Outcome<std::optional<VerifyingKey>> read_verifying_key(const std::string& path) {
  if (path.empty()) return std::nullopt;
  DAYMARK_TRY(const std::string text, read_text(path, key_text_max));
  return about(VerifyingKey::from_text(text), path);
}

Outcome<ReferenceSet> read_references(std::span<const std::string> files,
                                      const RimVerifier& verifier,
                                      const std::optional<VerifyingKey>& corim_key) {
  ReferenceSet out;
  for (const std::string& file : files) {
    DAYMARK_TRY(auto written, read_file(file, rim_size_max));
    const auto content = unwrapped(std::move(written));
    if (is_token_file(content)) {
      add_corim(file, content, corim_key, out);
    } else {
      out.references.push_back({file, verifier.verify(content)});
    }
  }
  return out;
}

Outcome<void> read_tpm_files(const TpmFiles& files, Question& question) {
  DAYMARK_CHECK(read_tpm_parts(files, question.tpm_parts));
  return read_tpm_trust(files, question.tpm);
}

Outcome<TrustedRoot> read_trusted_root(const std::string& root_file,
                                       std::span<const std::string> log_keys,
                                       const std::string& timestamp_authority) {
  TrustedRoot out;
  if (!root_file.empty()) {
    DAYMARK_TRY(const std::string text, read_text(root_file, trusted_root_max));
    DAYMARK_TRY(out, about(parse_trusted_root(text), root_file));
  }
  for (const std::string& file : log_keys) {
    DAYMARK_TRY(const std::string text, read_text(file, key_text_max));
    DAYMARK_TRY(const auto key, about(VerifyingKey::from_text(text), file));
    add_log_key(out, key);
  }
  if (!timestamp_authority.empty()) {
    DAYMARK_TRY(const std::string text, read_text(timestamp_authority, key_text_max));
    DAYMARK_CHECK(about(add_timestamp_authority(out, text), timestamp_authority));
  }
  return out;
}

}  // namespace daymark::evidence
