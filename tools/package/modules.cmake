# Defines ordeal_module(), with which CMakeLists.txt declares all code. See docs/design/modules.md.
#
# Each source file is compiled once. Its object file goes into one of the static libraries, from which `sim`,
# the tests and users' programs are linked. With ORDEAL_MODULES, it also goes into either the program
# `sim-modular` (the core) or a shared object that this program loads on demand.

# precompile(TARGET HEADERS...): precompiles the standard library and HEADERS.
function(precompile target)
  if(ORDEAL_PRECOMPILE)
    target_precompile_headers(${target} PRIVATE <algorithm> <array> <chrono> <cstdint> <deque> <filesystem>
      <functional> <map> <memory> <optional> <set> <span> <sstream> <string> <string_view> <utility> <vector>
      ${ARGN})
  endif()
endfunction()

# ordeal_library(NAME LINKS...): the static library ordeal::NAME. Its modules are compiled with LINKS.
function(ordeal_library name)
  add_library(ordeal_${name} STATIC)
  add_library(ordeal::${name} ALIAS ordeal_${name})
  set_target_properties(ordeal_${name} PROPERTIES EXPORT_NAME ${name} LINKER_LANGUAGE CXX)
  target_include_directories(ordeal_${name} PUBLIC
    $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}> $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
  target_compile_features(ordeal_${name} PUBLIC cxx_std_23)
  target_link_libraries(ordeal_${name} PUBLIC ${ARGN} PRIVATE $<BUILD_INTERFACE:ordeal_flags>)
  install(TARGETS ordeal_${name} EXPORT ordeal COMPONENT library)
endfunction()

# compile_sources(TARGET LIBRARY SOURCES...): compiles SOURCES as one translation unit of LIBRARY. Headers take six
# sevenths of a file's compile time, so names in anonymous namespaces must be unique within a unit. The preset
# clang compiles file by file, which checks that every file includes the headers that it uses.
function(compile_sources target library)
  add_library(${target} OBJECT ${ARGN})
  set_target_properties(${target} PROPERTIES UNITY_BUILD ${ORDEAL_UNITY} UNITY_BUILD_BATCH_SIZE 0)
  target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/generated)
  target_link_libraries(${target} PRIVATE ordeal_flags ordeal_headers)
  if(NOT ORDEAL_SANITIZE)  # Without interposition, position-independent code costs no speed.
    set_target_properties(${target} PROPERTIES POSITION_INDEPENDENT_CODE ON)
    target_compile_options(${target} PRIVATE -fno-semantic-interposition)
  endif()
  if(NOT library MATCHES "^(sim|checkers)$")  # Elsewhere, -O1 compiles faster and sweeps as fast.
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O1>)
  endif()
  if(library STREQUAL protocols)
    # Using the reply of a call that timed out must abort, instead of reading whatever is on the stack.
    target_compile_definitions(${target} PRIVATE _GLIBCXX_ASSERTIONS)
  endif()
  if(ORDEAL_FAST_EDIT AND library STREQUAL protocols)  # After an edit, ccache would only add its own time.
    set_target_properties(${target} PROPERTIES UNITY_BUILD OFF CXX_COMPILER_LAUNCHER "")
    target_compile_options(${target} PRIVATE -O0)
  endif()
  if(ORDEAL_PRECOMPILE AND TARGET ordeal_${library}_precompiled AND NOT target MATCHES "_precompiled$")
    target_precompile_headers(${target} REUSE_FROM ordeal_${library}_precompiled)
  endif()
endfunction()

# ordeal_precompiled_headers(LIBRARY HEADERS...): precompiles HEADERS for the modules of LIBRARY that follow.
function(ordeal_precompiled_headers library)
  file(CONFIGURE OUTPUT generated/empty.cpp CONTENT "")
  compile_sources(ordeal_${library}_precompiled ${library} ${PROJECT_BINARY_DIR}/generated/empty.cpp)
  precompile(ordeal_${library}_precompiled ${ARGN})
endfunction()

# ordeal_module(FOLDER [CORE] [WITH FOLDER...] [LIBRARY NAME] [NEEDS MODULE...] [ENTRY FUNCTION/ARITY...]
#               [PACKAGES PACKAGE...] [LINKS TARGET...])
#
# Declares the .cpp files of FOLDER and of the folders after WITH as one module. Its name is the last two parts
# of FOLDER, such as algorithms/raft, and its object library is ordeal_algorithms_raft_objects.
#   CORE      makes it a part of `sim-modular` itself.
#   LIBRARY   is the static library; by default, the first part of FOLDER.
#   NEEDS     lists the earlier modules, other than the core, whose functions it calls.
#   ENTRY     lists the functions that the core calls, with their numbers of parameters. The first such call
#             loads the module. tools/main/entry_points.hpp includes their declarations.
#   PACKAGES  lists the Debian packages that `./dev` installs before it builds the module.
#   LINKS     lists the targets that these packages provide.
function(ordeal_module folder)
  cmake_parse_arguments(PARSE_ARGV 1 given CORE LIBRARY "WITH;NEEDS;ENTRY;PACKAGES;LINKS")
  string(REGEX MATCH "[^/]+(/[^/]+)?$" name ${folder})
  string(REPLACE / _ id ${name})
  if(NOT given_LIBRARY)
    string(REGEX MATCH "^[^/]+" given_LIBRARY ${folder})
  endif()
  set(patterns ${folder} ${given_WITH})
  list(TRANSFORM patterns APPEND /*.cpp)
  file(GLOB sources CONFIGURE_DEPENDS ${patterns})
  list(FILTER sources EXCLUDE REGEX /libc_redirect.cpp)
  set(objects ordeal_${id}_objects)
  compile_sources(${objects} ${given_LIBRARY} ${sources})
  list(TRANSFORM given_LINKS REPLACE ".+" "$<TARGET_NAME_IF_EXISTS:\\0>")
  target_link_libraries(${objects} PRIVATE ${given_LINKS})
  target_sources(ordeal_${given_LIBRARY} PRIVATE $<TARGET_OBJECTS:${objects}>)
  if(NOT ORDEAL_MODULES)
    return()
  elseif(given_CORE)
    target_sources(ordeal_modular PRIVATE $<TARGET_OBJECTS:${objects}>)
    return()
  endif()

  # A module is linked after the core, so the loader knows that an older file is stale.
  add_library(module_${id} SHARED $<TARGET_OBJECTS:${objects}>)
  set_target_properties(module_${id} PROPERTIES OUTPUT_NAME ${id} PREFIX "" LINKER_LANGUAGE CXX
    LIBRARY_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/modules LINK_DEPENDS $<TARGET_FILE:ordeal_modular>)
  add_dependencies(module_${id} ordeal_modular)
  foreach(needed IN LISTS given_NEEDS)
    string(REPLACE / _ needed module_${needed})
    get_target_property(packages ${needed} ORDEAL_PACKAGES)
    list(APPEND given_PACKAGES ${packages})
    target_link_libraries(module_${id} PRIVATE ${needed})
  endforeach()
  target_link_libraries(module_${id} PRIVATE ${given_LINKS})
  target_link_options(module_${id} PRIVATE LINKER:--no-as-needed)
  set_target_properties(module_${id} PROPERTIES ORDEAL_PACKAGES "${given_PACKAGES}")
  list(JOIN given_PACKAGES " " packages)
  set_property(GLOBAL APPEND_STRING PROPERTY ordeal_module_list "${name} ${packages}\n")
  foreach(entry IN LISTS given_ENTRY)
    string(REGEX REPLACE "(.+)/([0-9])" "ORDEAL_ENTRY(\"${name}\", \\1, \\2)\n" line ${entry})
    set_property(GLOBAL APPEND_STRING PROPERTY ordeal_entry_points "${line}")
  endforeach()
endfunction()

# ordeal_protocol(FOLDER ...): ordeal_module() for protocols/FOLDER, whose entry point is its function spec().
function(ordeal_protocol folder)
  cmake_path(GET folder FILENAME name)
  ordeal_module(protocols/${folder} ${ARGN} ENTRY protocols::${name}::spec/0)
endfunction()

# ordeal_command(NAME ...): ordeal_module() for tools/commands/NAME, whose entry point is cmd_NAME().
function(ordeal_command name)
  ordeal_module(tools/commands/${name} ${ARGN} ENTRY tools::cmd_${name}/1)
endfunction()

# Writes the forwarding functions for the entry points, and for `./dev`, each module's name and packages.
function(ordeal_write_module_tables)
  get_property(entry_points GLOBAL PROPERTY ordeal_entry_points)
  file(CONFIGURE OUTPUT generated/tools/main/entry_points.inc CONTENT "${entry_points}" @ONLY)
  get_property(modules GLOBAL PROPERTY ordeal_module_list)
  file(CONFIGURE OUTPUT modules/list CONTENT "${modules}" @ONLY)
endfunction()

# Writes the numbers and names of the x86-64 system calls for sim/process/syscalls/table.cpp.
function(ordeal_write_call_names)
  find_file(ORDEAL_CALL_NUMBERS asm/unistd_64.h HINTS ${CMAKE_CXX_IMPLICIT_INCLUDE_DIRECTORIES} REQUIRED)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${ORDEAL_CALL_NUMBERS})
  file(STRINGS ${ORDEAL_CALL_NUMBERS} calls REGEX "^#define __NR_[a-z0-9_]+ [0-9]+$")
  string(REGEX REPLACE "#define __NR_([a-z0-9_]+) ([0-9]+);?" "{\\2, \"\\1\"},\n" calls "${calls}")
  file(CONFIGURE OUTPUT generated/sim/process/call_names.inc CONTENT "${calls}" @ONLY)
endfunction()

# Assembles libvoidstar.so, and writes its bytes for sim/process/syscalls/sdk.cpp.
function(ordeal_write_sdk_library)
  set(source ${PROJECT_SOURCE_DIR}/sim/process/syscalls/libvoidstar.S)
  set(library ${PROJECT_BINARY_DIR}/libvoidstar.so)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${source})
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} -nostdlib -shared -s ${source} -o ${library}
    -Wl,-soname,libvoidstar.so,-e,stop_faults_main,--build-id=none,--eh-frame-hdr,--hash-style=both
    COMMAND_ERROR_IS_FATAL ANY)
  file(READ ${library} bytes HEX)
  string(REGEX REPLACE "(..)" "0x\\1," bytes ${bytes})
  file(CONFIGURE OUTPUT generated/sim/process/libvoidstar.inc CONTENT "${bytes}\n" @ONLY)
endfunction()

# ordeal_embed(TEMPLATE VARIABLE=FILE,FILE...): writes the header for TEMPLATE, a file *.hpp.in, in which each
# @VARIABLE@ stands for the concatenated FILEs. They are relative to the template's folder.
function(ordeal_embed template)
  cmake_path(GET template PARENT_PATH folder)
  foreach(assignment IN LISTS ARGN)
    string(REGEX REPLACE "[=,]" ";" files ${assignment})
    list(POP_FRONT files variable)
    foreach(file IN LISTS files)
      set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${folder}/${file})
      file(READ ${folder}/${file} text)
      string(APPEND ${variable} "${text}")
    endforeach()
  endforeach()
  string(REGEX REPLACE "[.]in$" "" header ${template})
  configure_file(${template} generated/${header} @ONLY)
endfunction()
