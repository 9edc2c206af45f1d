#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "daymark/dossier/context_internal.h"
#include "daymark/dossier/errors.h"

namespace daymark::dossier::internal {

namespace {

constexpr std::size_t counted_words_max = 6;

}  // namespace

SupportingFile::SupportingFile(std::string file, std::vector<Byte> bytes)
    : name(std::move(file)), content(std::move(bytes)) {
  const std::filesystem::path path(name);
  folder = path.parent_path().string();
  stem = path.stem().string();
}

const SupportingFiles& Context::all(FileKind kind) const {
  static const SupportingFiles none;
  const auto found = parts.find(kind);
  return found == parts.end() ? none : found->second;
}

const SupportingFile* Context::beside(const std::string& name, FileKind kind) const {
  const SupportingFile looked_for(name, {});
  const SupportingFile* only = nullptr;
  std::size_t count = 0;
  for (const SupportingFile& part : all(kind)) {
    if (part.folder != looked_for.folder) continue;
    if (part.stem == looked_for.stem) return &part;
    only = &part;
    ++count;
  }
  return count == 1 ? only : nullptr;
}

bool Context::trusts(const ChipId& chip) const {
  return std::ranges::find(chips, chip) != chips.end();
}

Finding reported_by_host(bool is_trusted, Proof proof, Errc reason, const Serials& serials,
                         UnixMillis time) {
  const auto basis = evidence::Basis::reported(evidence::Source::host, Level::host_signed, time);
  Finding out = finding_of(proof, Bearing::declares, is_trusted ? reason : errc::dossier_stranger,
                           Level::host_signed);
  support(out, serials, is_trusted ? basis : basis.untrusted());
  return out;
}

void add_line(report::Translated& text, const report::Translated& line) {
  for (std::size_t i = 0; i < text.size(); ++i)
    text.at(i) += (text.at(i).empty() ? "" : "\n") + line.at(i);
}

void add_notes(Exhibit& out,
               const std::function<std::vector<std::string>(Language)>& paragraphs_in) {
  const std::size_t first = out.notes.size();
  for (std::size_t language = 0; language < std::tuple_size_v<report::Translated>; ++language) {
    const auto notes = paragraphs_in(static_cast<Language>(language));
    out.notes.resize(first + notes.size());
    for (std::size_t i = 0; i < notes.size(); ++i)
      out.notes[first + i].at(language) = notes[i];
  }
}

std::string WordCount::text() const {
  std::string out;
  std::size_t said = 0;
  for (const auto& [word, count] : counts_) {
    if (word.empty()) continue;
    if (said++ == counted_words_max) return out + ", …";
    if (!out.empty()) out += ", ";
    out += count == 1 ? word : fmt::format("{} × {}", count, word);
  }
  return out;
}

void FindingMerger::add(const Finding& finding, const std::string& what) {
  const auto same = [&](const Group& group) {
    return group.finding.proof == finding.proof && group.finding.bearing == finding.bearing &&
           group.finding.reason == finding.reason && group.finding.level == finding.level;
  };
  auto found = std::ranges::find_if(groups_, same);
  if (found == groups_.end()) found = groups_.insert(found, {finding, {}});
  found->words.add(what);
}

std::vector<Finding> FindingMerger::finish() && {
  std::vector<Finding> out;
  for (Group& group : groups_) {
    group.finding.words = in_every_language(group.words.text());
    out.push_back(std::move(group.finding));
  }
  return out;
}

void name_file(Exhibit& out, std::string_view option, const std::string& file) {
  out.command += fmt::format(" {} {}", option, shell_word(file));
  const bool known = std::ranges::find(out.beside, file) != out.beside.end();
  if (!known) out.beside.push_back(file);
}

}  // namespace daymark::dossier::internal
