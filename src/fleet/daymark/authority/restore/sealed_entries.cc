#include "daymark/authority/orders/logged_order.h"
#include "daymark/authority/restore/restore.h"
#include "daymark/cbor/items.h"
#include "daymark/order/finding.h"
#include "daymark/order/open_content.h"

namespace daymark::authority {

namespace {

Outcome<std::vector<Byte>> open_with(ByteView entry, const crypto::ExchangeSecretKey& key) {
  if (order::is_finding_entry(entry)) {
    DAYMARK_TRY(const order::FindingFile finding, order::open_finding(entry, key));
    return order::print_finding_file(finding);
  }
  DAYMARK_TRY(const order::SignedOrder logged, order::parse_signed_order(entry));
  DAYMARK_TRY(order::OpenedContent opened, order::open_content(logged.order, key));
  DAYMARK_TRY(const auto parsed,
              reopen({{entry.begin(), entry.end()}, {}, opened.salt, std::move(opened.content)}));
  return order::print_order_file(parsed->file);
}

Result<std::vector<Byte>> entry_of_file(ByteView file) {
  if (const auto finding = order::parse_finding_file(file)) {
    return order::finding_envelope(*finding);
  }
  DAYMARK_TRY(const order::OrderFile parsed, order::parse_order_file(file));
  return order::envelope_of(parsed);
}

}  // namespace

std::vector<Byte> print_entry_file(const LogEntries& entries) {
  return cbor::print_byte_strings(entries);
}

Result<LogEntries> parse_entry_file(ByteView file) {
  cbor::Reader reader(file);
  DAYMARK_TRY(LogEntries out,
              cbor::read_byte_strings(reader, file.size(), order::order_file_size_max));
  DAYMARK_CHECK(reader.expect_end());
  return out;
}

Result<void> EntryOpener::add_opened(ByteView file) {
  DAYMARK_TRY(const std::vector<Byte> entry, entry_of_file(file));
  opened_[crypto::sha256(entry)].assign(file.begin(), file.end());
  return {};
}

std::optional<std::vector<Byte>> EntryOpener::open(ByteView entry) const {
  const auto known = opened_.find(crypto::sha256(entry));
  if (known != opened_.end()) return known->second;
  for (const crypto::ExchangeSecretKey& key : keys_) {
    if (Outcome<std::vector<Byte>> file = open_with(entry, key)) return *std::move(file);
  }
  return std::nullopt;
}

}  // namespace daymark::authority
