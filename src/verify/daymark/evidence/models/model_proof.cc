#include "daymark/evidence/models/model_proof.h"

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/models/timestamp_token.h"

namespace daymark::evidence {

namespace {

void list_unjudged(const ModelBundle& bundle, const TrustedRoot& root, ModelProof& out) {
  const auto list = [&out](std::string_view question, std::string words) {
    out.grounds.push_back({question, Finding::not_judged, {}, std::move(words)});
  };
  if (root.logs.empty() && !bundle.log_entries.empty()) {
    list("log entry",
         fmt::format("{} entries, but no trusted log was given", bundle.log_entries.size()));
  }
  if (root.timestamp_authorities.empty() && !bundle.timestamps.empty()) {
    list("timestamp", fmt::format("{} timestamps, but no timestamp authority was given",
                                  bundle.timestamps.size()));
  }
  for (const std::string& name : root.unread)
    list("log key", fmt::format("{}: its key or ID has an unsupported type", name));
}

Result<void> judge_entries(const ModelBundle& bundle, const TrustedRoot& root,
                           const LoggedSignature& about, ModelProof& out) {
  if (root.logs.empty()) return ok();
  if (bundle.log_entries.empty()) return fail(errc::sigstore_log_missing, field::logged_signature);
  std::size_t held = 0;
  for (const LogEntry& entry : bundle.log_entries) {
    const auto verified = verify_log_entry(entry, root, about);
    if (!verified && verified.error().code != errc::sigstore_log_unknown) {
      return fail(verified.error());
    }
    if (!verified) {
      out.grounds.push_back({"log entry", Finding::unknown, verified.error(),
                             "from a log that is not in the trust root"});
      continue;
    }
    ++held;
    const auto time = verified->time();
    if (time) out.times.push_back(*time);
    out.grounds.push_back(
        {"log entry",
         Finding::held,
         {},
         fmt::format("{}, entry {}, logged {}", verified->log(), entry.index,
                     time ? "at " + to_rfc3339(*time) : "at an unverified time")});
  }
  if (held == 0) return fail(errc::sigstore_log_unknown, field::logged_signature);
  // An offline verifier sees one checkpoint, so it cannot tell whether the log shows everyone the
  // same history.
  out.grounds.push_back(
      {"one history",
       Finding::not_judged,
       {},
       "an offline check cannot show whether the log presents the same history to others"});
  out.grounds.push_back({"envelope hash",
                         Finding::not_judged,
                         {},
                         "the entry's hash of the envelope as it was sent to the log"});
  return ok();
}

ProofGround timestamp_ground(const Result<UnixMillis>& time) {
  if (time) return {"timestamp", Finding::held, {}, to_rfc3339(*time)};
  return {"timestamp", Finding::unknown, time.error(),
          "from an authority that the trust root does not list for that time"};
}

Result<void> judge_timestamps(const ModelBundle& bundle, const TrustedRoot& root,
                              const LoggedSignature& about, ModelProof& out) {
  if (root.timestamp_authorities.empty()) return ok();
  for (const std::vector<Byte>& one : bundle.timestamps) {
    const auto time = verify_timestamp(one, about.signature, root.timestamp_authorities);
    if (!time && time.error().code != errc::sigstore_timestamp) return fail(time.error());
    if (time) out.times.push_back(*time);
    out.grounds.push_back(timestamp_ground(time));
  }
  return ok();
}

}  // namespace

Result<ModelProof> judge_proof(const ModelBundle& bundle, const TrustedRoot& root,
                               const LoggedSignature& about) {
  ModelProof out;
  DAYMARK_CHECK(judge_entries(bundle, root, about, out));
  DAYMARK_CHECK(judge_timestamps(bundle, root, about, out));
  list_unjudged(bundle, root, out);
  return out;
}

}  // namespace daymark::evidence
