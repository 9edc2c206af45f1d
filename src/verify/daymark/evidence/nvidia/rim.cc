#include "daymark/evidence/nvidia/rim.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "daymark/base/encode.h"
#include "daymark/base/text.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/nvidia/rim_internal.h"

namespace daymark::evidence {

namespace {

constexpr std::string_view xmldsig = "http://www.w3.org/2000/09/xmldsig#";
constexpr std::string_view c14n11 = "http://www.w3.org/2006/12/xml-c14n11";
constexpr std::string_view enveloped = "http://www.w3.org/2000/09/xmldsig#enveloped-signature";
constexpr std::string_view digest_sha384 = "http://www.w3.org/2001/04/xmldsig-more#sha384";
constexpr std::string_view ecdsa_sha384 = "http://www.w3.org/2001/04/xmldsig-more#ecdsa-sha384";
constexpr std::size_t embedded_certificates_max = 8;

std::unexpected<Error> profile_breach(const xml::Element& element) {
  return fail(errc::rim_profile, field::rim_line, element.line());
}

/// Returns the child elements, which must have these names in this order.
template <std::size_t N>
Result<std::vector<xml::Element>> exactly(const xml::Element& element,
                                          const std::array<std::string_view, N>& names) {
  auto inside = element.children();
  if (!inside || inside->size() != N) return profile_breach(element);
  for (std::size_t i = 0; i < N; ++i) {
    if (!(*inside)[i].is(xmldsig, names.at(i))) return profile_breach((*inside)[i]);
  }
  return *std::move(inside);
}

Result<void> only_attribute(const xml::Element& element, std::string_view name,
                            std::string_view value) {
  const auto attributes = element.attributes();
  const bool right = attributes.size() == 1 && attributes[0].space.empty() &&
                     attributes[0].name == name && attributes[0].value == value;
  return right ? ok() : profile_breach(element);
}

/// Checks an element that only names an algorithm.
Result<void> only_algorithm(const xml::Element& element, std::string_view algorithm) {
  DAYMARK_CHECK(only_attribute(element, "Algorithm", algorithm));
  const auto inside = element.children();
  return inside && inside->empty() ? ok() : profile_breach(element);
}

Result<std::vector<Byte>> base64_inside(const xml::Element& element) {
  const auto text = element.text();
  if (!text || !element.attributes().empty()) return profile_breach(element);
  std::string packed;
  for (const char c : *text) {
    if (c != '\n' && c != '\r' && c != ' ' && c != '\t') packed += c;
  }
  auto bytes = from_base64(packed);
  if (!bytes || bytes->empty()) return profile_breach(element);
  return *std::move(bytes);
}

template <std::size_t N>
Result<ByteArray<N>> fixed_inside(const xml::Element& element) {
  DAYMARK_TRY(const auto bytes, base64_inside(element));
  if (bytes.size() != N) return profile_breach(element);
  return array_of<N>(bytes);
}

Result<void> no_attributes(const xml::Element& element) {
  return element.attributes().empty() ? ok() : profile_breach(element);
}

/// XML Signature 1.1 §4.4.3: the whole document, without this signature.
Result<ByteArray<48>> read_reference(const xml::Element& reference) {
  DAYMARK_CHECK(only_attribute(reference, "URI", ""));
  constexpr std::array<std::string_view, 3> names{"Transforms", "DigestMethod", "DigestValue"};
  DAYMARK_TRY(const auto parts, exactly(reference, names));
  DAYMARK_CHECK(no_attributes(parts[0]));
  constexpr std::array<std::string_view, 2> both{"Transform", "Transform"};
  DAYMARK_TRY(const auto transforms, exactly(parts[0], both));
  DAYMARK_CHECK(only_algorithm(transforms[0], enveloped));
  DAYMARK_CHECK(only_algorithm(transforms[1], c14n11));
  DAYMARK_CHECK(only_algorithm(parts[1], digest_sha384));
  return fixed_inside<48>(parts[2]);
}

Result<ByteArray<48>> read_signed_info(const xml::Element& info) {
  DAYMARK_CHECK(no_attributes(info));
  constexpr std::array<std::string_view, 3> names{"CanonicalizationMethod", "SignatureMethod",
                                                  "Reference"};
  DAYMARK_TRY(const auto parts, exactly(info, names));
  DAYMARK_CHECK(only_algorithm(parts[0], c14n11));
  DAYMARK_CHECK(only_algorithm(parts[1], ecdsa_sha384));
  return read_reference(parts[2]);
}

Result<std::vector<std::vector<Byte>>> read_key_info(const xml::Element& info) {
  DAYMARK_CHECK(no_attributes(info));
  constexpr std::array<std::string_view, 1> names{"X509Data"};
  DAYMARK_TRY(const auto data, exactly(info, names));
  DAYMARK_CHECK(no_attributes(data[0]));
  const auto inside = data[0].children();
  if (!inside || inside->empty() || inside->size() > embedded_certificates_max) {
    return profile_breach(data[0]);
  }
  std::vector<std::vector<Byte>> out;
  for (const xml::Element& one : *inside) {
    if (!one.is(xmldsig, "X509Certificate")) return profile_breach(one);
    DAYMARK_TRY(auto der, base64_inside(one));
    out.push_back(std::move(der));
  }
  return out;
}

/// Accepts only one form of signature (W3C XML Signature 1.1). Errors: errc::rim_profile,
/// errc::rim_wrapped.
Result<RimSignature> read_rim_signature(const xml::Element& element) {
  DAYMARK_CHECK(no_attributes(element));
  constexpr std::array<std::string_view, 3> names{"SignedInfo", "SignatureValue", "KeyInfo"};
  // The digest covers nothing inside the signature: an Object here would be content that nobody
  // signed.
  const auto inside = element.children();
  if (inside && inside->size() > names.size()) {
    return fail(errc::rim_wrapped, field::rim_line, (*inside)[names.size()].line());
  }
  DAYMARK_TRY(const auto parts, exactly(element, names));
  RimSignature out{element, parts[0], {}, {}, {}};
  DAYMARK_TRY(out.digest, read_signed_info(parts[0]));
  DAYMARK_TRY(out.value, fixed_inside<96>(parts[1]));
  DAYMARK_TRY(out.certificates, read_key_info(parts[2]));
  return out;
}

constexpr std::string_view swid = "http://standards.iso.org/iso/19770/-2/2015/schema.xsd";
constexpr std::string_view hash_space = "http://www.w3.org/2001/04/xmlenc#sha384";
constexpr std::string_view signature_space = "http://www.w3.org/2000/09/xmldsig#";
constexpr std::string_view opaque_space =
    "https://docs.nvidia.com/attestation/specs/latest/opaque-data.html";
constexpr std::string_view hash_prefix = "Hash";
constexpr std::size_t value_size_max = 64;
constexpr std::uint32_t resource_index_max = 254;
constexpr std::uint32_t opaque_index_max = opaque_index_base + 0xFFFF;

std::unexpected<Error> at_line(Errc code, const xml::Element& element) {
  return fail(code, field::rim_line, element.line());
}

/// A decimal number without sign or leading zeros.
std::optional<std::uint32_t> small_number(const std::optional<std::string>& text) {
  if (!text || text->empty() || (text->size() > 1 && text->front() == '0')) return std::nullopt;
  std::uint32_t out = 0;
  const char* const end = text->data() + text->size();
  const auto [at, error] = std::from_chars(text->data(), end, out);
  if (error != std::errc{} || at != end) return std::nullopt;
  return out;
}

std::optional<std::string> own_attribute(const xml::Element& element, std::string_view name) {
  return element.attribute("", name);
}

/// Hash0 to Hash(count - 1) in their namespace, and no other attribute there.
std::optional<std::vector<std::string>> hashes_of(const xml::Element& resource,
                                                  std::uint32_t count) {
  std::size_t there = 0;
  for (const xml::Attribute& one : resource.attributes())
    there += one.space == hash_space ? 1U : 0U;
  if (there != count) return std::nullopt;
  std::vector<std::string> out;
  for (std::uint32_t i = 0; i < count; ++i) {
    auto value = resource.attribute(hash_space, std::string(hash_prefix) + std::to_string(i));
    if (!value || value->empty() || value->size() > 2 * value_size_max) return std::nullopt;
    out.push_back(*std::move(value));
  }
  return out;
}

/// A security version for an opaque field: no hashes. Whether NVIDIA's verifier shows the outcome
/// (includeInResult) changes nothing here.
bool read_minimum(const xml::Element& resource, RimMeasurement& out) {
  out.minimum = small_number(resource.attribute(opaque_space, "minSvn"));
  const auto hashes = hashes_of(resource, 0);
  return out.minimum && hashes && out.index <= opaque_index_max;
}

/// One or several SHA-384 values for a block.
bool read_alternatives(const xml::Element& resource, RimMeasurement& out) {
  const auto size = small_number(own_attribute(resource, "size"));
  const auto count = small_number(own_attribute(resource, "alternatives"));
  if (out.index > resource_index_max || !size || *size == 0 || *size > value_size_max || !count ||
      *count == 0 || *count > rim_alternatives_max) {
    return false;
  }
  auto hashes = hashes_of(resource, *count);
  if (!hashes) return false;
  out.size = *size;
  out.alternatives = *std::move(hashes);
  return true;
}

Result<RimMeasurement> read_resource(const xml::Element& resource) {
  const auto index = small_number(own_attribute(resource, "index"));
  const auto active = own_attribute(resource, "active");
  const auto inside = resource.children();
  const bool plain = inside && inside->empty() && own_attribute(resource, "type") == "Measurement";
  const bool stated = active == "True" || active == "False";
  if (!plain || !stated || !index) return at_line(errc::rim_measurement, resource);
  RimMeasurement out;
  out.index = *index;
  out.name = own_attribute(resource, "name").value_or("");
  out.active = active == "True";
  out.line = resource.line();
  const bool read =
      *index >= opaque_index_base ? read_minimum(resource, out) : read_alternatives(resource, out);
  return read ? Result<RimMeasurement>(std::move(out)) : at_line(errc::rim_measurement, resource);
}

Result<std::vector<RimMeasurement>> read_payload(const xml::Element& payload) {
  const auto inside = payload.children();
  if (!inside) return at_line(errc::rim_form, payload);
  if (inside->empty()) return at_line(errc::rim_empty, payload);
  if (inside->size() > rim_measurements_max) return at_line(errc::rim_measurement, payload);
  std::vector<RimMeasurement> out;
  for (const xml::Element& one : *inside) {
    if (!one.is(swid, "Resource")) return at_line(errc::rim_form, one);
    DAYMARK_TRY(auto measurement, read_resource(one));
    const bool repeated = std::ranges::any_of(
        out, [&](const RimMeasurement& other) { return other.index == measurement.index; });
    if (repeated) return at_line(errc::rim_index_duplicate, one);
    out.push_back(std::move(measurement));
  }
  return out;
}

Result<xml::Document> open_document(ByteView text) {
  if (text.size() > rim_size_max) return fail(errc::rim_too_large);
  return xml::Document::parse(text);
}

bool holds_nothing(const xml::Element& element) {
  const auto inside = element.children();
  return inside && inside->empty();
}

/// Entity, Meta, Payload, Signature, directly in the root and nowhere else.
Result<std::vector<xml::Element>> root_parts(const xml::Element& root) {
  if (!root.is(swid, "SoftwareIdentity")) return at_line(errc::rim_form, root);
  for (const std::string_view name : {"SoftwareIdentity", "Entity", "Meta", "Payload"}) {
    if (root.count(swid, name) > 1) return at_line(errc::rim_wrapped, root);
  }
  if (root.count(signature_space, "Signature") > 1) return at_line(errc::rim_wrapped, root);
  auto inside = root.children();
  constexpr std::array<std::string_view, 3> names{"Entity", "Meta", "Payload"};
  if (!inside || inside->size() != names.size() + 1) return at_line(errc::rim_form, root);
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (!(*inside)[i].is(swid, names.at(i))) return at_line(errc::rim_form, (*inside)[i]);
  }
  if (!inside->back().is(signature_space, "Signature")) {
    return at_line(errc::rim_form, inside->back());
  }
  if (!holds_nothing((*inside)[0]) || !holds_nothing((*inside)[1])) {
    return at_line(errc::rim_form, root);
  }
  return *std::move(inside);
}

bool is_plain_text(std::string_view text) {
  return !text.empty() && text.size() <= 128 && is_printable_ascii(text);
}

}  // namespace

Result<RimParts> read_rim_parts(const xml::Document& document) {
  const xml::Element root = document.root();
  DAYMARK_TRY(const auto inside, root_parts(root));
  const xml::Element& meta = inside[1];
  RimContent content;
  content.tag_id = own_attribute(root, "tagId").value_or("");
  content.product = own_attribute(meta, "product").value_or("");
  content.edition = own_attribute(meta, "edition").value_or("");
  content.version = own_attribute(meta, "colloquialVersion").value_or("");
  content.manufacturer = own_attribute(inside[0], "name").value_or("");
  for (const std::string* text : {&content.tag_id, &content.product, &content.edition,
                                  &content.version, &content.manufacturer}) {
    if (!is_plain_text(*text)) return at_line(errc::rim_form, meta);
  }
  DAYMARK_TRY(content.measurements, read_payload(inside[2]));
  DAYMARK_TRY(RimSignature signature, read_rim_signature(inside[3]));
  content.certificates = signature.certificates;
  return RimParts{std::move(content), std::move(signature)};
}

Result<RimContent> read_rim(ByteView text) {
  DAYMARK_TRY(const xml::Document document, open_document(text));
  DAYMARK_TRY(RimParts parts, read_rim_parts(document));
  return std::move(parts.content);
}

Result<std::vector<RimMeasurement>> read_rim_measurements(ByteView text) {
  DAYMARK_TRY(const xml::Document document, open_document(text));
  const xml::Element root = document.root();
  const auto inside = root.children();
  if (!root.is(swid, "SoftwareIdentity") || !inside || inside->size() != 1 ||
      !inside->front().is(swid, "Payload")) {
    return at_line(errc::rim_form, root);
  }
  return read_payload(inside->front());
}

std::string_view name_of(RimKind kind) {
  switch (kind) {
    case RimKind::driver: return "driver";
    case RimKind::vbios: return "vbios";
    case RimKind::switch_bios: break;
  }
  return "switch";
}

}  // namespace daymark::evidence
