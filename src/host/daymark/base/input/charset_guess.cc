// Most byte sequences are valid in several encodings. Each candidate therefore decodes a sample and
// pays a cost for every character, roughly the bits of information that it carries in real text.
// The candidate with the lowest total wins.
#include <algorithm>
#include <array>
#include <limits>
#include <span>

#include "daymark/base/input/charset_internal.h"
#include "daymark/base/input/utf16.h"

namespace daymark::internal {

namespace {

constexpr std::size_t inspected_start_size = 8192;
constexpr std::size_t guess_sample_size = 16384;

constexpr int ascii_cost = 5;
constexpr int familiar_cost = 7;
constexpr int rare_cost = 22;
constexpr int invalid_cost = 30;
/// This is lower than invalid_cost, because one damaged byte invalidates up to three in UTF-8.
constexpr int invalid_utf8_cost = 14;
/// It is unusual for a Chinese character to touch a lower-case letter, or for two accented letters
/// to touch each other.
constexpr int odd_neighbour_cost = 4;

/// Characters that are frequent in equipment lists and place names. They decide short files, in
/// which every character can be in the first level of both GB2312 and Big5.
constexpr std::string_view familiar_characters =
    "序列号號型机機房柜櫃架位置主名称稱设設备備数數量服务務伺器显顯卡加速编編资資产產品类類别別"
    "规規格厂廠商牌状狀态態注註说說明单單价價合计計总總小站点點节節区區域园園楼樓层層室栋棟座中"
    "心据據料算力智云雲集群叢网網络絡路电電源功率耗温溫度时時间間日期年月使用利存内內记記忆憶体"
    "體华華为為昇腾騰英伟偉达達辉輝浪潮联聯想超微正常在线線故障维維修库庫货貨清表部门門人员員项"
    "項目地址张張块塊片个個台臺套件一二三四五六七八九十第甲乙丙东東南西北上下大新高京海深圳广廣"
    "州杭苏蘇成都重庆慶武汉漢天津安贵貴阳陽宁寧夏蒙古乌烏兰蘭察布河山江湖廊坊香港澳桃竹雄板桥橋"
    "彰化林口基隆宜花莲蓮嘉义義苗栗投屏坡柔佛马馬来來亚亞国國本市县縣省科技公司学學研究院实實验"
    "驗测測试試训訓练練推理生的是有无無不和番製場所拠阪屋古福岡札幌横浜千葉印川崎神戸";

struct CodeRange {
  unsigned first;
  unsigned last;
  int cost;
  unsigned lowest_trail = 0;
};

/// Each standard puts its frequent characters in a first level and the others in a second.
constexpr auto gb18030_ranges = std::to_array<CodeRange>({
    {0xA1A1, 0xA1FE, 12},        // punctuation
    {0xA3A1, 0xA3FE, 11},        // full-width ASCII
    {0xB0A1, 0xD7F9, 12, 0xA1},  // level 1
    {0xD8A1, 0xF7FE, 17, 0xA1},  // level 2
});

constexpr auto big5_ranges = std::to_array<CodeRange>({
    {0xA140, 0xA3BF, 13},  // punctuation and full-width ASCII
    {0xA440, 0xC67E, 13},  // level 1
    {0xC940, 0xF9D5, 18},  // level 2
});

constexpr auto shift_jis_ranges = std::to_array<CodeRange>({
    {0xA1, 0xDF, 9},       // half-width katakana
    {0x8140, 0x829A, 11},  // punctuation and full-width ASCII
    {0x829F, 0x8396, 8},   // kana
    {0x889F, 0x9872, 13},  // level 1
    {0x989F, 0xEAA4, 18},  // level 2
});

constexpr auto windows_1252_ranges = std::to_array<CodeRange>({
    {0xC0, 0xDD, 9},  // upper-case letters
    {0xDF, 0xFD, 7},  // lower-case letters
    {0x80, 0xFF, 15},
});
constexpr std::string_view familiar_signs = "\u00A0°µ×±²³·–—‘’“”…€£®™©";

struct CharsetCandidate {
  Charset charset;
  std::span<const CodeRange> ranges;
};

/// An earlier candidate wins a tie.
constexpr auto charset_candidates = std::to_array<CharsetCandidate>({
    {Charset::utf8, {}},
    {Charset::windows_1252, windows_1252_ranges},
    {Charset::gb18030, gb18030_ranges},
    {Charset::big5, big5_ranges},
    {Charset::shift_jis, shift_jis_ranges},
});

bool is_high_byte(char c) {
  return static_cast<unsigned char>(c) >= 0x80;
}

bool is_binary_control(char32_t code) {
  constexpr std::u32string_view in_text = U"\a\b\t\n\v\f\r\x1A\x1B";
  return code < ' ' && !in_text.contains(code);
}

/// Returns the runs of bytes outside ASCII with their neighbours. It begins and ends with ASCII.
std::string sample_of_high_bytes(std::string_view bytes) {
  std::string out = "\n";
  std::size_t at = ascii_length(bytes);
  while (at < bytes.size() && out.size() < guess_sample_size) {
    if (at > 0) out += bytes[at - 1];
    // The first ASCII byte after a run can be the second half of a character.
    std::size_t ascii_in_a_row = 0;
    for (; at < bytes.size() && ascii_in_a_row < 2 && out.size() < guess_sample_size; ++at) {
      ascii_in_a_row = is_high_byte(bytes[at]) ? 0 : ascii_in_a_row + 1;
      out += bytes[at];
    }
    at += ascii_length(bytes.substr(at));
  }
  return out + "\n";
}

/// Other encodings form valid UTF-8 characters only by accident, and rarely several in a row.
bool is_mostly_utf8(std::string_view sample) {
  std::ptrdiff_t characters = 0;
  std::ptrdiff_t damaged_runs = 0;
  const auto is_lead = [](char c) { return static_cast<unsigned char>(c) >= 0xC0; };
  while (!sample.empty()) {
    const std::size_t valid = valid_utf8_length(sample);
    characters += std::ranges::count_if(sample.substr(0, valid), is_lead);
    if (valid > 0 && valid < sample.size()) ++damaged_runs;
    sample.remove_prefix(std::min(valid + 1, sample.size()));
  }
  return characters >= 4 * damaged_runs;
}

/// `bytes` is one character, and `character` is its UTF-8.
int character_cost(const CharsetCandidate& candidate, std::string_view bytes,
                   std::string_view character) {
  if (familiar_characters.contains(character)) return familiar_cost;
  const bool is_western = candidate.charset == Charset::windows_1252;
  const bool is_utf8 = candidate.charset == Charset::utf8;
  if ((is_western || is_utf8) && familiar_signs.contains(character)) return familiar_cost;
  // The lead byte C3 begins the accented letters of western Europe.
  if (is_utf8) return bytes.front() == '\xC3' ? familiar_cost : 14;
  unsigned code = 0;
  for (const char c : bytes)
    code = code << 8U | static_cast<unsigned char>(c);
  for (const CodeRange& range : candidate.ranges) {
    if (code >= range.first && code <= range.last && (code & 0xFFU) >= range.lowest_trail)
      return range.cost;
  }
  return rare_cost;
}

int neighbour_cost(Charset charset, char before, char after) {
  if (charset == Charset::utf8) return 0;
  if (charset == Charset::windows_1252) return is_high_byte(before) ? odd_neighbour_cost : 0;
  const auto is_lower = [](char c) { return c >= 'a' && c <= 'z'; };
  return is_lower(before) || is_lower(after) ? odd_neighbour_cost : 0;
}

/// Decodes the first character into `out`, and returns its size in `bytes`, or 0 if it is invalid.
std::size_t decode_first(CharsetConverter& converter, std::string_view bytes, std::string& out) {
  out.clear();
  for (std::size_t size = 1; size <= CharsetConverter::character_max; ++size)
    if (converter.append_valid(out, bytes.substr(0, size)) > 0) return size;
  return 0;
}

Outcome<int> sample_cost(const CharsetCandidate& candidate, std::string_view sample) {
  DAYMARK_TRY(CharsetConverter converter, CharsetConverter::open(candidate.charset));
  int cost = 0;
  char before = '\n';
  std::string character;
  while (!sample.empty()) {
    const char first = sample.front();
    const std::size_t size = is_high_byte(first) ? decode_first(converter, sample, character) : 1;
    if (!is_high_byte(first)) {
      cost += ascii_cost;
    } else if (size == 0) {
      cost += candidate.charset == Charset::utf8 ? invalid_utf8_cost : invalid_cost;
    } else {
      cost += character_cost(candidate, sample.substr(0, size), character) +
              neighbour_cost(candidate.charset, before, size < sample.size() ? sample[size] : '\n');
    }
    before = first;
    sample.remove_prefix(std::max<std::size_t>(size, 1));
  }
  return cost;
}

/// Counts the ASCII characters, or returns 0 if the bytes are not text in this byte order.
std::size_t ascii_units(std::string_view bytes, std::endian order) {
  std::size_t count = 0;
  for (std::size_t at = 0; at + 2 <= bytes.size(); at += 2) {
    const char32_t unit = utf16_unit(bytes, at, order);
    if (is_binary_control(unit)) return 0;
    if (unit < 0x80) ++count;
  }
  return count;
}

}  // namespace

std::optional<Charset> detect_utf16(std::string_view bytes) {
  bytes = bytes.substr(0, inspected_start_size);
  const std::size_t little = ascii_units(bytes, std::endian::little);
  const std::size_t big = ascii_units(bytes, std::endian::big);
  // Even a table in Chinese has separators, digits and line ends in one character out of eight.
  if (std::max(little, big) < std::max<std::size_t>(2, bytes.size() / 16)) return std::nullopt;
  return little >= big ? Charset::utf16_little : Charset::utf16_big;
}

bool looks_binary(std::string_view bytes) {
  if (bytes.starts_with("%PDF-") || bytes.starts_with("\x1F\x8B")) return true;
  bytes = bytes.substr(0, inspected_start_size);
  if (!bytes.empty() && bytes.find_first_not_of('\0') == std::string_view::npos) return true;
  // A run counts once, because a crash can leave a block of NUL bytes in a log.
  std::size_t controls = 0;
  char previous = ' ';
  for (const char c : bytes) {
    if (c != previous && is_binary_control(static_cast<unsigned char>(c))) ++controls;
    previous = c;
  }
  return controls > std::max<std::size_t>(3, bytes.size() / 40);
}

Outcome<Charset> guess_charset(std::string_view bytes) {
  const std::string sample = sample_of_high_bytes(bytes);
  Charset best = Charset::utf8;
  if (is_mostly_utf8(sample)) return best;
  int lowest = std::numeric_limits<int>::max();
  for (const CharsetCandidate& candidate : charset_candidates) {
    DAYMARK_TRY(const int cost, sample_cost(candidate, sample));
    if (cost < lowest) best = candidate.charset;
    lowest = std::min(lowest, cost);
  }
  return best;
}

}  // namespace daymark::internal
