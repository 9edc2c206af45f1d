#include "daymark/evidence/tokens/token_verdict.h"

#include <algorithm>
#include <cstdlib>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "daymark/cbor/errors.h"
#include "daymark/conformance/tokens.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/tokens/corim_testing.h"
#include "daymark/evidence/tokens/eat_claims.h"
#include "daymark/evidence/tokens/eat_psa.h"
#include "daymark/evidence/tokens/token_testing.h"

namespace daymark::evidence {
namespace {

const std::string foreign_vectors = std::string(DAYMARK_SOURCE_DIR) + "/tests/vectors/";
constexpr UnixMillis spring{1772323200000};

using Bytes = std::vector<Byte>;
using Claims = TestClaims;

struct Component {
  std::size_t size = 32;
  Byte fill = 0x11;
  bool with_signer = true;
};

PutValue components_value(const std::vector<Component>& list) {
  return [list](cbor::Writer& out) {
    out.open_array(list.size());
    for (const Component& one : list) {
      out.open_map(one.with_signer ? 3 : 2);
      out.put_integer(1);
      out.put_text("BL");
      out.put_integer(2);
      out.put_bytes(Bytes(one.size, one.fill));
      if (!one.with_signer) continue;
      out.put_integer(5);
      out.put_bytes(Bytes(32, 0x22));
    }
  };
}

Claims psa_claims() {
  return {{10, bytes_value(32, 0x0A)},
          {256, bytes_value(33, 0x0B, 0x01)},
          {265, text_value("tag:psacertified.org,2023:psa#tfm")},
          {268, bytes_value(8, 0x0C)},
          {2394, number_value(-5)},
          {2395, number_value(0x3000)},
          {2396, bytes_value(32, 0xAA)},
          {2398, text_value("1234567890123-12345")},
          {2399, components_value({{32, 0x11}, {32, 0x12}})},
          {2400, text_value("https://verifier.example")}};
}

Errc psa_refusal(const Claims& claims) {
  const Bytes item = encode_claims(claims);
  const auto tree = CborTree::parse(item);
  return tree ? refusal_of(read_psa(*tree)) : tree.error().code;
}

Errc eat_refusal(const Claims& claims) {
  const Bytes item = encode_claims(claims);
  const auto tree = CborTree::parse(item);
  return tree ? refusal_of(read_eat(*tree)) : tree.error().code;
}

Claims psa_with(std::int64_t label, PutValue value) {
  Claims out = psa_claims();
  out[label] = std::move(value);
  return out;
}

Claims psa_without(std::int64_t label) {
  Claims out = psa_claims();
  out.erase(label);
  return out;
}

const TestKey& device_key() {
  static const TestKey key;
  return key;
}

EvidenceVerdict judged(const Claims& claims, TokenOptions options = {}) {
  if (!options.key) options.key = device_key().verifying();
  options.as_of = spring;
  return verify_token("t", sign1_by(device_key(), encode_claims(claims)), options);
}

EvidenceVerdict judged_with(const CorimParts& parts, const Claims& claims = psa_claims()) {
  const TestKey maker;
  const std::vector<CorimReference> references{
      {"c", verify_corim(signed_corim(maker, parts), maker.verifying())}};
  TokenOptions options;
  options.references = references;
  return judged(claims, options);
}

TEST(PsaTokens, GenuineByTheGivenKey) {
  const EvidenceVerdict verdict = judged(psa_claims());
  EXPECT_EQ(verdict.verdict, Verdict::genuine);
  EXPECT_EQ(verdict.kind, "psa-token");
  EXPECT_EQ(verdict.reason.code, errc::token_genuine);
  EXPECT_EQ(verdict.level, Level::host_signed);
  EXPECT_EQ(verdict.known.finding, Finding::not_judged);
}

TEST(PsaTokens, RefusedByAnotherKeyAndUndecidedWithout) {
  TokenOptions options;
  options.key = TestKey().verifying();
  EXPECT_EQ(judged(psa_claims(), options).reason.code, errc::cose_signature);
  EXPECT_EQ(judged(psa_claims(), options).level, Level::declared);
  options.key = TestKey("P-384").verifying();
  EXPECT_EQ(judged(psa_claims(), options).reason.code, errc::cose_key_algorithm);
  const auto token = sign1_by(device_key(), encode_claims(psa_claims()));
  const EvidenceVerdict without = verify_token("t", token, {});
  EXPECT_EQ(without.verdict, Verdict::undecided);
  EXPECT_EQ(without.reason.code, errc::verifying_key_missing);
}

TEST(PsaTokens, NonceIsTheChallenge) {
  TokenOptions options;
  options.nonce = Bytes(32, 0x0A);
  EXPECT_EQ(judged(psa_claims(), options).verdict, Verdict::genuine);
  options.nonce->back() ^= 1;
  EXPECT_EQ(judged(psa_claims(), options).reason.code, errc::token_nonce);
  options.nonce = Bytes{};
  EXPECT_EQ(judged(psa_claims(), options).reason.code, errc::token_nonce);
}

TEST(PsaTokens, EachClaimHasItsForm) {
  EXPECT_EQ(psa_refusal(psa_claims()), Errc{});
  for (const std::int64_t label : {10, 256, 2394, 2395, 2396})
    EXPECT_EQ(psa_refusal(psa_without(label)), errc::token_claim_missing) << label;
  for (const std::int64_t label : {268, 2398, 2400})
    EXPECT_EQ(psa_refusal(psa_without(label)), Errc{}) << label;
  EXPECT_EQ(psa_refusal(psa_without(265)), errc::token_profile);
  EXPECT_EQ(psa_refusal(psa_with(10, bytes_value(31, 1))), errc::token_claim);
  EXPECT_EQ(psa_refusal(psa_with(10, bytes_value(64, 1))), Errc{});
  EXPECT_EQ(psa_refusal(psa_with(256, bytes_value(33, 2))), errc::token_claim);
  EXPECT_EQ(psa_refusal(psa_with(268, bytes_value(33, 2))), errc::token_claim);
  EXPECT_EQ(psa_refusal(psa_with(2394, number_value(1LL << 31))), errc::token_claim);
  EXPECT_EQ(psa_refusal(psa_with(2395, number_value(0x7000))), errc::psa_lifecycle);
  EXPECT_EQ(psa_refusal(psa_with(2395, number_value(0x3100))), errc::psa_lifecycle);
  EXPECT_EQ(psa_refusal(psa_with(2398, text_value("1234567890123"))), errc::token_claim);
  EXPECT_EQ(psa_refusal(psa_with(2398, text_value("0604565272829-10010"))), Errc{});
  EXPECT_EQ(psa_refusal(psa_with(2400, text_value(""))), errc::token_claim);
}

TEST(PsaTokens, ComponentsAreWholeAndThere) {
  EXPECT_EQ(psa_refusal(psa_without(2399)), errc::psa_components);
  EXPECT_EQ(psa_refusal(psa_with(2399, components_value({}))), errc::psa_components);
  EXPECT_EQ(psa_refusal(psa_with(2399, components_value({{31}}))), errc::psa_components);
  EXPECT_EQ(psa_refusal(psa_with(2399, components_value({{32, 1, false}}))), errc::psa_components);
}

/// The labels of PSA_IOT_PROFILE_1.
Claims old_psa_claims(const std::string& hardware) {
  return {{-75001, number_value(1)},       {-75002, number_value(0x3000)},
          {-75003, bytes_value(32, 0xAA)}, {-75004, bytes_value(32, 0x0C)},
          {-75005, text_value(hardware)},  {-75006, components_value({{32, 0x11}})},
          {-75008, bytes_value(32, 0x0A)}, {-75009, bytes_value(33, 0x0B, 0x01)}};
}

TEST(PsaTokens, OldHardwareVersionsComeWithAndWithoutTheirVersion) {
  for (const char* const good : {"0604565272829", "0604565272829-10010"})
    EXPECT_EQ(judged(old_psa_claims(good)).verdict, Verdict::genuine) << good;
  for (const char* const bad : {"060456527282", "0604565272829-", "0604565272829-1001x", ""})
    EXPECT_EQ(judged(old_psa_claims(bad)).reason.code, errc::token_claim) << bad;
}

TEST(PsaTokens, LifeCycleMustBeSecured) {
  for (const std::int64_t state : {0x0000, 0x2001, 0x4000, 0x5000, 0x6000}) {
    const EvidenceVerdict verdict = judged(psa_with(2395, number_value(state)));
    EXPECT_EQ(verdict.verdict, Verdict::refused);
    EXPECT_EQ(verdict.reason.code, errc::psa_unsecured);
    EXPECT_EQ(verdict.genuine.finding, Finding::held);
  }
}

TEST(PsaTokens, KnownBySignedReferenceValues) {
  EXPECT_EQ(judged_with({}).known.reason.code, errc::psa_match);
  EXPECT_EQ(judged_with({}).verdict, Verdict::genuine);
  CorimParts parts;
  parts.fills = {0x11};
  const EvidenceVerdict mismatch = judged_with(parts);
  EXPECT_EQ(mismatch.verdict, Verdict::refused);
  EXPECT_EQ(mismatch.reason.code, errc::psa_mismatch);
  EXPECT_EQ(mismatch.reason.offset, 1U);
  parts = {};
  parts.implementation = 0xAB;
  EXPECT_EQ(judged_with(parts).verdict, Verdict::undecided);
  EXPECT_EQ(judged_with(parts).reason.code, errc::psa_reference_missing);
  parts = {};
  parts.until = spring.value / 1000 - 1;
  EXPECT_EQ(judged_with(parts).reason.code, errc::corim_time);
}

TEST(Eats, TimesCount) {
  const std::int64_t now = spring.value / 1000;
  Claims claims{{4, number_value(now)}, {5, number_value(now)}, {10, bytes_value(8, 1)}};
  EXPECT_EQ(judged(claims).verdict, Verdict::genuine);
  EXPECT_EQ(judged(claims).kind, "eat");
  claims[4] = number_value(now - 1);
  EXPECT_EQ(judged(claims).reason.code, errc::token_expired);
  claims[4] = number_value(now + 1);
  claims[5] = number_value(now + 1);
  EXPECT_EQ(judged(claims).reason.code, errc::token_not_yet);
}

TEST(Eats, ClaimsHaveTheirForms) {
  EXPECT_EQ(eat_refusal({{10, bytes_value(8, 1)}}), Errc{});
  EXPECT_EQ(eat_refusal({{10, bytes_value(7, 1)}}), errc::token_claim);
  EXPECT_EQ(eat_refusal({{10, bytes_value(65, 1)}}), errc::token_claim);
  EXPECT_EQ(eat_refusal({{10, [](cbor::Writer& out) { out.open_array(0); }}}), errc::token_claim);
  EXPECT_EQ(eat_refusal({{256, bytes_value(6, 1)}}), errc::token_claim);
  EXPECT_EQ(eat_refusal({{263, number_value(5)}}), errc::token_claim);
  EXPECT_EQ(eat_refusal({{1, number_value(5)}}), errc::token_claim);
  EXPECT_EQ(eat_refusal({{4, number_value(-1)}}), errc::token_claim);
  EXPECT_EQ(eat_refusal({{266, bytes_value(6, 1)}}), errc::token_claim);
  EXPECT_EQ(eat_refusal({{12345, bytes_value(6, 1)}}), Errc{});
}

TEST(Eats, FreshnessFailsWhereNoNonceIsStated) {
  TokenOptions options;
  options.nonce = Bytes(32, 1);
  EXPECT_EQ(judged({{1, text_value("me")}}, options).reason.code, errc::token_nonce);
}

TEST(Tokens, AreWhatTheyState) {
  const auto kind_of = [](const Bytes& content, const Bytes& header) {
    TokenOptions options;
    options.key = device_key().verifying();
    options.as_of = spring;
    const auto found = verify_token("t", sign1_by(device_key(), content, header), options);
    return std::pair(found.kind, found.reason.code);
  };
  using Found = std::pair<std::string_view, Errc>;
  const Bytes plain = header_of(-7);
  const Bytes nothing = encode_claims({});
  EXPECT_EQ(kind_of(nothing, plain), Found("unknown", errc::token_empty));
  EXPECT_EQ(kind_of(encode_claims({{-70001, number_value(1)}}), plain),
            Found("unknown", errc::token_empty));
  EXPECT_EQ(kind_of(encode_claims({{1, text_value("me")}}), plain),
            Found("eat", errc::token_genuine));
  // What is signed as reference values is none of a device's claims.
  EXPECT_EQ(kind_of(nothing, corim_header({})), Found("corim", errc::corim_untagged));
  EXPECT_EQ(kind_of(encode_claims({{1, text_value("me")}}), corim_header({})),
            Found("corim", errc::corim_untagged));
  // Another verifier's word is no device's, whatever profile it names.
  EXPECT_EQ(kind_of(encode_claims({{265, text_value("tag:new")}, {1000, number_value(96)}}), plain),
            Found("ear", errc::token_profile));
}

TEST(Tokens, ForeignVectors) {
  for (const auto& [topic, cases] :
       {std::pair("eat", 36U), std::pair("corim", 34U), std::pair("ear", 8U)}) {
    const auto count = run_token_conformance(topic, foreign_vectors + topic);
    ASSERT_TRUE(count) << topic;
    EXPECT_EQ(count->failed, 0U) << topic << " " << count->failures.front();
    EXPECT_EQ(count->passed, cases) << topic;
  }
}

TEST(Tokens, WholeCollection) {
  const char* const root = std::getenv("DAYMARK_VECTORS");  // NOLINT(concurrency-mt-unsafe)
  if (root == nullptr) GTEST_SKIP() << "DAYMARK_VECTORS names no folder";
  for (const char* const topic : {"cose", "eat", "corim", "ear", "oms"}) {
    const auto count = run_token_conformance(topic, std::string(root) + "/evidence/" + topic);
    ASSERT_TRUE(count) << topic;
    EXPECT_EQ(count->failed, 0U) << topic << " "
                                 << (count->failures.empty() ? "" : count->failures.front());
    EXPECT_GT(count->passed, 0U) << topic;
  }
}

TEST(Tokens, AreToldFromOtherFiles) {
  EXPECT_TRUE(is_token_file(sign1_by(device_key(), hex_bytes("a0"))));
  EXPECT_TRUE(is_token_file(corim_by({})));
  EXPECT_TRUE(is_token_file(bytes_of(std::string_view(" eyJhbGci"))));
  EXPECT_TRUE(is_token_file(bytes_of(std::string_view("\xEF\xBB\xBF\"eyJhbGci\"\r\n"))));
  EXPECT_TRUE(is_token_file(bytes_of(std::string_view("Bearer eyJhbGci"))));
  EXPECT_TRUE(is_token_file(bytes_of(std::string_view("[ [\"JWT\", \"eyJ\"]]"))));
  for (const std::string_view other :
       {"", "[{}]", "[[\"JWK\"", "<xml/>", "11e0", "\x11\xe0", "-----BEGIN"})
    EXPECT_FALSE(is_token_file(bytes_of(other))) << other;
}

TEST(Tokens, ExplainedWithPlaces) {
  const Bytes token = sign1_by(device_key(), encode_claims(psa_claims()));
  const auto words = explain_token(token);
  ASSERT_TRUE(words);
  EXPECT_EQ(words->kind, "PSA attestation token");
  const auto nonce = std::ranges::find(words->fields, "claim 10: nonce", &ExplainedField::name);
  ASSERT_NE(nonce, words->fields.end());
  EXPECT_EQ(token[nonce->place], 0x58);
  EXPECT_EQ(nonce->size, 34U);
  EXPECT_EQ(explain_any(token)->kind, words->kind);
  EXPECT_EQ(explain_any(comid_by({}))->kind, "CoMID");
  EXPECT_EQ(explain_any(corim_by({}))->kind, "CoRIM");
  EXPECT_EQ(explain_any(signed_corim(device_key(), {}))->kind, "signed CoRIM");
}

RC_GTEST_PROP(Tokens, ForgedBytesNeverPass, (std::vector<Byte> noise)) {
  TokenOptions options;
  options.key = device_key().verifying();
  RC_ASSERT(verify_token("n", noise, options).verdict == Verdict::refused);
  (void)explain_token(noise);
}

}  // namespace
}  // namespace daymark::evidence
