# Functions that turn scenarios and regressions into CTest tests. find_package(ordeal) includes this file.
# A project that only runs `sim` includes the copy in share/ordeal.
#
# PROGRAM is a target or command with Ordeal's command-line interface. FLAGs are passed to `sim run`. Each
# test is named by the relative path of its file, and has the label `scenarios` or `regressions`.

# ordeal_add_scenarios(PROGRAM SCENARIO... [KNOWN_FAILURES FILE] [ARGS FLAG...]): adds one test per
# scenario. A folder stands for all scenarios below it.
#
# FILE, if it exists, lists scenarios that find a bug which is not fixed yet, one relative path per line.
# Their tests are named known_failures/PATH and expect a violation, so they fail once the bug is fixed.
function(ordeal_add_scenarios program)
  cmake_parse_arguments(PARSE_ARGV 1 given "" KNOWN_FAILURES ARGS)
  set(known_failures "")
  if(given_KNOWN_FAILURES)
    cmake_path(ABSOLUTE_PATH given_KNOWN_FAILURES NORMALIZE)
    file(GLOB list_file CONFIGURE_DEPENDS "${given_KNOWN_FAILURES}")
    if(list_file)
      set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${list_file}")
      file(STRINGS "${list_file}" known_failures REGEX "^[^#]" ENCODING UTF-8)
    endif()
  endif()
  foreach(scenario IN LISTS given_UNPARSED_ARGUMENTS)
    cmake_path(ABSOLUTE_PATH scenario NORMALIZE)
    set(files "${scenario}")
    if(IS_DIRECTORY "${scenario}")
      file(GLOB_RECURSE files CONFIGURE_DEPENDS "${scenario}/*.yaml")
    endif()
    if(NOT files)
      message(WARNING "ordeal_add_scenarios: there is no scenario below ${scenario}")
    endif()
    foreach(file IN LISTS files)
      file(RELATIVE_PATH path "${CMAKE_CURRENT_SOURCE_DIR}" "${file}")
      string(REGEX REPLACE "\\.yaml$" "" name "${path}")
      set(flags ${given_ARGS})
      if(path IN_LIST known_failures)
        list(REMOVE_ITEM known_failures "${path}")
        set(name "known_failures/${name}")
        list(APPEND flags --set expect=violation)
      endif()
      add_test(NAME "${name}" COMMAND ${program} run "${file}" ${flags})
      set_tests_properties("${name}" PROPERTIES LABELS scenarios)
    endforeach()
  endforeach()
  foreach(path IN LISTS known_failures)
    message(WARNING "${list_file} lists ${path}, which is not one of the scenarios: remove that line")
  endforeach()
endfunction()

# ordeal_add_regressions(PROGRAM FOLDER [ARGS FLAG...]): adds one test per file that `sim keep` has saved
# below FOLDER, which may be absent or empty. The folder is listed whenever ctest starts, so a new regression
# is replayed without running CMake or the build again.
function(ordeal_add_regressions program folder)
  cmake_parse_arguments(PARSE_ARGV 2 given "" "" ARGS)
  if(given_UNPARSED_ARGUMENTS)
    message(FATAL_ERROR "ordeal_add_regressions takes one folder; put flags after ARGS")
  endif()
  cmake_path(ABSOLUTE_PATH folder NORMALIZE)
  if(TARGET "${program}")
    set(program "$<TARGET_FILE:${program}>")
  endif()
  string(CONFIGURE [=[
file(GLOB_RECURSE files [[@folder@/*.yaml]])
set(flags [[@given_ARGS@]])
foreach(file IN LISTS files)
  file(RELATIVE_PATH name [[@CMAKE_CURRENT_SOURCE_DIR@]] "${file}")
  string(REGEX REPLACE "\\.yaml$" "" name "${name}")
  add_test("${name}" [[@program@]] run "${file}" ${flags})
  set_tests_properties("${name}" PROPERTIES LABELS regressions)
endforeach()
]=] text @ONLY)
  string(MD5 id "${text}")
  set(script "${CMAKE_CURRENT_BINARY_DIR}/ordeal_regressions_${id}")
  get_property(is_multi_config GLOBAL PROPERTY GENERATOR_IS_MULTI_CONFIG)
  if(is_multi_config)
    file(GENERATE OUTPUT "${script}_$<CONFIG>.cmake" CONTENT "${text}")
    file(WRITE "${script}.cmake" "include(\"${script}_\${CTEST_CONFIGURATION_TYPE}.cmake\")\n")
  else()
    file(GENERATE OUTPUT "${script}.cmake" CONTENT "${text}")
  endif()
  set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES "${script}.cmake")
endfunction()
