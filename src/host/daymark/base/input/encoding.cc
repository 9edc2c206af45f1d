#include "daymark/base/input/encoding.h"

#include <algorithm>
#include <array>
#include <optional>
#include <streambuf>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/input/charset_internal.h"
#include "daymark/base/input/encoding_errors.h"
#include "daymark/base/input/utf16.h"
#include "daymark/base/text.h"

namespace daymark {

namespace {

using internal::Charset;
using internal::CharsetConverter;

struct ByteOrderMark {
  std::string_view bytes;
  Charset charset;
};

/// The mark of UTF-32LE begins with that of UTF-16LE, so it comes first.
constexpr auto byte_order_marks = std::to_array<ByteOrderMark>({
    {{"\xFF\xFE\0\0", 4}, Charset::utf32_little},
    {{"\0\0\xFE\xFF", 4}, Charset::utf32_big},
    {"\xFF\xFE", Charset::utf16_little},
    {"\xFE\xFF", Charset::utf16_big},
    {utf8_byte_order_mark, Charset::utf8},
    {"\x84\x31\x95\x33", Charset::gb18030},
});

/// What the start of a file and --encoding say about the encoding.
struct EncodingChoice {
  std::optional<Charset> charset;  ///< Empty if the bytes outside ASCII have to decide.
  std::size_t mark_size = 0;
  bool is_assumed = false;
};

/// A byte order mark overrides the requested encoding, as it does in browsers.
Outcome<EncodingChoice> choose_encoding(std::string_view start, std::string_view requested) {
  const std::optional<Charset> named = internal::find_charset(requested);
  if (!requested.empty() && !named) return refuse(errc::encoding_unknown, "", sanitise(requested));
  for (const ByteOrderMark& mark : byte_order_marks)
    if (start.starts_with(mark.bytes)) return EncodingChoice{mark.charset, mark.bytes.size()};
  const std::optional<Charset> utf16 = internal::detect_utf16(start);
  const bool leaves_order_open =
      named == Charset::utf16_little && !requested.ends_with("le") && !requested.ends_with("LE");
  if (utf16 && (!named || leaves_order_open)) return EncodingChoice{utf16, 0, !named};
  if (!named && internal::looks_binary(start)) return refuse(errc::encoding_not_text, "");
  return EncodingChoice{named};
}

TextEncoding text_encoding(Charset charset, bool is_assumed) {
  return {std::string(internal::charset_name(charset)), is_assumed};
}

class ChunkDecoder final : public DecodingStream, private std::streambuf {
 public:
  explicit ChunkDecoder(std::istream& input) : input_(input) { rdbuf(this); }

  Outcome<void> start(std::string_view requested) {
    read_chunk();
    if (input_.bad()) return refuse(errc::file_not_read, "");
    DAYMARK_TRY(const EncodingChoice choice, choose_encoding(pending_, requested));
    pending_.erase(0, choice.mark_size);
    return choice.charset ? use(*choice.charset, choice.is_assumed) : detect();
  }

  [[nodiscard]] const TextEncoding& encoding() const override { return encoding_; }

 private:
  using Traits = std::char_traits<char>;

  static constexpr std::size_t chunk_size = std::size_t{64} << 10U;

  void read_chunk() {
    const std::size_t kept = pending_.size();
    pending_.resize(kept + chunk_size);
    input_.read(&pending_[kept], chunk_size);
    pending_.resize(kept + static_cast<std::size_t>(input_.gcount()));
  }

  Outcome<void> use(Charset charset, bool is_assumed) {
    DAYMARK_TRY(converter_, CharsetConverter::open(charset));
    encoding_ = text_encoding(charset, is_assumed);
    is_decided_ = true;
    return {};
  }

  /// Decides on the encoding if the pending bytes are not all ASCII.
  Outcome<void> detect() {
    if (internal::ascii_length(pending_) == pending_.size()) return {};
    is_decided_ = true;
    // The first such byte can be the last of its chunk, which would be too little to judge.
    read_chunk();
    const std::string_view sample =
        input_.good() ? utf8_prefix(pending_, pending_.size()) : std::string_view(pending_);
    if (internal::valid_utf8_length(sample) == sample.size()) return {};
    DAYMARK_TRY(const Charset charset, internal::guess_charset(sample));
    return use(charset, true);
  }

  Traits::int_type underflow() override {
    decoded_.clear();
    while (decoded_.empty() && (input_.good() || !pending_.empty())) {
      read_chunk();
      // Without the iconv modules the text is read as UTF-8, and other bytes become U+FFFD.
      if (!is_decided_ && !detect()) encoding_.is_assumed = true;
      pending_.erase(0, converter_.append(decoded_, pending_, !input_.good()));
    }
    if (input_.bad()) setstate(badbit);
    setg(decoded_.data(), decoded_.data(), std::to_address(decoded_.end()));
    return decoded_.empty() ? Traits::eof() : Traits::to_int_type(decoded_.front());
  }

  std::istream& input_;
  std::string pending_;  ///< Bytes that have been read but not converted.
  std::string decoded_;
  CharsetConverter converter_;
  TextEncoding encoding_;
  bool is_decided_ = false;
};

}  // namespace

Outcome<DecodedText> decode_text(std::string bytes, std::string_view requested) {
  DAYMARK_TRY(EncodingChoice choice, choose_encoding(bytes, requested));
  bytes.erase(0, choice.mark_size);
  const bool may_be_utf8 = choice.charset.value_or(Charset::utf8) == Charset::utf8;
  if (may_be_utf8 && internal::valid_utf8_length(bytes) == bytes.size())
    return DecodedText{std::move(bytes), {}};
  if (!choice.charset) {
    DAYMARK_TRY(choice.charset, internal::guess_charset(bytes));
    choice.is_assumed = true;
  }
  const Charset charset = choice.charset.value_or(Charset::utf8);
  DAYMARK_TRY(CharsetConverter converter, CharsetConverter::open(charset));
  DecodedText out{{}, text_encoding(charset, choice.is_assumed)};
  out.text.reserve(bytes.size() + bytes.size() / 2);
  const std::size_t valid = converter.append_valid(out.text, bytes);
  if (valid < bytes.size() && !requested.empty()) {
    const auto line = std::ranges::count(out.text, out.text.contains('\n') ? '\n' : '\r') + 1;
    return refuse(errc::encoding_invalid, "", fmt::format("line {}, {}", line, out.encoding.name));
  }
  converter.append(out.text, std::string_view(bytes).substr(valid), true);
  return out;
}

Outcome<std::unique_ptr<DecodingStream>> DecodingStream::open(std::istream& input,
                                                              std::string_view requested) {
  auto out = std::make_unique<ChunkDecoder>(input);
  DAYMARK_CHECK(out->start(requested));
  return out;
}

}  // namespace daymark
