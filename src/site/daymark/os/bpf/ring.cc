#include "daymark/os/bpf/ring.h"

#include "daymark/os/bpf/call_internal.h"

namespace daymark::bpf {

struct RingReader::State {
  std::unique_ptr<ring_buffer, decltype(&ring_buffer__free)> ring{nullptr, ring_buffer__free};
  const std::function<void(std::span<const std::byte>)>* take = nullptr;  ///< Set by take_all.
};

Outcome<RingReader> RingReader::open(int map, std::size_t /*size*/) {
  silence_libbpf();
  const auto on_record = [](void* state, void* data, std::size_t size) {
    (*static_cast<State*>(state)->take)({static_cast<const std::byte*>(data), size});
    return 0;
  };
  RingReader out;
  out.state_ = std::make_shared<State>();
  out.state_->ring.reset(ring_buffer__new(map, on_record, out.state_.get(), nullptr));
  if (!out.state_->ring) return kernel_error("BPF_MAP_TYPE_RINGBUF");
  return out;
}

void RingReader::take_all(const std::function<void(std::span<const std::byte>)>& take) {
  state_->take = &take;
  ring_buffer__consume(state_->ring.get());
  state_->take = nullptr;
}

}  // namespace daymark::bpf
