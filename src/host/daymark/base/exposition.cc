#include "daymark/base/exposition.h"

#include <iterator>

#include <fmt/format.h>

namespace daymark {

void Exposition::begin(std::string_view type, std::string_view help) {
  // OpenMetrics names a counter family without "_total", and the older text format with it.
  std::string_view family = family_;
  if (form_ == ExpositionForm::open_metrics && type == "counter") {
    family.remove_suffix(std::string_view("_total").size());
  }
  fmt::format_to(std::back_inserter(text_), "# TYPE {0} {1}\n# HELP {0} {2}\n", family, type, help);
}

void Exposition::gauge(std::string_view name, std::string_view help) {
  family_ = fmt::format("daymark_{}", name);
  begin("gauge", help);
}

void Exposition::foreign_gauge(std::string_view name, std::string_view help) {
  family_ = name;
  begin("gauge", help);
}

void Exposition::counter(std::string_view name, std::string_view help) {
  family_ = fmt::format("daymark_{}_total", name);
  begin("counter", help);
}

void Exposition::sample(double value, std::string_view labels) {
  const bool both = !labels_.empty() && !labels.empty();
  const std::string all = fmt::format("{}{}{}", labels_, both ? "," : "", labels);
  text_ += family_;
  if (!all.empty()) text_ += "{" + all + "}";
  text_ += fmt::format(" {}\n", value);
}

std::string Exposition::finish() const {
  return form_ == ExpositionForm::open_metrics ? text_ + "# EOF\n" : text_;
}

}  // namespace daymark
