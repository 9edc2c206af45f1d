// Finds GPUs whose signed firmware measurements differ from those of comparable GPUs. The rules are
// in docs/spec/reports.md. No verdict depends on the order of the reports.
#pragma once

#include <memory>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "daymark/inventory/firmware/measurement_list.h"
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
};

/// From the worst to the best.
enum class Match : unsigned char { different, undecided, same };

using Indices = std::set<unsigned>;

/// One device, however many of its reports were given.
struct Member {
  std::vector<const Report*> reports;
  Errc reason{};         ///< The rule that decided, which is one of errc::measurements_*.
  Indices unlike_group;  ///< Where it differs from the majority of its group.
  Indices unlike_list;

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
};

/// `list` is empty if there is no other party's list. The result points into `reports`.
[[nodiscard]] std::vector<Group> compare(std::span<const Report> reports,
                                         const MeasurementList& list);

/// Contains only hashes that several devices share, so that none of them can identify a device.
[[nodiscard]] MeasurementList list_of(std::span<const Group> groups);

}  // namespace daymark::measurements
