// `daymark audit dossier` on the module's files. console/src/core/dossier.ts describes the
// arguments and the answers, and names the directories.
#include <algorithm>
#include <iterator>
#include <ranges>

#include "given.h"
#include "port/algorithms.h"
#include "port/files.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/ports.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/evidence_directory.h"
#include "daymark/dossier/inputs.h"
#include "daymark/dossier/manifest.h"
#include "daymark/dossier/prompts.h"
#include "daymark/dossier/summary.h"
#include "daymark/dossier/todo_page.h"
#include "daymark/geo/place_names.h"

namespace daymark::console {

namespace {

constexpr const char* evidence_directory = "evidence";
constexpr std::array prompt_kinds{"answer", "not_applicable", "explanation"};
constexpr std::array root_options{
    std::pair("--simulation-root", &dossier::OptionFiles::simulation_root),
    std::pair("--ascend-root", &dossier::OptionFiles::ascend_root)};

/// What verifyDossier found, for the questions that follow it.
std::optional<dossier::PageCheck> last_page_check;

Outcome<dossier::ShippedData> shipped_data() {
  DAYMARK_TRY(geo::PlaceNames names, shipped_place_names());
  return dossier::shipped_data_in(shipped_directory,
                                  std::make_shared<const geo::PlaceNames>(std::move(names)));
}

void put_output(const std::string& name, ByteView content) {
  memory_files()["out/" + name].assign(content.begin(), content.end());
}

Json prompt_json(dossier::PromptKind kind, const std::string& id, const std::string& question) {
  return {{"kind", prompt_kinds.at(std::to_underlying(kind))}, {"id", id}, {"question", question}};
}

Json prompts_json(const std::vector<dossier::Prompt>& prompts, Language language) {
  Json out = Json::array();
  for (const dossier::Prompt& one : prompts)
    out.push_back(prompt_json(one.kind, one.id, in_language(one.question, language)));
  return out;
}

Json form_json(const dossier::Form& form, Language language) {
  return {{"name", form.name},
          {"title", in_language(form.title, language)},
          {"prompts", prompts_json(dossier::prompts_of(form), language)}};
}

Outcome<Json> built_in_forms(Session& /*session*/, Question& question) {
  DAYMARK_TRY(const auto forms, dossier::load_forms(std::string(shipped_directory) + "/dossier"));
  Json out = Json::array();
  for (const dossier::Form& form : forms)
    out.push_back(form_json(form, question.language));
  return out;
}

Outcome<Json> read_own_form(Session& /*session*/, Question& question) {
  DAYMARK_TRY(const GivenFile file, read_given_file(question));
  DAYMARK_TRY(const dossier::Form form, dossier::parse_form(text_of(file.content), file.name));
  return form_json(form, question.language);
}

/// Returns null unless the page's fields can hold the whole file. They have no translations.
Json editable_answers(ByteView content) {
  const auto answers = dossier::parse_answers(text_of(content), "");
  if (!answers) return nullptr;
  Json entries = Json::array();
  using enum dossier::PromptKind;
  for (const auto& [kind, section] :
       {std::pair(answer, &answers->answers), std::pair(not_applicable, &answers->not_applicable),
        std::pair(explanation, &answers->explanations)}) {
    for (const dossier::WrittenAnswer& one : *section) {
      if (one.text != dossier::in_every_language(one.text[0])) return nullptr;
      entries.push_back(prompt_json(kind, one.clause, one.clause));
      entries.back().update({{"text", one.text[0]}, {"files", one.files}});
    }
  }
  return {
      {"form", answers->form}, {"by", answers->by}, {"date", answers->date}, {"entries", entries}};
}

Outcome<Json> list_evidence(Session& /*session*/, Question& question) {
  DAYMARK_TRY(const dossier::Folder folder, dossier::open_evidence(evidence_directory));
  Json out = Json::array();
  for (const std::string& name : folder.files) {
    DAYMARK_TRY(const std::vector<Byte> content, folder.read(name));
    const dossier::FileKind kind = dossier::recognise(content);
    out.push_back({{"name", name},
                   {"kind", in_language(dossier::title_of(kind), question.language)},
                   {"isSecret", kind == dossier::FileKind::secret_key},
                   {"answers", kind == dossier::FileKind::answers ? editable_answers(content)
                                                                  : Json(nullptr)}});
  }
  return out;
}

Outcome<Json> write_answers(Session& /*session*/, Question& question) {
  dossier::Answers answers;
  for (std::string* const field : {&answers.form, &answers.by, &answers.date}) {
    DAYMARK_TRY(*field, question.text());
  }
  DAYMARK_TRY(const std::size_t count, question.in.enter_array(given_files_max));
  for (std::size_t i = 0; i < count; ++i) {
    dossier::Prompt prompt;
    DAYMARK_CHECK(question.in.enter_array_of(4));
    DAYMARK_TRY(const auto kind, question.in.read_unsigned_up_to(prompt_kinds.size() - 1));
    prompt.kind = static_cast<dossier::PromptKind>(kind);
    DAYMARK_TRY(prompt.id, question.text());
    DAYMARK_TRY(const std::string_view text, question.text());
    DAYMARK_TRY(std::vector<std::string> files, read_given_texts(question));
    dossier::add_answer(prompt, text, std::move(files), answers);
  }
  const std::string out = dossier::print_answers(answers);
  DAYMARK_CHECK(dossier::parse_answers(out, ""));
  return Json(out);
}

/// Reads the values of --trust, and those of --simulation-root and --ascend-root.
Outcome<void> read_given_trust(Question& question, const char* evidence, dossier::Request& out) {
  DAYMARK_TRY(const std::vector<std::string> signers, read_given_texts(question));
  for (const std::string& signer : signers)
    DAYMARK_CHECK(dossier::add_trust(signer, evidence, out.trust));
  for (const auto& [option, member] : root_options) {
    DAYMARK_TRY(const std::string_view path, question.text());
    DAYMARK_TRY(out.files.*member, dossier::read_option_file(option, std::string(path), evidence));
  }
  return {};
}

Outcome<dossier::Request> read_given_request(Question& question) {
  dossier::Request out;
  out.language = question.language;
  DAYMARK_TRY(const std::string_view form, question.text());
  DAYMARK_CHECK(dossier::choose_form(std::string(form), out));
  DAYMARK_TRY(out.as_of, question.time());
  for (std::string* const field : {&out.max_age, &out.location, &out.submitter, &out.recipient}) {
    DAYMARK_TRY(*field, question.text());
  }
  DAYMARK_CHECK(read_given_trust(question, evidence_directory, out));
  DAYMARK_TRY(const std::string_view allow, question.text());
  DAYMARK_TRY(out.files.allow,
              dossier::read_option_file("--allow", std::string(allow), evidence_directory));
  if (question.in.next_is_null()) return out;
  DAYMARK_CHECK(question.in.enter_array_of(6));
  DAYMARK_TRY(const stocktake::InventoryList list, read_given_inventory(question));
  DAYMARK_TRY(out.serials, dossier::serials_of(list, "--serials"));
  return out;
}

/// Leaves the page in out/dossier.html.
Json result_json(const dossier::Dossier& made, const dossier::Request& request, Language language) {
  if (const std::string missing = take_missing_algorithm(); !missing.empty())
    return {{"missingAlgorithm", missing}};
  put_output("dossier.html", bytes_of(dossier::page_with_manifest(made, request)));
  Json problems = Json::array();
  for (const dossier::Exhibit& one : made.exhibits) {
    if (one.problem == Errc{}) continue;
    problems.push_back({{"file", one.name},
                        {"text", sentence(one.problem, language)},
                        {"detail", translated_detail(one.problem_words, language)}});
  }
  return {{"summary", in_language(dossier::summary_of(made), language)},
          {"isAdverse", dossier::adverse_files(made) > 0},
          {"problems", problems},
          {"prompts", prompts_json(dossier::prompts_of(made), language)}};
}

Outcome<Json> write_dossier(Session& /*session*/, Question& question) {
  DAYMARK_TRY(const dossier::Request request, read_given_request(question));
  DAYMARK_TRY(const dossier::ShippedData data, shipped_data());
  DAYMARK_TRY(const dossier::Folder folder, dossier::open_evidence(evidence_directory));
  DAYMARK_TRY(const dossier::Dossier made, dossier::make_dossier(request, folder, data));
  Json out = result_json(made, request, question.language);
  put_output("todo.html", bytes_of(dossier::todo_page_of(made, request.language)));
  out["sent"] = Json::array();
  const auto keep = [&](const std::string& name, ByteView content) -> Outcome<void> {
    put_output("dossier.files/" + name, content);
    out["sent"].push_back(name);
    return {};
  };
  DAYMARK_CHECK(dossier::copy_evidence(made, request, folder, keep));
  return out;
}

/// Unlike open_evidence(), this includes the directories that end in .files.
dossier::Folder received_folder() {
  const std::string prefix = std::string(evidence_directory) + "/";
  dossier::Folder out{{}, [=](const std::string& name) {
                        return read_file(prefix + name, dossier::file_size_max);
                      }};
  for (const std::string& path : std::views::keys(memory_files()))
    if (path.starts_with(prefix)) out.files.push_back(path.substr(prefix.size()));
  return out;
}

/// The received files under the names that they have in `verified`.
dossier::Folder folder_of(const dossier::Dossier& verified) {
  const dossier::Folder received = received_folder();
  std::map<Digest, std::string> by_digest;
  for (const std::string& name : received.files)
    if (const auto content = received.read(name)) by_digest[crypto::sha256(*content)] = name;
  dossier::Folder out;
  std::map<std::string, std::string> received_as;
  for (const dossier::Exhibit& exhibit : verified.exhibits)
    received_as[out.files.emplace_back(exhibit.name)] = by_digest[exhibit.sha256];
  out.read = [=](const std::string& name) { return received.read(received_as.at(name)); };
  return out;
}

/// A signer or root is identified by its role and its fingerprint, such as "charter 5d41…".
std::string trust_id(const Digest& charter) {
  return "charter " + to_hex(charter);
}

std::string trust_id(const ChipId& chip) {
  return "chip " + to_hex(chip.view());
}

std::string trust_id(const dossier::TrustedKey& file, const std::string& role = "key") {
  return role + " " + to_hex(crypto::sha256(file.content));
}

/// The signers and roots that the submitter trusted. The list of allowed destinations is neither.
Json trust_json(const dossier::Request& request) {
  Json out = Json::array();
  for (const Digest& charter : request.trust.charters)
    out.push_back({{"id", trust_id(charter)}, {"file", ""}});
  for (const ChipId& chip : request.trust.chips)
    out.push_back({{"id", trust_id(chip)}, {"file", ""}});
  for (const dossier::TrustedKey& key : request.trust.keys)
    out.push_back({{"id", trust_id(key)}, {"file", key.file}});
  for (const auto& [option, member] : root_options) {
    if (const auto& root = request.files.*member)
      out.push_back({{"id", trust_id(*root, option)}, {"file", root->file}});
  }
  return out;
}

/// The received files that have a manifest, even a damaged one.
Outcome<Json> find_dossier_pages(Session& /*session*/, Question& /*question*/) {
  const dossier::Folder received = received_folder();
  Json out = Json::array();
  for (const std::string& name : received.files) {
    DAYMARK_TRY(const std::vector<Byte> content, received.read(name));
    const auto manifest = dossier::read_manifest(text_of(content));
    if (manifest || manifest.error().error.code != errc::dossier_no_manifest) out.push_back(name);
  }
  return out;
}

Outcome<Json> verify_dossier(Session& /*session*/, Question& question) {
  last_page_check.reset();
  const dossier::Folder received = received_folder();
  DAYMARK_TRY(const std::string_view name, question.text());
  DAYMARK_TRY(const std::vector<Byte> page, received.read(std::string(name)));
  DAYMARK_TRY(const dossier::ShippedData data, shipped_data());
  auto check = dossier::verify_page(text_of(page), received, data);
  if (const std::string missing = take_missing_algorithm(); !missing.empty())
    return Json{{"missingAlgorithm", missing}};
  if (!check && check.error().subject.empty()) check.error().subject = name;
  DAYMARK_TRY(last_page_check, std::move(check));
  return Json{{"isSame", last_page_check->is_same},
              {"missing", last_page_check->missing},
              {"changed", last_page_check->changed},
              {"unused", last_page_check->unused},
              {"trusted", trust_json(last_page_check->request)}};
}

/// Adds those of the submitter's signers and roots whose ID the reader has accepted. The reader's
/// own root takes precedence.
void add_accepted(const dossier::Request& submitted, const std::vector<std::string>& accepted,
                  dossier::Request& out) {
  const auto is_accepted = [&](const auto& signer) {
    return std::ranges::count(accepted, trust_id(signer)) > 0;
  };
  const dossier::Trust& trust = submitted.trust;
  std::ranges::copy_if(trust.charters, std::back_inserter(out.trust.charters), is_accepted);
  std::ranges::copy_if(trust.chips, std::back_inserter(out.trust.chips), is_accepted);
  std::ranges::copy_if(trust.keys, std::back_inserter(out.trust.keys), is_accepted);
  for (const auto& [option, member] : root_options) {
    const auto& root = submitted.files.*member;
    if (root && !(out.files.*member) && std::ranges::count(accepted, trust_id(*root, option)) > 0)
      out.files.*member = root;
  }
}

/// Makes the verified dossier again with the reader's trust in place of the submitter's
/// (PROTOCOL §13.11).
Outcome<Json> read_dossier(Session& /*session*/, Question& question) {
  if (!last_page_check || !last_page_check->dossier) return refuse(errc::usage_wrong, "");
  const dossier::Request& submitted = last_page_check->request;
  dossier::Request request = submitted;
  request.language = question.language;
  request.trust = {};
  request.files = {.simulation_root = {}, .ascend_root = {}, .allow = submitted.files.allow};
  DAYMARK_TRY(const std::vector<std::string> accepted, read_given_texts(question));
  DAYMARK_CHECK(read_given_trust(question, "none", request));
  // A file of the reader must not hide one of the submitter that has the same name.
  const std::string own_directory = "reader/";
  for (dossier::TrustedKey& key : request.trust.keys)
    key.file.insert(0, own_directory);
  for (const auto& [option, member] : root_options)
    if (auto& root = request.files.*member) root->file.insert(0, own_directory);
  add_accepted(submitted, accepted, request);

  DAYMARK_TRY(const dossier::ShippedData data, shipped_data());
  DAYMARK_TRY(const dossier::Dossier made,
              dossier::make_dossier(request, folder_of(*last_page_check->dossier), data));
  return result_json(made, request, question.language);
}

}  // namespace

std::vector<NamedAnswer> dossier_answers() {
  return {{"builtInForms", with_details<built_in_forms>},
          {"readForm", with_details<read_own_form>},
          {"listEvidence", with_details<list_evidence>},
          {"writeAnswers", with_details<write_answers>},
          {"writeDossier", with_details<write_dossier>},
          {"findDossierPages", with_details<find_dossier_pages>},
          {"verifyDossier", with_details<verify_dossier>},
          {"readDossier", with_details<read_dossier>}};
}

}  // namespace daymark::console
