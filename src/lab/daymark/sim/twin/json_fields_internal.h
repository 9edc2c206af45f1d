// Plans and outcomes as JSON: each type lists its members once, for reading and for writing.
//
//   template <class Io>
//   void list(Io& io, Wear& wear) { io("failures_a_year", wear.failures); }
//
// Spans are seconds. A member that is missing keeps its value; one that nobody asked for is
// refused.
#pragma once

#include <array>
#include <cmath>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

#include <nlohmann/json.hpp>

#include "daymark/base/errors.h"
#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::twin::internal {

using Json = nlohmann::ordered_json;

/// What a member holds that is no number or text: the name of an enum's value, in both directions.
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
      return of_whole(value);
    }
  }

 private:
  template <class T>
  [[nodiscard]] static Json of_whole(std::optional<T>& value) {
    return value ? of(*value) : Json();
  }

  template <class T>
  [[nodiscard]] static Json of_whole(std::vector<T>& values) {
    Json out = Json::array();
    for (T& value : values)
      out.push_back(of(value));
    return out;
  }

  template <class T>
  [[nodiscard]] static Json of_whole(T& value) {
    Writer inner;
    list(inner, value);
    return inner.take();
  }

  Json out_ = Json::object();
};

/// Throws a WrongMember, or what the JSON library throws.
class Reader {
 public:
  struct WrongMember {
    std::string name;
  };

  explicit Reader(const Json& from) : rest_(from) {
    if (!rest_.is_object()) throw WrongMember{"expected an object"};
  }

  template <class T>
  void operator()(const char* name, T& value) {
    const auto found = rest_.find(name);
    if (found == rest_.end()) return;
    try {
      read(*found, value);
    } catch (const nlohmann::json::exception&) {
      throw WrongMember{name};
    }
    rest_.erase(name);
  }

  /// Call it behind the last member.
  void finish() const {
    if (!rest_.empty()) throw WrongMember{rest_.begin().key()};
  }

  template <class T>
  static void read(const Json& from, T& value) {
    if constexpr (std::is_same_v<T, std::string>) {
      value = from.get<std::string>();
    } else if constexpr (std::is_arithmetic_v<T>) {
      read_number(from, value);
    } else if constexpr (Named<T>) {
      read_name(from, value);
    } else if constexpr (std::is_same_v<T, Millis>) {
      const double seconds = from.get<double>();
      if (!(std::abs(seconds) < 1e12)) throw WrongMember{"expected a duration in seconds"};
      value = {std::llround(seconds * 1000)};
    } else {
      read_whole(from, value);
    }
  }

 private:
  /// The library would cut a fraction off, and wrap what is negative or too large.
  template <class T>
  static void read_number(const Json& from, T& value) {
    value = from.get<T>();
    if constexpr (std::is_integral_v<T> && !std::is_same_v<T, bool>) {
      static_assert(std::is_unsigned_v<T>);
      const bool fits = from.is_number_unsigned() && from.get<std::uint64_t>() == value;
      if (!fits) throw WrongMember{"expected a whole number within range"};
    }
  }

  template <class T>
  static void read_name(const Json& from, T& value) {
    const auto name = from.get<std::string>();
    for (int i = 0; !name_of(static_cast<T>(i)).empty(); ++i) {
      if (name_of(static_cast<T>(i)) != name) continue;
      value = static_cast<T>(i);
      return;
    }
    throw WrongMember{name};
  }

  template <class T>
  static void read_whole(const Json& from, std::optional<T>& value) {
    read(from, value.emplace());
  }

  template <class T>
  static void read_whole(const Json& from, std::vector<T>& values) {
    if (!from.is_array()) throw WrongMember{"expected a list"};
    values.clear();
    for (const Json& one : from)
      read(one, values.emplace_back());
  }

  template <class T>
  static void read_whole(const Json& from, T& value) {
    Reader inner(from);
    list(inner, value);
    inner.finish();
  }

  Json rest_;
};

/// Errors: errc::json_malformed with the member that does not fit.
template <class T>
[[nodiscard]] Outcome<T> read_json(std::string_view text, const char* subject) {
  T out;
  try {
    Reader::read(Json::parse(text), out);
  } catch (const Reader::WrongMember& wrong) {
    return refuse(errc::json_malformed, subject, wrong.name);
  } catch (const nlohmann::json::exception& broken) {
    return refuse(errc::json_malformed, subject, broken.what());
  }
  return out;
}

}  // namespace daymark::twin::internal
