// daymark audit new: creates the challenge of an inventory audit from a list of GPUs.
#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <functional>

#include "audit/image_options.h"
#include "audit/translate.h"
#include "common/arguments.h"
#include "common/commands.h"
#include "common/inventory_input.h"
#include "common/options.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/crypto/random.h"
#include "daymark/inventory/list/list_input.h"
#include "daymark/inventory/stocktake/image/machine_list.h"
#include "daymark/inventory/stocktake/new_stocktake.h"
#include "daymark/inventory/stocktake/parse_locations.h"
#include "daymark/net/endpoint.h"

namespace daymark::cli {

namespace {

struct NewStocktakeOptions {
  std::string file;
  InventoryOptions inventory;
  std::string window = "10m";
  std::string from;
  std::string title;
  std::vector<std::string> sites;
  std::vector<std::string> beacons;
  std::string charter;
  std::string out;
  bool replace = false;
  ImageOptions image;
};

Outcome<void> set_window(const NewStocktakeOptions& options, UnixMillis now,
                         stocktake::Challenge& out) {
  DAYMARK_TRY(const Millis window, duration_argument("--window", options.window));
  // Whole seconds are easier to read in reports.
  out.from = {now.value / 1000 * 1000};
  if (!options.from.empty()) {
    DAYMARK_TRY(out.from, time_argument("--window-start", options.from));
  }
  out.until = out.from + window;
  if (out.until > now && out.until > out.from) return {};
  return refuse(
      errc::usage_wrong, options.from.empty() ? "--window" : "--window-start",
      "The time window must end in the future, but it would end at " + to_rfc3339(out.until));
}

/// Returns the part of the challenge that the options determine.
Outcome<stocktake::Challenge> challenge_from(const NewStocktakeOptions& options, UnixMillis now) {
  stocktake::Challenge out;
  out.title = options.title;
  DAYMARK_CHECK(set_window(options, now, out));
  for (const std::string& text : options.sites) {
    DAYMARK_TRY(stocktake::Site site, stocktake::parse_site(text));
    out.halls.push_back(std::move(site));
  }
  DAYMARK_TRY(out.beacons, stocktake::parse_beacons(options.beacons, options.charter));
  for (const stocktake::ListeningBeacon& beacon : out.beacons) {
    if (net::parse_endpoint(beacon.address)) continue;
    return refuse(errc::usage_wrong, "--beacon",
                  "Expected an IP address and port such as 192.0.2.1:4460, not " + beacon.address);
  }
  return out;
}

/// Joins the first few items.
template <class Items, class Print>
std::string some_of(const Items& items, const Print& print, const Phrasebook& say) {
  constexpr std::size_t most = 5;
  std::string out;
  for (std::size_t i = 0; i < std::min(items.size(), most); ++i)
    out += (i == 0 ? "" : ", ") + print(items[i]);
  if (items.size() > most) out += say(stocktake_phrase::and_more, items.size() - most);
  return out;
}

std::string text_of_inventory(const NewStocktakeOptions& options,
                              const stocktake::InventoryList& inventory,
                              const InventoryReport& report, const Phrasebook& say) {
  std::string out =
      say(stocktake_phrase::gpus_expected, inventory.accelerators.size(), options.file);
  if (inventory.servers > 0) out += say(stocktake_phrase::as_server_list, inventory.servers);
  out.append("\n").append(trim_right(report.text));
  const std::vector<std::string> sites = stocktake::listed_sites(inventory);
  if (!sites.empty())
    out += say(stocktake_phrase::sites_in_list, some_of(sites, std::identity(), say));
  if (inventory.doubled.empty()) return out + "\n";
  const auto line_of = [](std::uint64_t line) { return std::to_string(line); };
  const auto doubled = [&](const stocktake::DuplicateSerial& one) {
    return say(stocktake_phrase::serial_with_lines, one.written, some_of(one.lines, line_of, say));
  };
  return out + say(stocktake_phrase::warning_duplicate_serials, inventory.doubled.size(),
                   some_of(inventory.doubled, doubled, say));
}

/// Explains what the hosts must state so that their answers can be compared with the list.
std::string advice_for_hosts(const stocktake::NewStocktake& created, const Phrasebook& say) {
  std::string out;
  if (created.inventory.servers > 0 && !created.challenge.image)
    out += say(stocktake_phrase::servers_matched_by_chassis);
  const std::vector<std::string> others = stocktake::sites_not_in_challenge(created);
  const std::size_t listed = stocktake::listed_sites(created.inventory).size();
  if (others.empty() || (created.challenge.image && created.challenge.halls.empty())) return out;
  if (created.challenge.halls.empty()) return out + say(stocktake_phrase::hosts_should_use_site);
  return out + say(stocktake_phrase::warning_sites_not_given, some_of(others, std::identity(), say),
                   say(others.size() == listed ? stocktake_phrase::sites_not_checked
                                               : stocktake_phrase::gpus_count_as_moved));
}

std::string text_of_stocktake(const NewStocktakeOptions& options,
                              const stocktake::NewStocktake& created, const std::string& list,
                              const Session& session) {
  const Phrasebook say = audit_phrases(session);
  const stocktake::Challenge& challenge = created.challenge;
  std::string out = advice_for_hosts(created, say);
  if (const auto far = stocktake::sites_far_from_beacons(challenge); !far.empty())
    out += say(stocktake_phrase::warning_sites_far, some_of(far, std::identity(), say));
  out +=
      say(stocktake_phrase::answer_window, to_rfc3339(challenge.from), to_rfc3339(challenge.until));
  if (challenge.image) return out + text_of_machines(created, options.out, session);
  if (challenge.beacons.empty()) {
    out += say(stocktake_phrase::no_beacon_given);
    out += say(stocktake_phrase::cloud_nonce,
               to_hex(stocktake::digest_of_challenge(created.challenge_file)));
  }
  out += say(stocktake_phrase::wrote_challenge_and_list, options.out, list,
             std::filesystem::path(options.out).filename().string() +
                 (challenge.halls.size() > 1 ? " --site NAME" : ""));
  return out;
}

nlohmann::ordered_json json_of_stocktake(const NewStocktakeOptions& options,
                                         const stocktake::NewStocktake& created,
                                         const std::string& list) {
  using Json = nlohmann::ordered_json;
  const stocktake::Challenge& challenge = created.challenge;
  Json out{{"challenge", options.out},
           {"list", list},
           {"digest", to_hex(stocktake::digest_of_challenge(created.challenge_file))},
           {"title", challenge.title},
           {"from", to_rfc3339(challenge.from)},
           {"until", to_rfc3339(challenge.until)},
           {"accelerators", created.inventory.accelerators.size()},
           {"servers", created.inventory.servers},
           {"columns", created.inventory.columns},
           {"listed_halls", stocktake::listed_sites(created.inventory)},
           {"lines_without_serial", created.inventory.without},
           {"accelerators_without_serial", created.inventory.gpus_without_serial},
           {"doubled", Json::array()},
           {"halls", Json::array()},
           {"beacons", Json::array()}};
  for (const stocktake::DuplicateSerial& one : created.inventory.doubled)
    out["doubled"].push_back({{"serial", one.serial}, {"lines", one.lines}});
  for (const stocktake::Site& site : challenge.halls)
    out["halls"].push_back({{"name", site.name}, {"radius_km", site.radius_km}});
  for (const stocktake::ListeningBeacon& beacon : challenge.beacons)
    out["beacons"].push_back({{"name", beacon.name}, {"address", beacon.address}});
  if (challenge.image) add_machines_json(*created.inventory.machines, out);
  return out;
}

Outcome<stocktake::InventoryList> read_machine_file(const std::string& path,
                                                    const census::ReadOptions& options) {
  DAYMARK_TRY(const std::string content, census::load_list_file(path));
  return stocktake::parse_machine_list(content, path, options);
}

/// Nobody can answer the challenge without the key, so a failure removes the challenge and list.
Outcome<void> write_collector_key(const crypto::SecretKey& key, const std::string& challenge_path) {
  Outcome<void> written =
      write_text(collector_key_path(challenge_path), to_hex(key.seed) + "\n", FileMode::secret);
  if (!written) {
    for (const std::string& path : {challenge_path, stocktake::list_path_for(challenge_path)})
      static_cast<void>(std::remove(path.c_str()));
  }
  return written;
}

Outcome<Exit> make_stocktake(const NewStocktakeOptions& options, const Session& session) {
  const std::string list = stocktake::list_path_for(options.out);
  const bool has_image = !options.image.measurements.empty();
  if (list == options.out || (has_image && collector_key_path(options.out) == options.out)) {
    return refuse(
        errc::usage_wrong, "--out",
        "Use another extension, such as .challenge, because the list is written to " + list);
  }
  DAYMARK_TRY(stocktake::Challenge challenge, challenge_from(options, session.clock()->now()));
  DAYMARK_TRY(const census::ReadOptions reading, read_options_of(options.inventory, session));
  DAYMARK_TRY(stocktake::InventoryList inventory,
              has_image ? read_machine_file(options.file, reading)
                        : stocktake::read_inventory_list(options.file, reading));
  DAYMARK_CHECK(save_mappings(options.inventory, inventory.mappings));
  crypto::SystemRandom random;
  crypto::SecretKey collector;
  if (has_image) {
    DAYMARK_TRY(collector, demand_image(options.image, challenge, inventory, random));
  }
  DAYMARK_TRY(const stocktake::NewStocktake created,
              stocktake::create_stocktake(std::move(challenge), std::move(inventory), random,
                                          session.clock()->now()));
  DAYMARK_CHECK(stocktake::write_stocktake(created, options.out, options.replace));
  if (has_image) DAYMARK_CHECK(write_collector_key(collector, options.out));
  const InventoryReport report = report_inventory(options.file, created.inventory.summary,
                                                  created.inventory.mappings, session);
  nlohmann::ordered_json document = json_of_stocktake(options, created, list);
  document["input"] = report.input;
  const Phrasebook say = audit_phrases(session);
  session.print(document, text_of_inventory(options, created.inventory, report, say) +
                              text_of_stocktake(options, created, list, session));
  return Exit::success;
}

}  // namespace

void define_audit_new(CLI::App& command, Session& session) {
  auto options = std::make_shared<NewStocktakeOptions>();
  add_required(command, "--inventory", options->file,
               "Inventory file with the serials of GPUs, or with server serials and a GPU count");
  add_inventory_options(command, options->inventory);
  add_with_default(command, "--window", options->window,
                   "How long hosts have to answer, such as 10m or 2h");
  command.add_option("--window-start", options->from,
                     "When the window opens, such as 2027-01-31T12:00:00Z (default: now)");
  command.add_option("--title", options->title,
                     "Title of the audit, shown to the hosts and in the result");
  command.add_option("--site-location", options->sites,
                     "Site as NAME=LAT,LON[,KM], where KM is the greatest distance that a host's "
                     "round trips may allow (default: 500; 0 for no limit)");
  command.add_option("--beacon", options->beacons,
                     "Beacon that measures the hosts, as KEY.pub=LAT,LON,HOST:PORT, or as "
                     "NAME=HOST:PORT with --charter");
  command.add_option("--charter", options->charter,
                     "Charter file that contains the keys and locations of the beacons");
  add_image_options(command, options->image);
  add_required(command, "--out", options->out,
               "Challenge file to write; your private list is written beside it as NAME.list");
  command.add_flag("--overwrite", options->replace, "Overwrite an existing challenge and list");
  command.footer(
      "Example: daymark audit new --inventory shipping.csv --window 10m --out site.challenge\n"
      "  --site-location north=1.35,103.82 --beacon b1.pub=1.29,103.85,192.0.2.1:4460");
  on_run_translated(session, command,
                    [options, &session] { return make_stocktake(*options, session); });
}

}  // namespace daymark::cli
