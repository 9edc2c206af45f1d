// The price of a GPU hour for each model, from a table that the operator keeps.
//
//   model,price,currency
//   H100,2.40,EUR
//   L40S,0.90,EUR
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::billing {

inline constexpr std::size_t price_list_size_max = std::size_t{1} << 20U;

class PriceList {
 public:
  /// `bytes` are the file in any encoding, and `subject` its name. Errors, with the line and the
  /// model in their detail: errc::price_list_wrong, and those of decode_text.
  [[nodiscard]] static Outcome<PriceList> parse(std::string bytes, std::string subject);

  /// An ISO 4217 code.
  [[nodiscard]] const std::string& currency() const { return currency_; }

  /// An entry applies if all its words are in the model's name, and "*" applies to every model. The
  /// entry with the most words is used. Errors: errc::price_list_wrong if there is none, or if
  /// several have different prices.
  [[nodiscard]] Outcome<double> price_of(std::string_view model) const;

 private:
  struct Entry {
    std::string model;
    std::vector<std::string> words;  ///< In lower case, and sorted.
    double price = 0;
    std::uint64_t line = 0;
  };

  PriceList() = default;

  std::string subject_;
  std::string currency_;
  std::vector<Entry> entries_;
};

}  // namespace daymark::billing
