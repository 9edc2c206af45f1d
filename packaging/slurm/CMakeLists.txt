# What Slurm calls: a record for each job, and the gate before it. The script `install` sets them up, and builds the plugin if the
# packaged one is for another Slurm.
install(PROGRAMS install prolog.sh epilog.sh job_gres.sh node_gres.sh stocktake.sh
  DESTINATION ${CMAKE_INSTALL_DATADIR}/daymark/slurm COMPONENT program)
install(FILES install_conf.sh install_files.sh install_plugin.sh host_list.awk job_gres.awk job_submit.lua spank_gate.cc
  DESTINATION ${CMAKE_INSTALL_DATADIR}/daymark/slurm COMPONENT program)
install(DIRECTORY ../ansible DESTINATION ${CMAKE_INSTALL_DATADIR}/daymark COMPONENT program)

find_path(SLURM_INCLUDE_DIR slurm/spank.h)
mark_as_advanced(SLURM_INCLUDE_DIR)
# slurmstepd, which loads it, brings no sanitizer along.
if(SLURM_INCLUDE_DIR AND NOT DAYMARK_SANITIZE)
  add_library(spank_gate MODULE spank_gate.cc)
  set_target_properties(spank_gate PROPERTIES PREFIX "")
  target_link_libraries(spank_gate PRIVATE daymark_flags)
  target_link_options(spank_gate PRIVATE -static-libstdc++ -static-libgcc)
  install(TARGETS spank_gate DESTINATION lib/daymark COMPONENT program)
endif()
