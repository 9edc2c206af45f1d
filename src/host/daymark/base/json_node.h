// Reads JSON files that people write. Every error names the path of the field that is wrong, such
// as "bounds.notice" or "parties[2].key".
#pragma once

#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <limits>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "daymark/base/errors.h"
#include "daymark/base/failure.h"
#include "daymark/base/hex.h"
#include "daymark/base/units.h"

namespace daymark {

/// Says how the errors in a document are reported.
struct JsonFile {
  std::string name;                  ///< The subject of each error.
  Errc code = errc::json_malformed;  ///< The code of each error in a field.
  /// Charters and policies report differently: the subject is the path of the field, the detail is
  /// its value, and a bad duration, time or hexadecimal string has its own error code.
  bool path_is_subject = false;
};

/// A view of one value in a JsonDocument, which must outlive it.
class JsonNode {
 public:
  using Field = std::pair<std::string, JsonNode>;
  static constexpr std::size_t unlimited = std::numeric_limits<std::size_t>::max();

  /// Views a value that is already parsed. `value` and `file` must outlive the node.
  JsonNode(const nlohmann::json& value, const JsonFile& file, std::string path = {})
      : value_(&value), file_(&file), path_(std::move(path)) {}

  JsonNode(const nlohmann::json& value, JsonFile&& file, std::string path = {}) = delete;

  [[nodiscard]] bool is_null() const;
  [[nodiscard]] bool is_object() const;
  [[nodiscard]] bool is_text() const;
  /// True if the value is exactly this text.
  [[nodiscard]] bool is(std::string_view text) const;

  [[nodiscard]] bool has(std::string_view name) const;
  /// Returns a required field.
  [[nodiscard]] Outcome<JsonNode> at(std::string_view name) const;
  /// Returns an optional field.
  [[nodiscard]] std::optional<JsonNode> find(std::string_view name) const;
  /// Checks that this is an object with no fields other than `names`.
  [[nodiscard]] Outcome<void> has_only(std::span<const std::string_view> names) const;
  [[nodiscard]] Outcome<void> has_only(std::initializer_list<std::string_view> names) const;
  /// Returns the fields of an object, sorted by name.
  [[nodiscard]] Outcome<std::vector<Field>> fields() const;

  /// Returns the items of a list.
  [[nodiscard]] Outcome<std::vector<JsonNode>> items(std::size_t most = unlimited) const;
  [[nodiscard]] Outcome<std::vector<JsonNode>> items(std::size_t least, std::size_t most) const;

  [[nodiscard]] Outcome<bool> boolean() const;
  [[nodiscard]] Outcome<std::string> text() const;
  /// Reads text that is not empty and has no control characters other than those in `keep`.
  [[nodiscard]] Outcome<std::string> plain_text(std::size_t max_bytes,
                                                std::string_view keep = {}) const;
  [[nodiscard]] Outcome<std::vector<std::string>> texts() const;
  /// Returns the index of the text in `words`. An empty entry of `words` never matches.
  [[nodiscard]] Outcome<std::size_t> word(std::span<const std::string_view> words) const;

  /// Reads a whole number from `least` to `most`.
  template <std::unsigned_integral T = std::uint32_t>
  [[nodiscard]] Outcome<T> number(
      std::type_identity_t<T> least = 0,
      std::type_identity_t<T> most = std::numeric_limits<T>::max()) const {
    DAYMARK_TRY(const std::uint64_t read, whole_number(least, most));
    return static_cast<T>(read);
  }

  /// Reads a number that may have a fraction.
  [[nodiscard]] Outcome<double> real() const;
  [[nodiscard]] Outcome<double> real(double least, double most) const;

  /// Reads exactly N bytes in hexadecimal.
  template <std::size_t N>
  [[nodiscard]] Outcome<ByteArray<N>> bytes() const {
    DAYMARK_TRY(const std::string hex, text());
    const auto read = from_hex_fixed<N>(hex);
    if (!read) return not_hex(read.error(), N);
    return *read;
  }

  /// Reads a duration such as "90s".
  [[nodiscard]] Outcome<Millis> duration() const;
  /// Like duration(), but rejects fractions of a second, which signed formats cannot store.
  [[nodiscard]] Outcome<Millis> whole_seconds() const;
  /// Reads an RFC 3339 time in whole seconds.
  [[nodiscard]] Outcome<UnixMillis> time() const;

  /// Returns the error `"PATH" must be RULE, not VALUE`. `code` applies if the path is the subject.
  [[nodiscard]] std::unexpected<Failure> must_be(std::string_view rule,
                                                 Errc code = errc::json_malformed) const;
  /// Returns the error `"PATH" PROBLEM`, where the problem is a phrase such as "is empty".
  [[nodiscard]] std::unexpected<Failure> invalid(std::string_view problem) const;
  /// Returns an error with a complete message of the caller's.
  [[nodiscard]] std::unexpected<Failure> error(std::string_view message) const;

  /// Returns the same value with a label, such as "clause 2 (kyc)". Messages about it and its
  /// fields begin with the label, and their paths are relative to it.
  [[nodiscard]] JsonNode labelled(std::string label) const;

  [[nodiscard]] const nlohmann::json& value() const { return *value_; }

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  [[nodiscard]] JsonNode child(const nlohmann::json& value, std::string path) const;
  [[nodiscard]] std::string path_of(std::string_view name) const;
  [[nodiscard]] Outcome<std::uint64_t> whole_number(std::uint64_t least, std::uint64_t most) const;
  [[nodiscard]] std::unexpected<Failure> not_hex(Error cause, std::size_t size) const;

  const nlohmann::json* value_;
  const JsonFile* file_;
  std::string label_;
  std::string path_;
};

/// Owns a parsed document. Moving it does not invalidate its nodes.
class JsonDocument {
 public:
  /// Rejects duplicate fields and deep nesting, and skips a byte order mark.
  /// Errors: errc::json_malformed, with the line and column of a syntax error.
  [[nodiscard]] static Outcome<JsonDocument> parse(std::string_view text, JsonFile file);

  /// The paths of all fields begin with `path`.
  [[nodiscard]] JsonNode root(std::string path = {}) const&;
  JsonNode root(std::string path = {}) const&& = delete;

 private:
  struct Content;

  explicit JsonDocument(std::shared_ptr<const Content> content) : content_(std::move(content)) {}

  std::shared_ptr<const Content> content_;
};

}  // namespace daymark
