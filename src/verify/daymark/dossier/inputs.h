// Reads what the user gives to `daymark audit dossier`: the form, trusted signers, location and
// serials.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "daymark/dossier/request.h"
#include "daymark/inventory/stocktake/inventory_list.h"

namespace daymark::dossier {

/// Loads a form by path or, from `directory`, by name. Errors: errc::dossier_form_unknown, and
/// those of read_text() and parse_form().
[[nodiscard]] Outcome<Form> load_form(const std::string& name, const std::string& directory);

/// Loads all forms in `directory`, sorted by file name.
[[nodiscard]] Outcome<std::vector<Form>> load_forms(const std::string& directory);

/// Parses countries such as "SG,MY" or LAT,LON,KM, then optionally "; not in D:5,MO". That may also
/// stand alone. `borders_file` is read only for a country. Errors: errc::dossier_place, and those
/// of geo::load_borders().
[[nodiscard]] Outcome<DeclaredPlace> parse_location(std::string text,
                                                    const std::string& borders_file);

/// Adds a charter's fingerprint, a chip ID or the path of a public key. A key gets the name that it
/// has in the directory `evidence`, or will have in the copy of it. Errors: errc::dossier_trust;
/// errc::usage_wrong if another file already has that name.
[[nodiscard]] Outcome<void> add_trust(const std::string& text, const std::string& evidence,
                                      Trust& out);

/// Reads one of the OptionFiles unless `path` is empty, and names it as add_trust() names a key.
/// Errors: errc::dossier_secret, errc::usage_wrong, and those of read_file().
[[nodiscard]] Outcome<std::optional<TrustedKey>> read_option_file(const std::string& option,
                                                                  const std::string& path,
                                                                  const std::string& evidence);

/// Returns a map from serial to model for the list that was read from `path`. Errors:
/// errc::dossier_servers for a list of servers, errc::shipping_serial for a row without a serial.
[[nodiscard]] Outcome<std::map<std::string, std::string>> serials_of(
    const stocktake::InventoryList& list, const std::string& path);

/// Sets the form of the request, and reads it if `name` is a path. Errors: those of read_file().
[[nodiscard]] Outcome<void> choose_form(const std::string& name, Request& out);

/// The directory `data` contains dossier/ and borders/, which are read when they are needed.
[[nodiscard]] ShippedData shipped_data_in(const std::string& data,
                                          std::shared_ptr<const geo::PlaceNames> place_names);

}  // namespace daymark::dossier
