// daymark usage statement: writes the statement of a period for the fleet or for one account.

#include <filesystem>

#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/time_zone_option.h"
#include "usage/phrases.h"
#include "usage/report.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/authority/client/usage_statement.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/crypto/errors.h"
#include "daymark/crypto/key_file.h"
#include "daymark/node/installation/directory.h"
#include "daymark/report/statement_page.h"
#include "daymark/usage/billing/collection.h"
#include "daymark/usage/billing/period.h"

namespace daymark::cli {

namespace {

/// The days and the time zone of a statement.
struct PeriodOptions {
  std::string month;
  std::string from;
  std::string to;
  std::string zone = "UTC";

  /// Such as "2027-03" or "2027-03-01-to-2027-03-15".
  [[nodiscard]] std::string name() const { return month.empty() ? from + "-to-" + to : month; }
};

Outcome<billing::Day> date_argument(const char* option, const std::string& text) {
  const std::optional<billing::DateRange> dates = billing::dates_named(text);
  if (dates && dates->first == dates->last) return dates->first;
  return refuse(errc::usage_wrong, option, "Expected a date such as 2027-03-15, not " + text);
}

Outcome<billing::DateRange> dates_of(const PeriodOptions& options) {
  if (!options.month.empty()) {
    const std::optional<billing::DateRange> dates = billing::dates_named(options.month);
    if (dates && dates->first != dates->last) return *dates;
    return refuse(errc::usage_wrong, "--month",
                  "Expected a month such as 2027-03, not " + options.month);
  }
  if (options.from.empty())
    return refuse(errc::usage_wrong, "--month", "Give a month, or --from and --to.");
  billing::DateRange out;
  DAYMARK_TRY(out.first, date_argument("--from", options.from));
  DAYMARK_TRY(out.last, date_argument("--to", options.to));
  if (out.last < out.first)
    return refuse(errc::usage_wrong, "--to", "The last day is before the first.");
  if (out.last - out.first >= billing::Day{billing::period_days_max})
    return refuse(errc::usage_wrong, "--to", "A statement covers at most 366 days.");
  return out;
}

/// This sets the time zone of the whole process. Errors: errc::usage_wrong.
Outcome<billing::Period> period_argument(const PeriodOptions& options) {
  const std::string& zone = options.zone;
  DAYMARK_TRY(const billing::DateRange dates, dates_of(options));
  DAYMARK_TRY(const ZoneOffset offset, time_zone_argument(zone.empty() ? "UTC" : zone));
  billing::Period out =
      billing::period_of(dates, equals_ignore_case(zone, "UTC") ? "UTC" : zone, offset);
  if (billing::parse_period(print_period(out))) return out;
  return refuse(errc::usage_wrong, options.name(),
                "Daymark cannot make a statement for these days in this time zone.");
}

struct WriteStatementOptions {
  PeriodOptions period;
  std::optional<std::string> account;
  std::vector<std::string> by;
  std::string prices;
  std::string out;
  std::vector<std::string> keys;
  std::vector<std::string> included;
  AuthorityAccess authority;
};

/// The opener has no keys if none is given or stored here. Hosts' proofs can be read without one.
Outcome<crypto::SeriesOpener> usage_key_opener(std::vector<std::string> files) {
  const std::string own = installation::Directory(home_folder()).usage_key();
  if (std::error_code none; files.empty() && std::filesystem::exists(own, none))
    files.push_back(own);
  std::vector<crypto::ExchangeSecretKey> keys;
  for (const std::string& file : files) {
    DAYMARK_TRY(keys.emplace_back(), crypto::read_opening_key(file));
  }
  return crypto::SeriesOpener(std::move(keys));
}

Outcome<billing::HostProofs> read_host_proofs(const std::vector<std::string>& files) {
  billing::HostProofs out;
  for (const std::string& file : files) {
    DAYMARK_TRY(std::vector<Byte> content, read_file(file, usage::usage_proof_max));
    DAYMARK_CHECK(out.add(file, std::move(content)));
  }
  return out;
}

/// A fleet that has never collected summaries can still write a statement from hosts' proofs.
Outcome<void> check_collecting(const authority::AuthorityClient& server, bool has_proofs,
                               const Session& session) {
  DAYMARK_TRY(const std::string stored, server.get("/usage/collection"));
  const Result<billing::Collection> collection = billing::parse_collection(bytes_of(stored));
  if (!collection) {
    if (has_proofs) return {};
    return refuse(errc::usage_wrong, server.url(),
                  usage_phrase::statement_not_collected.format(session.language()));
  }
  DAYMARK_TRY(const std::vector<Byte> encoded, server.charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), server.url()));
  if (!collection->reader) {
    session.log(usage_phrase::statement_collection_off.format(session.language()));
  } else if (!billing::verify_collection(bytes_of(stored), charter)) {
    session.log(usage_phrase::statement_owner_changed.format(session.language()));
  }
  return {};
}

/// Any user can choose an account's name, so its punctuation is replaced in the file name.
std::string default_statement_name(const WriteStatementOptions& options) {
  std::string account = options.account ? "-" + *options.account : "";
  std::ranges::replace_if(
      account, [](unsigned char c) { return c < 0x80 && std::isalnum(c) == 0 && c != '-'; }, '_');
  return "usage-" + options.period.name() + account;
}

Outcome<std::vector<std::string>> write_statement_files(
    const billing::Statement& statement, const std::string& name,
    const std::optional<billing::PriceList>& prices, Language language) {
  const std::string proof = std::filesystem::path(name + ".proof").filename().string();
  DAYMARK_CHECK(
      write_text(name + ".html", report::render_statement_page(statement, proof, language)));
  DAYMARK_CHECK(write_text(name + ".csv", to_csv(statement)));
  std::vector out{name + ".html", name + ".csv", name + ".proof"};
  if (prices) {
    DAYMARK_CHECK(write_text(out.emplace_back(name + ".focus.csv"),
                             to_focus(statement, statement.tables.back(), *prices)));
  } else {
    // Remove the FOCUS file of an earlier statement, which could be sent to the wrong customer.
    std::error_code none;
    std::filesystem::remove(name + ".focus.csv", none);
  }
  return out;
}

Outcome<client::StatementOrder> statement_order(const WriteStatementOptions& options,
                                                const std::optional<billing::PriceList>& prices) {
  client::StatementOrder out;
  DAYMARK_TRY(out.period, period_argument(options.period));
  const std::optional<std::string>& account = out.account = options.account;
  if (account &&
      (account->empty() || account->size() > billing::label_text_max || !is_safe_text(*account)))
    return refuse(errc::usage_wrong, "--account", "Give the name of an account.");
  DAYMARK_TRY(out.request.tables.emplace_back(), statement_columns(options.by));
  if (options.by.empty())
    out.request.tables.front() = billing::default_columns(account.has_value());
  if (prices) {
    out.request.tables.push_back(billing::focus_columns(out.request.tables.front()));
    out.request.prices = &*prices;
  }
  return out;
}

Failure explain_role_denied(Failure failure, Language language) {
  if (failure.detail.contains(sentence(errc::authority_role_denied)))
    failure.detail = usage_phrase::statement_needs_operator.format(language);
  return failure;
}

Outcome<Exit> write_usage_statement(const WriteStatementOptions& options, const Session& session) {
  const Language language = session.language();
  DAYMARK_TRY(const std::optional<billing::PriceList> prices, optional_prices(options.prices));
  DAYMARK_TRY(client::StatementOrder order, statement_order(options, prices));
  const std::string name = options.out.empty() ? default_statement_name(options) : options.out;
  order.proof_file = name + ".proof";
  DAYMARK_TRY(const authority::AuthorityClient server, client_of(options.authority));
  DAYMARK_TRY(billing::HostProofs proofs, read_host_proofs(options.included));
  if (const auto checked = check_collecting(server, !options.included.empty(), session); !checked)
    return std::unexpected(explain_role_denied(checked.error(), language));
  DAYMARK_TRY(crypto::SeriesOpener opener, usage_key_opener(options.keys));
  Outcome<client::WrittenStatement> written =
      client::write_statement(server, order, opener, proofs);
  if (!written && written.error().error.code == errc::seal_not_opened) {
    if (!opener.has_keys()) {
      return refuse(errc::usage_wrong, "--usage-key",
                    usage_phrase::statement_needs_key.format(language));
    }
    return refuse(errc::seal_not_opened, written.error().subject,
                  usage_phrase::statement_other_key.format(language));
  }
  if (!written) return std::unexpected(explain_role_denied(written.error(), language));
  const billing::Statement& statement = written->proven.statement();
  DAYMARK_TRY(const std::vector<std::string> files,
              write_statement_files(statement, name, prices, language));
  for (const std::string& unused : proofs.unused())
    session.log(usage_phrase::statement_proof_unused.format(language, unused));
  if (options.account && statement.gpus == 0) {
    session.log(usage_phrase::statement_no_jobs.format(
        language, *options.account,
        sanitise(fmt::format("{}", fmt::join(written->accounts, ", ")))));
  }
  if (session.json()) {
    auto json = printed_json(to_json(statement, language));
    json["files"] = files;
    session.print(json, "");
  } else {
    session.print_text("", to_text(statement, language) +
                               usage_phrase::statement_written.format(
                                   language, fmt::format("{}", fmt::join(files, ", "))));
  }
  return statement.is_complete() ? Exit::success : Exit::not_done;
}

void add_period_options(CLI::App& command, PeriodOptions& options) {
  CLI::Option* whole =
      command.add_option("--month", options.month, "Month to cover, for example 2027-03");
  CLI::Option* first =
      command.add_option("--from", options.from, "First day to cover, for example 2027-03-01")
          ->excludes(whole);
  first->needs(command.add_option("--to", options.to, "Last day to cover")->needs(first));
  add_with_default(command, "--time-zone", options.zone,
                   "Time zone in which days begin, such as Europe/Berlin or +08:00");
}

}  // namespace

Outcome<std::vector<billing::Column>> statement_columns(const std::vector<std::string>& names) {
  using billing::Column;
  std::vector<Column> out;
  for (const std::string& name : names) {
    const auto* const found =
        std::ranges::find(billing::column_names, name == "chip" ? "gpu" : name);
    if (found == billing::column_names.end()) {
      return refuse(errc::usage_wrong, "--by",
                    fmt::format("A statement has no column {}. Choose from {}.", name,
                                fmt::join(billing::column_names, ", ")));
    }
    const auto column = static_cast<Column>(found - billing::column_names.begin());
    if (std::ranges::count(out, column) == 0) out.push_back(column);
  }
  return out;
}

Outcome<std::optional<billing::PriceList>> optional_prices(const std::string& file) {
  if (file.empty()) return std::nullopt;
  DAYMARK_TRY(std::string text, read_text(file, billing::price_list_size_max));
  return billing::PriceList::parse(std::move(text), file);
}

void define_usage_statement(CLI::App& command, Session& session) {
  auto options = std::make_shared<WriteStatementOptions>();
  add_period_options(command, options->period);
  command.add_option("--account", options->account,
                     "Cover only this account, and disclose no other");
  command
      .add_option("--by", options->by,
                  fmt::format("Columns to group by, separated by commas: {} (default: account, or "
                              "user,job with --account)",
                              fmt::join(billing::column_names, ", ")))
      ->delimiter(',');
  command.add_option("--prices", options->prices, prices_help);
  command
      .add_option("--out", options->out,
                  "Write NAME.html, NAME.csv, NAME.proof and, with --prices, NAME.focus.csv "
                  "(default: usage-PERIOD or usage-PERIOD-ACCOUNT)")
      ->type_name("NAME");
  command.add_option("--usage-key", options->keys,
                     "Secret key that opens the names of jobs. Repeat it for earlier keys "
                     "(default: client/usage.key in the local installation)");
  command
      .add_option(
          "--include", options->included,
          "Also count these files from `daymark usage export`, for hosts that sent no summaries")
      ->type_name("PROOF");
  add_authority_options(command, options->authority);
  command.footer(
      "The exit status is 3 if the statement is incomplete, because its period has not ended or a "
      "GPU did not report to the end. The files are still written.\n"
      "Example: daymark usage statement --month 2027-03 --time-zone Europe/Berlin --prices "
      "prices.csv");
  session.on_run(command, [options, &session] { return write_usage_statement(*options, session); });
}

}  // namespace daymark::cli
