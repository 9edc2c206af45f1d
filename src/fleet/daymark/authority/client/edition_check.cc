#include "daymark/authority/client/edition_check.h"

#include <fmt/format.h>

#include "daymark/authority/client/chip_list.h"
#include "daymark/authority/client/chip_lookup.h"
#include "daymark/authority/protocol/host_claim.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/cbor/cose.h"
#include "daymark/governor/documents.h"

namespace daymark::client {

namespace {

constexpr std::size_t listed_gpus_max = 10;

/// Reads a row of GET /statements. The authority has verified the attestation.
Result<bool> is_ready_for(order::Edition edition, cbor::Reader row) {
  DAYMARK_CHECK(row.enter_array_of(3));
  DAYMARK_TRY(const ByteView attestation, row.read_bytes(0, governor::document_size_max));
  if (attestation.empty()) return false;
  DAYMARK_TRY(const cbor::Sign1 message, cbor::parse_sign1(attestation));
  DAYMARK_TRY(const governor::Attestation claims, governor::parse_attestation(message.payload));
  return claims.standing == governor::Standing::released ||
         authority::knows_edition(claims.nonce, edition);
}

}  // namespace

Outcome<void> check_governors_know(const authority::AuthorityClient& server,
                                   order::Edition edition) {
  const authority::AuthorityClient connected = server.keeping_connection();
  std::vector<bool> is_ready;
  DAYMARK_CHECK(each_survey_row(connected, "/statements", 0, [&](cbor::Reader row) -> Result<void> {
    DAYMARK_TRY(const bool knows, is_ready_for(edition, row));
    is_ready.push_back(knows);
    return ok();
  }));
  EnrolledChips enrolled(connected);
  std::string lines;
  std::size_t listed = 0;
  for (const bool knows : is_ready) {
    DAYMARK_TRY(const auto chip, enrolled.next());
    if (knows || !chip) continue;
    DAYMARK_TRY(const auto entry, find_chip(connected, to_hex(chip->view())));
    if (entry.state == authority::Membership::released) continue;
    if (++listed > listed_gpus_max) break;
    lines += "\n  " + describe_chip(entry);
  }
  if (listed == 0) return {};
  return refuse(
      errc::usage_wrong, {},
      fmt::format("These GPUs have not reported a governor that knows edition {}, and would lose "
                  "their licences under it. Upgrade and restart Daymark or the firmware on their "
                  "hosts, or retire the GPUs, and then try again:{}{}",
                  static_cast<unsigned>(edition), lines,
                  listed > listed_gpus_max ? "\n  and more" : ""));
}

}  // namespace daymark::client
