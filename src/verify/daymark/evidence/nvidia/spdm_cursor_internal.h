// Reads an SPDM message field by field, and tracks the offset.
#pragma once

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"
#include "daymark/evidence/errors.h"

namespace daymark::evidence {

[[nodiscard]] constexpr std::size_t little_endian(ByteView bytes) {
  std::size_t value = 0;
  for (std::size_t i = bytes.size(); i-- > 0;)
    value = value << 8 | bytes[i];
  return value;
}

/// Errors name the offset in the whole input.
class SpdmCursor {
 public:
  explicit SpdmCursor(ByteView input) : input_(input) {}

  /// Reads a part of a larger message. Reading past the part's end gives the error `overrun`.
  SpdmCursor(ByteView input, std::size_t begin, Errc overrun)
      : input_(input), at_(begin), overrun_(overrun) {}

  Result<ByteView> take(std::size_t count) {
    if (count > input_.size() - at_) return fail_here(overrun_);
    const ByteView out = input_.subspan(at_, count);
    at_ += count;
    return out;
  }

  Result<std::size_t> take_number(std::size_t bytes) {
    DAYMARK_TRY(const ByteView raw, take(bytes));
    return little_endian(raw);
  }

  [[nodiscard]] std::size_t at() const { return at_; }

  [[nodiscard]] ByteView taken() const { return input_.first(at_); }

  [[nodiscard]] ByteView rest() const { return input_.subspan(at_); }

  [[nodiscard]] bool at_end() const { return at_ == input_.size(); }

  [[nodiscard]] std::unexpected<Error> fail_here(Errc code, FieldId field = field::report) const {
    return fail(code, field, static_cast<std::uint32_t>(at_));
  }

 private:
  ByteView input_;
  std::size_t at_ = 0;
  Errc overrun_ = errc::report_truncated;
};

}  // namespace daymark::evidence
