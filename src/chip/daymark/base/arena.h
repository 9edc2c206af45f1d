// Storage for one object at a time, which successive steps of a computation reuse.
#pragma once

#include <cstddef>
#include <new>
#include <type_traits>

#include "daymark/base/bytes.h"

namespace daymark {

/// Not thread-safe.
template <std::size_t Size>
class Arena {
 public:
  /// Constructs a new object over the previous one, without running its destructor.
  template <class T>
  [[nodiscard]] T& start() {
    static_assert(sizeof(T) <= Size && alignof(T) <= alignment);
    static_assert(std::is_trivially_destructible_v<T>);
    return *new (bytes_) T;
  }

 private:
  static constexpr std::size_t alignment = 8;

  alignas(alignment) Byte bytes_[Size];
};

}  // namespace daymark
