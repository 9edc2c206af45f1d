#include "daymark/authority/client/denial.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/authority/client/chip_lookup.h"
#include "daymark/authority/client/drafting.h"
#include "daymark/authority/client/findings.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/errors.h"

namespace daymark::client {

namespace {

using authority::CaseState;

/// The text is fixed, so that the ID of a case stands for everything that its signers sign.
constexpr std::string_view denial_decision = "The GPU is denied its licence.";
constexpr Millis default_case_period = days(7);

tlog::MemberSet party_bit(const order::Charter& charter, const KeyId& key) {
  const auto party = charter.party_of(key);
  return party ? tlog::MemberSet{1} << *party : 0;
}

tlog::MemberSet party_bit(const order::Charter& charter, crypto::Signer& key) {
  return party_bit(charter, crypto::key_id(key.public_key()));
}

tlog::MemberSet owner_bit(const order::Charter& charter) {
  return party_bit(charter, crypto::key_id(charter.owner()->key));
}

tlog::MemberSet case_signers(const authority::DenialCase& one, const order::Charter& charter) {
  if (!one.finding) return 0;
  tlog::MemberSet out = 0;
  for (const order::FileSignature& signature : one.finding->signatures)
    out |= party_bit(charter, signature.key);
  return out;
}

std::string missing_deciders(tlog::MemberSet signers, const order::Charter& charter) {
  std::vector<tlog::MemberSet> sets = order::minimal_signers(charter, order::OrderKind::suspend);
  for (tlog::MemberSet& set : sets)
    set &= ~signers;
  std::ranges::sort(sets);
  sets.erase(std::ranges::unique(sets).begin(), sets.end());
  std::string out;
  for (const tlog::MemberSet set : sets) {
    if (set == 0) return {};
    const auto is_smaller = [&](auto other) { return other != set && (other & ~set) == 0; };
    if (std::ranges::any_of(sets, is_smaller)) continue;
    out += (out.empty() ? "" : "; or ") + order::names_of(charter, set);
  }
  return out;
}

UnixMillis case_time(const Signing& signing) {
  return {signing.now.value / 1000 * 1000};
}

/// The operator's credential needs the party's name, to tell the parties' cases apart.
Outcome<void> post_case_file(const authority::AuthorityClient& server, ByteView file,
                             const Signing& signing) {
  std::string route = "/denials";
  if (signing.charter.edition >= order::Edition::third && !signing.keys.empty()) {
    route += "?party=" +
             order::names_of(signing.charter, party_bit(signing.charter, *signing.keys.front()));
  }
  DAYMARK_CHECK(server.post(route, file, "application/cbor"));
  return {};
}

Outcome<CaseView> fetch_existing_case(const authority::AuthorityClient& server, const ChipId& chip,
                                      const order::Charter& charter,
                                      const std::optional<Digest>& id = {}) {
  DAYMARK_TRY(auto found, fetch_case(server, chip, charter, id));
  if (!found && id) {
    DAYMARK_TRY(found, fetch_case(server, chip, charter));
  }
  if (found) return *std::move(found);
  return refuse(errc::usage_wrong, to_hex(chip.view()),
                "This GPU has no case. To open one, specify --rule and --evidence.");
}

bool has_same_grounds(const order::FindingNotice& one, const order::FindingNotice& other) {
  return one.code == other.code && one.rule == other.rule && one.evidence == other.evidence;
}

/// Under the third edition, a repeated command continues the case with the same grounds. Once that
/// case's denial has begun, it opens a new case, which renews the denial.
Outcome<order::NoticeFile> own_or_new_notice(const authority::AuthorityClient& server,
                                             const ChipId& chip, const order::FindingNotice& notice,
                                             const Signing& signing) {
  DAYMARK_TRY(const std::vector<ListedCase> cases, list_cases(server));
  for (const ListedCase& listed : cases) {
    if (listed.chip != chip) continue;
    DAYMARK_TRY(const auto open, fetch_case(server, chip, signing.charter, listed.id));
    if (!open || !has_same_grounds(open->notice, notice)) continue;
    const bool has_begun =
        open->stored.state == CaseState::denied && open->finding &&
        open->finding->decision.decided + signing.charter.bounds.notice <= signing.now;
    if (!has_begun) return open->stored.notice;
  }
  return order::NoticeFile{order::write_notice(notice), {}};
}

/// The notice that the request refers to. A new one is not posted yet.
Outcome<order::NoticeFile> notice_for(const authority::AuthorityClient& server,
                                      const DenialRequest& request, const Signing& signing) {
  const order::Charter& charter = signing.charter;
  if (request.rule.empty()) {
    DAYMARK_TRY(const CaseView open,
                fetch_existing_case(server, request.chip, charter, request.id));
    if (request.id == open.id) return open.stored.notice;
    return refuse(
        errc::usage_wrong, "--case",
        fmt::format("Specify the ID of this GPU's case. Read the case first with: daymark "
                    "gpu deny {}",
                    to_hex(request.chip.view())));
  }
  const UnixMillis now = case_time(signing);
  const Millis period =
      request.answer_within.value_or(std::max(default_case_period, charter.bounds.notice));
  const order::FindingNotice notice{charter.fleet,    request.chip, request.code, request.rule,
                                    request.evidence, now,          now + period};
  DAYMARK_CHECK(check_notice(notice, charter));
  if (charter.edition >= order::Edition::third)
    return own_or_new_notice(server, request.chip, notice, signing);
  DAYMARK_TRY(const auto open, fetch_case(server, request.chip, charter));
  if (!open || open->stored.state == CaseState::superseded) {
    return order::NoticeFile{order::write_notice(notice), {}};
  }
  if (has_same_grounds(open->notice, notice)) return open->stored.notice;
  return refuse(errc::usage_wrong, {},
                fmt::format("This GPU already has another case. Show it with `daymark gpu deny "
                            "{0}`, or end it with `daymark gpu restore {0}`.",
                            to_hex(request.chip.view())));
}

Outcome<void> add_answer(order::NoticeFile& file, const std::string& text, const Signing& signing) {
  DAYMARK_TRY(const auto given, about(authority::verified_answer(file, signing.charter), "notice"));
  if (given == text) return {};
  if (given) return refuse(errc::usage_wrong, "--answer", "The owner has already answered.");
  if (text.size() > order::finding_text_max || !is_safe_text(text)) {
    return refuse(errc::usage_wrong, "--answer", "Use one line of at most 512 bytes.");
  }
  for (const auto& key : signing.keys) {
    if (party_bit(signing.charter, *key) != owner_bit(signing.charter)) continue;
    DAYMARK_TRY(file.answer,
                order::make_finding_answer(file.notice, case_time(signing), text, *key));
    return {};
  }
  return refuse(errc::usage_wrong, "--answer",
                "Only the owner can answer a notice. Specify the owner's key with --key.");
}

Outcome<order::FindingFile> decision_on(const authority::AuthorityClient& server,
                                        const CaseView& open, const DenialRequest& request,
                                        const Signing& signing) {
  UnixMillis now = case_time(signing);
  if (!open.finding || !open.stored.finding) {
    // A GPU takes only a finding that was decided after its last finding and restoration.
    if (signing.charter.edition >= order::Edition::third) {
      DAYMARK_TRY(now, next_issue_time(server, now));
    }
    const Millis period = request.appeal_within.value_or(
        std::max(default_case_period, signing.charter.bounds.appeal));
    const order::Decision decision{now, true, std::string(denial_decision), now + period};
    return about(order::decide(open.stored.notice, decision, signing.charter, signing.random),
                 "finding");
  }
  const order::Decision& decision = open.finding->decision;
  if (decision.text == denial_decision && decision.denies && decision.appeal_until > now) {
    return *open.stored.finding;
  }
  return refuse(errc::usage_wrong, to_hex(request.chip.view()),
                "The deadline for an appeal has passed, or the decision was not made by this "
                "command. End the case with `daymark gpu restore`, and open a new one.");
}

/// Returns false if none of the keys can decide.
Outcome<bool> decide_case(const authority::AuthorityClient& server, const CaseView& open,
                          const DenialRequest& request, const Signing& signing) {
  const order::Charter& charter = signing.charter;
  tlog::MemberSet deciders = 0;
  for (const tlog::MemberSet set : order::minimal_signers(charter, order::OrderKind::suspend))
    deciders |= set;
  if (!request.answer.empty()) deciders &= ~owner_bit(charter);
  const auto decides = [&](const auto& key) { return (party_bit(charter, *key) & deciders) != 0; };
  if (std::ranges::none_of(signing.keys, decides)) return false;
  DAYMARK_TRY(order::FindingFile file, decision_on(server, open, request, signing));
  DAYMARK_CHECK(request.review(open, file));
  tlog::MemberSet signers = case_signers(open.stored, charter);
  for (const auto& key : signing.keys) {
    if (!decides(key) || (signers & party_bit(charter, *key)) != 0) continue;
    DAYMARK_CHECK(order::sign_finding(file, charter, *key));
    signers |= party_bit(charter, *key);
  }
  DAYMARK_CHECK(post_case_file(server, order::print_finding_file(file), signing));
  return true;
}

/// A party that names a case means to sign it, and must learn if it has not.
Outcome<void> decide_named_case(const authority::AuthorityClient& server, const CaseView& open,
                                const DenialRequest& request, const Signing& signing) {
  if (open.stored.state == CaseState::denied) return {};
  if (open.stored.state == CaseState::superseded) {
    return refuse(errc::usage_wrong, "--case",
                  "The charter has changed since this case was decided. Open a new one with --rule "
                  "and --evidence.");
  }
  if (!open.answer && signing.now < open.notice.answer_until) {
    return refuse(errc::usage_wrong, "--case",
                  fmt::format("The case can't be decided yet. The owner may answer until {}.",
                              to_rfc3339(open.notice.answer_until)));
  }
  DAYMARK_TRY(const bool is_signed, decide_case(server, open, request, signing));
  if (is_signed) return {};
  return refuse(errc::usage_wrong, "--key",
                fmt::format("None of the keys can decide this case. It needs {}.", open.needed));
}

}  // namespace

Outcome<std::optional<CaseView>> fetch_case(const authority::AuthorityClient& server,
                                            const ChipId& chip, const order::Charter& charter,
                                            const std::optional<Digest>& id) {
  const Outcome<std::string> body =
      server.get("/denials/" + to_hex(chip.view()) + (id ? "?case=" + to_hex(*id) : ""));
  if (!body && body.error().error.code == errc::authority_not_found) return std::nullopt;
  if (!body) return std::unexpected(body.error());
  CaseView out;
  DAYMARK_TRY(out.stored, about(authority::parse_case(bytes_of(*body)), "case"));
  if (out.stored.chip != chip) return refuse(errc::finding_chip, "case");
  DAYMARK_TRY(out.notice, about(order::parse_notice(out.stored.notice.notice), "case"));
  out.id = order::notice_hash(out.stored.notice.notice);
  const tlog::MemberSet signers = case_signers(out.stored, charter);
  out.signed_by = order::names_of(charter, signers);
  out.needed = missing_deciders(signers, charter);
  if (!out.stored.finding) {
    DAYMARK_TRY(out.answer, about(authority::verified_answer(out.stored.notice, charter), "case"));
    return out;
  }
  DAYMARK_TRY(order::Finding finding, about(order::read_finding(*out.stored.finding), "case"));
  if (out.stored.state == CaseState::denied) {
    DAYMARK_CHECK(fetch_finding(server, finding.hash, charter));
  }
  out.answer = finding.answer;
  out.finding = std::move(finding);
  return out;
}

Outcome<void> check_notice(const order::FindingNotice& notice, const order::Charter& charter) {
  if (notice.evidence.empty() || notice.evidence.size() > order::finding_evidence_max) {
    return refuse(errc::usage_wrong, "--evidence",
                  "A finding must cite 1 to 8 files as evidence, such as a verdict, an attestation "
                  "or a letter. Only their SHA-256 hashes are recorded.");
  }
  if (notice.rule.empty() || notice.rule.size() > order::finding_text_max ||
      !is_safe_text(notice.rule)) {
    return refuse(errc::usage_wrong, "--rule", "Use one line of 1 to 512 bytes.");
  }
  if (notice.answer_until < notice.issued + charter.bounds.notice) {
    return refuse(errc::usage_wrong, "--answer-within",
                  fmt::format("The charter gives the owner at least {} to answer.",
                              to_words(charter.bounds.notice)));
  }
  const std::optional<Millis> longest = authority::longest_answer_time(charter);
  if (longest && notice.answer_until > notice.issued + *longest) {
    return refuse(errc::usage_wrong, "--answer-within",
                  fmt::format("The owner may be given at most {} to answer.", to_words(*longest)));
  }
  if (order::parse_notice(order::write_notice(notice))) return {};
  return refuse(errc::usage_wrong, "--code",
                "Use 1 to 64 lower-case letters, digits, dots, hyphens or underscores.");
}

Outcome<CaseView> advance_case(const authority::AuthorityClient& server,
                               const DenialRequest& request, const Signing& signing) {
  const order::Charter& charter = signing.charter;
  if (request.appeal_within.value_or(charter.bounds.appeal) < charter.bounds.appeal) {
    return refuse(errc::usage_wrong, "--appeal-within",
                  fmt::format("The charter gives the owner at least {} to appeal.",
                              to_words(charter.bounds.appeal)));
  }
  DAYMARK_TRY(order::NoticeFile file, notice_for(server, request, signing));
  if (!request.answer.empty()) DAYMARK_CHECK(add_answer(file, request.answer, signing));
  const bool opens = !request.rule.empty();
  if (opens || !request.answer.empty()) {
    DAYMARK_CHECK(post_case_file(server, order::print_notice_file(file), signing));
  }
  const Digest id = order::notice_hash(file.notice);
  DAYMARK_TRY(CaseView open, fetch_existing_case(server, request.chip, charter, id));
  if (open.stored.notice.notice != file.notice) return refuse(errc::finding_malformed, "case");
  const bool is_ripe = open.answer || signing.now >= open.notice.answer_until;
  if (opens && is_ripe && open.stored.state != CaseState::denied) {
    DAYMARK_CHECK(decide_case(server, open, request, signing));
  } else if (!opens && request.answer.empty()) {
    DAYMARK_CHECK(decide_named_case(server, open, request, signing));
  } else {
    return open;
  }
  return fetch_existing_case(server, request.chip, charter, id);
}

Outcome<bool> restore_licence(const authority::AuthorityClient& server, const ChipId& chip) {
  const std::string request = fmt::format(R"({{"chip":"{}"}})", to_hex(chip.view()));
  DAYMARK_TRY(const std::string body,
              server.post("/restorations", bytes_of(request), "application/json"));
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(body, {server.url()}));
  DAYMARK_TRY(const JsonNode removed, document.root().at("removed"));
  return removed.boolean();
}

Outcome<std::vector<ListedCase>> list_cases(const authority::AuthorityClient& server) {
  DAYMARK_TRY(const std::string body, server.get("/denials"));
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(body, {server.url()}));
  DAYMARK_TRY(const JsonNode list, document.root().at("items"));
  DAYMARK_TRY(const std::vector<JsonNode> items, list.items());
  std::vector<ListedCase> out;
  for (const JsonNode& item : items) {
    DAYMARK_TRY(const JsonNode chip, item.at("chip"));
    DAYMARK_TRY(const auto id, chip.bytes<ChipId::size>());
    DAYMARK_TRY(const JsonNode state, item.at("state"));
    DAYMARK_TRY(const std::size_t word, state.word(authority::case_state_names));
    out.push_back({{id}, static_cast<CaseState>(word)});
    if (const auto case_id = item.find("case")) {
      DAYMARK_TRY(out.back().id, case_id->bytes<sizeof(Digest)>());
    }
  }
  return out;
}

std::string_view case_state_text(CaseState state) {
  switch (state) {
    case CaseState::notice: return "a denial of its licence is proposed";
    case CaseState::decided: return "the denial of its licence needs more signatures";
    case CaseState::denied: return "it is denied its licence";
    case CaseState::superseded: break;
  }
  return "the denial of its licence ended when the charter changed";
}

std::string open_case_lines(const authority::AuthorityClient& server) {
  const auto cases = list_cases(server).value_or(std::vector<ListedCase>{});
  std::string out;
  for (const ListedCase& one : cases) {
    if (one.state == CaseState::denied) continue;
    const std::string id = to_hex(one.chip.view());
    const std::string label = chip_label(server, one.chip);
    out += fmt::format("GPU {}: {}. For details, run: daymark gpu deny {}\n",
                       label.empty() ? id : label, case_state_text(one.state), id);
  }
  return out;
}

}  // namespace daymark::client
