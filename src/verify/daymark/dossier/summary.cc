#include "daymark/dossier/summary.h"

#include <algorithm>
#include <ranges>
#include <set>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/hex.h"
#include "daymark/base/phrase.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/evidence/basis.h"

namespace daymark::dossier {

namespace {

using evidence::Basis;

const std::array<Translated, 8> state_titles{
    {phrase::contradicted, phrase::proved, phrase::reported, phrase::not_shown, phrase::untestable,
     phrase::differs, phrase::explained, phrase::not_applicable}};

/// Says what the dossier shows about enrolment, if it has no recent bundle.
Translated enrolment_in_words(const Dossier& dossier) {
  const auto is_charter = [](const Exhibit& one) {
    return one.kind == FileKind::charter && counts(one);
  };
  if (std::ranges::any_of(dossier.exhibits, is_charter))
    return sentences_of(errc::dossier_charter_file);
  for (const Exemption& one : dossier.exemptions) {
    if (one.proof == Proof::outside_control && one.is_accepted())
      return phrase::not_governed_text.format_all(one.reason.text);
  }
  return phrase::no_charter_text;
}

/// A value of --trust was used if the command that verifies some file repeats it.
std::set<std::string> unused_trust_of(const Dossier& dossier) {
  std::set<std::string> out;
  for (const Digest& digest : dossier.trust.charters)
    out.insert(to_hex(digest));
  for (const ChipId& chip : dossier.trust.chips)
    out.insert(to_hex(chip.view()));
  for (const TrustedKey& key : dossier.trust.keys)
    out.insert(key.file);
  for (const Exhibit& exhibit : dossier.exhibits) {
    for (const std::string& file : exhibit.beside)
      out.erase(file);
    for (const auto word : std::views::split(exhibit.command, ' ')) {
      for (const auto value : std::views::split(word, ','))
        out.erase(std::string(value.begin(), value.end()));
    }
  }
  return out;
}

}  // namespace

bool form_asks(const Form& form, Proof proof) {
  return std::ranges::any_of(form.clauses, [&](const Clause& clause) {
    return std::ranges::count(clause.proof, proof) > 0;
  });
}

bool is_sent(const Exhibit& exhibit) {
  using enum FileKind;
  return exhibit.kind != secret_key && exhibit.kind != public_key && exhibit.kind != other;
}

const Translated& title_of(State state) {
  return state_titles.at(static_cast<std::size_t>(state));
}

bool counts(const Exhibit& exhibit) {
  const auto says_something = [](const Support& one) {
    return one.basis->shown() > 0 || one.basis->is_adverse();
  };
  return std::ranges::any_of(exhibit.findings, [&](const Finding& one) {
    return std::ranges::any_of(one.supports, says_something);
  });
}

Translated summary_of(const Dossier& dossier) {
  using enum State;
  Basis all;
  std::size_t checks = 0;
  for (const std::vector<Line>& lines : dossier.lines) {
    checks += lines.size();
    for (const Line& line : lines)
      all += line.basis ? *line.basis : Basis();
  }
  const std::size_t adverse = adverse_files(dossier);
  return in_each_language([&](Language language) {
    std::string out(dossier.files.simulation_root ? phrase::simulation_prefix.in(language) : "");
    out += phrase::summary_form.format(
        language, dossier.serials.size(), evidence::minute_in_words(dossier.as_of),
        count_of(dossier, proved), checks, count_of(dossier, declared), count_of(dossier, missing),
        count_of(dossier, contradicted), count_of(dossier, untestable),
        describe_source(all, language), dossier.serials.size() == 1 ? "" : "s");
    if (count_of(dossier, differs) > 0)
      out += phrase::differs_form.format(language, count_of(dossier, differs));
    if (count_of(dossier, explained) > 0)
      out += phrase::explained_form.format(language, count_of(dossier, explained));
    if (count_of(dossier, not_applicable) > 0)
      out += phrase::not_applicable_form.format(language, count_of(dossier, not_applicable));
    return adverse == 0 ? out
                        : out.append(phrase::sentence_separator.in(language)) +
                              phrase::adverse_warning.format(language, adverse);
  });
}

std::size_t count_of(const Line& line, State state) {
  return static_cast<std::size_t>(std::ranges::count(line.gpu_states, state));
}

std::vector<const Line*> distinct_checks(const Dossier& dossier) {
  std::set<Proof> seen{Proof::statement};
  std::vector<const Line*> out;
  for (const std::vector<Line>& lines : dossier.lines) {
    for (const Line& line : lines)
      if (seen.insert(line.proof).second) out.push_back(&line);
  }
  return out;
}

Translated describe(const Difference& difference, const Dossier& dossier) {
  constexpr std::size_t serials_shown_max = 16;
  const Exhibit& exhibit = dossier.exhibits[difference.exhibit];
  const Finding& finding = exhibit.findings[difference.finding];
  const std::size_t count = difference.serials.size();
  if (count == 0) {
    return phrase::unlisted_form.format_all(
        kind_of(finding.proof).title, sentences_of(finding.reason), exhibit.name, finding.words);
  }
  const auto first = std::span(difference.serials).first(std::min(count, serials_shown_max));
  const std::string serials =
      fmt::format("{}{}", fmt::join(first, ", "), count > first.size() ? ", …" : "");
  return phrase::difference_form.format_all(
      kind_of(finding.proof).title, sentences_of(finding.reason), exhibit.name, count, serials);
}

Translated describe_refuted(const Exemption& exemption) {
  return phrase::refuted_form.format_all(kind_of(exemption.proof).title, exemption.refuted_by);
}

Translated advice_on(Errc reason) {
  if (reason == errc::dossier_stranger || reason == errc::dossier_unchecked)
    return phrase::advice_trust;
  if (reason == errc::dossier_region_unnamed) return phrase::advice_location;
  if (reason == errc::dossier_beacon_place) return phrase::advice_beacon;
  if (reason == errc::dossier_rehearsal) return phrase::advice_simulation;
  if (reason == errc::dossier_too_old) return phrase::advice_age;
  if (reason == errc::dossier_later) return phrase::advice_date;
  return {};
}

bool is_beyond_explanation(const Finding& finding) {
  const auto differs = [](const Support& one) { return one.basis->differing() > 0; };
  const auto is_contradicted = [](const Support& one) {
    return one.basis->strength() == evidence::Strength::contradicted;
  };
  return std::ranges::any_of(finding.supports, is_contradicted) ||
         (finding.bearing == Bearing::denies && finding.reason != errc::dossier_stocktake_differs &&
          std::ranges::none_of(finding.supports, differs));
}

Translated extent_of(const Line& line, const Dossier& dossier) {
  if (!line.basis || dossier.serials.empty()) return {};
  const Basis& basis = *line.basis;
  const bool is_against = basis.is_adverse();
  std::string rest;
  if (basis.shown() > 0 && !is_against)
    rest = fmt::format(", L{}", static_cast<unsigned>(basis.level()));
  if (basis.time().value != 0) rest += ", " + to_rfc3339(basis.time()).substr(0, 10);
  // Count the GPUs that are in the line's state.
  std::size_t count = basis.count(basis.strength());
  if (line.state == State::declared) count = basis.shown();
  if (line.state == State::differs || line.state == State::explained ||
      line.state == State::missing)
    count = count_of(line, line.state);
  return in_each_language([&](Language language) {
    std::string out = phrase::count_form.format(language, count, basis.asked());
    if (line.state == State::missing) return out;
    return out.append(rest).append(line.is_date_reported ? phrase::date_reported.in(language) : "");
  });
}

std::vector<Translated> disclosure_of(const Dossier& dossier) {
  if (dossier.form.disclosure[0].empty()) return {};
  std::set<Translated> powers;
  for (const Exhibit& exhibit : dossier.exhibits)
    if (!exhibit.powers[0].empty() && counts(exhibit)) powers.insert(exhibit.powers);
  if (powers.empty()) powers.insert(enrolment_in_words(dossier));
  std::vector<Translated> out{dossier.form.disclosure};
  out.insert(out.end(), powers.begin(), powers.end());
  return out;
}

std::vector<Translated> notes_of(const Dossier& dossier) {
  std::vector<Translated> out;
  for (const Exhibit& exhibit : dossier.exhibits) {
    for (const Translated& note : exhibit.notes)
      if (std::ranges::count(out, note) == 0) out.push_back(note);
  }
  for (const std::string& value : unused_trust_of(dossier))
    out.push_back(phrase::unused_trust_note.format_all(sanitise(value)));
  return out;
}

std::set<std::vector<Translated>> outside_control_of(const Dossier& dossier) {
  std::set<std::vector<Translated>> out;
  if (!form_asks(dossier.form, Proof::outside_control)) return out;
  for (const Exhibit& exhibit : dossier.exhibits)
    if (!exhibit.outside_control.empty() && counts(exhibit)) out.insert(exhibit.outside_control);
  return out;
}

std::vector<KnownVulnerability> vulnerabilities_of(const Dossier& dossier) {
  std::set<KnownVulnerability> out;
  for (const Exhibit& exhibit : dossier.exhibits)
    if (counts(exhibit)) out.insert(exhibit.vulnerabilities.begin(), exhibit.vulnerabilities.end());
  return {out.begin(), out.end()};
}

std::size_t adverse_files(const Dossier& dossier) {
  std::set<std::size_t> out;
  for (std::size_t i = 0; i < dossier.exhibits.size(); ++i) {
    const Exhibit& one = dossier.exhibits[i];
    if (one.problem == errc::dossier_answers ||
        std::ranges::any_of(one.findings, is_beyond_explanation))
      out.insert(i);
  }
  for (const Difference& one : dossier.differences)
    if (one.explanations.empty()) out.insert(one.exhibit);
  for (const Exemption& one : dossier.exemptions)
    if (!one.is_accepted()) out.insert(one.reason.exhibit);
  return out.size();
}

std::set<Errc> unasked_remarks(const Dossier& dossier, const Exhibit& exhibit) {
  std::set<Errc> out;
  for (const Finding& finding : exhibit.findings) {
    const bool matters = finding.bearing == Bearing::denies || !counts(exhibit);
    if (matters && !form_asks(dossier.form, finding.proof)) out.insert(finding.reason);
  }
  return out;
}

}  // namespace daymark::dossier
