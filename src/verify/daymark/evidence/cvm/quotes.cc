#include "daymark/evidence/cvm/quotes.h"

#include <algorithm>

#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/pki/der_internal.h"
#include "daymark/evidence/tpm/tpm_fields_internal.h"

namespace daymark::evidence::cvm {

namespace {

constexpr std::size_t tdx_header_size = 48;
constexpr std::size_t snp_key_kind_offset = 0x48;
constexpr std::size_t snp_tcb_offset = 0x180;
constexpr std::size_t snp_chip_id_offset = 0x1A0;
constexpr std::size_t snp_signed_size = 0x2A0;
/// A report has room for numbers of 72 bytes, of which P-384 uses 48.
constexpr std::size_t snp_number_room = 72;
constexpr std::size_t snp_number_size = 48;

struct TdxLayout {
  unsigned version;
  unsigned body_type;
  std::size_t body_offset;
  std::size_t body_size;
};

constexpr std::array<TdxLayout, 4> tdx_layouts{
    {{4, 0, 48, 584}, {5, 2, 54, 584}, {5, 3, 54, 648}, {5, 4, 54, 885}}};

template <class Unsigned>
Unsigned number_at(ByteView bytes, std::size_t offset) {
  LittleEndianFields in(bytes);
  in.take(offset);
  return in.number<Unsigned>();
}

bool has_intel_vendor(ByteView quote) {
  return text_of(quote.subspan(12, 16)) ==
         "\x93\x9a\x72\x33\xf7\x9c\x4c\xa9\x94\x0a\x0d\xb3\x95\x7f\x06\x07";
}

/// The key is on P-256, and the environment is TDX.
bool has_tdx_types(ByteView quote) {
  return number_at<std::uint16_t>(quote, 2) == 2 && number_at<std::uint32_t>(quote, 4) == 0x81;
}

bool declares(ByteView quote, const TdxLayout& layout) {
  if (number_at<std::uint16_t>(quote, 0) != layout.version || !has_tdx_types(quote) ||
      !has_intel_vendor(quote))
    return false;
  return layout.version == 4 || (number_at<std::uint16_t>(quote, 48) == layout.body_type &&
                                 number_at<std::uint32_t>(quote, 50) == layout.body_size);
}

void read_tdx_body(ByteView body, TdxQuote& out) {
  const auto digest = [&](std::size_t offset) { return body.subspan(offset, 48); };
  out.tee_tcb_svn = body.first(16);
  out.module_signer = digest(64);
  out.module_attributes = body.subspan(112, 8);
  out.attributes = number_at<std::uint64_t>(body, 120);
  out.rtmrs = {digest(328), digest(376), digest(424), digest(472)};
  out.measurements = {{"mrtd", digest(136)},    {"rtmr0", out.rtmrs[0]},
                      {"rtmr1", out.rtmrs[1]},  {"rtmr2", out.rtmrs[2]},
                      {"rtmr3", out.rtmrs[3]},  {"mrconfigid", digest(184)},
                      {"mrowner", digest(232)}, {"mrownerconfig", digest(280)}};
  out.report_data = body.subspan(520, 64);
  if (body.size() > 600) out.service_td = digest(600);
}

EnclaveReport read_enclave_report(ByteView report) {
  return {.whole = report,
          .miscselect = number_at<std::uint32_t>(report, 16),
          .attributes = report.subspan(48, 16),
          .signer = report.subspan(128, 32),
          .product = number_at<std::uint16_t>(report, 256),
          .version = number_at<std::uint16_t>(report, 258),
          .data = report.subspan(320)};
}

/// Reads certification data, which must be the last field.
Result<ByteView> take_certification(LittleEndianFields& in, unsigned expected_type) {
  const auto type = in.number<std::uint16_t>();
  const ByteView out = in.take(in.number<std::uint32_t>());
  if (in.broken() || !in.at_end()) return fail(errc::cvm_malformed);
  if (type != expected_type) return fail(errc::cvm_unsupported);
  return out;
}

Result<TdxQuote> read_tdx_quote(ByteView content, const TdxLayout& layout) {
  constexpr unsigned enclave_report_type = 6;
  constexpr unsigned pck_chain_type = 5;
  TdxQuote out;
  LittleEndianFields whole(content);
  out.signed_part = whole.take(layout.body_offset + layout.body_size);
  LittleEndianFields signature(whole.take(whole.number<std::uint32_t>()));
  if (whole.broken()) return fail(errc::cvm_truncated);
  out.signature = signature.take(64);
  out.attestation_key = signature.take(64);
  DAYMARK_TRY(const ByteView certification, take_certification(signature, enclave_report_type));
  LittleEndianFields in(certification);
  const ByteView report = in.take(384);
  out.enclave_signature = in.take(64);
  out.authentication_data = in.take(in.number<std::uint16_t>());
  DAYMARK_TRY(out.chain, take_certification(in, pck_chain_type));
  while (!out.chain.empty() && out.chain.back() == 0)
    out.chain = out.chain.first(out.chain.size() - 1);
  out.enclave = read_enclave_report(report);
  out.version = number_at<std::uint16_t>(content, 0);
  out.is_supported = declares(content, layout);
  read_tdx_body(out.signed_part.last(layout.body_size), out);
  return out;
}

/// Intel's extension is a list of pairs. Returns their values by the last number of their OIDs.
Result<std::array<ByteView, 18>> numbered_values(ByteView list) {
  std::array<ByteView, 18> out;
  for (der::Reader in(list); !in.at_end();) {
    DAYMARK_TRY(const der::Element pair, in.next(der::sequence));
    der::Reader fields = in.inside(pair);
    DAYMARK_TRY(const der::Element type, fields.next(der::object_identifier));
    DAYMARK_TRY(const der::Element value, fields.next());
    if (!type.content.empty() && type.content.back() < out.size())
      out.at(type.content.back()) = value.content;
  }
  return out;
}

bool has_snp_signature(ByteView report) {
  const ByteView field = report.first(snp_report_size).subspan(snp_signed_size);
  return std::ranges::count(field.first(snp_number_size), 0) < 16 &&
         is_zero(field.first(snp_number_room).subspan(snp_number_size)) &&
         is_zero(field.subspan(snp_number_room + snp_number_size));
}

/// The version and the algorithm are known, and a guest requested the report.
bool has_snp_header(ByteView report) {
  const auto version = number_at<std::uint32_t>(report, 0);
  return version >= 2 && version <= 5 && number_at<std::uint32_t>(report, 0x34) == 1 &&
         number_at<std::uint32_t>(report, 0x30) <= 3;
}

}  // namespace

bool is_zero(ByteView bytes) {
  return std::ranges::all_of(bytes, [](Byte one) { return one == 0; });
}

std::optional<Platform> platform_of(ByteView content) {
  if (content.size() < tdx_header_size) return std::nullopt;
  if (has_intel_vendor(content) || has_tdx_types(content)) return Platform::tdx;
  if (has_snp_header(content) || (content.size() >= snp_report_size && has_snp_signature(content)))
    return Platform::snp;
  return std::nullopt;
}

// The lengths decide the layout, and not the header. The signature then tells a quote whose header
// was changed from one of a later version.
Result<TdxQuote> parse_tdx_quote(ByteView content) {
  if (content.size() < tdx_header_size) return fail(errc::cvm_truncated);
  Result<TdxQuote> out = fail(errc::cvm_unsupported);
  for (const TdxLayout& layout : tdx_layouts) {
    Result<TdxQuote> quote = read_tdx_quote(content, layout);
    if (quote && quote->is_supported) return quote;
    if (quote || (!out && declares(content, layout))) out = std::move(quote);
  }
  return out;
}

Result<PckPlatform> parse_pck_platform(const VendorCertificate& pck) {
  der::Reader in(pck.extension("\x2a\x86\x48\x86\xf8\x4d\x01\x0d\x01"));  // 1.2.840.113741.1.13.1
  DAYMARK_TRY(const der::Element list, in.next(der::sequence));
  DAYMARK_TRY(const auto values, numbered_values(list.content));
  DAYMARK_TRY(const auto tcb, numbered_values(values[2]));
  PckPlatform out{values[1], values[3], values[4], {}};
  if (out.ppid.size() != 16 || out.pce_id.size() != 2 || out.fmspc.size() != 6)
    return in.fail_here();
  for (const ByteView encoded : std::span(tcb).subspan(1)) {
    const std::optional<unsigned> version = small_integer(encoded);
    if (!version) return in.fail_here();
    out.versions.push_back(*version);
  }
  return out;
}

Result<SnpReport> parse_snp_report(ByteView content) {
  if (content.size() < snp_report_size) return fail(errc::cvm_truncated);
  if (!has_snp_signature(content)) return fail(errc::cvm_malformed);
  const unsigned key_kind = number_at<std::uint32_t>(content, snp_key_kind_offset) >> 2U & 7U;
  SnpReport out;
  out.is_supported = has_snp_header(content) && key_kind <= 1;
  out.version = number_at<std::uint32_t>(content, 0);
  out.signed_part = content.first(snp_signed_size);
  out.policy = number_at<std::uint64_t>(content, 8);
  out.vmpl = number_at<std::uint32_t>(content, 0x30);
  out.platform_info = number_at<std::uint64_t>(content, 0x40);
  out.is_signed_by_vlek = key_kind == 1;
  out.report_data = content.subspan(0x50, 64);
  out.measurements = {{"measurement", content.subspan(0x90, 48)},
                      {"host_data", content.subspan(0xC0, 32)}};
  out.tcb = content.subspan(snp_tcb_offset, 8);
  out.cpuid = content.subspan(0x188, 3);
  out.chip_id = content.subspan(snp_chip_id_offset, 64);
  for (const std::size_t offset : {snp_signed_size, snp_signed_size + snp_number_room}) {
    std::ranges::reverse_copy(content.subspan(offset, snp_number_size),
                              std::back_inserter(out.signature));
  }
  return out;
}

std::vector<SnpComponent> snp_components(const SnpReport& report, std::string_view product) {
  const ByteView tcb = report.tcb;
  if (product == "Turin") {
    return {{"fmc", 9, 0, tcb[0]},
            {"boot_loader", 1, 1, tcb[1]},
            {"tee", 2, 2, tcb[2]},
            {"snp", 3, 3, tcb[3]},
            {"microcode", 8, 7, tcb[7]}};
  }
  return {{"boot_loader", 1, 0, tcb[0]},
          {"tee", 2, 1, tcb[1]},
          {"snp", 3, 6, tcb[6]},
          {"microcode", 8, 7, tcb[7]}};
}

std::vector<Byte> with_key_fields(const SnpReport& report, Byte key_flags, ByteView chip_id,
                                  std::span<const SnpComponent> tcb) {
  std::vector<Byte> out(report.signed_part.begin(), report.signed_part.end());
  out.at(snp_key_kind_offset) = key_flags;
  for (const SnpComponent& component : tcb)
    out.at(snp_tcb_offset + component.position) = static_cast<Byte>(component.version);
  for (std::size_t i = 0; i < report.chip_id.size(); ++i)
    out.at(snp_chip_id_offset + i) = i < chip_id.size() ? chip_id[i] : Byte{0};
  return out;
}

std::optional<AzureReport> parse_azure_report(ByteView content) {
  LittleEndianFields in(content);
  if (!text_of(in.take(32)).starts_with("HCLA")) return std::nullopt;
  AzureReport out;
  out.hardware_report = in.take(snp_report_size);
  in.take(16);
  out.claims = in.take(in.number<std::uint32_t>());
  return in.broken() ? std::nullopt : std::optional(out);
}

}  // namespace daymark::evidence::cvm
