#include "daymark/inventory/compute/task.h"

#include <algorithm>
#include <bit>

#include "daymark/cbor/items.h"
#include "daymark/crypto/ports.h"
#include "daymark/inventory/compute/errors.h"

namespace daymark::compute {

namespace {

constexpr cbor::FileFormat task_format{"daymark-compute-task-v1", 9, errc::compute_form};

bool is_model_name(std::string_view text) {
  return std::ranges::all_of(text, [](char c) { return c > ' ' && c < '\x7F'; });
}

Result<std::uint32_t> count_up_to(cbor::Reader& in, std::uint32_t most, FieldId field) {
  const std::uint32_t start = in.offset();
  DAYMARK_TRY(const std::uint64_t out, in.read_unsigned_up_to(most, field));
  if (out == 0) return fail(errc::compute_form, field, start);
  return static_cast<std::uint32_t>(out);
}

}  // namespace

std::uint64_t bytes_of_chip(const Task& task) {
  return std::uint64_t{task.side} * task.side * task.links;
}

double operations_of(const Task& task) {
  return 2.0 * task.side * static_cast<double>(bytes_of_chip(task)) * task.chips;
}

Result<Task> parse_task(ByteView file) {
  cbor::Reader in(file);
  DAYMARK_CHECK(task_format.enter(in));
  Task out;
  DAYMARK_TRY(out.seed, in.read_array_of_bytes<sizeof out.seed>(field::compute_seed));
  DAYMARK_TRY(const std::string_view model, in.read_text(model_size_most, field::compute_model));
  if (!is_model_name(model)) return fail(errc::compute_form, field::compute_model, in.offset());
  out.model = model;
  DAYMARK_TRY(out.chips, count_up_to(in, chips_most, field::compute_chips));
  DAYMARK_TRY(out.side, count_up_to(in, side_most, field::compute_side));
  if (out.side < side_least || !std::has_single_bit(out.side))
    return fail(errc::compute_form, field::compute_side, in.offset());
  DAYMARK_TRY(out.links, count_up_to(in, links_most, field::compute_links));
  DAYMARK_TRY(out.rounds, count_up_to(in, rounds_most, field::compute_rounds));
  DAYMARK_TRY(out.work_probes, count_up_to(in, probes_most, field::compute_probes));
  DAYMARK_TRY(out.memory_probes, count_up_to(in, probes_most, field::compute_probes));
  DAYMARK_CHECK(in.expect_end());
  return out;
}

std::vector<Byte> print_task(const Task& task) {
  return cbor::encode([&](cbor::Writer& out) {
    task_format.open(out);
    out.put_bytes(task.seed);
    out.put_text(task.model);
    for (const std::uint32_t number :
         {task.chips, task.side, task.links, task.rounds, task.work_probes, task.memory_probes})
      out.put_unsigned(number);
  });
}

Digest digest_of(const Task& task) {
  return crypto::sha256(print_task(task));
}

}  // namespace daymark::compute
