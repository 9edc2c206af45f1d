// Questions to a register of pods and its answers: what is read is written back as the same bytes.
#include <cstdlib>

#include "daymark/cbor/encode.h"
#include "daymark/gate/cluster/quota_protocol.h"
#include "daymark/gate/cluster/rank_listener.h"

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
  const ByteView input(data, size);
  check_part(input, cluster::read_wish, cluster::put_wish);
  check_part(input, cluster::read_place, cluster::put_place);
  check_part(input, cluster::read_sum, cluster::put_sum);
  check_part(input, cluster::read_count, cluster::put_count);
  check_part(input, cluster::read_view, cluster::put_view);
  check_part(input, cluster::read_renewal, cluster::put_renewal);
  cbor::Reader in(input);
  (void)cluster::read_pod_op(in);
  cbor::Reader answer(input);
  (void)cluster::open_pod_answer(answer);
  const auto rank = cluster::parse_rank_message(text_of(input));
  if (rank && (rank->ranks.here == 0 || rank->ranks.here > rank->ranks.largest)) std::abort();
  return 0;
}
