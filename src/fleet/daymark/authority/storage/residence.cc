#include "daymark/authority/storage/residence.h"

#include <algorithm>
#include <array>
#include <sstream>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/net/descriptor.h"
#include "daymark/store/errors.h"

namespace daymark::authority {

namespace {

constexpr std::array<std::string_view, 4> residence_names{"vacant", "arriving", "home", "left"};
constexpr std::size_t state_file_max = 8192;

}  // namespace

std::string_view name_of(Residence residence) {
  return residence_names[static_cast<std::size_t>(residence)];
}

Result<Residence> residence_named(std::string_view name) {
  const auto* const found = std::ranges::find(residence_names, name);
  if (found == residence_names.end()) return fail(errc::store_type);
  return static_cast<Residence>(found - residence_names.begin());
}

Outcome<void> check_usable(const StoreState& state, const std::string& name) {
  if (state.residence == Residence::arriving) return refuse(errc::authority_moving, name);
  if (state.residence != Residence::left) return {};
  return refuse(errc::authority_moved, name, "to " + state.destination);
}

Outcome<StoreState> folder_state(const std::string& folder) {
  const std::string file = folder + "/move";
  if (!path_exists(file)) {
    const bool used = path_exists(folder + "/authority.db") || path_exists(folder + "/log");
    return StoreState{used ? Residence::home : Residence::vacant};
  }
  DAYMARK_TRY(const std::string text, read_text(file, state_file_max));
  std::istringstream lines(text);
  std::string residence;
  StoreState out;
  for (std::string* const line : {&residence, &out.move, &out.destination})
    std::getline(lines, *line);
  DAYMARK_TRY(out.residence, about(residence_named(residence), file));
  return out;
}

Outcome<void> check_folder_usable(const std::string& folder) {
  DAYMARK_TRY(const StoreState state, folder_state(folder));
  return check_usable(state, folder);
}

Outcome<void> write_folder_state(const std::string& folder, const StoreState& state) {
  return write_text(folder + "/move", fmt::format("{}\n{}\n{}\n", name_of(state.residence),
                                                  state.move, state.destination));
}

std::string moving_lock_folder(const std::string& folder) {
  return folder + "/moving";
}

bool is_folder_wanted(const std::string& folder) {
  const std::string file = moving_lock_folder(folder) + "/lock";
  const net::Descriptor lock(::open(file.c_str(), O_RDONLY | O_CLOEXEC));
  return lock.is_open() && ::flock(lock.get(), LOCK_SH | LOCK_NB) != 0;
}

}  // namespace daymark::authority
