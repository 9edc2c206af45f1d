// Writes metrics in Prometheus's exposition formats.
//
//   Exposition out(ExpositionForm::open_metrics);
//   out.gauge("log_entries", "Entries of the log.", 12);
//   out.counter("answers", "HTTP answers since the start.");
//   out.sample(200, "status=\"200\"");
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace daymark {

/// The format of an HTTP response (OpenMetrics 1.0), or of a file for node_exporter.
enum class ExpositionForm : unsigned char { open_metrics, text };

/// Writes one metric family after another, because their samples must not be interleaved. Daymark's
/// own names get the prefix "daymark_".
class Exposition {
 public:
  /// `labels`, such as `chip="5c1f…"`, precede each sample's own labels.
  explicit Exposition(ExpositionForm form, std::string labels = {})
      : form_(form), labels_(std::move(labels)) {}

  /// Begins a family; a counter's samples end in _total.
  void gauge(std::string_view name, std::string_view help);
  void counter(std::string_view name, std::string_view help);
  /// A gauge with another product's metric name, for dashboards that were made for that product.
  void foreign_gauge(std::string_view name, std::string_view help);
  void sample(double value, std::string_view labels = {});

  void gauge(std::string_view name, std::string_view help, double value) {
    gauge(name, help);
    sample(value);
  }

  void counter(std::string_view name, std::string_view help, double value) {
    counter(name, help);
    sample(value);
  }

  /// The whole text.
  [[nodiscard]] std::string finish() const;

 private:
  void begin(std::string_view type, std::string_view help);

  ExpositionForm form_;
  std::string labels_;
  std::string family_;  ///< name of its samples
  std::string text_;
};

inline constexpr std::string_view openmetrics_type =
    "application/openmetrics-text; version=1.0.0; charset=utf-8";

}  // namespace daymark
