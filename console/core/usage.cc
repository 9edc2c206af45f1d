// Verifies the proof of a usage statement, and adds up the authority's summaries by account. Both
// use the code of `daymark verify usage`.
#include "question.h"

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/usage/billing/proof_verifier.h"
#include "daymark/usage/billing/statement_tally_internal.h"
#include "daymark/usage/billing/summary_page.h"
#include "daymark/usage/billing/upload.h"

namespace daymark::console {

struct StatementCheck {
  billing::ProofVerifier verifier{{.tables = {std::vector<billing::Column>()}}};
};

/// It checks no signature, so its result is only what the server reports.
class AccountSums {
 public:
  AccountSums(billing::Scope scope, std::vector<crypto::ExchangeSecretKey> keys)
      : out_{.scope = std::move(scope)},
        tally_({.tables = {{billing::Column::account}}}, out_),
        opener_(std::move(keys)) {}

  Outcome<void> add(const billing::SummaryPage::Gpu& gpu) {
    DAYMARK_TRY(const billing::Member member, billing::parse_member(gpu.member));
    std::vector<billing::Upload> days;
    std::vector<billing::HashedHead> heads;
    for (const ByteView encoded : gpu.uploads) {
      DAYMARK_TRY(days.emplace_back(), billing::parse_upload(encoded));
      heads.push_back(days.back().head);
    }
    out_.fleet.add(coverage_of(member, heads, out_.scope));
    tally_.begin_gpu(member, heads);
    for (const billing::Upload& day : days) {
      DAYMARK_TRY(const billing::Hours hours,
                  billing::parse_hours(day.hours, day.head.head.day, day.labels.size()));
      const auto labels = open_labels(day, opener_);
      lacks_key_ = lacks_key_ || !labels;
      DAYMARK_CHECK(
          tally_.add_day(hours, labels.value_or(std::vector<billing::Label>(day.labels.size()))));
    }
    return {};
  }

  const billing::Statement& finish() {
    tally_.finish();
    return out_;
  }

  [[nodiscard]] bool lacks_key() const { return lacks_key_; }

 private:
  billing::Statement out_;
  billing::StatementTally tally_;
  crypto::SeriesOpener opener_;
  bool lacks_key_ = false;
};

namespace {

Json table_json(const billing::Statement& statement, Language language) {
  const billing::Table& table = statement.tables.front();
  return {{"summary", summary_of(statement, language)},
          {"rows", cells_of(statement, table, language)},
          {"nameColumns", table.columns.size() + 1}};
}

/// Unlike a refusal, it names the entry.
Json damage_json(const Failure& failure, Language language) {
  return {{"damage", describe(failure, language)}};
}

Outcome<Json> add_statement_bytes(Session& session, Question& question) {
  DAYMARK_TRY(const ByteView piece, question.bytes());
  if (!session.statement) session.statement = std::make_shared<StatementCheck>();
  const Outcome<void> added = session.statement->verifier.add_bytes(piece);
  return added ? Json() : damage_json(added.error(), question.language);
}

Outcome<Json> finish_statement(Session& session, Question& question) {
  if (!session.statement) session.statement = std::make_shared<StatementCheck>();
  const Outcome<billing::ProvenStatement> proven = session.statement->verifier.finish();
  if (!proven) return damage_json(proven.error(), question.language);
  const billing::Statement& statement = proven->statement();
  Json out = table_json(statement, question.language);
  out["notes"] = notes_of(statement, question.language);
  out["isComplete"] = statement.is_complete();
  for (const Digest& charter : statement.charters)
    out["charters"].push_back(to_hex(charter));
  return out;
}

Outcome<Json> begin_accounts(Session& session, Question& question) {
  DAYMARK_TRY(const std::string_view month, question.text());
  DAYMARK_TRY(const UnixMillis now, question.time());
  DAYMARK_TRY(const std::vector<Digest> secrets, question.digests());
  const std::optional<billing::DateRange> dates = billing::dates_named(month);
  if (!dates) return refuse(errc::usage_wrong, "month");
  billing::Scope scope{billing::period_of(*dates, "UTC", [](UnixMillis) { return Millis{}; }), {}};
  scope.until = std::min(now, scope.period.range().end);
  std::vector<crypto::ExchangeSecretKey> keys;
  keys.reserve(secrets.size());
  for (const Digest& secret : secrets)
    keys.push_back({secret});
  session.accounts = std::make_shared<AccountSums>(scope, std::move(keys));
  return Json(to_hex(print_scope(scope)));
}

Outcome<Json> add_summaries(Session& session, Question& question) {
  if (!session.accounts) return refuse(errc::usage_wrong, "beginAccounts");
  DAYMARK_TRY(const ByteView encoded, question.in.read_bytes(1, billing::proof_item_max));
  DAYMARK_TRY(const billing::SummaryPage page, billing::parse_summary_page(encoded));
  for (const billing::SummaryPage::Gpu& gpu : page.gpus)
    DAYMARK_CHECK(session.accounts->add(gpu));
  return page.next ? Json(*page.next) : Json();
}

Outcome<Json> report_accounts(Session& session, Question& question) {
  if (!session.accounts) return refuse(errc::usage_wrong, "beginAccounts");
  Json out = table_json(session.accounts->finish(), question.language);
  out["lacksKey"] = session.accounts->lacks_key();
  return out;
}

}  // namespace

std::vector<NamedAnswer> usage_answers() {
  return {{"addStatementBytes", add_statement_bytes},
          {"finishStatement", finish_statement},
          {"beginAccounts", begin_accounts},
          {"addSummaries", add_summaries},
          {"reportAccounts", report_accounts}};
}

}  // namespace daymark::console
