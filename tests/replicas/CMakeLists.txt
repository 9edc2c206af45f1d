# Several authorities over one database. Debian's own Python, which has Debian's modules.
set(here ${CMAKE_CURRENT_SOURCE_DIR})
set(python /usr/bin/python3)
if(DAYMARK_REDUCED)
  set(python ${Python3_EXECUTABLE})
endif()
add_test(NAME replica_checks COMMAND ${python} -B ${here}/checks_test.py ${PROJECT_SOURCE_DIR})
add_test(NAME replica_upgrade COMMAND ${here}/upgrade ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:daymark>)
set_tests_properties(replica_checks PROPERTIES LABELS program TIMEOUT 900)
set_tests_properties(replica_upgrade PROPERTIES LABELS services TIMEOUT 900)
# It holds seconds against a bar, and etcd and Patroni take a starved host for a dead one. Half an hour with DAYMARK_LONG=1.
if(NOT DAYMARK_SANITIZE)
  add_test(NAME replica_faults COMMAND ${here}/faults ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:daymark>)
  set_tests_properties(replica_faults PROPERTIES LABELS services RUN_SERIAL TRUE TIMEOUT 4200)
endif()
# Its many processes would starve a neighbour that has to be in time.
set_tests_properties(replica_upgrade PROPERTIES PROCESSORS 2)
