#include "sim/process/host/start_job.hpp"

#include <cstdio>

#include "sim/process/kernel/pipe.hpp"
#include "sim/process/kernel/special_files.hpp"

namespace ordeal::sim::process {
namespace {

// Describes the file for which execve(2) of `program` has failed with ENOENT. If the program
// exists, that is the interpreter of a script or the loader of an ELF file.
std::string missing_file_text(System& system, const std::string& program) {
  if (!program.contains('/')) return program;
  const Descriptor file =
      system.kernel.sandbox.open(system.file_system.absolute_path(program), O_RDONLY | O_NONBLOCK);
  char head[256] = {};
  if (!file || ::read(file.number(), head, sizeof head - 1) < 0) return program;
  char name[256] = {};
  if (std::sscanf(head, "#!%*[ \t]%255[^ \t\n]", name) != 1 &&
      std::sscanf(head, "#!%255[^ \t\n]", name) != 1) {
    return "the loader of " + program;
  }
  std::string interpreter = name;
  if (interpreter.ends_with('\r'))
    interpreter = interpreter.substr(0, interpreter.size() - 1) + "\\r";
  return "the interpreter " + interpreter + " of " + program;
}

}  // namespace

JobId start_job(System& system, Command command) {
  require(system.kernel.scheduler.is_started(), "a job starts on a kernel that has booted");
  system.kernel.clock.update();
  system.file_system.report_disk_errors();  // Earlier errors do not concern the new job.
  const Sandbox::Launch launch =
      system.kernel.sandbox.launch(command.arguments, command.environment);
  Tracee tracee(launch.host_id);
  tracee.attach();
  system.kernel.sandbox.release();
  if (const int error = tracee.run_to_program()) {
    const std::string& program = command.arguments[0];
    throw std::system_error(
        error, std::generic_category(),
        "cannot run " + (error == ENOENT ? missing_file_text(system, program) : program));
  }
  const auto job =
      std::make_shared<Job>(Job{system.kernel.sequence.next(), std::move(command), launch.id});
  Process& process = system.kernel.tasks.add(Process{launch.id, launch.host_id, 0, launch.id, job});
  Thread& thread = add_thread(system.kernel, process, tracee, launch.id);
  process.started = system.kernel.clock.monotonic();
  if (const auto [user, group] = job->command.user; system.kernel.sandbox.has_image())
    process.credentials = {{user, user, user}, {group, group, group}, job->command.groups};
  auto [reader, writer] = make_pipe(system.kernel, SIZE_MAX);
  if (job->command.has_input) job->input = writer;
  job->input_reader = reader;
  process.files = {{0, reader},
                   {1, std::make_shared<OutputFile>(system.kernel, job, 1)},
                   {2, std::make_shared<OutputFile>(system.kernel, job, 2)}};
  prepare_program(system.kernel, thread);
  system.kernel.scheduler.enqueue(thread);
  return job->id;
}

}  // namespace ordeal::sim::process
