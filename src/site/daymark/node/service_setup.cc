#include "daymark/node/service_setup.h"

#include <array>

#include <unistd.h>

#include "daymark/authority/access/grant_folder.h"
#include "daymark/base/file.h"
#include "daymark/crypto/key_file.h"
#include "daymark/device/isolation/driver_release.h"
#include "daymark/node/exporter_driver.h"
#include "daymark/node/installation/setup.h"
#include "daymark/node/installation/trust.h"

namespace daymark::node {

std::string host_name() {
  std::array<char, 256> out{};
  return ::gethostname(out.data(), out.size() - 1) == 0 ? out.data() : "";
}

Outcome<ServiceOptions> service_options_for(const installation::Directory& directory,
                                            const installation::Settings& settings) {
  DAYMARK_TRY(const crypto::PublicKeys maker,
              crypto::read_public_keys(directory.public_key(installation::key::maker)));
  ServiceOptions out;
  out.folder = directory.root();
  out.chips = settings.chips;
  out.maker = maker.sign;
  DAYMARK_TRY(out.charter, read_file(directory.charter(), order::charter_size_max));
  out.applies = settings.joined || !installation::holds_parties(directory);
  // A router may not let this machine reach its own beacon at the public address.
  constexpr unsigned beacon = installation::port::beacon;
  if (!settings.joined)
    out.agent.beacon_addresses[settings.public_endpoint(beacon)] = settings.endpoint(beacon);
  return out;
}

Outcome<authority::AuthorityClient> agent_client_for(const installation::Directory& directory,
                                                     const installation::Settings& settings) {
  net::HttpAccess access;
  access.trust = installation::trust_of(directory, settings);
  DAYMARK_TRY(access.bearer, authority::read_credential(directory.credential("agent")));
  return authority::AuthorityClient(settings.authority(), std::move(access));
}

agent::DriverSource isolated_source(std::string_view vendor, Clock& clock,
                                    const device::Isolation& isolation) {
  return {std::string(vendor),
          [name = std::string(vendor), &clock, isolation](const std::stop_token& stop) {
            device::Isolation stoppable = isolation;
            stoppable.stop = stop;
            return device::open_isolated(name, clock, stoppable);
          }};
}

void set_drivers(ServiceOptions& options, const std::string& exporter_url, Clock& clock) {
  if (!exporter_url.empty()) {
    options.open_drivers = [exporter_url, &clock]() -> Outcome<agent::Drivers> {
      agent::Drivers out;
      DAYMARK_TRY(out.emplace_back(), open_exporter(fetch_page_of(exporter_url), clock));
      return out;
    };
    return;
  }
  for (const std::string_view vendor : device::vendor_names)
    options.driver_sources.push_back(isolated_source(vendor, clock, {.directory = options.folder}));
  options.check_not_released = [directory = options.folder, &clock] {
    return device::check_not_released(directory, clock.now());
  };
}

}  // namespace daymark::node
