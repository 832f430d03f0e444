cmake_minimum_required(VERSION 3.25)
project(ordeal VERSION 0.2.0 LANGUAGES CXX)

# Each top-level folder is one library. The only dependencies between them are
# tools -> protocols -> sim and tools -> checkers. The library `runtime` is sim/real and protocols/runtime.

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
include(GNUInstallDirs)

option(ORDEAL_TESTS "Build the tests and the benchmarks" ${PROJECT_IS_TOP_LEVEL})
option(ORDEAL_UNITY "Compile each folder as one translation unit" ON)
option(ORDEAL_PRECOMPILE "Precompile the most widely used headers" ${ORDEAL_UNITY})
option(ORDEAL_FAST_EDIT "Minimize the time to rebuild after a change to a protocol" OFF)
set(ORDEAL_SANITIZE "" CACHE STRING "Sanitizers to build with, for example address,undefined")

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
find_package(OpenSSL 3 REQUIRED)
find_package(SQLite3 REQUIRED)
find_package(CLI11 REQUIRED)
find_package(spdlog REQUIRED)
find_package(nlohmann_json REQUIRED)
# libbacktrace is part of GCC's runtime package, which clang uses too.
execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=libbacktrace.a
  OUTPUT_VARIABLE libbacktrace OUTPUT_STRIP_TRAILING_WHITESPACE)
cmake_path(GET libbacktrace PARENT_PATH gcc_folder)
find_file(BACKTRACE_HEADER backtrace.h HINTS ${gcc_folder}/include REQUIRED)

add_library(ordeal_flags INTERFACE)
target_compile_options(ordeal_flags INTERFACE
  -Wall -Wextra -Wpedantic -Wconversion -Wnon-virtual-dtor
  # In a unity build, clang also reports shadowing of another file's anonymous namespace.
  $<$<NOT:$<AND:$<CXX_COMPILER_ID:Clang>,$<BOOL:${ORDEAL_UNITY}>>>:-Wshadow>
  $<$<CXX_COMPILER_ID:GNU>:-Wno-psabi>  # silences a note about 64-byte alignment before gcc 4.6
  -ffp-contract=off)  # a fused multiply-add would give other digests on other machines
if(ORDEAL_SANITIZE)
  target_compile_options(ordeal_flags INTERFACE
    -fsanitize=${ORDEAL_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  target_link_options(ordeal_flags INTERFACE -fsanitize=${ORDEAL_SANITIZE})
  target_compile_definitions(ordeal_flags INTERFACE ORDEAL_SANITIZED)  # tests run fewer iterations
endif()

# compile_folders_as_one(TARGET SOURCES...): headers take six sevenths of a file's compile time, so each
# folder is one unity build, and names in anonymous namespaces must be unique within a folder. The preset
# clang compiles file by file, which checks that every file includes the headers that it uses.
function(compile_folders_as_one target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${ORDEAL_UNITY} UNITY_BUILD_MODE GROUP)
  foreach(source IN LISTS ARGN)
    file(RELATIVE_PATH folder ${PROJECT_SOURCE_DIR} ${source})
    string(REGEX REPLACE "/[^/]*$" "" folder ${folder})
    string(REPLACE "/" "_" folder ${folder})
    if(source MATCHES "/fuzz_spec\\.cpp$")  # small tables that are tuned together
      set(folder fuzz_specs)
    endif()
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${folder})
  endforeach()
endfunction()

# precompile(TARGET HEADERS...): precompiles the standard library and HEADERS, which saves about a
# quarter of the time of each unit.
function(precompile target)
  if(ORDEAL_PRECOMPILE)
    target_precompile_headers(${target} PRIVATE <algorithm> <array> <chrono> <cstdint> <deque> <filesystem>
      <functional> <map> <memory> <optional> <set> <span> <sstream> <string> <string_view> <utility> <vector>
      ${ARGN})
  endif()
endfunction()

# Applies the settings that every compiled part of a library shares.
function(compile_part target)
  target_include_directories(${target} PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>)
  target_link_libraries(${target} PRIVATE $<BUILD_INTERFACE:ordeal_flags>)
  target_sources(${target} PRIVATE ${ARGN})
  compile_folders_as_one(${target} ${ARGN})
  # Outside the simulator and the checkers, -O1 compiles faster and sweeps as fast.
  if(target MATCHES "^ordeal_(protocols|runtime|tools)")
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O1>)
  endif()
  if(NOT ORDEAL_SANITIZE)  # for libordeal.so; without interposition this costs no speed
    set_target_properties(${target} PROPERTIES POSITION_INDEPENDENT_CODE ON)
    target_compile_options(${target} PRIVATE -fno-semantic-interposition)
  endif()
endfunction()

# ordeal_library(NAME LINKS...): the static library ordeal::NAME, from the .cpp files below the folder
# NAME. If NAME/layers.txt exists, each layer in it is the object library ordeal_NAME_LAYER.
function(ordeal_library name)
  set(library ordeal_${name})
  add_library(${library} STATIC)
  add_library(ordeal::${name} ALIAS ${library})
  set_target_properties(${library} PROPERTIES EXPORT_NAME ${name})
  target_include_directories(${library} PUBLIC
    $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>
    $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
  target_compile_features(${library} PUBLIC cxx_std_20)
  target_link_libraries(${library} PUBLIC ${ARGN})
  install(TARGETS ${library} EXPORT ordeal COMPONENT library)
  if(NOT EXISTS ${PROJECT_SOURCE_DIR}/${name}/layers.txt)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${name}/*.cpp)
    list(FILTER sources EXCLUDE REGEX "/(sim/library/libc_redirect|(sim/real|protocols/runtime)/[a-z_]+)\\.cpp$")
    if(name STREQUAL runtime)
      file(GLOB sources CONFIGURE_DEPENDS sim/real/*.cpp protocols/runtime/*.cpp)
    endif()
    compile_part(${library} ${sources})
    return()
  endif()
  target_link_libraries(${library} PRIVATE $<BUILD_INTERFACE:ordeal_flags>)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${name}/layers.txt)
  file(READ ${name}/layers.txt table)
  string(REGEX MATCHALL "\n[a-z_]+" layers "${table}")
  list(TRANSFORM layers STRIP)
  foreach(layer IN LISTS layers)
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${name}/${layer}/*.cpp)
    list(FILTER sources EXCLUDE REGEX "tools/core/cli/(main|allocation_cache)\\.cpp$")
    if(NOT sources)  # only headers
      continue()
    endif()
    add_library(${library}_${layer} OBJECT)
    compile_part(${library}_${layer} ${sources})
    target_link_libraries(${library}_${layer} PRIVATE ${ARGN})
    target_sources(${library} PRIVATE $<TARGET_OBJECTS:${library}_${layer}>)
  endforeach()
endfunction()

ordeal_library(sim Boost::context)
ordeal_library(checkers)
ordeal_library(protocols ordeal::sim)
# Using the reply of a call that timed out must abort, instead of reading whatever is on the stack.
target_compile_definitions(ordeal_protocols PRIVATE _GLIBCXX_ASSERTIONS)
ordeal_library(runtime ordeal::protocols OpenSSL::SSL)
ordeal_library(tools ordeal::runtime ordeal::checkers ${yaml_cpp} SQLite::SQLite3 CLI11::CLI11
  nlohmann_json::nlohmann_json backtrace)
precompile(ordeal_protocols protocols/api/fuzz_spec.hpp protocols/api/settings.hpp protocols/api/variant.hpp
  protocols/api/world_properties.hpp sim/core/bytes.hpp sim/sync.hpp)
precompile(ordeal_tools_run <nlohmann/json.hpp> tools/core/scenario/scenario.hpp)
if(ORDEAL_PRECOMPILE)
  foreach(layer IN ITEMS workload exec deploy scenario crash fuzz search report store cluster app learn embed cli)
    target_precompile_headers(ordeal_tools_${layer} REUSE_FROM ordeal_tools_run)
  endforeach()
endif()
target_compile_definitions(ordeal_tools_crash PRIVATE ORDEAL_BACKTRACE_HEADER="${BACKTRACE_HEADER}")
# In users' projects: line tables for the stacks of crashes, and stack frames of any size touch the guard
# area when they overflow.
target_compile_options(ordeal_sim INTERFACE
  $<INSTALL_INTERFACE:$<$<CONFIG:Release,MinSizeRel>:-g1>> $<INSTALL_INTERFACE:-fstack-clash-protection>)

# ordeal::redirect replaces malloc, rand and the clocks, so only programs that ask for it link it. A
# sanitizer calls malloc before it can run instrumented code, and follows frame pointers to the caller.
add_library(ordeal_redirect STATIC sim/library/libc_redirect.cpp)
add_library(ordeal::redirect ALIAS ordeal_redirect)
set_target_properties(ordeal_redirect PROPERTIES EXPORT_NAME redirect POSITION_INDEPENDENT_CODE ON)
target_link_libraries(ordeal_redirect PUBLIC ordeal::sim ${CMAKE_DL_LIBS}
  PRIVATE $<BUILD_INTERFACE:ordeal_flags>)
set_source_files_properties(sim/library/libc_redirect.cpp PROPERTIES
  COMPILE_OPTIONS "-fno-sanitize=all;-fno-omit-frame-pointer;-fno-builtin")
add_dependencies(ordeal_tools ordeal_redirect)  # whatever can be installed includes it
install(TARGETS ordeal_redirect EXPORT ordeal COMPONENT library)

# spdlog and fmt are compiled in, because their shared libraries have another name in each release.
target_include_directories(ordeal_runtime SYSTEM PRIVATE
  $<TARGET_PROPERTY:spdlog::spdlog_header_only,INTERFACE_INCLUDE_DIRECTORIES>)
set_source_files_properties(sim/log/log.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON COMPILE_OPTIONS -O0
  COMPILE_DEFINITIONS "FMT_HEADER_ONLY;SPDLOG_FMT_EXTERNAL")
target_compile_definitions(ordeal_tools_support PRIVATE ORDEAL_VERSION="${PROJECT_VERSION}")

# read_assets(VARIABLE FILES...): sets VARIABLE to the concatenated FILES, for embedding in the program.
function(read_assets variable)
  set(all "")
  foreach(file IN LISTS ARGN)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
    file(READ ${file} text)
    string(APPEND all "${text}")
  endforeach()
  set(${variable} "${all}" PARENT_SCOPE)
endfunction()

set(html tools/analysis/html)
set(scripts events layout canvas faults arrows lanes frame legend details input save start)
list(TRANSFORM scripts REPLACE ".+" "${html}/script/\\0.js")
read_assets(space_time_script ${scripts})
read_assets(space_time_style ${html}/space_time.css)
read_assets(sequence_style ${html}/sequence.css)
configure_file(${html}/space_time_text.hpp.in embedded/${html}/space_time_text.hpp @ONLY)
target_include_directories(ordeal_tools_report PRIVATE ${PROJECT_BINARY_DIR}/embedded)

set(scripts common campaign recording stage panels playground start)
list(TRANSFORM scripts REPLACE ".+" "tools/commands/ui/assets/\\0.js")
read_assets(ui_script ${scripts})
read_assets(ui_style tools/commands/ui/assets/ui.css)
read_assets(ui_page tools/commands/ui/assets/index.html)
configure_file(tools/commands/ui/assets.hpp.in embedded/tools/commands/ui/assets.hpp @ONLY)
target_include_directories(ordeal_tools_ui PRIVATE ${PROJECT_BINARY_DIR}/embedded)
# Boost.Asio is slow to compile, and its headers are needed in only one file.
set_source_files_properties(tools/commands/ui/http_server.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON COMPILE_OPTIONS -O0)

# The database drivers of `sim record` load their client libraries at run time, so only the headers are
# needed here. Without the headers, `sim record` reports which package to install.
find_path(LIBPQ_HEADERS libpq-fe.h PATH_SUFFIXES postgresql)
find_path(LIBMARIADB_HEADERS mysql.h PATH_SUFFIXES mariadb)
foreach(driver IN ITEMS POSTGRES:LIBPQ_HEADERS MARIADB:LIBMARIADB_HEADERS)
  string(REPLACE ":" ";" driver ${driver})
  list(GET driver 0 name)
  list(GET driver 1 headers)
  if(${headers})
    target_compile_definitions(ordeal_tools_drivers PRIVATE ORDEAL_${name})
    target_include_directories(ordeal_tools_drivers SYSTEM PRIVATE ${${headers}})
  endif()
endforeach()

# libordeal.so implements ordeal.h for other languages. The static yaml-cpp is not position-independent,
# so its shared library is linked first and resolves all of its symbols.
find_library(YAML_CPP_SHARED libyaml-cpp.so)
if(YAML_CPP_SHARED AND NOT ORDEAL_SANITIZE)
  set(exports ${PROJECT_SOURCE_DIR}/tools/embed/exports.map)
  add_library(ordeal_shared SHARED tools/embed/ordeal.h)
  set_target_properties(ordeal_shared PROPERTIES
    OUTPUT_NAME ordeal LINKER_LANGUAGE CXX LINK_DEPENDS ${exports})
  target_link_options(ordeal_shared PRIVATE LINKER:--version-script=${exports},-u,ordeal_open)
  target_link_libraries(ordeal_shared PRIVATE ordeal_tools ${YAML_CPP_SHARED})
  install(TARGETS ordeal_shared COMPONENT shared)
endif()

# The command is `sim`, but the target name `sim` would be confused with the library.
add_executable(ordeal_cli tools/main/main.cpp)
if(NOT ORDEAL_SANITIZE)  # AddressSanitizer has its own allocator
  target_sources(ordeal_cli PRIVATE tools/main/allocation_cache.cpp)
endif()
set_target_properties(ordeal_cli PROPERTIES
  OUTPUT_NAME sim RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
target_link_libraries(ordeal_cli PRIVATE ordeal::tools ordeal_flags)
install(TARGETS ordeal_cli COMPONENT program)

# For the preset edit. Only the protocols are compiled differently from the release build.
if(ORDEAL_FAST_EDIT)
  # After an edit, ccache would only add its preprocessing time.
  set_target_properties(ordeal_protocols PROPERTIES UNITY_BUILD OFF CXX_COMPILER_LAUNCHER "")
  target_compile_options(ordeal_protocols PRIVATE -O0)
  file(GLOB shared_headers CONFIGURE_DEPENDS protocols/api/*.hpp protocols/lib/*.hpp)
  target_precompile_headers(ordeal_protocols PRIVATE ${shared_headers})
  # A thin archive refers to its objects instead of copying them. S leaves the index to ranlib.
  set(CMAKE_CXX_ARCHIVE_CREATE "<CMAKE_AR> qcST <TARGET> <LINK_FLAGS> <OBJECTS>")
  include(CheckLinkerFlag)
  foreach(linker IN ITEMS mold lld gold)
    check_linker_flag(CXX -fuse-ld=${linker} ORDEAL_HAS_${linker})
    if(ORDEAL_HAS_${linker})
      target_link_options(ordeal_cli PRIVATE -fuse-ld=${linker})
      break()
    endif()
  endforeach()
endif()

include(tools/package/package.cmake)

if(ORDEAL_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
