// Fetches the objects that a workload refers to: its owner, its claims and their device classes.
#pragma once

#include <chrono>
#include <functional>
#include <map>

#include "daymark/gate/kubernetes/object_field_internal.h"

namespace daymark::kubernetes {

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

  /// Returns null if the object does not exist or can't be read, or if a part of the address is not
  /// a valid Kubernetes name.
  [[nodiscard]] const nlohmann::json& find(const ObjectAddress& address);

  /// The same as a field, whose wrong types are reported by `problem`.
  [[nodiscard]] ObjectField read(const ObjectAddress& address);

  /// The first reason why an object could not be read. A missing object is not a problem.
  [[nodiscard]] const std::optional<Failure>& problem() const { return problem_; }

 private:
  [[nodiscard]] Outcome<nlohmann::json> fetch(const std::string& path) const;

  ObjectFetch fetch_;
  std::string space_;
  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
  std::map<std::string, nlohmann::json> objects_;  ///< Keyed by path.
  std::optional<Failure> problem_;
};

}  // namespace daymark::kubernetes
