#include "daymark/inventory/firmware/measurement_list.h"

#include <array>

#include "daymark/base/input/encoding.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/inventory/firmware/errors.h"

namespace daymark::measurements {

namespace {

constexpr std::string_view measurements_format = "daymark firmware measurements v1";
constexpr std::size_t listed_groups_max = 1024;
constexpr unsigned block_index_max = 255;

constexpr std::array<std::pair<const char*, std::string Configuration::*>, 6> configuration_texts{
    {{"signer", &Configuration::signer},
     {"model", &Configuration::model},
     {"driver", &Configuration::driver},
     {"vbios", &Configuration::vbios},
     {"mode", &Configuration::mode},
     {"decoder", &Configuration::decoder}}};

Outcome<void> read_listed_hash(const JsonNode& node, Hashes& out) {
  DAYMARK_TRY(const JsonNode index_field, node.at("index"));
  DAYMARK_TRY(const unsigned index, index_field.number(1, block_index_max));
  DAYMARK_TRY(const JsonNode hash_field, node.at("hash"));
  DAYMARK_TRY(const std::string hex, hash_field.text());
  const auto hash = from_hex(ascii_lower(hex));
  // A hash that was cut off in copying must not be reported as different firmware.
  if (!hash || (hash->size() != 48 && hash->size() != 64))
    return hash_field.invalid("must have 96 or 128 hexadecimal digits");
  if (!out.emplace(index, *hash).second) return index_field.invalid("appears twice");
  return {};
}

Outcome<ListEntry> read_listed_group(const JsonNode& node) {
  ListEntry out;
  for (const auto& [name, member] : configuration_texts) {
    DAYMARK_TRY(const JsonNode field, node.at(name));
    DAYMARK_TRY(out.configuration.*member, field.text());
  }
  DAYMARK_TRY(const JsonNode is_signed, node.at("versions_signed"));
  DAYMARK_TRY(out.configuration.are_versions_signed, is_signed.boolean());
  DAYMARK_TRY(const JsonNode gpus, node.at("gpus"));
  DAYMARK_TRY(out.gpus, gpus.number(1));
  DAYMARK_TRY(const JsonNode hashes, node.at("measurements"));
  DAYMARK_TRY(const std::vector<JsonNode> items, hashes.items(1, block_index_max));
  for (const JsonNode& item : items)
    DAYMARK_CHECK(read_listed_hash(item, out.hashes));
  return out;
}

}  // namespace

bool is_list_file(std::string_view text) {
  return text.substr(0, 4096).contains(measurements_format);
}

nlohmann::ordered_json to_json(const Configuration& configuration) {
  nlohmann::ordered_json out;
  for (const auto& [name, member] : configuration_texts)
    out[name] = configuration.*member;
  out["versions_signed"] = configuration.are_versions_signed;
  return out;
}

std::string print_list(const MeasurementList& list, bool is_simulation) {
  nlohmann::ordered_json out{{"format", measurements_format}, {"simulation", is_simulation}};
  for (const ListEntry& entry : list) {
    nlohmann::ordered_json group = to_json(entry.configuration);
    group["gpus"] = entry.gpus;
    for (const auto& [index, hash] : entry.hashes)
      group["measurements"].push_back({{"index", index}, {"hash", to_hex(hash)}});
    out["groups"].push_back(std::move(group));
  }
  return print_ascii_json(out, 1) + "\n";
}

Outcome<MeasurementList> parse_list(ByteView content, const std::string& file, bool is_simulation) {
  if (content.size() > list_size_max)
    return refuse(errc::measurements_list, file, "the file is larger than 8 MiB");
  const auto decoded = decode_text(std::string(text_of(content)));
  if (!decoded) return refuse(errc::measurements_list, file, decoded.error().detail);
  const auto document = JsonDocument::parse(decoded->text, {file, errc::measurements_list});
  if (!document) return refuse(errc::measurements_list, file, document.error().detail);
  const JsonNode root = document->root();
  DAYMARK_TRY(const JsonNode format, root.at("format"));
  if (!format.is(measurements_format)) return format.must_be(measurements_format);
  DAYMARK_TRY(const JsonNode simulation, root.at("simulation"));
  DAYMARK_TRY(const bool is_simulated_list, simulation.boolean());
  if (is_simulated_list != is_simulation) return refuse(errc::measurements_simulation, file);
  DAYMARK_TRY(const JsonNode groups, root.at("groups"));
  DAYMARK_TRY(const std::vector<JsonNode> items, groups.items(1, listed_groups_max));
  MeasurementList out;
  for (const JsonNode& item : items) {
    DAYMARK_TRY(out.emplace_back(), read_listed_group(item));
  }
  return out;
}

}  // namespace daymark::measurements
