// Interprets the names of columns and sheets by their words, which data/tables/words.txt lists.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace daymark::census::internal {

/// The contents of data/tables, which are compiled in because the reader has no data directory.
[[nodiscard]] std::string_view label_words_text();
[[nodiscard]] std::string_view known_exports_json();

/// Sets of the kinds of word, which are in the order of the lines of words.txt.
namespace term {
enum Terms : std::uint64_t {
  // clang-format off
  filler = 1, negation = filler * 2, serial = negation * 2, service_tag = serial * 2,
  ordinal = service_tag * 2, uuid = ordinal * 2, successor = uuid * 2, gpu = successor * 2,
  gpus = gpu * 2, card = gpus * 2, cards = card * 2, server = cards * 2, servers = server * 2,
  other = servers * 2, measure = other * 2, count = measure * 2, on_hand = count * 2,
  number = on_hand * 2, per = number * 2, total = per * 2, summary = total * 2,
  model = summary * 2, category = model * 2, description = category * 2, remark = description * 2,
  name = remark * 2, hall = name * 2, site = hall * 2, rack = site * 2, status = rack * 2,
  vendor = status * 2, date = vendor * 2, timestamp = date * 2, event = timestamp * 2,
  document = event * 2, position = document * 2, partition = position * 2, team = partition * 2,
  copy = team * 2, example = copy * 2, first = example * 2, last = first * 2,
  digits = last * 2, unknown = digits * 2, any_gpu = gpu | gpus | card | cards,
  // clang-format on
};
}  // namespace term

/// What a column contains, as far as its name tells.
enum class ColumnRole : std::uint8_t {
  // clang-format off
  none, serial, uuid, successor, gpu_total, per_node, gpu_count, quantity, servers, model, category,
  description, remark, host, hall, site, rack, status, vendor, date, timestamp,
  possible_serial,  ///< "序号" or "GPU 3". It has serials only if its cells look like serials.
  bare_gpu,         ///< "GPU", which may be a model, a count, an index or a serial.
  name,             ///< A host or a model.
  // clang-format on
};

/// The equipment that a column is about. "GPU server serial" is about a server.
enum class ColumnSubject : std::uint8_t { gpu, card, none, server, other };

struct Label {
  /// It is added to the rank of a name that has words which do not belong to its role.
  static constexpr std::size_t impure = 100;

  std::uint64_t terms = 0;
  ColumnRole role = ColumnRole::none;
  ColumnSubject subject = ColumnSubject::none;
  std::size_t rank = 0;  ///< Among equal roles, the lowest rank is the most reliable.

  [[nodiscard]] bool has(std::uint64_t any) const { return (terms & any) != 0; }

  [[nodiscard]] bool has_only(std::uint64_t all) const {
    return terms != 0 && !has(~(all | term::filler | term::per));
  }

  [[nodiscard]] bool is_about_gpus() const { return subject < ColumnSubject::none; }
};

/// True if a mere number in such a column may be one of GPUs, unlike in "GPU memory".
[[nodiscard]] inline bool is_gpu_column(const Label& label) {
  return label.role == ColumnRole::per_node ||
         (label.has(term::any_gpu) && !label.has(term::other | term::measure | term::servers) &&
          label.role != ColumnRole::host);
}

[[nodiscard]] Label label_of(std::string_view text);

/// Returns a form in which spellings such as "Old serial" and "old-serial" are equal.
[[nodiscard]] std::string spelling_key(std::string_view name);

/// True for a label that may precede a serial in a cell, such as "S/N", "GPU 3" or "and".
[[nodiscard]] bool is_serial_label(std::string_view text);

}  // namespace daymark::census::internal
