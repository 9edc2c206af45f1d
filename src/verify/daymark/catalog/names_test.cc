#include "daymark/catalog/names.h"

#include <gtest/gtest.h>

namespace daymark::catalog {
namespace {

const Catalog& named_catalog() {
  static const Catalog catalog = load_catalog(DAYMARK_SOURCE_DIR "/data/catalog").value();
  return catalog;
}

std::string id_named(const std::string& name) {
  const auto entry = named_entry(named_catalog(), name);
  if (!entry) return "unknown";
  return entry->chip != nullptr ? entry->chip->id : entry->system->id;
}

TEST(Names, FindEveryEntryByItsIdAndItsListedName) {
  for (const Chip& chip : named_catalog().chips()) {
    EXPECT_EQ(id_named(chip.id), chip.id);
    EXPECT_EQ(id_named(full_name(chip)), chip.id);
  }
  for (const System& system : named_catalog().systems())
    EXPECT_EQ(id_named(system.name), system.id);
}

TEST(Names, TellChipsFromSystems) {
  EXPECT_EQ(id_named("H20"), "h20-sxm");
  EXPECT_EQ(id_named("HGX H20"), "hgx-h20");
  EXPECT_EQ(id_named("GB200"), "gb200-gpu");
  EXPECT_EQ(id_named("GB200 NVL72"), "nvl72");
  EXPECT_EQ(id_named("cloudmatrix 384"), "cm384");
  EXPECT_EQ(id_named("Atlas 950"), "unknown") << "two systems have this name";
  EXPECT_EQ(id_named(""), "unknown");
  EXPECT_EQ(named_system(named_catalog(), "910C").value()->id, "cm384");
  EXPECT_TRUE(named_system(named_catalog(), "A100").error().detail.contains("no system is built"));
}

}  // namespace
}  // namespace daymark::catalog
