// Signs with a party's key. The page gives the key an instance of its own, which keeps it until the
// instance ends. Each question starts with the encoded charter that it is about.
#include "platform.h"
#include "question.h"

#include "daymark/authority/protocol/key_login_token.h"
#include "daymark/authority/protocol/proposal.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/errors.h"
#include "daymark/order/appeal.h"
#include "daymark/order/check_order.h"
#include "daymark/order/content_writer.h"
#include "daymark/order/errors.h"
#include "daymark/order/reviewed_signing.h"

namespace daymark::console {

namespace {

struct SigningContext {
  crypto::Signer& key;
  const order::Charter& charter;
  UnixMillis now;
};

template <Outcome<Json> (*Sign)(const SigningContext&, Question&)>
Outcome<Json> with_key(Session& session, Question& question) {
  if (!session.key) return refuse(errc::key_invalid, "key");
  DAYMARK_TRY(const ByteView encoded, question.bytes());
  DAYMARK_TRY(const order::Charter charter, order::parse_charter(encoded));
  DAYMARK_TRY(const UnixMillis now, question.time());
  return Sign({*session.key, charter, now}, question);
}

Outcome<Json> load_key(Session& session, Question& question) {
  DAYMARK_TRY(const std::string_view text, question.text());
  DAYMARK_TRY(const crypto::KeyPair pair, crypto::parse_key_pair(text));
  const crypto::PublicKey key = session.key.emplace(pair.sign).public_key();
  return Json{{"name", pair.name},
              {"id", to_hex(crypto::key_id(key).view())},
              {"key", to_hex(key.bytes)},
              {"file", crypto::print_public_keys(crypto::public_keys(pair))}};
}

Outcome<Json> sign_login(const SigningContext& with, Question& /*question*/) {
  DAYMARK_TRY(const auto token, authority::make_key_login(with.charter.fleet, with.now, with.key));
  return Json(token);
}

/// The question has the ID of the order that the page displayed, and then its file.
/// Signing twice changes nothing, so that a lost response can be retried.
Outcome<Json> sign_order_file(const SigningContext& with, Question& question) {
  DAYMARK_TRY(const Digest shown, question.digest());
  DAYMARK_TRY(const ByteView encoded, question.bytes());
  DAYMARK_TRY(order::OrderFile file, order::parse_order_file(encoded));
  DAYMARK_TRY(const order::Lawful lawful, order::check_order(file, with.charter, with.now));
  const auto party = with.charter.party_of(crypto::key_id(with.key.public_key()));
  if (!party || (lawful.signers & authority::party_bit(*party)) == 0) {
    DAYMARK_CHECK(order::sign_after_review(file, with.charter, std::array{&with.key},
                                           order::only_order(shown)));
  }
  return Json(to_hex(order::print_order_file(file)));
}

Outcome<Json> sign_admission(const SigningContext& with, Question& question) {
  DAYMARK_TRY(const ByteView encoded, question.bytes());
  DAYMARK_TRY(authority::Admission admission, authority::parse_admission(encoded));
  BrowserRandom random;
  const std::array keys{&with.key};
  const UnixMillis whole_seconds{with.now.value / 1000 * 1000};
  DAYMARK_TRY(const bool added,
              authority::add_signatures_of(admission, with.charter, keys, whole_seconds, random));
  return Json(added ? to_hex(authority::print_admission(admission)) : "");
}

Outcome<Json> sign_decline(const SigningContext& with, Question& question) {
  DAYMARK_TRY(const Digest item, question.digest());
  DAYMARK_TRY(const auto decline, authority::sign_decline(item, with.charter.fleet, with.key));
  return Json(to_hex(decline));
}

Outcome<Json> sign_appeal(const SigningContext& with, Question& question) {
  order::AppealSource source{with.charter.fleet, {}, with.now, {}};
  DAYMARK_TRY(source.order, question.digest());
  DAYMARK_TRY(source.text, question.text());
  DAYMARK_TRY(const auto entry, order::make_appeal(source, with.key));
  DAYMARK_CHECK(order::verify_appeal(entry, with.charter));
  return Json(to_hex(entry));
}

}  // namespace

std::vector<NamedAnswer> signing_answers() {
  return {{"loadKey", load_key},
          {"signLogin", with_key<sign_login>},
          {"signOrder", with_key<sign_order_file>},
          {"signAdmission", with_key<sign_admission>},
          {"signDecline", with_key<sign_decline>},
          {"signAppeal", with_key<sign_appeal>}};
}

}  // namespace daymark::console
