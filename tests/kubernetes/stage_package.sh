#!/usr/bin/env bash
# Lays out the files of the package that the image and the chart need: stage_package.sh PROGRAM PREFIX
set -euo pipefail
mkdir -p "$2"/{bin,share/daymark}
rm -f "$2/bin/daymark"
strip -o "$2/bin/daymark" "$1"
cp -r data/. packaging/kubernetes "$2/share/daymark"
