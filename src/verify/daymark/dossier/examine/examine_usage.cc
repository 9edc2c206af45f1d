// Examines usage proofs, which contain the hours that GPUs counted.
#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/dossier/context_internal.h"
#include "daymark/dossier/errors.h"
#include "daymark/usage/disclosure/disclosure.h"
#include "daymark/usage/statement_columns.h"

namespace daymark::dossier::internal {

namespace {

using evidence::NamedContent;

constexpr std::size_t ids_shown_max = 4;

/// "2026-11: 40.0 h, 2026-12: 12.5 h"
std::string hours_by_month(const usage::UsageProof& proof) {
  usage::StatementOptions by_month;
  by_month.month = proof.month;
  const auto statement = usage::state_proof(proof, by_month);
  std::string out;
  if (!statement) return out;
  for (const usage::StatementLine& line : statement->lines) {
    out += fmt::format("{}{}: {:.1f} h", out.empty() ? "" : ", ", line.month,
                       usage::hours_of(line.use));
  }
  return out;
}

std::string ids_of(const usage::UsageProof& proof) {
  std::string out;
  for (std::size_t i = 0; i < proof.chips.size(); ++i) {
    if (i == ids_shown_max) return out + ", …";
    out += (i == 0 ? "" : ", ") + to_hex(proof.chips[i].id.view());
  }
  return out;
}

std::string all_ids_of(const usage::UsageProof& proof) {
  std::string out;
  for (const usage::ProvenRecords& chip : proof.chips)
    out += (out.empty() ? "" : ",") + to_hex(chip.id.view());
  return out;
}

}  // namespace

void examine_usage(const NamedContent& file, const Context& context, Exhibit& out) {
  out.command = "daymark verify usage " + shell_word(file.name);
  const auto proof = usage::verify_usage_proof(file.content);
  if (!proof) {
    out.findings.push_back(finding_of(Proof::usage, Bearing::denies, proof.error().code));
    return;
  }
  const auto month = usage::month_named(proof->month);
  const bool complete = std::ranges::all_of(proof->chips, [&](const usage::ProvenRecords& chip) {
    return chip.is_complete(month) && (!month || chip.covered_until() >= month->end);
  });
  const bool trusted =
      !proof->chips.empty() &&
      std::ranges::all_of(proof->chips, [&](const auto& chip) { return context.trusts(chip.id); });
  Serials serials;
  UnixMillis signed_at = proof->chips.front().as_of;
  for (const usage::ProvenRecords& chip : proof->chips) {
    const auto known = context.serials.find(chip.id);
    serials.insert(known == context.serials.end() ? unnamed_accelerator : known->second);
    signed_at = std::min(signed_at, chip.as_of);
  }
  Finding finding =
      complete ? reported_by_host(trusted, Proof::usage, errc::dossier_hours, serials, signed_at)
               : finding_of(Proof::usage, Bearing::open, errc::dossier_hours_partly);
  finding.words = in_every_language(hours_by_month(*proof));
  finding.by = trusted ? "" : ids_of(*proof);
  out.findings.push_back(std::move(finding));
  if (trusted) out.command += " --trust-gpu " + all_ids_of(*proof);
}

}  // namespace daymark::dossier::internal
