// Lets a GPU count once if one stocktake names it and another only counts it in its server. The
// latter happens if the server is missing, or if it runs the audit image without a driver.
//
// A counted GPU takes the name of one that is known from other stocktakes. It gets a placeholder,
// such as "SRV1#2", only if none is left. A count shows a serial number only if that GPU is known
// to be in the server, and the server has as many GPUs as are known to be there.
#pragma once

#include <map>
#include <set>

#include "daymark/evidence/device_history.h"
#include "daymark/inventory/stocktake/compare.h"

namespace daymark::stocktake {

/// True if only its listed server identifies the GPU.
[[nodiscard]] bool is_unnamed(const GpuResult& one);

struct ServerMatches {
  std::size_t named = 0;  ///< How many counted GPUs got a serial number or UUID.
  /// GPUs that are no longer listed, with the time when the audit image missed them in their
  /// server.
  std::map<std::string, UnixMillis> departed;
};

/// Ends the earlier evidence on the presence and location of the departed GPUs.
void add_departures(const ServerMatches& matches, const std::string& file,
                    evidence::DeviceHistory& history);

class ServerContents {
 public:
  /// Notes in which server each named GPU was. The order of the results does not matter.
  void add(const StocktakeResult& result);

  /// Gives each unnamed GPU a name in `uuid`. Add all results first, and then call this for each
  /// that has unnamed GPUs or used the audit image, from the oldest to the newest.
  ServerMatches name_gpus(StocktakeResult& result);

 private:
  /// The normalised chassis serials, host name and endorsement key of one server.
  using ServerNames = std::set<std::string>;

  struct Sighting {
    const ServerNames* server = nullptr;  ///< It has no names if the GPU was missing.
    bool has_only_host_name = false;
  };

  class Matcher;

  void add_gpu(const GpuResult& one, UnixMillis time, ServerNames server);
  void record(const std::string& gpu, UnixMillis time, ServerNames server,
              bool has_only_host_name = false);

  std::set<ServerNames> servers_;
  ServerNames listed_names_;  ///< Those of all servers that a list has.
  std::map<Digest, ServerNames> names_by_key_;
  std::set<std::string> placeholders_;
  std::map<std::string, std::map<UnixMillis, Sighting>> sightings_;
  /// The GPUs that were ever seen or listed under each name of a server.
  std::map<std::string, std::set<std::string>> gpus_by_server_;
};

}  // namespace daymark::stocktake
