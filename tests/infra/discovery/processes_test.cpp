#include "infra/discovery/processes.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <poll.h>
#include <sys/stat.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <vector>

#include "base/descriptor.h"
#include "infra/discovery/allow_list.h"
#include "infra/discovery/choose.h"
#include "infra/discovery/containers.h"
#include "infra/discovery/process.h"
#include "scenarios/model/products.h"
#include "tests/cli/temporary_folder.h"

namespace chokepoint::discovery {
namespace {

namespace fs = std::filesystem;
using cli::testing::write_text;
using ::testing::HasSubstr;

// A procfs with listening processes.
class Discovery : public ::testing::Test {
 protected:
  void listen(std::string command, int port, const std::string& cgroup, int parent = 1) {
    const fs::path process = proc_ / std::to_string(++pid_);
    fs::create_directories(process / "fd");
    fs::create_symlink(fmt::format("socket:[{}]", pid_), process / "fd/3");
    write_text(process / "comm", command.substr(0, command.find(' ')) + "\n");
    fs::create_symlink("/usr/bin/" + command.substr(0, command.find(' ')), process / "exe");
    write_text(process / "status", fmt::format("PPid:\t{}\n", parent));
    std::ranges::replace(command, ' ', '\0');
    write_text(process / "cmdline", command);
    write_text(process / "cgroup", "0::" + cgroup + "\n");
    sockets_ += fmt::format("0: 00000000:{:04X} 00000000:0000 0A 0:0 0:0 0 0 0 {}\n", port, pid_);
  }

  Found find(const std::vector<std::string>& components,
             const std::vector<std::string>& targets = {}) {
    for (const char* folder : {"net", "self"}) fs::create_directories(proc_ / folder);
    write_text(proc_ / "net/tcp", sockets_);
    write_text(proc_ / "self/cgroup", "0::/system.slice/runner.service\n");
    write_text(proc_ / "self/status", fmt::format("PPid:\t{}\n", own_parent_));
    Expected expected = described_;
    for (const std::string& name : components) {
      expected[name].set_kind("service");
      expected[name].set_product(product_in(name).name);
    }
    Candidates candidates;
    add_processes(candidates, proc_.path());
    const Result<Found> found = choose_targets(expected, candidates, targets);
    EXPECT_TRUE(found) << found.error().message;
    return found ? *found : Found();
  }

  cli::testing::TemporaryFolder proc_;
  int pid_ = 5'000'000;  // above all real ones, so that no PID file of this host matches
  int own_parent_ = 1;
  Expected described_;
  std::string sockets_ = "titles\n";
};

TEST_F(Discovery, LeavesNoChildOfDockerBehind) {
  const fs::path fifo = proc_ / "fifo";
  ASSERT_EQ(::mkfifo(fifo.c_str(), 0600), 0);
  const Descriptor reader(::open(fifo.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
  write_text(proc_ / "docker",
             fmt::format("#!/bin/sh\nexec 3> {}\n/bin/sleep 100 &\n", fifo.string()));
  fs::permissions(proc_ / "docker", fs::perms::owner_all);
  const std::string path = std::getenv("PATH");
  ::setenv("PATH", fifo.parent_path().c_str(), 1);
  Candidates candidates;
  add_containers(candidates);
  ::setenv("PATH", path.c_str(), 1);
  pollfd closed{reader.number(), 0, 0};
  EXPECT_EQ(::poll(&closed, 1, 30'000), 1);
}

TEST_F(Discovery, FindsAServerByTheLastWordOfItsName) {
  listen("docker-registry", 5000, "/");
  listen("redis-exporter", 9121, "/");
  const Found found = find({"registry", "docker"});
  ASSERT_EQ(found.size(), 1);
  EXPECT_EQ(found.at("registry").port, 5000);
}

TEST_F(Discovery, FindsAProgramWithoutAPortOnlyForAWorkerOrAFlag) {
  for (const char* command : {"mailer --id 1", "mailer --id 2", "cron"}) {
    listen(command, 1, "/");
    fs::remove(proc_ / std::to_string(pid_) / "fd/3");
  }
  EXPECT_TRUE(find({"mailer", "cron"}).empty());
  EXPECT_EQ(find({"jobs"}, {"jobs=mailer.py"}).at("jobs").copies, 2);
  described_["mailer"].set_worker(true);
  EXPECT_THAT(*draft_targets({}, find({"mailer", "cron"}), {}),
              HasSubstr("mailer-2: {program: mailer, executable: /usr/bin/mailer, number: 2, "
                        "component: mailer}"));
}

TEST_F(Discovery, NamesAProgramByNoArgumentButItsScript) {
  const fs::path folder = proc_ / "7";
  fs::create_directories(folder / "root/srv/Orders_API/dist");
  fs::create_symlink("/srv/Orders_API", folder / "cwd");
  for (const char* file : {"dist/server.js", "mailer.py"})
    write_text(folder / "root/srv/Orders_API" / file, "");
  const auto name = [&](const char* executable, const std::vector<std::string>& command) {
    return program_name({.folder = folder, .executable = executable, .command = command});
  };
  EXPECT_EQ(name("/usr/bin/node", {"node", "--max-old-space-size", "64", "dist/server.js"}),
            "orders-api");
  EXPECT_EQ(name("/usr/bin/python3.11", {"python3", "-u", "mailer.py", "s3cret.py"}), "mailer");
  EXPECT_EQ(name("/usr/bin/python3.11", {"python3", "-m", "celery.bin", "s3cret"}), "celery");
  EXPECT_EQ(name("/usr/bin/python3.11", {"python3", "-c", "s3cret", "mailer.py"}), "python");
  EXPECT_EQ(name("/usr/bin/python3.11", {"gunicorn: master [s3cret]"}), "gunicorn");
  EXPECT_EQ(name("/usr/bin/java", {"java", "-Xmx1g", "Main", "--token", "mailer.py"}), "java");
  EXPECT_EQ(name("/usr/bin/node", {"node", "-r", "dist/server.js", "mailer.py"}), "mailer");
  EXPECT_EQ(name("/usr/bin/redis-server", {"s3cret", "mailer.py"}), "redis");
}

TEST_F(Discovery, FindsADnsServerOnlyInItsPlaceAndNeverTheStubOfTheHost) {
  v1::Scenario scenario;
  v1::Component& names = (*scenario.mutable_components())["names"];
  names.set_type("dns");
  names.add_in("zone-c");
  described_ = expected_in("zone-c", scenario);
  listen("systemd-resolve", 53, "/");
  EXPECT_TRUE(find({}).empty());
  EXPECT_EQ(describe_missing(described_, {}), "  --target names=PORT\n");

  listen("dnsmasq", 53, "/");
  std::string warnings;
  EXPECT_THAT(*draft_targets(described_, find({}), {}, &warnings), HasSubstr("speaks: dns"));
  described_ = expected_in("zone-a", scenario);
  EXPECT_TRUE(find({}).empty());
}

TEST_F(Discovery, FindsAUnitWithItsWorkersAndItsUsualPort) {
  listen("nginx", 80, "/system.slice/nginx.service");
  listen("nginx", 80, "/system.slice/nginx.service");
  listen("epmd", 4369, "/system.slice/rabbitmq-server.service");
  listen("beam.smp", 5672, "/system.slice/rabbitmq-server.service");

  const Found found = find({"nginx", "rabbitmq"});

  EXPECT_EQ(found.at("nginx").target.line(), "{unit: nginx.service}");
  EXPECT_EQ(found.at("rabbitmq").target.line(), "{unit: rabbitmq-server.service}");
  EXPECT_EQ(found.at("rabbitmq").port, 5672);
}

TEST_F(Discovery, OffersNoUnitThatAlsoRunsSomethingElse) {
  listen("python3 cart.py", 8001, "/system.slice/supervisor.service");
  listen("python3 search.py", 8002, "/system.slice/supervisor.service");
  listen("web", 8003, "/system.slice/runner.service");
  listen("api", 8004, "/user.slice/user-1000.slice/user@1000.service/app.slice/api.service");

  const Found found = find({"cart", "finder", "web", "api"}, {"finder=8002"});

  EXPECT_EQ(found.size(), 4U);
  for (const auto& [name, running] : found) EXPECT_EQ(running.section, "processes") << name;
}

TEST_F(Discovery, NamesAProcessWithoutAPidFileByItsPort) {
  listen("nats", 4222, "/");
  listen("nats", 4222, "/", pid_);

  const std::string draft = *draft_targets({}, find({"nats"}), {});

  EXPECT_THAT(draft, HasSubstr("nats: {port: 4222, executable: /usr/bin/nats}"));
  EXPECT_THAT(draft, HasSubstr("nats: {port: 4222, process: nats}"));
}

TEST_F(Discovery, OffersNoProcessThatIsMoreOrLessThanOneComponent) {
  listen("both", 8001, "/");
  listen("parent", 8002, "/");
  listen("child", 8003, "/", pid_);
  listen("twin", 8004, "/");
  listen("twin", 8004, "/");
  listen("ssh", 8005, "/");
  listen("runner", 8006, "/");
  own_parent_ = pid_;

  const Found found = find({"a", "b", "parent", "child", "twin", "far", "runner"},
                           {"a=8001", "b=8001", "far=8005"});

  EXPECT_EQ(found.size(), 7U);
  for (const auto& [name, running] : found) {
    EXPECT_EQ(running.section, name == "child" ? "processes" : "") << name;
    EXPECT_EQ(running.is_whole, name == "child") << name;
  }
}

TEST_F(Discovery, TellsRedisFromItsSentinel) {
  listen("redis-server *:7000", 7000, "/");
  listen("redis-server *:7001 [sentinel]", 7001, "/");

  const Found found = find({"redis", "sentinel"});

  EXPECT_EQ(found.at("redis").port, 7000);
  EXPECT_EQ(found.at("sentinel").port, 7001);
}

TEST_F(Discovery, TakesOnlyThePortOfWhatMayBeATunnel) {
  listen("socat", 5432, "/system.slice/tunnel.service");

  EXPECT_EQ(find({"orders-postgres"}).at("orders-postgres").section, "");
  EXPECT_TRUE(find({"orders-postgres", "users-postgres"}).empty());
}

}  // namespace
}  // namespace chokepoint::discovery
