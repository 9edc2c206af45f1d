#include "pod/chips.h"

#include "common/home.h"

#include "daymark/agent/transport.h"

namespace daymark::cli {

Outcome<HostChips> HostChips::open() {
  HostChips out;
  DAYMARK_TRY(const auto home, home_context());
  if (!home) return out;
  out.clients_.reserve(home->chips.size());
  for (const installation::ContextChip& chip : home->chips) {
    if (is_absent(chip)) continue;
    out.clients_.push_back(
        std::make_unique<governor::Client>(agent::socket_transport(chip.governor)));
    out.list_.push_back(out.clients_.back().get());
  }
  return out;
}

}  // namespace daymark::cli
