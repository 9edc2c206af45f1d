// daymark stocktake new.
#include <algorithm>
#include <filesystem>
#include <functional>
#include <set>

#include "common/arguments.h"
#include "stocktake/places.h"
#include "stocktake/subcommands.h"
#include "stocktake/words.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/crypto/random.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/inventory_list.h"
#include "daymark/workbook/errors.h"
#include "daymark/workbook/table_file.h"
#include "daymark/workbook/workbook.h"

namespace daymark::cli {

namespace {

struct NewStocktakeOptions {
  std::string papers;
  std::string sheet;
  std::vector<std::string> columns;
  std::string window = "10m";
  std::string from;
  std::string title;
  std::vector<std::string> halls;
  std::vector<std::string> beacons;
  std::string charter;
  std::string out;
  bool replace = false;
};

/// Of a workbook that has others: the list may be on one of them.
std::string advice_on_sheets(const std::string& path) {
  const auto file = read_file(path);
  if (!file || !workbook::is_workbook(*file)) return "";
  const auto names = workbook::sheet_names(*file);
  if (!names || names->size() < 2) return "";
  return fmt::format("the sheets are: {} (--sheet)", fmt::join(*names, ", "));
}

Outcome<stocktake::InventoryList> parse_papers(const NewStocktakeOptions& options) {
  DAYMARK_TRY(const std::string text,
              workbook::read_table(options.papers, default_file_limit, options.sheet));
  return stocktake::parse_shipping_list(text, options.papers, options.columns);
}

Outcome<stocktake::InventoryList> read_papers(const NewStocktakeOptions& options) {
  auto out = parse_papers(options);
  if (out) return out;
  Failure& why = out.error();
  const bool is_other = why.error.code == errc::workbook_sheet ||
                        (why.error.code == errc::shipping_column && options.sheet.empty());
  const std::string advice = is_other ? advice_on_sheets(options.papers) : "";
  if (!advice.empty()) why.detail += (why.detail.empty() ? "" : "; ") + advice;
  return out;
}

Outcome<void> set_window(const NewStocktakeOptions& options, UnixMillis now,
                         stocktake::Challenge& out) {
  DAYMARK_TRY(const Millis window, duration_argument("--window", options.window));
  // Nobody reads milliseconds off a page.
  out.from = {now.value / 1000 * 1000};
  if (!options.from.empty()) {
    DAYMARK_TRY(out.from, time_argument("--from", options.from));
  }
  out.until = out.from + window;
  if (out.until > now && out.until > out.from) return {};
  return refuse(
      errc::usage_wrong, options.from.empty() ? "--window" : "--from",
      "The time window must end in the future, but it would end at " + to_rfc3339(out.until));
}

/// The format's own rules, as whoever answers will hold them.
Outcome<void> check_challenge(ByteView file) {
  const auto read = stocktake::parse_challenge(file);
  if (read) return {};
  const std::pair<FieldId, const char*> options[] = {{field::stocktake_title, "--title"},
                                                     {field::stocktake_hall, "--site"},
                                                     {field::stocktake_beacon, "--beacon"}};
  const FieldId field = read.error().field;
  const auto* const found =
      std::ranges::find(options, field, &std::pair<FieldId, const char*>::first);
  if (found == std::end(options)) return std::unexpected(Failure(read.error(), "--window"));
  return refuse(errc::usage_wrong, found->second,
                "The values are too long (256 bytes for a title, 64 for a name), too many, given "
                "twice, or contain unprintable characters.");
}

/// A stocktake that is ready to be written.
struct DraftStocktake {
  stocktake::Challenge challenge;
  std::vector<Byte> challenge_file;
  std::vector<Byte> list_file;
  stocktake::InventoryList papers;
};

Outcome<DraftStocktake> draft_stocktake(const NewStocktakeOptions& options, UnixMillis now) {
  DraftStocktake out;
  stocktake::Challenge& challenge = out.challenge;
  challenge.title = options.title;
  DAYMARK_CHECK(set_window(options, now, challenge));
  for (const std::string& text : options.halls) {
    DAYMARK_TRY(stocktake::Site hall, hall_argument(text));
    challenge.halls.push_back(std::move(hall));
  }
  DAYMARK_TRY(challenge.beacons, beacon_arguments(options.beacons, options.charter));
  DAYMARK_TRY(out.papers, read_papers(options));
  crypto::SystemRandom random;
  random.fill(challenge.number);
  const stocktake::ExpectedList list{random.draw<sizeof(Digest)>(), out.papers.accelerators,
                                     static_cast<std::uint32_t>(out.papers.without.size())};
  challenge.expected = stocktake::hash_serials(list);
  out.challenge_file = stocktake::print_challenge(challenge);
  out.list_file = stocktake::print_expected(list);
  DAYMARK_CHECK(check_challenge(out.challenge_file));
  return out;
}

Outcome<void> write_both(const NewStocktakeOptions& options, const DraftStocktake& draft,
                         const std::string& list) {
  if (options.replace) {
    DAYMARK_CHECK(write_file(list, draft.list_file, FileMode::secret));
    return write_file(options.out, draft.challenge_file);
  }
  DAYMARK_CHECK(write_new_file(list, draft.list_file, FileMode::secret));
  Outcome<void> written = write_new_file(options.out, draft.challenge_file);
  std::error_code none;
  if (!written) std::filesystem::remove(list, none);
  return written;
}

Outcome<void> write_stocktake(const NewStocktakeOptions& options, const DraftStocktake& draft,
                              const std::string& list) {
  Outcome<void> written = write_both(options, draft, list);
  if (!written && written.error().error.code == errc::file_exists) {
    written.error().detail =
        "hosts may already be answering, so use --replace only if you want to overwrite the "
        "challenge and list";
  }
  return written;
}

/// The names that the papers have for halls, each once.
std::vector<std::string> halls_in(const stocktake::InventoryList& papers) {
  std::set<std::string> out;
  for (const stocktake::ExpectedAccelerator& one : papers.accelerators)
    if (!one.hall.empty()) out.insert(one.hall);
  return {out.begin(), out.end()};
}

/// The first few, for people.
template <class Items, class Print>
std::string some_of(const Items& items, const Print& print, const Phrasebook& say) {
  constexpr std::size_t most = 5;
  std::string out;
  for (std::size_t i = 0; i < std::min(items.size(), most); ++i)
    out += (i == 0 ? "" : ", ") + print(items[i]);
  if (items.size() > most) out += say(" and {} more", items.size() - most);
  return out;
}

std::string text_of_papers(const NewStocktakeOptions& options,
                           const stocktake::InventoryList& papers, const Phrasebook& say) {
  std::string out =
      say("GPUs expected: {}, read from {}", papers.accelerators.size(), options.papers);
  if (papers.servers > 0) out += say(" as a list of servers ({})", papers.servers);
  if (!papers.columns.empty()) {
    const auto quoted = [](const std::string& name) { return "\"" + name + "\""; };
    out += say(papers.columns.size() == 1 ? ", column {}" : ", columns {}",
               some_of(papers.columns, quoted, say));
  }
  const std::vector<std::string> halls = halls_in(papers);
  if (!halls.empty()) out += say("\nsites in the list: {}", some_of(halls, std::identity(), say));
  const auto line_of = [](std::uint64_t line) { return std::to_string(line); };
  if (!papers.without.empty()) {
    out += say("\nwarning: rows without a serial: {} (lines {})", papers.without.size(),
               some_of(papers.without, line_of, say));
  }
  if (papers.doubled.empty()) return out + "\n";
  const auto doubled = [&](const stocktake::DuplicateSerial& one) {
    return say("{} (lines {})", one.serial, fmt::join(one.lines, ", "));
  };
  return out + say("\nwarning: serials that appear more than once: {}: {}\n", papers.doubled.size(),
                   some_of(papers.doubled, doubled, say));
}

bool names_a_server(const stocktake::ExpectedAccelerator& row) {
  const std::string model = stocktake::normal_serial(row.model);
  return model.contains("SERVER") || model.contains("服务器") || model.contains("伺服器");
}

/// What the hosts have to state, so that the judge can compare it with the papers.
std::string advice_for_hosts(const DraftStocktake& draft, const Phrasebook& say) {
  std::string out;
  if (draft.papers.servers > 0) {
    out += say(
        "servers are matched by chassis serial, so hosts must answer as root or use --chassis\n");
  } else if (std::ranges::any_of(draft.papers.accelerators, names_a_server)) {
    out +=
        say("warning: the models look like servers, but each row counts as one GPU. Add a column "
            "\"GPU count\".\n");
  }
  const std::vector<stocktake::Site>& asked = draft.challenge.halls;
  std::vector<std::string> others = halls_in(draft.papers);
  const std::size_t listed = others.size();
  std::erase_if(others, [&](const std::string& name) {
    return std::ranges::any_of(asked, [&](const stocktake::Site& hall) {
      return stocktake::normal_serial(hall.name) == stocktake::normal_serial(name);
    });
  });
  if (others.empty()) return out;
  if (asked.empty())
    return out + say("hosts should use --site to give their site's name from the list\n");
  return out + say("warning: these sites are in the list but were not given with --site: {}; {}\n",
                   some_of(others, std::identity(), say),
                   say(others.size() == listed ? "the list's sites will not be checked"
                                               : "their GPUs will count as moved"));
}

std::string text_of_stocktake(const NewStocktakeOptions& options, const DraftStocktake& draft,
                              const std::string& list, const Phrasebook& say) {
  const stocktake::Challenge& challenge = draft.challenge;
  std::string out = text_of_papers(options, draft.papers, say) + advice_for_hosts(draft, say);
  out += say("hosts may answer from {} until {}\n", to_rfc3339(challenge.from),
             to_rfc3339(challenge.until));
  if (challenge.beacons.empty()) {
    out +=
        say("no --beacon was given, so the time and location of each answer are only self-reported "
            "by the host\n");
  }
  out +=
      say("wrote {}: send it to the hosts\nwrote {}: keep it private; you need it to verify the "
          "answers\nnext, on each host: daymark stocktake answer {}\n",
          options.out, list, std::filesystem::path(options.out).filename().string());
  return out;
}

nlohmann::ordered_json json_of_stocktake(const NewStocktakeOptions& options,
                                         const DraftStocktake& draft, const std::string& list) {
  using Json = nlohmann::ordered_json;
  const stocktake::Challenge& challenge = draft.challenge;
  Json out{{"challenge", options.out},
           {"list", list},
           {"digest", to_hex(stocktake::digest_of_challenge(draft.challenge_file))},
           {"title", challenge.title},
           {"from", to_rfc3339(challenge.from)},
           {"until", to_rfc3339(challenge.until)},
           {"accelerators", draft.papers.accelerators.size()},
           {"servers", draft.papers.servers},
           {"columns", draft.papers.columns},
           {"listed_halls", halls_in(draft.papers)},
           {"lines_without_serial", draft.papers.without},
           {"doubled", Json::array()},
           {"halls", Json::array()},
           {"beacons", Json::array()}};
  for (const stocktake::DuplicateSerial& one : draft.papers.doubled)
    out["doubled"].push_back({{"serial", one.serial}, {"lines", one.lines}});
  for (const stocktake::Site& hall : challenge.halls)
    out["halls"].push_back({{"name", hall.name}, {"radius_km", hall.radius_km}});
  for (const stocktake::ListeningBeacon& beacon : challenge.beacons)
    out["beacons"].push_back({{"name", beacon.name}, {"address", beacon.address}});
  return out;
}

Outcome<Exit> make_stocktake(const NewStocktakeOptions& options, const Session& session) {
  const std::string list = std::filesystem::path(options.out).replace_extension(".list").string();
  if (list == options.out) {
    return refuse(
        errc::usage_wrong, "--out",
        "Use another extension, such as .challenge, because the list is written to " + list);
  }
  DAYMARK_TRY(const DraftStocktake draft, draft_stocktake(options, session.clock()->now()));
  DAYMARK_CHECK(write_stocktake(options, draft, list));
  session.print(json_of_stocktake(options, draft, list),
                text_of_stocktake(options, draft, list, audit_phrases(session)));
  return Exit::success;
}

}  // namespace

void add_stocktake_new(CLI::App& family, Session& session) {
  auto options = std::make_shared<NewStocktakeOptions>();
  CLI::App* command =
      family.add_subcommand("new", "Create a challenge for the hosts from an inventory list");
  const auto add = [&](const char* name, auto& value, const char* words) {
    return command->add_option(name, value, words);
  };
  add("--list", options->papers,
      "Inventory list (CSV or .xlsx) with GPU serials, or server serials and a GPU count")
      ->required();
  add("--column", options->columns,
      "Column that contains the serials (default: detected from the column names)");
  add("--sheet", options->sheet,
      "Sheet of the workbook to read (default: the first that is not empty)");
  add("--window", options->window, "How long hosts have to answer, such as 10m or 2h")
      ->capture_default_str();
  add("--from", options->from,
      "When the window opens, such as 2027-01-31T12:00:00Z (default: now)");
  add("--title", options->title, "Title of the stocktake, shown to the hosts and in the result");
  add("--site,--hall", options->halls,
      "Site as NAME=LAT,LON[,KM], where KM is the greatest distance that a host's round trips may "
      "allow (default: 500; 0 for no limit)");
  add("--beacon", options->beacons,
      "Beacon that measures the hosts, as KEY.pub=LAT,LON,HOST:PORT, or as NAME=HOST:PORT with "
      "--charter");
  add("--charter", options->charter,
      "Charter file that contains the keys and locations of the beacons");
  add("--out", options->out,
      "Challenge file to write; your private list is written beside it as NAME.list")
      ->required();
  command->add_flag("--replace", options->replace, "Overwrite an existing challenge and list");
  command->footer(
      "Example: daymark stocktake new --list shipping.csv --window 10m --out site.challenge\n"
      "  --site north=1.35,103.82 --beacon b1.pub=1.29,103.85,192.0.2.1:4460");
  on_run_translated(session, *command,
                    [options, &session] { return make_stocktake(*options, session); });
}

}  // namespace daymark::cli
