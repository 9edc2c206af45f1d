#include "daymark/authority/routes/browser_front.h"

#include "daymark/authority/access/key_login.h"
#include "daymark/authority/protocol/error_status.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"

namespace daymark::authority {

namespace {

constexpr std::size_t console_size_max = 16UL << 20;

/// The policy that the page carries for its saved form, with the hashes of its script and style.
std::string_view policy_in(std::string_view page) {
  constexpr std::string_view before = R"(http-equiv="Content-Security-Policy" content=")";
  const std::size_t at = page.find(before);
  if (at == std::string_view::npos) return "default-src 'none'";
  page.remove_prefix(at + before.size());
  return page.substr(0, page.find_first_of("\"\r\n"));
}

net::HttpResponse console_page(const std::string& file) {
  Outcome<std::string> page = read_text(file, console_size_max);
  if (!page) {
    return error_response(
        Failure(errc::authority_not_found, "GET /",
                "The web console is not installed here. Build it with script/console."));
  }
  // Both policies hold (CSP3 §8.1): the served page reaches this server alone.
  std::string policies =
      std::string(policy_in(*page)) + ", connect-src 'self'; frame-ancestors 'none'";
  return {.status = 200,
          .content_type = "text/html; charset=utf-8",
          .body = *std::move(page),
          .headers = {{"Content-Security-Policy", std::move(policies)},
                      {"Cross-Origin-Opener-Policy", "same-origin"},
                      {"Cache-Control", "no-cache"}}};
}

}  // namespace

net::HttpResponse BrowserFront::handle(const net::HttpRequest& request) const {
  if (request.method == "GET" && request.path == "/") return console_page(page_file_);
  if (net::header_of(request.headers, "Origin") != "null") return routes_(request);
  net::HttpResponse out = answer_saved_page(request);
  out.headers.push_back({"Access-Control-Allow-Origin", "null"});
  return out;
}

/// A file's origin is "null", and any site can give a frame that origin. So it needs a credential
/// for the public routes too: on loopback they are public to this machine, not to the web.
net::HttpResponse BrowserFront::answer_saved_page(const net::HttpRequest& request) const {
  if (request.method == "OPTIONS") {
    net::HttpResponse out;
    out.headers = {{"Access-Control-Allow-Headers", "Authorization, Content-Type"},
                   {"Access-Control-Max-Age", "600"}};
    return out;
  }
  if (const auto login = key_login_in(request)) return answer_party(request, *login);
  // A key login names the fleet, so a party first needs the charter whose fingerprint it knows.
  if (request.method == "GET" && request.path == "/charter") {
    net::HttpResponse out = routes_(request);
    const std::string fingerprint = to_hex(crypto::sha256(bytes_of(out.body)));
    if (net::query_value(request.query, "hash") == fingerprint) return out;
  }
  constexpr Roles people = Role::admin | Role::fleet_operator | Role::signer | Role::auditor;
  const Outcome<Caller> caller = door_.admit(request, people);
  return caller ? routes_(request) : error_response(caller.error());
}

net::HttpResponse BrowserFront::answer_party(const net::HttpRequest& request,
                                             std::string_view login) const {
  net::HttpResponse in_force = routes_({"GET", "/charter", {}, {}, {}, request.peer});
  if (in_force.status != 200) return in_force;
  const auto charter = about(order::parse_charter(bytes_of(in_force.body)), "charter");
  if (!charter) return error_response(charter.error());
  // Every party may call /proposals. The route itself decides whether this one may call it.
  const Outcome<Caller> caller = admit_key_login(login, "/proposals", *charter, clock_->now());
  return caller ? routes_(request) : error_response(caller.error());
}

}  // namespace daymark::authority
