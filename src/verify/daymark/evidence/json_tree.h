// JSON as services wrap evidence in it. Unlike a plain JSON parser, this one keeps the order and
// the exact text of objects, which signatures cover, and opens documents inside strings.
#pragma once

#include <cstdint>
#include <list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"

namespace daymark::evidence {

/// Both limits include the documents inside strings.
inline constexpr std::size_t json_tree_depth_max = 32;
inline constexpr std::size_t json_tree_values_max = 250'000;

struct JsonValue {
  /// `number` is a whole number that is not negative. `bytes` is a list of 32 or more below 256.
  enum class Kind : unsigned char { other, number, string, bytes, array, object };

  Kind kind = Kind::other;
  std::uint64_t number = 0;
  std::string key;          ///< It is empty in an array.
  std::string text;         ///< The content of `string` and `bytes`.
  std::string_view source;  ///< The exact text of an array or object.
  std::vector<JsonValue> children;

  /// Returns null if there is no such member.
  [[nodiscard]] const JsonValue* find(std::string_view name) const;
  /// Returns an empty value of the kind `other` if there is no such member.
  [[nodiscard]] const JsonValue& operator[](std::string_view name) const;

  /// Whether this is a string with JSON that is cut off or damaged, and that has such a member.
  [[nodiscard]] bool is_damaged_json_with(std::string_view name) const;

  /// Decodes hexadecimal, base64, a list of bytes, or a pair of a media type and base64
  /// (draft-ietf-rats-msg-wrap). PEM text is returned as it is.
  [[nodiscard]] std::optional<std::vector<Byte>> bytes() const;
};

class JsonTree {
 public:
  /// `text` must outlive the tree. A string that contains a JSON object or array, as text or in
  /// base64, is replaced by it. Errors: errc::evidence_json for bad syntax or a repeated member,
  /// errc::evidence_json_limit.
  [[nodiscard]] static Result<JsonTree> parse(std::string_view text);

  JsonTree(JsonTree&&) = default;
  JsonTree& operator=(JsonTree&&) = default;
  JsonTree(const JsonTree&) = delete;
  JsonTree& operator=(const JsonTree&) = delete;
  ~JsonTree() = default;

  [[nodiscard]] const JsonValue& root() const { return root_; }

 private:
  class Builder;

  JsonTree() = default;

  JsonValue root_;
  std::list<std::string> inner_documents_;
  std::size_t values_ = 0;
  std::size_t inner_bytes_left_ = 0;
  bool exceeds_limit_ = false;
};

/// Undoes the indentation of JSON text.
[[nodiscard]] std::string without_json_space(std::string_view text);

/// Whether the first character after any white space opens an object or array.
[[nodiscard]] bool opens_json(std::string_view text);

}  // namespace daymark::evidence
