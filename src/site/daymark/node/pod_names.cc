#include "daymark/node/pod_names.h"

#include <filesystem>

namespace daymark::node {

namespace {

/// Removes a last word of `least` to `most` of these characters, and returns whether there was one.
bool remove_pod_suffix(std::string_view& name, std::string_view characters, std::size_t least,
                       std::size_t most) {
  const std::size_t hyphen = name.find_last_not_of(characters);
  if (hyphen == std::string_view::npos || hyphen == 0 || name[hyphen] != '-') return false;
  const std::size_t length = name.size() - hyphen - 1;
  if (length < least || length > most) return false;
  name = name.substr(0, hyphen);
  return true;
}

}  // namespace

std::map<std::string, std::string> pod_names(const std::string& logs) {
  std::map<std::string, std::string> out;
  std::error_code failed;
  for (std::filesystem::directory_iterator at(logs, failed), end; !failed && at != end;
       at.increment(failed)) {
    std::string name = at->path().filename().string();
    const std::size_t first = name.find('_');
    const std::size_t last = name.rfind('_');
    if (first == last) continue;
    name[first] = '/';
    out[name.substr(last + 1)] = name.substr(0, last);
  }
  return out;
}

std::string workload_of(std::string_view pod) {
  // Generated names have no vowels and none of 0, 1 and 3. A Deployment's hash has fewer letters.
  constexpr std::string_view generated = "bcdfghjklmnpqrstvwxz2456789";
  constexpr std::string_view template_hash = "bcdf456789";
  constexpr std::string_view digits = "0123456789";
  const bool is_generated = remove_pod_suffix(pod, generated, 5, 5);
  // A number is the index in a StatefulSet or Job, or the minute for which a CronJob was scheduled.
  if (!is_generated || !remove_pod_suffix(pod, template_hash, 6, 10))
    remove_pod_suffix(pod, digits, 1, 10);
  return std::string(pod);
}

usage::JobLabel with_pod(usage::JobLabel label, std::string_view pod) {
  const std::size_t slash = pod.find('/');
  if (slash == std::string_view::npos) return label;
  label.account = label.pod_namespace = pod.substr(0, slash);
  label.workload = workload_of(pod.substr(slash + 1));
  return label;
}

}  // namespace daymark::node
