// A client for the parts of the Redfish specification (DMTF DSP0266) that attestation needs:
// sessions, paged collections and actions that run as tasks.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "daymark/audit/bmc/bmc_list.h"
#include "daymark/base/time.h"
#include "daymark/net/http/http_connection.h"

namespace daymark::bmc {

/// Returns the string at a JSON pointer, or "" if there is none.
[[nodiscard]] std::string text_at(const nlohmann::json& resource, std::string_view pointer);

/// Returns the array at a JSON pointer, or an empty one.
[[nodiscard]] nlohmann::json array_at(const nlohmann::json& resource, std::string_view pointer);

/// True if the BMC said that it has no such resource.
[[nodiscard]] bool is_not_offered(const Failure& failure);

struct RedfishEnvironment {
  std::function<Outcome<net::HttpResponse>(const net::HttpCall&)> send;
  Clock& clock;
  std::function<void(Millis)> sleep;
};

/// An action that was started. It is still running until it has a result.
struct Operation {
  std::optional<nlohmann::json> result;
  std::string next;  ///< The URI to poll.
  std::string task;  ///< The URI of its Task resource, if that is known and not yet polled.
  TickMillis due;    ///< When the BMC wants to be polled.
};

/// Sends requests only to `origin`, whichever host a link or redirect names, so the session token
/// goes nowhere else. After `timeout`, every call fails with errc::bmc_timeout. Other errors:
/// errc::bmc_*, errc::redfish_* and those of net::HttpConnection. Not thread-safe.
class RedfishClient {
 public:
  RedfishClient(std::string origin, Millis timeout, RedfishEnvironment environment);
  RedfishClient(const RedfishClient&) = delete;
  RedfishClient& operator=(const RedfishClient&) = delete;
  RedfishClient(RedfishClient&&) = delete;
  RedfishClient& operator=(RedfishClient&&) = delete;
  /// Logs out, even after the timeout, because a BMC has room for only a few sessions.
  ~RedfishClient();

  /// Creates a session and returns the service root. A rejected password is not sent again. If the
  /// BMC later ends a session that has worked, the client logs in again.
  [[nodiscard]] Outcome<nlohmann::json> log_in(const Credentials& credentials);

  [[nodiscard]] Outcome<nlohmann::json> get(const std::string& uri);

  /// Returns the URIs on all pages of a collection, without repetitions.
  [[nodiscard]] Outcome<std::vector<std::string>> members(const std::string& collection);

  [[nodiscard]] Outcome<Operation> start(const std::string& action,
                                         const nlohmann::json& parameters);

  /// Waits until the operation is due, and asks for its state once.
  [[nodiscard]] Outcome<Operation> poll(const Operation& operation);

  [[nodiscard]] Millis time_left() const { return deadline_ - environment_.clock.tick(); }

 private:
  [[nodiscard]] Outcome<void> open_session();
  [[nodiscard]] Outcome<net::HttpResponse> send_in_session(std::string_view method,
                                                           const std::string& uri,
                                                           const std::string& body = {});
  [[nodiscard]] Outcome<net::HttpResponse> send_once(std::string_view method,
                                                     const std::string& path,
                                                     const std::string& body);
  [[nodiscard]] Outcome<net::HttpResponse> send(std::string_view method, const std::string& uri,
                                                const std::string& body = {});
  [[nodiscard]] Outcome<Operation> advance(Operation operation,
                                           const net::HttpResponse& response) const;
  [[nodiscard]] TickMillis retry_time(const net::HttpResponse& response) const;
  void sleep_until(TickMillis time) const;

  std::string origin_;
  RedfishEnvironment environment_;
  TickMillis deadline_;
  std::vector<net::HttpHeader> headers_{{"Accept", "application/json"}, {"OData-Version", "4.0"}};
  std::string session_;
  std::string sessions_;  ///< The collection in which sessions are created.
  Credentials credentials_;
  bool has_session_worked_ = false;
};

/// Returns a client with a connection of its own. `ca_file` verifies a BMC that has no pin.
[[nodiscard]] RedfishClient client_for(const Bmc& bmc, const std::string& ca_file, Millis timeout,
                                       Clock& clock);

}  // namespace daymark::bmc
