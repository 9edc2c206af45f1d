#include "daymark/usage/job_labels.h"

#include <array>

#include <fmt/format.h>

#include "daymark/base/bytes.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/crypto/ports.h"
#include "daymark/usage/append_internal.h"

namespace daymark::usage {

namespace {

constexpr std::string_view label_line_start = R"({"id":")";
/// The file is read in blocks of this size, which is far more than the longest line.
constexpr std::size_t label_block_size = std::size_t{1} << 20U;

Result<JobLabel> parse_label(std::string_view line) {
  DAYMARK_TRY(const nlohmann::json json, parse_json(line));
  JobLabel out;
  DAYMARK_TRY(const std::string salt, required_text_field(json, "salt"));
  DAYMARK_TRY(out.salt, from_hex_fixed<16>(salt));
  DAYMARK_TRY(out.name, required_text_field(json, "name"));
  DAYMARK_TRY(out.user, required_text_field(json, "user"));
  DAYMARK_TRY(out.account, required_text_field(json, "account"));
  DAYMARK_TRY(out.partition, required_text_field(json, "partition"));
  for (const auto& [name, text] : {std::pair{"program", &out.program},
                                   {"namespace", &out.pod_namespace},
                                   {"workload", &out.workload}}) {
    if (!json.contains(name)) continue;
    DAYMARK_TRY(*text, required_text_field(json, name));
  }
  out.from_first_step = json.contains("from_first_step");
  if (json.contains("seed")) {
    DAYMARK_TRY(const std::string seed, required_text_field(json, "seed"));
    DAYMARK_TRY(out.seed, from_hex_fixed<16>(seed));
  }
  return out;
}

bool is_of_another_job(std::string_view line, const std::set<JobId>* jobs) {
  if (jobs == nullptr || !line.starts_with(label_line_start)) return false;
  const auto id =
      from_hex_fixed<JobId::size>(line.substr(label_line_start.size(), 2 * JobId::size));
  return id && !jobs->contains(JobId{*id});
}

Result<void> add_label_line(std::string_view line, const std::set<JobId>* jobs, JobLabels& out) {
  // A crash leaves a line without its closing brace.
  if (!line.ends_with('}') || is_of_another_job(line, jobs)) return ok();
  DAYMARK_TRY(JobLabel label, parse_label(line));
  const JobId id = job_id(label);
  if (jobs == nullptr || jobs->contains(id)) out.insert_or_assign(id, std::move(label));
  return ok();
}

/// `jobs` is null for all jobs.
Outcome<JobLabels> read_label_lines(const std::string& path, const std::set<JobId>* jobs) {
  DAYMARK_TRY(const FileParts file, FileParts::open(path));
  JobLabels out;
  std::size_t number = 0;
  for (std::size_t offset = 0; offset < file.size();) {
    DAYMARK_TRY(const std::vector<Byte> block, file.read(offset, label_block_size));
    if (block.empty()) break;
    std::string_view text = text_of(block);
    if (block.size() == label_block_size && text.contains('\n'))
      text = text.substr(0, text.rfind('\n') + 1);
    offset += text.size();
    for (std::size_t end = 0; !text.empty(); text.remove_prefix(std::min(end + 1, text.size()))) {
      end = std::min(text.find('\n'), text.size());
      ++number;
      if (const Result<void> added = add_label_line(text.substr(0, end), jobs, out); !added)
        return std::unexpected(Failure(added.error(), path, fmt::format("line {}", number)));
    }
  }
  return out;
}

}  // namespace

JobId job_id(const JobLabel& label) {
  const std::array<ByteView, 3> parts{bytes_of("daymark job v1"), label.salt, bytes_of(label.name)};
  const Digest hash = crypto::sha256(parts);
  JobId out;
  std::copy_n(hash.begin(), out.bytes.size(), out.bytes.begin());
  return out;
}

JobLabel bind_label(JobLabel label, const ByteArray<16>& seed) {
  std::string fields;
  for (const std::string* text : {&label.user, &label.account, &label.partition, &label.program})
    fields += fmt::format("{}:{}", text->size(), *text);
  const std::array<ByteView, 3> parts{bytes_of("daymark job salt v1"), seed, bytes_of(fields)};
  std::copy_n(crypto::sha256(parts).begin(), label.salt.size(), label.salt.begin());
  label.seed = seed;
  return label;
}

bool is_bound(const JobLabel& label) {
  return label.seed && !label.name.empty() && bind_label(label, *label.seed).salt == label.salt;
}

std::string_view slurm_job_of(std::string_view name) {
  constexpr std::string_view scheduler = "slurm:";
  for (std::size_t begin = 0; begin < name.size();) {
    const std::size_t end = std::min(name.find('+', begin), name.size());
    const std::string_view part = name.substr(begin, end - begin);
    if (part.starts_with(scheduler)) return part.substr(scheduler.size());
    begin = end + 1;
  }
  return {};
}

std::string print_job_label(const JobLabel& label) {
  nlohmann::json json{{"salt", to_hex(label.salt)},
                      {"name", label.name},
                      {"user", label.user},
                      {"account", label.account},
                      {"partition", label.partition}};
  if (!label.program.empty()) json["program"] = label.program;
  if (label.seed) json["seed"] = to_hex(*label.seed);
  if (!label.pod_namespace.empty()) json["namespace"] = label.pod_namespace;
  if (!label.workload.empty()) json["workload"] = label.workload;
  if (label.from_first_step) json["from_first_step"] = true;
  const std::string members = print_json(json).substr(1);
  return fmt::format("{}{}\",{}\n", label_line_start, to_hex(job_id(label).view()), members);
}

Outcome<JobLabelFile> JobLabelFile::open(std::string path) {
  DAYMARK_TRY(const FileParts file, FileParts::open(path));
  DAYMARK_TRY(const auto last, file.read(std::max<std::size_t>(file.size(), 1) - 1, 1));
  const bool is_cut = !last.empty() && last.front() != '\n';
  DAYMARK_CHECK(append_to_file(path, bytes_of(is_cut ? "\n" : "")));
  return JobLabelFile(std::move(path));
}

Outcome<void> JobLabelFile::append(const JobLabel& label) {
  return append_to_file(path_, bytes_of(print_job_label(label)));
}

Outcome<JobLabels> read_job_labels(const std::string& path) {
  return read_label_lines(path, nullptr);
}

Outcome<JobLabels> read_labels_of(const std::string& path, const std::set<JobId>& jobs) {
  return read_label_lines(path, &jobs);
}

}  // namespace daymark::usage
