// Whether a store is the fleet's active one ("home"). At most one store is, even if a move fails.
#pragma once

#include <string>

#include "daymark/base/failure.h"

namespace daymark::authority {

enum class Residence {
  vacant,    ///< no authority has served from it
  arriving,  ///< a move fills it
  home,
  left  ///< The fleet has moved away. The data remains, but is not served.
};

[[nodiscard]] std::string_view name_of(Residence residence);

/// Errors: errc::store_type for another word.
[[nodiscard]] Result<Residence> residence_named(std::string_view name);

struct StoreState {
  Residence residence = Residence::vacant;
  std::string move = {};         ///< names the last move; its two ends bear the same
  std::string destination = {};  ///< where the fleet went, for people
};

/// Whether an authority may serve from the store, which is called `name`. Errors:
/// errc::authority_moving, errc::authority_moved.
[[nodiscard]] Outcome<void> check_usable(const StoreState& state, const std::string& name);

/// Of a folder, by its file "move": residence, move and destination, a line each. Without that file
/// the folder is home if it has a database or a log. Errors: errc::store_type, those of read_text.
[[nodiscard]] Outcome<StoreState> folder_state(const std::string& folder);

/// check_usable of a folder. Errors: those of both.
[[nodiscard]] Outcome<void> check_folder_usable(const std::string& folder);

/// Errors: errc::file_not_written.
[[nodiscard]] Outcome<void> write_folder_state(const std::string& folder, const StoreState& state);

/// The directory whose tlog::FolderLock a move holds while it needs the authority's directory for
/// itself. The operating system releases the lock when the move's process ends.
[[nodiscard]] std::string moving_lock_folder(const std::string& folder);

/// Whether somebody holds that lock.
[[nodiscard]] bool is_folder_wanted(const std::string& folder);

}  // namespace daymark::authority
