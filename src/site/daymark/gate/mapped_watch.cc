#include "daymark/gate/mapped_watch.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "daymark/base/hex.h"
#include "daymark/gate/errors.h"

namespace daymark::gate {

namespace {

/// The first scans are more frequent, because a job maps most of its code when it starts.
constexpr Millis first_look{20};
/// Scans take at most a fiftieth of the time, so they are rarer on a host with many processes.
constexpr std::int64_t share = 50;
constexpr Millis longest_pause = seconds(5);

Errc reason_for(const SeenCode& code) {
  if (code.kind == CodeKind::memory) return errc::gate_code_memory;
  return code.kind == CodeKind::file ? errc::gate_code_unlisted : errc::gate_code_unread;
}

SeenCode in_any_process(SeenCode code) {
  code.process = 0;
  return code;
}

/// The first unapproved file. Generated code is not refused, because no list could approve it.
std::vector<CodeNote>::const_iterator first_refused(const std::vector<CodeNote>& found) {
  return std::ranges::find_if(
      found, [](const CodeNote& one) { return one.code.kind != CodeKind::memory; });
}

}  // namespace

Outcome<std::unique_ptr<MappedWatch>> MappedWatch::make(MappedRules rules, MappedPeers peers) {
  std::unique_ptr<MappedWatch> out(new MappedWatch(std::move(rules), std::move(peers)));
  DAYMARK_CHECK(out->read_lists());
  return out;
}

MappedWatch::~MappedWatch() {
  {
    const std::lock_guard lock(mutex_);
    stop_ = true;
  }
  changed_.notify_all();
  if (thread_.joinable()) thread_.join();
  // If the cache cannot be written, the next job only has to hash the files again.
  (void)digests_.save();
}

void MappedWatch::begin(pid_t group) {
  thread_ = std::thread([this, group] { scan(group); });
}

void MappedWatch::scan(pid_t group) {
  CodeScanner scanner(group, digests_);
  Millis pause = first_look;
  while (!stop_) {
    const std::size_t known = digests_.size();
    const auto begun = std::chrono::steady_clock::now();
    auto seen = scanner.look(stop_);
    const auto took = std::chrono::steady_clock::now() - begun;
    // Time spent hashing new files does not lengthen the pause.
    const bool has_read = digests_.size() != known;
    const Millis rest{share * std::chrono::floor<std::chrono::milliseconds>(took).count()};
    const Millis wait = has_read ? pause : std::max(pause, std::min(rest, longest_pause));
    std::unique_lock lock(mutex_);
    if (seen) seen_ = *std::move(seen);
    changed_.wait_for(lock, std::chrono::milliseconds(wait.value), [this] { return !!stop_; });
    pause = std::min(Millis{pause.value * 2}, rules_.every);
  }
}

Outcome<void> MappedWatch::read_lists() {
  std::optional<governor::OwnedStatus> status;
  if (peers_.governor != nullptr) {
    DAYMARK_TRY(status, peers_.governor->status());
  }
  DAYMARK_TRY(approved_, ApprovedCode::read(rules_.lists, status ? &status->status : nullptr));
  return {};
}

std::vector<CodeNote> MappedWatch::unapproved(const std::vector<SeenCode>& seen) const {
  std::vector<CodeNote> out;
  for (const SeenCode& code : seen) {
    const bool is_good = code.kind == CodeKind::file && approved_.approves(code.digest);
    if (!is_good) out.push_back({code, reason_for(code)});
  }
  return out;
}

void MappedWatch::tell(const std::vector<CodeNote>& found) {
  for (const CodeNote& one : found) {
    if (noted_.insert(in_any_process(one.code)).second && peers_.note) peers_.note(one);
  }
}

Outcome<void> MappedWatch::look() {
  std::optional<std::vector<SeenCode>> seen;
  {
    const std::lock_guard lock(mutex_);
    seen = std::exchange(seen_, std::nullopt);
  }
  if (seen) objection_ = judge(*seen);
  return objection_;
}

Outcome<void> MappedWatch::judge(const std::vector<SeenCode>& seen) {
  std::vector<CodeNote> found = unapproved(seen);
  const auto is_new = [this](const CodeNote& one) {
    return !noted_.contains(in_any_process(one.code));
  };
  const bool waits = rules_.refuses && first_refused(found) != found.end();
  if (waits || std::ranges::any_of(found, is_new)) {
    // A list may have changed, or the governor may require another one. If reading fails, the next
    // scan tries again.
    if (read_lists()) found = unapproved(seen);
  }
  tell(found);
  const auto refused = first_refused(found);
  if (!rules_.refuses || refused == found.end()) return {};
  const SeenCode& code = refused->code;
  return refuse(refused->reason, code.path, code.kind == CodeKind::file ? to_hex(code.digest) : "");
}

}  // namespace daymark::gate
