// A mock kubelet: its files, and the responses of its PodResources API as api.proto defines them.
#pragma once

#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <protozero/pbf_writer.hpp>

#include "daymark/base/manual_clock.h"
#include "daymark/gate/permits/errors.h"
#include "daymark/gate/permits/kubelet.h"

namespace daymark::permits::testing {

inline std::string message_of(const std::vector<std::pair<unsigned, std::string>>& fields) {
  std::string out;
  protozero::pbf_writer writer(out);
  for (const auto& [number, value] : fields)
    writer.add_string(number, value);
  return out;
}

/// One entry of a ListPodResourcesResponse, with a container for each device. Entries can be
/// concatenated.
inline std::string listed_pod(const std::string& name, const PodDevices& devices) {
  const std::size_t slash = name.find('/');
  std::string pod = message_of({{1, name.substr(slash + 1)}, {2, name.substr(0, slash)}});
  for (const auto& [resource, id, is_claim] : devices) {
    const std::string claim =
        message_of({{2, "claim"}, {4, message_of({{2, resource}, {3, "pool"}, {4, id}})}});
    std::string container = message_of(
        {{1, "main"},
         is_claim ? std::pair(5U, claim) : std::pair(2U, message_of({{1, resource}, {2, id}}))});
    protozero::pbf_writer(container).add_int64(3, 7);  // cpu_ids
    pod += message_of({{3, container}});
  }
  return message_of({{1, pod}});
}

class MockKubelet {
 public:
  explicit MockKubelet(std::string root) : root_(std::move(root)) {
    for (const char* const part : {"/pod-resources", "/device-plugins", "/logs"})
      std::filesystem::create_directories(root_ + part);
    std::ofstream(root_ + "/pod-resources/kubelet.sock").put('\n');
  }

  void start_pod(const std::string& uid, std::string name, const PodDevices& devices) {
    response += listed_pod(name, devices);
    name[name.find('/')] = '_';
    std::filesystem::create_directories(root_ + "/logs/" + name + "_" + uid);
  }

  void checkpoint(const std::string& uid, const std::string& id) const {
    std::ofstream(root_ + "/device-plugins/kubelet_internal_checkpoint")
        << R"({"Data":{"PodDeviceEntries":[{"PodUID":")" << uid
        << R"(","ContainerName":"init","ResourceName":"nvidia.com/gpu","DeviceIDs":{"-1":[")" << id
        << R"("]},"AllocResp":"Cg=="}],"RegisteredDevices":{}},"Checksum":1})";
  }

  [[nodiscard]] std::shared_ptr<Kubelet> client() {
    const auto list = [this](const std::string& socket) -> Outcome<std::string> {
      ++queries;
      if (is_down) return refuse(errc::permits_kubelet, socket);
      return response;
    };
    return std::make_shared<Kubelet>(root_, root_ + "/logs", clock, list);
  }

  ManualClock clock{UnixMillis{0}};
  std::string response;
  bool is_down = false;
  std::size_t queries = 0;

 private:
  std::string root_;
};

}  // namespace daymark::permits::testing
