#include "daymark/node/installation/enforcement.h"

#include <algorithm>
#include <regex>

#include <fmt/format.h>

#include "daymark/agent/transport.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"

namespace daymark::installation {

namespace {

/// In tera-operations. This is more than any current GPU does in a week, so the default terms only
/// limit time and cluster size.
constexpr std::uint64_t ample = 100'000'000'000;

constexpr std::string_view terms_format = R"({{
  "validity_s": 604800,
  "allowance_teraops": {},
  "cluster_max": {}
}}
)";

constexpr std::string_view rules_format = R"({{
  "validity": {{"least": "1d", "most": "7d"}},
  "allowance_teraops": {{"least": 1, "most": {}}},
  "cluster": {{"least": 1, "most": {}}},
  "denials": "with_finding"
}}
)";

Outcome<void> write_once(const std::string& file, const std::string& text) {
  return path_exists(file) ? Outcome<void>{} : write_text(file, text);
}

}  // namespace

bool is_enforcing(const Directory& directory) {
  return path_exists(directory.terms());
}

Outcome<void> enforce(const Directory& directory, std::size_t chips) {
  DAYMARK_CHECK(write_once(directory.rules(), fmt::format(rules_format, ample, chips)));
  return write_once(directory.terms(), fmt::format(terms_format, ample, chips));
}

Outcome<void> upgrade_rules(const Directory& directory) {
  const Outcome<std::string> text = read_text(directory.rules());
  static const std::regex earlier(R"(\{\n  "validity": \{"least": "1d", "most": "7d"\},\n)"
                                  R"(  "allowance_teraops": \{"least": 1, "most": \d+\},\n)"
                                  R"(  "cluster": \{"least": 1, "most": \d+\}\n\}\n)");
  constexpr std::size_t size_max = 256;
  if (!text || text->size() > size_max || !std::regex_match(*text, earlier)) return {};
  constexpr std::string_view ending = "\n}\n";
  return write_text(directory.rules(), text->substr(0, text->size() - ending.size()) +
                                           ",\n  \"denials\": \"with_finding\"\n}\n");
}

UnixMillis limited_from(const Context& context) {
  UnixMillis first{};
  for (const ContextChip& chip : context.chips) {
    governor::Client client(agent::socket_transport(chip.governor));
    const Outcome<governor::OwnedStatus> status = client.status();
    if (!status) return {};
    const governor::HeldLicence& licence =
        status->status.queued.id != 0 ? status->status.queued : status->status.current;
    if (licence.id == 0) return {};
    first = first.value == 0 ? licence.not_before : std::min(first, licence.not_before);
  }
  return first;
}

}  // namespace daymark::installation
