# shellcheck shell=bash
# An HSM (SoftHSM) that contains the owner's key, and its PIN in ~/pin.
[ -e /usr/lib/softhsm/libsofthsm2.so ] || skip_guide "softhsm2 is not installed"
export SOFTHSM2_CONF=$GUIDE_SCRATCH/softhsm2.conf
mkdir "$GUIDE_SCRATCH/tokens"
printf 'directories.tokendir = %s/tokens\nlog.level = ERROR\n' "$GUIDE_SCRATCH" >"$SOFTHSM2_CONF"
softhsm2-util --init-token --free --label owner-token --so-pin 12345678 --pin 4321
openssl genpkey -algorithm ed25519 -out "$GUIDE_SCRATCH/owner.pem"
softhsm2-util --import "$GUIDE_SCRATCH/owner.pem" --token owner-token --label owner --id 01 --pin 4321
(umask 077 && echo 4321 >pin)
