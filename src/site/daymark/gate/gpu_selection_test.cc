#include "daymark/gate/gpu_selection.h"

#include <gtest/gtest.h>

#include "daymark/net/errors.h"

namespace daymark::gate {
namespace {

/// A socket is named "free", "down", or after the cluster limit of its licence.
Outcome<governor::Status> status_by_name(const std::string& socket) {
  if (socket == "down") return refuse(errc::net_unreachable, socket);
  governor::Status out;
  out.standing = socket == "free" ? governor::Standing::observing : governor::Standing::licensed;
  if (socket != "free") out.current.cluster_max = static_cast<std::uint32_t>(std::stoul(socket));
  return out;
}

TEST(GpuSelection, AGpuWithoutLimitsDoesNotAdmitAJobThatAllLicencesRefuse) {
  using Sockets = std::vector<std::string>;
  const Sockets mixed{"free", "8", "16"};
  EXPECT_EQ(eligible_governors(mixed, 16, status_by_name), mixed);
  EXPECT_EQ(eligible_governors(mixed, 17, status_by_name), (Sockets{"8", "16"}));
  for (const Sockets& all : {Sockets{"free", "free"}, Sockets{"free", "8", "down"}})
    EXPECT_EQ(eligible_governors(all, 17, status_by_name), all);
}

}  // namespace
}  // namespace daymark::gate
