#include "daymark/model/throughput/format.h"

#include "daymark/base/errors.h"
#include "daymark/model/throughput/errors.h"

namespace daymark::throughput {

std::string_view name_of(Format format) {
  switch (format) {
    case Format::bf16: return "bf16";
    case Format::fp8: return "fp8";
    case Format::int8: return "int8";
  }
  return "";
}

Outcome<Format> format_named(std::string_view name) {
  for (const Format format : {Format::bf16, Format::fp8, Format::int8})
    if (name == name_of(format)) return format;
  return refuse(errc::usage_wrong, "--format",
                "--format must be bf16, fp8 or int8, not " + std::string(name));
}

double bytes_of(Format format) {
  return format == Format::bf16 ? 2 : 1;
}

Outcome<double> peak_of(const catalog::Chip& chip, Format format) {
  const catalog::Figure tera = format == Format::bf16  ? chip.bf16_tflops
                               : format == Format::fp8 ? chip.fp8_tflops
                                                       : chip.int8_tops;
  constexpr double operations_of_tera = 1e12;
  if (tera && *tera > 0) return *tera * operations_of_tera;
  return refuse(errc::throughput_unknown, chip.id, std::string(name_of(format)));
}

Outcome<catalog::Chip> chip_of(const catalog::Catalog& catalog, std::string_view id) {
  DAYMARK_TRY(const catalog::Chip* const chip, catalog.named_chip(id));
  if (!chip->mem_gb || !chip->mem_gb_per_s)
    return refuse(errc::throughput_unknown, chip->id, "memory");
  return *chip;
}

}  // namespace daymark::throughput
