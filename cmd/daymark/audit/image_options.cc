#include "audit/image_options.h"

#include <filesystem>
#include <set>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/inventory/stocktake/image/errors.h"
#include "daymark/inventory/stocktake/image/machine_list.h"
#include "daymark/inventory/stocktake/image/messages.h"
#include "daymark/inventory/stocktake/input_files.h"
#include "daymark/inventory/stocktake/result_messages.h"

namespace daymark::cli {

void add_image_options(CLI::App& command, ImageOptions& options) {
  CLI::Option* const image =
      command
          .add_option("--audit-image", options.measurements,
                      "Accept only answers from the audit image with these measurements (its JSON "
                      "file); the list needs a column \"Endorsement key\"; can be repeated")
          ->needs("--beacon");
  command
      .add_option("--sample", options.sample,
                  "Number of machines to draw at random from the list (default: all)")
      ->check(CLI::Range(std::size_t{1}, stocktake::expected_max))
      ->needs(image);
}

Outcome<crypto::SecretKey> demand_image(const ImageOptions& options,
                                        stocktake::Challenge& challenge,
                                        stocktake::InventoryList& inventory, Random& random) {
  if (options.measurements.size() > stocktake::approved_images_max)
    return refuse(errc::usage_wrong, "--audit-image", "A challenge can approve at most 16 images.");
  const crypto::SecretKey key{random.draw<32>()};
  stocktake::ImageRequirement requirement{crypto::ed25519_public(key), {}, {}};
  for (const std::string& file : options.measurements) {
    DAYMARK_TRY(const std::vector<Byte> content, stocktake::read_beginning(file, 1UL << 20));
    DAYMARK_TRY(const auto image, about(stocktake::parse_approved_image(content, inventory), file));
    requirement.approved.push_back(image);
  }
  challenge.image = std::make_shared<const stocktake::ImageRequirement>(std::move(requirement));
  if (options.sample > 0 && options.sample < inventory.machines->population)
    stocktake::draw_machines(options.sample, random, inventory);
  return key;
}

std::string collector_key_path(const std::string& challenge_path) {
  return std::filesystem::path(challenge_path).replace_extension(".collector-key").string();
}

Outcome<crypto::SecretKey> read_collector_key(const std::string& challenge_path,
                                              const crypto::PublicKey& expected) {
  const std::string path = collector_key_path(challenge_path);
  DAYMARK_TRY(const std::vector<Byte> content, read_secret(path));
  const auto seed = from_hex_fixed<32>(trim(text_of(content)));
  if (!seed || crypto::ed25519_public({*seed}) != expected)
    return refuse(errc::image_collector_key, path);
  return crypto::SecretKey{*seed};
}

std::string text_of_machines(const stocktake::NewStocktake& created,
                             const std::string& challenge_path, const Session& session) {
  const Phrasebook say = audit_phrases(session);
  const stocktake::MachineList& machines = *created.inventory.machines;
  const stocktake::MachineSample sample{{}, true, machines.drawn.size(), machines.population};
  std::string out = say(stocktake_phrase::machines_to_boot, sample.drawn, sample.population);
  std::multiset<std::string> names;
  std::size_t unrecorded = 0;
  for (const stocktake::ListedMachine& one : machines.drawn) {
    names.insert(stocktake::place_words(one.site, one.name));
    if (std::ranges::count(one.firmware, Digest{}) > 0) ++unrecorded;
  }
  if (sample.drawn < sample.population) {
    for (const std::string& name : names)
      out += "  " + name + "\n";
    out += say(stocktake_phrase::sample_reveals, stocktake::detectable_diversion(sample));
  }
  if (unrecorded > 0) out += say(stocktake_phrase::warning_no_firmware, unrecorded);
  return out + say(stocktake_phrase::wrote_image_challenge, challenge_path,
                   to_hex(stocktake::digest_of_challenge(created.challenge_file)),
                   stocktake::list_path_for(challenge_path), collector_key_path(challenge_path),
                   challenge_path);
}

void add_machines_json(const stocktake::MachineList& machines, nlohmann::ordered_json& out) {
  out["population"] = machines.population;
  for (const stocktake::ListedMachine& one : machines.drawn) {
    out["machines"].push_back(
        {{"name", one.name}, {"site", one.site}, {"endorsement_key", to_hex(one.endorsement_key)}});
  }
}

}  // namespace daymark::cli
