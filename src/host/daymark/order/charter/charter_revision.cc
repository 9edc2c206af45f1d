#include "daymark/order/charter/charter_revision.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <optional>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/order/charter/charter_draft_internal.h"
#include "daymark/order/charter/charter_words_internal.h"
#include "daymark/tlog/note_writer.h"

namespace daymark::order {

namespace {

using Wrong = std::unexpected<Failure>;

/// change() fills in the option as the subject.
Wrong wrong(std::string detail) {
  return refuse(errc::usage_wrong, {}, std::move(detail));
}

/// "A=B" cut at the first '='.
struct Assignment {
  std::string name;
  std::string value;
};

Outcome<Assignment> split_assignment(const std::string& text) {
  const std::size_t at = text.find('=');
  if (at == std::string::npos || at == 0 || at + 1 == text.size()) {
    return wrong("The value must have the form NAME=VALUE: " + text);
  }
  return Assignment{text.substr(0, at), text.substr(at + 1)};
}

std::vector<std::string> split_commas(const std::string& text) {
  std::vector<std::string> out(1);
  for (const char c : text) {
    if (c == ',') {
      out.emplace_back();
    } else {
      out.back() += c;
    }
  }
  return out;
}

Outcome<std::uint32_t> whole_number(const std::string& text) {
  std::uint32_t out = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, out);
  if (error != std::errc() || stop != end)
    return wrong("The value must be a whole number: " + text);
  return out;
}

Outcome<std::int32_t> degrees_e7(const std::string& text, double most) {
  constexpr double e7 = 1e7;
  double out = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, out);
  const bool read = error == std::errc() && stop == end && std::abs(out) <= most;
  if (!read) return wrong("The value must be in decimal degrees: " + text);
  return static_cast<std::int32_t>(std::llround(out * e7));
}

/// White space would inject further words or lines into a policy.
Outcome<void> require_word(const std::string& text) {
  const auto visible = [](char c) { return static_cast<unsigned char>(c) > ' ' && c != 0x7F; };
  if (!text.empty() && std::ranges::all_of(text, visible)) return {};
  return wrong("The value must be one word: " + text);
}

/// An option separates the lines of a policy with semicolons.
std::string policy_lines(const std::string& text) {
  std::string out;
  for (const char c : text) {
    if (c == ';') {
      out += '\n';
    } else if (c != ' ' || !out.ends_with('\n')) {
      out += c;
    }
  }
  return out;
}

/// What a change works on.
struct Revision {
  CharterSpec& spec;
  const KeyReader& keys;
};

using Apply = Outcome<void> (*)(const Revision& at, const std::string& value);

std::string name_in(const PartySpec& party) {
  return party.key.name;
}

std::string name_in(const WitnessSpec& peer) {
  return peer.name;
}

std::string name_in(const BeaconSpec& beacon) {
  return beacon.name;
}

template <class Item>
auto find_named(std::vector<Item>& items, const std::string& name) {
  return std::ranges::find_if(items, [&](const Item& item) { return name_in(item) == name; });
}

/// Replaces the item with the same name, or else appends it.
template <class Item>
void put_named(std::vector<Item>& items, Item item) {
  const auto known = find_named(items, name_in(item));
  if (known == items.end()) {
    items.push_back(std::move(item));
  } else {
    *known = std::move(item);
  }
}

template <class Item>
Outcome<void> remove_named(std::vector<Item>& items, const std::string& name) {
  const auto known = find_named(items, name);
  if (known == items.end()) return wrong("The charter has no entry with this name: " + name);
  items.erase(known);
  return {};
}

bool same_bounds(const Bounds& a, const Bounds& b) {
  return a.tick_drift_ppm == b.tick_drift_ppm &&
         std::ranges::all_of(internal::bound_words, [&](const internal::BoundWord& word) {
           return a.*word.member == b.*word.member;
         });
}

/// Bounds that have the old edition's defaults get those of the new edition.
Outcome<void> set_edition(const Revision& at, const std::string& value) {
  CharterSpec& spec = at.spec;
  if (value != "2" && value != "3")
    return wrong("A charter can only be changed to edition 2 or 3.");
  const Edition edition = value == "2" ? Edition::second : Edition::third;
  if (edition < spec.edition) return wrong("A charter cannot return to an earlier edition.");
  if (same_bounds(spec.bounds, default_bounds(spec.edition))) spec.bounds = default_bounds(edition);
  spec.edition = edition;
  return {};
}

Outcome<void> end_restriction(const Revision& at, const std::string& value) {
  if (at.spec.edition < Edition::third)
    return wrong("Before edition 3, an amendment ends every suspension and policy.");
  const auto hash = from_hex_fixed<sizeof(Digest)>(value);
  if (!hash || *hash == Digest{})
    return wrong("The value must be the hash of an order or a finding: " + value);
  if (at.spec.ends.size() == ended_restrictions_max)
    return wrong(fmt::format("An amendment can end at most {}.", ended_restrictions_max));
  at.spec.ends.push_back(*hash);
  return {};
}

Outcome<void> set_trial(const Revision& at, const std::string& value) {
  if (value != "yes" && value != "no") return wrong("The value must be yes or no: " + value);
  if (at.spec.edition == Edition::first)
    return wrong("A charter of edition 1 cannot be marked as a trial.");
  at.spec.trial = value == "yes";
  return {};
}

Outcome<void> remove_party(const Revision& at, const std::string& value) {
  return remove_named(at.spec.parties, value);
}

Outcome<void> add_party(const Revision& at, const std::string& value) {
  DAYMARK_TRY(const Assignment given, split_assignment(value));
  const auto role = std::ranges::find(internal::role_words, given.name);
  if (role == internal::role_words.end()) return wrong("This role is unknown: " + given.name);
  const std::vector<std::string> files = split_commas(given.value);
  if (files.size() > 2) return wrong("A party can have only one spare key.");
  PartySpec party;
  party.role = static_cast<Role>(role - internal::role_words.begin());
  DAYMARK_TRY(party.key, at.keys(files.front()));
  if (files.size() == 2) {
    DAYMARK_TRY(party.spare, at.keys(files.back()));
  }
  const bool known = find_named(at.spec.parties, party.key.name) != at.spec.parties.end();
  if (known) return wrong("A party with this name exists. Use --party-key to change its key.");
  at.spec.parties.push_back(std::move(party));
  return {};
}

/// The party of "NAME=FILE", and the keys in the file.
Outcome<std::pair<PartySpec*, crypto::PublicKeys>> party_keys(const Revision& at,
                                                              const std::string& value) {
  DAYMARK_TRY(const Assignment given, split_assignment(value));
  const auto party = find_named(at.spec.parties, given.name);
  if (party == at.spec.parties.end())
    return wrong("The charter has no party with this name: " + given.name);
  DAYMARK_TRY(crypto::PublicKeys keys, at.keys(given.value));
  return std::pair(&*party, std::move(keys));
}

/// The party keeps its name, whatever name the key file has.
Outcome<void> set_key(const Revision& at, const std::string& value) {
  DAYMARK_TRY(auto found, party_keys(at, value));
  found.second.name = found.first->key.name;
  found.first->key = std::move(found.second);
  return {};
}

Outcome<void> set_spare(const Revision& at, const std::string& value) {
  DAYMARK_TRY(auto found, party_keys(at, value));
  found.first->spare = std::move(found.second);
  return {};
}

/// "VKEY" or "VKEY,URL"; a log has the name of its key.
Outcome<WitnessSpec> read_peer(std::string name, const std::string& value) {
  const std::size_t comma = value.find(',');
  WitnessSpec out{std::move(name), value.substr(0, comma), {}};
  DAYMARK_CHECK(require_word(out.vkey));
  if (out.name.empty()) out.name = out.vkey.substr(0, out.vkey.find('+'));
  DAYMARK_CHECK(require_word(out.name));
  if (comma == std::string::npos) return out;
  out.url = value.substr(comma + 1);
  DAYMARK_CHECK(require_word(out.url));
  return out;
}

Outcome<void> require_listed(const std::optional<std::string>& policy, std::string_view option) {
  if (!policy) return {};
  return wrong(
      fmt::format("This is a custom policy. Give the whole new policy with --{}.", option));
}

Outcome<void> remove_log(const Revision& at, const std::string& value) {
  DAYMARK_CHECK(require_listed(at.spec.log_policy, "log-policy"));
  return remove_named(at.spec.logs, value);
}

Outcome<void> put_log(const Revision& at, const std::string& value) {
  DAYMARK_CHECK(require_listed(at.spec.log_policy, "log-policy"));
  DAYMARK_TRY(WitnessSpec log, read_peer({}, value));
  put_named(at.spec.logs, std::move(log));
  return {};
}

Outcome<void> remove_witness(const Revision& at, const std::string& value) {
  DAYMARK_CHECK(require_listed(at.spec.log_policy, "log-policy"));
  return remove_named(at.spec.witnesses, value);
}

Outcome<void> put_witness(const Revision& at, const std::string& value) {
  DAYMARK_CHECK(require_listed(at.spec.log_policy, "log-policy"));
  DAYMARK_TRY(const Assignment given, split_assignment(value));
  DAYMARK_TRY(WitnessSpec witness, read_peer(given.name, given.value));
  put_named(at.spec.witnesses, std::move(witness));
  return {};
}

Outcome<void> remove_mirror(const Revision& at, const std::string& value) {
  DAYMARK_CHECK(require_listed(at.spec.mirror_policy, "mirror-policy"));
  return remove_named(at.spec.mirrors, value);
}

Outcome<void> put_mirror(const Revision& at, const std::string& value) {
  DAYMARK_CHECK(require_listed(at.spec.mirror_policy, "mirror-policy"));
  DAYMARK_TRY(const Assignment given, split_assignment(value));
  DAYMARK_TRY(WitnessSpec mirror, read_peer(given.name, given.value));
  put_named(at.spec.mirrors, std::move(mirror));
  return {};
}

Outcome<void> set_log_policy(const Revision& at, const std::string& value) {
  at.spec.log_policy = policy_lines(value);
  return {};
}

Outcome<void> set_mirror_policy(const Revision& at, const std::string& value) {
  at.spec.mirror_policy = policy_lines(value);
  return {};
}

Outcome<void> remove_beacon(const Revision& at, const std::string& value) {
  return remove_named(at.spec.beacons, value);
}

Outcome<void> put_beacon(const Revision& at, const std::string& value) {
  DAYMARK_TRY(const Assignment given, split_assignment(value));
  const std::vector<std::string> parts = split_commas(given.value);
  if (parts.size() != 4)
    return wrong("The value must have the form NAME=OPERATOR,FILE,LAT,LON: " + value);
  BeaconSpec beacon;
  beacon.name = given.name;
  beacon.operator_name = parts[0];
  DAYMARK_TRY(const crypto::PublicKeys keys, at.keys(parts[1]));
  beacon.key = keys.sign;
  DAYMARK_TRY(beacon.place.latitude, degrees_e7(parts[2], 90));
  DAYMARK_TRY(beacon.place.longitude, degrees_e7(parts[3], 180));
  put_named(at.spec.beacons, std::move(beacon));
  return {};
}

Outcome<void> set_faults(const Revision& at, const std::string& value) {
  DAYMARK_TRY(at.spec.faults, whole_number(value));
  return {};
}

Outcome<void> set_quorum(const Revision& at, const std::string& value) {
  DAYMARK_TRY(const Assignment given, split_assignment(value));
  const auto kind = kind_named(given.name);
  if (!kind) return wrong("This kind of order is unknown: " + given.name);
  if (given.value == "default") {
    at.spec.quorums.erase(*kind);
  } else {
    at.spec.quorums[*kind] = policy_lines(given.value);
  }
  return {};
}

Outcome<void> set_bound(const Revision& at, const std::string& value) {
  DAYMARK_TRY(const Assignment given, split_assignment(value));
  const auto span = parse_duration(given.value);
  if (!span || span->value % 1000 != 0)
    return wrong("The value must be a duration in whole seconds, such as 12h: " + given.value);
  if (given.name == "lapsed_longest") {
    at.spec.silence.lapsed_longest = *span;
    return {};
  }
  const auto* const word =
      std::ranges::find(internal::bound_words, given.name, &internal::BoundWord::word);
  if (word == internal::bound_words.end()) return wrong("This bound is unknown: " + given.name);
  at.spec.bounds.*word->member = *span;
  return {};
}

Outcome<void> set_silence(const Revision& at, const std::string& value) {
  const auto* const word = std::ranges::find(internal::silence_words, value);
  if (word == internal::silence_words.end())
    return wrong("The value must be observe, lapse or extended_grace.");
  at.spec.silence.action = static_cast<OnSilence>(word - internal::silence_words.begin());
  return {};
}

/// A date without a time means the start of that day.
Outcome<void> set_sunset(const Revision& at, const std::string& value) {
  const auto time = from_rfc3339(value.contains('T') ? value : value + "T00:00:00Z");
  if (!time || time->value % 1000 != 0)
    return wrong("The value must be a date or time, such as 2030-01-01: " + value);
  at.spec.silence.sunset = *time;
  return {};
}

Outcome<void> set_emergency(const Revision& at, const std::string& value) {
  DAYMARK_TRY(at.spec.emergency_chip_hours, whole_number(value));
  return {};
}

constexpr auto kinds = std::to_array<ChangeKind>({
    {"edition", "2|3", "Change to a later edition, including its default quorums and bounds"},
    {"trial", "yes|no", "Mark the charter as a trial, or remove the mark"},
    {"remove-party", "NAME", "Remove a party"},
    {"remove-log", "NAME", "Remove a log, by the name of its key"},
    {"remove-witness", "NAME", "Remove a witness"},
    {"remove-mirror", "NAME", "Remove a mirror"},
    {"remove-beacon", "NAME", "Remove a beacon"},
    {"party", "ROLE=FILE[,SPARE]", "Add a party by its public key files"},
    {"key", "NAME=FILE", "Replace the key of a party"},
    {"spare", "NAME=FILE", "Replace the spare key of a party"},
    {"log", "VKEY[,URL]", "Add a log, or replace the one of this name"},
    {"witness", "NAME=VKEY[,URL]", "Add or replace a witness"},
    {"mirror", "NAME=VKEY[,URL]", "Add or replace a mirror"},
    {"log-policy", "LINE;LINE…", "Replace the log policy with a custom one"},
    {"mirror-policy", "LINE;LINE…", "Replace the mirror policy with a custom one"},
    {"beacon", "NAME=OPERATOR,FILE,LAT,LON", "Add or replace a beacon"},
    {"faults", "N", "Number of beacon operators that may fail or lie"},
    {"quorum", "KIND=LINE;LINE…",
     "Set the quorum for a kind of order; KIND=default restores the default"},
    {"bound", "NAME=SPAN", "Set a time limit of the charter, for example notice=4d"},
    {"silence", "ACTION", "What GPUs do if no licence arrives: observe, lapse or extended_grace"},
    {"sunset", "TIME", "When the charter ends, e.g. 2030-01-01"},
    {"emergency-hours", "N", "GPU hours of emergency permits that the owner may issue"},
    {"end-restriction", "HASH", "End a suspension, policy or denial, by its order or finding"},
});

constexpr std::array<Apply, kinds.size()> functions = {
    set_edition,   set_trial,      remove_party,      remove_log,    remove_witness, remove_mirror,
    remove_beacon, add_party,      set_key,           set_spare,     put_log,        put_witness,
    put_mirror,    set_log_policy, set_mirror_policy, put_beacon,    set_faults,     set_quorum,
    set_bound,     set_silence,    set_sunset,        set_emergency, end_restriction};

PartySpec party_spec(const Party& party) {
  PartySpec out;
  out.role = party.role;
  out.key = {std::string(party.name), party.key, party.seal};
  if (party.spare != party.key) out.spare = crypto::PublicKeys{{}, party.spare, {}};
  out.reads = party.reads;
  return out;
}

std::vector<WitnessSpec> members_in(const tlog::Policy& policy) {
  std::vector<WitnessSpec> out;
  for (std::size_t i = 0; i < policy.member_count(); ++i) {
    const tlog::VerifierKey& key = policy.witness_key(i);
    out.push_back({std::string(policy.member_name(i)),
                   tlog::format_vkey(key.name, key.type, key.key),
                   std::string(policy.witness_url(i))});
  }
  return out;
}

std::vector<WitnessSpec> logs_in(const tlog::Policy& policy) {
  std::vector<WitnessSpec> out;
  for (std::size_t i = 0; i < policy.logs().size(); ++i) {
    const tlog::VerifierKey& key = policy.logs()[i];
    out.push_back({std::string(key.name), tlog::format_vkey(key.name, key.type, key.key),
                   std::string(policy.log_url(i))});
  }
  return out;
}

}  // namespace

Outcome<CharterSpec> next_revision(const Charter& current) {
  CharterSpec out;
  out.name = current.name;
  out.fleet = current.fleet;
  out.revision = current.revision + 1;
  for (const Party& party : current.party_list())
    out.parties.push_back(party_spec(party));
  DAYMARK_TRY(const tlog::Policy log, about(tlog::Policy::parse(current.log_policy), "log"));
  DAYMARK_TRY(const tlog::Policy mirrors,
              about(tlog::Policy::parse(current.mirror_policy), "mirrors"));
  out.logs = logs_in(log);
  out.witnesses = members_in(log);
  out.mirrors = members_in(mirrors);
  for (const BeaconEntry& beacon : current.beacon_list()) {
    out.beacons.push_back(
        {std::string(beacon.name), std::string(beacon.operator_name), beacon.key, beacon.place});
  }
  out.faults = current.faults;
  out.bounds = current.bounds;
  out.silence = current.silence;
  out.emergency_chip_hours = current.emergency_chip_hours;
  out.edition = current.edition;
  out.trial = current.trial;
  for (std::size_t number = 1; number <= order_kind_count; ++number) {
    const auto kind = static_cast<OrderKind>(number);
    if (current.quorums.at(number) == default_quorum(kind, out)) continue;
    out.quorums[kind] = current.quorums.at(number);
  }
  if (internal::log_policy_of(out) != current.log_policy) out.log_policy = current.log_policy;
  if (internal::witness_policy(out.mirrors, 1) != current.mirror_policy) {
    out.mirror_policy = current.mirror_policy;
  }
  return out;
}

std::span<const ChangeKind> change_kinds() {
  return kinds;
}

Outcome<void> change(CharterSpec& spec, const Change& change, const KeyReader& keys) {
  const auto* const kind = std::ranges::find(kinds, change.kind, &ChangeKind::name);
  std::string option = fmt::format("--{}", change.kind);
  // These two options are not named after their kinds.
  if (change.kind == "key") option = "--party-key";
  if (change.kind == "trial") option = "--mark-trial";
  if (kind == kinds.end())
    return refuse(errc::usage_wrong, option, "This part of a charter cannot be amended.");
  const Revision at{spec, keys};
  Outcome<void> done =
      functions.at(static_cast<std::size_t>(kind - kinds.begin()))(at, change.value);
  if (!done && done.error().subject.empty()) done.error().subject = option;
  return done;
}

}  // namespace daymark::order
