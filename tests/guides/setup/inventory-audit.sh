# shellcheck shell=bash
# A host with two H20 GPUs outside confidential computing mode, and no TPM.
export LD_LIBRARY_PATH=$GUIDE_BUILD/fakes DAYMARK_FAKE_NVML=$GUIDE_SCRATCH/gpus DAYMARK_TPM=none
for gpu in 1 2; do
  printf '%s\n' gpu "name NVIDIA H20" "uuid GPU-$gpu" "serial 165200700000$gpu" "pci 00000000:1$gpu:00.0"
done >"$DAYMARK_FAKE_NVML"
