#include "daymark/gate/gated_job.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <ranges>
#include <thread>
#include <utility>

#include "daymark/base/file.h"
#include "daymark/cbor/errors.h"
#include "daymark/gate/errors.h"
#include "daymark/gate/job_freezer.h"
#include "daymark/governor/errors.h"

namespace daymark::gate {

namespace {

using Listing = PermitSubject::Listing;

/// Governors of the first release accept only this many proofs, and reject more with this error.
constexpr std::size_t first_proofs_max = 2;
constexpr Errc too_many_proofs = errc::cbor_length;

/// Ranks the lists that the governor requires first.
std::size_t rank_of(const Digest& root, const governor::Status& status) {
  const std::array asked{status.current.program_root, status.policy_root,
                         status.queued.program_root};
  return static_cast<std::size_t>(std::ranges::find(asked, root) - asked.begin());
}

void look_up_in_list(PermitSubject& one, const ApprovedPrograms& programs) {
  std::vector<Listing>& listings = one.listings;
  const bool known = std::ranges::find(listings, programs.root(), &Listing::root) != listings.end();
  // An unlisted program is still requested, without a proof, so that the governor decides.
  const auto place = programs.place_of(one.digest, one.name);
  if (known || !place) return;
  if (listings.empty()) one.name = place->name;
  // A request carries one name, and a proof is valid only for the name in its list.
  if (place->name == one.name) listings.push_back({programs.root(), listings.size(), *place});
}

/// Says which subject is not approved, unless it is the program that the user named.
Failure name_unapproved(Failure why, const PermitSubject& one) {
  if (why.error.code != errc::gov_program || one.kind == PermitSubject::Kind::program) return why;
  if (one.kind == PermitSubject::Kind::model) return {errc::gate_model_unlisted, one.name};
  return {errc::gov_program, one.name, "A script's interpreter must be approved as well."};
}

}  // namespace

Outcome<std::vector<PermitSubject>> look_up_subjects(std::vector<PermitSubject> subjects,
                                                     const GateOptions& options) {
  for (PermitSubject& one : subjects)
    one.listings.clear();
  std::vector<std::string> files = options.more_programs_files;
  files.insert(files.begin(), options.programs_file);
  std::erase(files, "");
  for (const std::string& file : files) {
    DAYMARK_TRY(std::vector<Byte> encoded, read_file(file, 65'536));
    DAYMARK_TRY(const ApprovedPrograms programs,
                about(ApprovedPrograms::parse(std::move(encoded)), file));
    for (PermitSubject& one : subjects)
      look_up_in_list(one, programs);
  }
  return subjects;
}

Outcome<void> GpuPermit::request() {
  Outcome<governor::Permit> permit;
  for (PermitSubject& one : subjects_) {
    permit = request_for(one);
    if (permit) continue;
    // An earlier subject has a permit of its own by now.
    if (!is_held_ && &one != &subjects_.front()) release();
    return std::unexpected(name_unapproved(std::move(permit).error(), one));
  }
  accept(*permit);
  return {};
}

Outcome<governor::Permit> GpuPermit::request_for(PermitSubject& one) {
  if (one.listings.size() > first_proofs_max) {
    DAYMARK_TRY(const governor::OwnedStatus status, governor_->status());
    std::ranges::sort(one.listings, {}, [&](const Listing& listing) {
      return std::pair(rank_of(listing.root, status.status), listing.number);
    });
  }
  Outcome<governor::Permit> asked = send_request(one, governor::program_proofs_max);
  const bool first_release = !asked && asked.error().error.code == too_many_proofs;
  return first_release ? send_request(one, first_proofs_max) : asked;
}

Outcome<governor::Permit> GpuPermit::send_request(const PermitSubject& one,
                                                  std::size_t max_proofs) {
  governor::PermitRequest request;
  request.job = job_;
  request.program_name = one.name;
  request.program = one.digest;
  // If the licence and a policy name the same list, one proof serves both.
  for (const Listing& listing : one.listings | std::views::take(max_proofs)) {
    const ApprovedPrograms::Place& place = listing.place;
    request.proofs[request.proof_count++] = {place.index, place.size, place.path};
  }
  request.world_size = options_->world_size;
  request.job_class = options_->job_class;
  request.duration = options_->duration;
  DAYMARK_TRY(const auto permit, governor_->permit(request));
  return permit.content;
}

void GpuPermit::accept(const governor::Permit& permit) {
  granted_at_ = clock_->tick();
  life_ = permit.life;
  is_held_ = true;
}

Outcome<void> GpuPermit::maintain() {
  if (!is_held_) return request_with_fresh_lists();
  if (clock_->tick() - granted_at_ < Millis{life_.value / 2}) return {};
  Outcome<void> renewed = renew();
  if (renewed) return renewed;
  // If the permit expired or the list changed, the governor either grants a new permit or gives the
  // real reason.
  constexpr std::array needs_new_request{errc::gov_no_permit, errc::gov_program,
                                         errc::gate_model_unlisted};
  const Errc why = renewed.error().error.code;
  return std::ranges::find(needs_new_request, why) != needs_new_request.end()
             ? request_with_fresh_lists()
             : renewed;
}

Outcome<void> GpuPermit::renew() {
  // Renewal would check only the last subject, but the others must stay approved too.
  if (subjects_.size() > 1) return request();
  DAYMARK_TRY(const auto permit, governor_->renew_permit(job_));
  accept(permit.content);
  return {};
}

/// Reads the lists again, so that a program can be approved without being restarted.
Outcome<void> GpuPermit::request_with_fresh_lists() {
  if (auto fresh = look_up_subjects(subjects_, *options_)) subjects_ = *std::move(fresh);
  return request();
}

bool GpuPermit::expire() {
  if (clock_->tick() - granted_at_ >= life_) is_held_ = false;
  return !is_held_;
}

void GpuPermit::release() {
  (void)governor_->end_permit(job_);
  is_held_ = false;
}

namespace {

Millis real_time_since(std::chrono::steady_clock::time_point start) {
  const auto elapsed = std::chrono::steady_clock::now() - start;
  return {std::chrono::floor<std::chrono::milliseconds>(elapsed).count()};
}

/// A job can cause and clear an objection whenever it likes. With the full drain time, it could run
/// unapproved code or serve a changed model almost without interruption.
constexpr Millis objection_drain_max{300};

/// The system's reason is misleading for the two most common causes.
Failure explain_start_failure(Failure why) {
  const auto is = [&](std::errc code) { return why.detail == make_error_code(code).message(); };
  if (is(std::errc::executable_format_error)) {
    why.detail = "It is not a binary for this machine. If it is a script, add a #! line.";
  } else if (is(std::errc::no_such_file_or_directory)) {
    why.detail = "The dynamic linker that it requires is not installed.";
  }
  return why;
}

}  // namespace

GatedJob::GatedJob(const GateOptions& options, const GatePeers& peers)
    : options_(options),
      peers_(peers),
      job_(options.job.value_or(JobId{peers.random->draw<JobId::size>()})) {}

GatedJob::~GatedJob() {
  release_permits();
}

Outcome<void> GatedJob::open() {
  using Kind = PermitSubject::Kind;
  DAYMARK_TRY(command_, resolve_command(options_.command));
  std::vector<PermitSubject> subjects;
  // The permit names the last subject: the model, or else the file that the user named.
  for (const OpenedProgram& file : std::views::reverse(command_.files)) {
    const Kind kind = &file == &command_.files.front() ? Kind::program : Kind::interpreter;
    subjects.push_back(
        {kind, std::filesystem::path(file.path).filename().string(), file.digest, {}});
  }
  if (options_.model) {
    subjects.push_back({Kind::model, options_.model->name, options_.model->statement, {}});
  }
  DAYMARK_TRY(subjects_, look_up_subjects(std::move(subjects), options_));
  return {};
}

Outcome<void> GatedJob::add_gpu(std::string name, governor::Client& governor) {
  GpuPermit permit(options_, {&governor, peers_.clock, peers_.random, {}}, job_, subjects_);
  DAYMARK_CHECK(permit.request());
  gpus_.push_back({std::move(name), std::move(permit)});
  return {};
}

Outcome<int> GatedJob::run(const std::atomic<bool>& stop,
                           std::optional<std::vector<std::string>> environment) {
  Outcome<Child> child =
      Child::start(command_.files.back(), command_.arguments, std::move(environment));
  if (!child) return std::unexpected(explain_start_failure(std::move(child).error()));
  for (JobWatch* const watch : peers_.watches)
    watch->begin(child->group());
  note(GateEvent::started);
  std::optional<int> status = child->ended();
  for (; !status; status = child->ended()) {
    if (stop.load()) {
      terminate(*child);
    } else {
      supervise(*child);
    }
    // The pause is in real time, even if the gate's clock is simulated.
    std::this_thread::sleep_for(std::chrono::milliseconds(options_.poll.value));
  }
  // Lets each watch report its last findings.
  for (JobWatch* const watch : peers_.watches)
    (void)watch->look();
  release_permits();
  note(GateEvent::ended);
  return *status;
}

void GatedJob::supervise(const Child& child) {
  const Outcome<void> checked = check_watches();
  if (!checked) stop_for_objection(checked.error());
  const bool is_frozen = stage_ == StopStage::frozen;
  // After an objection the job is always frozen, even if the objection clears first.
  const bool must_freeze = stopping_ && stopping_->is_objection && !is_frozen;
  if (checked && !must_freeze && (is_frozen ? regain_permits() : maintain_permits())) {
    stopping_.reset();
    reason_.reset();
    cancel_stop(stage_, [&] {
      child.resume();
      note(GateEvent::resumed);
    });
  }
  if (!stopping_) return;
  const Millis elapsed = stage_ == StopStage::none ? Millis{} : real_time_since(stopping_->began);
  advance_stop(stage_, elapsed, stopping_->policy,
               {[&] { child.ask_checkpoint(); }, [&] { freeze(child); }, [&] { child.end_now(); }});
}

Outcome<void> GatedJob::check_watches() const {
  for (JobWatch* const watch : peers_.watches)
    DAYMARK_CHECK(watch->look());
  return {};
}

void GatedJob::begin_stop(StopReason reason) {
  stopping_ = {std::chrono::steady_clock::now(),
               {.drain = options_.drain},
               {GateEvent::paused, {}, reason.why.error.code}};
  reason_ = std::move(reason);
}

void GatedJob::stop_for_objection(const Failure& why) {
  if (!stopping_) begin_stop({{}, why});
  if (std::exchange(stopping_->is_objection, true)) return;
  Millis& drain = stopping_->policy.drain;
  drain = std::min(drain, real_time_since(stopping_->began) + objection_drain_max);
  stopping_->note = {GateEvent::paused, {}, why.error.code, why.subject, why.detail};
  reason_ = {{}, why};
}

void GatedJob::freeze(const Child& child) {
  child.pause();
  release_permits();
  stopping_->note.time = peers_.clock->now();
  if (peers_.note) peers_.note(stopping_->note);
}

/// Returns true if every permit is in order. Begins to stop the job once one has expired.
bool GatedJob::maintain_permits() {
  bool has_all = true;
  for (Gpu& gpu : gpus_) {
    const Outcome<void> kept = gpu.permit.maintain();
    if (kept) continue;
    has_all = false;
    // The first refusal may only say that a restriction is about to take effect.
    if (reason_ && reason_->gpu == gpu.name) reason_->why = kept.error();
    if (stopping_ || !gpu.permit.expire()) continue;
    const StopReason reason{gpu.name, kept.error()};
    begin_stop(reason);
    if (on_permit_end) on_permit_end(reason);
  }
  return has_all;
}

/// A frozen job takes all permits or none. The GPU that refused is asked first the next time, so
/// that the others are not asked in vain.
bool GatedJob::regain_permits() {
  for (Gpu& gpu : gpus_) {
    const Outcome<void> granted = gpu.permit.maintain();
    if (granted || !gpu.permit.expire()) continue;
    reason_ = {gpu.name, granted.error()};
    if (&gpu != &gpus_.front()) std::swap(gpu, gpus_.front());
    release_permits();
    return false;
  }
  return true;
}

void GatedJob::release_permits() {
  for (Gpu& gpu : gpus_) {
    if (gpu.permit.is_held()) gpu.permit.release();
  }
}

void GatedJob::terminate(const Child& child) {
  if (!terminated_at_) {
    terminated_at_ = std::chrono::steady_clock::now();
    child.ask_end();
  } else if (real_time_since(*terminated_at_) >= options_.ending) {
    child.end_now();
  }
}

void GatedJob::note(GateEvent event) const {
  if (peers_.note) peers_.note({event, peers_.clock->now()});
}

}  // namespace daymark::gate
