// Stores all samples of a recording, and tracks how each GPU's times move through the file. The
// samples are sorted only if those times are out of order. Sorting merges blocks from a temporary
// file, so that memory stays bounded.
#include <algorithm>
#include <cstdlib>
#include <limits>
#include <queue>
#include <utility>

#include <fmt/format.h>
#include <unistd.h>

#include "daymark/usage/account/recording_phrases_internal.h"
#include "daymark/usage/errors.h"
#include "daymark/usage/telemetry/telemetry_order_internal.h"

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

namespace {

constexpr std::int64_t hour_in_millis = 3'600'000;
/// A row of a table with a column for each GPU holds many samples.
constexpr std::uint64_t stored_samples_max = 100'000'000;

/// The steps between consecutive samples of a GPU that go in one direction.
struct TimeSteps {
  std::uint64_t count = 0;
  double millis = 0;
  std::uint32_t first_line = 0;
  std::uint32_t line_before = 0;  ///< That of the sample before `first_line`.
  std::int64_t first_length = 0;
  /// The lines at which the time moves by an hour less one usual step.
  std::vector<std::uint32_t> hour_lines;
};

/// Recognises an energy counter that keeps one value while the GPU draws power.
struct CounterWatch {
  std::uint64_t readings = 0;
  double last = 0;
  bool has_moved = false;
  bool has_power = false;

  void add(const StoredSample& sample) {
    has_power = has_power || sample.watts() > 0;
    if (sample.joules() < 0) return;
    if (readings++ > 0 && sample.joules() != last) has_moved = true;
    last = sample.joules();
  }

  [[nodiscard]] bool is_stuck() const { return readings > 1 && !has_moved && has_power; }
};

/// How the times of one GPU move through the file.
struct GpuTimeline {
  std::uint64_t samples = 0;
  std::int64_t last = 0;
  std::int64_t usual_step = 30'000;
  std::int64_t earliest = std::numeric_limits<std::int64_t>::max();
  std::int64_t latest = std::numeric_limits<std::int64_t>::min();
  TimeSteps forward;
  TimeSteps backward;
  std::uint32_t extra_hour_line = 0;  ///< Where the time moves by an hour and one usual step.
  std::uint64_t duplicates = 0;
  std::uint64_t conflicts = 0;  ///< Samples with the time of another, but other values.
  std::uint32_t first_repeat_line = 0;
  std::uint32_t last_line = 0;
  CounterWatch counter;
  std::vector<std::int64_t> first_steps;

  void add(const StoredSample& sample);

  /// A file may have its newest row first.
  [[nodiscard]] bool is_reversed() const { return backward.count > forward.count; }

  [[nodiscard]] const TimeSteps& along() const { return is_reversed() ? backward : forward; }

  [[nodiscard]] const TimeSteps& against() const { return is_reversed() ? forward : backward; }

  /// True if the times are in order, apart from steps of an hour.
  [[nodiscard]] bool has_clock_change() const {
    const TimeSteps& back = against();
    return back.count > 0 && back.hour_lines.size() == back.count &&
           along().count >= 2 * back.count;
  }

  /// False for shuffled rows, whose ordered runs are short.
  [[nodiscard]] bool has_long_runs() const { return samples >= 8 * (against().count + 1); }

  [[nodiscard]] bool has_two_recordings(bool is_restarted) const;
  [[nodiscard]] bool is_interleaved() const;
  [[nodiscard]] bool has_burst() const;
};

void GpuTimeline::add(const StoredSample& sample) {
  constexpr std::size_t clock_changes_max = 2;
  const std::int64_t step = samples++ == 0 ? 0 : sample.millis - last;
  const std::uint32_t line_before = std::exchange(last_line, sample.line);
  counter.add(sample);
  last = sample.millis;
  earliest = std::min(earliest, last);
  latest = std::max(latest, last);
  if (step == 0) return;
  TimeSteps& steps = step > 0 ? forward : backward;
  const std::int64_t length = std::abs(step);
  if (steps.count++ == 0) {
    steps.first_line = sample.line;
    steps.line_before = line_before;
    steps.first_length = length;
  }
  steps.millis += static_cast<double>(length);
  if (first_steps.size() < 64) first_steps.push_back(length);
  const std::int64_t slack = std::min(2 * usual_step + 2000, hour_in_millis / 4);
  if (std::abs(length - hour_in_millis) > slack) {
    usual_step = length;
  } else if (length > hour_in_millis) {
    if (steps.count > 1) extra_hour_line = sample.line;
  } else if (steps.hour_lines.size() < clock_changes_max) {
    steps.hour_lines.push_back(sample.line);
  }
}

/// Files that were joined in the wrong order do not overlap, and a corrected clock overlaps only
/// briefly. Longer overlaps are two recordings, unless one merely repeats a part of the other.
bool GpuTimeline::has_two_recordings(bool is_restarted) const {
  const std::uint64_t turns = against().count;
  if (turns == 0) return false;
  if (conflicts * 4 >= samples) return true;
  if (!has_long_runs()) return false;
  const double share = 1 - static_cast<double>(latest - earliest) / along().millis;
  const double overlapping = share * static_cast<double>(along().count);
  const bool is_new = 2 * static_cast<double>(duplicates) < overlapping;
  if (is_restarted && is_new && overlapping >= 2) return true;
  if (share < 0.1 || overlapping < 4 * static_cast<double>(turns)) return false;
  return share > 1.0 / 3 || is_new;
}

/// The rows of several recorders that were sorted by time have a repeating pattern of steps.
bool GpuTimeline::is_interleaved() const {
  constexpr std::size_t period_max = 16;
  if (first_steps.empty()) return false;
  // Times that are rounded to seconds make even steps differ by one.
  const auto is_whole = [](std::int64_t step) { return step % 1000 == 0; };
  const std::int64_t slack = std::ranges::all_of(first_steps, is_whole) ? 1000 : 20;
  const auto share_of_equal = [&](std::size_t period) {
    double equal = 0;
    for (std::size_t i = period; i < first_steps.size(); ++i) {
      const auto [less, more] = std::minmax(first_steps[i], first_steps[i - period]);
      equal += more - less <= std::max(slack, more / 20) ? 1 : 0;
    }
    return equal / static_cast<double>(first_steps.size() - period);
  };
  for (std::size_t period = 2; period <= period_max && 3 * period <= first_steps.size(); ++period)
    if (share_of_equal(period) > std::max(0.85, share_of_equal(1) + 0.1)) return true;
  return false;
}

/// A tool prints the GPUs of one round within milliseconds.
bool GpuTimeline::has_burst() const {
  if (first_steps.empty()) return false;
  const std::int64_t longest = std::ranges::max(first_steps);
  const auto is_short = [&](std::int64_t step) { return step < 50 && 10 * step < longest; };
  return 3 * std::ranges::count_if(first_steps, is_short) >= std::ssize(first_steps);
}

class SampleSorter {
 public:
  SampleSorter(SampleSource& source, bool is_one_host)
      : source_(source), is_one_host_(is_one_host) {}

  [[nodiscard]] Outcome<OrderedSamples> run();

 private:
  [[nodiscard]] Outcome<void> drain();
  [[nodiscard]] Result<void> keep(const StoredSample& sample);
  [[nodiscard]] Result<void> drop_strays();
  [[nodiscard]] Result<void> sort();
  [[nodiscard]] Outcome<void> check(unsigned gpu);
  [[nodiscard]] Outcome<void> check_one_gpu(unsigned gpu);
  void undo_clock_change(StoredSample& sample) const;
  [[nodiscard]] bool absorb(StoredSample& kept, const StoredSample& repeat);
  void note_once(InputNote note);

  [[nodiscard]] bool has_clock_change(const GpuTimeline& gpu) const {
    return source_.has_local_times() && gpu.has_clock_change();
  }

  SampleSource& source_;
  bool is_one_host_;
  SampleStore store_;
  std::vector<GpuTimeline> gpus_;
  std::int64_t earliest_ = std::numeric_limits<std::int64_t>::max();
  std::int64_t latest_ = std::numeric_limits<std::int64_t>::min();
};

Outcome<void> SampleSorter::drain() {
  while (true) {
    const Result<std::optional<Sample>> sample = source_.next();
    if (!sample) {
      const std::string& detail = source_.error_detail();
      return std::unexpected(Failure(
          sample.error(), "", detail.empty() ? fmt::format("line {}", source_.line()) : detail));
    }
    if (!*sample) return {};
    if (store_.size() == stored_samples_max)
      return refuse(errc::telemetry_size, "", "the limit is 100,000,000 samples");
    DAYMARK_CHECK(keep(StoredSample::of(**sample, source_.line())));
  }
}

Result<void> SampleSorter::keep(const StoredSample& sample) {
  if (sample.gpu >= gpus_.size()) gpus_.resize(sample.gpu + std::size_t{1});
  gpus_[sample.gpu].add(sample);
  earliest_ = std::min(earliest_, sample.millis);
  latest_ = std::max(latest_, sample.millis);
  return store_.append(sample);
}

/// Begins again without the samples that have stray times.
Result<void> SampleSorter::drop_strays() {
  constexpr std::size_t buffered = 1024;
  SampleStore all = std::exchange(store_, SampleStore());
  gpus_.clear();
  earliest_ = std::numeric_limits<std::int64_t>::max();
  latest_ = std::numeric_limits<std::int64_t>::min();
  std::vector<StoredSample> block;
  for (std::uint64_t first = 0; first < all.size(); first += block.size()) {
    DAYMARK_CHECK(all.read(first, buffered, block));
    for (const StoredSample& sample : block) {
      if (!source_.times().is_stray(sample.millis)) DAYMARK_CHECK(keep(sample));
    }
  }
  return ok();
}

void SampleSorter::undo_clock_change(StoredSample& sample) const {
  const GpuTimeline& gpu = gpus_[sample.gpu];
  if (!has_clock_change(gpu)) return;
  for (const std::uint32_t line : gpu.against().hour_lines) {
    if ((sample.line >= line) != gpu.is_reversed()) sample.millis += hour_in_millis;
  }
}

/// Handles a second sample for the same GPU and time. Returns false if both are kept: a recorder
/// may print coarser times than it samples at, and a step without duration adds nothing.
bool SampleSorter::absorb(StoredSample& kept, const StoredSample& repeat) {
  GpuTimeline& gpu = gpus_[kept.gpu];
  if (!source_.has_whole_samples()) {
    const double watts = kept.watts();
    const bool differs = watts >= 0 && repeat.watts() >= 0 && watts != repeat.watts();
    if (differs && gpu.conflicts++ == 0) gpu.first_repeat_line = repeat.line;
    for (std::size_t i = 0; i < kept.values.size(); ++i)
      kept.values.at(i) = std::max(kept.values.at(i), repeat.values.at(i));
    return true;
  }
  if (gpu.first_repeat_line == 0) gpu.first_repeat_line = repeat.line;
  ++(kept.values == repeat.values ? gpu.duplicates : gpu.conflicts);
  return false;
}

Result<void> SampleSorter::sort() {
  SampleStore sorted;
  std::optional<StoredSample> kept;
  const auto visit = [&](const StoredSample& sample) -> Result<void> {
    const bool repeats = kept && kept->gpu == sample.gpu && kept->millis == sample.millis;
    if (repeats && absorb(*kept, sample)) return ok();
    if (kept) DAYMARK_CHECK(sorted.append(*kept));
    if (!kept) earliest_ = sample.millis;
    latest_ = sample.millis;
    kept = sample;
    return ok();
  };
  DAYMARK_CHECK(
      store_.visit_sorted([this](StoredSample& sample) { undo_clock_change(sample); }, visit));
  if (kept) DAYMARK_CHECK(sorted.append(*kept));
  store_ = std::move(sorted);
  return ok();
}

/// All GPUs of a recording usually have the same problem, and one note is enough.
void SampleSorter::note_once(InputNote note) {
  std::vector<InputNote>& notes = source_.summary().notes;
  if (std::ranges::find(notes, note.name, &InputNote::name) == notes.end())
    notes.push_back(std::move(note));
}

/// For rows that are in order, and that only an index or nothing assigns to a GPU.
Outcome<void> SampleSorter::check_one_gpu(unsigned gpu) {
  const GpuRegistry& gpus = source_.gpus();
  const GpuTimeline& times = gpus_[gpu];
  // Times that are rounded make a few samples of one recorder coincide.
  const bool has_conflicts = times.conflicts > 1 && 32 * times.conflicts >= times.samples;
  const bool is_shared = has_conflicts || (source_.has_whole_samples() && times.is_interleaved());
  if (!gpus.is_labelled(gpu)) {
    note_once({"one_gpu", recording_phrase::one_gpu});
    if (!is_shared && times.duplicates + times.conflicts == 0 && !times.has_burst()) return {};
    return refuse(errc::telemetry_header, "",
                  "the times repeat or come in bursts, so the rows are about several GPUs, but the "
                  "header has no GPU column (add index, gpu or uuid)");
  }
  const bool is_doubled =
      source_.has_whole_samples() && times.duplicates > 1 && 4 * times.duplicates >= times.samples;
  if (is_one_host_ || gpus.has_uuid(gpu) || gpus.has_host(gpu) || !(is_shared || is_doubled) ||
      (times.against().count > 0 && times.has_long_runs()))
    return {};
  return refuse(errc::telemetry_hosts, "",
                times.first_repeat_line == 0
                    ? fmt::format("the samples of {} come in bursts", gpus.name(gpu))
                    : fmt::format("line {}: {} has a second sample for the same time",
                                  times.first_repeat_line, gpus.name(gpu)));
}

Outcome<void> SampleSorter::check(unsigned gpu) {
  const GpuTimeline& times = gpus_[gpu];
  const bool overlaps =
      source_.has_whole_samples() && times.has_two_recordings(source_.has_header_between(
                                         times.against().line_before, times.against().first_line));
  if (times.counter.is_stuck()) {
    const std::string name = source_.gpus().name(gpu);
    note_once({"stuck_counter", recording_phrase::stuck_counter.format_all(name)});
  }
  if (has_clock_change(times)) {
    note_once({"clock_back", recording_phrase::clock_back.format_all(times.against().first_line)});
  } else if (overlaps && !source_.gpus().has_uuid(gpu) && !is_one_host_) {
    return refuse(errc::telemetry_order, "",
                  fmt::format("line {}: {} has a second recording of the same period. If it is "
                              "from another host, add a hostname or uuid column",
                              times.against().first_line, source_.gpus().name(gpu)));
  } else if (overlaps ||
             (source_.has_whole_samples() && times.against().count > 0 && times.has_long_runs())) {
    const double step = static_cast<double>(times.against().first_length) / 1000;
    note_once({"time_order",
               recording_phrase::time_order.format_all(step, times.against().first_line),
               overlaps});
    if (overlaps) return {};
  }
  if (source_.has_local_times() && times.extra_hour_line != 0 && times.against().count == 0)
    note_once({"clock_forward", recording_phrase::clock_forward.format_all(times.extra_hour_line)});
  const std::uint64_t repeats = times.duplicates + times.conflicts;
  DAYMARK_CHECK(check_one_gpu(gpu));
  const bool repeats_often =
      repeats > 0 && repeats * (source_.has_whole_samples() ? 4 : 16) >= times.samples;
  const bool is_unnamed = !source_.gpus().has_uuid(gpu) && !source_.gpus().has_host(gpu);
  if ((repeats_often || (is_unnamed && times.conflicts > 0)) && !is_one_host_) {
    const std::string name = source_.gpus().name(gpu);
    note_once(
        {"same_time", recording_phrase::same_time.format_all(name, times.first_repeat_line), true});
  }
  return {};
}

Outcome<OrderedSamples> SampleSorter::run() {
  DAYMARK_CHECK(drain());
  if (source_.times().skip_strays(source_.summary())) {
    note_once({"stray_times", recording_phrase::stray_times});
    DAYMARK_CHECK(drop_strays());
  }
  if (store_.size() == 0) return OrderedSamples{std::move(store_)};
  const bool is_ordered = std::ranges::all_of(
      gpus_, [](const GpuTimeline& gpu) { return gpu.forward.count + 1 >= gpu.samples; });
  if (!is_ordered) DAYMARK_CHECK(sort());
  for (unsigned gpu = 0; gpu < gpus_.size(); ++gpu)
    DAYMARK_CHECK(check(gpu));
  const bool keeps_start =
      source_.counts_from_start() && earliest_ >= 0 && latest_ <= telemetry_span_max.value;
  const std::int64_t start = keeps_start ? 0 : earliest_;
  if (latest_ - start > telemetry_span_max.value) return refuse(errc::telemetry_span, "");
  OrderedSamples out{std::move(store_), start};
  for (const GpuTimeline& gpu : gpus_)
    out.has_stuck_counter.push_back(gpu.counter.is_stuck());
  return out;
}

}  // namespace

Outcome<OrderedSamples> read_in_order(SampleSource& source, bool is_one_host) {
  return SampleSorter(source, is_one_host).run();
}

}  // namespace daymark::usage::internal
