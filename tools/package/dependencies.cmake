# Finds the libraries that Ordeal uses, and defines the targets ordeal_flags and ordeal_headers.

include(${CMAKE_CURRENT_LIST_DIR}/ordeal-compiler.cmake)

find_program(CCACHE ccache)
if(CCACHE AND PROJECT_IS_TOP_LEVEL AND NOT DEFINED CMAKE_CXX_COMPILER_LAUNCHER)
  # Without this setting, ccache does not cache files that use a precompiled header.
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_SLOPPINESS=pch_defines,time_macros ${CCACHE})
endif()

# Boost 1.81 is the first packaged version with Describe, PFR and Context. Boost and yaml-cpp differ in
# each release of Debian and Ubuntu, so both are linked statically and one binary runs on all releases.
set(Boost_USE_STATIC_LIBS ON)
find_package(Boost 1.81 REQUIRED CONFIG COMPONENTS context)
find_package(yaml-cpp REQUIRED)
set(yaml_cpp yaml-cpp)
if(TARGET yaml-cpp::yaml-cpp)  # since 0.8
  set(yaml_cpp yaml-cpp::yaml-cpp)
endif()
find_library(YAML_CPP_ARCHIVE libyaml-cpp.a)
if(YAML_CPP_ARCHIVE)
  set_target_properties(${yaml_cpp} PROPERTIES IMPORTED_LOCATION_NONE ${YAML_CPP_ARCHIVE})
endif()
find_package(SQLite3 REQUIRED)
find_package(CLI11 REQUIRED)
find_package(nlohmann_json REQUIRED)
# libbacktrace is a C library. Debian ships it with its own GCC, but other builds of GCC leave it out.
execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=libbacktrace.a
  OUTPUT_VARIABLE own_archive OUTPUT_STRIP_TRAILING_WHITESPACE)
cmake_path(GET own_archive PARENT_PATH own_folder)
file(GLOB gcc_folders /usr/lib/gcc*/${CMAKE_SYSTEM_PROCESSOR}-linux-gnu/*)
find_library(BACKTRACE_LIBRARY libbacktrace.a HINTS ${own_folder} ${gcc_folders} CMAKE_FIND_ROOT_PATH_BOTH REQUIRED)
cmake_path(GET BACKTRACE_LIBRARY PARENT_PATH gcc_folder)
find_file(BACKTRACE_HEADER backtrace.h HINTS ${gcc_folder}/include CMAKE_FIND_ROOT_PATH_BOTH REQUIRED)

# The core does without these. `./dev` installs their packages before it builds a module that needs them,
# and then runs CMake again.
if(NOT ORDEAL_MODULES)
  set(required REQUIRED)
endif()
find_package(OpenSSL 3 ${required})
find_package(spdlog ${required})
if(ORDEAL_TESTS)
  find_package(doctest ${required})
endif()

# spdlog and fmt are compiled in, because their shared libraries have another name in each release.
add_library(ordeal_spdlog INTERFACE)
target_compile_definitions(ordeal_spdlog INTERFACE FMT_HEADER_ONLY SPDLOG_FMT_EXTERNAL)
if(spdlog_FOUND)
  target_include_directories(ordeal_spdlog SYSTEM INTERFACE
    $<TARGET_PROPERTY:spdlog::spdlog_header_only,INTERFACE_INCLUDE_DIRECTORIES>)
endif()

# The tracer decodes instructions with Zydis, and reads ELF files and stacks with elfutils.
if(ORDEAL_TRACER)
  set(code_libraries Zydis dw elf)
  find_library(ZYDIS_LIBRARY Zydis ${required})
  find_path(LIBDW_HEADERS elfutils/libdwfl.h ${required})
  add_library(ordeal_code_libraries INTERFACE)
  target_link_libraries(ordeal_code_libraries INTERFACE ${code_libraries})
endif()

# The database drivers of `sim record` load their client libraries at run time, so only the headers are
# needed here. Without the headers, `sim record` reports which package to install.
find_path(LIBPQ_HEADERS libpq-fe.h PATH_SUFFIXES postgresql)
find_path(LIBMARIADB_HEADERS mysql.h PATH_SUFFIXES mariadb)
add_library(ordeal_database_headers INTERFACE)
foreach(driver IN ITEMS POSTGRES:LIBPQ_HEADERS MARIADB:LIBMARIADB_HEADERS)
  string(REPLACE ":" ";" driver ${driver})
  list(GET driver 0 name)
  list(GET driver 1 headers)
  if(${headers})
    target_compile_definitions(ordeal_database_headers INTERFACE ORDEAL_${name})
    target_include_directories(ordeal_database_headers SYSTEM INTERFACE ${${headers}})
  endif()
endforeach()

# The headers that any module may include.
add_library(ordeal_headers INTERFACE)
target_link_libraries(ordeal_headers INTERFACE Boost::headers)
foreach(library IN ITEMS ${yaml_cpp} SQLite3::SQLite3 CLI11::CLI11 nlohmann_json::nlohmann_json)
  target_include_directories(ordeal_headers SYSTEM INTERFACE $<TARGET_PROPERTY:${library},INTERFACE_INCLUDE_DIRECTORIES>)
endforeach()

add_library(ordeal_flags INTERFACE)
target_compile_options(ordeal_flags INTERFACE
  -Wall -Wextra -Wpedantic -Wconversion -Wnon-virtual-dtor
  # In a unity build, clang also reports shadowing of another file's anonymous namespace.
  $<$<NOT:$<AND:$<CXX_COMPILER_ID:Clang>,$<BOOL:${ORDEAL_UNITY}>>>:-Wshadow>
  $<$<CXX_COMPILER_ID:GNU>:-Wno-psabi>  # silences a note about 64-byte alignment before gcc 4.6
  -fsigned-char  # as on x86-64; ARM64 would otherwise hash and compare bytes differently
  -ffp-contract=off)  # a fused multiply-add would give other digests on other machines
# g++ reports any returned reference if an argument is a temporary, and the contents of an empty std::optional
# within another. Both are false positives here.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  target_compile_options(ordeal_flags INTERFACE -Wno-dangling-reference -Wno-maybe-uninitialized)
endif()
if(ORDEAL_SANITIZE)
  target_compile_options(ordeal_flags INTERFACE
    -fsanitize=${ORDEAL_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  target_link_options(ordeal_flags INTERFACE -fsanitize=${ORDEAL_SANITIZE})
  target_compile_definitions(ordeal_flags INTERFACE ORDEAL_SANITIZED)  # tests run fewer iterations
endif()
if(ORDEAL_FUZZERS)
  target_compile_options(ordeal_flags INTERFACE -fsanitize-coverage=inline-8bit-counters,pc-table)
endif()
