// Examines bundles. A bundle is the public history of one GPU, and answers the checks `custody`,
// `licence`, `commands`, `outside-control` and `place`.
#include <algorithm>
#include <memory>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/bundle/history.h"
#include "daymark/dossier/context_internal.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/examine/bundle_facts_internal.h"
#include "daymark/dossier/examine/places_internal.h"
#include "daymark/dossier/phrases_internal.h"

namespace daymark::dossier::internal {

namespace {

using evidence::Basis;
using evidence::NamedContent;
using evidence::Source;

/// An invalid bundle contradicts each of these checks.
constexpr std::array<Proof, 3> bundle_proofs{Proof::custody, Proof::licence, Proof::commands};

/// A bundle proves something only if its charter is trusted.
class BundleExaminer {
 public:
  BundleExaminer(const bundle::BundleVerdict& verdict, BundleFacts facts, Exhibit& out)
      : verdict_(verdict), facts_(std::move(facts)), out_(out) {}

  [[nodiscard]] bool is_trusted() const {
    return verdict_.result == bundle::BundleResult::verified && !verdict_.trial;
  }

  /// Only the part of a bundle that comes from the log is proved. It takes the date of the GPU's
  /// attestation, which states that no later order is missing.
  [[nodiscard]] Basis logged() const {
    return bundle::publication_of(verdict_).dated(bundle::history_of(verdict_).time());
  }

  void add_finding(Proof proof, Errc reason, const std::string& words, const Basis& basis) {
    add_finding(proof, reason, in_every_language(words), basis);
  }

  void add_finding(Proof proof, Errc reason, Translated words, const Basis& basis) {
    Finding finding = finding_of(proof, Bearing::open, reason, facts_.level);
    if (basis.shown() > 0 && !is_trusted()) {
      finding.reason = verdict_.trial ? errc::dossier_trial : errc::dossier_stranger;
      finding.by = facts_.charter_name + ", " + to_hex(verdict_.charter);
    }
    for (std::string& text : words)
      text.insert(0, facts_.serial + ": ");
    finding.words = std::move(words);
    support(finding, {facts_.serial}, is_trusted() ? basis : basis.untrusted());
    out_.findings.push_back(std::move(finding));
  }

  void add_licence() {
    if (facts_.unfair.empty() || verdict_.trial)
      return add_finding(Proof::licence, errc::dossier_quorum, facts_.quorum, logged());
    const order::CharterFinding& rule = facts_.unfair.front();
    add_finding(Proof::licence, rule.rule, rule.detail,
                Basis::contradicted(Source::log, logged().time()));
  }

  void add_place(Context& context) {
    locate::Observation seen = facts_.observation;
    if (seen.measurements.empty()) {
      if (!seen.has_placeless_beacon) return;
      out_.findings.push_back(finding_of(Proof::place, Bearing::open, errc::dossier_beacon_place));
      return;
    }
    seen.is_trusted = is_trusted();
    const auto found =
        locate::find_location(seen, context.reader.query, *context.reader.place_names);
    const MeasuredPlace place =
        found ? measured_place_of(*found) : MeasuredPlace{found.error().error.code, {}};
    add_finding(Proof::place, place.reason, place.sentence, place.basis);
    context.history.add(facts_.serial, {evidence::DeviceClaim::place, out_.name, place.basis,
                                        seen.as_of, seen.is_trusted});
  }

 private:
  const bundle::BundleVerdict& verdict_;
  BundleFacts facts_;
  Exhibit& out_;
};

report::Translated powers_in_words(const BundleFacts& facts) {
  return phrase::charter_powers.format_all(facts.charter_name, facts.quorum, facts.fence_quorum,
                                           facts.beacons.empty() ? "–" : facts.beacons);
}

bundle::BundleVerdict verdict_of(const NamedContent& file, const Context& context, Exhibit& out) {
  out.command = "daymark verify bundle " + shell_word(file.name);
  bundle::BundleVerdict verdict = bundle::verify_bundle(file.content, std::nullopt);
  const auto& charters = context.options.trust.charters;
  if (std::ranges::find(charters, verdict.charter) == charters.end()) return verdict;
  out.command += " --trust " + to_hex(verdict.charter);
  return bundle::verify_bundle(file.content, verdict.charter);
}

}  // namespace

void examine_bundle(const NamedContent& file, Context& context, Exhibit& out) {
  const bundle::BundleVerdict verdict = verdict_of(file, context, out);
  auto facts = verdict.result == bundle::BundleResult::refused
                   ? Outcome<BundleFacts>(refuse(verdict.reason, file.name))
                   : facts_of_bundle(file.content, verdict);
  if (!facts) {
    for (const Proof proof : bundle_proofs) {
      out.findings.push_back(finding_of(proof, Bearing::denies, facts.error().error.code));
      out.findings.back().words = in_every_language(verdict.part);
    }
    return;
  }
  if (facts->has_report) {
    out.findings.push_back(finding_of(Proof::genuine, Bearing::open, errc::dossier_unbound));
  }
  BundleExaminer examiner(verdict, *facts, out);
  examiner.add_finding(Proof::commands, errc::dossier_public_orders, facts->orders,
                       bundle::history_of(verdict));
  examiner.add_finding(Proof::custody, errc::dossier_held, facts->holders, examiner.logged());
  examiner.add_licence();
  out.outside_control = facts->outside_control;
  examiner.add_finding(Proof::outside_control, errc::dossier_shows_control,
                       out.outside_control.front(), examiner.logged());
  examiner.add_place(context);
  out.powers = powers_in_words(*facts);
  context.equipment.add({facts->serial});
  context.serials[facts->chip] = facts->serial;
  if (examiner.is_trusted()) context.chips.push_back(facts->chip);
}

}  // namespace daymark::dossier::internal
