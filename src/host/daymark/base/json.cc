#include "daymark/base/json.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/base/time.h"

namespace daymark {

namespace {

using nlohmann::json;

/// Finds the repeated fields and deep nesting that nlohmann::json accepts. This is a separate pass,
/// because that library's parser with a callback takes quadratic time on a list of objects.
class StrictSyntax final : public nlohmann::json_sax<json> {
 public:
  explicit StrictSyntax(int depth_max) : depth_max_(static_cast<std::size_t>(depth_max)) {}

  bool null() override { return true; }

  bool boolean(bool /*value*/) override { return true; }

  bool number_integer(number_integer_t /*value*/) override { return true; }

  bool number_unsigned(number_unsigned_t /*value*/) override { return true; }

  bool number_float(number_float_t /*value*/, const string_t& /*text*/) override { return true; }

  bool string(string_t& /*value*/) override { return true; }

  bool binary(binary_t& /*value*/) override { return true; }

  bool start_object(std::size_t /*size*/) override { return open(); }

  bool key(string_t& name) override {
    if (keys_.back().insert(name).second) return true;
    problem_ = "the field \"" + name + "\" appears twice in one object";
    return false;
  }

  bool end_object() override { return close(); }

  bool start_array(std::size_t /*size*/) override { return open(); }

  bool end_array() override { return close(); }

  bool parse_error(std::size_t /*place*/, const std::string& /*token*/,
                   const json::exception& why) override {
    problem_ = why.what();
    return false;
  }

  /// Why the pass stopped. For bad syntax, this is the library's message.
  [[nodiscard]] const std::string& problem() const { return problem_; }

 private:
  bool open() {
    keys_.emplace_back();
    if (keys_.size() <= depth_max_) return true;
    problem_ = fmt::format("lists and objects are nested more than {} levels deep", depth_max_);
    return false;
  }

  bool close() {
    keys_.pop_back();
    return true;
  }

  std::size_t depth_max_;
  /// The keys of each open container. The set of a list is empty.
  std::vector<std::set<std::string>> keys_;
  std::string problem_;
};

/// Turns "[json.exception.parse_error.101] parse error at line 3, column 5: syntax error while
/// parsing value - unexpected ']'; …" into "line 3, column 5: unexpected ']'; …".
std::string short_syntax_error(const std::string& problem) {
  constexpr std::string_view before_place = "parse error at ";
  constexpr std::string_view before_cause = " - ";
  const std::size_t place = problem.find(before_place);
  if (place == std::string::npos) return problem;
  const std::size_t begin = place + before_place.size();
  const std::size_t end = problem.find(": ", begin);
  const std::size_t cause = problem.find(before_cause, begin);
  if (end == std::string::npos || cause == std::string::npos) return problem.substr(begin);
  return fmt::format("{}: {}", std::string_view(problem).substr(begin, end - begin),
                     std::string_view(problem).substr(cause + before_cause.size()));
}

/// A value that a program has built may be signed although it is not negative.
bool is_whole_number(const json& value) {
  return value.is_number_unsigned() ||
         (value.is_number_integer() && value.get<std::int64_t>() >= 0);
}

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

Result<json> parse_json(std::string_view text, int depth_max) {
  StrictSyntax syntax(depth_max);
  if (!json::sax_parse(text, &syntax)) return fail(errc::json_malformed);
  json value = json::parse(text, nullptr, false);
  if (value.is_discarded()) return fail(errc::json_malformed);
  return value;
}

Outcome<json> read_json(std::string_view text, std::string subject) {
  if (text.find_first_not_of(" \t\r\n") == std::string_view::npos)
    return refuse(errc::json_malformed, std::move(subject), "it is empty");
  Result<json> value = parse_json(text);
  if (value) return *std::move(value);
  StrictSyntax syntax(json_depth_max);
  const bool is_syntax_right = json::sax_parse(text, &syntax);
  return refuse(value.error().code, std::move(subject),
                is_syntax_right ? std::string() : short_syntax_error(syntax.problem()));
}

nlohmann::ordered_json text_or_null(std::string_view text) {
  return text.empty() ? nlohmann::ordered_json() : nlohmann::ordered_json(text);
}

nlohmann::ordered_json time_or_null(const std::optional<UnixMillis>& time) {
  return text_or_null(time ? to_rfc3339(*time) : "");
}

nlohmann::ordered_json time_or_null(UnixMillis time) {
  return text_or_null(time.value != 0 ? to_rfc3339(time) : "");
}

nlohmann::ordered_json error_json(Errc code, Language language) {
  return {{"code", static_cast<unsigned>(code)},
          {"name", entry_of(code).name},
          {"text", sentence(code, language)}};
}

std::string shown_json(const json& value) {
  constexpr std::size_t most = 40;
  if (value.is_object()) return "an object";
  if (value.is_array()) return "a list";
  const std::string all = print_json(value);
  return all.size() <= most ? all : std::string(utf8_prefix(all, most)) + "…";
}

nlohmann::ordered_json printed_json(std::string_view text) {
  auto value = nlohmann::ordered_json::parse(text, nullptr, false);
  if (value.is_discarded()) return nullptr;
  return value;
}

std::string print_json(const json& value, int indent) {
  return value.dump(indent, ' ', false, json::error_handler_t::replace);
}

std::string print_json(const nlohmann::ordered_json& value, int indent) {
  return value.dump(indent, ' ', false, json::error_handler_t::replace);
}

std::string print_ascii_json(const nlohmann::ordered_json& value, int indent) {
  return value.dump(indent, ' ', true, json::error_handler_t::replace);
}

Result<const json*> required_field(const json& object, std::string_view name) {
  const auto found = object.find(name);
  if (found == object.end()) return fail(errc::json_malformed);
  return &*found;
}

Result<std::string> required_text_field(const json& object, std::string_view name) {
  const json& value = json_field(object, name);
  if (!value.is_string()) return fail(errc::json_malformed);
  return value.get<std::string>();
}

const json& json_field(const json& object, std::string_view name) {
  static const json none;
  return *required_field(object, name).value_or(&none);
}

std::string text_field(const json& object, std::string_view name) {
  return required_text_field(object, name).value_or("");
}

std::optional<std::uint64_t> number_field(const json& object, std::string_view name) {
  const json& value = json_field(object, name);
  return is_whole_number(value) ? std::optional(value.get<std::uint64_t>()) : std::nullopt;
}

std::optional<UnixMillis> time_field(const json& object, std::string_view name) {
  const Result<UnixMillis> time = from_rfc3339(text_field(object, name));
  return time ? std::optional(*time) : std::nullopt;
}

struct JsonDocument::Content {
  nlohmann::json value;
  JsonFile file;
};

Outcome<JsonDocument> JsonDocument::parse(std::string_view text, JsonFile file) {
  DAYMARK_TRY(nlohmann::json value, read_json(text, file.name));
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
  const std::string shown = shown_json(*value_);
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
  return error(fmt::format("{} is not {}", shown_json(*value_), rule));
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

JsonNode JsonNode::operator[](std::string_view name) const {
  (void)expect(is_object(), "an object");
  // The names come from the input, and the path appears in messages.
  constexpr std::size_t name_size_max = 100;
  const std::string shown = sanitise(utf8_prefix(name, name_size_max));
  return child(json_field(*value_, name), path_.empty() ? shown : path_ + "." + shown);
}

std::vector<JsonNode::Field> JsonNode::fields_or_none() const {
  std::vector<Field> out;
  if (!expect(is_object(), "an object")) return out;
  for (const auto& field : value_->items())
    out.emplace_back(field.key(), (*this)[field.key()]);
  return out;
}

std::vector<JsonNode> JsonNode::items_or_none() const {
  constexpr std::size_t items_max = 10'000;
  if (!expect(value_->is_array(), "a list")) return {};
  if (!expect(value_->size() <= items_max, "a list of at most 10000 items")) return {};
  return *items();
}

std::string JsonNode::text_or_empty() const {
  return expect(is_text(), "a string") ? value_->get<std::string>() : std::string();
}

bool JsonNode::is_true() const {
  return expect(value_->is_boolean(), "true or false") && value_->get<bool>();
}

std::uint64_t JsonNode::number_or(std::uint64_t otherwise) const {
  if (!expect(is_whole_number(*value_), "a non-negative integer")) return otherwise;
  return value_->get<std::uint64_t>();
}

void JsonNode::store_problem(Error error, std::string detail) const {
  std::optional<Failure>* const first = file_->first_problem;
  if (first != nullptr && !*first) first->emplace(error, path_, std::move(detail));
}

void JsonNode::store_must_be(std::string_view rule) const {
  store_problem(fail(file_->code).error(), fmt::format("must be {}", rule));
}

bool JsonNode::expect(bool has_type, std::string_view rule) const {
  if (!has_type && !is_null()) store_must_be(rule);
  return has_type;
}

}  // namespace daymark
