// Reads the output of `nvidia-smi -q -x`, which describes the GPUs of one host.
#include <fmt/format.h>

#include "daymark/base/table_reader.h"
#include "daymark/evidence/nvidia/xml_internal.h"
#include "daymark/inventory/census/errors.h"
#include "daymark/inventory/census/readers_internal.h"
#include "daymark/inventory/census/vocabulary.h"

namespace daymark::census::internal {

namespace {

using evidence::xml::Document;
using evidence::xml::Element;

/// nvidia-smi refers to an external DTD, but the XML reader rejects any DOCTYPE. We overwrite it
/// with blanks, which keeps the line numbers. A DOCTYPE with inline definitions is kept, and so is
/// rejected.
std::string without_type(std::string_view text) {
  std::string out(text);
  const std::size_t from = out.find("<!DOCTYPE nvidia_smi_log");
  if (from == std::string::npos) return out;
  const std::size_t end = out.find('>', from);
  const bool is_plain =
      end != std::string::npos && !std::string_view(out).substr(from, end - from).contains('[');
  if (is_plain) out.replace(from, end + 1 - from, end + 1 - from, ' ');
  return out;
}

/// Maps an XML element to a fact.
struct GpuElement {
  std::string_view name;
  Fact fact;
};

constexpr auto gpu_elements = std::to_array<GpuElement>(
    {{"product_name", Fact::model}, {"serial", Fact::serial}, {"uuid", Fact::uuid}});

Entry entry_of(const Element& gpu, const std::vector<Element>& parts, const std::string& host) {
  Entry out;
  out.line = gpu.line();
  out.facts[Fact::vendor] = "NVIDIA";
  out.facts[Fact::host] = host;
  out.facts[Fact::status] = "in use";
  for (const Element& part : parts) {
    for (const GpuElement& known : gpu_elements)
      if (part.is("", known.name)) out.facts[known.fact] = clean_value(part.text().value_or(""));
  }
  return out;
}

}  // namespace

Outcome<void> read_nvidia_smi(std::string_view text, const ReadOptions& options, ParsedList& out) {
  const std::string& file = out.list.file;
  const std::string plain = without_type(text);
  const auto document = Document::parse(bytes_of(plain));
  if (!document) {
    return refuse(errc::census_xml, file, fmt::format("line {}", document.error().offset));
  }
  const auto gpus = document->root().children();
  if (!document->root().is("", "nvidia_smi_log") || !gpus) return refuse(errc::census_xml, file);
  DAYMARK_TRY(const std::string host, host_of_list(options, file));
  for (const Element& gpu : *gpus) {
    if (!gpu.is("", "gpu")) continue;
    const auto parts = gpu.children();
    if (!parts) return refuse(errc::census_xml, file, fmt::format("line {}", gpu.line()));
    Entry entry = entry_of(gpu, *parts, host);
    if (!entry.is_named())
      return refuse(errc::census_xml, file, fmt::format("line {}", gpu.line()));
    out.list.entries.push_back(std::move(entry));
  }
  return {};
}

}  // namespace daymark::census::internal
