// Follows a log for somebody: checks that all its heads tell one history, that it serves what it
// commits to, and that every entry keeps to the charter.
//
//   DAYMARK_TRY(Memory memory, Memory::open("state", vkey));
//   DAYMARK_TRY(auto monitor, Monitor::open(std::move(memory), std::move(options), clock));
//   DAYMARK_CHECK(monitor->look(log, mirrors));
//   for (const Alarm& alarm : monitor->take_alarms()) …
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/time.h"
#include "daymark/monitor/fleet_view.h"
#include "daymark/monitor/head_book.h"
#include "daymark/monitor/log_source.h"
#include "daymark/monitor/memory.h"

namespace daymark::monitor {

class Monitor;

/// What to follow: a fleet's charter with its log, witnesses and mirrors, or a policy alone, under
/// which heads and entries are compared and no entry is judged.
struct MonitorOptions {
  std::vector<Byte> charter;
  std::string policy;  ///< C2SP tlog-policy, where there is no charter
  Following following;
  std::string origin;  ///< of the log, where charter or policy name several; empty: the only one
  /// Follows another log of the same fleet: its charter and following stand for these.
  const Monitor* beside = nullptr;
  /// Optional. It gets each alarm before the entry counts as examined, so a crash loses none that
  /// it has stored. Its error ends the round.
  std::function<Outcome<void>(const Alarm&)> on_alarm = {};
};

/// A log as a policy names it.
struct LogName {
  std::string origin;
  std::string vkey;
  std::string url;  ///< may be empty
};

/// Appends the URLs of the charter's mirrors that `out` does not have yet.
void add_mirror_urls(const order::Charter& charter, std::vector<std::string>& out);

/// Alarms are kept in the memory before they are handed out; one that lasts is told once by each
/// monitor object. Not thread-safe.
class Monitor {
 public:
  /// Reads everything that was seen before. Errors: those of parse_charter, Policy::parse and the
  /// memory; errc::monitor_state where the memory is of another log.
  [[nodiscard]] static Outcome<std::unique_ptr<Monitor>> open(Memory memory, MonitorOptions options,
                                                              Clock& clock);

  /// One round: the log's head, the mirrors' heads, new entries. A mirror that doesn't answer is
  /// left out. Errors: where the log itself can't be reached, after all else was done; those of the
  /// memory.
  [[nodiscard]] Outcome<void> look(LogSource& log, std::span<LogSource* const> mirrors);

  // The same in three steps, for who follows several logs (log_group.h).
  /// Heads and entries. Errors: as look.
  [[nodiscard]] Outcome<void> fetch(LogSource& log, std::span<LogSource* const> mirrors);
  /// Takes over the charters that new entries bring. True where there was one.
  [[nodiscard]] bool learn();
  /// Judges what is new. Errors: those of the memory.
  [[nodiscard]] Outcome<void> examine();

  /// A head handed in from elsewhere. Errors: those of HeadBook::authenticate: who forged a note
  /// proves nothing.
  [[nodiscard]] Outcome<void> hear(const std::string& note, const std::string& source);

  /// A chip's attestation: it names the head that the chip last relied on.
  /// Errors: errc::monitor_attester_unknown, those of verify_attestation.
  [[nodiscard]] Outcome<void> check_attestation(ByteView attestation, const std::string& source);
  /// The head alone. Errors: as above.
  [[nodiscard]] Outcome<tlog::TreeHead> attested_head(ByteView attestation,
                                                      const std::string& source);
  /// Whether this log had it.
  [[nodiscard]] bool confirms(const tlog::TreeHead& head) const;

  /// A leaf file that a chip received. Errors: those of parse_leaf_file and parse_leaf.
  [[nodiscard]] Outcome<void> check_leaf(ByteView file, const std::string& source);

  /// Whether a batch of this log has the leaf. Errors: those of parse_leaf_file.
  [[nodiscard]] Outcome<bool> has_leaf(ByteView file, const std::string& source);

  /// What was found since the last call.
  [[nodiscard]] std::vector<Alarm> take_alarms();

  [[nodiscard]] tlog::TreeHead head() const { return tree_.head(); }

  /// Places that could not be asked in the last round, for a log file.
  [[nodiscard]] const std::vector<Failure>& unheard() const { return unheard_; }

  /// The logs that the newest charter or the policy names, each origin once.
  [[nodiscard]] std::vector<LogName> logs() const;

  /// URLs of the mirrors of each charter that may be in force.
  [[nodiscard]] std::vector<std::string> mirror_urls() const;

  /// Whether the last round got a head from the log or a mirror, and has all entries up to it.
  [[nodiscard]] bool is_up_to_date() const { return published_ && *published_ <= tree_.size(); }

  /// When the witnesses last cosigned a head that this monitor has seen, or 0.
  [[nodiscard]] UnixMillis witnessed_at() const;

  /// What the log says about the fleet. It is null under a policy alone.
  [[nodiscard]] const FleetView* fleet() const { return fleet_.get(); }

 private:
  /// How a place stands to the entries of a head.
  enum class Serving { taken, other_history, withheld, silent };

  Monitor(Memory memory, Clock& clock) : memory_(std::move(memory)), clock_(clock) {}

  [[nodiscard]] Outcome<void> set_policies();
  [[nodiscard]] Outcome<void> recall();
  [[nodiscard]] Outcome<void> follow_amendments();
  [[nodiscard]] Result<KnownHead> authenticate(const std::string& note, const std::string& source,
                                               std::uint32_t first_revision = 0) const;
  [[nodiscard]] bool has_quorum(const std::string& note) const;
  [[nodiscard]] bool is_mirror(const std::string& url) const;
  [[nodiscard]] SeenEntry fresh_entry(std::size_t position, bool needs_time) const;
  [[nodiscard]] Outcome<void> raise(Alarm alarm);
  [[nodiscard]] Outcome<void> raise_all(std::vector<Alarm> alarms);
  [[nodiscard]] Outcome<void> add_head(KnownHead head);
  [[nodiscard]] Outcome<void> hear_published(const std::string& note, const std::string& source);
  [[nodiscard]] Outcome<std::string> published_head(LogSource& log) const;
  [[nodiscard]] Outcome<void> check_shown(const std::string& note, const std::string& source);
  [[nodiscard]] Outcome<void> catch_up(LogSource& log, std::span<LogSource* const> mirrors);
  [[nodiscard]] Outcome<void> pursue(const KnownHead& head, LogSource& log,
                                     std::span<LogSource* const> mirrors);
  [[nodiscard]] Outcome<Serving> take_from(LogSource& source, const KnownHead& head);
  [[nodiscard]] bool follows(const KnownHead& head) const;

  Memory memory_;
  Clock& clock_;
  std::string log_policy_;
  std::string mirror_policy_;
  tlog::Policy witnesses_;
  tlog::Policy mirrors_;
  HeadBook book_{{&witnesses_, nullptr}};
  std::unique_ptr<FleetView> fleet_;  ///< none under a policy alone
  tlog::Tree tree_;
  std::string origin_;
  std::vector<std::vector<Byte>> fresh_;  ///< entries that are verified but not judged
  std::uint64_t examined_ = 0;            ///< entries that an earlier monitor told of
  std::vector<Alarm> unsaved_;            ///< Those that examine has found but could not raise yet.
  std::vector<Alarm> alarms_;
  std::set<std::string> said_;
  std::set<std::string> refuted_;  ///< heads that are known not to continue the tree
  std::vector<Failure> unheard_;
  std::optional<TreeSize> published_;  ///< The largest head of the last round.
  std::function<Outcome<void>(const Alarm&)> on_alarm_;
};

}  // namespace daymark::monitor
