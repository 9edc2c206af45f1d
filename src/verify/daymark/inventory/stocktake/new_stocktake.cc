#include "daymark/inventory/stocktake/new_stocktake.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <set>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/inventory/list/list_input.h"
#include "daymark/inventory/stocktake/compare/check_answer_internal.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/format.h"

namespace daymark::stocktake {
namespace {

/// Counts the rows that may describe a GPU, but that the stocktake cannot check.
std::uint32_t count_unchecked_rows(const InventoryList& inventory) {
  std::uint64_t rows = 0;
  for (const SkippedRows& skipped : inventory.summary.skipped)
    if (may_hide_data(skipped.reason)) rows += skipped.count;
  return static_cast<std::uint32_t>(std::max<std::uint64_t>(rows, inventory.without.size()));
}

/// Parses the challenge as a host will, so that the limits of the format are defined only once.
Outcome<void> check_new_challenge(ByteView file) {
  const auto parsed = parse_challenge(file);
  if (parsed) return {};
  const std::pair<FieldId, const char*> options[] = {{field::stocktake_title, "--title"},
                                                     {field::stocktake_hall, "--site-location"},
                                                     {field::stocktake_beacon, "--beacon"}};
  const auto* const found =
      std::ranges::find(options, parsed.error().field, &std::pair<FieldId, const char*>::first);
  if (found == std::end(options)) return std::unexpected(Failure(parsed.error(), "--window"));
  return refuse(errc::usage_wrong, found->second,
                "The values are too long (256 bytes for a title, 64 for a name), too many, given "
                "twice, or contain unprintable characters.");
}

Outcome<void> write_both_or_neither(const NewStocktake& stocktake, const std::string& path) {
  const std::string list = list_path_for(path);
  DAYMARK_CHECK(write_new_file(list, stocktake.list_file, FileMode::secret));
  Outcome<void> written = write_new_file(path, stocktake.challenge_file);
  if (!written) static_cast<void>(std::remove(list.c_str()));
  return written;
}

}  // namespace

Outcome<InventoryList> read_inventory_list(const std::string& path,
                                           const census::ReadOptions& options) {
  DAYMARK_TRY(const std::string content, census::load_list_file(path));
  return parse_inventory_list(content, path, options);
}

Outcome<NewStocktake> create_stocktake(Challenge challenge, InventoryList inventory, Random& random,
                                       UnixMillis now) {
  random.fill(challenge.number);
  ExpectedList list{random.draw<sizeof(Digest)>(), std::move(inventory.accelerators),
                    count_unchecked_rows(inventory),
                    inventory.mappings.empty() ? "" : census::print_mappings(inventory.mappings),
                    inventory.machines};
  if (list.mapping.size() > mapping_size_max) {
    return refuse(
        errc::usage_wrong, "--inventory",
        "The file has too many tables to record how they were read. Select some with --sheet.");
  }
  if (now.value != 0 && challenge.from > now + minutes(5))
    challenge.number = scheduled_nonce(list.salt);
  // Encoding the list needs the most temporary memory, so it precedes the hashes.
  std::vector<Byte> list_file = print_expected(list);
  challenge.expected = hash_serials(list);
  if (challenge.image) {
    challenge.image = std::make_shared<const ImageRequirement>(ImageRequirement{
        challenge.image->collector, challenge.image->approved, crypto::sha256(list_file)});
  }
  std::vector<Byte> file = print_challenge(challenge);
  DAYMARK_CHECK(check_new_challenge(file));
  inventory.accelerators = std::move(list.accelerators);
  return NewStocktake{std::move(challenge), std::move(inventory), std::move(file),
                      std::move(list_file)};
}

std::string list_path_for(const std::string& challenge_path) {
  return std::filesystem::path(challenge_path).replace_extension(".list").string();
}

Outcome<void> write_stocktake(const NewStocktake& stocktake, const std::string& challenge_path,
                              bool replace) {
  if (replace) {
    DAYMARK_CHECK(write_file(list_path_for(challenge_path), stocktake.list_file, FileMode::secret));
    return write_file(challenge_path, stocktake.challenge_file);
  }
  Outcome<void> written = write_both_or_neither(stocktake, challenge_path);
  if (!written && written.error().error.code == errc::file_exists) {
    written.error().detail =
        "hosts may already be answering, so use --overwrite only if you want to overwrite the "
        "challenge and list";
  }
  return written;
}

std::vector<std::string> listed_sites(const InventoryList& inventory) {
  std::set<std::string> out;
  for (const ExpectedAccelerator& row : inventory.accelerators)
    if (!row.hall.empty()) out.insert(row.hall);
  return {out.begin(), out.end()};
}

std::vector<std::string> sites_not_in_challenge(const NewStocktake& stocktake) {
  std::vector<std::string> out = listed_sites(stocktake.inventory);
  for (const Site& site : stocktake.challenge.halls) {
    const std::string known = normal_site(site.name);
    std::erase_if(out, [&](const std::string& name) { return normal_site(name) == known; });
  }
  return out;
}

std::vector<std::string> sites_far_from_beacons(const Challenge& challenge) {
  std::vector<std::string> out;
  for (const Site& site : challenge.halls)
    if (internal::is_far_from_beacons(site, challenge)) out.push_back(site.name);
  return out;
}

}  // namespace daymark::stocktake
