# Run by `cmake --install`. Installed headers are included as "ordeal/sim/...", so that they do not clash
# with a sim/ or tools/ folder in the user's project. SOURCE is the source and FOLDER the destination.
file(GLOB_RECURSE headers RELATIVE ${SOURCE} ${SOURCE}/sim/*.hpp ${SOURCE}/protocols/*.hpp
  ${SOURCE}/checkers/*.hpp ${SOURCE}/tools/*.hpp)
foreach(header IN LISTS headers)
  file(READ ${SOURCE}/${header} text)
  string(REGEX REPLACE "(#include \")((sim|protocols|checkers|tools)/)" "\\1ordeal/\\2"
    text "${text}")
  file(WRITE ${FOLDER}/ordeal/${header} "${text}")
endforeach()
