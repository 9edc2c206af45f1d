#include "daymark/device/ascend.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <optional>
#include <tuple>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/encode.h"
#include "daymark/catalog/cards.h"
#include "daymark/device/c_text_internal.h"
#include "daymark/device/errors.h"
#include "daymark/device/library_chips_internal.h"

namespace daymark::device::internal {

namespace {

/// How the library numbers a device. The dcmiv2 functions of the Ascend 950 have no card number,
/// and `device` is then the logical ID.
struct DcmiPlace {
  std::optional<int> card;
  int device = 0;
};

/// The dies of one card. Never empty.
using DcmiCard = std::vector<DcmiPlace>;

/// DCMI_UTILIZATION_RATE_AICORE, _VECTORCORE and _NPU. Not every model has all three.
constexpr std::array utilisation_types{2, 12, 13};
constexpr int core_frequency = 7;  // DCMI_FREQ_AICORE_CURRENT_
constexpr int virtual_die = 1;     // VDIE
constexpr int compute_die = 2;     // DDIE, which the Ascend 950 has instead
constexpr int boot_firmware = 11;  // DCMI_COMPONENT_TYPE_HBOOT1_A
constexpr std::uint64_t mebibyte = 1U << 20U;

/// dcmi_chip_info_v2, of which dcmi_chip_info is the beginning.
struct DcmiChipInfo {
  std::array<char, 32> type;
  std::array<char, 32> name;
  std::array<char, 32> version;
  unsigned cores;
  std::array<char, 32> npu;
};

/// dcmi_pcie_info_all.
struct DcmiPci {
  unsigned vendor_id;
  unsigned subvendor_id;
  unsigned device_id;
  unsigned subdevice_id;
  int domain;
  unsigned bus;
  unsigned device;
  unsigned function;
  std::array<char, 32> reserved;
};

/// dcmi_elabel_info.
struct DcmiLabel {
  std::array<char, 256> product;
  std::array<char, 256> model;
  std::array<char, 256> manufacturer;
  std::array<char, 256> date;
  std::array<char, 256> serial;
};

/// dcmi_hbm_info; sizes in MiB.
struct DcmiMemory {
  unsigned long long size;
  unsigned megahertz;
  unsigned long long used;
  int celsius;
  unsigned bandwidth_percent;
};

/// dcmi_proc_mem_info.
struct DcmiProcess {
  int pid;
  unsigned long memory;
};

/// dcmi_spod_info.
struct DcmiSuperPod {
  unsigned device;
  unsigned scale;
  unsigned pod;
  unsigned server;
  std::array<unsigned, 8> reserved;
};

/// attest_ctx.
struct DcmiChallenge {
  unsigned size;
  int evidence_type;
  ByteArray<32> nonce;
};

static_assert(sizeof(DcmiChallenge) == 40);
static_assert(sizeof(DcmiChipInfo) == 132 && sizeof(DcmiPci) == 64 && sizeof(DcmiLabel) == 1280);
static_assert(sizeof(DcmiMemory) == 32 && sizeof(DcmiProcess) == 16 && sizeof(DcmiSuperPod) == 48);

/// The two names of a function: for a card and device, and for a logical device of an Ascend 950.
struct DcmiFunction {
  FunctionName by_card;
  FunctionName by_logical_id;
};

constexpr DcmiFunction dcmi_chip_info{"dcmi_get_device_chip_info_v2",
                                      "dcmiv2_get_device_chip_info"};
constexpr DcmiFunction dcmi_die_id{"dcmi_get_device_die_v2", "dcmiv2_get_device_die_id"};
constexpr DcmiFunction dcmi_pcie{"dcmi_get_device_pcie_info_v2", "dcmiv2_get_device_pcie_info"};
constexpr DcmiFunction dcmi_power{"dcmi_get_device_power_info", "dcmiv2_get_device_power_info"};
constexpr DcmiFunction dcmi_utilisation{"dcmi_get_device_utilization_rate",
                                        "dcmiv2_get_device_utilization_rate"};
constexpr DcmiFunction dcmi_frequency{"dcmi_get_device_frequency", "dcmiv2_get_device_frequency"};
constexpr DcmiFunction dcmi_temperature{"dcmi_get_device_temperature",
                                        "dcmiv2_get_device_temperature"};
constexpr DcmiFunction dcmi_memory{"dcmi_get_device_hbm_info", "dcmiv2_get_device_hbm_info"};
constexpr DcmiFunction dcmi_processes{"dcmi_get_device_resource_info",
                                      "dcmiv2_get_device_proc_mem_info"};
constexpr DcmiFunction dcmi_firmware{"dcmi_get_device_component_static_version",
                                     "dcmiv2_get_device_component_static_version"};
constexpr DcmiFunction dcmi_device_info{"dcmi_get_device_info", "dcmiv2_get_device_info"};
constexpr DcmiFunction dcmi_evidence{"dcmi_get_attest_evidence", "dcmiv2_get_attest_evidence"};
constexpr DcmiFunction dcmi_certificate{"dcmi_get_attest_akcert", "dcmiv2_get_attest_akcert"};

/// Huawei does not document the certificate's encoding. This accepts PEM and DER, with any padding.
std::string ascend_certificate_pem(ByteView bytes) {
  constexpr std::size_t line_size = 64;
  const std::string_view text = text_of(bytes);
  if (text.starts_with("-----BEGIN"))
    return std::string(text.substr(0, text.rfind('-') + 1)) + '\n';
  if (bytes.size() >= 4 && bytes[1] == 0x82) {  // In DER, a length of two bytes follows.
    const std::size_t length = get_big_endian<std::uint16_t>(bytes.subspan<2, 2>());
    bytes = bytes.first(std::min(bytes.size(), 4 + length));
  }
  const std::string base64 = to_base64(bytes);
  std::string out = "-----BEGIN CERTIFICATE-----\n";
  for (std::size_t at = 0; at < base64.size(); at += line_size)
    out += base64.substr(at, line_size) + '\n';
  return out + "-----END CERTIFICATE-----\n";
}

/// The library returns a placeholder for a label that was never written.
std::string label_text(const std::array<char, 256>& text) {
  const std::string out = text_in(text);
  return out == "NA" || out == "N/A" ? "" : out;
}

/// For a 910C, `npu` holds its variant, such as 9382.
std::string ascend_model(const DcmiChipInfo& info, std::size_t dies) {
  const std::string type = text_in(info.type);
  std::string name = text_in(info.name);
  if (name.starts_with("Ascend950")) name.erase(0, std::string_view("Ascend").size());
  const std::string out = catalog::card_name(type + " " + name, dies);
  const std::string variant = text_in(info.npu);
  const bool has_variant = catalog::dies_per_card(out) > 1 && variant.size() == 4 &&
                           variant.find_first_not_of("0123456789") == std::string::npos;
  return has_variant ? fmt::format("{} ({})", out, variant) : out;
}

std::string ascend_pci_address(const std::optional<DcmiPci>& pci) {
  if (!pci) return "";
  return fmt::format("{:08X}:{:02X}:{:02X}.{}", static_cast<unsigned>(pci->domain), pci->bus,
                     pci->device, pci->function);
}

class AscendDevice final : public LibraryDevice {
 public:
  AscendDevice(const DcmiPlace& place, std::size_t dies, std::vector<DcmiPlace> other_cards)
      : place_(place), dies_(dies), other_cards_(std::move(other_cards)) {}

  /// Leaves out the firmware, because that call is slow and only root may make it.
  [[nodiscard]] Identity identify(ChipReading& reading) const override {
    Identity out;
    const Part own = part(reading);
    out.serial = own.serial;
    out.uuid = own.uuid;
    out.pci = own.pci;
    auto info = get<DcmiChipInfo>(reading, dcmi_chip_info);
    if (!info && place_.card)
      info = reading.get<DcmiChipInfo>("dcmi_get_device_chip_info", *place_.card, place_.device);
    if (info) out.model = ascend_model(*info, dies_);
    if (const auto pci = get<DcmiPci>(reading, dcmi_pcie); pci && pci->vendor_id != 0)
      out.pci_id = fmt::format("{:04x}:{:04x}", pci->vendor_id, pci->device_id);
    // The driver's version is known even if the card is gone, so it must not count as a response.
    if (!reading.lost()) out.driver = driver_version(reading);
    return out;
  }

  [[nodiscard]] Part part(ChipReading& reading) const override {
    Part out{label(reading).first, die(reading),
             ascend_pci_address(get<DcmiPci>(reading, dcmi_pcie))};
    if (out.serial.empty()) out.serial = out.uuid;
    return out;
  }

  /// The file has the die's physical ID, which differs from its logical ID if a die is missing.
  [[nodiscard]] std::string device_file(ChipReading& reading) const override {
    unsigned physical = 0;
    int logical = 0;
    const bool is_known =
        place_.card
            ? reading.ask("dcmi_get_device_logic_id", &logical, *place_.card, place_.device) &&
                  reading.ask("dcmi_get_device_phyid_from_logicid", static_cast<unsigned>(logical),
                              &physical)
            : reading.ask("dcmiv2_get_chip_phy_id_by_dev_id", place_.device, &physical);
    return is_known ? fmt::format("/dev/davinci{}", physical) : "";
  }

  /// DCMI has no energy counter, and nothing that corresponds to tensor activity.
  [[nodiscard]] usage::Sample sample(ChipReading& reading) const override {
    usage::Sample out;
    const auto tenths = get<int>(reading, dcmi_power);
    if (tenths && *tenths > 0) out.watts = *tenths / 10.0;
    for (const int type : utilisation_types)
      out.busy = std::max(out.busy, share_of(get<unsigned>(reading, dcmi_utilisation, type)));
    out.clock_mhz = get<unsigned>(reading, dcmi_frequency, core_frequency);
    return out;
  }

  /// The rates read 0 while a process is being profiled.
  [[nodiscard]] bool is_idle(ChipReading& reading, const usage::Sample& /*own*/) const override {
    const auto holders = processes(reading);
    return holders && holders->empty();
  }

  [[nodiscard]] Condition condition(ChipReading& reading) const override {
    Condition out;
    out.celsius = get<int>(reading, dcmi_temperature);
    const auto memory = get<DcmiMemory>(reading, dcmi_memory);
    if (!memory) return out;
    out.memory_celsius = memory->celsius;
    out.memory_mhz = memory->megahertz;
    out.memory_busy = share_of(memory->bandwidth_percent);
    out.memory_used = memory->used * mebibyte;
    if (memory->used <= memory->size) out.memory_free = (memory->size - memory->used) * mebibyte;
    return out;
  }

  [[nodiscard]] Inventory inventory(ChipReading& reading) const override {
    Inventory out;
    std::tie(out.board_serial, out.board_part) = label(reading);
    std::array<char, 64> version{};
    const unsigned size = version.size();
    if (ask(reading, dcmi_firmware, boot_firmware, version.data(), size) && version.front() != 0)
      out.firmware.push_back({"HBOOT1_A", text_in(version)});
    out.links = links(reading);
    out.domain = super_pod(reading);
    return out;
  }

  [[nodiscard]] std::optional<std::vector<int>> processes(ChipReading& reading) const override {
    constexpr std::size_t places = 1024;  // The library takes no size and writes at most 64.
    std::vector<DcmiProcess> found(places);
    int count = 0;
    if (!ask(reading, dcmi_processes, found.data(), &count)) return std::nullopt;
    found.resize(std::clamp<std::size_t>(static_cast<std::size_t>(std::max(count, 0)), 0, places));
    std::vector<int> out;
    std::ranges::transform(found, std::back_inserter(out), &DcmiProcess::pid);
    return out;
  }

  /// Leaves out the boot and IMA logs, which can fill 512 KiB. The result has to fit into one
  /// message of the driver's child process.
  [[nodiscard]] std::optional<Attestation> attest(ChipReading& reading,
                                                  const ByteArray<32>& nonce) const override {
    constexpr int quote_and_pcrs = 1;  // EVIDENCE_TYPE_QUOTE
    constexpr unsigned quote_size_max = 48U << 10U;
    constexpr unsigned certificate_size_max = 2U << 10U;
    DcmiChallenge challenge{sizeof(nonce), quote_and_pcrs, nonce};
    std::vector<Byte> quote = get_bytes(reading, dcmi_evidence, quote_size_max, &challenge);
    if (quote.empty()) return std::nullopt;
    const auto certificate = get_bytes(reading, dcmi_certificate, certificate_size_max);
    if (certificate.empty()) return std::nullopt;
    return Attestation{"ascend-quote", std::move(quote), ascend_certificate_pem(certificate)};
  }

 private:
  template <class... Arguments>
  [[nodiscard]] bool ask(ChipReading& reading, const DcmiFunction& function,
                         Arguments... arguments) const {
    return place_.card ? reading.ask(function.by_card, *place_.card, place_.device, arguments...)
                       : reading.ask(function.by_logical_id, place_.device, arguments...);
  }

  template <class Value, class... Which>
  [[nodiscard]] std::optional<Value> get(ChipReading& reading, const DcmiFunction& function,
                                         Which... which) const {
    Value out{};
    return ask(reading, function, which..., &out) ? std::optional(out) : std::nullopt;
  }

  /// Calls a function that fills a buffer of `size` bytes. The result is empty if it fails.
  template <class... Which>
  [[nodiscard]] std::vector<Byte> get_bytes(ChipReading& reading, const DcmiFunction& function,
                                            unsigned size, Which... which) const {
    std::vector<Byte> out(size);
    if (!ask(reading, function, which..., out.data(), &size) || size > out.size()) return {};
    out.resize(size);
    return out;
  }

  [[nodiscard]] std::string driver_version(ChipReading& reading) const {
    std::array<char, 256> version{};
    const unsigned size = version.size();
    const FunctionName function = place_.card ? FunctionName("dcmi_get_driver_version")
                                              : FunctionName("dcmiv2_get_driver_version");
    return reading.ask(function, version.data(), size) ? text_in(version) : "";
  }

  [[nodiscard]] std::string die(ChipReading& reading) const {
    using Die = std::array<unsigned, 5>;
    const int type = place_.card ? virtual_die : compute_die;
    const Die id = get<Die>(reading, dcmi_die_id, type).value_or(Die{});
    return id == Die{} ? "" : fmt::format("{:08X}", fmt::join(id, "-"));
  }

  /// The serial number and the part number of the board.
  [[nodiscard]] std::pair<std::string, std::string> label(ChipReading& reading) const {
    const auto found = place_.card
                           ? reading.get<DcmiLabel>("dcmi_get_card_elabel_v2", *place_.card)
                           : reading.get<DcmiLabel>("dcmiv2_get_device_elabel_info", place_.device);
    if (!found) return {};
    return {label_text(found->serial), label_text(found->model)};
  }

  /// An Ascend 950 has no HCCS links, and its UnifiedBus ports are not read.
  [[nodiscard]] std::vector<Link> links(ChipReading& reading) const {
    constexpr int direct = 3;       // DCMI_TOPO_TYPE_HCCS
    constexpr int by_a_switch = 7;  // DCMI_TOPO_TYPE_HCCS_SW
    std::vector<Link> out;
    for (const DcmiPlace& other : other_cards_) {
      if (!place_.card || !other.card) continue;
      const auto type = reading.get<int>("dcmi_get_topo_info_by_device_id", *place_.card,
                                         place_.device, *other.card, other.device);
      if (type != direct && type != by_a_switch) continue;
      const auto pci = reading.get<DcmiPci>(dcmi_pcie.by_card, *other.card, other.device);
      out.push_back({"hccs", "npu", ascend_pci_address(pci)});
    }
    return out;
  }

  [[nodiscard]] std::optional<LinkDomain> super_pod(ChipReading& reading) const {
    constexpr int of_the_chip = 12;     // DCMI_MAIN_CMD_CHIP_INF
    constexpr unsigned of_its_pod = 1;  // DCMI_CHIP_INF_SUB_CMD_SPOD_INFO
    DcmiSuperPod found{};
    unsigned size = sizeof(found);
    const bool told = ask(reading, dcmi_device_info, of_the_chip, of_its_pod, &found, &size);
    if (!told || found.pod == ~0U) return std::nullopt;
    return LinkDomain{fmt::format("{:x}", found.pod), std::nullopt};
  }

  DcmiPlace place_;
  std::size_t dies_;  ///< Of its card.
  std::vector<DcmiPlace> other_cards_;
};

std::vector<LibraryCard> make_ascend_cards(const std::vector<DcmiCard>& cards) {
  std::vector<LibraryCard> out;
  for (const DcmiCard& card : cards) {
    std::vector<DcmiPlace> others;
    for (const DcmiCard& other : cards)
      if (&other != &card) others.push_back(other.front());
    LibraryCard& made = out.emplace_back();
    for (const DcmiPlace& place : card)
      made.devices.push_back(std::make_unique<AscendDevice>(place, card.size(), others));
  }
  return out;
}

}  // namespace

}  // namespace daymark::device::internal

namespace daymark::device {

namespace {

using internal::DcmiCard;

constexpr internal::CardLibrary dcmi{{"ascend", "DCMI"},
                                     -8002};  // DCMI_ERR_CODE_OPER_NOT_PERMITTED
constexpr int dcmi_unsupported = -8255;       // DCMI_ERR_CODE_NOT_SUPPORT
constexpr int dcmi_list_size = 64;

/// The numbers that the library has written into a list.
std::vector<int> listed_ids(std::vector<int> ids, int count) {
  ids.resize(static_cast<std::size_t>(std::clamp(count, 0, dcmi_list_size)));
  return ids;
}

/// These calls only read the tables that dcmi_init has built.
DcmiCard find_dies(const RuntimeLibrary& functions, int card) {
  constexpr unsigned npu = 0;  // NPU_TYPE
  internal::ChipReading reading(functions);
  const int devices = reading.get<int>("dcmi_get_device_num_in_card", card).value_or(0);
  DcmiCard out;
  for (int device = 0; device < devices; ++device) {
    const auto type = reading.get<unsigned>("dcmi_get_device_type", card, device);
    if (type == npu) out.push_back({card, device});
  }
  return out;
}

/// Each logical device of an Ascend 950 is a whole card.
Outcome<std::vector<DcmiCard>> start_dcmi_v2(const RuntimeLibrary& functions,
                                             const std::string& library) {
  DAYMARK_CHECK(internal::require_functions(
      functions, library,
      {"dcmiv2_init", "dcmiv2_get_device_list", "dcmiv2_get_device_chip_info",
       "dcmiv2_get_device_die_id", "dcmiv2_get_device_utilization_rate"}));
  DAYMARK_CHECK(internal::check_start(dcmi, library, functions.call("dcmiv2_init")));
  std::vector<int> ids(dcmi_list_size);
  int count = 0;
  const auto code = functions.call("dcmiv2_get_device_list", ids.data(), &count, dcmi_list_size);
  DAYMARK_CHECK(internal::check_start(dcmi, library, code));
  std::vector<DcmiCard> out;
  for (const int id : listed_ids(std::move(ids), count))
    out.push_back({{std::nullopt, id}});
  return out;
}

/// Starts the library and lists the cards. On an Ascend 950, the older functions are not supported.
Outcome<std::vector<DcmiCard>> start_dcmi(const RuntimeLibrary& functions,
                                          const std::string& library) {
  std::vector<int> ids(dcmi_list_size);
  int count = 0;
  auto code = functions.call("dcmi_init");
  if (code == 0) code = functions.call("dcmi_get_card_list", &count, ids.data(), dcmi_list_size);
  if (code != 0 && functions.has("dcmiv2_init")) {
    auto cards = start_dcmi_v2(functions, library);
    if (cards || code.value_or(dcmi_unsupported) == dcmi_unsupported) return cards;
  }
  DAYMARK_CHECK(internal::require_functions(
      functions, library,
      {"dcmi_init", "dcmi_get_card_list", "dcmi_get_device_num_in_card", "dcmi_get_device_type",
       "dcmi_get_device_die_v2", "dcmi_get_device_utilization_rate"}));
  DAYMARK_CHECK(internal::check_start(dcmi, library, code));
  std::vector<DcmiCard> out;
  for (const int card : listed_ids(std::move(ids), count))
    if (DcmiCard dies = find_dies(functions, card); !dies.empty()) out.push_back(std::move(dies));
  return out;
}

Outcome<void> check_ascend_files(const std::string& directory) {
  DAYMARK_CHECK(internal::check_device_files({directory + "davinci_manager"}));
  std::vector<std::string> dies = internal::numbered_names(directory, "davinci");
  for (std::string& name : dies)
    name.insert(0, directory);
  return internal::check_device_files(dies);
}

}  // namespace

Outcome<std::unique_ptr<Driver>> open_ascend(const std::string& library, Clock& clock) {
  return open_ascend(library, clock, "");
}

Outcome<std::unique_ptr<Driver>> open_ascend(const std::string& library, Clock& clock,
                                             const std::string& root) {
  DAYMARK_TRY(RuntimeLibrary functions, internal::load_card_library(library));
  const Outcome<std::vector<DcmiCard>> cards = start_dcmi(functions, library);
  if (!cards || cards->empty()) DAYMARK_CHECK(check_ascend_files(root + "/dev/"));
  if (!cards) return std::unexpected(cards.error());
  return internal::make_driver(dcmi, std::move(functions), internal::make_ascend_cards(*cards),
                               clock);
}

}  // namespace daymark::device
