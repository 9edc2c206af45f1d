#include "daymark/tpm/sealed_file.h"

#include "daymark/cbor/items.h"
#include "daymark/tpm/errors.h"

namespace daymark::tpm {

namespace {

constexpr std::uint64_t first_version = 1;
constexpr std::uint64_t second_version = 2;
constexpr std::size_t part_max = 512;

bool fits_first_version(const SealedFile& file) {
  return file.attestation == AttestationTemplate::lockout && !file.key.grace;
}

Result<AttestationTemplate> read_template(cbor::Reader& in) {
  DAYMARK_TRY(const std::uint64_t attributes, in.read_unsigned_up_to(UINT32_MAX));
  const auto out = static_cast<AttestationTemplate>(attributes);
  const bool known = out == AttestationTemplate::lockout || out == AttestationTemplate::no_lockout;
  return known ? Result<AttestationTemplate>(out) : fail(errc::tpm_sealed_malformed);
}

Result<std::optional<SealGrace>> read_grace(cbor::Reader& in) {
  DAYMARK_TRY(const std::size_t items, in.enter_array(2));
  if (items == 0) return std::optional<SealGrace>();
  if (items != 2) return fail(errc::tpm_sealed_malformed);
  DAYMARK_TRY(const std::uint64_t last, in.read_unsigned_up_to(UINT32_MAX));
  DAYMARK_TRY(const Digest policy, in.read_array_of_bytes<sizeof(Digest)>());
  return std::optional(SealGrace{static_cast<std::uint32_t>(last), policy});
}

Result<SealedFile> read_sealed(cbor::Reader& in) {
  SealedFile out;
  DAYMARK_TRY(const std::size_t items, in.enter_array(7));
  DAYMARK_TRY(const std::uint64_t version, in.read_unsigned());
  const bool first = version == first_version && items == 5;
  if (!first && (version != second_version || items != 7)) return fail(errc::tpm_sealed_malformed);
  DAYMARK_TRY(out.key.pcrs, cbor::read_as<evidence::PcrMask>(in, 0xFFFFFF));
  DAYMARK_TRY(out.key.public_area, cbor::read_owned(in, 1, part_max));
  DAYMARK_TRY(out.key.private_area, cbor::read_owned(in, 1, part_max));
  DAYMARK_TRY(out.index, cbor::read_as<std::uint32_t>(in, UINT32_MAX));
  if (!first) {
    DAYMARK_TRY(out.attestation, read_template(in));
    DAYMARK_TRY(out.key.grace, read_grace(in));
  }
  DAYMARK_CHECK(in.expect_end());
  // Each content has only one valid encoding, so version 1 must be used if it fits.
  return first || !fits_first_version(out) ? Result<SealedFile>(std::move(out))
                                           : fail(errc::tpm_sealed_malformed);
}

void put_grace(const std::optional<SealGrace>& grace, cbor::Writer& out) {
  out.open_array(grace ? 2 : 0);
  if (!grace) return;
  out.put_unsigned(grace->last_reset);
  out.put_bytes(grace->pcr_policy);
}

}  // namespace

std::vector<Byte> print_sealed_file(const SealedFile& file) {
  const bool first = fits_first_version(file);
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(first ? 5 : 7);
    out.put_unsigned(first ? first_version : second_version);
    out.put_unsigned(file.key.pcrs);
    out.put_bytes(file.key.public_area);
    out.put_bytes(file.key.private_area);
    out.put_unsigned(file.index);
    if (first) return;
    out.put_unsigned(static_cast<std::uint32_t>(file.attestation));
    put_grace(file.key.grace, out);
  });
}

Result<SealedFile> parse_sealed_file(ByteView encoded) {
  cbor::Reader in(encoded);
  auto out = read_sealed(in);
  return out ? std::move(out) : fail(errc::tpm_sealed_malformed, no_field, in.offset());
}

ByteArray<40> join_secrets(const SealedSecrets& secrets) {
  ByteArray<40> out{};
  copy_bytes(secrets.chip.seed, out);
  put_big_endian(secrets.base, std::span(out).last<8>());
  return out;
}

Result<SealedSecrets> split_secrets(ByteView bytes) {
  if (bytes.size() != 40) return fail(errc::tpm_sealed_malformed);
  return SealedSecrets{{array_of<32>(bytes.first(32))},
                       get_big_endian<std::uint64_t>(bytes.last<8>())};
}

CounterKey counter_key(std::uint32_t index, const crypto::SecretKey& chip) {
  return {index, crypto::tagged_hash("daymark tpm counter v1", chip.seed)};
}

}  // namespace daymark::tpm
