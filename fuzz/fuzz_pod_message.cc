// Questions to a register of pods and its answers: what is read is written back as the same bytes.
#include <cstdlib>

#include "daymark/gate/cluster/quota_protocol.h"
#include "daymark/gate/cluster/rank_listener.h"
#include "daymark/cbor/encode.h"

namespace {

using namespace daymark;

/// `read` and `put` of one part are each other's opposite.
template <class Read, class Put>
void check_part(ByteView input, Read read, Put put) {
  cbor::Reader in(input);
  const auto part = read(in);
  if (!part || !in.expect_end()) return;
  if (cbor::encode([&](cbor::Writer& out) { put(out, *part); }) !=
      std::vector<Byte>(input.begin(), input.end())) {
    std::abort();
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using namespace daymark::admission;
  const ByteView input(data, size);
  check_part(input, read_wish, put_wish);
  check_part(input, read_place, put_place);
  check_part(input, read_sum, put_sum);
  check_part(input, read_count, put_count);
  check_part(input, read_view, put_view);
  check_part(input, read_renewal, put_renewal);
  cbor::Reader in(input);
  (void)read_pod_op(in);
  cbor::Reader answer(input);
  (void)open_pod_answer(answer);
  const auto rank = parse_rank_message(text_of(input));
  if (rank && (rank->ranks.here == 0 || rank->ranks.here > rank->ranks.largest)) std::abort();
  return 0;
}
