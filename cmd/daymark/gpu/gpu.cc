// daymark gpu list|show|enroll|take-in|emergency: lists the fleet's GPUs, shows the orders of one
// with their proofs, adds one to the fleet, or grants one emergency running time.
#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/governor_access.h"
#include "common/home.h"
#include "common/options.h"
#include "common/signers.h"
#include "gpu/table.h"
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "daymark/agent/enrolment.h"
#include "daymark/agent/transport.h"
#include "daymark/authority/client/chip_history.h"
#include "daymark/authority/client/transfer.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/base/text_table.h"
#include "daymark/crypto/random.h"
#include "daymark/order/content_writer.h"
#include "daymark/tpm/exchange.h"

namespace daymark::cli {

namespace {

struct EnrollOptions {
  std::string socket;
  AuthorityAccess authority;
  std::string maker_key;
  std::string owner_key;
  std::vector<std::string> signers;
  std::string model = "simulated accelerator";
  std::string serial = "1";
  std::string tpm_document;
};

/// Writes the maker's record of the host's TPM. This comes first, so that nothing is enrolled if
/// the TPM can't be verified.
Outcome<void> keep_tpm_document(const EnrollOptions& options, const Session& session) {
  if (options.tpm_document.empty()) return {};
  Signers signers;
  crypto::SystemRandom random;
  DAYMARK_TRY(const auto maker, signers.open(options.maker_key));
  const governor::Transport transport = agent::socket_transport(options.socket);
  DAYMARK_TRY(const governor::Identity identity, governor::Client(transport).identify());
  DAYMARK_TRY(const std::vector<Byte> document,
              tpm::enrol_tpm(transport, {identity.chip, session.clock()->now()}, *maker, random));
  return write_file(options.tpm_document, document);
}

Outcome<Exit> enroll(const EnrollOptions& options, const Session& session) {
  DAYMARK_CHECK(keep_tpm_document(options, session));
  DAYMARK_TRY(const authority::AuthorityClient authority, client_of(options.authority));
  Signers signers;
  DAYMARK_TRY(const auto maker, signers.open(options.maker_key));
  DAYMARK_TRY(const auto owner, signers.open(options.owner_key));
  DAYMARK_TRY(const auto parties, signers.open_all(options.signers));
  agent::EnrolmentSigners who{maker.get(), owner.get(), {}};
  for (const auto& party : parties)
    who.parties.push_back(party.get());
  governor::Client chip(agent::socket_transport(options.socket));
  crypto::SystemRandom random;
  const std::unique_ptr<Clock> clock = session.clock();
  DAYMARK_TRY(const crypto::PublicKey key,
              agent::enrol_chip({&chip, &authority, clock.get(), &random}, who,
                                {options.model, options.serial}));
  const std::string id = to_hex(crypto::chip_id(key).view());
  session.print({{"chip", id}, {"key", to_hex(key.bytes)}, {"enrolled", true}},
                fmt::format("GPU {} is enrolled under the charter", id));
  return Exit::success;
}

struct EmergencyOptions {
  GovernorAccess governor;
  std::string key;
  std::string lasting;
  std::string text;
};

/// Under a second-edition charter a grant names the emergency time granted so far, so that replays
/// are detected without a clock.
Outcome<std::optional<Millis>> granted_before(governor::Client& chip,
                                              const order::Charter& charter) {
  if (charter.edition == order::Edition::first) return std::optional<Millis>{};
  crypto::SystemRandom random;
  const Digest nonce = random.draw<sizeof(Digest)>();
  DAYMARK_TRY(const auto attested, chip.attest(nonce));
  return std::optional(attested.content.emergency_total);
}

Outcome<Exit> emergency(const EmergencyOptions& options, const Session& session) {
  DAYMARK_TRY(const std::string socket, socket_of(options.governor));
  governor::Client chip(agent::socket_transport(socket));
  DAYMARK_TRY(const governor::Identity identity, chip.identify());
  DAYMARK_TRY(const std::vector<Byte> encoded, chip.charter());
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
  Signers signers;
  DAYMARK_TRY(const auto key, signers.open(options.key));
  order::EmergencySource source{
      charter.fleet, crypto::chip_id(identity.chip), session.clock()->now(), {}, options.text};
  DAYMARK_TRY(source.span, duration_argument("--for", options.lasting));
  DAYMARK_TRY(source.before, granted_before(chip, charter));
  DAYMARK_TRY(const std::vector<Byte> grant, order::make_emergency(source, *key));
  DAYMARK_TRY(const Millis grace, chip.emergency(grant));
  session.print({{"chip", to_hex(source.chip.view())}, {"grace_s", grace.value / 1000}},
                fmt::format("GPU {} may run for {} s more without a licence",
                            to_hex(source.chip.view()), grace.value / 1000));
  return Exit::success;
}

struct ChipListOptions {
  AuthorityAccess authority;
  std::string host;
};

Outcome<Exit> list_chips(const ChipListOptions& options, const Session& session) {
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  return print_chips(client, session, options.host);
}

struct TakeInOptions {
  std::string chip;
  AuthorityAccess authority;
  AuthorityAccess former;
  std::string charter;
};

Outcome<Exit> take_in(const TakeInOptions& options, const Session& session) {
  DAYMARK_TRY(const ChipId chip, resolve_chip(options.chip, options.former));
  DAYMARK_TRY(const authority::AuthorityClient former, client_of(options.former));
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  DAYMARK_TRY(const auto charter, optional_charter(options.charter));
  DAYMARK_TRY(const authority::Handover handover, client::fetch_transfer(former, chip, charter));
  DAYMARK_TRY(const std::string answer, client.take_in(handover));
  session.print_text(answer, fmt::format("GPU {} is now licensed by this fleet", options.chip));
  return Exit::success;
}

struct ShowOptions {
  std::string chip;
  AuthorityAccess authority;
  std::string charter;
  std::string proofs;
};

std::string signers_text(const nlohmann::json& order) {
  std::string out;
  for (const auto& name : order.value("signers", nlohmann::json::array()))
    out += (out.empty() ? "" : ", ") + (name.is_string() ? name.get<std::string>() : "?");
  return out;
}

std::string history_text(const std::string& chip, const nlohmann::json& record) {
  TextTable table({{.min_width = 20}, {.min_width = 8}, {}, {Align::right, 4, 1}});
  table.add_line(fmt::format("GPU {}  {} {}", chip, sanitise(text_field(record, "model")),
                             sanitise(text_field(record, "serial"))));
  if (const std::string host = sanitise(text_field(record, "host")); !host.empty()) {
    table.add_line(fmt::format("name: {}/{} (self-reported by the host)", host,
                               sanitise(text_field(record, "name"))));
  }
  for (const nlohmann::json& order : record["orders"]) {
    table.add_row({sanitise(text_field(order, "logged_at")), sanitise(text_field(order, "kind")),
                   "entry", order.contains("index") ? print_json(order["index"]) : "",
                   fmt::format("signed by {}; {}", signers_text(order),
                               sanitise(text_field(order, "proof")))});
  }
  for (const char* part : {"suspension", "denial", "gate_opening"}) {
    const nlohmann::json value = record.value(part, nlohmann::json());
    if (!value.is_null()) table.add_line(fmt::format("{}: {}", part, sanitise(print_json(value))));
  }
  for (const char* part : {"leaf", "attestation"}) {
    if (record.contains(part))
      table.add_line(fmt::format("{}: {}", part, print_json(record[part])));
  }
  return table.str();
}

Outcome<void> save_proofs(const client::ChipHistory& history, const std::string& directory) {
  DAYMARK_CHECK(make_folder(directory));
  for (const auto& [hash, message] : history.messages) {
    DAYMARK_CHECK(write_text(fmt::format("{}/{}.tlog-proof", directory, hash), message.proof));
    DAYMARK_CHECK(write_file(fmt::format("{}/{}.entry", directory, hash), message.envelope));
  }
  return {};
}

Outcome<Exit> show_chip(const ShowOptions& options, const Session& session) {
  DAYMARK_TRY(const authority::AuthorityClient server, client_of(options.authority));
  DAYMARK_TRY(const ChipId chip, resolve_chip(options.chip, server));
  DAYMARK_TRY(const auto trusted, optional_charter(options.charter));
  DAYMARK_TRY(const client::ChipHistory history, client::fetch_chip_history(server, chip, trusted));
  if (!options.proofs.empty()) DAYMARK_CHECK(save_proofs(history, options.proofs));
  session.print_text(print_json(history.record, 2),
                     history_text(to_hex(chip.view()), history.record));
  return Exit::success;
}

}  // namespace

void define_gpu_list(CLI::App& command, Session& session) {
  auto options = std::make_shared<ChipListOptions>();
  command.add_option("--host", options->host, "List only the GPUs of this host");
  add_authority_options(command, options->authority);
  command.footer("Example: daymark gpu list --host node7");
  session.on_run(command, [options, &session] { return list_chips(*options, session); });
}

void define_gpu_enroll(CLI::App& command, Session& session) {
  auto options = std::make_shared<EnrollOptions>();
  add_governor_socket(command, options->socket)->required();
  add_authority_options(command, options->authority);
  add_required(
      command, "--maker-key", options->maker_key,
      std::string("The maker's key, which vouches for the GPU and its owner: ") + signer_help);
  add_required(command, "--owner-key", options->owner_key,
               std::string("The owner's key, which consents to the charter: ") + signer_help);
  add_key_option(command, options->signers, "Key of a party that signs the enrolment (repeatable)")
      ->required();
  add_with_default(command, "--gpu-model", options->model,
                   "GPU model to record in the maker's voucher");
  add_with_default(command, "--serial", options->serial,
                   "Serial number to record in the maker's voucher");
  command.add_option("--tpm-document", options->tpm_document,
                     "Verify the host's TPM by credential activation, and write the maker's signed "
                     "record of it to this file");
  command.footer("Example: daymark gpu enroll --governor g.sock --authority URL …");
  session.on_run(command, [options, &session] { return enroll(*options, session); });
}

void define_gpu_emergency(CLI::App& command, Session& session) {
  auto options = std::make_shared<EmergencyOptions>();
  add_governor_options(command, options->governor);
  add_key_option(command, options->key, "The owner's signing key")->required();
  add_required(command, "--for", options->lasting, "Running time to grant, for example 2h");
  add_required(command, "--reason", options->text, "Reason, which is recorded with the grant");
  command.footer(
      "Example: daymark gpu emergency --governor g.sock --key owner.key --for 2h --reason 'the log "
      "is down'");
  session.on_run(command, [options, &session] { return emergency(*options, session); });
}

void define_gpu_take_in(CLI::App& command, Session& session) {
  auto options = std::make_shared<TakeInOptions>();
  add_required(command, "gpu", options->chip, std::string("The GPU's ") + chip_help);
  add_authority_options(command, options->authority);
  add_other_authority(command, options->former, "former-authority",
                      "URL of the former fleet's authority")
      ->required();
  command.add_option(
      "--charter", options->charter,
      "The former fleet's charter at the time of the transfer, if it has been amended since");
  command.footer("Example: daymark gpu take-in ID --former-authority OLD_URL --authority URL");
  session.on_run(command, [options, &session] { return take_in(*options, session); });
}

void define_gpu_show(CLI::App& command, Session& session) {
  auto options = std::make_shared<ShowOptions>();
  add_required(command, "gpu", options->chip, std::string("The GPU's ") + chip_help);
  add_authority_options(command, options->authority);
  command.add_option("--charter", options->charter,
                     "Charter file that lists the witnesses you trust (default: the charter that "
                     "the authority reports)");
  command.add_option("--proofs", options->proofs,
                     "Directory to save the log entries and their proofs in");
  command.footer("Example: daymark gpu show node7/gpu0 --authority URL --charter fleet.charter");
  session.on_run(command, [options, &session] { return show_chip(*options, session); });
}

}  // namespace daymark::cli
