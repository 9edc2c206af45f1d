#include <array>
#include <cstddef>

#include "daymark/report/map_words_internal.h"

namespace daymark::report {

namespace {

using Words = std::array<std::string_view, 3>;

constexpr std::array<Words, 8> words{{
    {"all locations consistent with the delays", "与时延相符的所有位置", "與時延相符的所有位置"},
    {"the zone being checked", "待验证的区域", "待驗證的區域"},
    {"the country to be ruled out", "待排除的国家或地区", "待排除的國家或地區"},
    {"maximum distance from a landmark (decisive)", "距地标的最大距离（决定结论）",
     "距地標的最大距離（決定結論）"},
    {"maximum distance (not decisive)", "最大距离（不决定结论）", "最大距離（不決定結論）"},
    {"landmark and its round-trip time", "地标及其往返时间", "地標及其往返時間"},
    {"best estimate (not proof)", "最佳估计（不构成证明）", "最佳估計（不構成證明）"},
    {"declared location", "申报位置", "申報位置"},
}};

constexpr std::array<Words, 3> verdicts{{
    {"inside", "在内", "在內"},
    {"outside", "在外", "在外"},
    {"undecided", "未定", "未定"},
}};

}  // namespace

std::string_view word_of(MapWord word, Language language) {
  return words[static_cast<std::size_t>(word)][static_cast<std::size_t>(language)];
}

std::string_view word_of(geo::Verdict verdict, Language language) {
  return verdicts[static_cast<std::size_t>(verdict)][static_cast<std::size_t>(language)];
}

}  // namespace daymark::report
