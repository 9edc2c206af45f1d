#include "daymark/authority/protocol/leaf_list.h"

#include "daymark/authority/protocol/cbor_lists.h"
#include "daymark/order/leaf.h"

namespace daymark::authority {

Result<LeafList> read_leaf_list(cbor::Reader& in) {
  return read_byte_strings(in, leaf_page_max, order::leaf_size_max);
}

void put_leaf_list(cbor::Writer& out, const LeafList& leaves) {
  put_list(out, leaves, &cbor::Writer::put_bytes);
}

}  // namespace daymark::authority
