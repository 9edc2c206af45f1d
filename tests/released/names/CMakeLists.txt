# Compiles and links every public name of a release against an installed Daymark, through that release's targets.
cmake_minimum_required(VERSION 3.25)
project(names LANGUAGES C CXX)
set(CMAKE_CXX_STANDARD 23)
find_package(daymark REQUIRED)
file(STRINGS ../cff2357/targets.txt targets)
add_executable(cff2357 cff2357.cc)
target_compile_options(cff2357 PRIVATE -w)
target_link_libraries(cff2357 PRIVATE ${targets} nlohmann_json::nlohmann_json fmt::fmt)
