#include "verify/evidence_tpm.h"

namespace daymark::cli {

void add_tpm_options(CLI::App& command, evidence::TpmFiles& files) {
  const auto add = [&](const char* name, std::string& value, const char* words) {
    return command.add_option(name, value, words)->group("TPM");
  };
  add("--signature", files.signature,
      "Signature file for a raw TPM statement or a host description");
  add("--ak", files.key, "The attestation key that you trust (TPM public area, DER or PEM)");
  add("--pcrs", files.pcrs, "PCR values (a tpm2_quote file, tpm2_pcrread output, or JSON)");
  add("--event-log", files.event_log,
      "Boot event log (crypto-agile format), or a TDX guest's CCEL or dstack log");
  add("--ek", files.endorsement, "Endorsement certificate (DER or PEM)");
  add("--tpm-authorities", files.authorities,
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

}  // namespace daymark::cli
