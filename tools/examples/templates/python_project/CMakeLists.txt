# Optional: runs the scenarios and the regressions with `cmake -B build && ctest --test-dir build`.
cmake_minimum_required(VERSION 4.4)
project(keeper LANGUAGES NONE)

find_program(SIM sim REQUIRED)
file(REAL_PATH "${SIM}" program)
cmake_path(GET program PARENT_PATH bin)
include("${bin}/../share/ordeal/ordeal-tests.cmake")

enable_testing()
file(GLOB scenarios CONFIGURE_DEPENDS *.yaml)
ordeal_add_scenarios("${SIM}" ${scenarios})
ordeal_add_regressions("${SIM}" regressions)
