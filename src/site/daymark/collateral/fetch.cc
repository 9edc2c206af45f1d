#include "daymark/collateral/fetch.h"

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/collateral/downloads_internal.h"
#include "daymark/crypto/ports.h"
#include "daymark/evidence/cvm/errors.h"
#include "daymark/evidence/verify.h"
#include "daymark/net/http/retry.h"
#include "daymark/net/url.h"

namespace daymark::collateral {

namespace {

Outcome<Download> download_of(Outcome<net::HttpResponse> response, const std::string& url) {
  if (!response) return std::unexpected(response.error());
  DAYMARK_TRY(std::string body, net::body_of(*response, url));
  return Download{url, std::move(body), std::move(response->headers)};
}

}  // namespace

cvm::Collateral Download::parse() const {
  cvm::Collateral out;
  if (!out.add(url, bytes_of(body))) return {};
  return out;
}

std::unexpected<Failure> Download::reject(std::string detail) const {
  return refuse(errc::fetch_response, url, std::move(detail));
}

Outcome<Download> Downloads::request(const Service& service, const std::string& path,
                                     const net::HttpContent& content) {
  // Not every vendor or mirror is known to support TLS 1.3.
  const net::HttpCall call{
      .method = content.body.empty() ? "GET" : "POST",
      .url = path.empty() ? service.url : net::join_url(service.url, path),
      .content = content,
      .limits = {.connect_timeout = seconds(15), .answer_max = cvm::collateral_file_max},
      .accepts_tls12 = true};
  const std::string key = call.url + " " + std::string(content.body);
  if (!responses_.contains(key)) responses_.emplace(key, send(service, call));
  return responses_.at(key);
}

Outcome<Download> Downloads::send(const Service& service, const net::HttpCall& call) {
  constexpr unsigned attempts = 5;
  constexpr unsigned outages_max = 3;
  ServiceState& state = states_[&service];
  if (state.abandoned) return std::unexpected(*state.abandoned);
  // An OCSP request changes nothing, so it may be repeated like a GET.
  Outcome<net::HttpResponse> response =
      net::send_with_retries("GET", [&] { return context_.send(call, service.access); },
                             {attempts, minutes(1), context_.pause});
  const bool is_limited = response && response->status == 429;
  state.outages = !response || net::is_worth_repeating("GET", response) ? state.outages + 1 : 0;
  if (response && response->status != 200) {
    // An error page could repeat the key.
    if (!service.access.bearer.empty()) response->body = "with the given service key";
    if (const auto wait = net::retry_after(*response, context_.now))
      response = net::text_response(response->status, "Try again in " + to_words(*wait));
  }
  Outcome<Download> out = download_of(std::move(response), call.url);
  if (is_limited || state.outages == outages_max)
    state.abandoned.emplace(out.error().error, service.url, out.error().detail);
  return out;
}

Outcome<Document> Downloads::request_crl(const Service& service, const std::string& path,
                                         const cvm::Signer& issuer) {
  DAYMARK_TRY(const Download response, request(service, path));
  const cvm::Collateral found = response.parse();
  for (const cvm::RevocationList& list : found.revocation_lists) {
    if (issuer.issued(list))
      return Document{std::string(text_of(*list.der)), "der", list.valid_until};
  }
  return response.reject();
}

void Downloads::save(const std::string& name, const Outcome<Document>& document) {
  if (!document) {
    add_missing(name, document.error());
    return;
  }
  const ByteView content = bytes_of(document->content);
  const std::string file =
      fmt::format("{}-{:.16}.{}", name, to_hex(crypto::sha256(content)), document->extension);
  if (!saved_.insert(name).second) return;
  if (const Outcome<void> written = context_.write(file, content)) {
    report_.fetched.push_back({name, file, {document->valid_until.value / 1000 * 1000}});
  } else {
    add_missing(name, written.error());
  }
}

void Downloads::add_missing(const std::string& name, Failure reason) {
  if (missing_.insert(name).second) report_.missing.push_back({name, std::move(reason)});
}

namespace {

Result<void> fetch_for_quote(const cvm::EvidenceGroup& group, const cvm::VendorRoots& roots,
                             Downloads& downloads) {
  if (group.platform == cvm::Platform::tdx) return fetch_intel(group.quote, roots.intel, downloads);
  if (group.platform == cvm::Platform::snp) return fetch_amd(group, roots, downloads);
  return group.quote_path.empty() ? ok() : fail(errc::cvm_unreadable);
}

Outcome<void> fetch_for_file(const std::string& file, const VendorTrust& trust,
                             Downloads& downloads) {
  DAYMARK_TRY(auto content, downloads.context().read(file));
  DAYMARK_TRY(const cvm::FoundAnswer found,
              cvm::find_answer(file, evidence::unwrapped(std::move(content))));
  if (found.groups.empty()) return refuse(errc::fetch_no_evidence, {});
  for (const cvm::EvidenceGroup& group : found.groups) {
    if (const auto done = fetch_for_quote(group, trust.roots, downloads); !done)
      downloads.add_missing(group.quote_path, done.error());
    for (const cvm::DeviceReport& device : group.devices) {
      if (const auto done = fetch_nvidia(device.item, trust, downloads); !done)
        downloads.add_missing(device.name, done.error());
    }
  }
  return {};
}

}  // namespace

Result<FetchReport> fetch_collateral(std::span<const std::string> files,
                                     const FetchContext& context) {
  DAYMARK_TRY(auto roots, cvm::VendorRoots::built_in());
  DAYMARK_TRY(auto reports, evidence::NvidiaVerifier::create());
  DAYMARK_TRY(auto chains, evidence::ChainVerifier::create());
  DAYMARK_TRY(auto rims, evidence::RimVerifier::create());
  const VendorTrust trust{std::move(roots), std::move(reports), std::move(chains), std::move(rims)};
  Downloads downloads(context);
  for (const std::string& file : files) {
    if (const auto done = fetch_for_file(file, trust, downloads); !done)
      downloads.add_missing(file, {done.error().error, {}, done.error().detail});
  }
  return downloads.report();
}

}  // namespace daymark::collateral
