#include <algorithm>
#include <charconv>

#include "daymark/base/text.h"
#include "daymark/inventory/list/table_dates_internal.h"
#include "daymark/inventory/list/table_names_internal.h"
#include "daymark/inventory/list/tool_text_internal.h"

namespace daymark::census::internal {

namespace {

constexpr std::size_t date_text_size_max = 120;
constexpr std::string_view decimal_digits = "0123456789";

/// The numbers in a text, by their length.
struct DateNumbers {
  unsigned years = 0;
  unsigned short_ones = 0;  ///< Those of one or two digits.
  unsigned others = 0;
  int year = 0;       ///< The last of the years.
  int short_one = 1;  ///< The last of the short numbers.

  explicit DateNumbers(std::string_view text) {
    for (std::size_t at = text.find_first_of(decimal_digits); at != std::string_view::npos;) {
      const std::size_t end = text.find_first_not_of(decimal_digits, at);
      const std::string_view number = text.substr(at, end - at);
      const bool is_year = number.size() == 4 && number.starts_with("20");
      ++(is_year ? years : number.size() <= 2 ? short_ones : others);
      if (is_year || number.size() <= 2)
        std::from_chars(number.begin(), number.end(), is_year ? year : short_one);
      at = text.find_first_of(decimal_digits, end);
    }
  }
};

std::string letters_of(std::string_view text) {
  std::string out = spelling_key(text);
  std::erase_if(out, [](char c) { return c == '-' || decimal_digits.contains(c); });
  return out;
}

/// Reads "March 2026", "31 Mar 2026" and "Q1 2026". A quarter stands for its last month.
std::optional<std::array<int, 3>> date_with_word(std::string_view cell, std::string_view word) {
  constexpr auto months = std::to_array<std::string_view>(
      {"jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"});
  const DateNumbers numbers(cell);
  if (numbers.years != 1 || numbers.short_ones > 1 || numbers.others != 0) return std::nullopt;
  if (word == "q") return std::array{numbers.year, 3 * numbers.short_one, 1};
  const auto month = std::ranges::find(months, word.substr(0, 3)) - months.begin();
  return std::array{numbers.year, static_cast<int>(month) + 1, numbers.short_one};
}

}  // namespace

bool names_period(std::string_view name) {
  const ColumnMeaning meaning = meaning_of_column(name);
  const std::string key = spelling_key(name);
  if (meaning.role == ColumnRole::timestamp) return true;
  if (meaning.role == ColumnRole::date) {
    return meaning.rank < rank_of_impure_name ||
           contains_listed_part(key,
                                "month snapshot asof report usage billing inventory 盘点 盤點");
  }
  return contains_listed_part(key, "snapshot 快照") ||
         is_listed_word(key,
                        "asof period billingperiod reportingperiod week quarter year yearmonth "
                        "time datetime monat datum 月 月份 月度 年月 年 年份 年度 季度 期间 期間 "
                        "时间 時間 统计月份 統計月份 统计日期 統計日期");
}

bool names_event(std::string_view text) {
  return !document_named_by(text).empty() ||
         contains_listed_part(
             spelling_key(text),
             "deliver receiv ship purchas bought install arriv acqui warrant expir "
             "manufactur commission lease since support liefer kauf 到货 到貨 交付 购 購 入库 入庫 "
             "安装 安裝 保修 保固");
}

bool is_date_cell(std::string_view cell) {
  if (cell.size() > date_text_size_max) return false;
  const std::string letters = letters_of(cell);
  if (is_month_name(letters)) return true;
  const DateNumbers numbers(cell);
  if (letters.empty() && numbers.years == 0) return numbers.short_ones >= 3 && numbers.others == 0;
  return numbers.years == 1 && numbers.short_ones > 0 &&
         (letters.empty() || is_listed_word(letters, "q w h t tz utc am pm 年月日 年第季度"));
}

bool is_dated_heading(std::string_view text) {
  if (text.size() > date_text_size_max || names_event(text)) return false;
  const DateNumbers numbers(text);
  const auto words = split_tokens(text, " ,:()");
  return numbers.years == 1 &&
         (numbers.short_ones > 0 || std::ranges::any_of(words, is_month_name));
}

std::optional<std::array<int, 3>> date_in_cell(std::string_view cell, bool is_day_first) {
  constexpr int year_min = 1000;
  constexpr int months = 12;
  const std::string word = letters_of(cell);
  if (word == "q" || (is_printable_ascii(word) && is_month_name(word)))
    return date_with_word(cell, word);
  std::array<int, 3> parts{0, 1, 1};
  std::size_t found = 0;
  for (; found < parts.size(); ++found) {
    cell.remove_prefix(std::min(cell.find_first_of(decimal_digits), cell.size()));
    const auto [end, error] = std::from_chars(cell.begin(), cell.end(), parts.at(found));
    if (error != std::errc{}) break;
    cell.remove_prefix(static_cast<std::size_t>(end - cell.begin()));
  }
  if (parts[0] >= year_min) return parts;
  if (found < parts.size()) return std::nullopt;
  if (is_day_first) std::swap(parts[0], parts[1]);
  return parts[0] <= months ? std::optional(std::array{parts[2], parts[0], parts[1]})
                            : std::nullopt;
}

}  // namespace daymark::census::internal
