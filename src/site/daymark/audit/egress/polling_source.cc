#include "daymark/audit/egress/polling_source.h"

#include <algorithm>
#include <set>
#include <unordered_map>

#include <netinet/in.h>

#include "daymark/audit/egress/processes.h"
#include "daymark/audit/egress/sockets.h"
#include "daymark/egress/errors.h"

namespace daymark::egress {

namespace {

bool is_loopback(const Socket& socket) {
  const ByteArray<16>& peer = socket.peer.bytes;
  constexpr ByteArray<16> v6{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1};
  const bool named = socket.peer.is_v6 ? peer == v6 : peer[0] == 127;
  return named || socket.peer == socket.own;
}

class PollingSource final : public Source {
 public:
  [[nodiscard]] CountingMethod way() const override { return CountingMethod::tables; }

  [[nodiscard]] std::vector<Errc> unseen() const override {
    return {errc::egress_unseen_root,       errc::egress_unseen_bypass,
            errc::egress_unseen_short,      errc::egress_unseen_datagrams,
            errc::egress_unseen_namespaces, errc::egress_unseen_names};
  }

  /// Reads the current counters as the baseline.
  Outcome<void> begin() {
    DAYMARK_TRY(const auto sockets, read_sockets(IPPROTO_TCP));
    for (const Socket& socket : sockets)
      known_[socket.cookie].sent = socket.sent;
    return {};
  }

  [[nodiscard]] Outcome<Sample> look() override {
    DAYMARK_TRY(const auto sockets, read_sockets(IPPROTO_TCP));
    find_new_owners(sockets);
    std::set<std::uint16_t> listening;
    for (const Socket& socket : sockets) {
      if (socket.is_listening) listening.insert(socket.own_port);
    }
    Sample out;
    std::unordered_map<std::uint64_t, Known> remaining;
    for (const Socket& socket : sockets) {
      Known& known = remaining[socket.cookie] = known_[socket.cookie];
      if (!socket.is_listening) add(socket, known, listening.contains(socket.own_port), out);
    }
    known_ = std::move(remaining);
    return out;
  }

 private:
  struct Known {
    Sum sent;
    ProcessLabel holder;
    bool is_named = false;
  };

  /// Scans the processes only if there is a new socket.
  void find_new_owners(const std::vector<Socket>& sockets) {
    const bool any = std::ranges::any_of(
        sockets, [&](const Socket& socket) { return !known_[socket.cookie].is_named; });
    if (!any) return;
    const auto holders = processes_.socket_holders();
    for (const Socket& socket : sockets) {
      Known& known = known_[socket.cookie];
      if (known.is_named) continue;
      const auto holder = holders.find(socket.inode);
      if (holder != holders.end()) known.holder = holder->second;
      known.is_named = true;
    }
  }

  static void add(const Socket& socket, Known& known, bool served, Sample& out) {
    const Sum added{socket.sent.bytes - std::min(known.sent.bytes, socket.sent.bytes),
                    socket.sent.packets - std::min(known.sent.packets, socket.sent.packets)};
    known.sent = socket.sent;
    if (added.packets == 0 && added.bytes == 0) return;
    if (is_loopback(socket)) {
      out.loopback += added;
      return;
    }
    Flow flow;
    flow.key = {known.holder.name,
                known.holder.program,
                known.holder.unit,
                socket.peer,
                served ? socket.own_port : socket.peer_port,
                IPPROTO_TCP,
                served};
    flow.sum = added;
    out.flows.push_back(std::move(flow));
  }

  Processes processes_;
  std::unordered_map<std::uint64_t, Known> known_;  ///< By socket cookie.
};

}  // namespace

Outcome<std::unique_ptr<Source>> open_table_source() {
  auto out = std::make_unique<PollingSource>();
  DAYMARK_CHECK(out->begin());
  return out;
}

}  // namespace daymark::egress
