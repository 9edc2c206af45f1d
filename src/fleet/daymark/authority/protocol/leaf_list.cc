#include "daymark/authority/protocol/leaf_list.h"

#include "daymark/cbor/items.h"
#include "daymark/order/leaf.h"

namespace daymark::authority {

Result<LeafList> read_leaf_list(cbor::Reader& in) {
  return cbor::read_byte_strings(in, leaf_page_max, order::leaf_size_max);
}

void put_leaf_list(cbor::Writer& out, const LeafList& leaves) {
  cbor::put_byte_strings(out, leaves);
}

}  // namespace daymark::authority
