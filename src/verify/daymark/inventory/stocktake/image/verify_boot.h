// Verifies which machine made an answer, and which program it was running.
//
// Each link is needed: the list names an endorsement key; the collector's credential activation
// shows that the attestation key is in that TPM; the quote binds the PCRs to the answer's key and
// findings; and the approved image never lets that key out, so the beacons measured this machine.
#pragma once

#include "daymark/inventory/stocktake/image/format.h"

namespace daymark::stocktake {

/// A boot that a TPM with a known endorsement key has attested. It need not be an approved one.
class VerifiedBoot {
 public:
  /// The caller must check that the statement answers the challenge with this requirement.
  /// Errors: errc::image_required, errc::image_key_unbound, errc::image_quote.
  [[nodiscard]] static Result<VerifiedBoot> verify(const HostStatement& statement,
                                                   const ImageRequirement& requirement);

  [[nodiscard]] const Digest& endorsement_key() const { return endorsement_key_; }

  /// It is empty, or certifies that key. Its issuer has not been checked.
  [[nodiscard]] const std::vector<Byte>& certificate() const { return certificate_; }

  [[nodiscard]] const FirmwarePcrs& firmware() const { return firmware_; }

  [[nodiscard]] const ImagePcrs& image() const { return image_; }

  /// The numbers of the PCRs that differ from the most similar approved image.
  [[nodiscard]] const std::vector<unsigned>& unapproved_pcrs() const { return unapproved_pcrs_; }

  /// Errors: errc::image_tpm_unlisted, errc::image_not_approved.
  [[nodiscard]] Result<void> check_accepted(const MachineList& machines) const;

 private:
  VerifiedBoot() = default;

  Digest endorsement_key_{};
  std::vector<Byte> certificate_;
  FirmwarePcrs firmware_{};
  ImagePcrs image_{};
  std::vector<unsigned> unapproved_pcrs_;
};

}  // namespace daymark::stocktake
