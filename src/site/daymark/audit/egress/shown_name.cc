#include "daymark/audit/egress/shown_name.h"

#include "daymark/base/text.h"

namespace daymark::egress {

std::string shown_name(std::string_view name, std::size_t most) {
  return sanitise(utf8_prefix(name, most));
}

}  // namespace daymark::egress
