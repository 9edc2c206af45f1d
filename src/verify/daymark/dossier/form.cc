#include "daymark/dossier/form.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/dossier/errors.h"
#include "daymark/dossier/members_internal.h"

namespace daymark::dossier {

namespace {

using internal::FilePlace;
using internal::Json;
using internal::Members;

constexpr std::size_t clauses_max = 256;
constexpr std::size_t sources_max = 32;
constexpr std::size_t name_size_max = 64;

constexpr std::array<std::string_view, 8> form_members{
    "format", "name", "date", "title", "status", "sources", "clauses", "disclosure"};
constexpr std::array<std::string_view, 3> source_members{"title", "address", "date"};
constexpr std::array<std::string_view, 6> clause_members{"id",    "where", "text",
                                                         "quote", "note",  "proof"};

/// True if the text needs no quoting in a shell, a file name or a JSON path.
bool is_form_word(std::string_view text) {
  const auto fits = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' ||
           c == '.' || c == '_';
  };
  return text.size() <= name_size_max && text.front() != '-' && std::ranges::all_of(text, fits);
}

Outcome<std::string> read_word(const Members& members, const char* name) {
  DAYMARK_TRY(std::string out, members.text(name));
  if (is_form_word(out)) return out;
  return members.refused(
      fmt::format("\"{}\" must have 1 to {} characters from a to z, digits, '.', '_' and '-'", name,
                  name_size_max));
}

Outcome<Source> read_source(const Members& members) {
  DAYMARK_CHECK(members.allow(source_members));
  Source out;
  DAYMARK_TRY(out.title, members.text("title"));
  DAYMARK_TRY(out.date, members.date("date"));
  DAYMARK_TRY(out.address, members.text("address"));
  const bool is_web = out.address.starts_with("https://") || out.address.starts_with("http://");
  if (!is_web || out.address.contains(' ')) {
    return members.refused("\"address\" must begin with https:// and contain no spaces");
  }
  return out;
}

Outcome<Proof> read_proof(const Json& value, const Members& members) {
  const ProofKind* const kind =
      value.is_string() ? proof_named(value.get_ref<const std::string&>()) : nullptr;
  if (kind != nullptr) return kind->proof;
  std::vector<std::string_view> names;
  for (const ProofKind& known : proof_kinds())
    names.push_back(known.name);
  return members.refused(fmt::format("\"proof\" names the unknown check {}; the checks are: {}",
                                     value.dump(-1, ' ', true).substr(0, name_size_max),
                                     fmt::join(names, ", ")));
}

Outcome<std::vector<Proof>> read_proofs(const Members& members) {
  DAYMARK_TRY(const Json* const list, members.list("proof", proof_kinds().size()));
  std::vector<Proof> out;
  for (const Json& value : *list) {
    DAYMARK_TRY(const Proof proof, read_proof(value, members));
    if (std::ranges::find(out, proof) != out.end()) {
      return members.refused(fmt::format("\"proof\" names \"{}\" twice", kind_of(proof).name));
    }
    out.push_back(proof);
  }
  return out;
}

Outcome<Clause> read_clause(const Members& members) {
  DAYMARK_CHECK(members.allow(clause_members));
  Clause out;
  DAYMARK_TRY(out.id, read_word(members, "id"));
  DAYMARK_TRY(out.where, members.text("where", false));
  DAYMARK_TRY(out.text, members.words("text"));
  DAYMARK_TRY(out.quote, members.text("quote", false));
  DAYMARK_TRY(out.note, members.words("note", false));
  DAYMARK_TRY(out.proof, read_proofs(members));
  return out;
}

/// For example, "clause 2 (kyc)", or "clause 2" if it has no ID.
std::string name_of_clause(const Json& value, std::size_t number) {
  const bool named = value.is_object() && value.contains("id") && value.at("id").is_string();
  if (!named) return fmt::format("clause {}", number);
  return fmt::format("clause {} ({})", number,
                     value.at("id").get_ref<const std::string&>().substr(0, name_size_max));
}

Outcome<void> read_sources(const Members& members, const FilePlace& place, Form& out) {
  DAYMARK_TRY(const Json* const list, members.list("sources", sources_max));
  for (const Json& value : *list) {
    const std::string where = fmt::format("source {}", out.sources.size() + 1);
    DAYMARK_TRY(Source source, read_source(Members(value, place, where)));
    out.sources.push_back(std::move(source));
  }
  return {};
}

Outcome<void> read_clauses(const Members& members, const FilePlace& place, Form& out) {
  DAYMARK_TRY(const Json* const list, members.list("clauses", clauses_max));
  for (const Json& value : *list) {
    const Members own(value, place, name_of_clause(value, out.clauses.size() + 1));
    DAYMARK_TRY(Clause clause, read_clause(own));
    if (out.find(clause.id) != nullptr) return own.refused("another clause has the same \"id\"");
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
  const FilePlace place{errc::dossier_form, subject};
  DAYMARK_TRY(const Json document, internal::read_object(text, place));
  const Members members(document, place, "");
  DAYMARK_CHECK(members.allow(form_members));
  DAYMARK_TRY(const std::string format, members.text("format"));
  if (format != "daymark form v1") return members.refused("\"format\" must be \"daymark form v1\"");
  Form out;
  DAYMARK_TRY(out.name, read_word(members, "name"));
  DAYMARK_TRY(out.date, members.date("date"));
  DAYMARK_TRY(out.title, members.words("title"));
  DAYMARK_TRY(out.status, members.words("status", false));
  DAYMARK_TRY(out.disclosure, members.words("disclosure", false));
  DAYMARK_CHECK(read_sources(members, place, out));
  DAYMARK_CHECK(read_clauses(members, place, out));
  return out;
}

}  // namespace daymark::dossier
