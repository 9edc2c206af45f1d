// Any bytes are either refused or decoded to valid UTF-8, and the stream gives the same text.
// TableReader then reaches the end of that text, however damaged its lines are.
#include <array>
#include <cstdlib>
#include <iterator>
#include <sstream>

#include "daymark/base/bytes.h"
#include "daymark/base/input/encoding.h"
#include "daymark/base/input/table_reader.h"
#include "daymark/base/text.h"

namespace {

void check_decoding(const std::string& bytes, std::string_view requested) {
  const auto decoded = daymark::decode_text(bytes, requested);
  std::istringstream input(bytes);
  const auto stream = daymark::DecodingStream::open(input, requested);
  if (decoded && !stream) std::abort();
  if (!stream) return;
  const std::string text(std::istreambuf_iterator<char>(**stream), {});
  if (!daymark::is_valid_utf8(text)) std::abort();
  // In a longer file, the stream detects the encoding from less than all of it.
  if (decoded && bytes.size() < 65536 && decoded->text != text) std::abort();
}

void check_rows(const std::string& bytes) {
  std::istringstream input(bytes);
  daymark::TableReader table(input);
  std::vector<std::string_view> cells;
  for (std::uint64_t line = 0; table.next_or_damaged(cells).value(); line = table.line()) {
    if (table.line() <= line) std::abort();
    if (cells.empty() == (table.damage() == daymark::RowDamage::none)) std::abort();
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const daymark::Byte* data, std::size_t size) {
  constexpr std::array names{"utf-8", "utf-16", "utf-32", "gbk", "big5", "big5-hkscs", "sjis"};
  const std::string bytes(daymark::text_of({data, size}));
  check_decoding(bytes, "");
  check_decoding(bytes, names.at(size % names.size()));
  check_rows(bytes);
  return 0;
}
