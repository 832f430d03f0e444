# Example programs that link an installed Ordeal. `sim new` copies keeper/ and service/.
cmake_minimum_required(VERSION 4.4)
project(ordeal_examples LANGUAGES CXX)
enable_testing()

find_package(ordeal REQUIRED)
add_executable(keeper keeper/src/keeper.cpp)
target_link_libraries(keeper PRIVATE ordeal::tools)
ordeal_add_scenarios(keeper keeper/scenarios)
set_tests_properties(keeper/scenarios/crashes keeper/scenarios/mixed_faults
  PROPERTIES WILL_FAIL TRUE)  # these scenarios must find the bug

add_executable(keeper_server keeper/src/keeper.cpp)
target_compile_definitions(keeper_server PRIVATE SERVER_ONLY)
target_compile_options(keeper_server PRIVATE -O0 -g0)
target_link_libraries(keeper_server PRIVATE ordeal::runtime)
add_test(NAME production_server COMMAND keeper cluster ${CMAKE_CURRENT_SOURCE_DIR}/keeper/scenarios/quiet.yaml
  --server $<TARGET_FILE:keeper_server> --set time.run=2s --set time.recover=1s)

add_executable(service service/src/keeper.cpp)
target_link_libraries(service PRIVATE ordeal::tools)
target_compile_options(service PRIVATE -O0 -g0)  # compiles fastest; the simulator is optimized anyway
ordeal_add_scenarios(service service/scenarios/quiet.yaml service/scenarios/failover.yaml)
ordeal_add_scenarios(service service/scenarios/all_faults.yaml service/scenarios/paxos.yaml
  ARGS --set expect=violation)  # these scenarios must find the bug

add_executable(lock lock/lock.cpp)
target_link_libraries(lock PRIVATE ordeal::tools)
ordeal_add_scenarios(lock lock/two_holders.yaml)

add_executable(tickets tickets/tickets.cpp)
target_link_libraries(tickets PRIVATE ordeal::tools)
ordeal_add_scenarios(tickets tickets)

add_executable(max_register model/max_register.cpp)
target_link_libraries(max_register PRIVATE ordeal::tools)
set(grown ${CMAKE_CURRENT_SOURCE_DIR}/model/grown.edn)
add_test(NAME own_model COMMAND max_register check ${grown} --model max-register --verify)
add_test(NAME own_model_in_process_order COMMAND max_register check ${grown} --model max-register
  --checker sequential-consistency --verify)
set_tests_properties(own_model own_model_in_process_order PROPERTIES
  PASS_REGULAR_EXPRESSION "model max-register.*certificate verified: an order of 3 operations")
add_test(NAME no_register COMMAND max_register check ${grown} --model register)
set_tests_properties(no_register PROPERTIES WILL_FAIL TRUE)
