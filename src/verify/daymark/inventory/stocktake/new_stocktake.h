// Creates the challenge and the auditor's list from an inventory list, as `daymark audit new`
// does. Errors name the options of that command.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/inventory/stocktake/inventory_list.h"

namespace daymark::stocktake {

/// Errors: those of census::load_list_file and parse_inventory_list.
[[nodiscard]] Outcome<InventoryList> read_inventory_list(const std::string& path,
                                                         const census::ReadOptions& options = {});

struct NewStocktake {
  Challenge challenge;
  InventoryList inventory;
  std::vector<Byte> challenge_file;
  std::vector<Byte> list_file;
};

/// Completes `challenge` with a nonce and the salted hashes of the inventory, and encodes both
/// files. `now` shows whether the window opens later.
/// Errors: errc::usage_wrong or errc::stocktake_form if hosts would reject the challenge.
[[nodiscard]] Outcome<NewStocktake> create_stocktake(Challenge challenge, InventoryList inventory,
                                                     Random& random, UnixMillis now = {});

/// Returns "site.list" for "site.challenge".
[[nodiscard]] std::string list_path_for(const std::string& challenge_path);

/// Writes the challenge, and beside it the list with mode 0600. Without `replace`, it writes both
/// files or neither. Errors: errc::file_exists, errc::file_not_written.
[[nodiscard]] Outcome<void> write_stocktake(const NewStocktake& stocktake,
                                            const std::string& challenge_path, bool replace);

/// Returns the site names in the inventory, sorted and without duplicates.
[[nodiscard]] std::vector<std::string> listed_sites(const InventoryList& inventory);
/// Returns those of listed_sites that the challenge does not have in any spelling.
[[nodiscard]] std::vector<std::string> sites_not_in_challenge(const NewStocktake& stocktake);
/// Returns the sites that no answer can satisfy, because every beacon is farther from them than
/// their radius. It is empty if the challenge has no beacon.
[[nodiscard]] std::vector<std::string> sites_far_from_beacons(const Challenge& challenge);

}  // namespace daymark::stocktake
