#include "fleet/records.h"

#include <chrono>
#include <thread>

#include "common/arguments.h"
#include <fmt/format.h>

#include "daymark/authority/errors.h"
#include "daymark/inventory/census/location_check.h"

namespace daymark::cli {

namespace {

/// An authority takes 400 questions at once and 100 a second on the whole; others may use the same
/// credential.
class Pace {
 public:
  void wait() {
    constexpr std::size_t at_once = 300;
    constexpr std::chrono::milliseconds between{12};
    if (++asked_ > at_once) std::this_thread::sleep_for(between);
  }

 private:
  std::size_t asked_ = 0;
};

using TakePage = Outcome<std::string> (*)(std::string_view page, const std::string& subject,
                                          census::Custody& out);

/// Page by page: a large fleet's list is never held as a whole.
Outcome<void> read_records(const authority::AuthorityClient& client, const std::string& path,
                           TakePage take, census::Custody& out) {
  Pace pace;
  std::string cursor;
  while (true) {
    pace.wait();
    const std::string query = cursor.empty() ? path : fmt::format("{}?after={}", path, cursor);
    DAYMARK_TRY(const std::string page, client.get(query));
    DAYMARK_TRY(std::string next, take(page, client.url() + path, out));
    if (next.empty() || next == cursor) return {};
    cursor = std::move(next);
  }
}

}  // namespace

Outcome<census::Custody> read_custody(const authority::AuthorityClient& client) {
  census::Custody out;
  DAYMARK_CHECK(read_records(client, "/orders", census::take_orders, out));
  const Outcome<void> findings = read_records(client, "/findings", census::take_findings, out);
  // Whoever may read orders may read findings: an authority that refuses is of an earlier release,
  // and has no such list.
  const bool is_older = !findings && findings.error().error.code == errc::authority_refused;
  if (!findings && !is_older) return std::unexpected(findings.error());
  DAYMARK_CHECK(read_records(client, "/chips", census::take_chips, out));
  return out;
}

Outcome<void> find_torn_keys(const authority::AuthorityClient& client, census::Custody& custody) {
  DAYMARK_TRY(const std::vector<Byte> encoded, client.charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), client.url()));
  Pace pace;
  for (census::EnrolledChip& chip : custody.chips) {
    if (!chip.attests) continue;
    DAYMARK_TRY(const ChipId id, chip_argument(chip.id));
    const std::string path = "/chips/" + chip.id + "/ranging";
    pace.wait();
    DAYMARK_TRY(const std::string list, client.get(path));
    DAYMARK_TRY(chip.is_torn,
                about(census::is_in_two_places(bytes_of(list), id, charter), client.url() + path));
  }
  return {};
}

}  // namespace daymark::cli
