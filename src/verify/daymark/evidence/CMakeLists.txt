daymark_library(evidence
  SOURCES
    basis.cc device_history.cc basis_text.cc evidence_file.cc evidence_json.cc evidence_text.cc explain.cc host_identity.cc input_files.cc json_tree.cc policy.cc
    question.cc verdict.cc verify.cc
    governor/governor_eat.cc governor/governor_explain.cc governor/governor_verdict.cc
    models/certificate_log.cc models/log_entry.cc models/model_bundle.cc
    models/model_certificate.cc models/model_files.cc models/model_hash.cc models/model_ignored.cc
    models/model_material.cc models/model_proof.cc models/model_signing.cc models/model_verdict.cc models/timestamp_token.cc models/trusted_root.cc nvidia/appraisal.cc nvidia/chain.cc nvidia/comparison.cc nvidia/device_corim.cc
    nvidia/device_identity.cc nvidia/device_words.cc
    nvidia/nvidia.cc nvidia/nvidia_root.cc nvidia/part_values.cc
    nvidia/reference.cc nvidia/report_words.cc nvidia/rim.cc nvidia/rim_root.cc
    nvidia/rim_verifier.cc nvidia/signed_message.cc nvidia/spdm_record.cc nvidia/spdm_report.cc nvidia/xml.cc
    pki/base64url.cc pki/certificate.cc pki/certificate_store.cc pki/der.cc pki/ecdsa.cc pki/maker_certificate.cc
    pki/ocsp.cc pki/pem.cc pki/public_key.cc pki/revocation.cc
    tokens/cbor_tree.cc tokens/corim.cc tokens/corim_signed.cc tokens/cose_key.cc tokens/cose_message.cc
    tokens/ear.cc tokens/ear_json.cc tokens/ear_reader.cc tokens/eat_claims.cc tokens/eat_json.cc
    tokens/eat_psa.cc tokens/jwt.cc tokens/key_choice.cc tokens/key_set.cc tokens/nras.cc tokens/numeric_date.cc
    tokens/submodules.cc tokens/token_explain.cc tokens/token_text.cc tokens/token_verdict.cc
    tpm/ek_certificate.cc tpm/pcr_values.cc tpm/tpm_activation.cc tpm/tpm_activation_verdict.cc tpm/tpm_attest.cc tpm/tpm_binding.cc
    tpm/tpm_credential.cc tpm/tpm_event_log.cc tpm/tpm_explain.cc tpm/tpm_hash.cc
    tpm/tpm_key.cc tpm/tpm_policy.cc tpm/tpm_public.cc tpm/tpm_quote.cc tpm/tpm_quote_file.cc tpm/tpm_statement.cc
    tpm/tpm_structures.cc tpm/tpm_verdict.cc
  TESTS
    basis_test.cc device_history_test.cc evidence_file_test.cc host_identity_test.cc input_files_test.cc vectors_test.cc verify_test.cc
    governor/governor_eat_test.cc governor/governor_verdict_test.cc
    models/model_proof_test.cc models/model_signing_test.cc
    nvidia/chain_test.cc nvidia/device_corim_test.cc nvidia/known_test.cc nvidia/nvidia_test.cc
    nvidia/redfish_test.cc nvidia/report_forms_test.cc nvidia/rim_test.cc nvidia/spdm_report_test.cc
    pki/maker_certificate_test.cc pki/ocsp_test.cc pki/pem_test.cc
    tokens/cbor_tree_test.cc tokens/corim_test.cc tokens/cose_message_test.cc tokens/ear_test.cc
    tokens/jwt_test.cc tokens/key_choice_test.cc tokens/submodules_test.cc tokens/token_verdict_test.cc
    tpm/ek_certificate_test.cc tpm/pcr_values_test.cc tpm/tpm_activation_test.cc tpm/tpm_event_log_test.cc tpm/tpm_quote_test.cc tpm/tpm_test.cc
  DEPENDS daymark::crypto daymark::cbor daymark::tlog daymark::governor
  PRIVATE_DEPENDS OpenSSL::Crypto PkgConfig::XML2 fmt::fmt nlohmann_json::nlohmann_json
  TEST_DEPENDS daymark_conformance OpenSSL::Crypto fmt::fmt nlohmann_json::nlohmann_json)

# Reading Intel's collateral is the largest cost of a TDX quote after its signatures.
set_source_files_properties(json_tree.cc PROPERTIES COMPILE_OPTIONS $<$<NOT:$<CONFIG:Debug>>:-O3> SKIP_PRECOMPILE_HEADERS ON)

# Counts every allocation, so it is a program of its own. Sanitizers have allocators of their own, and a release
# build initialises OpenSSL before main() could replace its allocator.
if(DAYMARK_DEVELOPER AND NOT DAYMARK_SANITIZE AND NOT DAYMARK_PORTABLE)
  add_executable(evidence_memory_test evidence_memory_test.cc)
  target_link_libraries(evidence_memory_test PRIVATE daymark_evidence OpenSSL::Crypto PkgConfig::XML2
    daymark_flags GTest::gtest)
  target_compile_definitions(evidence_memory_test PRIVATE DAYMARK_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
  daymark_add_gtest(evidence_memory evidence_memory_test)
endif()
