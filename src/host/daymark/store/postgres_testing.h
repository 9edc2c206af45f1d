// A real PostgreSQL server for tests. Tests only.
#pragma once

#include <chrono>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <thread>

#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include "daymark/store/postgres.h"

namespace daymark::store::testing {

/// Runs tests/postgres/server.sh in its own directory. Create it on the main thread, because the
/// server exits with the thread that started it.
class PostgresServer {
 public:
  PostgresServer() {
    std::string pattern = (std::filesystem::temp_directory_path() / "daymark-XXXXXX").string();
    folder_ = ::mkdtemp(pattern.data());
    start();
  }

  PostgresServer(const PostgresServer&) = delete;
  PostgresServer& operator=(const PostgresServer&) = delete;
  PostgresServer(PostgresServer&&) = delete;
  PostgresServer& operator=(PostgresServer&&) = delete;

  ~PostgresServer() {
    crash();
    std::error_code ignored;
    std::filesystem::remove_all(folder_, ignored);
  }

  /// The server that all tests of a program share.
  static PostgresServer& shared() {
    static PostgresServer server;
    return server;
  }

  /// Returns when it takes connections, or has ended.
  void start() {
    std::string script = DAYMARK_SOURCE_DIR "/tests/postgres/server.sh";
    std::string data = host();
    std::string unsynced = "fsync=off";  // no test outlives the kernel
    const std::array<char*, 4> words{script.data(), data.data(), unsynced.data(), nullptr};
    if (::posix_spawn(&process_, script.c_str(), nullptr, nullptr, words.data(), environ) != 0) {
      return;
    }
    while (!Postgres::open(url("postgres"), {}) && ::waitpid(process_, nullptr, WNOHANG) == 0)
      std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }

  /// The directory of its socket, which a URL gives as the host.
  [[nodiscard]] std::string host() const { return folder_ + "/server"; }

  /// Ends it without a checkpoint, as a crash does.
  void crash() {
    if (process_ > 0 && ::kill(process_, SIGQUIT) == 0) ::waitpid(process_, nullptr, 0);
    process_ = 0;
  }

  /// A database that nobody has used.
  [[nodiscard]] PostgresUrl fresh_database() {
    const std::string name = "test" + std::to_string(++databases_);
    (void)Postgres::open(url("postgres"), {}).value().query("CREATE DATABASE " + name).value();
    return url(name);
  }

 private:
  [[nodiscard]] PostgresUrl url(const std::string& database) const {
    return PostgresUrl::parse("postgres:///" + database + "?user=postgres&host=" + host()).value();
  }

  std::string folder_;
  pid_t process_ = 0;
  int databases_ = 0;
};

}  // namespace daymark::store::testing
