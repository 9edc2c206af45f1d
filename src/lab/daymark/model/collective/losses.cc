#include "daymark/model/collective/losses.h"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/input/named_table.h"
#include "daymark/model/collective/model_internal.h"

namespace daymark::collective {

Outcome<Losses> losses_of(std::string_view csv, const std::string& subject) {
  NamedTable table(csv, subject);
  DAYMARK_CHECK(table.open({{{"loss"}}, {{"value"}}}));
  Losses out;
  while (true) {
    DAYMARK_TRY(const bool is_row, table.next());
    if (!is_row) break;
    const auto* const loss = std::ranges::find(loss_names, table.cell(0), &LossName::name);
    if (loss == loss_names.end()) return table.wrong(errc::csv_malformed, no_field, 0);
    const double value = table.number(1).value_or(0);
    if (!(value > 0)) return table.wrong(errc::number_malformed, no_field, 1);
    out.*(loss->value) = value;
  }
  for (const LossName& loss : loss_names) {
    if (out.*(loss.value) == 0) {
      return refuse(errc::number_malformed, subject, fmt::format("{} is missing", loss.name));
    }
  }
  return out;
}

std::string table_of(const Losses& losses) {
  std::string out = "loss,value,unit,source\n";
  for (const LossName& loss : loss_names) {
    out += fmt::format("{},{:.4g},{},fitted to validation.csv by calibration.h\n", loss.name,
                       losses.*(loss.value), loss.unit);
  }
  return out;
}

const Losses& published_losses() {
  // A unit test parses the built-in table, so this cannot fail.
  static const Losses losses = losses_of(losses_table(), "losses.csv").value();
  return losses;
}

}  // namespace daymark::collective
