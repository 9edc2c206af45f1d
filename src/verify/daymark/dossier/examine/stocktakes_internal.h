// Evaluates the stocktakes in the evidence. Each is either a challenge, a list and answers in
// separate files, or one record that contains them all.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "daymark/dossier/context_internal.h"
#include "daymark/inventory/stocktake/cloud_answers.h"
#include "daymark/inventory/stocktake/compare.h"

namespace daymark::dossier::internal {

/// Does not keep the answers in memory, because there may be thousands. Not thread-safe.
class Stocktakes {
 public:
  /// The context must already contain the challenges and lists.
  explicit Stocktakes(Context& context);

  void take(const evidence::NamedContent& answer, Exhibit& out);

  /// Returns the verdict on a cloud's answer if it answers one of the challenges.
  std::optional<stocktake::CloudAnswer> take(const stocktake::CloudAnswers::Files& files,
                                             stocktake::CloudAnswers& cloud);

  /// Adds the findings to the exhibit of each challenge.
  void finish(std::vector<Exhibit>& exhibits) &&;

 private:
  struct Stocktake {
    std::string challenge;  ///< This and `list` are file names.
    std::string list;
    std::optional<stocktake::InventoryComparison> judge;  ///< Empty if the list is missing.
    std::vector<std::string> answers;
    stocktake::Challenge window;  ///< Only its times are set.
    bool has_collateral = false;
  };

  void finish_one(Stocktake& stocktake, Exhibit& out) const;

  Context& context_;
  std::map<Digest, Stocktake> by_challenge_;
};

/// The kinds of files with which quotes are verified.
inline constexpr std::array collateral_kinds{FileKind::collateral, FileKind::certificates};

/// Examines the answers of clouds. The exhibits must stay in place until finish().
class CloudExaminer {
 public:
  explicit CloudExaminer(Context& context);

  /// Takes a file with a quote, or with GPU reports that may belong to one.
  void take(const evidence::NamedContent& file, Exhibit& out);

  /// Verifies each answer, and passes it to the stocktake whose challenge it answers.
  void verify(Stocktakes& stocktakes);

  /// Replaces keys by serials in the postponed stocktakes. All others must be in the history.
  void name_gpus();

  /// Adds the findings. All stocktakes must be in the history by now.
  void finish();

 private:
  stocktake::CloudAnswer verify_alone(const stocktake::CloudAnswers::Files& files);

  Context& context_;
  stocktake::CloudAnswers cloud_;
  std::map<std::string, Exhibit*> exhibits_;
  std::vector<std::shared_ptr<const stocktake::CloudAnswer>> outside_stocktakes_;
};

/// Completes each of Context::postponed_stocktakes from the others, and adds its findings.
void add_postponed_stocktakes(Context& context);

/// Adds the verdict on each machine of an image audit, and says which no longer count. All
/// stocktakes must be in the history.
void add_machine_notes(const stocktake::StocktakeResult& result, const Context& context,
                       Exhibit& out);

/// Removes what Context::later_stocktakes say about GPUs, including that one was missing, which
/// has no date of its own. Invalid answers are still reported.
void exclude_later_stocktakes(const Context& context);

void examine_stocktake_record(const evidence::NamedContent& file, Context& context, Exhibit& out);

/// Adds the findings for the checks `stocktake`, `genuine` and `firmware`, and passes the
/// measurements on to `comparison`.
void add_stocktake_findings(const stocktake::StocktakeResult& judgement, Equipment& equipment,
                            FirmwareFindings& comparison, Exhibit& out);

/// Adds those findings and the ones for `place`, and records each GPU in the history.
void add_stocktake(const stocktake::StocktakeResult& judgement, Context& context, Exhibit& out);

}  // namespace daymark::dossier::internal
