// Simulates a chip with QEMU, which runs the governor's image. Its flash is a file, and its channel
// is a local socket.
//
// The host has full control. It can read the key and the memory from the files and the process,
// restore old flash and stop time. Only requests through the channel are subject to the image's
// checks.
//
//   FOLDER/rom.bin       the first stage, read only for the machine; made at the first start
//   FOLDER/flash.bin     made at the first start, with the maker's page and image; 0600
//   FOLDER/channel.sock  frames (base/frame.h), one peer at a time
#pragma once

#include <memory>
#include <string>
#include <vector>

#include <sys/types.h>

#include "daymark/base/failure.h"
#include "daymark/governor/flash.h"

namespace daymark::os {
class Process;
}

namespace daymark::agent {

struct MachineOptions {
  std::string folder;
  std::string image;        ///< For a new chip: build/firmware/rv64/governor.bin.
  std::string first_stage;  ///< The default is first_stage.bin beside the image.
  std::string program = "qemu-system-riscv64";  ///< It is looked up in PATH.
  std::vector<std::string> more;                ///< Further arguments for QEMU.
  governor::MakerPage page;                     ///< The maker's data for a new chip.
};

/// Returns the flash of a new chip, which has the maker's page and the image but no key.
[[nodiscard]] std::vector<Byte> make_flash(const governor::MakerPage& page, ByteView image);

/// A running machine, which ends with this object or this process. Not thread-safe.
class Machine {
 public:
  /// Errors: errc::agent_machine, errc::agent_flash, errc::agent_image if the flash was created
  /// with another image, file errors.
  [[nodiscard]] static Outcome<Machine> start(const MachineOptions& options);

  Machine(Machine&& other) noexcept;
  Machine& operator=(Machine&& other) noexcept;
  Machine(const Machine&) = delete;
  Machine& operator=(const Machine&) = delete;
  ~Machine();

  [[nodiscard]] const std::string& channel() const { return channel_; }

  [[nodiscard]] bool is_running();

  /// The ID of the machine's process, which is negative once it has exited.
  [[nodiscard]] pid_t process() const;

  /// Stops the machine as a power failure would.
  void kill();

 private:
  Machine(os::Process process, std::string channel);

  std::unique_ptr<os::Process> process_;
  std::string channel_;
};

}  // namespace daymark::agent
