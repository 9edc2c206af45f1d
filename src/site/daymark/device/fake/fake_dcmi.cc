// The mock of libdcmi.so. It shows the devices that the file $DAYMARK_FAKE_DCMI describes
// (machine_internal.h), and none without that variable. Each `gpu` is one die.
//
//   name Ascend Ascend910   the chip's type and name. With "950" in the first name, only the dcmiv2
//                           functions work; otherwise only the older ones do.
//   card 3                  dies with the same number are on one card (default: a card of its own)
//   npu_name 9382           the variant of a 910C
//   uuid 1f                 the last word of the die ID, in hexadecimal
//   physical_id 5           the N of /dev/davinciN (default: the die's position)
//   vbios 7.1.0             the version of the firmware HBOOT1_A
//   vector_busy, npu_busy   the other two utilisation rates, in percent
//   device_file PATH        initialisation fails with the library's general error unless this
//                           process may read and write PATH
//   ak_key FILE             the die signs quotes with this P-256 private key (PEM)
//   ak_cert FILE            the certificate of that key, which is returned unchanged
//   quote FILE              recorded evidence, which is returned for any nonce instead of signing
#include <algorithm>
#include <cstring>
#include <utility>

#include <fcntl.h>
#include <unistd.h>

#include "daymark/base/file.h"
#include "daymark/device/fake/dcmi_quote_internal.h"
#include "daymark/device/fake/machine_internal.h"

namespace daymark::fake {

namespace {

constexpr Codes dcmi_codes{
    .invalid = -8001, .unsupported = -8255, .too_small = -8001, .lost = -8008, .denied = -8002};
constexpr int copy_failed = -8004;
constexpr int inner_error = -8005;
constexpr int hexadecimal = 16;
constexpr std::uint64_t mebibyte = 1U << 20U;

Machine& machine() {
  static Machine only("DAYMARK_FAKE_DCMI", dcmi_codes, "");
  return only;
}

struct Card {
  int id;
  std::vector<void*> dies;
};

/// What the library has found. As in the real one, only initialisation changes it.
struct Board {
  std::vector<Card> cards;
  bool is_950 = false;
};

Board& board() {
  static Board only;
  return only;
}

void add_die(void* handle, int card) {
  std::vector<Card>& cards = board().cards;
  const auto known = std::ranges::find(cards, card, &Card::id);
  (known == cards.end() ? cards.emplace_back(card) : *known).dies.push_back(handle);
}

int start(bool is_v2) {
  board() = {};
  if (const int code = machine().start(); code != 0) return code;
  for (std::size_t i = 0; void* const handle = machine().chip(i); ++i) {
    const auto file = machine().peek(handle, "device_file");
    if (file && ::faccessat(AT_FDCWD, file->c_str(), R_OK | W_OK, AT_EACCESS) != 0)
      return inner_error;
    add_die(handle, std::stoi(machine().peek(handle, "card").value_or(std::to_string(i))));
  }
  board().is_950 = machine().peek(machine().chip(0), "name").value_or("").contains("950");
  return board().is_950 == is_v2 ? 0 : dcmi_codes.unsupported;
}

int dies_in(int card) {
  const auto found = std::ranges::find(board().cards, card, &Card::id);
  return found == board().cards.end() ? 0 : static_cast<int>(found->dies.size());
}

void* npu(int card, int device) {
  if (device < 0 || device >= dies_in(card)) return nullptr;
  return std::ranges::find(board().cards, card, &Card::id)->dies[static_cast<std::size_t>(device)];
}

/// Calls `answer` for a die that an older function names.
template <class... Arguments>
int by_card(int card, int device, int (*answer)(void*, Arguments...), Arguments... arguments) {
  if (board().is_950) return dcmi_codes.unsupported;
  void* const die = npu(card, device);
  return die == nullptr ? dcmi_codes.invalid : answer(die, arguments...);
}

/// Calls `answer` for a device that a dcmiv2 function names.
template <class... Arguments>
int by_id(int id, int (*answer)(void*, Arguments...), Arguments... arguments) {
  if (!board().is_950) return dcmi_codes.unsupported;
  void* const die = npu(id, 0);
  return die == nullptr ? dcmi_codes.invalid : answer(die, arguments...);
}

struct ChipInfo {
  char type[32];
  char name[32];
  char version[32];
  unsigned cores;
  char npu[32];
};

struct Pci {
  unsigned ids[4];
  int domain;
  unsigned bus;
  unsigned device;
  unsigned function;
  char reserved[32];
};

struct Label {
  char product[256];
  char model[256];
  char manufacturer[256];
  char date[256];
  char serial[256];
};

struct Hbm {
  unsigned long long size;
  unsigned clock;
  unsigned long long used;
  int celsius;
  unsigned busy;
};

struct Process {
  int pid;
  unsigned long memory;
};

struct SuperPod {
  unsigned device;
  unsigned scale;
  unsigned pod;
  unsigned server;
  unsigned reserved[8];
};

struct AttestContext {
  unsigned challenge_len;
  int evidence_type;
  Byte challenge[32];
};

int give_version(char* out, unsigned size) {
  return copy_text(machine().line("driver"), out, size) ? 0 : dcmi_codes.too_small;
}

int give_cards(int* count, int* ids, int size) {
  if (std::cmp_greater(board().cards.size(), size)) return dcmi_codes.invalid;
  *count = 0;
  for (const Card& card : board().cards)
    ids[(*count)++] = card.id;
  return 0;
}

int give_chip_info(void* die, ChipInfo* out) {
  return machine().with(die, "name", [&](Chip& chip, const std::string& line) {
    const std::size_t space = std::min(line.find(' '), line.size());
    const std::string name = line.substr(std::min(space + 1, line.size()));
    const bool fits = copy_text(line.substr(0, space), out->type, sizeof(out->type)) &&
                      copy_text(name, out->name, sizeof(out->name)) &&
                      copy_text(chip.line("npu_name").value_or(name), out->npu, sizeof(out->npu));
    return fits ? 0 : dcmi_codes.too_small;
  });
}

int give_die_id(void* die, int type, unsigned* out) {
  constexpr int vdie = 1;
  constexpr int ddie = 2;
  if (type != (board().is_950 ? ddie : vdie)) return dcmi_codes.unsupported;
  return machine().with(die, "uuid", [&](const Chip&, const std::string& line) {
    std::fill_n(out, 4, 0);
    out[4] = static_cast<unsigned>(std::stoul(line, nullptr, hexadecimal));
    return 0;
  });
}

int give_label(void* die, Label* out) {
  return machine().with_chip(die, "serial", [&](Chip& chip) {
    const bool fits =
        copy_text(chip.line("part").value_or("NA"), out->model, sizeof(out->model)) &&
        copy_text(chip.line("serial").value_or("NA"), out->serial, sizeof(out->serial));
    return fits ? 0 : dcmi_codes.too_small;
  });
}

int give_pci(void* die, Pci* out) {
  return machine().with(die, "pci", [&](Chip& chip, const std::string& line) {
    const PciPlace place = pci_place(line);
    const PciId id = pci_id(chip.line("pci_id").value_or(""));
    const int domain = static_cast<int>(place.domain);
    *out = {
        {id.vendor, id.vendor, id.device, 0}, domain, place.bus, place.device, place.function, {}};
    return 0;
  });
}

int give_firmware(void* die, int component, char* out, unsigned size) {
  constexpr int hboot1_a = 11;
  return component == hboot1_a ? machine().text(die, "vbios", out, size) : dcmi_codes.unsupported;
}

int give_power(void* die, int* out) {
  return machine().number(die, "watts", 10, out);
}

int give_utilisation(void* die, int type, unsigned* out) {
  constexpr int ai_core = 2;
  constexpr int vector_core = 12;
  constexpr int whole_npu = 13;
  if (type == ai_core) return machine().number(die, "busy", 1, out);
  if (type == vector_core) return machine().number(die, "vector_busy", 1, out);
  return type == whole_npu ? machine().number(die, "npu_busy", 1, out) : dcmi_codes.unsupported;
}

int give_frequency(void* die, int type, unsigned* out) {
  constexpr int ai_core_now = 7;
  return type == ai_core_now ? machine().number(die, "clock", 1, out) : dcmi_codes.unsupported;
}

int give_temperature(void* die, int* out) {
  return machine().number(die, "celsius", 1, out);
}

int give_hbm(void* die, Hbm* out) {
  std::uint64_t used = 0;
  std::uint64_t all = 0;
  const int code = machine().memory(die, used, all);
  *out = {all / mebibyte, 0, used / mebibyte, 0, 0};
  (void)machine().number(die, "memory_clock", 1, &out->clock);
  (void)machine().number(die, "memory_celsius", 1, &out->celsius);
  (void)machine().number(die, "memory_busy", 1, &out->busy);
  return code;
}

int give_holders(void* die, Process* out, int* count) {
  return machine().with_chip(die, "pids", [&](Chip& chip) {
    *count = 0;
    for (const unsigned pid : numbers_in(chip.line("pids").value_or("")))
      out[(*count)++] = {static_cast<int>(pid), 0};
    return 0;
  });
}

int give_link_type(void* die, void* other, int* type) {
  constexpr int hccs = 3;
  constexpr int through_host = 1;
  const std::string wanted = "gpu " + machine().peek(other, "pci").value_or("");
  return machine().with_chip(die, "link", [&](const Chip& chip) {
    const std::vector<std::string> links = chip.all("link");
    *type = std::ranges::find(links, wanted) == links.end() ? through_host : hccs;
    return 0;
  });
}

/// The logical IDs number all dies from 0.
int give_logical_id(void* die, int* out) {
  for (*out = 0; machine().chip(static_cast<std::size_t>(*out)) != die;)
    ++*out;
  return 0;
}

int give_physical_id(void* die, unsigned* out) {
  int logical = 0;
  give_logical_id(die, &logical);
  *out = static_cast<unsigned>(
      std::stoul(machine().peek(die, "physical_id").value_or(std::to_string(logical))));
  return 0;
}

int give_super_pod(void* die, int command, unsigned part, SuperPod* out) {
  constexpr int of_the_chip = 12;
  constexpr unsigned of_its_pod = 1;
  if (command != of_the_chip || part != of_its_pod) return dcmi_codes.invalid;
  return machine().with(die, "domain", [&](const Chip&, const std::string& line) {
    out->pod = static_cast<unsigned>(std::stoul(line, nullptr, hexadecimal));
    return 0;
  });
}

/// `size` holds the size of the buffer, and receives that of the data.
int give_bytes(ByteView bytes, Byte* out, unsigned* size) {
  if (bytes.empty()) return inner_error;
  if (std::exchange(*size, static_cast<unsigned>(bytes.size())) < bytes.size()) return copy_failed;
  std::ranges::copy(bytes, out);
  return 0;
}

int give_file(void* die, const std::string& key, Byte* out, unsigned* size) {
  return machine().with(die, key, [&](const Chip&, const std::string& file) {
    return give_bytes(read_file(file).value_or(std::vector<Byte>()), out, size);
  });
}

int give_ak_certificate(void* die, Byte* out, unsigned* size) {
  return give_file(die, "ak_cert", out, size);
}

/// The mock has no boot or IMA log, so it supports only EVIDENCE_TYPE_QUOTE.
int give_evidence(void* die, AttestContext* context, Byte* out, unsigned* size) {
  if (context->challenge_len > sizeof(context->challenge)) return copy_failed;
  if (context->evidence_type != 1) return dcmi_codes.unsupported;
  if (machine().peek(die, "quote")) return give_file(die, "quote", out, size);
  return machine().with(die, "ak_key", [&](const Chip&, const std::string& file) {
    const ByteView challenge(context->challenge, context->challenge_len);
    return give_bytes(sign_dcmi_quote(file, challenge), out, size);
  });
}

}  // namespace

// NOLINTBEGIN(readability-identifier-naming): the names are Huawei's
extern "C" {

int dcmi_init() {
  return start(false);
}

int dcmi_get_driver_version(char* out, unsigned size) {
  return board().is_950 ? dcmi_codes.unsupported : give_version(out, size);
}

int dcmi_get_card_list(int* count, int* cards, int size) {
  return board().is_950 ? dcmi_codes.unsupported : give_cards(count, cards, size);
}

int dcmi_get_device_num_in_card(int card, int* count) {
  *count = dies_in(card);
  return *count == 0 ? dcmi_codes.invalid : 0;
}

/// The card's microcontroller has the number after the last die.
int dcmi_get_device_type(int card, int device, unsigned* type) {
  *type = device < dies_in(card) ? 0 : 1;
  return device < 0 || device > dies_in(card) ? dcmi_codes.invalid : 0;
}

int dcmi_get_device_logic_id(int* out, int card, int device) {
  return by_card(card, device, give_logical_id, out);
}

int dcmi_get_device_phyid_from_logicid(unsigned logical, unsigned* out) {
  void* const die = machine().chip(logical);
  return die == nullptr ? dcmi_codes.invalid : give_physical_id(die, out);
}

int dcmiv2_get_chip_phy_id_by_dev_id(int id, unsigned* out) {
  return by_id(id, give_physical_id, out);
}

int dcmi_get_card_elabel_v2(int card, Label* out) {
  return by_card(card, 0, give_label, out);
}

int dcmi_get_topo_info_by_device_id(int card, int device, int other_card, int other_device,
                                    int* type) {
  return by_card(card, device, give_link_type, npu(other_card, other_device), type);
}

int dcmi_get_device_chip_info_v2(int card, int device, ChipInfo* out) {
  return by_card(card, device, give_chip_info, out);
}

int dcmi_get_device_die_v2(int card, int device, int type, unsigned* out) {
  return by_card(card, device, give_die_id, type, out);
}

int dcmi_get_device_pcie_info_v2(int card, int device, Pci* out) {
  return by_card(card, device, give_pci, out);
}

int dcmi_get_device_component_static_version(int card, int device, int component, char* out,
                                             unsigned size) {
  return by_card(card, device, give_firmware, component, out, size);
}

int dcmi_get_device_power_info(int card, int device, int* out) {
  return by_card(card, device, give_power, out);
}

int dcmi_get_device_utilization_rate(int card, int device, int type, unsigned* out) {
  return by_card(card, device, give_utilisation, type, out);
}

int dcmi_get_device_frequency(int card, int device, int type, unsigned* out) {
  return by_card(card, device, give_frequency, type, out);
}

int dcmi_get_device_temperature(int card, int device, int* out) {
  return by_card(card, device, give_temperature, out);
}

int dcmi_get_device_hbm_info(int card, int device, Hbm* out) {
  return by_card(card, device, give_hbm, out);
}

int dcmi_get_device_resource_info(int card, int device, Process* out, int* count) {
  return by_card(card, device, give_holders, out, count);
}

/// The real function also takes the size of the buffer, which this command does not need.
int dcmi_get_device_info(int card, int device, int command, unsigned part, SuperPod* out) {
  return by_card(card, device, give_super_pod, command, part, out);
}

int dcmi_get_attest_evidence(int card, int device, AttestContext* context, Byte* out,
                             unsigned* size) {
  return by_card(card, device, give_evidence, context, out, size);
}

int dcmi_get_attest_akcert(int card, int device, Byte* out, unsigned* size) {
  return by_card(card, device, give_ak_certificate, out, size);
}

int dcmiv2_init() {
  return start(true);
}

int dcmiv2_get_driver_version(char* out, unsigned size) {
  return board().is_950 ? give_version(out, size) : dcmi_codes.unsupported;
}

int dcmiv2_get_device_list(int* ids, int* count, int size) {
  return board().is_950 ? give_cards(count, ids, size) : dcmi_codes.unsupported;
}

int dcmiv2_get_device_elabel_info(int id, Label* out) {
  return by_id(id, give_label, out);
}

int dcmiv2_get_device_chip_info(int id, ChipInfo* out) {
  return by_id(id, give_chip_info, out);
}

int dcmiv2_get_device_die_id(int id, int type, unsigned* out) {
  return by_id(id, give_die_id, type, out);
}

int dcmiv2_get_device_pcie_info(int id, Pci* out) {
  return by_id(id, give_pci, out);
}

int dcmiv2_get_device_component_static_version(int id, int component, char* out, unsigned size) {
  return by_id(id, give_firmware, component, out, size);
}

int dcmiv2_get_device_power_info(int id, int* out) {
  return by_id(id, give_power, out);
}

int dcmiv2_get_device_utilization_rate(int id, int type, unsigned* out) {
  return by_id(id, give_utilisation, type, out);
}

int dcmiv2_get_device_frequency(int id, int type, unsigned* out) {
  return by_id(id, give_frequency, type, out);
}

int dcmiv2_get_device_temperature(int id, int* out) {
  return by_id(id, give_temperature, out);
}

int dcmiv2_get_device_hbm_info(int id, Hbm* out) {
  return by_id(id, give_hbm, out);
}

int dcmiv2_get_device_proc_mem_info(int id, Process* out, int* count) {
  return by_id(id, give_holders, out, count);
}

int dcmiv2_get_attest_evidence(int id, AttestContext* context, Byte* out, unsigned* size) {
  return by_id(id, give_evidence, context, out, size);
}

int dcmiv2_get_attest_akcert(int id, Byte* out, unsigned* size) {
  return by_id(id, give_ak_certificate, out, size);
}

int dcmiv2_get_device_info(int id, int command, unsigned part, SuperPod* out) {
  return by_id(id, give_super_pod, command, part, out);
}
}
// NOLINTEND(readability-identifier-naming)

}  // namespace daymark::fake
