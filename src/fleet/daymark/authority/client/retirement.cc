#include "daymark/authority/client/retirement.h"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include "daymark/authority/client/join_requests.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/protocol/proposal.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"

namespace daymark::client {

namespace {

using Entries = std::vector<authority::ChipEntry>;

bool is_in_fleet(const authority::ChipEntry& one) {
  return one.state == authority::Membership::enrolled;
}

bool is_waiting(const authority::ChipEntry& one) {
  return one.state == authority::Membership::waiting;
}

std::set<std::string> credentials_of(const Entries& chips) {
  std::set<std::string> out;
  for (const authority::ChipEntry& one : chips)
    out.insert(one.credential);
  return out;
}

std::unexpected<Failure> refuse_listing(std::string text, const Entries& chips) {
  for (const authority::ChipEntry& one : chips)
    text += "\n  " + describe_chip(one);
  return refuse(errc::usage_wrong, {}, std::move(text));
}

/// The enrolled GPUs with this serial number whose host never reported a name.
Outcome<Entries> unnamed_with_serial(const authority::AuthorityClient& server,
                                     const std::string& serial) {
  DAYMARK_TRY(ChipMatches matches, search_chips(server, serial));
  std::erase_if(matches.chips, [&](const authority::ChipEntry& one) {
    return !is_in_fleet(one) || one.serial != serial || !one.details.host.empty();
  });
  return std::move(matches.chips);
}

/// `same` are the host's GPUs with one serial number, oldest first. Returns true if the newest
/// replaces an earlier one.
Outcome<bool> plan_serial(const authority::AuthorityClient& server, Entries same,
                          RetirementPlan& plan) {
  const authority::ChipEntry newest = same.back();
  same.pop_back();
  if (newest.state == authority::Membership::released) return false;
  if (same.empty() && is_waiting(newest)) {
    DAYMARK_TRY(same, unnamed_with_serial(server, newest.serial));
  }
  if (same.empty()) return false;
  if (std::ranges::any_of(same, is_waiting) || std::ranges::count_if(same, is_in_fleet) > 1) {
    same.push_back(newest);
    return refuse_listing(
        "Too many GPUs have the same serial number. Use `daymark gpu replace` with two of these "
        "chip IDs:",
        same);
  }
  std::ranges::copy_if(same, std::back_inserter(plan.release), is_in_fleet);
  plan.admit.push_back(newest);
  return true;
}

/// Returns the warnings, and refuses unless the plan allows them.
Outcome<std::string> check_restrictions(const authority::AuthorityClient& server,
                                        const RetirementPlan& plan) {
  std::string out;
  for (const authority::ChipEntry& one : plan.release) {
    DAYMARK_TRY(const std::string restrictions, restrictions_of(server, one));
    if (restrictions.empty()) continue;
    const std::string line = fmt::format("GPU {} {}. Releasing it ends that permanently.",
                                         describe_chip(one), restrictions);
    if (!plan.lifts_restrictions) {
      const char* const alternative =
          plan.admit.empty() ? ""
                             : " To admit the new chip ID and leave the old one as it is, run "
                               "`daymark fleet admit`.";
      return refuse(
          errc::usage_wrong, {},
          line + " To do so and tell the signers, add --lift-restrictions." + alternative);
    }
    out += "Warning: " + line + "\n";
  }
  return out;
}

Outcome<void> check_already_proposed(const authority::AuthorityClient& server,
                                     const RetirementPlan& plan, OrderRequest request,
                                     const Signing& signing) {
  const authority::ChipEntry& old_chip = plan.release.front();
  request.chips = {old_chip.chip};
  DAYMARK_TRY(const order::OrderFile draft, draft_proposal(server, std::move(request), signing));
  DAYMARK_TRY(const auto open, find_equal_proposal(server, draft, signing));
  if (open) return {};
  return refuse(errc::usage_wrong, {},
                fmt::format("The new GPU {} is already enrolled, so nothing was changed. Check its "
                            "name. If it is the replacement, release the old GPU {} with `daymark "
                            "gpu retire {}`.",
                            describe_chip(plan.admit.front()), describe_chip(old_chip),
                            to_hex(old_chip.chip.view())));
}

Outcome<AdmittedChip> admit_entry(const authority::AuthorityClient& server,
                                  const authority::ChipEntry& entry, const Signing& signing) {
  if (!is_waiting(entry)) return AdmittedChip{entry, true, {}, {}};
  DAYMARK_TRY(std::vector<authority::Admission> waiting, server.admissions());
  const auto request = std::ranges::find_if(waiting, [&](const authority::Admission& one) {
    return crypto::chip_id(one.chip) == entry.chip;
  });
  if (request == waiting.end()) {
    return refuse(errc::usage_wrong, {},
                  fmt::format("GPU {} is no longer waiting to join. Check that `daymark up` is "
                              "running on its host, and repeat this command.",
                              describe_chip(entry)));
  }
  const Outcome<bool> enrolled = admit_chip(server, *request, signing);
  // That error means that it is another party's turn.
  if (!enrolled && enrolled.error().error.code != errc::usage_wrong) {
    return std::unexpected(enrolled.error());
  }
  return AdmittedChip{entry, enrolled.value_or(false), std::string(missing_step(*request)),
                      authority::admission_id(*request, signing.charter)};
}

/// Returns false if the credential is not that of a joined host, or is already revoked.
Outcome<bool> schedule_revocation(const authority::AuthorityClient& server,
                                  const std::string& credential) {
  if (!authority::is_plain_name(credential)) return false;
  const std::string body = fmt::format(R"({{"credential":"{}"}})", credential);
  const Outcome<std::string> answer =
      server.post("/retirements", bytes_of(body), "application/json");
  if (answer || answer.error().error.code == errc::authority_not_found) return answer.has_value();
  return std::unexpected(answer.error());
}

}  // namespace

RetirementPlan plan_retirement(std::span<const authority::ChipEntry> chips) {
  RetirementPlan out;
  out.reason = "The GPUs are retired.";
  std::set<ChipId> seen;
  for (const authority::ChipEntry& one : chips) {
    if (is_in_fleet(one) && seen.insert(one.chip).second) out.release.push_back(one);
  }
  return out;
}

Outcome<RetirementPlan> plan_host_retirement(std::span<const authority::ChipEntry> host) {
  RetirementPlan out = plan_retirement(host);
  if (credentials_of(out.release).size() > 1) {
    return refuse_listing(
        "More than one installation reports this host name. Retire the GPUs by chip ID, or run "
        "`daymark gpu reinstall` if the host was reinstalled. The GPUs are:",
        out.release);
  }
  std::ranges::copy_if(host, std::back_inserter(out.untouched), is_waiting);
  Entries members(host.begin(), host.end());
  std::erase_if(members, is_waiting);
  const std::set<std::string> credentials = credentials_of(members);
  out.credentials.assign(credentials.begin(), credentials.end());
  if (!host.empty()) out.reason = fmt::format("Host {} is retired.", host.front().details.host);
  return out;
}

Outcome<RetirementPlan> plan_replacement(const authority::ChipEntry& old_chip,
                                         const authority::ChipEntry& new_chip) {
  if (old_chip.chip == new_chip.chip) {
    return refuse_listing("The old and the new GPU are the same:", {old_chip});
  }
  if (new_chip.state == authority::Membership::released) {
    return refuse_listing("The new GPU has been released, and can't be admitted again:",
                          {new_chip});
  }
  if (is_waiting(old_chip)) {
    return refuse_listing("The old GPU is still waiting to join. Name the GPU to release first:",
                          {old_chip});
  }
  RetirementPlan out = plan_retirement({&old_chip, 1});
  out.needs_open_proposal = is_in_fleet(old_chip) && is_in_fleet(new_chip);
  out.admit = {new_chip};
  out.reason = fmt::format("The GPU is replaced by chip ID {}.", to_hex(new_chip.chip.view()));
  return out;
}

Outcome<RetirementPlan> plan_reinstallation(const authority::AuthorityClient& server,
                                            const std::string& host) {
  DAYMARK_TRY(const Entries chips, chips_of_host(server, host));
  std::map<std::string, Entries> by_serial;
  for (const authority::ChipEntry& one : chips)
    by_serial[one.serial].push_back(one);
  RetirementPlan out;
  out.reason = fmt::format("Host {} was reinstalled, and its GPUs have new chip IDs.", host);
  for (const auto& [serial, same] : by_serial) {
    DAYMARK_TRY(const bool is_replaced, plan_serial(server, same, out));
    const bool is_left = !is_replaced && same.back().state != authority::Membership::released;
    if (is_left) out.untouched.push_back(same.back());
  }
  if (out.admit.empty()) {
    return refuse(errc::usage_wrong, {},
                  fmt::format("No GPU of {} has joined again under a new chip ID. First run "
                              "`daymark up --join TOKEN` on that host.",
                              host));
  }
  const std::set<std::string> current = credentials_of(out.admit);
  if (current.size() > 1) {
    return refuse_listing(
        "More than one installation reports this host name. Use `daymark gpu replace` for each "
        "of these GPUs:",
        out.admit);
  }
  const std::set<std::string> in_use = credentials_of(out.untouched);
  for (const std::string& credential : credentials_of(out.release)) {
    if (!current.contains(credential) && !in_use.contains(credential)) {
      out.credentials.push_back(credential);
    }
  }
  return out;
}

Outcome<RetirementResult> carry_out(const authority::AuthorityClient& server,
                                    const RetirementPlan& plan, const Signing& signing,
                                    const ConfirmPlan& confirm) {
  RetirementResult out;
  DAYMARK_TRY(out.warnings, check_restrictions(server, plan));
  OrderRequest request;
  request.kind = order::OrderKind::release;
  request.reason = plan.reason;
  if (!out.warnings.empty()) request.reason += " This ends a suspension or a denial.";
  if (request.reason.size() > order::reason_size_max || !is_safe_text(request.reason)) {
    return refuse(errc::usage_wrong, "--reason", "Use one line of at most 200 bytes.");
  }
  if (plan.needs_open_proposal) {
    DAYMARK_CHECK(check_already_proposed(server, plan, request, signing));
  }
  if (confirm) DAYMARK_CHECK(confirm(out.warnings));
  for (const std::string& credential : plan.credentials) {
    DAYMARK_TRY(const bool is_scheduled, schedule_revocation(server, credential));
    if (is_scheduled) out.credentials.push_back(credential);
  }
  for (const authority::ChipEntry& one : plan.release) {
    request.chips.push_back(one.chip);
    if (request.chips.size() < order::targets_max && &one != &plan.release.back()) continue;
    DAYMARK_TRY(out.releases.emplace_back(), draft_and_propose(server, request, signing));
    request.chips.clear();
  }
  for (const authority::ChipEntry& one : plan.admit) {
    DAYMARK_TRY(out.admissions.emplace_back(), admit_entry(server, one, signing));
  }
  return out;
}

}  // namespace daymark::client
