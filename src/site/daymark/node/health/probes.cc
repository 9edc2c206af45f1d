#include "daymark/node/health/probes.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <string_view>
#include <thread>

#include <fmt/format.h>
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "daymark/agent/transport.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/device/errors.h"
#include "daymark/net/descriptor.h"
#include "daymark/net/errors.h"
#include "daymark/net/udp_connected.h"
#include "daymark/node/installation/gpus/gpu_survey.h"
#include "daymark/node/installation/ports.h"
#include "daymark/ranging/packet.h"

namespace daymark::health {

namespace {

/// Each path may be followed by a number.
constexpr auto vendor_device_paths = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"/dev/nvidia", "nvidia"},
    {"/dev/nvidiactl", "nvidia"},
    {"/dev/kfd", "amd"},
    {"/dev/dri/renderD", "amd"},
    {"/dev/davinci", "ascend"},
    {"/dev/davinci_manager", "ascend"},
    {"/dev/devmm_svm", "ascend"},
    {"/dev/hisi_hdc", "ascend"},
});

/// `look_up` is getpwuid_r or getgrgid_r.
template <class Entry, class LookUp>
std::string account_name(unsigned id, LookUp look_up, char* Entry::* name) {
  std::vector<char> buffer(std::size_t{1} << 20U);  // A group's entry lists all its members.
  Entry entry{};
  Entry* found = nullptr;
  look_up(id, &entry, buffer.data(), buffer.size(), &found);
  return found != nullptr ? entry.*name : std::to_string(id);
}

void add_device_file(const std::string& root, const std::string& path,
                     std::vector<DeviceFile>& files) {
  const auto* const known = std::ranges::find(vendor_device_paths, trim_right(path, "0123456789"),
                                              [](const auto& entry) { return entry.first; });
  struct stat status{};
  if (known == vendor_device_paths.end() || ::stat((root + path).c_str(), &status) != 0) return;
  files.push_back({.vendor = std::string(known->second),
                   .path = path,
                   .mode = status.st_mode & ACCESSPERMS,
                   .owner = account_name(status.st_uid, ::getpwuid_r, &passwd::pw_name),
                   .group = account_name(status.st_gid, ::getgrgid_r, &group::gr_name),
                   .is_accessible = ::access((root + path).c_str(), R_OK | W_OK) == 0});
}

}  // namespace

std::vector<DeviceFile> list_device_files(const std::string& root) {
  std::vector<DeviceFile> out;
  std::error_code error;
  std::vector<std::string> directories{"/dev/"};
  if (std::filesystem::exists(root + "/dev/kfd", error)) directories.emplace_back("/dev/dri/");
  for (const std::string& directory : directories) {
    for (std::filesystem::directory_iterator entry(root + directory, error), end; entry != end;
         entry.increment(error)) {
      add_device_file(root, directory + entry->path().filename().string(), out);
    }
  }
  std::ranges::sort(out, {}, &DeviceFile::path);
  return out;
}

namespace {

/// Requests a cookie, which is the first step of a session and leaves no state at the beacon.
Outcome<void> request_cookie(const std::string& address) {
  constexpr int tries = 4;
  DAYMARK_TRY(net::ConnectedUdp socket, net::ConnectedUdp::open(address));
  ByteArray<ranging::packet_size_max> sent{};
  ByteArray<ranging::packet_size_max + 1> received{};
  DAYMARK_TRY(const ByteView request, ranging::write_packet(ranging::OpeningPacket{}, sent));
  for (int i = 0; i < tries; ++i) {
    DAYMARK_CHECK(socket.send(request));
    DAYMARK_TRY(const auto reply, socket.receive(received, Millis{probe_timeout.value / tries}));
    if (!reply) continue;
    const auto packet = ranging::parse_packet(*reply);
    if (packet && std::holds_alternative<ranging::CookiePacket>(*packet)) return {};
  }
  return refuse(errc::net_timeout, address);
}

Outcome<std::uint64_t> writable_bytes(const std::string& directory) {
  struct statvfs disk{};
  if (::statvfs(directory.c_str(), &disk) != 0 || ::access(directory.c_str(), W_OK) != 0) {
    return refuse(errc::file_not_written, directory, net::os_error_text());
  }
  return std::uint64_t{disk.f_bavail} * disk.f_frsize;
}

}  // namespace

bool implies_gpus(const Failure& failure) {
  const Errc code = failure.error.code;
  return code == errc::device_denied || code == errc::device_hanging ||
         code == errc::device_process_failed;
}

std::vector<DriverFacts> probe_drivers(std::span<const device::Vendor> vendors) {
  const auto probe = [](device::Driver* driver, unsigned chip, Outcome<void>* result) {
    if (const auto sample = driver->sample(chip); !sample)
      *result = std::unexpected(sample.error());
  };
  std::vector<DriverFacts> out(vendors.size());
  std::vector<std::jthread> threads;
  for (std::size_t i = 0; i < vendors.size(); ++i) {
    out[i].vendor = vendors[i].name;
    if (!vendors[i].driver) {
      out[i].opened = std::unexpected(vendors[i].driver.error());
      continue;
    }
    device::Driver& driver = **vendors[i].driver;
    out[i].gpus.resize(driver.chips());
    for (unsigned chip = 0; chip < out[i].gpus.size(); ++chip)
      threads.emplace_back(probe, &driver, chip, &out[i].gpus[chip]);
  }
  threads.clear();
  return out;
}

Probes system_probes(Clock& clock) {
  Probes out;
  out.clock = &clock;
  out.get = [](const std::string& url, const net::HttpAccess& access) {
    return net::http_get(url, access, {probe_timeout, probe_timeout});
  };
  out.ping_beacon = request_cookie;
  out.governor = [](const std::string& socket) {
    // A governor that is saving its state to a slow disk can take longer than a peer.
    return agent::socket_transport(socket, probe_timeout + probe_timeout);
  };
  out.free_bytes = writable_bytes;
  out.used_port = installation::used_port;
  out.command_line = [](int pid) {
    return read_text(fmt::format("/proc/{}/cmdline", pid)).value_or("");
  };
  out.pci_bus = [] { return device::list_pci_accelerators(installation::sysfs_root()); };
  out.device_files = [] { return list_device_files(""); };
  return out;
}

}  // namespace daymark::health
