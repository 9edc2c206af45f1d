// What the examination of one file may look at besides that file.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "daymark/dossier/subject_internal.h"
#include "daymark/evidence/verify.h"

namespace daymark::dossier::internal {

/// A file that goes with others: a chain, a signature, reference values.
class Companion {
 public:
  Companion(std::string file, std::vector<Byte> bytes);

  std::string name;
  std::vector<Byte> content;
  std::string folder;
  std::string stem;  ///< of the name, without folder and ending
};

using Companions = std::vector<Companion>;

struct Scene {
  const ExamineOptions& options;
  const evidence::Verifier& verifier;
  std::map<FileKind, Companions> parts;
  std::vector<evidence::ReferenceFile> references;
  evidence::StapledAnswers answers;
  std::vector<ChipId> chips;              ///< trusted: named, or enrolled under a trusted charter
  std::map<ChipId, std::string> serials;  ///< of the chips that have a bundle
  Equipment equipment;

  [[nodiscard]] const Companions& all(FileKind kind) const;

  /// The one that lies beside `name` and is called like it, or is the only one there. Nothing rests
  /// on that: the wrong one proves nothing.
  [[nodiscard]] const Companion* beside(const std::string& name, FileKind kind) const;

  [[nodiscard]] bool trusts(const ChipId& chip) const;
};

// Each fills in findings, command and what goes with it, or the problem.
void examine_reports(const evidence::NamedContent& file, const Scene& scene, Exhibit& out);
void examine_tpm(const evidence::NamedContent& file, const Scene& scene, Exhibit& out);
void examine_token(const evidence::NamedContent& file, const Scene& scene, Exhibit& out);
void examine_governor(const evidence::NamedContent& file, const Scene& scene, Exhibit& out);
void examine_usage(const evidence::NamedContent& file, const Scene& scene, Exhibit& out);
void examine_outflow(const evidence::NamedContent& file, const Scene& scene, Exhibit& out);
void examine_model(const evidence::NamedContent& file, const Scene& scene, Exhibit& out);

// These also add the accelerators that the file names to the scene.
void examine_bundle(const evidence::NamedContent& file, Scene& scene, Exhibit& out);
void examine_host_description(const evidence::NamedContent& file, Scene& scene, Exhibit& out);
void examine_host_audit(const evidence::NamedContent& file, Scene& scene, Exhibit& out);

/// "8 × GH100 A01 GSP BROM, 2 × …" of equal words.
class WordCount {
 public:
  void add(const std::string& word) { ++counts_[word]; }

  [[nodiscard]] std::string text() const;

 private:
  std::map<std::string, std::size_t> counts_;
};

/// What a host signed, at L1: under a key that the reader does not know, `reason` gives way to
/// that.
[[nodiscard]] Finding reported_by_host(bool is_trusted, Proof proof, Errc reason,
                                       const Serials& serials, UnixMillis time);

/// Puts equal findings of many devices together.
class Tally {
 public:
  /// `what` is the device in words; the finding's own words are not looked at.
  void add(const Finding& finding, const std::string& what);

  [[nodiscard]] std::vector<Finding> finish() &&;

 private:
  struct Group {
    Finding finding;
    WordCount words;
  };

  std::vector<Group> groups_;
};

/// Files that a command names, each once, with the option before it.
void name_file(Exhibit& out, std::string_view option, const std::string& file);

}  // namespace daymark::dossier::internal
