# The sources that stocktake.cc needs.
sources(console/core/port *)
sources(src/host/daymark/base charset charset_guess csv_cell encoding fold_width host_list input_summary input_summary_print json json_node)
sources(src/host/daymark/net endpoint)
sources(src/verify/daymark/catalog phrasebook)
sources(src/verify/daymark/evidence host_identity nvidia/xml pki/base64url pki/certificate_store pki/public_key tpm/ek_certificate
  tpm/pcr_* tpm/tpm_attest tpm/tpm_binding tpm/tpm_hash tpm/tpm_key tpm/tpm_p* tpm/tpm_quote tpm/tpm_s* tpm/tpm_verdict
  evidence_text ascend/*)
sources(src/verify/daymark/geo lat_lon)
sources(src/verify/daymark/workbook *)
sources(src/verify/daymark/inventory/list *)
sources(src/verify/daymark/inventory/stocktake answer assign_rows challenge check_* compare compare_input compare_list compute_result
  file_format find_duplicates inventory_list merge_answers models new_stocktake page parse_locations record result_json result_messages
  sample serial signed_measurements totals working_paper)
sources(src/verify/daymark/report page svg)

include(${root}/src/verify/daymark/inventory/list/model_catalog.cmake)
set(report ${root}/src/verify/daymark/report)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${report}/report.css)
file(READ ${report}/report.css report_css)
configure_file(${report}/report_css.cc.in report_css.cc @ONLY)
target_sources(core PRIVATE ${PROJECT_BINARY_DIR}/model_catalog.cc ${PROJECT_BINARY_DIR}/report_css.cc)
target_include_directories(core PRIVATE ${root}/cmd/daymark)

# The libraries that the program links, from Debian's sources. Of libxml2's options only the parser's are enabled.
file(READ ${root}/build/libxml2/include/libxml/xmlversion.h.in xml_options)
string(REGEX REPLACE "@WITH_(PUSH|SAX1|TREE|ICONV)@" 1 xml_options "${xml_options}")
string(REGEX REPLACE "@[A-Z0-9_]+@" 0 xml_options "${xml_options}")
file(CONFIGURE OUTPUT xml/libxml/xmlversion.h CONTENT "${xml_options}")
set(xml SAX2 buf chvalid dict encoding entities error globals hash list parser parserInternals threads tree uri valid xmlIO xmlmemory xmlstring)
list(TRANSFORM xml REPLACE ".+" "${root}/build/libxml2/\\0.c")
set(zlib adler32 crc32 inffast inflate inftrees zutil)
list(TRANSFORM zlib REPLACE ".+" "${root}/build/zlib/\\0.c")
file(GLOB zip ${root}/build/libzip/lib/*.c)
list(FILTER zip EXCLUDE REGEX "/zip_([^/]*(bzip2|xz|crypto|aes|random|mkstemp|fdopen|source_file|set_|add|rename|replace|comment))[^/]*$")
add_library(ported OBJECT ${xml} ${zlib} ${zip} port/unused.c ${root}/build/geographiclib/src/Geodesic.cpp ${root}/build/geographiclib/src/Math.cpp)
set_source_files_properties(port/unused.c PROPERTIES COMPILE_OPTIONS -std=c23)
target_include_directories(ported PRIVATE port ${PROJECT_BINARY_DIR}/xml ${root}/build/libxml2/include ${root}/build/zlib)
target_compile_options(ported PRIVATE -Oz -flto -w -DDYNAMIC_CRC_TABLE -idirafter /usr/include)
target_link_libraries(core PRIVATE ported)
# port/algorithms.cc and port/text.cc define the replacements.
target_link_options(core PRIVATE LINKER:--wrap=d2i_X509,--wrap=i2d_PUBKEY,--wrap=_ZNSt3__26localeC1Ev,--wrap=_ZNSt3__26localeD1Ev)
