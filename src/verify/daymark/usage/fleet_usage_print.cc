// A fleet's usage as JSON and CSV.
#include <algorithm>
#include <set>

#include "daymark/base/csv_cell.h"
#include "daymark/base/error_table.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/time.h"
#include "daymark/usage/fleet_usage.h"

namespace daymark::usage {

namespace {

nlohmann::ordered_json proof_file_json(const FleetUsage& fleet, std::size_t index) {
  using Json = nlohmann::ordered_json;
  const ProofFile& proof = fleet.proofs()[index];
  std::set<std::string> hosts;
  std::vector<std::string> counted;
  for (const FleetGpu& gpu : fleet.counted_from(index)) {
    hosts.insert(gpu.host);
    counted.push_back(gpu.name);
  }
  std::vector<std::string> others(proof.others.size());
  std::ranges::transform(proof.others, others.begin(),
                         [](const ChipId& id) { return to_hex(id.view()); });
  return {{"file", proof.name},
          {"sha256", to_hex(proof.digest)},
          {"refused", proof.refusal ? Json(entry_of(proof.refusal->code).name) : Json()},
          {"hosts", hosts},
          {"counted", counted},
          {"duplicates", proof.signers.size() - counted.size()},
          {"other_gpus", others}};
}

}  // namespace

std::string to_json(const FleetUsage& fleet, const Statement& statement) {
  using Json = nlohmann::ordered_json;
  Json out = printed_json(to_json(statement));
  const SignedLabels labels = fleet.labels();
  out.update({{"month", statement.options.month},
              {"complete", fleet.is_complete()},
              {"simulated", fleet.is_simulated()},
              {"labels", {{"jobs", labels.size()}, {"unsigned", count_unsigned(labels)}}},
              {"proofs", Json::array()},
              {"missing", Json::array()}});
  for (std::size_t i = 0; i < fleet.proofs().size(); ++i)
    out["proofs"].push_back(proof_file_json(fleet, i));
  std::size_t place = 0;
  for (const FleetGpu& gpu : fleet.gpus()) {
    Json item{{"chip", gpu.name},
              {"id", to_hex(gpu.id.view())},
              {"host", gpu.host},
              {"simulated", gpu.is_simulated},
              {"retired", gpu.is_retired}};
    if (const GpuUsage* const usage = fleet.usage_of(gpu.id)) {
      item["proof"] = fleet.proofs()[usage->proof].name;
      item["covered_until"] = to_rfc3339(usage->covered_until);
      out["chips"][place++].update(item);
    } else if (fleet.was_in_fleet(gpu)) {
      out["missing"].push_back(std::move(item));
    }
  }
  out["proven"] = statement.is_proven() && out["missing"].empty();
  return print_json(out, 2);
}

std::string to_csv(const Statement& statement, std::span<const std::string> notes) {
  constexpr std::string_view line_end = "\r\n";
  Statement part;
  part.options = statement.options;
  const std::string head = to_csv(part);
  std::string out = head.substr(0, head.size() - line_end.size()) + ",note\r\n";
  // A cell may contain a line break, so each row is printed by itself.
  for (const StatementLine& line : statement.lines) {
    part.lines = {line};
    const std::string text = to_csv(part);
    out += text.substr(head.size(), text.size() - head.size() - line_end.size()) + ",\r\n";
  }
  const std::string blanks(static_cast<std::size_t>(std::ranges::count(head, ',')) + 1, ',');
  for (const std::string& note : notes)
    out += blanks + csv_cell(note) + "\r\n";
  return out;
}

}  // namespace daymark::usage
