#include "daymark/inventory/compute/answer.h"

#include <cstring>

#include "daymark/cbor/items.h"
#include "daymark/inventory/compute/errors.h"
#include "daymark/tlog/merkle.h"

namespace daymark::compute {

namespace {

constexpr cbor::FileFormat answer_format{"daymark-compute-answer-v1", 6, errc::compute_answer_form};

/// Reads fixed-size items that are concatenated in a byte string.
template <class Item>
Result<std::vector<Item>> packed(cbor::Reader& in, std::size_t least, std::size_t most) {
  DAYMARK_TRY(const ByteView bytes,
              in.read_bytes(least * sizeof(Item), most * sizeof(Item), field::compute_opening));
  if (bytes.size() % sizeof(Item) != 0)
    return fail(errc::compute_answer_form, field::compute_opening, in.offset());
  std::vector<Item> out(bytes.size() / sizeof(Item));
  if (!out.empty()) std::memcpy(out.data(), bytes.data(), bytes.size());
  return out;
}

template <class Item>
Result<std::vector<Item>> exactly(cbor::Reader& in, std::size_t count) {
  return packed<Item>(in, count, count);
}

Result<std::vector<Digest>> some_path(cbor::Reader& in) {
  return packed<Digest>(in, 0, tlog::path_max);
}

Result<ProductRow> some_product(cbor::Reader& in, std::uint32_t side) {
  DAYMARK_TRY(const auto bytes, exactly<ByteArray<4>>(in, side));
  ProductRow out;
  out.reserve(side);
  for (const ByteArray<4>& one : bytes) {
    const std::uint32_t low = one[0] | std::uint32_t{one[1]} << 8U;
    const std::uint32_t high = one[2] | std::uint32_t{one[3]} << 8U;
    out.push_back(static_cast<std::int32_t>(low | high << 16U));
  }
  return out;
}

Result<WorkOpening> some_work(cbor::Reader& in, std::uint32_t side) {
  DAYMARK_CHECK(in.enter_array_of(4, field::compute_opening));
  WorkOpening out;
  DAYMARK_TRY(out.before, packed<std::int8_t>(in, 0, side));
  DAYMARK_TRY(out.before_path, some_path(in));
  DAYMARK_TRY(out.product, some_product(in, side));
  DAYMARK_TRY(out.path, some_path(in));
  return out;
}

Result<MemoryOpening> some_memory(cbor::Reader& in, std::uint32_t side) {
  DAYMARK_CHECK(in.enter_array_of(3, field::compute_opening));
  MemoryOpening out;
  DAYMARK_TRY(out.row, exactly<std::int8_t>(in, side));
  DAYMARK_TRY(out.path, some_path(in));
  DAYMARK_TRY(out.tag_path, some_path(in));
  return out;
}

template <class Opening>
Result<std::vector<Opening>> openings(cbor::Reader& in, std::uint32_t count, std::uint32_t side,
                                      Result<Opening> (*read)(cbor::Reader&, std::uint32_t)) {
  DAYMARK_CHECK(in.enter_array_of(count, field::compute_opening));
  std::vector<Opening> out;
  for (std::uint32_t i = 0; i < count; ++i) {
    DAYMARK_TRY(out.emplace_back(), read(in, side));
  }
  return out;
}

void put_product(cbor::Writer& out, const ProductRow& product) {
  out.open_bytes(product.size() * 4);
  for (const std::int32_t sum : product) {
    ByteArray<4> bytes{};
    for (std::size_t i = 0; i < bytes.size(); ++i)
      bytes.at(i) = static_cast<Byte>(static_cast<std::uint32_t>(sum) >> (8 * i));
    out.put_raw(bytes);
  }
}

void put_work(cbor::Writer& out, const WorkOpening& one) {
  out.open_array(4);
  out.put_bytes(bytes_in(one.before));
  cbor::put_digests(out, one.before_path);
  put_product(out, one.product);
  cbor::put_digests(out, one.path);
}

void put_memory(cbor::Writer& out, const MemoryOpening& one) {
  out.open_array(3);
  out.put_bytes(bytes_in(one.row));
  cbor::put_digests(out, one.path);
  cbor::put_digests(out, one.tag_path);
}

}  // namespace

Result<ComputeAnswer> parse_answer(ByteView file, const Task& task) {
  cbor::Reader in(file);
  DAYMARK_CHECK(answer_format.enter(in));
  ComputeAnswer out;
  DAYMARK_TRY(out.task, in.read_array_of_bytes<sizeof out.task>());
  if (out.task != digest_of(task)) return fail(errc::compute_other_task);
  const std::size_t chips = task.chips;
  DAYMARK_TRY(out.commitments.links, exactly<Digest>(in, chips * task.links));
  DAYMARK_TRY(out.commitments.rounds, exactly<Digest>(in, chips * task.rounds));
  DAYMARK_TRY(out.work, openings<WorkOpening>(in, task.work_probes, task.side, some_work));
  DAYMARK_TRY(out.memory, openings<MemoryOpening>(in, task.memory_probes, task.side, some_memory));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

std::vector<Byte> print_answer(const ComputeAnswer& answer) {
  return cbor::encode([&](cbor::Writer& out) {
    answer_format.open(out);
    out.put_bytes(answer.task);
    cbor::put_digests(out, answer.commitments.links);
    cbor::put_digests(out, answer.commitments.rounds);
    cbor::put_list(out, answer.work, put_work);
    cbor::put_list(out, answer.memory, put_memory);
  });
}

}  // namespace daymark::compute
