# Makes clang use the C++ library of the g++ on PATH. It would choose the distribution's older one.
execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
cmake_path(GET libgcc PARENT_PATH gcc_installation)
set(CMAKE_CXX_FLAGS_INIT --gcc-install-dir=${gcc_installation})
