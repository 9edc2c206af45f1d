add_test(NAME cluster_slurm COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/node.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:daymark>)
set_tests_properties(cluster_slurm PROPERTIES LABELS services TIMEOUT 5400)
# A few starts of the benchmark show that no permitted job gets EPERM. Their times are not judged.
add_test(NAME slurm_starts COMMAND ${PROJECT_SOURCE_DIR}/bench/slurm_starts.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:daymark> 3)
set_tests_properties(slurm_starts PROPERTIES LABELS services TIMEOUT 900)
foreach(name IN ITEMS ansible_check slurm_two_nodes)
  add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/${name}.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:daymark>)
  set_tests_properties(${name} PROPERTIES LABELS services TIMEOUT 900)
endforeach()
add_test(NAME slurm_default_flags
  COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/slurm_two_nodes.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:daymark> default)
set_tests_properties(slurm_default_flags PROPERTIES LABELS services TIMEOUT 900)
