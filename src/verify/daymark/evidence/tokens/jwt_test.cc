#include "daymark/evidence/tokens/jwt.h"

#include <gtest/gtest.h>

#include "daymark/crypto/ports.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/tokens/token_testing.h"
#include "daymark/evidence/tokens/token_verdict.h"

namespace daymark::evidence {
namespace {

const TestKey& jwt_key() {
  static const TestKey key;
  return key;
}

Errc jwt_refusal(const std::string& header, const std::string& claims = R"({"a":1})") {
  return refusal_of(verify_jwt(jwt_by(jwt_key(), header, claims), jwt_key().verifying()));
}

TEST(Jwts, OnlyTheGivenKeyAndItsAlgorithm) {
  EXPECT_EQ(jwt_refusal(R"({"alg":"ES256","typ":"JWT"})"), Errc{});
  EXPECT_EQ(jwt_refusal(R"({"alg":"none"})"), errc::jwt_none);
  EXPECT_EQ(jwt_refusal(R"({"alg":"nOnE"})"), errc::jwt_none);
  EXPECT_EQ(jwt_refusal(R"({"alg":"HS256"})"), errc::jwt_shared_secret);
  EXPECT_EQ(jwt_refusal(R"({"alg":"ES384"})"), errc::jwt_algorithm);
  EXPECT_EQ(jwt_refusal(R"({"alg":"RS256"})"), errc::jwt_algorithm);
  EXPECT_EQ(jwt_refusal(R"({"typ":"JWT"})"), errc::jwt_algorithm);
  EXPECT_EQ(jwt_refusal(R"({"alg":["ES256"]})"), errc::jwt_algorithm);
  const auto other =
      verify_jwt(jwt_by(TestKey(), R"({"alg":"ES256"})", "{}"), jwt_key().verifying());
  EXPECT_EQ(refusal_of(other), errc::jwt_signature);
  for (const char* const curve : {"P-384", "Ed25519"}) {
    const TestKey key(curve);
    const std::string header =
        R"({"alg":")" + std::string(name_of(key.verifying().algorithm())) + "\"}";
    EXPECT_TRUE(verify_jwt(jwt_by(key, header, "{}"), key.verifying())) << curve;
  }
}

TEST(Jwts, KeysInTheTokenAreNotTaken) {
  const VerifyingKey key = TestKey().verifying();
  const ByteView spki = key.spki();
  const std::string jwk = R"({"kty":"EC","crv":"P-256","x":")" +
                          to_base64url(spki.subspan(27, 32)) + R"(","y":")" +
                          to_base64url(spki.subspan(59, 32)) + "\"}";
  EXPECT_EQ(jwt_refusal(R"({"alg":"ES256","jwk":)" + jwk + "}"), errc::jwt_embedded_key);
  for (const char* const name : {"jku", "x5u", "x5c", "x5t"}) {
    EXPECT_EQ(jwt_refusal(R"({"alg":"ES256",")" + std::string(name) + R"(":"https://k.example"})"),
              errc::jwt_embedded_key);
  }
  EXPECT_EQ(jwt_refusal(R"({"alg":"ES256","crit":["exp"],"exp":1})"), errc::jwt_critical);
  EXPECT_EQ(jwt_refusal(R"({"alg":"ES256","b64":false})"), errc::jwt_critical);
}

TEST(Jwts, FormIsStrict) {
  EXPECT_EQ(jwt_refusal(R"({"alg":"ES256","alg":"ES256"})"), errc::jwt_json);
  EXPECT_EQ(jwt_refusal(R"({"alg":"ES256"})", R"({"a":1,"a":2})"), errc::jwt_json);
  EXPECT_EQ(jwt_refusal(R"({"alg":"ES256"})", "{} x"), errc::jwt_json);
  EXPECT_EQ(jwt_refusal(R"({"alg":"ES256"})", "[]"), errc::jwt_json);
  EXPECT_EQ(jwt_refusal(R"({"alg":"ES256"})", std::string(1000, '[')), errc::jwt_json);
  const auto key = jwt_key().verifying();
  const std::string good = jwt_by(jwt_key(), R"({"alg":"ES256"})", "{}");
  EXPECT_EQ(refusal_of(verify_jwt(good + ".x", key)), errc::jwt_form);
  EXPECT_EQ(refusal_of(verify_jwt(good + "=", key)), errc::jwt_base64);
  EXPECT_EQ(refusal_of(verify_jwt(good + " ", key)), errc::jwt_base64);
  EXPECT_EQ(refusal_of(verify_jwt("a.b", key)), errc::jwt_form);
  // "e30" is "{}"; "e31" has bits behind it that are not zero.
  EXPECT_EQ(refusal_of(parse_jwt("e30.e31.")), errc::jwt_base64);
}

/// A JWK of the key, each coordinate without the zeros that it begins with.
std::string shortened_jwk(const VerifyingKey& key) {
  const auto coordinate = [&key](std::size_t at) {
    ByteView out = key.spki().subspan(at, 32);
    while (out.front() == 0)
      out = out.subspan(1);
    return to_base64url(out);
  };
  return R"({"kty":"EC","crv":"P-256","x":")" + coordinate(27) + R"(","y":")" + coordinate(59) +
         "\"}";
}

TEST(Jwks, CoordinatesMayLackTheirZeros) {
  // One key in 128 has such a coordinate.
  TestKey key;
  while (key.verifying().spki()[27] != 0 && key.verifying().spki()[59] != 0)
    key = TestKey();
  const auto read = VerifyingKey::from_jwk(shortened_jwk(key.verifying()));
  ASSERT_TRUE(read);
  EXPECT_EQ(read->thumbprint(), key.verifying().thumbprint());
  const std::string header = R"({"alg":"ES256","jwk":)" + shortened_jwk(key.verifying()) + "}";
  EXPECT_TRUE(verify_jwt(jwt_by(key, header, "{}"), key.verifying()));
}

TEST(Keys, MayBeSavedByAnEditor) {
  const VerifyingKey key = jwt_key().verifying();
  std::string spaced = key.pem();
  for (std::size_t at = 0; (at = spaced.find('\n', at)) != std::string::npos; at += 3)
    spaced.replace(at, 1, " \r\n");
  for (const std::string& text : {shortened_jwk(key), key.pem(), spaced}) {
    const auto read = VerifyingKey::from_text("\xEF\xBB\xBF" + text);
    ASSERT_TRUE(read) << text;
    EXPECT_EQ(read->thumbprint(), key.thumbprint());
  }
}

TEST(Jwts, Ed25519HasTwoNames) {
  const TestKey key("Ed25519");
  EXPECT_TRUE(verify_jwt(jwt_by(key, R"({"alg":"Ed25519"})", "{}"), key.verifying()));
  EXPECT_TRUE(verify_jwt(jwt_by(key, R"({"alg":"EdDSA"})", "{}"), key.verifying()));
  EXPECT_EQ(refusal_of(verify_jwt(jwt_by(key, R"({"alg":"Ed448"})", "{}"), key.verifying())),
            errc::jwt_algorithm);
  const std::string point = to_base64url(key.verifying().spki().subspan(12));
  EXPECT_TRUE(VerifyingKey::from_jwk(R"({"kty":"OKP","crv":"Ed25519","alg":"Ed25519","x":")" +
                                     point + "\"}"));
}

EvidenceVerdict judged_text(const std::string& text, std::string_view nonce = {}) {
  TokenOptions options;
  options.key = jwt_key().verifying();
  options.as_of = UnixMillis{1772323200000};
  if (!nonce.empty()) options.nonce = hex_bytes(nonce);
  return verify_token("t", bytes_of(text), options);
}

std::string signed_text(const std::string& claims) {
  return jwt_by(jwt_key(), R"({"alg":"ES256"})", claims);
}

TEST(Jwts, ClaimsOfADeviceAreAnEat) {
  const auto found = judged_text(signed_text(R"({"iss":"me","eat_nonce":"AAECAwQFBgc"})"));
  EXPECT_EQ(found.kind, "eat");
  EXPECT_EQ(found.reason.code, errc::token_genuine);
  EXPECT_EQ(found.level, Level::host_signed);
  const std::string token = signed_text(R"({"eat_nonce":["AAECAwQFBgc"],"exp":1772323199})");
  EXPECT_EQ(judged_text(token).reason.code, errc::token_expired);
  const std::string fresh = signed_text(R"({"eat_nonce":["AAECAwQFBgc"]})");
  EXPECT_EQ(judged_text(fresh, "0001020304050607").verdict, Verdict::genuine);
  EXPECT_EQ(judged_text(fresh, "0001020304050608").reason.code, errc::token_nonce);
  EXPECT_EQ(judged_text(signed_text("{}")).reason.code, errc::token_empty);
  EXPECT_EQ(judged_text(signed_text(R"({"exp":"soon"})")).reason.code, errc::token_claim);
}

TEST(Jwts, WhatPeoplePutAroundATokenIsPassedOver) {
  const std::string token = signed_text(R"({"iss":"me"})");
  std::string wrapped = token;
  wrapped.insert(40, "\r\n");
  for (const std::string& text : {" " + token + "\n", "Bearer " + token, "\"" + token + "\"",
                                  "\xEF\xBB\xBF" + token, wrapped})
    EXPECT_EQ(judged_text(text).verdict, Verdict::genuine) << text;
}

/// As NVIDIA's service answers: the result over all, and a token for each device.
std::string nras_answer(const std::string& result, const std::string& device) {
  const std::string digest = to_hex(crypto::sha256(bytes_of(device)));
  const std::string claims = R"({"iss":"https://nras.example","eat_nonce":"00010203AABBCCDD",)"
                             R"("x-nvidia-overall-att-result":)" +
                             result + R"(,"submods":{"GPU-0":["DIGEST",["SHA-256",")" + digest +
                             "\"]]}}";
  return R"([["JWT", ")" + signed_text(claims) + R"("], {"GPU-0": ")" + device + "\"}]";
}

TEST(NrasAnswers, AreJudgedByTheirSignedResult) {
  const std::string device = signed_text(R"({"measres":"success","x-nvidia-gpu-arch-check":true})");
  const std::string good = nras_answer("true", device);
  const auto found = judged_text(good, "00010203aabbccdd");
  EXPECT_EQ(found.kind, "nras");
  EXPECT_EQ(found.verdict, Verdict::genuine);
  EXPECT_EQ(found.level, Level::declared);
  EXPECT_EQ(found.known.reason.code, errc::ear_affirming);
  EXPECT_EQ(found.facts.back().value,
            "the accompanying token is the one that the result refers to");
  EXPECT_EQ(judged_text(nras_answer("false", device)).reason.code, errc::ear_not_affirming);
  EXPECT_EQ(judged_text(good, "00010203aabbccde").reason.code, errc::token_nonce);
  EXPECT_EQ(judged_text(device).kind, "nras");
  EXPECT_EQ(judged_text(R"([["JWT"]])").reason.code, errc::token_form);
  std::string swapped = good;
  swapped.replace(swapped.rfind("\"}]"), 0, "AA");
  EXPECT_EQ(judged_text(swapped).facts.back().value,
            "the accompanying token is not the one that the result refers to, and was not read");
}

TEST(NrasAnswers, AreExplained) {
  const std::string answer = nras_answer("true", signed_text(R"({"measres":"fail"})"));
  const auto words = explain_token(bytes_of(answer));
  ASSERT_TRUE(words);
  EXPECT_EQ(words->kind, "answer of NVIDIA's attestation service");
  EXPECT_EQ(words->fields.back().name, "GPU-0: measres");
  EXPECT_EQ(words->fields.back().value, "fail");
}

}  // namespace
}  // namespace daymark::evidence
