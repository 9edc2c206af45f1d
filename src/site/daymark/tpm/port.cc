#include "daymark/tpm/port.h"

#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/governor/errors.h"
#include "daymark/tpm/errors.h"

namespace daymark::tpm {

namespace {

std::string sealed_path(const PortOptions& options) {
  return options.folder + "/chip.tpm";
}

/// Defines the counter, and then seals its starting value together with the key. After an error the
/// counter is removed, because nobody could advance it.
Outcome<ChipKey> make_chip_key(Tpm& tpm, const PortOptions& options, Random& random) {
  DAYMARK_CHECK(tpm.read_pcrs(sealed_pcrs));
  ChipKey out{{{random.draw<32>()}, 0}, options.index, AttestationTemplate::no_lockout};
  const CounterKey counter = counter_key(options.index, out.secrets.chip);
  DAYMARK_CHECK(tpm.define_counter(counter));
  const auto kept = [&]() -> Outcome<void> {
    DAYMARK_TRY(out.secrets.base, tpm.read_counter(counter));
    DAYMARK_TRY(const std::vector<Byte> file, seal_chip_key(tpm, out, SealSpan::this_boot));
    return write_new_file(sealed_path(options), file, FileMode::secret);
  }();
  if (kept) return out;
  [[maybe_unused]] const Outcome<void> removed = tpm.remove_counter(counter);
  crypto::erase(out.secrets.chip.seed);
  return std::unexpected(kept.error());
}

}  // namespace

Port::Port(Tpm tpm, const ChipKey& key, std::string path)
    : tpm_(std::move(tpm)),
      key_(key),
      counter_(counter_key(key.index, key.secrets.chip)),
      path_(std::move(path)) {
  tpm_.choose_attestation(key.attestation);
}

Port::~Port() {
  crypto::erase(key_.secrets.chip.seed);
  crypto::erase(counter_.secret);
}

Outcome<Port> Port::open(const PortOptions& options, Random& random) {
  DAYMARK_TRY(Tpm tpm, Tpm::open(options.tcti));
  const std::string path = sealed_path(options);
  const bool there = path_exists(path);
  DAYMARK_TRY(ChipKey key, there ? open_chip_key(tpm, path) : make_chip_key(tpm, options, random));
  Port out(std::move(tpm), key, path);
  crypto::erase(key.secrets.chip.seed);
  return out;
}

Outcome<void> Port::prepare_boot() {
  return reseal_chip_key(tpm_, key_, SealSpan::next_boots, path_);
}

Outcome<std::vector<Byte>> Port::spare() {
  return seal_chip_key(tpm_, key_, SealSpan::spare);
}

Outcome<evidence::TpmIdentity> Port::identity() {
  evidence::TpmIdentity out;
  out.chip = crypto::ed25519_public(key_.secrets.chip);
  DAYMARK_TRY(out.certificate, tpm_.endorsement_certificate());
  DAYMARK_TRY(out.endorsement, tpm_.endorsement_public());
  DAYMARK_TRY(out.attestation, tpm_.attestation_public());
  out.index = counter_.index;
  out.base = key_.secrets.base;
  return out;
}

Outcome<std::uint64_t> Port::counter() {
  DAYMARK_TRY(const std::uint64_t value, tpm_.read_counter(counter_));
  if (value < key_.secrets.base) return refuse(errc::tpm_counter_missing, "NV index");
  return value - key_.secrets.base;
}

Outcome<void> Port::advance_counter() {
  return tpm_.advance_counter(counter_);
}

Outcome<evidence::TpmAttested> Port::bind(std::vector<Byte> attestation) {
  const Digest nonce = evidence::binding_nonce(attestation);
  evidence::TpmAttested out;
  out.attestation = std::move(attestation);
  DAYMARK_TRY(out.quote, tpm_.quote(quoted_pcrs, nonce));
  DAYMARK_TRY(out.pcrs, tpm_.read_pcrs(quoted_pcrs));
  DAYMARK_TRY(out.counter, tpm_.certify_counter(counter_, nonce));
  return out;
}

Outcome<Digest> Port::activate(const evidence::TpmCredential& credential) {
  DAYMARK_TRY(const std::vector<Byte> secret, tpm_.activate(credential));
  if (secret.size() != sizeof(Digest)) return refuse(errc::tpm_credential_refused, "secret");
  return array_of<sizeof(Digest)>(secret);
}

Result<std::uint64_t> CountedStorage::counter() {
  const Outcome<std::uint64_t> value = port_.counter();
  return value ? Result<std::uint64_t>(*value) : fail(errc::gov_storage, field::counter);
}

Result<void> CountedStorage::advance_counter() {
  const Outcome<void> done = port_.advance_counter();
  return done ? ok() : fail(errc::gov_storage, field::counter);
}

}  // namespace daymark::tpm
