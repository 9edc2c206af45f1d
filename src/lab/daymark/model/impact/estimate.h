// The answer to a question about a rule: each figure by a closed form and by a simulation, which
// must agree, and a plot.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/report/plot.h"

namespace daymark::impact {

/// What was asked with: "--renewal" "6 h".
struct Parameter {
  std::string name;
  std::string value;
};

struct Quantity {
  std::string name;  ///< as the JSON document has it: "median_stop_h"
  std::string text;  ///< for people: "half of the fleet has stopped after"
  std::string unit;
  double value = 0;                 ///< by the closed form
  std::optional<double> simulated;  ///< none where there is nothing to draw
  double tolerance = 0.05;          ///< how far the two may lie apart, as a share of the larger

  [[nodiscard]] bool agrees() const;
};

struct Estimate {
  std::string question;  ///< in one sentence
  std::vector<Parameter> given;
  std::vector<Quantity> figures;
  std::string closed_form;  ///< as a formula
  std::string simulation;   ///< in a few words, with its seed
  std::vector<std::string> notes = {};
  report::Plot plot;
  std::string summary = {};  ///< the answer in one sentence that can be quoted

  [[nodiscard]] bool agrees() const;
};

/// Four digits that count: "17.36", "53,333", "3.4e-07".
[[nodiscard]] std::string number_words(double value);

/// {"summary","question","given":{…},"figures":{NAME:{"value","simulated","unit","agrees"}},
/// "closed_form","simulation","notes","agrees"}. What was given stands under the option's name,
/// "--mean-outage" as "mean_outage"; a figure that was not simulated has null there.
[[nodiscard]] std::string to_json(const Estimate& answer);
/// The summary, the figures as a table, and how they were found. Figures that don't agree are
/// marked.
[[nodiscard]] std::string to_text(const Estimate& answer);

}  // namespace daymark::impact
