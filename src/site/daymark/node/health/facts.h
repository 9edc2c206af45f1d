// Collects what the health checks need to know about an installation. Collecting changes nothing,
// and contacts only the authority in the settings and the servers that its charter lists.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/agent/agent.h"
#include "daymark/authority/health/expiries.h"
#include "daymark/authority/health/problems.h"
#include "daymark/authority/protocol/gate_opening.h"
#include "daymark/node/health/gate_facts.h"
#include "daymark/node/health/probes.h"
#include "daymark/node/health/problem.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"

namespace daymark::health {

enum class Depth : unsigned char {
  quick,  ///< For `daymark status`: local files, the governors and the authority.
  full,   ///< Also ports, driver, clock, witnesses, mirrors, beacons, backup and the GPUs' states.
};

struct GpuFacts {
  installation::ContextChip chip;
  Outcome<agent::AgentState> state;  ///< The governor's status, with the agent's last report.
  std::optional<Translated> pending_reason;  ///< Why enrolment failed, if it did.
  bool is_declined = false;                  ///< An operator has declined its enrolment.
};

struct AuthorityAddress {
  std::string url;
  net::HttpAccess access;
};

struct AuthorityFacts {
  std::string url;
  Outcome<void> reached;
  std::string last_log_line;  ///< From the log of a local authority that was not reached.
  bool rejects_credential = false;
  bool uses_key = false;  ///< Whether this machine logs in with a party's key.
  Millis clock_ahead;     ///< How far this machine's clock is certainly ahead; negative if behind.
  authority::ProblemReport report;
  std::vector<Byte> charter;  ///< The charter in force, or empty if it is unknown.
  std::string helpers;        ///< The addresses that witnesses and beacons have announced.
};

/// A server that did not respond.
struct PeerFault {
  Check check = Check::witnesses;  ///< Check::service for the server that this machine runs.
  std::string name;
  std::string address;    ///< Empty for a beacon that has announced none.
  bool is_local = false;  ///< It runs on this machine.
};

struct KeyFault {
  std::string file;
  enum class Kind : unsigned char { missing, exposed, damaged, signer_missing } kind;
};

struct Facts {
  std::string directory;
  std::string host;
  Depth depth = Depth::quick;
  UnixMillis now;
  /// Empty in a party's directory, which has only the authority's address.
  std::optional<installation::Settings> settings;
  bool is_running = false;
  bool is_trial = false;
  bool is_released = false;  ///< The machine has GPUs, and all of them have been released.
  Outcome<std::uint64_t> free_bytes;
  std::optional<std::uint16_t> used_port;
  /// The next four are collected only on a host, at Depth::full.
  std::vector<device::PciAccelerator> pci_bus;
  std::vector<DeviceFile> device_files;
  std::vector<DriverFacts> drivers;  ///< Empty unless the installation uses the vendors' libraries.
  std::vector<catalog::DevicePeak> peaks;  ///< Of the real GPUs that are not retired.
  bool has_real_gpus = false;              ///< Retired GPUs do not count.
  std::vector<Failure> missed_gpus;        ///< Why the running service cannot reach a GPU.
  std::vector<KeyFault> keys;
  std::vector<GpuFacts> gpus;
  UnixMillis signed_time;  ///< The latest time that a GPU knows to have passed, or 0.
  AuthorityFacts authority;
  std::vector<PeerFault> peers;
  std::optional<authority::GateOpening> gate_opening;  ///< The latest, which may be over.
  GateFacts gate;
  std::vector<authority::Expiry> expiries;    ///< Empty if the charter in force is unknown.
  std::vector<std::string> watcher_failures;  ///< One for each destination that is failing.

  [[nodiscard]] bool is_first_machine() const { return settings && !settings->joined; }
};

/// Queries one GPU of the installation.
[[nodiscard]] GpuFacts gpu_facts(const installation::Directory& directory,
                                 const installation::ContextChip& chip, const Probes& probes);

/// A denial reaches a GPU only with its next renewal, but the time to appeal is already running.
/// This adds the denials that the authority has logged. It adds nothing if that is unreachable.
void add_logged_denials(const AuthorityAddress& authority, std::span<GpuFacts> gpus,
                        const Probes& probes);

/// The installation's authority. The credential is empty if it can't be read.
[[nodiscard]] AuthorityAddress authority_of(const installation::Context& context);

/// Errors: errc::installation_none; those of read_settings and read_context.
[[nodiscard]] Outcome<Facts> collect_facts(const installation::Directory& directory,
                                           const Probes& probes, Depth depth);

/// The failure as a sentence in each language, safe to print.
[[nodiscard]] Translated translate(const Failure& failure);

/// Text that exists in one language only, made safe to print.
[[nodiscard]] Translated verbatim(std::string_view text);

}  // namespace daymark::health
