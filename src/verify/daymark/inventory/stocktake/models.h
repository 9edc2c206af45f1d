// Which names of accelerators can be those of one model.
#pragma once

#include <cstddef>
#include <string_view>

namespace daymark::stocktake {

/// Whether a model's name and a certified chip contradict each other; false wherever either is
/// unknown here.
[[nodiscard]] bool is_other_chip(std::string_view model, std::string_view chip);

/// Whether the model that a host states is not the one on the list; false where the list names no
/// model that is known here.
[[nodiscard]] bool is_other_model(std::string_view listed, std::string_view stated);

/// How many certified chips of this kind can share one board, and so one serial.
[[nodiscard]] std::size_t chips_per_board(std::string_view chip);

}  // namespace daymark::stocktake
