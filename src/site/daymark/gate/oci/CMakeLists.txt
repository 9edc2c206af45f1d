daymark_library(gate_oci
  SOURCES cdi_spec.cc container_check.cc container_devices.cc host_devices.cc runtime_config.cc
  TESTS cdi_spec_test.cc container_check_test.cc container_devices_test.cc host_devices_test.cc runtime_config_test.cc
  DEPENDS daymark::gate daymark::net
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json)
