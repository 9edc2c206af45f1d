# shellcheck shell=bash
# A software TPM with an endorsement certificate, and its vendor's CA certificates in vendors.pem.
command -v swtpm_setup >/dev/null || skip_guide "swtpm is not installed"
tpm_files=$GUIDE_SCRATCH/tpm
mkdir -p "$tpm_files/ca" "$tpm_files/state"
cat >"$tpm_files/ca.conf" <<END
statedir = $tpm_files/ca
signingkey = $tpm_files/ca/key.pem
issuercert = $tpm_files/ca/issuer.pem
certserial = $tpm_files/ca/serial
END
printf -- '--platform-%s\n' 'manufacturer Test' 'version 1' 'model Test' >"$tpm_files/ca.options"
cat >"$tpm_files/setup.conf" <<END
create_certs_tool = $(command -v swtpm_localca)
create_certs_tool_config = $tpm_files/ca.conf
create_certs_tool_options = $tpm_files/ca.options
END
swtpm_setup --tpm2 --tpmstate "$tpm_files/state" --config "$tpm_files/setup.conf" --create-ek-cert --pcr-banks sha256
swtpm socket --daemon --tpm2 --tpmstate "dir=$tpm_files/state" --flags not-need-init,startup-clear \
  --server "type=unixio,path=$tpm_files/socket" --ctrl "type=unixio,path=$tpm_files/socket.ctrl"
cat "$tpm_files/ca/issuer.pem" "$tpm_files/ca/swtpm-localca-rootca-cert.pem" >vendors.pem
export DAYMARK_TPM=swtpm:path=$tpm_files/socket
