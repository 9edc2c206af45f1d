// Retires and replaces GPUs. Each operation is first planned, which changes nothing, and then
// carried out with the keys at hand. What they can't sign is left for the other parties.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "daymark/authority/client/chip_lookup.h"
#include "daymark/authority/client/proposals.h"

namespace daymark::client {

struct RetirementPlan {
  std::vector<authority::ChipEntry> release;
  std::vector<authority::ChipEntry> admit;
  std::vector<authority::ChipEntry> untouched;  ///< Other GPUs of the host that need a decision.
  std::vector<std::string> credentials;         ///< To be revoked after the release.
  std::string reason;
  bool lifts_restrictions = false;  ///< Allows the release of suspended and denied GPUs.
  /// The replacement is already enrolled, so it may be a typing mistake. The release then needs to
  /// have been proposed before.
  bool needs_open_proposal = false;
};

/// Leaves out GPUs that are already released, or named twice.
[[nodiscard]] RetirementPlan plan_retirement(std::span<const authority::ChipEntry> chips);

/// Takes the result of chips_of_host. Errors: errc::usage_wrong if several credentials use this
/// host name, because a host could otherwise have its GPUs released by copying another's name.
[[nodiscard]] Outcome<RetirementPlan> plan_host_retirement(
    std::span<const authority::ChipEntry> host);

/// Errors: errc::usage_wrong if both are the same GPU, the old one is still waiting to join, or the
/// new one is released.
[[nodiscard]] Outcome<RetirementPlan> plan_replacement(const authority::ChipEntry& old_chip,
                                                       const authority::ChipEntry& new_chip);

/// Keeps the newest chip ID of each of the host's serial numbers, and releases the older ones. An
/// older one may also be a GPU whose host never reported a name. Errors: errc::usage_wrong if the
/// host has not joined again, or if the match is ambiguous; those of chips_of_host.
[[nodiscard]] Outcome<RetirementPlan> plan_reinstallation(const authority::AuthorityClient& server,
                                                          const std::string& host);

struct AdmittedChip {
  authority::ChipEntry entry;
  bool enrolled = false;
  std::string missing;  ///< What the request needs next, if the GPU is not enrolled.
  Digest inbox_id{};
};

struct RetirementResult {
  std::vector<ProposalResult> releases;  ///< An order names at most 32 GPUs.
  std::vector<AdmittedChip> admissions;
  std::vector<std::string> credentials;  ///< Those that the authority will revoke.
  std::string warnings;                  ///< Lines about restrictions that the release ends.
};

/// Is called with RetirementResult::warnings after all checks, and before anything is signed or
/// changed. An error cancels the operation.
using ConfirmPlan = std::function<Outcome<void>(const std::string& warnings)>;

/// Repeating it signs the proposal that is already open instead of posting another. Errors:
/// errc::usage_wrong, before anything is changed, if a GPU is restricted and the plan does not lift
/// restrictions, or if it needs an open proposal and there is none; those of draft_and_propose and
/// admit_chip.
[[nodiscard]] Outcome<RetirementResult> carry_out(const authority::AuthorityClient& server,
                                                  const RetirementPlan& plan,
                                                  const Signing& signing,
                                                  const ConfirmPlan& confirm = {});

}  // namespace daymark::client
