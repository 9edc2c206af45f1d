#include "daymark/sim/twin/storage.h"

namespace daymark::twin {

Result<void> TwinStorage::begin(unsigned index) {
  index_ = index;
  held_.slots.at(index_).assign(sizeof(Digest), 0);
  return ok();
}

Result<void> TwinStorage::append(ByteView piece) {
  std::vector<Byte>& slot = held_.slots.at(index_);
  slot.insert(slot.end(), piece.begin(), piece.end());
  return ok();
}

ByteView TwinStorage::appended() const {
  return ByteView(held_.slots.at(index_)).subspan(sizeof(Digest));
}

Result<void> TwinStorage::finish(const Digest& seal) {
  copy_bytes(seal, held_.slots.at(index_));
  return ok();
}

Result<void> TwinStorage::advance_counter() {
  ++held_.counter;
  return ok();
}

void TwinStorage::replace(const StorageCopy& copy, bool counter_too) {
  held_.slots = copy.slots;
  if (counter_too) held_.counter = copy.counter;
}

}  // namespace daymark::twin
