#include "daymark/authority/postgres/leaves.h"
#include "daymark/authority/postgres/log_files.h"
#include "daymark/authority/postgres/requests.h"
#include "daymark/authority/postgres/state.h"
#include "daymark/authority/protocol/grants.h"
#include "daymark/authority/storage/move_internal.h"

namespace daymark::authority {

namespace {

class PostgresEnd final : public MoveEnd {
 public:
  explicit PostgresEnd(std::unique_ptr<postgres::Session> session) : session_(std::move(session)) {}

  [[nodiscard]] std::string name() const override { return session_->database().name(); }

  Outcome<StoreState> state() override { return postgres::state_of(session_->database()); }

  /// It also ends the lease, so that an earlier leader can no longer write.
  Outcome<void> set_state(const StoreState& state) override {
    if (state.residence == Residence::home) {
      work_.add("SELECT setval('documents_number_seq', max(number)) FROM documents");
      work_.add(
          "ANALYZE orders, places, batches, chips, documents, requests, leaf_pages, log_files");
    }
    work_.add("UPDATE lease SET holder = '', beat = beat + 1");
    work_.add("UPDATE store SET state = $1, move = $2, destination = $3",
              {name_of(state.residence), state.move, state.destination});
    return flush();
  }

  Outcome<void> exclude_writers() override { return session_->exclude_writers(); }

  Outcome<void> clear() override {
    work_.add(
        "TRUNCATE orders, places, batches, chips, appeals, findings, documents, cosigned_heads, "
        "requests, leaf_batches, leaf_pages, log_files, credentials");
    return flush();
  }

  Outcome<void> open() override { return {}; }

  Outcome<void> each_row(std::string_view sql, std::initializer_list<store::Value> values,
                         const store::TakeRow& take) override {
    return session_->database().stream(sql, values, take);
  }

  Outcome<void> put_row(std::string_view sql, std::span<const store::Value> values) override {
    constexpr std::size_t bytes_at_once = 1UL << 20;
    work_.add_with(sql, values);
    return work_.bytes() < bytes_at_once ? Outcome<void>{} : flush();
  }

  Outcome<void> flush() override {
    DAYMARK_CHECK(session_->database().transact(std::exchange(work_, {})));
    return {};
  }

  Outcome<void> each_request(const TakeRequest& take) override {
    return postgres::each_request_in(*session_, take);
  }

  Outcome<void> put_requests(std::span<const SlotRequest> requests) override {
    DAYMARK_CHECK(postgres::requests_in(*session_)->put(requests));
    return {};
  }

  Outcome<std::string> grants() override {
    std::string out;
    DAYMARK_CHECK(session_->database().each("SELECT document FROM grants", {},
                                            [&](const store::Columns& row) -> Outcome<void> {
                                              DAYMARK_TRY(out, row.text(0));
                                              return {};
                                            }));
    DAYMARK_TRY(const Grants parsed, about(Grants::parse(out), name()));
    return parsed.print();
  }

  Outcome<void> put_grants(const std::string& document) override {
    work_.add("UPDATE grants SET version = version + 1, document = $1", {document});
    return flush();
  }

  LeafArchive& leaves() override { return *leaves_; }

  tlog::LogDisk& log() override { return *log_; }

 private:
  std::unique_ptr<postgres::Session> session_;
  std::unique_ptr<LeafArchive> leaves_ = postgres::leaves_in(*session_);
  std::unique_ptr<tlog::LogDisk> log_ = postgres::log_files_in(*session_);
  store::Pipeline work_;
};

}  // namespace

Outcome<std::unique_ptr<MoveEnd>> postgres_end(const store::PostgresUrl& url) {
  DAYMARK_TRY(auto session, postgres::Session::open(url, {.schema = {},
                                                          .patience = minutes(10),
                                                          .lock_patience = seconds(30),
                                                          .reconnects = false}));
  return std::unique_ptr<MoveEnd>(std::make_unique<PostgresEnd>(std::move(session)));
}

}  // namespace daymark::authority
