# The programs of the conformance suite; see case.hpp. They are traced, so they have no sanitizers.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
list(FILTER sources EXCLUDE REGEX "/names\\.cpp$")  # a static glibc cannot resolve names
add_library(ordeal_conformance_cases OBJECT ${sources})
set_target_properties(ordeal_conformance_cases PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE 0)
target_include_directories(ordeal_conformance_cases PUBLIC ${PROJECT_SOURCE_DIR})
# Fortified functions would replace some of the calls under test, and reject invalid arguments.
target_compile_options(ordeal_conformance_cases PUBLIC -O0 -Wall -Wextra -U_FORTIFY_SOURCE)

add_executable(ordeal_conformance names.cpp)
target_link_libraries(ordeal_conformance PRIVATE ordeal_conformance_cases)
add_executable(ordeal_conformance_static)
target_link_libraries(ordeal_conformance_static PRIVATE ordeal_conformance_cases -static)
