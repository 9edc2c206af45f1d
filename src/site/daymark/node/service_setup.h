// Connects the node service (service.h) to an installation and to the machine's GPU drivers.
#pragma once

#include <string>

#include "daymark/authority/client/client.h"
#include "daymark/device/isolation/isolated_driver.h"
#include "daymark/node/service.h"

namespace daymark::node {

/// This machine's host name, or an empty string if it is unknown.
[[nodiscard]] std::string host_name();

/// Sets the options that follow from the installation: its directory, GPUs, charter and maker's
/// key, and whether GPUs must request enrolment. Errors: those of crypto::read_public_keys.
[[nodiscard]] Outcome<ServiceOptions> service_options_for(const installation::Directory& directory,
                                                          const installation::Settings& settings);

/// A client of the installation's authority with the agent's credential. Errors: those of
/// authority::read_credential.
[[nodiscard]] Outcome<authority::AuthorityClient> agent_client_for(
    const installation::Directory& directory, const installation::Settings& settings);

/// Opens the vendor's library in a child process. `clock` must outlive the source and its drivers.
[[nodiscard]] agent::DriverSource isolated_source(std::string_view vendor, Clock& clock,
                                                  const device::Isolation& isolation);

/// Makes the service read the exporter at `exporter_url` or, if that is empty, call the vendors'
/// libraries in child processes and obey `gpu release-driver`. `clock` must outlive the service.
void set_drivers(ServiceOptions& options, const std::string& exporter_url, Clock& clock);

}  // namespace daymark::node
