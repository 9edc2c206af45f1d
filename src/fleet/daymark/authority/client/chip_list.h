// Lists the enrolled GPUs with few requests: the rows of `daymark gpu list`, and their IDs and
// serial numbers for other checks.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "daymark/authority/client/client.h"
#include "daymark/cbor/reader.h"

namespace daymark::client {

enum class NextEvent : std::uint8_t { none, licence_ends, suspension_starts, suspension_ends };

/// All text is safe to print.
struct ListedChip {
  std::string host;
  std::string name;
  std::string serial;
  std::string id;
  /// "released" if a release is logged, otherwise as the GPU last attested. It is empty if the GPU
  /// has never attested.
  std::string state;
  std::string reason;  ///< The name of the error that explains the state, or empty.
  NextEvent next = NextEvent::none;
  UnixMillis next_at;
  bool denied = false;
  std::optional<UnixMillis> silent_since;  ///< Set if its attestation is more than two days old.
};

/// Returns {"items":[…]} with all enrolled GPUs, or with those of `host` unless that is empty.
/// Errors: those of the client and of chips_of_host.
[[nodiscard]] Outcome<std::string> fetch_chip_list(const authority::AuthorityClient& server,
                                                   const std::string& host);

/// Sorts by host and name, so that gpu2 comes before gpu10. GPUs without a name come after those,
/// and released ones last. Fields that are missing count as empty.
[[nodiscard]] std::vector<ListedChip> listed_chips(const nlohmann::json& list, UnixMillis now);

/// Iterates over the enrolled chips in slot order, fetching a page at a time.
class EnrolledChips {
 public:
  explicit EnrolledChips(const authority::AuthorityClient& server) : server_(server) {}

  /// Returns nothing after the last chip. Errors: those of the client.
  [[nodiscard]] Outcome<std::optional<ChipId>> next();

 private:
  [[nodiscard]] Outcome<void> fetch_page();
  [[nodiscard]] Outcome<void> fetch_page_of_older_release();

  const authority::AuthorityClient& server_;
  std::vector<ChipId> page_;
  std::size_t at_ = 0;
  std::uint64_t slot_ = 0;
};

/// Calls `take` for each row of a list of the form [[row…], next], from the slot `after` on.
[[nodiscard]] Outcome<void> each_survey_row(const authority::AuthorityClient& server,
                                            const std::string& route, std::uint64_t after,
                                            const std::function<Result<void>(cbor::Reader)>& take);

/// Whether every chip from this slot on has an enrolment that was issued at `time` or later.
[[nodiscard]] Outcome<bool> are_enrolled_since(const authority::AuthorityClient& server,
                                               std::uint64_t slot, UnixMillis time);

/// The serial numbers of all GPUs that were ever enrolled, sanitised.
[[nodiscard]] Outcome<std::set<std::string>> enrolled_serials(
    const authority::AuthorityClient& server);

}  // namespace daymark::client
