#include "daymark/usage/job_labels.h"

#include <array>

#include <fmt/format.h>
#include <sys/stat.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json_internal.h"
#include "daymark/crypto/ports.h"
#include "daymark/usage/append_internal.h"

namespace daymark::usage {

namespace {

/// Room for a million jobs a year over several years.
constexpr std::size_t label_file_max = std::size_t{1} << 30U;

ByteView bytes_of(std::string_view text) {
  return {reinterpret_cast<const Byte*>(text.data()), text.size()};  // NOLINT(*-reinterpret-cast)
}

Result<JobLabel> parse_label(std::string_view line) {
  DAYMARK_TRY(const nlohmann::json json, daymark::internal::parse_json(line));
  JobLabel out;
  DAYMARK_TRY(const std::string salt, daymark::internal::text_member(json, "salt"));
  DAYMARK_TRY(out.salt, from_hex_fixed<16>(salt));
  DAYMARK_TRY(out.name, daymark::internal::text_member(json, "name"));
  DAYMARK_TRY(out.user, daymark::internal::text_member(json, "user"));
  DAYMARK_TRY(out.account, daymark::internal::text_member(json, "account"));
  DAYMARK_TRY(out.partition, daymark::internal::text_member(json, "partition"));
  if (json.contains("program")) {
    DAYMARK_TRY(out.program, daymark::internal::text_member(json, "program"));
  }
  if (json.contains("seed")) {
    DAYMARK_TRY(const std::string seed, daymark::internal::text_member(json, "seed"));
    DAYMARK_TRY(out.seed, from_hex_fixed<16>(seed));
  }
  return out;
}

Outcome<std::string> text_of(const std::string& path) {
  struct stat status{};
  if (::stat(path.c_str(), &status) != 0) return std::string();
  return read_text(path, label_file_max);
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
  return json.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

Outcome<JobLabelFile> JobLabelFile::open(std::string path) {
  DAYMARK_TRY(const std::string text, text_of(path));
  const bool is_cut = !text.empty() && text.back() != '\n';
  DAYMARK_CHECK(append_to_file(path, bytes_of(is_cut ? "\n" : "")));
  return JobLabelFile(std::move(path));
}

Outcome<void> JobLabelFile::append(const JobLabel& label) {
  return append_to_file(path_, bytes_of(print_job_label(label)));
}

Outcome<JobLabels> read_job_labels(const std::string& path) {
  DAYMARK_TRY(const std::string text, text_of(path));
  JobLabels out;
  std::size_t number = 0;
  for (std::size_t begin = 0; begin < text.size();) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    const std::string_view line = std::string_view(text).substr(begin, end - begin);
    begin = end + 1;
    ++number;
    // A crash leaves a line without its closing brace.
    if (line.empty() || line.back() != '}') continue;
    const Result<JobLabel> label = parse_label(line);
    if (!label)
      return std::unexpected(Failure(label.error(), path, fmt::format("line {}", number)));
    out.insert_or_assign(job_id(*label), *label);
  }
  return out;
}

}  // namespace daymark::usage
