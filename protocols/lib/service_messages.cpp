#include "protocols/lib/service_messages.hpp"

namespace ordeal::protocols::rsm {
namespace {

template <class T>
void add_header_field(std::string& out, std::string_view name, const T& value,
                      sim::NodeNames names) {
  sim::add_field_name(out, name, names);
  sim::add_to_text(out, value, names);
}

}  // namespace

void add_header(std::string& out, const Request& request, sim::NodeNames names) {
  if (request.id.session != 0) sim::add_fields(out, request.id, names);
  if (request.epoch != 0) add_header_field(out, "leader_epoch", request.epoch, names);
}

// A successful response prints only its body, whose fields may have the same names as these.
void add_header(std::string& out, const Response& response, sim::NodeNames names) {
  if (response.status == Status::ok) return;
  add_header_field(out, "status", response.status, names);
  add_header_field(out, "term", response.term, names);
  add_header_field(out, "leader", response.leader, names);
}

}  // namespace ordeal::protocols::rsm
