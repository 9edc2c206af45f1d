#include "daymark/net/log_client.h"

#include <algorithm>

#include "daymark/net/errors.h"
#include "daymark/net/http/gzip_internal.h"
#include "daymark/net/http/retry.h"
#include "daymark/net/url.h"
#include "daymark/tlog/tiles.h"

namespace daymark::net {

namespace {

constexpr std::size_t bundle_max = tlog::tile_width * (tlog::log_entry_max + 2);

struct LogPeer {
  const std::string& url;
  const TlsTrust& trust;
};

struct Bundle {
  std::string url;
  std::string content;
  unsigned width = 0;
};

Outcome<HttpResponse> get_log_file(const std::string& url, const HttpAccess& access,
                                   const HttpLimits& limits) {
  return send_with_retries("GET", [&] { return http_get(url, access, limits); });
}

/// A log may compress what it serves without being asked (C2SP tlog-tiles).
Outcome<std::string> file_in(HttpResponse response, const std::string& url,
                             const HttpLimits& limits) {
  const bool is_packed =
      response.status == 200 && header_of(response.headers, "Content-Encoding") == "gzip";
  if (!is_packed) return body_of(std::move(response), url);
  return about(internal::gunzip(response.body, limits.answer_max), url);
}

/// The bundle `index` of a tree of `size` leaves, or the full one where the partial one is gone.
Outcome<Bundle> fetch_bundle(const LogPeer& log, std::uint64_t index, TreeSize size,
                             const HttpLimits& limits) {
  const HttpAccess access{{}, log.trust};
  const std::uint64_t left = size.value - index * tlog::tile_width;
  tlog::TileId tile{true, 0, index,
                    static_cast<unsigned>(std::min<std::uint64_t>(left, tlog::tile_width))};
  std::string url = join_url(log.url, tlog::tile_path(tile));
  DAYMARK_TRY(HttpResponse response, get_log_file(url, access, limits));
  if (response.status == 404 && tile.width < tlog::tile_width) {
    tile.width = tlog::tile_width;
    url = join_url(log.url, tlog::tile_path(tile));
    DAYMARK_TRY(response, get_log_file(url, access, limits));
  }
  DAYMARK_TRY(std::string content, file_in(std::move(response), url, limits));
  return Bundle{std::move(url), std::move(content), tile.width};
}

}  // namespace

Outcome<std::string> fetch_checkpoint(const std::string& log_url, const HttpLimits& limits) {
  return fetch_checkpoint(log_url, limits, {});
}

Outcome<std::string> fetch_checkpoint(const std::string& log_url, const HttpLimits& limits,
                                      const TlsTrust& trust) {
  const std::string url = join_url(log_url, "checkpoint");
  DAYMARK_TRY(HttpResponse response, get_log_file(url, {{}, trust}, limits));
  return file_in(std::move(response), url, limits);
}

Outcome<std::vector<std::vector<Byte>>> fetch_entries(const std::string& log_url, EntryRange range,
                                                      const HttpLimits& limits,
                                                      const TlsTrust& trust) {
  HttpLimits bounded = limits;
  bounded.answer_max = bundle_max;
  std::vector<std::vector<Byte>> out;
  std::size_t total = 0;
  for (std::uint64_t at = range.from.value; at < range.to.value;) {
    const std::uint64_t index = at / tlog::tile_width;
    DAYMARK_TRY(const Bundle bundle, fetch_bundle({log_url, trust}, index, range.to, bounded));
    total += bundle.content.size();
    if (total > fetch_max) return refuse(errc::net_answer_too_large, bundle.url);
    DAYMARK_TRY(const std::vector<ByteView> entries,
                about(tlog::parse_bundle(bytes_of(bundle.content), bundle.width), bundle.url));
    const std::uint64_t start = index * tlog::tile_width;
    for (; at < range.to.value && at - start < entries.size(); ++at) {
      const ByteView entry = entries[at - start];
      out.emplace_back(entry.begin(), entry.end());
    }
  }
  return out;
}

}  // namespace daymark::net
