#include "daymark/authority/protocol/admission.h"

#include "daymark/authority/protocol/errors.h"
#include "daymark/cbor/errors.h"
#include "daymark/cbor/items.h"
#include "daymark/order/carried.h"
#include "daymark/order/check_order.h"
#include "daymark/order/content_writer.h"
#include "daymark/order/draft.h"
#include "daymark/order/errors.h"
#include "daymark/order/named.h"
#include "daymark/order/reviewed_signing.h"

namespace daymark::authority {

namespace {

constexpr std::size_t label_size_max = 64;
constexpr std::size_t statement_size_max = 1024;
/// Parties need not sign on the same day.
constexpr Millis admission_lasts = days(7);

struct ChipAnswer {
  Digest nonce{};
  Digest charter{};
};

Result<ChipAnswer> parse_chip_answer(ByteView payload) {
  cbor::Reader reader(payload);
  ChipAnswer out;
  DAYMARK_CHECK(reader.enter_array_of(2));
  DAYMARK_TRY(out.nonce, reader.read_array_of_bytes<32>());
  DAYMARK_TRY(out.charter, reader.read_array_of_bytes<32>());
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

Result<ChipAnswer> open_answer(const Admission& admission) {
  DAYMARK_TRY(const ByteView payload,
              cbor::open_sign1(admission.answer, order::answer_purpose, admission.chip));
  return parse_chip_answer(payload);
}

/// What the maker vouches for. Views the voucher.
struct Vouched {
  crypto::PublicKey chip;
  crypto::PublicKey owner;  ///< by key or spare
  std::string_view model;
  std::string_view serial;
};

Result<Vouched> parse_voucher(ByteView message) {
  DAYMARK_TRY(const cbor::Sign1 voucher, cbor::parse_sign1(message));
  cbor::Reader reader(voucher.payload);
  DAYMARK_CHECK(reader.enter_array_of(4));
  Vouched out;
  DAYMARK_TRY(out.chip.bytes, reader.read_array_of_bytes<32>());
  DAYMARK_TRY(out.owner.bytes, reader.read_array_of_bytes<32>());
  DAYMARK_TRY(out.model, reader.read_text(label_size_max));
  DAYMARK_TRY(out.serial, reader.read_text(label_size_max));
  return out;
}

/// By the charter's maker, and for the chip, model and serial that people are shown.
bool is_vouched(const Admission& admission, const order::Charter& charter) {
  const order::Party* const maker = order::maker_of(charter);
  const Result<Vouched> vouched = parse_voucher(admission.voucher);
  return maker != nullptr && vouched && vouched->chip == admission.chip &&
         vouched->model == admission.model && vouched->serial == admission.serial &&
         cbor::open_sign1(admission.voucher, order::voucher_purpose, maker->key).has_value();
}

/// PROTOCOL §12.2: whoever signs for this chip signs its enrolment, and no other order.
bool is_its_enrolment(const order::OrderFile& file, const Admission& admission) {
  const Result<order::Order> order = order::parse_order(file.payload);
  if (!order || order->kind != order::OrderKind::enrol) return false;
  const Result<order::EnrolContent> content = order::parse_enrol(file.content);
  return content && content->chip == admission.chip && equal(content->voucher, admission.voucher) &&
         equal(content->answer, admission.answer) && equal(content->carried, admission.carried);
}

/// Forgets an enrolment that can't enter the log any more.
Outcome<void> drop_expired(Admission& admission, UnixMillis now) {
  if (admission.order_file.empty()) return {};
  DAYMARK_TRY(const order::OrderFile file,
              about(order::parse_order_file(admission.order_file), "enrolment"));
  DAYMARK_TRY(const order::Order order, about(order::parse_order(file.payload), "enrolment"));
  if (order.expires <= now) admission.order_file.clear();
  return {};
}

Outcome<bool> add_signature(Admission& admission, const order::Charter& charter,
                            crypto::Signer& party) {
  DAYMARK_TRY(order::OrderFile file,
              about(order::parse_order_file(admission.order_file), "enrolment"));
  const Outcome<void> added = order::sign_after_review(file, charter, std::array{&party},
                                                       order::only_enrolment_of(admission.chip));
  if (!added && added.error().error.code == errc::order_signer_duplicate) return false;
  if (!added) return std::unexpected(added.error());
  admission.order_file = order::print_order_file(file);
  return true;
}

/// The admission has passed check_admission.
Outcome<bool> add_next_part(Admission& admission, const order::Charter& charter,
                            crypto::Signer& party, UnixMillis now, Random& random) {
  const auto place = charter.party_of(crypto::key_id(party.public_key()));
  if (!place) return refuse(errc::order_signer_unknown, "key");
  const order::Role role = charter.parties[*place].role;
  if (admission.voucher.empty()) {
    if (role != order::Role::maker) return false;
    DAYMARK_CHECK(vouch(admission, charter.owner()->key, party));
    return true;
  }
  if (!admission.order_file.empty()) return add_signature(admission, charter, party);
  if (role != order::Role::owner) return false;
  DAYMARK_CHECK(consent(admission, charter, party, {now, now + admission_lasts}, random));
  return add_signature(admission, charter, party);
}

}  // namespace

std::vector<Byte> print_admission(const Admission& admission) {
  return cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(admission.carried.empty() ? 6 : 7);
    writer.put_bytes(admission.chip.bytes);
    writer.put_text(admission.model);
    writer.put_text(admission.serial);
    writer.put_bytes(admission.answer);
    writer.put_bytes(admission.voucher);
    writer.put_bytes(admission.order_file);
    if (!admission.carried.empty()) writer.put_bytes(admission.carried);
  });
}

Result<Admission> parse_admission(ByteView encoded) {
  cbor::Reader reader(encoded);
  Admission out;
  DAYMARK_TRY(const std::size_t items, reader.enter_array(7));
  if (items < 6) return fail(errc::cbor_length);
  DAYMARK_TRY(out.chip.bytes, reader.read_array_of_bytes<32>());
  DAYMARK_TRY(out.model, reader.read_text(label_size_max));
  DAYMARK_TRY(out.serial, reader.read_text(label_size_max));
  DAYMARK_TRY(out.answer, cbor::read_owned(reader, 1, statement_size_max));
  DAYMARK_TRY(out.voucher, cbor::read_owned(reader, 0, statement_size_max));
  DAYMARK_TRY(out.order_file, cbor::read_owned(reader, 0, order::order_file_size_max));
  if (items == 7) {
    DAYMARK_TRY(const ByteView carried, reader.read_bytes(1, order::content_size_max));
    order::CarriedList list;
    DAYMARK_CHECK(order::parse_carried_into(carried, list));
    out.carried = cbor::owned(carried);
  }
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

Outcome<void> vouch(Admission& admission, const crypto::PublicKey& owner, crypto::Signer& maker) {
  DAYMARK_TRY(
      admission.voucher,
      order::make_voucher({admission.chip, owner, admission.model, admission.serial}, maker));
  return {};
}

Outcome<void> consent(Admission& admission, const order::Charter& charter, crypto::Signer& owner,
                      const IssueSpan& span, Random& random) {
  DAYMARK_TRY(const ChipAnswer answer, about(open_answer(admission), "answer"));
  DAYMARK_TRY(const std::vector<Byte> agreed,
              order::make_consent({admission.chip, charter.hash, answer.nonce}, owner));
  order::EnrolContent content;
  content.chip = admission.chip;
  DAYMARK_TRY(const Vouched vouched, about(parse_voucher(admission.voucher), "voucher"));
  content.owner = vouched.owner;
  content.voucher = admission.voucher;
  content.consent = agreed;
  content.nonce = answer.nonce;
  content.answer = admission.answer;
  content.carried = admission.carried;
  const std::vector<Byte> written = order::write_enrol(content);
  const order::DraftRequest request{.kind = order::OrderKind::enrol,
                                    .times = {span.issued, span.expires, {}, {}},
                                    .content = written,
                                    .fleet_head = {}};
  DAYMARK_TRY(const order::OrderFile file,
              about(order::draft_order(request, charter, random), "enrol"));
  admission.order_file = order::print_order_file(file);
  return {};
}

Result<Digest> answered_charter(const Admission& admission) {
  DAYMARK_TRY(const cbor::Sign1 message, cbor::parse_sign1(admission.answer));
  DAYMARK_TRY(const ChipAnswer answer, parse_chip_answer(message.payload));
  return answer.charter;
}

bool answers(const Admission& admission, const order::Charter& charter) {
  const Result<ChipAnswer> answer = open_answer(admission);
  return answer && answer->charter == charter.hash;
}

Outcome<void> check_admission(const Admission& admission, const order::Charter& charter,
                              UnixMillis now) {
  if (!answers(admission, charter)) return refuse(errc::order_answer, "admission");
  if (admission.voucher.empty() && admission.order_file.empty()) return {};
  if (!is_vouched(admission, charter)) return refuse(errc::order_voucher, "admission");
  if (admission.order_file.empty()) return {};
  DAYMARK_TRY(const order::OrderFile file,
              about(order::parse_order_file(admission.order_file), "enrolment"));
  if (!is_its_enrolment(file, admission)) {
    return refuse(errc::authority_admission_order, "admission");
  }
  DAYMARK_CHECK(order::check_order(file, charter, now));
  return {};
}

Outcome<bool> add_say(Admission& admission, const order::Charter& charter, crypto::Signer& party,
                      UnixMillis now, Random& random) {
  if (!charter.party_of(crypto::key_id(party.public_key())))
    return refuse(errc::order_signer_unknown, "key");
  DAYMARK_CHECK(drop_expired(admission, now));
  DAYMARK_CHECK(check_admission(admission, charter, now));
  return add_next_part(admission, charter, party, now, random);
}

Outcome<bool> add_signatures_of(Admission& admission, const order::Charter& charter,
                                std::span<crypto::Signer* const> parties, UnixMillis now,
                                Random& random) {
  DAYMARK_CHECK(drop_expired(admission, now));
  DAYMARK_CHECK(check_admission(admission, charter, now));
  bool has_changed = false;
  // One party's signature can unblock a party that came before it in the list.
  for (bool again = true; std::exchange(again, false);) {
    for (crypto::Signer* const party : parties) {
      DAYMARK_TRY(const bool added, add_next_part(admission, charter, *party, now, random));
      if (added) has_changed = again = true;
    }
  }
  return has_changed;
}

}  // namespace daymark::authority
