// The reading half of Records, in the SQL that SQLite and PostgreSQL have in common.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

#include "daymark/authority/storage/records.h"
#include "daymark/store/columns.h"
#include "daymark/store/value.h"

namespace daymark::authority::sql {

/// The fleet stream has the empty chip.
[[nodiscard]] inline ByteView chip_key(const std::optional<ChipId>& chip) {
  return chip ? chip->view() : ByteView{};
}

/// A database adds its writes, and how it runs a query.
class RecordQueries : public Records {
 public:
  Outcome<std::optional<IssuedBatch>> batch(const Digest& root) final;
  Outcome<std::vector<IssuedBatch>> batches(const BatchQuery& query) final;
  Outcome<std::uint64_t> last_batch_number() final;
  Outcome<std::optional<StoredOrder>> order(const Digest& hash) final;
  Outcome<std::vector<StoredOrder>> orders() final;
  Outcome<std::vector<StoredOrder>> orders_page(const Page& page) final;
  Outcome<std::vector<StoredOrder>> binding_orders() final;
  Outcome<std::vector<StoredOrder>> pending_orders() final;
  Outcome<std::vector<StoredOrder>> stream_after(const StreamPlace& after) final;
  Outcome<order::StreamHead> head(const std::optional<ChipId>& chip) final;
  Outcome<std::vector<StoredAppeal>> appeals(const Digest& order) final;
  Outcome<std::optional<StoredFinding>> finding(const Digest& hash) final;
  Outcome<std::vector<StoredFinding>> findings_page(const Page& page) final;
  Outcome<std::string> cosigned_head(const std::string& origin) final;
  Outcome<std::optional<ChipRecord>> chip(const ChipId& id) final;
  Outcome<std::optional<ChipRecord>> chip_of_key(const KeyId& key) final;
  Outcome<std::uint64_t> chip_count() final;
  Outcome<RecordCounts> counts() final;
  Outcome<std::vector<ChipRecord>> chips() final;
  Outcome<std::vector<ChipRecord>> chips_page(const Page& page) final;
  Outcome<std::vector<HeldChip>> held_page(const Page& page) final;
  Outcome<std::vector<Document>> documents(DocumentKind kind, const ChipId& chip) final;
  Outcome<std::vector<Document>> documents_of_all(DocumentKind kind) final;
  Outcome<std::vector<ChipRecord>> find_chips(const ChipSearch& search) final;
  Outcome<std::vector<Document>> find_documents(DocumentKind kind, std::string_view prefix,
                                                std::uint64_t limit) final;
  Outcome<std::vector<HeldChip>> chips_among(std::span<const ChipId> ids) final;
  Outcome<std::vector<Document>> documents_among(DocumentKind kind,
                                                 std::span<const ChipId> ids) final;
  Outcome<std::vector<Document>> documents_in(const DocumentRange& range) final;
  Outcome<std::optional<StoredOrder>> order_at(const StreamPlace& place) final;
  Outcome<std::vector<StoredAppeal>> all_appeals() final;
  Outcome<std::uint64_t> appeal_count() final;

 protected:
  /// `clauses` is what stands behind "FROM orders".
  [[nodiscard]] Outcome<std::vector<StoredOrder>> select_orders(
      std::string_view clauses, std::initializer_list<store::Value> values = {});

 private:
  /// Parameters are $1, $2…, first named in that order.
  [[nodiscard]] virtual Outcome<void> each(std::string_view query,
                                           std::initializer_list<store::Value> values,
                                           const store::TakeRow& take) = 0;

  /// Completes a query that ends in "chip = " so that it selects all `ids`, and runs it.
  [[nodiscard]] virtual Outcome<void> each_among(const std::string& query,
                                                 std::span<const ChipId> ids,
                                                 const store::TakeRow& take) = 0;

  template <class T>
  [[nodiscard]] Outcome<std::vector<T>> list(std::string_view query,
                                             std::initializer_list<store::Value> values,
                                             Result<T> (*read)(const store::Columns&));
  [[nodiscard]] Outcome<std::uint64_t> counted(std::string_view query);
};

}  // namespace daymark::authority::sql
