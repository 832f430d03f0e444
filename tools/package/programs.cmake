# Links the program `sim`, and the libraries ordeal::redirect and libordeal.so.

# The command is `sim`, but the target name `sim` would be confused with the library.
file(GLOB main_sources tools/main/main.cpp tools/main/allocation_cache.cpp)
if(ORDEAL_SANITIZE)  # AddressSanitizer has its own allocator.
  set(main_sources tools/main/main.cpp)
endif()
compile_sources(ordeal_main tools ${main_sources})
add_executable(ordeal_cli $<TARGET_OBJECTS:ordeal_main>)
set_target_properties(ordeal_cli PROPERTIES OUTPUT_NAME sim RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
target_link_libraries(ordeal_cli PRIVATE ordeal::tools ordeal_flags)
if(NOT ORDEAL_SANITIZE)  # The C++ library of a distribution may be older than the compiler's.
  target_link_options(ordeal_cli PRIVATE -static-libstdc++ -static-libgcc)
endif()
install(TARGETS ordeal_cli COMPONENT program)
# Zydis has no static library, and its shared one has another name in each release. `sim` brings its own copy.
if(ZYDIS_LIBRARY)
  file(GLOB zydis_files ${ZYDIS_LIBRARY}.*)
  install(FILES ${zydis_files} DESTINATION ${CMAKE_INSTALL_LIBDIR}/ordeal COMPONENT program)
  # CMake would otherwise pad the path of the built program with empty entries, which mean the working directory.
  set_target_properties(ordeal_cli PROPERTIES INSTALL_RPATH $ORIGIN/../${CMAKE_INSTALL_LIBDIR}/ordeal
    BUILD_WITH_INSTALL_RPATH ON INSTALL_RPATH_USE_LINK_PATH ON)
  file(GLOB zydis_licence /usr/share/doc/libzydis-dev/copyright)
  install(FILES ${zydis_licence} DESTINATION ${CMAKE_INSTALL_DOCDIR} RENAME copyright.zydis COMPONENT program)
endif()

if(ORDEAL_MODULES)
  ordeal_write_module_tables()
  compile_sources(ordeal_loader tools tools/main/module_loader.cpp)
  target_sources(ordeal_modular PRIVATE $<TARGET_OBJECTS:ordeal_main> $<TARGET_OBJECTS:ordeal_loader>)
  set_target_properties(ordeal_modular PROPERTIES
    OUTPUT_NAME sim-modular RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin ENABLE_EXPORTS ON)
  target_link_libraries(ordeal_modular PRIVATE Boost::context ${yaml_cpp} SQLite3::SQLite3 ${BACKTRACE_LIBRARY}
    ${CMAKE_DL_LIBS})
endif()

# In users' projects: line tables for the stacks of crashes, and stack frames of any size touch the guard
# area when they overflow. The last two flags give the same digests on x86-64 and ARM64.
target_compile_options(ordeal_sim INTERFACE
  $<INSTALL_INTERFACE:$<$<CONFIG:Release,MinSizeRel>:-g1>> $<INSTALL_INTERFACE:-fstack-clash-protection>
  $<INSTALL_INTERFACE:-ffp-contract=off> $<INSTALL_INTERFACE:-fsigned-char>)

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
