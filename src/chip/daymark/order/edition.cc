#include "daymark/order/edition.h"

#include <algorithm>

#include "daymark/cbor/errors.h"
#include "daymark/order/errors.h"

namespace daymark::order {

namespace {

std::size_t items_in(const Versions& versions, Edition edition) {
  return versions.items + (edition >= Edition::second ? versions.added : 0) +
         (edition >= Edition::third ? versions.added_in_third : 0);
}

Edition newest_of(const Versions& versions) {
  return versions.added_in_third == 0 ? Edition::second : Edition::third;
}

}  // namespace

Result<Edition> enter_edition(cbor::Reader& in, const Versions& versions) {
  const std::uint32_t start = in.offset();
  DAYMARK_TRY(const std::size_t items, in.enter_array(items_in(versions, newest_edition)));
  DAYMARK_TRY(const std::uint64_t version, in.read_unsigned(field::version));
  if (version == 0 || version > static_cast<std::uint64_t>(newest_of(versions))) {
    return fail(versions.otherwise, field::version, start);
  }
  const auto edition = static_cast<Edition>(version);
  if (items != items_in(versions, edition)) return fail(errc::cbor_length, field::version, start);
  return edition;
}

void open_edition(cbor::Writer& out, const Versions& versions, Edition edition) {
  out.open_array(items_in(versions, edition));
  out.put_unsigned(static_cast<std::uint64_t>(std::min(edition, newest_of(versions))));
}

}  // namespace daymark::order
