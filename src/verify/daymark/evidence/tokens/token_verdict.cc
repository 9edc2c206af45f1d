#include "daymark/evidence/tokens/token_verdict.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "daymark/base/error_table.h"
#include "daymark/base/time.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/tokens/corim_internal.h"
#include "daymark/evidence/tokens/ear_internal.h"
#include "daymark/evidence/tokens/eat_claims.h"
#include "daymark/evidence/tokens/eat_psa.h"
#include "daymark/evidence/tokens/jwt.h"
#include "daymark/evidence/tokens/nras_internal.h"
#include "daymark/evidence/tokens/submodules_internal.h"
#include "daymark/evidence/tokens/token_text_internal.h"

namespace daymark::evidence {

namespace {

using Measurements = std::vector<const CorimMeasurement*>;

/// IANA "Named Information" of a SHA-2 digest of this size.
std::int64_t hash_name_of(std::size_t size) {
  constexpr std::int64_t sha256 = 1;
  constexpr std::int64_t sha384 = 7;
  constexpr std::int64_t sha512 = 8;
  if (size == 48) return sha384;
  return size == 64 ? sha512 : sha256;
}

void collect_measurements(const Corim& corim, const PsaToken& token, Measurements& out) {
  for (const Comid& comid : corim.comids) {
    for (const CorimTriple& triple : comid.triples) {
      const bool about = triple.kind == "reference values" &&
                         equal(triple.environment.class_id, token.implementation);
      if (!about) continue;
      for (const CorimMeasurement& one : triple.measurements)
        out.push_back(&one);
    }
  }
}

bool is_value_of(const CorimMeasurement& value, const PsaComponent& component) {
  if (value.signer && !equal(*value.signer, component.signer)) return false;
  if (value.component && value.component != component.type) return false;
  if (value.version && value.version != component.version) return false;
  return std::ranges::any_of(value.digests, [&](const CorimDigest& digest) {
    return digest.algorithm == hash_name_of(component.value.size()) &&
           equal(digest.value, component.value);
  });
}

std::string reference_words(const CorimReference& one, const Result<void>& valid) {
  return fmt::format("{} ({})", one.file, valid ? "used" : entry_of(valid.error().code).name);
}

/// Checks that each component of the token is in a CoRIM that is for its implementation and valid
/// at the requested time. The result for each CoRIM is added to `facts`.
Answer known_components(const PsaToken& token, const TokenOptions& options,
                        std::vector<Fact>& facts) {
  Measurements values;
  Errc refusal = errc::psa_reference_missing;
  for (const CorimReference& one : options.references) {
    const auto valid = one.corim ? one.corim->check_valid_at(options.as_of)
                                 : Result<void>(fail(one.corim.error()));
    facts.push_back({"reference values", reference_words(one, valid)});
    if (!valid) refusal = valid.error().code;
    if (valid) collect_measurements(one.corim->corim(), token, values);
  }
  if (values.empty()) return {Finding::unknown, {refusal, field::corim_part, 0}};
  for (std::size_t i = 0; i < token.components.size(); ++i) {
    const bool known = std::ranges::any_of(values, [&](const CorimMeasurement* value) {
      return is_value_of(*value, token.components[i]);
    });
    const auto place = static_cast<std::uint32_t>(i);
    if (!known) return {Finding::failed, {errc::psa_mismatch, field::software_component, place}};
  }
  return {Finding::held, {errc::psa_match, no_field, 0}};
}

/// True if there is at least one known token claim. Signed bytes without one prove nothing.
bool has_known_claim(const CborTree& claims) {
  const auto pairs = claims.root().pairs();
  return pairs && std::ranges::any_of(*pairs, [](const CborPair& pair) {
           const auto label = pair.key.integer();
           return label && !eat_claim_name(*label).empty();
         });
}

std::string profile_of(const CborTree& claims) {
  constexpr std::int64_t profile_claim = 265;
  const auto profile = claims.root().find(profile_claim);
  return profile ? cbor_words(*profile) : "none";
}

/// Runs the checks on one token in order, and stops at the first failure.
class TokenJudge {
 public:
  TokenJudge(const TokenOptions& options, EvidenceVerdict& out) : options_(options), out_(out) {}

  /// Records a check, and returns whether it passed.
  bool ask(std::string_view question, const Result<void>& answer) {
    out_.grounds.push_back({question, answer ? Finding::held : Finding::failed});
    if (!answer) out_.genuine = {Finding::failed, answer.error()};
    return answer.has_value();
  }

  void cose(ByteView content) {
    const auto message = parse_cose(content, Untagged::refused);
    if (!ask("form", message ? ok() : fail(message.error()))) return;
    if (!options_.key) {
      out_.genuine = {Finding::unknown, {errc::verifying_key_missing, field::key_to_verify, 0}};
      return;
    }
    const auto verified = verify_cose(*message, *options_.key);
    if (!ask("signature", verified ? ok() : fail(verified.error()))) return;
    if (is_corim(verified->content()) || is_corim_message(*message)) return corim(content);
    out_.level = Level::host_signed;
    const auto claims = CborTree::parse(verified->content());
    if (claims) return token(*claims);
    ask("claims", fail(claims.error()));
  }

  void jwt(std::string_view text) {
    const auto parsed = parse_jwt(text);
    if (!ask("form", parsed ? ok() : fail(parsed.error()))) return;
    out_.kind = kind_words(json_token_kind(parsed->claims));
    if (!options_.key) {
      out_.genuine = {Finding::unknown, {errc::verifying_key_missing, field::key_to_verify, 0}};
      return;
    }
    const auto verified = verify_jwt(text, *options_.key);
    if (!ask("signature", verified ? ok() : fail(verified.error()))) return;
    json_claims(verified->claims());
  }

  /// The device tokens are not verified separately, because the signed result has their digests.
  void nras(std::string_view text) {
    out_.kind = "nras";
    auto answer = read_nras_answer(text);
    if (!answer) {
      ask("form", fail(answer.error()));
      return;
    }
    answer_ = *std::move(answer);
    jwt(answer_.result);
  }

  void unsigned_corim() {
    out_.kind = "corim";
    ask("signature", fail(errc::corim_unsigned, field::corim_part));
  }

  void unsigned_ear() {
    out_.kind = "ear";
    ask("signature", fail(errc::jwt_none, field::token));
  }

 private:
  void corim(ByteView content) {
    out_.kind = "corim";
    const auto verified = verify_corim(content, *options_.key);
    if (!ask("claims", verified ? ok() : fail(verified.error()))) return;
    add_facts(verified->corim(), out_.facts);
    const CorimValidity& signer = verified->signer_validity();
    if (signer.not_after) out_.facts.push_back({"signed until", to_rfc3339(*signer.not_after)});
    if (!ask("validity", verified->check_valid_at(options_.as_of))) return;
    out_.genuine = {Finding::held, {errc::corim_good, no_field, 0}};
  }

  void token(const CborTree& claims) {
    if (is_ear(claims)) {
      out_.kind = "ear";
      return ear(read_ear_cbor(claims), profile_of(claims));
    }
    if (!has_known_claim(claims)) {
      ask("claims", fail(errc::token_empty, field::claim));
      return;
    }
    out_.kind = "eat";
    const auto common = read_eat(claims);
    if (!ask("claims", common ? ok() : fail(common.error()))) return;
    if (!is_psa(claims)) {
      add_facts(*common, out_.facts);
      times_and_nonce(*common);
      return submodules(claims);
    }
    out_.kind = "psa-token";
    const auto psa = read_psa(claims);
    if (!ask("profile", psa ? ok() : fail(psa.error()))) return;
    add_facts(*psa, out_.facts);
    EatClaims stated = *common;
    stated.nonces = {psa->nonce};
    times_and_nonce(stated);
    if (out_.genuine.finding == Finding::held) compare(*psa);
    submodules(claims);
  }

  /// Each submodule gets its own verdict, and a refused one refuses the token.
  void submodules(const CborTree& claims) {
    if (out_.genuine.finding != Finding::held) return;
    for (const SubmoduleVerdict& one : judge_submodules(claims, options_))
      if (!take_submodule(one)) return;
  }

  /// Returns whether verification should continue.
  bool take_submodule(const SubmoduleVerdict& one) {
    out_.facts.push_back(
        {"submodule " + one.name, fmt::format("{} ({})", name_of(one.verdict), one.words)});
    return one.verdict != Verdict::refused ||
           ask("submodules", fail(errc::token_submodule, field::submodule));
  }

  static std::string_view kind_words(JsonTokenKind kind) {
    if (kind == JsonTokenKind::ear) return "ear";
    return kind == JsonTokenKind::nras ? "nras" : "eat";
  }

  void json_claims(const std::string& claims) {
    const auto common = read_eat_json(claims);
    if (json_token_kind(claims) == JsonTokenKind::ear) {
      return ear(read_ear_json(claims), common ? common->profile : std::string{});
    }
    Result<void> stated = common ? ok() : fail(common.error());
    if (common && !common->known) stated = fail(errc::token_empty, field::claim);
    if (!ask("claims", stated)) return;
    const bool by_device = common->kind == JsonTokenKind::eat;
    out_.level = by_device ? Level::host_signed : Level::declared;
    add_facts(*common, out_.facts);
    const bool answers = std::ranges::any_of(common->nonces, [this](const std::string& one) {
      return options_.nonce && states_nonce(one, *options_.nonce);
    });
    times_and_nonce(common->not_before, common->expires, answers);
    if (out_.genuine.finding != Finding::held) return;
    if (!by_device) conclude_result(common->result);
    for (const JsonSubmodule& one : common->submodules)
      if (!json_submodule(one)) return;
  }

  /// Returns whether verification should continue.
  bool json_submodule(const JsonSubmodule& one) {
    if (one.form == JsonSubmodule::Form::digest && !answer_.result.empty()) {
      out_.facts.push_back({"submodule " + one.name,
                            std::string(device_token_words(answer_, one.name, one.content))});
      return true;
    }
    SubmoduleVerdict verdict = judge_json_submodule(one, options_);
    verdict.name = one.name;
    return take_submodule(verdict);
  }

  /// `good` is another verifier's result, which may be missing.
  void conclude_result(std::optional<bool> good) {
    const Finding finding = !good ? Finding::unknown : *good ? Finding::held : Finding::failed;
    const Errc reason = finding == Finding::held ? errc::ear_affirming : errc::ear_not_affirming;
    out_.known = {finding, {reason, no_field, 0}};
    out_.grounds.push_back({"known", finding});
  }

  void ear(const Result<Ear>& read, const std::string& profile) {
    // Another verifier's result is not evidence from a device.
    out_.level = Level::declared;
    if (!read && read.error().code == errc::token_profile) {
      out_.facts.push_back({"unknown profile", profile});
    }
    if (!ask("claims", read ? ok() : fail(read.error()))) return;
    add_facts(*read, out_.facts);
    const bool answers = options_.nonce && states_nonce(read->nonce, *options_.nonce);
    times_and_nonce(std::nullopt, read->expires, answers);
    if (out_.genuine.finding != Finding::held) return;
    const TrustTier worst = worst_status(*read);
    conclude_result(worst == TrustTier::none ? std::optional<bool>()
                                             : worst == TrustTier::affirming);
  }

  void times_and_nonce(const EatClaims& claims) {
    const bool answers = std::ranges::any_of(claims.nonces, [this](ByteView one) {
      return options_.nonce && equal(one, *options_.nonce);
    });
    times_and_nonce(claims.not_before, claims.expires, answers);
  }

  /// `answers` is true if the token contains the challenge.
  void times_and_nonce(std::optional<UnixMillis> begin, std::optional<UnixMillis> end,
                       bool answers) {
    Result<void> valid = ok();
    if (end && options_.as_of > *end) valid = fail(errc::token_expired, field::claim);
    if (begin && options_.as_of < *begin) valid = fail(errc::token_not_yet, field::claim);
    if (!ask("validity", valid)) return;
    const Result<void> fresh = answers ? ok() : fail(errc::token_nonce, field::claim);
    if (options_.nonce && !ask("freshness", fresh)) return;
    out_.genuine = {Finding::held, {errc::token_genuine, no_field, 0}};
  }

  /// Whether the life cycle allows trust, and whether the components are known.
  void compare(const PsaToken& token) {
    if (!is_secured(token.lifecycle)) {
      out_.allowed = {Finding::failed, {errc::psa_unsecured, field::claim, 0}};
      out_.grounds.push_back({"allowed", Finding::failed});
    }
    if (options_.references.empty()) return;
    out_.known = known_components(token, options_, out_.facts);
    out_.grounds.push_back({"known", out_.known.finding});
  }

  const TokenOptions& options_;
  EvidenceVerdict& out_;
  NrasAnswer answer_;
};

/// The first failed check decides the verdict, or else the first unknown one.
void conclude(EvidenceVerdict& out) {
  for (const Finding finding : {Finding::failed, Finding::unknown}) {
    for (const Answer* const answer : {&out.genuine, &out.known, &out.allowed}) {
      if (answer->finding != finding) continue;
      out.reason = answer->reason;
      out.verdict = finding == Finding::failed ? Verdict::refused : Verdict::undecided;
      return;
    }
  }
  out.reason = out.genuine.reason;
  out.verdict = Verdict::genuine;
}

}  // namespace

bool is_token_file(ByteView content) {
  if (content.empty()) return false;
  // Tags 0 to 23 in one byte, tags below 2^16 in two or three.
  const bool tagged = content.front() >= 0xC0 && content.front() <= 0xD9;
  const std::string_view text = trimmed_text(content);
  return tagged || text.starts_with("eyJ") || is_nras_answer(text) ||
         (text.starts_with('{') && text.find("\"eat_profile\"") != std::string_view::npos);
}

EvidenceVerdict verify_token(const std::string& file, ByteView content,
                             const TokenOptions& options) {
  EvidenceVerdict out;
  out.file = file;
  out.as_of = options.as_of;
  TokenJudge judge(options, out);
  const std::string_view text = trimmed_text(content);
  if (text.starts_with("eyJ")) {
    judge.jwt(one_line(text));
  } else if (is_nras_answer(text)) {
    judge.nras(text);
  } else if (text.starts_with('{')) {
    judge.unsigned_ear();
  } else if (is_corim(content)) {
    judge.unsigned_corim();
  } else {
    judge.cose(content);
  }
  conclude(out);
  return out;
}

}  // namespace daymark::evidence
