#include "daymark/order/charter/outside_control.h"

#include <algorithm>
#include <bit>

#include <fmt/ranges.h>

#include "daymark/base/phrase.h"
#include "daymark/base/text.h"
#include "daymark/order/charter/check_internal.h"
#include "daymark/order/charter/powers.h"
#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/charter_arithmetic.h"
#include "daymark/order/phrases_internal.h"

namespace daymark::order {

namespace {

class OutsideAnalysis {
 public:
  explicit OutsideAnalysis(const Charter& charter)
      : charter_(charter),
        participants_(charter_powers(charter)),
        owner_(with_role(Role::owner)),
        observes_(charter.silence.action == OnSilence::observe) {}

  OutsideControl run() && {
    // The governor demands the owner's signature on `amend` and `transfer`, whatever the quorum.
    add_order(OrderKind::suspend, {"stop"}, phrase::outside_suspend);
    add_order(OrderKind::policy, {"stop", "limit"}, phrase::outside_policy);
    add_order(OrderKind::firmware, {"stop", "limit", "locate"}, phrase::outside_firmware);
    out_.orders_need_owner = out_.powers.empty();
    const tlog::MemberSet licensors =
        add_order(OrderKind::license, {"stop", "limit", "locate"}, phrase::outside_license);
    out_.owner_controlled =
        out_.orders_need_owner && observes_ && (licensors & ~with_role(Role::authority)) == 0;
    if (!is_metering_only(charter_)) add_lapses(licensors);
    add_location();
    summarise(licensors);
    out_.question = phrase::outside_question;
    out_.notes = {phrase::outside_successor, phrase::outside_custody, phrase::outside_scope};
    return std::move(out_);
  }

 private:
  static Translated duration(Millis span) {
    return in_each_language([&](Language in) { return internal::span_words(span, in); });
  }

  static Translated list(const std::vector<std::string>& names) {
    return in_each_language([&](Language in) {
      return fmt::to_string(fmt::join(names, phrase::outside_comma.in(in)));
    });
  }

  [[nodiscard]] tlog::MemberSet with_role(Role role) const {
    tlog::MemberSet out = 0;
    for (std::size_t i = 0; i < charter_.party_count; ++i)
      if (charter_.parties[i].role == role) out |= internal::one_member(i);
    return out;
  }

  /// The names of `parties` and of everyone with one of `services` (Power::does), except the owner.
  [[nodiscard]] std::vector<std::string> others(
      tlog::MemberSet parties, std::initializer_list<std::string_view> services = {}) const {
    std::vector<std::string> out;
    for (std::size_t i = 0; i < participants_.size(); ++i) {
      const Power& one = participants_[i];
      const tlog::MemberSet party = i < charter_.party_count ? internal::one_member(i) : 0;
      const bool serves = std::ranges::find_first_of(one.does, services) != one.does.end();
      if ((party & owner_) == 0 && (serves || (party & parties) != 0))
        out.push_back(sanitise(one.who));
    }
    return out;
  }

  /// The smallest sets of signers whose order a governor accepts. Whatever the quorum, it needs
  /// one signature, and refuses a restriction that one of its signers could issue alone.
  [[nodiscard]] std::vector<tlog::MemberSet> accepted_signers(OrderKind kind) const {
    std::vector<tlog::MemberSet> sets = minimal_signers(charter_, kind);
    if (sets.size() == 1 && sets.front() == 0) {
      for (std::size_t i = 0; i < charter_.party_count; ++i)
        sets.push_back(internal::one_member(i));
    }
    const int fewest = is_restriction(kind) ? 2 : 1;
    std::erase_if(sets, [&](tlog::MemberSet set) { return std::popcount(set) < fewest; });
    return sets;
  }

  /// Returns the parties that can take part in such an order without the owner.
  tlog::MemberSet add_order(OrderKind kind, std::vector<std::string_view> can, const Phrase& text) {
    std::vector<tlog::MemberSet> sets = accepted_signers(kind);
    std::erase_if(sets, [&](tlog::MemberSet set) { return (set & owner_) != 0; });
    if (sets.empty()) return 0;
    tlog::MemberSet parties = 0;
    for (const tlog::MemberSet set : sets)
      parties |= set;
    const Translated signers =
        in_each_language([&](Language in) { return internal::sets_text(charter_, sets, in); });
    add({name_of(kind), std::move(can), others(parties),
         text.format_all(signers, duration(charter_.bounds.notice))});
    return parties;
  }

  void add(OutsidePower power) {
    if (!power.who.empty()) out_.powers.push_back(std::move(power));
  }

  /// PROTOCOL §4.2, §5 and §12.4: `observe` lifts no restriction that the GPU already knows.
  void add_lapses(tlog::MemberSet licensors) {
    const Translated longest = duration(charter_.silence.lapsed_longest);
    if (charter_.edition >= Edition::third) {
      // PROTOCOL §14.5: a denial needs a finding, which has the quorum of a suspension.
      tlog::MemberSet deciders = 0;
      for (const tlog::MemberSet set : accepted_signers(OrderKind::suspend))
        deciders |= (set & owner_) == 0 ? set : 0;
      add({"denial",
           {"stop"},
           others(deciders),
           phrase::outside_finding.format_all(duration(charter_.bounds.notice), longest)});
    } else {
      add({"denial", {"stop"}, others(licensors), phrase::outside_denial.format_all(longest)});
    }
    tlog::MemberSet signers = 0;
    for (const tlog::MemberSet set : accepted_signers(OrderKind::license))
      signers |= set;
    add({observes_ ? "silence_while_restricted" : "silence",
         {"stop"},
         others(signers, {"authority", "log", "witness", "beacon"}),
         (observes_ ? phrase::outside_prolong : phrase::outside_silence).format_all(longest)});
    add({"false_time",
         {"stop", "limit"},
         others(0, {"witness", "beacon"}),
         phrase::outside_false_time.format_all(charter_.faults + 1)});
  }

  void add_location() {
    const std::vector<std::string> beacons = others(0, {"beacon"});
    add({"round_trips",
         {"locate"},
         beacons,
         phrase::outside_round_trips.format_all(list(beacons))});
    add({"receipts", {"locate"}, others(0, {"authority", "log"}), phrase::outside_receipts});
    tlog::MemberSet readers = 0;
    for (std::size_t i = 0; i < charter_.party_count; ++i)
      if (charter_.parties[i].reads != 0) readers |= internal::one_member(i);
    const std::vector<std::string> parties = others(readers);
    add({"disclosure", {"locate"}, parties, phrase::outside_disclosure.format_all(list(parties))});
  }

  void summarise(tlog::MemberSet licensors) {
    const auto append = [&](const Translated& sentence) {
      out_.summary = phrase::outside_sentences.format_all(out_.summary, sentence);
    };
    out_.summary = out_.orders_need_owner ? phrase::outside_no_orders : phrase::outside_some_orders;
    if (licensors != 0) append(phrase::outside_some_licences.format_all(list(others(licensors))));
    append(observes_ ? phrase::outside_observes : phrase::outside_lapses);
    append(phrase::outside_some_location);
    if (charter_.trial) append(phrase::outside_trial);
    if (is_metering_only(charter_)) out_.summary = phrase::metering_only;
  }

  const Charter& charter_;
  std::vector<Power> participants_;  ///< The parties come first, in the charter's order.
  tlog::MemberSet owner_;
  bool observes_;
  OutsideControl out_;
};

}  // namespace

OutsideControl outside_control(const Charter& charter) {
  return OutsideAnalysis(charter).run();
}

std::vector<std::string> outside_control_sentences(const OutsideControl& control,
                                                   Language language) {
  std::vector<std::string> out{in_language(control.summary, language)};
  for (const OutsidePower& power : control.powers)
    out.push_back(in_language(power.text, language));
  for (const Translated& note : control.notes)
    out.push_back(in_language(note, language));
  return out;
}

}  // namespace daymark::order
