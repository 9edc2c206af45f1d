// What the gate's program and its user share, as it lies in the kernel.
#pragma once

#include <array>
#include <cstdint>

namespace daymark::kernel {

/// Names in the kernel, by which a gate is known again. Another layout gets other names.
inline constexpr const char* gate_program_name = "daymark_gate";
inline constexpr const char* devices_map_name = "gate_devices";    ///< DeviceNumber to 1
inline constexpr const char* permits_map_name = "gate_permits";    ///< id of a group to an end
inline constexpr const char* numbers_map_name = "gate_numbers";    ///< GateNumber to 64 bits
inline constexpr const char* attempts_map_name = "gate_attempts";  ///< a ring of KernelAttempt

enum class GateNumber : std::uint32_t {
  open,  ///< 1: to all
  lost,  ///< attempts that found the ring full, since the gate began
  told,  ///< how many of them were told already
};

inline constexpr std::uint32_t gate_numbers = 3;
inline constexpr std::uint32_t permits_max = 16'384;
inline constexpr std::uint32_t devices_max = 1024;
/// Some 8000 attempts.
inline constexpr std::uint32_t attempts_size = 1U << 19U;

/// Times are the machine's since it started, sleep counted, in nanoseconds.
struct KernelAttempt {
  std::uint64_t time = 0;
  std::uint64_t group = 0;
  std::uint32_t process = 0;
  std::uint32_t user = 0;
  std::uint32_t major = 0;
  std::uint32_t minor = 0;
  std::uint64_t open = 0;  ///< 1: let through
  std::array<char, 16> name{};
};

static_assert(sizeof(KernelAttempt) == 56);

}  // namespace daymark::kernel
