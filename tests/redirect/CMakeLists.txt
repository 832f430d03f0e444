# ordeal::redirect replaces malloc for a whole executable, so its test has executables of its own, one for
# each way to link it.
add_library(ordeal_redirect_cases OBJECT redirect_test.cpp)
target_link_libraries(ordeal_redirect_cases PRIVATE ordeal::sim ordeal_flags doctest::doctest)
target_compile_options(ordeal_redirect_cases PRIVATE -O0)  # keeps unused allocations

# redirect_test(NAME SHARED|STATIC [LINK_FLAG])
function(redirect_test name kind)
  add_library(ordeal_c_library_${name} ${kind} c_library.cpp)
  target_include_directories(ordeal_c_library_${name} PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_options(ordeal_c_library_${name} PRIVATE -fno-builtin)
  add_executable(ordeal_redirect_${name})
  target_link_libraries(ordeal_redirect_${name} PRIVATE ordeal_redirect_cases ordeal_doctest
    ordeal::redirect ordeal_c_library_${name} ordeal_flags ${ARGN})
  ordeal_test(redirect/${name} unit ordeal_redirect_${name})
endfunction()

redirect_test(shared SHARED)
if(NOT ORDEAL_SANITIZE)
  redirect_test(static STATIC -static-libstdc++)
  redirect_test(sanitized SHARED -fsanitize=address)
endif()
