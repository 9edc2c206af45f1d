#include "daymark/model/throughput/model.h"

#include <algorithm>
#include <cmath>

#include "daymark/base/errors.h"
#include "daymark/base/input/named_table.h"
#include "daymark/base/text.h"
#include "daymark/model/throughput/errors.h"
#include "daymark/model/throughput/range_internal.h"

namespace daymark::throughput {

namespace {

enum ModelColumn : std::size_t {
  column_model,
  column_name,
  column_parameters,
  column_active,
  column_layers,
  column_hidden,
  column_cached,
  column_decode_width,
  column_prefill_width,
  column_experts,
  column_per_token,
  column_expert_parameters,
  column_expert_layers,
  column_source,
};

std::vector<Column> model_columns() {
  return {{{"model", "id"}},
          {{"name"}, false},
          {{"parameters", "params"}},
          {{"active_parameters"}, false},
          {{"layers"}},
          {{"hidden", "hidden_size"}},
          {{"cached_values"}, false},
          {{"decode_width"}, false},
          {{"prefill_width"}, false},
          {{"experts"}, false},
          {{"experts_per_token"}, false},
          {{"expert_parameters"}, false},
          {{"expert_layers"}, false},
          {{"source"}, false}};
}

constexpr double layers_max = 1000;

/// Returns the number in a cell, or `missing` if the cell is empty.
Outcome<double> amount_in(const NamedTable& table, std::size_t column, double missing = 0) {
  constexpr double most = 1e18;
  if (table.cell(column).empty()) return missing;
  const std::optional<double> number = table.number(column);
  if (!number || *number < 0 || *number > most)
    return table.wrong(errc::number_malformed, no_field, column);
  return *number;
}

Outcome<std::uint32_t> count_in(const NamedTable& table, std::size_t column) {
  DAYMARK_TRY(const double number, amount_in(table, column));
  constexpr double most = 1e6;
  if (number != std::floor(number) || number > most)
    return table.wrong(errc::number_malformed, no_field, column);
  return static_cast<std::uint32_t>(number);
}

Outcome<void> read_experts(const NamedTable& table, Model& model) {
  DAYMARK_TRY(model.experts, count_in(table, column_experts));
  DAYMARK_TRY(model.experts_per_token, count_in(table, column_per_token));
  DAYMARK_TRY(model.expert_parameters, amount_in(table, column_expert_parameters));
  DAYMARK_TRY(model.expert_layers, count_in(table, column_expert_layers));
  const bool is_routed = model.experts > 0;
  if (is_routed && (model.experts_per_token == 0 || model.experts_per_token > model.experts))
    return table.wrong(errc::number_malformed, no_field, column_per_token);
  if (is_routed && (model.expert_layers == 0 || model.expert_layers > model.layers))
    return table.wrong(errc::number_malformed, no_field, column_expert_layers);
  const double routed = model.routed_parameters();
  const bool is_part = routed > 0 && routed < model.parameters;
  if (is_routed && !is_part)
    return table.wrong(errc::number_malformed, no_field, column_expert_parameters);
  return {};
}

Outcome<Model> read_model(const NamedTable& table) {
  Model out;
  out.id = table.cell(column_model);
  out.name = table.cell(column_name).empty() ? out.id : std::string(table.cell(column_name));
  out.source = table.cell(column_source);
  DAYMARK_TRY(out.parameters, amount_in(table, column_parameters));
  DAYMARK_TRY(out.active_parameters, amount_in(table, column_active, out.parameters));
  DAYMARK_TRY(out.layers, count_in(table, column_layers));
  DAYMARK_TRY(out.hidden, amount_in(table, column_hidden));
  DAYMARK_TRY(out.cached_values, amount_in(table, column_cached));
  DAYMARK_TRY(out.decode_width, amount_in(table, column_decode_width));
  DAYMARK_TRY(out.prefill_width, amount_in(table, column_prefill_width, out.decode_width));
  if (out.parameters < 1) return table.wrong(errc::number_malformed, no_field, column_parameters);
  if (out.active_parameters < 1 || out.active_parameters > out.parameters)
    return table.wrong(errc::number_malformed, no_field, column_active);
  if (out.layers < 1 || out.layers > layers_max)
    return table.wrong(errc::number_malformed, no_field, column_layers);
  if (out.hidden < 1) return table.wrong(errc::number_malformed, no_field, column_hidden);
  DAYMARK_CHECK(read_experts(table, out));
  return out;
}

std::string ids_of(const std::vector<Model>& models) {
  std::string out;
  for (const Model& one : models)
    out += (out.empty() ? "" : ", ") + one.id;
  return out;
}

}  // namespace

Outcome<Model> dense_model(double parameters, double layers, double hidden) {
  if (!(parameters >= 1)) {
    return refuse(errc::usage_wrong, "--parameters",
                  "--parameters must be at least 1, for example 70e9.");
  }
  if (!is_between(layers, 1, layers_max) || layers != std::floor(layers)) {
    return refuse(errc::usage_wrong, "--layers",
                  "--layers must be a whole number between 1 and 1000.");
  }
  if (!(hidden >= 1))
    return refuse(errc::usage_wrong, "--hidden", "--hidden must be at least 1, for example 8192.");
  Model out;
  out.id = "own";
  out.name = "the custom model";
  out.parameters = parameters;
  out.active_parameters = parameters;
  out.layers = static_cast<std::uint32_t>(layers);
  out.hidden = hidden;
  return out;
}

Outcome<std::vector<Model>> read_models(std::string_view table, const std::string& subject) {
  NamedTable rows(table, subject);
  DAYMARK_CHECK(rows.open(model_columns()));
  std::vector<Model> out;
  while (true) {
    DAYMARK_TRY(const bool more, rows.next());
    if (!more) return out;
    DAYMARK_TRY(Model model, read_model(rows));
    out.push_back(std::move(model));
  }
}

Outcome<Model> find_model(const std::vector<Model>& models, std::string_view name) {
  const std::string wanted = ascii_lower(name);
  const auto same =
      std::ranges::find(models, wanted, [](const Model& one) { return ascii_lower(one.id); });
  if (same != models.end()) return *same;
  const auto ends = [&](const Model& one) { return ascii_lower(one.id).ends_with("-" + wanted); };
  const auto first = std::ranges::find_if(models, ends);
  if (first == models.end() || std::ranges::count_if(models, ends) > 1)
    return refuse(errc::throughput_model, std::string(name), ids_of(models));
  return *first;
}

}  // namespace daymark::throughput
