#include "daymark/node/installation/production/production.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/authority/client/proposals.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/net/http/http_client.h"
#include "daymark/net/url.h"
#include "daymark/node/installation/setup.h"
#include "daymark/order/charter/charter_revision.h"
#include "daymark/order/charter/check_new.h"
#include "daymark/order/charter/outside_control.h"
#include "daymark/order/charter/owner_profile.h"
#include "daymark/order/charter_arithmetic.h"

namespace daymark::installation {

namespace {

using authority::Helper;

/// With fewer, one witness or mirror could block every order (PROTOCOL §1.2).
constexpr std::size_t production_witnesses = 3;
constexpr std::size_t production_mirrors = 2;

/// Builds the next charter step by step. Each step adds to the checklist.
class ProductionPlanner {
 public:
  ProductionPlanner(const ProductionRequest& request, const FleetFacts& facts,
                    order::CharterSpec spec)
      : request_(request), facts_(facts), spec_(std::move(spec)) {}

  Outcome<ProductionPlan> plan(Random& random) && {
    const bool only_meters = order::is_metering_only(facts_.charter);
    if (only_meters) allow_restrictions();
    for (order::PartySpec& party : spec_.parties)
      plan_.checklist.push_back(hand_over(party));
    note_secrets_beside_public_keys();
    if (only_meters) {
      plan_.notes.emplace_back(
          "To issue licences, restart with `daymark up --detach --enforce` after the amendment "
          "takes effect.");
    } else if (!facts_.issues_licences) {
      plan_.notes.emplace_back(
          "This fleet issues no licences, so its GPUs are only observed. To issue them, run "
          "`daymark down`, then `daymark up --detach --enforce`, before this command.");
    }
    DAYMARK_CHECK(replace_services());
    count("witnesses", "witness", spec_.witnesses.size(), production_witnesses);
    count("mirrors", "mirror", spec_.mirrors.size(), production_mirrors);
    spec_.faults = request_.faults.value_or(std::max(1U, client::tolerable_faults(spec_)));
    count("beacons", "beacon", client::beacon_operators(spec_), 3 * std::size_t{spec_.faults} + 1);
    check_responses();
    choose_control();
    spec_.trial = false;
    summarise_terms();
    if (spec_.name == trial_name || spec_.name == metering_name) spec_.name = "Fleet";
    std::vector<Byte> next = is_ready() ? check_fairness(random) : std::vector<Byte>();
    check_pending(next);
    if (is_ready()) plan_.charter = std::move(next);
    return std::move(plan_);
  }

 private:
  [[nodiscard]] bool is_ready() const {
    return std::ranges::all_of(plan_.checklist, &ChecklistItem::met);
  }

  /// Turns a charter that only meters into one with a regulator and the default quorums.
  void allow_restrictions() {
    spec_.quorums.clear();
    if (std::ranges::count(spec_.parties, order::Role::regulator, &order::PartySpec::role) == 0)
      spec_.parties.push_back({order::Role::regulator, {key::regulator, {}, {}}, {}});
    plan_.summary.emplace_back(
        "Lets the parties license, suspend and limit GPUs. Until now, nobody could.");
  }

  [[nodiscard]] std::string secret_of(const crypto::PublicKeys& keys) const {
    return file_of(facts_.local_keys, keys.sign);
  }

  /// Returns nothing if the file does not exist.
  [[nodiscard]] Outcome<std::optional<crypto::PublicKeys>> given(const std::string& party,
                                                                 const char* suffix) const {
    if (request_.parties.empty()) return std::nullopt;
    const std::string file = request_.parties + "/" + party + suffix;
    if (!path_exists(file)) return std::nullopt;
    return read_party_key(file, party, client::party_names(facts_.charter, ~tlog::MemberSet{0}));
  }

  /// Is empty if the party can keep its present key.
  [[nodiscard]] std::string why_key_is_needed(const order::PartySpec& party) const {
    if (party.key.sign == crypto::PublicKey{})
      return fmt::format("The {} has no key yet.", party.key.name);
    if (request_.parties.empty() || secret_of(party.key).empty()) return {};
    return fmt::format("{}/{}.pub is missing.", request_.parties, party.key.name);
  }

  /// A party keeps the keys that it already holds elsewhere, unless the directory has new ones.
  ChecklistItem hand_over(order::PartySpec& party) const {
    const std::string name = party.key.name;
    const auto unmet = [&](std::string text) {
      return ChecklistItem{
          name, false, std::move(text),
          fmt::format("On the {0}'s own machine, run `daymark charter keygen {0} --with-spare`. "
                      "Copy {0}.pub and {0}-spare.pub to {1}.",
                      name,
                      request_.parties.empty() ? "a directory, and pass it with --parties"
                                               : request_.parties)};
    };
    const auto key = given(name, ".pub");
    const auto spare = given(name, "-spare.pub");
    if (!key || !spare) return unmet(describe(key ? spare.error() : key.error()));
    if (const std::string why = *key ? "" : why_key_is_needed(party); !why.empty())
      return unmet(why);
    const bool is_new = *key && (*key)->sign != party.key.sign;
    if (is_new || *spare || (party.spare && !secret_of(*party.spare).empty())) party.spare = *spare;
    party.key = key->value_or(party.key);
    party.key.name = name;
    for (const crypto::PublicKeys& one : {party.key, party.spare.value_or(party.key)}) {
      if (secret_of(one).empty()) continue;
      return unmet(
          fmt::format("The {}'s secret key is on this machine, in {}.", name, secret_of(one)));
    }
    if (party.role == order::Role::owner && !party.spare) {
      return unmet(
          "The owner has no spare key. If it lost its key, nobody could amend the charter.");
    }
    const std::string id = to_hex(crypto::key_id(party.key.sign).bytes);
    return {name,
            true,
            fmt::format("The {} {} key {} {}.", name, is_new ? "gets the new" : "keeps its", id,
                        party.spare ? "and has a spare key" : "and has no spare key"),
            {}};
  }

  void note_secrets_beside_public_keys() {
    for (const LocalKey& one : find_secret_keys(request_.parties)) {
      const bool is_used = std::ranges::any_of(spec_.parties, [&](const order::PartySpec& party) {
        return party.key.sign == one.key || (party.spare && party.spare->sign == one.key);
      });
      if (!is_used || !file_of(facts_.local_keys, one.key).empty()) continue;
      plan_.notes.push_back(one.file + " is a party's secret key. Move it off this machine.");
    }
  }

  /// On loopback every service has the authority's address, so the address proves nothing.
  [[nodiscard]] bool is_local(const Helper& one) const {
    if (!file_of(facts_.local_keys, one.key).empty()) return true;
    const bool is_beacon = one.kind == authority::HelperKind::beacon;
    const auto own = net::parse_url(facts_.authority);
    const auto other = net::parse_url(is_beacon ? "http://" + one.address : one.address);
    return own && other && !net::is_loopback(*own) &&
           (own->host == other->host || net::is_loopback(*other));
  }

  Outcome<void> replace_services() {
    std::vector<std::string> removed = local_services(facts_.charter, facts_.local_keys);
    for (const Helper& one : facts_.requests.announced) {
      const bool is_known = std::ranges::find(removed, one.name) != removed.end();
      if (!is_known && is_local(one) && is_named_by(facts_.charter, one))
        removed.push_back(one.name);
    }
    std::vector<std::string> local = removed;
    std::vector<Helper> added = facts_.requests.admitted;
    for (const Helper& one : facts_.requests.helpers) {
      if (is_local(one)) {
        local.push_back(one.name);
      } else if (facts_.requests.is_invited(one)) {
        added.push_back(one);
      } else {
        plan_.notes.push_back(
            fmt::format("The {} {} is left out, because its join token was for "
                        "another role.",
                        name_of(one.kind), one.name));
      }
    }
    if (!local.empty()) {
      plan_.notes.push_back(
          fmt::format("These run on the authority's machine, so they are not "
                      "independent and are left out of the new charter: {}.",
                      fmt::join(local, ", ")));
    }
    if (const auto own = net::parse_url(facts_.authority); own && net::is_loopback(*own)) {
      plan_.notes.emplace_back(
          "The authority listens on loopback, so services that joined it probably run on this "
          "machine too. To let other machines join, run `daymark fleet address HOST:PORT`.");
    }
    for (const Helper& one : added) {
      if (one.kind == authority::HelperKind::beacon && one.place == order::PlaceE7{}) {
        plan_.notes.push_back(fmt::format(
            "The beacon {} joined without --location, so it can't help to locate GPUs.", one.name));
      }
      constexpr double e7 = 1e7;
      const std::string location =
          fmt::format("{:.4f},{:.4f}", one.place.latitude / e7, one.place.longitude / e7);
      plan_.summary.push_back(
          fmt::format("Adds the {} {} at {}.", name_of(one.kind), one.name,
                      one.kind == authority::HelperKind::beacon ? location : one.address));
    }
    if (!removed.empty()) {
      plan_.summary.push_back(fmt::format("Removes {}.", fmt::join(removed, ", ")));
    }
    return client::change_helpers(spec_, added, removed);
  }

  void choose_control() {
    const bool has_profile = !order::is_metering_only(facts_.charter) &&
                             order::outside_control(facts_.charter).owner_controlled;
    if (!has_profile) spec_.silence.action = order::OnSilence::lapse;
    if (!has_profile && request_.owner_controlled) {
      order::apply_owner_profile(spec_);
      plan_.summary.emplace_back(
          "Requires the owner for every suspension, lets the owner resume alone, and lets only the "
          "owner and the authority sign licences (--profile owner-controlled).");
    }
    spec_.silence.action = request_.silence.value_or(spec_.silence.action);
    if (has_profile && spec_.silence.action != order::OnSilence::observe) {
      plan_.notes.emplace_back("With --silence lapse, the charter is no longer owner-controlled.");
    }
  }

  void check_control(const order::Charter& next) {
    if (order::outside_control(next).owner_controlled) {
      plan_.checklist.push_back(
          {"profile",
           true,
           "The new charter is owner-controlled. The owner must keep the authority's key.",
           {}});
    } else if (request_.owner_controlled) {
      plan_.checklist.push_back(
          {"profile", false, "The new charter would let others stop GPUs without the owner.",
           "Omit --silence lapse, and reset a custom policy or firmware quorum with `daymark "
           "charter amend --quorum KIND=default --submit`."});
    }
  }

  void summarise_terms() {
    plan_.summary.push_back(
        fmt::format("Sets f, the number of beacon operators that may lie, to {}.", spec_.faults));
    plan_.summary.emplace_back(
        spec_.silence.action == order::OnSilence::observe
            ? "Lifts a licensed GPU's limits if licences stop arriving (--silence observe)."
            : "Stops a licensed GPU if licences stop arriving (--silence lapse).");
    if (facts_.charter.trial) plan_.summary.emplace_back("Removes the trial mark.");
  }

  void count(const std::string& item, std::string_view role, std::size_t have, std::size_t need) {
    ChecklistItem out{item,
                      have >= need,
                      fmt::format("Independent {}: {} joined, {} needed.", item, have, need),
                      {}};
    if (!out.met) {
      out.fix = fmt::format(
          "For each of {0} more, run `daymark fleet token --as {1}` here. Its operator then runs "
          "`daymark up --join TOKEN --as {1} --listen HOST:PORT{2}`.",
          need - have, role, role == "beacon" ? " --location LAT,LON" : "");
    }
    plan_.checklist.push_back(std::move(out));
  }

  void add_unreachable(const std::string& name, const std::string& address) {
    plan_.checklist.push_back(
        {"reachable", false, fmt::format("{} does not respond at {}.", name, address),
         fmt::format("Run `daymark up` on its machine and check the firewall, or run `daymark "
                     "fleet admit --decline {}` here.",
                     name)});
  }

  /// A charter whose witnesses are unreachable could never be amended again, and GPUs that cannot
  /// reach their beacons have no signed time.
  void check_responses() {
    for (const auto* const list : {&spec_.witnesses, &spec_.mirrors}) {
      for (const order::WitnessSpec& one : *list) {
        if (!facts_.responds(one.url, one.vkey)) add_unreachable(one.name, one.url);
      }
    }
    for (const Helper& one : facts_.requests.announced) {
      const bool is_used = std::ranges::count(spec_.beacons, one.key, &order::BeaconSpec::key) != 0;
      if (is_used && !facts_.beacon_responds(one.address)) add_unreachable(one.name, one.address);
    }
  }

  std::vector<Byte> check_fairness(Random& random) {
    const Outcome<std::vector<Byte>> next = order::charter_new(spec_, random);
    if (!next) {
      plan_.checklist.push_back(
          {"charter", false, describe(next.error()),
           fmt::format("Give each party its own keys. A charter has room for {} beacons and 4 KiB; "
                       "remove surplus services with `daymark fleet admit --decline NAME`.",
                       order::beacons_max)});
      return {};
    }
    const UnixMillis binds = facts_.now + facts_.charter.bounds.notice;
    const order::Charter charter = *order::parse_charter(*next);
    auto findings = order::judge_charter(charter, binds).findings;
    std::ranges::move(order::new_charter_faults(charter, &facts_.charter),
                      std::back_inserter(findings));
    for (const order::CharterFinding& finding : findings) {
      plan_.checklist.push_back({"charter", false, order::print_finding(finding),
                                 "Correct this first with `daymark charter amend --submit`."});
    }
    if (findings.empty()) {
      plan_.checklist.push_back({"charter", true, "The new charter breaks no fairness rule.", {}});
    }
    check_control(charter);
    return *next;
  }

  void check_pending(const std::vector<Byte>& next) {
    const auto& pending = facts_.requests.pending;
    if (!pending || pending->charter == next) return;
    plan_.checklist.push_back(
        {"amendment", false, "Another amendment is in its notice period.",
         fmt::format("Run this command again after {}.", to_rfc3339(pending->binds_at))});
  }

  const ProductionRequest& request_;
  const FleetFacts& facts_;
  order::CharterSpec spec_;
  ProductionPlan plan_;
};

}  // namespace

Outcome<ProductionPlan> plan_production(const ProductionRequest& request, const FleetFacts& facts,
                                        Random& random) {
  if (std::error_code none;
      !request.parties.empty() && !std::filesystem::is_directory(request.parties, none)) {
    return refuse(errc::usage_wrong, "--parties",
                  request.parties +
                      " is not a directory. Create it, and copy the parties' public keys into it.");
  }
  DAYMARK_TRY(order::CharterSpec spec, order::next_revision(facts.charter));
  return ProductionPlanner(request, facts, std::move(spec)).plan(random);
}

bool cosigner_responds(const std::string& url, const std::string& vkey) {
  const auto answer = net::http_get(net::join_url(url, "/vkey"), {seconds(3), seconds(5), 4096});
  return answer && trim_right(answer->body, "\n") == vkey;
}

}  // namespace daymark::installation
