#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/kubernetes/object_field_internal.h"
#include "daymark/gate/kubernetes/resource_names.h"

namespace daymark::kubernetes {

using nlohmann::json;

ObjectField ObjectField::operator[](std::string_view name) const {
  (void)expect(value_->is_object(), "an object");
  // Names come from the request, and the path appears in messages.
  constexpr std::size_t name_size_max = 100;
  const std::string shown = sanitise(utf8_prefix(name, name_size_max));
  return {field_of(*value_, name), path_.empty() ? shown : path_ + "." + shown, *problem_};
}

std::vector<std::pair<std::string, ObjectField>> ObjectField::fields() const {
  std::vector<std::pair<std::string, ObjectField>> out;
  if (!expect(value_->is_object(), "an object")) return out;
  for (const auto& field : value_->items())
    out.emplace_back(field.key(), (*this)[field.key()]);
  return out;
}

std::vector<ObjectField> ObjectField::items() const {
  // No list that is read comes near this, and each item costs memory and time.
  constexpr std::size_t items_max = 10'000;
  std::vector<ObjectField> out;
  if (!expect(value_->is_array(), "a list")) return out;
  if (!expect(value_->size() <= items_max, "a list of at most 10000 items")) return out;
  for (const json& item : *value_)
    out.emplace_back(item, fmt::format("{}[{}]", path_, out.size()), *problem_);
  return out;
}

std::string ObjectField::text() const {
  return expect(value_->is_string(), "a string") ? value_->get<std::string>() : std::string();
}

bool ObjectField::is_true() const {
  return expect(value_->is_boolean(), "true or false") && value_->get<bool>();
}

std::uint64_t ObjectField::count(std::uint64_t otherwise) const {
  const bool is_count = value_->is_number_unsigned() ||
                        (value_->is_number_integer() && value_->get<std::int64_t>() >= 0);
  if (!expect(is_count, "a non-negative integer")) return otherwise;
  return std::min(value_->get<std::uint64_t>(), count_max);
}

std::uint64_t ObjectField::quantity() const {
  if (!exists()) return 0;
  std::string written = value_->is_number() ? print_json(*value_) : std::string();
  if (value_->is_string()) written = value_->get<std::string>();
  // The API server removes the sign from built-in kinds, but not from custom resources.
  if (written.starts_with('+')) written.erase(0, 1);
  const Result<std::uint64_t> units = parse_quantity(written);
  if (!units && !*problem_) problem_->emplace(units.error(), path_);
  return units.value_or(0);
}

void ObjectField::must_be(std::string_view what) const {
  if (!*problem_) problem_->emplace(errc::admission_field, path_, fmt::format("must be {}", what));
}

bool ObjectField::expect(bool has_type, std::string_view what) const {
  if (!has_type && exists()) must_be(what);
  return has_type;
}

const json& field_of(const json& object, std::string_view name) {
  static const json none;
  const auto found = object.is_object() ? object.find(name) : object.end();
  return found == object.end() ? none : *found;
}

std::string text_field(const json& object, const char* name) {
  const json& value = field_of(object, name);
  return value.is_string() ? value.get<std::string>() : std::string();
}

std::uint64_t count_field(const json& object, const char* name, std::uint64_t otherwise) {
  const json& value = field_of(object, name);
  if (!value.is_number_integer()) return otherwise;
  const bool is_negative = !value.is_number_unsigned() && value.get<std::int64_t>() < 0;
  return is_negative ? 0 : std::min(value.get<std::uint64_t>(), count_max);
}

}  // namespace daymark::kubernetes
