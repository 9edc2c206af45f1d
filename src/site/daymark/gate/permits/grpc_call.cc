#include "daymark/gate/permits/grpc_call.h"

#include <array>
#include <chrono>
#include <map>
#include <memory>

#include <nghttp2/nghttp2.h>
#include <poll.h>

#include "daymark/base/bytes.h"
#include "daymark/base/text.h"
#include "daymark/gate/permits/errors.h"
#include "daymark/net/unix_address_internal.h"

namespace daymark::permits {

namespace {

using SteadyClock = std::chrono::steady_clock;
using Session = std::unique_ptr<nghttp2_session, decltype(&nghttp2_session_del)>;

constexpr std::size_t response_max = std::size_t{16} << 20U;
/// A message starts with a compression flag and a 32-bit length.
constexpr std::size_t prefix_size = 5;

struct Exchange {
  int socket = -1;
  std::string body = {};
  std::map<std::string, std::string, std::less<>> status = {};  ///< grpc-status and grpc-message
  bool is_over = false;
};

Exchange& exchange_at(void* user) {
  return *static_cast<Exchange*>(user);
}

ssize_t on_send(nghttp2_session* /*session*/, const std::uint8_t* data, std::size_t size,
                int /*flags*/, void* user) {
  const ssize_t sent = ::send(exchange_at(user).socket, data, size, MSG_NOSIGNAL);
  if (sent >= 0) return sent;
  return errno == EAGAIN ? NGHTTP2_ERR_WOULDBLOCK : NGHTTP2_ERR_CALLBACK_FAILURE;
}

ssize_t on_receive(nghttp2_session* /*session*/, std::uint8_t* data, std::size_t size,
                   int /*flags*/, void* user) {
  const ssize_t received = ::recv(exchange_at(user).socket, data, size, 0);
  if (received > 0) return received;
  return received < 0 && errno == EAGAIN ? NGHTTP2_ERR_WOULDBLOCK : NGHTTP2_ERR_EOF;
}

int on_data(Exchange& exchange, ByteView data) {
  if (exchange.body.size() + data.size() > response_max) return NGHTTP2_ERR_CALLBACK_FAILURE;
  exchange.body.append(text_of(data));
  return 0;
}

int on_header(Exchange& exchange, std::string_view name, std::string_view value) {
  if (name == "grpc-status" || name == "grpc-message") exchange.status[std::string(name)] = value;
  return 0;
}

int on_close(nghttp2_session* /*session*/, std::int32_t /*stream*/, std::uint32_t /*error*/,
             void* user) {
  exchange_at(user).is_over = true;
  return 0;
}

ssize_t write_empty_message(std::uint8_t* data, std::size_t size, std::uint32_t* flags) {
  if (size < prefix_size) return NGHTTP2_ERR_CALLBACK_FAILURE;
  std::fill_n(data, prefix_size, 0);
  *flags |= NGHTTP2_DATA_FLAG_EOF;
  return prefix_size;
}

Session open_session(Exchange& exchange) {
  nghttp2_session_callbacks* callbacks = nullptr;
  nghttp2_session* session = nullptr;
  if (nghttp2_session_callbacks_new(&callbacks) == 0) {
    nghttp2_session_callbacks_set_send_callback(callbacks, on_send);
    nghttp2_session_callbacks_set_recv_callback(callbacks, on_receive);
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(
        callbacks, [](auto*, auto, auto, const auto* data, auto size, void* user) {
          return on_data(exchange_at(user), {data, size});
        });
    nghttp2_session_callbacks_set_on_header_callback(
        callbacks, [](auto*, const auto*, const auto* name, auto name_size, const auto* value,
                      auto value_size, auto, void* user) {
          return on_header(exchange_at(user), text_of(ByteView(name, name_size)),
                           text_of(ByteView(value, value_size)));
        });
    nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, on_close);
    nghttp2_session_client_new(&session, callbacks, &exchange);
    nghttp2_session_callbacks_del(callbacks);
  }
  return {session, nghttp2_session_del};
}

/// nghttp2 copies the texts and does not change them.
nghttp2_nv header(std::string_view name, std::string_view value) {
  const auto bytes = [](std::string_view text) {
    return const_cast<std::uint8_t*>(bytes_of(text).data());  // NOLINT(*-const-cast)
  };
  return {bytes(name), bytes(value), name.size(), value.size(), NGHTTP2_NV_FLAG_NONE};
}

bool submit(nghttp2_session* session, const std::string& method) {
  const std::array headers{header(":method", "POST"),
                           header(":scheme", "http"),
                           header(":path", method),
                           header(":authority", "localhost"),
                           header("content-type", "application/grpc"),
                           header("te", "trailers")};
  const nghttp2_data_provider request{
      {}, [](auto*, auto, auto* data, auto size, auto* flags, auto*, void*) {
        return write_empty_message(data, size, flags);
      }};
  return nghttp2_submit_settings(session, NGHTTP2_FLAG_NONE, nullptr, 0) == 0 &&
         nghttp2_submit_request(session, nullptr, headers.data(), headers.size(), &request,
                                nullptr) > 0;
}

/// Returns why the exchange failed, or an empty string.
std::string run(nghttp2_session* session, Exchange& exchange, SteadyClock::time_point end) {
  while (!exchange.is_over) {
    int code = nghttp2_session_send(session);
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(end - SteadyClock::now());
    if (left.count() <= 0) return "no response in time";
    pollfd ready{exchange.socket, POLLIN, 0};
    if (code == 0 && ::poll(&ready, 1, static_cast<int>(left.count())) > 0)
      code = nghttp2_session_recv(session);
    if (code != 0 && !exchange.is_over) return nghttp2_strerror(code);
  }
  if (exchange.status["grpc-status"] == "0") return {};
  constexpr std::size_t shown_bytes = 200;
  return sanitise(utf8_prefix(
      "gRPC status " + exchange.status["grpc-status"] + " " + exchange.status["grpc-message"],
      shown_bytes));
}

bool is_one_message(std::string_view body) {
  if (body.size() < prefix_size || body.front() != 0) return false;
  std::size_t size = 0;
  for (const Byte byte : bytes_of(body.substr(1, prefix_size - 1)))
    size = (size << 8U) | byte;
  return size == body.size() - prefix_size;
}

}  // namespace

Outcome<std::string> call_grpc(const std::string& socket, const std::string& method,
                               Millis timeout) {
  const auto failed = [&](const std::string& why) {
    return refuse(errc::permits_kubelet, socket, why);
  };
  const Outcome<sockaddr_un> address = net::unix_address(socket);
  if (!address) return failed("the path is too long");
  const net::Descriptor connection = net::connect_unix(*address);
  if (!connection.is_open()) return failed(net::os_error_text());
  Exchange exchange{connection.get()};
  const Session session = open_session(exchange);
  if (!session || !submit(session.get(), method)) return failed("out of memory");
  const std::string problem =
      run(session.get(), exchange, SteadyClock::now() + std::chrono::milliseconds(timeout.value));
  if (!problem.empty()) return failed(problem);
  if (!is_one_message(exchange.body)) return failed("the response is malformed");
  return exchange.body.substr(prefix_size);
}

}  // namespace daymark::permits
