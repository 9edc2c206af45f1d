#include "daymark/authority/client/enrolled_chips.h"

#include <fmt/format.h>

#include "daymark/authority/protocol/cbor_lists.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"

namespace daymark::client {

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
  DAYMARK_CHECK(about(authority::read_list(reader, body->size(), read_chip_id, page_), "/slots"));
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
