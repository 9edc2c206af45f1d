// daymark verify evidence: verifies attestation evidence offline.
#include "common/arguments.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "verify/options.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/evidence/ascend/errors.h"
#include "daymark/evidence/ascend/parse_quote.h"
#include "daymark/evidence/ascend/verify_quote.h"
#include "daymark/evidence/cvm/answer.h"
#include "daymark/evidence/cvm/find_answer.h"
#include "daymark/evidence/errors.h"
#include "daymark/evidence/input_files.h"
#include "daymark/evidence/question.h"
#include "daymark/evidence/tokens/ear.h"
#include "daymark/evidence/tokens/key_choice.h"
#include "daymark/evidence/verify.h"

namespace daymark::cli {

namespace {

struct GovernorFiles {
  std::string chip;                           ///< Chip ID in hexadecimal.
  std::string submodule_key;                  ///< Key file of the signer of tokens in submodules.
  std::string age;                            ///< "10m"
  std::vector<std::string> submodule_nonces;  ///< NAME=HEX
};

struct EvidenceOptions {
  std::vector<std::string> files;
  std::string kind;
  evidence::TpmFiles tpm;
  GovernorFiles governor;
  std::string chain;
  std::string ascend_root;
  std::string nonce;
  std::string as_of;
  std::vector<std::string> references;
  std::vector<std::string> answers;
  std::vector<std::string> collateral;
  std::string ocsp_nonce;
  std::string policy;
  std::string key;
  std::string rim_key;
  std::string empty_option;  ///< A check that was requested with an empty value.
  bool ear = false;
  bool ear_draft = false;
};

/// The question, together with the objects that it points to.
struct Asked {
  evidence::ReferenceSet references;
  evidence::StapledAnswers answers;
  evidence::EvidencePolicy policy;
  evidence::cvm::Collateral collateral;
  std::optional<evidence::KeySet> keys;  ///< Set if the key must be chosen for each file.
  std::optional<evidence::AscendRoots> ascend_roots;
  evidence::Question question;
};

Outcome<void> read_references(const EvidenceOptions& options, const evidence::RimVerifier& verifier,
                              Asked& out) {
  DAYMARK_TRY(const auto key, evidence::read_verifying_key(options.rim_key));
  DAYMARK_TRY(out.references, evidence::read_references(options.references, verifier, key));
  out.question.references = out.references.references;
  out.question.corims = out.references.corims;
  out.question.device_corims = out.references.device_corims;
  return {};
}

Outcome<void> read_answers(const EvidenceOptions& options, Asked& out) {
  for (const std::string& file : options.answers) {
    DAYMARK_TRY(const auto content, read_file(file, 2 * evidence::ocsp_size_max));
    DAYMARK_CHECK(about(out.answers.add(content), file));
  }
  if (!out.answers.empty()) out.question.answers = &out.answers;
  if (options.ocsp_nonce.empty()) return {};
  const auto nonce = from_hex(options.ocsp_nonce);
  if (!nonce || nonce->empty() || nonce->size() > 32) {
    return refuse(errc::usage_wrong, "--ocsp-nonce",
                  "--ocsp-nonce must be 1 to 32 bytes in hexadecimal, such as 00112233, but got: " +
                      options.ocsp_nonce);
  }
  out.question.answers_nonce = *nonce;
  return {};
}

Outcome<void> read_policy(const EvidenceOptions& options, Asked& out) {
  if (options.policy.empty()) return {};
  DAYMARK_TRY(const std::string text, read_text(options.policy, evidence::policy_size_max));
  DAYMARK_TRY(out.policy, evidence::read_policy(text, options.policy));
  out.question.policy = &out.policy;
  return {};
}

/// A set of one key is used like a single key, whatever its ID is.
Outcome<void> read_keys(const std::string& file, Asked& out) {
  if (file.empty()) return {};
  DAYMARK_TRY(const std::string text, read_text(file, evidence::key_set_text_max));
  const Result<evidence::VerifyingKey> key = evidence::VerifyingKey::from_text(text);
  if (key) {
    out.question.key = *key;
    return {};
  }
  out.keys = evidence::parse_key_set(text);
  if (!out.keys) return std::unexpected(Failure(key.error(), file));
  return {};
}

Outcome<void> add_challenge(const std::string& text,
                            std::map<std::string, evidence::Challenge>& out) {
  constexpr auto option = "--submodule-nonce";
  const std::size_t equals = text.find('=');
  const std::string name = text.substr(0, equals);
  if (equals == std::string::npos || !evidence::is_submodule_name(name)) {
    return refuse(
        errc::usage_wrong, option,
        "--submodule-nonce must have the form NAME=HEX, such as tpm=5c1f5c1f5c1f5c1f, but got: " +
            text);
  }
  DAYMARK_TRY(evidence::Challenge challenge, challenge_argument(option, text.substr(equals + 1)));
  out.insert_or_assign(name, std::move(challenge));
  return {};
}

Outcome<void> read_governor_options(const GovernorFiles& files,
                                    evidence::GovernorQuestion& question) {
  if (!files.chip.empty()) {
    DAYMARK_TRY(question.chip, resolve_chip(files.chip));
  }
  if (!files.age.empty()) {
    DAYMARK_TRY(question.age_most, duration_argument("--max-age", files.age));
  }
  for (const std::string& text : files.submodule_nonces)
    DAYMARK_CHECK(add_challenge(text, question.submodule_challenges));
  DAYMARK_TRY(question.submodule_key, evidence::read_verifying_key(files.submodule_key));
  return {};
}

/// `out.as_of` is already set to the current time.
Outcome<void> read_question(const EvidenceOptions& options, evidence::Question& out) {
  if (!options.as_of.empty()) {
    DAYMARK_TRY(out.as_of, time_argument("--as-of", options.as_of));
  }
  if (!options.nonce.empty()) {
    DAYMARK_TRY(out.challenge, challenge_argument("--nonce", options.nonce));
  }
  if (!options.chain.empty()) {
    DAYMARK_TRY(out.chain, read_text(options.chain, evidence::evidence_file_max));
  }
  DAYMARK_CHECK(evidence::read_tpm_files(options.tpm, out));
  return read_governor_options(options.governor, out.governor);
}

using evidence::cvm::AnswerVerdict;

/// With `streams`, it prints each item at once, so that memory use hardly grows with the number of
/// files. The verdict on all of them then comes last.
class VerdictPrinter {
 public:
  VerdictPrinter(const Session& session, const evidence::Question& question, bool streams)
      : session_(session), streams_(streams) {
    all_.as_of = question.as_of;
    all_.has_challenge = question.challenge.has_value();
  }

  [[nodiscard]] const AnswerVerdict& all() const { return all_; }

  void take(AnswerVerdict answer) {
    if (streams_) {
      for (const evidence::EvidenceVerdict& item : std::exchange(answer.items, {})) {
        // The text of a quote is printed with its VM.
        const bool is_quote = !answer.vms.empty() && answer.device_reports == 0;
        if (is_quote && !session_.json()) continue;
        session_.print_text(
            (printed_++ == 0 ? "{\"items\": [" : ",") + evidence::to_json({&item, 1}),
            evidence::to_text(item, session_.language()));
      }
    }
    all_.add(std::move(answer));
    all_.require_quotes_for_all();
  }

  void finish() const {
    const std::string json = evidence::cvm::to_json(all_);
    session_.print_text(streams_ ? "]," + json.substr(1) : json,
                        evidence::cvm::to_text(all_, session_.language()));
  }

 private:
  const Session& session_;
  bool streams_;
  std::size_t printed_ = 0;
  AnswerVerdict all_;
};

/// Converts --kind. The value "tpm" covers every kind of evidence that involves a TPM.
std::optional<evidence::EvidenceKind> kind_asked(const std::string& name, ByteView content) {
  using enum evidence::EvidenceKind;
  if (name.empty()) return std::nullopt;
  if (name == "governor") return governor;
  if (name == "token") return token;
  const auto seen = evidence::kind_of(content);
  if (name == "nvidia") return seen == references ? references : nvidia;
  return seen == activation || seen == host ? seen : tpm;
}

Outcome<std::vector<Byte>> read_evidence(const std::string& file) {
  DAYMARK_TRY(auto written, read_file(file, evidence::evidence_file_max));
  return evidence::unwrapped(std::move(written));
}

AnswerVerdict answer_with(evidence::EvidenceVerdict item) {
  AnswerVerdict out;
  out.add(std::move(item));
  return out;
}

/// The verdict for a file that can't be evaluated while others can.
AnswerVerdict unjudged(const std::string& file, Error reason, UnixMillis as_of) {
  evidence::EvidenceVerdict out;
  out.file = file;
  out.reason = reason;
  out.genuine = {evidence::Finding::failed, reason};
  out.as_of = as_of;
  return answer_with(std::move(out));
}

Outcome<std::optional<evidence::AscendRoots>> read_ascend_root_file(const std::string& file) {
  if (file.empty()) return std::nullopt;
  DAYMARK_TRY(const auto content, read_file(file, evidence::ascend_roots_max));
  DAYMARK_TRY(auto roots, about(evidence::AscendRoots::parse(content), file));
  return std::optional(std::move(roots));
}

/// The verdict is undecided if `question` asks for a check that Ascend quotes do not support.
Outcome<evidence::EvidenceVerdict> verify_ascend_file(
    const evidence::NamedContent& file, const evidence::Question& question,
    const std::optional<evidence::AscendRoots>& roots) {
  evidence::AscendOptions options{{}, question.as_of, roots ? &*roots : nullptr};
  if (question.challenge) {
    if (question.challenge->bytes().size() != 32) {
      return refuse(errc::usage_wrong, "--nonce",
                    "--nonce must be 32 bytes (64 hexadecimal digits) for an Ascend quote.");
    }
    options.nonce = array_of<32>(question.challenge->bytes());
  }
  auto out = evidence::check_ascend_quote(file.content, question.chain, options).verdict;
  out.file = file.name;
  const bool asks_more = question.policy != nullptr || question.answers != nullptr ||
                         question.tpm.reference || !question.references.empty() ||
                         !question.corims.empty() || !question.device_corims.empty();
  if (asks_more && out.verdict == evidence::Verdict::genuine) {
    out.verdict = evidence::Verdict::undecided;
    out.reason.code = errc::ascend_not_appraised;
  }
  return out;
}

/// Verifies the files of one command.
struct FileVerifier {
  /// Up to this many files can be the parts of one answer. More are verified one at a time.
  static constexpr std::size_t parts_max = 16;

  const EvidenceOptions& options;
  const evidence::cvm::AnswerVerifier& verifier;
  Asked& asked;

  [[nodiscard]] Outcome<AnswerVerdict> verify_together(
      std::span<const evidence::NamedContent> files) const {
    auto out = verifier.verify(files, asked.question, asked.collateral);
    // Released scripts may pass an empty value for other evidence, so they only get a warning.
    if (out && !out->vms.empty() && !options.empty_option.empty())
      return refuse(errc::usage_wrong, options.empty_option, "Give it a value, or leave it out.");
    if (out || out.error().error.code != errc::challenge_report) return out;
    return refuse(
        errc::usage_wrong, "--nonce",
        "--nonce must be 32 bytes (64 hexadecimal digits) for an NVIDIA attestation report.");
  }

  [[nodiscard]] Outcome<AnswerVerdict> verify_alone(const std::string& file,
                                                    const Outcome<std::vector<Byte>>& read) const {
    if (!read) return std::unexpected(read.error());
    const ByteView content = *read;
    const std::string& kind = options.kind;
    // An Ascend driver's binary buffer has no known header, so it needs --kind or --ascend-root.
    const bool is_buffer = asked.ascend_roots && evidence::parse_ascend_quote(content) &&
                           evidence::kind_of(content).value_or(evidence::EvidenceKind::nvidia) ==
                               evidence::EvidenceKind::nvidia;
    if (kind.empty() ? is_buffer || evidence::is_ascend_json(content) : kind == "ascend") {
      DAYMARK_TRY(const auto verdict,
                  verify_ascend_file({file, content}, asked.question, asked.ascend_roots));
      return answer_with(verdict);
    }
    if (asked.keys) {
      const Outcome<evidence::VerifyingKey> key = evidence::choose_key(*asked.keys, content);
      if (!key) return refuse(key.error().error.code, file, key.error().detail);
      asked.question.key = *key;
    }
    const evidence::NamedContent named{file, content, kind_asked(kind, content)};
    return verify_together({&named, 1});
  }

  /// Returns no parts unless all files could be read and one of them has a quote.
  [[nodiscard]] std::vector<evidence::NamedContent> parts_of_answer(
      std::span<const Outcome<std::vector<Byte>>> contents) const {
    std::vector<evidence::NamedContent> out;
    bool has_quote = false;
    for (const auto& content : contents) {
      if (!content) return {};
      const auto found = evidence::cvm::find_answer({}, *content);
      has_quote = has_quote || (found && found->has_quote());
      out.push_back({options.files[out.size()], *content, kind_asked(options.kind, *content)});
    }
    if (!has_quote) out.clear();
    return out;
  }

  [[nodiscard]] Outcome<VerdictPrinter> verify_all(const Session& session) const {
    const std::vector<std::string>& files = options.files;
    std::vector<Outcome<std::vector<Byte>>> contents;
    if (files.size() > 1 && files.size() <= parts_max)
      std::ranges::transform(files, std::back_inserter(contents), read_evidence);
    const std::vector<evidence::NamedContent> parts = parts_of_answer(contents);
    VerdictPrinter printer(session, asked.question,
                           parts.empty() && files.size() > 1 && !options.ear);
    if (!parts.empty()) {
      DAYMARK_TRY(AnswerVerdict answer, verify_together(parts));
      printer.take(std::move(answer));
      return printer;
    }
    for (std::size_t i = 0; i < files.size(); ++i) {
      auto answer =
          verify_alone(files[i], contents.empty() ? read_evidence(files[i]) : contents[i]);
      // Usage errors show up at the first file. A later error must not cut off the output.
      if (!answer && i == 0) return std::unexpected(answer.error());
      printer.take(answer ? *std::move(answer)
                          : unjudged(files[i], answer.error().error, asked.question.as_of));
    }
    return printer;
  }
};

Outcome<Exit> verify_evidence(const EvidenceOptions& options, const Session& session) {
  DAYMARK_TRY(const auto verifier, evidence::cvm::AnswerVerifier::create());
  Asked asked;
  DAYMARK_CHECK(read_references(options, verifier.others().references(), asked));
  DAYMARK_CHECK(read_answers(options, asked));
  DAYMARK_CHECK(read_policy(options, asked));
  DAYMARK_CHECK(read_keys(options.key, asked));
  DAYMARK_TRY(asked.ascend_roots, read_ascend_root_file(options.ascend_root));
  const UnixMillis now = session.clock()->now();
  asked.question.as_of = now;
  DAYMARK_CHECK(read_question(options, asked.question));
  DAYMARK_TRY(asked.collateral, evidence::cvm::read_collateral(options.collateral));
  for (const std::string& file : asked.collateral.skipped_files)
    session.log("Skipped " + sanitise(file) + ", because it cannot be read as collateral.");
  if (!options.empty_option.empty())
    session.log(options.empty_option + " is empty, so it checks nothing.");
  const FileVerifier files{options, verifier, asked};
  DAYMARK_TRY(const VerdictPrinter printer, files.verify_all(session));
  if (options.ear) {
    const auto form = options.ear_draft ? evidence::EarForm::draft : evidence::EarForm::veraison;
    const std::string ear = evidence::to_ear(evidence::cvm::parts_of(printer.all()), now, form);
    session.print_text(ear, ear + "\n");
  } else {
    printer.finish();
  }
  return exit_of(printer.all().verdict == evidence::Verdict::genuine);
}

void add_trust_options(CLI::App& command, EvidenceOptions& options) {
  add_repeatable(command, "--collateral", options.collateral,
                 "File or directory with collateral from Intel, AMD or NVIDIA, as `evidence fetch` "
                 "writes it; repeatable");
  command.add_option("--chain", options.chain, "Certificate chain (PEM, leaf first)");
  add_ascend_root_option(command, options.ascend_root);
  command.add_option("--rim", options.references,
                     "Reference values (SWID XML, or signed CoRIM); repeatable");
  command.add_option("--signer", options.key,
                     "Public key of the signer of the attestation token or governor's attestation "
                     "(PEM, JWK or JWK Set)");
  command.add_option("--rim-key", options.rim_key, "Public key of the CoRIM's signer (PEM or JWK)");
  command.add_option("--ocsp", options.answers,
                     "OCSP revocation response (DER or base64); repeatable");
  command.add_option("--ocsp-nonce", options.ocsp_nonce,
                     "The nonce that was sent in the OCSP requests (hexadecimal)");
  command.add_option("--nonce", options.nonce,
                     "The nonce that you sent to the device as a challenge (hexadecimal)");
  command.add_option(
      "--as-of", options.as_of,
      "Check the validity of certificates, OCSP responses and signers at this time (RFC 3339)");
  command.add_option("--policy", options.policy, "Policy file that lists what you accept (JSON)");
}

std::string find_empty_option(const CLI::App& command) {
  for (const char* const name : {"--nonce", "--policy"})
    if (command.count(name) != 0 && command.get_option(name)->results().back().empty()) return name;
  return {};
}

void add_governor_evidence_options(CLI::App& command, GovernorFiles& files) {
  const auto add = [&](const char* name, auto& value, const char* help) {
    command.add_option(name, value, help)->group("Governor");
  };
  add("--gpu", files.chip,
      "Chip ID or name of the GPU that you expect; an alternative to --signer");
  add("--max-age", files.age,
      "Maximum age of the attestation by the governor's own clock, such as 10m");
  add("--submodule-key", files.submodule_key,
      "Public key of the signer of attestation tokens in the submodules (PEM or JWK)");
  add("--submodule-nonce", files.submodule_nonces,
      "NAME=HEX: the nonce that you sent to one submodule, if it was not derived from "
      "--nonce; repeatable");
}

void add_tpm_options(CLI::App& command, evidence::TpmFiles& files) {
  const auto add = [&](const char* name, std::string& value, const char* words) {
    return command.add_option(name, value, words)->group("TPM");
  };
  add("--signature", files.signature,
      "Signature file for a raw TPM statement or a host description");
  add("--ak", files.key, "The attestation key that you trust (TPM public area, DER or PEM)");
  add("--pcrs", files.pcrs, "PCR values (a tpm2_quote file, tpm2_pcrread output, or JSON)");
  add("--event-log", files.event_log,
      "Boot event log (crypto-agile format), or a TDX guest's CCEL or dstack log");
  add("--ek", files.endorsement, "Endorsement certificate (DER or PEM)");
  add("--tpm-authorities", files.authorities,
      "CA certificates that you trust to issue endorsement certificates (PEM)");
  add("--reference-pcrs", files.reference,
      "PCR values that you expect (tpm2_pcrread output, or JSON)");
  add("--quote", files.quote, "TPM quote that covers a host description");
  CLI::Option* const maker =
      add("--maker", files.maker, "Public key of the maker who signed the --enrolment record");
  add("--enrolment", files.enrolment,
      "The maker's enrolment record for the TPM; an alternative to --ak")
      ->needs(maker);
  CLI::Option* const challenger =
      add("--challenger", files.challenger,
          "Public key of the challenger who signed the --activation transcript");
  add("--activation", files.activation,
      "A challenger's transcript of a TPM credential activation; an alternative to --ak")
      ->needs(challenger);
}

}  // namespace

void define_verify_evidence(CLI::App& command, Session& session) {
  auto options = std::make_shared<EvidenceOptions>();
  add_required(command, "file", options->files,
               "Files to verify: a GPU cloud's answer (JSON), a TDX quote, an SEV-SNP report, an "
               "NVIDIA report (raw, hexadecimal, JSON or Redfish), reference values (XML), an "
               "Ascend quote, a TPM statement, a host description (JSON), an attestation token "
               "(COSE: PSA, EAT, CoRIM), an attestation result (EAR), or a governor's attestation "
               "(EAT, with or without its submodules)");
  command
      .add_option("--kind", options->kind,
                  "Kind of evidence: nvidia, ascend, tpm, host, token or governor (default: "
                  "detected from the file)")
      ->check(CLI::IsMember({"nvidia", "ascend", "tpm", "host", "token", "governor"}));
  add_trust_options(command, *options);
  add_tpm_options(command, options->tpm);
  add_governor_evidence_options(command, options->governor);
  CLI::Option* const ear =
      command.add_flag("--ear", options->ear, "Print an attestation result (EAR, unsigned JSON)");
  command
      .add_flag("--ear-draft", options->ear_draft,
                "With --ear, use the field names of the current IETF draft instead of those of "
                "Veraison's releases")
      ->needs(ear);
  command.footer(
      "Example: daymark verify evidence report.hex --chain chain.pem --rim driver.xml --rim "
      "vbios.xml --as-of 2025-08-21T12:00:00Z");
  session.on_run(command, [&command, options, &session] {
    options->empty_option = find_empty_option(command);
    return verify_evidence(*options, session);
  });
}

}  // namespace daymark::cli
