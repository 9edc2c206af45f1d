#include "unseal/grant.h"

#include <algorithm>
#include <ctime>

#include "common/home.h"
#include "unseal/key.h"

#include "daymark/agent/transport.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/random.h"
#include "daymark/sealing/errors.h"

namespace daymark::cli {

namespace {

/// Since the machine started, with the time that it slept.
TickMillis since_boot() {
  timespec now{};
  ::clock_gettime(CLOCK_BOOTTIME, &now);
  return {now.tv_sec * 1000 + now.tv_nsec / 1'000'000};
}

/// Where nobody names a chip, the one of this machine that the release is for.
Outcome<std::string> socket_for(const crypto::PublicKey& chip, GovernorAccess access) {
  DAYMARK_TRY(const auto home, home_context());
  const std::string id = to_hex(crypto::chip_id(chip).view());
  const bool is_open = access.socket.empty() && access.chip.empty() && home;
  if (is_open && !installation::chips_named(*home, id).empty()) access.chip = id;
  return socket_of(access);
}

}  // namespace

Outcome<OpenedRelease> open_release(const std::string& sealed, ByteView grant,
                                    const GovernorAccess& governor) {
  OpenedRelease out;
  DAYMARK_TRY(out.sealed, open_sealed(sealed));
  DAYMARK_TRY(const sealing::Grant read, about(sealing::parse_grant(grant), "grant"));
  DAYMARK_TRY(const sealing::Release release, sealing::verify_grant(read, out.sealed.found));
  out.request = release.released->key;
  DAYMARK_TRY(crypto::ExchangeSecretKey secret, read_request_key(out.request));
  DAYMARK_TRY(const std::string socket, socket_for(release.chip, governor));
  governor::Client client(agent::socket_transport(socket));
  crypto::SystemRandom random;
  DAYMARK_TRY(const auto attested, client.attest(random.draw<sizeof(Digest)>()));
  auto opened = sealing::open_grant(read, {out.sealed.found, attested.content, secret});
  crypto::erase(secret.bytes);
  if (!opened) {
    if (opened.error().error.code == errc::grant_over) delete_request_key(out.request);
    return std::unexpected(opened.error());
  }
  out.grant = *std::move(opened);
  return out;
}

ReleaseTime::ReleaseTime(Clock& clock, Millis life)
    : clock_(clock), life_(life), began_(clock.tick()), woke_(since_boot()) {}

Millis ReleaseTime::left() const {
  return life_ - std::max(clock_.tick() - began_, since_boot() - woke_);
}

}  // namespace daymark::cli
