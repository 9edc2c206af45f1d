// The options and files that `daymark audit new --audit-image` adds.
#pragma once

#include "audit/translate.h"

#include "daymark/inventory/stocktake/new_stocktake.h"

namespace daymark::cli {

struct ImageOptions {
  std::vector<std::string> measurements;  ///< Empty if no audit image is required.
  std::size_t sample = 0;                 ///< With 0, every machine must answer.
};

void add_image_options(CLI::App& command, ImageOptions& options);

/// Makes the challenge demand the image, draws the sample, and returns the collector's new key.
[[nodiscard]] Outcome<crypto::SecretKey> demand_image(const ImageOptions& options,
                                                      stocktake::Challenge& challenge,
                                                      stocktake::InventoryList& inventory,
                                                      Random& random);

/// Whoever has the key can forge answers. It is not stored in the list, which a record discloses.
[[nodiscard]] std::string collector_key_path(const std::string& challenge_path);

/// Errors: those of read_secret, errc::image_collector_key.
[[nodiscard]] Outcome<crypto::SecretKey> read_collector_key(const std::string& challenge_path,
                                                            const crypto::PublicKey& expected);

/// Names the machines that must boot the image, and the next step.
[[nodiscard]] std::string text_of_machines(const stocktake::NewStocktake& created,
                                           const std::string& challenge_path,
                                           const Session& session);
void add_machines_json(const stocktake::MachineList& machines, nlohmann::ordered_json& out);

}  // namespace daymark::cli
