#include "daymark/gate/cluster/host_allocation.h"

#include <algorithm>

#include "daymark/governor/errors.h"

namespace daymark::cluster {

namespace {

/// The GPU's cluster limit, or 0 if it has no licence.
std::uint32_t cluster_limit_of(const governor::Status& status) {
  const bool is_free = governor::is_free(status.standing);
  const governor::HeldLicence& licence =
      is_free && status.queued.id != 0 ? status.queued : status.current;
  return licence.id == 0 ? 0 : licence.cluster_max;
}

/// The smaller of two limits, where 0 means no limit.
std::uint32_t stricter_limit(std::uint32_t a, std::uint32_t b) {
  if (a == 0 || b == 0) return std::max(a, b);
  return std::min(a, b);
}

/// Returns nothing if the GPU only signs for approved programs, because the program is not known
/// yet.
Outcome<std::optional<ChipSignature>> signature_of(governor::Client& chip, const Allocation& place,
                                                   Millis life) {
  governor::PermitRequest request;
  request.job = place.job;
  request.world_size = place.sum;
  request.duration = life;
  const auto permit = chip.permit(request);
  const bool asks_program = !permit && permit.error().error.code == errc::gov_program;
  if (asks_program) return std::optional<ChipSignature>();
  if (!permit) return std::unexpected(permit.error());
  DAYMARK_CHECK(chip.end_permit(place.job));
  DAYMARK_TRY(const governor::Identity identity, chip.identify());
  return std::optional(ChipSignature{identity.chip, permit->bytes});
}

Outcome<std::uint32_t> sign_with(const QuotaClient& service, const SignedAllocation& wanted,
                                 Millis life, std::span<governor::Client* const> chips) {
  std::vector<ChipSignature> out;
  out.reserve(chips.size());
  for (governor::Client* const chip : chips) {
    DAYMARK_TRY(std::optional<ChipSignature> signature, signature_of(*chip, wanted.place, life));
    if (signature) out.push_back(*std::move(signature));
  }
  return service.sign(wanted.place.job, out);
}

/// A GPU that has signed for another job doesn't count, so the next one is tried instead.
Outcome<std::uint32_t> sign_until(const QuotaClient& service, const SignedAllocation& wanted,
                                  Millis life, std::span<governor::Client* const> chips) {
  std::uint32_t out = 0;
  while (out < wanted.signers && !chips.empty()) {
    const auto some = chips.first(std::min<std::size_t>(wanted.signers - out, chips.size()));
    DAYMARK_TRY(const std::uint32_t own, sign_with(service, wanted, life, some));
    out += own;
    chips = chips.subspan(some.size());
  }
  return out;
}

}  // namespace

Outcome<ChipSurvey> survey(std::span<governor::Client* const> chips) {
  ChipSurvey out;
  std::uint32_t limited = 0;
  std::uint32_t noted = 0;
  bool limits = false;
  for (governor::Client* const chip : chips) {
    DAYMARK_TRY(const governor::OwnedStatus owned, chip->status());
    const governor::Status& status = owned.status;
    if (status.job == JobId{}) out.free.push_back(chip);
    const bool is_free = governor::is_free(status.standing);
    limits = limits || !is_free;
    std::uint32_t& bound = is_free ? noted : limited;
    bound = stricter_limit(bound, cluster_limit_of(status));
    if (is_free || out.licensed.size() == host_chips_max) continue;
    DAYMARK_TRY(const governor::Identity identity, chip->identify());
    out.licensed.push_back(identity.chip);
  }
  out.bound = {limits ? limited : noted, !limits && !chips.empty()};
  return out;
}

Outcome<SignedAllocation> open_with_chips(const QuotaClient& service, AllocationRequest request,
                                          std::uint32_t here,
                                          std::span<governor::Client* const> chips) {
  DAYMARK_TRY(const ChipSurvey found, survey(chips));
  request.bound = found.bound;
  SignedAllocation out;
  DAYMARK_TRY(out.place, service.open(request));
  out.signers = here;
  const Outcome<std::uint32_t> signers = sign_until(service, out, request.life, found.free);
  if (!signers) {
    // If this request fails too, the allocation expires by itself.
    if (out.place.is_new) (void)service.close(request.job, signers.error().error.code);
    return std::unexpected(signers.error());
  }
  // GPUs that only sign for approved programs still back the allocation.
  if (*signers < here && !found.licensed.empty()) {
    (void)service.back({request.job, {}, here, found.licensed});
  }
  out.signers = *signers;
  return out;
}

}  // namespace daymark::cluster
