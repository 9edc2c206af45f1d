// The problems that an authority and its signers know of, as GET /problems reports them.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::authority {

/// The codes are stable. Each is also a value of the label `code` of the metric daymark_problem.
namespace problem_code {
inline constexpr std::string_view log_behind = "log_behind";
inline constexpr std::string_view witness_unreachable = "witness_unreachable";
inline constexpr std::string_view mirror_unreachable = "mirror_unreachable";
inline constexpr std::string_view terms_invalid = "terms_invalid";
inline constexpr std::string_view batch_waiting = "batch_waiting";
inline constexpr std::string_view batch_refused = "batch_refused";
inline constexpr std::string_view batch_geofence = "batch_geofence";
inline constexpr std::string_view gate_opened = "gate_opened";
inline constexpr std::string_view peer_refuses = "peer_refuses";
inline constexpr std::string_view hosts_silent = "hosts_silent";
inline constexpr std::string_view usage_unconfirmed = "usage_unconfirmed";
inline constexpr std::array all{log_behind,     witness_unreachable, mirror_unreachable,
                                terms_invalid,  batch_waiting,       batch_refused,
                                batch_geofence, gate_opened,         peer_refuses,
                                hosts_silent,   usage_unconfirmed};
}  // namespace problem_code

struct Problem {
  std::string code;
  std::string message;  ///< What is wrong, in English sentences.
  std::string fix;      ///< What to do about it.

  friend bool operator==(const Problem&, const Problem&) = default;
};

/// A host that has stopped sending attestations for some of its GPUs.
struct SilentHost {
  std::string host;  ///< The name that it reported, or else a GPU's chip ID.
  UnixMillis since;

  friend bool operator==(const SilentHost&, const SilentHost&) = default;
};

inline constexpr std::size_t silent_hosts_max = 256;

struct ProblemReport {
  std::vector<Problem> problems;  ///< The most serious comes first.
  /// False for the first seconds after a start, until the witnesses and mirrors have been queried.
  bool peers_checked = true;
  /// False if the authority is of an earlier release, which reports no problems.
  bool supported = true;
  bool issues_licences = false;  ///< True if the authority drafts licences on a schedule.
  /// True if `last_backup` is meaningful: the store is a directory and the reader is not a host.
  bool tracks_backups = false;
  std::optional<UnixMillis> last_backup;
  // The next four are what list_expiries needs. An authority of an earlier release sends none.
  std::optional<UnixMillis> charter_end =
      {};  ///< A logged renewal counts during its notice period.
  std::optional<UnixMillis> certificate_end = {};
  std::optional<UnixMillis> licences_start = {};  ///< Of the newest batch's shortest licence.
  std::optional<UnixMillis> licences_end = {};
  /// At most silent_hosts_max, the longest silent first. Hosts and monitors get none.
  std::vector<SilentHost> silent_hosts = {};

  friend bool operator==(const ProblemReport&, const ProblemReport&) = default;
};

[[nodiscard]] std::string print_problems(const ProblemReport& report);

/// The texts of the result are bounded and safe to print. Errors: errc::json_*,
/// errc::time_malformed.
[[nodiscard]] Outcome<ProblemReport> parse_problems(std::string_view json);

/// Adds the end of the certificate that a client was shown, which may be a proxy's. 0 is ignored.
void note_certificate(ProblemReport& report, UnixMillis end);

/// The longest reason that a signer may give for refusing a draft, in bytes.
inline constexpr std::size_t refusal_reason_max = 512;

}  // namespace daymark::authority
