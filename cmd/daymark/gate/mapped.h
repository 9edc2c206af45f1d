// gate run --mapped: compares the code that a job maps with the lists of approved programs.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "common/session.h"

#include "daymark/gate/mapped_watch.h"

namespace daymark::cli {

struct GateMappedOptions {
  std::string mode;  ///< "note", "refuse", or empty
};

void add_gate_mapped(CLI::App& command, GateMappedOptions& options);

struct MappedSetting {
  std::vector<std::string> lists;
  std::string cache;
  std::function<void(const gate::CodeNote&)> note;
};

/// Returns null without --mapped. Errors: errc::usage_wrong for "refuse" without a list, and those
/// of gate::MappedWatch::make.
[[nodiscard]] Outcome<std::unique_ptr<gate::MappedWatch>> mapped_watch(
    const GateMappedOptions& options, const MappedSetting& setting, governor::Client& governor);

/// A line for the --log file.
[[nodiscard]] nlohmann::ordered_json to_json(const gate::CodeNote& note);
[[nodiscard]] std::string to_text(const gate::CodeNote& note, Language language);

}  // namespace daymark::cli
