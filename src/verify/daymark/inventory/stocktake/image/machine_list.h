// Reads the machines of an inventory list, and draws those that must boot the audit image.
#pragma once

#include <map>

#include "daymark/base/random.h"
#include "daymark/inventory/stocktake/image/format.h"
#include "daymark/inventory/stocktake/inventory_list.h"

namespace daymark::stocktake {

/// Groups the rows of a list by their endorsement keys.
class MachineReader {
 public:
  explicit MachineReader(std::string file) : file_(std::move(file)) {}

  /// The value for census::ReadOptions::extra_column.
  [[nodiscard]] static std::string_view meaning_of_column(std::string_view name);

  /// Returns the row's host name, or else its server serial, or else the start of its key.
  [[nodiscard]] static std::string name_of(const census::Entry& entry,
                                           const census::EntryDetails& details);

  /// A row without a key belongs to the machine of an earlier row with its host name.
  /// Errors: errc::image_list_key, errc::image_list_value, errc::image_list_conflict.
  [[nodiscard]] Outcome<void> add(const census::Entry& entry, const census::EntryDetails& details,
                                  const ExpectedAccelerator& row);

  [[nodiscard]] MachineList finish() &&;

 private:
  [[nodiscard]] std::unexpected<Failure> wrong(Errc code, std::string_view column) const;
  [[nodiscard]] Outcome<Digest> digest_in(const census::EntryDetails& details,
                                          std::string_view column) const;
  template <class Value>
  [[nodiscard]] Outcome<void> merge(Value& known, const Value& given,
                                    std::string_view column) const;

  std::string file_;
  std::uint64_t line_ = 0;
  std::map<Digest, ListedMachine> machines_;
  std::map<std::pair<std::string, std::string>, Digest> key_by_site_and_name_;
  std::map<std::string, Digest> key_by_row_;
};

/// Like parse_inventory_list, but also sets InventoryList::machines.
[[nodiscard]] Outcome<InventoryList> parse_machine_list(std::string_view content,
                                                        const std::string& subject,
                                                        census::ReadOptions options);

/// Keeps `size` random machines and only their GPUs. `size` must be from 1 to their number.
void draw_machines(std::size_t size, Random& random, InventoryList& inventory);

/// Reads the measurements that the image's builder wrote, and checks that the image can answer for
/// this list. Errors: errc::image_measurements, errc::image_needs_driver.
[[nodiscard]] Result<ImagePcrs> parse_approved_image(ByteView content,
                                                     const InventoryList& inventory);

}  // namespace daymark::stocktake
