cmake_minimum_required(VERSION 3.25)
project(ordeal VERSION 0.1.0 LANGUAGES CXX)

# One library per folder. The target_link_libraries lines below are the arrows of the house:
# tools -> protocols -> sim, tools -> checkers, and nothing else.

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
include(GNUInstallDirs)

option(ORDEAL_TESTS "Build the tests and the benchmarks" ${PROJECT_IS_TOP_LEVEL})
option(ORDEAL_UNITY "Compile the files of a folder as one: most of the time goes into headers" ON)
option(ORDEAL_PRECOMPILE "Precompile the standard library's headers for the tests" OFF)
set(ORDEAL_SANITIZE "" CACHE STRING "Sanitizers to build with, for example address,undefined")

# 1.81 is the first packaged Boost whose Describe, PFR and Context we all use. Each release of Debian
# and Ubuntu has other versions of it and of yaml-cpp, so `sim` brings both along, and runs on all.
set(Boost_USE_STATIC_LIBS ON)
find_package(Boost 1.81 REQUIRED COMPONENTS context)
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
find_package(spdlog REQUIRED)
find_package(nlohmann_json REQUIRED)

add_library(ordeal_flags INTERFACE)
target_compile_options(ordeal_flags INTERFACE
  -Wall -Wextra -Wpedantic -Wconversion -Wnon-virtual-dtor
  # To clang, what another file of a unit has in its anonymous namespace is shadowed, too.
  $<$<NOT:$<AND:$<CXX_COMPILER_ID:Clang>,$<BOOL:${ORDEAL_UNITY}>>>:-Wshadow>
  $<$<CXX_COMPILER_ID:GNU>:-Wno-psabi>  # events fill a cache line each; gcc before 4.6 passed such otherwise
  -ffp-contract=off)  # a fused multiply-add would give other digests on other machines
if(ORDEAL_SANITIZE)
  target_compile_options(ordeal_flags INTERFACE
    -fsanitize=${ORDEAL_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  target_link_options(ordeal_flags INTERFACE -fsanitize=${ORDEAL_SANITIZE})
  target_compile_definitions(ordeal_flags INTERFACE ORDEAL_SANITIZED)  # tests do less of the same
endif()

# compile_folders_as_one(TARGET SOURCES...): six sevenths of a file's compile time are its headers.
# So what two files of a folder have in their anonymous namespaces must not share a name. The preset
# clang compiles them one by one, and proves thereby that every file includes what it uses.
function(compile_folders_as_one target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${ORDEAL_UNITY} UNITY_BUILD_MODE GROUP)
  foreach(source IN LISTS ARGN)
    file(RELATIVE_PATH folder ${PROJECT_SOURCE_DIR} ${source})
    string(REGEX REPLACE "/[^/]*$" "" folder ${folder})
    string(REPLACE "/" "_" folder ${folder})
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${folder})
  endforeach()
endfunction()

# precompile(TARGET HEADERS...): for tests, whose files are many and small.
function(precompile target)
  if(ORDEAL_PRECOMPILE)
    target_precompile_headers(${target} PRIVATE <algorithm> <array> <cstdint> <functional> <map>
      <memory> <optional> <set> <span> <sstream> <string> <string_view> <utility> <vector> ${ARGN})
  endif()
endfunction()

# ordeal_library(NAME LINKS...): all .cpp files below the folder NAME are the library ordeal::NAME.
function(ordeal_library name)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${name}/*.cpp)
  list(FILTER sources EXCLUDE REGEX "tools/cli/(main|kept_blocks)\\.cpp$")
  if(NOT sources)
    message(STATUS "${name}/ has no sources yet: skipped")
    return()
  endif()
  foreach(link IN LISTS ARGN)
    if(link MATCHES "^ordeal::" AND NOT TARGET ${link})
      list(REMOVE_ITEM ARGN ${link})
    endif()
  endforeach()
  add_library(ordeal_${name} STATIC ${sources})
  add_library(ordeal::${name} ALIAS ordeal_${name})
  set_target_properties(ordeal_${name} PROPERTIES EXPORT_NAME ${name})
  target_include_directories(ordeal_${name} PUBLIC
    $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>
    $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
  target_compile_features(ordeal_${name} PUBLIC cxx_std_20)
  target_link_libraries(ordeal_${name} PUBLIC ${ARGN} PRIVATE $<BUILD_INTERFACE:ordeal_flags>)
  compile_folders_as_one(ordeal_${name} ${sources})
  if(NOT ORDEAL_SANITIZE)  # for libordeal.so, and no slower where nobody can put a function in another's place
    set_target_properties(ordeal_${name} PROPERTIES POSITION_INDEPENDENT_CODE ON)
    target_compile_options(ordeal_${name} PRIVATE -fno-semantic-interposition)
  endif()
  install(TARGETS ordeal_${name} EXPORT ordeal COMPONENT library)
endfunction()

ordeal_library(sim Boost::context)
ordeal_library(checkers)
ordeal_library(protocols ordeal::sim)
ordeal_library(tools ordeal::protocols ordeal::checkers ${yaml_cpp} SQLite::SQLite3 CLI11::CLI11
  nlohmann_json::nlohmann_json)

# Outside the simulator and the checkers, -O1 compiles in three quarters of the time and sweeps as fast.
target_compile_options(ordeal_protocols PRIVATE $<$<CONFIG:Release>:-O1>)
target_compile_options(ordeal_tools PRIVATE $<$<CONFIG:Release>:-O1>)

if(TARGET ordeal_tools)
  # spdlog and fmt are compiled in: their shared libraries have another name in each release.
  target_link_libraries(ordeal_tools PRIVATE $<BUILD_INTERFACE:spdlog::spdlog_header_only>)
  set_source_files_properties(tools/support/log.cpp PROPERTIES COMPILE_DEFINITIONS FMT_HEADER_ONLY)
  target_compile_definitions(ordeal_tools PRIVATE ORDEAL_VERSION="${PROJECT_VERSION}")
  # What browsers read is written in files of its own, and is part of the program.
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS
    tools/picture/space_time.css)
  set(space_time_script "")
  foreach(part IN ITEMS events layout pen faults arrows lanes frame legend telling steering start)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS tools/picture/script/${part}.js)
    file(READ tools/picture/script/${part}.js text)
    string(APPEND space_time_script "${text}")
  endforeach()
  file(READ tools/picture/space_time.css space_time_style)
  configure_file(tools/picture/space_time_text.hpp.in embedded/tools/picture/space_time_text.hpp @ONLY)
  target_include_directories(ordeal_tools PRIVATE ${PROJECT_BINARY_DIR}/embedded)
endif()

# What `sim record` says to databases. Their client libraries are loaded when they are needed, so they
# are no dependency; only their headers are asked for here. Without them `sim` says what to install.
find_path(LIBPQ_HEADERS libpq-fe.h PATH_SUFFIXES postgresql)
find_path(LIBMARIADB_HEADERS mysql.h PATH_SUFFIXES mariadb)
foreach(driver IN ITEMS POSTGRES:LIBPQ_HEADERS MARIADB:LIBMARIADB_HEADERS)
  string(REPLACE ":" ";" driver ${driver})
  list(GET driver 0 name)
  list(GET driver 1 headers)
  if(TARGET ordeal_tools AND ${headers})
    target_compile_definitions(ordeal_tools PRIVATE ORDEAL_${name})
    target_include_directories(ordeal_tools SYSTEM PRIVATE ${${headers}})
  endif()
endforeach()

# libordeal.so: ordeal.h for other languages, which load it while they run. The archive of yaml-cpp is
# for programs only, so here its shared library comes first, and the archive has nothing left to give.
find_library(YAML_CPP_SHARED libyaml-cpp.so)
if(TARGET ordeal_tools AND YAML_CPP_SHARED AND NOT ORDEAL_SANITIZE)
  set(exports ${PROJECT_SOURCE_DIR}/tools/embed/exports.map)
  add_library(ordeal_shared SHARED tools/embed/ordeal.h)
  set_target_properties(ordeal_shared PROPERTIES
    OUTPUT_NAME ordeal LINKER_LANGUAGE CXX LINK_DEPENDS ${exports})
  target_link_options(ordeal_shared PRIVATE LINKER:--version-script=${exports},-u,ordeal_open)
  target_link_libraries(ordeal_shared PRIVATE ordeal_tools ${YAML_CPP_SHARED})
  install(TARGETS ordeal_shared COMPONENT shared)
endif()

# The command is `sim`; the target cannot be, the folder of that name is a library already.
if(EXISTS ${PROJECT_SOURCE_DIR}/tools/cli/main.cpp)
  add_executable(ordeal_cli tools/cli/main.cpp)
  if(NOT ORDEAL_SANITIZE)  # AddressSanitizer has an allocator of its own
    target_sources(ordeal_cli PRIVATE tools/cli/kept_blocks.cpp)
  endif()
  set_target_properties(ordeal_cli PROPERTIES
    OUTPUT_NAME sim RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
  target_link_libraries(ordeal_cli PRIVATE ordeal::tools ordeal_flags)
  install(TARGETS ordeal_cli COMPONENT program)
endif()

include(tools/package/package.cmake)

if(ORDEAL_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
