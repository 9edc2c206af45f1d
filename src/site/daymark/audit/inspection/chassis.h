// Reads a server's serial numbers, by which delivery notes identify it.
#pragma once

#include <string>
#include <vector>

namespace daymark::inspection {

/// The directory in which Linux exposes the firmware's SMBIOS data.
inline constexpr const char* dmi_directory = "/sys/class/dmi/id";

/// True if a host description accepts this text as a chassis serial.
[[nodiscard]] bool is_chassis_serial(const std::string& text);

/// Returns the system and chassis serials without duplicates. The result is empty if the firmware
/// has none or if the user is not root.
[[nodiscard]] std::vector<std::string> read_chassis_serials(const std::string& directory);

}  // namespace daymark::inspection
