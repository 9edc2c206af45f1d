// Our declarations of the structs and constants of NVIDIA's nvml.h. Every one that is passed to the
// library belongs here, because tests/nvml compares this file with the real header.
#pragma once

#include <array>
#include <cstddef>

#include "daymark/device/nvml_library.h"

namespace daymark::device::internal::nvml {

/// The value of a struct's `version` member: its size, with the number in the highest byte.
[[nodiscard]] constexpr unsigned struct_version(std::size_t size, unsigned number) {
  return static_cast<unsigned>(size) | number << 24U;
}

inline constexpr unsigned text_size = 96;
inline constexpr std::size_t gsp_version_size = 64;
inline constexpr unsigned clock_sm = 1;
inline constexpr unsigned clock_memory = 2;
inline constexpr unsigned sensor_gpu = 0;
inline constexpr unsigned mig_enabled = 1;

struct PciInfo {
  std::array<char, 16> legacy;
  unsigned domain;
  unsigned bus;
  unsigned device;
  unsigned id;  ///< the device ID in the upper half and the vendor ID in the lower
  unsigned subsystem_id;
  std::array<char, 32> name;
};

struct Utilization {
  unsigned gpu;
  unsigned memory;
};

struct Memory {
  unsigned long long total;
  unsigned long long free;
  unsigned long long used;
};

/// Unlike Memory, it does not count the driver's own memory as used.
struct MemoryV2 {
  unsigned version;
  unsigned long long total;
  unsigned long long reserved;
  unsigned long long free;
  unsigned long long used;
};

inline constexpr unsigned memory_v2 = struct_version(sizeof(MemoryV2), 2);

struct FieldValue {
  unsigned id = 0;
  unsigned scope = 0;
  long long time = 0;
  long long latency = 0;
  int type = 0;
  int code = nvml_code::not_supported;
  unsigned long long bits = 0;  ///< a union, whose active member `type` names
};

inline constexpr unsigned field_memory_temperature = 82;
inline constexpr unsigned field_pcie_replays = 94;
inline constexpr unsigned field_rows_corrected = 142;
inline constexpr unsigned field_rows_uncorrected = 143;
inline constexpr unsigned field_row_failure = 145;
inline constexpr int type_unsigned_int = 1;
inline constexpr int type_unsigned_long = 2;
inline constexpr int type_unsigned_long_long = 3;

/// The records of a process list begin with the process ID, which is all that we read.
inline constexpr std::size_t process_v1_size = 16;
inline constexpr std::size_t process_v2_size = 24;

struct MigAttributes {
  std::array<unsigned, 7> others;
  unsigned compute_slices;
  unsigned long long memory_mib;
};

inline constexpr unsigned gpm_support_version = 1;
inline constexpr unsigned gpm_metrics_version = 1;
inline constexpr unsigned gpm_any_tensor = 5;

struct GpmSupport {
  unsigned version;
  unsigned is_supported;
};

struct GpmMetric {
  unsigned id;
  int code;
  double value;  ///< in percent
  std::array<const char*, 3> names;
};

struct GpmMetrics {
  unsigned version;
  unsigned count;
  void* older;
  void* newer;
  std::array<GpmMetric, 333> metrics;
};

inline constexpr int peer_gpu = 0;
inline constexpr int peer_cpu = 1;
inline constexpr int peer_switch = 2;

/// Version 3. Version 2 ends before `health_summary`.
struct FabricInfo {
  unsigned version;
  std::array<unsigned char, 16> cluster;
  int status;
  unsigned clique;
  unsigned char state;
  unsigned health_mask;
  unsigned char health_summary;
};

inline constexpr unsigned fabric_v2 = struct_version(offsetof(FabricInfo, health_summary), 2);
inline constexpr unsigned fabric_v3 = struct_version(sizeof(FabricInfo), 3);
inline constexpr unsigned char fabric_completed = 3;

/// Version 2. Version 1 has a rack's GUID in place of the chassis.
struct PlatformInfo {
  unsigned version;
  std::array<unsigned char, 16> guid;
  std::array<char, 16> chassis;
  unsigned char slot;
  unsigned char tray;
  unsigned char host;
  unsigned char peer_type;
  unsigned char module;
};

inline constexpr unsigned platform_v2 = struct_version(sizeof(PlatformInfo), 2);

struct ConfidentialState {
  unsigned environment;
  unsigned feature;
  unsigned developer_mode;
};

struct ConfidentialSettings {
  unsigned version;
  unsigned environment;
  unsigned feature;
  unsigned developer_mode;
  unsigned multi_gpu_mode;
};

inline constexpr unsigned confidential_v1 = struct_version(sizeof(ConfidentialSettings), 1);
inline constexpr unsigned multi_gpu_protected_pcie = 1;
inline constexpr unsigned multi_gpu_encrypted_links = 2;

/// The external report comes from the board's separate root of trust.
struct AttestationReport {
  unsigned has_external;
  unsigned size;
  unsigned external_size;
  std::array<unsigned char, 32> nonce;
  std::array<unsigned char, 8192> report;
  std::array<unsigned char, 4096> external;
};

/// The attestation chain certifies the key that signs reports.
struct CertificateChains {
  unsigned device_size;
  unsigned attestation_size;
  std::array<char, 4096> device;
  std::array<char, 5120> attestation;
};

}  // namespace daymark::device::internal::nvml
