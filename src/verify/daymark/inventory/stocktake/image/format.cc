#include "daymark/inventory/stocktake/image/format.h"

#include <algorithm>

#include "daymark/cbor/items.h"
#include "daymark/evidence/tpm/tpm_activation.h"
#include "daymark/inventory/stocktake/challenge.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/file_format_internal.h"

namespace daymark::stocktake {

namespace {

Result<void> read_pcr_array(cbor::Reader& in, std::span<Digest> out) {
  DAYMARK_CHECK(in.enter_array_of(out.size()));
  for (Digest& value : out) {
    DAYMARK_TRY(value, in.read_array_of_bytes<sizeof(Digest)>());
  }
  return ok();
}

Result<std::vector<Byte>> read_tpm_bytes(cbor::Reader& in, std::size_t most) {
  return cbor::read_owned(in, 0, most, field::stocktake_tpm);
}

Result<ListedMachine> read_listed_machine(cbor::Reader& in) {
  DAYMARK_CHECK(in.enter_array_of(6));
  ListedMachine out;
  DAYMARK_TRY(out.endorsement_key, in.read_array_of_bytes<sizeof(Digest)>());
  for (std::string* const text : {&out.name, &out.site, &out.inspected}) {
    DAYMARK_TRY(*text, internal::read_plain_text(in, {0, name_size_max}, no_field));
  }
  DAYMARK_CHECK(read_pcr_array(in, out.firmware));
  DAYMARK_TRY(const std::size_t rows, in.enter_array(evidence::host_devices_max));
  out.rows.resize(rows);
  for (std::string& row : out.rows) {
    DAYMARK_TRY(row, internal::read_plain_text(in, {1, serial_size_max}, no_field));
  }
  if (!std::ranges::is_sorted(out.rows)) return fail(errc::stocktake_form);
  return out;
}

}  // namespace

const ListedMachine* MachineList::find(const Digest& endorsement_key) const {
  const auto found =
      std::ranges::lower_bound(drawn, endorsement_key, {}, &ListedMachine::endorsement_key);
  return found != drawn.end() && found->endorsement_key == endorsement_key ? &*found : nullptr;
}

Result<Digest> endorsement_fingerprint(ByteView public_area) {
  // The parser admits only RSA-2048 with the exponent 65537, so the DER around the modulus is
  // fixed.
  constexpr ByteArray<33> before{0x30, 0x82, 0x01, 0x22, 0x30, 0x0d, 0x06, 0x09, 0x2a, 0x86, 0x48,
                                 0x86, 0xf7, 0x0d, 0x01, 0x01, 0x01, 0x05, 0x00, 0x03, 0x82, 0x01,
                                 0x0f, 0x00, 0x30, 0x82, 0x01, 0x0a, 0x02, 0x82, 0x01, 0x01, 0x00};
  constexpr ByteArray<5> after{0x02, 0x03, 0x01, 0x00, 0x01};
  DAYMARK_TRY(const auto key, evidence::parse_endorsement_public(public_area));
  const std::array<ByteView, 3> parts{before, key.modulus, after};
  return crypto::sha256(parts);
}

Result<ImageRequirement> read_image_requirement(cbor::Reader& in) {
  DAYMARK_CHECK(in.enter_array_of(3));
  ImageRequirement out;
  DAYMARK_TRY(out.collector.bytes, in.read_array_of_bytes<sizeof out.collector.bytes>());
  DAYMARK_TRY(const std::size_t count, in.enter_array(approved_images_max));
  out.approved.resize(count);
  for (ImagePcrs& image : out.approved)
    DAYMARK_CHECK(read_pcr_array(in, image));
  DAYMARK_TRY(out.list, in.read_array_of_bytes<sizeof(Digest)>());
  return out;
}

void put_image_requirement(cbor::Writer& out, const ImageRequirement& requirement) {
  out.open_array(3);
  out.put_bytes(requirement.collector.bytes);
  cbor::put_list(out, requirement.approved, cbor::put_byte_strings<ImagePcrs>);
  out.put_bytes(requirement.list);
}

Result<MachineList> read_machine_list(cbor::Reader& in) {
  DAYMARK_CHECK(in.enter_array_of(2));
  DAYMARK_TRY(const std::uint64_t population, in.read_unsigned_up_to(expected_max));
  MachineList out{static_cast<std::size_t>(population), {}};
  DAYMARK_TRY(const std::size_t count, in.enter_array(out.population));
  if (count == 0) return fail(errc::stocktake_form);
  for (std::size_t i = 0; i < count; ++i) {
    DAYMARK_TRY(ListedMachine one, read_listed_machine(in));
    if (i > 0 && one.endorsement_key <= out.drawn.back().endorsement_key)
      return fail(errc::stocktake_form);
    out.drawn.push_back(std::move(one));
  }
  return out;
}

void put_machine_list(cbor::Writer& out, const MachineList& machines) {
  out.open_array(2);
  out.put_unsigned(machines.population);
  out.open_array(machines.drawn.size());
  for (const ListedMachine& one : machines.drawn) {
    out.open_array(6);
    out.put_bytes(one.endorsement_key);
    for (const std::string* const text : {&one.name, &one.site, &one.inspected})
      out.put_text(*text);
    cbor::put_byte_strings(out, one.firmware);
    cbor::put_list(out, one.rows, &cbor::Writer::put_text);
  }
}

Result<BootEvidence> read_boot_evidence(cbor::Reader& in) {
  DAYMARK_CHECK(in.enter_array_of(5, field::stocktake_tpm));
  BootEvidence out;
  DAYMARK_TRY(out.activation, read_tpm_bytes(in, evidence::tpm_activation_max));
  DAYMARK_TRY(out.quote.attest, read_tpm_bytes(in, evidence::tpm_attest_max));
  DAYMARK_TRY(out.quote.signature, read_tpm_bytes(in, evidence::tpm_signature_max));
  DAYMARK_CHECK(read_pcr_array(in, out.firmware));
  DAYMARK_CHECK(read_pcr_array(in, out.image));
  return out;
}

void put_boot_evidence(cbor::Writer& out, const BootEvidence& boot) {
  out.open_array(5);
  out.put_bytes(boot.activation);
  out.put_bytes(boot.quote.attest);
  out.put_bytes(boot.quote.signature);
  cbor::put_byte_strings(out, boot.firmware);
  cbor::put_byte_strings(out, boot.image);
}

Result<CredentialRequest> parse_credential_request(ByteView message) {
  cbor::Reader in(message);
  DAYMARK_CHECK(in.enter_array_of(3));
  CredentialRequest out;
  DAYMARK_TRY(out.certificate, read_tpm_bytes(in, evidence::ek_certificate_max));
  DAYMARK_TRY(out.endorsement, read_tpm_bytes(in, evidence::tpm_public_max));
  DAYMARK_TRY(out.attestation, read_tpm_bytes(in, evidence::tpm_public_max));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

std::vector<Byte> print_credential_request(const CredentialRequest& request) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(3);
    out.put_bytes(request.certificate);
    out.put_bytes(request.endorsement);
    out.put_bytes(request.attestation);
  });
}

}  // namespace daymark::stocktake
