# Run by `cmake --install`. Installs the public headers from the source tree SOURCE into FOLDER. They are
# included as "ordeal/sim/...", so that they do not clash with a sim/ or tools/ folder in the user's project.
#
# The public headers are these, with everything that they include:
# - the umbrella header, which is installed as ordeal/ordeal.hpp;
# - each header that docs/reference/library.md names as `ordeal/PATH`;
# - the headers that built-in protocols use from outside their folders, because `sim new --from` copies those protocols.
cmake_policy(VERSION 3.25)

set(umbrella tools/package/ordeal.hpp)
set(library "(sim|protocols|checkers|tools)/")

# find_headers(OUT FILE PREFIX): sets OUT to the library headers whose paths follow PREFIX in FILE.
function(find_headers out path prefix)
  file(READ "${SOURCE}/${path}" text)
  string(REGEX MATCHALL "${prefix}${library}[a-z0-9_/]+\\.hpp" found "${text}")
  list(TRANSFORM found REPLACE "^${prefix}" "")
  set(${out} ${found} PARENT_SCOPE)
endfunction()

find_headers(pending docs/reference/library.md "`ordeal/")
list(APPEND pending ${umbrella})
file(GLOB_RECURSE specs RELATIVE "${SOURCE}" "${SOURCE}/protocols/spec.cpp")
foreach(spec IN LISTS specs)
  cmake_path(GET spec PARENT_PATH protocol)
  file(GLOB_RECURSE protocol_files RELATIVE "${SOURCE}" "${SOURCE}/${protocol}/*.[ch]pp")
  foreach(path IN LISTS protocol_files)
    find_headers(included ${path} "#include \"")
    list(FILTER included EXCLUDE REGEX "^${protocol}/")
    list(APPEND pending ${included})
  endforeach()
endforeach()

set(installed "")
while(pending)
  list(POP_FRONT pending header)
  if(header IN_LIST installed)
    continue()
  endif()
  list(APPEND installed ${header})
  find_headers(included ${header} "#include \"")  # fails if the header does not exist
  list(APPEND pending ${included})
  file(READ "${SOURCE}/${header}" text)
  string(REGEX REPLACE "(#include \")(${library})" "\\1ordeal/\\2" text "${text}")
  if(header STREQUAL umbrella)
    set(header ordeal.hpp)
  endif()
  file(WRITE "${FOLDER}/ordeal/${header}" "${text}")
endwhile()
