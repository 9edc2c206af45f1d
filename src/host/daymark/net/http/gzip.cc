#include <array>
#include <memory>
#include <utility>

#define ZLIB_CONST
#include <zlib.h>

#include "daymark/base/bytes.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/gzip_internal.h"

namespace daymark::net::internal {

Result<std::string> gunzip(std::string_view packed, std::size_t size_max) {
  constexpr int gzip_window = 16 + MAX_WBITS;
  z_stream stream{};
  if (!std::in_range<uInt>(packed.size()) || inflateInit2(&stream, gzip_window) != Z_OK) {
    return fail(errc::net_answer_too_large);
  }
  const std::unique_ptr<z_stream, decltype(&inflateEnd)> ends(&stream, inflateEnd);
  stream.next_in = bytes_of(packed).data();
  stream.avail_in = static_cast<uInt>(packed.size());
  std::string out;
  std::array<Byte, 16384> piece{};
  int status = Z_OK;
  while (status == Z_OK) {
    stream.next_out = piece.data();
    stream.avail_out = piece.size();
    status = inflate(&stream, Z_NO_FLUSH);
    out += text_of(ByteView(piece).first(piece.size() - stream.avail_out));
    if (out.size() > size_max) return fail(errc::net_answer_too_large);
  }
  if (status != Z_STREAM_END || stream.avail_in != 0) return fail(errc::net_http_malformed);
  return out;
}

}  // namespace daymark::net::internal
