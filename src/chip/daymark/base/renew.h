// Reconstructs an object in place.
#pragma once

#include <memory>
#include <type_traits>
#include <utility>

namespace daymark {

/// Replaces `object` with one that is constructed from `arguments`. An assignment would first build
/// a temporary on the chip's small stack.
template <class T, class... Arguments>
void renew(T& object, Arguments&&... arguments) {
  static_assert(std::is_trivially_destructible_v<T>);
  std::construct_at(&object, std::forward<Arguments>(arguments)...);
}

}  // namespace daymark
