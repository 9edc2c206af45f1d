// Finds GPUs whose signed firmware measurements differ from those of comparable GPUs. The rules are
// in docs/spec/reports.md. No verdict depends on the order of the reports.
#pragma once

#include <memory>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "daymark/evidence/basis.h"
#include "daymark/inventory/firmware/measurement_list.h"
#include "daymark/inventory/stocktake/compare.h"
#include "daymark/inventory/stocktake/signed_measurements.h"

namespace daymark::measurements {

/// The measurements from one report whose signature has been verified.
struct Report {
  std::string name;  ///< The GPU's serial, or the file that contains the report.
  std::string host;
  std::string model;  ///< As its host or BMC states it.
  Digest device{};    ///< The certified identity of the signer.
  UnixMillis time;    ///< 0 if the report is undated.
  std::shared_ptr<const stocktake::SignedMeasurements> measurements;  ///< Never null.
  std::string file = {};  // NOLINT(readability-redundant-member-init)
  bool is_date_proved = false;
  /// Null unless it answers a stocktake's challenge.
  std::shared_ptr<const evidence::Basis> proof = nullptr;
};

/// From the worst to the best.
enum class Match : unsigned char { different, undecided, same };

using Indices = std::set<unsigned>;

/// One device, however many of its reports were given.
struct Member {
  std::vector<const Report*> reports;  ///< Those that are not superseded.
  Errc reason{};         ///< The rule that decided, which is one of errc::measurements_*.
  Indices unlike_group;  ///< Where it differs from the majority of its group.
  Indices unlike_list;
  bool has_changed = false;      ///< A superseded report has other measurements or versions.
  bool differed_before = false;  ///< A superseded report differed from those in the same file.

  [[nodiscard]] Match match() const;
};

struct Group {
  Configuration configuration;
  std::vector<Member> members;
  Hashes majority;  ///< The hashes that more than half of the members share, and at least two.
  Indices compared;
  Indices tied;     ///< Compared, but without a majority.
  Indices ignored;  ///< Plain values, and configuration hashes that differ on every device.
  std::size_t listed_gpus = 0;  ///< The number of such GPUs that the other party claims to have.
  /// True if only unsigned versions separate it from another group with the same signer.
  bool is_split_by_claim = false;
};

/// The evidence that the firmware in this report of the member matches. An unsigned list can
/// neither prove nor contradict that. A BMC that misstates the version could hide its GPUs in a
/// group of their own, so a match is only reported if claims split the groups.
[[nodiscard]] evidence::Basis basis_of(const Group& group, const Member& member,
                                       const Report& report);

/// The report that a stocktake contains for a GPU, which must have measurements.
[[nodiscard]] Report report_of(const stocktake::GpuResult& gpu, const std::string& name,
                               const std::string& file);

/// Compares the reports that are not superseded in each device's history, and all undated ones.
/// `list` is empty if there is no other party's list. The result points into `reports`.
[[nodiscard]] std::vector<Group> compare(std::span<const Report> reports,
                                         const MeasurementList& list);

/// Contains only hashes that several devices share, so that none of them can identify a device.
[[nodiscard]] MeasurementList list_of(std::span<const Group> groups);

/// A GPU, or an item of an evidence file, that has no verified measurements.
struct Skipped {
  std::string name;
  Errc reason{};
  bool is_counted = true;  ///< False if another entry or a report stands for the same GPU.
};

struct Inputs {
  std::vector<Report> reports;
  std::vector<Skipped> skipped;
  bool is_simulation = false;
  stocktake::MeasurementPool pool;
};

/// Verifies stocktake records and NVIDIA evidence files, and collects their measurements.
/// A report without certificates uses NAME.pem or else chain.pem in its directory.
/// `simulation_root` is the path of a root certificate that replaces NVIDIA's, or empty.
/// Errors: errc::measurements_input, and those of read_file and stocktake::compare_files.
[[nodiscard]] Outcome<Inputs> read_reports(const std::vector<std::string>& files,
                                           const std::string& simulation_root, UnixMillis now);

}  // namespace daymark::measurements
