// Reads Kubernetes objects, and fetches those that a workload refers to: its owner, its claims and
// their device classes. As in Kubernetes, null is the same as a missing field.
#pragma once

#include <algorithm>
#include <chrono>
#include <functional>
#include <map>

#include "daymark/base/json.h"
#include "daymark/gate/admission_errors.h"

namespace daymark::kubernetes {

/// The deepest real object that we have seen had 20 levels.
inline constexpr int object_depth_max = 64;

/// A cap on counts that is larger than any cluster, and small enough to prevent overflow.
inline constexpr std::uint64_t count_max = std::uint64_t{1} << 50U;

/// Returns a file whose nodes store their first problem in `problem`. The file and `problem` must
/// outlive the nodes.
[[nodiscard]] inline JsonFile object_file(std::optional<Failure>& problem) {
  return {.name = {}, .code = errc::admission_field, .first_problem = &problem};
}

/// Reads a non-negative integer, capped at count_max.
[[nodiscard]] inline std::uint64_t count_of(const JsonNode& node, std::uint64_t otherwise) {
  return std::min(node.number_or(otherwise), count_max);
}

/// Like count_of, but a negative number reads as 0, and a wrong type is not a problem.
[[nodiscard]] std::uint64_t count_field(const nlohmann::json& object, std::string_view name,
                                        std::uint64_t otherwise);

/// Returns the object at an API path. Errors: those of object_in.
using ObjectFetch = std::function<Outcome<std::string>(const std::string& path)>;

struct ObjectAddress {
  std::string api;       ///< Such as "apps/v1".
  std::string resource;  ///< Such as "deployments".
  std::string name;
  bool is_namespaced = true;
};

/// The lookups for one decision. Each object is fetched once. The API server is waiting, so there
/// are at most 32 requests, and none starts after two seconds. Not thread-safe.
class ObjectLookup {
 public:
  /// If `fetch` is empty, no object is found. `space` is the namespace.
  ObjectLookup(ObjectFetch fetch, std::string space)
      : fetch_(std::move(fetch)), space_(std::move(space)) {}

  ObjectLookup(const ObjectLookup&) = delete;
  ObjectLookup& operator=(const ObjectLookup&) = delete;
  ObjectLookup(ObjectLookup&&) = delete;
  ObjectLookup& operator=(ObjectLookup&&) = delete;
  ~ObjectLookup() = default;

  /// Returns null if the object does not exist or can't be read, or if a part of the address is not
  /// a valid Kubernetes name.
  [[nodiscard]] const nlohmann::json& find(const ObjectAddress& address);

  /// Like find(), but returns a node, whose wrong types are reported by problem().
  [[nodiscard]] JsonNode read(const ObjectAddress& address);

  /// The first reason why an object could not be read. A missing object is not a problem.
  [[nodiscard]] const std::optional<Failure>& problem() const { return problem_; }

 private:
  [[nodiscard]] Outcome<nlohmann::json> fetch(const std::string& path) const;

  ObjectFetch fetch_;
  std::string space_;
  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
  std::map<std::string, nlohmann::json> objects_;  ///< Keyed by path.
  std::optional<Failure> problem_;
  JsonFile file_ = object_file(problem_);
};

}  // namespace daymark::kubernetes
