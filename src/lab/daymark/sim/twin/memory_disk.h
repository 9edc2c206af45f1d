// An in-memory disk for simulated servers. Writes never fail.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "daymark/tlog/log_disk.h"

namespace daymark::twin {

/// Not thread-safe.
class MemoryDisk final : public tlog::LogDisk {
 public:
  [[nodiscard]] Outcome<std::vector<Byte>> read(const std::string& name) override;
  [[nodiscard]] Outcome<void> write(const std::string& name, ByteView content) override;
  [[nodiscard]] Outcome<void> write_soon(const std::string& name, ByteView content) override;
  [[nodiscard]] Outcome<void> append(const std::string& name, ByteView content) override;
  [[nodiscard]] Outcome<void> sync() override;
  [[nodiscard]] Outcome<void> remove(const std::string& name) override;
  [[nodiscard]] Outcome<std::vector<std::string>> list(const std::string& folder) override;
  [[nodiscard]] bool exists(const std::string& name) override;

 private:
  std::map<std::string, std::vector<Byte>> files_;
};

}  // namespace daymark::twin
