#include "daymark/dossier/dossier.h"

#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "daymark/dossier/statements_internal.h"
#include "daymark/dossier/summary.h"
#include "daymark/locate/gpu/location.h"

namespace daymark::dossier {

namespace {

using evidence::Basis;
using internal::Serials;

/// Contradicting evidence comes first, then the strongest proof.
bool sorts_before(const Ground& a, const Ground& b) {
  const auto rank = [](const Ground& ground) {
    return ground.finding.bearing == Bearing::denies ? -1
                                                     : static_cast<int>(ground.finding.bearing);
  };
  if (rank(a) != rank(b)) return rank(a) < rank(b);
  return a.finding.level > b.finding.level;
}

std::shared_ptr<const Basis> sum_of(const std::vector<Basis>& each) {
  Basis out;
  for (const Basis& basis : each)
    out += basis;
  return std::make_shared<const Basis>(out);
}

/// The result of one check.
struct Rating {
  Line line;
  std::vector<Basis> bases;  ///< This and the next member have an entry for each GPU.
  std::vector<bool> is_unexplained;

  [[nodiscard]] State state_of(std::size_t gpu) const {
    if (bases[gpu].differing() > 0) return is_unexplained[gpu] ? State::differs : State::explained;
    constexpr std::array<State, 4> states{State::contradicted, State::missing, State::declared,
                                          State::proved};
    return states.at(static_cast<std::size_t>(bases[gpu].strength()));
  }
};

/// Rates checks. Each GPU gets its best evidence, and the weakest GPU decides the state.
class CheckRater {
 public:
  CheckRater(Dossier& dossier, const Serials& subject)
      : dossier_(dossier), serials_(subject.begin(), subject.end()) {
    for (std::size_t i = 0; i < dossier.differences.size(); ++i) {
      const Difference& one = dossier.differences[i];
      differences_[{dossier.exhibits[one.exhibit].sha256, one.finding}] = i;
    }
  }

  /// `clause` selects the written answers.
  Rating rate(Proof proof, const std::string& clause = {}) {
    Rating out;
    out.line.proof = proof;
    out.line.state = State::untestable;
    if (!kind_of(proof).is_testable()) return out;
    out.bases.assign(serials_.size(), Basis::not_shown());
    out.is_unexplained.assign(serials_.size(), false);
    for (std::size_t i = 0; i < dossier_.exhibits.size(); ++i)
      take_exhibit(i, clause, out);
    std::ranges::stable_sort(out.line.grounds, sorts_before);
    const auto is_accepted = [&](const Exemption& one) {
      return one.proof == proof && one.is_accepted();
    };
    if (std::ranges::any_of(dossier_.exemptions, is_accepted)) {
      out.line.state = State::not_applicable;
      out.bases.clear();
      return out;
    }
    for (std::size_t gpu = 0; gpu < serials_.size(); ++gpu)
      out.line.gpu_states.push_back(out.state_of(gpu));
    out.line.state = *std::ranges::find_first_of(states_from_worst, out.line.gpu_states);
    out.line.basis = sum_of(out.bases);
    out.line.level = out.line.basis->level();
    return out;
  }

  void add_clause(const Clause& clause) {
    std::vector<Line>& lines = dossier_.lines.emplace_back();
    std::vector<Basis> together;
    for (const Proof proof : clause.proof) {
      // Only written answers depend on the clause.
      if (proof == Proof::statement || !ratings_.contains(proof))
        ratings_[proof] = rate(proof, clause.id);
      const Rating& rating = ratings_[proof];
      lines.push_back(rating.line);
      if (together.empty()) together = rating.bases;
      for (std::size_t gpu = 0; gpu < rating.bases.size(); ++gpu)
        together[gpu] = together[gpu].with(rating.bases[gpu]);
    }
    dossier_.conclusions.push_back(sum_of(together));
    // A written answer is shown with its clause even if the form did not ask for one.
    if (std::ranges::count(clause.proof, Proof::statement) > 0) return;
    Line written = rate(Proof::statement, clause.id).line;
    if (!written.grounds.empty()) lines.push_back(std::move(written));
  }

 private:
  void take_exhibit(std::size_t index, const std::string& clause, Rating& out) {
    const Exhibit& exhibit = dossier_.exhibits[index];
    for (std::size_t i = 0; i < exhibit.findings.size(); ++i) {
      const Finding& finding = exhibit.findings[i];
      if (finding.proof != out.line.proof || (!finding.clause.empty() && finding.clause != clause))
        continue;
      out.line.grounds.push_back({index, finding});
      if (!finding.supports.empty() && exhibit.is_date_reported) out.line.is_date_reported = true;
      const auto difference = differences_.find({exhibit.sha256, i});
      const bool is_unexplained = difference != differences_.end() &&
                                  dossier_.differences[difference->second].explanations.empty();
      take_supports(finding.supports, is_unexplained, out);
    }
  }

  void take_supports(const std::vector<Support>& supports, bool is_unexplained, Rating& out) const {
    for (const Support& one : supports) {
      const auto gpu = static_cast<std::size_t>(std::ranges::lower_bound(serials_, one.serial) -
                                                serials_.begin());
      out.bases.at(gpu) = out.bases.at(gpu).or_else(*one.basis);
      if (is_unexplained && one.basis->differing() > 0) out.is_unexplained[gpu] = true;
    }
  }

  Dossier& dossier_;
  std::vector<std::string> serials_;  ///< Sorted.
  /// The index of each difference, by the hash of its file and the index of its finding.
  std::map<std::pair<Digest, std::size_t>, std::size_t> differences_;
  std::map<Proof, Rating> ratings_;
};

/// Rates the check `place` for one part of the declared location.
Outcome<Line> rate_zone(const geo::Zone& zone, const Folder& folder, ExamineOptions options) {
  options.place = DeclaredPlace{zone, zone.describe()};
  DAYMARK_TRY(internal::Examined examined, internal::examine_with_subject(folder, options));
  Dossier part;
  part.exhibits = std::move(examined.exhibits);
  Line out = CheckRater(part, examined.subject).rate(Proof::place).line;
  out.grounds.clear();
  return out;
}

/// A measurement can show that a host is not in one country without showing that it is in another.
/// So if the whole location is not shown, the evidence is examined again for each of its parts.
Outcome<std::vector<PlaceClaim>> place_claims_of(const geo::Zone& zone, const Line& whole,
                                                 const Folder& folder,
                                                 const ExamineOptions& options) {
  const auto is_measured = [](const Ground& ground) { return !ground.finding.words[0].empty(); };
  const bool needs_parts = zone.is_intersection() && whole.state != State::declared &&
                           std::ranges::any_of(whole.grounds, is_measured);
  std::span<const geo::Zone> parts(&zone, 1);
  if (zone.is_intersection()) parts = std::get<std::vector<geo::Zone>>(zone.shape());
  const geo::PlaceNames none;
  std::vector<PlaceClaim> out;
  for (const geo::Zone& part : parts) {
    out.push_back(
        {locate::claim_of(part, options.place_names ? *options.place_names : none), whole});
    if (!needs_parts) continue;
    DAYMARK_TRY(out.back().line, rate_zone(part, folder, options));
  }
  return out;
}

}  // namespace

std::string_view name_of(State state) {
  switch (state) {
    case State::contradicted: return "contradicted";
    case State::proved: return "proved";
    case State::declared: return "declared";
    case State::missing: return "missing";
    case State::differs: return "differs";
    case State::explained: return "explained";
    case State::not_applicable: return "not_applicable";
    case State::untestable: break;
  }
  return "untestable";
}

std::size_t count_of(const Dossier& dossier, State state) {
  std::size_t out = 0;
  for (const std::vector<Line>& lines : dossier.lines)
    out += static_cast<std::size_t>(std::ranges::count(lines, state, &Line::state));
  return out;
}

Outcome<Dossier> make_dossier(Form form, const Folder& folder, const ExamineOptions& options) {
  Dossier out;
  out.form = std::move(form);
  DAYMARK_TRY(internal::Examined examined, internal::examine_with_subject(folder, options));
  out.exhibits = std::move(examined.exhibits);
  const Serials& subject = examined.subject;
  internal::read_statements(folder, subject, options, out);
  CheckRater rater(out, subject);
  for (const Clause& clause : out.form.clauses)
    rater.add_clause(clause);
  if (options.place && form_asks(out.form, Proof::place)) {
    out.presence = rater.rate(Proof::stocktake).line;
    DAYMARK_TRY(out.place_claims, place_claims_of(options.place->zone,
                                                  rater.rate(Proof::place).line, folder, options));
  }
  out.serials.assign(subject.begin(), subject.end());
  std::erase(out.serials, internal::unnamed_accelerator);
  out.named = options.serials;
  out.max_age = options.max_age;
  out.as_of = options.as_of;
  out.trust = options.trust;
  out.files = options.files;
  if (options.place) out.place = options.place->text;
  return out;
}

}  // namespace daymark::dossier
