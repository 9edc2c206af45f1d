// The layout of an installation directory.
//
//   law/         the charter, settings and parties' keys, created atomically
//   authority/ witness/ mirror-a/ mirror-b/ chips/NAME/   the state of each service
//   client/      credentials, and context.json for commands
//   log/         the output of each service
#pragma once

#include <string>
#include <string_view>

namespace daymark::installation {

class Directory {
 public:
  explicit Directory(std::string root) : root_(std::move(root)) {}

  [[nodiscard]] const std::string& root() const { return root_; }

  [[nodiscard]] std::string law() const { return root_ + "/law"; }

  [[nodiscard]] std::string charter() const { return law() + "/fleet.charter"; }

  [[nodiscard]] std::string settings() const { return law() + "/settings.json"; }

  [[nodiscard]] std::string keys() const { return law() + "/keys"; }

  [[nodiscard]] std::string secret_key(std::string_view name) const {
    return keys() + "/" + std::string(name) + ".key";
  }

  [[nodiscard]] std::string public_key(std::string_view name) const {
    return keys() + "/" + std::string(name) + ".pub";
  }

  /// The authority's certificate, if it listens on an address other than loopback.
  [[nodiscard]] std::string certificate() const { return law() + "/tls.pem"; }

  [[nodiscard]] std::string certificate_key() const { return law() + "/tls.key"; }

  /// The certificate authorities that vouch for the authority, if it is not verified by its pin.
  [[nodiscard]] std::string tls_ca() const { return law() + "/tls-ca.pem"; }

  /// The pin that the authority has proved to use since it replaced its TLS key.
  [[nodiscard]] std::string followed_pin() const { return client() + "/tls.pin"; }

  /// The contents of logged orders that are not encrypted to this party's key
  /// (client/disclosures.h).
  [[nodiscard]] std::string disclosures() const { return client() + "/disclosures"; }

  /// The state of `daymark fleet watch`.
  [[nodiscard]] std::string watch() const { return root_ + "/watch"; }

  /// The licence terms. The file exists only if the installation issues licences.
  [[nodiscard]] std::string terms() const { return root_ + "/terms.json"; }

  /// The rules under which the authority's key signs licences automatically.
  [[nodiscard]] std::string rules() const { return root_ + "/rules.json"; }

  /// The state directory of the named service.
  [[nodiscard]] std::string part(std::string_view name) const {
    return root_ + "/" + std::string(name);
  }

  [[nodiscard]] std::string chip(std::string_view name) const {
    return root_ + "/chips/" + std::string(name);
  }

  /// The socket of the service that governs all GPUs.
  [[nodiscard]] std::string host_socket() const { return root_ + "/host.sock"; }

  /// The address of one GPU's governor on that socket (agent/transport.h).
  [[nodiscard]] std::string socket(std::string_view chip_name) const {
    return host_socket() + "#" + std::string(chip_name);
  }

  /// The state file that the GPU's agent writes.
  [[nodiscard]] std::string state(std::string_view chip_name) const {
    return chip(chip_name) + "/state.json";
  }

  /// The GPU's usage records.
  [[nodiscard]] std::string records(std::string_view chip_name) const {
    return chip(chip_name) + "/usage.records";
  }

  /// The spool file through which the device gate reports denied opens (node/refusals.h).
  [[nodiscard]] std::string refusals(std::string_view chip_name) const {
    return chip(chip_name) + "/refused.labels";
  }

  /// The spool directory for emergency openings of the gate that are not in the ledger yet.
  [[nodiscard]] std::string openings(std::string_view chip_name) const {
    return chip(chip_name) + "/openings";
  }

  /// The latest emergency opening of the gate.
  [[nodiscard]] std::string gate_opening() const { return root_ + "/gate-opening.json"; }

  /// Maps the job IDs in usage records to job names.
  [[nodiscard]] std::string labels() const { return root_ + "/usage.labels"; }

  /// The cgroups in which the scheduler's jobs were seen (node/gpu_holders.h).
  [[nodiscard]] std::string job_cgroups() const { return root_ + "/usage.cgroups"; }

  /// The owner's setting for the collection of usage, as this machine has accepted it.
  [[nodiscard]] std::string usage_collection() const { return root_ + "/usage.collection"; }

  /// The operator's key, which opens the names in collected usage.
  [[nodiscard]] std::string usage_key() const { return client() + "/usage.key"; }

  /// The directory of a GPU's daily usage summaries.
  [[nodiscard]] std::string summaries(std::string_view chip_name) const {
    return chip(chip_name) + "/summaries";
  }

  /// The device gate's settings file, and its state directory.
  [[nodiscard]] std::string gate_settings() const { return root_ + "/gate.json"; }

  [[nodiscard]] std::string gate() const { return root_ + "/gate"; }

  [[nodiscard]] std::string client() const { return root_ + "/client"; }

  [[nodiscard]] std::string credential(std::string_view role) const {
    return client() + "/" + std::string(role) + ".credential";
  }

  [[nodiscard]] std::string context() const { return client() + "/context.json"; }

  /// The PID file of `daymark up`.
  [[nodiscard]] std::string process() const { return root_ + "/process"; }

  [[nodiscard]] std::string logs() const { return root_ + "/log"; }

  [[nodiscard]] std::string log(std::string_view part_name) const {
    return logs() + "/" + std::string(part_name) + ".log";
  }

 private:
  std::string root_;
};

}  // namespace daymark::installation
