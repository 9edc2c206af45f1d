#include "daymark/base/error_table.h"
#include "daymark/cbor/items.h"
#include "daymark/cbor/layout.h"
#include "daymark/egress/errors.h"
#include "daymark/egress/record_form_internal.h"

namespace daymark::egress {

namespace {

constexpr std::size_t record_items = 12;
constexpr std::size_t host_size_max = 255;
constexpr std::size_t interface_size_max = 64;
constexpr std::uint64_t record_version = 1;

struct PeriodParts {
  UnixMillis from;
  UnixMillis until;
  std::uint16_t ending = 0;
  CountingMethod way{};
};

constexpr auto period_layout = cbor::layout<PeriodParts>(
    cbor::items(4, field::egress_period), DAYMARK_MEMBER(PeriodParts, from, field::egress_period),
    DAYMARK_MEMBER(PeriodParts, until, field::egress_period),
    DAYMARK_MEMBER(PeriodParts, way, field::egress_period, 2),
    DAYMARK_MEMBER(PeriodParts, ending, field::egress_period));

constexpr auto sum_layout = cbor::layout<Sum>(cbor::items(2, field::egress_sum),
                                              DAYMARK_MEMBER(Sum, bytes, field::egress_sum),
                                              DAYMARK_MEMBER(Sum, packets, field::egress_sum));

struct FlowParts {
  std::string_view process;
  std::string_view program;
  std::string_view unit;
  ByteView address;
  Sum sum;
  UnixMillis first;
  UnixMillis last;
  std::uint16_t port = 0;
  std::uint8_t protocol = 0;
  bool served = false;
};

constexpr auto flow_layout = cbor::layout<FlowParts>(
    cbor::items(11, field::egress_flow),
    DAYMARK_MEMBER(FlowParts, process, field::egress_flow, process_size_max),
    DAYMARK_MEMBER(FlowParts, program, field::egress_flow, program_size_max),
    DAYMARK_MEMBER(FlowParts, unit, field::egress_flow, unit_size_max),
    at_least(4, DAYMARK_MEMBER(FlowParts, address, field::egress_flow, 16)),
    DAYMARK_MEMBER(FlowParts, port, field::egress_flow),
    DAYMARK_MEMBER(FlowParts, protocol, field::egress_flow),
    DAYMARK_MEMBER(FlowParts, served, field::egress_flow),
    DAYMARK_MEMBER(FlowParts, sum.bytes, field::egress_flow),
    DAYMARK_MEMBER(FlowParts, sum.packets, field::egress_flow),
    DAYMARK_MEMBER(FlowParts, first, field::egress_flow),
    DAYMARK_MEMBER(FlowParts, last, field::egress_flow));

struct InterfaceParts {
  std::string_view name;
  std::uint64_t bytes = 0;
};

constexpr auto interface_layout = cbor::layout<InterfaceParts>(
    cbor::items(2, field::egress_interface),
    DAYMARK_MEMBER(InterfaceParts, name, field::egress_interface, interface_size_max),
    DAYMARK_MEMBER(InterfaceParts, bytes, field::egress_interface));

/// Names are printed on terminals, so they must not contain control characters, including U+0080 to
/// U+009F. This check is part of the record format.
bool has_no_controls(std::string_view text) {
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto code = static_cast<Byte>(text[i]);
    if (code < 0x20 || code == 0x7F) return false;
    const bool escapes =
        code == 0xC2 && i + 1 < text.size() && static_cast<Byte>(text[i + 1]) < 0xA0;
    if (escapes) return false;
  }
  return true;
}

bool is_code_between(Errc code, Errc first, Errc end) {
  return code >= first && code < end && entry_of(code).code == code;
}

std::unexpected<Error> bad(FieldId field, std::uint32_t offset) {
  return fail(errc::egress_record, field, offset);
}

/// Parses the payload of a record.
class RecordReader {
 public:
  explicit RecordReader(ByteView payload) : in_(payload) {}

  Result<SignedRecord> read() {
    DAYMARK_CHECK(in_.enter_array_of(record_items));
    DAYMARK_TRY(const std::uint64_t version, in_.read_unsigned());
    if (version != record_version) return fail(errc::egress_record);
    SignedRecord out;
    Record& record = out.record;
    DAYMARK_TRY(out.key.bytes, in_.read_array_of_bytes<sizeof out.key.bytes>());
    DAYMARK_TRY(record.host, read_name(host_size_max));
    DAYMARK_TRY(record.group, read_name(unit_size_max));
    DAYMARK_TRY(record.asked.value, cbor::read_as<std::int64_t>(in_, cbor::millis_max));
    DAYMARK_CHECK(read_periods(record.periods));
    for (Sum* const sum : {&record.loopback, &record.unheld, &record.small})
      DAYMARK_CHECK(cbor::read_layout(in_, sum_layout, *sum));
    DAYMARK_CHECK(read_interfaces(record.interfaces));
    DAYMARK_CHECK(read_unseen(record.unseen));
    DAYMARK_CHECK(read_flows(record.flows));
    DAYMARK_CHECK(in_.expect_end());
    return out;
  }

 private:
  Result<std::string> read_name(std::size_t most) {
    const std::uint32_t start = in_.offset();
    DAYMARK_TRY(const std::string_view text, in_.read_text(most, field::egress_host));
    if (!has_no_controls(text)) return bad(field::egress_host, start);
    return std::string(text);
  }

  Result<void> read_periods(std::vector<Period>& out) {
    const std::uint32_t start = in_.offset();
    DAYMARK_TRY(const std::size_t count, in_.enter_array(periods_max, field::egress_period));
    if (count == 0) return bad(field::egress_period, start);
    for (std::size_t i = 0; i < count; ++i) {
      const std::uint32_t at = in_.offset();
      PeriodParts parts;
      DAYMARK_CHECK(cbor::read_layout(in_, period_layout, parts));
      const Errc ending{parts.ending};
      const bool good = parts.way >= CountingMethod::programs && parts.from <= parts.until &&
                        (out.empty() || out.back().until <= parts.from) &&
                        is_code_between(ending, errc::egress_over, errc::egress_unseen_root);
      if (!good) return bad(field::egress_period, at);
      out.push_back({parts.from, parts.until, parts.way, ending});
    }
    return ok();
  }

  Result<void> read_interfaces(std::vector<Interface>& out) {
    DAYMARK_TRY(const std::size_t count, in_.enter_array(interfaces_max, field::egress_interface));
    for (std::size_t i = 0; i < count; ++i) {
      const std::uint32_t at = in_.offset();
      InterfaceParts parts;
      DAYMARK_CHECK(cbor::read_layout(in_, interface_layout, parts));
      if (!has_no_controls(parts.name)) return bad(field::egress_interface, at);
      out.push_back({std::string(parts.name), parts.bytes});
    }
    return ok();
  }

  Result<void> read_unseen(std::vector<Errc>& out) {
    constexpr std::size_t most = 30;
    DAYMARK_TRY(const std::size_t count, in_.enter_array(most, field::egress_unseen));
    for (std::size_t i = 0; i < count; ++i) {
      const std::uint32_t at = in_.offset();
      DAYMARK_TRY(const std::uint64_t number,
                  in_.read_unsigned_up_to(0xFFFF, field::egress_unseen));
      const Errc code{static_cast<std::uint16_t>(number)};
      const bool good = is_code_between(code, errc::egress_unseen_root, Errc{4150}) &&
                        (out.empty() || out.back() < code);
      if (!good) return bad(field::egress_unseen, at);
      out.push_back(code);
    }
    return ok();
  }

  Result<void> read_flows(std::vector<Flow>& out) {
    DAYMARK_TRY(const std::size_t count, in_.enter_array(flows_max, field::egress_flow));
    for (std::size_t i = 0; i < count; ++i) {
      const std::uint32_t at = in_.offset();
      FlowParts parts;
      DAYMARK_CHECK(cbor::read_layout(in_, flow_layout, parts));
      const bool good = (parts.address.size() == 4 || parts.address.size() == 16) &&
                        parts.first <= parts.last && has_no_controls(parts.process) &&
                        has_no_controls(parts.program) && has_no_controls(parts.unit);
      if (!good) return bad(field::egress_flow, at);
      out.push_back(flow_of(parts));
    }
    return ok();
  }

  static Flow flow_of(const FlowParts& parts) {
    Flow out{{std::string(parts.process),
              std::string(parts.program),
              std::string(parts.unit),
              {},
              parts.port,
              parts.protocol,
              parts.served},
             parts.sum,
             parts.first,
             parts.last};
    out.key.address.is_v6 = parts.address.size() == 16;
    copy_bytes(parts.address, out.key.address.bytes);
    return out;
  }

  cbor::Reader in_;
};

void put_flow(cbor::Writer& out, const Flow& flow) {
  const FlowKey& key = flow.key;
  FlowParts parts;
  parts.process = key.process;
  parts.program = key.program;
  parts.unit = key.unit;
  parts.address = ByteView(key.address.bytes).first(key.address.is_v6 ? 16 : 4);
  parts.sum = flow.sum;
  parts.first = flow.first;
  parts.last = flow.last;
  parts.port = key.port;
  parts.protocol = key.protocol;
  parts.served = key.served;
  cbor::put_layout(out, flow_layout, parts);
}

void put_record(cbor::Writer& out, const Record& record, const crypto::PublicKey& key) {
  out.open_array(record_items);
  out.put_unsigned(record_version);
  out.put_bytes(key.bytes);
  out.put_text(record.host);
  out.put_text(record.group);
  out.put_unsigned(static_cast<std::uint64_t>(record.asked.value));
  out.open_array(record.periods.size());
  for (const Period& one : record.periods) {
    cbor::put_layout(out, period_layout,
                     {one.from, one.until, static_cast<std::uint16_t>(one.ending), one.way});
  }
  for (const Sum* const sum : {&record.loopback, &record.unheld, &record.small})
    cbor::put_layout(out, sum_layout, *sum);
  out.open_array(record.interfaces.size());
  for (const Interface& one : record.interfaces)
    cbor::put_layout(out, interface_layout, {one.name, one.bytes});
  out.open_array(record.unseen.size());
  for (const Errc code : record.unseen)
    out.put_unsigned(static_cast<std::uint16_t>(code));
  cbor::put_list(out, record.flows, put_flow);
}

}  // namespace

namespace internal {

Result<SignedRecord> read_payload(ByteView payload) {
  return RecordReader(payload).read();
}

std::vector<Byte> write_payload(const Record& record, const crypto::PublicKey& key) {
  return cbor::encode([&](cbor::Writer& out) { put_record(out, record, key); });
}

}  // namespace internal

}  // namespace daymark::egress
