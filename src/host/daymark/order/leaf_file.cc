#include "daymark/order/leaf_file.h"

#include "daymark/cbor/items.h"
#include "daymark/order/errors.h"
#include "daymark/order/fields_internal.h"
#include "daymark/tlog/errors.h"

namespace daymark::order {

Result<LeafFile> parse_leaf_file(ByteView encoded) {
  if (encoded.size() > leaf_file_size_max) return fail(errc::leaf_file_malformed);
  LeafFile out;
  cbor::Reader in(encoded);
  DAYMARK_CHECK(in.enter_array_of(4));
  DAYMARK_TRY(out.leaf, cbor::read_owned(in, 1, leaf_size_max, field::licence));
  DAYMARK_TRY(out.index.value, in.read_unsigned(field::leaf_index));
  DAYMARK_TRY(out.size.value, in.read_unsigned(field::tree_size));
  const auto read_node = [](cbor::Reader& from) {
    return internal::read_digest(from, field::path);
  };
  DAYMARK_TRY(out.path, cbor::read_list(in, tlog::path_max, read_node, field::path));
  DAYMARK_CHECK(in.expect_end());
  if (out.index.value >= out.size.value) {
    return fail(errc::leaf_file_malformed, field::leaf_index);
  }
  return out;
}

std::vector<Byte> print_leaf_file(const LeafFile& file) {
  return cbor::encode([&](cbor::Writer& out) {
    out.open_array(4);
    out.put_bytes(file.leaf);
    out.put_unsigned(file.index.value);
    out.put_unsigned(file.size.value);
    cbor::put_byte_strings(out, file.path);
  });
}

}  // namespace daymark::order
