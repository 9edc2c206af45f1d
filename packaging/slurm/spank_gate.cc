// A Slurm SPANK plugin that starts GPU tasks on this node only if the governors permit their job,
// and only after the kernel gate has seen it. The script `install` builds it for the site's Slurm.
// It needs only Slurm's headers, and is written in C++17 for the compilers of older systems.
//
// slurmstepd runs the check once for each step, as root, before it starts the tasks. Each task is
// then refused individually, because refusing at any other point would drain the node or make srun
// exit with status 0.

#include <algorithm>
#include <array>
#include <cerrno>
#include <charconv>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <exception>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <slurm/slurm.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

extern "C" {
#include <slurm/spank.h>
// In C++, a constant has internal linkage unless it was first declared extern.
extern const char plugin_name[];
extern const char plugin_type[];
extern const unsigned int plugin_version;
extern const unsigned int spank_plugin_version;
SPANK_PLUGIN(daymark_gate, 1)

// `install` searches the compiled file for this text, to learn which Slurm can load it.
#define DAYMARK_QUOTED(text) #text
#define DAYMARK_VALUE_OF(macro) DAYMARK_QUOTED(macro)
extern const char daymark_built_for[];
const char daymark_built_for[] = "built for Slurm " DAYMARK_VALUE_OF(SLURM_VERSION_NUMBER);
}

namespace {

using Clock = std::chrono::steady_clock;

/// The NAME=VALUE options that follow the plugin's name in plugstack.conf.
struct Settings {
  std::string command = "daymark";
  std::string home = "/var/lib/daymark";
  std::string language = "en";
  std::string jobs = "/run/daymark/jobs";            ///< The job records and the gate's socket.
  std::string scripts = "/usr/share/daymark/slurm";  ///< The directory of job_gres.sh.
  std::string proxy_file = "/etc/default/daymark";
  std::uint32_t seconds = 5;  ///< The timeout for the check, and for each other wait.
  bool strict = false;        ///< Whether to refuse tasks if the check gives no answer.
};

struct Job {
  std::uint32_t id = 0;
  std::uint32_t gpus_here = 0;
  std::uint32_t gpus = 0;  ///< On all nodes.
  bool is_counted = true;  ///< If false, it may have more GPUs.
  /// The device files of all of the node's GPUs, by Slurm's index.
  std::vector<std::string> node_gpus;
};

using Variables = std::map<std::string, std::string>;

/// What the check decided. Slurm gives its callbacks no way to pass state to each other.
struct Decision {
  Settings settings;
  Job job;
  std::string refusal;   ///< Empty if the tasks may start.
  pid_t slurmstepd = 0;  ///< The process that made the decision.
} decision;

std::uint32_t number_in(std::string_view text) {
  std::uint32_t out = 0;
  std::from_chars(text.data(), text.data() + text.size(), out);
  return out;
}

std::vector<std::string> split_list(const std::string& list) {
  std::vector<std::string> out;
  std::istringstream items(list);
  for (std::string item; std::getline(items, item, ',');)
    out.push_back(item);
  return out;
}

Settings read_settings(const std::vector<std::string_view>& words) {
  Settings out;
  const std::map<std::string_view, std::string*> texts{
      {"command", &out.command}, {"home", &out.home},       {"language", &out.language},
      {"jobs", &out.jobs},       {"scripts", &out.scripts}, {"proxy_file", &out.proxy_file}};
  for (const std::string_view word : words) {
    const std::size_t mark = std::min(word.find('='), word.size());
    const std::string_view name = word.substr(0, mark);
    const std::string value(word.substr(std::min(mark + 1, word.size())));
    if (const auto text = texts.find(name); text != texts.end()) {
      *text->second = value;
    } else if (name == "seconds" && number_in(value) > 0) {
      out.seconds = number_in(value);
    } else if (word == "strict") {
      out.strict = true;
    } else {
      slurm_error("daymark: plugstack.conf: no such option: %s", std::string(word).c_str());
    }
  }
  return out;
}

/// Reads NAME=VALUE lines. A value may be enclosed in quotation marks.
Variables read_variables(std::istream& lines) {
  Variables out;
  for (std::string line; std::getline(lines, line);) {
    const std::size_t begin = line.find_first_not_of(" \t");
    const std::size_t sign = line.find('=');
    if (sign == std::string::npos) continue;
    std::string value = line.substr(sign + 1, line.find_last_not_of(" \t\r") - sign);
    const bool is_quoted =
        value.size() > 1 && (value[0] == '"' || value[0] == '\'') && value.back() == value[0];
    out[line.substr(begin, sign - begin)] = is_quoted ? value.substr(1, value.size() - 2) : value;
  }
  return out;
}

std::vector<char*> pointers_to(std::vector<std::string>& words) {
  std::vector<char*> out;
  out.reserve(words.size() + 1);
  for (std::string& word : words)
    out.push_back(word.data());
  out.push_back(nullptr);
  return out;
}

/// Makes the child close every descriptor above the standard three. glibc has a function for this
/// only from 2.34 on. Returns false if the descriptors cannot be listed.
bool close_other_descriptors(posix_spawn_file_actions_t& files) {
  DIR* const listing = opendir("/proc/self/fd");
  if (listing == nullptr) return false;
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no other thread uses this stream
  while (const dirent* const entry = readdir(listing)) {
    const std::string_view name = entry->d_name;
    int descriptor = -1;
    std::from_chars(name.data(), name.data() + name.size(), descriptor);
    if (descriptor > STDERR_FILENO) posix_spawn_file_actions_addclose(&files, descriptor);
  }
  closedir(listing);
  return true;
}

/// The child does not inherit slurmstepd's signal settings, descriptors or environment. Returns -1
/// if it could not be started.
pid_t start(std::vector<std::string> words, std::vector<std::string> environment, int output) {
  posix_spawn_file_actions_t files{};
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
  posix_spawn_file_actions_adddup2(&files, output, STDERR_FILENO);
  if (!close_other_descriptors(files)) {
    posix_spawn_file_actions_destroy(&files);
    return -1;
  }
  sigset_t none{};
  sigset_t all{};
  sigemptyset(&none);
  sigfillset(&all);
  posix_spawnattr_t how{};
  posix_spawnattr_init(&how);
  posix_spawnattr_setsigmask(&how, &none);
  posix_spawnattr_setsigdefault(&how, &all);
  posix_spawnattr_setflags(&how, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
  pid_t child = -1;
  const int failed = posix_spawnp(&child, words.front().c_str(), &files, &how,
                                  pointers_to(words).data(), pointers_to(environment).data());
  posix_spawnattr_destroy(&how);
  posix_spawn_file_actions_destroy(&files);
  return failed == 0 ? child : -1;
}

std::string read_until(int input, Clock::time_point end) {
  std::string out;
  std::array<char, 4096> part{};
  pollfd ready{input, POLLIN, 0};
  while (Clock::now() < end) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(end - Clock::now());
    if (poll(&ready, 1, static_cast<int>(left.count())) <= 0) continue;
    const ssize_t size = read(input, part.data(), part.size());
    if (size < 0 && (errno == EINTR || errno == EAGAIN)) continue;
    if (size <= 0) break;
    out.append(part.data(), static_cast<std::size_t>(size));
  }
  return out;
}

void wait_until(pid_t child, Clock::time_point end) {
  while (waitpid(child, nullptr, WNOHANG) == 0) {
    if (Clock::now() >= end) kill(child, SIGKILL);
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
}

/// Runs a program and returns its output. It is killed after the timeout.
std::string run_for_output(std::vector<std::string> words, std::vector<std::string> environment,
                           const Settings& settings) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return {};
  const Clock::time_point end = Clock::now() + std::chrono::seconds(settings.seconds);
  environment.emplace_back("PATH=/usr/bin:/bin");
  const pid_t child = start(std::move(words), std::move(environment), ends[1]);
  close(ends[1]);
  std::string out;
  if (child > 0) {
    out = read_until(ends[0], end);
    wait_until(child, end);
  }
  close(ends[0]);
  return out;
}

/// The value of a string field, or an empty string. Daymark's messages contain no quotation marks.
std::string_view json_field(std::string_view json, std::string_view name) {
  const std::size_t key = json.find(name);
  const std::size_t begin = json.find('"', std::min(key, json.size()) + name.size());
  const std::size_t end = json.find('"', std::min(begin, json.size()) + 1);
  const bool is_there = key < json.size() && end < json.size();
  return is_there ? json.substr(begin + 1, end - begin - 1) : std::string_view();
}

std::uint32_t number_in_job(spank_t spank, const char* name) {
  std::array<char, 32> text{};
  const bool known = spank_getenv(spank, name, text.data(), text.size()) == ESPANK_SUCCESS;
  return known ? number_in(text.data()) : 0;
}

/// Counts a job that the prolog did not count. Slurm overwrites the GPU count in the job's
/// environment, so it can be trusted. It overwrites the node count only for batch scripts, so the
/// environment may raise that number but not lower it.
Variables count_without_record(spank_t spank, std::uint32_t job, const Settings& settings) {
  std::uint32_t step_nodes = 0;
  spank_get_item(spank, S_JOB_NNODES, &step_nodes);
  const std::uint64_t gpus = number_in_job(spank, "SLURM_GPUS_ON_NODE");
  const std::uint64_t nodes =
      std::max({1U, step_nodes, number_in_job(spank, "SLURM_JOB_NUM_NODES")});
  std::vector<std::string> environment{
      "SLURM_JOB_ID=" + std::to_string(job), "SLURM_GPUS_ON_NODE=" + std::to_string(gpus),
      "SLURM_JOB_NUM_NODES=" + std::to_string(nodes), "DAYMARK_JOBS=" + settings.jobs};
  // These come from slurmstepd's own environment, which the user cannot change.
  for (const std::string name : {"SLURM_CONF", "SLURMD_NODENAME"}) {
    // NOLINTNEXTLINE(concurrency-mt-unsafe): slurmstepd sets them before it starts threads
    if (const char* const value = std::getenv(name.c_str())) {
      environment.push_back(std::string(name).append("=").append(value));
    }
  }
  std::istringstream output(
      run_for_output({settings.scripts + "/job_gres.sh"}, std::move(environment), settings));
  Variables out = read_variables(output);
  if (gpus > 0) {
    const std::string total = std::to_string(std::min<std::uint64_t>(gpus * nodes, INT32_MAX));
    if (out.try_emplace("DAYMARK_CHIPS_HERE", std::to_string(gpus)).second) {
      out["DAYMARK_CHIPS"] = total;
    }
  }
  return out;
}

/// The prolog's record describes the whole job, and only root can write it.
Job read_job(spank_t spank, const Settings& settings) {
  Job out;
  spank_get_item(spank, S_JOB_ID, &out.id);
  std::ifstream record(settings.jobs + "/slurm-" + std::to_string(out.id));
  Variables counts = read_variables(record);
  if (counts["DAYMARK_CHIPS_HERE"].empty()) counts = count_without_record(spank, out.id, settings);
  out.is_counted = !counts["DAYMARK_CHIPS_HERE"].empty();
  out.gpus_here = number_in(counts["DAYMARK_CHIPS_HERE"]);
  out.gpus = std::max(out.gpus_here, number_in(counts["DAYMARK_CHIPS"]));
  out.node_gpus = split_list(counts["DAYMARK_NODE_GPUS"]);
  return out;
}

/// The cluster quota service may be reachable only through the proxy that Daymark's services use.
std::vector<std::string> environment_of_check(const Settings& settings) {
  std::ifstream file(settings.proxy_file);
  const Variables defaults = read_variables(file);
  std::vector<std::string> out{"DAYMARK_HOME=" + settings.home};
  for (const char* const name :
       {"HTTPS_PROXY", "HTTP_PROXY", "NO_PROXY", "https_proxy", "http_proxy", "no_proxy"}) {
    const auto found = defaults.find(name);
    if (found != defaults.end()) out.push_back(found->first + "=" + found->second);
  }
  return out;
}

/// Returns the refusal message for a job that could not be checked, or an empty string.
std::string unchecked(const Job& job, const Settings& settings, const std::string& reason) {
  slurm_info("daymark: job %u with %u GPUs here %s: %s", job.id, job.gpus_here,
             settings.strict ? "is refused" : "starts unchecked", reason.c_str());
  return settings.strict ? "Could not check whether the job is permitted: " + reason : "";
}

std::string ask(const Job& job, std::uint32_t gpus_here, const Settings& settings) {
  return run_for_output(
      {settings.command, "gate", "ask", "--chips", std::to_string(job.gpus), "--here",
       std::to_string(gpus_here), "--may-share", "--job", "slurm:" + std::to_string(job.id),
       "--gate", "slurm", "--lang", settings.language, "--json"},
      environment_of_check(settings), settings);
}

/// The machine has more GPUs than Daymark governs. That is not a refusal by a governor.
bool lacks_governors(const std::string& answer) {
  return answer.find("\"admission_chips\"") != std::string::npos;
}

/// Returns the refusal message, or an empty string if the tasks may start.
std::string check_job(const Job& job, const Settings& settings) {
  if (!job.is_counted) return unchecked(job, settings, "its GRES could not be counted");
  if (job.gpus_here == 0) return {};
  std::string answer = ask(job, job.gpus_here, settings);
  if (lacks_governors(answer)) {
    // The licences of the governed GPUs still limit the job's size.
    std::string about_size = ask(job, 0, settings);
    if (json_field(about_size, "\"verdict\":") == "refused") answer = std::move(about_size);
  }
  const std::string_view verdict = json_field(answer, "\"verdict\":");
  if (verdict == "permitted") return {};
  std::string reason(json_field(answer, "\"text\":"));
  if (verdict == "refused" && !lacks_governors(answer)) {
    reason.append(" ").append(json_field(answer, "\"note\":"));
    return std::to_string(job.gpus) + " GPUs: " + reason;
  }
  return unchecked(job, settings, reason.empty() ? "no answer from " + settings.command : reason);
}

/// The kernel gate closes a connection to its socket when it has handled every job that exists.
/// Returns false on a timeout. If no gate is running, there is nothing to wait for.
bool wait_for_kernel_gate(const Settings& settings) {
  const std::string path = settings.jobs + "/gate.sock";
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  if (path.size() >= sizeof address.sun_path) return true;
  path.copy(address.sun_path, path.size());
  const Clock::time_point end = Clock::now() + std::chrono::seconds(settings.seconds);
  const int gate = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (gate < 0) return true;
  while (Clock::now() < end) {
    if (connect(gate, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0) {
      read_until(gate, end);
      break;
    }
    if (errno != EAGAIN) break;  // EAGAIN means that the gate's queue is full.
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  close(gate);
  return Clock::now() < end;
}

/// A device program causes EPERM, whereas file permissions cause EACCES.
bool is_refused(const std::string& device) {
  return access(device.c_str(), R_OK) != 0 && errno == EPERM;
}

/// Converts a list of Slurm's indexes to positions among the GPUs that this process may open. The
/// list is returned unchanged if it has a UUID or a refused GPU. With ConstrainDevices=yes it is
/// already 0,1,..., which therefore never changes.
std::string renumbered(const std::string& list, const std::vector<std::string>& node_gpus) {
  std::string out;
  for (const std::string& item : split_list(list)) {
    const std::uint32_t index = number_in(item);
    if (item != std::to_string(index) || index >= node_gpus.size()) return list;
    const auto gpu = node_gpus.begin() + index;
    if (is_refused(*gpu)) return list;
    if (!out.empty()) out += ',';
    out += std::to_string(index - std::count_if(node_gpus.begin(), gpu, is_refused));
  }
  return out;
}

bool has_tasks(spank_t spank) {
  std::uint32_t step = 0;
  spank_get_item(spank, S_JOB_STEPID, &step);
  return step != SLURM_EXTERN_CONT;
}

bool is_first_task(spank_t spank) {
  int task = 0;
  spank_get_item(spank, S_TASK_ID, &task);
  return task == 0;
}

}  // namespace

extern "C" {

/// Runs the check. srun, sbatch and salloc also load the plugin, but have nothing to check.
int slurm_spank_init_post_opt(spank_t spank, int count, char* words[]) {
  if (spank_remote(spank) != 1 || !has_tasks(spank)) return ESPANK_SUCCESS;
  try {
    decision.slurmstepd = getpid();
    decision.settings = read_settings(std::vector<std::string_view>(words, words + count));
    decision.job = read_job(spank, decision.settings);
    decision.refusal = check_job(decision.job, decision.settings);
  } catch (const std::exception& failed) {
    slurm_error("daymark: %s", failed.what());
  }
  return ESPANK_SUCCESS;
}

/// Waits for the job's permit. At this point the job's cgroup exists, and no task runs until this
/// has returned for all of them.
int slurm_spank_task_post_fork(spank_t spank, int /*count*/, char* /*words*/[]) {
  if (decision.job.gpus_here == 0 || !decision.refusal.empty()) return ESPANK_SUCCESS;
  try {
    if (is_first_task(spank) && !wait_for_kernel_gate(decision.settings)) {
      slurm_error("daymark: the kernel gate did not answer, so opening a GPU may fail at first");
    }
  } catch (const std::exception& failed) {
    slurm_error("daymark: %s", failed.what());
  }
  return ESPANK_SUCCESS;
}

/// Refuses the task, in the task's own process. Slurm ignores what an `optional` plugin returns, so
/// this ends the process. The plugin can therefore be `optional`, and Slurm still starts if an
/// upgrade leaves it unable to load the plugin.
int slurm_spank_task_init_privileged(spank_t spank, int /*count*/, char* /*words*/[]) {
  if (decision.refusal.empty()) return ESPANK_SUCCESS;
  if (is_first_task(spank)) slurm_error("daymark: %s", decision.refusal.c_str());
  if (getpid() != decision.slurmstepd) _exit(1);
  return -1;
}

/// The vendors' runtimes number only the GPUs that they can open, and a permit opens only the job's
/// own. This runs in the task's process and cgroup, after the wait for the permit, and after Slurm
/// has applied --gpu-bind to the variables.
int slurm_spank_task_init(spank_t spank, int /*count*/, char* /*words*/[]) {
  try {
    for (const char* const name :
         {"CUDA_VISIBLE_DEVICES", "ROCR_VISIBLE_DEVICES", "GPU_DEVICE_ORDINAL"}) {
      std::array<char, 4096> list{};
      if (spank_getenv(spank, name, list.data(), list.size()) != ESPANK_SUCCESS) continue;
      spank_setenv(spank, name, renumbered(list.data(), decision.job.node_gpus).c_str(), 1);
    }
  } catch (const std::exception& failed) {
    slurm_error("daymark: %s", failed.what());
  }
  return ESPANK_SUCCESS;
}
}
