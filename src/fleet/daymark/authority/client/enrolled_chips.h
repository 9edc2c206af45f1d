// Reads facts about all enrolled GPUs with few requests.
#pragma once

#include <functional>
#include <set>

#include "daymark/authority/client/client.h"
#include "daymark/cbor/reader.h"

namespace daymark::client {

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
