#include "daymark/authority/client/amendment.h"

#include <algorithm>

#include "daymark/authority/client/drafting.h"
#include "daymark/base/errors.h"
#include "daymark/base/json_internal.h"
#include "daymark/order/charter_revision.h"
#include "daymark/tlog/note_writer.h"

namespace daymark::client {

Outcome<std::vector<Byte>> charter_with_helpers(const order::Charter& current,
                                                std::span<const authority::Helper> helpers,
                                                Random& random) {
  DAYMARK_TRY(order::CharterSpec spec, order::next_revision(current));
  for (const authority::Helper& one : helpers) {
    if (one.kind == authority::HelperKind::witness) {
      spec.witnesses.push_back(
          {one.name, tlog::format_vkey(one.name, tlog::type_cosignature, one.key), one.address});
    } else {
      spec.beacons.push_back({one.name, one.name, one.key, one.place});
    }
  }
  return order::charter_new(spec, random);
}

Outcome<std::vector<Byte>> charter_with_party_keys(const order::Charter& current,
                                                   const PartyKeys& keys, Random& random) {
  DAYMARK_TRY(order::CharterSpec spec, order::next_revision(current));
  const auto party =
      std::ranges::find(spec.parties, keys.party, [](const auto& one) { return one.key.name; });
  if (party == spec.parties.end()) {
    return refuse(errc::usage_wrong, "party", "The charter has no party called " + keys.party);
  }
  party->key = keys.key;
  party->key.name = keys.party;
  party->spare = keys.spare;
  return order::charter_new(spec, random);
}

Outcome<std::string> submit_amendment(const authority::AuthorityClient& server, ByteView next,
                                      const Signing& signing) {
  OrderRequest request;
  request.kind = order::OrderKind::amend;
  request.new_charter.assign(next.begin(), next.end());
  DAYMARK_TRY(order::OrderFile file, draft_order(server, request, signing.now, signing.random));
  for (const auto& key : signing.keys)
    DAYMARK_CHECK(order::sign_order(file, signing.charter, *key));
  DAYMARK_TRY(const std::string body, server.submit(order::print_order_file(file)));
  DAYMARK_TRY(const auto answer, about(daymark::internal::parse_json(body), server.url()));
  return about(daymark::internal::text_member(answer, "binds_at"), server.url());
}

}  // namespace daymark::client
