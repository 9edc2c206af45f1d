#include "daymark/dossier/form.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/fields_internal.h"

namespace daymark::dossier {

namespace {

using internal::checked_text_field;
using internal::date_field;
using internal::Presence;
using internal::translated_field;

constexpr std::size_t clauses_max = 256;
constexpr std::size_t sources_max = 32;
constexpr std::size_t name_size_max = 64;

constexpr std::array<std::string_view, 8> form_fields{"format", "name",    "date",    "title",
                                                      "status", "sources", "clauses", "disclosure"};
constexpr std::array<std::string_view, 3> source_fields{"title", "address", "date"};
constexpr std::array<std::string_view, 6> clause_fields{"id",    "where", "text",
                                                        "quote", "note",  "proof"};

/// True if the text needs no quoting in a shell, a file name or a JSON path.
bool is_form_word(std::string_view text) {
  const auto fits = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' ||
           c == '.' || c == '_';
  };
  return text.size() <= name_size_max && text.front() != '-' && std::ranges::all_of(text, fits);
}

Outcome<std::string> read_word(const JsonNode& node, const char* name) {
  DAYMARK_TRY(std::string out, checked_text_field(node, name));
  if (is_form_word(out)) return out;
  return node.error(
      fmt::format("\"{}\" must have 1 to {} characters from a to z, digits, '.', '_' and '-'", name,
                  name_size_max));
}

Outcome<Source> read_source(const JsonNode& node) {
  DAYMARK_CHECK(node.has_only(source_fields));
  Source out;
  DAYMARK_TRY(out.title, checked_text_field(node, "title"));
  DAYMARK_TRY(out.date, date_field(node));
  DAYMARK_TRY(out.address, checked_text_field(node, "address"));
  const bool is_web = out.address.starts_with("https://") || out.address.starts_with("http://");
  if (!is_web || out.address.contains(' ')) {
    return node.error("\"address\" must begin with https:// and contain no spaces");
  }
  return out;
}

Outcome<Proof> read_proof(const JsonNode& node) {
  const ProofKind* const kind = proof_named(node.text().value_or(""));
  if (kind != nullptr) return kind->proof;
  std::vector<std::string_view> names;
  for (const ProofKind& known : proof_kinds())
    names.push_back(known.name);
  return node.error(fmt::format("\"proof\" names the unknown check {}; the checks are: {}",
                                print_ascii_json(node.value()).substr(0, name_size_max),
                                fmt::join(names, ", ")));
}

Outcome<std::vector<Proof>> read_proofs(const JsonNode& node) {
  DAYMARK_TRY(const JsonNode field, node.at("proof"));
  DAYMARK_TRY(const std::vector<JsonNode> list, field.items(1, proof_kinds().size()));
  std::vector<Proof> out;
  for (const JsonNode& item : list) {
    DAYMARK_TRY(const Proof proof, read_proof(item));
    if (std::ranges::find(out, proof) != out.end()) {
      return node.error(fmt::format("\"proof\" names \"{}\" twice", kind_of(proof).name));
    }
    out.push_back(proof);
  }
  return out;
}

Outcome<Clause> read_clause(const JsonNode& node) {
  DAYMARK_CHECK(node.has_only(clause_fields));
  Clause out;
  DAYMARK_TRY(out.id, read_word(node, "id"));
  DAYMARK_TRY(out.where, checked_text_field(node, "where", Presence::optional));
  DAYMARK_TRY(out.text, translated_field(node, "text"));
  DAYMARK_TRY(out.quote, checked_text_field(node, "quote", Presence::optional));
  DAYMARK_TRY(out.note, translated_field(node, "note", Presence::optional));
  DAYMARK_TRY(out.proof, read_proofs(node));
  return out;
}

/// For example, "clause 2 (kyc)", or "clause 2" if it has no ID.
std::string name_of_clause(const JsonNode& node, std::size_t number) {
  const std::optional<JsonNode> id = node.find("id");
  if (!id || !id->is_text()) return fmt::format("clause {}", number);
  return fmt::format("clause {} ({})", number, utf8_prefix(id->text().value_or(""), name_size_max));
}

Outcome<void> read_sources(const JsonNode& node, Form& out) {
  DAYMARK_TRY(const JsonNode field, node.at("sources"));
  DAYMARK_TRY(const std::vector<JsonNode> list, field.items(1, sources_max));
  for (const JsonNode& item : list) {
    DAYMARK_TRY(Source source,
                read_source(item.labelled(fmt::format("source {}", out.sources.size() + 1))));
    out.sources.push_back(std::move(source));
  }
  return {};
}

Outcome<void> read_clauses(const JsonNode& node, Form& out) {
  DAYMARK_TRY(const JsonNode field, node.at("clauses"));
  DAYMARK_TRY(const std::vector<JsonNode> list, field.items(1, clauses_max));
  for (const JsonNode& item : list) {
    const JsonNode labelled = item.labelled(name_of_clause(item, out.clauses.size() + 1));
    DAYMARK_TRY(Clause clause, read_clause(labelled));
    if (out.find(clause.id) != nullptr) return labelled.error("another clause has the same \"id\"");
    out.clauses.push_back(std::move(clause));
  }
  return {};
}

}  // namespace

const Clause* Form::find(std::string_view id) const {
  const auto found = std::ranges::find(clauses, id, &Clause::id);
  return found == clauses.end() ? nullptr : &*found;
}

Outcome<Form> parse_form(std::string_view text, const std::string& subject) {
  DAYMARK_TRY(const JsonDocument document,
              internal::parse_document(text, {subject, errc::dossier_form}));
  const JsonNode node = document.root();
  DAYMARK_CHECK(node.has_only(form_fields));
  DAYMARK_CHECK(internal::check_format(node, "daymark form v1"));
  Form out;
  DAYMARK_TRY(out.name, read_word(node, "name"));
  DAYMARK_TRY(out.date, date_field(node));
  DAYMARK_TRY(out.title, translated_field(node, "title"));
  DAYMARK_TRY(out.status, translated_field(node, "status", Presence::optional));
  DAYMARK_TRY(out.disclosure, translated_field(node, "disclosure", Presence::optional));
  DAYMARK_CHECK(read_sources(node, out));
  DAYMARK_CHECK(read_clauses(node, out));
  return out;
}

}  // namespace daymark::dossier
