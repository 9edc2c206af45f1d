#include "daymark/inventory/census/read_custody.h"

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/inventory/census/location_check.h"

namespace daymark::census {
namespace {

/// An authority allows a burst of 400 requests and then 100 per second. We stay below both limits,
/// because other clients may use the same credential.
class ThrottledApi {
 public:
  explicit ThrottledApi(const AuthorityApi& api) : api_(api) {}

  [[nodiscard]] Outcome<std::string> get(const std::string& path) {
    constexpr std::size_t burst = 300;
    constexpr Millis interval{12};
    if (++requests_ > burst) api_.sleep(interval);
    return api_.get(path);
  }

 private:
  const AuthorityApi& api_;
  std::size_t requests_ = 0;
};

using PageParser = Outcome<std::string> (*)(std::string_view page, const std::string& subject,
                                            Custody& out);

/// Parses each page as it arrives, so that a large fleet's JSON is never in memory at once.
Outcome<void> read_pages(const AuthorityApi& api, const std::string& path, PageParser parse,
                         Custody& out) {
  ThrottledApi throttled(api);
  std::string cursor;
  while (true) {
    const std::string query = cursor.empty() ? path : fmt::format("{}?after={}", path, cursor);
    DAYMARK_TRY(const std::string page, throttled.get(query));
    DAYMARK_TRY(std::string next, parse(page, api.url + path, out));
    if (next.empty() || next == cursor) return {};
    cursor = std::move(next);
  }
}

}  // namespace

Outcome<Custody> read_custody(const AuthorityApi& api) {
  Custody out;
  DAYMARK_CHECK(read_pages(api, "/orders", take_orders, out));
  const Outcome<void> findings = read_pages(api, "/findings", take_findings, out);
  // A client that may read orders may also read findings. A refusal therefore means that the
  // authority runs an older version, which has no list of findings.
  if (!findings && findings.error().error.code != api.refused)
    return std::unexpected(findings.error());
  DAYMARK_CHECK(read_pages(api, "/chips", take_chips, out));
  return out;
}

Outcome<void> check_locations(const AuthorityApi& api, const order::Charter& charter,
                              Custody& custody) {
  ThrottledApi throttled(api);
  for (EnrolledChip& chip : custody.chips) {
    if (!chip.attests) continue;
    DAYMARK_TRY(const ByteArray<16> id, about(from_hex_fixed<16>(chip.id), api.url + "/chips"));
    const std::string path = "/chips/" + chip.id + "/ranging";
    DAYMARK_TRY(const std::string receipts, throttled.get(path));
    DAYMARK_TRY(chip.is_torn,
                about(is_in_two_places(bytes_of(receipts), ChipId{id}, charter), api.url + path));
  }
  return {};
}

}  // namespace daymark::census
