#include "daymark/device/amd.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <vector>

#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/catalog/cards.h"
#include "daymark/device/errors.h"
#include "daymark/device/library_chips_internal.h"

namespace daymark::device::internal {

namespace {

// Reads one device through amdsmi.
//
// The library's structs have grown several times and carry no version. Results are therefore
// written to a larger buffer. Most fields have kept their offset since version 24, and the others
// are only read from the versions whose layout is known.

/// A device as amdsmi lists it. The handles are valid until the library shuts down.
struct AmdPlace {
  void* socket = nullptr;
  void* handle = nullptr;
  /// amdsmi_bdf_t: the function in bits 0 to 2, then the device, bus and domain. 0 if unknown.
  std::uint64_t address = 0;
};

struct AmdDeviceOptions {
  unsigned version = 0;  ///< The library's major version.
  bool is_partition = false;
  std::vector<AmdPlace> other_cards;  ///< The first device of each.
};

constexpr unsigned clock_of_cores = 0;   // AMDSMI_CLK_TYPE_GFX
constexpr unsigned clock_of_memory = 4;  // AMDSMI_CLK_TYPE_MEM
constexpr unsigned hottest_sensor = 1;   // AMDSMI_TEMPERATURE_TYPE_HOTSPOT
constexpr unsigned memory_sensor = 2;    // AMDSMI_TEMPERATURE_TYPE_VRAM
constexpr unsigned device_memory = 0;    // AMDSMI_MEM_TYPE_VRAM
constexpr unsigned link_over_xgmi = 2;   // AMDSMI_LINK_TYPE_XGMI
constexpr std::size_t board_model = 0;   // offsets in amdsmi_board_info_t
constexpr std::size_t board_serial = 256;
constexpr std::size_t vbios_version = 768;
constexpr std::size_t hive = 8;  // in amdsmi_xgmi_info_t

/// A buffer that is large enough for any struct that one call writes.
class AmdAnswer {
 public:
  [[nodiscard]] void* room() { return bytes_.data(); }

  /// The number that begins at this byte.
  template <class Number>
  [[nodiscard]] Number at(std::size_t place) const {
    Number out{};
    std::memcpy(&out, &bytes_[place], sizeof(out));
    return out;
  }

  [[nodiscard]] std::string text(std::size_t place) const {
    const char* const begin = &bytes_[place];
    return {begin, ::strnlen(begin, bytes_.size() - place)};
  }

 private:
  alignas(std::max_align_t) std::array<char, 16'384> bytes_{};
};

/// The size of amdsmi_proc_info_t, and the offset of the process ID in it.
struct ProcessForm {
  std::size_t size;
  std::size_t pid;
};

/// Version 25 had several layouts that cannot be told apart.
std::optional<ProcessForm> process_form(unsigned version) {
  if (version == 24) return ProcessForm{224, 32};
  return version >= 26 ? std::optional(ProcessForm{704, 256}) : std::nullopt;
}

std::string amd_pci_address(const AmdPlace& place) {
  const std::uint64_t bits = place.address;
  if (bits == 0) return "";
  return fmt::format("{:08X}:{:02X}:{:02X}.{}", bits >> 16U, bits >> 8U & 0xFFU, bits >> 3U & 0x1FU,
                     bits & 7U);
}

/// Very large numbers mean "no value", and the second die of an MI250 reports 0.
std::optional<double> watts_in(const AmdAnswer& power) {
  constexpr unsigned watts_max = 10'000;
  // The socket's power is the first field in every version. Older chips fill only the average.
  for (const std::size_t place : {0U, 4U}) {
    const auto watts = power.at<unsigned>(place);
    if (watts > 0 && watts < watts_max) return watts;
  }
  return std::nullopt;
}

class AmdDevice final : public LibraryDevice {
 public:
  AmdDevice(const AmdPlace& place, AmdDeviceOptions options)
      : handle_(place.handle), pci_(amd_pci_address(place)), options_(std::move(options)) {}

  [[nodiscard]] Identity identify(ChipReading& reading) const override {
    Identity out;
    const Part own = part(reading);
    out.serial = own.serial;
    out.uuid = own.uuid;
    out.pci = own.pci;
    out.model = text(reading, "amdsmi_get_gpu_asic_info", 0);
    const auto id = reading.get<std::uint16_t>("amdsmi_get_gpu_id", handle_);
    if (id && *id != 0 && *id != 0xFFFF) out.pci_id = fmt::format("1002:{:04x}", *id);
    out.driver = text(reading, "amdsmi_get_gpu_driver_info", 0);
    out.firmware = vbios(reading);
    return out;
  }

  [[nodiscard]] Part part(ChipReading& reading) const override {
    Part out{board_text(reading, board_serial), uuid(reading), pci_};
    if (out.serial.empty()) out.serial = out.uuid;
    return out;
  }

  [[nodiscard]] usage::Sample sample(ChipReading& reading) const override {
    usage::Sample out;
    if (const auto power = answer(reading, "amdsmi_get_power_info")) out.watts = watts_in(*power);
    if (const auto activity = answer(reading, "amdsmi_get_gpu_activity"))
      out.busy = share_of(activity->at<unsigned>(0));
    out.clock_mhz = megahertz(reading, clock_of_cores);
    out.energy_joules = joules(reading);
    return out;
  }

  /// The first partition reports an average over the card, in which light work on another one can
  /// round to 0. Asking for the number of processes works with every layout of their struct.
  [[nodiscard]] bool is_idle(ChipReading& reading, const usage::Sample& own) const override {
    if (own.busy || !options_.is_partition) return own.busy.has_value();
    unsigned count = 0;
    void* const no_list = nullptr;
    return reading.ask("amdsmi_get_gpu_process_list", handle_, &count, no_list) && count == 0;
  }

  [[nodiscard]] Condition condition(ChipReading& reading) const override {
    Condition out;
    out.celsius = celsius(reading, hottest_sensor);
    out.memory_celsius = celsius(reading, memory_sensor);
    out.memory_mhz = megahertz(reading, clock_of_memory);
    if (const auto activity = answer(reading, "amdsmi_get_gpu_activity"))
      out.memory_busy = share_of(activity->at<unsigned>(4));
    const auto used =
        reading.get<std::uint64_t>("amdsmi_get_gpu_memory_usage", handle_, device_memory);
    const auto all =
        reading.get<std::uint64_t>("amdsmi_get_gpu_memory_total", handle_, device_memory);
    out.memory_used = used;
    if (used && all && *used <= *all) out.memory_free = *all - *used;
    return out;
  }

  [[nodiscard]] Inventory inventory(ChipReading& reading) const override {
    Inventory out;
    out.board_serial = board_text(reading, board_serial);
    out.board_part = board_text(reading, board_model);
    std::string version = vbios(reading);
    if (!version.empty()) out.firmware.push_back({"VBIOS", std::move(version)});
    out.links = links(reading);
    const auto linked = answer(reading, "amdsmi_get_xgmi_info");
    const std::uint64_t id = linked ? linked->at<std::uint64_t>(hive) : 0;
    if (id != 0) out.domain = {fmt::format("{:016x}", id), std::nullopt};
    return out;
  }

  [[nodiscard]] std::optional<std::vector<int>> processes(ChipReading& reading) const override {
    constexpr unsigned places = 1024;
    const auto form = process_form(options_.version);
    if (!form) return std::nullopt;
    unsigned count = places;
    std::vector<char> records(places * form->size);
    void* const room = records.data();
    if (!reading.ask("amdsmi_get_gpu_process_list", handle_, &count, room)) return std::nullopt;
    std::vector<int> out(std::min(count, places));
    for (std::size_t i = 0; i < out.size(); ++i)
      std::memcpy(&out[i], &records[i * form->size + form->pid], sizeof(int));
    return out;
  }

 private:
  [[nodiscard]] std::optional<AmdAnswer> answer(ChipReading& reading, FunctionName name) const {
    AmdAnswer out;
    return reading.ask(name, handle_, out.room()) ? std::optional(out) : std::nullopt;
  }

  [[nodiscard]] std::string text(ChipReading& reading, FunctionName name, std::size_t place) const {
    const auto found = answer(reading, name);
    return found ? found->text(place) : std::string();
  }

  [[nodiscard]] std::string board_text(ChipReading& reading, std::size_t place) const {
    return options_.version >= 25 ? text(reading, "amdsmi_get_gpu_board_info", place) : "";
  }

  [[nodiscard]] std::string vbios(ChipReading& reading) const {
    return options_.version >= 26 ? text(reading, "amdsmi_get_gpu_vbios_info", vbios_version) : "";
  }

  [[nodiscard]] std::string uuid(ChipReading& reading) const {
    AmdAnswer out;
    unsigned length = 38;  // AMDSMI_GPU_UUID_SIZE
    const bool told = reading.ask("amdsmi_get_gpu_device_uuid", handle_, &length, out.room());
    return told ? out.text(0) : std::string();
  }

  [[nodiscard]] std::optional<double> megahertz(ChipReading& reading, unsigned which) const {
    AmdAnswer out;
    const bool told = reading.ask("amdsmi_get_clock_info", handle_, which, out.room());
    const auto mhz = out.at<unsigned>(0);
    return told && mhz != ~0U ? std::optional<double>(mhz) : std::nullopt;
  }

  [[nodiscard]] std::optional<double> celsius(ChipReading& reading, unsigned sensor) const {
    constexpr unsigned now = 0;  // AMDSMI_TEMP_CURRENT
    const auto degrees = reading.get<std::int64_t>("amdsmi_get_temp_metric", handle_, sensor, now);
    return degrees ? std::optional(static_cast<double>(*degrees)) : std::nullopt;
  }

  [[nodiscard]] std::optional<double> joules(ChipReading& reading) const {
    std::uint64_t count = 0;
    float microjoules = 0;
    std::uint64_t time = 0;
    const bool told = reading.ask("amdsmi_get_energy_count", handle_, &count, &microjoules, &time);
    // The second die of an MI250 reports 0, which must not look like a reset of the counter.
    if (!told || count == 0 || count == ~std::uint64_t{0}) return std::nullopt;
    return static_cast<double>(count) * static_cast<double>(microjoules) / 1e6;
  }

  [[nodiscard]] std::vector<Link> links(ChipReading& reading) const {
    std::vector<Link> out;
    for (const AmdPlace& other : options_.other_cards) {
      std::uint64_t hops = 0;
      unsigned type = 0;
      const bool told =
          reading.ask("amdsmi_topo_get_link_type", handle_, other.handle, &hops, &type);
      if (told && type == link_over_xgmi) out.push_back({"xgmi", "gpu", amd_pci_address(other)});
    }
    return out;
  }

  void* handle_;
  std::string pci_;
  AmdDeviceOptions options_;
};

}  // namespace

}  // namespace daymark::device::internal

namespace daymark::device {

namespace {

using internal::AmdPlace;

constexpr internal::CardLibrary amdsmi{{"amd", "amdsmi"}, 10};  // AMDSMI_STATUS_NO_PERM
constexpr unsigned pci_function_bits = 3;

/// Answers questions about AMD's devices from sysfs. The kernel keeps these values in memory, so
/// reading them cannot block on a card that hangs.
class AmdFiles {
 public:
  explicit AmdFiles(std::string root) : root_(std::move(root)) {}

  [[nodiscard]] std::vector<std::string> render_nodes() const {
    std::vector<std::string> out;
    const std::string drm = root_ + "/sys/class/drm/";
    for (const std::string& name : internal::numbered_names(drm, "renderD"))
      if (line(drm + name + "/device/vendor") == "0x1002") out.push_back(node(name));
    return out;
  }

  /// Empty unless the device is a real PCI function. The addresses of partitions are made up.
  [[nodiscard]] std::vector<std::string> render_nodes(const AmdPlace& place) const {
    std::vector<std::string> out = internal::numbered_names(directory(place) + "/drm", "renderD");
    for (std::string& name : out)
      name = node(name);
    return out;
  }

  /// The serial number of the module if the device is a die of an MI250 or MI250X, or else empty.
  [[nodiscard]] std::string two_die_serial(const AmdPlace& place) const {
    if (!catalog::is_amd_die_id(line(directory(place) + "/device"))) return "";
    const std::string serial = line(directory(place) + "/serial_number");
    return serial.find_first_of("123456789") == std::string::npos ? "" : serial;
  }

 private:
  [[nodiscard]] static std::string line(const std::string& path) {
    const std::string text = read_text(path).value_or("");
    return text.substr(0, text.find('\n'));
  }

  [[nodiscard]] std::string node(const std::string& name) const {
    return root_ + "/dev/dri/" + name;
  }

  [[nodiscard]] std::string directory(const AmdPlace& place) const {
    const std::uint64_t bits = place.address;
    return fmt::format("{}/sys/bus/pci/devices/{:04x}:{:02x}:{:02x}.{}", root_, bits >> 16U,
                       bits >> 8U & 0xFFU, bits >> pci_function_bits & 0x1FU, bits & 7U);
  }

  std::string root_;
};

template <class... Whose>
Outcome<std::vector<void*>> list_handles(const RuntimeLibrary& functions, FunctionName name,
                                         Whose... whose) {
  constexpr unsigned most = 256;
  std::vector<void*> out(most);
  unsigned count = most;
  const auto code = functions.call(name, whose..., &count, out.data());
  DAYMARK_CHECK(internal::check_start(amdsmi, name.text(), code));
  out.resize(std::min(count, most));
  return out;
}

/// These calls only read the tables that amdsmi_init has built.
Outcome<std::vector<AmdPlace>> find_amd_devices(const RuntimeLibrary& functions) {
  constexpr unsigned gpu = 1;  // AMDSMI_PROCESSOR_TYPE_AMD_GPU
  std::vector<AmdPlace> out;
  DAYMARK_TRY(const auto sockets, list_handles(functions, "amdsmi_get_socket_handles"));
  for (void* const socket : sockets) {
    DAYMARK_TRY(const auto all, list_handles(functions, "amdsmi_get_processor_handles", socket));
    for (void* const handle : all) {
      internal::ChipReading reading(functions);
      if (reading.get<unsigned>("amdsmi_get_processor_type", handle) != gpu) continue;
      const auto address = reading.get<std::uint64_t>("amdsmi_get_gpu_device_bdf", handle);
      out.push_back({socket, handle, address.value_or(0)});
    }
  }
  return out;
}

struct AmdCard {
  std::vector<AmdPlace> devices;
  bool has_dies = false;
};

/// Partitions differ only in the PCI function. So do separate GPUs that a hypervisor has put into
/// one slot, but those are real PCI functions.
bool is_partition_of(const AmdPlace& first, const AmdPlace& place, const AmdFiles& files) {
  const bool same_slot = place.address != 0 &&
                         place.address >> pci_function_bits == first.address >> pci_function_bits;
  if (!same_slot && place.socket != first.socket) return false;
  return place.address == first.address || files.render_nodes(place).empty();
}

/// A serial number that more than two dies have is a placeholder, and says nothing.
void join_dies(std::vector<AmdCard>& cards, const AmdFiles& files) {
  std::vector<std::string> serials;
  serials.reserve(cards.size());
  for (const AmdCard& card : cards)
    serials.push_back(files.two_die_serial(card.devices.front()));
  for (std::size_t i = 0; i < cards.size(); ++i) {
    const auto first =
        static_cast<std::size_t>(std::ranges::find(serials, serials[i]) - serials.begin());
    if (first == i || serials[i].empty() || std::ranges::count(serials, serials[i]) != 2) continue;
    cards[first].devices.push_back(cards[i].devices.front());
    cards[first].has_dies = true;
    cards[i].devices.clear();
  }
  std::erase_if(cards, [](const AmdCard& card) { return card.devices.empty(); });
}

std::vector<AmdCard> group_into_cards(const std::vector<AmdPlace>& devices, const AmdFiles& files) {
  std::vector<AmdCard> out;
  for (const AmdPlace& place : devices) {
    const auto card = std::ranges::find_if(out, [&](const AmdCard& known) {
      return is_partition_of(known.devices.front(), place, files);
    });
    (card == out.end() ? out.emplace_back() : *card).devices.push_back(place);
  }
  join_dies(out, files);
  return out;
}

/// A library that could not open a card's render node has no address for the card, and derives a
/// UUID that differs from the one that root sees.
Outcome<void> check_amd_card(const AmdPlace& first, std::size_t chip, const AmdFiles& files) {
  if (first.address != 0) return internal::check_device_files(files.render_nodes(first));
  for (const std::string& node : files.render_nodes())
    DAYMARK_CHECK(internal::check_device_files({node}));
  return refuse(errc::device_denied, fmt::format("amd GPU {}", chip), "/dev/dri/renderD*");
}

internal::LibraryCard make_amd_card(const std::vector<AmdCard>& cards, std::size_t chip,
                                    unsigned version, const AmdFiles& files) {
  const AmdCard& card = cards[chip];
  const AmdPlace& first = card.devices.front();
  internal::LibraryCard out;
  out.has_readings = (first.address & 7U) == 0 || !files.render_nodes(first).empty();
  out.is_partitioned = !out.has_readings || (card.devices.size() > 1 && !card.has_dies);
  if (const auto usable = check_amd_card(first, chip, files); !usable) out.denied = usable.error();
  internal::AmdDeviceOptions options{version, out.is_partitioned, {}};
  for (const AmdCard& other : cards)
    if (&other != &card) options.other_cards.push_back(other.devices.front());
  for (const AmdPlace& place : card.devices)
    out.devices.push_back(std::make_unique<internal::AmdDevice>(place, options));
  return out;
}

unsigned amdsmi_version(const RuntimeLibrary& functions) {
  alignas(std::max_align_t) std::array<unsigned, 16> version{};
  return functions.call("amdsmi_get_lib_version", version.data()) == 0 ? version.front() : 0;
}

}  // namespace

Outcome<std::unique_ptr<Driver>> open_amd(const std::string& library, Clock& clock) {
  return open_amd(library, clock, "");
}

Outcome<std::unique_ptr<Driver>> open_amd(const std::string& library, Clock& clock,
                                          const std::string& root) {
  constexpr std::uint64_t only_gpus = 2;  // AMDSMI_INIT_AMD_GPUS
  DAYMARK_TRY(RuntimeLibrary functions, internal::load_card_library(library, "amdsmi_shut_down"));
  DAYMARK_CHECK(internal::require_functions(
      functions, library,
      {"amdsmi_init", "amdsmi_get_socket_handles", "amdsmi_get_processor_handles",
       "amdsmi_get_processor_type", "amdsmi_get_gpu_device_bdf", "amdsmi_get_gpu_device_uuid",
       "amdsmi_get_gpu_asic_info", "amdsmi_get_gpu_activity", "amdsmi_get_power_info"}));
  const AmdFiles files(root);
  DAYMARK_CHECK(internal::check_device_files(files.render_nodes()));
  DAYMARK_CHECK(internal::check_start(amdsmi, library, functions.call("amdsmi_init", only_gpus)));
  DAYMARK_TRY(const std::vector<AmdPlace> devices, find_amd_devices(functions));
  const std::vector<AmdCard> found = group_into_cards(devices, files);
  const unsigned version = amdsmi_version(functions);
  std::vector<internal::LibraryCard> cards;
  cards.reserve(found.size());
  for (std::size_t chip = 0; chip < found.size(); ++chip)
    cards.push_back(make_amd_card(found, chip, version, files));
  return internal::make_driver(amdsmi, std::move(functions), std::move(cards), clock);
}

}  // namespace daymark::device
