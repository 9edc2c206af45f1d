// Summarises and prints a firmware comparison. All text is safe to print on a terminal.
#pragma once

#include "daymark/base/phrase.h"
#include "daymark/inventory/firmware/comparison.h"

namespace daymark::measurements {

/// The worst result of any GPU. A GPU that was skipped is undecided.
[[nodiscard]] Match verdict_of(const Inputs& inputs, std::span<const Group> groups);

/// Describes the group's configuration, what was compared, and what is only claimed.
[[nodiscard]] Translated describe(const Group& group);

/// Reports the firmware that has changed since earlier stocktakes. It is empty if none has.
[[nodiscard]] Translated describe_changes(std::span<const Group> groups);

/// Names a GPU that differs, with the indices of the measurements.
[[nodiscard]] Translated describe(const Member& member);

[[nodiscard]] std::string to_text(const Inputs& inputs, std::span<const Group> groups,
                                  Language language);
[[nodiscard]] nlohmann::ordered_json to_json(const Inputs& inputs, std::span<const Group> groups,
                                             Language language);

/// Says what --export wrote and what it left out.
[[nodiscard]] Translated describe_export(const std::string& file, std::size_t exported,
                                         std::size_t groups);

}  // namespace daymark::measurements
