// Compiles only if the product's declarations agree with NVIDIA's header. See nvml_header.sh.
#include <type_traits>

#include <nvml.h>

#include "daymark/device/nvml_types_internal.h"

using namespace daymark::device::internal::nvml;
using namespace daymark::device::nvml_code;

#define VALUE(ours, theirs) \
  static_assert(static_cast<long long>(ours) == static_cast<long long>(theirs))
#define STRUCT(ours, theirs) \
  static_assert(sizeof(ours) == sizeof(theirs) && alignof(ours) == alignof(theirs))
#define MEMBER(ours, a, theirs, b)                             \
  static_assert(offsetof(ours, a) == offsetof(theirs, b) &&    \
                sizeof(ours::a) == sizeof(theirs::b) &&        \
                std::is_floating_point_v<decltype(ours::a)> == \
                    std::is_floating_point_v<decltype(theirs::b)>)

VALUE(success, NVML_SUCCESS);
VALUE(uninitialized, NVML_ERROR_UNINITIALIZED);
VALUE(invalid_argument, NVML_ERROR_INVALID_ARGUMENT);
VALUE(not_supported, NVML_ERROR_NOT_SUPPORTED);
VALUE(no_permission, NVML_ERROR_NO_PERMISSION);
VALUE(insufficient_size, NVML_ERROR_INSUFFICIENT_SIZE);
VALUE(driver_not_loaded, NVML_ERROR_DRIVER_NOT_LOADED);
VALUE(library_not_found, NVML_ERROR_LIBRARY_NOT_FOUND);
VALUE(function_not_found, NVML_ERROR_FUNCTION_NOT_FOUND);
VALUE(gpu_is_lost, NVML_ERROR_GPU_IS_LOST);
VALUE(reset_required, NVML_ERROR_RESET_REQUIRED);
VALUE(operating_system, NVML_ERROR_OPERATING_SYSTEM);
VALUE(unknown, NVML_ERROR_UNKNOWN);
VALUE(version_mismatch, NVML_ERROR_LIB_RM_VERSION_MISMATCH);
VALUE(struct_mismatch, NVML_ERROR_ARGUMENT_VERSION_MISMATCH);

VALUE(text_size, NVML_DEVICE_NAME_V2_BUFFER_SIZE);
VALUE(text_size, NVML_DEVICE_UUID_V2_BUFFER_SIZE);
VALUE(gsp_version_size, NVML_GSP_FIRMWARE_VERSION_BUF_SIZE);
VALUE(clock_sm, NVML_CLOCK_SM);
VALUE(clock_memory, NVML_CLOCK_MEM);
VALUE(sensor_gpu, NVML_TEMPERATURE_GPU);
VALUE(mig_enabled, NVML_DEVICE_MIG_ENABLE);

STRUCT(PciInfo, nvmlPciInfo_t);
MEMBER(PciInfo, legacy, nvmlPciInfo_t, busIdLegacy);
MEMBER(PciInfo, domain, nvmlPciInfo_t, domain);
MEMBER(PciInfo, bus, nvmlPciInfo_t, bus);
MEMBER(PciInfo, device, nvmlPciInfo_t, device);
MEMBER(PciInfo, id, nvmlPciInfo_t, pciDeviceId);
MEMBER(PciInfo, subsystem_id, nvmlPciInfo_t, pciSubSystemId);
MEMBER(PciInfo, name, nvmlPciInfo_t, busId);

STRUCT(Utilization, nvmlUtilization_t);
MEMBER(Utilization, gpu, nvmlUtilization_t, gpu);
MEMBER(Utilization, memory, nvmlUtilization_t, memory);

STRUCT(MigAttributes, nvmlDeviceAttributes_t);
MEMBER(MigAttributes, compute_slices, nvmlDeviceAttributes_t, computeInstanceSliceCount);

STRUCT(Memory, nvmlMemory_t);
MEMBER(Memory, total, nvmlMemory_t, total);
MEMBER(Memory, free, nvmlMemory_t, free);
MEMBER(Memory, used, nvmlMemory_t, used);

STRUCT(MemoryV2, nvmlMemory_v2_t);
MEMBER(MemoryV2, version, nvmlMemory_v2_t, version);
MEMBER(MemoryV2, total, nvmlMemory_v2_t, total);
MEMBER(MemoryV2, reserved, nvmlMemory_v2_t, reserved);
MEMBER(MemoryV2, free, nvmlMemory_v2_t, free);
MEMBER(MemoryV2, used, nvmlMemory_v2_t, used);

STRUCT(FieldValue, nvmlFieldValue_t);
MEMBER(FieldValue, id, nvmlFieldValue_t, fieldId);
MEMBER(FieldValue, scope, nvmlFieldValue_t, scopeId);
MEMBER(FieldValue, time, nvmlFieldValue_t, timestamp);
MEMBER(FieldValue, latency, nvmlFieldValue_t, latencyUsec);
MEMBER(FieldValue, type, nvmlFieldValue_t, valueType);
MEMBER(FieldValue, code, nvmlFieldValue_t, nvmlReturn);
MEMBER(FieldValue, bits, nvmlFieldValue_t, value);

VALUE(field_memory_temperature, NVML_FI_DEV_MEMORY_TEMP);
VALUE(field_pcie_replays, NVML_FI_DEV_PCIE_REPLAY_COUNTER);
VALUE(field_rows_corrected, NVML_FI_DEV_REMAPPED_COR);
VALUE(field_rows_uncorrected, NVML_FI_DEV_REMAPPED_UNC);
VALUE(field_row_failure, NVML_FI_DEV_REMAPPED_FAILURE);
VALUE(type_unsigned_int, NVML_VALUE_TYPE_UNSIGNED_INT);
VALUE(type_unsigned_long, NVML_VALUE_TYPE_UNSIGNED_LONG);
VALUE(type_unsigned_long_long, NVML_VALUE_TYPE_UNSIGNED_LONG_LONG);

static_assert(offsetof(nvmlProcessInfo_v1_t, pid) == 0 && offsetof(nvmlProcessInfo_t, pid) == 0);
VALUE(process_v1_size, sizeof(nvmlProcessInfo_v1_t));
VALUE(process_v2_size, sizeof(nvmlProcessInfo_v2_t));
VALUE(process_v2_size, sizeof(nvmlProcessInfo_t));

VALUE(gpm_support_version, NVML_GPM_SUPPORT_VERSION);
VALUE(gpm_metrics_version, NVML_GPM_METRICS_GET_VERSION);
VALUE(gpm_any_tensor, NVML_GPM_METRIC_ANY_TENSOR_UTIL);

STRUCT(GpmSupport, nvmlGpmSupport_t);
MEMBER(GpmSupport, version, nvmlGpmSupport_t, version);
MEMBER(GpmSupport, is_supported, nvmlGpmSupport_t, isSupportedDevice);

STRUCT(GpmMetric, nvmlGpmMetric_t);
MEMBER(GpmMetric, id, nvmlGpmMetric_t, metricId);
MEMBER(GpmMetric, code, nvmlGpmMetric_t, nvmlReturn);
MEMBER(GpmMetric, value, nvmlGpmMetric_t, value);
MEMBER(GpmMetric, names, nvmlGpmMetric_t, metricInfo);

STRUCT(GpmMetrics, nvmlGpmMetricsGet_t);
MEMBER(GpmMetrics, version, nvmlGpmMetricsGet_t, version);
MEMBER(GpmMetrics, count, nvmlGpmMetricsGet_t, numMetrics);
MEMBER(GpmMetrics, older, nvmlGpmMetricsGet_t, sample1);
MEMBER(GpmMetrics, newer, nvmlGpmMetricsGet_t, sample2);
MEMBER(GpmMetrics, metrics, nvmlGpmMetricsGet_t, metrics);

VALUE(peer_gpu, NVML_NVLINK_DEVICE_TYPE_GPU);
VALUE(peer_cpu, NVML_NVLINK_DEVICE_TYPE_IBMNPU);
VALUE(peer_switch, NVML_NVLINK_DEVICE_TYPE_SWITCH);
VALUE(fabric_completed, NVML_GPU_FABRIC_STATE_COMPLETED);

STRUCT(FabricInfo, nvmlGpuFabricInfo_v3_t);
MEMBER(FabricInfo, version, nvmlGpuFabricInfo_v3_t, version);
MEMBER(FabricInfo, cluster, nvmlGpuFabricInfo_v3_t, clusterUuid);
MEMBER(FabricInfo, status, nvmlGpuFabricInfo_v3_t, status);
MEMBER(FabricInfo, clique, nvmlGpuFabricInfo_v3_t, cliqueId);
MEMBER(FabricInfo, state, nvmlGpuFabricInfo_v3_t, state);
MEMBER(FabricInfo, health_mask, nvmlGpuFabricInfo_v3_t, healthMask);
MEMBER(FabricInfo, health_summary, nvmlGpuFabricInfo_v3_t, healthSummary);

MEMBER(FabricInfo, cluster, nvmlGpuFabricInfo_v2_t, clusterUuid);
MEMBER(FabricInfo, status, nvmlGpuFabricInfo_v2_t, status);
MEMBER(FabricInfo, clique, nvmlGpuFabricInfo_v2_t, cliqueId);
MEMBER(FabricInfo, state, nvmlGpuFabricInfo_v2_t, state);

STRUCT(PlatformInfo, nvmlPlatformInfo_v2_t);
MEMBER(PlatformInfo, version, nvmlPlatformInfo_v2_t, version);
MEMBER(PlatformInfo, guid, nvmlPlatformInfo_v2_t, ibGuid);
MEMBER(PlatformInfo, chassis, nvmlPlatformInfo_v2_t, chassisSerialNumber);
MEMBER(PlatformInfo, slot, nvmlPlatformInfo_v2_t, slotNumber);
MEMBER(PlatformInfo, tray, nvmlPlatformInfo_v2_t, trayIndex);
MEMBER(PlatformInfo, host, nvmlPlatformInfo_v2_t, hostId);
MEMBER(PlatformInfo, peer_type, nvmlPlatformInfo_v2_t, peerType);
MEMBER(PlatformInfo, module, nvmlPlatformInfo_v2_t, moduleId);

STRUCT(ConfidentialState, nvmlConfComputeSystemState_t);
MEMBER(ConfidentialState, environment, nvmlConfComputeSystemState_t, environment);
MEMBER(ConfidentialState, feature, nvmlConfComputeSystemState_t, ccFeature);
MEMBER(ConfidentialState, developer_mode, nvmlConfComputeSystemState_t, devToolsMode);

STRUCT(ConfidentialSettings, nvmlSystemConfComputeSettings_v1_t);
MEMBER(ConfidentialSettings, version, nvmlSystemConfComputeSettings_v1_t, version);
MEMBER(ConfidentialSettings, environment, nvmlSystemConfComputeSettings_v1_t, environment);
MEMBER(ConfidentialSettings, feature, nvmlSystemConfComputeSettings_v1_t, ccFeature);
MEMBER(ConfidentialSettings, developer_mode, nvmlSystemConfComputeSettings_v1_t, devToolsMode);
MEMBER(ConfidentialSettings, multi_gpu_mode, nvmlSystemConfComputeSettings_v1_t, multiGpuMode);

VALUE(multi_gpu_protected_pcie, NVML_CC_SYSTEM_MULTIGPU_PROTECTED_PCIE);
VALUE(multi_gpu_encrypted_links, NVML_CC_SYSTEM_MULTIGPU_NVLE);

using TheirReport = nvmlConfComputeGpuAttestationReport_t;
STRUCT(AttestationReport, TheirReport);
MEMBER(AttestationReport, has_external, TheirReport, isCecAttestationReportPresent);
MEMBER(AttestationReport, size, TheirReport, attestationReportSize);
MEMBER(AttestationReport, external_size, TheirReport, cecAttestationReportSize);
MEMBER(AttestationReport, nonce, TheirReport, nonce);
MEMBER(AttestationReport, report, TheirReport, attestationReport);
MEMBER(AttestationReport, external, TheirReport, cecAttestationReport);

STRUCT(CertificateChains, nvmlConfComputeGpuCertificate_t);
MEMBER(CertificateChains, device_size, nvmlConfComputeGpuCertificate_t, certChainSize);
MEMBER(CertificateChains, attestation_size, nvmlConfComputeGpuCertificate_t, attestationCertChainSize);
MEMBER(CertificateChains, device, nvmlConfComputeGpuCertificate_t, certChain);
MEMBER(CertificateChains, attestation, nvmlConfComputeGpuCertificate_t, attestationCertChain);

VALUE(memory_v2, nvmlMemory_v2);
VALUE(fabric_v2, nvmlGpuFabricInfo_v2);
VALUE(fabric_v3, nvmlGpuFabricInfo_v3);
VALUE(platform_v2, nvmlPlatformInfo_v2);
VALUE(confidential_v1, nvmlSystemConfComputeSettings_v1);
