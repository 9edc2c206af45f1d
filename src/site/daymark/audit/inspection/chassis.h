// The serial numbers by which delivery notes name a server.
#pragma once

#include <string>
#include <vector>

namespace daymark::inspection {

/// Where Linux shows what the firmware (SMBIOS) states.
inline constexpr const char* dmi_directory = "/sys/class/dmi/id";

/// Whether a description of a host can hold this as a chassis serial.
[[nodiscard]] bool is_chassis_serial(const std::string& text);

/// Those of the system and of its chassis, each once. Only root may read them; for other users, and
/// where the firmware states none, the result is empty.
[[nodiscard]] std::vector<std::string> read_chassis_serials(const std::string& directory);

}  // namespace daymark::inspection
