#include "daymark/base/input/encoding.h"

#include <fstream>
#include <sstream>

#include <gtest/gtest.h>
#include <iconv.h>
#include <rapidcheck/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/input/encoding_errors.h"
#include "daymark/base/text.h"

namespace daymark {
namespace {

std::string saved_as(const char* encoding, std::string text) {
  iconv_t converter = iconv_open(encoding, "UTF-8");
  std::string out(4 * text.size(), '\0');
  char* from = text.data();
  char* to = out.data();
  std::size_t input_left = text.size();
  std::size_t output_left = out.size();
  iconv(converter, &from, &input_left, &to, &output_left);
  iconv_close(converter);
  EXPECT_EQ(input_left, 0U) << text << " in " << encoding;
  out.resize(out.size() - output_left);
  return out;
}

std::string streamed(const std::string& bytes, std::string_view requested = {}) {
  std::istringstream input(bytes);
  const auto stream = DecodingStream::open(input, requested);
  if (!stream) return "refused";
  return {std::istreambuf_iterator<char>(**stream), {}};
}

void expect_detected(const char* encoding, std::string_view name,
                     const std::vector<std::string>& cells) {
  for (const std::string& cell : cells) {
    const std::string text = "serial,site\n1324," + cell + "\n";
    const DecodedText decoded = decode_text(saved_as(encoding, text)).value();
    EXPECT_EQ(decoded.text, text) << decoded.encoding.name;
    EXPECT_EQ(decoded.encoding.name, name) << cell;
    EXPECT_TRUE(decoded.encoding.is_assumed);
    EXPECT_EQ(streamed(saved_as(encoding, text)), text);
  }
}

TEST(Encoding, IsDetectedFromOneShortCell) {
  expect_detected("GBK", "GB18030",
                  {"北京", "序列号", "三号机房", "贵安", "8张", "GPU卡SN", "昇腾910B", "乌兰察布",
                   "機房", "合肥", "韶关", "芜湖", "备注：已更换"});
  expect_detected("BIG5", "Big5",
                  {"台北", "高雄", "序號", "三號機房", "新竹", "8台", "GPU卡SN", "許功蓋", "會議室",
                   "備註：已更換"});
  expect_detected(
      "CP932", "Shift-JIS",
      {"東京", "シリアル番号", "大阪", "ソフト", "表", "型番", "データセンター", "石狩"});
  expect_detected("CP1252", "Windows-1252",
                  {"Montréal", "Café", "45°C", "Zürich", "São Paulo", "Größe", "µs", "8×H100",
                   "H100\u00A0SXM", "A–B", "Århus", "Bob’s", "Localização", "N° de série", "5€"});
}

TEST(Encoding, IsNotAssumedForUtf8OrAByteOrderMark) {
  const std::string text = "序列号,𠮷\r\n1,é\r\n";
  for (const char* encoding : {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "GB18030"}) {
    const std::string bytes = saved_as(encoding, "\uFEFF" + text);
    const DecodedText decoded = decode_text(bytes).value();
    EXPECT_EQ(decoded.text, text);
    EXPECT_EQ(decoded.encoding.name, encoding);
    EXPECT_FALSE(decoded.encoding.is_assumed);
    EXPECT_EQ(decode_text(bytes, "big5").value().text, text);
    EXPECT_EQ(streamed(bytes), text);
  }
  EXPECT_FALSE(decode_text(text).value().encoding.is_assumed);
  EXPECT_EQ(decode_text("").value().text, "");
}

TEST(Encoding, Utf16NeedsNoByteOrderMark) {
  for (const char* encoding : {"UTF-16LE", "UTF-16BE"}) {
    expect_detected(encoding, encoding, {"north", "一号机房"});
    EXPECT_EQ(decode_text(saved_as(encoding, "a,b\n"), "utf-16").value().text, "a,b\n");
  }
}

void expect_utf8_with_damage_at(std::string bytes, std::size_t at) {
  for (const char damage : {'\xFF', '\xE9', '\xA0', '?'}) {
    bytes[at] = damage;
    EXPECT_EQ(decode_text(bytes).value().encoding.name, "UTF-8") << at << bytes;
  }
}

TEST(Encoding, OneDamagedByteLeavesTheRestOfUtf8Intact) {
  for (const std::string text : {"序列号,机房\n1,三号机房\n", "Zürich,Genève\nMálaga,Köln\n"}) {
    for (std::size_t at = 0; at < text.size(); ++at)
      expect_utf8_with_damage_at(text, at);
  }
  const std::string decoded = decode_text("机房\n1\xFF\n机房").value().text;
  EXPECT_EQ(decoded, "机房\n1\uFFFD\n机房");
  EXPECT_TRUE(has_undecodable_bytes(decoded));
}

TEST(Encoding, CanBeRequestedByItsUsualNames) {
  for (const char* name : {"gbk", "GB2312", "cp936", "GB18030"})
    EXPECT_EQ(decode_text("\xB0\xAA\x80", name).value().text, "蔼€") << name;
  for (const char* name : {"big5", "Big-5", "CP950"})
    EXPECT_EQ(decode_text("\xB0\xAA", name).value().text, "高") << name;
  for (const char* name : {"sjis", "Shift_JIS", "cp932"})
    EXPECT_EQ(decode_text("\x83\x7C\\", name).value().text, "ポ\\") << name;
  for (const char* name : {"latin1", "ISO-8859-1", "windows-1252"})
    EXPECT_EQ(decode_text("\xB0\xAA", name).value().text, "°ª") << name;
  EXPECT_FALSE(decode_text("\xB0\xAA", "big5").value().encoding.is_assumed);
  EXPECT_EQ(decode_text("a", "ebcdic").error().error.code, errc::encoding_unknown);
  EXPECT_EQ(decode_text("a", "-").error().error.code, errc::encoding_unknown);
}

TEST(Encoding, NamesTheLineThatIsInvalidInTheRequestedEncoding) {
  const std::string bytes = "a\nb\n\xB0,c\n";
  for (const char* name : {"utf-8", "big5", "gbk"}) {
    const Failure failure = decode_text(bytes, name).error();
    EXPECT_EQ(failure.error.code, errc::encoding_invalid);
    EXPECT_TRUE(failure.detail.starts_with("line 3,")) << failure.detail;
    EXPECT_EQ(streamed(bytes, name), "a\nb\n\uFFFD,c\n");
  }
}

TEST(Encoding, RefusesBinaryFilesButNotADamagedLog) {
  std::string noise;
  for (unsigned i = 0; i < 500; ++i)
    noise += static_cast<char>(i * 37);
  for (const std::string& bytes : {noise, std::string(100, '\0'), std::string("%PDF-1.7\n")}) {
    EXPECT_EQ(decode_text(bytes).error().error.code, errc::encoding_not_text);
    EXPECT_EQ(streamed(bytes), "refused");
  }
  const std::string log = "a,b\n" + std::string(4096, '\0') + "\x1B[0m1,2\n";
  EXPECT_EQ(decode_text(log).value().text, log);
}

TEST(DecodingStream, ConvertsCharactersThatSpanTwoChunks) {
  for (const char* encoding : {"UTF-8", "GB18030", "UTF-16BE"}) {
    for (std::size_t ascii = 65'533; ascii <= 65'537; ++ascii) {
      std::string text(ascii, 'a');
      while (text.size() < 200'000)
        text += ",三号机房𠮷,序列号\n";
      EXPECT_TRUE(streamed(saved_as(encoding, text)) == text) << encoding << ascii;
    }
  }
}

TEST(DecodingStream, ReportsAReadError) {
  std::ifstream directory("/");
  EXPECT_EQ(DecodingStream::open(directory).error().error.code, errc::file_not_read);
  std::istringstream input(std::string(100'000, 'a'));
  const auto stream = DecodingStream::open(input).value();
  input.setstate(std::ios::badbit);
  std::string line;
  std::getline(*stream, line);
  EXPECT_TRUE(stream->bad());
}

RC_GTEST_PROP(Encoding, AnyBytesBecomeValidUtf8OrAreRefused, (const std::string& bytes)) {
  const auto decoded = decode_text(bytes);
  if (decoded) RC_ASSERT(is_valid_utf8(decoded->text));
  RC_ASSERT(streamed(bytes) == (decoded ? decoded->text : "refused"));
}

}  // namespace
}  // namespace daymark
