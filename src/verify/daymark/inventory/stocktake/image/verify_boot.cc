#include "daymark/inventory/stocktake/image/verify_boot.h"

#include "daymark/evidence/tpm/tpm_activation.h"
#include "daymark/inventory/stocktake/image/errors.h"

namespace daymark::stocktake {

namespace {

std::vector<unsigned> fewest_differences(const ImagePcrs& measured,
                                         const std::vector<ImagePcrs>& approved) {
  std::vector<unsigned> out(image_pcr_numbers.begin(), image_pcr_numbers.end());
  for (const ImagePcrs& image : approved) {
    std::vector<unsigned> different;
    for (std::size_t i = 0; i < image.size(); ++i)
      if (image.at(i) != measured.at(i)) different.push_back(image_pcr_numbers.at(i));
    if (different.size() < out.size()) out = std::move(different);
  }
  return out;
}

}  // namespace

Result<VerifiedBoot> VerifiedBoot::verify(const HostStatement& statement,
                                          const ImageRequirement& requirement) {
  if (!statement.boot) return fail(errc::image_required);
  const BootEvidence& boot = *statement.boot;
  const auto activation = evidence::open_tpm_activation(boot.activation, requirement.collector);
  if (!activation) return fail(errc::image_key_unbound);
  const auto key = evidence::AttestationKey::parse(activation->content().attestation);
  if (!key) return fail(errc::image_key_unbound);
  std::vector<Digest> values(boot.firmware.begin(), boot.firmware.end());
  values.insert(values.end(), boot.image.begin(), boot.image.end());
  const auto quoted = key->verify_quote(boot.quote, findings_digest(statement), std::move(values));
  // Root can give unused PCRs any value, so the quote must select exactly the expected ones.
  if (!quoted || quoted->mask != boot_pcr_mask) return fail(errc::image_quote);
  VerifiedBoot out;
  DAYMARK_TRY(out.endorsement_key_, endorsement_fingerprint(activation->content().endorsement));
  out.certificate_ = activation->content().certificate;
  out.firmware_ = boot.firmware;
  out.image_ = boot.image;
  out.unapproved_pcrs_ = fewest_differences(boot.image, requirement.approved);
  return out;
}

Result<void> VerifiedBoot::check_accepted(const MachineList& machines) const {
  if (machines.find(endorsement_key_) == nullptr) return fail(errc::image_tpm_unlisted);
  return unapproved_pcrs_.empty() ? ok() : fail(errc::image_not_approved);
}

}  // namespace daymark::stocktake
