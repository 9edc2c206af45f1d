daymark_library(collateral
  SOURCES amd.cc fetch.cc intel.cc nvidia.cc
  DEPENDS daymark::evidence_cvm daymark::net
  PRIVATE_DEPENDS OpenSSL::Crypto fmt::fmt)
