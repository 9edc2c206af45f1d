// Slurm's SPANK plugin: tasks with GPUs start on this node while Daymark's chips permit their job.
// docs/guides/slurm.md tells how to install it. It needs Slurm's headers alone:
//
//   g++ -std=c++20 -O2 -fPIC -shared -static-libstdc++ spank_gate.cc -o spank_gate.so
//
// slurmstepd asks once a step, as root, before it starts the tasks; each task is then refused by
// itself. Refusing anywhere else would drain the node, or end srun with status 0.

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <exception>
#include <span>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include <fcntl.h>
#include <poll.h>
#include <slurm/slurm.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

extern "C" {
#include <slurm/spank.h>
// In C++ a constant is nobody else's unless it was declared before.
extern const char plugin_name[];
extern const char plugin_type[];
extern const unsigned int plugin_version;
extern const unsigned int spank_plugin_version;
SPANK_PLUGIN(daymark_gate, 1)
}

namespace {

using Clock = std::chrono::steady_clock;

/// What follows the plugin's name in plugstack.conf, as NAME=VALUE.
struct Settings {
  std::string command = "daymark";
  std::string home = "/var/lib/daymark";
  std::string language = "en";
  std::uint32_t seconds = 5;  ///< to answer in
  bool strict = false;        ///< whether tasks are refused where nobody answers
};

struct Step {
  std::uint32_t job = 0;
  std::uint32_t gpus = 0;   ///< on this node
  std::uint32_t nodes = 1;  ///< of the whole job
};

/// What the tasks of this step are told instead of starting; empty: they start.
std::string refusal;

std::uint32_t number_in(std::string_view text) {
  std::uint32_t out = 0;
  std::from_chars(text.data(), text.data() + text.size(), out);
  return out;
}

Settings read_settings(std::span<char*> words) {
  Settings out;
  for (const std::string_view word : words) {
    const std::size_t mark = std::min(word.find('='), word.size());
    const std::string_view name = word.substr(0, mark);
    const std::string value(word.substr(std::min(mark + 1, word.size())));
    if (name == "command") {
      out.command = value;
    } else if (name == "home") {
      out.home = value;
    } else if (name == "language") {
      out.language = value;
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

std::uint32_t number_in_job(spank_t spank, const char* name) {
  std::array<char, 32> text{};
  const bool known = spank_getenv(spank, name, text.data(), text.size()) == ESPANK_SUCCESS;
  return known ? number_in(text.data()) : 0;
}

/// Slurm itself writes the number of GPUs over whatever the job's environment held. The number of
/// nodes it writes for batch scripts alone: others may raise it, not lower it.
Step read_step(spank_t spank) {
  Step out;
  std::uint32_t nodes = 0;
  spank_get_item(spank, S_JOB_ID, &out.job);
  spank_get_item(spank, S_JOB_NNODES, &nodes);
  out.gpus = number_in_job(spank, "SLURM_GPUS_ON_NODE");
  out.nodes = std::max({1U, nodes, number_in_job(spank, "SLURM_JOB_NUM_NODES")});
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

/// What slurmstepd set up for itself stays with it: signals, descriptors, environment. -1 where
/// nothing was started.
pid_t start(std::vector<std::string> words, std::vector<std::string> environment, int output) {
  posix_spawn_file_actions_t files{};
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_addopen(&files, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
  posix_spawn_file_actions_adddup2(&files, output, STDERR_FILENO);
  posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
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

/// What the program prints until it ends, or is killed.
std::string said_by(std::vector<std::string> words, const Settings& settings) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return {};
  const Clock::time_point end = Clock::now() + std::chrono::seconds(settings.seconds);
  const pid_t child =
      start(std::move(words), {"PATH=/usr/bin:/bin", "DAYMARK_HOME=" + settings.home}, ends[1]);
  close(ends[1]);
  std::string out;
  if (child > 0) {
    out = read_until(ends[0], end);
    wait_until(child, end);
  }
  close(ends[0]);
  return out;
}

/// The text of a member, or nothing. Daymark's own sentences have no quotes within.
std::string_view member(std::string_view json, std::string_view name) {
  const std::size_t key = json.find(name);
  const std::size_t begin = json.find('"', std::min(key, json.size()) + name.size());
  const std::size_t end = json.find('"', std::min(begin, json.size()) + 1);
  const bool is_there = key < json.size() && end < json.size();
  return is_there ? json.substr(begin + 1, end - begin - 1) : std::string_view();
}

/// Empty where the tasks may start.
std::string judge(const Step& step, const Settings& settings) {
  const std::string said = said_by(
      {settings.command, "gate", "ask", "--chips", std::to_string(step.gpus * step.nodes), "--here",
       std::to_string(step.gpus), "--may-share", "--job", "slurm:" + std::to_string(step.job),
       "--gate", "slurm", "--lang", settings.language, "--json"},
      settings);
  const std::string_view verdict = member(said, "\"verdict\":");
  if (verdict == "permitted") return {};
  std::string reason(member(said, "\"text\":"));
  // The machine has more GPUs than Daymark governs: no chip said a word.
  const bool is_told =
      verdict == "refused" && said.find("\"admission_chips\"") == std::string::npos;
  if (is_told) {
    const std::string gpus = std::to_string(step.gpus * step.nodes);
    return gpus + " GPUs: " + reason.append(" ").append(member(said, "\"note\":"));
  }
  if (reason.empty()) reason = "no answer from " + settings.command;
  slurm_info("daymark: job %u with %u GPUs here %s: %s", step.job, step.gpus,
             settings.strict ? "is refused" : "starts unchecked", reason.c_str());
  return settings.strict ? "Could not check whether the job is permitted: " + reason : "";
}

bool has_tasks(spank_t spank) {
  std::uint32_t step = 0;
  spank_get_item(spank, S_JOB_STEPID, &step);
  return step != SLURM_EXTERN_CONT;
}

}  // namespace

extern "C" {

/// Asks. srun, sbatch and salloc load the plugin as well, and have nothing to ask.
int slurm_spank_init_post_opt(spank_t spank, int count, char* words[]) {
  if (spank_remote(spank) != 1 || !has_tasks(spank)) return ESPANK_SUCCESS;
  try {
    const Step step = read_step(spank);
    const std::span given(words, static_cast<std::size_t>(count));
    if (step.gpus > 0) refusal = judge(step, read_settings(given));
  } catch (const std::exception& failed) {
    slurm_error("daymark: %s", failed.what());
  }
  return ESPANK_SUCCESS;
}

/// Refuses. Slurm takes none but negative values for that.
int slurm_spank_task_init_privileged(spank_t spank, int /*count*/, char* /*words*/[]) {
  if (refusal.empty()) return ESPANK_SUCCESS;
  int task = 0;
  spank_get_item(spank, S_TASK_ID, &task);
  if (task == 0) slurm_error("daymark: %s", refusal.c_str());
  return -1;
}
}
