#include "daymark/inventory/list/vocabulary.h"

#include <algorithm>
#include <array>
#include <optional>
#include <vector>

#include <fmt/format.h>

#include "daymark/base/input/cell_number.h"
#include "daymark/base/input/cell_words.h"
#include "daymark/base/input/table_reader.h"
#include "daymark/base/input/unicode_nfc.h"
#include "daymark/base/text.h"
#include "daymark/inventory/list/list.h"
#include "daymark/inventory/list/model_kind.h"
#include "daymark/inventory/list/model_names_internal.h"

namespace daymark::census {

namespace {

constexpr auto makers = std::to_array<std::array<std::string_view, 2>>({{"nvidia", "nvidia"},
                                                                        {"amd", "amd"},
                                                                        {"advanced micro", "amd"},
                                                                        {"huawei", "huawei"},
                                                                        {"华为", "huawei"},
                                                                        {"華為", "huawei"},
                                                                        {"intel", "intel"},
                                                                        {"habana", "intel"},
                                                                        {"cambricon", "cambricon"},
                                                                        {"寒武纪", "cambricon"},
                                                                        {"kunlun", "kunlunxin"},
                                                                        {"昆仑", "kunlunxin"}});

struct StatusWord {
  std::string_view word;
  Whereabouts means;
};

/// The first entry that matches a status decides its meaning.
constexpr auto status_words = std::to_array<StatusWord>({
    {"decommission", Whereabouts::gone},
    {"retired", Whereabouts::gone},
    {"sold", Whereabouts::gone},
    {"scrap", Whereabouts::gone},
    {"dispos", Whereabouts::gone},
    {"lost", Whereabouts::gone},
    {"stolen", Whereabouts::gone},
    {"报废", Whereabouts::gone},
    {"報廢", Whereabouts::gone},
    {"rma", Whereabouts::repaired},
    {"return", Whereabouts::repaired},
    {"repair", Whereabouts::repaired},
    {"fail", Whereabouts::repaired},
    {"faulty", Whereabouts::repaired},
    {"broken", Whereabouts::repaired},
    {"defect", Whereabouts::repaired},
    {"维修", Whereabouts::repaired},
    {"維修", Whereabouts::repaired},
    {"返修", Whereabouts::repaired},
    {"故障", Whereabouts::repaired},
    {"spare", Whereabouts::stored},
    {"stock", Whereabouts::stored},
    {"stor", Whereabouts::stored},
    {"inventory", Whereabouts::stored},
    {"planned", Whereabouts::stored},
    {"staged", Whereabouts::stored},
    {"transit", Whereabouts::stored},
    {"shipped", Whereabouts::stored},
    {"offline", Whereabouts::stored},
    {"备件", Whereabouts::stored},
    {"備件", Whereabouts::stored},
    {"active", Whereabouts::in_use},
    {"in use", Whereabouts::in_use},
    {"production", Whereabouts::in_use},
    {"deployed", Whereabouts::in_use},
    {"installed", Whereabouts::in_use},
    {"online", Whereabouts::in_use},
    {"在用", Whereabouts::in_use},
    {"在线", Whereabouts::in_use},
    {"离线", Whereabouts::stored},
    {"已规划", Whereabouts::stored},
    {"オフライン", Whereabouts::stored},
    {"退役", Whereabouts::gone},
    {"廃止", Whereabouts::gone},
    {"非アクティブ", Whereabouts::unknown},
    {"アクティブ", Whereabouts::in_use},
});

bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

bool is_letter(char c) {
  return ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z';
}

/// L40S continues L40, and Ascend910B4 continues Ascend910B, but L40 does not continue L4.
bool continues(std::string_view longer, std::string_view shorter) {
  return longer.starts_with(shorter) &&
         (longer.size() == shorter.size() || is_letter(longer[shorter.size()]) ||
          is_letter(shorter.back()));
}

bool all_digits(std::string_view text) {
  return !text.empty() && std::ranges::all_of(text, is_digit);
}

struct Scientific {
  std::string whole;
  std::string fraction;
  std::size_t power = 0;
};

/// Parses a number such as "1.65282E+12".
std::optional<Scientific> scientific(std::string_view text) {
  const std::size_t exponent = text.find_first_of("eE");
  if (exponent == std::string_view::npos) return std::nullopt;
  const std::string_view digits = text.substr(0, exponent);
  std::string_view power = text.substr(exponent + 1);
  const std::size_t point = std::min(digits.find_first_of(".,"), digits.size());
  Scientific out{std::string(digits.substr(0, point)), {}, 0};
  if (point < digits.size()) out.fraction = digits.substr(point + 1);
  if (!power.starts_with('+')) return std::nullopt;
  power.remove_prefix(1);
  const bool is_number = all_digits(out.whole) && out.whole.size() == 1 && all_digits(power) &&
                         power.size() <= 2 && (out.fraction.empty() || all_digits(out.fraction));
  if (!is_number) return std::nullopt;
  for (const char c : power)
    out.power = out.power * 10 + static_cast<std::size_t>(c - '0');
  return out;
}

/// True if a word starts with `beginning`. "normal" does not match "rma", nor "inactive" "active".
bool has_word_prefix(std::string_view text, std::string_view beginning) {
  for (std::size_t at = text.find(beginning); at != std::string_view::npos;
       at = text.find(beginning, at + 1)) {
    if (at == 0 || !is_letter(text[at - 1])) return true;
  }
  return false;
}

}  // namespace

std::string_view name_of(ListKind kind) {
  constexpr std::array<std::string_view, list_kind_count + 1> names{
      "list", "table", "NetBox", "nvidia-smi", "Slurm", "Kubernetes", "returned board"};
  return names.at(static_cast<std::size_t>(kind));
}

std::string_view name_of(Fact fact) {
  constexpr std::array<std::string_view, fact_count> names{
      "vendor", "model", "serial", "uuid", "host", "site", "rack", "status", "successor"};
  return names.at(static_cast<std::size_t>(fact));
}

std::string clean_value(std::string_view text) {
  const std::string out(trimmed(sanitise(text, {.replacement = ' '})));
  return is_missing_value(out) ? std::string() : out;
}

std::string shortened(std::string_view text, std::size_t most) {
  return sanitise(utf8_prefix(text, most), {.replacement = ' '}) + (text.size() > most ? "…" : "");
}

std::string counted(std::size_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

std::string type_of(std::string_view model) {
  return classify_item(model).type;
}

bool names_accelerator(std::string_view words) {
  const ItemClass item = classify_item(words);
  return item.kind == ItemKind::accelerator || !item.type.empty();
}

bool names_machine(std::string_view model) {
  const ItemClass item = classify_item(model);
  return item.kind == ItemKind::server || item.is_platform;
}

bool are_other_models(std::string_view a, std::string_view b) {
  const std::vector<std::string> first = internal::chip_types_in(a);
  const std::vector<std::string> second = internal::chip_types_in(b);
  if (first.empty() || second.empty()) return false;
  return !continues(first[0], second[0]) && !continues(second[0], first[0]);
}

std::string maker_of(std::string_view vendor) {
  const std::string plain = ascii_lower(vendor);
  const auto* const found =
      std::ranges::find_if(makers, [&](const auto& maker) { return plain.contains(maker[0]); });
  return found == makers.end() ? std::string() : std::string((*found)[1]);
}

std::string normal_words(std::string_view text) {
  std::string out;
  bool is_after_gap = false;
  for (const char c : internal::fold_to_ascii(text)) {
    const bool is_kept = is_letter(c) || is_digit(c) || static_cast<unsigned char>(c) >= 0x80;
    if (is_after_gap && is_digit(c) && !out.empty() && is_digit(out.back())) out += '-';
    if (is_kept) out += ascii_lower(c);
    is_after_gap = !is_kept;
  }
  return out;
}

std::string normal_uuid(std::string_view text) {
  constexpr std::string_view prefix = "gpu";
  std::string out = normal_words(text);
  std::erase(out, '-');
  if (out.starts_with(prefix)) out.erase(0, prefix.size());
  return out;
}

std::string normal_host(std::string_view text) {
  const std::string out = ascii_lower(to_nfc(trimmed(text)));
  const bool is_address =
      std::ranges::all_of(out, [](char c) { return is_digit(c) || c == '.'; }) || out.contains(':');
  return is_address ? out : out.substr(0, out.find('.'));
}

std::string unformatted(std::string_view serial) {
  // Spaces are left, because serials are compared without them.
  if (std::string out = digits_of_whole_number(serial); !out.empty() && !serial.contains(' '))
    return out;
  const auto number = scientific(serial);
  if (!number || number->fraction.size() != number->power) return std::string(serial);
  return number->whole + number->fraction;
}

bool is_rounded(std::string_view serial) {
  const auto number = scientific(serial);
  return number && number->fraction.size() < number->power;
}

Whereabouts whereabouts_of(std::string_view status) {
  const std::string plain = ascii_lower(status);
  const auto* const found = std::ranges::find_if(
      status_words, [&](const StatusWord& one) { return has_word_prefix(plain, one.word); });
  return found == status_words.end() ? Whereabouts::unknown : found->means;
}

std::string host_of_file(std::string_view path) {
  constexpr auto tools = std::to_array<std::string_view>({"nvidia-smi", "nvidia_smi"});
  constexpr auto general = std::to_array<std::string_view>(
      {"nvidia", "smi", "gpu", "gpus", "out", "output", "xml", "inventory", "stdin"});
  constexpr std::string_view between = "-_. ";
  path.remove_prefix(std::min(path.find_last_of('/') + 1, path.size()));
  std::string name(path.substr(0, path.find_last_of('.')));
  for (const std::string_view tool : tools) {
    const std::size_t at = ascii_lower(name).find(tool);
    if (at != std::string::npos) name.erase(at, tool.size());
  }
  const std::size_t from = name.find_first_not_of(between);
  if (from == std::string::npos) return {};
  name = name.substr(from, name.find_last_not_of(between) + 1 - from);
  return std::ranges::find(general, ascii_lower(name)) == general.end() ? name : std::string();
}

}  // namespace daymark::census
