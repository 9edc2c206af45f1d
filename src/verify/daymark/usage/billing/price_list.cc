#include "daymark/usage/billing/price_list.h"

#include <algorithm>
#include <charconv>
#include <map>

#include <fmt/format.h>

#include "daymark/base/input/encoding.h"
#include "daymark/base/input/fold_width.h"
#include "daymark/base/input/named_table.h"
#include "daymark/base/text.h"
#include "daymark/usage/accounting_errors.h"

namespace daymark::billing {

namespace {

constexpr std::size_t model_column = 0;
constexpr std::size_t price_column = 1;
constexpr std::size_t currency_column = 2;

std::vector<std::string> model_words(std::string_view model) {
  constexpr std::string_view separators = " \t-_/(),*";
  std::vector<std::string> out;
  for (model = trim(model, separators); !model.empty(); model = trim(model, separators)) {
    const std::size_t end = std::min(model.find_first_of(separators), model.size());
    out.push_back(ascii_lower(model.substr(0, end)));
    model.remove_prefix(end);
  }
  std::ranges::sort(out);
  return out;
}

std::unexpected<Failure> wrong_price_row(const NamedTable& table, std::string_view problem) {
  return refuse(
      errc::price_list_wrong, table.subject(),
      fmt::format("line {} ({}): {}", table.line(), sanitise(table.cell(model_column)), problem));
}

/// Spreadsheets save a cell that is formatted as money with the sign of its currency.
std::string_view without_currency_sign(std::string_view cell, std::string_view currency) {
  constexpr auto signs = std::to_array<std::pair<std::string_view, std::string_view>>(
      {{"€", "EUR"},
       {"£", "GBP"},
       {"$", "USD AUD CAD HKD NZD SGD TWD"},
       {"¥", "CNY JPY"},
       {"￥", "CNY JPY"},
       {"元", "CNY TWD"},
       {"\u00a0", ""}});
  for (const auto& [sign, currencies] : signs) {
    if (!currencies.empty() && !currencies.contains(currency)) continue;
    if (cell.starts_with(sign)) cell = trim(cell.substr(sign.size()));
    if (cell.ends_with(sign)) cell = trim(cell.substr(0, cell.size() - sign.size()));
  }
  return cell;
}

std::optional<double> decimal_in(std::string text) {
  std::ranges::replace(text, ',', '.');
  double out = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
  if (error != std::errc{} || end != text.data() + text.size()) return std::nullopt;
  return out;
}

Outcome<double> price_in_row(const NamedTable& table, std::string_view currency) {
  constexpr double price_max = 1e9;
  const std::string folded = fold_width(table.cell(price_column));
  const std::string_view cell = without_currency_sign(folded, currency);
  const std::size_t comma = cell.find_first_not_of("0123456789");
  const bool may_be_thousands = comma >= 1 && comma <= 3 && cell.size() == comma + 4 &&
                                cell[comma] == ',' && cell.front() != '0';
  if (may_be_thousands) {
    return wrong_price_row(table, fmt::format("the comma in {} could mark thousands or decimals. "
                                              "Leave it out, or use a decimal point",
                                              sanitise(cell)));
  }
  std::optional<double> price = table.number(price_column, table.cell(currency_column));
  if (!price) price = decimal_in(std::string(cell));
  if (price && *price >= 0 && *price <= price_max) return *price;
  return wrong_price_row(table,
                         fmt::format("the price \"{}\" is not an amount from 0 to a billion {}",
                                     sanitise(table.cell(price_column)), currency));
}

Outcome<std::string> currency_in_row(const NamedTable& table) {
  std::string out = ascii_upper(fold_width(table.cell(currency_column)));
  if (out.size() == 3 && std::ranges::all_of(out, [](char c) { return c >= 'A' && c <= 'Z'; }))
    return out;
  return wrong_price_row(table,
                         fmt::format("the currency \"{}\" is not a code such as EUR, USD or CNY",
                                     sanitise(table.cell(currency_column))));
}

}  // namespace

Outcome<PriceList> PriceList::parse(std::string bytes, std::string subject) {
  Outcome<DecodedText> decoded = decode_text(std::move(bytes));
  if (!decoded)
    return std::unexpected(Failure(decoded.error().error, subject, decoded.error().detail));
  NamedTable table(decoded->text, subject);
  DAYMARK_CHECK(table.open(
      {{{"model", "gpu", "gpu_model", "型号", "型號"}},
       {{"price", "price_per_hour", "price_per_gpu_hour", "rate", "价格", "價格", "单价", "單價"}},
       {{"currency", "币种", "幣別", "货币", "貨幣"}}}));
  PriceList out;
  out.subject_ = std::move(subject);
  std::map<std::vector<std::string>, std::size_t> places;
  while (true) {
    DAYMARK_TRY(const bool has_row, table.next());
    if (!has_row) break;
    const std::string_view model = table.cell(model_column);
    Entry entry{sanitise(model), model_words(fold_width(model)), 0, table.line()};
    if (entry.words.empty() && model != "*")
      return wrong_price_row(table, "the row names no model");
    DAYMARK_TRY(const std::string currency, currency_in_row(table));
    DAYMARK_TRY(entry.price, price_in_row(table, currency));
    if (!out.entries_.empty() && currency != out.currency_) {
      return wrong_price_row(table, fmt::format("the currency is {}, but earlier rows have {}",
                                                currency, out.currency_));
    }
    const auto [place, is_new] = places.try_emplace(entry.words, out.entries_.size());
    if (!is_new && out.entries_[place->second].price != entry.price) {
      return wrong_price_row(table, fmt::format("line {} has another price for this model",
                                                out.entries_[place->second].line));
    }
    out.currency_ = currency;
    out.entries_.push_back(std::move(entry));
  }
  if (out.entries_.empty())
    return refuse(errc::price_list_wrong, out.subject_, "the table has no prices");
  return out;
}

Outcome<double> PriceList::price_of(std::string_view model) const {
  const std::vector<std::string> words = model_words(model);
  const Entry* best = nullptr;
  const Entry* rival = nullptr;
  for (const Entry& entry : entries_) {
    if (!std::ranges::includes(words, entry.words)) continue;
    if (best == nullptr || entry.words.size() > best->words.size()) {
      best = &entry;
      rival = nullptr;
    } else if (entry.words.size() == best->words.size() && entry.price != best->price) {
      rival = &entry;
    }
  }
  if (best == nullptr) {
    return refuse(
        errc::price_list_wrong, subject_,
        fmt::format("there is no price for the model \"{}\". Add a row for it", sanitise(model)));
  }
  if (rival == nullptr) return best->price;
  return refuse(
      errc::price_list_wrong, subject_,
      fmt::format(
          "lines {} ({}) and {} ({}) both fit the model \"{}\". Add a row with its full name",
          best->line, best->model, rival->line, rival->model, sanitise(model)));
}

}  // namespace daymark::billing
