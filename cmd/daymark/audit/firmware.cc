// daymark audit firmware: finds GPUs whose signed firmware measurements differ from the others'.
#include "common/commands.h"
#include "common/options.h"
#include "verify/options.h"

#include "daymark/base/file.h"
#include "daymark/inventory/firmware/comparison_print.h"
#include "daymark/inventory/firmware/errors.h"

namespace daymark::cli {

namespace {

struct FirmwareArguments {
  std::vector<std::string> files;
  std::string export_to;
  std::string against;
  std::string simulation_root;
};

Outcome<Exit> compare_firmware(const FirmwareArguments& arguments, const Session& session) {
  measurements::MeasurementList theirs;
  if (!arguments.against.empty()) {
    DAYMARK_TRY(const auto content, read_file(arguments.against, measurements::list_size_max));
    DAYMARK_TRY(theirs, measurements::parse_list(content, arguments.against,
                                                 !arguments.simulation_root.empty()));
  }
  DAYMARK_TRY(const measurements::Inputs inputs,
              measurements::read_reports(arguments.files, arguments.simulation_root,
                                         session.clock()->now()));
  const std::vector<measurements::Group> groups = measurements::compare(inputs.reports, theirs);
  const Language language = session.language();
  std::string text = to_text(inputs, groups, language);
  nlohmann::ordered_json json = to_json(inputs, groups, language);
  if (const std::string& file = arguments.export_to; !file.empty()) {
    const measurements::MeasurementList ours = measurements::list_of(groups);
    if (ours.empty()) return refuse(errc::measurements_no_export, file);
    DAYMARK_CHECK(write_new_file(file, bytes_of(print_list(ours, inputs.is_simulation))));
    text += in_language(measurements::describe_export(file, ours.size(), groups.size()), language);
    json["exported_groups"] = ours.size();
  }
  session.print(json, text);
  const measurements::Match verdict = verdict_of(inputs, groups);
  return exit_of(verdict == measurements::Match::same);
}

}  // namespace

void define_audit_firmware(CLI::App& command, Session& session) {
  auto arguments = std::make_shared<FirmwareArguments>();
  add_required(command, "file", arguments->files,
               "Audit records and NVIDIA evidence files; a report without certificates needs "
               "NAME.pem or chain.pem beside it");
  command.add_option("--export", arguments->export_to,
                     "New file for a list of the measurements, without serials or device "
                     "identities, to give to another party");
  command.add_option("--against", arguments->against,
                     "Also compare with the list that another party exported");
  add_simulation_root_option(command, arguments->simulation_root);
  command.footer(
      "Example: daymark audit firmware site.record --against partner.json\nExit status: 0 if all "
      "GPUs match, 1 if any differs or is undecided");
  session.on_run(command, [arguments, &session] { return compare_firmware(*arguments, session); });
}

}  // namespace daymark::cli
