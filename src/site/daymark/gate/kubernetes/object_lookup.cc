#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/kubernetes/object_lookup_internal.h"

namespace daymark::kubernetes {

namespace {

/// Names come from the request, so they must not be able to select another path (RFC 1123).
bool is_object_name(std::string_view text) {
  constexpr std::size_t size_max = 253;
  return !text.empty() && text.size() <= size_max && !text.starts_with('.') &&
         text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-.") == std::string::npos;
}

bool is_api_version(std::string_view text) {
  const std::size_t slash = text.find('/');
  return slash != std::string_view::npos && is_object_name(text.substr(0, slash)) &&
         is_object_name(text.substr(slash + 1));
}

}  // namespace

std::uint64_t count_field(const nlohmann::json& object, std::string_view name,
                          std::uint64_t otherwise) {
  if (!json_field(object, name).is_number_integer()) return otherwise;
  return std::min(number_field(object, name).value_or(0), count_max);
}

const nlohmann::json& ObjectLookup::find(const ObjectAddress& address) {
  static const nlohmann::json none;
  const bool is_valid = is_api_version(address.api) && is_object_name(address.resource) &&
                        is_object_name(address.name) && is_object_name(space_);
  if (!fetch_ || !is_valid) return none;
  const std::string path = fmt::format("/apis/{}/{}{}/{}", address.api,
                                       address.is_namespaced ? "namespaces/" + space_ + "/" : "",
                                       address.resource, address.name);
  if (const auto known = objects_.find(path); known != objects_.end()) return known->second;
  Outcome<nlohmann::json> object = fetch(path);
  if (!object && object.error().error.code != errc::admission_missing && !problem_)
    problem_ = object.error();
  return objects_[path] = object ? *std::move(object) : nlohmann::json();
}

JsonNode ObjectLookup::read(const ObjectAddress& address) {
  return {find(address), file_, address.resource + "/" + address.name};
}

Outcome<nlohmann::json> ObjectLookup::fetch(const std::string& path) const {
  constexpr std::size_t requests_max = 32;
  constexpr std::chrono::seconds time_max{2};
  if (objects_.size() >= requests_max || std::chrono::steady_clock::now() - start_ > time_max)
    return refuse(errc::admission_lookups, path);
  DAYMARK_TRY(const std::string text, fetch_(path));
  return about(parse_json(text, object_depth_max), path);
}

}  // namespace daymark::kubernetes
