#include "daymark/evidence/json_tree.h"

#include <algorithm>
#include <iterator>

#include <nlohmann/json.hpp>

#include "daymark/evidence/errors.h"
#include "daymark/evidence/evidence_text_internal.h"

namespace daymark::evidence {

namespace {

/// Tells its owner how far the parser has read, which the parser's events do not.
struct TrackingIterator {
  using iterator_category = std::input_iterator_tag;
  using value_type = char;
  using difference_type = std::ptrdiff_t;
  using pointer = const char*;
  using reference = char;

  const char* at;
  const char** position;

  char operator*() const { return *at; }

  TrackingIterator& operator++() {
    *position = ++at;
    return *this;
  }

  bool operator==(const TrackingIterator& other) const { return at == other.at; }
};

bool has_repeated_key(const JsonValue& object) {
  if (object.children.size() < 2) return false;
  std::vector<std::string_view> keys;
  keys.reserve(object.children.size());
  for (const JsonValue& member : object.children)
    keys.emplace_back(member.key);
  std::ranges::sort(keys);
  return std::ranges::adjacent_find(keys) != keys.end();
}

bool is_byte_list(const JsonValue& array) {
  return array.children.size() >= 32 &&
         std::ranges::all_of(array.children, [](const JsonValue& item) {
           return item.kind == JsonValue::Kind::number && item.number <= 0xFF;
         });
}

/// Returns an empty text if `text` cannot be a document.
std::string inner_document(const std::string& text) {
  if (opens_json(text)) return text;
  // Base64 of an opening brace begins with 'e', and that of a bracket with 'W'.
  if (!text.starts_with('e') && !text.starts_with('W')) return {};
  const auto decoded = from_any_base64(text);
  return decoded && opens_json(text_of(*decoded)) ? std::string(text_of(*decoded)) : "";
}

}  // namespace

/// Receives the parser's events for one document. Each handler returns whether to continue.
class JsonTree::Builder {
 public:
  Builder(JsonTree& tree, std::size_t depth) : tree_(tree), depth_(depth) {}

  std::optional<JsonValue> build(std::string_view text) {
    // The parser would take a zero byte for the end.
    if (text.contains('\0')) return std::nullopt;
    const TrackingIterator begin{std::to_address(text.begin()), &position_};
    const TrackingIterator end{std::to_address(text.end()), &position_};
    if (!nlohmann::json::sax_parse(begin, end, this)) return std::nullopt;
    return std::move(pending_.front());
  }

  bool null() { return add(Kind::other); }

  bool boolean(bool /*value*/) { return null(); }

  bool number_integer(std::int64_t /*value*/) { return null(); }

  bool number_float(double /*value*/, const std::string& /*text*/) { return null(); }

  bool binary(const nlohmann::json::binary_t& /*value*/) { return null(); }

  bool number_unsigned(std::uint64_t value) {
    if (!add(Kind::number)) return false;
    pending_.back().number = value;
    return true;
  }

  bool string(const std::string& value) {
    if (!add(Kind::string)) return false;
    if (!open_inner(inner_document(value))) pending_.back().text = value;
    return !tree_.exceeds_limit_;
  }

  bool key(const std::string& name) {
    key_ = name;
    return true;
  }

  bool start_object(std::size_t /*size*/) { return open(Kind::object); }

  bool start_array(std::size_t /*size*/) { return open(Kind::array); }

  bool end_object() { return !has_repeated_key(close()); }

  bool end_array() {
    JsonValue& array = close();
    if (!is_byte_list(array)) return true;
    array.kind = Kind::bytes;
    for (const JsonValue& item : std::exchange(array.children, {}))
      array.text += static_cast<char>(item.number);
    tree_.values_ -= array.text.size();
    return true;
  }

  static bool parse_error(std::size_t /*offset*/, const std::string& /*token*/,
                          const nlohmann::json::exception& /*error*/) {
    return false;
  }

 private:
  using Kind = JsonValue::Kind;

  bool within_limit(bool is_within) {
    if (!is_within) tree_.exceeds_limit_ = true;
    return is_within;
  }

  bool add(Kind kind) {
    JsonValue& value = pending_.emplace_back();
    value.kind = kind;
    value.key.swap(key_);
    return within_limit(++tree_.values_ <= json_tree_values_max);
  }

  bool open(Kind kind) {
    open_.emplace_back(pending_.size() + 1, position_ - 1);
    return add(kind) && within_limit(depth_ + open_.size() <= json_tree_depth_max);
  }

  JsonValue& close() {
    const auto [first_child, start] = open_.back();
    open_.pop_back();
    JsonValue& out = pending_[first_child - 1];
    out.source = {start, position_};
    out.children.assign(
        std::move_iterator(pending_.begin() + static_cast<std::ptrdiff_t>(first_child)),
        std::move_iterator(pending_.end()));
    pending_.resize(first_child);
    return out;
  }

  bool open_inner(std::string document) {
    if (document.empty() || !within_limit(document.size() <= tree_.inner_bytes_left_)) return false;
    tree_.inner_bytes_left_ -= document.size();
    const std::string& text = tree_.inner_documents_.emplace_back(std::move(document));
    std::optional<JsonValue> inner = Builder(tree_, depth_ + open_.size()).build(text);
    if (!inner) return false;
    inner->source = text;
    inner->key = std::move(pending_.back().key);
    pending_.back() = *std::move(inner);
    return true;
  }

  JsonTree& tree_;
  std::size_t depth_;
  const char* position_ = nullptr;
  std::string key_;
  std::vector<JsonValue> pending_;  ///< Each open container, followed by its finished children.
  std::vector<std::pair<std::size_t, const char*>> open_;
};

Result<JsonTree> JsonTree::parse(std::string_view text) {
  constexpr std::size_t wrappings_max = 4;
  JsonTree out;
  out.inner_bytes_left_ = wrappings_max * text.size();
  std::optional<JsonValue> root = Builder(out, 0).build(text);
  if (!root) {
    return fail(out.exceeds_limit_ ? errc::evidence_json_limit : errc::evidence_json,
                field::evidence_item);
  }
  out.root_ = *std::move(root);
  return out;
}

bool JsonValue::is_damaged_json_with(std::string_view name) const {
  return opens_json(text) && text.contains('"' + std::string(name) + '"');
}

const JsonValue* JsonValue::find(std::string_view name) const {
  const auto found = std::ranges::find(children, name, &JsonValue::key);
  return found == children.end() ? nullptr : &*found;
}

const JsonValue& JsonValue::operator[](std::string_view name) const {
  static const JsonValue missing;
  const JsonValue* const found = find(name);
  return found == nullptr ? missing : *found;
}

std::optional<std::vector<Byte>> JsonValue::bytes() const {
  if (kind == Kind::array && children.size() == 2 && children[0].text.starts_with("application/"))
    return children[1].kind == Kind::string ? children[1].bytes() : std::nullopt;
  if (kind == Kind::bytes || text.contains("-----BEGIN"))
    return std::vector<Byte>(text.begin(), text.end());
  if (kind != Kind::string) return std::nullopt;
  auto out = from_hex(text);
  if (!out) out = from_any_hex(text);
  if (!out) out = from_any_base64(text);
  return out ? std::optional(*std::move(out)) : std::nullopt;
}

std::string without_json_space(std::string_view text) {
  std::string out;
  bool is_in_string = false;
  bool is_escaped = false;
  for (const char c : text) {
    if (is_in_string || !std::string_view(" \t\r\n").contains(c)) out += c;
    if (c == '"' && !is_escaped) is_in_string = !is_in_string;
    is_escaped = c == '\\' && !is_escaped;
  }
  return out;
}

bool opens_json(std::string_view text) {
  const std::size_t first = text.find_first_not_of(" \t\r\n");
  return first != std::string_view::npos && (text[first] == '{' || text[first] == '[');
}

}  // namespace daymark::evidence
