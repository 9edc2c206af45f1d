// Creates a new installation: its keys, its settings, and a trial charter in observe-only mode.
//
// The charter is marked as a trial (docs/spec/charter.md) because one person runs everything. It
// proves nothing to others, and every verdict under it says so.
#pragma once

#include <span>
#include <string>

#include "daymark/base/random.h"
#include "daymark/base/units.h"
#include "daymark/crypto/key_file.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"
#include "daymark/order/charter.h"
#include "daymark/order/edition.h"

namespace daymark::installation {

/// The names of the key files in law/keys.
namespace key {
inline constexpr const char* owner = "owner";
inline constexpr const char* maker = "maker";
inline constexpr const char* regulator = "regulator";
inline constexpr const char* authority = "authority";
inline constexpr const char* log = "log";
inline constexpr const char* witness = "witness";
inline constexpr const char* mirror = "mirror";  ///< On a machine that joined as a mirror.
inline constexpr const char* mirror_a = "mirror-a";
inline constexpr const char* mirror_b = "mirror-b";
inline constexpr const char* beacon = "beacon";
}  // namespace key

/// The name of a charter whose keys were all generated on one machine.
inline constexpr const char* trial_name = "Trial on one machine";

/// The name of a charter that one organisation runs alone, only to meter its GPUs.
inline constexpr const char* metering_name = "Metering fleet";

/// The beacon's location, in the form that charters use.
[[nodiscard]] order::PlaceE7 place_of(const Settings& settings);

/// True if this machine has all the secret keys that are needed to enrol a GPU.
[[nodiscard]] bool holds_parties(const Directory& directory);

/// Reads a public key or spare key for `party`, one of `parties`. Errors: errc::usage_wrong if the
/// key's recorded name is that of another party or its spare key; those of read_public_keys.
[[nodiscard]] Outcome<crypto::PublicKeys> read_party_key(const std::string& file,
                                                         const std::string& party,
                                                         std::span<const std::string> parties);

/// Returns a key name that is unique across fleets, such as "witness-5c1f0a2b".
[[nodiscard]] std::string unique_name(const char* use, Random& random);

/// Generates a uniquely named key for a witness, mirror, beacon or log, and saves it as USE.key and
/// USE.pub in the directory. Errors: those of write_keys.
[[nodiscard]] Outcome<crypto::KeyPair> make_helper_key(const char* use,
                                                       const std::string& directory,
                                                       Random& random);

/// Atomically moves law/ into place from the staging directory. Errors:
/// errc::file_not_written if it already exists.
[[nodiscard]] Outcome<void> commit_staged_setup(const Directory& directory,
                                                const Directory& staging);

/// The port of each service, as an offset from the authority's port.
namespace port {
inline constexpr unsigned witness = 1;
inline constexpr unsigned mirror_a = 2;
inline constexpr unsigned mirror_b = 3;
inline constexpr unsigned beacon = 4;
}  // namespace port

/// Creates law/ atomically, so an error or a crash leaves none.
///
/// If `parties` is set, it is a directory with the public keys of the owner, maker, regulator and
/// authority, and optionally their spare keys. No party's secret key is then stored on this
/// machine. Errors: errc::file_not_written, those of charter_new and read_public_keys.
[[nodiscard]] Outcome<void> create_installation(const Directory& directory, Settings settings,
                                                UnixMillis now, Random& random,
                                                const std::string& parties = {});

struct FirstCharter {
  std::string parties;            ///< As for create_installation.
  bool owner_controlled = false;  ///< Use the owner-controlled profile (docs/spec/charter.md).
  order::Edition edition = order::newest_edition;
  bool metering_only = false;   ///< Use the metering profile, which is not a trial.
  std::string log_origin = {};  ///< The default is a random name.
  std::string tls_ca = {};      ///< The certificates for Verification::ca_file.
};

/// Like create_installation, with a choice of profile.
[[nodiscard]] Outcome<void> create_installation_with(const Directory& directory, Settings settings,
                                                     UnixMillis now, Random& random,
                                                     const FirstCharter& first);

// Names from version 0.2.
[[nodiscard]] inline Outcome<void> found(const Directory& directory, Settings settings,
                                         UnixMillis now, Random& random,
                                         const std::string& parties = {}) {
  return create_installation(directory, std::move(settings), now, random, parties);
}

[[nodiscard]] inline Outcome<void> keep_law(const Directory& directory, const Directory& staging) {
  return commit_staged_setup(directory, staging);
}

}  // namespace daymark::installation
