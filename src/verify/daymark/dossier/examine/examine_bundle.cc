// Examines bundles and charters.
#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/failure.h"
#include "daymark/base/hex.h"
#include "daymark/base/ids.h"
#include "daymark/base/level.h"
#include "daymark/base/phrase.h"
#include "daymark/base/time.h"
#include "daymark/bundle/charters.h"
#include "daymark/bundle/contents.h"
#include "daymark/bundle/format.h"
#include "daymark/bundle/history.h"
#include "daymark/bundle/verify.h"
#include "daymark/dossier/context_internal.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/governor/documents.h"
#include "daymark/locate/gpu/observation.h"
#include "daymark/order/charter/check.h"
#include "daymark/order/charter/outside_control.h"
#include "daymark/order/charter/signer_sets.h"
#include "daymark/order/errors.h"
#include "daymark/order/voucher.h"

namespace daymark::dossier::internal {
namespace {

struct BundleFacts {
  ChipId chip;
  std::string serial;
  Level level = Level::declared;  ///< The level of the GPU's attestation, at most L1.
  std::string orders;             ///< For example, "enrol, 2 × suspend".
  /// The fleets that have owned the GPU, with owner and date, joined by arrows.
  std::string holders;
  // The next six members describe the GPU's current charter.
  std::string charter_name;
  std::string quorum;        ///< The groups that can suspend it, such as "owner + regulator-a, …".
  std::string fence_quorum;  ///< The groups that can sign licences, and so set a geofence.
  std::string beacons;       ///< For example, "tokyo (operator-a), …".
  std::vector<order::CharterFinding> unfair;
  std::vector<Translated> outside_control;
  locate::Observation observation;
  bool has_report = false;  ///< The bundle includes a device report.
};

using bundle::Part;
using bundle::PartKind;
using order::OrderKind;

constexpr std::size_t quorums_shown_max = 6;

std::string day_of(UnixMillis time) {
  return to_rfc3339(time).substr(0, 10);
}

std::string signers_in_words(const order::Charter& charter, OrderKind kind) {
  std::vector<std::string> quorums;
  for (const tlog::MemberSet signers : order::minimal_signers(charter, kind))
    quorums.push_back(order::names_of(charter, signers));
  const bool many = quorums.size() > quorums_shown_max;
  if (many) quorums.resize(quorums_shown_max);
  return fmt::format("{}{}", fmt::join(quorums, ", "), many ? ", …" : "");
}

class FactReader {
 public:
  explicit FactReader(const bundle::BundleVerdict& verdict) : verdict_(verdict) {}

  Outcome<BundleFacts> read(const std::vector<Part>& parts) {
    for (const Part& part : parts)
      DAYMARK_CHECK(take(part));
    out_.orders = orders_.text();
    DAYMARK_CHECK(read_charter());
    return std::move(out_);
  }

 private:
  Outcome<void> take(const Part& part) {
    switch (part.kind) {
      case PartKind::charter: return take_charter(part.content);
      case PartKind::order: return take_order(part);
      case PartKind::attestation: return take_attestation(part);
      case PartKind::device_report: out_.has_report = true; break;
      default: break;
    }
    return {};
  }

  Outcome<void> take_charter(ByteView content) {
    DAYMARK_TRY(last_charter_, about(charters_.add({content.begin(), content.end()}), "charter"));
    return {};
  }

  /// The verdict's first statements correspond to the orders, in the same sequence.
  Outcome<void> take_order(const Part& part) {
    DAYMARK_TRY(const governor::OrderParts parts,
                about(bundle::parse_order_part(part.content), part.name));
    DAYMARK_TRY(const order::SignedOrder order,
                about(order::parse_signed_order(parts.envelope), part.name));
    const OrderKind kind = order.order.kind;
    orders_.add(std::string(order::name_of(kind)));
    const UnixMillis time = verdict_.statements.at(order_count_++).as_of;
    DAYMARK_TRY(const ByteView charter, about(bundle::charter_in(kind, parts.content), part.name));
    if (!charter.empty()) DAYMARK_CHECK(take_charter(charter));
    if (kind != OrderKind::enrol && kind != OrderKind::transfer) return {};
    const Digest& under = kind == OrderKind::enrol ? order.order.charter : last_charter_;
    add_holder(charters_.find(under), time);
    if (kind != OrderKind::enrol) return {};
    DAYMARK_TRY(const order::EnrolContent content,
                about(order::parse_enrol(parts.content), part.name));
    key_ = content.chip;
    out_.chip = crypto::chip_id(content.chip);
    DAYMARK_TRY(const order::ChipLabel label,
                about(order::parse_chip_label(content.voucher), part.name));
    out_.serial = name_of_accelerator(std::string(label.serial), to_hex(out_.chip.view()));
    return {};
  }

  void add_holder(const order::Charter* charter, UnixMillis time) {
    if (charter == nullptr) return;
    const order::Party* const owner = charter->owner();
    out_.holders += fmt::format("{}{} ({}), {}", out_.holders.empty() ? "" : " → ", charter->name,
                                owner == nullptr ? "?" : owner->name, day_of(time));
  }

  Outcome<void> take_attestation(const Part& part) {
    const auto scratch = std::make_unique<governor::DocumentScratch>();
    DAYMARK_TRY(const governor::Attestation claims,
                about(governor::verify_attestation(part.content, key_, *scratch), part.name));
    out_.level = std::min(claims.level, Level::host_signed);
    held_ = claims.charter;
    return {};
  }

  Outcome<void> read_charter() {
    const order::Charter* const charter = charters_.find(held_);
    if (charter == nullptr) return refuse(errc::order_charter, "attestation");
    out_.charter_name = charter->name;
    out_.unfair = order::judge_charter(*charter).findings;
    out_.outside_control = outside_control_in(*charter);
    out_.quorum = signers_in_words(*charter, OrderKind::suspend);
    out_.fence_quorum = signers_in_words(*charter, OrderKind::license);
    std::vector<std::string> beacons;
    for (const order::BeaconEntry& entry : charter->beacon_list())
      beacons.push_back(fmt::format("{} ({})", entry.name, entry.operator_name));
    out_.beacons = fmt::format("{}", fmt::join(beacons, ", "));
    return {};
  }

  const bundle::BundleVerdict& verdict_;
  bundle::Charters charters_;
  Digest last_charter_{};
  Digest held_{};
  crypto::PublicKey key_;
  std::size_t order_count_ = 0;
  WordCount orders_;
  BundleFacts out_;
};

/// `bytes` must already have been verified, so the errors of the parsers cannot occur.
Outcome<BundleFacts> facts_of_bundle(ByteView bytes, const bundle::BundleVerdict& verdict) {
  DAYMARK_TRY(const std::vector<Part> parts, bundle::parse_bundle(bytes));
  DAYMARK_TRY(BundleFacts out, FactReader(verdict).read(parts));
  DAYMARK_TRY(out.observation, locate::observe_bundle(bytes));
  return out;
}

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

std::vector<Translated> outside_control_in(const order::Charter& charter) {
  const order::OutsideControl control = order::outside_control(charter);
  std::vector<Translated> out{
      phrase::charter_answer.format_all(charter.name, to_hex(charter.hash), control.summary)};
  for (const order::OutsidePower& power : control.powers)
    out.push_back(power.text);
  out.insert(out.end(), control.notes.begin(), control.notes.end());
  return out;
}

void examine_charter(const evidence::NamedContent& file, const Context& context, Exhibit& out) {
  const auto charter = order::parse_charter(file.content);
  if (!charter) return;
  out.command = "daymark charter check " + shell_word(file.name);
  out.outside_control = outside_control_in(*charter);
  // A bundle shows which charter its GPU really has.
  Serials serials = context.equipment.subject();
  for (const auto& [chip, serial] : context.serials)
    serials.erase(serial);
  Finding finding = finding_of(Proof::outside_control, Bearing::open, errc::dossier_charter_file);
  finding.words = out.outside_control.front();
  support(finding, serials,
          evidence::Basis::reported(evidence::Source::third_party, Level::declared, {}));
  if (!serials.empty()) out.notes.push_back(phrase::charter_file_note.format_all(charter->name));
  out.findings.push_back(std::move(finding));
}

}  // namespace daymark::dossier::internal
