#include "daymark/node/installation/production/handover.h"

#include <filesystem>
#include <set>
#include <utility>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/log.h"
#include "daymark/base/path_exists.h"
#include "daymark/node/installation/production/secret_keys.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::installation {

namespace {

/// The authority's clock may be behind ours, and it needs the old key until it sees the change.
constexpr Millis key_deletion_delay = hours(1);
/// A clock that has been ahead for this long is no longer taken to be wrong.
constexpr Millis unwitnessed_handover_wait = days(1);
/// This is longer than any order can take to reach the log.
constexpr Millis handover_record_life = days(30);

struct HandoverRecord {
  std::string party;  ///< Release 0.2 records one party's name instead of the keys.
  UnixMillis binds_at;
  std::set<std::string> keys;  ///< Public keys in hexadecimal.
};

std::string handover_file(const Directory& directory) {
  return directory.law() + "/handover.json";
}

bool has_handover(const Directory& directory) {
  return path_exists(handover_file(directory));
}

bool lists_party_key(const order::Charter& charter, const crypto::PublicKey& key) {
  return charter.party_of(crypto::key_id(key)).has_value();
}

Outcome<HandoverRecord> read_handover(const Directory& directory) {
  constexpr std::size_t size_max = 16'384;
  const std::string file = handover_file(directory);
  DAYMARK_TRY(const std::string text, read_text(file, size_max));
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(text, {file}));
  HandoverRecord out;
  DAYMARK_TRY(out.party, required_text(document.root(), "party"));
  DAYMARK_TRY(const std::string binds_at, required_text(document.root(), "binds_at"));
  DAYMARK_TRY(out.binds_at, about(from_rfc3339(binds_at), file));
  if (const auto keys = document.root().find("keys")) {
    DAYMARK_TRY(const std::vector<JsonNode> items, keys->items());
    for (const JsonNode& item : items) {
      DAYMARK_TRY(std::string key, item.text());
      out.keys.insert(std::move(key));
    }
    return out;
  }
  for (const LocalKey& one : find_secret_keys(directory.keys())) {
    if (one.file == directory.secret_key(out.party) ||
        one.file == directory.secret_key(out.party + "-spare")) {
      out.keys.insert(to_hex(one.key.bytes));
    }
  }
  return out;
}

Outcome<void> delete_handover_file(const std::string& file) {
  std::error_code error;
  std::filesystem::remove(file, error);
  return error ? refuse(errc::file_not_written, file, error.message()) : Outcome<void>{};
}

}  // namespace

std::vector<std::string> party_key_files(const Directory& directory,
                                         const order::Charter& charter) {
  const std::vector<LocalKey> local = find_secret_keys(directory.keys());
  std::vector<std::string> out;
  for (const order::Party& party : charter.party_list()) {
    std::string file = file_of(local, party.key);
    if (file.empty()) file = file_of(local, party.spare);
    if (!file.empty()) out.push_back(std::move(file));
  }
  return out;
}

Outcome<std::size_t> record_handover(const Directory& directory, const order::Charter& current,
                                     const order::Charter& next, UnixMillis binds_at) {
  HandoverRecord record{{}, binds_at, {}};
  for (const LocalKey& one : find_secret_keys(directory.keys())) {
    const auto party = current.party_of(crypto::key_id(one.key));
    if (!party || lists_party_key(next, one.key)) continue;
    record.party = current.parties.at(*party).name;
    record.keys.insert(to_hex(one.key.bytes));
  }
  const std::size_t count = record.keys.size();
  if (count == 0) return count;
  if (has_handover(directory)) {
    DAYMARK_TRY(HandoverRecord earlier, read_handover(directory));
    record.keys.merge(earlier.keys);
  }
  const nlohmann::ordered_json out{
      {"party", record.party}, {"binds_at", to_rfc3339(binds_at)}, {"keys", record.keys}};
  DAYMARK_CHECK(write_text(handover_file(directory), print_json(out, 2) + "\n"));
  return count;
}

Outcome<void> finish_handover(const Directory& directory, const FetchCharter& fetch_charter,
                              Clock& clock, HandoverWait& wait) {
  // The wait starts again if the clock goes back or the authority does not respond.
  const HandoverWait before = std::exchange(wait, {});
  if (!has_handover(directory)) return {};
  DAYMARK_TRY(const HandoverRecord record, read_handover(directory));
  if (clock.now() < record.binds_at + key_deletion_delay) return {};

  DAYMARK_TRY(const CharterInForce reported, fetch_charter());
  DAYMARK_TRY(const order::Charter charter,
              about(order::parse_charter(reported.encoded), "charter"));
  const bool is_same = before.since && before.charter == charter.hash;
  wait = {charter.hash, is_same ? *before.since : clock.tick()};
  const bool has_waited = clock.tick() - *wait.since >= unwitnessed_handover_wait;
  if (!has_waited && !reported.witnessed_at) return {};
  const UnixMillis now = has_waited ? clock.now() : *reported.witnessed_at;
  bool is_waiting = false;
  for (const LocalKey& one : find_secret_keys(directory.keys())) {
    if (!record.keys.contains(to_hex(one.key.bytes))) continue;
    // The amendment may still be collecting signatures, or another one may have come first.
    if (lists_party_key(charter, one.key)) {
      is_waiting = true;
      continue;
    }
    DAYMARK_CHECK(delete_handover_file(one.file));
    write_log(LogLevel::info, "up", "deleted " + one.file + ", because its role was handed over");
  }
  if (is_waiting && now < record.binds_at + handover_record_life) return {};
  return delete_handover_file(handover_file(directory));
}

}  // namespace daymark::installation
