#include "daymark/node/installation/handover.h"

#include <algorithm>
#include <filesystem>
#include <span>

#include <nlohmann/json.hpp>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json_internal.h"
#include "daymark/base/log.h"
#include "daymark/crypto/key_file.h"
#include "daymark/node/installation/errors.h"
#include "daymark/order/charter.h"

namespace daymark::installation {

namespace {

/// The authority's clock may be behind ours, and it needs the old key until it sees the change.
constexpr Millis key_deletion_delay = hours(1);

std::string handover_file(const Directory& directory) {
  return directory.law() + "/handover.json";
}

}  // namespace

Outcome<void> check_no_handover(const Directory& directory) {
  std::error_code ignored;
  if (!std::filesystem::exists(handover_file(directory), ignored)) return {};
  return refuse(errc::installation_other, handover_file(directory),
                "another handover is pending; wait until it takes effect");
}

Outcome<void> record_handover(const Directory& directory, const std::string& party,
                              const std::string& binds_at) {
  const nlohmann::ordered_json record{{"party", party}, {"binds_at", binds_at}};
  return write_text(handover_file(directory), record.dump(2) + "\n");
}

Outcome<void> finish_handover(const Directory& directory, const FetchCharter& fetch_charter,
                              UnixMillis now) {
  std::error_code error;
  const std::string file = handover_file(directory);
  if (!std::filesystem::exists(file, error)) return {};
  DAYMARK_TRY(const std::string text, read_text(file, 4096));
  DAYMARK_TRY(const auto record, about(daymark::internal::parse_json(text), file));
  DAYMARK_TRY(const std::string party,
              about(daymark::internal::text_member(record, "party"), file));
  DAYMARK_TRY(const std::string binds_at,
              about(daymark::internal::text_member(record, "binds_at"), file));
  DAYMARK_TRY(const UnixMillis effective, about(from_rfc3339(binds_at), file));
  if (now < effective + key_deletion_delay) return {};

  DAYMARK_TRY(const std::vector<Byte> encoded, fetch_charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  DAYMARK_TRY(const crypto::PublicKeys old, crypto::read_public_keys(directory.public_key(party)));
  // If another amendment came first, the old key is still valid.
  const auto parties = std::span(charter.parties).first(charter.party_count);
  if (std::ranges::any_of(parties, [&](const auto& one) { return one.key == old.sign; })) {
    return refuse(errc::installation_other, file, "the current charter still lists the old key");
  }
  for (const std::string& name : {party, party + "-spare"})
    std::filesystem::remove(directory.secret_key(name), error);
  std::filesystem::remove(file, error);
  if (error) return refuse(errc::file_not_written, file, error.message());
  write_log(LogLevel::info, "up",
            "the keys of " + party + " were handed over and have been deleted from this machine");
  return {};
}

}  // namespace daymark::installation
