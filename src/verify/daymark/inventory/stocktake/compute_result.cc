#include "daymark/inventory/stocktake/compute_result.h"

#include <limits>

#include "daymark/cbor/items.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/file_format_internal.h"

namespace daymark::stocktake {

namespace {

constexpr cbor::FileFormat compute_result_form{"daymark-compute-result-v1", 3,
                                               errc::stocktake_form};
constexpr std::size_t compute_result_items = 8;
constexpr std::size_t compute_text_max = 128;

void put_compute_result(cbor::Writer& out, const ComputeResult& result) {
  out.open_array(compute_result_items);
  out.put_bytes(result.challenge);
  out.put_text(internal::fit_text(result.host, compute_text_max));
  out.put_text(internal::fit_text(result.model, compute_text_max));
  out.put_bytes(result.task);
  out.put_unsigned(result.chips_claimed);
  out.put_unsigned(result.chips_shown);
  out.put_unsigned(result.elapsed_ms);
  out.put_unsigned(static_cast<std::uint64_t>(result.time.value));
}

template <class Number>
Result<Number> read_up_to(cbor::Reader& in, Number most = std::numeric_limits<Number>::max()) {
  DAYMARK_TRY(const std::uint64_t value, in.read_unsigned());
  if (std::cmp_greater(value, most)) return fail(errc::stocktake_form);
  return static_cast<Number>(value);
}

}  // namespace

std::vector<Byte> print_compute_result(const ComputeResult& result, const Digest& list_salt) {
  const std::vector<Byte> content =
      cbor::encode([&](cbor::Writer& out) { put_compute_result(out, result); });
  const std::array<ByteView, 2> tagged{bytes_of(compute_result_form.magic), content};
  return cbor::encode([&](cbor::Writer& out) {
    compute_result_form.open(out);
    put_compute_result(out, result);
    out.put_bytes(crypto::hmac_sha256(list_salt, tagged));
  });
}

Result<ComputeResult> parse_compute_result(ByteView file) {
  cbor::Reader in(file);
  DAYMARK_CHECK(compute_result_form.enter(in));
  DAYMARK_CHECK(in.enter_array_of(compute_result_items));
  ComputeResult out;
  DAYMARK_TRY(out.challenge, in.read_array_of_bytes<sizeof(Digest)>());
  DAYMARK_TRY(out.host, internal::read_plain_text(in, {0, compute_text_max}, no_field));
  DAYMARK_TRY(out.model, internal::read_plain_text(in, {0, compute_text_max}, no_field));
  DAYMARK_TRY(out.task, in.read_array_of_bytes<sizeof(Digest)>());
  DAYMARK_TRY(out.chips_claimed, read_up_to<std::uint32_t>(in));
  DAYMARK_TRY(out.chips_shown, read_up_to(in, out.chips_claimed));
  DAYMARK_TRY(out.elapsed_ms, in.read_unsigned());
  DAYMARK_TRY(out.time.value, read_up_to(in, std::int64_t{cbor::unix_millis_max}));
  DAYMARK_CHECK(in.read_array_of_bytes<sizeof(Digest)>());
  DAYMARK_CHECK(in.expect_end());
  return out;
}

bool is_compute_result_file(ByteView file) {
  return compute_result_form.matches(file);
}

}  // namespace daymark::stocktake
