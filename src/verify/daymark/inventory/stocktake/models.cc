#include "daymark/inventory/stocktake/models.h"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <vector>

#include "daymark/base/text.h"
#include "daymark/inventory/list/model_names_internal.h"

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
constexpr std::array<std::string_view, 4> chips_known{"GH1", "GB1", "GB2", "Ascend"};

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

bool has_model_word(const std::vector<std::string>& words, std::string_view word) {
  return std::ranges::find(words, word) != words.end();
}

/// Returns the first word of each entry of nvidia_models that is among `words`.
std::set<std::string_view> nvidia_models_in(const std::vector<std::string>& words) {
  std::set<std::string_view> out;
  for (const auto& [name, synonym] : nvidia_models)
    if (has_model_word(words, name) || has_model_word(words, synonym)) out.insert(name);
  return out;
}

bool names_other_maker(const std::vector<std::string>& words) {
  const auto is_named = [&](std::string_view maker) { return has_model_word(words, maker); };
  return nvidia_models_in(words).empty() && !is_named("NVIDIA") &&
         std::ranges::any_of(other_makers, is_named);
}

/// A BMC or driver may give the chip, such as GH100, in place of the model.
bool names_its_chip(const std::vector<std::string>& model, const std::vector<std::string>& stated) {
  return std::ranges::any_of(chips_of_models, [&](const ModelOfChip& one) {
    const auto is_chip = [&](const std::string& word) {
      return word.size() == one.chip.size() + 2 && word.starts_with(one.chip);
    };
    return has_model_word(model, one.model) && std::ranges::any_of(stated, is_chip);
  });
}

}  // namespace

bool is_other_chip(std::string_view model, std::string_view chip) {
  const auto begins = [&](std::string_view known) { return chip.starts_with(known); };
  const std::vector<std::string> words = census::internal::split_words(model);
  // Every other signer has a certificate from NVIDIA, even an ERoT, which names no GPU.
  if (!chip.empty() && !begins("Ascend") && names_other_maker(words)) return true;
  if (std::ranges::none_of(chips_known, begins)) return false;
  bool is_named = false;
  for (const ModelOfChip& one : chips_of_models) {
    if (!has_model_word(words, one.model)) continue;
    if (begins(one.chip)) return false;
    is_named = true;
  }
  return is_named;
}

bool is_other_model(std::string_view listed, std::string_view stated) {
  const std::vector<std::string> wanted = census::internal::split_words(listed);
  const std::string found = ascii_upper(stated);
  // An answer has "not stated" if the driver names no model. The last name is for engineering
  // samples.
  if (found.empty() || found == "NOT STATED" || found == "NVIDIA GRAPHICS DEVICE") return false;
  const std::set<std::string_view> wanted_models = nvidia_models_in(wanted);
  const std::vector<std::string> words = census::internal::split_words(stated);
  const std::set<std::string_view> found_models = nvidia_models_in(words);
  if (wanted_models.empty()) return !found_models.empty() && names_other_maker(wanted);
  if (found_models.empty()) return !names_its_chip(wanted, words);
  return std::ranges::none_of(
      found_models, [&](std::string_view model) { return wanted_models.contains(model); });
}

std::string model_of_pci_id(std::string_view pci_id) {
  const std::string_view table = census::internal::catalog_pci_models();
  const std::size_t found = table.find(pci_id);
  if (found == std::string_view::npos) return "PCI device " + std::string(pci_id);
  const std::string_view line = table.substr(table.rfind('\n', found) + 1);
  return std::string(line.substr(0, line.find(',')));
}

std::size_t chips_per_board(std::string_view chip) {
  // A GB200 or GB300 board has two GPUs. A Hopper module or card has one, and one ERoT.
  return chip.starts_with("GH1") || chip.starts_with("CEC") ? 1 : 2;
}

}  // namespace daymark::stocktake
