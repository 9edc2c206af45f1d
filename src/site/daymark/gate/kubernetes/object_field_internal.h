// Reads the fields of a Kubernetes object and checks their types.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "daymark/base/failure.h"

namespace daymark::kubernetes {

/// The deepest real object that we have seen had 20 levels.
inline constexpr int object_depth_max = 64;

/// A cap on counts that is larger than any cluster, and small enough to prevent overflow.
inline constexpr std::uint64_t count_max = std::uint64_t{1} << 50U;

/// A JSON value and its path, such as "request.object.spec.containers[0]". As in Kubernetes, null
/// is the same as a missing field. A value of the wrong type also reads as missing, and the first
/// such problem is stored in `problem`, so that the caller checks only once, at the end. The JSON
/// and `problem` must outlive the field.
class ObjectField {
 public:
  ObjectField(const nlohmann::json& value, std::string path, std::optional<Failure>& problem)
      : value_(&value), path_(std::move(path)), problem_(&problem) {}

  [[nodiscard]] bool exists() const { return !value_->is_null(); }

  [[nodiscard]] ObjectField operator[](std::string_view name) const;
  [[nodiscard]] std::vector<std::pair<std::string, ObjectField>> fields() const;
  [[nodiscard]] std::vector<ObjectField> items() const;
  [[nodiscard]] std::string text() const;
  [[nodiscard]] bool is_true() const;
  /// A non-negative integer, capped at count_max.
  [[nodiscard]] std::uint64_t count(std::uint64_t otherwise) const;
  /// See parse_quantity.
  [[nodiscard]] std::uint64_t quantity() const;

  /// Stores errc::admission_field, with a detail such as "must be a list".
  void must_be(std::string_view what) const;

 private:
  /// Returns `has_type`. If it is false and the field exists, that is a problem.
  [[nodiscard]] bool expect(bool has_type, std::string_view what) const;

  const nlohmann::json* value_;
  std::string path_;
  std::optional<Failure>* problem_;
};

// The remaining functions ignore wrong types.

/// The field as a non-negative integer, or `otherwise` if it is not an integer.
[[nodiscard]] std::uint64_t count_field(const nlohmann::json& object, const char* name,
                                        std::uint64_t otherwise);

/// The field as a string, or an empty string if it is not one.
[[nodiscard]] std::string text_field(const nlohmann::json& object, const char* name);

/// The field, or null if it is missing or `object` is not an object.
[[nodiscard]] const nlohmann::json& field_of(const nlohmann::json& object, std::string_view name);

}  // namespace daymark::kubernetes
