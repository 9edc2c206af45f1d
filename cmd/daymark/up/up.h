// What `daymark up` shares with its summary and with the `daymark fleet` commands that change an
// installation.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

#include "daymark/base/error_table.h"
#include "daymark/base/phrase.h"
#include "daymark/base/units.h"
#include "daymark/node/installation/lifecycle.h"
#include "daymark/order/charter.h"

namespace daymark::cli {

namespace up_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "up/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace up_phrase

/// The most machines that one join token admits.
inline constexpr unsigned machines_max = 100'000;

/// The input of the summary that `daymark up` prints once everything is running.
struct UpReport {
  const installation::Directory& directory;
  const installation::Started& started;
  const order::Charter& charter;  ///< The parsed form of started.charter.
  UnixMillis now;
  Language language = Language::english;
};

[[nodiscard]] nlohmann::ordered_json report_json(const UpReport& report);
[[nodiscard]] std::string report_text(const UpReport& report);

}  // namespace daymark::cli
