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
#include "daymark/governor/errors.h"

namespace daymark::gate {

namespace {

/// Sleeps in real time, even if the gate's clock is simulated.
void sleep_real(Millis span) {
  std::this_thread::sleep_for(std::chrono::milliseconds(span.value));
}

/// An inclusion proof from one list.
struct Listing {
  Digest root{};
  std::size_t number = 0;  ///< The order in which the user gave the lists.
  ApprovedPrograms::Place place;
};

/// Something that the GPU must approve: the program, or the model that it serves.
struct Shown {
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
    shown_.push_back(
        {std::filesystem::path(program_.path).filename().string(), program_.digest, {}});
    if (options_.model) shown_.push_back({options_.model->name, options_.model->statement, {}});
    DAYMARK_CHECK(find_places());
    return ask();
  }

  Outcome<int> run(const std::atomic<bool>& stop) {
    DAYMARK_TRY(Child child, Child::start(program_, options_.command));
    for (JobWatch* const watch : peers_.watches)
      watch->begin(child.group());
    note(GateEvent::started);
    while (true) {
      if (const std::optional<int> status = child.ended()) return leave(*status);
      if (stop.load()) {
        bring_to_end(child);
      } else if (is_unopposed(child)) {
        look_after(child);
      }
      sleep_real(options_.poll);
    }
  }

 private:
  Outcome<void> find_places() {
    DAYMARK_CHECK(find_place(options_.programs_file));
    for (const std::string& file : options_.more_programs_files)
      DAYMARK_CHECK(find_place(file));
    return {};
  }

  Outcome<void> find_place(const std::string& file) {
    if (file.empty()) return {};
    DAYMARK_TRY(std::vector<Byte> encoded, read_file(file, 65'536));
    DAYMARK_TRY(const ApprovedPrograms programs,
                about(ApprovedPrograms::parse(std::move(encoded)), file));
    for (Shown& one : shown_)
      look_up(one, programs);
    return {};
  }

  static void look_up(Shown& one, const ApprovedPrograms& programs) {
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
  Outcome<void> ask() {
    DAYMARK_TRY(governor::Permit permit, ask_for(shown_.front()));
    if (shown_.size() > 1) {
      DAYMARK_TRY(permit, ask_for_model());
    }
    take(permit);
    return {};
  }

  Outcome<governor::Permit> ask_for_model() {
    Outcome<governor::Permit> asked = ask_for(shown_.back());
    if (asked) return asked;
    // At this point the program has a permit without the model.
    if (!holds_) give_back();
    const bool unlisted = asked.error().error.code == errc::gov_program;
    return unlisted ? refuse(errc::gate_model_unlisted, shown_.back().name) : std::move(asked);
  }

  Outcome<governor::Permit> ask_for(Shown& one) {
    if (one.listings.size() > first_proofs_max) DAYMARK_CHECK(sort_listings(one.listings));
    Outcome<governor::Permit> asked = ask_with(one, governor::program_proofs_max);
    const bool first_release = !asked && asked.error().error.code == too_many_proofs;
    return first_release ? ask_with(one, first_proofs_max) : asked;
  }

  Outcome<void> sort_listings(std::vector<Listing>& listings) {
    DAYMARK_TRY(const governor::OwnedStatus status, peers_.governor->status());
    std::ranges::sort(listings, {}, [&](const Listing& listing) {
      return std::pair(rank_of(listing.root, status.status), listing.number);
    });
    return {};
  }

  Outcome<governor::Permit> ask_with(const Shown& one, std::size_t proofs_most) {
    governor::PermitRequest request;
    request.job = job_;
    request.program_name = one.name;
    request.program = one.digest;
    // If the licence and a policy name the same list, one proof serves both.
    for (const Listing& listing : one.listings | std::views::take(proofs_most)) {
      const ApprovedPrograms::Place& place = listing.place;
      request.proofs[request.proof_count++] = {place.index, place.size, place.path};
    }
    request.world_size = options_.world_size;
    request.job_class = options_.job_class;
    request.duration = options_.duration;
    DAYMARK_TRY(const auto permit, peers_.governor->permit(request));
    return permit.content;
  }

  void take(const governor::Permit& permit) {
    asked_at_ = peers_.clock->tick();
    life_ = permit.life;
    holds_ = true;
  }

  /// Errors are ignored: if the governor is unreachable, the permit expires by itself.
  void give_back() {
    (void)peers_.governor->end_permit(job_);
    holds_ = false;
  }

  void stand_still(const Child& child) {
    child.ask_checkpoint();
    sleep_real(options_.drain);
    child.pause();
    paused_ = true;
    holds_ = false;
  }

  /// Where a watch speaks against the job, it stands still, and its permit is given back.
  bool is_unopposed(const Child& child) {
    for (JobWatch* const watch : peers_.watches) {
      const Outcome<void> seen = watch->look();
      if (seen) continue;
      if (paused_) return false;
      stand_still(child);
      give_back();
      const Failure& why = seen.error();
      tell({GateEvent::paused, peers_.clock->now(), why.error.code, why.subject, why.detail});
      return false;
    }
    return true;
  }

  /// Renews at half of the permit's life; where the chip says no, the work stands still.
  void look_after(const Child& child) {
    const bool early = holds_ && peers_.clock->tick() - asked_at_ < Millis{life_.value / 2};
    if (early) return;
    const Outcome<void> renewed = holds_ ? renew_or_ask() : ask_again();
    if (renewed && paused_) {
      child.resume();
      paused_ = false;
      note(GateEvent::resumed);
    }
    if (renewed) return;
    const bool over = peers_.clock->tick() - asked_at_ >= life_;
    if (paused_ || !over) return;
    stand_still(child);
    note(GateEvent::paused, renewed.error().error.code);
  }

  void bring_to_end(const Child& child) {
    const auto now = std::chrono::steady_clock::now();
    if (!asked_to_end_) {
      asked_to_end_ = now;
      child.ask_end();
    } else if (now - *asked_to_end_ >= std::chrono::milliseconds(options_.ending.value)) {
      child.end_now();
    }
  }

  /// If renewal fails because the permit expired or the list changed, requests a new permit. The
  /// governor then either grants it or gives the real reason.
  Outcome<void> renew_or_ask() {
    Outcome<void> renewed = renew();
    if (renewed) return renewed;
    constexpr std::array asked_afresh{errc::gov_no_permit, errc::gov_program,
                                      errc::gate_model_unlisted};
    const Errc why = renewed.error().error.code;
    return std::ranges::find(asked_afresh, why) != asked_afresh.end() ? ask_again() : renewed;
  }

  /// Reads the lists again, so that a program can be approved without being restarted.
  Outcome<void> ask_again() {
    const std::vector<Shown> known = shown_;
    for (Shown& one : shown_)
      one.listings.clear();
    if (!find_places()) shown_ = known;
    return ask();
  }

  Outcome<void> renew() {
    // Renewal would check only the model, but the program must stay approved too.
    if (shown_.size() > 1) return ask();
    DAYMARK_TRY(const auto permit, peers_.governor->renew_permit(job_));
    take(permit.content);
    return {};
  }

  int leave(int status) {
    // Lets each watch report its last findings.
    for (JobWatch* const watch : peers_.watches)
      (void)watch->look();
    give_back();
    note(GateEvent::ended);
    return status;
  }

  void note(GateEvent event, Errc reason = {}) const { tell({event, peers_.clock->now(), reason}); }

  void tell(const GateNote& what) const {
    if (peers_.note) peers_.note(what);
  }

  const GateOptions& options_;
  const GatePeers& peers_;
  JobId job_;
  OpenedProgram program_;
  std::vector<Shown> shown_;
  TickMillis asked_at_;
  Millis life_;
  bool holds_ = false;
  bool paused_ = false;
  std::optional<std::chrono::steady_clock::time_point> asked_to_end_;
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
