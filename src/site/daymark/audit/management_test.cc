// Searches mock directory trees for management functions.
#include "daymark/audit/management.h"

#include <filesystem>
#include <fstream>

#include <gtest/gtest.h>

#include "daymark/audit/errors.h"
#include "daymark/base/file.h"

namespace daymark::audit {
namespace {

namespace fs = std::filesystem;

const std::string shipped = std::string(DAYMARK_SOURCE_DIR) + "/data/audit/management.json";

class ManagementTest : public ::testing::Test {
 protected:
  void SetUp() override {
    const auto* const test = ::testing::UnitTest::GetInstance()->current_test_info();
    root = ::testing::TempDir() + "daymark-management-" + test->name();
    fs::remove_all(root);
    fs::create_directories(root);
    list = read_management(*read_text(shipped), shipped).value();
  }

  void TearDown() override { fs::remove_all(root); }

  void put(const std::string& path, std::string_view content) const {
    fs::create_directories(fs::path(root + path).parent_path());
    std::ofstream(root + path) << content;
  }

  void link(const std::string& path, const std::string& target) const {
    fs::create_directories(fs::path(root + path).parent_path());
    fs::create_symlink(target, root + path);
  }

  [[nodiscard]] std::vector<ManagementFinding> found(const egress::Record* egress = nullptr) const {
    return find_management(list.functions, root, egress);
  }

  /// Returns the only finding as "state: sentence; sentence".
  [[nodiscard]] std::string only(const egress::Record* egress = nullptr) const {
    const auto all = found(egress);
    if (all.size() != 1) return std::to_string(all.size()) + " functions";
    std::string out = std::string(name_of(all[0].state)) + ":";
    for (const std::string& sentence : all[0].here)
      out += " " + sentence + ";";
    return out;
  }

  std::string root;
  ManagementList list;
};

TEST_F(ManagementTest, AnEmptyHostShowsNone) {
  EXPECT_GE(list.functions.size(), 15U);
  EXPECT_TRUE(found().empty());
  put("/proc/7/comm", "bash\n");
  put("/dev/null", "");
  EXPECT_TRUE(found().empty());
}

TEST_F(ManagementTest, ListeningAddressesAreReported) {
  put("/proc/7/comm", "nv-hostengine\n");
  EXPECT_EQ(only(),
            "running: nv-hostengine is running; run this audit as root to see whether it listens;");
  link("/proc/7/fd/0", "/dev/null");
  EXPECT_EQ(only(), "running: nv-hostengine is running and accepts no TCP connections;");
  link("/proc/7/fd/5", "socket:[4711]");
  link("/proc/7/fd/6", "socket:[4712]");
  const std::string head = "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when\n";
  // The table has its listening socket, a connected one, and another process's.
  put("/proc/7/net/tcp",
      head +
          "   0: 0100007F:15B3 00000000:0000 0A 00000000:00000000 00:00000000 00000000 0 0 4711 1\n"
          "   1: 0100007F:15B4 0100007F:15B3 01 00000000:00000000 00:00000000 00000000 0 0 4712 1\n"
          "   2: 00000000:0016 00000000:0000 0A 00000000:00000000 00:00000000 00000000 0 0 9 1\n");
  EXPECT_EQ(only(), "listening: nv-hostengine is running and listens on 127.0.0.1:5555;");
  put("/proc/7/net/tcp6", head +
                              "   0: 00000000000000000000000000000000:15B3 "
                              "00000000000000000000000000000000:0000 0A 00000000:00000000 "
                              "00:00000000 00000000 0 0 4712 1\n");
  EXPECT_EQ(
      only(),
      "listening: nv-hostengine is running and listens on 127.0.0.1:5555 and all addresses, port "
      "5555;");
}

TEST_F(ManagementTest, NamesOfProcessesAreCutAsTheKernelDoes) {
  put("/proc/7/comm", "nv-fabricmanage\n");
  EXPECT_EQ(found().size(), 1U);
  put("/proc/7/comm", "nv-fabric\n");
  EXPECT_TRUE(found().empty());
}

TEST_F(ManagementTest, UnitStateIsReported) {
  put("/lib/systemd/system/rdc.service", "[Service]\n");
  EXPECT_EQ(only(), "present: rdc.service is installed but does not start automatically;");
  EXPECT_EQ(found()[0].shut.size(), 1U);
  link("/etc/systemd/system/multi-user.target.wants/rdc.service",
       "/lib/systemd/system/rdc.service");
  EXPECT_EQ(only(), "present: rdc.service starts at boot;");
  EXPECT_EQ(found()[0].shut.back(), "systemctl disable --now rdc.service");
  link("/etc/systemd/system/rdc.service", "/dev/null");
  EXPECT_EQ(only(), "present: rdc.service is masked and cannot be started;");
}

TEST_F(ManagementTest, DevicePermissionsAreReported) {
  put("/dev/ipmi0", "");
  fs::permissions(root + "/dev/ipmi0", fs::perms::owner_read | fs::perms::owner_write);
  EXPECT_EQ(only(), "permitted: /dev/ipmi0 can be opened, but not by every user;");
  fs::permissions(root + "/dev/ipmi0", fs::perms::others_write, fs::perm_options::add);
  EXPECT_EQ(only(), "permitted: /dev/ipmi0 can be opened by any user;");
}

TEST_F(ManagementTest, PathsMayContainWildcards) {
  put("/sys/kernel/debug/dri/0/name", "i915\n");
  put("/sys/kernel/debug/dri/1/amdgpu_regs2", "");
  put("/sys/firmware/dmi/entries/142-0/raw", "");
  ASSERT_EQ(found().size(), 1U);
  EXPECT_EQ(found()[0].function.vendor, "AMD");
  put("/sys/firmware/dmi/entries/42-0/raw", "");
  EXPECT_EQ(found().size(), 2U);
  EXPECT_EQ(found()[0].function.vendor, "AMD");  // The most exposed comes first.
}

TEST_F(ManagementTest, SettingsPermitByTheirValue) {
  put("/proc/driver/nvidia/params", "RmProfilingAdminOnly: 1\nEnableDebuggerInterface: 0\n");
  EXPECT_TRUE(found().empty());
  put("/proc/driver/nvidia/params", "RmProfilingAdminOnly: 0\nEnableDebuggerInterface: 0\n");
  EXPECT_EQ(only(), "permitted: /proc/driver/nvidia/params contains RmProfilingAdminOnly: 0;");
}

TEST_F(ManagementTest, TrafficOfAnExitedProcessIsReported) {
  egress::Record record;
  const egress::Address here{{192, 0, 2, 1}, false};
  const egress::Address there{{192, 0, 2, 2}, false};
  record.flows = {{{"fleetint", "", "", here, 443, 6, false}, {1500, 3}, {}, {}},
                  {{"fleetint", "", "", there, 443, 6, false}, {500, 3}, {}, {}},
                  {{"curl", "", "", there, 443, 6, false}, {900, 3}, {}, {}}};
  EXPECT_EQ(only(&record),
            "present: sent 2.0 kB to 2 addresses while outbound traffic was being recorded;");
  EXPECT_TRUE(found().empty());
}

TEST_F(ManagementTest, ListsOfOtherShapesAreRefused) {
  const std::string good = *read_text(shipped);
  const auto said = [&](std::string_view what, std::string_view by) {
    std::string text = good;
    text.replace(text.find(what), what.size(), by);
    const auto read = read_management(text, "list.json");
    return read ? std::string("ok") : read.error().detail;
  };
  EXPECT_EQ(said("NVIDIA", "AMD"), "ok");
  EXPECT_EQ(said("\"as_of\"", "\"date\""), "\"as_of\" is missing");
  EXPECT_EQ(said("\"can\"", "\"may\""), "entry 1: \"can\" is missing");
  EXPECT_EQ(said("\"units\"", "\"services\""),
            "entry 1: \"services\" is not a known field; the fields are: name, of, kind, can, "
            "shut, processes, units, files, doors, settings, sources");
  EXPECT_EQ(said("https://", "http://"), "entry 1: sources must be a list of https:// URLs");
  EXPECT_EQ(said("[\"nv-hostengine\"]", "[1]"),
            "entry 1: \"processes[0]\" must be text in quotes, not 1");
  EXPECT_NE(said("\"functions\": [", "\"functions\": [,"), "ok");
  EXPECT_EQ(
      read_management(R"({"as_of":"2026-01-31","functions":[{"name":"a","of":"b","kind":"c",)"
                      R"("can":"d","shut":"e","sources":["https://x"]}]})",
                      "list.json")
          .error()
          .detail,
      "entry 1: it needs at least one of `processes`, `units`, `files`, `doors` and `settings`");
}

}  // namespace
}  // namespace daymark::audit
