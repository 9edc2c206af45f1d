// daymark order finding draft|answer|sign|submit|show: findings, the only grounds for denying a
// licence.
#include "daymark/order/finding.h"

#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/order_summary.h"
#include "common/phrases.h"
#include "common/signers.h"
#include <fmt/format.h>

#include "daymark/authority/client/denial.h"
#include "daymark/authority/client/findings.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/seconds.h"
#include "daymark/crypto/random.h"
#include "daymark/order/charter/signer_sets.h"

namespace daymark::cli {

namespace {

struct FindingOptions {
  std::string charter;
  AuthorityAccess authority;
  std::string file;
  std::string chip;
  std::string code;
  std::string rule;
  std::vector<std::string> attestations;
  std::vector<std::string> receipts;
  std::vector<std::string> verdicts;
  std::vector<std::string> others;
  std::string answer_within = "7d";
  std::vector<std::string> keys;
  std::string text;
  std::string decision;
  bool dismiss = false;
  std::string appeal_within = "7d";
};

Outcome<void> add_evidence(const std::vector<std::string>& files, order::EvidenceKind kind,
                           order::FindingNotice& notice) {
  for (const std::string& file : files) {
    DAYMARK_TRY(const std::vector<Byte> bytes, read_file(file));
    notice.evidence.push_back({kind, crypto::sha256(bytes)});
  }
  return {};
}

Outcome<Exit> draft_finding(const FindingOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> encoded, load_charter(options.charter, options.authority));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  order::FindingNotice notice;
  notice.fleet = charter.fleet;
  notice.code = options.code;
  notice.rule = options.rule;
  notice.issued = whole_seconds(session.clock()->now());
  DAYMARK_TRY(const Millis within, duration_argument("--answer-within", options.answer_within));
  notice.answer_until = notice.issued + within;
  if (!options.chip.empty()) {
    DAYMARK_TRY(notice.chip, resolve_chip(options.chip, options.authority));
  }
  DAYMARK_CHECK(add_evidence(options.attestations, order::EvidenceKind::attestation, notice));
  DAYMARK_CHECK(add_evidence(options.receipts, order::EvidenceKind::receipt, notice));
  DAYMARK_CHECK(add_evidence(options.verdicts, order::EvidenceKind::verdict, notice));
  DAYMARK_CHECK(add_evidence(options.others, order::EvidenceKind::other, notice));
  const std::vector<Byte> bytes = order::write_notice(notice);
  if (const auto parsed = order::parse_notice(bytes); !parsed) {
    const Outcome<void> checked = client::check_notice(notice, charter);
    if (checked) return std::unexpected(Failure(parsed.error(), options.file));
    return refuse(parsed.error().code, checked.error().subject, checked.error().detail);
  }
  DAYMARK_CHECK(write_file(options.file, order::print_notice_file({bytes, {}})));
  session.print({{"file", options.file},
                 {"notice", to_hex(order::notice_hash(bytes))},
                 {"answer_until", to_rfc3339(notice.answer_until)}},
                fmt::format("{}: send this notice to the owner, who may answer until {}",
                            options.file, to_rfc3339(notice.answer_until)));
  return Exit::success;
}

Outcome<Exit> answer_finding(const FindingOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(options.file, order::finding_file_size_max));
  DAYMARK_TRY(order::NoticeFile file, about(order::parse_notice_file(bytes), options.file));
  Signers signers;
  DAYMARK_TRY(const auto owner, signers.open(options.keys.front()));
  const UnixMillis now = whole_seconds(session.clock()->now());
  DAYMARK_TRY(file.answer, order::make_finding_answer(file.notice, now, options.text, *owner));
  DAYMARK_CHECK(write_file(options.file, order::print_notice_file(file)));
  session.print({{"file", options.file}, {"notice", to_hex(order::notice_hash(file.notice))}},
                fmt::format("{}: answered", options.file));
  return Exit::success;
}

/// Reads a decided finding, or adds the decision if the file contains only a notice.
Outcome<order::FindingFile> read_or_decide(const FindingOptions& options,
                                           const order::Charter& charter, Clock& clock) {
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(options.file, order::finding_file_size_max));
  const auto notice = order::parse_notice_file(bytes);
  if (!notice) return about(order::parse_finding_file(bytes), options.file);
  if (options.decision.empty()) {
    return refuse(errc::usage_wrong, "--decision",
                  "The first signer must state the decision, for example --decision 'The GPU left "
                  "its geofence.'");
  }
  order::Decision decision;
  decision.decided = whole_seconds(clock.now());
  decision.denies = !options.dismiss;
  decision.text = options.decision;
  DAYMARK_TRY(const Millis within, duration_argument("--appeal-within", options.appeal_within));
  decision.appeal_until = decision.decided + within;
  crypto::SystemRandom random;
  return about(order::decide(*notice, decision, charter, random), options.file);
}

std::string finding_text(const order::Finding& finding) {
  const order::FindingNotice& notice = finding.notice;
  std::string out = fmt::format("finding {}\nabout {}\nrule {}: {}\n", to_hex(finding.hash),
                                notice.chip ? "GPU " + to_hex(notice.chip->view()) : "the fleet",
                                notice.code, notice.rule);
  for (const order::Evidence& one : notice.evidence)
    out += fmt::format("evidence {}\n", to_hex(one.digest));
  out += finding.answer ? fmt::format("the owner answered: {}\n", *finding.answer)
                        : fmt::format("no answer; the owner's deadline was {}\n",
                                      to_rfc3339(notice.answer_until));
  return out + fmt::format("decided {}: {}: {}\nmay be appealed until {}\n",
                           to_rfc3339(finding.decision.decided),
                           finding.decision.denies ? "denial" : "dismissed", finding.decision.text,
                           to_rfc3339(finding.decision.appeal_until));
}

Outcome<Exit> sign_finding_file(const FindingOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> encoded, load_charter(options.charter, options.authority));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  DAYMARK_TRY(order::FindingFile file, read_or_decide(options, charter, *session.clock()));
  DAYMARK_TRY(const order::Finding finding, about(order::read_finding(file), options.file));
  OrderSummary consequences;
  if (finding.decision.denies) {
    const Outcome<authority::AuthorityClient> server =
        options.charter.empty() ? client_of(options.authority) : no_authority(session.language());
    consequences = consequences_of_finding(server, file, charter, session.language());
  }
  session.show(finding_text(finding) + consequences.text);
  DAYMARK_CHECK(session.confirm(common_phrase::sign_question.format(session.language())));
  Signers signers;
  for (const std::string& name : options.keys) {
    DAYMARK_TRY(const auto key, signers.open(name));
    DAYMARK_CHECK(order::sign_finding(file, charter, *key));
  }
  DAYMARK_CHECK(write_file(options.file, order::print_finding_file(file)));
  session.print({{"file", options.file},
                 {"finding", to_hex(finding.hash)},
                 {"signatures", file.signatures.size()},
                 {"consequences", consequences.json}},
                fmt::format("{}: {} signatures", options.file, file.signatures.size()));
  return Exit::success;
}

Outcome<Exit> submit_finding(const FindingOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(options.file, order::finding_file_size_max));
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  DAYMARK_TRY(const std::string answer, client.submit_finding(bytes));
  DAYMARK_TRY(const auto reply, about(parse_json(answer), "authority"));
  session.print_text(answer, fmt::format("finding {} was logged at {}", reply.value("hash", ""),
                                         reply.value("logged_at", "")));
  return Exit::success;
}

/// Shows a finding from a file, or a logged one after verifying its proof.
Outcome<Exit> show_finding(const FindingOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> encoded, load_charter(options.charter, options.authority));
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  order::FindingFile file;
  std::string logged;
  if (const auto hash = from_hex_fixed<32>(options.file)) {
    DAYMARK_TRY(const authority::AuthorityClient server, client_of(options.authority));
    DAYMARK_TRY(client::LoggedFinding fetched, client::fetch_finding(server, *hash, charter));
    logged = to_rfc3339(fetched.logged_at);
    file = std::move(fetched.file);
  } else {
    DAYMARK_TRY(const auto bytes, read_file(options.file, order::finding_file_size_max));
    DAYMARK_TRY(file, about(order::parse_finding_file(bytes), options.file));
  }
  DAYMARK_TRY(const order::VerifiedFinding verified,
              about(order::verify_finding(file, charter), options.file));
  const order::Finding& finding = verified.finding();
  session.print({{"finding", to_hex(finding.hash)},
                 {"chip", finding.notice.chip ? to_hex(finding.notice.chip->view()) : ""},
                 {"code", finding.notice.code},
                 {"rule", finding.notice.rule},
                 {"answer", finding.answer.value_or("")},
                 {"denies", finding.decision.denies},
                 {"decision", finding.decision.text},
                 {"appeal_until", to_rfc3339(finding.decision.appeal_until)},
                 {"signers", order::names_of(charter, verified.signers())},
                 {"logged_at", logged}},
                finding_text(finding) + fmt::format("signed by {}{}",
                                                    order::names_of(charter, verified.signers()),
                                                    logged.empty() ? "" : "; logged at " + logged));
  return Exit::success;
}

}  // namespace

void define_order_finding_draft(CLI::App& command, Session& session) {
  auto options = std::make_shared<FindingOptions>();
  add_charter_source(command, options->charter, options->authority);
  command.add_option("--gpu", options->chip,
                     std::string("The GPU's ") + chip_help + " (default: the whole fleet)");
  add_required(command, "--code", options->code, "Short name of the rule, for example fence.left");
  add_required(command, "--rule", options->rule, "The rule, written as a sentence");
  command.add_option("--attestation", options->attestations,
                     "Attestation file to cite as evidence");
  command.add_option("--receipt", options->receipts, "Beacon receipt file to cite as evidence");
  command.add_option("--verdict", options->verdicts, "Verdict file to cite as evidence");
  command.add_option("--evidence", options->others, "Any other file to cite as evidence");
  add_with_default(command, "--answer-within", options->answer_within,
                   "How long the owner has to answer");
  add_required(command, "--out", options->file, "Notice file to write");
  command.footer(
      "Example: daymark order finding draft --charter c.charter --gpu 5c… --code fence.left --rule "
      "'The GPU left its geofence.' --verdict v.json --out n.finding");
  session.on_run(command, [options, &session] { return draft_finding(*options, session); });
}

void define_order_finding_sign(CLI::App& command, Session& session) {
  auto options = std::make_shared<FindingOptions>();
  add_required(command, "file", options->file, "Notice or finding file");
  add_key_option(command, options->keys, "Signing key (repeatable)")->required();
  command.add_option("--decision", options->decision,
                     "Text of the decision. The first signer must provide it");
  command.add_flag("--dismiss", options->dismiss,
                   "Dismiss the case, so that the finding can't be used to deny a licence");
  add_with_default(command, "--appeal-within", options->appeal_within,
                   "How long the owner has to appeal");
  add_charter_source(command, options->charter, options->authority);
  session.add_yes_option(command);
  command.footer(
      "Example: daymark order finding sign n.finding --key maker.key --charter c.charter");
  session.on_run(command, [options, &session] { return sign_finding_file(*options, session); });
}

void define_order_finding_answer(CLI::App& command, Session& session) {
  auto options = std::make_shared<FindingOptions>();
  add_required(command, "file", options->file, "Notice file");
  add_key_option(command, options->keys, "The owner's signing key")->required()->expected(1);
  add_required(command, "--text", options->text, "Text of the owner's answer");
  command.footer("Example: daymark order finding answer n.finding --key owner.key --text '…'");
  session.on_run(command, [options, &session] { return answer_finding(*options, session); });
}

void define_order_finding_submit(CLI::App& command, Session& session) {
  auto options = std::make_shared<FindingOptions>();
  add_required(command, "file", options->file, "Finding file");
  add_authority_options(command, options->authority);
  command.footer("Example: daymark order finding submit n.finding --authority URL");
  session.on_run(command, [options, &session] { return submit_finding(*options, session); });
}

void define_order_finding_show(CLI::App& command, Session& session) {
  auto options = std::make_shared<FindingOptions>();
  add_required(command, "file", options->file, "Finding file, or the hash of a logged finding");
  add_charter_source(command, options->charter, options->authority);
  command.footer("Example: daymark order finding show 4f… --authority URL");
  session.on_run(command, [options, &session] { return show_finding(*options, session); });
}

}  // namespace daymark::cli
