#include "daymark/authority/protocol/denial_case.h"

#include <algorithm>

#include "daymark/base/text.h"
#include "daymark/cbor/encode.h"
#include "daymark/cbor/reader.h"
#include "daymark/order/errors.h"
#include "daymark/order/lawful_internal.h"

namespace daymark::authority {

DenialTerms terms_of_finding(const order::Finding& finding) {
  return {std::string(utf8_prefix(finding.notice.rule, order::reason_size_max)), finding.hash,
          finding.decision.appeal_until};
}

std::vector<Byte> print_case(const DenialCase& one) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(3);
    out.put_bytes(order::print_notice_file(one.notice));
    out.put_bytes(one.finding ? order::print_finding_file(*one.finding) : std::vector<Byte>{});
    out.put_text(name_of(one.state));
  });
}

Result<DenialCase> parse_case(ByteView encoded) {
  cbor::Reader in(encoded);
  DAYMARK_CHECK(in.enter_array_of(3));
  DAYMARK_TRY(const ByteView notice_file, in.read_bytes(1, order::finding_file_size_max));
  DAYMARK_TRY(const ByteView finding_file, in.read_bytes(0, order::finding_file_size_max));
  DAYMARK_TRY(const std::string_view state, in.read_text(16));
  DAYMARK_CHECK(in.expect_end());
  DenialCase out;
  DAYMARK_TRY(out.notice, order::parse_notice_file(notice_file));
  DAYMARK_TRY(const order::FindingNotice notice, order::parse_notice(out.notice.notice));
  if (!notice.chip) return fail(errc::finding_chip);
  out.chip = *notice.chip;
  const auto* const named = std::ranges::find(case_state_names, state);
  if (named == case_state_names.end()) return fail(errc::finding_malformed);
  out.state = static_cast<CaseState>(named - case_state_names.begin());
  if (finding_file.empty() != (out.state == CaseState::notice)) {
    return fail(errc::finding_malformed);
  }
  if (finding_file.empty()) return out;
  DAYMARK_TRY(out.finding, order::parse_finding_file(finding_file));
  DAYMARK_TRY(const order::Finding finding, order::read_finding(*out.finding));
  if (finding.notice != notice) return fail(errc::finding_malformed);
  return out;
}

std::optional<DenialTerms> denial_terms_of(const DenialCase& one) {
  if (one.state != CaseState::denied || !one.finding) return std::nullopt;
  const auto finding = order::read_finding(*one.finding);
  if (!finding) return std::nullopt;
  return terms_of_finding(*finding);
}

Result<std::optional<std::string>> verified_answer(const order::NoticeFile& file,
                                                   const order::Charter& charter) {
  if (file.answer.empty()) return std::nullopt;
  const order::internal::Statement statement{file.answer, order::finding_answer_purpose,
                                             errc::finding_answer, field::signers};
  DAYMARK_TRY(const ByteView payload, order::internal::open_statement(statement, *charter.owner()));
  cbor::Reader in(payload);  // [1, fleet, notice hash, issued, text]
  DAYMARK_CHECK(in.enter_array_of(5));
  DAYMARK_CHECK(in.read_unsigned());
  DAYMARK_TRY(const auto fleet, in.read_array_of_bytes<FleetId::size>());
  DAYMARK_TRY(const Digest notice, in.read_array_of_bytes<sizeof(Digest)>());
  DAYMARK_CHECK(in.read_unsigned());
  DAYMARK_TRY(const std::string_view text, in.read_text(order::finding_text_max));
  if (fleet != charter.fleet.bytes || notice != order::notice_hash(file.notice)) {
    return fail(errc::finding_answer, field::finding);
  }
  return std::string(text);
}

std::optional<Millis> longest_answer_time(const order::Charter& charter) {
  if (charter.edition < order::Edition::third) return std::nullopt;
  return std::max(case_patience, charter.bounds.notice);
}

Digest id_of(const DenialCase& one) {
  return order::notice_hash(one.notice.notice);
}

}  // namespace daymark::authority
