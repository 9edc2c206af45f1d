// The log of every decision about one owner's sealed data. A third party can read which chip
// received the key under which policy, and evaluate every request again.
//
//   log   = CBOR sequence: ["daymark-releases-v1", header of the sealed data], then entries
//   entry = [record, policy, request]
//
// The owner signs each record, and each record names the previous one. A grant contains its record,
// so its holder can prove that a log omits it.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/sealing/judge.h"
#include "daymark/sealing/release.h"

namespace daymark::sealing {

/// Enough for about 30,000 requests.
inline constexpr std::size_t log_size_max = 256UL << 20;

/// Anyone can send requests that are refused, so refusals must not fill the log. A refused request
/// above the first limit is logged without its content. Once refusals reach the second limit, they
/// are no longer logged.
inline constexpr std::size_t refused_request_kept = 64UL << 10;
inline constexpr std::size_t refusals_size_max = 16UL << 20;

struct LogEntry {
  Release release;
  Digest digest{};  ///< Digest of the record, which the next record names.
  std::string_view policy;
  ByteView request;  ///< Empty for a large request that was refused.
};

/// A log whose signatures and hash chain have been verified. It points into the file's content.
struct ReleaseLog {
  FoundHeader sealed;
  std::vector<LogEntry> entries;

  /// True if the data was already released to this key.
  [[nodiscard]] bool has_released(const crypto::ExchangePublicKey& key) const;
};

/// A log without entries.
[[nodiscard]] std::vector<Byte> begin_log(ByteView header);
/// Errors: errc::sealing_form, errc::cbor_*; errc::releases_chain and those of verify_release, with
/// the subject "entry N".
[[nodiscard]] Outcome<ReleaseLog> read_log(ByteView file);
[[nodiscard]] bool is_release_log(ByteView file);
/// Appends the next entry, which must outlive the log. Errors: those of read_log.
[[nodiscard]] Outcome<void> extend_log(ReleaseLog& log, ByteView entry);

/// The owner's keys and log, and the policy to apply.
struct ReleaseDesk {
  const crypto::SecretKey& sign;
  const DataKey& data;
  const ReleaseLog& log;
  std::string_view policy;  ///< The text of question.policy.
  const JudgeQuestion& question;
};

/// The decision on a request.
struct ReleaseAnswer {
  std::vector<Byte> entry;  ///< Append this to the log before you hand out the grant.
  Release release;
  /// The encoded grant, or the reason for the refusal.
  Outcome<std::vector<Byte>> grant;
  Level level = Level::declared;  ///< The level of the request's attestation.
  bool under_trial = false;
};

/// Evaluates the request and, if it meets the policy, encrypts the data key to it. A record is
/// written in either case. Each request is granted at most once. Errors, for which there is no
/// record: those of parse_request, and the reason for a refusal that no longer fits in the log.
[[nodiscard]] Outcome<ReleaseAnswer> answer_request(ByteView request, const ReleaseDesk& desk,
                                                    Random& random);

/// Returns a policy's zone, if it has one that round trips must prove.
using ZoneOf = std::function<Outcome<std::optional<geo::Zone>>(const ReleasePolicy& policy)>;

/// Evaluates every request again at the time of its record, and compares the result with the log.
/// Whether a challenge was answered can't be checked and is taken from the owner's record. Errors:
/// errc::releases_judged with the number of the entry.
[[nodiscard]] Outcome<void> judge_log(const ReleaseLog& log, const ZoneOf& zone_of);

}  // namespace daymark::sealing
