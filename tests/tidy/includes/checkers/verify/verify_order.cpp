#include "checkers/formats/read_jsonl.hpp"
#include "checkers/history/history.hpp"
#include "checkers/transactions/order_graph.hpp"
#include "checkers/core/verdict.hpp"
