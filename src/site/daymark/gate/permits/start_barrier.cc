#include "daymark/gate/permits/start_barrier.h"

#include <climits>
#include <filesystem>

#include <sys/stat.h>

#include "daymark/net/errors.h"
#include "daymark/net/unix_address_internal.h"

namespace daymark::permits {

Outcome<StartBarrier> StartBarrier::listen(const std::string& directory) {
  const std::string path = directory + "/gate.sock";
  DAYMARK_TRY(const sockaddr_un address, net::unix_address(path));
  std::error_code none;
  std::filesystem::create_directories(directory, none);
  std::filesystem::remove(path, none);
  StartBarrier out;
  out.socket_.reset(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  // bind gives the file the mode of the socket.
  const bool listens = ::fchmod(out.descriptor(), S_IRUSR | S_IWUSR) == 0 &&
                       ::bind(out.descriptor(), net::plain(address), sizeof address) == 0 &&
                       ::listen(out.descriptor(), INT_MAX) == 0;  // capped by the kernel
  if (!listens) return refuse(errc::net_not_listening, path, net::os_error_text());
  return out;
}

std::vector<net::Descriptor> StartBarrier::take_clients() const {
  constexpr std::size_t clients_max = 256;
  std::vector<net::Descriptor> out;
  while (socket_.is_open() && out.size() < clients_max) {
    net::Descriptor client(::accept4(descriptor(), nullptr, nullptr, SOCK_CLOEXEC));
    if (!client.is_open()) break;
    out.push_back(std::move(client));
  }
  return out;
}

}  // namespace daymark::permits
