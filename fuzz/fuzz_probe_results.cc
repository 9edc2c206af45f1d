// Result files and certificates give an error that names the file, or values that are safe to use.
#include <cstdlib>

#include "daymark/base/text.h"
#include "daymark/locate/probes/observe.h"

namespace daymark {

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text(text_of(ByteView(data, size)));
  if (const auto certificate = probes::parse_certificate(text, "file"))
    (void)probes::verify_certificate(*certificate, "file");
  probes::ProbeResults results;
  const Outcome<void> read = probes::read_results(text, "file", results);
  if (!read && !read.error().subject.starts_with("file")) std::abort();
  for (const probes::ProbeResult& result : results.results) {
    if (result.rtt_ms.value_or(1) <= 0 || !is_safe_text(result.probe + result.target)) std::abort();
  }
  const auto seen = probes::observe_probes(results, {});
  if (seen && seen->method != locate::Method::ping) std::abort();
  return 0;
}

}  // namespace daymark
