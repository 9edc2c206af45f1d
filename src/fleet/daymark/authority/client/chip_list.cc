#include "daymark/authority/client/chip_list.h"

#include <algorithm>
#include <map>
#include <tuple>

#include <fmt/format.h>

#include "daymark/authority/client/chip_lookup.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/cbor/items.h"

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

namespace {

Result<ChipId> read_chip_id(cbor::Reader& reader) {
  DAYMARK_TRY(const auto bytes, reader.read_array_of_bytes<ChipId::size>());
  return ChipId{bytes};
}

}  // namespace

Outcome<void> each_survey_row(const authority::AuthorityClient& server, const std::string& route,
                              std::uint64_t after,
                              const std::function<Result<void>(cbor::Reader)>& take) {
  constexpr int pages_max = 32'768;
  for (int page = 0; page < pages_max; ++page) {
    DAYMARK_TRY(const std::string body, server.get(fmt::format("{}?after={}", route, after)));
    cbor::Reader reader(bytes_of(body));
    DAYMARK_CHECK(about(reader.enter_array_of(2), route));
    DAYMARK_TRY(const std::size_t rows, about(reader.enter_array(body.size()), route));
    for (std::size_t i = 0; i < rows; ++i) {
      DAYMARK_TRY(const ByteView row, about(reader.read_item(), route));
      DAYMARK_CHECK(about(take(cbor::Reader(row)), route));
    }
    if (reader.next_is_null()) return {};
    after += rows;
  }
  return refuse(errc::authority_list_endless, server.url() + route);
}

Outcome<std::optional<ChipId>> EnrolledChips::next() {
  if (at_ == page_.size()) DAYMARK_CHECK(fetch_page());
  if (page_.empty()) return std::nullopt;
  ++slot_;
  return page_[at_++];
}

Outcome<void> EnrolledChips::fetch_page() {
  page_.clear();
  at_ = 0;
  const Outcome<std::string> body = server_.get(fmt::format("/slots?after={}", slot_));
  if (!body && body.error().error.code == errc::authority_not_found)
    return fetch_page_of_older_release();
  if (!body) return std::unexpected(body.error());
  cbor::Reader reader(bytes_of(*body));
  DAYMARK_TRY(page_, about(cbor::read_list(reader, body->size(), read_chip_id), "/slots"));
  return about(reader.expect_end(), "/slots");
}

Outcome<void> EnrolledChips::fetch_page_of_older_release() {
  const std::string route = "/chips";
  DAYMARK_TRY(const auto page, server_.list_page(route, std::to_string(slot_)));
  for (const std::string& json : page.items) {
    DAYMARK_TRY(const auto item, about(parse_json(json), route));
    DAYMARK_TRY(const std::string text, about(required_text_field(item, "chip"), route));
    DAYMARK_TRY(page_.emplace_back().bytes, about(from_hex_fixed<ChipId::size>(text), route));
  }
  return {};
}

Outcome<bool> are_enrolled_since(const authority::AuthorityClient& server, std::uint64_t slot,
                                 UnixMillis time) {
  std::optional<UnixMillis> earliest;
  DAYMARK_CHECK(each_survey_row(server, "/enrolments", slot, [&](cbor::Reader row) -> Result<void> {
    UnixMillis issued;
    if (!row.next_is_null()) {
      DAYMARK_TRY(const auto parts, authority::read_order_parts(row));
      DAYMARK_TRY(const auto enrolment, order::parse_signed_order(parts.envelope));
      issued = enrolment.order.issued;
    }
    earliest = std::min(earliest.value_or(issued), issued);
    return ok();
  }));
  return earliest && *earliest >= time;
}

Outcome<std::set<std::string>> enrolled_serials(const authority::AuthorityClient& server) {
  constexpr std::size_t label_max = 256;
  std::set<std::string> out;
  DAYMARK_CHECK(each_survey_row(server, "/standings", 0, [&](cbor::Reader row) -> Result<void> {
    DAYMARK_CHECK(row.enter_array_of(5));
    DAYMARK_CHECK(read_chip_id(row));
    DAYMARK_CHECK(row.read_text(label_max));
    DAYMARK_TRY(const std::string_view serial, row.read_text(label_max));
    out.insert(sanitise(serial));
    return ok();
  }));
  return out;
}

}  // namespace daymark::client
