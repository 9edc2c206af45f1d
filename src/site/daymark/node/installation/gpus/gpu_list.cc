#include "daymark/node/installation/gpus/gpu_list.h"

#include <algorithm>
#include <filesystem>

#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::installation {

namespace {

std::string pending_file(const Directory& directory, std::string_view gpu_name) {
  return directory.chip(gpu_name) + "/pending";
}

Outcome<SavedGpu> parse_saved_gpu(const std::string& file) {
  DAYMARK_TRY(const std::string text, read_text(file, state_file_size_max));
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(text, {file}));
  SavedGpu out;
  DAYMARK_TRY(out.id, required_text(document.root(), "chip"));
  DAYMARK_TRY(out.state, required_text(document.root(), "state"));
  if (const auto absent = document.root().find("absent")) {
    DAYMARK_TRY(out.absent, absent->boolean());
  }
  if (const auto fault = document.root().find("not_metered"))
    out.hangs = required_text(*fault, "reason").value_or("") == "hanging";
  return out;
}

}  // namespace

Outcome<void> mark_pending(const Directory& directory, std::string_view gpu_name,
                           const std::string& reason) {
  return write_text(pending_file(directory, gpu_name), reason + "\n");
}

void clear_pending(const Directory& directory, std::string_view gpu_name) {
  std::error_code none;
  std::filesystem::remove(pending_file(directory, gpu_name), none);
}

std::string pending_reason(const Directory& directory, std::string_view gpu_name) {
  const std::string text =
      read_text(pending_file(directory, gpu_name), state_file_size_max).value_or("");
  return sanitise(trim(text));
}

SavedGpu read_saved_gpu(const Directory& directory, std::string_view gpu_name) {
  return parse_saved_gpu(directory.state(gpu_name)).value_or(SavedGpu{});
}

bool is_retired(const Directory& directory, std::string_view gpu_name) {
  const SavedGpu saved = read_saved_gpu(directory, gpu_name);
  if (saved.state != "released") return false;
  if (saved.absent) return true;
  const Settings settings = read_settings(directory).value_or(Settings{});
  const auto chip = std::ranges::find(settings.chips, gpu_name, &GovernedChip::name);
  return chip != settings.chips.end() && !chip->part_of.empty();
}

std::vector<device::EnrolledGpu> enrolled_gpus(const Directory& directory,
                                               const std::vector<GovernedChip>& chips) {
  std::vector<device::EnrolledGpu> out(chips.size());
  for (std::size_t i = 0; i < chips.size(); ++i) {
    const GovernedChip& chip = chips[i];
    if (chip.is_simulated()) continue;
    out[i] = {chip.serial, chip.uuid, chip.pci,
              read_saved_gpu(directory, chip.name).state == "released"};
  }
  return out;
}

std::vector<std::string> extra_entries_of(const std::vector<GovernedChip>& chips,
                                          std::string_view gpu_name) {
  std::vector<std::string> out;
  for (const GovernedChip& chip : chips)
    if (chip.part_of == gpu_name) out.push_back(chip.name);
  return out;
}

std::size_t devices_of_entry(const Settings& settings, const Context& context,
                             std::string_view gpu_name) {
  const auto chip = std::ranges::find(settings.chips, gpu_name, &GovernedChip::name);
  if (chip == settings.chips.end() || !chip->part_of.empty()) return 1;
  std::size_t out = chip->devices;
  for (const std::string& name : extra_entries_of(settings.chips, gpu_name))
    if (out > 1 && std::ranges::count(context.chips, name, &ContextChip::name) != 0) --out;
  return out;
}

ContextChip saved_context_chip(const Directory& directory, const GovernedChip& chip) {
  ContextChip out{chip.name, read_saved_gpu(directory, chip.name).id, directory.socket(chip.name)};
  out.serial = chip.serial;
  return out;
}

std::vector<ContextChip> retired_gpus(const Directory& directory) {
  const Settings settings = read_settings(directory).value_or(Settings{});
  std::vector<ContextChip> out;
  for (const GovernedChip& chip : settings.chips) {
    if (is_retired(directory, chip.name)) out.push_back(saved_context_chip(directory, chip));
  }
  return out;
}

}  // namespace daymark::installation
