// Tests the parts of the image loader that need neither skopeo nor umoci.

#include "tools/backends/containers/image.hpp"

#include <doctest/doctest.h>

#include "tests/tools/temporary_project.hpp"
#include "tools/backends/containers/image_source.hpp"

namespace containers_test {
namespace {

using namespace ordeal::tools;  // NOLINT: for the tests alone

// Returns "USER:GROUP+SUPPLEMENTARY... HOME", or "unknown".
std::string account_in(const std::string& root, const std::string& user) {
  Image image;
  image.root = root;
  const Result<Account> account = find_account(image, user);
  if (!account.ok()) return "unknown";
  std::string text = std::to_string(account->user) + ':' + std::to_string(account->group);
  for (const std::uint32_t group : account->groups) text += '+' + std::to_string(group);
  return text + ' ' + account->home;
}

TEST_CASE("an image path is distinguished from a reference") {
  const TemporaryProject project;
  project.write("layout/oci-layout", "{}");
  project.write("saved", std::string(257, 'x') + "ustar");
  project.write("redis/redis.conf", "");
  project.write("postgres", "#!/bin/sh");
  for (const char* path : {"/a", "./a", "../a", "a.tar", "a.tar.gz", "a.tgz", "layout", "saved"}) {
    CHECK_MESSAGE(is_image_path(path, project.folder()), path);
  }
  for (const char* name : {"", "redis", "postgres", "postgres:16", "docker-archive:a.tar"}) {
    CHECK_MESSAGE(!is_image_path(name, project.folder()), name);
  }
}

TEST_CASE("a short image reference gets skopeo's transport") {
  CHECK(identify_image_source("postgres:16")->reference == "docker://postgres:16");
  CHECK(identify_image_source("docker:27")->reference == "docker://docker:27");
  CHECK(identify_image_source("redis:7@sha256:ab")->reference == "docker://redis@sha256:ab");
  CHECK(identify_image_source("host:5000/a@sha256:ab")->reference ==
        "docker://host:5000/a@sha256:ab");
  CHECK(identify_image_source("docker-daemon:shop:1")->reference == "docker-daemon:shop:1");
  CHECK(!identify_image_source("./missing.tar").ok());
}

TEST_CASE("the accounts of an image are resolved as in Docker") {
  const TemporaryProject project;
  project.write("etc/passwd", "root:x:0:0::/root:/bin/sh\nbroken\ndb:x:999:998::/var/db:/bin/sh\n");
  project.write("etc/group", "root:x:0:\ndb:x:998:\nssl:x:101:web,db\n");
  CHECK(account_in(project.folder(), "") == "0:0 /root");
  CHECK(account_in(project.folder(), "db") == "999:998+101 /var/db");
  CHECK(account_in(project.folder(), "999") == "999:998+101 /var/db");
  CHECK(account_in(project.folder(), "db:ssl") == "999:101 /var/db");
  CHECK(account_in(project.folder(), "1000") == "1000:0 /");
  CHECK(account_in(project.folder(), "1000:1001") == "1000:1001 /");
  CHECK(account_in(project.folder(), "web") == "unknown");
  CHECK(account_in(project.folder(), "db:web") == "unknown");
}

TEST_CASE("a link to the accounts cannot leave the image") {
  const TemporaryProject project;
  project.write("real/passwd", "db:x:1:1::/outside:\n");
  project.write("root/real/passwd", "db:x:2:2::/inside:\n");
  const auto through_link = [&](const std::string& target) {
    std::filesystem::remove(project.path("root/etc"));
    std::filesystem::create_symlink(target, project.path("root/etc"));
    return account_in(project.path("root"), "db");
  };
  CHECK(through_link("../real") == "2:2 /inside");
  CHECK(through_link("/real") == "2:2 /inside");
  CHECK(through_link(project.path("real")) == "unknown");
  CHECK(through_link("etc") == "unknown");
  CHECK(account_in(project.path("root"), "") == "0:0 /");
}

}  // namespace
}  // namespace containers_test
