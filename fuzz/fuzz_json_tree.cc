// Wrapped JSON. The text that is kept for each array or object is a document with the same members.
#include <cstdlib>

#include <nlohmann/json.hpp>

#include "daymark/evidence/json_tree.h"

namespace {

void check_json_value(const daymark::evidence::JsonValue& value, std::size_t depth) {
  if (depth > daymark::evidence::json_tree_depth_max) std::abort();
  const auto bytes = value.bytes();
  if (value.children.empty()) {
    if (bytes && bytes->size() > value.text.size()) std::abort();
    return;
  }
  const auto plain = nlohmann::json::parse(value.source, nullptr, false);
  if (!plain.is_structured() || plain.size() != value.children.size()) std::abort();
  for (const auto& child : value.children) {
    if (plain.is_object() ? !plain.contains(child.key) : !child.key.empty()) std::abort();
    check_json_value(child, depth + 1);
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (const auto tree = daymark::evidence::JsonTree::parse(daymark::text_of({data, size})))
    check_json_value(tree->root(), 0);
  return 0;
}
