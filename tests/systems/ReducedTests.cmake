# The tests that a build with DAYMARK_REDUCED cannot run. Include this file before any test is defined. Each test that is left out is
# replaced by an entry that CTest and script/test report as skipped.

# daymark_skip_tests(REASON [UNIT pattern…] [ENTRIES name…] [NOT_BUILT file…]) takes GoogleTest patterns, names of CTest entries, and
# test sources that their module's CMakeLists.txt leaves out.
function(daymark_skip_tests reason)
  cmake_parse_arguments(A "" "" "UNIT;ENTRIES;NOT_BUILT" ${ARGN})
  set(DAYMARK_SKIPPED_TESTS ${DAYMARK_SKIPPED_TESTS} ${A_UNIT} PARENT_SCOPE)
  set(ignored_entries ${ignored_entries} ${A_ENTRIES} PARENT_SCOPE)
  foreach(test IN LISTS A_UNIT A_ENTRIES A_NOT_BUILT)
    string(MAKE_C_IDENTIFIER skipped_${test} name)
    add_test(NAME ${name} COMMAND sh -c "echo '${test}: ${reason}' && exit 77")
    set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77)
  endforeach()
endfunction()

daymark_skip_tests("this build has no ldns" ENTRIES locate_fleet guide_locate guide_locate-probes
  UNIT Dns.* ObserveTest.* ResponderTest.* Results.AreReadHoweverTheyWereSaved Results.ADamagedEntryIsNamed)
daymark_skip_tests("this build has no libbpf" UNIT ElfObject.* GateProgramTest.* KernelGateTest.*
  ENTRIES device_gate egress gate_enforce gate_gpus guide_enforcement)
daymark_skip_tests("this build has no protozero" NOT_BUILT gpu_request_test.cc kubelet_test.cc)
daymark_skip_tests("the builder of the audit image needs Debian packages" ENTRIES audit_image_builder)
daymark_skip_tests("this build has no tpm2-tss" UNIT TpmNamesTest.* TpmQuote.SaysWhyThereIsNoTpm
  ENTRIES governor_eat guide_tpm seal_tpm stocktake tpm_port NOT_BUILT nv_rate_test.cc tss_test.cc)

find_program(swtpm swtpm NO_CACHE)
if(swtpm) # Without it, this test leaves out its TPM by itself.
  daymark_skip_tests("this build has no tpm2-tss" ENTRIES released)
endif()
find_program(ss ss NO_CACHE NO_CMAKE_SYSTEM_PATH)
if(NOT ss)
  daymark_skip_tests("iproute2 is not installed" ENTRIES sync)
endif()

file(CONFIGURE OUTPUT CTestCustom.cmake CONTENT "set(CTEST_CUSTOM_TESTS_IGNORE ${ignored_entries})\n")
