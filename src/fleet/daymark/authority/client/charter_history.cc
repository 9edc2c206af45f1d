#include "daymark/authority/client/charter_history.h"

#include <algorithm>
#include <functional>
#include <memory>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/order/errors.h"
#include "daymark/order/proven.h"
#include "daymark/tlog/errors.h"
#include "daymark/tlog/policy.h"

namespace daymark::client {

Outcome<std::optional<LoggedAmendment>> fetch_amendment(const authority::AuthorityClient& server,
                                                        const order::Charter& charter) {
  const Outcome<std::string> body = server.get("/amendments/" + to_hex(charter.hash));
  if (!body && body.error().error.code == errc::authority_not_found) return std::nullopt;
  if (!body) return std::unexpected(body.error());
  DAYMARK_TRY(const authority::FeedAnswer answer,
              about(authority::parse_feed_answer(bytes_of(*body)), server.url()));
  if (answer.orders.size() != 1) return refuse(errc::order_malformed, server.url());
  const governor::OrderParts& parts = answer.orders.front();
  const auto scratch = std::make_unique<order::ProofScratch>();
  DAYMARK_TRY(const order::ProvenOrder proven,
              about(order::prove_order({parts.envelope, parts.proof, parts.salt, parts.content},
                                       charter, *scratch),
                    "amendment"));
  if (proven.order().kind != order::OrderKind::amend) return refuse(errc::order_kind, "amendment");
  return LoggedAmendment{parts.content, proven.binds_at(), proven.order().hash};
}

Outcome<std::vector<std::vector<Byte>>> earlier_charters(const authority::AuthorityClient& server,
                                                         const order::Charter& current) {
  DAYMARK_TRY(const std::string first, server.get("/charter?hash=first"));
  std::vector<std::vector<Byte>> out;
  std::vector<Byte> next(bytes_of(first).begin(), bytes_of(first).end());
  while (!equal(next, current.encoded)) {
    out.push_back(std::move(next));
    DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(out.back()), "charter"));
    DAYMARK_TRY(std::optional<LoggedAmendment> amendment, fetch_amendment(server, charter));
    if (!amendment) break;
    next = std::move(amendment->charter);
  }
  return out;
}

Outcome<CharterHistory> fetch_charter_history(const authority::AuthorityClient& server,
                                              ByteView trusted, UnixMillis now) {
  CharterHistory out{{trusted.begin(), trusted.end()}, {}};
  while (true) {
    DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(out.in_force), "charter"));
    DAYMARK_TRY(out.pending, fetch_amendment(server, charter));
    if (!out.pending || out.pending->binds_at > now) break;
    out.in_force = std::move(out.pending->charter);
  }
  DAYMARK_TRY(const std::vector<Byte> reported, server.charter());
  if (reported == out.in_force) return out;
  return refuse(errc::order_charter, server.url(),
                "The authority's charter does not follow from the trusted one. Check that both "
                "belong to the same fleet, that this machine's clock is correct, and that the "
                "authority runs this version of Daymark");
}

Outcome<UnixMillis> fetch_witnessed_time(const authority::AuthorityClient& server, ByteView trusted,
                                         const order::Charter& in_force) {
  DAYMARK_TRY(const std::string text, server.get("/checkpoint"));
  DAYMARK_TRY(const tlog::Checkpoint checkpoint, about(tlog::parse_checkpoint(text), "checkpoint"));
  DAYMARK_TRY(const tlog::Policy policy,
              about(tlog::Policy::parse(in_force.log_policy), "charter"));
  std::vector<std::pair<UnixMillis, std::size_t>> cosignatures;
  for (std::size_t i = 0; i < policy.member_count(); ++i) {
    const Result<UnixMillis> time = tlog::verify_cosignature(checkpoint, policy.witness_key(i));
    if (time) cosignatures.emplace_back(*time, i);
  }
  // The newest come first, so that a whole quorum vouches for the result.
  std::ranges::sort(cosignatures, std::greater{});
  tlog::MemberSet witnesses = 0;
  for (const auto& [time, witness] : cosignatures) {
    witnesses |= tlog::MemberSet{1} << witness;
    if (!policy.met_by(witnesses)) continue;
    DAYMARK_TRY(const CharterHistory history, fetch_charter_history(server, trusted, time));
    if (!equal(history.in_force, in_force.encoded))
      return refuse(errc::order_charter, server.url());
    return time;
  }
  return refuse(errc::proof_quorum, "checkpoint");
}

}  // namespace daymark::client
