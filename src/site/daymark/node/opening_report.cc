#include "daymark/node/opening_report.h"

#include "daymark/base/file.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::node {

std::optional<authority::GateOpening> read_gate_opening(const installation::Directory& directory) {
  constexpr std::size_t size_max = 4096;
  const auto opening =
      authority::parse_gate_opening(read_text(directory.gate_opening(), size_max).value_or(""));
  return opening ? std::optional(*opening) : std::nullopt;
}

Millis opening_left(const installation::Directory& directory, UnixMillis now) {
  const std::optional<authority::GateOpening> opening = read_gate_opening(directory);
  const bool is_current = opening && opening->from <= now && now < opening->until;
  return is_current ? opening->until - now : Millis{};
}

Outcome<void> OpeningReporter::report(const authority::AuthorityClient& server) {
  const std::optional<authority::GateOpening> opening = read_gate_opening(directory_);
  if (!opening || opening == reported_) return {};
  DAYMARK_TRY(const auto context, installation::read_context(directory_));
  if (!context) return {};
  DAYMARK_TRY(const bool is_stored,
              installation::report_names(server, context->chips, print_gate_opening(*opening)));
  if (is_stored) reported_ = opening;
  return {};
}

}  // namespace daymark::node
