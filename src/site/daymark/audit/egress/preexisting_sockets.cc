#include "daymark/audit/egress/preexisting_sockets.h"

#include <netinet/in.h>

#include "daymark/audit/egress/sockets.h"

namespace daymark::egress {

namespace {

/// Searches are rate-limited, because each one reads the open files of every process.
constexpr unsigned samples_between_searches = 10;
constexpr std::size_t sockets_max = 65'536;

}  // namespace

void PreexistingSockets::allow_search() {
  if (samples_until_search_ > 0) --samples_until_search_;
}

void PreexistingSockets::search() {
  samples_until_search_ = samples_between_searches;
  if (holders_.size() >= sockets_max) holders_.clear();
  listeners_.clear();
  const auto holders = processes_.socket_holders();
  for (const auto protocol : std::to_array<std::uint8_t>({IPPROTO_TCP, IPPROTO_UDP})) {
    const auto sockets = read_sockets(protocol);
    if (!sockets) continue;  // These sockets stay unattributed.
    for (const Socket& socket : *sockets) {
      const auto holder = holders.find(socket.inode);
      if (holder == holders.end()) continue;
      holders_.insert_or_assign(socket.cookie, holder->second);
      if (socket.is_listening) listeners_.insert_or_assign(socket.own_port, holder->second);
    }
  }
}

const ProcessLabel* PreexistingSockets::known(const PreexistingSocket& socket) const {
  const auto found = holders_.find(socket.cookie);
  return found == holders_.end() ? nullptr : &found->second;
}

const ProcessLabel* PreexistingSockets::listener(const PreexistingSocket& socket) const {
  const auto found = listeners_.find(socket.own_port);
  // A process in another network namespace may be using the same port.
  const bool fits = found != listeners_.end() && found->second.unit == socket.unit;
  return fits ? &found->second : nullptr;
}

SocketOwner PreexistingSockets::holder_of(const PreexistingSocket& socket) {
  const bool is_new = known(socket) == nullptr && listener(socket) == nullptr;
  if (is_new && samples_until_search_ == 0) {
    search();
    holders_.try_emplace(socket.cookie);  // Cache the miss, because IDs are not reused.
  }
  const ProcessLabel* const server = listener(socket);
  const ProcessLabel* const label = server != nullptr ? server : known(socket);
  if (label == nullptr) return {};
  return {label->name, label->program, server != nullptr};
}

}  // namespace daymark::egress
