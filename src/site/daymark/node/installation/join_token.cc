#include "daymark/node/installation/join_token.h"

#include <vector>

#include "daymark/base/base64.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/cbor/encode.h"
#include "daymark/cbor/reader.h"
#include "daymark/node/installation/errors.h"

namespace daymark::installation {

namespace {

constexpr std::string_view token_prefix = "daymark-join-";
constexpr std::string_view credential_prefix = "daymark-credential-";
constexpr std::size_t url_size_max = 512;

Result<JoinToken> read_token(ByteView encoded) {
  cbor::Reader reader(encoded);
  JoinToken out;
  // The first byte of a short CBOR array is 0x80 plus its length.
  const bool has_ca = !encoded.empty() && encoded.front() == 0x85;
  DAYMARK_CHECK(reader.enter_array_of(has_ca ? 5 : 4));
  DAYMARK_TRY(out.authority, reader.read_text(url_size_max));
  DAYMARK_TRY(const ByteView pin, reader.read_bytes(0, sizeof(Digest)));
  DAYMARK_TRY(out.charter, reader.read_array_of_bytes<32>());
  DAYMARK_TRY(const ByteView secret, reader.read_bytes(32, 32));
  if (has_ca) {
    DAYMARK_TRY(const ByteView certificates, reader.read_bytes(1, token_size_max));
    out.tls_ca = text_of(certificates);
  }
  DAYMARK_CHECK(reader.expect_end());
  out.tls_pin = to_hex(pin);
  out.credential = std::string(credential_prefix) + to_hex(secret);
  return out;
}

}  // namespace

std::string print_token(const JoinToken& token) {
  const std::string_view secret =
      std::string_view(token.credential).substr(credential_prefix.size());
  const std::vector<Byte> encoded = cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(token.tls_ca.empty() ? 4 : 5);
    writer.put_text(token.authority);
    const auto pin = from_hex_fixed<32>(token.tls_pin);
    writer.put_bytes(pin ? ByteView(*pin) : ByteView());
    writer.put_bytes(token.charter);
    writer.put_bytes(from_hex_fixed<32>(secret).value());
    if (!token.tls_ca.empty()) writer.put_bytes(bytes_of(token.tls_ca));
  });
  std::string out(base64_encoded_size(encoded.size()), '\0');
  (void)base64_encode(encoded, out);
  return std::string(token_prefix) + out;
}

Result<JoinToken> parse_token(std::string_view text) {
  text = trim(text);
  const bool begins = text.starts_with(token_prefix) && text.size() <= token_size_max;
  if (!begins) return fail(errc::installation_token);
  text.remove_prefix(token_prefix.size());
  std::vector<Byte> bytes(base64_decoded_max(text.size()));
  const Result<ByteView> encoded = base64_decode(text, bytes);
  if (!encoded) return fail(errc::installation_token);
  Result<JoinToken> token = read_token(*encoded);
  return token ? std::move(token) : fail(errc::installation_token);
}

}  // namespace daymark::installation
