// Defines Tpm in a build without tpm2-tss (DAYMARK_REDUCED), in which no TPM can be opened.
#include "daymark/base/errors.h"
#include "daymark/tpm/tpm.h"

namespace daymark::tpm {

namespace {

std::unexpected<Failure> without_tss() {
  return refuse(errc::feature_not_built, "tpm2-tss");
}

}  // namespace

struct Tpm::Context {};

Tpm::Tpm(Tpm&&) noexcept = default;
Tpm& Tpm::operator=(Tpm&&) noexcept = default;
Tpm::~Tpm() = default;

void Tpm::choose_attestation(AttestationTemplate) {}

Outcome<Tpm> Tpm::open(const std::string&) {
  return without_tss();
}

Outcome<std::uint32_t> Tpm::resets() {
  return without_tss();
}

Outcome<std::vector<Byte>> Tpm::endorsement_certificate() {
  return without_tss();
}

Outcome<std::vector<Byte>> Tpm::endorsement_public() {
  return without_tss();
}

Outcome<std::vector<Byte>> Tpm::attestation_public() {
  return without_tss();
}

Outcome<std::vector<Digest>> Tpm::read_pcrs(evidence::PcrMask) {
  return without_tss();
}

Outcome<evidence::TpmSigned> Tpm::quote(evidence::PcrMask, ByteView) {
  return without_tss();
}

Outcome<std::vector<Byte>> Tpm::activate(const evidence::TpmCredential&) {
  return without_tss();
}

Outcome<void> Tpm::define_counter(const CounterKey&) {
  return without_tss();
}

Outcome<std::uint64_t> Tpm::read_counter(const CounterKey&) {
  return without_tss();
}

Outcome<void> Tpm::advance_counter(const CounterKey&) {
  return without_tss();
}

Outcome<evidence::TpmSigned> Tpm::certify_counter(const CounterKey&, ByteView) {
  return without_tss();
}

Outcome<void> Tpm::remove_counter(const CounterKey&) {
  return without_tss();
}

Outcome<Sealed> Tpm::seal(ByteView, evidence::PcrMask, std::optional<std::uint32_t>) {
  return without_tss();
}

Outcome<std::vector<Byte>> Tpm::unseal(const Sealed&) {
  return without_tss();
}

}  // namespace daymark::tpm
