// Adds up usage proofs by account, with the code of `daymark usage fleet`.
#include "question.h"

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/usage/fleet_usage.h"

namespace daymark::console {

namespace {

Outcome<Json> begin_usage(Session& session, Question& question) {
  constexpr std::size_t gpus_max = 1'000'000;
  DAYMARK_TRY(const std::size_t count, question.in.enter_array(gpus_max));
  std::vector<usage::FleetGpu> gpus(count);
  for (usage::FleetGpu& gpu : gpus) {
    DAYMARK_CHECK(question.in.enter_array_of(2));
    DAYMARK_TRY(gpu.id.bytes, question.in.read_array_of_bytes<ChipId::size>());
    DAYMARK_TRY(const std::string_view model, question.text());
    gpu.name = to_hex(gpu.id.view());
    gpu.is_simulated = model.starts_with("simulated");
  }
  session.usage = std::make_shared<usage::FleetUsage>(std::move(gpus), "");
  return Json();
}

Outcome<Json> add_usage_proof(Session& session, Question& question) {
  if (!session.usage) return refuse(errc::usage_wrong, "beginUsage");
  DAYMARK_TRY(const std::string_view name, question.text());
  DAYMARK_TRY(const ByteView file, question.in.read_bytes(0, usage::usage_proof_max));
  DAYMARK_CHECK(session.usage->add(std::string(name), file));
  return Json();
}

Json usage_proof_json(const usage::FleetUsage& fleet, std::size_t index) {
  const usage::ProofFile& proof = fleet.proofs()[index];
  Json out{{"file", proof.name}, {"isRefused", proof.refusal.has_value()}};
  for (const char* const list : {"duplicates", "others"})
    out[list] = Json::array();
  for (const ChipId& id : proof.signers)
    if (fleet.usage_of(id)->proof != index) out["duplicates"].push_back(to_hex(id.view()));
  for (const ChipId& id : proof.others)
    out["others"].push_back(to_hex(id.view()));
  return out;
}

Outcome<Json> report_usage(Session& session, Question& /*question*/) {
  if (!session.usage) return refuse(errc::usage_wrong, "beginUsage");
  const usage::FleetUsage& fleet = *session.usage;
  DAYMARK_TRY(const usage::Statement statement,
              fleet.statement({.by_month = false, .month = "", .by_account = true}));
  Json out{{"month", statement.options.month},
           {"counted", statement.chips.size()},
           {"unsignedJobs", usage::count_unsigned(fleet.labels())},
           {"isSimulated", fleet.is_simulated()}};
  for (const char* const list : {"accounts", "proofs", "missing", "partial"})
    out[list] = Json::array();
  for (const usage::StatementLine& line : statement.lines) {
    out["accounts"].push_back({{"account", line.account},
                               {"chipMillis", line.use.chip_millis.value},
                               {"joules", line.use.joules.value}});
  }
  for (std::size_t i = 0; i < fleet.proofs().size(); ++i)
    out["proofs"].push_back(usage_proof_json(fleet, i));
  std::optional<UnixMillis> as_of;
  for (const usage::FleetGpu& gpu : fleet.gpus()) {
    const usage::GpuUsage* const found = fleet.usage_of(gpu.id);
    if (found == nullptr) {
      out["missing"].push_back(gpu.name);
      continue;
    }
    if (!found->statement.chips.front().is_complete) out["partial"].push_back(gpu.name);
    if (!as_of || found->covered_until < *as_of) as_of = found->covered_until;
  }
  out["asOf"] = as_of.value_or(UnixMillis{}).value;
  return out;
}

}  // namespace

std::vector<NamedAnswer> usage_answers() {
  return {{"beginUsage", begin_usage},
          {"addUsageProof", add_usage_proof},
          {"reportUsage", report_usage}};
}

}  // namespace daymark::console
