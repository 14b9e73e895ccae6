#include "base/secret_mask.h"

#include <gtest/gtest.h>

#include <random>
#include <string>
#include <vector>

namespace chokepoint {
namespace {

std::string shown_arguments(const std::vector<std::string>& words) {
  SecretMask mask;
  mask.add_credentials(words);
  std::string line;
  for (const std::string& word : words) line += (line.empty() ? "" : " ") + mask.masked(word);
  return line;
}

std::string output_with(const std::string& variable, const std::string& output) {
  SecretMask mask;
  mask.add_variable(variable);
  return mask.masked_output(output);
}

TEST(SecretMask, HidesTheCredentialsOfUsualClients) {
  EXPECT_EQ(shown_arguments({"/usr/bin/psql", "postgres://admin:hunter22@db/shop"}),
            "/usr/bin/psql postgres://admin:***@db/shop");
  EXPECT_EQ(shown_arguments({"/usr/bin/psql", "host=db password=hunter22 user=app"}),
            "/usr/bin/psql host=db password=*** user=app");
  EXPECT_EQ(shown_arguments({"/usr/bin/mysql", "-uroot", "-phunter22", "shop"}),
            "/usr/bin/mysql -uroot -p*** shop");
  EXPECT_EQ(shown_arguments({"/usr/bin/redis-cli", "-p", "6379", "-a", "hunter22", "ping"}),
            "/usr/bin/redis-cli -p 6379 -a *** ping");
  EXPECT_EQ(shown_arguments({"/usr/bin/curl", "-u", "admin:hunter22", "-H",
                             "Authorization: Bearer swordfish", "http://a/b?id=7&key=opensesame"}),
            "/usr/bin/curl -u admin:*** -H Authorization: Bearer *** http://a/b?id=7&key=***");
  EXPECT_EQ(shown_arguments({"/opt/stop", "--password", "correct horse", "--token=battery staple"}),
            "/opt/stop --password *** --token=***");
  EXPECT_EQ(shown_arguments({"/bin/sh", "-c", "PGPASSWORD='hunter22' psql -h db"}),
            "/bin/sh -c PGPASSWORD='***' psql -h db");
  EXPECT_EQ(shown_arguments({"/usr/bin/curl", "-d", R"({"user": "app", "password": "hunter22"})"}),
            R"(/usr/bin/curl -d {"user": "app", "password": "***"})");
  EXPECT_EQ(shown_arguments({"/bin/sh", "-c", "PGPASSWORD='correct horse' psql"}),
            "/bin/sh -c PGPASSWORD='***' psql");
  EXPECT_EQ(shown_arguments({"/bin/sh", "-c", "redis-cli -a supersecret flushall"}),
            "/bin/sh -c redis-cli -a *** flushall");
  EXPECT_EQ(shown_arguments({"/opt/stop", "password=ab;cdefgh"}), "/opt/stop password=***");
  EXPECT_EQ(shown_arguments({"/opt/stop", "orders", "k7Qw2mZp9x"}), "/opt/stop orders ***");
}

TEST(SecretMask, LeavesOrdinaryArgumentsAlone) {
  for (const char* word : {"i-0abcd1234efab5678", "eu-west-1", "127.0.0.1:6379", "orders-db",
                           "/tmp/tmp.Ab3dEf9xYz/stop", "deploy@bastion", "--token-file=/etc/token",
                           "ssh://git@example.com/shop", "select pg_promote()",
                           "kubectl delete secret orders", "systemctl stop auth payments"})
    EXPECT_EQ(shown_arguments({"/opt/stop", word}), std::string("/opt/stop ") + word);
}

TEST(SecretMask, HidesAVariableAndThePasswordInIt) {
  const std::string url = "URL=postgres://admin:p%40ss%2Fword@db.staging/shop";
  EXPECT_EQ(output_with(url, "['psql', 'postgres://admin:p%40ss%2Fword@db.staging/shop']"),
            "['psql', '***']");
  EXPECT_EQ(output_with(url, "db.staging refuses p@ss/word"), "db.staging refuses ***");
  EXPECT_EQ(
      output_with("HOOK=https://chat.example/hooks/abcdefghijklm", "POST /hooks/abcdefghijklm"),
      "POST /***");
  EXPECT_EQ(output_with("LOGIN=admin:abcde", "bad abcde"), "bad ***");
  EXPECT_EQ(output_with("PATH=/usr/bin", "/usr/bin/aws failed"), "/usr/bin/aws failed");
  EXPECT_EQ(output_with("SSH_KEY=/etc/chokepoint/id", "see /etc/chokepoint/agent.yaml"),
            "see /etc/chokepoint/agent.yaml");
  EXPECT_EQ(output_with("DEBUG=1", "exit 1"), "exit 1");
}

TEST(SecretMask, HidesCredentialsThatOnlyTheOutputShows) {
  EXPECT_EQ(output_with("A=", "cannot reach redis://:hunter22@cache?token=swordfish"),
            "cannot reach redis://:***@cache?token=***");
  EXPECT_EQ(output_with("A=", "> Authorization: Basic YWRtaW46eA=="), "> Authorization: Basic ***");
  EXPECT_EQ(output_with("A=", "password authentication failed: token expired"),
            "password authentication failed: token expired");
}

TEST(SecretMask, LeavesNoEightBytesOfASecretThatIsCutOrEscaped) {
  std::mt19937 random(7);  // NOLINT(bugprone-random-generator-seed): the draws must repeat
  for (int draw = 0; draw < 300; ++draw) {
    std::string secret(8 + (random() % 40), ' ');
    for (char& c : secret) c = static_cast<char>('!' + (random() % 94));
    secret.front() = 'x';  // a path is hidden only as a whole
    std::string output = "failed: " + secret.substr(random() % 6);
    output.insert(random() % output.size(), "\\");
    const std::string shown = output_with("TOKEN=" + secret, output);
    for (std::size_t at = 0; at + 8 <= secret.size(); ++at)
      ASSERT_EQ(shown.find(secret.substr(at, 8)), std::string::npos) << secret << " in " << shown;
  }
}

}  // namespace
}  // namespace chokepoint
