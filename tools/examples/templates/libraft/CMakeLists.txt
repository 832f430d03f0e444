cmake_minimum_required(VERSION 4.4)
project(libraft_test LANGUAGES CXX)
if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release)
endif()

find_package(ordeal REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(raft REQUIRED IMPORTED_TARGET raft=0.15.0)  # other releases have another API

add_executable(libraft libraft.cpp)
target_link_libraries(libraft PRIVATE ordeal::tools ordeal::redirect PkgConfig::raft)
