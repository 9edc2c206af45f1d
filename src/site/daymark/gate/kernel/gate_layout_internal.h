// The names and layouts of the gate's eBPF program and maps. They must match device_gate.bpf.inc
// and earlier versions of Daymark, whose running gates are taken over.
#pragma once

#include <array>
#include <cstdint>
#include <span>

namespace daymark::kernel {

/// Returns the object file that is compiled from device_gate.bpf.c.
[[nodiscard]] std::span<const unsigned char> device_gate_object();
/// Returns the object file that is compiled from device_gate_btf.bpf.c.
[[nodiscard]] std::span<const unsigned char> device_gate_btf_object();

inline constexpr const char* gate_program_name = "daymark_gate";
inline constexpr const char* devices_map_name = "gate_devices";    ///< DeviceNumber to 1.
inline constexpr const char* permits_map_name = "gate_permits";    ///< GroupId to expiry time.
inline constexpr const char* numbers_map_name = "gate_numbers";    ///< GateNumber to 64 bits.
inline constexpr const char* attempts_map_name = "gate_attempts";  ///< A ring of KernelAttempt.
inline constexpr const char* bits_map_name = "gate_bits";          ///< DeviceNumber to its bit.
inline constexpr const char* excluded_map_name = "gate_excluded";  ///< GroupId to DeviceSet.

enum class GateNumber : std::uint32_t {
  open_to_all,    ///< 1 if the gate is open to all.
  lost,           ///< The number of attempts that were dropped because the ring was full.
  lost_reported,  ///< How many of those have already been reported.
};

inline constexpr std::uint32_t gate_numbers = 3;
inline constexpr std::uint32_t permits_max = 16'384;
inline constexpr std::uint32_t devices_max = 1024;
/// The size of the ring in bytes, which is enough for about 8,000 attempts.
inline constexpr std::uint32_t attempts_size = 1U << 19U;

using DeviceSet = std::array<std::uint8_t, devices_max / 8>;

struct KernelAttempt {
  std::uint64_t time = 0;  ///< CLOCK_BOOTTIME in nanoseconds, like the expiry times.
  std::uint64_t group = 0;
  std::uint32_t process = 0;
  std::uint32_t user = 0;
  std::uint32_t major = 0;
  std::uint32_t minor = 0;
  std::uint64_t was_allowed = 0;
  std::array<char, 16> name{};
};

static_assert(sizeof(KernelAttempt) == 56);

}  // namespace daymark::kernel
