#include "daymark/order/charter/explain.h"

#include <algorithm>
#include <set>

#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/order/charter/powers.h"
#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/charter_arithmetic.h"
#include "daymark/order/phrases_internal.h"

namespace daymark::order {

namespace {

using internal::deed_of;
using internal::sets_text;

/// A page in the making.
class Page {
 public:
  Page(const Charter& charter, Language language) : charter_(charter), language_(language) {}

  std::string write() {
    write_title();
    write_parties();
    write_powers();
    write_alone();
    write_silence();
    write_log();
    write_beacons();
    return std::move(out_);
  }

 private:
  template <class... Parts>
  void line(const Phrase& phrase, const Parts&... parts) {
    out_ += phrase.format(language_, parts...) + '\n';
  }

  template <class... Parts>
  void item(const Phrase& phrase, const Parts&... parts) {
    out_ += "  ";
    line(phrase, parts...);
  }

  void title(const Phrase& phrase) {
    out_ += '\n';
    line(phrase);
  }

  [[nodiscard]] std::string words(Millis span) const {
    return internal::span_words(span, language_);
  }

  void write_title() {
    line(phrase::charter_title, charter_.name, charter_.revision);
    line(phrase::fleet_line, to_hex(charter_.fleet.view()));
    line(phrase::fingerprint_line, to_hex(charter_.hash));
    line(phrase::edition_line, static_cast<unsigned>(charter_.edition));
    if (charter_.trial) line(phrase::trial_line);
    if (is_metering_only(charter_)) line(phrase::metering_only);
  }

  [[nodiscard]] std::string reads_of(const Party& party) const {
    if (party.reads == all_kinds) return phrase::reads_all.format(language_);
    std::string kinds;
    for (std::size_t kind = 1; kind <= order_kind_count; ++kind) {
      if ((party.reads >> kind & 1U) == 0) continue;
      kinds +=
          fmt::format("{}{}", kinds.empty() ? "" : ", ", name_of(static_cast<OrderKind>(kind)));
    }
    return kinds.empty() ? phrase::reads_none.format(language_)
                         : phrase::reads_some.format(language_, kinds);
  }

  void write_parties() {
    title(phrase::parties_title);
    constexpr std::array roles{phrase::role_owner, phrase::role_maker, phrase::role_regulator,
                               phrase::role_authority, phrase::role_auditor};
    for (const Party& party : charter_.party_list()) {
      const Phrase& role = roles.at(static_cast<std::size_t>(party.role) - 1);
      const bool spare = party.spare != party.key;
      out_ += fmt::format("  {}: {}; {}; {}\n", party.name, role.in(language_),
                          (spare ? phrase::with_spare : phrase::without_spare).in(language_),
                          reads_of(party));
    }
  }

  void write_powers() {
    title(phrase::powers_title);
    const Bounds& b = charter_.bounds;
    for (std::size_t number = 1; number <= order_kind_count; ++number) {
      const auto kind = static_cast<OrderKind>(number);
      out_ += fmt::format("  {} ({}): {}\n", name_of(kind), deed_of(kind, language_),
                          sets_text(charter_, kind, language_));
      if (charter_.quorums.at(number).empty()) continue;
      if (is_relief(kind)) {
        note(charter_.binds_unlogged(kind) ? phrase::relief_note : phrase::logged_relief_note);
      }
      if (is_restriction(kind)) note(phrase::restriction_note, words(b.notice));
      if (kind != OrderKind::suspend) continue;
      note(phrase::suspension_note, words(b.suspension_longest), words(b.suspension_budget),
           words(b.appeal));
    }
  }

  template <class... Parts>
  void note(const Phrase& phrase, const Parts&... parts) {
    out_ += "    ";
    line(phrase, parts...);
  }

  /// What takes something from an honest chip, each said once with all who could do it. The whole
  /// table is that of the checker.
  void write_alone() {
    title(phrase::alone_title);
    Said said;
    for (const Power& power : charter_powers(charter_)) {
      gather(power.who, power.silent, said);
      gather(power.who, power.wrong, said);
    }
    if (said.empty()) item(phrase::alone_none, words(charter_.bounds.notice));
    for (const auto& [what, who] : said)
      out_ += fmt::format("  {}: {}\n", who, what);
  }

  /// What is said, and of whom.
  using Said = std::vector<std::pair<std::string, std::string>>;

  void gather(const std::string& who, const std::vector<Effect>& effects, Said& said) const {
    for (const Effect& effect : effects) {
      if (!effect.breaks && !effect.stands_alone) continue;
      const std::string what = effect_words(effect, language_);
      const auto known = std::ranges::find(said, what, &Said::value_type::first);
      if (known == said.end()) {
        said.emplace_back(what, who);
      } else {
        known->second += ", " + who;
      }
    }
  }

  void write_silence() {
    title(phrase::silence_title);
    const Bounds& b = charter_.bounds;
    item(phrase::validity_note, words(b.licence_longest), words(b.renewal), words(b.grace));
    // PROTOCOL §4.4.
    const bool observes = charter_.silence.action == OnSilence::observe;
    const bool is_third = charter_.edition >= Edition::third;
    const Silence& silence = charter_.silence;
    if (!observes || !is_third) {
      item(observes ? phrase::denial_note : phrase::lapse_note,
           words(b.licence_longest - b.renewal + b.grace), words(b.licence_longest + b.grace));
    }
    if (is_third) item(phrase::finding_note, words(b.notice), words(silence.lapsed_longest));
    switch (silence.action) {
      case OnSilence::observe:
        item(is_third ? phrase::silence_keeps_terms : phrase::silence_observe,
             words(silence.lapsed_longest));
        break;
      case OnSilence::lapse: item(phrase::silence_lapse, words(silence.lapsed_longest)); break;
      case OnSilence::extended_grace:
        item(phrase::silence_grace, words(silence.lapsed_longest));
        break;
    }
    item(phrase::sunset_note, to_rfc3339(silence.sunset));
    if (charter_.emergency_chip_hours > 0) {
      item(phrase::emergency_note, charter_.emergency_chip_hours);
    }
  }

  /// "a + b; or a + c" over the members of a witness policy.
  [[nodiscard]] std::string member_sets(const tlog::Policy& policy) const {
    std::string out;
    for (const tlog::MemberSet set : minimal_sets(policy, policy.member_count())) {
      if (!out.empty()) out += phrase::joined_by_or.in(language_);
      std::string names;
      for (std::size_t i = 0; i < policy.member_count(); ++i) {
        if ((set >> i & 1U) == 0) continue;
        names += fmt::format("{}{}", names.empty() ? "" : " + ", policy.member_name(i));
      }
      out += names;
    }
    return out.empty() ? std::string(phrase::nobody.in(language_)) : out;
  }

  void write_log() {
    title(phrase::log_title);
    if (const auto log = tlog::Policy::parse(charter_.log_policy)) {
      std::set<std::string_view> names;
      for (const tlog::VerifierKey& key : log->logs()) {
        if (names.insert(key.name).second) item(phrase::logs_note, key.name);
      }
      item(phrase::witnesses_note, member_sets(*log));
    }
    if (const auto mirrors = tlog::Policy::parse(charter_.mirror_policy)) {
      item(phrase::mirrors_note, member_sets(*mirrors));
    }
  }

  void write_beacons() {
    title(phrase::beacons_title);
    constexpr double e7 = 1e7;
    std::set<std::string_view> operators;
    for (const BeaconEntry& beacon : charter_.beacon_list()) {
      operators.insert(beacon.operator_name);
      item(phrase::beacon_note, beacon.name, beacon.operator_name, beacon.place.latitude / e7,
           beacon.place.longitude / e7);
    }
    item(phrase::faults_note, charter_.faults, operators.size());
    item(phrase::ages_note, words(charter_.bounds.time_age), words(charter_.bounds.fence_age));
  }

  const Charter& charter_;
  Language language_;
  std::string out_;
};

}  // namespace

std::string explain_charter(const Charter& charter, Language language) {
  return Page(charter, language).write();
}

}  // namespace daymark::order
