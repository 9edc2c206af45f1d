#include "daymark/node/installation/parts.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/net/url.h"
#include "daymark/node/installation/setup.h"
#include "daymark/node/installation/trust.h"

namespace daymark::installation {

namespace {

using Arguments = std::vector<std::string>;
using supervisor::Part;

/// Prepends the program and its clock option to the service's own arguments.
Part part(const Directory& directory, const PartOptions& options, const std::string& name,
          StopOrder rank, const Arguments& own) {
  Arguments all{options.program};
  if (!options.clock_file.empty()) {
    all.emplace_back("--clock-file");
    all.push_back(options.clock_file);
  }
  all.insert(all.end(), own.begin(), own.end());
  return {name, {std::move(all), directory.log(name)}, static_cast<unsigned>(rank)};
}

/// Adds --allow-public if the server listens on a non-loopback address.
Arguments serving(const Settings& settings, Arguments own) {
  if (!settings.listens_on_loopback()) own.emplace_back("--allow-public");
  return own;
}

Arguments cosigner(const Directory& directory, const Settings& settings, const PartOptions& options,
                   const char* name, unsigned offset) {
  return serving(settings, {"witness", "serve", "--key", directory.secret_key(name), "--dir",
                            directory.part(name), "--log", options.log_vkey, "--address",
                            settings.address, "--port", std::to_string(settings.port + offset)});
}

Arguments beacon(const Directory& directory, const Settings& settings, unsigned offset) {
  return serving(settings,
                 {"beacon", "serve", "--key", directory.secret_key(key::beacon), "--place",
                  fmt::format("{:.7f},{:.7f}", settings.latitude, settings.longitude), "--listen",
                  settings.listen_endpoint(offset), "--metrics",
                  directory.part(key::beacon) + "/metrics.prom"});
}

Arguments authority(const Directory& directory, const Settings& settings) {
  Arguments out =
      serving(settings, {"authority", "serve", "--dir", directory.part(key::authority), "--charter",
                         directory.charter(), "--log-key", directory.secret_key(key::log),
                         "--address", settings.address, "--port", std::to_string(settings.port)});
  if (settings.tls_pin.empty()) return out;
  out.insert(out.end(),
             {"--tls-cert", directory.certificate(), "--tls-key", directory.certificate_key()});
  return out;
}

/// Adds the authority's TLS pin, if it has one.
void add_pin(const Settings& settings, Arguments& out) {
  if (settings.authority_pin().empty()) return;
  out.insert(out.end(), {"--tls-pin", settings.authority_pin()});
}

Part joined_part(const Directory& directory, const Settings& settings, const PartOptions& options,
                 unsigned offset) {
  const NodeRole role =
      offset == 0 ? settings.joined->duty : settings.joined->further_duties.at(offset - 1);
  const std::string name(name_of(role));
  Arguments own = role == NodeRole::beacon
                      ? beacon(directory, settings, offset)
                      : cosigner(directory, settings, options, name.c_str(), offset);
  if (role == NodeRole::mirror) {
    own.insert(own.end(), {"--mirror", "--log-url", settings.authority()});
    add_pin(settings, own);
    if (const std::string ca = own_ca_file(directory, settings); !ca.empty())
      own.insert(own.end(), {"--tls-ca", ca});
  }
  return part(directory, options, name, StopOrder::witness, own);
}

bool is_public_endpoint(const std::string& host_and_port) {
  const Result<net::Url> url = net::parse_url("http://" + host_and_port);
  return url && !net::is_loopback(*url);
}

}  // namespace

Part helper_part(const Directory& directory, const Settings& settings, const PartOptions& options) {
  return joined_part(directory, settings, options, 0);
}

std::vector<Part> helper_parts(const Directory& directory, const Settings& settings,
                               const PartOptions& options) {
  std::vector<Part> out;
  const std::size_t count = settings.joined_services().size();
  out.reserve(count);
  for (unsigned offset = 0; offset < count; ++offset)
    out.push_back(joined_part(directory, settings, options, offset));
  return out;
}

std::vector<Part> fleet_parts(const Directory& directory, const Settings& settings,
                              const PartOptions& options) {
  std::vector<Part> out;
  out.push_back(part(directory, options, key::witness, StopOrder::witness,
                     cosigner(directory, settings, options, key::witness, port::witness)));
  for (const auto& [name, offset] :
       {std::pair{key::mirror_a, port::mirror_a}, std::pair{key::mirror_b, port::mirror_b}}) {
    Arguments mirror = cosigner(directory, settings, options, name, offset);
    mirror.insert(mirror.end(), {"--mirror", "--log-url", settings.url()});
    add_pin(settings, mirror);
    out.push_back(part(directory, options, name, StopOrder::witness, mirror));
  }
  out.push_back(part(directory, options, key::beacon, StopOrder::witness,
                     beacon(directory, settings, port::beacon)));
  Arguments issuing = authority(directory, settings);
  if (options.licenses) issuing.insert(issuing.end(), {"--issue", directory.terms()});
  out.push_back(part(directory, options, key::authority, StopOrder::authority, issuing));
  return out;
}

Part signer_part(const Directory& directory, const Settings& settings, const PartOptions& options) {
  Arguments own{"signer",       "run",
                "--key",        directory.secret_key(key::authority),
                "--rules",      directory.rules(),
                "--authority",  settings.url(),
                "--credential", directory.credential("operator")};
  add_pin(settings, own);
  return part(directory, options, "signer", StopOrder::signer, own);
}

Part host_part(const Directory& directory, const Settings& settings, const PartOptions& options) {
  Arguments own{"host", "run", "--dir", directory.root()};
  // Poll often in a simulation, so that changes show up at once.
  const bool tries = std::ranges::all_of(settings.chips, &GovernedChip::is_simulated);
  if (tries || !options.clock_file.empty()) own.insert(own.end(), {"--poll", "1s"});
  own.insert(own.end(), options.host.begin(), options.host.end());
  const auto metrics = std::ranges::find(options.host, "--figures");
  if (options.host.end() - metrics > 1 && is_public_endpoint(metrics[1]))
    own.emplace_back("--allow-public");
  return part(directory, options, "host", StopOrder::host, own);
}

}  // namespace daymark::installation
