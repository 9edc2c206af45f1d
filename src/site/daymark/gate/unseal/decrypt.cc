#include "daymark/gate/unseal/decrypt.h"

#include <algorithm>
#include <cstdint>
#include <ctime>
#include <span>
#include <utility>

#include "daymark/sealing/errors.h"

namespace daymark::unseal {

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
