#include <algorithm>
#include <map>

#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/dossier/summary.h"
#include "daymark/evidence/basis.h"

namespace daymark::dossier {

namespace {

/// A longer written answer is continued in its own section.
constexpr std::size_t quoted_bytes_max = 600;

Translated joined(const std::vector<Translated>& parts, const Phrase& separator) {
  Translated out;
  for (const Translated& part : parts) {
    for (std::size_t i = 0; i < out.size(); ++i) {
      out.at(i).append(out.at(i).empty() ? "" : separator.in(static_cast<Language>(i))) +=
          part.at(i);
    }
  }
  return out;
}

Translated lower_title(Proof proof) {
  Translated out = kind_of(proof).title;
  out[0].front() = ascii_lower(out[0].front());
  return out;
}

std::string day_in_words(UnixMillis time) {
  return time.value == 0 ? "–" : to_rfc3339(time).substr(0, 10);
}

Translated quoted(Translated text) {
  const bool is_long = std::ranges::any_of(
      text, [](const std::string& one) { return one.size() > quoted_bytes_max; });
  for (std::string& one : text) {
    std::ranges::replace(one, '\n', ' ');
    if (one.size() > quoted_bytes_max) one = std::string(utf8_prefix(one, quoted_bytes_max)) + "…";
  }
  return (is_long ? phrase::quoted_in_part : phrase::quoted).format_all(text);
}

/// Returns what a check says about the GPUs that pass it.
const Phrase& fact_of(Proof proof, const Dossier& dossier) {
  switch (proof) {
    case Proof::genuine: return phrase::fact_genuine;
    case Proof::firmware: return phrase::fact_firmware;
    case Proof::stocktake: return phrase::fact_stocktake;
    case Proof::host:
      return vulnerabilities_of(dossier).empty() ? phrase::fact_host : phrase::fact_host_vulnerable;
    case Proof::egress: return phrase::fact_egress;
    case Proof::custody: return phrase::fact_custody;
    case Proof::usage: return phrase::fact_usage;
    case Proof::licence: return phrase::fact_licence;
    case Proof::commands: return phrase::fact_commands;
    case Proof::model: return phrase::fact_model;
    case Proof::same_firmware: return phrase::fact_same_firmware;
    case Proof::destinations: return phrase::fact_destinations;
    case Proof::outside_control: return phrase::fact_outside_control;
    default: return phrase::fact_place;
  }
}

class Reply {
 public:
  Reply(const Dossier& dossier, std::size_t clause)
      : dossier_(dossier), lines_(dossier.lines.at(clause)) {
    const Line* const place = find(Proof::place);
    is_about_location_ = place != nullptr && place->basis && !dossier.place_claims.empty();
  }

  std::vector<Translated> sentences() && {
    add_checks(State::contradicted, phrase::reply_contradicted);
    add_checks(State::differs, phrase::reply_differs);
    add_written_answers();
    if (is_about_location_) add_location();
    add_facts(State::proved, phrase::reply_proved);
    add_facts(State::declared, phrase::reply_reported);
    add_charters();
    add_checks(State::explained, phrase::reply_explained);
    add_exemptions();
    add_checks(State::missing, phrase::reply_incomplete);
    add_limits();
    return std::move(out_);
  }

 private:
  [[nodiscard]] const Line* find(Proof proof) const {
    const auto found = std::ranges::find(lines_, proof, &Line::proof);
    return found == lines_.end() ? nullptr : &*found;
  }

  [[nodiscard]] Translated gpus(std::size_t count) const {
    const std::size_t all = dossier_.serials.size();
    if (all == 0) return phrase::the_gpus;
    if (count < all) return phrase::some_gpus.format_all(count, all);
    return all == 1 ? Translated(phrase::the_gpu) : phrase::all_gpus.format_all(all);
  }

  [[nodiscard]] Translated say(const Phrase& fact, std::size_t count,
                               const Translated& place = {}) const {
    const bool is_one = count == 1 && !dossier_.serials.empty();
    return fact.format_all(gpus(count), is_one ? "is" : "are", is_one ? "" : "s", is_one ? "s" : "",
                           place);
  }

  void add_checks(State state, const Phrase& form) {
    // Checks that concern the same number of GPUs are listed together.
    std::map<std::size_t, std::vector<Translated>> titles;
    for (const Line& line : lines_) {
      const std::size_t count = count_of(line, state);
      if (count > 0 && line.proof != Proof::statement)
        titles[count].push_back(lower_title(line.proof));
    }
    for (const auto& [count, some] : titles)
      out_.push_back(form.format_all(gpus(count), joined(some, phrase::item_separator)));
  }

  void add_written_answers() {
    const Line* const line = find(Proof::statement);
    if (line == nullptr) return;
    if (line->state == State::missing) out_.push_back(phrase::reply_unanswered);
    for (const Ground& ground : line->grounds) {
      if (ground.finding.bearing == Bearing::declares)
        out_.push_back(phrase::reply_written.format_all(quoted(ground.finding.words)));
    }
  }

  void add_facts(State state, const Phrase& form) {
    std::vector<Translated> facts;
    for (const Line& line : lines_) {
      const bool is_said = line.proof == Proof::statement || line.proof == Proof::place ||
                           (line.proof == Proof::stocktake && is_about_location_);
      if (!is_said && count_of(line, state) > 0)
        facts.push_back(say(fact_of(line.proof, dossier_), count_of(line, state)));
    }
    if (!facts.empty()) out_.push_back(form.format_all(joined(facts, phrase::group_separator)));
  }

  /// Says for how many GPUs the claim is contradicted, not shown, reported and proved.
  void add_claim(const Line& line, const Phrase& fact, const Translated& place,
                 std::vector<Translated>& parts) const {
    if (!line.basis) return;
    const std::string day = day_in_words(line.basis->time());
    const Translated doubt = line.is_date_reported ? phrase::date_reported : Translated{};
    // A GPU can exist and still fail a stocktake, for example if its site is not shown.
    const Phrase& asked = line.proof == Proof::stocktake ? phrase::fact_passed : fact;
    if (const std::size_t count = count_of(line, State::contradicted); count > 0)
      parts.push_back(phrase::claim_contradicted.format_all(say(asked, count, place)));
    const std::size_t not_shown = count_of(line, State::differs) +
                                  count_of(line, State::explained) + count_of(line, State::missing);
    if (not_shown > 0)
      parts.push_back(phrase::claim_not_shown.format_all(say(asked, not_shown, place)));
    for (const State state : {State::declared, State::proved}) {
      if (count_of(line, state) == 0) continue;
      const Translated claim = say(fact, count_of(line, state), place);
      parts.push_back(phrase::claim_shown.format_all(claim, title_of(state), day, doubt));
    }
  }

  /// The GPUs' signatures show that they exist, but beacons measure only their hosts (PROTOCOL
  /// §13.8).
  void add_location() {
    std::vector<Translated> parts;
    add_claim(dossier_.presence, phrase::fact_exist, {}, parts);
    for (const PlaceClaim& claim : dossier_.place_claims)
      add_claim(claim.line, phrase::fact_place, claim.text, parts);
    Translated sentence = phrase::sentence_form.format_all(joined(parts, phrase::group_separator));
    sentence[0].front() = ascii_upper(sentence[0].front());
    out_.push_back(std::move(sentence));
    const std::vector<Ground>& grounds = find(Proof::place)->grounds;
    if (grounds.empty() || grounds.front().finding.bearing != Bearing::denies) return;
    const Finding& against = grounds.front().finding;
    out_.push_back(phrase::reply_measured.format_all(day_in_words(against.as_of), against.words));
  }

  void add_charters() {
    if (find(Proof::outside_control) == nullptr) return;
    for (const std::vector<Translated>& answer : outside_control_of(dossier_))
      out_.push_back(answer.front());
  }

  void add_exemptions() {
    std::map<Translated, std::vector<Translated>> titles;
    for (const Exemption& one : dossier_.exemptions) {
      if (find(one.proof) == nullptr) continue;
      if (one.is_accepted()) {
        titles[one.reason.text].push_back(lower_title(one.proof));
      } else {
        out_.push_back(describe_refuted(one));
      }
    }
    for (const auto& [reason, some] : titles) {
      out_.push_back(phrase::reply_not_applicable.format_all(joined(some, phrase::item_separator),
                                                             quoted(reason)));
    }
  }

  void add_limits() {
    if (find(Proof::intent) != nullptr) out_.push_back(phrase::reply_intent);
    if (find(Proof::back_door) != nullptr) {
      out_.push_back(phrase::reply_back_door);
    } else if (find(Proof::outside_control) != nullptr || find(Proof::licence) != nullptr) {
      out_.push_back(phrase::reply_hidden_function);
    }
  }

  const Dossier& dossier_;
  const std::vector<Line>& lines_;
  bool is_about_location_ = false;
  std::vector<Translated> out_;
};

}  // namespace

std::vector<Translated> reply_to(const Dossier& dossier, std::size_t clause) {
  return Reply(dossier, clause).sentences();
}

Translated conclusion_of(const Dossier& dossier, std::size_t clause) {
  return joined(reply_to(dossier, clause), phrase::sentence_separator);
}

}  // namespace daymark::dossier
