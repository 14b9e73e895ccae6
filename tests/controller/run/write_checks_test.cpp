#include "controller/run/write_checks.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <chrono>
#include <mutex>
#include <string>
#include <vector>

#include "tests/cli/temporary_folder.h"
#include "tests/controller/probes/page_server.h"
#include "tests/controller/probes/probe_text.h"
#include "tests/controller/run/two_faults.h"

namespace chokepoint::controller {
namespace {

using ::testing::HasSubstr;

// One write each half second; 'x' is a lost one.
v1::WriteCheck counted(const std::string& pattern, double pace = 1) {
  std::vector<ConfirmedWrite> writes;
  for (const char one : pattern) {
    const auto sent = SteadyTime() + std::chrono::milliseconds(500 * writes.size());
    writes.push_back({.value = writes.size(), .sent = sent, .is_lost = one == 'x'});
  }
  return count_lost_writes(writes, {}, 0.5, pace);
}

TEST(LostWrites, CoverTheTimeFromTheOldestToTheNewestOfEachSeries) {
  EXPECT_EQ(counted("....").lost_s(), 0);
  EXPECT_FALSE(counted("....").has_first_lost_at_s());
  EXPECT_EQ(counted("..x.").lost_s(), 0.5);
  EXPECT_EQ(counted("..xxxx.").lost_s(), 2);
  EXPECT_EQ(counted("..xxxx.").first_lost_at_s(), 1);
  EXPECT_EQ(counted("x.x.x.x").lost_s(), 3.5) << "two copies took turns";
  EXPECT_EQ(counted("xx..........xx").lost_s(), 2) << "two takeovers";
  EXPECT_EQ(counted("..xxxx.", 60).lost_s(), 120);
}

class AWritesProbe : public testing::Test {
 protected:
  AWritesProbe() {
    httplib::Server& server = pages_.server();
    server.Post("/rows", [this](const httplib::Request& request, httplib::Response& response) {
      const std::lock_guard lock(mutex_);
      response.status = is_down_ || loses_answers_ ? 500 : 200;
      if (!is_down_) rows_.push_back(request.body);
    });
    server.Get("/rows", [this](const httplib::Request& request, httplib::Response& response) {
      const std::lock_guard lock(mutex_);
      for (const std::string& row : rows_) {
        if (row >= request.get_param_value("from")) response.body += "{\"n\":" + row + "},";
      }
    });
    server.Get("/row", [this](const httplib::Request& request, httplib::Response& response) {
      const std::lock_guard lock(mutex_);
      const std::string key = request.get_param_value("n");
      response.status = std::ranges::count(rows_, key) > 0 ? 200 : 404;
      if (key == unreadable_row_) response.status = 500;
      response.body = "row " + key;
    });
    server.Get("/echo", [](const httplib::Request& request, httplib::Response& response) {
      response.body = "no row " + request.get_param_value("n");
    });
    url_ = "http://" + pages_.begin();
  }

  void probe_with(const std::string& write, const std::string& read) {
    askers_["trade"] = asker_of({"writes: {write: " + write + ", read: " + read + "}"});
  }
  void probe_reading(const std::string& path) {
    probe_with("{http: {url: '" + url_ + "/rows', method: POST, body: '{value}'}}",
               "{http: '" + url_ + path + "'}");
  }
  void write(int count, bool succeeds = true) {
    for (int i = 0; i < count; ++i) ASSERT_EQ(askers_.at("trade")->ask().is_good, succeeds);
  }
  v1::WriteCheck read() const {
    return WriteChecks(plan_, askers_).read({}, kBrief, [] { return true; }).at(0);
  }
  std::string unreadable() const {
    return WriteChecks(plan_, askers_).unreadable([] { return true; });
  }

  static constexpr WriteChecks::Patience kBrief{.readable_s = 3, .newest_s = 2, .gaps_s = 1};
  std::mutex mutex_;
  std::vector<std::string> rows_;
  std::string unreadable_row_;
  bool is_down_ = false;
  bool loses_answers_ = false;
  Pages<httplib::Server> pages_;
  std::string url_;
  const v1::GameDayPlan plan_ = two_faults();
  Askers askers_;
};

TEST_F(AWritesProbe, CountsOnlyConfirmedWritesAsLost) {
  probe_reading("/rows?from={first}");
  write(5);
  EXPECT_EQ(unreadable(), "");
  rows_.erase(rows_.begin() + 2, rows_.begin() + 4);
  is_down_ = true;
  write(4, false);

  const v1::WriteCheck check = read();

  EXPECT_EQ(check.capability(), "trade");
  EXPECT_EQ(check.confirmed(), 5);
  EXPECT_EQ(check.lost(), 2);
}

TEST_F(AWritesProbe, CountsTheFailedWritesThatWereStored) {
  for (const char* const path : {"/rows?from={first}", "/row?n={value}"}) {
    SCOPED_TRACE(path);
    probe_reading(path);
    loses_answers_ = true;
    write(1, false);  // before the first confirmed one
    loses_answers_ = false;
    write(5);
    is_down_ = true;
    write(4, false);
    is_down_ = false;
    loses_answers_ = true;
    write(2, false);

    const v1::WriteCheck check = read();

    EXPECT_EQ(check.failed(), 7);
    EXPECT_EQ(check.failed_but_stored(), 3);
    EXPECT_EQ(check.failed_and_unread(), 0);
    EXPECT_EQ(check.confirmed(), 5);
    EXPECT_EQ(check.lost() + check.late() + check.duplicated(), 0);
  }
}

TEST_F(AWritesProbe, KnowsNothingOfAFailedWriteWhoseReadFails) {
  probe_reading("/row?n={value}");
  write(1);
  loses_answers_ = true;
  write(3, false);
  unreadable_row_ = rows_.at(2);

  const v1::WriteCheck check = read();

  EXPECT_EQ(check.failed(), 3);
  EXPECT_EQ(check.failed_but_stored(), 2);
  EXPECT_EQ(check.failed_and_unread(), 1);
}

TEST_F(AWritesProbe, CallsTheNewestMissingWritesLateUntilALaterOneArrives) {
  probe_reading("/rows?from={first}");
  write(5);
  rows_.resize(3);

  const v1::WriteCheck waiting = read();
  EXPECT_EQ(std::pair(waiting.lost(), waiting.late()), std::pair(0U, 2U));

  int looks = 0;
  const auto write_once_more = [&] {
    if (++looks == 3) write(1);
    return true;
  };
  const v1::WriteCheck passed = WriteChecks(plan_, askers_).read({}, kBrief, write_once_more).at(0);
  EXPECT_EQ(std::pair(passed.lost(), passed.late()), std::pair(2U, 0U));
}

TEST_F(AWritesProbe, CallsAGapLateIfTheWaitForItIsCancelled) {
  probe_reading("/rows?from={first}");
  write(3);
  rows_.erase(rows_.begin());
  int looks = 0;

  const v1::WriteCheck check =
      WriteChecks(plan_, askers_).read({}, [&] { return ++looks < 10; }).at(0);

  EXPECT_EQ(std::pair(check.lost(), check.late()), std::pair(0U, 1U));
}

TEST_F(AWritesProbe, ReadsEachValueAloneIfTheReadNamesIt) {
  probe_reading("/row?n={value}");
  write(3);
  rows_.erase(rows_.begin());

  EXPECT_EQ(read().lost(), 1);
}

TEST_F(AWritesProbe, RefusesAReadThatWouldHideLosses) {
  probe_reading("/echo?n={value}");
  write(2);

  EXPECT_THAT(unreadable(), HasSubstr("never written"));
}

TEST_F(AWritesProbe, RefusesAReadThatFindsNothing) {
  probe_reading("/rows?from=9");
  write(2);

  EXPECT_THAT(unreadable(), HasSubstr("2 of 2 are missing without any fault"));
}

TEST_F(AWritesProbe, KnowsNothingOfLossesWhenTheReadFails) {
  probe_reading("/gone");
  write(2);

  const v1::WriteCheck check = WriteChecks(plan_, askers_).read({}, [] { return false; }).at(0);

  EXPECT_EQ(check.failure(), "status 404");
  EXPECT_FALSE(check.has_failed_but_stored());
  EXPECT_EQ(check.lost(), 0);
}

TEST_F(AWritesProbe, RunsCommandsAndReadsOnlyTheirStandardOutput) {
  const cli::testing::TemporaryFolder folder;
  const std::string file = folder / "rows";
  probe_with("{command: [/bin/sh, -c, 'echo $1 >> $0', '" + file + "', '{value}']}",
             "{command: [/bin/sh, -c, 'sed 2d $0; cat $0 >&2', '" + file + "']}");
  write(3);

  EXPECT_EQ(read().lost(), 1);
}

TEST(WritesProbe, NeedsAValueInItsWriteAndNoneInItsHost) {
  const auto error_of = [](const std::string& write) {
    const auto asker = make_asker(
        request_of("writes: {write: " + write + ", read: {http: 'http://127.0.0.1:1/'}}"), 1);
    return asker ? "" : asker.error().message;
  };
  EXPECT_EQ(error_of("{http: 'http://127.0.0.1:1/{value}'}"), "");
  EXPECT_THAT(error_of("{http: 'http://127.0.0.1:1/'}"), HasSubstr("must contain {value}"));
  EXPECT_THAT(error_of("{http: 'http://127.0.0.1:{value}/'}"), HasSubstr("host or the port"));
  EXPECT_THAT(error_of("{command: [echo, '{value}']}"), HasSubstr("absolute path"));
}

}  // namespace
}  // namespace chokepoint::controller
