// Lets a GPU count once if one stocktake names it and another only counts it in its server. The
// latter happens if the server is missing, or if it runs the audit image without a driver.
#pragma once

#include <map>
#include <set>

#include "daymark/inventory/stocktake/compare.h"

namespace daymark::stocktake {

/// True if only its listed server identifies the GPU.
[[nodiscard]] bool is_unnamed(const GpuResult& one);

class ServerContents {
 public:
  /// Notes in which server each named GPU was. The order of the results does not matter.
  void add(const StocktakeResult& result);

  /// Gives unnamed GPUs, in `uuid`, the names of those that were last seen in their server, or that
  /// were first seen there later. If the server now has fewer, nothing shows which remain, so none
  /// of them counts as shown. Call it after adding all results, including this one. Returns how
  /// many it named.
  std::size_t name_gpus(StocktakeResult& result) const;

 private:
  /// The normalised chassis serials and host name of one server.
  using ServerNames = std::set<std::string>;

  [[nodiscard]] bool was_in(const std::string& gpu, const std::string& server,
                            UnixMillis time) const;

  [[nodiscard]] std::map<std::string, std::vector<GpuResult*>> unnamed_by_server(
      StocktakeResult& result) const;

  /// The first name under which each endorsement key was listed as a server.
  std::map<Digest, std::pair<UnixMillis, std::string>> first_names_;
  std::set<ServerNames> servers_;
  std::map<std::string, std::map<UnixMillis, const ServerNames*>> sightings_;
  std::map<std::string, std::set<std::string>> gpus_by_server_;
};

}  // namespace daymark::stocktake
