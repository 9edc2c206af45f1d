// Stores the samples of a recording in bounded memory, and puts those of each GPU in chronological
// order.
#pragma once

#include <array>
#include <cstdint>
#include <cstdio>
#include <functional>
#include <memory>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/result.h"
#include "daymark/usage/telemetry/telemetry.h"
#include "daymark/usage/telemetry/telemetry_source_internal.h"

namespace daymark::usage::internal {

/// A Sample in half the space.
struct StoredSample {
  static constexpr double no_value = -1;

  std::int64_t millis = 0;
  std::uint32_t gpu = 0;
  std::uint32_t line = 0;
  std::array<double, 6> values{};  ///< No measurement is negative.

  [[nodiscard]] double watts() const { return values[0]; }

  [[nodiscard]] double joules() const { return values[3]; }

  [[nodiscard]] static StoredSample of(const Sample& sample, std::uint64_t line);
  [[nodiscard]] Sample sample() const;
};

/// A sequence of samples. It keeps one block in memory and the others in a temporary file without
/// a name. Errors: errc::telemetry_temporary. Not thread-safe.
class SampleStore {
 public:
  using Visitor = std::function<Result<void>(const StoredSample&)>;

  explicit SampleStore(std::size_t block_size = 65'536) : block_size_(block_size) {}

  [[nodiscard]] Result<void> append(const StoredSample& sample);

  [[nodiscard]] std::uint64_t size() const { return in_file_ + tail_.size(); }

  /// Replaces `out` with up to `count` samples from position `first`. It is empty only at the end.
  [[nodiscard]] Result<void> read(std::uint64_t first, std::size_t count,
                                  std::vector<StoredSample>& out);

  /// Applies `adjust` to every sample, and then visits them by time, GPU and line. This changes
  /// the order in the store.
  [[nodiscard]] Result<void> visit_sorted(const std::function<void(StoredSample&)>& adjust,
                                          const Visitor& visit);

 private:
  struct CloseFile {
    // NOLINTNEXTLINE(cppcoreguidelines-owning-memory): this is the deleter of the owner.
    void operator()(std::FILE* file) const { (void)std::fclose(file); }
  };

  [[nodiscard]] Result<void> write(std::uint64_t first, const std::vector<StoredSample>& block);
  [[nodiscard]] Result<void> merge_blocks(const Visitor& visit);

  std::size_t block_size_;
  std::unique_ptr<std::FILE, CloseFile> file_;
  std::uint64_t in_file_ = 0;  ///< A multiple of the block size.
  std::vector<StoredSample> tail_;
};

struct OrderedSamples {
  SampleStore store;
  std::int64_t start_millis = 0;  ///< The time that becomes 0.
  /// By handle: the energy counter never moves although the GPU draws power, and must be ignored.
  std::vector<bool> has_stuck_counter = {};
};

/// Reads all samples of `source`. They keep the order of the file if every GPU's times increase.
/// Otherwise they are sorted, the end of daylight saving time is undone, and partial samples are
/// joined. Rows with stray times are skipped. Assumptions are noted in the source's summary.
///
/// Errors: those of the source; errc::telemetry_order if a GPU without a UUID seems to have the
/// rows of several, unless the source `is_one_host`; errc::telemetry_span; errc::telemetry_size.
[[nodiscard]] Outcome<OrderedSamples> read_in_order(SampleSource& source, bool is_one_host);

}  // namespace daymark::usage::internal
