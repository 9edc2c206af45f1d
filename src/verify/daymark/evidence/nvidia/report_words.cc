// Explains every byte of an attestation report, with its offset.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/evidence/explain.h"
#include "daymark/evidence/nvidia/device_words_internal.h"
#include "daymark/evidence/nvidia/spdm_cursor_internal.h"
#include "daymark/evidence/tokens/cbor_tree.h"

namespace daymark::evidence {

namespace {

enum class OpaqueForm : std::uint8_t { bytes, text, version, on_off, counts, number, mode, ports };

struct OpaqueWords {
  OpaqueType type;
  std::string_view name;
  OpaqueForm form;
};

constexpr std::array<OpaqueWords, 32> opaque_words{{
    {OpaqueType::issuer_name, "certificate issuer's name", OpaqueForm::bytes},
    {OpaqueType::authority_key, "authority key identifier", OpaqueForm::bytes},
    {OpaqueType::driver_version, "driver version", OpaqueForm::text},
    {OpaqueType::gpu_info, "GPU information", OpaqueForm::bytes},
    {OpaqueType::sku, "SKU", OpaqueForm::bytes},
    {OpaqueType::vbios_version, "VBIOS version", OpaqueForm::version},
    {OpaqueType::manufacturer, "manufacturer", OpaqueForm::bytes},
    {OpaqueType::tamper, "tamper detection", OpaqueForm::bytes},
    {OpaqueType::smc, "SMC", OpaqueForm::bytes},
    {OpaqueType::vpr, "VPR", OpaqueForm::bytes},
    {OpaqueType::nvdec0_status, "video decoder 0", OpaqueForm::on_off},
    {OpaqueType::measurement_counts, "extensions of each measurement", OpaqueForm::counts},
    {OpaqueType::cpr_info, "compute protected region", OpaqueForm::bytes},
    {OpaqueType::board_id, "board id", OpaqueForm::bytes},
    {OpaqueType::chip_sku, "chip SKU", OpaqueForm::text},
    {OpaqueType::chip_sku_mod, "chip SKU modification", OpaqueForm::text},
    {OpaqueType::project, "project", OpaqueForm::text},
    {OpaqueType::project_sku, "project SKU", OpaqueForm::text},
    {OpaqueType::project_sku_mod, "project SKU modification", OpaqueForm::text},
    {OpaqueType::firmware_identity, "firmware identity (FWID)", OpaqueForm::bytes},
    {OpaqueType::protected_pcie, "protected PCIe", OpaqueForm::on_off},
    {OpaqueType::switch_identity, "switch identity (PDI)", OpaqueForm::bytes},
    {OpaqueType::disabled_ports, "floorswept ports", OpaqueForm::bytes},
    {OpaqueType::switch_position, "position of the switch", OpaqueForm::bytes},
    {OpaqueType::lock_status, "lock status", OpaqueForm::bytes},
    {OpaqueType::switch_ports, "GPUs of the switch (PDI), and which is at each port",
     OpaqueForm::ports},
    {OpaqueType::link_connections, "link connections", OpaqueForm::bytes},
    {OpaqueType::system_enable, "system enable", OpaqueForm::bytes},
    {OpaqueType::data_version, "version of the opaque data", OpaqueForm::number},
    {OpaqueType::chip_info, "chip", OpaqueForm::text},
    {OpaqueType::feature_flag, "mode", OpaqueForm::mode},
    {OpaqueType::security_version, "security version (SVN)", OpaqueForm::number},
}};

constexpr std::size_t port_identities = 8;
constexpr std::size_t identity_size = 8;
constexpr Byte no_identity = 0xFF;

bool is_shown_as_text(ByteView data) {
  while (!data.empty() && data.back() == 0)
    data = data.first(data.size() - 1);
  return !data.empty() && is_printable_ascii(text_of(data));
}

std::string text_without_padding(ByteView data) {
  std::string out(text_of(data));
  out.erase(out.find_last_not_of('\0') + 1);
  return fmt::format("\"{}\"", out);
}

std::uint64_t number_of(ByteView data) {
  return little_endian(data.first(std::min<std::size_t>(data.size(), 8)));
}

std::string counts_of(ByteView data) {
  std::string out;
  for (std::size_t i = 0; i + 4 <= data.size(); i += 4)
    out += fmt::format("{}{}", i == 0 ? "" : " ", number_of(data.subspan(i, 4)));
  return out;
}

/// LS10: eight identities of GPUs, then for each of 64 ports the number of one, FF for none.
std::string ports_of(ByteView data) {
  constexpr std::size_t head = port_identities * identity_size;
  if (data.size() <= head) return to_hex(data);
  std::string out;
  for (std::size_t i = 0; i < port_identities; ++i)
    out += fmt::format("{}:{} ", i, to_hex(data.subspan(i * identity_size, identity_size)));
  out += "ports";
  for (const Byte port : data.subspan(head))
    out += port == no_identity ? std::string(" -") : fmt::format(" {}", port);
  return out;
}

std::string on_or_off(ByteView data) {
  const std::uint64_t value = number_of(data);
  if (value == 0xAA) return "on (AA)";
  if (value == 0x55) return "off (55)";
  return fmt::format("neither on nor off ({})", to_hex(data));
}

std::string flag_words(ByteView data) {
  constexpr std::array<std::string_view, 3> modes{"single GPU (0)", "multi GPU (1)",
                                                  "protected PCIe (2)"};
  const std::uint64_t value = number_of(data);
  return value < modes.size() ? std::string(modes.at(value)) : to_hex(data);
}

std::string value_words(OpaqueForm form, ByteView data) {
  switch (form) {
    case OpaqueForm::text:
      return is_shown_as_text(data) ? text_without_padding(data) : to_hex(data);
    case OpaqueForm::version:
      return is_shown_as_text(data) ? text_without_padding(data) : vbios_words(data);
    case OpaqueForm::on_off: return on_or_off(data);
    case OpaqueForm::counts: return counts_of(data);
    case OpaqueForm::number: return fmt::format("{}", number_of(data));
    case OpaqueForm::mode: return flag_words(data);
    case OpaqueForm::ports: return ports_of(data);
    case OpaqueForm::bytes: break;
  }
  return to_hex(data);
}

ExplainedField explain_opaque(const OpaqueField& field) {
  const auto type = static_cast<unsigned>(field.type);
  const auto* const known = std::ranges::find(opaque_words, field.type, &OpaqueWords::type);
  ExplainedField out;
  out.size = static_cast<std::uint32_t>(field.data.size());
  if (known == opaque_words.end()) {
    out.name = fmt::format("opaque {}: unknown type", type);
    out.value = to_hex(field.data);
  } else {
    out.name = fmt::format("opaque {}: {}", type, known->name);
    // In the format with a header, the version's bytes are reversed.
    const bool turned = field.value_type != 0 && field.type == OpaqueType::data_version;
    out.value = turned ? to_hex(field.data) : value_words(known->form, field.data);
  }
  return out;
}

constexpr std::array<std::string_view, 8> value_type_names{
    "boot ROM", "firmware", "hardware configuration", "firmware configuration", "free-form",
    "mode",     "version",  "security version"};

std::string block_name(const MeasurementBlock& block) {
  if (block.index == manifest_block) return "block 253 (manifest)";
  std::string out = fmt::format("block {} (reference index {})", block.index, block.index - 1);
  const auto type = static_cast<std::size_t>(block.type);
  const bool usual = block.type == SpdmValueType::firmware && !block.raw;
  if (!usual && type < value_type_names.size())
    out += fmt::format(", {}", value_type_names.at(type));
  return block.raw ? out + ", raw" : out;
}

std::string block_words(const MeasurementBlock& block) {
  if (block.index == manifest_block) {
    const auto tree = CborTree::parse(block.value);
    return tree ? cbor_words(tree->root(), report_size_max) : to_hex(block.value);
  }
  const bool empty = std::ranges::all_of(block.value, [](Byte b) { return b == 0; });
  return empty && !block.raw ? "all zero: nothing measured" : to_hex(block.value);
}

/// Collects fields of a report; places are counted from where the report begins.
class ReportWords {
 public:
  explicit ReportWords(ByteView report) : report_(report) {}

  void add(std::string name, ByteView bytes, std::string value) {
    const auto place = static_cast<std::uint32_t>(bytes.data() - report_.data());
    out_.push_back(
        {place, static_cast<std::uint32_t>(bytes.size()), std::move(name), std::move(value)});
  }

  void add(std::string name, ByteView bytes) {
    std::string value = to_hex(bytes);
    add(std::move(name), bytes, std::move(value));
  }

  [[nodiscard]] std::vector<ExplainedField> take() { return std::move(out_); }

 private:
  ByteView report_;
  std::vector<ExplainedField> out_;
};

/// Adds the request and the head of the response, which follow the negotiation messages.
void add_messages(ReportWords& out, const SpdmReport& report, ByteView bytes) {
  const ByteView request = bytes.subspan(report.negotiation.size());
  const std::string version = report.version == SpdmVersion::v1_1 ? "1.1 (11)" : "1.2 (12)";
  if (!report.negotiation.empty()) {
    out.add("negotiation of version, capabilities and algorithms", report.negotiation);
  }
  out.add("request: SPDM version", request.subspan(0, 1), version);
  out.add("request: code", request.subspan(1, 1), "GET_MEASUREMENTS (E0)");
  out.add("request: parameter 1", request.subspan(2, 1),
          fmt::format("with signature ({:02X})", request[2]));
  out.add("request: parameter 2", request.subspan(3, 1), "all measurements (FF)");
  out.add("request: nonce, the caller's challenge", request.subspan(4, 32));
  out.add("request: slot", request.subspan(36, 1), fmt::format("{}", request[36]));
  out.add("response: SPDM version", request.subspan(37, 1), version);
  out.add("response: code", request.subspan(38, 1), "MEASUREMENTS (60)");
  out.add("response: parameters", request.subspan(39, 2),
          fmt::format("{} {}", request[39], request[40]));
  out.add("response: blocks", request.subspan(41, 1), fmt::format("{}", report.blocks.size()));
  out.add("response: length of the blocks", request.subspan(42, 3),
          fmt::format("{}", number_of(request.subspan(42, 3))));
}

void add_opaque(ReportWords& out, const SpdmReport& report) {
  const ByteView data = report.opaque_data;
  if (const auto& header = report.opaque_header) {
    out.add("opaque data: header", data.first(12),
            fmt::format("NVDAOD {}.{}.{}", header->major, header->minor, header->patch));
  } else if (report.opaque.empty() && !data.empty()) {
    out.add("opaque data, of a form that is not known here", data);
  }
  for (const OpaqueField& field : report.opaque) {
    ExplainedField one = explain_opaque(field);
    out.add(std::move(one.name), field.data, std::move(one.value));
  }
}

}  // namespace

Result<Explanation> explain_report(ByteView report) {
  DAYMARK_TRY(const SpdmReport parsed, parse_report(report));
  ReportWords words(report);
  add_messages(words, parsed, report);
  for (const MeasurementBlock& block : parsed.blocks)
    words.add(block_name(block), block.value, block_words(block));
  // The device's nonce and a length field directly precede the opaque data.
  const auto opaque = static_cast<std::size_t>(parsed.opaque_data.data() - report.data());
  words.add("response: the device's own nonce", report.subspan(opaque - 34, 32));
  words.add("response: length of the opaque data", report.subspan(opaque - 2, 2),
            fmt::format("{}", parsed.opaque_data.size()));
  add_opaque(words, parsed);
  words.add("signature: r", parsed.signature.first(48));
  words.add("signature: s", parsed.signature.subspan(48));
  return Explanation{"NVIDIA attestation report", "offset", words.take()};
}

}  // namespace daymark::evidence
