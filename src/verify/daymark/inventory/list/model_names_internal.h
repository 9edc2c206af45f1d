// Recognises the names of accelerator models in a text.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace daymark::census::internal {

/// Returns the column `chip` of data/catalog/chips.csv, separated by semicolons.
[[nodiscard]] std::string_view catalog_chip_names();

/// A header line, and then a line such as "NVIDIA A100 80GB,10de:20b2;10de:20b5" for each model.
[[nodiscard]] std::string_view catalog_pci_models();

struct ModelName {
  std::string type;       ///< Such as "H20" or "ASCEND910B".
  std::size_t words = 1;  ///< The number of words that the name occupies.
  /// False for a product whose driver may report another name, as an Atlas card reports its chip.
  bool is_chip = true;
};

/// Returns the model whose name begins at the first of `words`, which come from split_words().
[[nodiscard]] std::optional<ModelName> model_at(std::span<const std::string> words);

/// Returns the type of every chip that the text names, even if it describes something else.
[[nodiscard]] std::vector<std::string> chip_types_in(std::string_view text);

}  // namespace daymark::census::internal
