#include "daymark/gate/unseal/request.h"

#include <algorithm>
#include <cstdint>
#include <ctime>
#include <filesystem>
#include <span>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/crypto/key_file.h"
#include "daymark/evidence/tpm/tpm_binding.h"
#include "daymark/net/descriptor.h"
#include "daymark/sealing/errors.h"
#include "daymark/tpm/exchange.h"

namespace daymark::unseal {

std::string RequestKeys::file_of(const crypto::ExchangePublicKey& key) const {
  return fmt::format("{}/{}.open", directory_, to_hex(ByteView(key.bytes).first(16)));
}

Outcome<crypto::ExchangePublicKey> RequestKeys::create(Random& random) const {
  crypto::ExchangeSecretKey secret{random.draw<32>()};
  const crypto::ExchangePublicKey out = crypto::x25519_public(secret);
  DAYMARK_CHECK(make_folder(directory_));
  std::error_code ignored;
  std::filesystem::permissions(directory_, std::filesystem::perms::owner_all, ignored);
  std::string text =
      fmt::format("daymark-opening-key v1\nname unseal\nopen {}\n", to_hex(secret.bytes));
  const auto written = write_new_file(file_of(out), bytes_of(text), FileMode::secret);
  crypto::erase(secret.bytes);
  crypto::erase({reinterpret_cast<Byte*>(text.data()), text.size()});
  if (!written) return std::unexpected(written.error());
  return out;
}

Outcome<crypto::ExchangeSecretKey> RequestKeys::read(const crypto::ExchangePublicKey& key) const {
  const std::string file = file_of(key);
  if (!path_exists(file)) return refuse(errc::grant_key, file);
  return crypto::read_opening_key(file);
}

void RequestKeys::erase(const crypto::ExchangePublicKey& key) const {
  const std::string file = file_of(key);
  std::error_code missing;
  const std::uintmax_t size = std::filesystem::file_size(file, missing);
  const std::vector<Byte> zeros(missing ? 0 : size);
  PosixCalls calls;
  const net::Descriptor opened(::open(file.c_str(), O_WRONLY | O_CLOEXEC));
  if (opened.is_open() && write_all(calls, opened.get(), file, zeros)) {
    static_cast<void>(calls.sync(opened.get()));
  }
  std::filesystem::remove(file, missing);
}

namespace {

Outcome<void> attest_statement(const RequestInputs& inputs, sealing::Request& request) {
  const Digest nonce = sealing::nonce_of(request.statement);
  if (!inputs.tpm_enrolment) {
    DAYMARK_TRY(const auto attested, governor::Client(inputs.governor).attest(nonce));
    request.attestation = attested.bytes;
    return {};
  }
  DAYMARK_TRY(const evidence::TpmAttested attested, tpm::ask_attested(inputs.governor, nonce));
  request.attestation = attested.attestation;
  request.tpm = {evidence::print_tpm_attested(attested), *inputs.tpm_enrolment};
  return {};
}

Outcome<std::vector<Byte>> encode_request(const sealing::FoundHeader& sealed,
                                          const RequestInputs& inputs,
                                          const crypto::ExchangePublicKey& key) {
  DAYMARK_TRY(const sealing::ReleasePolicy policy, sealing::parse_policy(sealed.header.policy));
  sealing::Request out;
  out.statement = sealing::print_statement({sealed.id, key, inputs.challenge});
  DAYMARK_CHECK(attest_statement(inputs, out));
  // A policy that only lists chips does not need the fleet's records, so they are not disclosed.
  if (policy.charter) {
    DAYMARK_TRY(const governor::Identity identity, governor::Client(inputs.governor).identify());
    DAYMARK_TRY(out.history, inputs.history(crypto::chip_id(identity.chip), out.attestation));
  }
  return sealing::print_request(out);
}

}  // namespace

Outcome<PendingRequest> make_request(const sealing::FoundHeader& sealed,
                                     const RequestInputs& inputs, const RequestKeys& keys,
                                     Random& random) {
  DAYMARK_TRY(const crypto::ExchangePublicKey key, keys.create(random));
  auto file = encode_request(sealed, inputs, key);
  if (file) return PendingRequest{*std::move(file), key};
  keys.erase(key);
  return std::unexpected(file.error());
}

Outcome<void> predict_answer(ByteView request, const sealing::FoundHeader& sealed,
                             const sealing::ZoneOf& zones, UnixMillis now) {
  DAYMARK_TRY(const sealing::ReleasePolicy policy, sealing::parse_policy(sealed.header.policy));
  DAYMARK_TRY(const auto zone, zones(policy));
  DAYMARK_CHECK(sealing::judge_request(request, {policy, sealed.id, now, zone, {}}));
  return {};
}

namespace {

/// The time since the machine started, including the time that it was suspended.
TickMillis since_boot() {
  timespec now{};
  ::clock_gettime(CLOCK_BOOTTIME, &now);
  return {now.tv_sec * 1000 + now.tv_nsec / 1'000'000};
}

}  // namespace

Outcome<OpenedRelease> open_release(const std::string& sealed_file, ByteView grant,
                                    const RequestKeys& keys, const ConnectToChip& connect,
                                    Random& random) {
  OpenedRelease out;
  DAYMARK_TRY(out.sealed, sealing::open_sealed(sealed_file));
  DAYMARK_TRY(const sealing::Grant parsed, about(sealing::parse_grant(grant), "grant"));
  DAYMARK_TRY(const sealing::Release release, sealing::verify_grant(parsed, out.sealed.found));
  out.request_key = release.released->key;
  DAYMARK_TRY(crypto::ExchangeSecretKey secret, keys.read(out.request_key));
  DAYMARK_TRY(const governor::Transport transport, connect(crypto::chip_id(release.chip)));
  DAYMARK_TRY(const auto attested,
              governor::Client(transport).attest(random.draw<sizeof(Digest)>()));
  auto opened = sealing::open_grant(parsed, {out.sealed.found, attested.content, secret});
  crypto::erase(secret.bytes);
  if (!opened) {
    if (opened.error().error.code == errc::grant_over) keys.erase(out.request_key);
    return std::unexpected(opened.error());
  }
  out.grant = *std::move(opened);
  return out;
}

ReleaseTimer::ReleaseTimer(Clock& clock, Millis life)
    : clock_(clock), life_(life), start_(clock.tick()), start_since_boot_(since_boot()) {}

Millis ReleaseTimer::left() const {
  return life_ - std::max(clock_.tick() - start_, since_boot() - start_since_boot_);
}

Outcome<sealing::ContentCount> decrypt(const OpenedRelease& opened, const std::string& target,
                                       const sealing::ReportProgress& progress) {
  std::uint64_t done = 0;
  const auto read = [&, chunks = opened.sealed.chunks()](std::span<Byte> into) {
    done += into.size();
    return chunks(into);
  };
  sealing::StreamOpener stream(opened.grant.key, opened.sealed.found.header.start, read);
  PosixCalls calls;
  return sealing::unpack(stream, {calls, target, [&] { return progress(done); }});
}

}  // namespace daymark::unseal
