#include <filesystem>
#include <map>

#include "tools/core/cli/commands.hpp"
#include "tools/core/support/copied_folder.hpp"
#include "tools/core/support/project_template.hpp"
#include "tools/core/support/suggest.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

// Returns true if `name` matches `[a-z][a-z0-9_]*`, so that it can name a program and a namespace.
bool is_name(const std::string& name) {
  return !name.empty() && name[0] >= 'a' && name[0] <= 'z' &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_") == std::string::npos;
}

// Converts "my_store" to "MyStore".
std::string class_name(const std::string& name) {
  std::string out;
  for (std::size_t i = 0; i < name.size(); ++i) {
    if (name[i] == '_') continue;
    const bool begins = i == 0 || name[i - 1] == '_';
    const bool is_letter = name[i] >= 'a' && name[i] <= 'z';
    out += begins && is_letter ? static_cast<char>(name[i] - 'a' + 'A') : name[i];
  }
  return out;
}

// Returns the substitutions for a project template: the project's name, and those of the workflow.
Renames template_renames(const fs::path& shared, const std::string& name) {
  Renames renames = workflow_renames(shared);
  renames.insert(renames.begin(), {{"keeper", name}, {"Keeper", class_name(name)}});
  return renames;
}

// Copies the build files and the workflow, which all C++ projects share.
void copy_build_files(const fs::path& shared, const std::string& name, FolderDraft& draft) {
  for (const char* file : {"CMakeLists.txt", ".gitignore", ".github"}) {
    copy_into(draft, shared / "templates/keeper" / file, file, template_renames(shared, name));
  }
}

// Copies the Python broadcast example and the library that reads and writes its messages.
void copy_python(const fs::path& shared, const std::string& name, FolderDraft& draft) {
  const fs::path example = shared / "templates/python";
  copy_into(draft, shared / "templates/python_project", "", template_renames(shared, name));
  copy_into(draft, example / "node.py", "node.py", {});
  copy_into(draft, example / "broadcast.py", name + ".py", {});
  copy_into(draft, example / "broadcast.yaml", name + ".yaml", {{"broadcast.py", name + ".py"}});
}

// Maps the name of each built-in protocol to its folder, such as "protocols/systems/kafka".
std::map<std::string, std::string> protocol_folders(const fs::path& shared) {
  std::map<std::string, std::string> folders;
  std::error_code ignored;
  for (const std::string parent :
       {"protocols/algorithms/", "protocols/systems/", "protocols/patterns/"}) {
    for (const auto& entry : fs::directory_iterator(shared / parent, ignored)) {
      const std::string name = entry.path().filename();
      if (fs::exists(entry.path() / "spec.cpp", ignored)) folders[name] = parent + name;
    }
  }
  return folders;
}

// Copies a built-in protocol and its scenarios, moving the code into a new namespace.
void copy_protocol(const fs::path& shared, const std::string& protocol_name,
                   const std::string& name, FolderDraft& draft) {
  const std::string source = protocol_folders(shared).at(protocol_name);
  Renames renames = {
      {"#include \"" + source + "/", "#include \""},
      {"protocols::" + protocol_name, "protocols::" + name},
      {"spec.name = \"" + protocol_name + '"',
       "spec.name = \"" + name + "\";\n  spec.about = \"a copy of " + protocol_name + '"'}};
  for (const char* folder : {"sim/", "protocols/"}) {
    renames.emplace_back(std::string("#include \"") + folder,
                         std::string("#include \"ordeal/") + folder);
  }
  copy_into(draft, shared / source, "src", renames);
  copy_into(draft, shared / "scenarios" / protocol_name, "scenarios",
            {{"run: " + protocol_name, "run: " + name}});
  copy_build_files(shared, name, draft);
  write_into(draft, "src/main.cpp",
             "#include \"ordeal/ordeal.hpp\"\n#include \"spec.hpp\"\n\n"
             "int main(int argc, char** argv) {\n"
             "  const auto spec = ordeal::protocols::" +
                 name +
                 "::spec();\n"
                 "#ifdef SERVER_ONLY  // the production program; see CMakeLists.txt\n"
                 "  return ordeal::protocols::runtime::server_main(argc, argv, spec);\n"
                 "#else\n  return ordeal::tools::run_cli(argc, argv, {spec});\n#endif\n}\n");
}

Status check(const Invocation& call, const fs::path& shared) {
  const auto from = call.value(flag::kFrom);
  const auto template_name = call.value(flag::kTemplate);
  const std::string& name = call.positionals.front();
  if (!is_name(name)) {
    return usage_error("CLI006",
                       '"' + name +
                           "\" is not a valid project name: use lowercase letters, digits "
                           "and underscores, and start with a letter");
  }
  const std::string language = call.value(flag::kLanguage).value_or("cpp");
  if (language != "cpp" && (language != "python" || from)) {
    return usage_error("CLI006", from ? "protocols to copy are written in C++"
                                      : "--language takes cpp or python, not \"" + language + '"');
  }
  if (template_name && template_name != "node" && template_name != "service") {
    return usage_error("CLI006", "--template takes node or service, not \"" + *template_name + '"');
  }
  if (template_name && (from || language != "cpp")) {
    return usage_error("CLI007", std::string("--template has no effect with ") +
                                     (from ? "--from" : "--language python") +
                                     ": remove one of them");
  }
  const auto folders = protocol_folders(shared);
  if (!from || folders.contains(*from)) return {};
  std::vector<std::string> known;
  for (const auto& [protocol, folder] : folders) known.push_back(protocol);
  return usage_error("CLI006", "sim has no protocol \"" + *from + "\" to copy" +
                                   did_you_mean(nearest_or_completion(*from, known)));
}

void print_next_steps(const fs::path& shared, const std::string& name, bool is_python,
                      Environment& env) {
  env.out << "made " << name << "/; next steps:\n  cd " << name << '\n';
  if (is_python) {
    env.out << "  sim run " << name << ".yaml\n";
  } else {
    env.out << "  cmake -B build && cmake --build build\n  ./build/" << name << " run scenarios\n";
  }
  print_workflow_advice(shared, env.out);
}

}  // namespace

Result<ExitCode> cmd_new(const Invocation& call) {
  Environment& env = call.env;
  const fs::path shared = ORDEAL_TRY(find_template_root(env));
  ORDEAL_TRY(check(call, shared));
  const std::string& name = call.positionals.front();
  FolderDraft draft{fs::path(name)};
  std::error_code ignored;
  if (fs::exists(name, ignored)) draft.fail("it already exists");
  const bool is_python = call.value(flag::kLanguage) == "python";
  if (draft.status().ok()) {
    if (const auto from = call.value(flag::kFrom)) {
      copy_protocol(shared, *from, name, draft);
    } else if (is_python) {
      copy_python(shared, name, draft);
    } else if (call.value(flag::kTemplate) == "service") {
      copy_into(draft, shared / "templates/service", "", template_renames(shared, name));
      copy_build_files(shared, name, draft);
    } else {
      copy_into(draft, shared / "templates/keeper", "", template_renames(shared, name));
    }
    copy_into(draft, shared / "actions", ".github/actions", {});
  }
  ORDEAL_TRY(draft.publish());
  print_next_steps(shared, name, is_python, env);
  return ExitCode::ok;
}

}  // namespace ordeal::tools
