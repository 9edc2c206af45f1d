// Loads the shipped catalogue and models for tests.
#pragma once

#include <string>

#include <gtest/gtest.h>

#include "daymark/base/file.h"
#include "daymark/model/throughput/step.h"

namespace daymark::throughput {

inline std::string testing_data(const std::string& name) {
  return std::string(DAYMARK_SOURCE_DIR) + "/data/" + name;
}

inline const catalog::Catalog& testing_catalog() {
  static const catalog::Catalog loaded = catalog::load_catalog(testing_data("catalog")).value();
  return loaded;
}

inline Model testing_model(const std::string& name) {
  const std::string table = read_text(testing_data("workload/models.csv")).value();
  return find_model(read_models(table, "models.csv").value(), name).value();
}

inline Training testing_training(const std::string& system, std::uint32_t chips,
                                 const std::string& model) {
  Training out;
  out.fabric = fabric::fabric_of(testing_catalog(), system, chips).value();
  out.chip = chip_of(testing_catalog(), out.fabric.chip).value();
  out.model = testing_model(model);
  return out;
}

}  // namespace daymark::throughput
