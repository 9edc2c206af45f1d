#include "daymark/evidence/nvidia/spdm_report.h"

#include <algorithm>
#include <array>

#include "daymark/evidence/nvidia/spdm_cursor_internal.h"

namespace daymark::evidence {

namespace {

constexpr std::array<Byte, 6> opaque_magic{'N', 'V', 'D', 'A', 'O', 'D'};
constexpr std::size_t opaque_header_size = 12;
constexpr Byte opaque_major = 2;
/// Highest version that the older form may state.
constexpr std::size_t opaque_version_max = 1;

/// A version string: printable, with one NUL at its end.
bool is_version_text(ByteView data) {
  if (data.size() < 2 || data.back() != 0) return false;
  const ByteView text = data.first(data.size() - 1);
  return std::all_of(text.begin(), text.end(), [](Byte c) { return c > 0x20 && c < 0x7F; });
}

bool has_form(const OpaqueField& field) {
  const std::size_t size = field.data.size();
  switch (field.type) {
    case OpaqueType::driver_version: return is_version_text(field.data);
    case OpaqueType::vbios_version: return size >= 8;
    case OpaqueType::firmware_identity: return size == sizeof(FirmwareIdentity);
    case OpaqueType::measurement_counts: return size % 4 == 0;
    case OpaqueType::data_version:
    case OpaqueType::security_version: return size > 0 && size <= 8;
    default: return true;
  }
}

Result<void> check_form(const OpaqueField& field, const SpdmCursor& where, bool has_header) {
  if (!has_form(field)) return where.fail_here(errc::report_field, field::opaque_field);
  // Behind a header the field is a leftover whose bytes stand the other way round.
  const bool newer = !has_header && field.type == OpaqueType::data_version &&
                     little_endian(field.data) > opaque_version_max;
  return newer ? where.fail_here(errc::report_opaque_version, field::opaque_field) : ok();
}

Result<void> read_opaque_field(SpdmCursor& cursor, SpdmReport& out) {
  const SpdmCursor before = cursor;
  const bool has_header = out.opaque_header.has_value();
  OpaqueField field;
  DAYMARK_TRY(const std::size_t type, cursor.take_number(2));
  field.type = static_cast<OpaqueType>(type);
  if (has_header) {
    DAYMARK_TRY(const std::size_t value_type, cursor.take_number(2));
    field.value_type = static_cast<std::uint16_t>(value_type);
  }
  DAYMARK_TRY(const std::size_t size, cursor.take_number(2));
  DAYMARK_TRY(field.data, cursor.take(size));
  if (out.find(field.type)) {
    return before.fail_here(errc::report_opaque_duplicate, field::opaque_field);
  }
  DAYMARK_CHECK(check_form(field, before, has_header));
  out.opaque.push_back(field);
  return ok();
}

bool has_opaque_header(ByteView data) {
  return data.size() >= opaque_header_size && equal(data.first(opaque_magic.size()), opaque_magic);
}

/// Magic, profile (0), major, minor, patch, padding. A newer minor version only adds fields.
Result<void> read_opaque_header(SpdmCursor& cursor, SpdmReport& out) {
  const SpdmCursor before = cursor;
  DAYMARK_TRY(const ByteView header, cursor.take(opaque_header_size));
  if (little_endian(header.subspan(opaque_magic.size(), 2)) != 0 || header[8] != opaque_major) {
    return before.fail_here(errc::report_opaque_version, field::opaque_field);
  }
  out.opaque_header = OpaqueHeader{header[8], header[9], header[10]};
  return ok();
}

/// Reads the length and all that it spans into `out`, whose version is known by then. Errors:
/// errc::report_truncated, errc::report_opaque_length, errc::report_opaque_version,
/// errc::report_opaque_duplicate, errc::report_field.
Result<void> read_opaque_data(SpdmCursor& cursor, SpdmReport& out) {
  DAYMARK_TRY(const std::size_t length, cursor.take_number(2));
  const std::size_t begin = cursor.at();
  DAYMARK_TRY(out.opaque_data, cursor.take(length));
  SpdmCursor inside(cursor.taken(), begin, errc::report_opaque_length);
  const bool has_header = has_opaque_header(out.opaque_data);
  if (has_header) DAYMARK_CHECK(read_opaque_header(inside, out));
  if (!has_header && out.version != SpdmVersion::v1_1) return ok();
  while (!inside.at_end())
    DAYMARK_CHECK(read_opaque_field(inside, out));
  return ok();
}

// Codes of messages (DSP0274 1.2, tables 4 and 5).
constexpr Byte get_version = 0x84;
constexpr Byte version_answer = 0x04;
constexpr Byte get_capabilities = 0xE1;
constexpr Byte capabilities_answer = 0x61;
constexpr Byte negotiate_algorithms = 0xE3;
constexpr Byte algorithms_answer = 0x63;
constexpr Byte get_measurements = 0xE0;
constexpr Byte measurements_answer = 0x60;

constexpr Byte with_signature = 0x01;
constexpr Byte all_measurements = 0xFF;
constexpr Byte slot_max = 7;
constexpr std::size_t spdm_head_size = 4;
constexpr std::size_t capabilities_size = 16;
constexpr std::size_t algorithms_least = 6;
constexpr std::size_t nonce_size = sizeof(SpdmNonce);

constexpr Byte dmtf_specification = 0x01;
constexpr Byte raw_value = 0x80;
constexpr Byte reserved_index = 0xFF;
constexpr std::size_t sha384_size = 48;
constexpr std::size_t sha512_size = 64;
constexpr std::size_t block_head_size = 4;
constexpr std::size_t value_head_size = 3;
constexpr std::size_t signature_size = 96;
/// A block with a SHA-384 digest, as most are.
constexpr std::size_t usual_block_size = 55;

/// Size of the rest of a message that negotiates, whose head has been taken.
Result<std::size_t> rest_of_message(SpdmCursor cursor, Byte code) {
  if (code == get_version) return std::size_t{0};
  if (code == get_capabilities || code == capabilities_answer) return capabilities_size;
  if (code == version_answer) {
    DAYMARK_TRY(const ByteView count, cursor.take(2));
    return 2 + std::size_t{2} * count[1];
  }
  DAYMARK_TRY(const std::size_t whole, cursor.take_number(2));
  if (whole < algorithms_least) return cursor.fail_here(errc::report_request);
  return whole - spdm_head_size;
}

/// Version, capabilities, algorithms: questions and answers, which SPDM 1.2 signs as well.
Result<void> take_negotiation(SpdmCursor& cursor, SpdmReport& out) {
  for (const Byte code : {get_version, version_answer, get_capabilities, capabilities_answer,
                          negotiate_algorithms, algorithms_answer}) {
    const SpdmCursor before = cursor;
    DAYMARK_TRY(const ByteView head, cursor.take(spdm_head_size));
    if (head[1] != code) return before.fail_here(errc::report_request);
    DAYMARK_TRY(const std::size_t rest, rest_of_message(cursor, code));
    DAYMARK_CHECK(cursor.take(rest));
  }
  out.negotiation = cursor.taken();
  return ok();
}

bool is_known_version(Byte version) {
  return version == static_cast<Byte>(SpdmVersion::v1_1) ||
         version == static_cast<Byte>(SpdmVersion::v1_2);
}

Result<void> read_request(SpdmCursor& cursor, SpdmReport& out) {
  const SpdmCursor before = cursor;
  DAYMARK_TRY(const ByteView head, cursor.take(spdm_head_size));
  if (!is_known_version(head[0]) || head[1] != get_measurements ||
      (head[2] & with_signature) == 0 || head[3] != all_measurements) {
    return before.fail_here(errc::report_request);
  }
  out.version = static_cast<SpdmVersion>(head[0]);
  DAYMARK_TRY(const ByteView nonce, cursor.take(nonce_size));
  out.requester_nonce = array_of<nonce_size>(nonce);
  const SpdmCursor at_slot = cursor;
  DAYMARK_TRY(const ByteView slot, cursor.take(1));
  return slot[0] <= slot_max ? ok() : at_slot.fail_here(errc::report_request);
}

/// The parameters name the slot and whether a block changed since: the signature covers them.
Result<void> read_response_head(SpdmCursor& cursor, const SpdmReport& out) {
  const SpdmCursor before = cursor;
  DAYMARK_TRY(const ByteView head, cursor.take(spdm_head_size));
  const bool fits = head[0] == static_cast<Byte>(out.version) && head[1] == measurements_answer;
  return fits ? ok() : before.fail_here(errc::report_response);
}

/// Checks that the number is above all before it.
Result<void> check_index(Byte index, const SpdmReport& out, const SpdmCursor& where) {
  const Byte last = out.blocks.empty() ? Byte{0} : out.blocks.back().index;
  if (index > last && index != reserved_index) return ok();
  return where.fail_here(
      out.block(index) != nullptr ? errc::report_block_duplicate : errc::report_block_order,
      field::measurement_block);
}

bool is_digest_size(std::size_t size) {
  return size == sha384_size || size == sha512_size;
}

Result<void> read_block(SpdmCursor& cursor, SpdmReport& out) {
  const SpdmCursor before = cursor;
  const auto refused = [&](Errc code) { return before.fail_here(code, field::measurement_block); };
  DAYMARK_TRY(const ByteView head, cursor.take(block_head_size));
  DAYMARK_CHECK(check_index(head[0], out, before));
  DAYMARK_TRY(const ByteView value_head, cursor.take(value_head_size));
  const std::size_t value_size = little_endian(value_head.subspan(1, 2));
  if (little_endian(head.subspan(2, 2)) != value_head_size + value_size) {
    return refused(errc::report_block_size);
  }
  MeasurementBlock block;
  block.index = head[0];
  block.type = static_cast<SpdmValueType>(value_head[0] & ~raw_value);
  block.raw = (value_head[0] & raw_value) != 0;
  if (head[1] != dmtf_specification || (!block.raw && !is_digest_size(value_size))) {
    return refused(errc::report_block_form);
  }
  DAYMARK_TRY(block.value, cursor.take(value_size));
  out.blocks.push_back(block);
  return ok();
}

Result<void> read_blocks(SpdmCursor& cursor, SpdmReport& out) {
  const SpdmCursor before = cursor;
  DAYMARK_TRY(const std::size_t count, cursor.take_number(1));
  DAYMARK_TRY(const std::size_t length, cursor.take_number(3));
  if (count == 0) return before.fail_here(errc::report_blocks, field::measurement_block);
  const std::size_t start = cursor.at();
  out.blocks.reserve(std::min(count, cursor.rest().size() / usual_block_size + 1));
  while (out.blocks.size() < count)
    DAYMARK_CHECK(read_block(cursor, out));
  if (cursor.at() - start != length) {
    return before.fail_here(errc::report_blocks, field::measurement_block);
  }
  return ok();
}

}  // namespace

const OpaqueField* SpdmReport::opaque_field(OpaqueType type) const {
  const auto found = std::ranges::find(opaque, type, &OpaqueField::type);
  return found == opaque.end() ? nullptr : &*found;
}

std::optional<ByteView> SpdmReport::find(OpaqueType type) const {
  const OpaqueField* const found = opaque_field(type);
  return found == nullptr ? std::nullopt : std::optional(found->data);
}

const MeasurementBlock* SpdmReport::block(std::uint32_t index) const {
  const auto found = std::ranges::lower_bound(blocks, index, {}, &MeasurementBlock::index);
  return found == blocks.end() || found->index != index ? nullptr : &*found;
}

std::optional<FirmwareIdentity> SpdmReport::firmware_identity() const {
  const auto data = find(OpaqueType::firmware_identity);
  if (!data) return std::nullopt;
  return array_of<sizeof(FirmwareIdentity)>(*data);
}

Result<SpdmReport> parse_report(ByteView input) {
  if (input.size() > report_size_max) return fail(errc::report_too_large, field::report);
  SpdmCursor cursor(input);
  SpdmReport out;
  if (input.size() > 1 && input[1] == get_version) DAYMARK_CHECK(take_negotiation(cursor, out));
  DAYMARK_CHECK(read_request(cursor, out));
  DAYMARK_CHECK(read_response_head(cursor, out));
  DAYMARK_CHECK(read_blocks(cursor, out));
  DAYMARK_TRY(const ByteView nonce, cursor.take(nonce_size));
  out.responder_nonce = array_of<nonce_size>(nonce);
  DAYMARK_CHECK(read_opaque_data(cursor, out));
  out.signed_bytes = cursor.taken();
  DAYMARK_TRY(out.signature, cursor.take(signature_size));
  if (!cursor.at_end()) return cursor.fail_here(errc::report_trailing);
  return out;
}

}  // namespace daymark::evidence
