# Cross-compiles for ARM64 with clang, against the libraries that `./dev` has unpacked. Those include the C++ library
# of GCC 16, for which the distributions have no cross compiler. The linker and the C library are Debian's.
set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
cmake_path(SET libraries NORMALIZE ${CMAKE_CURRENT_LIST_DIR}/../../build/arm64/libraries)
set(CMAKE_FIND_ROOT_PATH ${libraries})
set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
foreach(kind IN ITEMS LIBRARY INCLUDE PACKAGE)
  set(CMAKE_FIND_ROOT_PATH_MODE_${kind} ONLY)
endforeach()
set(CMAKE_CXX_COMPILER_TARGET aarch64-linux-gnu)
file(GLOB gcc ${libraries}/../gcc/lib/gcc/*/*)
set(CMAKE_CXX_FLAGS_INIT "-nostdlibinc -idirafter /usr/aarch64-linux-gnu/include")
set(CMAKE_CXX_STANDARD_INCLUDE_DIRECTORIES ${gcc}/include/c++ ${gcc}/include/c++/aarch64-conda-linux-gnu
  ${libraries}/usr/include ${libraries}/usr/include/aarch64-linux-gnu)
set(system_libraries "--gcc-install-dir=${gcc} -B/usr/aarch64-linux-gnu/lib -L/usr/aarch64-linux-gnu/lib")
set(CMAKE_SHARED_LINKER_FLAGS_INIT ${system_libraries})
set(CMAKE_EXE_LINKER_FLAGS_INIT "${system_libraries} -Wl,-rpath-link,${libraries}/usr/lib/aarch64-linux-gnu")
