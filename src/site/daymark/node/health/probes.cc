#include "daymark/node/health/probes.h"

#include <thread>

#include <fmt/format.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "daymark/agent/transport.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/device/errors.h"
#include "daymark/net/descriptor.h"
#include "daymark/net/errors.h"
#include "daymark/net/udp_connected.h"
#include "daymark/node/installation/gpus/gpu_survey.h"
#include "daymark/node/installation/ports.h"
#include "daymark/ranging/packet.h"

namespace daymark::health {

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
