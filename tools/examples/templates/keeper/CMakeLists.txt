cmake_minimum_required(VERSION 4.4)
project(keeper LANGUAGES CXX)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()
# Keep assert() enabled in optimized builds: a failed assertion is a failure that Ordeal can explain.
add_compile_options(-UNDEBUG)

find_package(ordeal REQUIRED)
file(GLOB_RECURSE sources CONFIGURE_DEPENDS src/*.cpp)
add_executable(keeper ${sources})
target_include_directories(keeper PRIVATE src)
target_link_libraries(keeper PRIVATE ordeal::tools)
# Shortens rebuilds.
target_precompile_headers(keeper PRIVATE "$<$<COMPILE_LANGUAGE:CXX>:<ordeal/ordeal.hpp$<ANGLE-R>>")

# The production server: the same protocol on real sockets and files, without the test tools.
# Build it with `cmake --build build --target keeper_server`.
add_executable(keeper_server EXCLUDE_FROM_ALL ${sources})
target_include_directories(keeper_server PRIVATE src)
target_compile_definitions(keeper_server PRIVATE SERVER_ONLY)
target_link_libraries(keeper_server PRIVATE ordeal::runtime)

# ctest runs each scenario, and replays each failure that `keeper keep` has saved in regressions/.
# --no-exec rejects scenarios that start external programs, so that a YAML file cannot run a command.
enable_testing()
ordeal_add_scenarios(keeper scenarios KNOWN_FAILURES known_failures.txt ARGS --no-exec)
ordeal_add_regressions(keeper regressions ARGS --no-exec)
