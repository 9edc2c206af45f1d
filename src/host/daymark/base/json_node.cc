#include "daymark/base/json_node.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/json_source_internal.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"

namespace daymark {

namespace {

/// Limits how much of an unknown field's name appears in a message.
constexpr std::size_t field_name_shown_max = 64;

std::string comma_separated(std::span<const std::string_view> words) {
  std::string out;
  for (const std::string_view word : words) {
    if (!word.empty()) out.append(out.empty() ? "" : ", ").append(word);
  }
  return out;
}

}  // namespace

struct JsonDocument::Content {
  nlohmann::json value;
  JsonFile file;
};

Outcome<JsonDocument> JsonDocument::parse(std::string_view text, JsonFile file) {
  DAYMARK_TRY(nlohmann::json value, internal::read_json(text, file.name));
  return JsonDocument(std::make_shared<const Content>(Content{std::move(value), std::move(file)}));
}

JsonNode JsonDocument::root(std::string path) const& {
  return {content_->value, content_->file, std::move(path)};
}

std::unexpected<Failure> JsonNode::error(std::string_view message) const {
  const bool use_path = file_->path_is_subject && !path_.empty();
  return refuse(file_->code, use_path ? path_ : file_->name,
                label_.empty() ? std::string(message) : fmt::format("{}: {}", label_, message));
}

std::unexpected<Failure> JsonNode::invalid(std::string_view problem) const {
  if (path_.empty()) return error(fmt::format("it {}", problem));
  if (file_->path_is_subject) return error(fmt::format("this field {}", problem));
  return error(fmt::format("\"{}\" {}", path_, problem));
}

std::unexpected<Failure> JsonNode::must_be(std::string_view rule, Errc code) const {
  const std::string shown = internal::shown_json(*value_);
  if (file_->path_is_subject) return refuse(code, path_.empty() ? file_->name : path_, shown);
  return invalid(fmt::format("must be {}, not {}", rule, shown));
}

std::unexpected<Failure> JsonNode::not_hex(Error cause, std::size_t size) const {
  if (file_->path_is_subject) return std::unexpected(Failure(cause, path_));
  return must_be(fmt::format("{} hexadecimal digits", 2 * size));
}

JsonNode JsonNode::labelled(std::string label) const {
  JsonNode out(*value_, *file_);
  out.label_ = std::move(label);
  return out;
}

JsonNode JsonNode::child(const nlohmann::json& value, std::string path) const {
  JsonNode out(value, *file_, std::move(path));
  out.label_ = label_;
  return out;
}

std::string JsonNode::path_of(std::string_view name) const {
  const std::string_view shown = name.empty() ? R"("")" : utf8_prefix(name, field_name_shown_max);
  return path_.empty() ? std::string(shown) : fmt::format("{}.{}", path_, shown);
}

bool JsonNode::is_null() const {
  return value_->is_null();
}

bool JsonNode::is_object() const {
  return value_->is_object();
}

bool JsonNode::is_text() const {
  return value_->is_string();
}

bool JsonNode::is(std::string_view text) const {
  return is_text() && value_->get_ref<const std::string&>() == text;
}

bool JsonNode::has(std::string_view name) const {
  return value_->contains(name);
}

std::optional<JsonNode> JsonNode::find(std::string_view name) const {
  const auto found = value_->find(name);
  if (found == value_->end()) return std::nullopt;
  return child(*found, path_of(name));
}

Outcome<JsonNode> JsonNode::at(std::string_view name) const {
  if (auto found = find(name)) return *std::move(found);
  if (!is_object() && !file_->path_is_subject) return must_be("an object");
  return child(*value_, path_of(name)).invalid("is missing");
}

Outcome<void> JsonNode::has_only(std::span<const std::string_view> names) const {
  DAYMARK_TRY(const std::vector<Field> all, fields());
  for (const auto& [name, field] : all) {
    if (std::ranges::find(names, name) != names.end()) continue;
    if (file_->path_is_subject) return field.invalid("is unknown");
    return field.invalid("is not a known field; the fields are: " + comma_separated(names));
  }
  return {};
}

Outcome<void> JsonNode::has_only(std::initializer_list<std::string_view> names) const {
  return has_only(std::span(names.begin(), names.size()));
}

Outcome<std::vector<JsonNode::Field>> JsonNode::fields() const {
  if (!is_object()) return must_be("an object");
  std::vector<Field> out;
  out.reserve(value_->size());
  for (const auto& [name, value] : value_->items())
    out.emplace_back(name, child(value, path_of(name)));
  return out;
}

Outcome<std::vector<JsonNode>> JsonNode::items(std::size_t most) const {
  return items(0, most);
}

Outcome<std::vector<JsonNode>> JsonNode::items(std::size_t least, std::size_t most) const {
  if (!value_->is_array()) return must_be("a list");
  const std::size_t size = value_->size();
  if (size < least || size > most) {
    if (file_->path_is_subject) return must_be("a list");
    const std::string range =
        most == unlimited ? fmt::format("{} or more", least) : fmt::format("{} to {}", least, most);
    return invalid(fmt::format("must be a list of {} items, but has {}", range, size));
  }
  std::vector<JsonNode> out;
  out.reserve(size);
  for (std::size_t i = 0; i < size; ++i)
    out.push_back(child((*value_)[i], fmt::format("{}[{}]", path_, i)));
  return out;
}

Outcome<bool> JsonNode::boolean() const {
  if (!value_->is_boolean()) return must_be("true or false");
  return value_->get<bool>();
}

Outcome<std::string> JsonNode::text() const {
  if (!is_text()) return must_be("text in quotes");
  return value_->get<std::string>();
}

Outcome<std::string> JsonNode::plain_text(std::size_t max_bytes, std::string_view keep) const {
  DAYMARK_TRY(std::string out, text());
  if (out.empty()) return invalid("is empty");
  if (out.size() > max_bytes) return invalid(fmt::format("is longer than {} bytes", max_bytes));
  if (!is_safe_text(out, keep)) return invalid("contains control characters");
  return out;
}

Outcome<std::vector<std::string>> JsonNode::texts() const {
  if (!value_->is_array()) return must_be(R"(a list such as ["a", "b"])");
  DAYMARK_TRY(const std::vector<JsonNode> list, items());
  std::vector<std::string> out;
  for (const JsonNode& item : list) {
    DAYMARK_TRY(out.emplace_back(), item.text());
  }
  return out;
}

Outcome<std::size_t> JsonNode::word(std::span<const std::string_view> words) const {
  DAYMARK_TRY(const std::string read, text());
  const auto found = std::ranges::find(words, read);
  if (!read.empty() && found != words.end()) return static_cast<std::size_t>(found - words.begin());
  const std::string rule = "one of " + comma_separated(words);
  if (!file_->path_is_subject) return must_be(rule);
  return error(fmt::format("{} is not {}", internal::shown_json(*value_), rule));
}

Outcome<std::uint64_t> JsonNode::whole_number(std::uint64_t least, std::uint64_t most) const {
  if (value_->is_number_unsigned()) {
    const auto read = value_->get<std::uint64_t>();
    if (read >= least && read <= most) return read;
  }
  return must_be(fmt::format("a whole number from {} to {}", least, most));
}

Outcome<double> JsonNode::real() const {
  if (!value_->is_number()) return must_be("a number");
  return value_->get<double>();
}

Outcome<double> JsonNode::real(double least, double most) const {
  const Outcome<double> read = real();
  if (read && *read >= least && *read <= most) return *read;
  return must_be(fmt::format("a number from {} to {}", least, most));
}

Outcome<Millis> JsonNode::duration() const {
  constexpr std::string_view rule = "a duration such as 90s, 5m or 1h";
  if (!is_text()) return must_be(rule);
  const Result<Millis> read = parse_duration(value_->get_ref<const std::string&>());
  if (!read) return must_be(rule, read.error().code);
  return *read;
}

Outcome<Millis> JsonNode::whole_seconds() const {
  DAYMARK_TRY(const Millis read, duration());
  if (read.value % 1000 != 0) return must_be("a whole number of seconds", errc::duration_malformed);
  return read;
}

Outcome<UnixMillis> JsonNode::time() const {
  constexpr std::string_view rule = "a time such as 2026-12-31T23:59:59Z";
  if (!is_text()) return must_be(rule);
  const Result<UnixMillis> read = from_rfc3339(value_->get_ref<const std::string&>());
  if (!read) return must_be(rule, read.error().code);
  if (read->value % 1000 != 0) return must_be(rule, errc::time_malformed);
  return *read;
}

}  // namespace daymark
