// The layouts that the recordings in tests/program/bmc.sh do not have.
#include <gmock/gmock.h>

#include "daymark/audit/bmc/bmc_recording.h"
#include "daymark/audit/bmc/bmc_survey.h"
#include "daymark/audit/bmc/errors.h"
#include "daymark/base/manual_clock.h"

namespace daymark::bmc {
namespace {

/// A BMC whose every response takes a second.
struct BmcInventoryTest : ::testing::Test {
  BmcInventoryTest() {
    resources["/redfish/v1"]["Links"]["Sessions"]["@odata.id"] = "/redfish/v1/Sessions";
    add("/Systems/1",
        R"({"SerialNumber": "SYS001 ", "Manufacturer": "Dell Inc.", "SKU": "TAG0001"})");
    add("/Chassis/1", R"({"SerialNumber": "BOX001", "Manufacturer": "Other", "SKU": "PART01"})");
  }

  /// Adds a resource to its collection, and links the collection from its parent.
  void add(const std::string& below_root, const char* text) {
    const std::string path = "/redfish/v1" + below_root;
    const std::string collection = path.substr(0, path.rfind('/'));
    const std::size_t slash = collection.rfind('/');
    resources[path] = nlohmann::json::parse(text);
    resources[path]["Id"] = path.substr(collection.size() + 1);
    resources[collection]["Members"].push_back({{"@odata.id", path}});
    resources[collection.substr(0, slash)][collection.substr(slash + 1)]["@odata.id"] = collection;
  }

  void add_signing_gpu() {
    add("/Systems/1/Processors/GPU_1", R"({"ProcessorType": "GPU", "SerialNumber": "165001"})");
    add("/ComponentIntegrity/HGX_ERoT_GPU_1", R"({"ComponentIntegrityType": "SPDM",
    "Actions": {"#ComponentIntegrity.SPDMGetSignedMeasurements": {"target": "/redfish/sign"}}})");
  }

  RedfishClient client() {
    const auto send = [this](const net::HttpCall& call) -> net::HttpResponse {
      clock.advance(seconds(1));
      if (call.method != "GET") return {201, "", "", {{"X-Auth-Token", "t"}}};
      const auto found = resources.find(call.url.substr(0, call.url.find_last_not_of('/') + 1));
      if (found == resources.end()) return {404, "", "", {}};
      return {200, "application/json", found->dump(), {}};
    };
    return {"", seconds(120), {send, clock, {}}};
  }

  BmcInventory inventory() {
    RedfishClient session = client();
    return read_inventory(session, {}).value();
  }

  std::vector<std::string> names() {
    std::vector<std::string> out;
    for (const BmcGpu& gpu : inventory().gpus)
      out.push_back(gpu.name);
    return out;
  }

  ManualClock clock{UnixMillis{0}};
  nlohmann::json resources;
};

TEST_F(BmcInventoryTest, CountsEachGpuOnceAndNothingElse) {
  add_signing_gpu();
  add("/Systems/1/Processors/SameBoard", R"({"ProcessorType": "GPU", "SerialNumber": "165001"})");
  add("/Systems/1/Processors/Empty", R"({"ProcessorType": "GPU", "Status": {"State": "Absent"}})");
  add("/Systems/1/Processors/Video", R"({"ProcessorType": "GPU", "Manufacturer": "Matrox"})");
  add("/Chassis/1/PCIeDevices/Again", R"({"Model": "NVIDIA H20", "SerialNumber": "165001"})");
  add("/Chassis/1/PCIeDevices/NoSerial", R"({"Model": "NVIDIA H20", "SerialNumber": "N/A"})");
  add("/Chassis/1/PCIeDevices/Card", R"({"Name": "NVIDIA L40S", "SerialNumber": "165002"})");
  add("/Chassis/1/PCIeDevices/Nic", R"({"Model": "X710 T4", "SerialNumber": "NIC001"})");
  add("/Chassis/1/PCIeDevices/Nic/PCIeFunctions/0", R"({"DeviceClass": "NetworkController"})");
  EXPECT_THAT(names(), ::testing::ElementsAre("GPU_1", "SameBoard", "Card"));
}

TEST_F(BmcInventoryTest, ReadsAllSerialsOfTheServerButNotThoseOfItsParts) {
  add_signing_gpu();
  add("/Chassis/Fan", R"({"ChassisType": "Component", "SerialNumber": "FAN001"})");
  add("/Chassis/Tray", R"({"ChassisType": "Zone", "SerialNumber": "N/A"})");
  EXPECT_THAT(inventory().chassis, ::testing::ElementsAre("SYS001", "TAG0001", "BOX001"));
}

TEST_F(BmcInventoryTest, ASlowBmcKeepsTimeForSigningAndSaysWhatWasNotRead) {
  add_signing_gpu();
  for (int i = 0; i < 200; ++i)
    add("/Chassis/1/PCIeDevices/" + std::to_string(i), "{}");
  const BmcInventory read = inventory();
  EXPECT_EQ(read.gpus.at(0).action, "/redfish/sign");
  EXPECT_LT(clock.tick().value, 65'000);
  ASSERT_EQ(read.unread.size(), 1U);
  EXPECT_EQ(read.unread[0].error.code, errc::bmc_timeout);
}

TEST_F(BmcInventoryTest, ARecordingHasTheSameGpusButNoIdentifiers) {
  add_signing_gpu();
  add("/Chassis/1/PCIeDevices/sn165001", R"({"Model": "NVIDIA H20", "SerialNumber": "165001",
      "Name": "Card in tag0001 of Kestrel", "Password": "hunter2", "Location": {"Latitude": 47.125},
      "Oem": {"hunter3": true}})");
  RedfishClient session = client();
  resources = record_bmc(session, {"https://192.0.2.7:443", "kestrel", {}, {}, {}})->resources;
  for (const char* secret :
       {"165001", "SYS001", "BOX001", "TAG0001", "tag0001", "Kestrel", "hunter", "47.125"})
    EXPECT_FALSE(resources.dump().contains(secret)) << secret;
  EXPECT_THAT(names(), ::testing::ElementsAre("GPU_1"));
  EXPECT_TRUE(inventory().unread.empty());
}

}  // namespace
}  // namespace daymark::bmc
