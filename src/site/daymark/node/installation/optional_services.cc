#include "daymark/node/installation/optional_services.h"

#include <algorithm>
#include <thread>

#include "daymark/base/file.h"
#include "daymark/base/log.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/time.h"
#include "daymark/node/installation/production/local_roles.h"
#include "daymark/node/installation/setup.h"
#include "daymark/tlog/note_writer.h"

namespace daymark::installation {

Outcome<std::string> read_log_vkey(const Directory& directory) {
  DAYMARK_TRY(const std::vector<Byte> encoded,
              read_file(directory.charter(), order::charter_size_max));
  DAYMARK_TRY(const order::Charter charter,
              about(order::parse_charter(encoded), directory.charter()));
  DAYMARK_TRY(const tlog::Policy policy,
              about(tlog::Policy::parse(charter.log_policy), directory.charter()));
  const tlog::VerifierKey& log = policy.logs().front();
  return tlog::format_vkey(log.name, tlog::type_ed25519, log.key);
}

std::vector<supervisor::Part> servers_under(const Directory& directory, const Settings& settings,
                                            const PartOptions& options,
                                            const order::Charter& charter) {
  std::vector<supervisor::Part> out = fleet_parts(directory, settings, options);
  std::erase_if(out, [&](const supervisor::Part& part) {
    if (part.name == key::authority) return false;
    return part.name == key::beacon ? !path_exists(directory.secret_key(key::beacon))
                                    : !is_key_in_use(directory, part.name, charter);
  });
  std::vector<std::string>& arguments =
      std::ranges::find(out, key::authority, &supervisor::Part::name)->command.arguments;
  for (const auto& [listed, present] : moved_peers(directory, settings, charter))
    arguments.insert(arguments.end(), {"--peer-url", std::string(listed).append("=") + present});
  return out;
}

Outcome<void> adjust_services(const Directory& directory, const Settings& settings,
                              const PartOptions& options, const order::Charter& charter,
                              supervisor::Supervisor& services) {
  std::vector<supervisor::Part> wanted = servers_under(directory, settings, options, charter);
  if (options.licenses && is_key_in_use(directory, key::authority, charter)) {
    wanted.push_back(signer_part(directory, settings, options));
  }
  const std::vector<std::string> running = services.names();
  for (const std::string& name : running) {
    const bool is_wanted = std::ranges::find(wanted, name, &supervisor::Part::name) != wanted.end();
    if (is_wanted || name == "host") continue;
    write_log(LogLevel::info, "up",
              "stopping " + name + ", because its key is missing or not in the charter in force");
    services.remove(name, service_stop_timeout, [](Millis span) {
      std::this_thread::sleep_for(std::chrono::milliseconds(span.value));
    });
  }
  for (supervisor::Part& part : wanted) {
    if (std::ranges::find(running, part.name) != running.end()) continue;
    DAYMARK_CHECK(services.add(std::move(part), SystemClock().tick()));
  }
  return {};
}

}  // namespace daymark::installation
