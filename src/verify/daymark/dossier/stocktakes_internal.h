// The stocktakes of a folder: challenge, list and answers, which only together say something, and
// records that have them all.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "daymark/dossier/scene_internal.h"
#include "daymark/inventory/stocktake/compare.h"

namespace daymark::dossier::internal {

/// Keeps no answer: they may be thousands. Not thread-safe.
class Stocktakes {
 public:
  /// Challenges and lists are among the scene's parts.
  explicit Stocktakes(Scene& scene);

  void take(const evidence::NamedContent& answer, Exhibit& out);

  /// Puts what was found to the exhibits of the challenges.
  void finish(std::vector<Exhibit>& exhibits) &&;

 private:
  struct Stocktake {
    std::string challenge;  ///< files
    std::string list;
    std::optional<stocktake::InventoryComparison> judge;  ///< none without a list
    std::vector<std::string> answers;
  };

  void finish_one(Stocktake& stocktake, Exhibit& out) const;

  Scene& scene_;
  std::map<Digest, Stocktake> by_challenge_;
};

void examine_stocktake_record(const evidence::NamedContent& file, Scene& scene, Exhibit& out);

/// Adds findings on the stocktake itself, on genuineness and on firmware.
void add_judgement(const stocktake::StocktakeResult& judgement, Equipment& equipment, Exhibit& out);

}  // namespace daymark::dossier::internal
