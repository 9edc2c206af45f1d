#include "daymark/gate/permits/gpu_allocator.h"

#include <algorithm>
#include <functional>
#include <iterator>

#include "daymark/cbor/cose.h"
#include "daymark/cbor/encode.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/governor/errors.h"
#include "daymark/net/errors.h"

namespace daymark::permits {

namespace {

/// Skips the signature check, which would take longer than the whole exchange.
Outcome<governor::Permit> exchange_permit(const governor::Transport& transport,
                                          const std::function<void(cbor::Writer&)>& request) {
  DAYMARK_TRY(const std::vector<Byte> response, transport(cbor::encode(request)));
  cbor::Reader reader(response);
  DAYMARK_CHECK(governor::read_response(reader));
  DAYMARK_TRY(const ByteView message, reader.read_bytes(0, governor::response_size_max));
  DAYMARK_TRY(const cbor::Sign1 document, cbor::parse_sign1(message));
  DAYMARK_TRY(const governor::Permit permit, governor::parse_permit(document.payload));
  return permit;
}

Outcome<governor::Permit> ask_governor(const governor::Transport& transport,
                                       const GrantRequest& question) {
  governor::PermitRequest request;
  request.job = question.job;
  request.world_size = question.need.world;
  request.duration = question.life;
  if (question.need.program) question.need.program->put_into(request);
  return exchange_permit(
      transport, [&](cbor::Writer& writer) { governor::write_permit_request(request, writer); });
}

Outcome<governor::Permit> renew_at_governor(const governor::Transport& transport,
                                            const JobId& job) {
  return exchange_permit(transport, [&](cbor::Writer& writer) {
    governor::write_bytes_request(governor::Op::permit_renew, job.view(), writer);
  });
}

void add_permit(const std::string& chip, const governor::Permit& permit, GpuGrant& to) {
  to.life = to.chips.empty() ? permit.life : std::min(to.life, permit.life);
  to.chips.push_back(chip);
  if (permit.finding != Errc{}) to.finding = permit.finding;
}

/// Whether another GPU might grant what this one refused.
bool is_about_the_chip(Errc code) {
  return code == errc::gov_other_job || code == errc::gov_suspended || code == errc::gov_lapsed ||
         code == errc::gov_denied || code == errc::gov_allowance;
}

}  // namespace

bool GpuAllocator::Chip::is_held_by(const JobId& job) const {
  return holder == job || (holder == JobId{} && seen && seen->job == job);
}

bool GpuAllocator::Chip::is_free() const {
  return holder == JobId{} && (!seen || seen->job == JobId{});
}

GpuAllocator::GpuAllocator(std::vector<GovernorConnection> doors) {
  chips_.reserve(doors.size());
  for (GovernorConnection& door : doors)
    chips_.push_back({std::move(door), std::nullopt, {}});
}

/// The GPUs that the job names, or else those that it holds followed by all free ones.
Outcome<std::vector<GpuAllocator::Chip*>> GpuAllocator::candidates(const GrantRequest& question) {
  const GpuRequest& need = question.need;
  // The driver numbers only the GPUs that are present.
  std::vector<Chip*> present;
  for (Chip& chip : chips_)
    if (!chip.door.is_absent || !chip.door.is_absent()) present.push_back(&chip);
  const auto is_here = [&](unsigned number) { return number < present.size(); };
  if (need.chips > present.size() || !std::ranges::all_of(need.named, is_here)) {
    return refuse(errc::admission_chips, "", std::to_string(present.size()));
  }
  std::vector<Chip*> out;
  const bool may_share = need.world == 1;
  for (const unsigned number : need.named) {
    Chip& chip = *present[number];
    const bool is_taken = !chip.is_held_by(question.job) && !chip.is_free();
    if (is_taken && !may_share) return refuse(errc::gov_other_job, chip.door.name);
    out.push_back(&chip);
  }
  if (!need.named.empty()) return out;
  // A GPU without limits permits any size, so it must not be the only one to approve a multi-host
  // job.
  const auto is_limited = [](const Chip* chip) {
    return chip->seen && !governor::is_free(chip->seen->standing);
  };
  const bool needs_licence = need.world > need.chips && std::ranges::any_of(present, is_limited);
  std::ranges::copy_if(present, std::back_inserter(out),
                       [&](const Chip* chip) { return chip->is_held_by(question.job); });
  std::ranges::stable_partition(present, is_limited);
  for (Chip* const chip : present) {
    const bool may_answer = is_limited(chip) || !needs_licence || !out.empty();
    if (chip->is_free() && may_answer) out.push_back(chip);
  }
  return out;
}

/// Renews the GPU's current permit, which may belong to a job that this one shares the GPU with.
/// Requests a new permit if there is none, as after an expiry or a restart of the governor.
Outcome<governor::Permit> GpuAllocator::permit_on(const Chip& chip, const GrantRequest& question) {
  const JobId holder = chip.holder == JobId{} && chip.seen ? chip.seen->job : chip.holder;
  const bool is_own = holder == question.job;
  const bool runs = holder != JobId{} && !(is_own && question.is_other);
  if (!runs) return ask_governor(chip.door.transport, question);
  Outcome<governor::Permit> renewed = renew_at_governor(chip.door.transport, holder);
  const bool is_over = !renewed && renewed.error().error.code == errc::gov_no_permit;
  return is_over ? ask_governor(chip.door.transport, question) : renewed;
}

Outcome<GpuGrant> GpuAllocator::get(const GrantRequest& question) {
  DAYMARK_TRY(const std::vector<Chip*> asked, candidates(question));
  std::vector<std::string> before;
  for (const Chip& chip : chips_)
    if (chip.holder == question.job) before.push_back(chip.door.name);
  GpuGrant out;
  Failure why(errc::gov_other_job, "");
  for (Chip* const chip : asked) {
    if (out.chips.size() == question.need.chips) break;
    const Outcome<governor::Permit> permit = permit_on(*chip, question);
    if (permit) {
      if (permit->job == question.job) chip->holder = question.job;
      add_permit(chip->door.name, *permit, out);
      continue;
    }
    why = permit.error();
    if (!question.need.named.empty() || !is_about_the_chip(why.error.code)) break;
  }
  const bool is_enough = out.chips.size() == question.need.chips;
  release(question.job, is_enough ? out.chips : before);
  if (!is_enough) return std::unexpected(std::move(why));
  out.life = std::min(out.life, question.life);
  return out;
}

/// Releases the job's GPUs except those in `kept`.
void GpuAllocator::release(const JobId& job, const std::vector<std::string>& kept) {
  for (Chip& chip : chips_) {
    const bool is_kept = std::ranges::find(kept, chip.door.name) != kept.end();
    if (chip.holder == job && !is_kept) give_back(chip);
  }
}

void GpuAllocator::give_back(Chip& chip) {
  governor::Client client(chip.door.transport);
  // If the governor does not receive this, the permit expires by itself.
  (void)client.end_permit(chip.holder);
  chip.holder = {};
  if (chip.seen) chip.seen->job = {};
  ++changes_;
}

void GpuAllocator::end(const JobId& job) {
  release(job, {});
}

void GpuAllocator::look() {
  for (Chip& chip : chips_) {
    governor::Client client(chip.door.transport);
    const Outcome<governor::OwnedStatus> status = client.status();
    // One process serves all GPUs, so the others would time out too.
    if (!status && status.error().error.code == errc::net_timeout) return;
    if (!status) continue;
    const governor::Status& now = status->status;
    const bool was_known = chip.seen.has_value();
    const Seen before = chip.seen.value_or(Seen{});
    chip.seen = Seen{now.standing, now.current.id, now.job};
    const bool got_free = before.job != JobId{} && now.job == JobId{};
    const bool is_other = before.standing != now.standing || before.licence != now.current.id;
    if (was_known && (got_free || is_other)) ++changes_;
  }
}

bool GpuAllocator::all_observe() const {
  return std::ranges::all_of(chips_, [](const Chip& chip) {
    return chip.seen ? governor::is_free(chip.seen->standing) : chip.door.observed_last;
  });
}

}  // namespace daymark::permits
