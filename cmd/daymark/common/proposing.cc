#include "common/proposing.h"

#include "common/home.h"
#include "common/order_summary.h"
#include "common/phrases.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/hex.h"
#include "daymark/order/errors.h"

namespace daymark::cli {

namespace {

std::string submitted_text(const client::ProposalResult& result, Language language) {
  namespace phrase = common_phrase;
  const std::string id = to_hex(result.id);
  const order::Timing& timing = result.timing;
  if (result.kind == order::OrderKind::enrol)
    return phrase::proposal_enrolled.format(language, id) + '\n';
  std::string out = phrase::proposal_submitted.format(language, order::name_of(result.kind), id);
  if (!result.logged) {
    out += phrase::proposal_unlogged.format(language);
  } else if (timing.length.value == 0) {
    out += phrase::proposal_starts.format(language, to_rfc3339(timing.starts));
  } else {
    out += phrase::proposal_lasts.format(language, to_rfc3339(timing.starts),
                                         to_rfc3339(timing.starts + timing.length));
  }
  return out + '\n' + order::describe_shortening(timing, language);
}

/// Translates the words between the parties' names, which contain no spaces.
std::string localised_parties(std::string text, Language language) {
  for (const Phrase* word : {&common_phrase::proposal_or, &common_phrase::proposal_then}) {
    const std::string_view from = word->in(Language::english);
    const std::string_view to = word->in(language);
    for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
      text.replace(at, from.size(), to);
  }
  return text;
}

}  // namespace

Outcome<std::unique_ptr<PartyConnection>> PartyConnection::open(
    const AuthorityAccess& access, const std::vector<std::string>& keys, const Session& session) {
  auto out = std::make_unique<PartyConnection>();
  out->session_ = &session;
  out->clock_ = session.clock();
  DAYMARK_TRY(out->client_, client_without_login(access));
  DAYMARK_TRY(out->encoded_charter_, out->client_.charter());
  DAYMARK_TRY(out->charter_,
              about(order::parse_charter(out->encoded_charter_), out->client_.url()));
  DAYMARK_CHECK(out->open_keys(keys, session.language()));
  DAYMARK_CHECK(out->log_in());
  return out;
}

Outcome<void> PartyConnection::log_in() {
  if (keys_.empty()) return {};
  DAYMARK_TRY(client_, client::log_in(client_, charter_, *keys_.front(), clock_->now()));
  return {};
}

client::Signing PartyConnection::signing() {
  return {charter_, keys_, clock_->now(), random_, std::bind_front(&PartyConnection::review, this)};
}

void PartyConnection::show(const Digest& id, const OrderSummary& summary) {
  session_->show(summary.text + "\n");
  shown_.insert(id);
}

Outcome<void> PartyConnection::confirm() {
  DAYMARK_CHECK(session_->confirm(common_phrase::sign_question.format(session_->language())));
  // A login with a key may have expired while the user was reading.
  return session_->at_terminal() ? log_in() : Outcome<void>();
}

Outcome<void> PartyConnection::review(const order::OrderFile& file, client::OrderSource source) {
  DAYMARK_TRY(const order::Order parsed, about(order::parse_order(file.payload), "order"));
  if (source == client::OrderSource::arguments) {
    consequences_[parsed.hash] = consequences_of_order(client_, file, session_->language());
  } else if (!shown_.contains(parsed.hash)) {
    return refuse(errc::order_commitment, "order", "it was not shown, so it was not signed");
  }
  return {};
}

OrderSummary PartyConnection::consequences_of(const Digest& id) const {
  const auto found = consequences_.find(id);
  return found == consequences_.end() ? OrderSummary{nullptr, {}} : found->second;
}

Outcome<void> PartyConnection::open_keys(const std::vector<std::string>& named, Language language) {
  for (const std::string& name : named.empty() ? home_keys() : named) {
    DAYMARK_TRY(std::unique_ptr<crypto::Signer> key, signers_.open(name));
    if (charter_.party_of(crypto::key_id(key->public_key()))) {
      keys_.push_back(std::move(key));
    } else if (!named.empty()) {
      return std::unexpected(unknown_key(name, charter_, language));
    }
  }
  if (!keys_.empty() || !client_.access().bearer.empty() || saved_key().empty()) return {};
  Failure replaced = unknown_key(saved_key(), charter_, language);
  replaced.detail += common_phrase::log_in_again.format(language);
  return std::unexpected(replaced);
}

std::string inbox_sign_command(const Digest& id, const authority::AuthorityClient& server) {
  return fmt::format("daymark inbox sign {} --key KEY {}", to_hex(id), remote_options_text(server));
}

std::string proposal_text(const client::ProposalResult& result,
                          const authority::AuthorityClient& server, Language language) {
  if (result.submitted) return submitted_text(result, language);
  namespace phrase = common_phrase;
  const std::string id = to_hex(result.id);
  const std::string signers = fmt::to_string(fmt::join(result.signed_by, ", "));
  std::string out = signers.empty() ? phrase::proposal_unsigned.format(language, id)
                                    : phrase::proposal_signed.format(language, id, signers);
  if (result.needed.empty()) return out + phrase::proposal_blocked.format(language) + '\n';
  const std::string needed = localised_parties(result.needed, language);
  if (result.kind == order::OrderKind::enrol) {
    out += phrase::proposal_needs.format(language, needed) + '\n';
  } else {
    out +=
        phrase::proposal_needs_before.format(language, needed, to_rfc3339(result.timing.deadline)) +
        '\n' + order::describe_timing(result.timing, language);
  }
  return fmt::format("{}{}\n  {}\n", out, phrase::proposal_next.format(language),
                     inbox_sign_command(result.id, server));
}

nlohmann::ordered_json proposal_json(const client::ProposalResult& result,
                                     const authority::AuthorityClient& server) {
  nlohmann::ordered_json out{{"id", to_hex(result.id)},
                             {"kind", order::name_of(result.kind)},
                             {"submitted", result.submitted},
                             {"signed_by", result.signed_by},
                             {"needed", result.needed},
                             {"binds_at", nullptr},
                             {"next", nullptr}};
  out.update(order_timing_json(result.timing));
  if (result.submitted) out["binds_at"] = out["earliest"];
  if (!result.needed.empty()) out["next"] = inbox_sign_command(result.id, server);
  return out;
}

}  // namespace daymark::cli
