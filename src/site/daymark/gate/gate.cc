#include "daymark/gate/gate.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <filesystem>
#include <ranges>
#include <thread>
#include <utility>

#include "daymark/base/file.h"
#include "daymark/cbor/errors.h"
#include "daymark/gate/child.h"
#include "daymark/gate/errors.h"
#include "daymark/gate/job_freezer.h"
#include "daymark/governor/errors.h"

namespace daymark::gate {

namespace {

/// Sleeps in real time, even if the gate's clock is simulated.
void sleep_real(Millis span) {
  std::this_thread::sleep_for(std::chrono::milliseconds(span.value));
}

Millis real_time_since(std::chrono::steady_clock::time_point start) {
  const auto elapsed = std::chrono::steady_clock::now() - start;
  return {std::chrono::floor<std::chrono::milliseconds>(elapsed).count()};
}

/// A job can cause and clear an objection whenever it likes. With the full drain time, it could run
/// unapproved code or serve a changed model almost without interruption.
constexpr Millis objection_drain_max{300};

/// A stop sequence that is in progress or has frozen the job.
struct Stopping {
  std::chrono::steady_clock::time_point began;
  StopPolicy policy;
  GateNote note;  ///< Logged when the job is frozen.
  bool is_objection = false;
};

/// An inclusion proof from one list.
struct Listing {
  Digest root{};
  std::size_t number = 0;  ///< The order in which the user gave the lists.
  ApprovedPrograms::Place place;
};

/// Something that the GPU must approve: the program, or the model that it serves.
struct Subject {
  std::string name;
  Digest digest{};
  std::vector<Listing> listings;  ///< At most one per list root.
};

/// Governors of the first release accept only this many proofs, and reject more with this error.
constexpr std::size_t first_proofs_max = 2;
constexpr Errc too_many_proofs = errc::cbor_length;

/// Ranks the lists that the governor requires first.
std::size_t rank_of(const Digest& root, const governor::Status& status) {
  const std::array asked{status.current.program_root, status.policy_root,
                         status.queued.program_root};
  return static_cast<std::size_t>(std::ranges::find(asked, root) - asked.begin());
}

/// One run of a command under the gate.
class Run {
 public:
  Run(const GateOptions& options, const GatePeers& peers)
      : options_(options),
        peers_(peers),
        job_(options.job.value_or(JobId{peers.random->draw<JobId::size>()})) {}

  /// Opens the program, looks it up in the lists and requests the first permit.
  Outcome<void> admit() {
    DAYMARK_TRY(program_, open_program(options_.command.front()));
    subjects_.push_back(
        {std::filesystem::path(program_.path).filename().string(), program_.digest, {}});
    if (options_.model) subjects_.push_back({options_.model->name, options_.model->statement, {}});
    DAYMARK_CHECK(read_lists());
    return request_permit();
  }

  Outcome<int> run(const std::atomic<bool>& stop) {
    DAYMARK_TRY(Child child, Child::start(program_, options_.command));
    for (JobWatch* const watch : peers_.watches)
      watch->begin(child.group());
    note(GateEvent::started);
    while (true) {
      if (const std::optional<int> status = child.ended()) return finish(*status);
      if (stop.load()) {
        terminate(child);
      } else {
        supervise(child);
      }
      sleep_real(options_.poll);
    }
  }

 private:
  Outcome<void> read_lists() {
    DAYMARK_CHECK(read_list(options_.programs_file));
    for (const std::string& file : options_.more_programs_files)
      DAYMARK_CHECK(read_list(file));
    return {};
  }

  Outcome<void> read_list(const std::string& file) {
    if (file.empty()) return {};
    DAYMARK_TRY(std::vector<Byte> encoded, read_file(file, 65'536));
    DAYMARK_TRY(const ApprovedPrograms programs,
                about(ApprovedPrograms::parse(std::move(encoded)), file));
    for (Subject& one : subjects_)
      look_up(one, programs);
    return {};
  }

  static void look_up(Subject& one, const ApprovedPrograms& programs) {
    std::vector<Listing>& listings = one.listings;
    const bool known =
        std::ranges::find(listings, programs.root(), &Listing::root) != listings.end();
    // An unlisted program is still requested, without a proof, so that the governor decides.
    const auto place = programs.place_of(one.digest, one.name);
    if (known || !place) return;
    if (listings.empty()) one.name = place->name;
    // A request carries one name, and a proof is valid only for the name in its list.
    if (place->name == one.name) listings.push_back({programs.root(), listings.size(), *place});
  }

  /// Requests the program first and the model last, because the permit names the last request.
  Outcome<void> request_permit() {
    DAYMARK_TRY(governor::Permit permit, request_for(subjects_.front()));
    if (subjects_.size() > 1) {
      DAYMARK_TRY(permit, request_for_model());
    }
    accept(permit);
    return {};
  }

  Outcome<governor::Permit> request_for_model() {
    Outcome<governor::Permit> asked = request_for(subjects_.back());
    if (asked) return asked;
    // At this point the program has a permit without the model.
    if (!has_permit_) release_permit();
    const bool unlisted = asked.error().error.code == errc::gov_program;
    return unlisted ? refuse(errc::gate_model_unlisted, subjects_.back().name) : std::move(asked);
  }

  Outcome<governor::Permit> request_for(Subject& one) {
    if (one.listings.size() > first_proofs_max) DAYMARK_CHECK(sort_listings(one.listings));
    Outcome<governor::Permit> asked = send_request(one, governor::program_proofs_max);
    const bool first_release = !asked && asked.error().error.code == too_many_proofs;
    return first_release ? send_request(one, first_proofs_max) : asked;
  }

  Outcome<void> sort_listings(std::vector<Listing>& listings) {
    DAYMARK_TRY(const governor::OwnedStatus status, peers_.governor->status());
    std::ranges::sort(listings, {}, [&](const Listing& listing) {
      return std::pair(rank_of(listing.root, status.status), listing.number);
    });
    return {};
  }

  Outcome<governor::Permit> send_request(const Subject& one, std::size_t max_proofs) {
    governor::PermitRequest request;
    request.job = job_;
    request.program_name = one.name;
    request.program = one.digest;
    // If the licence and a policy name the same list, one proof serves both.
    for (const Listing& listing : one.listings | std::views::take(max_proofs)) {
      const ApprovedPrograms::Place& place = listing.place;
      request.proofs[request.proof_count++] = {place.index, place.size, place.path};
    }
    request.world_size = options_.world_size;
    request.job_class = options_.job_class;
    request.duration = options_.duration;
    DAYMARK_TRY(const auto permit, peers_.governor->permit(request));
    return permit.content;
  }

  void accept(const governor::Permit& permit) {
    granted_at_ = peers_.clock->tick();
    life_ = permit.life;
    has_permit_ = true;
  }

  /// Errors are ignored: if the governor is unreachable, the permit expires by itself.
  void release_permit() {
    (void)peers_.governor->end_permit(job_);
    has_permit_ = false;
  }

  void supervise(const Child& child) {
    const Outcome<void> checked = check_watches();
    if (!checked) stop_for_objection(checked.error());
    // After an objection the job is always frozen, even if the objection clears first.
    const bool must_freeze = stopping_ && stopping_->is_objection && stage_ != StopStage::frozen;
    if (checked && !must_freeze) maintain_permit(child);
    if (!stopping_) return;
    const Millis elapsed = stage_ == StopStage::none ? Millis{} : real_time_since(stopping_->began);
    advance_stop(
        stage_, elapsed, stopping_->policy,
        {[&] { child.ask_checkpoint(); }, [&] { freeze(child); }, [&] { child.end_now(); }});
  }

  [[nodiscard]] Outcome<void> check_watches() const {
    for (JobWatch* const watch : peers_.watches)
      DAYMARK_CHECK(watch->look());
    return {};
  }

  void begin_stop(Errc reason) {
    stopping_ = {std::chrono::steady_clock::now(),
                 {.drain = options_.drain},
                 {GateEvent::paused, {}, reason}};
  }

  void stop_for_objection(const Failure& why) {
    if (!stopping_) begin_stop(why.error.code);
    if (std::exchange(stopping_->is_objection, true)) return;
    Millis& drain = stopping_->policy.drain;
    drain = std::min(drain, real_time_since(stopping_->began) + objection_drain_max);
    stopping_->note = {GateEvent::paused, {}, why.error.code, why.subject, why.detail};
  }

  void freeze(const Child& child) {
    child.pause();
    if (has_permit_) release_permit();
    stopping_->note.time = peers_.clock->now();
    log(stopping_->note);
  }

  /// Renews the permit halfway through its life, and begins to stop the job once it has expired.
  /// Only a new permit cancels the stop.
  void maintain_permit(const Child& child) {
    const bool early = has_permit_ && peers_.clock->tick() - granted_at_ < Millis{life_.value / 2};
    if (early) return;
    const Outcome<void> renewed = has_permit_ ? renew_or_request() : request_with_fresh_lists();
    if (renewed) {
      stopping_.reset();
      cancel_stop(stage_, [&] {
        child.resume();
        note(GateEvent::resumed);
      });
      return;
    }
    if (stage_ == StopStage::asked) return;
    const bool has_expired = peers_.clock->tick() - granted_at_ >= life_;
    if (stopping_ || !has_expired) return;
    has_permit_ = false;
    begin_stop(renewed.error().error.code);
  }

  void terminate(const Child& child) {
    if (!terminated_at_) {
      terminated_at_ = std::chrono::steady_clock::now();
      child.ask_end();
    } else if (real_time_since(*terminated_at_) >= options_.ending) {
      child.end_now();
    }
  }

  /// If renewal fails because the permit expired or the list changed, requests a new permit. The
  /// governor then either grants it or gives the real reason.
  Outcome<void> renew_or_request() {
    Outcome<void> renewed = renew();
    if (renewed) return renewed;
    constexpr std::array needs_new_request{errc::gov_no_permit, errc::gov_program,
                                           errc::gate_model_unlisted};
    const Errc why = renewed.error().error.code;
    return std::ranges::find(needs_new_request, why) != needs_new_request.end()
               ? request_with_fresh_lists()
               : renewed;
  }

  /// Reads the lists again, so that a program can be approved without being restarted.
  Outcome<void> request_with_fresh_lists() {
    const std::vector<Subject> known = subjects_;
    for (Subject& one : subjects_)
      one.listings.clear();
    if (!read_lists()) subjects_ = known;
    return request_permit();
  }

  Outcome<void> renew() {
    // Renewal would check only the model, but the program must stay approved too.
    if (subjects_.size() > 1) return request_permit();
    DAYMARK_TRY(const auto permit, peers_.governor->renew_permit(job_));
    accept(permit.content);
    return {};
  }

  int finish(int status) {
    // Lets each watch report its last findings.
    for (JobWatch* const watch : peers_.watches)
      (void)watch->look();
    release_permit();
    note(GateEvent::ended);
    return status;
  }

  void note(GateEvent event) const { log({event, peers_.clock->now()}); }

  void log(const GateNote& what) const {
    if (peers_.note) peers_.note(what);
  }

  const GateOptions& options_;
  const GatePeers& peers_;
  JobId job_;
  OpenedProgram program_;
  std::vector<Subject> subjects_;
  TickMillis granted_at_;
  Millis life_;
  bool has_permit_ = false;
  std::optional<Stopping> stopping_;
  StopStage stage_ = StopStage::none;
  std::optional<std::chrono::steady_clock::time_point> terminated_at_;
};

}  // namespace

Outcome<int> run_gate(const GateOptions& options, const GatePeers& peers,
                      const std::atomic<bool>& stop) {
  Run run(options, peers);
  DAYMARK_CHECK(run.admit());
  return run.run(stop);
}

std::string_view name_of(GateEvent event) {
  constexpr std::array<std::string_view, 5> names{"started", "renewed", "paused", "resumed",
                                                  "ended"};
  return names[static_cast<std::size_t>(event)];
}

}  // namespace daymark::gate
