#include "daymark/order/denial.h"

#include "daymark/cbor/layout.h"
#include "daymark/order/errors.h"
#include "daymark/order/fields_internal.h"
#include "daymark/order/lawful_internal.h"
#include "daymark/order/load_internal.h"

namespace daymark::order {

namespace {

constexpr std::size_t rule_size_max = 512;

constexpr auto subject_layout = cbor::layout<DenialContent>(
    DAYMARK_MEMBER(DenialContent, fleet, field::fleet),
    cbor::option(1, DAYMARK_MEMBER(DenialContent, names_chip, field::chip)),
    DAYMARK_MEMBER(DenialContent, chip, field::chip));

Result<void> read_notice(ByteView notice, DenialContent& out) {
  cbor::Reader in(notice);
  DAYMARK_CHECK(in.enter_array_of(8));
  DAYMARK_CHECK(internal::read_version(in, errc::finding_malformed));
  DAYMARK_CHECK(cbor::read_layout(in, subject_layout, out));
  DAYMARK_CHECK(in.read_item(field::reason));  // the rule's code
  DAYMARK_TRY(out.rule, in.read_text(rule_size_max, field::reason));
  return internal::is_plain_text(out.rule) ? ok() : fail(errc::finding_malformed, field::reason);
}

Result<void> check_commitment(ByteView payload, const OrderMessage& message) {
  cbor::Reader in(payload);
  DAYMARK_CHECK(in.enter_array_of(5));
  DAYMARK_CHECK(internal::read_version(in, errc::finding_malformed));
  DAYMARK_CHECK(in.read_item(field::fleet));  // The notice names the fleet too.
  DAYMARK_TRY(const Digest commitment, internal::read_digest(in, field::commitment));
  const bool is_committed = commit(message.salt, message.content) == commitment;
  return is_committed ? ok() : fail(errc::order_commitment, field::commitment);
}

Result<void> check_deciders(const cbor::Sign& envelope, const Charter& charter,
                            PolicySpace& space) {
  DAYMARK_TRY(const tlog::MemberSet signers,
              internal::signers_of(envelope, finding_purpose, charter));
  auto& quorum = space.start<tlog::Policy>();
  DAYMARK_CHECK(internal::load_quorum(charter, OrderKind::suspend, quorum));
  if (!quorum.met_by(signers)) return fail(errc::order_quorum, field::parties);
  return internal::check_parties(quorum, signers);
}

}  // namespace

Result<DenialContent> parse_denial(ByteView content) {
  DenialContent out;
  cbor::Reader in(content);
  DAYMARK_CHECK(in.enter_array_of(6));
  DAYMARK_TRY(const ByteView notice, in.read_bytes(1, content_size_max));
  DAYMARK_CHECK(read_notice(notice, out));
  DAYMARK_CHECK(in.read_item(field::finding));  // the owner's answer
  DAYMARK_TRY(out.decided, internal::read_time(in, field::issued));
  DAYMARK_TRY(out.denies, in.read_bool(field::finding));
  DAYMARK_CHECK(in.read_item(field::reason));
  DAYMARK_TRY(out.appeal_until, internal::read_time(in, field::until));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

bool is_logged_in_time(UnixMillis decided, UnixMillis logged_at) {
  return decided <= logged_at + days(1) && logged_at < decided + days(14);
}

Result<ProvenDenial> prove_denial(const OrderMessage& message, const Charter& charter,
                                  ProofScratch& scratch) {
  ProvenDenial out;
  DAYMARK_TRY(out.content_, parse_denial(message.content));
  if (out.content_.fleet != charter.fleet) return fail(errc::order_charter, field::fleet);
  if (!out.content_.denies) return fail(errc::finding_dismissed, field::finding);
  cbor::Sign& envelope = (new (&scratch.order) SignedOrder)->envelope;
  DAYMARK_CHECK(cbor::parse_sign_into(message.envelope, envelope));
  DAYMARK_CHECK(check_commitment(envelope.payload, message));
  DAYMARK_CHECK(check_deciders(envelope, charter, scratch.policy));
  DAYMARK_TRY(const tlog::LoggedEntry entry,
              internal::verify_in_log(message, charter, true, scratch));
  out.logged_at_ = entry.logged_at();
  if (!is_logged_in_time(out.content_.decided, out.logged_at_)) {
    return fail(errc::order_expired, field::issued);
  }
  out.hash_ = crypto::tagged_hash(finding_purpose, envelope.payload);
  out.from_ = std::max(out.logged_at_, out.content_.decided) + charter.bounds.notice;
  out.until_ = out.from_ + charter.silence.lapsed_longest;
  return out;
}

}  // namespace daymark::order
