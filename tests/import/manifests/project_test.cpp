#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <map>

#include "import/manifests/variables.h"
#include "tests/import/manifests/drafted.h"

namespace chokepoint::import {
namespace {

// Imports the compose.yaml among these files.
Drafted import_project(const std::map<std::string, std::string>& files, bool is_on_disk = true) {
  const auto folder =
      std::filesystem::temp_directory_path() / ("project-" + std::to_string(getpid()));
  for (const auto& [name, content] : files) {
    std::filesystem::create_directories((folder / name).parent_path());
    std::ofstream(folder / name) << content;
  }
  std::ifstream file(folder / "compose.yaml");
  Drafted draft(read_facts({{(folder / "compose.yaml").string(), file, is_on_disk}}));
  std::filesystem::remove_all(folder);
  return draft;
}

TEST(ImportProject, InterpolatesAsComposeDoes) {
  const auto variables = manifests::parse_env_file(
      "# note\r\nexport A=a # note\r\nEMPTY=\r\nB=\"${A} b\"\r\nC='$A'\r\n", {});
  std::set<std::string> unset;
  EXPECT_EQ(manifests::interpolate("$A|$B|$C|${EMPTY:-x}|${EMPTY-x}|${A:+y}|${U:-${A}}|$$A|${V?no}",
                                   variables, unset),
            "a|a b|$A|x||y|a|$A|${V}");
  EXPECT_THAT(unset, testing::ElementsAre("V"));
}

TEST(ImportProject, CallsEachServiceOfASharedAddressListOnce) {
  const Drafted draft =
      import_project({{"compose.yaml", R"(
services:
  web: {image: web, env_file: all.env, ports: ['80:80']}
  pay: {image: pay, env_file: all.env}
  ship: {image: ship, env_file: all.env}
  tax: {image: tax, env_file: all.env}
)"},
                      {"all.env", "PAY_HOST=pay\nSHIP_HOST=ship\nTAX_HOST=tax\nWEB_HOST=web\n"}});
  EXPECT_EQ(draft.needs("web"), "pay? ship? tax?");
  EXPECT_EQ(draft.needs("pay") + draft.needs("ship") + draft.needs("tax"), "");
  EXPECT_TRUE(draft.says("shared configuration"));
}

TEST(ImportProject, ReadsTheFilesThatItRefersTo) {
  const std::map<std::string, std::string> files = {
      {"compose.yaml", R"(
include: [data/stores.yaml]
services:
  edge: {image: nginx, ports: ['80:80'], volumes: ['./nginx.conf:/etc/nginx/nginx.conf:ro']}
  web: {extends: {file: base/common.yaml, service: app}, environment: ['SEARCH_HOST=${SEARCH}']}
  finder: {profiles: [full]}
)"},
      {".env", "\xef\xbb\xbfSEARCH=finder\nCOMPOSE_PROFILES=full\n"},
      {"nginx.conf", "location / { proxy_pass http://web:8080; }"},
      {"base/common.yaml", "services: {app: {env_file: app.env}}"},
      {"base/app.env", "DATABASE_URL=postgres://db/shop\nSEARCH_HOST=replaced\n"},
      {"data/stores.yaml", "include: [../compose.yaml]\nservices: {db: {image: postgres}}"}};
  const Drafted draft = import_project(files);
  EXPECT_EQ(draft.needs("edge"), "web");
  EXPECT_EQ(draft.needs("web"), "db finder");
  EXPECT_THAT(draft.value({"origins", "db"}), testing::HasSubstr("data/stores.yaml\", line: 2"));
  const Drafted upload = import_project(files, false);
  EXPECT_EQ(upload.field("db", "type"), "") << "an upload must not open files";
  EXPECT_TRUE(upload.says("extends base/common.yaml was not read"));
  EXPECT_TRUE(upload.says("data/stores.yaml"));
}

TEST(ImportProject, FollowsAliasesLinksProfilesAndPoolers) {
  const Drafted draft(R"(services:
  web: {ports: [80], links: ['rates:fx'], depends_on: [pgbouncer, pricing],
        environment: {A_URL: 'http://login', B_URL: 'http://fx'}}
  accounts: {networks: {default: {aliases: [login]}}, environment: {DONE_URL: 'http://web'}}
  rates: {}
  pricing: {profiles: [full]}
  pgbouncer: {image: pgbouncer, environment: {DB_HOST: postgres}}
  postgres: {image: postgres})");
  EXPECT_EQ(draft.needs("web"), "accounts rates pgbouncer pricing");
  EXPECT_EQ(draft.needs("pgbouncer"), "postgres");
  EXPECT_TRUE(draft.says("circle of calls: accounts -> web"));
}

TEST(ImportProject, AssumesCallsWhoseAddressesAreBuiltIn) {
  const Drafted draft(
      "services: {web: {ports: [80]}, carts: {}, carts-db: {image: mongo}, mail-worker: {}}");
  EXPECT_EQ(draft.needs("web"), "carts?");
  EXPECT_EQ(draft.needs("carts"), "carts-db?");
  EXPECT_TRUE(draft.says("the work of mail-worker is assumed to be as urgent as requests"));
}

TEST(ImportProject, TakesNoClientForItsDatabase) {
  const Drafted draft(R"(services:
  db: {image: shop/our-mysql}
  monitor: {image: monitor-server-mysql, environment: [RUST_LOG=monitor_server=debug]}
  shop: {image: spring-mysql, depends_on: [db]})");
  EXPECT_EQ(draft.field("db", "type"), "database");
  EXPECT_EQ(draft.field("monitor", "type"), "");
  EXPECT_EQ(draft.field("shop", "type"), "");
  EXPECT_EQ(draft.needs("monitor"), "");
}

TEST(ImportProject, NeedsARedisUnlessItIsOnlyACache) {
  const auto fail_open = [](const std::string& setting, const std::string& more) {
    return Drafted("services: {db: {}, kv: {image: redis" + more +
                   "}, web: {environment: {DB_HOST: db, " + setting + ": 'redis://kv'}}}")
        .field("kv", "fail_open");
  };
  EXPECT_EQ(fail_open("CACHE_URL", ""), "");
  EXPECT_EQ(fail_open("REDIS_URL", ""), "false");
  EXPECT_EQ(fail_open("SESSION_CACHE_URL", ""), "false");
  EXPECT_EQ(fail_open("CACHE_URL", ", volumes: ['kv:/data']"), "false");
}

TEST(ImportProject, JoinsOnlyServersThatReplaceEachOther) {
  const Drafted draft(R"(services:
  edge: {image: haproxy, ports: [80], depends_on: [web1, web2]}
  web1: &web {image: web, environment: {ETCD: 'etcd1:2379,etcd2:2379,etcd3:2379', A_HOST: db1,
              B_HOST: db2, C_HOST: pg-primary}}
  web2: *web
  etcd1: {image: etcd}
  etcd2: {image: etcd}
  etcd3: {image: etcd}
  db1: {image: mongo}
  db2: {image: mongo}
  pg-primary: {image: postgres}
  pg-replica: {image: postgres, environment: {MASTER_HOST: pg-primary}})");
  EXPECT_EQ(draft.field("web", "replicas"), "2");
  EXPECT_EQ(draft.needs("web"), "db1 db2 pg-primary etcd");
  EXPECT_EQ(draft.field("etcd", "quorum"), "majority");
  EXPECT_EQ(draft.field("pg-primary", "standby"), "{in: zone-1, automatic: false}");
}

TEST(ImportProject, PromotesAReplicaThatSentinelsWatch) {
  const Drafted draft(R"(services:
  web: {ports: [80], environment: {REDIS_SENTINELS: 'sentinel:26379'}}
  redis: {image: redis}
  redis-replica: {image: redis, command: redis-server --replicaof redis 6379}
  sentinel: {image: redis-sentinel, scale: 3, environment: {REDIS_MASTER_HOST: redis}})");
  EXPECT_EQ(draft.field("redis", "standby"), "{in: zone-1, takes: 10s}");
}

TEST(ImportProject, PassesTheProxyThatLabelsConfigure) {
  const Drafted draft(R"(services:
  edge: {image: traefik, ports: [80]}
  shop: {labels: [traefik.enable=true], depends_on: [edge]}
  blog: {labels: [traefik.enable=true]})");
  EXPECT_EQ(draft.value({"capabilities", "use-shop", "needs"}), "edge");
  EXPECT_EQ(draft.need("edge", "shop"), "{only_for: [use-shop]}");
  EXPECT_EQ(draft.value({"capabilities", "use-edge", "needs"}), "");
}

TEST(ImportProject, AnAddressThatSeveralProgramsLoadIsAGuess) {
  const auto project = [](const std::string& other) {
    return import_project({{"compose.yaml", R"(
services:
  db: {image: postgres, env_file: all.env}
  web: {image: 'shop:web', env_file: all.env, ports: ['80:80']}
  other: {env_file: ./all.env, ports: ['81:80'], )" +
                                                other + "}"},
                           {"all.env", "DB_HOST=db\n"}});
  };
  const Drafted shared = project("image: 'shop:files'");
  EXPECT_EQ(shared.needs("web") + " " + shared.needs("other"), "db? db?");
  EXPECT_TRUE(shared.says("several programs load the settings with the address of db"));
  const Drafted alike = project("image: 'shop:web'");
  EXPECT_EQ(alike.needs("web") + " " + alike.needs("other"), "db db");
  for (const std::string own : {"depends_on: [db]", "environment: {STORE_URL: 'postgres://db'}"}) {
    const Drafted draft = project("image: files, " + own);
    EXPECT_EQ(draft.needs("web") + " " + draft.needs("other"), "db? db") << own;
  }
}

}  // namespace
}  // namespace chokepoint::import
