// Tokens claim by claim. Nothing is verified here.
#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/time.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/tokens/ear_internal.h"
#include "daymark/evidence/tokens/jwt.h"
#include "daymark/evidence/tokens/nras_internal.h"
#include "daymark/evidence/tokens/token_text_internal.h"
#include "daymark/evidence/tokens/token_verdict.h"

namespace daymark::evidence {

namespace {

/// Explains a tree or a part of one, with offsets into the file.
class TokenWords {
 public:
  explicit TokenWords(ByteView file) : file_(file) { out_.place = "offset"; }

  void add(std::string name, ByteView bytes, std::string value) {
    const bool inside =
        bytes.data() >= file_.data() && bytes.data() + bytes.size() <= file_.data() + file_.size();
    const auto place = inside ? static_cast<std::uint32_t>(bytes.data() - file_.data()) : 0U;
    out_.fields.push_back(
        {place, static_cast<std::uint32_t>(bytes.size()), std::move(name), std::move(value)});
  }

  void add(const std::string& name, const CborItem& item) {
    add(name, item.raw(), cbor_words(item, 400));
  }

  void add_claims(const CborTree& claims) {
    const auto pairs = claims.root().pairs();
    if (!pairs) return add("content", claims.root());
    for (const CborPair& pair : *pairs) {
      const auto label = pair.key.integer();
      const std::string_view name = label ? eat_claim_name(*label) : std::string_view{};
      const std::string words = cbor_words(pair.key);
      add(name.empty() ? fmt::format("claim {} (unknown)", words)
                       : fmt::format("claim {}: {}", words, name),
          pair.value);
    }
  }

  void add_comid(const Comid& comid) {
    line("CoMID", comid.id);
    for (const CorimTriple& triple : comid.triples) {
      line(fmt::format("  {} for", triple.kind), triple.environment.words);
      for (const CorimMeasurement& one : triple.measurements)
        line(fmt::format("    {}", one.key.empty() ? "measurement" : one.key), one.words);
    }
    for (const CorimKeys& keys : comid.keys) {
      line(fmt::format("  {} for", keys.kind), keys.environment.words);
      for (const std::string& key : keys.keys)
        line("    key", key);
    }
    add_unknown(comid.unknown);
  }

  void add_corim(const Corim& corim) {
    line("CoRIM", corim.id);
    if (!corim.profile.empty()) line("profile", corim.profile);
    if (corim.not_before) line("not before", to_rfc3339(*corim.not_before));
    if (corim.not_after) line("not after", to_rfc3339(*corim.not_after));
    for (const Comid& comid : corim.comids)
      add_comid(comid);
    add_unknown(corim.unknown);
  }

  void line(std::string name, std::string value) { add(std::move(name), {}, std::move(value)); }

  [[nodiscard]] Explanation take(std::string_view kind, std::string_view place = "offset") {
    out_.kind = kind;
    out_.place = place;
    return std::move(out_);
  }

 private:
  void add_unknown(const std::vector<CorimUnknown>& unknown) {
    for (const CorimUnknown& one : unknown)
      line(fmt::format("  not understood: {}", one.name), one.words);
  }

  ByteView file_;
  Explanation out_;
};

Result<Explanation> explain_corim(ByteView content) {
  DAYMARK_TRY(const Corim corim, read_corim(content, CorimForm::legacy));
  TokenWords words(content);
  words.add_corim(corim);
  return words.take("CoRIM", "");
}

std::string_view kind_of_claims_words(const CborTree& claims) {
  if (is_ear(claims)) return "attestation result (EAR)";
  return is_psa(claims) ? "PSA attestation token" : "EAT";
}

Result<Explanation> explain_cose(ByteView content) {
  DAYMARK_TRY(const CoseMessage message, parse_cose(content, Untagged::allowed));
  TokenWords words(content);
  words.line("form", message.one_signer ? "COSE_Sign1" : "COSE_Sign");
  words.add("protected header", message.protected_header, to_hex(message.protected_header));
  for (const CoseSignature& one : message.signatures) {
    words.add(fmt::format("signature, {}", name_of(one.algorithm)), one.signature,
              to_hex(one.signature));
  }
  if (!message.payload) return words.take("COSE message");
  if (is_corim(*message.payload)) {
    DAYMARK_TRY(const Corim corim, read_corim(*message.payload));
    words.add_corim(corim);
    return words.take("signed CoRIM");
  }
  const auto claims = CborTree::parse(*message.payload);
  if (!claims) {
    words.add("content", *message.payload, to_hex(*message.payload));
    return words.take("COSE message");
  }
  words.add_claims(*claims);
  return words.take(kind_of_claims_words(*claims));
}

/// Every member of a JSON object as it stands there.
void add_members(TokenWords& words, const std::string& prefix, std::string_view text) {
  constexpr std::size_t shown_most = 400;
  const auto document = parse_json(text);
  if (!document || !document->is_object()) return words.line(prefix + "claims", std::string(text));
  for (const auto& [name, value] : document->items()) {
    const std::string shown = value.is_string() ? value.get<std::string>() : print_json(value);
    words.line(prefix + name, shown.substr(0, shown_most));
  }
}

/// A result of a known profile in words, else claim by claim.
Result<Explanation> explain_claims(ByteView content, std::string_view header,
                                   std::string_view claims) {
  TokenWords words(content);
  if (!header.empty()) words.line("header", std::string(header));
  const auto ear = read_ear_json(claims);
  if (!ear) {
    if (!parse_json(claims)) return fail(errc::jwt_json, field::token);
    add_members(words, "", claims);
    const JsonTokenKind kind = json_token_kind(claims);
    if (kind == JsonTokenKind::ear)
      return words.take("attestation result (EAR), not understood", "");
    return words.take(kind == JsonTokenKind::nras ? "token of NVIDIA's attestation service" : "JWT",
                      "");
  }
  std::vector<Fact> facts;
  add_facts(*ear, facts);
  for (const Fact& fact : facts)
    words.line(fact.name, fact.value);
  return words.take("attestation result (EAR)", "");
}

Result<Explanation> explain_jwt(ByteView content, std::string_view text) {
  const std::string token = one_line(text);
  DAYMARK_TRY(const Jwt jwt, parse_jwt(token));
  return explain_claims(content, jwt.header, jwt.claims);
}

Result<Explanation> explain_nras(ByteView content, std::string_view text) {
  DAYMARK_TRY(const NrasAnswer answer, read_nras_answer(text));
  DAYMARK_TRY(const Jwt result, parse_jwt(answer.result));
  TokenWords words(content);
  add_members(words, "", result.claims);
  for (const auto& [name, token] : answer.devices) {
    const auto jwt = parse_jwt(token);
    add_members(words, name + ": ", jwt ? std::string_view(jwt->claims) : token);
  }
  return words.take("answer of NVIDIA's attestation service", "");
}

}  // namespace

Result<Explanation> explain_token(ByteView content) {
  const std::string_view text = trimmed_text(content);
  if (text.starts_with("eyJ")) return explain_jwt(content, text);
  if (is_nras_answer(text)) return explain_nras(content, text);
  if (text.starts_with('{')) return explain_claims(content, {}, text);
  if (is_corim(content)) return explain_corim(content);
  DAYMARK_TRY(const CborTree tree, CborTree::parse(content));
  constexpr std::uint64_t comid_tag = 506;
  if (tree.root().tag() == comid_tag || tree.root().is(cbor::Type::map)) {
    const auto comid = read_comid(content);
    if (!comid) return explain_corim(content);
    TokenWords words(content);
    words.add_comid(*comid);
    return words.take("CoMID", "");
  }
  if (!tree.root().is(cbor::Type::tag) && !tree.root().is(cbor::Type::array)) {
    return fail(errc::token_form, field::token);
  }
  return explain_cose(content);
}

}  // namespace daymark::evidence
