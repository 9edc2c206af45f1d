#include "daymark/node/opening_report.h"

#include <algorithm>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/file.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::node {

authority::GateOpenings read_gate_openings(const installation::Directory& directory) {
  constexpr std::size_t size_max = 65'536;
  return authority::parse_gate_openings(read_text(directory.gate_opening(), size_max).value_or(""))
      .value_or(authority::GateOpenings{});
}

std::optional<authority::GateOpening> read_gate_opening(const installation::Directory& directory) {
  const authority::GateOpenings openings = read_gate_openings(directory);
  return openings.empty() ? std::nullopt : std::optional(openings.back());
}

Millis opening_left(const installation::Directory& directory, UnixMillis now) {
  const std::optional<authority::GateOpening> opening = read_gate_opening(directory);
  const bool is_current = opening && opening->from <= now && now < opening->until;
  return is_current ? opening->until - now : Millis{};
}

Outcome<void> OpeningReporter::report(const authority::AuthorityClient& server) {
  Outcome<void> out;
  const authority::GateOpenings openings = read_gate_openings(directory_);
  for (const authority::GateOpening& opening : openings) {
    // The authority takes the last report for the current opening.
    const bool is_reported = &opening == &openings.back()
                                 ? !reported_.empty() && reported_.back() == opening
                                 : std::ranges::count(reported_, opening) != 0;
    if (is_reported) continue;
    DAYMARK_TRY(const auto context, installation::read_context(directory_));
    if (!context) return {};
    const Outcome<bool> is_stored =
        installation::report_names(server, context->chips, print_gate_opening(opening));
    if (is_stored && *is_stored) add_gate_opening(reported_, opening);
    if (is_stored) continue;
    out = std::unexpected(is_stored.error());
    // An opening that is refused for its time must not hide the later ones.
    if (is_stored.error().error.code != errc::authority_refused) break;
  }
  return out;
}

}  // namespace daymark::node
