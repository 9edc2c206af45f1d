#include "daymark/dossier/exhibit.h"

#include <array>

#include "daymark/base/shell.h"
#include "daymark/dossier/phrases_internal.h"

namespace daymark::dossier {

namespace {

using report::Translated;

const std::array<Translated, 30> file_titles{{phrase::gpu_report,
                                              phrase::reference_values,
                                              phrase::certificates,
                                              phrase::revocation_response,
                                              phrase::tpm_statement,
                                              phrase::tpm_signature,
                                              phrase::pcr_values,
                                              phrase::boot_log,
                                              phrase::host_description,
                                              phrase::tpm_activation,
                                              phrase::token,
                                              phrase::governor_attestation,
                                              phrase::gpu_bundle,
                                              phrase::usage_proof,
                                              phrase::model_signature,
                                              phrase::host_audit,
                                              phrase::egress_record,
                                              phrase::stocktake_challenge,
                                              phrase::auditor_list,
                                              phrase::stocktake_answer,
                                              phrase::stocktake_record,
                                              phrase::written_answers,
                                              phrase::attachment,
                                              phrase::public_key,
                                              phrase::secret_key,
                                              phrase::not_used,
                                              phrase::charter,
                                              phrase::measurement_list,
                                              phrase::cloud_answer,
                                              phrase::collateral}};

}  // namespace

const Translated& title_of(FileKind kind) {
  return file_titles.at(static_cast<std::size_t>(kind));
}

Finding finding_of(Proof proof, Bearing bearing, Errc reason, Level level) {
  Finding out;
  out.proof = proof;
  out.bearing = bearing;
  out.reason = reason;
  out.level = level;
  return out;
}

Translated in_every_language(const std::string& text) {
  return {text, text, text};
}

std::string shell_word(const std::string& text) {
  // A file name must not be taken for an option.
  return shell_quoted(text.starts_with('-') ? "./" + text : text);
}

}  // namespace daymark::dossier
