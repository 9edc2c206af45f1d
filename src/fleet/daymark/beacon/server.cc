#include "daymark/beacon/server.h"

#include <algorithm>
#include <cstdio>
#include <thread>

#include <fmt/format.h>

#include "daymark/base/exposition.h"
#include "daymark/base/file.h"
#include "daymark/base/phrase.h"
#include "daymark/net/signals.h"

namespace daymark::beacon {

namespace server_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "daymark/beacon/phrases.def"
#undef DAYMARK_PHRASE
}  // namespace server_phrase

namespace {

constexpr Millis stop_check{100};
constexpr Millis metrics_every = seconds(5);

std::string start_line(const BeaconOptions& options, const net::Endpoint& local) {
  const order::PlaceE7& place = options.settings.place;
  constexpr double unit = 1e-7;
  std::string line =
      server_phrase::listening.format(options.language, options.name, net::print_endpoint(local),
                                      unit * place.latitude, unit * place.longitude);
  if (options.settings.simulated_fault.any())
    line += server_phrase::simulated_fault.in(options.language);
  return line;
}

}  // namespace

std::string beacon_metrics(const std::string& name, const BeaconCounters& counters,
                           std::size_t open_sessions) {
  Exposition out(ExpositionForm::text, fmt::format("beacon=\"{}\"", name));
  const auto count = [&](std::string_view family, std::string_view help, std::uint64_t value) {
    out.counter(family, help, static_cast<double>(value));
  };
  out.gauge("ranging_open", "Sessions currently open", static_cast<double>(open_sessions));
  count("ranging_sessions", "Sessions opened since the beacon started", counters.sessions);
  count("ranging_receipts", "Receipts signed", counters.receipts);
  count("ranging_refused", "Session requests refused as invalid, too frequent or over capacity",
        counters.refused);
  count("ranging_wrong_answers", "Responses that did not match their challenge",
        counters.wrong_answers);
  return out.finish();
}

Outcome<BeaconServer> BeaconServer::listen(const BeaconOptions& options, Clock& clock,
                                           Random& random) {
  net::UdpOptions udp;
  udp.address = options.address;
  udp.allow_public = options.allow_public;
  udp.kernel_stamps = options.kernel_stamps;
  DAYMARK_TRY(auto socket, net::UdpSocket::bind(udp));
  return BeaconServer(std::move(socket),
                      std::make_unique<BeaconService>(options.settings, clock, random), options);
}

Outcome<void> BeaconServer::run() {
  replies_.reserve(net::udp_batch_max);
  outgoing_.reserve(net::udp_batch_max);
  while (!stopping_->load()) {
    DAYMARK_TRY(const auto datagrams, socket_.receive(patience()));
    bridge_.advance(read_clocks());
    handle(datagrams);
    send_receipts();
    write_metrics();
  }
  return {};
}

/// What can't be written is written the next time: figures are no reason to end.
void BeaconServer::write_metrics() {
  if (metrics_file_.empty()) return;
  const std::int64_t now = monotonic_nanos();
  if (now < metrics_due_) return;
  metrics_due_ = now + to_nanos(metrics_every);
  PosixCalls calls;
  const std::string text = beacon_metrics(name_, service_->counters(), service_->open_sessions());
  (void)write_file_soon(calls, metrics_file_, bytes_of(text));
}

Millis BeaconServer::patience() const {
  const std::optional<std::int64_t> due = service_->batch_due();
  if (!due && busy_until_ == 0) return stop_check;
  const std::int64_t now = monotonic_nanos();
  if (now < busy_until_) return Millis{};
  if (!due) return stop_check;
  if (*due <= now) return Millis{};
  return std::min(stop_check, Millis{(*due - now) / to_nanos(Millis{1}) + 1});
}

/// At most as many as leave by one call, before the next datagrams are looked at.
void BeaconServer::send_receipts() {
  if (!service_->batch_due()) return;
  replies_.clear();
  outgoing_.clear();
  while (replies_.size() < net::udp_batch_max) {
    const auto receipt = service_->next_receipt(monotonic_nanos());
    if (!receipt) break;
    replies_.push_back(receipt->reply);
    outgoing_.push_back({receipt->to, replies_.back().view()});
  }
  // A peer that is gone concerns nobody else; whoever lost its receipt asks again.
  if (!outgoing_.empty()) (void)socket_.send(outgoing_);
}

/// What came together is answered together: the stamps are of each packet's own passage.
void BeaconServer::handle(std::span<const net::Datagram> datagrams) {
  replies_.clear();
  outgoing_.clear();
  for (const net::Datagram& datagram : datagrams) {
    const StampNanos received = bridge_.received(datagram.received);
    auto reply = service_->handle(datagram.content, datagram.from, received);
    if (!reply) continue;
    replies_.push_back(*reply);
    outgoing_.push_back({datagram.from, replies_.back().view()});
  }
  if (!replies_.empty()) send_replies();
  if (busy_ > Millis{} && !datagrams.empty()) busy_until_ = monotonic_nanos() + to_nanos(busy_);
}

void BeaconServer::send_replies() {
  const ClockPair before = read_clocks();
  const auto stamps = socket_.send(outgoing_);
  const ClockPair after = read_clocks();
  for (std::size_t i = 0; i < replies_.size(); ++i) {
    if (!replies_[i].timed || !stamps[i]) continue;
    service_->sent(replies_[i], StampBridge::sent(*stamps[i], before, after));
  }
}

Outcome<void> run_beacon(const BeaconOptions& options, Clock& clock, Random& random,
                         const Beside& beside) {
  DAYMARK_TRY(BeaconServer server, BeaconServer::listen(options, clock, random));
  const net::StopSignals signals([&server] { server.stop(); });
  (void)std::fputs((start_line(options, server.local()) + "\n").c_str(), stderr);
  // After the signals are blocked: the thread inherits that.
  const std::jthread other = beside ? std::jthread(beside) : std::jthread();
  return server.run();
}

}  // namespace daymark::beacon
