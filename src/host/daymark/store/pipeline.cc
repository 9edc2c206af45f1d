#include "daymark/store/pipeline.h"

#include "daymark/store/postgres_types_internal.h"

namespace daymark::store {

namespace {

/// An array's header has the dimensions, a flag for nulls, the type, the length and the first
/// index.
constexpr std::size_t array_length_at = 12;

template <class Unsigned>
ByteArray<sizeof(Unsigned)> network_order(Unsigned number) {
  ByteArray<sizeof(Unsigned)> out{};
  put_big_endian(number, std::span(out));
  return out;
}

void append_to(std::vector<Byte>& out, ByteView bytes) {
  out.insert(out.end(), bytes.begin(), bytes.end());
}

Pipeline::Parameter parameter_of(const Value::Content& content) {
  if (const auto* const number = std::get_if<std::int64_t>(&content)) {
    const auto bytes = network_order(static_cast<std::uint64_t>(*number));
    return {internal::type::bigint, std::string(text_of(bytes))};
  }
  if (const auto* const text = std::get_if<std::string_view>(&content)) {
    return {internal::type::inferred, std::string(*text)};
  }
  if (const auto* const bytes = std::get_if<ByteView>(&content)) {
    return {internal::type::inferred, std::string(text_of(*bytes))};
  }
  return {internal::type::inferred, std::nullopt};
}

}  // namespace

Pipeline& Pipeline::add_with(std::string_view sql, std::span<const Value> values) {
  Statement& added = statements_.emplace_back();
  added.sql = sql;
  for (const Value& value : values) {
    out_of_range_ = out_of_range_ || std::holds_alternative<Value::OutOfRange>(value.content());
    const Parameter& parameter = added.parameters.emplace_back(parameter_of(value.content()));
    bytes_ += parameter.content ? parameter.content->size() : 0;
  }
  return *this;
}

Pipeline& Pipeline::append(Pipeline other) {
  for (Statement& statement : other.statements_)
    statements_.push_back(std::move(statement));
  bytes_ += other.bytes_;
  out_of_range_ = out_of_range_ || other.out_of_range_;
  return *this;
}

ArrayParameter::ArrayParameter(Element element) {
  const unsigned type = element == Element::bigint ? internal::type::bigint : internal::type::bytea;
  for (const std::uint32_t word : {1U, 0U, type, 0U, 1U})
    append_to(encoded_, network_order(word));
}

void ArrayParameter::add(std::int64_t number) {
  add(network_order(static_cast<std::uint64_t>(number)));
}

void ArrayParameter::add(ByteView bytes) {
  append_to(encoded_, network_order(static_cast<std::uint32_t>(bytes.size())));
  append_to(encoded_, bytes);
  put_big_endian(++size_, std::span(encoded_).subspan<array_length_at, 4>());
}

}  // namespace daymark::store
