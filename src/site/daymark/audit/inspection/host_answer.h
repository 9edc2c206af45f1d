// One host answers a stocktake.
//
//   DAYMARK_CHECK(check_window(question.challenge, clock.now()));
//   DAYMARK_TRY(const HostAnswer answer, answer_stocktake(question, means));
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

/// What is asked, and where this host says that it stands.
struct AnswerRequest {
  stocktake::Challenge challenge;
  Digest digest{};   ///< of the challenge's file
  std::string host;  ///< this machine's name
  std::string hall;  ///< one of the challenge's, if it has any; may be empty
  /// Serial numbers of this server.
  std::vector<std::string> chassis = {};  // NOLINT(readability-redundant-member-init)
};

/// Lets the host's TPM sign a description.
using TpmSigner = std::function<Outcome<stocktake::TpmStatement>(ByteView description)>;

/// What an answer is made with. All that it names outlives the call.
struct AnswerEnvironment {
  const std::vector<device::Vendor>& vendors;
  TpmSigner vouch;
  Random& random;
  TimingOptions patience;
};

struct HostAnswer {
  std::vector<Byte> file;  ///< for the auditor
  Survey survey;
  Outcome<stocktake::TpmStatement> tpm;  ///< or why none signed
  std::vector<BeaconTiming> timings;

  /// On what the presence of an accelerator of `survey` rests.
  [[nodiscard]] Level level_of(const Accelerator& accelerator) const;
};

/// This machine's name, or `given` in its place, as descriptions and names of files take it.
[[nodiscard]] std::string host_name(const std::string& given = {});

/// Errors: errc::inspection_early, errc::inspection_late with the times.
[[nodiscard]] Outcome<void> check_window(const stocktake::Challenge& challenge, UnixMillis now);

/// The hall as the challenge writes it, whatever the case of `named`; without a name the only hall,
/// or none of several; `named` itself where the challenge has none. Errors:
/// errc::inspection_hall with the names there are.
[[nodiscard]] Outcome<std::string> choose_hall(const stocktake::Challenge& challenge,
                                               const std::string& named);

/// Takes seconds: accelerators sign, then the TPM, then the beacons measure. What can't be had is
/// named in the result; errc::inspection_empty where no accelerator can be described.
[[nodiscard]] Outcome<HostAnswer> answer_stocktake(const AnswerRequest& question,
                                                   const AnswerEnvironment& means);

}  // namespace daymark::inspection
