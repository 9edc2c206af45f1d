// A file of place names that parses has a printable name for any location.
#include <cstdlib>

#include "daymark/base/bytes.h"
#include "daymark/base/text.h"
#include "daymark/geo/place_names.h"

namespace daymark {

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const auto names = geo::PlaceNames::parse(text_of(ByteView(data, size)), "file");
  if (names && !is_safe_text(names->near({}, 100).name[0])) std::abort();
  return 0;
}

}  // namespace daymark
