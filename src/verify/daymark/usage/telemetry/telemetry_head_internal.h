// The beginning of a stream, looked at before it is read: pipes included.
#pragma once

#include <array>
#include <istream>
#include <streambuf>
#include <string_view>

namespace daymark::usage::internal {

/// Reads from another stream, which must outlive it, in blocks.
class HeadBuffer final : public std::streambuf {
 public:
  explicit HeadBuffer(std::istream& from) : from_(from) {}

  /// What is read next, as far as it is here.
  [[nodiscard]] std::string_view head() const { return {gptr(), egptr()}; }

 protected:
  int_type underflow() override {
    from_.read(block_.data(), static_cast<std::streamsize>(block_.size()));
    setg(block_.data(), block_.data(), block_.data() + from_.gcount());
    // An istream turns this into its bad state.
    if (from_.bad()) throw std::ios_base::failure("read");
    return gptr() == egptr() ? traits_type::eof() : traits_type::to_int_type(*gptr());
  }

 private:
  std::istream& from_;
  std::array<char, 16'384> block_{};
};

}  // namespace daymark::usage::internal
