// The summary that `daymark up` prints once everything is running.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

#include "daymark/base/error_table.h"
#include "daymark/base/units.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"

namespace daymark::cli {

struct UpReport {
  const installation::Directory& directory;
  const installation::Settings& settings;
  const installation::Context& context;
  UnixMillis limited_from;  ///< 0 if the GPUs have no licence yet.
  UnixMillis now;
  bool fails_charter_check = false;  ///< The charter is not a trial, but fails `charter check`.
  Language language = Language::english;
};

[[nodiscard]] nlohmann::ordered_json report_json(const UpReport& report);
[[nodiscard]] std::string report_text(const UpReport& report);

}  // namespace daymark::cli
