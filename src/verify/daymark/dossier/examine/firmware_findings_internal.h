// Compares the firmware measurements of all stocktakes with each other and with exported lists.
#pragma once

#include <map>
#include <vector>

#include "daymark/dossier/subject_internal.h"
#include "daymark/inventory/firmware/comparison.h"
#include "daymark/inventory/stocktake/compare.h"

namespace daymark::dossier::internal {

/// The exhibits that it is given must stay in place until finish().
class FirmwareFindings {
 public:
  explicit FirmwareFindings(const ExamineOptions& options) : options_(options) {}

  /// A GPU outside the dossier's subject still counts towards the majority.
  void add_gpu(const stocktake::GpuResult& gpu, const std::string& name, Exhibit& stocktake);
  void add_list(ByteView content, Exhibit& out);

  /// Adds the findings for the check `same-firmware` to the stocktakes.
  void finish() const;

 private:
  [[nodiscard]] Exhibit& exhibit_of(const measurements::Report& report) const;
  void add_findings(const measurements::Group& group) const;

  const ExamineOptions& options_;
  std::vector<measurements::Report> reports_;
  std::map<std::string, Exhibit*> stocktakes_;  ///< By file name.
  stocktake::MeasurementPool pool_;
  measurements::MeasurementList list_;
  std::vector<std::string> list_files_;
};

}  // namespace daymark::dossier::internal
