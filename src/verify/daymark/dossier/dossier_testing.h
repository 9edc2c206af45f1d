// An evidence directory in memory, filled from the repository's recorded evidence. For tests only.
#pragma once

#include <algorithm>
#include <map>
#include <string>

#include <gtest/gtest.h>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/dossier/dossier.h"
#include "daymark/evidence/host_identity.h"

namespace daymark::dossier::testing {

inline const std::string source_dir = DAYMARK_SOURCE_DIR;
inline const std::string h100 = "data/evidence/nvidia/h100-550.90.07/";

class FolderInMemory {
 public:
  FolderInMemory& put(const std::string& name, std::string_view text) {
    const ByteView bytes = bytes_of(text);
    files_[name].assign(bytes.begin(), bytes.end());
    return *this;
  }

  /// Adds a file from the repository.
  FolderInMemory& copy(const std::string& name, const std::string& from) {
    const auto content = read_file(source_dir + "/" + from);
    EXPECT_TRUE(content) << from;
    files_[name] = content.value_or(std::vector<Byte>{});
    return *this;
  }

  /// Adds a genuine report, its certificate chain and the reference values for its firmware.
  FolderInMemory& put_h100() {
    return copy("gpu.hex", h100 + "report.hex")
        .copy("gpu.pem", h100 + "chain.pem")
        .copy("driver.xml", h100 + "rim-driver.xml")
        .copy("vbios.xml", h100 + "rim-vbios.xml");
  }

  /// Adds an unsigned description of a host with H20 GPUs.
  FolderInMemory& put_host(const std::string& host, const std::vector<std::string>& serials) {
    evidence::HostDescription described{host, "570.86.15", {}, {}};
    for (const std::string& serial : serials)
      described.devices.push_back({"NVIDIA H20", "GPU-" + serial, serial, "0000:3B:00.0", "96.00"});
    return put(host + ".json", evidence::print_host_description(described));
  }

  void remove(const std::string& name) { files_.erase(name); }

  std::vector<Byte>& operator[](const std::string& name) { return files_.at(name); }

  [[nodiscard]] Folder folder() const {
    Folder out;
    for (const auto& [name, content] : files_)
      out.files.push_back(name);
    out.read = [this](const std::string& name) -> Outcome<std::vector<Byte>> {
      const auto found = files_.find(name);
      if (found == files_.end()) return refuse(errc::file_not_opened, name);
      return found->second;
    };
    return out;
  }

 private:
  std::map<std::string, std::vector<Byte>> files_;
};

/// Uses a time at which the recorded certificates were valid.
inline ExamineOptions recorded_options() {
  ExamineOptions out;
  out.as_of = *from_rfc3339("2025-08-21T12:00:00Z");
  return out;
}

inline ExamineOptions december_options() {
  ExamineOptions out;
  out.as_of = *from_rfc3339("2026-12-25T00:00:00Z");
  return out;
}

/// The charter of examples/bundles/chip-2.bundle.
inline Digest example_charter() {
  const std::string text = read_text(source_dir + "/examples/bundles/fingerprint.txt").value();
  return *from_hex_fixed<sizeof(Digest)>(std::string_view(text).substr(0, 2 * sizeof(Digest)));
}

/// A form with one clause, "all", that asks for every check.
inline Form form_of_everything() {
  Form out;
  out.name = "everything";
  out.date = "2026-12-24";
  out.title = in_every_language("Everything");
  out.sources = {{"Nobody", "https://example.org/", "2026-12-24"}};
  Clause clause;
  clause.id = "all";
  clause.text = in_every_language("What is there?");
  for (const ProofKind& kind : proof_kinds())
    clause.proof.push_back(kind.proof);
  out.clauses.push_back(std::move(clause));
  return out;
}

inline Dossier dossier_of(const FolderInMemory& files,
                          const ExamineOptions& options = recorded_options()) {
  auto out = make_dossier(form_of_everything(), files.folder(), options);
  EXPECT_TRUE(out);
  return out ? *std::move(out) : Dossier{};
}

inline const Line& line_in(const Dossier& dossier, Proof proof) {
  return *std::ranges::find(dossier.lines.at(0), proof, &Line::proof);
}

}  // namespace daymark::dossier::testing
