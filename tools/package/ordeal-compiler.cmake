# Stops unless the compiler has the C++ library of GCC 16 or later. Ordeal's libraries are compiled against it, so
# projects that link them include this file too.

include(CheckCXXSourceCompiles)
check_cxx_source_compiles("#include <version>
  static_assert(_GLIBCXX_RELEASE >= 16, \"\");
  int main() {}" ORDEAL_HAS_LIBSTDCXX_16)
if(NOT ORDEAL_HAS_LIBSTDCXX_16)
  message(FATAL_ERROR "Ordeal needs GCC 16 or later, or clang 22 with the C++ library of that GCC. The compiler is "
    "${CMAKE_CXX_COMPILER} (${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}). Remove the build folder after "
    "installing one; see docs/how_to/platforms.md.")
endif()
