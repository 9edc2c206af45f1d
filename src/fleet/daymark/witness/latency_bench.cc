#include "daymark/witness/latency_bench.h"

#include <algorithm>
#include <utility>

#include "daymark/net/http/http_client.h"
#include "daymark/net/witness_client.h"

namespace daymark::witness {

namespace {

/// Asks each witness for its verifier key.
Outcome<std::vector<net::WitnessPeer>> discover_witnesses(std::span<const std::string> urls) {
  std::vector<net::WitnessPeer> out;
  for (const std::string& url : urls) {
    DAYMARK_TRY(net::HttpResponse answer, net::http_get(url + "/vkey"));
    DAYMARK_TRY(std::string vkey, net::body_of(std::move(answer), url));
    while (vkey.ends_with('\n'))
      vkey.pop_back();
    out.push_back({url, vkey});
  }
  return out;
}

Outcome<std::string> gather_cosignatures(const std::vector<net::WitnessPeer>& peers,
                                         const tlog::LogStore& log, TreeSize known,
                                         const std::string& head) {
  const auto consistency = [&log](TreeSize older, TreeSize newer) {
    return log.consistency_path(older, newer);
  };
  std::string out = head;
  for (const net::WitnessPeer& peer : peers) {
    DAYMARK_TRY(const std::string cosigned,
                net::request_cosignature(peer, {head, known, consistency}));
    out += net::added_signatures(head, cosigned);
  }
  return out;
}

}  // namespace

Outcome<std::vector<double>> measure_proof_latency(const std::string& directory,
                                                   const tlog::NoteSigner& signer,
                                                   std::span<const std::string> witness_urls,
                                                   const tlog::LatencyOptions& options) {
  DAYMARK_TRY(const auto peers, discover_witnesses(witness_urls));
  DAYMARK_TRY(tlog::LogStore log, tlog::LogStore::create(directory, signer));
  TreeSize known;
  const auto cosign = [&](const tlog::LogStore& store,
                          const std::string& head) -> Outcome<std::string> {
    DAYMARK_TRY(std::string cosigned, gather_cosignatures(peers, store, known, head));
    known = store.signed_size();
    return cosigned;
  };
  DAYMARK_TRY(std::vector<double> times, tlog::bench_latency(log, options, cosign));
  std::ranges::sort(times);
  return times;
}

}  // namespace daymark::witness
