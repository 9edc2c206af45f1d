// Answers a compute challenge on OpenCL devices, with the same bytes as the reference prover. It is
// tested on PoCL, which runs OpenCL on a CPU, and has never run on a GPU.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/time.h"
#include "daymark/inventory/compute/answer.h"
#include "daymark/inventory/compute/prover.h"

namespace daymark::opencl {

// The part of OpenCL 1.2 that the prover uses. The library is loaded at run time and its functions
// are declared here, so neither the build nor any other command needs OpenCL.

/// A device stays valid until the process ends.
struct Device {
  void* library = nullptr;
  void* id = nullptr;
  std::string name;  ///< The device's number and name, safe to print.
  bool is_gpu = false;
  std::uint64_t memory_bytes = 0;  ///< The total. OpenCL does not report how much is free.
  std::uint64_t buffer_bytes_max = 0;
};

/// Lists the devices of all platforms, which may be none. Errors: errc::compute_no_opencl.
[[nodiscard]] Outcome<std::vector<Device>> find_devices(
    const std::string& library_name = "libOpenCL.so.1");

/// An OpenCL object, such as a buffer, which is released with its last copy.
using Handle = std::shared_ptr<void>;

/// Runs the kernels of one program on one device, in order. After the first failure, calls do
/// nothing and reads return zeros, so check status() before using a result. Not thread-safe.
class Queue {
 public:
  /// Compiles `source` with the macros IS_GPU and NVIDIA_MAJOR (the compute capability, or 0).
  Queue(Device device, const char* source);

  [[nodiscard]] const Device& device() const { return device_; }

  /// Errors: errc::compute_memory, errc::compute_device.
  [[nodiscard]] Outcome<void> status() const { return status_; }

  [[nodiscard]] Handle allocate(std::size_t bytes);
  void write(const Handle& buffer, std::span<const std::byte> bytes);

  /// Starts at least `items` work items. The kernel receives `items` and then the arguments.
  void run(const std::string& name, std::uint64_t items,
           std::initializer_list<std::variant<std::uint64_t, Handle>> arguments);

  /// Waits for all kernels, and returns `count` items from index `first`.
  template <class Item>
  [[nodiscard]] std::vector<Item> read(const Handle& buffer, std::size_t first, std::size_t count) {
    std::vector<Item> out(count);
    read_bytes(buffer, first * sizeof(Item), std::as_writable_bytes(std::span(out)));
    return out;
  }

 private:
  void read_bytes(const Handle& buffer, std::size_t offset, std::span<std::byte> out);
  void record(const char* function, int code);
  template <class... Arguments>
  void call(const char* function, Arguments... arguments);
  template <class... Arguments>
  Handle create(const char* function, const char* release, Arguments... arguments);

  Device device_;
  Outcome<void> status_;
  Handle context_;
  Handle queue_;
  Handle program_;
  std::map<std::string, Handle> kernels_;
};

/// Returns the text of kernels.cl.
[[nodiscard]] const char* kernel_source();

/// The states stay on the device. The host keeps each state's Merkle tree and, for every round, the
/// root of each state's tags, so opening a tag repeats one state's part of one round.
///
/// Call fill for each link in order, then read for each round, and then open. A step may be
/// repeated. Results are valid only while the queue's status is good. Not thread-safe.
class ChipProver {
 public:
  /// The queue must run kernel_source() and outlive this object.
  ChipProver(Queue& queue, compute::Task task, std::uint32_t chip);

  /// Computes a state and returns its root.
  Digest fill(std::uint32_t link);
  /// Tags all rows with the keys of this nonce, and returns the root of the tags.
  Digest read(std::uint32_t round, const Digest& nonce);

  compute::WorkOpening open(const compute::RowPosition& place);
  compute::MemoryOpening open(const compute::MemoryPick& pick);

 private:
  struct State {
    Handle buffer;
    std::uint64_t offset = 0;  ///< In chunks of 16 bytes.
    std::vector<Digest> tree;  ///< Node 1 is the root, and node i has the children 2i and 2i + 1.
  };

  struct Round {
    Digest nonce{};
    std::vector<Digest> state_roots;
  };

  enum class Layout : std::uint8_t { rows, columns };

  void expand(std::span<const Digest> seeds, const Handle& out, std::uint64_t vectors,
              Layout layout);
  /// Builds the trees of `count` states in tree_. Their leaves start at node count * side, and
  /// their roots at node `count`.
  void hash_nodes(std::uint64_t count);
  /// Builds the trees over the tags of one state or of all states.
  void hash_tags(const Digest& nonce, std::span<const State> states);
  compute::Row read_row(const State& state, std::uint32_t row);

  Queue& queue_;
  compute::Task task_;
  std::uint64_t side_;
  std::uint64_t states_per_buffer_;
  Handle factor_;
  Handle tree_;
  Handle input_;               ///< Seeds or a row from the host.
  Handle scratch_;             ///< The mask, the keys, or a row for the host.
  std::vector<State> states_;  ///< The initial state, and then the result of each link.
  std::vector<Round> rounds_;
};

/// Returns one device for each GPU of the task: those with the given numbers, which may repeat, or
/// else the first GPUs. Errors: errc::compute_size with the devices found, errc::compute_memory.
[[nodiscard]] Outcome<std::vector<Device>> choose_devices(
    const compute::Task& task, const std::vector<Device>& found,
    const std::vector<std::uint32_t>& numbers);

/// Runs all devices at the same time, each from its own thread. Not thread-safe. Errors of all
/// functions: errc::compute_memory, errc::compute_device.
class DeviceProver {
 public:
  /// Compiles the kernels, compares each device with the reference prover on a small task, and
  /// allocates the memory. `devices` has one entry for each GPU of the task.
  [[nodiscard]] static Outcome<DeviceProver> create(const compute::Task& task,
                                                    const std::vector<Device>& devices);

  /// Times each kind of step at full size, and returns the seconds that answer() should take.
  [[nodiscard]] Outcome<double> measure(Clock& clock);

  [[nodiscard]] Outcome<compute::ComputeAnswer> answer(
      const compute::ProverProgress& progress = {});

 private:
  using Step = std::function<void(std::uint32_t chip)>;

  DeviceProver(compute::Task task, std::vector<std::shared_ptr<Queue>> queues);

  Outcome<void> on_each_chip(const Step& step);
  Outcome<double> seconds_of(Clock& clock, const Step& step);

  compute::Task task_;
  std::vector<std::shared_ptr<Queue>> queues_;
  std::vector<ChipProver> chips_;
};

}  // namespace daymark::opencl
