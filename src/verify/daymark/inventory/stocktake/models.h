// Decides whether two names can refer to the same GPU model.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace daymark::stocktake {

/// True if a model name contradicts the chip in a certificate. False if either is unknown.
[[nodiscard]] bool is_other_chip(std::string_view model, std::string_view chip);

/// True if the host reports a model other than the listed one. False if the listed model is
/// unknown.
[[nodiscard]] bool is_other_model(std::string_view listed, std::string_view stated);

/// Returns the model with a PCI ID such as "10de:2329", or else a description with that ID.
[[nodiscard]] std::string model_of_pci_id(std::string_view pci_id);

/// Returns how many certified chips of this kind can share a board, and therefore a serial.
[[nodiscard]] std::size_t chips_per_board(std::string_view chip);

}  // namespace daymark::stocktake
