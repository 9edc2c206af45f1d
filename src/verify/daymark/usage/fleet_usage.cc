#include "daymark/usage/fleet_usage.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "daymark/base/csv_cell.h"
#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/usage/statement_columns.h"
#include "daymark/usage/statement_tally_internal.h"

namespace daymark::usage {
namespace {

Result<FleetGpu> parse_fleet_gpu(const nlohmann::json& item) {
  const auto text = [&](const char* name) { return sanitise(text_field(item, name)); };
  FleetGpu out;
  DAYMARK_TRY(const std::string id, required_text_field(item, "chip"));
  DAYMARK_TRY(out.id.bytes, from_hex_fixed<ChipId::size>(id));
  const std::string host = text("host");
  out.host = host.empty() ? std::string(not_known) : host;
  out.name = host.empty() ? id : host + "/" + text("name");
  out.is_simulated = text("model").starts_with("simulated");
  out.is_retired = json_field(item, "released") == true;
  return out;
}

auto rank_of_usage(const GpuUsage& usage) {
  const ChipCoverage& chip = usage.statement.chips.front();
  return std::tuple(chip.is_complete, chip.kept, usage.covered_until);
}

}  // namespace

Result<std::vector<FleetGpu>> parse_fleet_gpus(std::string_view json) {
  DAYMARK_TRY(const nlohmann::json page, parse_json(json));
  if (!json_field(page, "items").is_array()) return fail(errc::json_malformed);
  std::vector<FleetGpu> out;
  std::map<std::string, std::size_t> uses;
  for (const nlohmann::json& item : page["items"]) {
    DAYMARK_TRY(out.emplace_back(), parse_fleet_gpu(item));
    ++uses[out.back().name];
  }
  // A reinstalled host gives its new GPUs the names of the retired ones.
  for (FleetGpu& gpu : out) {
    if (uses[gpu.name] > 1) gpu.name = to_hex(gpu.id.view());
  }
  return out;
}

Result<void> add_memberships(std::string_view json, std::span<FleetGpu> gpus) {
  DAYMARK_TRY(const nlohmann::json page, parse_json(json));
  if (!json_field(page, "items").is_array()) return fail(errc::json_malformed);
  std::map<ChipId, TimeRange> ranges;
  for (const nlohmann::json& item : page["items"]) {
    DAYMARK_TRY(const std::string id, required_text_field(item, "chip"));
    DAYMARK_TRY(const auto chip, from_hex_fixed<ChipId::size>(id));
    TimeRange& range = ranges[ChipId{chip}];
    for (const auto& [name, time] : {std::pair{"joined", &range.start}, {"until", &range.end}}) {
      DAYMARK_TRY(const std::string text, required_text_field(item, name));
      DAYMARK_TRY(*time, from_rfc3339(text));
    }
  }
  for (FleetGpu& gpu : gpus) {
    // The log does not have the day on which a GPU was transferred from another fleet.
    const auto found = ranges.find(gpu.id);
    if (found != ranges.end() && found->second.start != UnixMillis{}) gpu.in_fleet = found->second;
  }
  return ok();
}

FleetUsage::FleetUsage(std::vector<FleetGpu> gpus, std::string month)
    : gpus_(std::move(gpus)), has_month_(!month.empty()) {
  if (has_month_) month_ = std::move(month);
  std::ranges::sort(gpus_, {}, [](const FleetGpu& gpu) { return std::tie(gpu.host, gpu.name); });
  std::set<ChipId> seen;
  std::erase_if(gpus_, [&](const FleetGpu& gpu) { return !seen.insert(gpu.id).second; });
  for (std::size_t i = 0; i < gpus_.size(); ++i)
    places_[gpus_[i].id] = i;
}

Outcome<void> FleetUsage::add(const std::string& name, ByteView file) {
  Result<UsageProof> proof = verify_usage_proof(file);
  if (proof && !has_month_ && month_.value_or(proof->month) != proof->month) {
    return refuse(errc::usage_wrong, name,
                  "This proof is for a different period from the others. Choose one with --month.");
  }
  ProofFile& added = proofs_.emplace_back(ProofFile{name, crypto::sha256(file), {}, {}, {}});
  if (!proof) {
    added.refusal = proof.error();
    return {};
  }
  if (!month_) month_ = proof->month;
  // A proof's labels apply only to its own records.
  UsageProof single{proof->month, std::vector<ProvenRecords>(1), std::move(proof->labels)};
  for (ProvenRecords& chip : proof->chips) {
    const auto place = places_.find(chip.id);
    (place == places_.end() ? added.others : added.signers).push_back(chip.id);
    if (place == places_.end()) continue;
    single.chips.front() = std::move(chip);
    DAYMARK_CHECK(about(add_gpu(gpus_[place->second], single), name));
  }
  return {};
}

Result<void> FleetUsage::add_gpu(const FleetGpu& gpu, UsageProof& single) {
  ProvenRecords& chip = single.chips.front();
  chip.chip.name = gpu.name;
  StatementOptions all;
  for (const StatementColumn& column : statement_columns())
    all.*column.asked = true;
  all.month = month_.value_or("");
  DAYMARK_TRY(Statement statement, state_proof(single, all));
  for (StatementLine& line : statement.lines)
    line.host = gpu.host;
  if (std::optional<GpuTime>& time = statement.chips.front().time; time && gpu.in_fleet) {
    // The lines include what the GPU did while it waited for its enrolment.
    TimeRange range = *gpu.in_fleet;
    if (!chip.chip.records.empty()) {
      range = {std::min(range.start, chip.chip.records.front().start),
               std::max(range.end, chip.chip.records.back().end)};
    }
    time = internal::divide_time(chip.chip.records, within_period(range));
  }
  GpuUsage usage{proofs_.size() - 1, std::move(statement),
                 signed_labels(chip, single.labels, all.month), chip.covered_until()};
  const GpuUsage* const known = usage_of(gpu.id);
  if (known == nullptr || rank_of_usage(*known) < rank_of_usage(usage)) {
    usage_.insert_or_assign(gpu.id, std::move(usage));
  }
  return ok();
}

Result<Statement> FleetUsage::statement(StatementOptions options) const {
  Statement out;
  out.options = std::move(options);
  out.options.month = month_.value_or("");
  const std::vector<StatementColumn> columns = columns_asked(out.options);
  std::map<internal::LineKey, StatementLine> lines;
  for (const FleetGpu& gpu : gpus_) {
    const GpuUsage* const usage = usage_of(gpu.id);
    if (usage == nullptr) continue;
    const Statement& part = usage->statement;
    out.chips.push_back(part.chips.front());
    out.refusals.insert(out.refusals.end(), part.refusals.begin(), part.refusals.end());
    out.openings.insert(out.openings.end(), part.openings.begin(), part.openings.end());
    DAYMARK_TRY(out.total, ledger::add(out.total, part.total));
    for (const StatementLine& line : part.lines) {
      StatementLine group;
      for (const StatementColumn& column : columns)
        group.*column.text = line.*column.text;
      StatementLine& sum = lines.try_emplace(internal::key_of(group), group).first->second;
      sum.records += line.records;
      DAYMARK_TRY(sum.use, ledger::add(sum.use, line.use));
    }
  }
  for (auto& [key, line] : lines)
    out.lines.push_back(std::move(line));
  out.time = total_time();
  std::ranges::stable_sort(out.refusals, {}, [](const auto& one) { return one.what.when; });
  return out;
}

const GpuUsage* FleetUsage::usage_of(const ChipId& gpu) const {
  const auto found = usage_.find(gpu);
  return found == usage_.end() ? nullptr : &found->second;
}

std::vector<FleetGpu> FleetUsage::counted_from(std::size_t proof) const {
  std::vector<FleetGpu> out;
  for (const ChipId& id : proofs_[proof].signers) {
    if (usage_.at(id).proof == proof) out.push_back(gpus_[places_.at(id)]);
  }
  return out;
}

SignedLabels FleetUsage::labels() const {
  SignedLabels out;
  for (const auto& [id, usage] : usage_) {
    for (const auto& [job, is_signed] : usage.labels)
      out.try_emplace(job, true).first->second &= is_signed;
  }
  return out;
}

TimeRange FleetUsage::within_period(const TimeRange& time) const {
  const std::optional<Month> month = month_named(month_.value_or(""));
  return month ? time.within({month->begin, month->end}) : time;
}

std::optional<GpuTime> FleetUsage::total_time() const {
  GpuTime out;
  for (const FleetGpu& gpu : gpus_) {
    std::optional<GpuTime> time;
    if (gpu.in_fleet) time = GpuTime{{}, {}, within_period(*gpu.in_fleet).length()};
    if (const GpuUsage* const usage = usage_of(gpu.id)) time = usage->statement.chips.front().time;
    if (!time) return std::nullopt;
    out.add(*time);
  }
  return out;
}

bool FleetUsage::was_in_fleet(const FleetGpu& gpu) const {
  return !gpu.in_fleet || !month_named(month_.value_or("")) ||
         !within_period(*gpu.in_fleet).empty();
}

bool FleetUsage::reaches_end(const FleetGpu& gpu) const {
  const GpuUsage* const usage = usage_of(gpu.id);
  if (usage == nullptr) return false;
  const std::optional<UnixMillis>& up_to = usage->statement.chips.front().up_to;
  return !up_to || (gpu.is_retired && gpu.in_fleet && *up_to >= gpu.in_fleet->end);
}

bool FleetUsage::is_complete() const {
  return std::ranges::all_of(gpus_, [&](const FleetGpu& gpu) {
    return !was_in_fleet(gpu) ||
           (reaches_end(gpu) && usage_of(gpu.id)->statement.chips.front().is_complete);
  });
}

bool FleetUsage::has_refused_proof() const {
  return std::ranges::any_of(proofs_, [](const ProofFile& one) { return one.refusal.has_value(); });
}

bool FleetUsage::is_simulated() const {
  return std::ranges::any_of(
      gpus_, [&](const FleetGpu& gpu) { return gpu.is_simulated && usage_.contains(gpu.id); });
}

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
