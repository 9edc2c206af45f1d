#include "daymark/watch/outbox.h"

#include <algorithm>
#include <set>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"

namespace daymark::watch {

namespace {

using Json = nlohmann::json;

std::string id_of(const Event& event) {
  return std::string(name_of(event.kind)) + "/" + sanitise(event.subject);
}

std::string_view severity_of(EventKind kind) {
  switch (kind) {
    case EventKind::restriction:
    case EventKind::log:
    case EventKind::denial: return "critical";
    case EventKind::order: return "info";
    default: return "warning";
  }
}

std::string revision_of(const Event& event, UnixMillis now) {
  std::string out = sanitise(event.state);
  if (event.deadline.value == 0) return out;
  for (const std::int64_t lead : {0, 1, 7, 30}) {
    if (event.deadline - now <= days(lead)) return out + "+" + std::to_string(lead) + "d";
  }
  return out;
}

Json notification_of(const Event& event, std::string revision, bool lasts, UnixMillis now) {
  return {
      {"kind", name_of(event.kind)},
      {"subject", sanitise(event.subject)},
      {"status", "firing"},
      {"severity", severity_of(event.kind)},
      {"summary", sanitise(event.summary)},
      {"action", sanitise(event.action)},
      {"deadline", event.deadline.value == 0 ? Json(nullptr) : Json(to_rfc3339(event.deadline))},
      {"time", to_rfc3339(now)},
      {"revision", std::move(revision)},
      {"lasts", lasts}};
}

UnixMillis current_until(const Event& event, UnixMillis since) {
  return std::max({since, event.deadline, event.end}) + days(1);
}

void enqueue(Json& state, const Json& notification) {
  for (Json& queue : state["queues"])
    queue.push_back(notification);
}

/// A receiver may drop an alert that is resolved at once. If the alert is still queued, it is
/// therefore changed into a one-time event.
void resolve(Json& state, const Json& sent, const std::string& ending) {
  Json ended = sent;
  if (!ending.empty()) ended["summary"] = ending + " " + sent.value("summary", "");
  for (Json& queue : state["queues"]) {
    const auto waiting = std::find(queue.begin(), queue.end(), sent);
    if (waiting == queue.end()) {
      queue.push_back(ended);
      queue.back()["status"] = "resolved";
    } else {
      (*waiting)["lasts"] = false;
      (*waiting)["action"] = ending.empty() ? "This has ended since." : ending;
    }
  }
}

void note_condition(Json& state, const std::string& source, const Event& event, UnixMillis now) {
  Json& known = state["events"][id_of(event)];
  if (known.is_null()) known = {{"source", source}, {"since", now.value}};
  // The clock may have been ahead when the condition was first seen.
  known["since"] = std::min(known.value("since", now.value), now.value);
  const std::string revision = revision_of(event, now);
  const bool was_sent = known.contains("sent");
  if (was_sent && known["sent"]["revision"] == revision) return;
  if (!was_sent && event.delay.value > 0 &&
      now - UnixMillis{known.value("since", now.value)} < event.delay)
    return;
  Json notification = notification_of(event, revision, true, now);
  if (was_sent) notification["replaces"] = known["sent"]["revision"];
  if (was_sent && known["sent"].value("summary", "").ends_with(notification.value("summary", "")))
    notification["summary"] = "Reminder: " + notification.value("summary", "");
  known["sent"] = notification;
  enqueue(state, notification);
}

bool is_notification(const Json& value) {
  const auto has_text = [&](const char* name) {
    return value.contains(name) && value[name].is_string();
  };
  return value.is_object() && value.contains("lasts") && value["lasts"].is_boolean() &&
         value.contains("deadline") &&
         std::ranges::all_of(
             std::array{"kind", "subject", "status", "severity", "summary", "action", "revision"},
             has_text);
}

bool is_outbox_state(const Json& state) {
  const auto has = [&](const char* name, Json::value_t type) {
    return state.contains(name) && state[name].type() == type;
  };
  const auto is_queue = [](const Json& queue) {
    return queue.is_array() && std::all_of(queue.begin(), queue.end(), is_notification);
  };
  const auto is_event = [](const Json& event) {
    return event.is_object() && event.value("source", Json()).is_string() &&
           event.value("since", Json()).is_number_integer() &&
           event.value("until", Json(0)).is_number_integer() &&
           (!event.contains("sent") || is_notification(event["sent"]));
  };
  return state.is_object() && has("queues", Json::value_t::object) &&
         has("events", Json::value_t::object) &&
         std::all_of(state["queues"].begin(), state["queues"].end(), is_queue) &&
         std::all_of(state["events"].begin(), state["events"].end(), is_event);
}

Outcome<Json> read_outbox_state(const std::string& file) {
  DAYMARK_TRY(const std::string text, read_text(file, 256UL << 20U));
  DAYMARK_TRY(Json state, about(parse_json(text), file));
  if (!is_outbox_state(state)) return refuse(errc::json_malformed, file);
  return state;
}

}  // namespace

Outcome<Outbox> Outbox::open(std::string file, std::span<const std::string> destinations) {
  Json state{{"events", Json::object()}, {"queues", Json::object()}};
  if (path_exists(file)) {
    DAYMARK_TRY(state, read_outbox_state(file));
  }
  Outbox out(std::move(file), state);
  for (const std::string& name : destinations)
    if (!state["queues"].contains(name)) state["queues"][name] = out.current();
  out.commit(std::move(state));
  DAYMARK_CHECK(out.save());
  return out;
}

Outcome<void> Outbox::add(const Event& event, UnixMillis now) {
  if (state_["events"].contains(id_of(event))) return save();
  Json next = state_;
  const Json notification = notification_of(event, "", false, now);
  next["events"][id_of(event)] = {{"source", ""},
                                  {"since", now.value},
                                  {"until", current_until(event, now).value},
                                  {"sent", notification}};
  enqueue(next, notification);
  commit(std::move(next));
  return save();
}

void Outbox::revise(const Event& event) {
  if (!state_["events"].contains(id_of(event))) return;
  Json next = state_;
  Json& known = next["events"][id_of(event)];
  known["until"] = current_until(event, {known["since"].get<std::int64_t>()}).value;
  known["sent"]["action"] = sanitise(event.action);
  commit(std::move(next));
}

void Outbox::update(const std::string& source, std::span<const Event> conditions, UnixMillis now,
                    const DescribeEnd& describe_end) {
  Json next = state_;
  std::set<std::string> found;
  for (const Event& event : conditions)
    if (found.insert(id_of(event)).second) note_condition(next, source, event, now);
  for (const auto& [id, known] : state_["events"].items()) {
    const bool has_ended = known["source"] == source && !found.contains(id);
    if (has_ended && known.contains("sent")) {
      const Json& sent = known["sent"];
      resolve(next, sent, describe_end ? describe_end(sent.value("subject", "")) : "");
    }
    if (has_ended || known.value("until", now.value) < now.value) next["events"].erase(id);
  }
  commit(std::move(next));
}

Outcome<void> Outbox::deliver(const std::string& destination, const Deliver& send) {
  if (undelivered(destination) == 0) return {};
  Json next = state_;
  Json& queue = next["queues"][destination];
  Outcome<void> sent;
  auto unsent = queue.begin();
  for (; unsent != queue.end(); ++unsent) {
    sent = send(*unsent);
    if (!sent) break;
  }
  queue.erase(queue.begin(), unsent);
  commit(std::move(next));
  return sent;
}

std::size_t Outbox::undelivered(const std::string& destination) const {
  const Json& queues = state_["queues"];
  return queues.contains(destination) ? queues[destination].size() : 0;
}

std::vector<Json> Outbox::current() const {
  std::vector<Json> out;
  for (const Json& known : state_["events"])
    if (known.contains("sent")) out.push_back(known["sent"]);
  return out;
}

void Outbox::commit(Json next) {
  if (next == state_) return;
  state_ = std::move(next);
  is_saved_ = false;
  static_cast<void>(save());  // The next call of save reports a failure that persists.
}

Outcome<void> Outbox::save() {
  if (is_saved_) return {};
  // The reasons of orders are confidential.
  DAYMARK_CHECK(write_text(file_, print_json(state_, 1), FileMode::secret));
  is_saved_ = true;
  return {};
}

}  // namespace daymark::watch
