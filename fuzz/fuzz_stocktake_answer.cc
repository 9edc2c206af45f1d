// Answers to stocktakes. The input is also signed as a statement: what parses is written back to
// the same bytes, and holds under the key that it names alone.
#include <cstdlib>

#include "daymark/base/text.h"
#include "daymark/cbor/encode.h"
#include "daymark/inventory/stocktake/answer.h"
#include "daymark/inventory/stocktake/compute_result.h"
#include "daymark/inventory/stocktake/image/format.h"

namespace {

using namespace daymark;

const crypto::SecretKey fuzz_key{{7}};

void check_statement(ByteView payload) {
  const std::vector<Byte> message = cbor::sign1(payload, "daymark stocktake answer v1", fuzz_key);
  const auto answer = stocktake::parse_answer(stocktake::print_answer(message, {}));
  if (!answer) return;
  if (answer->statement.key != crypto::ed25519_public(fuzz_key)) std::abort();
  if (stocktake::sign_statement(answer->statement, fuzz_key) != message) std::abort();
  if (answer->digest != crypto::sha256(message)) std::abort();
}

/// A compute result prints back to the same bytes, apart from its tag.
void check_compute_result(ByteView file) {
  const auto result = stocktake::parse_compute_result(file);
  if (!result || !is_safe_text(result->host + result->model)) return;
  std::vector<Byte> printed = stocktake::print_compute_result(*result, {});
  printed.resize(printed.size() - sizeof(Digest));
  if (!equal(printed, file.first(file.size() - sizeof(Digest)))) std::abort();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const ByteView input(data, size);
  const auto answer = stocktake::parse_answer(input);
  if (answer && !stocktake::is_answer_file(input)) std::abort();
  check_statement(input);
  check_compute_result(input);
  const auto request = stocktake::parse_credential_request(input);
  if (request && !equal(stocktake::print_credential_request(*request), input)) std::abort();
  return 0;
}
