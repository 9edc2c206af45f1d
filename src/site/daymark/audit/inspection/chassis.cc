#include "daymark/audit/inspection/chassis.h"

#include <fstream>

#include "daymark/base/input/table_reader.h"
#include "daymark/base/text.h"
#include "daymark/inventory/stocktake/challenge.h"

namespace daymark::inspection {

bool is_chassis_serial(const std::string& text) {
  return text.size() <= stocktake::serial_size_max && !stocktake::normal_serial(text).empty() &&
         is_printable_ascii(text);
}

std::vector<std::string> read_chassis_serials(const std::string& directory) {
  std::vector<std::string> out;
  for (const char* name : {"/product_serial", "/chassis_serial"}) {
    std::ifstream file(directory + name);
    std::string line;
    std::getline(file, line);
    std::string serial(trimmed(line));
    const bool is_new = out.empty() || out.front() != serial;
    if (is_new && is_chassis_serial(serial)) out.push_back(std::move(serial));
  }
  return out;
}

}  // namespace daymark::inspection
