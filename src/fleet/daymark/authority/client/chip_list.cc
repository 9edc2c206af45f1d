#include "daymark/authority/client/chip_list.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "daymark/authority/client/chip_lookup.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"

namespace daymark::client {

namespace {

constexpr Millis attestation_age_max = days(2);

void set_next_event(const nlohmann::json& item, UnixMillis now, ListedChip& out) {
  const UnixMillis licence_end =
      time_field(json_field(item, "leaf"), "not_after").value_or(UnixMillis{});
  if (licence_end > now)
    std::tie(out.next, out.next_at) = std::pair(NextEvent::licence_ends, licence_end);
  const nlohmann::json& suspension = json_field(item, "suspension");
  const UnixMillis from = time_field(suspension, "from").value_or(UnixMillis{});
  const UnixMillis attested =
      time_field(json_field(item, "attestation"), "earliest").value_or(UnixMillis{});
  if (from > now) {
    std::tie(out.next, out.next_at) = std::pair(NextEvent::suspension_starts, from);
  } else if (from.value != 0 && (out.state == "suspended" || attested < from)) {
    // A GPU that has attested another state since then has ended its suspension early.
    out.next = NextEvent::suspension_ends;
    out.next_at = time_field(suspension, "until").value_or(UnixMillis{});
  }
}

ListedChip listed_chip(const nlohmann::json& item, UnixMillis now) {
  ListedChip out;
  out.host = sanitise(text_field(item, "host"));
  out.name = sanitise(text_field(item, "name"));
  out.serial = sanitise(text_field(item, "serial"));
  out.id = sanitise(text_field(item, "chip"));
  if (json_field(item, "released") == true) {
    out.state = "released";
    return out;
  }
  const nlohmann::json& attestation = json_field(item, "attestation");
  out.state = sanitise(text_field(attestation, "state"));
  out.reason = sanitise(text_field(attestation, "reason"));
  out.denied = text_field(item, "denial") == "denied";
  const UnixMillis attested = time_field(attestation, "latest").value_or(UnixMillis{});
  if (attested.value != 0 && attested + attestation_age_max < now) out.silent_since = attested;
  set_next_event(item, now, out);
  return out;
}

/// Pads each number with zeros, so that text compares as its numbers do.
std::string natural_key(std::string_view text) {
  constexpr std::string_view digits = "0123456789";
  constexpr std::size_t width = 20;
  std::string out;
  while (!text.empty()) {
    const std::size_t count = std::min(text.find_first_not_of(digits), text.size());
    if (count > 0) out.append(width - std::min(count, width), '0');
    out += text.substr(0, std::max<std::size_t>(count, 1));
    text.remove_prefix(std::max<std::size_t>(count, 1));
  }
  return out;
}

}  // namespace

Outcome<std::string> fetch_chip_list(const authority::AuthorityClient& server,
                                     const std::string& host) {
  if (host.empty()) return server.list("/chips");
  DAYMARK_TRY(const auto chips, chips_of_host(server, host));
  nlohmann::json items = nlohmann::json::array();
  for (const authority::ChipEntry& one : chips) {
    if (one.state == authority::Membership::waiting) continue;
    DAYMARK_TRY(const std::string body, server.get("/chips/" + to_hex(one.chip.view())));
    DAYMARK_TRY(nlohmann::json item, about(parse_json(body), server.url()));
    if (!item.is_object()) return refuse(errc::json_malformed, server.url());
    for (const char* const history : {"key", "orders", "verdicts"})
      item.erase(history);
    items.push_back(std::move(item));
  }
  return print_json(nlohmann::json{{"items", items}});
}

std::vector<ListedChip> listed_chips(const nlohmann::json& list, UnixMillis now) {
  std::multimap<std::tuple<bool, bool, std::string, std::string>, ListedChip> sorted;
  for (const nlohmann::json& item : json_field(list, "items")) {
    ListedChip chip = listed_chip(item, now);
    auto key = std::tuple(chip.state == "released", chip.host.empty(), natural_key(chip.host),
                          natural_key(chip.host.empty() ? chip.serial : chip.name));
    sorted.emplace(std::move(key), std::move(chip));
  }
  std::vector<ListedChip> out;
  out.reserve(sorted.size());
  for (auto& [key, chip] : sorted)
    out.push_back(std::move(chip));
  return out;
}

}  // namespace daymark::client
