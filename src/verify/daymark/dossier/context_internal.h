// The context that is shared by the examinations of all files.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "daymark/dossier/subject_internal.h"
#include "daymark/egress/allow_list.h"
#include "daymark/evidence/ascend/verify_quote.h"
#include "daymark/evidence/device_history.h"
#include "daymark/evidence/verdict.h"
#include "daymark/evidence/verify.h"
#include "daymark/inventory/firmware/comparison.h"
#include "daymark/inventory/stocktake/claims.h"
#include "daymark/inventory/stocktake/compare.h"
#include "daymark/inventory/stocktake/image/firmware_history.h"
#include "daymark/inventory/stocktake/server_contents.h"

namespace daymark::dossier::internal {

/// The exhibits that it is given must stay in place until finish().
class FirmwareFindings {
 public:
  explicit FirmwareFindings(const ExamineOptions& options) : options_(options) {}

  /// A GPU outside the dossier's subject still counts towards the majority.
  void add_gpu(const stocktake::GpuResult& gpu, const std::string& name, Exhibit& stocktake);
  void add_list(ByteView content, Exhibit& out);

  /// Adds the findings for the check `same-firmware` to the stocktakes.
  void finish() const;

 private:
  [[nodiscard]] Exhibit& exhibit_of(const measurements::Report& report) const;
  void add_findings(const measurements::Group& group) const;

  const ExamineOptions& options_;
  std::vector<measurements::Report> reports_;
  std::map<std::string, Exhibit*> stocktakes_;  ///< By file name.
  stocktake::MeasurementPool pool_;
  measurements::MeasurementList list_;
  std::vector<std::string> list_files_;
};

/// A file that is needed to verify others, such as a chain, a signature or reference values.
class SupportingFile {
 public:
  SupportingFile(std::string file, std::vector<Byte> bytes);

  std::string name;
  std::vector<Byte> content;
  std::string folder;
  std::string stem;  ///< The name without its directory and extension.
};

using SupportingFiles = std::vector<SupportingFile>;

/// The parsed content of ExamineOptions::files.
struct ParsedOptionFiles {
  std::optional<evidence::NvidiaVerifier> simulation;
  std::optional<evidence::AscendRoots> ascend_roots;
  std::optional<egress::AllowList> allowed;
};

struct Context {
  const ExamineOptions& options;
  const evidence::Verifier& verifier;
  std::map<FileKind, SupportingFiles> parts;
  std::vector<evidence::ReferenceFile> references;
  evidence::StapledAnswers answers;
  std::vector<ChipId> chips;              ///< Trusted directly, or through a trusted charter.
  std::map<ChipId, std::string> serials;  ///< For the GPUs that have a bundle.
  Equipment equipment;
  FirmwareFindings firmware;
  const ParsedOptionFiles& given;
  evidence::DeviceHistory history;
  stocktake::ReaderChoices reader;
  std::set<Digest> challenges = {};  ///< Those of all stocktakes.
  /// Stocktakes that take serials or firmware values from the others wait here until all are read.
  std::vector<std::pair<stocktake::StocktakeResult, Exhibit*>> postponed_stocktakes = {};
  std::vector<Exhibit*> later_stocktakes = {};  ///< Those that began after the dossier's date.
  stocktake::ServerContents servers = {};
  stocktake::FirmwareHistory machine_firmware = {};

  [[nodiscard]] const SupportingFiles& all(FileKind kind) const;

  /// Finds the file of this kind in the same directory as `name` that has the same stem, or that is
  /// the only one there. A wrong guess is harmless, because verification then fails.
  [[nodiscard]] const SupportingFile* beside(const std::string& name, FileKind kind) const;

  [[nodiscard]] bool trusts(const ChipId& chip) const;
};

// Each function fills in the findings, the command and the files that it needs, or the problem.
void examine_reports(const evidence::NamedContent& file, const Context& context, Exhibit& out);
void examine_tpm(const evidence::NamedContent& file, const Context& context, Exhibit& out);
void examine_token(const evidence::NamedContent& file, const Context& context, Exhibit& out);
void examine_governor(const evidence::NamedContent& file, const Context& context, Exhibit& out);
void examine_usage(const evidence::NamedContent& file, const Context& context, Exhibit& out);
void examine_egress(const evidence::NamedContent& file, const Context& context, Exhibit& out);
void examine_model(const evidence::NamedContent& file, const Context& context, Exhibit& out);
void examine_charter(const evidence::NamedContent& file, const Context& context, Exhibit& out);

// These also add the GPUs that the file names to the context.
void examine_bundle(const evidence::NamedContent& file, Context& context, Exhibit& out);
void examine_host_description(const evidence::NamedContent& file, Context& context, Exhibit& out);
void examine_host_audit(const evidence::NamedContent& file, Context& context, Exhibit& out);

/// Returns the value of Exhibit::outside_control.
[[nodiscard]] std::vector<report::Translated> outside_control_in(const order::Charter& charter);

void add_line(report::Translated& text, const report::Translated& line);

/// Appends notes to an exhibit. `paragraphs_in` must return the same number for every language.
void add_notes(Exhibit& out,
               const std::function<std::vector<std::string>(Language)>& paragraphs_in);

/// Counts equal strings and prints them as "8 × GH100 A01 GSP BROM, 2 × …".
class WordCount {
 public:
  void add(const std::string& word) { ++counts_[word]; }

  [[nodiscard]] std::string text() const;

 private:
  std::map<std::string, std::size_t> counts_;
};

/// A level L1 finding that a host signed. If the key is not trusted, that replaces `reason`.
[[nodiscard]] Finding reported_by_host(bool is_trusted, Proof proof, Errc reason,
                                       const Serials& serials, UnixMillis time);

/// Merges the equal findings of many devices.
class FindingMerger {
 public:
  /// `what` describes the device. The finding's own `words` are ignored.
  void add(const Finding& finding, const std::string& what);

  [[nodiscard]] std::vector<Finding> finish() &&;

 private:
  struct Group {
    Finding finding;
    WordCount words;
  };

  std::vector<Group> groups_;
};

/// Appends an option and its file to the exhibit's command, and records that the file is needed.
void name_file(Exhibit& out, std::string_view option, const std::string& file);

/// Adds the findings of a GPU's report for the checks `genuine` and `firmware`.
void add_device_findings(const evidence::EvidenceVerdict& verdict, FindingMerger& merger);

/// Converts the result of a comparison with reference values.
[[nodiscard]] Bearing bearing_of_known(const evidence::Answer& known);

/// For example, "GH100 A01 GSP BROM, driver 550.90.07, VBIOS 96.00.9F.00.01". It is empty if the
/// device is unknown.
[[nodiscard]] std::string words_of(const evidence::EvidenceVerdict& verdict);

/// The declared location, and the beacons and challenges that the reader trusts.
[[nodiscard]] stocktake::ReaderChoices reader_choices_of(const ExamineOptions& options);

struct MeasuredPlace {
  Errc reason{};
  Translated sentence;
  evidence::Basis basis = evidence::Basis::not_shown();
};

/// Without a declared location, the region is named but shows nothing.
[[nodiscard]] MeasuredPlace measured_place_of(const locate::Location& location);

void add_place_findings(const stocktake::StocktakeResult& result, Exhibit& out);

}  // namespace daymark::dossier::internal
