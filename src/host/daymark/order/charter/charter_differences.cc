// Compares two charters by flattening their JSON forms.
#include <map>

#include "daymark/base/json.h"
#include "daymark/order/charter/charter_revision.h"
#include "daymark/order/charter/charter_text.h"

namespace daymark::order {

namespace {

using Json = nlohmann::json;

/// Maps the path of each field to its value.
using FlatCharter = std::map<std::string, std::string>;

std::string joined_path(const std::string& path, const std::string& name) {
  return path.empty() ? name : path + "." + name;
}

/// The line "witness north VKEY URL" has the key "witness north", "log NAME+…" has "log NAME", and
/// "quorum enough" has "quorum".
void flatten_line(const std::string& path, const std::string& line, FlatCharter& out) {
  const std::size_t first = line.find(' ');
  const std::size_t rest = first == std::string::npos ? line.size() : first + 1;
  std::string name = line.substr(0, first);
  std::string value = line.substr(rest);
  if (name == "log") {
    name += " " + value.substr(0, value.find('+'));
  } else if (name != "quorum") {
    const std::size_t second = value.find(' ');
    name += " " + value.substr(0, second);
    value = second == std::string::npos ? "" : value.substr(second + 1);
  }
  std::string& place = out[joined_path(path, name)];
  place += place.empty() ? value : "; " + value;
}

/// The kinds that a party reads, or the restrictions that the charter ends.
std::string joined_words(const Json& words) {
  std::string out;
  for (const Json& word : words)
    out += (out.empty() ? "" : ", ") + word.get<std::string>();
  return out;
}

void flatten(const std::string& path, const Json& value, FlatCharter& out);

void flatten_list(const std::string& path, const Json& items, FlatCharter& out) {
  for (const Json& item : items) {
    if (item.is_string()) {
      flatten_line(path, item.get<std::string>(), out);
    } else {
      flatten(joined_path(path, item.at("name").get<std::string>()), item, out);
    }
  }
}

void flatten(const std::string& path, const Json& value, FlatCharter& out) {
  if (value.is_object()) {
    for (const auto& [name, member] : value.items())
      flatten(joined_path(path, name), member, out);
  } else if (!value.is_array()) {
    out[path] = value.is_string() ? value.get<std::string>() : print_json(value);
  } else if (path.ends_with(".reads") || path == "ends") {
    out[path] = joined_words(value);
  } else {
    flatten_list(path, value, out);
  }
}

FlatCharter flat(const Charter& charter) {
  FlatCharter out;
  flatten({}, printed_json(charter_to_json(charter)), out);
  return out;
}

}  // namespace

std::vector<CharterDifference> differences(const Charter& before, const Charter& after) {
  FlatCharter old = flat(before);
  old.erase("ends");  // It concerned only the amendment that brought that charter.
  const FlatCharter next = flat(after);
  std::vector<CharterDifference> out;
  for (const auto& [member, value] : old) {
    const auto now = next.find(member);
    if (now == next.end()) {
      out.push_back({member, value, {}});
    } else if (now->second != value) {
      out.push_back({member, value, now->second});
    }
  }
  for (const auto& [member, value] : next) {
    if (!old.contains(member)) out.push_back({member, {}, value});
  }
  std::ranges::sort(out, {}, &CharterDifference::member);
  return out;
}

}  // namespace daymark::order
