# Runs third-party test vectors against the verifiers. The unit tests of earlier libraries may use it.
daymark_library(conformance
  SOURCES cbor.cc cose.cc eat.cc ed25519.cc fields.cc merkle.cc models.cc nvidia.cc tlog.cc tokens.cc tpm.cc
  TESTS cbor_test.cc ed25519_test.cc tlog_test.cc
  DEPENDS daymark::evidence
  PRIVATE_DEPENDS fmt::fmt nlohmann_json::nlohmann_json OpenSSL::Crypto)

# Programs that were written against a release link the verifiers for it.
foreach(module IN ITEMS crypto cbor tlog evidence)
  target_link_libraries(daymark_${module} INTERFACE $<INSTALL_INTERFACE:daymark::conformance>)
endforeach()
