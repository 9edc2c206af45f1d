#include "daymark/authority/client/order_lookup.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/authority/client/chip_lookup.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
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
  DAYMARK_TRY(const nlohmann::json list, about(parse_json(body), server.url()));
  std::vector<std::string> matches;
  for (const nlohmann::json& item : list["items"]) {
    std::string hash = text_field(item, "hash");
    if (hash.starts_with(digits)) matches.push_back(std::move(hash));
  }
  if (matches.size() == 1)
    return about(from_hex_fixed<sizeof(Digest)>(matches.front()), server.url());
  return refuse(errc::usage_wrong, digits,
                matches.empty()
                    ? "No submitted order has this hash. For proposals, run `daymark inbox`."
                    : fmt::format("{} orders match. Give more digits.", matches.size()));
}

SubmittedOrder parse_submitted_order(const nlohmann::json& view) {
  SubmittedOrder out;
  if (!view.is_object()) return out;
  out.binds_at = time_field(view, "binds_at").value_or(UnixMillis{});
  for (const nlohmann::json& chip : json_field(view, "chips")) {
    const auto id = from_hex_fixed<ChipId::size>(chip.is_string() ? chip.get<std::string>() : "");
    if (id) out.chips.push_back({*id});
  }
  for (const nlohmann::json& appeal : json_field(view, "appeals")) {
    // The hash goes into a command that the reader may paste.
    if (is_hash_prefix(text_field(appeal, "hash"))) out.appeal = text_field(appeal, "hash");
    out.appeal_end = time_field(appeal, "term").value_or(UnixMillis{});
  }
  for (const nlohmann::json& event : json_field(view, "life")) {
    const std::string name = text_field(event, "event");
    if (name == "confirmed") out.is_confirmed = true;
    if (name == "binding") out.takes_effect = true;
    if (name == "ends") out.end = time_field(event, "at").value_or(UnixMillis{});
  }
  out.ends_earlier_for_some = view.value("gpus_ending_earlier", nlohmann::json(0)) != 0;
  out.latest_end = time_field(view, "latest_end").value_or(out.end);
  out.is_suspension = text_field(view, "kind") == "suspend" && out.end != UnixMillis{};
  if (const auto hash = from_hex_fixed<sizeof(Digest)>(text_field(view, "confirmed_order")))
    out.confirmed_order = *hash;
  return out;
}

Outcome<SubmittedOrder> fetch_submitted_order(const authority::AuthorityClient& server,
                                              const Digest& order) {
  DAYMARK_TRY(const std::string body, server.get("/orders/" + to_hex(order)));
  DAYMARK_TRY(const nlohmann::json view, about(parse_json(body), server.url()));
  return parse_submitted_order(view);
}

std::string targets_text(const authority::AuthorityClient* server, std::span<const ChipId> chips) {
  constexpr std::size_t named_max = 8;
  if (chips.empty()) return "the whole fleet";
  std::string out;
  for (const ChipId& chip : chips.first(std::min(chips.size(), named_max))) {
    const std::string label = server == nullptr ? "" : chip_label(*server, chip);
    out += (out.empty() ? "" : ", ") + (label.empty() ? "GPU " + to_hex(chip.view()) : label);
  }
  if (chips.size() > named_max) out += fmt::format(" and {} more", chips.size() - named_max);
  return out;
}

}  // namespace daymark::client
