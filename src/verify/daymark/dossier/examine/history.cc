#include <algorithm>

#include "daymark/dossier/errors.h"
#include "daymark/dossier/examine/history_internal.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/dossier/subject_internal.h"
#include "daymark/inventory/stocktake/errors.h"

namespace daymark::dossier::internal {

namespace {

using evidence::DeviceClaim;

bool is_history(const evidence::DeviceHistory& history, const std::string& file, Proof proof,
                const Support& one) {
  // The declared location is that of today, and a GPU may have been moved there.
  if (proof == Proof::place) return history.is_superseded(one.serial, DeviceClaim::place, file);
  if (one.basis->strength() == evidence::Strength::contradicted) return false;
  if (proof == Proof::firmware)
    return history.is_superseded(one.serial, DeviceClaim::firmware, file);
  // A device stays genuine, but a later answer can settle a difference about it.
  const bool can_change =
      proof == Proof::stocktake || (proof == Proof::genuine && one.basis->is_adverse());
  return can_change && history.is_superseded(one.serial, DeviceClaim::identity, file);
}

template <class Predicate>
void withdraw_supports(Finding& finding, Errc reason, const Predicate& is_withdrawn) {
  const auto is_adverse = [](const Support& one) { return one.basis->is_adverse(); };
  const bool is_invalid =
      finding.bearing == Bearing::denies && std::ranges::none_of(finding.supports, is_adverse);
  if (std::erase_if(finding.supports, is_withdrawn) == 0) return;
  if (is_invalid || std::ranges::any_of(finding.supports, is_adverse)) return;
  finding.bearing = Bearing::open;
  finding.reason = reason;
}

/// A measurement that ruled out the declared location stays on the cover after it is cleared.
void note_cleared_place(const evidence::DeviceHistory& history, const Finding& finding,
                        Exhibit& exhibit) {
  const auto count = std::ranges::count_if(finding.supports, [&](const Support& one) {
    return one.basis->is_adverse() && is_history(history, exhibit.name, Proof::place, one);
  });
  if (count == 0) return;
  exhibit.notes.push_back(phrase::cleared_place_note.format_all(
      evidence::minute_in_words(finding.as_of), count, finding.words, count == 1 ? "" : "s",
      count == 1 ? "was" : "were"));
}

void add_replaced_keys(const evidence::DeviceHistory& history, Exhibit& exhibit) {
  Finding replaced = finding_of(Proof::stocktake, Bearing::denies, errc::stocktake_replaced);
  for (const Finding& finding : exhibit.findings) {
    if (finding.proof != Proof::stocktake) continue;
    for (const Support& one : finding.supports) {
      if (!history.has_unreported_key(one.serial, exhibit.name)) continue;
      support(replaced, {one.serial},
              evidence::Basis::differs(evidence::Source::host, one.basis->time()));
    }
  }
  if (!replaced.supports.empty()) exhibit.findings.push_back(std::move(replaced));
}

/// Turns the contradictions that precede a declared move into differences.
void add_declared_moves(const evidence::DeviceHistory& history, Exhibit& exhibit) {
  std::vector<Finding> moves;
  for (Finding& finding : exhibit.findings) {
    if (finding.proof != Proof::place) continue;
    Finding moved = finding_of(Proof::place, Bearing::denies, errc::dossier_declared_move);
    moved.words = finding.words;
    withdraw_supports(finding, errc::dossier_superseded, [&](const Support& one) {
      if (!one.basis->is_adverse() || !history.has_declared_move(one.serial, exhibit.name))
        return false;
      support(moved, {one.serial},
              evidence::Basis::differs(evidence::Source::host, one.basis->time()));
      return true;
    });
    if (!moved.supports.empty()) moves.push_back(std::move(moved));
  }
  exhibit.findings.insert(exhibit.findings.end(), moves.begin(), moves.end());
}

/// A wrong clock is an honest mistake, which a repeat of the whole stocktake settles.
void settle_mistimed_answers(Exhibit& exhibit) {
  const auto count = std::ranges::find(exhibit.findings, Proof::stocktake, &Finding::proof);
  if (count == exhibit.findings.end() || count->reason != errc::dossier_superseded ||
      !count->supports.empty())
    return;
  for (Finding& one : exhibit.findings) {
    if (one.reason == errc::stocktake_early || one.reason == errc::stocktake_late)
      one.bearing = Bearing::open;
  }
}

}  // namespace

void follow_relabelled_keys(const evidence::DeviceHistory& history, Exhibit& exhibit) {
  for (Finding& finding : exhibit.findings) {
    if (finding.proof != Proof::place) continue;
    std::vector<Support> moved;
    for (const Support& one : finding.supports) {
      const std::string* const later = history.later_serial(one.serial, exhibit.name);
      if (later != nullptr && one.basis->is_adverse() &&
          !is_history(history, exhibit.name, Proof::place, one))
        moved.push_back({*later, one.basis});
    }
    finding.supports.insert(finding.supports.end(), moved.begin(), moved.end());
  }
}

void apply_history(const evidence::DeviceHistory& history, Exhibit& exhibit) {
  Finding relabelled = finding_of(Proof::stocktake, Bearing::denies, errc::dossier_other_serial);
  for (Finding& finding : exhibit.findings) {
    if (finding.proof == Proof::place) note_cleared_place(history, finding, exhibit);
    withdraw_supports(finding, errc::dossier_superseded, [&](const Support& one) {
      return is_history(history, exhibit.name, finding.proof, one);
    });
    withdraw_supports(finding, errc::dossier_other_serial, [&](const Support& one) {
      if (one.basis->shown() == 0 || !history.is_relabelled(one.serial, exhibit.name)) return false;
      const auto differs = evidence::Basis::differs(evidence::Source::host, one.basis->time());
      if (finding.proof == Proof::stocktake) support(relabelled, {one.serial}, differs);
      return true;
    });
  }
  settle_mistimed_answers(exhibit);
  add_replaced_keys(history, exhibit);
  add_declared_moves(history, exhibit);
  if (relabelled.supports.empty()) return;
  std::erase_if(exhibit.findings, [&](const Finding& one) {
    return one.proof == relabelled.proof && one.reason == relabelled.reason && one.supports.empty();
  });
  exhibit.findings.push_back(std::move(relabelled));
}

}  // namespace daymark::dossier::internal
