#include "daymark/gate/permits/emergency_opening.h"

#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/gate/permits/state_directory.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/opening_report.h"
#include "daymark/node/refusals.h"
#include "daymark/usage/opening_record.h"

namespace daymark::permits {

namespace {

Outcome<void> store(const installation::Directory& directory, const authority::GateOpening& opening,
                    const std::string& words, UnixMillis now) {
  append_to_log(directory, {.event = PermitEvent::opened, .detail = words}, now);
  authority::GateOpenings openings = node::read_gate_openings(directory);
  add_gate_opening(openings, opening);
  return write_text(directory.gate_opening(), print_gate_openings(openings) + "\n");
}

}  // namespace

Outcome<void> record_opening(const installation::Directory& directory,
                             const authority::GateOpening& opening, Random& random) {
  const AsOwner owner(directory.root());
  const std::string words = fmt::format("{} opened the gate until {}: {}", opening.user,
                                        to_rfc3339(opening.until), opening.reason);
  DAYMARK_CHECK(store(directory, opening, words, opening.from));
  DAYMARK_TRY(const installation::Settings settings, installation::read_settings(directory));
  for (const installation::GovernedChip& gpu : settings.chips) {
    const usage::JobLabel label = usage::opening_label(
        {opening.from, opening.until, opening.user, opening.reason}, random.draw<16>());
    const std::string spool = directory.openings(gpu.name);
    DAYMARK_CHECK(make_folder(spool));
    DAYMARK_CHECK(node::leave_labels(
        fmt::format("{}/{}.labels", spool, to_hex(usage::job_id(label).view())), {label}));
  }
  return {};
}

Outcome<void> record_opening_end(const installation::Directory& directory, UnixMillis now) {
  const AsOwner owner(directory.root());
  std::optional<authority::GateOpening> opening = node::read_gate_opening(directory);
  if (!opening || opening->until <= now) return {};
  opening->until = std::max(opening->from, now);
  return store(directory, *opening, "the opening was ended early", now);
}

}  // namespace daymark::permits
