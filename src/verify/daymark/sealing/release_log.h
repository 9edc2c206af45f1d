// All that became of requests for one owner's data: a stranger reads what was released to which
// chip, by which policy, and judges every request anew.
//
//   log   = CBOR sequence: ["daymark-releases-v1", header of the sealed data], then entries
//   entry = [record, policy, request]
//
// The owner signs each record, which names the one before. A grant is such a record too: whoever
// holds one can show that a log lacks it.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/sealing/judge.h"
#include "daymark/sealing/release.h"

namespace daymark::sealing {

/// Room for some 30,000 requests.
inline constexpr std::size_t log_size_max = 256UL << 20;

/// Anybody can send requests that are refused, so these must not fill the log. Of a larger one the
/// log keeps only the record, and once refusals take so much room they are no longer noted.
inline constexpr std::size_t refused_request_kept = 64UL << 10;
inline constexpr std::size_t refusals_size_max = 16UL << 20;

struct LogEntry {
  Release release;
  Digest digest{};  ///< of the record: what the next one names
  std::string_view policy;
  ByteView request;  ///< empty for a large one that was refused
};

/// A log whose records are signed by the owner and follow each other. Views the file.
struct ReleaseLog {
  FoundHeader sealed;
  std::vector<LogEntry> entries;

  /// Whether the data were released to this key before.
  [[nodiscard]] bool has_released(const crypto::ExchangePublicKey& key) const;
};

/// A log without entries.
[[nodiscard]] std::vector<Byte> begin_log(ByteView header);
/// Errors: errc::sealing_form, errc::cbor_*; errc::releases_chain and those of verify_release,
/// about "entry N".
[[nodiscard]] Outcome<ReleaseLog> read_log(ByteView file);
[[nodiscard]] bool is_release_log(ByteView file);
/// Adds the next entry, which the log then views. Errors: those of read_log.
[[nodiscard]] Outcome<void> extend_log(ReleaseLog& log, ByteView entry);

/// Who decides on requests, and about what.
struct ReleaseDesk {
  const crypto::SecretKey& sign;
  const DataKey& data;
  const ReleaseLog& log;
  std::string_view policy;  ///< text of question.policy
  const JudgeQuestion& question;
};

/// What a request led to.
struct ReleaseAnswer {
  std::vector<Byte> entry;  ///< goes to the end of the log, before anything is handed out
  Release release;
  /// print_grant's, or the reason of the refusal.
  Outcome<std::vector<Byte>> grant;
  Level level = Level::declared;  ///< of the attestation that was released to
  bool under_trial = false;
};

/// Judges the request, seals the data key to it where it is met, and writes the record either way.
/// A request is released to once. Errors, of which no record is made: those of parse_request, and
/// the reason of a refusal for which the log has no room.
[[nodiscard]] Outcome<ReleaseAnswer> answer_request(ByteView request, const ReleaseDesk& desk,
                                                    Random& random);

/// The zone that a policy asks for, where round trips have to show one.
using ZoneOf = std::function<Outcome<std::optional<geo::Zone>>(const ReleasePolicy& policy)>;

/// Judges all requests anew, each at the time of its record: whether each led to what the log says.
/// Whether a challenge was answered is the owner's word. Errors: errc::releases_judged with the
/// number of the entry.
[[nodiscard]] Outcome<void> judge_log(const ReleaseLog& log, const ZoneOf& zone_of);

}  // namespace daymark::sealing
