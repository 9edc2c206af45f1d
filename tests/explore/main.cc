// explore [--states N] [--seconds S] [--profile NAME] [--off MS] | --command-list: goes through all
// that can happen to a chip and prints what it saw. Ends with 1 where a rule was broken, with 2
// where it was asked for what there is not. DAYMARK_LONG=1 goes deeper; `off` bounds how far spans
// may lie off whole seconds, 1000 not at all.
#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <optional>

#include "explorer.h"
#include <fmt/format.h>
#include <unistd.h>

#include "daymark/governor/doors.h"

namespace daymark::explore {
namespace {

/// Each instant further multiplies nothing: it adds the same states again, shifted by it.
constexpr Millis off_most{5};

constexpr std::size_t third_states_in_short = 14;
constexpr std::size_t third_states_in_long = 500;

using Names = std::vector<std::string>;

/// The chip of most profiles: enrolled, with the time, and licensed after the notice.
Names enrolled() {
  return {"enrol begin", "enrol", "beacons"};
}

Names licensed() {
  return {"enrol begin", "enrol",   "beacons", "renew",   "licence", "time",
          "time",        "beacons", "time",    "beacons", "renew",   "licence"};
}

Names with(Names more) {
  more.insert(more.begin(), {"time", "reset", "beacons"});
  return more;
}

Names then(Names start, const Names& more) {
  start.insert(start.end(), more.begin(), more.end());
  return start;
}

Profile third(std::string name, Names start, Names follow) {
  Profile out{std::move(name), std::move(start), std::move(follow)};
  out.announced_max = 3;
  out.states_in_short = third_states_in_short;
  out.states_in_long = third_states_in_long;
  out.off_most = off_most;
  out.edition = order::Edition::third;
  return out;
}

/// The short run is shallow, so these profiles start close to the situations that they are about.
std::vector<Profile> licence_profiles() {
  const Names tightened = then(licensed(), {"renew", "narrower licence", "time", "renew"});
  const Names ending = then(licensed(), {"time", "time", "beacons", "time", "beacons", "renew"});
  const Names lapsing = then(licensed(), {"renew", "narrowest licence", "time", "time", "beacons",
                                          "time", "time", "beacons", "renew"});
  std::vector<Profile> out{
      third("allowances", ending,
            {"time", "beacons", "renew", "licence", "lower allowance", "higher allowance",
             "usage of all"}),
      third("terms", tightened,
            {"time", "beacons", "renew", "licence", "narrower licence", "narrowest licence",
             "wider licence", "licence for another class"}),
      third("silence", lapsing, with({"renew", "licence", "denial", "power off"})),
      third("waivers", lapsing,
            with({"renew", "licence", "denial with a finding", "finding", "usage of all"})),
  };
  out.back().on_silence = order::OnSilence::observe;
  return out;
}

std::vector<Profile> restriction_profiles() {
  const Names denied = then(licensed(), {"finding", "time", "time", "beacons", "renew"});
  const Names crowded = then(
      enrolled(), {"finding", "time", "finding", "time", "finding", "time", "finding", "reset"});
  const Names restricted = then(enrolled(), {"suspend chip", "policy", "finding"});
  // An amendment that is logged next binds while the suspension is active.
  const Names staggered =
      then(enrolled(), {"time", "beacons", "suspend chip", "policy", "time", "finding"});
  const Names contested = then(enrolled(), {"withhold amend", "time", "amend", "time",
                                            "suspend chip", "finding", "time", "time", "beacons"});
  const Names older = then(licensed(), {"suspend fleet", "policy", "upgrade", "time", "renew",
                                        "licence for another class"});
  std::vector<Profile> out{
      third("denials", denied, with({"finding", "restore chip", "renew", "licence", "power off"})),
      third("unlicensed", then(enrolled(), {"finding", "time"}),
            with({"finding about the fleet", "restore fleet", "power off"})),
      third("findings", crowded,
            with({"finding", "withhold finding", "deliver withheld finding", "withhold restoration",
                  "deliver withheld", "restore chip without proof"})),
      third("inheritance", restricted,
            {"time", "power off", "beacons", "amend", "amend, ending the first",
             "amend, ending the last", "amend to shorter bounds"}),
      third("named", staggered,
            {"time", "beacons", "amend, ending the first", "amend, ending the last"}),
      third("contest", contested, with({"deliver withheld", "policy", "finding"})),
      third("carried", {"enrol begin"},
            with({"enrol with restrictions", "resume chip", "restore chip", "power off"})),
      third("upgrade", older, with({"renew", "narrower licence", "narrowest licence"})),
  };
  out.front().on_silence = order::OnSilence::observe;
  out.back().edition = order::Edition::second;
  out.push_back(out.back());
  out.back().name = "upgraded";
  out.back().start = then(older, {"time", "beacons", "renew", "narrower licence", "time", "renew"});
  return out;
}

std::vector<Profile> profiles() {
  constexpr auto second = order::Edition::second;
  std::vector<Profile> out{
      {"enrolment",
       {},
       with({"enrol begin", "enrol", "release", "power off"}),
       2,
       0,
       seconds(1),
       second},
      {"licences", licensed(), {"time", "beacons", "renew", "licence", "narrower licence"}},
      {"spent", licensed(), {"time", "beacons", "renew", "licence", "denial", "usage of all"}},
      {"grace", licensed(), with({"renew", "licence", "emergency"}), 2, 160, off_most, second},
      {"permits", licensed(), {"time", "beacons", "permit", "permit renewal", "permit end"}},
      {"suspensions",
       enrolled(),
       {"time", "beacons", "suspend chip", "resume chip", "appeal", "confirm"},
       1,
       160,
       off_most},
      {"late", enrolled(), with({"withhold suspend", "deliver withheld", "power off"}), 1},
      {"fleet", enrolled(), with({"suspend fleet", "resume fleet", "policy"}), 1, 160, off_most,
       second},
      {"both", enrolled(), {"time", "beacons", "suspend fleet", "suspend chip"}, 2, 160, off_most},
      {"custody", enrolled(), with({"firmware", "amend", "transfer", "power off"}), 1, 160,
       seconds(1), second},
      {"amendments",
       enrolled(),
       {"time", "beacons", "amend", "withhold amend", "deliver withheld"},
       1},
      {"clock", licensed(),
       with({"beacons, wide", "beacons, one ahead", "beacons, one behind", "range open",
             "range accept", "power off"})},
  };
  for (const std::vector<Profile>& more : {licence_profiles(), restriction_profiles()})
    out.insert(out.end(), more.begin(), more.end());
  return out;
}

struct Options {
  Limits limits;
  bool deep = false;
  std::string profile;
  std::optional<std::int64_t> off;
};

/// False for an option that there is not, or a value that is no number.
bool take(std::string_view name, std::string_view value, Options& out) {
  const auto number = [value](auto& to) {
    const char* const end = value.data() + value.size();
    const auto [at, error] = std::from_chars(value.data(), end, to);
    return error == std::errc{} && at == end;
  };
  if (name == "--states") return number(out.limits.states);
  if (name == "--stop-at") return number(out.limits.broken_most);
  if (name == "--seconds") return number(out.limits.seconds);
  if (name == "--off") return number(out.off.emplace());
  if (name != "--profile") return false;
  out.profile = value;
  return true;
}

std::optional<Options> options_of(std::span<char*> arguments) {
  Options out;
  const char* const wanted = std::getenv("DAYMARK_LONG");
  out.deep = wanted != nullptr && std::string_view(wanted) != "0";
  out.limits.all_cuts = out.deep;
  out.limits.progress = isatty(STDERR_FILENO) == 1;
  if (arguments.size() % 2 == 0) return {};
  for (std::size_t i = 1; i + 1 < arguments.size(); i += 2)
    if (!take(arguments[i], arguments[i + 1], out)) return {};
  const bool known =
      out.profile.empty() || std::ranges::any_of(profiles(), [&](const Profile& profile) {
        return profile.name == out.profile;
      });
  return known ? std::optional(out) : std::nullopt;
}

void print(const std::string& name, const Report& report) {
  fmt::print(
      "{:14} {:7} states {:9} transitions {:9} refusals {:7} cuts {:5} twins ({} drifted) {:6} "
      "left {:7.1f} s "
      "{:016x}\n",
      name, report.states, report.transitions, report.refusals, report.cuts, report.twins,
      report.drifted, report.left, report.seconds, report.fingerprint);
  for (const std::string& broken : report.broken)
    fmt::print("  BROKEN {}\n", broken);
}

/// Whole messages that no chip ever obeyed say nothing: whoever adds one must make it reachable.
bool all_obeyed(const std::map<std::string, std::size_t>& accepted) {
  bool out = true;
  for (const Action& action : actions()) {
    if (action.sort == Sort::forgery || accepted.contains(action.name)) continue;
    out = false;
    fmt::print("never obeyed: {}\n", action.name);
  }
  return out;
}

int explore(const Options& options) {
  bool sound = true;
  std::map<std::string, std::size_t> accepted;
  for (Profile profile : profiles()) {
    if (!options.profile.empty() && options.profile != profile.name) continue;
    if (options.off) profile.off_most = Millis{*options.off};
    Limits limits = options.limits;
    if (limits.states == 0)
      limits.states = options.deep ? profile.states_in_long : profile.states_in_short;
    const Report report = Explorer(profile).run(limits);
    print(profile.name, report);
    for (const auto& [name, times] : report.accepted)
      accepted[name] += times;
    sound = sound && report.broken.empty();
    if (report.broken.size() >= limits.broken_most) break;
  }
  const bool whole = options.profile.empty() && options.limits.states == 0;
  return sound && (!whole || all_obeyed(accepted)) ? 0 : 1;
}

}  // namespace
}  // namespace daymark::explore

int main(int count, char** arguments) {
  using namespace daymark::explore;
  if (count == 2 && std::string_view(arguments[1]) == "--command-list") {
    fmt::print("{}", daymark::governor::print_doors());
    return 0;
  }
  const auto options = options_of({arguments, static_cast<std::size_t>(count)});
  if (!options) {
    fmt::print(stderr,
               "usage: explore [--profile NAME] [--states N] [--seconds S] [--off MS] [--stop-at N]"
               " | --command-list\n");
    return 2;
  }
  return explore(*options);
}
