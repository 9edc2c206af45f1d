// Where an installation keeps what: every path below its one folder.
//
//   law/         charter, settings and the parties' keys: made whole, or not at all
//   authority/   witness/ mirror-a/ mirror-b/ chips/NAME/   what each part keeps
//   client/      credentials, and context.json for commands
//   log/         what each part prints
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

  /// The authority's certificate, where it listens beyond loopback.
  [[nodiscard]] std::string certificate() const { return law() + "/tls.pem"; }

  [[nodiscard]] std::string certificate_key() const { return law() + "/tls.key"; }

  /// What licences permit, where the installation issues any: its chips are limited by these terms.
  [[nodiscard]] std::string terms() const { return root_ + "/terms.json"; }

  /// The rules by which the authority's key signs licences unattended.
  [[nodiscard]] std::string rules() const { return root_ + "/rules.json"; }

  /// What the part of this name keeps.
  [[nodiscard]] std::string part(std::string_view name) const {
    return root_ + "/" + std::string(name);
  }

  [[nodiscard]] std::string chip(std::string_view name) const {
    return root_ + "/chips/" + std::string(name);
  }

  /// Of the service that governs all chips.
  [[nodiscard]] std::string host_socket() const { return root_ + "/host.sock"; }

  /// By which one of them is reached (agent/transport.h).
  [[nodiscard]] std::string socket(std::string_view chip_name) const {
    return host_socket() + "#" + std::string(chip_name);
  }

  /// What the chip's agent last wrote down.
  [[nodiscard]] std::string state(std::string_view chip_name) const {
    return chip(chip_name) + "/state.json";
  }

  /// Usage that the chip counted.
  [[nodiscard]] std::string records(std::string_view chip_name) const {
    return chip(chip_name) + "/usage.records";
  }

  /// What the device gate leaves for that ledger (node/refusals.h).
  [[nodiscard]] std::string refusals(std::string_view chip_name) const {
    return chip(chip_name) + "/refused.labels";
  }

  /// What the job ids of those records mean.
  [[nodiscard]] std::string labels() const { return root_ + "/usage.labels"; }

  /// What the device gate does with jobs (gate/permits/settings.h), and what it keeps.
  [[nodiscard]] std::string gate_settings() const { return root_ + "/gate.json"; }

  [[nodiscard]] std::string gate() const { return root_ + "/gate"; }

  [[nodiscard]] std::string client() const { return root_ + "/client"; }

  [[nodiscard]] std::string credential(std::string_view role) const {
    return client() + "/" + std::string(role) + ".credential";
  }

  [[nodiscard]] std::string context() const { return client() + "/context.json"; }

  /// Number of the process that runs it.
  [[nodiscard]] std::string process() const { return root_ + "/process"; }

  [[nodiscard]] std::string logs() const { return root_ + "/log"; }

  [[nodiscard]] std::string log(std::string_view part_name) const {
    return logs() + "/" + std::string(part_name) + ".log";
  }

 private:
  std::string root_;
};

}  // namespace daymark::installation
