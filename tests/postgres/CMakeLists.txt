# The program on one PostgreSQL server; several, and their faults, are in ../replicas.
foreach(name IN ITEMS move pooler released)
  add_test(NAME postgres_${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/postgres_${name}.sh ${PROJECT_SOURCE_DIR} $<TARGET_FILE_DIR:daymark>)
  set_tests_properties(postgres_${name} PROPERTIES LABELS services TIMEOUT 900)
endforeach()
