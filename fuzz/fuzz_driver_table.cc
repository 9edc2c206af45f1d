// Any accepted driver table can be summarised, and the summary is safe to print.
#include <cstdlib>

#include "daymark/audit/driver_interface.h"
#include "daymark/base/text.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  namespace audit = daymark::audit;
  using daymark::is_safe_text;
  const auto table = audit::parse_driver_table(std::string(data, data + size), "table");
  if (!table) return 0;
  const auto driver = audit::summarise_driver(*table, {table->releases.back()}, "");
  if (!driver || !is_safe_text(to_text(*driver, true) + to_json(*driver), "\n")) std::abort();
  return 0;
}
