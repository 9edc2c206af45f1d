// Uses the templates that most sources use, so that clang instantiates and compiles them once, with
// the precompiled header (DaymarkPrecompiled.cmake). Nothing calls these functions.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/base/units.h"

// An inline constructor of std::filesystem::path that only libstdc++ itself calls refers to this
// function, which the library does not export.
asm(".weak _ZNSt10filesystem7__cxx114path5_List4typeENS1_5_TypeE");

// The JSON library would otherwise instantiate some thirty functions for each length of a literal.
template <std::size_t N>
struct nlohmann::adl_serializer<char[N]> {  // NOLINT(*-avoid-c-arrays)

  template <class Json>
  static void to_json(Json& json, const char* text) {
    json = std::string(text);
  }
};

namespace daymark::pch_instances {

template <class Json, class Value>
void use_json_value(Json& json, Value value, const Value& constant) {
  json = {{"lvalue", value}, {"constant", constant}, {"rvalue", Value(value)}};
  json["lvalue"] = value;
  json["constant"] = constant;
  json["rvalue"] = Value(value);
}

template <class Json, class... Values>
void use_json_values(Json& json) {
  (use_json_value<Json, Values>(json, {}, {}), ...);
}

template <class Json>
bool use_json(Json& json, const Json& read, const std::string& text) {
  use_json_values<Json, Json, std::string, std::string_view, bool, double, int, unsigned,
                  std::int64_t, std::uint64_t, std::nullptr_t, std::vector<std::string>>(json);
  json = Json::parse(text);
  json = Json::parse(std::string_view(text), nullptr, false);
  json[text] = read.dump();
  json.push_back(read);
  json.push_back(Json::array());
  json.update(Json::object());
  json.erase(text);
  for (const Json& item : read)
    json = item.at("").template get<std::string>() + item.value("", text);
  for (const auto& [key, item] : read.items())
    json[key] = item.template get_ref<const std::string&>();
  json = {read[""].template get<double>(), read.at(0).template get<std::uint64_t>(),
          read[0].template get<std::int64_t>(), read.find("")->template get<bool>()};
  return read.contains("") || read == json || read.empty() || read.size() == 1;
}

template <class T>
Outcome<T> use_result(Outcome<T>& outcome, Result<T>& result, std::optional<T>& either) {
  DAYMARK_TRY(const T first, about(result, ""));
  DAYMARK_TRY(T second, outcome);
  DAYMARK_TRY(either, result);
  DAYMARK_CHECK(about(ok(), ""));
  result = first;
  result = fail({});
  either = first;
  either = std::optional<T>(std::move(second));
  if (!either || !outcome || !result) return refuse({}, "");
  return either.has_value() ? *either : either.value_or(*outcome);
}

template <class T>
bool use_vector(std::vector<T>& items, const std::vector<T>& read, const T& item) {
  const std::span<const T> view(read);
  std::vector<T> copy(items);
  copy = read;
  copy = std::vector<T>(view.begin(), view.end());
  copy = std::vector<T>(1, item);
  copy = std::vector<T>(1);
  copy = {item};
  copy.push_back(item);
  copy.push_back(T(item));
  copy.insert(copy.end(), read.begin(), read.end());
  copy.resize(1);
  copy.reserve(1);
  for (T& each : copy)
    each = std::span<const T>(items).subspan(1)[0];
  for (const T& each : view)
    copy.back() = each;
  return copy == items || std::ranges::find(read, item) == read.end() || read.empty();
}

template <class T>
bool use_value(const T& item) {
  std::vector<T> items;
  Outcome<T> outcome = item;
  Result<T> result = T(item);
  std::optional<T> either;
  return use_vector(items, items, item) && use_result(outcome, result, either);
}

template <class... Values>
bool use_values() {
  return (use_value(Values()) && ...);
}

template <class Range>
bool use_byte_range(std::vector<Byte>& bytes, Range& range) {
  bytes = std::vector<Byte>(range.begin(), range.end());
  bytes.insert(bytes.end(), range.begin(), range.end());
  bytes.assign(range.begin(), range.end());
  std::ranges::copy(range, bytes.begin());
  return std::ranges::equal(ByteView(range), ByteView(bytes)) && ByteView(range).first(1).empty();
}

inline bool use_bytes(std::vector<Byte>& bytes, ByteView view, std::array<Byte, 32>& digest) {
  std::span<Byte> space(bytes);
  return use_byte_range(bytes, bytes) && use_byte_range(bytes, std::as_const(bytes)) &&
         use_byte_range(bytes, view) && use_byte_range(bytes, space) &&
         use_byte_range(bytes, digest) && use_byte_range(bytes, std::as_const(digest));
}

inline bool use_text(std::string text, std::string_view view, std::vector<std::string>& texts) {
  std::map<std::string, std::string> map{{text, text}};
  std::set<std::string> set{text};
  std::ranges::sort(texts);
  map[text] = fmt::format("{}{}{}{}{}{}{}{}", text, view, "", 1, 1U, 1L, 1UL, 1.0);
  set.insert(fmt::format("{}", fmt::join(texts, "")));
  text += (std::filesystem::path(text) / text / "").string() + text + "" + ' ' + ("" + text);
  view.remove_prefix(view.find(' ') + view.find("") + view.substr(1).rfind(' '));
  return map.contains(text) || set.contains(text) || view.starts_with("") || view.ends_with("") ||
         view.starts_with(' ') || view.contains("") || view == "a" || view == text;
}

inline bool use_all(nlohmann::json& json, nlohmann::ordered_json& ordered) {
  return use_json(json, json, "") && use_json(ordered, ordered, "") &&
         use_values<std::string, std::string_view, std::vector<std::string>, std::vector<Byte>,
                    std::array<Byte, 32>, Byte, int, unsigned, std::uint64_t, double, UnixMillis,
                    nlohmann::json>();
}

}  // namespace daymark::pch_instances
