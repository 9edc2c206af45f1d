// Splits the description of an item into words, looks up their meaning, and recognises the names of
// accelerator models.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace daymark::census::internal {

/// Like fold_width(), but also applies to_nfc() and replaces punctuation outside ASCII. "×"
/// becomes "*".
[[nodiscard]] std::string fold_to_ascii(std::string_view text);

/// Returns runs of ASCII letters and digits in upper case, and each other character as a word of
/// its own. Punctuation that ends a clause becomes ",", and a multiplication sign becomes "*".
/// "8xH20" and "H20x8" are split into their factors.
[[nodiscard]] std::vector<std::string> split_words(std::string_view text);

enum class WordMeaning : std::uint8_t {
  none,
  model,         ///< The name of an accelerator model. Only model_at() finds these.
  accelerator,   ///< "GPU"
  platform,      ///< "HGX"
  server,        ///< "server"
  part,          ///< "riser", which is never a property of an accelerator.
  feature,       ///< "fan", which is a part unless it follows a specification such as "24GB".
  general_part,  ///< "adapter", which can also mean an accelerator.
  processor,     ///< "Xeon"
  // The following meanings end a clause.
  clause,    ///< A comma or a parenthesis.
  contents,  ///< "with"
  purpose,   ///< "for"
};

struct KnownWords {
  WordMeaning meaning = WordMeaning::none;
  std::size_t words = 1;
};

/// Looks up the longest known phrase at the start of `words`, which must not be empty.
[[nodiscard]] KnownWords meaning_at(std::span<const std::string> words);

/// Returns the number of ASCII digits at the start of `word`.
[[nodiscard]] std::size_t leading_digits(std::string_view word);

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
