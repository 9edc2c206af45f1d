// Answers a compute challenge on OpenCL devices, with the same bytes as the reference prover. It is
// tested on PoCL, which runs OpenCL on a CPU, and has never run on a GPU.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "daymark/base/time.h"
#include "daymark/inventory/compute/prover.h"
#include "daymark/opencl/chip_prover.h"

namespace daymark::opencl {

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
