#include "daymark/node/job_claims.h"

#include <algorithm>
#include <cerrno>
#include <set>
#include <sstream>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/node/job_shares.h"

namespace daymark::node {

namespace {

/// The service reads the file at least once a minute.
constexpr std::size_t spans_max = 256;
constexpr unsigned claim_slots_max = 64;

std::string claim_file(const std::string& directory, const char* kind, unsigned slot) {
  return slot == 0 ? fmt::format("{}/gate.{}", directory, kind)
                   : fmt::format("{}/gate.{}.{}", directory, kind, slot);
}

/// Slots are taken from the first on, and their files stay.
unsigned claim_slots_in(const std::string& directory) {
  unsigned out = 0;
  while (out < claim_slots_max && ::access(claim_file(directory, "lock", out).c_str(), F_OK) == 0)
    ++out;
  return out;
}

/// flock() makes a claim exclusive, but cannot be tested without taking it. A running job therefore
/// also holds a read lock on the file's contents, which the service can test.
bool has_running_job(const std::string& directory, unsigned slot) {
  const net::Descriptor file(
      ::open(claim_file(directory, "lock", slot).c_str(), O_RDONLY | O_CLOEXEC));
  struct flock lock{};
  lock.l_type = F_WRLCK;
  return file.is_open() && ::fcntl(file.get(), F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
}

/// Oldest first.
std::vector<JobSpan> read_slot(const std::string& directory, unsigned slot) {
  constexpr std::size_t line_max = 80;
  const bool is_running = has_running_job(directory, slot);
  std::istringstream words(
      read_text(claim_file(directory, "jobs", slot), spans_max * line_max).value_or(""));
  std::vector<JobSpan> out;
  UnixMillis start;
  UnixMillis end;
  for (std::string id; words >> start.value >> end.value >> id;) {
    const auto job = from_hex_fixed<JobId::size>(id);
    if (!job || (end.value == 0 && !is_running)) continue;
    out.push_back({start, end.value == 0 ? std::nullopt : std::optional(end), JobId{*job}});
  }
  return out;
}

/// Cuts the reading wherever a job starts or ends. Time without a gated job keeps the reading's
/// job.
void divide_by_spans(const governor::UsageRequest& reading, const std::vector<JobSpan>& spans,
                     std::vector<governor::UsageRequest>& out) {
  std::set<UnixMillis> cuts{reading.end};
  for (const JobSpan& span : spans) {
    for (const UnixMillis time : {span.start, span.end.value_or(reading.end)})
      if (reading.start < time && time < reading.end) cuts.insert(time);
  }
  UnixMillis start = reading.start;
  for (const UnixMillis end : cuts) {
    std::vector<JobHold> holds;
    for (const JobSpan& span : spans)
      if (span.start <= start && end <= span.end.value_or(end)) holds.push_back({span.job});
    if (holds.empty()) holds.push_back({reading.job});
    divide_reading(part_of_reading(reading, {start, end}), shares_of(holds), out);
    start = end;
  }
}

}  // namespace

Outcome<std::optional<GpuClaim>> GpuClaim::take_slot(const std::string& directory, unsigned slot) {
  const std::string path = claim_file(directory, "lock", slot);
  net::Descriptor file(::open(path.c_str(), O_RDONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0644));
  if (!file.is_open()) return refuse(errc::file_not_opened, path, net::os_error_text());
  // The service must be able to open a file that root created, whatever root's umask is.
  (void)::fchmod(file.get(), static_cast<mode_t>(FileMode::shared));
  if (::flock(file.get(), LOCK_EX | LOCK_NB) == 0)
    return GpuClaim(directory, slot, std::move(file));
  if (errno == EWOULDBLOCK) return std::nullopt;
  return refuse(errc::file_not_opened, path, net::os_error_text());
}

Outcome<std::optional<GpuClaim>> GpuClaim::take(const std::string& directory) {
  return take_slot(directory, 0);
}

Outcome<std::optional<GpuClaim>> GpuClaim::share(const std::string& directory) {
  for (unsigned slot = 1; slot < claim_slots_max; ++slot) {
    DAYMARK_TRY(std::optional<GpuClaim> claim, take_slot(directory, slot));
    if (claim) return claim;
  }
  return std::nullopt;
}

Outcome<void> GpuClaim::begin(const JobId& job, UnixMillis now) {
  spans_ = read_slot(directory_, slot_);
  if (spans_.size() >= spans_max) spans_.erase(spans_.begin());
  spans_.push_back({now, std::nullopt, job});
  DAYMARK_CHECK(store());
  struct flock lock{};
  lock.l_type = F_RDLCK;
  if (::fcntl(lock_.get(), F_OFD_SETLK, &lock) == 0) return {};
  return refuse(errc::file_not_written, claim_file(directory_, "lock", slot_),
                net::os_error_text());
}

Outcome<void> GpuClaim::end(UnixMillis now) {
  if (spans_.empty()) return {};
  spans_.back().end = now;
  return store();
}

Outcome<void> GpuClaim::store() const {
  std::string text;
  for (const JobSpan& span : spans_) {
    text += fmt::format("{} {} {}\n", span.start.value, span.end.value_or(UnixMillis{}).value,
                        to_hex(span.job.view()));
  }
  return write_text(claim_file(directory_, "jobs", slot_), text);
}

std::vector<JobSpan> read_job_spans(const std::string& directory) {
  std::vector<JobSpan> out;
  for (unsigned slot = claim_slots_in(directory); slot-- > 0;)
    std::ranges::copy(read_slot(directory, slot), std::back_inserter(out));
  return out;
}

std::vector<JobId> claimed_jobs(const std::string& directory) {
  std::vector<JobId> out;
  for (unsigned slot = claim_slots_in(directory); slot-- > 0;) {
    if (!has_running_job(directory, slot)) continue;
    const std::vector<JobSpan> spans = read_slot(directory, slot);
    if (!spans.empty() && !spans.back().end) out.push_back(spans.back().job);
  }
  return out;
}

agent::MeterReading with_gated_jobs(agent::MeterReading meter, std::string directory,
                                    bool is_simulated) {
  return [meter = std::move(meter), directory = std::move(directory),
          is_simulated](governor::Status status) -> Outcome<std::vector<governor::UsageRequest>> {
    const std::vector<JobSpan> spans = read_job_spans(directory);
    // A meter counts all time without a job for the holder of the current permit.
    if (std::ranges::find(spans, status.job, &JobSpan::job) != spans.end()) status.job = {};
    DAYMARK_TRY(std::vector<governor::UsageRequest> readings, meter(status));
    if (!is_simulated) return readings;
    std::vector<governor::UsageRequest> out;
    for (const governor::UsageRequest& reading : readings)
      divide_by_spans(reading, spans, out);
    return out;
  };
}

}  // namespace daymark::node
