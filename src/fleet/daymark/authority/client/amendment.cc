#include "daymark/authority/client/amendment.h"

#include <algorithm>
#include <set>

#include "daymark/base/errors.h"
#include "daymark/order/charter/charter_revision.h"
#include "daymark/tlog/note_writer.h"

namespace daymark::client {

namespace {

using authority::HelperKind;

/// The kind of the service with this name in the charter, if there is one.
std::optional<HelperKind> kind_listed(const order::CharterSpec& spec, const std::string& name) {
  const auto has_name = [&](const auto& one) { return one.name == name; };
  if (std::ranges::any_of(spec.witnesses, has_name)) return HelperKind::witness;
  if (std::ranges::any_of(spec.mirrors, has_name)) return HelperKind::mirror;
  if (std::ranges::any_of(spec.beacons, has_name)) return HelperKind::beacon;
  return std::nullopt;
}

Outcome<void> add_service(order::CharterSpec& spec, const authority::Helper& one) {
  if (kind_listed(spec, one.name)) {
    return refuse(errc::usage_wrong, one.name,
                  "The charter already has a service with this name. Remove the request with "
                  "`daymark fleet admit --decline`.");
  }
  if (one.kind == HelperKind::beacon) {
    spec.beacons.push_back({one.name, one.name, one.key, one.place});
    return {};
  }
  const std::string vkey = tlog::format_vkey(one.name, tlog::type_cosignature, one.key);
  return order::change(spec, {name_of(one.kind), one.name + "=" + vkey + "," + one.address}, {});
}

}  // namespace

Outcome<void> change_helpers(order::CharterSpec& spec, std::span<const authority::Helper> added,
                             std::span<const std::string> removed) {
  for (const std::string& name : removed) {
    const std::optional<HelperKind> kind = kind_listed(spec, name);
    if (!kind) {
      return refuse(errc::usage_wrong, name,
                    "The charter has no witness, mirror or beacon with this name.");
    }
    DAYMARK_CHECK(order::change(spec, {"remove-" + std::string(name_of(*kind)), name}, {}));
  }
  std::vector<authority::Helper> sorted(added.begin(), added.end());
  std::ranges::sort(sorted, {}, &authority::Helper::name);
  for (const authority::Helper& one : sorted)
    DAYMARK_CHECK(add_service(spec, one));
  return {};
}

std::size_t beacon_operators(const order::CharterSpec& spec) {
  std::set<std::string_view> names;
  for (const order::BeaconSpec& beacon : spec.beacons)
    names.insert(beacon.operator_name);
  return names.size();
}

std::uint32_t tolerable_faults(const order::CharterSpec& spec) {
  return static_cast<std::uint32_t>((std::max<std::size_t>(beacon_operators(spec), 1) - 1) / 3);
}

Outcome<std::vector<Byte>> charter_with_helpers(const order::Charter& current,
                                                std::span<const authority::Helper> added,
                                                std::span<const std::string> removed,
                                                Random& random) {
  DAYMARK_TRY(order::CharterSpec spec, order::next_revision(current));
  DAYMARK_CHECK(change_helpers(spec, added, removed));
  if (spec.beacons.size() > current.beacon_count) {
    spec.faults = std::max(spec.faults, tolerable_faults(spec));
  }
  return order::charter_new(spec, random);
}

Outcome<std::vector<Byte>> charter_with_party_keys(const order::Charter& current,
                                                   const PartyKeys& keys, Random& random) {
  DAYMARK_TRY(order::CharterSpec spec, order::next_revision(current));
  const auto party =
      std::ranges::find(spec.parties, keys.party, [](const auto& one) { return one.key.name; });
  if (party == spec.parties.end()) {
    return refuse(errc::usage_wrong, "party", "The charter has no party called " + keys.party);
  }
  const auto signing_keys = [&] {
    return std::pair(party->key.sign, party->spare.value_or(party->key).sign);
  };
  const auto before = signing_keys();
  party->key = keys.key;
  party->key.name = keys.party;
  if (keys.spare || !keys.keeps_spare) party->spare = keys.spare;
  if (signing_keys() == before) {
    return refuse(errc::usage_wrong, keys.party, "The charter already has these keys.");
  }
  return order::charter_new(spec, random);
}

}  // namespace daymark::client
