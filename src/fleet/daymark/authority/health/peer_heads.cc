#include <fmt/format.h>

#include "daymark/authority/health/peer_heads_internal.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/ports.h"
#include "daymark/net/url.h"

namespace daymark::authority {

Outcome<std::string> fetch_peer_head(const std::string& peer_url, const std::string& origin,
                                     const net::HttpLimits& limits) {
  constexpr std::size_t short_id_digits = 16;
  const std::string hash = to_hex(crypto::sha256(bytes_of(origin)));
  std::string url = net::join_url(peer_url, hash + "/checkpoint");
  DAYMARK_TRY(net::HttpResponse answer, net::http_get(url, limits));
  if (answer.status == 404) {
    url =
        net::join_url(peer_url, fmt::format("log/{}/checkpoint", hash.substr(0, short_id_digits)));
    DAYMARK_TRY(answer, net::http_get(url, limits));
  }
  return net::body_of(std::move(answer), url);
}

}  // namespace daymark::authority
