#include "daymark/watch/destinations.h"

#include <thread>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/retry.h"
#include "daymark/os/supervisor/process.h"

namespace daymark::watch {

namespace {

using Json = nlohmann::json;

std::string headline_of(const Json& notification) {
  return (notification["status"] == "resolved" ? "Resolved: " : "") +
         text_field(notification, "summary");
}

Outcome<void> wait_for_exit(supervisor::Process& process, Millis timeout, const std::string& log) {
  SystemClock clock;
  const TickMillis deadline = clock.tick() + timeout;
  while (clock.tick() < deadline) {
    const std::optional<int> status = process.ended();
    if (status == 0) return {};
    if (status) {
      return refuse(
          errc::usage_wrong, "--command",
          fmt::format("The notification command exited with status {}. Its output is in {}.",
                      *status, log));
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  return refuse(errc::usage_wrong, "--command",
                "The notification command did not exit within " + to_words(timeout) + ".");
}

/// The body of POST /api/v2/alerts of Alertmanager. `now` is the real time, because the receiver
/// compares the alerts' times with its own clock.
Json alerts_of(const Json& notification, const std::string& fleet, UnixMillis now) {
  // Alertmanager takes an alert to be resolved at its end, so a condition gets a distant one.
  UnixMillis end = now + (notification["lasts"] == true ? days(400) : hours(1));
  if (notification["status"] == "resolved") end = now;
  Json alert{{"labels", {{"alertname", "DaymarkEvent"}, {"fleet", fleet}}},
             {"startsAt", to_rfc3339(now)},
             {"endsAt", to_rfc3339(end)}};
  for (const char* const name : {"kind", "subject", "severity", "revision"})
    alert["labels"][name] = text_field(notification, name);
  for (const char* const name : {"status", "summary", "action", "deadline"})
    alert["annotations"][name] = text_field(notification, name);
  Json out = Json::array({alert});
  if (!notification.contains("replaces")) return out;
  // Alertmanager notifies again only if the labels differ, so each revision is an alert of its own.
  alert["labels"]["revision"] = text_field(notification, "replaces");
  alert["annotations"]["status"] = "resolved";
  alert["endsAt"] = alert["startsAt"];
  out.push_back(std::move(alert));
  return out;
}

}  // namespace

std::string notification_text(const Json& notification) {
  std::string out = headline_of(notification) + "\n";
  if (notification["status"] == "resolved") return out;
  if (const std::string action = text_field(notification, "action"); !action.empty())
    out += "  " + action + "\n";
  return out;
}

Deliver webhook_destination(std::string url, net::HttpAccess access, std::string fleet) {
  return [url = std::move(url), access = std::move(access),
          fleet = std::move(fleet)](const Json& notification) -> Outcome<void> {
    const std::string body = print_json(alerts_of(notification, fleet, SystemClock().now()));
    const Outcome<net::HttpResponse> response = net::send_with_retries(
        "POST", [&] { return net::http_post(url, {body, "application/json"}, access, {}); });
    if (!response) return refuse(response.error().error.code, "webhook", response.error().detail);
    if (response->status / 100 == 2) return {};
    return refuse(errc::net_status, "webhook", fmt::format("status {}", response->status));
  };
}

Deliver command_destination(std::string command, std::string directory, Millis timeout) {
  return [command = std::move(command), directory = std::move(directory),
          timeout](const Json& notification) -> Outcome<void> {
    const std::string log = directory + "/command.log";
    // The event's texts reach the shell only as data. They need no file, as the disk may be full.
    const supervisor::Command shell{
        {"/usr/bin/env", "DAYMARK_EVENT_KIND=" + text_field(notification, "kind"),
         "DAYMARK_EVENT_STATUS=" + text_field(notification, "status"),
         "DAYMARK_EVENT_SUMMARY=" + headline_of(notification),
         "DAYMARK_EVENT_JSON=" + print_json(notification),
         "DAYMARK_INPUT=" + notification_text(notification), "/bin/sh", "-c",
         R"(printf %s "$DAYMARK_INPUT" | /bin/sh -c "$1")", "sh", command},
        log};
    DAYMARK_TRY(const auto process, supervisor::start_process(shell));
    return wait_for_exit(*process, timeout, log);
  };
}

}  // namespace daymark::watch
