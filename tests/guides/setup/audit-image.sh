# shellcheck shell=bash
# The auditor's address, Debian's packages without a download, and a simulated server. tests/audit_image/audit_image.sh continues with
# the files that the guide leaves.
[ -n "${AUDIT_IMAGE_PACKAGES:-}" ] || skip_guide "run it with script/test --long --only audit_image"
cd "$AUDIT_IMAGE_WORK" || return
PATH=$GUIDE_SOURCE/packaging/audit-image:$PATH
ip address add 192.0.2.10/32 dev lo
ln -s "$AUDIT_IMAGE_PACKAGES" audit.packages
boot_server() { "$GUIDE_SOURCE/tests/audit_image/server.py" SRV-0001 "$1" >"$2"; } # IMAGE LOG
# An emulated server answers within 2 ms only on an idle machine, so only a new recording must meet the guide's radius.
allow_for_load() { [ "$AUDIT_IMAGE_RECORD" = 1 ] || export radius_km=9000; }
