// The manifest of a dossier's page: one that is accepted prints as a single element, which reads
// back as the same manifest.
#include <algorithm>
#include <cstdlib>

#include "daymark/dossier/manifest.h"

extern "C" int LLVMFuzzerTestOneInput(const daymark::Byte* data, std::size_t size) {
  namespace dossier = daymark::dossier;
  const auto manifest = dossier::read_manifest(daymark::text_of({data, size}));
  if (!manifest) return 0;
  const std::string html = dossier::manifest_html(*manifest);
  if (std::ranges::count(html, '<') != 2) std::abort();
  const auto again = dossier::read_manifest(html);
  if (!again || dossier::manifest_html(*again) != html) std::abort();
  return 0;
}
