#include <algorithm>
#include <iterator>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/base/errors.h"
#include "daymark/inventory/census/json_items_internal.h"

namespace daymark::census::internal {

namespace {

using nlohmann::json;

constexpr std::size_t json_nesting_max = 32;

/// An input iterator over characters that counts lines.
class LineCountingIterator {
 public:
  using iterator_category = std::input_iterator_tag;
  using value_type = char;
  using difference_type = std::ptrdiff_t;
  using pointer = const char*;
  using reference = const char&;

  LineCountingIterator(const char* at, std::uint64_t& line) : at_(at), line_(&line) {}

  reference operator*() const { return *at_; }

  LineCountingIterator& operator++() {
    *line_ += *at_ == '\n' ? 1 : 0;
    ++at_;
    return *this;
  }

  LineCountingIterator operator++(int) {
    const LineCountingIterator before = *this;
    ++*this;
    return before;
  }

  friend bool operator==(const LineCountingIterator& a, const LineCountingIterator& b) {
    return a.at_ == b.at_;
  }

 private:
  const char* at_;
  std::uint64_t* line_;
};

/// Collects one item at a time.
class ItemCollector final : public nlohmann::json_sax<json> {
 public:
  ItemCollector(const TakeItem& take, const std::uint64_t& line) : take_(take), line_(line) {}

  bool null() override { return count(); }

  bool boolean(bool value) override { return put(value ? "true" : "false"); }

  bool number_integer(number_integer_t value) override { return put(std::to_string(value)); }

  bool number_unsigned(number_unsigned_t value) override { return put(std::to_string(value)); }

  bool number_float(number_float_t /*value*/, const string_t& text) override { return put(text); }

  bool string(string_t& value) override { return put(std::move(value)); }

  bool binary(binary_t& /*value*/) override { return true; }

  bool key(string_t& name) override {
    levels_.back().name = std::move(name);
    return true;
  }

  bool start_object(std::size_t /*size*/) override { return open(false); }

  bool end_object() override { return close(); }

  bool start_array(std::size_t /*size*/) override { return open(true); }

  bool end_array() override { return close(); }

  bool parse_error(std::size_t /*place*/, const std::string& /*token*/,
                   const json::exception& /*why*/) override {
    return false;
  }

  [[nodiscard]] const Outcome<void>& taken() const { return taken_; }

 private:
  struct Level {
    bool is_array = false;
    std::size_t index = 0;
    std::string name;  ///< The name of the next field.
  };

  /// Returns the nesting depth of items, which counts their array and any object around it.
  [[nodiscard]] std::size_t depth_of_items() const {
    if (levels_.empty()) return 0;
    const bool in_member = !levels_[0].is_array && levels_.size() > 1 && levels_[1].is_array;
    return levels_[0].is_array ? 1 : in_member ? 2 : 0;
  }

  bool open(bool is_array) {
    if (levels_.size() == json_nesting_max) return false;
    if (!is_array && levels_.size() == depth_of_items()) {
      JsonItem& item = current();
      item.line = line_;
      item.values.clear();
    }
    levels_.push_back({is_array, 0, {}});
    return true;
  }

  bool close() {
    const bool is_array = levels_.back().is_array;
    levels_.pop_back();
    if (!is_array && levels_.size() == depth_of_items()) {
      JsonItem& item = current();
      item.list = levels_.size() == 2 ? std::string_view(levels_[0].name) : std::string_view();
      taken_ = take_(item);
      if (!taken_) return false;
    }
    return count();
  }

  /// Advances the index to the next element.
  bool count() {
    if (!levels_.empty()) ++levels_.back().index;
    return true;
  }

  bool put(std::string value) {
    std::string path;
    for (std::size_t i = depth_of_items(); i < levels_.size(); ++i) {
      if (!path.empty()) path += '/';
      path += levels_[i].is_array ? std::to_string(levels_[i].index) : levels_[i].name;
    }
    if (!levels_.empty()) current().values.emplace_back(std::move(path), std::move(value));
    return count();
  }

  /// Returns the current element, or else the enclosing document.
  JsonItem& current() { return depth_of_items() == 0 ? document_ : element_; }

  const TakeItem& take_;
  const std::uint64_t& line_;
  std::vector<Level> levels_;
  JsonItem document_;
  JsonItem element_;
  Outcome<void> taken_;
};

}  // namespace

std::string_view JsonItem::at(std::string_view path) const {
  const auto found = std::ranges::find(values, path, &std::pair<std::string, std::string>::first);
  return found == values.end() ? std::string_view() : std::string_view(found->second);
}

Outcome<void> each_item(std::string_view text, const std::string& subject, const TakeItem& take) {
  std::uint64_t line = 1;
  ItemCollector gathering(take, line);
  const std::span<const char> bytes(text);
  const bool is_whole =
      json::sax_parse(LineCountingIterator(std::to_address(bytes.begin()), line),
                      LineCountingIterator(std::to_address(bytes.end()), line), &gathering);
  if (!gathering.taken()) return gathering.taken();
  return is_whole ? Outcome<void>{}
                  : refuse(errc::json_malformed, subject, fmt::format("line {}", line));
}

}  // namespace daymark::census::internal
