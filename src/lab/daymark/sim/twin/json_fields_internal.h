// Converts plans and outcomes to and from JSON. Each type lists its fields once, for both
// directions:
//
//   template <class Io>
//   void list(Io& io, FailureRates& rates) { io("failures_a_year", rates.failures); }
//
// Durations are in seconds. A missing field keeps its default, and an unknown field is an error.
#pragma once

#include <array>
#include <cmath>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include "daymark/base/errors.h"
#include "daymark/base/failure.h"
#include "daymark/base/json.h"
#include "daymark/base/units.h"

namespace daymark::twin::internal {

using Json = nlohmann::ordered_json;

/// Enums are stored by name. `name_of` must return an empty string after the last value.
template <class T>
concept Named = std::is_enum_v<T>;

class Writer {
 public:
  template <class T>
  void operator()(const char* name, T& value) {
    if (const Json json = of(value); !json.is_null()) out_[name] = json;
  }

  [[nodiscard]] Json take() { return std::move(out_); }

  template <class T>
  [[nodiscard]] static Json of(T& value) {
    if constexpr (std::is_arithmetic_v<T> || std::is_same_v<T, std::string>) {
      return value;
    } else if constexpr (Named<T>) {
      return std::string(name_of(value));
    } else if constexpr (std::is_same_v<T, Millis>) {
      return static_cast<double>(value.value) / 1000;
    } else {
      return of_compound(value);
    }
  }

 private:
  template <class T>
  [[nodiscard]] static Json of_compound(std::optional<T>& value) {
    return value ? of(*value) : Json();
  }

  template <class T>
  [[nodiscard]] static Json of_compound(std::vector<T>& values) {
    Json out = Json::array();
    for (T& value : values)
      out.push_back(of(value));
    return out;
  }

  template <class T>
  [[nodiscard]] static Json of_compound(T& value) {
    Writer inner;
    list(inner, value);
    return inner.take();
  }

  Json out_ = Json::object();
};

/// Reads the fields that `list` names from a JsonNode, and keeps the first error.
class Reader {
 public:
  explicit Reader(const JsonNode& object) : object_(object) {}

  template <class T>
  void operator()(const char* name, T& value) {
    names_.emplace_back(name);
    const std::optional<JsonNode> field = object_.find(name);
    if (field && result_) result_ = read(*field, value);
  }

  template <class T>
  [[nodiscard]] static Outcome<void> read(const JsonNode& from, T& value) {
    if constexpr (std::is_same_v<T, std::string>) {
      DAYMARK_TRY(value, from.text());
    } else if constexpr (std::is_same_v<T, bool>) {
      DAYMARK_TRY(value, from.boolean());
    } else if constexpr (std::is_integral_v<T>) {
      DAYMARK_TRY(value, from.number<T>());
    } else if constexpr (std::is_same_v<T, double>) {
      DAYMARK_TRY(value, from.real());
    } else if constexpr (Named<T>) {
      return read_name(from, value);
    } else if constexpr (std::is_same_v<T, Millis>) {
      DAYMARK_TRY(const double seconds, from.real());
      if (std::abs(seconds) >= 1e12) return from.must_be("a duration in seconds");
      value = {std::llround(seconds * 1000)};
    } else {
      return read_compound(from, value);
    }
    return {};
  }

 private:
  template <class T>
  [[nodiscard]] static Outcome<void> read_name(const JsonNode& from, T& value) {
    std::vector<std::string_view> names;
    while (!name_of(static_cast<T>(names.size())).empty())
      names.push_back(name_of(static_cast<T>(names.size())));
    DAYMARK_TRY(const std::size_t index, from.word(names));
    value = static_cast<T>(index);
    return {};
  }

  template <class T>
  [[nodiscard]] static Outcome<void> read_compound(const JsonNode& from, std::optional<T>& value) {
    return read(from, value.emplace());
  }

  template <class T>
  [[nodiscard]] static Outcome<void> read_compound(const JsonNode& from, std::vector<T>& values) {
    DAYMARK_TRY(const std::vector<JsonNode> items, from.items());
    values.clear();
    for (const JsonNode& item : items)
      DAYMARK_CHECK(read(item, values.emplace_back()));
    return {};
  }

  template <class T>
  [[nodiscard]] static Outcome<void> read_compound(const JsonNode& from, T& value) {
    Reader fields(from);
    list(fields, value);
    return fields.result_ ? from.has_only(fields.names_) : fields.result_;
  }

  const JsonNode& object_;
  std::vector<std::string_view> names_;
  Outcome<void> result_;
};

/// Errors: errc::json_malformed, naming the invalid field.
template <class T>
[[nodiscard]] Outcome<T> read_json(std::string_view text, const char* subject) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(text, {subject}));
  T out;
  DAYMARK_CHECK(Reader::read(document.root(), out));
  return out;
}

}  // namespace daymark::twin::internal
