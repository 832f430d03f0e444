# Installs three components. `program` is sim with its scenarios, guide, man page and shell completion.
# `library` supports find_package(ordeal). `./dev package` puts both into the package `ordeal`.
# `solutions` has the parts of the course that students must not get. It is installed only by name, and
# becomes the package `ordeal-solutions`.

set(share ${CMAKE_INSTALL_DATADIR}/ordeal)  # /usr/share/doc is left out of many containers
install(DIRECTORY scenarios DESTINATION ${share} COMPONENT program)
install(DIRECTORY docs/tutorial docs/how_to docs/protocols docs/reference docs/design
  DESTINATION ${share}/docs COMPONENT program
  FILES_MATCHING PATTERN "*.md")
install(DIRECTORY tools/examples/templates protocols DESTINATION ${share} COMPONENT program)  # for `sim new`

file(GLOB exercise_files CONFIGURE_DEPENDS tools/course/exercises/*/exercise.yaml)
foreach(file IN LISTS exercise_files)
  cmake_path(GET file PARENT_PATH exercise)
  cmake_path(GET exercise FILENAME name)
  set(private solution wrong)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
  file(STRINGS ${file} continues REGEX "^continues:")
  if(continues)  # the starter code is the solution of an earlier exercise
    list(APPEND private start)
  endif()
  list(JOIN private "|" pattern)
  install(DIRECTORY ${exercise} DESTINATION ${share}/exercises COMPONENT program
    REGEX "/${name}/(${pattern})$" EXCLUDE)
  list(TRANSFORM private PREPEND ${exercise}/)
  install(DIRECTORY ${private} DESTINATION ${share}/exercises/${name} COMPONENT solutions
    EXCLUDE_FROM_ALL OPTIONAL)
endforeach()

install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR} RENAME copyright COMPONENT program)
install(FILES tools/package/completion.bash RENAME sim COMPONENT program
  DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions)
install(FILES tools/package/completion.zsh RENAME _sim COMPONENT program
  DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions)
install(FILES tools/package/completion.bash tools/package/completion.zsh  # for `sim completion`
  DESTINATION ${share} COMPONENT program)
install(FILES ${PROJECT_BINARY_DIR}/sim.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1
  COMPONENT program OPTIONAL)  # `./dev package` writes it

install(DIRECTORY .github/actions DESTINATION ${share} COMPONENT program)  # `sim new` copies it
install(FILES tools/package/ordeal-tests.cmake ${PROJECT_BINARY_DIR}/share/ordeal/origin
  DESTINATION ${share} COMPONENT program)

# Both the built and the installed program look for their data files in share/ordeal, next to bin/.
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/share/ordeal)
foreach(folder scenarios protocols docs tools/examples/templates tools/course/exercises .github/actions
    tools/package/ordeal-tests.cmake tools/package/completion.bash tools/package/completion.zsh)
  cmake_path(GET folder FILENAME name)
  file(CREATE_LINK ${PROJECT_SOURCE_DIR}/${folder} ${PROJECT_BINARY_DIR}/share/ordeal/${name}
    SYMBOLIC)
endforeach()

# The file `origin` tells the workflows of `sim new` where this build is published, if anywhere, and
# the distribution release that built it. The static libraries can be linked only on that release.
set(ORDEAL_REPOSITORY "$ENV{ORDEAL_REPOSITORY}" CACHE STRING
  "The GitHub repository (OWNER/NAME) that publishes this version, for `sim new`")
cmake_host_system_information(RESULT distribution QUERY DISTRIB_ID)
cmake_host_system_information(RESULT distribution_release QUERY DISTRIB_VERSION_ID)
set(image "${distribution}:${distribution_release}")
if(NOT image MATCHES "^(debian|ubuntu):.")
  set(image ubuntu:24.04)  # no .deb is built here, so CI gets its package elsewhere
endif()
file(WRITE ${PROJECT_BINARY_DIR}/share/ordeal/origin
  "ORDEAL_REPOSITORY=${ORDEAL_REPOSITORY}\nORDEAL_IMAGE=${image}\n")

include(CMakePackageConfigHelpers)
set(package_dir ${CMAKE_INSTALL_LIBDIR}/cmake/ordeal)
install(EXPORT ordeal NAMESPACE ordeal:: FILE ordeal-targets.cmake DESTINATION ${package_dir}
  COMPONENT library)
# Written to a folder that find_package() does not search, because the build tree is not an installation.
set(package_files ${PROJECT_BINARY_DIR}/package)
configure_package_config_file(tools/package/ordeal-config.cmake.in
  ${package_files}/ordeal-config.cmake
  INSTALL_DESTINATION ${package_dir})
write_basic_package_version_file(${package_files}/ordeal-config-version.cmake COMPATIBILITY SameMinorVersion)
install(FILES ${package_files}/ordeal-config.cmake ${package_files}/ordeal-config-version.cmake
  tools/package/ordeal-compiler.cmake tools/package/ordeal-tests.cmake DESTINATION ${package_dir} COMPONENT library)
install(CODE "set(SOURCE \"${PROJECT_SOURCE_DIR}\")
  set(FOLDER \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/${CMAKE_INSTALL_INCLUDEDIR}\")" COMPONENT library)
install(SCRIPT tools/package/install_headers.cmake COMPONENT library)
install(FILES tools/embed/ordeal.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} COMPONENT library)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME ordeal)
set(CPACK_PACKAGE_CONTACT "Ordeal")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Deterministic simulator and consistency checker for distributed systems")
set(CPACK_PACKAGE_DESCRIPTION "A deterministic distributed-systems simulator and fault-injection harness, and a
checker of recorded histories: the command sim, with scenarios and a guide, and the library for
writing your own protocols.")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_STRIP_FILES ON)
set(CPACK_COMPONENTS_ALL program library solutions)
set(CPACK_COMPONENTS_GROUPING ONE_PER_GROUP)
set(CPACK_COMPONENT_PROGRAM_GROUP main)
set(CPACK_COMPONENT_LIBRARY_GROUP main)
set(CPACK_DEBIAN_MAIN_PACKAGE_NAME ordeal)
set(CPACK_DEBIAN_MAIN_DESCRIPTION "${CPACK_PACKAGE_DESCRIPTION}")
set(CPACK_DEBIAN_SOLUTIONS_PACKAGE_NAME ordeal-solutions)
set(CPACK_DEBIAN_SOLUTIONS_PACKAGE_ARCHITECTURE all)
set(CPACK_DEBIAN_SOLUTIONS_PACKAGE_DEPENDS "ordeal (= ${PROJECT_VERSION})")
set(CPACK_DEBIAN_SOLUTIONS_DESCRIPTION "This package adds the correct and wrong solutions of the course, and the starter
code that reveals a solution. It is for teachers.")
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_MAIN_PACKAGE_RECOMMENDS "libpq5, libmariadb3, skopeo, umoci")  # for `sim record` and images
# Projects that link the library need these, GCC 16 and CMake 4.4; .github/actions/setup-ordeal installs them.
set(boost_context libboost-context${Boost_VERSION_MAJOR}.${Boost_VERSION_MINOR}-dev)
set(CPACK_DEBIAN_MAIN_PACKAGE_SUGGESTS "bubblewrap, golang-go, gcc, libc6-dev, make, ${boost_context}, libyaml-cpp-dev, libsqlite3-dev, libssl-dev, libcli11-dev, nlohmann-json3-dev, libzydis-dev, libdw-dev")
set(CPACK_PACKAGE_DIRECTORY ${PROJECT_BINARY_DIR})
include(CPack)
