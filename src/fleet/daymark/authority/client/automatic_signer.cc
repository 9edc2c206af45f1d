#include "daymark/authority/client/automatic_signer.h"

#include <array>
#include <memory>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "daymark/authority/client/batch_review.h"
#include "daymark/authority/client/problems.h"
#include "daymark/authority/protocol/key_login_token.h"
#include "daymark/base/error_table.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/timer.h"
#include "daymark/order/check_order.h"
#include "daymark/order/errors.h"
#include "daymark/order/proven.h"
#include "daymark/order/reviewed_signing.h"

namespace daymark::client {

Outcome<std::optional<SignedBatch>> AutomaticSigner::poll() {
  auto out = sign_open_draft();
  if (!out && out.error().error.code != errc::signing_rule) handled_root_ = {};
  return out;
}

Outcome<void> AutomaticSigner::renew_login() {
  const UnixMillis now = clock_.now();
  if (has_credential_ || !has_elapsed(minutes(1), logged_in_at_, now)) return {};
  DAYMARK_TRY(const std::vector<Byte> encoded, server_.charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  net::HttpAccess access = server_.access();
  DAYMARK_TRY(access.bearer, authority::make_key_login(charter.fleet, now, key_));
  server_ = authority::AuthorityClient(server_.url(), std::move(access));
  logged_in_at_ = now;
  return {};
}

Outcome<std::optional<SignedBatch>> AutomaticSigner::sign_open_draft() {
  DAYMARK_CHECK(renew_login());
  DAYMARK_TRY(const auto draft, server_.open_draft());
  if (!draft) return std::nullopt;
  DAYMARK_TRY(order::OrderFile file, about(order::parse_order_file(draft->order_file), "draft"));
  if (std::exchange(handled_root_, draft->content.root) == draft->content.root) return std::nullopt;
  const auto by_rules = [&](const order::OrderFile& batch) {
    Outcome<void> reviewed = review(batch, draft->content);
    if (!reviewed) report(draft->content.root, reviewed.error());
    return reviewed;
  };
  // The review brings `charter_` up to date.
  DAYMARK_CHECK(order::sign_after_review(file, charter_, std::array{&key_}, by_rules));
  DAYMARK_TRY(const std::string body, server_.sign_draft(order::print_order_file(file)));
  DAYMARK_TRY(const auto answer, about(parse_json(body), server_.url()));
  return SignedBatch{draft->content.leaves, answer.value("accepted", false)};
}

/// The report is advisory, and an authority of an earlier release has no route for it, so a failure
/// to deliver it must not hide the refusal itself.
void AutomaticSigner::report(const Digest& root, const Failure& why) const {
  const std::optional<std::size_t> party = charter_.party_of(crypto::key_id(key_.public_key()));
  if (!party) return;
  (void)authority::report_refusal(server_, root, charter_.parties[*party].name, describe(why));
}

Outcome<void> AutomaticSigner::review(const order::OrderFile& file,
                                      const order::BatchContent& batch) {
  DAYMARK_TRY(std::vector<Byte> in_force, server_.charter());
  if (in_force != encoded_charter_) {
    previous_charter_ = std::exchange(encoded_charter_, std::move(in_force));
  }
  DAYMARK_TRY(charter_, about(order::parse_charter(encoded_charter_), "charter"));
  DAYMARK_TRY(const order::Order order, about(order::parse_order(file.payload), "draft"));
  const bool is_this_batch = order.kind == order::OrderKind::license &&
                             order.batch_root == batch.root && order.count == batch.leaves;
  if (!is_this_batch) {
    return refuse(errc::order_kind, "draft", "the draft is not a batch of licences");
  }
  DAYMARK_CHECK(order::check_order(file, charter_, clock_.now()));
  DenialCheck denials(server_, charter_);
  return check_leaves(server_, order, [&](const order::Leaf& leaf) -> Outcome<void> {
    DAYMARK_CHECK(order::keeps_rules(leaf, rules_));
    DAYMARK_CHECK(check_unnamed_terms(leaf));
    return denials.check(leaf);
  });
}

/// A term that the rules do not mention must be unrestricted, or as in the chip's last licence.
/// That licence is fetched only when the leaf restricts such a term.
Outcome<void> AutomaticSigner::check_unnamed_terms(const order::Leaf& leaf) {
  std::string_view term = order::unnamed_term(leaf, rules_, nullptr, clock_.now());
  if (term.empty()) return {};
  DAYMARK_TRY(const auto parts, server_.leaf(leaf.chip));
  const auto last = std::make_unique<order::Leaf>();
  if (parts && prove_licence(*parts, *last) && last->chip == leaf.chip) {
    term = order::unnamed_term(leaf, rules_, last.get(), clock_.now());
  }
  if (term.empty()) return {};
  return refuse(errc::signing_rule, to_hex(leaf.chip.view()),
                fmt::format("{}, which the rules do not mention", term));
}

/// The authority is not trusted, so the licence must be in the log, under the current charter or
/// the previous one.
Outcome<void> AutomaticSigner::prove_licence(const governor::LeafParts& parts,
                                             order::Leaf& out) const {
  const governor::OrderParts& batch = parts.batch;
  DAYMARK_TRY(const order::SignedOrder read, order::parse_signed_order(batch.envelope));
  const bool is_current = read.order.charter == charter_.hash;
  DAYMARK_TRY(const order::Charter charter,
              order::parse_charter(is_current ? encoded_charter_ : previous_charter_));
  const auto scratch = std::make_unique<order::ProofScratch>();
  DAYMARK_TRY(const order::ProvenOrder proven,
              order::prove_any({batch.envelope, batch.proof, batch.salt, batch.content}, charter,
                               *scratch));
  DAYMARK_CHECK(order::prove_leaf(parts.leaf, {parts.index, parts.path}, proven, out));
  return {};
}

}  // namespace daymark::client
