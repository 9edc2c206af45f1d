#include "evidence/tpm.h"

#include "daymark/base/file.h"
#include "daymark/crypto/key_file.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/evidence_file.h"
#include "daymark/evidence/evidence_text_internal.h"
#include "daymark/evidence/pki/pem.h"
#include "daymark/evidence/tpm/tpm_activation.h"
#include "daymark/evidence/tpm/tpm_quote_file.h"

namespace daymark::cli {

namespace {

/// One certificate, DER or PEM.
Outcome<std::vector<Byte>> read_certificate(const std::string& file) {
  DAYMARK_TRY(auto content, read_file(file, evidence::chain_text_max));
  if (!text_of(content).contains("-----BEGIN")) return content;
  DAYMARK_TRY(const auto all, about(evidence::parse_pem_certificates(text_of(content)), file));
  return all.front();
}

using Bytes = std::vector<Byte>;

/// Leaves `out` as it is where no file was named.
template <class Target>
Outcome<void> read_into(const std::string& file, std::size_t most, Target& out) {
  if (file.empty()) return {};
  DAYMARK_TRY(Bytes content, read_file(file, most));
  if (content.empty()) return refuse(errc::tpm_part_empty, file);
  auto inside = evidence::bytes_in_text(content);
  out = inside ? *std::move(inside) : std::move(content);
  return {};
}

Outcome<void> read_signer(const std::string& file, crypto::PublicKey& out) {
  if (file.empty()) return {};
  DAYMARK_TRY(const auto keys, crypto::read_public_keys(file));
  out = keys.sign;
  return {};
}

Outcome<void> read_parts(const TpmFiles& files, evidence::TpmParts& out) {
  DAYMARK_CHECK(read_into(files.signature, evidence::tpmt_signature_max, out.signature));
  DAYMARK_CHECK(read_into(files.pcrs, evidence::pcr_file_max, out.pcrs));
  if (!files.event_log.empty()) {
    // Some clouds' kernels show one of no bytes, and the verdict says so.
    DAYMARK_TRY(out.log, read_file(files.event_log, evidence::event_log_max));
  }
  return read_into(files.quote, evidence::evidence_file_max, out.quote);
}

Outcome<void> read_trust(const TpmFiles& files, evidence::TpmQuoteOptions& out) {
  DAYMARK_CHECK(read_into(files.key, evidence::tpm_key_file_max, out.key));
  DAYMARK_CHECK(read_into(files.enrolment, evidence::evidence_file_max, out.enrolment));
  DAYMARK_CHECK(read_signer(files.maker, out.maker));
  DAYMARK_CHECK(read_into(files.activation, evidence::tpm_activation_max, out.activation));
  DAYMARK_CHECK(read_signer(files.challenger, out.challenger));
  if (!files.endorsement.empty()) {
    DAYMARK_TRY(out.endorsement, read_certificate(files.endorsement));
  }
  if (!files.authorities.empty()) {
    DAYMARK_TRY(out.authorities, read_text(files.authorities, evidence::authorities_text_max));
    if (out.authorities.empty()) return refuse(errc::tpm_part_empty, files.authorities);
  }
  if (files.reference.empty()) return {};
  DAYMARK_TRY(const auto content, read_file(files.reference, evidence::pcr_file_max));
  DAYMARK_TRY(out.reference, about(evidence::parse_pcr_values(content, {}), files.reference));
  return {};
}

}  // namespace

void add_tpm_options(CLI::App& command, TpmFiles& files) {
  const auto add = [&](const char* name, std::string& value, const char* words) {
    return command.add_option(name, value, words)->group("TPM");
  };
  add("--signature", files.signature,
      "Signature file for a raw TPM statement or a host description");
  add("--ak", files.key, "The attestation key that you trust (TPM public area, DER or PEM)");
  add("--pcrs", files.pcrs, "PCR values (a tpm2_quote file, tpm2_pcrread output, or JSON)");
  add("--event-log", files.event_log, "Boot event log (crypto-agile format)");
  add("--ek", files.endorsement, "Endorsement certificate (DER or PEM)");
  add("--authorities", files.authorities,
      "CA certificates that you trust to issue endorsement certificates (PEM)");
  add("--reference-pcrs", files.reference,
      "PCR values that you expect (tpm2_pcrread output, or JSON)");
  add("--quote", files.quote, "TPM quote that covers a host description");
  CLI::Option* const maker =
      add("--maker", files.maker, "Public key of the maker who signed the --enrolment record");
  add("--enrolment", files.enrolment,
      "The maker's enrolment record for the TPM; an alternative to --ak")
      ->needs(maker);
  CLI::Option* const challenger =
      add("--challenger", files.challenger,
          "Public key of the challenger who signed the --activation transcript");
  add("--activation", files.activation,
      "A challenger's transcript of a TPM credential activation; an alternative to --ak")
      ->needs(challenger);
}

Outcome<void> read_tpm_files(const TpmFiles& files, evidence::Question& question) {
  DAYMARK_CHECK(read_parts(files, question.tpm_parts));
  return read_trust(files, question.tpm);
}

}  // namespace daymark::cli
