#include "daymark/sim/fleet/memory_slots.h"

namespace daymark::sim {

Result<void> MemorySlots::begin(unsigned index) {
  index_ = index;
  previous_.swap(writing_);
  writing_.assign(sizeof(Digest), 0);
  return ok();
}

Result<void> MemorySlots::append(ByteView piece) {
  writing_.insert(writing_.end(), piece.begin(), piece.end());
  return ok();
}

ByteView MemorySlots::appended() const {
  return ByteView(writing_).subspan(sizeof(Digest));
}

Result<void> MemorySlots::finish(const Digest& seal) {
  copy_bytes(seal, writing_);
  stored_.slots.at(index_) = writing_;
  return ok();
}

Result<void> MemorySlots::advance_counter() {
  ++stored_.counter;
  return ok();
}

void MemorySlots::replace(const StorageCopy& copy, bool counter_too) {
  stored_.slots = copy.slots;
  if (counter_too) stored_.counter = copy.counter;
}

}  // namespace daymark::sim
