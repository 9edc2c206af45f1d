#include "daymark/agent/enrolment.h"

#include "daymark/base/json.h"
#include "daymark/governor/errors.h"
#include "daymark/order/order_file.h"
#include "daymark/order/reviewed_signing.h"

namespace daymark::agent {

namespace {

/// Has the GPU answer its latest enrolment nonce, and generate one first if it has none.
Outcome<std::vector<Byte>> answer_of(governor::Client& chip, const std::vector<Byte>& charter) {
  Outcome<std::vector<Byte>> answer = chip.answer_enrolment(charter);
  if (answer || answer.error().error.code != errc::gov_no_enrolment) return answer;
  DAYMARK_CHECK(chip.begin_enrolment());
  return chip.answer_enrolment(charter);
}

/// Returns the enrolment order with all signatures.
Outcome<std::vector<Byte>> signed_order(authority::Admission admission,
                                        const order::Charter& charter, const EnrolmentPeers& peers,
                                        const EnrolmentSigners& signers) {
  const UnixMillis now{peers.clock->now().value / 1000 * 1000};
  DAYMARK_CHECK(authority::vouch(admission, signers.owner->public_key(), *signers.maker));
  DAYMARK_CHECK(
      authority::consent(admission, charter, *signers.owner, {now, now + hours(2)}, *peers.random));
  DAYMARK_TRY(order::OrderFile file,
              about(order::parse_order_file(admission.order_file), "enrolment"));
  DAYMARK_CHECK(order::sign_after_review(file, charter, signers.parties,
                                         order::only_enrolment_of(admission.chip)));
  return order::print_order_file(file);
}

Outcome<std::string> submit_enrolment(const authority::Admission& admission,
                                      const order::Charter& charter, const EnrolmentPeers& peers,
                                      const EnrolmentSigners& signers) {
  DAYMARK_TRY(const std::vector<Byte> order, signed_order(admission, charter, peers, signers));
  return peers.authority->submit(order);
}

/// Adds the restrictions that the enrolment must carry, which the authority reveals only for a
/// waiting GPU. Returns false if there are none.
bool add_carried(authority::Admission& admission, const authority::AuthorityClient& authority) {
  if (!authority.post_admission(admission)) return false;
  for (const auto& waiting : authority.admissions().value_or(std::vector<authority::Admission>{}))
    if (waiting.chip == admission.chip) admission.carried = waiting.carried;
  return !admission.carried.empty();
}

}  // namespace

Outcome<authority::Admission> ask_admission(governor::Client& chip,
                                            const std::vector<Byte>& charter,
                                            const ChipLabel& label) {
  DAYMARK_TRY(const governor::Identity identity, chip.identify());
  authority::Admission out{identity.chip, label.model, label.serial, {}, {}, {}};
  DAYMARK_TRY(out.answer, answer_of(chip, charter));
  return out;
}

Outcome<crypto::PublicKey> enrol_chip(const EnrolmentPeers& peers, const EnrolmentSigners& signers,
                                      const ChipLabel& label) {
  const authority::AuthorityClient& authority = *peers.authority;
  DAYMARK_TRY(const std::vector<Byte> encoded, authority.charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  // A fresh nonce invalidates anything that was signed for an earlier one.
  DAYMARK_CHECK(peers.chip->begin_enrolment());
  DAYMARK_TRY(authority::Admission admission, ask_admission(*peers.chip, encoded, label));
  Outcome<std::string> submitted = submit_enrolment(admission, charter, peers, signers);
  if (!submitted && charter.edition >= order::Edition::third && add_carried(admission, authority))
    submitted = submit_enrolment(admission, charter, peers, signers);
  DAYMARK_TRY(const std::string answer, submitted);
  DAYMARK_TRY(const auto document, about(parse_json(answer), authority.url()));
  DAYMARK_TRY(const std::string hash,
              about(required_text_field(document, "hash"), authority.url()));
  DAYMARK_TRY(const governor::OrderParts message, authority.message(hash));
  DAYMARK_TRY(const auto receipt, peers.chip->enrol(message, encoded));
  DAYMARK_CHECK(authority.post_receipt(receipt.bytes));
  return admission.chip;
}

}  // namespace daymark::agent
