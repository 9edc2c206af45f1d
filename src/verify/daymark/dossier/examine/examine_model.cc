// Examines OpenSSF model signatures.
#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/dossier/context_internal.h"
#include "daymark/dossier/errors.h"
#include "daymark/evidence/models/model_signing.h"

namespace daymark::dossier::internal {

void examine_model(const evidence::NamedContent& file, const Context& context, Exhibit& out) {
  for (const TrustedKey& key : context.options.trust.keys) {
    const auto read = evidence::VerifyingKey::from_text(text_of(key.content));
    if (!read) continue;
    evidence::ModelTrust trust;
    trust.key = *read;
    trust.as_of = context.options.as_of;
    const auto signed_model = evidence::verify_model_bundle(text_of(file.content), trust);
    if (!signed_model) continue;
    const evidence::ModelStatement& model = signed_model->statement();
    Finding finding =
        finding_of(Proof::model, Bearing::declares, errc::dossier_model, Level::host_signed);
    finding.words = in_every_language(fmt::format("{}: {}, SHA-256 {}", model.name,
                                                  model.resources.size(), to_hex(model.digest)));
    support(finding, context.equipment.subject(),
            evidence::Basis::reported(evidence::Source::third_party, Level::host_signed, {}));
    out.findings.push_back(std::move(finding));
    out.command = "daymark verify model MODEL --model-signature " + shell_word(file.name);
    name_file(out, "--key", key.file);
    return;
  }
  out.findings.push_back(finding_of(Proof::model, Bearing::open, errc::dossier_unchecked));
}

}  // namespace daymark::dossier::internal
