// What people and their tools mean by the words of a list.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace daymark::census {

/// Without white space around it and control characters in it; empty for what stands for nothing:
/// "N/A", "-", "none", "unknown", "(null)", "[Not Supported]".
[[nodiscard]] std::string said(std::string_view text);

/// The beginning of a text in at most `most` bytes, whole characters; without control characters.
[[nodiscard]] std::string shortened(std::string_view text, std::size_t most);

/// "1 machine", "2 machines".
[[nodiscard]] std::string counted(std::size_t count, std::string_view noun);

/// The word that names the type of an accelerator, in capitals: "H100" of "NVIDIA-H100-80GB-HBM3".
/// Empty where none is known.
[[nodiscard]] std::string type_of(std::string_view model);

/// Whether the words are about an accelerator, and not about another part of a server.
[[nodiscard]] bool names_accelerator(std::string_view words);

/// Whether a model is that of a machine, which may be named for the accelerators in it: "DGX H100".
[[nodiscard]] bool names_machine(std::string_view model);

/// Whether two models can't be one: both name a type, and neither type continues the other by a
/// letter ("Ascend910" and "Ascend910B4" can be one, "L4" and "L40" can't).
[[nodiscard]] bool are_other_models(std::string_view a, std::string_view b);

/// "nvidia", "amd", "huawei"…; empty for those who build boards or servers with them.
[[nodiscard]] std::string maker_of(std::string_view vendor);

/// As uuids are compared: small letters and digits, without "GPU-".
[[nodiscard]] std::string normal_uuid(std::string_view text);

/// As hosts are compared: small letters, without the domain. Addresses stay whole.
[[nodiscard]] std::string normal_host(std::string_view text);

/// As sites and racks are compared: small letters and digits; other scripts stay as they are.
[[nodiscard]] std::string normal_words(std::string_view text);

/// A serial number that a spreadsheet took for a number, as it was: "1652823054321" of
/// "1,652,823,054,321", "1652823054321.0" and "1.652823054321E+12". Others stay as they are.
[[nodiscard]] std::string unformatted(std::string_view serial);

/// Whether a spreadsheet kept a rounded number in place of a serial: "1.65282E+12".
[[nodiscard]] bool is_rounded(std::string_view serial);

/// What a status says of where an accelerator is.
enum class Whereabouts : std::uint8_t {
  unknown,
  in_use,
  stored,    ///< spare, planned, on its way here
  repaired,  ///< failed, or with its maker
  gone,      ///< retired, sold, lost
};

[[nodiscard]] Whereabouts whereabouts_of(std::string_view status);

/// The host that a file is named for: "node07" of "dumps/nvidia-smi_node07.xml". Empty where
/// nothing but the tool's name is left.
[[nodiscard]] std::string host_of_file(std::string_view path);

}  // namespace daymark::census
