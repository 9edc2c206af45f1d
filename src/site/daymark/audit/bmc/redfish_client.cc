#include "daymark/audit/bmc/redfish_client.h"

#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include "daymark/audit/bmc/errors.h"
#include "daymark/audit/inspection/beacon_timing.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/retry.h"

namespace daymark::bmc {

using nlohmann::json;

namespace {

constexpr std::size_t resource_size_max = 256UL << 10;
/// The limit for both the members and the pages of a collection.
constexpr std::size_t collection_size_max = 256;
constexpr int redirects_max = 4;
constexpr Millis logout_timeout = seconds(5);
constexpr Millis poll_interval_min{100};
/// A DGX H100 asks for 30 seconds between polls, and ends a session that is idle for as long.
constexpr Millis poll_interval_max = seconds(10);
/// A tray that stays unreachable must not use up the time for the other resources.
constexpr int gateway_retries_max = 4;

const json* find_at(const json& resource, std::string_view pointer) {
  const json* out = &resource;
  while (!pointer.empty()) {
    const std::string_view name = pointer.substr(1, pointer.find('/', 1) - 1);
    const auto found = out->find(name);
    if (found == out->end()) return nullptr;
    out = &*found;
    pointer.remove_prefix(name.size() + 1);
  }
  return out;
}

/// Makes a text from the BMC fit for an error message.
std::string excerpt_of(std::string_view text) {
  return sanitise(utf8_prefix(text, 200));
}

/// Removes the scheme, host and fragment of a link.
Outcome<std::string> path_of_link(std::string_view uri) {
  std::string_view path = uri.substr(0, uri.find('#'));
  if (const std::size_t slash = path.find('/');
      slash != std::string_view::npos && path.substr(slash).starts_with("//"))
    path.remove_prefix(std::min(path.find('/', slash + 2), path.size()));
  if (!path.starts_with("/redfish/") || !is_printable_ascii(path)) {
    return refuse(errc::redfish_malformed, excerpt_of(uri),
                  "a link is missing or leads outside /redfish");
  }
  return std::string(path);
}

/// Returns null if the body is not a JSON object.
json resource_in(const net::HttpResponse& response) {
  auto out = parse_json(response.body);
  return out && out->is_object() ? *std::move(out) : json();
}

Outcome<void> check_success(const net::HttpResponse& response, const std::string& uri) {
  if (response.status / 100 == 2) return {};
  const std::string message = excerpt_of(text_at(resource_in(response), "/error/message"));
  return refuse(errc::redfish_status, excerpt_of(uri),
                std::string(trim(fmt::format("HTTP {} {}", response.status, message))));
}

/// The general network errors give advice for Daymark's own servers.
Failure as_bmc_failure(Failure failure) {
  const Errc code = failure.error.code;
  if (code == errc::net_timeout) return {errc::bmc_timeout, ""};
  if (code == errc::net_tls_certificate) return {errc::bmc_certificate, ""};
  if (code == errc::net_tls_pin) return {errc::bmc_pin, ""};
  if (code == errc::net_tls_handshake) return {errc::bmc_handshake, "", failure.detail};
  return failure;
}

/// NVIDIA's BMCs add the URI of the result to the headers that a task has recorded.
std::string result_uri_of(const json& task, const std::string& location) {
  constexpr std::string_view name = "Location:";
  std::string out = location.empty() ? text_at(task, "/TaskMonitor") : location;
  for (const json& one : array_at(task, "/Payload/HttpHeaders")) {
    const std::string header = text_at(one, "");
    if (starts_with_ignore_case(header, name))
      out = trim(std::string_view(header).substr(name.size()));
  }
  return out;
}

bool is_redirect(std::string_view method, unsigned status) {
  return status == 307 || status == 308 || (status / 100 == 3 && method == "GET");
}

bool is_final_task_state(std::string_view state) {
  // "Aborted" is not in the Task schema, but NVIDIA's bmcweb uses it.
  constexpr std::array<std::string_view, 5> states{"Completed", "Killed", "Cancelled", "Exception",
                                                   "Aborted"};
  return std::ranges::count(states, state) > 0;
}

}  // namespace

std::string text_at(const json& resource, std::string_view pointer) {
  const json* const found = find_at(resource, pointer);
  return found != nullptr && found->is_string() ? found->get<std::string>() : "";
}

json array_at(const json& resource, std::string_view pointer) {
  const json* const found = find_at(resource, pointer);
  return found != nullptr && found->is_array() ? *found : json::array();
}

bool is_not_offered(const Failure& failure) {
  constexpr std::array<std::string_view, 4> statuses{"HTTP 400", "HTTP 404", "HTTP 405",
                                                     "HTTP 501"};
  return failure.error.code == errc::redfish_status &&
         std::ranges::any_of(statuses,
                             [&](std::string_view one) { return failure.detail.starts_with(one); });
}

RedfishClient::RedfishClient(std::string origin, Millis timeout, RedfishEnvironment environment)
    : origin_(std::move(origin)),
      environment_(std::move(environment)),
      deadline_(environment_.clock.tick() + timeout) {}

RedfishClient::~RedfishClient() {
  if (session_.empty()) return;
  deadline_ = environment_.clock.tick() + logout_timeout;
  std::ignore = send("DELETE", session_);  // If this fails, the BMC expires the session.
}

Outcome<json> RedfishClient::log_in(const Credentials& credentials) {
  DAYMARK_TRY(json root, get("/redfish/v1/"));
  sessions_ = text_at(root, "/Links/Sessions/@odata.id");
  credentials_ = credentials;
  DAYMARK_CHECK(open_session());
  return root;
}

Outcome<void> RedfishClient::open_session() {
  has_session_worked_ = false;
  // If one resource refused a valid session, that session would stay open.
  if (!session_.empty()) std::ignore = send("DELETE", std::exchange(session_, {}));
  std::erase_if(headers_, [](const net::HttpHeader& one) { return one.name == "X-Auth-Token"; });
  const json login{{"UserName", credentials_.user}, {"Password", credentials_.password}};
  DAYMARK_TRY(net::HttpResponse response, send("POST", sessions_, print_json(login)));
  if (response.status == 401 || response.status == 403) return refuse(errc::bmc_login, "");
  const json session = resource_in(response);
  response.body.clear();  // A Redfish error message can quote the password.
  DAYMARK_CHECK(check_success(response, sessions_));
  const std::string token(net::header_of(response.headers, "X-Auth-Token"));
  if (token.empty())
    return refuse(errc::redfish_malformed, excerpt_of(sessions_), "X-Auth-Token is missing");
  headers_.push_back({"X-Auth-Token", token});
  session_ = net::header_of(response.headers, "Location");
  if (session_.empty()) session_ = text_at(session, "/@odata.id");
  return {};
}

Outcome<net::HttpResponse> RedfishClient::send_in_session(std::string_view method,
                                                          const std::string& uri,
                                                          const std::string& body) {
  Outcome<net::HttpResponse> out = send(method, uri, body);
  if (out && out->status == 401 && has_session_worked_) {
    DAYMARK_CHECK(open_session());
    out = send(method, uri, body);
  }
  if (out && out->status / 100 == 2 && !session_.empty()) has_session_worked_ = true;
  return out;
}

Outcome<json> RedfishClient::get(const std::string& uri) {
  DAYMARK_TRY(const net::HttpResponse response, send_in_session("GET", uri));
  DAYMARK_CHECK(check_success(response, uri));
  json out = resource_in(response);
  if (out.is_null())
    return refuse(errc::redfish_malformed, excerpt_of(uri), "it is not a JSON object");
  return out;
}

Outcome<std::vector<std::string>> RedfishClient::members(const std::string& collection) {
  std::vector<std::string> out;
  std::string next = collection;
  for (std::size_t pages = 0; pages < collection_size_max; ++pages) {
    DAYMARK_TRY(const json page, get(next));
    const json listed = array_at(page, "/Members");
    if (listed.size() > collection_size_max) break;
    for (const json& member : listed) {
      std::string uri = text_at(member, "/@odata.id");
      if (std::ranges::count(out, uri) == 0) out.push_back(std::move(uri));
    }
    if (out.size() > collection_size_max) break;
    const std::string current = std::exchange(next, text_at(page, "/Members@odata.nextLink"));
    // The last page may link to itself.
    const bool is_complete = page.value("Members@odata.count", json()) == out.size();
    if (next.empty() || (next == current && is_complete)) return out;
  }
  return refuse(
      errc::redfish_malformed, excerpt_of(collection),
      fmt::format("the collection has more than {} members or pages", collection_size_max));
}

Outcome<Operation> RedfishClient::start(const std::string& action, const json& parameters) {
  DAYMARK_TRY(const net::HttpResponse response,
              send_in_session("POST", action, print_json(parameters)));
  DAYMARK_CHECK(check_success(response, action));
  return advance({}, response);
}

Outcome<Operation> RedfishClient::poll(const Operation& operation) {
  sleep_until(operation.due);
  DAYMARK_TRY(const net::HttpResponse response, send_in_session("GET", operation.next));
  // A BMC may delete the monitor of a finished task, and keep the task.
  if ((response.status == 404 || response.status == 410) && !operation.task.empty())
    return Operation{{}, operation.task, {}, {}};
  DAYMARK_CHECK(check_success(response, operation.next));
  return advance(operation, response);
}

/// DSP0266, "Asynchronous operations": a task monitor returns 202 until it has the action's
/// response. Real BMCs also return the Task itself, or only the location of the response.
Outcome<Operation> RedfishClient::advance(Operation operation,
                                          const net::HttpResponse& response) const {
  json body = resource_in(response);
  const std::string state = text_at(body, "/TaskState");
  const std::string location(net::header_of(response.headers, "Location"));
  const TickMillis soon = environment_.clock.tick() + poll_interval_min;
  if (is_final_task_state(state)) {
    const std::string result = result_uri_of(body, location);
    if (state != "Completed" || result.empty() || result == operation.next)
      return refuse(errc::redfish_task, "", state);
    return Operation{{}, result, {}, soon};
  }
  if (response.status == 202 || !state.empty()) {
    if (!state.empty()) operation.task = text_at(body, "/@odata.id");
    if (!location.empty()) operation.next = location;
    if (operation.next.empty()) operation.next = operation.task;
    operation.due = retry_time(response);
    return operation;
  }
  if (!body.empty()) return Operation{std::move(body), {}, {}, {}};
  if (location.empty() && operation.task.empty()) return refuse(errc::redfish_task, "");
  return Operation{{}, location.empty() ? operation.task : location, {}, soon};
}

Outcome<net::HttpResponse> RedfishClient::send_once(std::string_view method,
                                                    const std::string& path,
                                                    const std::string& body) {
  const Millis left = time_left();
  if (left.value <= 0) return refuse(errc::bmc_timeout, "");
  auto out = environment_.send({.method = method,
                                .url = origin_ + path,
                                .content = {body, "application/json"},
                                .limits = {left, left, resource_size_max},
                                .headers = headers_,
                                .accepts_tls12 = true,
                                .pin_needs_no_dates = true});
  if (!out) return std::unexpected(as_bmc_failure(out.error()));
  return out;
}

/// Follows redirects, and repeats the request while the BMC says that it is busy.
Outcome<net::HttpResponse> RedfishClient::send(std::string_view method, const std::string& uri,
                                               const std::string& body) {
  DAYMARK_TRY(std::string path, path_of_link(uri));
  int gateway_errors = 0;
  for (int redirects = 0;;) {
    Outcome<net::HttpResponse> out = send_once(method, path, body);
    // The BMC may have closed an idle connection just as the request left.
    if (!out && net::is_worth_repeating(method, out)) out = send_once(method, path, body);
    if (!out) return out;
    const unsigned status = out->status;
    if ((status == 502 || status == 504) && gateway_errors++ == gateway_retries_max) return out;
    if (is_redirect(method, status) && redirects++ < redirects_max) {
      DAYMARK_TRY(path, path_of_link(net::header_of(out->headers, "Location")));
    } else if (status == 503 || net::is_worth_repeating(method, out)) {
      sleep_until(retry_time(*out));
      if (environment_.clock.tick() >= deadline_) return out;
    } else {
      return out;
    }
  }
}

/// Follows Retry-After, but keeps half of the remaining time for the requests that follow.
TickMillis RedfishClient::retry_time(const net::HttpResponse& response) const {
  const Millis wait = net::retry_after(response, environment_.clock.now()).value_or(seconds(1));
  const TickMillis now = environment_.clock.tick();
  return now + std::max(poll_interval_min,
                        std::min({wait, poll_interval_max, Millis{(deadline_ - now).value / 2}}));
}

void RedfishClient::sleep_until(TickMillis time) const {
  const Millis span = time - environment_.clock.tick();
  if (span.value > 0) environment_.sleep(span);
}

RedfishClient client_for(const Bmc& bmc, const std::string& ca_file, Millis timeout, Clock& clock) {
  const auto connection = std::make_shared<net::HttpConnection>(
      net::HttpAccess{.bearer = {}, .trust = {bmc.pin.empty() ? ca_file : "", bmc.pin}});
  const auto send = [connection](const net::HttpCall& call) { return connection->send(call); };
  return {bmc.origin, timeout, {send, clock, inspection::sleep_for}};
}

}  // namespace daymark::bmc
