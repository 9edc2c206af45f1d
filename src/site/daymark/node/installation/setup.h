// Makes the law of a new installation: keys, a trial charter that observes, and its settings.
//
// Where one person holds every key, the charter is marked as a trial (docs/spec/charter.md): it
// proves nothing to others, and every verdict under it says so.
#pragma once

#include "daymark/base/random.h"
#include "daymark/base/units.h"
#include "daymark/crypto/key_file.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"
#include "daymark/order/charter.h"

namespace daymark::installation {

/// Names of the keys below law/keys: parties, log, witness, mirrors and beacon.
namespace key {
inline constexpr const char* owner = "owner";
inline constexpr const char* maker = "maker";
inline constexpr const char* regulator = "regulator";
inline constexpr const char* authority = "authority";
inline constexpr const char* log = "log";
inline constexpr const char* witness = "witness";
inline constexpr const char* mirror_a = "mirror-a";
inline constexpr const char* mirror_b = "mirror-b";
inline constexpr const char* beacon = "beacon";
}  // namespace key

/// The beacon's place, as charters have it.
[[nodiscard]] order::PlaceE7 place_of(const Settings& settings);

/// Whether the keys are here without which nobody enrols a chip.
[[nodiscard]] bool holds_parties(const Directory& folder);

/// Names of keys are unique among fleets: "witness-5c1f0a2b". Files are named by their use.
[[nodiscard]] std::string unique_name(const char* use, Random& random);

/// Makes a helper's key of a unique name, as USE.key and USE.pub in `folder`. Errors: those of
/// write_keys.
[[nodiscard]] Outcome<crypto::KeyPair> make_helper_key(const char* use, const std::string& folder,
                                                       Random& random);

/// Takes the law over from the folder in which it was made, whole. Errors: errc::file_not_written
/// where there is one.
[[nodiscard]] Outcome<void> keep_law(const Directory& folder, const Directory& fresh);

/// Where the parts listen, counted from the authority's port.
namespace port {
inline constexpr unsigned witness = 1;
inline constexpr unsigned mirror_a = 2;
inline constexpr unsigned mirror_b = 3;
inline constexpr unsigned beacon = 4;
}  // namespace port

/// The folder has its law afterwards, whole; after an error or a crash it has none. Errors:
/// errc::file_not_written, those of charter_new.
///
/// `parties` is a folder with the public keys of owner, maker, regulator and authority (and of
/// their spares): then no party's secret is ever here, and the charter is no trial. Errors also:
/// those of read_public_keys.
[[nodiscard]] Outcome<void> found(const Directory& folder, Settings settings, UnixMillis now,
                                  Random& random, const std::string& parties = {});

}  // namespace daymark::installation
