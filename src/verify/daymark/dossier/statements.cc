#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/crypto/ports.h"
#include "daymark/dossier/answers.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/statements_internal.h"
#include "daymark/dossier/summary.h"
#include "daymark/inventory/firmware/errors.h"

namespace daymark::dossier::internal {

namespace {

constexpr std::size_t difference_id_size = 16;

/// The reasons of findings that are irrelevant to the dossier's GPUs.
constexpr std::array silent_reasons{errc::dossier_other_chips, errc::dossier_no_references,
                                    errc::dossier_collector,   errc::dossier_beacon_place,
                                    errc::dossier_unbound,     errc::dossier_rehearsal,
                                    errc::measurements_alone};

/// The findings of a challenge also depend on answers, which are files of their own.
std::string hashes_behind(const Exhibit& exhibit, const std::vector<Exhibit>& exhibits) {
  std::set<std::string> out{to_hex(exhibit.sha256)};
  if (exhibit.kind == FileKind::stocktake_challenge) {
    for (const Exhibit& one : exhibits)
      if (one.kind == FileKind::stocktake_answer) out.insert(to_hex(one.sha256));
  }
  return fmt::to_string(fmt::join(out, " "));
}

/// The ID depends on everything that makes the difference, so that an explanation cannot carry over
/// to another file, another cause or more GPUs.
std::optional<Difference> difference_in(const Exhibit& exhibit, const Finding& finding,
                                        const std::vector<Exhibit>& exhibits) {
  Difference out;
  for (const Support& one : finding.supports)
    if (one.basis->differing() > 0) out.serials.push_back(one.serial);
  // GPUs that are not on the list have no supports.
  if (out.serials.empty() && (finding.bearing != Bearing::denies || is_beyond_explanation(finding)))
    return std::nullopt;
  std::ranges::sort(out.serials);
  out.serials.erase(std::ranges::unique(out.serials).begin(), out.serials.end());
  std::string named =
      fmt::format("{} {} {}", kind_of(finding.proof).name, static_cast<unsigned>(finding.reason),
                  hashes_behind(exhibit, exhibits));
  for (const std::string& serial : out.serials)
    named += "\n" + serial;
  out.id = to_hex(crypto::sha256(bytes_of(named))).substr(0, difference_id_size);
  return out;
}

std::vector<Difference> differences_in(const std::vector<Exhibit>& exhibits) {
  std::vector<Difference> out;
  std::set<Digest> seen;
  for (std::size_t i = 0; i < exhibits.size(); ++i) {
    // A copy of a file has the same differences.
    if (exhibits[i].findings.empty() || !seen.insert(exhibits[i].sha256).second) continue;
    for (std::size_t j = 0; j < exhibits[i].findings.size(); ++j) {
      std::optional<Difference> one = difference_in(exhibits[i], exhibits[i].findings[j], exhibits);
      if (!one) continue;
      one->exhibit = i;
      one->finding = j;
      out.push_back(*std::move(one));
    }
  }
  return out;
}

/// Applies one answers file.
class AnswersReader {
 public:
  AnswersReader(std::size_t exhibit, const Answers& answers, const ExamineOptions& options,
                Dossier& out)
      : index_(exhibit),
        exhibit_(out.exhibits[exhibit]),
        answers_(answers),
        options_(options),
        out_(out) {}

  void read(const Serials& subject) {
    if (!answers_.form.empty() && answers_.form != out_.form.name)
      return complain(errc::dossier_other_form, answers_.form);
    for (const WrittenAnswer& answer : answers_.answers)
      take_answer(answer, subject);
    if (answers_.not_applicable.empty() && answers_.explanations.empty()) return;
    if (time() > options_.as_of) return complain(errc::dossier_later, answers_.date);
    if (options_.as_of - time() > options_.max_age)
      return complain(errc::dossier_too_old, answers_.date);
    for (const WrittenAnswer& answer : answers_.explanations)
      take_explanation(answer);
    for (const WrittenAnswer& answer : answers_.not_applicable)
      take_exemption(answer);
  }

 private:
  void complain(Errc problem, const std::string& words) {
    if (exhibit_.problem == Errc{}) exhibit_.problem = problem;
    std::string& all =
        exhibit_.problem == problem ? exhibit_.problem_words : exhibit_.other_problems[problem];
    all += (all.empty() ? "" : ", ") + words;
  }

  void take_answer(const WrittenAnswer& answer, const Serials& subject) {
    if (out_.form.find(answer.clause) == nullptr)
      return complain(errc::dossier_other_clause, answer.clause);
    Finding written = finding_of(Proof::statement, Bearing::declares, errc::dossier_written);
    written.words = answer.text;
    written.by = answers_.by + ", " + answers_.date;
    written.clause = answer.clause;
    support(written, subject,
            evidence::Basis::reported(evidence::Source::third_party, Level::declared, time()));
    restrict_to_dossier(written, subject, options_);
    written.files = attach(answer);
    exhibit_.findings.push_back(std::move(written));
  }

  void take_explanation(const WrittenAnswer& answer) {
    bool is_found = false;
    for (Difference& difference : out_.differences) {
      if (difference.id != answer.clause) continue;
      difference.explanations.push_back(statement_of(answer));
      is_found = true;
    }
    if (!is_found) complain(errc::dossier_no_difference, answer.clause);
  }

  void take_exemption(const WrittenAnswer& answer) {
    const Proof proof = proof_named(answer.clause)->proof;
    if (!form_asks(out_.form, proof)) return complain(errc::dossier_other_clause, answer.clause);
    const Exhibit* const against = file_that_applies(out_.exhibits, proof);
    out_.exemptions.push_back({proof, statement_of(answer), against ? against->name : ""});
  }

  Statement statement_of(const WrittenAnswer& answer) {
    return {index_, answer.text, answers_.by + ", " + answers_.date, attach(answer)};
  }

  /// The date has no time zone, and a day begins up to 14 hours earlier in the east than in UTC.
  [[nodiscard]] UnixMillis time() const {
    const UnixMillis day = from_rfc3339(answers_.date + "T00:00:00Z").value_or(UnixMillis{});
    return day - hours(14) <= options_.as_of ? std::min(day, options_.as_of) : day;
  }

  /// Returns the attachments that can be sent with the page.
  std::vector<std::string> attach(const WrittenAnswer& answer) {
    std::vector<std::string> out;
    for (const std::string& file : answer.files) {
      const auto found = std::ranges::find(out_.exhibits, file, &Exhibit::name);
      if (found == out_.exhibits.end() || found->size == 0 || found->kind == FileKind::secret_key) {
        complain(errc::dossier_attachment, file);
        continue;
      }
      if (!is_sent(*found)) found->kind = FileKind::attachment;
      out.push_back(file);
      exhibit_.beside.push_back(file);
    }
    return out;
  }

  std::size_t index_;
  Exhibit& exhibit_;
  const Answers& answers_;
  const ExamineOptions& options_;
  Dossier& out_;
};

}  // namespace

const Exhibit* file_that_applies(const std::vector<Exhibit>& exhibits, Proof proof) {
  const auto applies = [&](const Finding& finding) {
    const bool is_about_it =
        finding.proof == proof || (needs_enrolment(proof) && needs_enrolment(finding.proof));
    return is_about_it && (finding.bearing != Bearing::open ||
                           std::ranges::count(silent_reasons, finding.reason) == 0);
  };
  const auto found = std::ranges::find_if(
      exhibits, [&](const Exhibit& one) { return std::ranges::any_of(one.findings, applies); });
  return found == exhibits.end() ? nullptr : &*found;
}

void read_statements(const Folder& folder, const Serials& subject, const ExamineOptions& options,
                     Dossier& out) {
  out.differences = differences_in(out.exhibits);
  for (std::size_t i = 0; i < out.exhibits.size(); ++i) {
    Exhibit& exhibit = out.exhibits[i];
    if (exhibit.kind != FileKind::answers) continue;
    const auto content = folder.read(exhibit.name);
    const auto answers = content && crypto::sha256(*content) == exhibit.sha256
                             ? parse_answers(text_of(*content), exhibit.name)
                             : Outcome<Answers>(refuse(errc::file_not_read, exhibit.name));
    if (answers) {
      AnswersReader(i, *answers, options, out).read(subject);
    } else {
      exhibit.problem = answers.error().error.code;
      exhibit.problem_words = answers.error().detail;
    }
  }
}

}  // namespace daymark::dossier::internal
