#include "daymark/inventory/stocktake/models.h"

#include <algorithm>
#include <array>
#include <set>
#include <string>

#include "daymark/base/text.h"

namespace daymark::stocktake {

namespace {

struct ModelOfChip {
  std::string_view model;  ///< A word in the model name of a list or driver.
  std::string_view chip;   ///< The prefix of the chip name in its certificate.
};

/// The chips follow the device numbers in NVIDIA's gpu-admin-tools (2025). GB100 and GB102 are
/// Blackwell data centre GPUs. GB202 to GB207 are graphics cards, some of which also sign reports.
constexpr auto chips_of_models = std::to_array<ModelOfChip>({{"H100", "GH1"},
                                                             {"H200", "GH1"},
                                                             {"H800", "GH1"},
                                                             {"H20", "GH1"},
                                                             {"GH200", "GH1"},
                                                             {"B100", "GB1"},
                                                             {"B200", "GB1"},
                                                             {"B300", "GB1"},
                                                             {"GB200", "GB1"},
                                                             {"GB300", "GB1"}});

/// The known chip prefixes in certificates. Other chips are not checked.
constexpr std::array<std::string_view, 3> chips_known{"GH1", "GB1", "GB2"};

/// The words that distinguish models in lists and drivers. The words of one entry are synonyms.
/// Huawei's and AMD's drivers don't use the names on invoices, so only the maker is compared.
constexpr auto nvidia_models = std::to_array<std::array<std::string_view, 2>>({{"H20"},
                                                                               {"H100"},
                                                                               {"H200"},
                                                                               {"H800"},
                                                                               {"GH200"},
                                                                               {"B100"},
                                                                               {"B200", "GB200"},
                                                                               {"B300", "GB300"},
                                                                               {"A100"},
                                                                               {"A800"},
                                                                               {"A30"},
                                                                               {"A40"},
                                                                               {"L20"},
                                                                               {"L40"},
                                                                               {"L40S"},
                                                                               {"V100"}});
constexpr std::array<std::string_view, 5> other_makers{"ASCEND", "ATLAS", "HUAWEI", "INSTINCT",
                                                       "AMD"};

bool is_part_of_word(char c) {
  return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z');
}

/// True if `text`, which is in upper case, contains `word` as a whole word.
bool has_word(std::string_view text, std::string_view word) {
  for (std::size_t at = text.find(word); at < text.size(); at = text.find(word, at + 1)) {
    const std::size_t end = at + word.size();
    const bool begins = at == 0 || !is_part_of_word(text[at - 1]);
    if (begins && (end == text.size() || !is_part_of_word(text[end]))) return true;
  }
  return false;
}

/// Returns the first word of each entry of nvidia_models that appears in the upper-case `text`.
std::set<std::string_view> nvidia_models_in(std::string_view text) {
  std::set<std::string_view> out;
  for (const auto& [name, synonym] : nvidia_models) {
    if (has_word(text, name) || (!synonym.empty() && has_word(text, synonym))) out.insert(name);
  }
  return out;
}

}  // namespace

bool is_other_chip(std::string_view model, std::string_view chip) {
  const auto begins = [&](std::string_view known) { return chip.starts_with(known); };
  if (std::ranges::none_of(chips_known, begins)) return false;
  const std::string text = ascii_upper(model);
  bool is_named = false;
  for (const ModelOfChip& one : chips_of_models) {
    if (!has_word(text, one.model)) continue;
    if (begins(one.chip)) return false;
    is_named = true;
  }
  return is_named;
}

bool is_other_model(std::string_view listed, std::string_view stated) {
  const std::string wanted = ascii_upper(listed);
  const std::string found = ascii_upper(stated);
  // An answer has "not stated" if the driver names no model. The last name is for engineering
  // samples.
  if (found.empty() || found == "NOT STATED" || found == "NVIDIA GRAPHICS DEVICE") return false;
  const std::set<std::string_view> wanted_models = nvidia_models_in(wanted);
  const std::set<std::string_view> found_models = nvidia_models_in(found);
  if (wanted_models.empty()) {
    const auto is_wanted = [&](std::string_view maker) { return has_word(wanted, maker); };
    return !found_models.empty() && !has_word(wanted, "NVIDIA") &&
           std::ranges::any_of(other_makers, is_wanted);
  }
  return std::ranges::none_of(
      found_models, [&](std::string_view model) { return wanted_models.contains(model); });
}

std::size_t chips_per_board(std::string_view chip) {
  // A GB200 or GB300 board has two GPUs. A Hopper module or card has one.
  return chip.starts_with("GH1") ? 1 : 2;
}

}  // namespace daymark::stocktake
