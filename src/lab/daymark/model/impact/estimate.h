// An estimate of the effect of a rule. Values are calculated by a formula and cross-checked by a
// simulation. An estimate also has a plot.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/report/plot.h"

namespace daymark::impact {

/// An input, such as "--renewal" with the value "6 h".
struct Parameter {
  std::string name;
  std::string value;
};

struct EstimatedValue {
  std::string name;  ///< The JSON field name, such as "median_stop_h".
  std::string text;  ///< The label in text output.
  std::string unit;
  double value = 0;                 ///< The result of the formula.
  std::optional<double> simulated;  ///< Absent if the value is not simulated.
  double tolerance = 0.05;          ///< Allowed difference, as a fraction of the larger.

  [[nodiscard]] bool agrees() const;
};

struct Estimate {
  std::string question;  ///< One sentence.
  std::vector<Parameter> given;
  std::vector<EstimatedValue> figures;
  std::string closed_form;  ///< The formula, as text.
  std::string simulation;   ///< A short description of the simulation, with its seed.
  std::vector<std::string> notes = {};
  report::Plot plot;
  std::string summary = {};  ///< The result as one sentence that can be quoted.

  [[nodiscard]] bool agrees() const;
};

/// Formats a number with four significant digits: "17.36", "53,333", "3.4e-07".
[[nodiscard]] std::string number_words(double value);

/// Returns
/// {"summary","question","given":{…},"figures":{NAME:{"value","simulated","unit","agrees"}},
/// "closed_form","simulation","notes","agrees"}. Inputs are named after their options, so
/// "--mean-outage" becomes "mean_outage". A renamed option keeps its released name, such as
/// "chips" for --gpus. "simulated" is null for a value that was not simulated.
[[nodiscard]] std::string to_json(const Estimate& answer);
/// Returns the summary, a table of the values, and the method. Rows in which the formula and the
/// simulation disagree are marked.
[[nodiscard]] std::string to_text(const Estimate& answer);

}  // namespace daymark::impact
