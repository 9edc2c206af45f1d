// Delivers notifications to a webhook or to a command.
#pragma once

#include <string>

#include "daymark/base/time.h"
#include "daymark/net/http/http_client.h"
#include "daymark/watch/outbox.h"

namespace daymark::watch {

/// The notification as the lines of a message.
[[nodiscard]] std::string notification_text(const nlohmann::json& notification);

/// Posts Alertmanager alerts, and accepts any status from 200 to 299. Its errors do not repeat the
/// URL, which may contain a secret.
[[nodiscard]] Deliver webhook_destination(std::string url, net::HttpAccess access,
                                          std::string fleet);

/// Runs `command` in a shell, with notification_text as its input and the other fields in
/// variables. It must exit with status 0 within `timeout`. Its output goes to command.log in
/// `directory`.
[[nodiscard]] Deliver command_destination(std::string command, std::string directory,
                                          Millis timeout = minutes(1));

}  // namespace daymark::watch
