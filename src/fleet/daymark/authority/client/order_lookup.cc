#include "daymark/authority/client/order_lookup.h"

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json_internal.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"

namespace daymark::client {

bool is_hash_prefix(std::string_view text) {
  return text.size() >= 4 && text.size() <= 2 * sizeof(Digest) &&
         text.find_first_not_of("0123456789abcdefABCDEF") == std::string_view::npos;
}

Outcome<Digest> find_order(const authority::AuthorityClient& server, std::string_view prefix) {
  const std::string digits = ascii_lower(prefix);
  if (const auto whole = from_hex_fixed<sizeof(Digest)>(digits)) return *whole;
  DAYMARK_TRY(const std::string body, server.keeping_connection().list("/orders"));
  DAYMARK_TRY(const nlohmann::json list, about(daymark::internal::parse_json(body), server.url()));
  std::vector<std::string> matches;
  for (const nlohmann::json& item : list["items"]) {
    std::string hash = daymark::internal::text_member(item, "hash").value_or("");
    if (hash.starts_with(digits)) matches.push_back(std::move(hash));
  }
  if (matches.size() == 1)
    return about(from_hex_fixed<sizeof(Digest)>(matches.front()), server.url());
  return refuse(errc::usage_wrong, digits,
                matches.empty()
                    ? "No submitted order has this hash. For proposals, run `daymark inbox`."
                    : fmt::format("{} orders match. Give more digits.", matches.size()));
}

Outcome<UnixMillis> fetch_binding_time(const authority::AuthorityClient& server,
                                       const Digest& order) {
  DAYMARK_TRY(const std::string body, server.get("/orders/" + to_hex(order)));
  DAYMARK_TRY(const nlohmann::json view, about(daymark::internal::parse_json(body), server.url()));
  return from_rfc3339(daymark::internal::text_member(view, "binds_at").value_or(""))
      .value_or(UnixMillis{});
}

}  // namespace daymark::client
