#include <algorithm>
#include <queue>

#include <unistd.h>

#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry/telemetry_store_internal.h"

namespace daymark::usage::internal {

namespace {

bool is_stored_before(const StoredSample& a, const StoredSample& b) {
  if (a.millis != b.millis) return a.millis < b.millis;
  return a.gpu != b.gpu ? a.gpu < b.gpu : a.line < b.line;
}

/// The part of a sorted block that has not been merged yet.
struct BlockCursor {
  std::uint64_t next = 0;
  std::uint64_t end = 0;
  std::vector<StoredSample> buffer = {};
  std::size_t at = 0;
  const StoredSample* front = nullptr;  ///< Null at the end of the block.

  [[nodiscard]] Result<void> advance(SampleStore& store) {
    constexpr std::uint64_t buffered = 256;
    if (at == buffer.size()) {
      DAYMARK_CHECK(store.read(next, std::min(buffered, end - next), buffer));
      next += buffer.size();
      at = 0;
    }
    front = buffer.empty() ? nullptr : &buffer[at++];
    return ok();
  }
};

}  // namespace

StoredSample StoredSample::of(const Sample& sample, std::uint64_t line) {
  return {sample.at.value,
          sample.gpu,
          static_cast<std::uint32_t>(line),
          {sample.watts.value_or(no_value), sample.busy.value_or(no_value),
           sample.tensor_active.value_or(no_value), sample.energy_joules.value_or(no_value),
           sample.clock_mhz.value_or(no_value), sample.memory_busy.value_or(no_value)}};
}

Sample StoredSample::sample() const {
  Sample out;
  out.gpu = gpu;
  out.at = Millis{millis};
  const auto& [watts, busy, tensor, joules, clock, memory] = values;
  if (watts >= 0) out.watts = watts;
  if (busy >= 0) out.busy = busy;
  if (tensor >= 0) out.tensor_active = tensor;
  if (joules >= 0) out.energy_joules = joules;
  if (clock >= 0) out.clock_mhz = clock;
  if (memory >= 0) out.memory_busy = memory;
  return out;
}

Result<void> SampleStore::write(std::uint64_t first, const std::vector<StoredSample>& block) {
  // NOLINTNEXTLINE(cppcoreguidelines-owning-memory): the unique_ptr owns the file.
  if (!file_) file_.reset(std::tmpfile());
  if (!file_) return fail(errc::telemetry_temporary);
  const std::size_t bytes = block.size() * sizeof(StoredSample);
  const ssize_t written = ::pwrite(::fileno(file_.get()), block.data(), bytes,
                                   static_cast<off_t>(first * sizeof(StoredSample)));
  if (written != static_cast<ssize_t>(bytes)) return fail(errc::telemetry_temporary);
  return ok();
}

Result<void> SampleStore::append(const StoredSample& sample) {
  if (tail_.size() == block_size_) {
    DAYMARK_CHECK(write(in_file_, tail_));
    in_file_ += block_size_;
    tail_.clear();
  }
  tail_.push_back(sample);
  return ok();
}

Result<void> SampleStore::read(std::uint64_t first, std::size_t count,
                               std::vector<StoredSample>& out) {
  if (first >= in_file_) {
    const auto begin = tail_.begin() + static_cast<std::ptrdiff_t>(first - in_file_);
    out.assign(begin, begin + std::min(static_cast<std::ptrdiff_t>(count), tail_.end() - begin));
    return ok();
  }
  out.resize(std::min<std::uint64_t>(count, in_file_ - first));
  const std::size_t bytes = out.size() * sizeof(StoredSample);
  const ssize_t taken = ::pread(::fileno(file_.get()), out.data(), bytes,
                                static_cast<off_t>(first * sizeof(StoredSample)));
  if (taken != static_cast<ssize_t>(bytes)) return fail(errc::telemetry_temporary);
  return ok();
}

Result<void> SampleStore::visit_sorted(const std::function<void(StoredSample&)>& adjust,
                                       const Visitor& visit) {
  const auto sort_block = [&](std::vector<StoredSample>& block) {
    for (StoredSample& sample : block)
      adjust(sample);
    StoredSample* const end = block.data() + block.size();
    if (!std::is_sorted(block.data(), end, is_stored_before))
      std::sort(block.data(), end, is_stored_before);
  };
  std::vector<StoredSample> block;
  for (std::uint64_t first = 0; first < in_file_; first += block_size_) {
    DAYMARK_CHECK(read(first, block_size_, block));
    sort_block(block);
    DAYMARK_CHECK(write(first, block));
  }
  sort_block(tail_);
  return merge_blocks(visit);
}

Result<void> SampleStore::merge_blocks(const Visitor& visit) {
  std::vector<BlockCursor> cursors;
  for (std::uint64_t first = 0; first < size(); first += block_size_)
    cursors.push_back({first, std::min<std::uint64_t>(first + block_size_, size())});
  const auto is_later = [](const BlockCursor* a, const BlockCursor* b) {
    return is_stored_before(*b->front, *a->front);
  };
  std::priority_queue<BlockCursor*, std::vector<BlockCursor*>, decltype(is_later)> queue;
  for (BlockCursor& cursor : cursors) {
    DAYMARK_CHECK(cursor.advance(*this));
    queue.push(&cursor);
  }
  while (!queue.empty()) {
    BlockCursor* const cursor = queue.top();
    queue.pop();
    DAYMARK_CHECK(visit(*cursor->front));
    DAYMARK_CHECK(cursor->advance(*this));
    if (cursor->front != nullptr) queue.push(cursor);
  }
  return ok();
}

}  // namespace daymark::usage::internal
