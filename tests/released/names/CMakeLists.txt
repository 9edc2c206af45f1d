# Compiles and links the public names of all releases against an installed Daymark, through the released targets.
# Each file has only the names that its release added, and the first one has main().
cmake_minimum_required(VERSION 3.25)
project(names LANGUAGES C CXX)
set(CMAKE_CXX_STANDARD 23)
find_package(daymark REQUIRED)
file(STRINGS ../cff2357/targets.txt targets)
file(GLOB releases *.cc)
add_executable(names ${releases})
target_compile_options(names PRIVATE -w)
target_link_libraries(names PRIVATE ${targets} nlohmann_json::nlohmann_json fmt::fmt)
