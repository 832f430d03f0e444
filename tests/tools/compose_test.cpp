// Tests the reader of compose files, with its variables and Dockerfiles.

#include "tools/backends/containers/compose.hpp"

#include <doctest/doctest.h>

#include "tests/tools/temporary_project.hpp"
#include "tools/backends/containers/dockerfile.hpp"
#include "tools/core/support/text.hpp"

namespace containers_test {
namespace {

using namespace ordeal::tools;  // NOLINT: for the tests alone
using Texts = std::vector<std::string>;

class ComposeFixture : public TemporaryProject {
 public:
  ComposeProject read(const std::string& text) const {
    write("compose.yaml", text);
    return read_compose_file(path("compose.yaml"));
  }
  /// Reads a file whose only service has the flow-style `keys`. `rest` follows the services.
  ComposeProject read_keys(const std::string& keys, const std::string& rest = "") const {
    return read("services:\n  a: {image: i, " + keys + "}\n" + rest);
  }
  ComposeService service(const std::string& keys, const std::string& rest = "") const {
    const ComposeProject project = read_keys(keys, rest);
    REQUIRE_MESSAGE(project.services.size() == 1, render(project.diagnostics.at(0), false));
    return project.services[0];
  }
};

std::string codes_of(const ComposeProject& project) {
  return joined(project.diagnostics, " ", &Diagnostic::code);
}

std::string assignments(const VariableList& variables) {
  return joined(variables, "|", [](const auto& each) { return each.first + '=' + each.second; });
}

TEST_CASE("compose: variables are substituted") {
  const VariableList values = {{"A", "a"}, {"EMPTY", ""}};
  Interpolator variables([&](const std::string& name) { return find_variable(values, name); });
  CHECK(*variables.expand("$A/${A}b $$A $1 $") == "a/ab $A $1 $");
  CHECK(*variables.expand("${EMPTY:-d},${EMPTY-d},${U-d},${A:-d}") == "d,,d,a");
  CHECK(*variables.expand("${A:+x},${EMPTY:+x},${EMPTY+x},${U+x}") == "x,,x,");
  CHECK(*variables.expand("${U:-${V:-$A:1}}${A:-${U:?}}${EMPTY?e}") == "a:1a");
  CHECK(variables.unset_names().empty());
  CHECK(*variables.expand("<$U>") == "<>");
  CHECK(variables.unset_names() == Texts{"U"});
  for (const char* bad : {"${", "${}", "${A", "${A:}", "${A b}", "${U?e}", "${EMPTY:?}"}) {
    CHECK_MESSAGE(!variables.expand(bad).ok(), bad);
  }
}

TEST_CASE_FIXTURE(ComposeFixture, "compose: the environment overrides .env") {
  write(".env", "COMPOSE_TEST_A=file\nCOMPOSE_TEST_B=${COMPOSE_TEST_A}2\n");
  ::setenv("COMPOSE_TEST_A", "process", 1);
  CHECK(service("user: $COMPOSE_TEST_A-$COMPOSE_TEST_B").user == "process-process2");
  ::unsetenv("COMPOSE_TEST_A");
  CHECK(service("user: $COMPOSE_TEST_A-$COMPOSE_TEST_B").user == "file-file2");
  CHECK(codes_of(read_keys("user: $COMPOSE_TEST_U, hostname: $COMPOSE_TEST_U")) == "SEM441");
  CHECK(codes_of(read_keys("user: '${COMPOSE_TEST_U:?}'")) == "SEM341");
}

TEST_CASE_FIXTURE(ComposeFixture, "compose: environment files have quotes and comments") {
  write("a.env", "# c\r\nexport V1=a#b # c\r\nV2 = '$x\\n' # c\nV3=\"$V1\\n\\$\\\"\nz\"\nV4=\nV5");
  CHECK(assignments(service("env_file: [a.env, {path: b.env, required: false}]").environment) ==
        "V1=a#b|V2=$x\\n|V3=a#b\n$\"\nz|V4=");
  CHECK(codes_of(read_keys("env_file: b.env")) == "SEM341");
  write("b.env", "V=\"x\"y");
  CHECK(read_keys("env_file: b.env").diagnostics.size() == 1);
  write("b.env", "V='C:\\\\'");
  CHECK(read_keys("env_file: b.env").diagnostics.empty());
  write("b.env", "V=1\nW='open\n");
  const Diagnostic error = read_keys("env_file: b.env").diagnostics.at(0);
  CHECK(error.location.text() == path("b.env") + ":2:1");
  CHECK(error.source_line == "W='open");
}

TEST_CASE_FIXTURE(ComposeFixture, "compose: environment overrides env_file") {
  write(".env", "V3=inherited");
  write("a.env", "V1=1\nV2=2");
  CHECK(assignments(
            service("environment: {V1: no, V3: , V4: ~, V5: ''}, env_file: a.env").environment) ==
        "V1=no|V2=2|V3=inherited|V5=");
  CHECK(assignments(service("environment: [V1=a=b, V3, V4, V1=c=d]").environment) ==
        "V1=c=d|V3=inherited");
}

TEST_CASE_FIXTURE(ComposeFixture, "compose: anchors and merge keys are resolved") {
  const ComposeProject project = read(
      "version: '3'\nname: shop\nx-a: &a {image: a, user: &u a}\nx-b: &b {image: b, restart: "
      "always}\n"
      "services:\n  one:\n    user: own\n    <<: [*a, *b]\n    x-note: 1\n"
      "  two: {<<: *b, user: *u, command: , working_dir: /$COMPOSE_PROJECT_NAME}\n");
  CHECK(codes_of(project) == "");
  const auto summary = [](const ComposeService& s) { return s.image + s.user + s.working_folder; };
  CHECK(joined(project.services, " ", summary) == "aown ba/shop");
  CHECK(project.services.at(0).restarts);
  CHECK(!project.services.at(1).command);
  CHECK(codes_of(read("services: &s {a: *s}")) == "YAML106");
  CHECK(codes_of(read_keys("<<: 1")) == "YAML106");
  CHECK(codes_of(read_keys("ports: !reset []")) == "YAML106");
}

TEST_CASE_FIXTURE(ComposeFixture, "compose: commands and health checks") {
  CHECK(service(R"(command: 'sh -c "echo \"$$A\"" a\ b '''' ')").command ==
        Texts{"sh", "-c", "echo \"$A\"", "a b", ""});
  CHECK(service("entrypoint: [a b, 1]").entrypoint == Texts{"a b", "1"});
  CHECK(service("entrypoint: ''").entrypoint == Texts{});
  CHECK(service("healthcheck: {test: [CMD, a, b], retries: 3}").health_check == Texts{"a", "b"});
  for (const std::string test : {"[CMD-SHELL, a b]", "a b"}) {
    CHECK(service("healthcheck: {test: " + test + "}").health_check ==
          Texts{"/bin/sh", "-c", "a b"});
  }
  CHECK(service("healthcheck: {test: [NONE]}").health_check.empty());
  CHECK(service("healthcheck: {test: a, disable: yes}").health_check.empty());
}

TEST_CASE_FIXTURE(ComposeFixture, "compose: services follow their dependencies") {
  const ComposeProject project = read(
      "services:\n"
      "  api:\n    image: i\n    links: ['db:sql']\n    depends_on:\n"
      "      migrate: {condition: service_completed_successfully}\n"
      "      db: {condition: service_healthy}\n      debug: {required: false}\n"
      "  migrate: {image: i, depends_on: [db]}\n"
      "  db: {image: i, hostname: db, container_name: pg, networks: {n: {aliases: [pg, x]}, m: }}\n"
      "  debug: {image: i, profiles: [debug], privileged: true}\n");
  REQUIRE(spec_names(project.services) == Texts{"db", "migrate", "api"});
  CHECK(project.services[0].aliases == Texts{"pg", "x", "sql"});
  CHECK(project.services[0].location.line == 10);
  CHECK(!project.services[0].completes);
  CHECK(project.services[1].completes);
  CHECK(project.services[2].depends_on == Texts{"migrate", "db"});
}

TEST_CASE_FIXTURE(ComposeFixture, "compose: profiles, replicas and restart policies") {
  const std::string other = "  b: {image: i, profiles: [p]}\n";
  CHECK(codes_of(read_keys("depends_on: [b]", other)) == "SEM341");
  write(".env", "COMPOSE_PROFILES=q,p");
  CHECK(read_keys("depends_on: [b]", other).services.size() == 2);
  CHECK(service("depends_on: [b]", "  b: {image: i, scale: 0}").depends_on.empty());
  CHECK(service("scale: 2").replicas == 2);
  CHECK(service("deploy: {replicas: 3}").replicas == 3);
  CHECK(!service("restart: no").restarts);
  CHECK(service("restart: 'on-failure:3'").restarts);
  CHECK(service("deploy: {restart_policy: {delay: 1s}}").restarts);
  CHECK(!service("deploy: {restart_policy: {condition: none}}, restart: always").restarts);
}

TEST_CASE_FIXTURE(ComposeFixture, "compose: volumes, secrets and configs") {
  const auto mounts = [&](const std::string& keys) {
    const std::string rest =
        "volumes: {v: }\nsecrets: {s: {file: s.txt}}\nconfigs: {c: {file: /c}}";
    return joined(service(keys, rest).volumes, " ", [](const ComposeVolume& volume) {
      return volume.source + '>' + volume.target + (volume.is_read_only ? "!" : "");
    });
  };
  CHECK(mounts("volumes: ['v:/a/', /b, '.:/c:ro,z', '/x/../y:/d:cached']") ==
        "v>/a >/b " + folder() + ">/c! /y>/d");
  CHECK(mounts("volumes: [{type: bind, source: x, target: /a, read_only: true}]") == path("x>/a!"));
  CHECK(mounts("volumes: [{type: tmpfs, target: /a}], tmpfs: '/b:size=1m'") == ">/a >/b");
  CHECK(mounts("volumes: ['~/x:/a']").find('~') == std::string::npos);
  CHECK(mounts("secrets: [s]") == path("s.txt>/run/secrets/s!"));
  CHECK(mounts("configs: [c, {source: c, target: /etc/c}]") == "/c>/c! /c>/etc/c!");
}

TEST_CASE_FIXTURE(ComposeFixture, "compose: ports") {
  const auto ports = [&](const std::string& keys) {
    return joined(service(keys).ports, " ", [](const ComposePort& port) {
      return std::to_string(port.published) + ':' + std::to_string(port.target);
    });
  };
  CHECK(ports("ports: [1, '2:3/tcp', '127.0.0.1:4:5', '[::1]::6', '7:7/udp']") ==
        "0:1 2:3 4:5 0:6");
  CHECK(ports("ports: ['10-11:20-21', '30-39:40', 50-51]") == "10:20 11:21 30:40 0:50 0:51");
  CHECK(ports("ports: [{target: 1, published: '2'}], expose: [1, 3/tcp]") == "2:1 0:3");
}

TEST_CASE("compose: a Dockerfile's stages inherit their settings") {
  const std::string text =
      "ARG TAG=20\nFROM --platform=x node:${TAG} AS Base\nARG TAG\nARG MODE=dev\nWORKDIR /app\n"
      "ENV A=$MODE \\\n  # comment\n  B=\"x $TAG\" PATH=/bin\nenv C a b\nEXPOSE 80 53/udp\n"
      "RUN <<'END' sh\nCMD no\nFROM no\nEND\nCMD node a.js\n"
      "FROM other AS unused\nENV X=${Y%z}\n"
      "FROM base\nWORKDIR src/\nEXPOSE 81/tcp\nENTRYPOINT [\"run\", \"$A\"]\n";
  const ComposeBuild last = *read_dockerfile(text, "", {{"MODE", "prod"}});
  CHECK(assignments(last.environment) == "A=prod|B=x 20|PATH=/bin|C=a b");
  CHECK(last.working_folder == "/app/src");
  CHECK(last.ports == std::vector<std::uint16_t>{80, 81});
  CHECK(last.entrypoint == Texts{"run", "$A"});
  CHECK(last.command.empty());
  CHECK(read_dockerfile(text, "base", {})->command == Texts{"/bin/sh", "-c", "node a.js"});
  CHECK(!read_dockerfile(text, "unused", {}).ok());
  CHECK(!read_dockerfile(text, "missing", {}).ok());
}

TEST_CASE_FIXTURE(ComposeFixture, "compose: build names a Dockerfile") {
  write("api/Dockerfile", "FROM a AS one\nARG N\nEXPOSE $N\nFROM b\n");
  CHECK(service("build: ./api/").build.value().context == path("api"));
  const std::string keys = "build: {dockerfile: api/Dockerfile, target: one, args: [N=7]}";
  CHECK(service(keys).build.value().context == folder());
  CHECK(service(keys).build.value().ports.at(0) == 7);
}

TEST_CASE_FIXTURE(ComposeFixture, "compose: one warning names the ignored keys") {
  const ComposeProject project = read_keys("tty: true, ports: [1], deploy: {resources: {}}",
                                           "  b: {image: i, tty: true, logging: {}}");
  REQUIRE(codes_of(project) == "SEM440");
  CHECK(project.diagnostics[0].message.ends_with(": tty, ports, deploy.resources, logging"));
  CHECK(project.diagnostics[0].help.find("localhost") != std::string::npos);
  write("compose.override.yaml", "");
  CHECK(codes_of(read_keys("user: u")) == "SEM440");
}

TEST_CASE_FIXTURE(ComposeFixture, "compose: an unsupported key is an error with a location") {
  const ComposeProject project = read("services:\n  db:\n    image: i\n    enviroment: {}\n");
  REQUIRE(codes_of(project) == "SEM340");
  CHECK(project.services.empty());
  const Diagnostic& error = project.diagnostics[0];
  CHECK(error.message == "the key \"enviroment\" of the service \"db\" is not supported");
  CHECK(error.location.text() == path("compose.yaml") + ":4:5");
  CHECK(error.source_line == "    enviroment: {}");
  for (const char* keys : {"privileged: true", "network_mode: host", "extends: b", "deploy: {x: 1}",
                           "volumes: ['/var/run/docker.sock:/s']", "build: 'ssh://host/a.git'"}) {
    CHECK_MESSAGE(codes_of(read_keys(keys)) == "SEM340", keys);
  }
  for (const char* rest : {"volumes: {v: {driver: nfs}}", "volumes: {v: {external: true}}",
                           "volumes: {v: }\ninclude: [a.yaml]"}) {
    CHECK_MESSAGE(codes_of(read_keys("volumes: ['v:/v']", rest)) == "SEM340", rest);
  }
}

TEST_CASE_FIXTURE(ComposeFixture, "compose: an invalid value is an error") {
  for (const char* keys :
       {"depends_on: [a]", "depends_on: [b]", "command: '\"a'", "user: [a]", "volumes: ['v:/v']",
        "volumes: ['./a:b']", "volumes: ['./a:/b:x']", "volumes: ['']", "expose: [70000]",
        "expose: ['']", "scale: x", "restart: x", "healthcheck: {test: [a]}", "healthcheck: a",
        "secrets: [s]", "build: .", "environment: a"}) {
    const ComposeProject project = read_keys(keys);
    CHECK_MESSAGE(codes_of(project).starts_with("SEM341"), keys);
    CHECK(project.services.empty());
  }
  CHECK(codes_of(read("services: {a: }")) == "SEM341");
  CHECK(codes_of(read("services:")) == "SEM341");
  CHECK(codes_of(read("")) == "YAML109");
  CHECK(codes_of(read_compose_file(path("missing.yaml"))) == "YAML099");
}

TEST_CASE_FIXTURE(ComposeFixture, "compose: the file is found by Docker's precedence") {
  CHECK(find_compose_file(folder()) == "");
  write("docker-compose.yml", "");
  CHECK(find_compose_file(folder()) == "docker-compose.yml");
  write("compose.yaml", "");
  CHECK(find_compose_file(folder()) == "compose.yaml");
}

}  // namespace
}  // namespace containers_test
