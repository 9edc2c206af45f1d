#include "daymark/node/installation/setup.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <filesystem>
#include <system_error>

#include <fmt/format.h>

#include "daymark/authority/orders/charter_renewal.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/crypto/key_file.h"
#include "daymark/node/installation/certificate.h"
#include "daymark/node/installation/trust.h"
#include "daymark/node/installation/usage_collection.h"
#include "daymark/order/charter/charter_spec.h"
#include "daymark/order/charter/owner_profile.h"
#include "daymark/order/charter_arithmetic.h"
#include "daymark/tlog/note_writer.h"

namespace daymark::installation {

namespace {

namespace fs = std::filesystem;

/// Generates keys and saves them in one directory.
class KeyMaker {
 public:
  /// `parties` is the directory with the parties' public keys. If it is empty, their keys are
  /// generated.
  KeyMaker(std::string directory, std::string parties, Random& random)
      : directory_(std::move(directory)), parties_(std::move(parties)), random_(random) {}

  Outcome<order::PartySpec> party(order::Role role, const std::string& name) {
    if (!parties_.empty()) return external_party(role, name);
    order::PartySpec out;
    out.role = role;
    DAYMARK_TRY(out.key, make_party(name));
    DAYMARK_TRY(out.spare, make_party(name + "-spare"));
    return out;
  }

  /// A witness or mirror at `url`, or a log if `url` is empty.
  Outcome<order::WitnessSpec> helper(const char* name, Byte type, std::string url) {
    DAYMARK_TRY(const crypto::KeyPair keys, make_helper_key(name, directory_, random_));
    return order::WitnessSpec{keys.name, tlog::format_vkey({keys.name, keys.sign}, type),
                              std::move(url)};
  }

  Outcome<order::WitnessSpec> log(const std::string& origin) {
    if (origin.empty()) return helper(key::log, tlog::type_ed25519, {});
    const crypto::KeyPair keys = crypto::generate_keys(origin, random_);
    DAYMARK_CHECK(crypto::write_log_keys(keys, directory_, key::log));
    return order::WitnessSpec{
        origin, tlog::format_vkey({origin, keys.sign}, tlog::type_ed25519), {}};
  }

  [[nodiscard]] bool holds_parties() const { return parties_.empty(); }

  Outcome<crypto::KeyPair> beacon() { return make_helper_key(key::beacon, directory_, random_); }

 private:
  Outcome<crypto::PublicKeys> make_party(const std::string& name) {
    const crypto::KeyPair keys = crypto::generate_keys(name, random_);
    DAYMARK_CHECK(crypto::write_keys(keys, directory_));
    return crypto::public_keys(keys);
  }

  /// Copies a party's public key. The party is named after its role.
  [[nodiscard]] Outcome<order::PartySpec> external_party(order::Role role,
                                                         const std::string& name) const {
    order::PartySpec out;
    out.role = role;
    const std::vector<std::string> all{key::owner, key::maker, key::regulator, key::authority};
    DAYMARK_TRY(out.key, read_party_key(parties_ + "/" + name + ".pub", name, all));
    out.key.name = name;
    DAYMARK_CHECK(write_text(directory_ + "/" + name + ".pub", crypto::print_public_keys(out.key)));
    const std::string spare = parties_ + "/" + name + "-spare.pub";
    if (!path_exists(spare)) return out;
    DAYMARK_TRY(out.spare, read_party_key(spare, name, all));
    return out;
  }

  std::string directory_;
  std::string parties_;
  Random& random_;
};

Outcome<void> add_parties(order::CharterSpec& spec, KeyMaker& keys, bool has_regulator) {
  using order::Role;
  for (const auto& [role, name] :
       {std::pair{Role::owner, key::owner}, std::pair{Role::maker, key::maker},
        std::pair{Role::regulator, key::regulator}, std::pair{Role::authority, key::authority}}) {
    if (role == Role::regulator && !has_regulator) continue;
    DAYMARK_TRY(order::PartySpec party, keys.party(role, name));
    spec.parties.push_back(std::move(party));
  }
  return {};
}

Outcome<void> add_helpers(order::CharterSpec& spec, KeyMaker& keys, const Settings& settings) {
  const auto cosigner = [&](const char* name, unsigned offset) {
    return keys.helper(name, tlog::type_cosignature, settings.public_url(offset));
  };
  DAYMARK_TRY(order::WitnessSpec witness, cosigner(key::witness, port::witness));
  spec.witnesses.push_back(std::move(witness));
  DAYMARK_TRY(order::WitnessSpec first, cosigner(key::mirror_a, port::mirror_a));
  DAYMARK_TRY(order::WitnessSpec second, cosigner(key::mirror_b, port::mirror_b));
  spec.mirrors = {std::move(first), std::move(second)};
  DAYMARK_TRY(const crypto::KeyPair beacon, keys.beacon());
  spec.beacons.push_back(
      {beacon.name, beacon.name, crypto::ed25519_public(beacon.sign), place_of(settings)});
  return {};
}

Outcome<std::vector<Byte>> make_charter(KeyMaker& keys, const Settings& settings, UnixMillis now,
                                        Random& random, const FirstCharter& first) {
  order::CharterSpec spec;
  spec.name = keys.holds_parties() ? trial_name : "Fleet";
  spec.edition = first.edition;
  // The witness and the beacon run on this machine, whoever holds the parties' keys.
  spec.trial = true;
  spec.bounds = order::default_bounds(spec.edition);
  spec.silence = {order::OnSilence::observe, days(30), now + authority::charter_term};
  spec.emergency_chip_hours = 8;
  DAYMARK_CHECK(add_parties(spec, keys, !first.metering_only));
  DAYMARK_TRY(spec.logs.emplace_back(), keys.log(first.log_origin));
  DAYMARK_CHECK(add_helpers(spec, keys, settings));
  if (first.owner_controlled) order::apply_owner_profile(spec);
  if (first.metering_only) {
    spec.name = metering_name;
    spec.trial = false;
    for (const order::OrderKind kind : order::restricting_kinds)
      spec.quorums[kind] = {};
  }
  return order::charter_new(spec, random);
}

}  // namespace

Outcome<crypto::PublicKeys> read_party_key(const std::string& file, const std::string& party,
                                           std::span<const std::string> parties) {
  DAYMARK_TRY(crypto::PublicKeys keys, crypto::read_public_keys(file));
  const auto is_for = [&](const std::string& name) {
    return keys.name == name || keys.name == name + "-spare";
  };
  const auto other = std::ranges::find_if(parties, is_for);
  if (is_for(party) || other == parties.end()) return keys;
  return refuse(errc::usage_wrong, file,
                fmt::format("This key was created for the party {}, not for {}. Check whether the "
                            "files were mixed up.",
                            *other, party));
}

bool holds_parties(const Directory& directory) {
  const std::array needed{key::owner, key::maker, key::authority};
  return std::ranges::all_of(
      needed, [&](const char* party) { return path_exists(directory.secret_key(party)); });
}

Outcome<void> commit_staged_setup(const Directory& directory, const Directory& staging) {
  std::error_code failed;
  fs::rename(staging.law(), directory.law(), failed);
  if (failed) return refuse(errc::file_not_written, directory.law(), failed.message());
  fs::remove(staging.root(), failed);
  return {};
}

order::PlaceE7 place_of(const Settings& settings) {
  const auto e7 = [](double degrees) {
    return static_cast<std::int32_t>(std::lround(degrees * 1e7));
  };
  return {e7(settings.latitude), e7(settings.longitude)};
}

std::string unique_name(const char* use, Random& random) {
  return std::string(use) + "-" + to_hex(random.draw<4>());
}

Outcome<crypto::KeyPair> make_helper_key(const char* use, const std::string& directory,
                                         Random& random) {
  crypto::KeyPair keys = crypto::generate_keys(unique_name(use, random), random);
  DAYMARK_CHECK(crypto::write_keys(keys, directory));
  for (const char* const kind : {".key", ".pub"}) {
    const std::string from = directory + "/" + keys.name + kind;
    const std::string to = directory + "/" + use + kind;
    std::error_code failed;
    fs::rename(from, to, failed);
    if (failed) return refuse(errc::file_not_written, to, failed.message());
  }
  return keys;
}

Outcome<void> create_installation(const Directory& directory, Settings settings, UnixMillis now,
                                  Random& random, const std::string& parties) {
  return create_installation_with(directory, std::move(settings), now, random, {parties});
}

Outcome<void> create_installation_with(const Directory& directory, Settings settings,
                                       UnixMillis now, Random& random, const FirstCharter& first) {
  const Directory staging(directory.root() + "/unfinished");
  std::error_code failed;
  fs::remove_all(staging.root(), failed);
  DAYMARK_CHECK(make_folder(staging.keys()));
  fs::permissions(staging.keys(), fs::perms::owner_all, failed);
  DAYMARK_CHECK(refresh_certificate(staging, settings, now));
  DAYMARK_CHECK(save_trust(staging, {{}, {}, first.tls_ca}));
  KeyMaker keys(staging.keys(), first.parties, random);
  DAYMARK_TRY(const std::vector<Byte> charter, make_charter(keys, settings, now, random, first));
  DAYMARK_CHECK(write_file(staging.charter(), charter));
  DAYMARK_CHECK(write_text(staging.settings(), print_settings(settings)));
  if (keys.holds_parties()) {
    DAYMARK_TRY(const order::Charter parsed, about(order::parse_charter(charter), "charter"));
    DAYMARK_TRY(const crypto::KeyPair owner, crypto::read_key_pair(staging.secret_key(key::owner)));
    DAYMARK_CHECK(collect_usage_from_start(directory, parsed, owner, now, random));
  }
  return commit_staged_setup(directory, staging);
}

}  // namespace daymark::installation
