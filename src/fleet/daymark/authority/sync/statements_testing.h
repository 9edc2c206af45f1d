// Statements that the tests' chips have signed, without a governor. For tests only.
#pragma once

#include "daymark/cbor/encode.h"
#include "daymark/governor/documents.h"
#include "daymark/order/order_testing.h"

namespace daymark::authority::sync {

inline ChipId test_chip(std::uint64_t number) {
  return order::testing::World::chip(number).id;
}

struct TestClaims {
  std::uint64_t counter = 1;
  std::uint64_t licence = 0;
  Digest nonce{};
  governor::Standing standing = governor::Standing::observing;
  std::uint64_t usage_records = 0;
};

inline std::vector<Byte> test_attestation(std::uint64_t number, const TestClaims& chosen) {
  const order::testing::Chip chip = order::testing::World::chip(number);
  governor::Attestation claims;
  claims.chip = chip.key;
  claims.nonce = chosen.nonce;
  claims.counter = chosen.counter;
  claims.licence = chosen.licence;
  claims.standing = chosen.standing;
  claims.ledger.size.value = chosen.usage_records;
  governor::DocumentScratch space{};
  return cbor::sign1(governor::write_attestation(claims, space).value(),
                     governor::attestation_purpose, chip.secret);
}

inline std::vector<Byte> test_receipt(std::uint64_t number, std::uint64_t counter = 1) {
  const order::testing::Chip chip = order::testing::World::chip(number);
  governor::OrderReceipt receipt;
  receipt.chip = chip.id;
  receipt.counter = counter;
  governor::DocumentScratch space{};
  return cbor::sign1(governor::write_order_receipt(receipt, space).value(),
                     governor::order_receipt_purpose, chip.secret);
}

}  // namespace daymark::authority::sync
