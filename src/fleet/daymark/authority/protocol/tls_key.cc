#include "daymark/authority/protocol/tls_key.h"

#include "daymark/authority/protocol/error_status.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/cbor/encode.h"
#include "daymark/crypto/random.h"
#include "daymark/net/http/http_client.h"
#include "daymark/net/url.h"

namespace daymark::authority {

namespace {

constexpr std::string_view tls_key_purpose = "daymark tls key v1";

std::vector<Byte> tls_key_claim(const Digest& nonce, const Digest& pin) {
  return cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(2);
    writer.put_bytes(nonce);
    writer.put_bytes(pin);
  });
}

Outcome<std::vector<Byte>> sign_tls_key(const net::HttpRequest& request,
                                        const std::string& certificate_file,
                                        const crypto::SecretKey& log_key) {
  if (certificate_file.empty()) return refuse(errc::authority_not_found, request.path);
  const std::string asked = net::query_value(request.query, "nonce").value_or("");
  DAYMARK_TRY(const Digest nonce, about(from_hex_fixed<sizeof(Digest)>(asked), "nonce"));
  DAYMARK_TRY(const std::string certificate, read_text(certificate_file, 1UL << 20));
  DAYMARK_TRY(const Digest pin, net::certificate_pin(certificate));
  return cbor::sign1(tls_key_claim(nonce, pin), tls_key_purpose, log_key);
}

/// The file has two lines: the pins that were configured, and the one that replaces them.
std::string pins_in_use(const std::string& configured, const std::string& file) {
  const std::string saved = read_text(file, 4096).value_or("");
  if (!saved.starts_with(configured + "\n")) return configured;
  return std::string(trim(std::string_view(saved).substr(configured.size())));
}

}  // namespace

net::HttpResponse answer_tls_key(const net::HttpRequest& request,
                                 const std::string& certificate_file,
                                 const crypto::SecretKey& log_key) {
  const Outcome<std::vector<Byte>> message = sign_tls_key(request, certificate_file, log_key);
  if (!message) return error_response(message.error());
  return {200, "application/cbor", std::string(text_of(*message)), {{"Cache-Control", "no-store"}}};
}

bool is_pin_confirmed(const std::string& url, const std::string& pin,
                      const crypto::PublicKey& log_key) {
  const Digest nonce = crypto::SystemRandom().draw<sizeof(Digest)>();
  const auto response = net::http_get(net::join_url(url, tls_key_path) + "?nonce=" + to_hex(nonce),
                                      {{}, {{}, pin}}, {seconds(5), seconds(5), 4096});
  const Result<Digest> expected = from_hex_fixed<sizeof(Digest)>(pin);
  if (!response || !expected) return false;
  const ByteView message = bytes_of(response->body);
  const Result<cbor::Sign1> parsed = cbor::parse_sign1(message);
  return parsed && equal(parsed->payload, tls_key_claim(nonce, *expected)) &&
         cbor::open_sign1(message, tls_key_purpose, log_key);
}

net::TlsTrust following_key_changes(net::TlsTrust configured, std::string url,
                                    const crypto::PublicKey& log_key, std::string file) {
  if (configured.pin.empty() || !configured.ca_file.empty()) return configured;
  net::TlsTrust out{{}, pins_in_use(configured.pin, file)};
  out.accepts_pin = [first = std::move(configured.pin), url = std::move(url), log_key,
                     file = std::move(file)](const std::string& pin) {
    if (net::has_pin(pins_in_use(first, file), pin)) return true;
    if (!is_pin_confirmed(url, pin, log_key)) return false;
    // If the file cannot be written, the next connection asks for a confirmation again.
    static_cast<void>(write_text(file, first + "\n" + pin + "\n"));
    return true;
  };
  return out;
}

}  // namespace daymark::authority
