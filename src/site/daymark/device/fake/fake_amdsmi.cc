// The mock of libamd_smi.so. It shows the devices that the file $DAYMARK_FAKE_AMDSMI describes
// (machine_internal.h), and none without that variable.
//
// Each `gpu` is one device of the library. The partitions of a card have the same `pci` address
// apart from the function, and so share a socket. On a real card only the first partition has a
// serial number and readings. A device without a `pci` line gets a bus of its own.
//
//   device_file PATH        unless this process may read and write PATH, the device behaves as in
//                           ROCm 6.3 without access to its render node: calls succeed, but the
//                           PCI address is 0 and the UUID is a different one
#include <algorithm>

#include <fcntl.h>
#include <unistd.h>

#include "daymark/device/fake/machine_internal.h"

namespace daymark::fake {

namespace {

// A device that was removed has no sysfs files, which the library reports as "not supported".
constexpr Codes amd_codes{
    .invalid = 1, .unsupported = 2, .too_small = 41, .lost = 2, .denied = 10, .uninitialised = 32};

Machine& machine() {
  static Machine only("DAYMARK_FAKE_AMDSMI", amd_codes, "");
  return only;
}

constexpr std::size_t text_max = 256;

struct Version {
  unsigned major;
  unsigned minor;
  unsigned release;
  const char* build;
};

struct Asic {
  char name[text_max];
  unsigned vendor;
  char rest[1024];
};

struct Texts {
  char texts[5][text_max];
  unsigned long long reserved[64];
};

struct Power {
  unsigned long long socket;
  unsigned current;
  unsigned average;
  unsigned long long voltages[3];
  unsigned limit;
  unsigned long long reserved[18];
};

struct Activity {
  unsigned core;
  unsigned memory;
  unsigned reserved[14];
};

struct ClockInfo {
  unsigned now;
  unsigned least;
  unsigned most;
  unsigned reserved[5];
};

struct Hive {
  unsigned char lanes;
  unsigned long long hive;
  unsigned long long node;
  unsigned reserved[10];
};

/// amdsmi_proc_info_t; its strings and its padding have grown between versions.
template <std::size_t Text, std::size_t End>
struct Process {
  char name[Text];
  unsigned pid;
  unsigned long long memory;
  unsigned long long engines[2];
  unsigned reserved[12];
  unsigned long long memories[3];
  unsigned more_reserved[10];
  char container[Text];
  unsigned end[End];
};

using Process24 = Process<32, 4>;
using Process26 = Process<text_max, 12>;
static_assert(sizeof(Process24) == 224 && sizeof(Process26) == 704);

template <class Record>
int give_processes(const std::vector<unsigned>& pids, unsigned* count, Record* out) {
  const unsigned room = std::exchange(*count, static_cast<unsigned>(pids.size()));
  if (room == 0) return 0;
  if (pids.size() > room) return amd_codes.too_small;
  for (const unsigned pid : pids)
    (out++)->pid = pid;
  return 0;
}

unsigned version() {
  const std::vector<unsigned> stated = numbers_in(machine().line("library"));
  return stated.empty() ? 26 : stated.front();
}

bool may_open(void* handle) {
  const auto file = machine().peek(handle, "device_file");
  return !file || ::faccessat(AT_FDCWD, file->c_str(), R_OK | W_OK, AT_EACCESS) == 0;
}

/// The address as amdsmi_bdf_t. The library reads it once, so no fault applies.
unsigned long long address_of(void* handle) {
  constexpr unsigned first_free_bus = 0x30;
  PciPlace place{0, first_free_bus, 0, 0};
  if (const auto line = machine().peek(handle, "pci")) {
    place = pci_place(*line);
  } else {
    for (std::size_t i = 0; machine().chip(i) != nullptr && machine().chip(i) != handle; ++i)
      ++place.bus;
  }
  const unsigned low = place.bus << 8U | place.device << 3U | place.function;
  return static_cast<unsigned long long>(place.domain) << 16U | low;
}

/// The handle of a socket is that of its first device.
void* socket_of(void* handle) {
  const unsigned long long slot = address_of(handle) >> 3U;
  for (std::size_t i = 0; void* const other = machine().chip(i); ++i)
    if (address_of(other) >> 3U == slot) return other;
  return handle;
}

template <class Filter>
int list_devices(unsigned* count, void** out, Filter wanted) {
  const unsigned room = std::exchange(*count, 0);
  const std::size_t all = machine().chips();
  for (std::size_t i = 0; i < all && *count < room; ++i)
    if (wanted(machine().chip(i))) out[(*count)++] = machine().chip(i);
  return 0;
}

}  // namespace

// NOLINTBEGIN(readability-identifier-naming): the names are AMD's
extern "C" {

int amdsmi_init(unsigned long long /*flags*/) {
  return machine().start();
}

int amdsmi_shut_down() {
  return machine().stop();
}

int amdsmi_get_lib_version(Version* out) {
  *out = {version(), 0, 0, "fake"};
  return 0;
}

int amdsmi_get_socket_handles(unsigned* count, void** out) {
  return list_devices(count, out, [](void* handle) { return socket_of(handle) == handle; });
}

int amdsmi_get_processor_handles(void* socket, unsigned* count, void** out) {
  const unsigned long long slot = address_of(socket) >> 3U;
  return list_devices(count, out, [&](void* handle) { return address_of(handle) >> 3U == slot; });
}

int amdsmi_get_processor_type(void* /*handle*/, unsigned* out) {
  *out = 1;
  return 0;
}

int amdsmi_get_gpu_asic_info(void* handle, Asic* out) {
  return machine().text(handle, "name", out->name, text_max);
}

int amdsmi_get_gpu_id(void* handle, unsigned short* out) {
  return machine().with(handle, "pci_id", [&](const Chip&, const std::string& line) {
    *out = static_cast<unsigned short>(pci_id(line).device);
    return 0;
  });
}

int amdsmi_get_gpu_driver_info(void* handle, Texts* out) {
  return machine().with(handle, "name", [&](const Chip&, const std::string&) {
    return copy_text("6.12.12", out->texts[0], text_max) ? 0 : amd_codes.too_small;
  });
}

int amdsmi_get_gpu_device_uuid(void* handle, unsigned* size, char* out) {
  if (may_open(handle)) return machine().text(handle, "uuid", out, *size);
  return copy_text("00ff0000-0000-1000-8000-000000000000", out, *size) ? 0 : amd_codes.too_small;
}

int amdsmi_get_gpu_board_info(void* handle, Texts* out) {
  (void)machine().text(handle, "part", out->texts[0], text_max);
  return machine().text(handle, "serial", out->texts[1], text_max);
}

int amdsmi_get_gpu_vbios_info(void* handle, Texts* out) {
  return machine().text(handle, "vbios", out->texts[3], text_max);
}

int amdsmi_get_gpu_device_bdf(void* handle, unsigned long long* out) {
  *out = may_open(handle) ? address_of(handle) : 0;
  return 0;
}

int amdsmi_get_power_info(void* handle, Power* out) {
  const int code = machine().number(handle, "watts", 1, &out->socket);
  out->current = static_cast<unsigned>(out->socket);
  out->average = ~0U;
  return code;
}

int amdsmi_get_energy_count(void* handle, unsigned long long* count, float* microjoules,
                            unsigned long long* time) {
  constexpr double unit = 15.259;
  *microjoules = static_cast<float>(unit);
  *time = 0;
  return machine().energy(handle, 1e6 / unit, count);
}

int amdsmi_get_gpu_activity(void* handle, Activity* out) {
  out->memory = ~0U;
  (void)machine().number(handle, "memory_busy", 1, &out->memory);
  return machine().number(handle, "busy", 1, &out->core);
}

int amdsmi_get_clock_info(void* handle, unsigned which, ClockInfo* out) {
  constexpr unsigned memory = 4;
  return machine().number(handle, which == memory ? "memory_clock" : "clock", 1, &out->now);
}

int amdsmi_get_temp_metric(void* handle, unsigned sensor, unsigned /*metric*/, long long* out) {
  constexpr unsigned memory = 2;
  return machine().number(handle, sensor == memory ? "memory_celsius" : "celsius", 1, out);
}

int amdsmi_get_gpu_memory_usage(void* handle, unsigned /*kind*/, std::uint64_t* used) {
  std::uint64_t all = 0;
  return machine().memory(handle, *used, all);
}

int amdsmi_get_gpu_memory_total(void* handle, unsigned /*kind*/, std::uint64_t* all) {
  std::uint64_t used = 0;
  return machine().memory(handle, used, *all);
}

int amdsmi_get_gpu_process_list(void* handle, unsigned* count, void* out) {
  const bool is_old = version() == 24;
  return machine().with_chip(handle, "pids", [&](Chip& chip) {
    const std::vector<unsigned> pids = numbers_in(chip.line("pids").value_or(""));
    return is_old ? give_processes(pids, count, static_cast<Process24*>(out))
                  : give_processes(pids, count, static_cast<Process26*>(out));
  });
}

int amdsmi_get_xgmi_info(void* handle, Hive* out) {
  return machine().with(handle, "domain", [&](const Chip&, const std::string& line) {
    constexpr int hexadecimal = 16;
    out->hive = std::stoull(line, nullptr, hexadecimal);
    return 0;
  });
}

int amdsmi_topo_get_link_type(void* from, void* to, unsigned long long* hops, unsigned* type) {
  constexpr unsigned pcie = 1;
  constexpr unsigned xgmi = 2;
  const std::string wanted = "gpu " + machine().peek(to, "pci").value_or("");
  *hops = 1;
  return machine().with(from, "name", [&](const Chip& chip, const std::string&) {
    const std::vector<std::string> links = chip.all("link");
    *type = std::ranges::find(links, wanted) == links.end() ? pcie : xgmi;
    return 0;
  });
}
}
// NOLINTEND(readability-identifier-naming)

}  // namespace daymark::fake
