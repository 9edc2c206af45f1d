# The workload that the demo and the gate's tests run; an ordinary C program that knows nothing of Daymark.
add_executable(workload main.c)
set_target_properties(workload PROPERTIES C_STANDARD 23)
