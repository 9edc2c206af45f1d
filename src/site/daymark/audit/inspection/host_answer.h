// Produces this host's answer to a stocktake challenge.
//
//   DAYMARK_CHECK(check_window(request.challenge, clock.now()));
//   DAYMARK_TRY(const HostAnswer answer, answer_stocktake(request, environment));
//   write_file(path, answer.file);
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "daymark/audit/inspection/beacon_timing.h"
#include "daymark/audit/inspection/survey.h"
#include "daymark/base/level.h"
#include "daymark/inventory/stocktake/answer.h"

namespace daymark::inspection {

/// A challenge, together with what this host states about itself.
struct AnswerRequest {
  stocktake::Challenge challenge;
  Digest digest{};   ///< The digest of the challenge file.
  std::string host;  ///< This machine's name.
  /// The site, which is one of the challenge's sites if it has any. May be empty.
  std::string hall;
  /// The serial numbers of this server.
  std::vector<std::string> chassis = {};  // NOLINT(readability-redundant-member-init)
};

/// Signs a host description with the host's TPM.
using TpmSigner = std::function<Outcome<stocktake::TpmStatement>(ByteView description)>;

/// The devices and services that answer_stocktake uses. They must outlive the call.
struct AnswerEnvironment {
  const std::vector<device::Vendor>& vendors;
  TpmSigner vouch;
  Random& random;
  TimingOptions patience;
};

struct HostAnswer {
  std::vector<Byte> file;  ///< The file to send to the auditor.
  Survey survey;
  Outcome<stocktake::TpmStatement> tpm;  ///< The TPM's quote, or why there is none.
  std::vector<BeaconTiming> timings;

  /// Returns the evidence level of a GPU from `survey`.
  [[nodiscard]] Level level_of(const Accelerator& accelerator) const;
};

/// Returns `given`, or else this machine's name, in a form that is valid in host descriptions and
/// file names.
[[nodiscard]] std::string host_name(const std::string& given = {});

/// Errors: errc::inspection_early, errc::inspection_late with the times.
[[nodiscard]] Outcome<void> check_window(const stocktake::Challenge& challenge, UnixMillis now);

/// Looks up `named` among the challenge's sites, ignoring case. If `named` is empty, it returns the
/// only site, or an empty string if there are several. If the challenge has no sites, it returns
/// `named`. Errors: errc::inspection_hall, with the available names.
[[nodiscard]] Outcome<std::string> choose_site(const stocktake::Challenge& challenge,
                                               const std::string& named);

/// The GPUs sign first, then the TPM, and then the beacons measure, which takes a few seconds in
/// all. A step that fails is recorded in the result. Errors: errc::inspection_empty if no GPU can
/// be described.
[[nodiscard]] Outcome<HostAnswer> answer_stocktake(const AnswerRequest& request,
                                                   const AnswerEnvironment& environment);

// Names from version 0.2.
[[nodiscard]] inline Outcome<std::string> choose_hall(const stocktake::Challenge& challenge,
                                                      const std::string& named) {
  return choose_site(challenge, named);
}

}  // namespace daymark::inspection
