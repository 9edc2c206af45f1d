#include <set>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/json_source_internal.h"
#include "daymark/base/text.h"

namespace daymark::internal {

namespace {

using nlohmann::json;

/// Looks for what nlohmann::json lets pass, before anything is built: its parser with a callback
/// walks the whole array for each object in it.
class Watch final : public nlohmann::json_sax<json> {
 public:
  explicit Watch(int depth_most) : depth_most_(static_cast<std::size_t>(depth_most)) {}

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
    trouble_ = "the field \"" + name + "\" appears twice in one object";
    return false;
  }

  bool end_object() override { return close(); }

  bool start_array(std::size_t /*size*/) override { return open(); }

  bool end_array() override { return close(); }

  bool parse_error(std::size_t /*place*/, const std::string& /*token*/,
                   const json::exception& why) override {
    trouble_ = why.what();
    return false;
  }

  /// Why it stopped, in the words of the parser where it is the syntax.
  [[nodiscard]] const std::string& trouble() const { return trouble_; }

 private:
  bool open() {
    keys_.emplace_back();
    if (keys_.size() <= depth_most_) return true;
    trouble_ = fmt::format("lists and objects are nested more than {} levels deep", depth_most_);
    return false;
  }

  bool close() {
    keys_.pop_back();
    return true;
  }

  std::size_t depth_most_;
  /// Of the containers that are open; arrays have none.
  std::vector<std::set<std::string>> keys_;
  std::string trouble_;
};

/// "[json.exception.parse_error.101] parse error at line 3, column 5: syntax error while parsing
/// value - unexpected ']'; …" is "line 3, column 5: unexpected ']'; …".
std::string in_short(const std::string& trouble) {
  constexpr std::string_view before_place = "parse error at ";
  constexpr std::string_view before_cause = " - ";
  const std::size_t place = trouble.find(before_place);
  if (place == std::string::npos) return trouble;
  const std::size_t begin = place + before_place.size();
  const std::size_t end = trouble.find(": ", begin);
  const std::size_t cause = trouble.find(before_cause, begin);
  if (end == std::string::npos || cause == std::string::npos) return trouble.substr(begin);
  return fmt::format("{}: {}", std::string_view(trouble).substr(begin, end - begin),
                     std::string_view(trouble).substr(cause + before_cause.size()));
}

}  // namespace

Result<json> parse_json(std::string_view text, int depth_most) {
  Watch watch(depth_most);
  if (!json::sax_parse(text, &watch)) return fail(errc::json_malformed);
  json value = json::parse(text, nullptr, false);
  if (value.is_discarded()) return fail(errc::json_malformed);
  return value;
}

Outcome<json> read_json(std::string_view text, std::string subject) {
  if (text.find_first_not_of(" \t\r\n") == std::string_view::npos)
    return refuse(errc::json_malformed, std::move(subject), "it is empty");
  Result<json> value = parse_json(text);
  if (value) return *std::move(value);
  Watch watch(json_depth_max);
  const bool is_syntax_right = json::sax_parse(text, &watch);
  return refuse(value.error().code, std::move(subject),
                is_syntax_right ? std::string() : in_short(watch.trouble()));
}

std::string shown_json(const json& value) {
  constexpr std::size_t most = 40;
  if (value.is_object()) return "an object";
  if (value.is_array()) return "a list";
  const std::string all = value.dump(-1, ' ', false, json::error_handler_t::replace);
  return all.size() <= most ? all : std::string(utf8_prefix(all, most)) + "…";
}

Result<const json*> member(const json& object, const char* name) {
  const auto found = object.is_object() ? object.find(name) : object.end();
  if (found == object.end()) return fail(errc::json_malformed);
  return &*found;
}

Result<std::string> text_member(const json& object, const char* name) {
  DAYMARK_TRY(const json* const value, member(object, name));
  if (!value->is_string()) return fail(errc::json_malformed);
  return value->get<std::string>();
}

}  // namespace daymark::internal
