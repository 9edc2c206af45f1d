#include "daymark/catalog/cards.h"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>

#include "daymark/base/input/cell_number.h"
#include "daymark/base/text.h"

namespace daymark::catalog {

namespace {

/// The A30 and the RTX PRO 6000 have four units of compute and memory. The other GPUs with MIG have
/// seven units of compute and eight of memory.
bool is_profile_of_four_units(const MigSlices& one) {
  const bool is_a30 = one.memory_gb == 6 * one.compute;
  return is_a30 || (one.compute > 1 && one.memory_gb == 24 * one.compute);
}

/// True for a profile with one unit of compute and two of memory, of which a GPU holds four.
bool has_double_memory(const MigSlices& one, bool is_40gb, std::string_view model) {
  if (one.compute != 1) return false;
  if (one.memory_gb == 10) return is_40gb;
  if (one.memory_gb == 23) return false;  // The smallest profile of the B200.
  if (model.contains("b300")) return one.memory_gb > 40;
  return one.memory_gb >= 20;
}

/// "1g.10gb" exists on GPUs with 80 GB, which hold seven, and with 40 GB, which hold four.
bool are_slices_of_40gb(std::span<const MigSlices> slices, std::string_view model) {
  const bool has_small_profile = std::ranges::any_of(slices, [](const MigSlices& one) {
    return one.memory_gb == 5 * one.compute || (one.compute == 3 && one.memory_gb == 20);
  });
  return has_small_profile || model.contains("40g");
}

constexpr std::uint32_t units_rounded_up(std::uint32_t units, std::uint32_t per_gpu) {
  return (units + per_gpu - 1) / per_gpu;
}

std::optional<std::uint32_t> gpus_of_seven_units(std::span<const MigSlices> slices,
                                                 std::string_view model) {
  const bool is_40gb = are_slices_of_40gb(slices, model);
  std::uint32_t compute = 0;
  std::uint32_t memory = 0;
  std::uint32_t least = 0;
  std::uint32_t if_uniform = 0;  // The result if each GPU is filled with one profile.
  bool can_be_uniform = true;
  for (const MigSlices& one : slices) {
    const bool is_double = has_double_memory(one, is_40gb, model);
    const std::uint32_t per_gpu = is_double ? 4 : 7 / one.compute;
    const std::uint32_t memory_units = one.compute == 7 ? 8 : one.compute == 3 ? 4 : one.compute;
    compute += one.compute * one.count;
    memory += (is_double ? 2 : memory_units) * one.count;
    least = std::max(least, units_rounded_up(one.count, per_gpu));
    if_uniform += one.count / per_gpu;
    can_be_uniform = can_be_uniform && one.count % per_gpu == 0;
  }
  least = std::max({least, units_rounded_up(compute, 7), units_rounded_up(memory, 8)});
  const bool is_full =
      compute == 7 * least || memory == 8 * least || (can_be_uniform && if_uniform == least);
  return is_full ? std::optional(least) : std::nullopt;
}

}  // namespace

unsigned dies_per_card(std::string_view model) {
  const std::string name = ascii_lower(model);
  return name.contains("mi250") || name.contains("910c") ? 2 : 1;
}

bool is_die_name(std::string_view name) {
  return ascii_lower(name).contains("mi250") || name == "Ascend910" || name == "Ascend Ascend910" ||
         name == "Ascend910-Ascend-V1";
}

bool is_amd_die_id(std::string_view id) {
  return id == "0x7408" || id == "0x740c";
}

std::string card_name(std::string_view die_name, std::size_t dies) {
  if (dies == 1 || die_name.empty() || dies_per_card(die_name) == dies)
    return std::string(die_name);
  return dies == 2 && is_die_name(die_name) ? "Ascend 910C" : fmt::format("{} x{}", die_name, dies);
}

bool is_virtual_gpu(std::string_view name) {
  if (name.size() < 3 || !std::string_view("ABCQ").contains(name.back())) return false;
  const std::size_t dash = name.find_last_not_of("0123456789", name.size() - 2);
  return (name.starts_with("GRID") || name.starts_with("NVIDIA")) && dash + 2 < name.size() &&
         name[dash] == '-';
}

bool is_mig_uuid(std::string_view uuid) {
  return starts_with_ignore_case(uuid, "MIG-");
}

std::optional<MigSlices> find_mig_profile(std::string_view name, std::uint32_t count) {
  const std::string text = ascii_lower(name);
  const auto is_digit_at = [&](std::size_t at) {
    return at < text.size() && text[at] >= '0' && text[at] <= '9';
  };
  for (std::size_t g = 0; (g = text.find('g', g + 1)) != std::string::npos;) {
    if (!std::string_view("12347").contains(text[g - 1]) || (g > 1 && is_digit_at(g - 2))) continue;
    const std::size_t from = is_digit_at(g + 1) ? g + 1 : g + 2;
    std::size_t end = from;
    while (is_digit_at(end))
      ++end;
    if (end == from || text.compare(end, 1, "g") != 0) continue;
    const std::string_view suffix = std::string_view(text).substr(end);
    const bool is_special = suffix.contains("me") || text.substr(0, g - 1).ends_with("c.");
    const auto memory = read_whole_number(text.substr(from, std::min(end - from, 4UZ)));
    return MigSlices{static_cast<std::uint32_t>(text[g - 1] - '0'),
                     static_cast<std::uint32_t>(memory.value_or(0)), count, g - 1, is_special};
  }
  return std::nullopt;
}

std::optional<std::uint32_t> gpus_behind_mig(std::span<const MigSlices> slices,
                                             std::string_view model) {
  if (std::ranges::any_of(slices, &MigSlices::is_special)) return std::nullopt;
  const std::string name = ascii_lower(model);
  if (!name.contains("rtx") && std::ranges::none_of(slices, is_profile_of_four_units))
    return gpus_of_seven_units(slices, name);
  std::uint32_t units = 0;
  for (const MigSlices& one : slices)
    units += one.compute * one.count;
  return units % 4 == 0 ? std::optional(units / 4) : std::nullopt;
}

std::uint32_t amd_partitions_per_gpu(std::string_view name, std::string_view model) {
  std::string mode = ascii_lower(name);
  const std::string chip = ascii_lower(model);
  std::ranges::replace_if(mode, [](char c) { return c == '-' || c == '.'; }, '_');
  for (const auto part : std::views::split(mode, '_')) {
    const std::string_view word(part.begin(), part.end());
    if (word == "dpx") return 2;
    if (word == "tpx") return 3;
    if (word == "qpx") return 4;
    // CPX makes one partition of each compute die. The Rubin CPX is a whole GPU of NVIDIA's.
    if (word == "cpx" && !chip.contains("rubin"))
      return chip.contains("mi300a") ? 6 : chip.contains("mi308") ? 4 : 8;
  }
  return 1;
}

}  // namespace daymark::catalog
