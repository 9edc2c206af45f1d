// Reads and writes JSON. parse_json() is the parser for all input, and print_json() writes all
// output. The functions that end in _field look up one field of a message from another program. For
// a document that people write, use JsonNode, whose errors name the path of the field that is
// wrong, such as "bounds.notice" or "parties[2].key".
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

#include <nlohmann/json.hpp>

#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/failure.h"
#include "daymark/base/hex.h"
#include "daymark/base/units.h"

namespace daymark {

inline constexpr int json_depth_max = 32;

/// Parses one JSON value with nothing after it (RFC 8259), and skips a byte order mark.
/// Errors: errc::json_malformed for bad syntax, a field that appears twice in one object (RFC 8259
/// §4 leaves its meaning open) or more than `depth_max` nested containers.
[[nodiscard]] Result<nlohmann::json> parse_json(std::string_view text,
                                                int depth_max = json_depth_max);

/// Like parse_json(), with an error about `subject` that gives the line, the column and the cause.
[[nodiscard]] Outcome<nlohmann::json> read_json(std::string_view text, std::string subject);

/// Parses what this program has printed itself, to embed it in a larger document. It keeps the
/// order of the fields. Text that is not JSON gives null.
[[nodiscard]] nlohmann::ordered_json printed_json(std::string_view text);

/// Prints one line if `indent` is negative. Bytes that are not UTF-8 become U+FFFD.
[[nodiscard]] std::string print_json(const nlohmann::json& value, int indent = -1);
[[nodiscard]] std::string print_json(const nlohmann::ordered_json& value, int indent = -1);
/// Like print_json(), with an escape sequence for each character that is not ASCII.
[[nodiscard]] std::string print_ascii_json(const nlohmann::ordered_json& value, int indent = -1);

/// These give null for a missing value or an empty text. Times are in RFC 3339 form.
template <class Value>
[[nodiscard]] nlohmann::ordered_json value_or_null(const std::optional<Value>& value) {
  return value ? nlohmann::ordered_json(*value) : nlohmann::ordered_json();
}

[[nodiscard]] nlohmann::ordered_json text_or_null(std::string_view text);
[[nodiscard]] nlohmann::ordered_json time_or_null(const std::optional<UnixMillis>& time);
/// For structures in which the time 0 stands for none.
[[nodiscard]] nlohmann::ordered_json time_or_null(UnixMillis time);

/// Returns {"code", "name", "text"} for an error.
[[nodiscard]] nlohmann::ordered_json error_json(Errc code, Language language);

/// A value as a message shows it: at most 40 bytes, or "an object" or "a list".
[[nodiscard]] std::string shown_json(const nlohmann::json& value);

/// Errors: errc::json_malformed if the field is missing or `object` is not an object.
[[nodiscard]] Result<const nlohmann::json*> required_field(const nlohmann::json& object,
                                                           std::string_view name);
/// Errors: also if the field is not a string.
[[nodiscard]] Result<std::string> required_text_field(const nlohmann::json& object,
                                                      std::string_view name);

/// Returns null if the field is missing or `object` is not an object.
[[nodiscard]] const nlohmann::json& json_field(const nlohmann::json& object, std::string_view name);
/// Returns an empty string if the field is not a string.
[[nodiscard]] std::string text_field(const nlohmann::json& object, std::string_view name);
/// Returns nothing unless the field is a whole number that is not negative.
[[nodiscard]] std::optional<std::uint64_t> number_field(const nlohmann::json& object,
                                                        std::string_view name);
/// Returns nothing unless the field is an RFC 3339 time.
[[nodiscard]] std::optional<UnixMillis> time_field(const nlohmann::json& object,
                                                   std::string_view name);

/// Says how the errors in a document are reported.
struct JsonFile {
  std::string name;                  ///< The subject of each error.
  Errc code = errc::json_malformed;  ///< The code of each error in a field.
  /// Charters and policies report differently: the subject is the path of the field, the detail is
  /// its value, and a bad duration, time or hexadecimal string has its own error code.
  bool path_is_subject = false;
  /// If it is set, JsonNode's lenient functions store the first problem that they find here.
  std::optional<Failure>* first_problem = nullptr;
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

  // The lenient functions treat null, a missing field and a value of the wrong type alike. They
  // store a wrong type in JsonFile::first_problem, so that the caller checks only once, at the end.

  [[nodiscard]] JsonNode operator[](std::string_view name) const;
  [[nodiscard]] std::vector<Field> fields_or_none() const;
  /// A list of more than 10,000 items is a problem too.
  [[nodiscard]] std::vector<JsonNode> items_or_none() const;
  [[nodiscard]] std::string text_or_empty() const;
  [[nodiscard]] bool is_true() const;
  [[nodiscard]] std::uint64_t number_or(std::uint64_t otherwise) const;
  /// Stores a problem whose subject is the path, unless one is stored already.
  void store_problem(Error error, std::string detail = {}) const;
  /// Stores the problem "must be RULE".
  void store_must_be(std::string_view rule) const;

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
  [[nodiscard]] bool expect(bool has_type, std::string_view rule) const;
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
  /// Errors: those of read_json().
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
