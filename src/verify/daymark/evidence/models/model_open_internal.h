// Files below a directory, opened without following any link.
#pragma once

#include <string>

#include <sys/stat.h>
#include <unistd.h>

#include "daymark/evidence/models/model_files.h"
#include "daymark/evidence/models/model_signing.h"

namespace daymark::evidence {

/// An open file or directory.
class Descriptor {
 public:
  explicit Descriptor(int file) : file_(file) {}

  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;

  Descriptor(Descriptor&& other) noexcept : file_(other.file_) { other.file_ = -1; }

  Descriptor& operator=(Descriptor&& other) noexcept {
    std::swap(file_, other.file_);
    return *this;
  }

  ~Descriptor() {
    if (file_ >= 0) ::close(file_);
  }

  [[nodiscard]] int get() const { return file_; }

  [[nodiscard]] bool is_open() const { return file_ >= 0; }

 private:
  int file_;
};

[[nodiscard]] ModelFile model_file_of(const struct stat& status, std::string name);

/// Describes the file at a path. Errors: errc::model_symlink for anything but a regular file,
/// errc::file_not_opened.
[[nodiscard]] Outcome<ModelFile> model_file_at(const std::string& path, std::string name);

/// Opens the path one component at a time. Errors: errc::model_symlink, errc::model_missing.
[[nodiscard]] Outcome<Descriptor> open_beneath(const std::string& folder, const std::string& name);

/// Adds the bundle to the ignored paths if it is inside the model.
[[nodiscard]] std::vector<std::string> with_bundle(const ModelPlace& place,
                                                   std::vector<std::string> ignored);

}  // namespace daymark::evidence
