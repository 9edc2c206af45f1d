// Whatever is read as a fleet adds up, and is the same fleet when it is written as a plain table.
#include <cstdlib>
#include <set>
#include <string>

#include <fmt/format.h>

#include "daymark/base/bytes.h"
#include "daymark/model/impact/fleet_file.h"

namespace {

using namespace daymark;

void require(bool rule) {
  if (!rule) std::abort();
}

std::string written(const impact::FleetFile& fleet) {
  std::string out = "count,model\n";
  for (const impact::ChipKind& kind : fleet.kinds) {
    out += fmt::format("{:.0f},\"", kind.chips);
    for (const char character : kind.name)
      out.append(character == '"' ? 2 : 1, character);
    out += "\"\n";
  }
  return out;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const auto fleet = impact::parse_fleet(text_of(ByteView(data, size)), "fleet.csv");
  if (!fleet) return 0;
  double sum = 0;
  std::set<std::string> names;
  for (const impact::ChipKind& kind : fleet->kinds) {
    require(kind.chips >= 1);
    sum += kind.chips;
    names.insert(kind.name);
  }
  require(sum == fleet->chips && names.size() == fleet->kinds.size());
  require(fleet->rows >= 1 && fleet->rows <= fleet->chips);
  const auto again = impact::parse_fleet(written(*fleet), "again.csv");
  require(again && again->chips == fleet->chips && again->kinds.size() == fleet->kinds.size());
  return 0;
}
