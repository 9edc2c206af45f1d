#include "daymark/gate/permits/gpu_allocator.h"

#include <algorithm>
#include <functional>
#include <iterator>

#include "daymark/cbor/cose.h"
#include "daymark/cbor/encode.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/permits/errors.h"
#include "daymark/governor/errors.h"
#include "daymark/net/errors.h"

namespace daymark::permits {

namespace {

/// Skips the signature check, which would take longer than the whole exchange.
Outcome<governor::Permit> exchange_permit(const governor::Transport& transport,
                                          const std::function<void(cbor::Writer&)>& write) {
  DAYMARK_TRY(const std::vector<Byte> response, transport(cbor::encode(write)));
  cbor::Reader reader(response);
  DAYMARK_CHECK(governor::read_response(reader));
  DAYMARK_TRY(const ByteView message, reader.read_bytes(0, governor::response_size_max));
  DAYMARK_TRY(const cbor::Sign1 document, cbor::parse_sign1(message));
  DAYMARK_TRY(const governor::Permit permit, governor::parse_permit(document.payload));
  return permit;
}

Outcome<governor::Permit> request_from_governor(const governor::Transport& transport,
                                                const GrantRequest& request) {
  governor::PermitRequest message;
  message.job = request.job;
  message.world_size = request.need.world;
  message.duration = request.life;
  if (request.need.program) request.need.program->put_into(message);
  return exchange_permit(
      transport, [&](cbor::Writer& writer) { governor::write_permit_request(message, writer); });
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

bool uses(const GrantRequest& request, const std::string& gpu) {
  return std::ranges::count(request.in_use, gpu) > 0;
}

/// Whether another GPU might grant what this one refused.
bool is_specific_to_gpu(Errc code) {
  return code == errc::gov_other_job || code == errc::gov_suspended || code == errc::gov_lapsed ||
         code == errc::gov_denied || code == errc::gov_allowance;
}

/// A licence that is still in its notice period counts as if it had taken effect.
Outcome<void> predict_on(const GovernorConnection& chip, const GpuRequest& need) {
  governor::Client client(chip.transport);
  DAYMARK_TRY(const governor::OwnedStatus answer, client.status());
  const governor::Status& now = answer.status;
  if (now.standing == governor::Standing::suspended || now.standing == governor::Standing::lapsed)
    return refuse(now.reason, chip.name);
  for (const governor::HeldLicence& licence : {now.current, now.queued}) {
    if (licence.id == 0) continue;
    if (need.world > licence.cluster_max) return refuse(errc::gov_cluster, chip.name);
    if (licence.program_root != Digest{} && !need.program)
      return refuse(errc::gov_program, chip.name);
  }
  return {};
}

/// All cards of a machine are taken to have the same number of devices.
GpuRequest in_cards(GpuRequest need, unsigned devices_per_card) {
  const auto cards_for = [&](std::uint32_t devices) {
    return devices / devices_per_card + (devices % devices_per_card == 0 ? 0U : 1U);
  };
  std::vector<unsigned> cards;
  for (const unsigned device : need.named) {
    const unsigned card = device / devices_per_card;
    if (std::ranges::count(cards, card) == 0) cards.push_back(card);
  }
  const bool is_on_one_host = need.world <= need.chips;
  const std::size_t known = cards.size() + need.gpus.size();
  need.chips = known == 0 ? cards_for(need.chips) : static_cast<std::uint32_t>(known);
  need.world = is_on_one_host ? need.chips : std::max(cards_for(need.world), need.chips);
  need.named = std::move(cards);
  return need;
}

}  // namespace

bool GpuAllocator::Chip::is_held_by(const JobId& job) const {
  return holder == job || (holder == JobId{} && status && status->job == job);
}

bool GpuAllocator::Chip::is_free() const {
  return holder == JobId{} && (!status || status->job == JobId{});
}

GpuAllocator::GpuAllocator(std::vector<GovernorConnection> governors) {
  chips_.reserve(governors.size());
  for (GovernorConnection& governor : governors)
    chips_.push_back({std::move(governor), std::nullopt, {}});
}

/// The driver numbers only the GPUs that are present.
std::vector<GpuAllocator::Chip*> GpuAllocator::present_chips() {
  std::vector<Chip*> out;
  for (Chip& chip : chips_)
    if (!chip.governor.is_absent || !chip.governor.is_absent()) out.push_back(&chip);
  return out;
}

Outcome<std::vector<GpuAllocator::Chip*>> GpuAllocator::named_chips(const GpuRequest& need) {
  if (!need.foreign_device.empty()) return refuse(errc::permits_foreign_gpu, need.foreign_device);
  std::vector<Chip*> out;
  for (const std::string& name : need.gpus) {
    const auto chip =
        std::ranges::find(chips_, name, [](const Chip& one) { return one.governor.name; });
    if (chip == chips_.end()) return refuse(errc::permits_foreign_gpu, name);
    out.push_back(&*chip);
  }
  if (need.named.empty()) return out;
  const std::vector<Chip*> present = present_chips();
  for (const unsigned number : need.named) {
    if (number >= present.size())
      return refuse(errc::admission_chips, "", std::to_string(present.size()));
    out.push_back(present[number]);
  }
  return out;
}

/// The GPUs that the job names, or else those that it holds followed by all free ones.
Outcome<std::vector<GpuAllocator::Chip*>> GpuAllocator::candidates(const GrantRequest& request) {
  const GpuRequest& need = request.need;
  DAYMARK_TRY(std::vector<Chip*> out, named_chips(need));
  const bool may_share = need.world == 1;
  for (const Chip* const chip : out) {
    const bool is_taken = !chip->is_held_by(request.job) && !chip->is_free();
    if (is_taken && !may_share) return refuse(errc::gov_other_job, chip->governor.name);
  }
  if (!out.empty()) return out;
  std::vector<Chip*> present = present_chips();
  if (need.chips > present.size())
    return refuse(errc::admission_chips, "", std::to_string(present.size()));
  // A GPU without limits permits any size, so it must not be the only one to approve a multi-host
  // job.
  const auto is_limited = [](const Chip* chip) {
    return chip->status && !governor::is_free(chip->status->standing);
  };
  const bool needs_licence = need.world > need.chips && std::ranges::any_of(present, is_limited);
  std::ranges::copy_if(present, std::back_inserter(out),
                       [&](const Chip* chip) { return chip->is_held_by(request.job); });
  std::ranges::stable_partition(present, is_limited);
  for (Chip* const chip : present) {
    const bool may_answer = is_limited(chip) || !needs_licence || !out.empty();
    if (chip->is_free() && may_answer) out.push_back(chip);
  }
  return needs_licence ? out : with_used_first(std::move(out), request);
}

/// A single-GPU job that already shares a GPU with another job stays there.
std::vector<GpuAllocator::Chip*> GpuAllocator::with_used_first(std::vector<Chip*> chips,
                                                               const GrantRequest& request) {
  const auto is_used = [&](const Chip* chip) { return uses(request, chip->governor.name); };
  if (request.need.world == 1 && std::ranges::none_of(chips, is_used))
    std::ranges::copy_if(present_chips(), std::back_inserter(chips), is_used);
  std::ranges::stable_partition(chips, is_used);
  return chips;
}

/// Renews the GPU's current permit, which may belong to a job that this one shares the GPU with.
/// Requests a new permit if there is none, as after an expiry or a restart of the governor.
Outcome<governor::Permit> GpuAllocator::permit_on(const Chip& chip, const GrantRequest& request) {
  const JobId holder = chip.holder == JobId{} && chip.status ? chip.status->job : chip.holder;
  const bool is_own = holder == request.job;
  const bool runs = holder != JobId{} && !(is_own && request.is_other);
  if (!runs) return request_from_governor(chip.governor.transport, request);
  Outcome<governor::Permit> renewed = renew_at_governor(chip.governor.transport, holder);
  const bool is_over = !renewed && renewed.error().error.code == errc::gov_no_permit;
  return is_over ? request_from_governor(chip.governor.transport, request) : renewed;
}

GpuRequest GpuAllocator::cards_of(const GpuRequest& need) const {
  unsigned devices_per_card = 1;
  for (const Chip& chip : chips_)
    devices_per_card = std::max(devices_per_card, chip.governor.devices);
  return devices_per_card == 1 ? need : in_cards(need, devices_per_card);
}

std::string GpuAllocator::gpu_at(unsigned position) {
  const Outcome<std::vector<Chip*>> found = named_chips(cards_of({.named = {position}}));
  return found ? found->front()->governor.name : "";
}

Outcome<GpuGrant> GpuAllocator::get(const GrantRequest& request) {
  GrantRequest converted = request;
  converted.need = cards_of(request.need);
  return get_cards(converted);
}

Outcome<std::vector<std::string>> GpuAllocator::predict(const GpuRequest& request,
                                                        const std::vector<std::string>& in_use) {
  const GpuRequest need = cards_of(request);
  DAYMARK_TRY(const std::vector<Chip*> named, named_chips(need));
  std::vector<std::string> out;
  Failure why(errc::admission_chips, "", std::to_string(present_chips().size()));
  const GrantRequest grant{.job = {}, .need = need, .life = {}, .in_use = in_use};
  for (const Chip* const chip : named.empty() ? with_used_first(present_chips(), grant) : named) {
    const Outcome<void> allowed = predict_on(chip->governor, need);
    if (allowed) out.push_back(chip->governor.name);
    if (out.size() == need.chips) return out;
    if (!allowed) why = allowed.error();
    if (!allowed && uses(grant, chip->governor.name)) break;
  }
  return std::unexpected(std::move(why));
}

Outcome<GpuGrant> GpuAllocator::get_cards(const GrantRequest& request) {
  DAYMARK_TRY(const std::vector<Chip*> asked, candidates(request));
  std::vector<std::string> before;
  for (const Chip& chip : chips_)
    if (chip.holder == request.job) before.push_back(chip.governor.name);
  GpuGrant out;
  Failure why(errc::gov_other_job, "");
  for (Chip* const chip : asked) {
    if (out.chips.size() == request.need.chips) break;
    const Outcome<governor::Permit> permit = permit_on(*chip, request);
    if (permit) {
      if (permit->job == request.job) chip->holder = request.job;
      add_permit(chip->governor.name, *permit, out);
      continue;
    }
    why = permit.error();
    const bool has_choice = request.need.accepts_any() && !uses(request, chip->governor.name);
    if (!has_choice || !is_specific_to_gpu(why.error.code)) break;
  }
  const bool is_enough = out.chips.size() == request.need.chips;
  release(request.job, is_enough ? out.chips : before);
  if (!is_enough) return std::unexpected(std::move(why));
  out.life = std::min(out.life, request.life);
  return out;
}

/// Releases the job's GPUs except those in `kept`.
void GpuAllocator::release(const JobId& job, const std::vector<std::string>& kept) {
  for (Chip& chip : chips_) {
    const bool is_kept = std::ranges::find(kept, chip.governor.name) != kept.end();
    if (chip.holder == job && !is_kept) give_back(chip);
  }
}

void GpuAllocator::give_back(Chip& chip) {
  governor::Client client(chip.governor.transport);
  // If the governor does not receive this, the permit expires by itself.
  (void)client.end_permit(chip.holder);
  chip.holder = {};
  if (chip.status) chip.status->job = {};
  ++changes_;
}

void GpuAllocator::end(const JobId& job) {
  for (Chip& chip : chips_)
    if (chip.is_held_by(job)) chip.holder = job;
  release(job, {});
}

void GpuAllocator::look() {
  for (Chip& chip : chips_) {
    governor::Client client(chip.governor.transport);
    const Outcome<governor::OwnedStatus> answer = client.status();
    // One process serves all GPUs, so the others would time out too.
    if (!answer && answer.error().error.code == errc::net_timeout) return;
    if (!answer) continue;
    const governor::Status& now = answer->status;
    const LastStatus before = chip.status.value_or(LastStatus{});
    chip.status = LastStatus{now.standing, now.current.id, now.job};
    const bool got_free = before.job != JobId{} && now.job == JobId{};
    const bool is_other = before.standing != now.standing || before.licence != now.current.id;
    if (got_free || is_other) ++changes_;
  }
}

bool GpuAllocator::all_observe() const {
  return std::ranges::all_of(chips_, [](const Chip& chip) {
    return chip.status ? governor::is_free(chip.status->standing) : chip.governor.observed_last;
  });
}

}  // namespace daymark::permits
