// Verifies the signature of a CoRIM, and reads its signer and validity.
#include <algorithm>

#include "daymark/evidence/errors.h"
#include "daymark/evidence/tokens/corim_internal.h"
#include "daymark/evidence/tokens/numeric_date_internal.h"

namespace daymark::evidence {

namespace {

// draft-ietf-rats-corim §4.2; RFC 9597 §2.
constexpr std::int64_t rim_type_label = 3;
constexpr std::int64_t corim_meta_label = 8;
constexpr std::int64_t cwt_claims_label = 15;
constexpr std::string_view rim_type = "application/rim+cbor";

std::unexpected<Error> signer_refused(const CborItem& item) {
  return item.fail_here(errc::corim_form, field::corim_part);
}

/// A media type may bring parameters: "application/rim+cbor; profile=…".
bool is_rim_type(std::string_view type) {
  return type.starts_with(rim_type) &&
         (type.size() == rim_type.size() || type.substr(rim_type.size()).find_first_of("; ") == 0);
}

bool states_rim_type(const CborItem& header) {
  const auto type = header.find(rim_type_label);
  const auto words = type ? type->text(token_size_max) : Result<std::string_view>("");
  return words && is_rim_type(*words);
}

Result<std::optional<UnixMillis>> claimed_time(const std::optional<CborItem>& claim) {
  if (!claim) return std::optional<UnixMillis>{};
  const auto time = numeric_date(claim->content());
  return time ? Result<std::optional<UnixMillis>>(time) : signer_refused(*claim);
}

/// CWT claims: {1: issuer, ? 4: exp, ? 5: nbf}
Result<CorimValidity> read_signer_claims(const CborItem& claims) {
  if (!claims.is(cbor::Type::map)) return signer_refused(claims);
  CorimValidity out;
  DAYMARK_TRY(out.not_before, claimed_time(claims.find(5)));
  DAYMARK_TRY(out.not_after, claimed_time(claims.find(4)));
  return out;
}

/// corim-meta-map in a byte string: {0: signer, ? 1: validity}
Result<CorimValidity> read_signer_meta(const CborItem& meta) {
  DAYMARK_TRY(const ByteView bytes, meta.bytes(0, token_size_max, field::corim_part));
  DAYMARK_TRY(const CborTree inner, CborTree::parse(bytes));
  if (!inner.root().is(cbor::Type::map)) return signer_refused(inner.root());
  return read_corim_validity(inner.root().find(1));
}

CorimValidity narrower(const CorimValidity& one, const CorimValidity& other) {
  CorimValidity out = one;
  if (other.not_before) {
    out.not_before = std::max(*other.not_before, one.not_before.value_or(*other.not_before));
  }
  if (other.not_after) {
    out.not_after = std::min(*other.not_after, one.not_after.value_or(*other.not_after));
  }
  return out;
}

Result<CorimValidity> read_signer(ByteView protected_header) {
  DAYMARK_TRY(const CborTree tree, CborTree::parse(protected_header));
  const CborItem header = tree.root();
  if (!states_rim_type(header)) return signer_refused(header);
  const auto claims = header.find(cwt_claims_label);
  const auto meta = header.find(corim_meta_label);
  if (!claims && !meta) return header.fail_here(errc::corim_signer, field::token_header);
  CorimValidity out;
  if (claims) {
    DAYMARK_TRY(out, read_signer_claims(*claims));
  }
  if (!meta) return out;
  DAYMARK_TRY(const CorimValidity older, read_signer_meta(*meta));
  return narrower(out, older);
}

bool holds_at(std::optional<UnixMillis> begin, std::optional<UnixMillis> end, UnixMillis time) {
  return (!begin || *begin <= time) && (!end || time <= *end);
}

}  // namespace

bool is_corim_message(const CoseMessage& message) {
  const auto tree = CborTree::parse(message.protected_header);
  return tree && states_rim_type(tree->root());
}

Result<void> VerifiedCorim::check_valid_at(UnixMillis time) const {
  const bool valid = holds_at(signer_validity().not_before, signer_validity().not_after, time) &&
                     holds_at(corim().not_before, corim().not_after, time);
  return valid ? ok() : fail(errc::corim_time, field::corim_part);
}

Result<VerifiedCorim> verify_corim(ByteView file, const VerifyingKey& key) {
  if (is_corim(file)) return fail(errc::corim_unsigned, field::corim_part);
  auto parts = std::make_shared<VerifiedCorim::Parts>();
  parts->file.assign(file.begin(), file.end());
  DAYMARK_TRY(const CoseMessage message, parse_cose(parts->file, Untagged::refused));
  DAYMARK_TRY(const auto content, verify_cose(message, key));
  DAYMARK_TRY(parts->signer, read_signer(message.protected_header));
  DAYMARK_TRY(parts->corim, read_corim(content.content()));
  return VerifiedCorim(std::move(parts));
}

}  // namespace daymark::evidence
