#include "daymark/os/bpf/ring.h"

#include <atomic>
#include <cstdint>

#include <sys/mman.h>

#include "daymark/os/bpf/call_internal.h"

namespace daymark::bpf {

namespace {

std::size_t page_size() {
  return static_cast<std::size_t>(::sysconf(_SC_PAGESIZE));
}

std::uint64_t position_in(std::byte* memory) {
  return std::atomic_ref(*reinterpret_cast<std::uint64_t*>(memory)).load(std::memory_order_acquire);
}

}  // namespace

void RingReader::Unmap::operator()(std::byte* memory) const {
  ::munmap(memory, size);
}

Outcome<RingReader> RingReader::open(int map, std::size_t size) {
  const std::size_t page = page_size();
  const std::size_t behind = page + 2 * size;
  void* const read = ::mmap(nullptr, page, PROT_READ | PROT_WRITE, MAP_SHARED, map, 0);
  if (read == MAP_FAILED) return kernel_refused("BPF_MAP_TYPE_RINGBUF");
  Mapping first(static_cast<std::byte*>(read), Unmap{page});
  void* const written =
      ::mmap(nullptr, behind, PROT_READ, MAP_SHARED, map, static_cast<off_t>(page));
  if (written == MAP_FAILED) return kernel_refused("BPF_MAP_TYPE_RINGBUF");
  return RingReader(std::move(first), Mapping(static_cast<std::byte*>(written), Unmap{behind}),
                    size);
}

void RingReader::take_all(const std::function<void(std::span<const std::byte>)>& take) {
  const std::span<std::byte> records(written_.get() + page_size(), 2 * size_);
  const std::atomic_ref done(*reinterpret_cast<std::uint64_t*>(read_.get()));
  std::uint64_t at = done.load(std::memory_order_relaxed);
  while (at < position_in(written_.get())) {
    const std::span<std::byte> record = records.subspan(at & (size_ - 1));
    const std::uint32_t head = std::atomic_ref(*reinterpret_cast<std::uint32_t*>(record.data()))
                                   .load(std::memory_order_acquire);
    if ((head & BPF_RINGBUF_BUSY_BIT) != 0) break;  // it is being written
    const std::size_t length = head & ~(BPF_RINGBUF_BUSY_BIT | BPF_RINGBUF_DISCARD_BIT);
    if ((head & BPF_RINGBUF_DISCARD_BIT) == 0) take(record.subspan(BPF_RINGBUF_HDR_SZ, length));
    at += (BPF_RINGBUF_HDR_SZ + length + 7) & ~std::uint64_t{7};
    done.store(at, std::memory_order_release);
  }
}

}  // namespace daymark::bpf
