# A document is a Markdown file whose fenced `$ command` blocks are executed as one ctest. Files without
# such a block are not tested.
file(GLOB_RECURSE documents RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS
  ${PROJECT_SOURCE_DIR}/docs/tutorial/*.md
  ${PROJECT_SOURCE_DIR}/docs/how_to/*.md
  ${PROJECT_SOURCE_DIR}/docs/protocols/*.md
  ${PROJECT_SOURCE_DIR}/docs/reference/*.md
  ${PROJECT_SOURCE_DIR}/tests/*.md
  ${PROJECT_SOURCE_DIR}/tests/*.txt)
list(APPEND documents README.md)
list(FILTER documents EXCLUDE REGEX "^tests/(arm64|documents|tidy)/")

foreach(document IN LISTS documents)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${document})
  file(STRINGS ${PROJECT_SOURCE_DIR}/${document} commands REGEX "^[$] " LIMIT_COUNT 1)
  file(STRINGS ${PROJECT_SOURCE_DIR}/${document} library REGEX "^[$] .*cmake -B" LIMIT_COUNT 1)
  if(document MATCHES "^docs/how_to/(test_your_own_server|debug_a_failure).md$")  # need Redis and NATS
    ordeal_optional_test(servers ${document} document ${CMAKE_CURRENT_SOURCE_DIR}/run_document ${document})
  elseif(document MATCHES "^(docs/how_to/test_your_application|tests/tools/applications/(images|musl)).md$")
    ordeal_optional_test(servers ${document} document ${PROJECT_SOURCE_DIR}/tests/applications/with_images
      ${CMAKE_CURRENT_SOURCE_DIR}/run_document ${document})
  elseif(document MATCHES "^tests/tools/deploy/(packets|packet_labels).md$")
    ordeal_optional_test(packets ${document} document ${CMAKE_CURRENT_SOURCE_DIR}/run_document ${document})
  elseif(document STREQUAL docs/reference/library.md)  # needs libFuzzer
    ordeal_optional_test(libraries ${document} document ${CMAKE_CURRENT_SOURCE_DIR}/run_document ${document})
  elseif(document STREQUAL docs/how_to/test_an_existing_library.md)
    ordeal_optional_test(libraries ${document} document ${CMAKE_CURRENT_SOURCE_DIR}/with_libraft
      ${CMAKE_CURRENT_SOURCE_DIR}/run_document ${document})
  elseif(document MATCHES "^(docs/tutorial/(your_own_protocol|build_a_service_on_raft|run_on_real_machines).md|tests/workflows/regressions.md)$")  # minutes of compilation
    ordeal_test(${document} nightly ${CMAKE_CURRENT_SOURCE_DIR}/run_document ${document})
  elseif(document STREQUAL tests/protocols/patterns/services/scenarios.md)  # the guide covers the main ones
    ordeal_test(${document} nightly ${CMAKE_CURRENT_SOURCE_DIR}/run_document ${document})
  elseif(commands)
    ordeal_test(${document} document ${CMAKE_CURRENT_SOURCE_DIR}/run_document ${document})
  endif()
  if(library)  # documents that compile code take longest, so they start first
    set_tests_properties(${document} PROPERTIES FIXTURES_REQUIRED installed COST 300
      ENVIRONMENT "CMAKE_PREFIX_PATH=${PROJECT_BINARY_DIR}/installed")
  endif()
endforeach()

ordeal_test(documents/runner house ${CMAKE_CURRENT_SOURCE_DIR}/runner_test.sh)
