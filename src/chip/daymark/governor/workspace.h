// The governor's scratch memory. It borrows the response buffer, which is written only after all
// other work is done.
//
//   | answer's head | proof scratch …            |        answer written from the front
//   |               …  document | payload / late |        what answers are made of, at the end
//
// The proof's scratch memory is at the front, and the inputs of the response are at the end. The
// response overwrites the former and never reaches the latter.
#pragma once

#include <new>

#include "daymark/governor/documents.h"
#include "daymark/governor/message.h"
#include "daymark/order/proven.h"

namespace daymark::governor {

/// Not thread-safe.
class Workspace {
 public:
  /// The bytes at the front that are always reserved for the response.
  static constexpr std::size_t answer_head = 16;
  static constexpr std::size_t alignment = 16;

  Workspace() = default;

  /// `response` is not smaller than response_size_max.
  explicit Workspace(MutableBytes response) {
    const auto at = reinterpret_cast<std::uintptr_t>(response.data()) + answer_head;
    const std::size_t skip = answer_head + (alignment - at % alignment) % alignment;
    space_ = response.subspan(skip).first<space_size>();
  }

  /// Memory for proving one order. Writing the response overwrites it.
  [[nodiscard]] order::ProofScratch& start_proof() {
    static_assert(sizeof(order::ProofScratch) <= space_size);
    return *new (space_.data()) order::ProofScratch;
  }

  [[nodiscard]] MutableBytes payload() const { return space_.last(document_size_max); }

  [[nodiscard]] MutableBytes document() const {
    return space_.last(2 * document_size_max).first(document_size_max);
  }

  /// Constructs an input of the response in the memory of document() and payload().
  template <class T>
  [[nodiscard]] T& start_late() {
    static_assert(sizeof(T) <= 2 * document_size_max && std::is_trivially_destructible_v<T>);
    return *new (document().data()) T;
  }

 private:
  static constexpr std::size_t space_size =
      (response_size_max - answer_head - alignment) / alignment * alignment;
  static_assert(document_size_max % alignment == 0);
  // A response with a signed document, or any shorter one, does not reach its inputs.
  static_assert(answer_head + document_size_max + 16 <= space_size - 2 * document_size_max);

  MutableBytes space_;
};

}  // namespace daymark::governor
