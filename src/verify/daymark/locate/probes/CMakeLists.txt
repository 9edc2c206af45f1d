if(DAYMARK_REDUCED)
  set(dns ldns_omitted.cc)
else()
  set(dns dns.cc)
  set(ldns PkgConfig::LDNS)
endif()
daymark_library(locate_probes
  SOURCES certificate.cc certificate_verify.cc challenge.cc ${dns} observe.cc results.cc
  TESTS certificate_test.cc dns_test.cc observe_test.cc results_test.cc
  DEPENDS daymark::base daymark::crypto daymark::locate_gpu
  # A static ldns needs OpenSSL, which its pkg-config file does not say.
  PRIVATE_DEPENDS daymark::governor ${ldns} OpenSSL::SSL nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark_governor_testing nlohmann_json::nlohmann_json)
