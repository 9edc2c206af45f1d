#include "daymark/gate/permits/state_directory.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>

#include <sys/fsuid.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daymark/base/bytes.h"
#include "daymark/base/error_table.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/path_exists.h"
#include "daymark/crypto/ports.h"
#include "daymark/gate/permits/errors.h"
#include "daymark/node/job_names.h"
#include "daymark/node/refusals.h"
#include "daymark/tlog/errors.h"

namespace daymark::permits {

namespace {

using nlohmann::json;

constexpr std::size_t state_max = std::size_t{16} << 20U;
constexpr std::uintmax_t log_max = std::uintmax_t{16} << 20U;
constexpr std::array<std::string_view, 4> stage_names{"none", "asked", "frozen", "killed"};

json job_json(const JobRecord& job) {
  json out{{"name", job.name},
           {"id", to_hex(job.id.view())},
           {"chips", job.chips},
           {"until_ms", job.until.value},
           {"stage", stage_names.at(static_cast<std::size_t>(job.stage))}};
  if (job.reason != Errc{}) out["reason"] = std::to_underlying(job.reason);
  return out;
}

Result<JobRecord> job_of(const json& object) {
  JobRecord out;
  DAYMARK_TRY(out.name, required_text_field(object, "name"));
  DAYMARK_TRY(const std::string id, required_text_field(object, "id"));
  DAYMARK_TRY(out.id.bytes, from_hex_fixed<JobId::size>(id));
  DAYMARK_TRY(const std::string stage, required_text_field(object, "stage"));
  const auto* const place = std::ranges::find(stage_names, stage);
  const auto chips = object.find("chips");
  const bool fits = place != stage_names.end() && chips != object.end() && chips->is_array() &&
                    std::ranges::all_of(*chips, [](const json& chip) { return chip.is_string(); });
  if (!fits) return fail(errc::json_malformed);
  out.stage = static_cast<gate::StopStage>(place - stage_names.begin());
  out.chips = chips->get<std::vector<std::string>>();
  DAYMARK_TRY(const json* until, required_field(object, "until_ms"));
  if (!until->is_number_integer()) return fail(errc::json_malformed);
  out.until.value = until->get<std::int64_t>();
  if (const auto reason = object.find("reason"); reason != object.end()) {
    if (!reason->is_number_unsigned()) return fail(errc::json_malformed);
    out.reason = static_cast<Errc>(reason->get<std::uint16_t>());
  }
  return out;
}

Outcome<ByteArray<32>> open_secret(const std::string& path, Random& random) {
  if (!path_exists(path)) {
    DAYMARK_CHECK(write_new_file(path, random.draw<32>(), FileMode::secret));
  }
  DAYMARK_TRY(const std::vector<Byte> bytes, read_secret(path));
  ByteArray<32> out{};
  if (bytes.size() != out.size())
    return refuse(errc::file_not_read, path, "the file has the wrong length");
  std::ranges::copy(bytes, out.begin());
  return out;
}

}  // namespace

std::string print_gate_state(const GateState& state) {
  json jobs = json::array();
  for (const JobRecord& job : state.jobs)
    jobs.push_back(job_json(job));
  const json out{{"open", state.is_open}, {"time_ms", state.time.value}, {"jobs", jobs}};
  return print_json(out, 1) + "\n";
}

Result<GateState> parse_gate_state(const std::string& text) {
  DAYMARK_TRY(const json document, parse_json(text));
  GateState out;
  DAYMARK_TRY(const json* open, required_field(document, "open"));
  DAYMARK_TRY(const json* time, required_field(document, "time_ms"));
  DAYMARK_TRY(const json* jobs, required_field(document, "jobs"));
  const bool fits = open->is_boolean() && time->is_number_integer() && jobs->is_array();
  if (!fits) return fail(errc::json_malformed);
  out.is_open = open->get<bool>();
  out.time.value = time->get<std::int64_t>();
  out.jobs.reserve(jobs->size());
  for (const json& job : *jobs) {
    DAYMARK_TRY(out.jobs.emplace_back(), job_of(job));
  }
  return out;
}

Outcome<GateState> read_gate_state(const installation::Directory& folder) {
  const std::string path = folder.gate() + "/state.json";
  if (!path_exists(path)) return GateState{};
  DAYMARK_TRY(const std::string text, read_text(path, state_max));
  return about(parse_gate_state(text), path);
}

/// The length of a service job's name without its "@UID" suffix (node::user_job_name).
static std::size_t unit_end(const std::string& name) {
  const std::size_t last = name.find_last_not_of("0123456789");
  return name[last] == '@' ? last : name.size();
}

std::optional<JobRecord> job_around(const GateState& state, const std::string& groups) {
  const std::string name = node::job_of_process_groups(groups);
  const auto is_around = [&](const JobRecord& job) {
    constexpr std::string_view service = "service:";
    if (!job.name.starts_with(service)) return job.name == name;
    const std::string group =
        "/" + job.name.substr(service.size(), unit_end(job.name) - service.size());
    return name.empty() && (groups.ends_with(group) || groups.contains(group + "/") ||
                            groups.contains(group + "\n"));
  };
  const auto found = std::ranges::find_if(state.jobs, is_around);
  return found == state.jobs.end() ? std::nullopt : std::optional(*found);
}

AsOwner::AsOwner(const std::string& folder) {
  struct stat about{};
  const bool is_needed =
      ::geteuid() == 0 && ::stat(folder.c_str(), &about) == 0 && about.st_uid != 0;
  if (!is_needed) return;
  group_ = ::setfsgid(about.st_gid);
  user_ = ::setfsuid(about.st_uid);
}

AsOwner::~AsOwner() {
  if (user_ < 0) return;
  ::setfsuid(static_cast<uid_t>(user_));
  ::setfsgid(static_cast<gid_t>(group_));
}

Outcome<StateDirectory> StateDirectory::open(const installation::Directory& folder,
                                             Random& random) {
  const AsOwner owner(folder.root());
  Outcome<tlog::FolderLock> lock = tlog::FolderLock::take(folder.gate());
  if (!lock && lock.error().error.code == errc::folder_locked) {
    return refuse(errc::permits_running, folder.gate());
  }
  if (!lock) return std::unexpected(lock.error());
  if (::chmod(folder.gate().c_str(), 0700) != 0)
    return refuse(errc::file_not_written, folder.gate());
  DAYMARK_CHECK(make_folder(folder.logs()));
  DAYMARK_TRY(const auto secret, open_secret(folder.gate() + "/secret", random));
  return StateDirectory(folder, *std::move(lock), secret);
}

usage::JobLabel StateDirectory::label_of(const std::string& job) const {
  const std::array<ByteView, 3> parts{bytes_of("daymark gate salt v1"), secret_, bytes_of(job)};
  const Digest hash = crypto::sha256(parts);
  usage::JobLabel out;
  std::copy_n(hash.begin(), out.salt.size(), out.salt.begin());
  out.name = job;
  return out;
}

Outcome<void> StateDirectory::keep(const GateState& state) const {
  const AsOwner owner(folder_.root());
  PosixCalls calls;
  return write_file_soon(calls, folder_.gate() + "/state.json", bytes_of(print_gate_state(state)));
}

void StateDirectory::log(const PermitLogEntry& note, UnixMillis time) const {
  append_to_log(folder_, note, time);
}

bool append_to_log(const installation::Directory& directory, const PermitLogEntry& note,
                   UnixMillis time) {
  const AsOwner owner(directory.root());
  const std::string file = directory.log("gate");
  std::error_code none;
  const std::uintmax_t size = std::filesystem::file_size(file, none);
  if (!none && size > log_max) std::filesystem::rename(file, file + ".1", none);
  std::ofstream log(file, std::ios::app);
  log << to_json_line(note, time) << std::flush;
  return log.good();
}

Outcome<bool> StateDirectory::leave(const std::string& chip,
                                    const std::vector<usage::JobLabel>& labels) const {
  const AsOwner owner(folder_.root());
  return node::leave_labels(folder_.refusals(chip), labels);
}

}  // namespace daymark::permits
