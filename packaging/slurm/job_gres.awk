# Computes the output of job_gres.sh. `names` lists the GRES that count, and `table` is a file with the output of node_gres.sh. The
# input is the output of `scontrol --details show job`, or empty. Unless `asked` is 1, it is used only for the job's size.

function max(a, b) { return a > b ? a : b }
function min(a, b) { return a < b ? a : b }

# Slurm numbers the devices of each GRES in the order of its records. A record of one device with several files (MultipleFiles, or a
# MIG instance) has one index.
function read_table(    line, field, files, size, at) {
  while ((getline line < table) > 0) {
    has_table = 1
    size = split(line, field, " ")
    if (line ~ /^# prolog /) prolog = field[3]
    if (!(field[1] in counted)) continue
    if (field[1] == "gpu") has_gpus = 1
    if (field[1] != "gpu") capacity += field[2]
    if (size < 3) continue
    size = expand_list(field[3], files)
    if (field[2] == 1) {
      if (field[4] != "") profile_of[field[1], indexes[field[1]] + 0] = field[4]
      files_of[field[1], indexes[field[1]]++] = identifying_files(files, size)
      continue
    }
    for (at = 1; at <= size; at++) files_of[field[1], indexes[field[1]]++] = files[at]
  }
}

# Leaves out the files that accompany a GPU's own, such as /dev/nvidia-caps/* and /dev/dri/card*.
function identifying_files(files, size,    at, out) {
  for (at = 1; at <= size; at++)
    if (files[at] ~ /\/(nvidia|renderD|davinci)[0-9]+$/) out = out (out == "" ? "" : ",") files[at]
  return out == "" ? files[1] : out
}

# Adds the devices with these indexes, such as "0-2,7", and returns the number of GPUs that are new. MIG instances share their GPU.
function add_devices(name, list,    numbers, size, at, files, file, added) {
  size = list ~ /^[0-9,-]+$/ ? expand_list("[" list "]", numbers) : 0
  for (at = 1; at <= size; at++) {
    if (!((name, numbers[at]) in files_of)) {
      is_unmapped = 1
      added++
      continue
    }
    split(files_of[name, numbers[at]], files, ",")
    if ((name, numbers[at]) in profile_of && !((name, numbers[at]) in is_instance_listed)) {
      is_instance_listed[name, numbers[at]] = 1
      instances = instances (instances == "" ? "" : ",") files[1] "=" profile_of[name, numbers[at]]
    }
    for (file = 1; file in files; file++) {
      if (files[file] in is_listed) continue
      is_listed[files[file]] = 1
      listed_here++
      devices = devices (devices == "" ? "" : ",") files[file]
      added++
    }
  }
  return added + 0
}

# Counts the GRES other than `gpu` in a list such as "npu:910b:2(IDX:0,3),nic(CNT:1)" or "gres/npu=2". If IS_HERE, it also adds their
# devices.
function count_gres(text, is_here,    item, list, words, size, count, sum) {
  while (match(text, /([^(,]|\([^)]*\))+/)) {
    item = substr(text, RSTART, RLENGTH)
    text = substr(text, RSTART + RLENGTH)
    list = match(item, /\(IDX:[^)]*/) ? substr(item, RSTART + 5, RLENGTH - 5) : ""
    sub(/^gres[:\/]/, "", item)
    sub(/\(CNT/, "", item)
    sub(/(\(.*|\))$/, "", item)
    size = split(item, words, /[:=]/)
    if (!(words[1] in counted) || words[1] == "gpu") continue
    count = size > 1 && words[size] ~ /^[0-9]+$/ ? words[size] + 0 : 1
    if (is_here) add_devices(words[1], list)
    sum += count
  }
  return sum + 0
}

# Returns the indexes of the `gpu` GRES of all types in such a list.
function gpu_indexes(text,    item, out) {
  for (text = "," text; match(text, /,gpu[:(][^(,]*\(?IDX:[0-9,-]+/); text = substr(text, RSTART + RLENGTH)) {
    item = substr(text, RSTART, RLENGTH)
    out = out (out == "" ? "" : ",") substr(item, index(item, "IDX:") + 4)
  }
  return out
}

function count_indexes(list,    numbers) { return list ~ /^[0-9,-]+$/ ? expand_list("[" list "]", numbers) : 0 }

# Returns the job's GPUs of the `gpu` GRES on all nodes, given those on this node. Without the controller's description, and for
# shares of a GPU, it assumes that every node has as many.
function total_gpus(here,    gres_here) {
  gres_here = count_indexes(gpu_list)
  if (descriptions != 1 || all_types == "" || gres_here == 0) return max(here * nodes, here + gres_elsewhere)
  # A GRES may be a MIG instance or several chips. The other nodes are assumed to have this node's ratio.
  return here + max(gpu_nodes_elsewhere, int((gres_elsewhere * here + gres_here - 1) / gres_here))
}

# Returns one file for each of the node's `gpu` GRES, in the order of their indexes.
function node_gpus(    at, files, out) {
  for (at = 0; ("gpu", at) in files_of; at++) {
    split(files_of["gpu", at], files, ",")
    out = out (at ? "," : "") files[1]
  }
  return out
}

BEGIN {
  split(names, listed, ",")
  for (position in listed) counted[listed[position]] = 1
  read_table()
  nodes = max(1, ENVIRON["SLURM_JOB_NUM_NODES"] + 0)
  if ("gpu" in counted) gpu_list = ENVIRON["SLURM_JOB_GPUS"]
}

# scontrol prints the job's name and comment as they are, so a user can add lines but cannot remove any. Added lines can only raise the
# counts, and a job with two descriptions of this node gets no devices.
/^JobId=/ { is_answered = 1 }
/^   NumNodes=[0-9]/ { nodes = max(nodes, substr($1, 10) + 0) }
/^   TresPerNode=/ { per_node = max(per_node, count_gres(substr($1, 13))) }
/^   (JOB_GRES|TresPerJob)=/ { per_job = max(per_job, count_gres(substr($1, index($1, "=") + 1))) }
/^     Nodes=[^ ]+ CPU_IDs=.* GRES=/ {
  group_size = expand_list(substr($1, 7), group)
  others += group_size * count_gres(substr($NF, 6))
  gres_each = ("gpu" in counted) ? count_indexes(gpu_indexes(substr($NF, 6))) : 0
  for (position = 1; position <= group_size; position++) {
    if (group[position] != ENVIRON["SLURMD_NODENAME"]) {
      gres_elsewhere += gres_each
      if (gres_each > 0) gpu_nodes_elsewhere++
      continue
    }
    others_here = max(others_here, count_gres(substr($NF, 6), asked))
    all_types = gpu_indexes(substr($NF, 6))
    if (asked && gpu_list != "" && all_types != "") gpu_list = (descriptions ? gpu_list "," : "") all_types
    descriptions++
  }
}

END {
  gpus = add_devices("gpu", gpu_list)
  # On a node without `gpu` GRES, Slurm does not overwrite this variable.
  if (gpus == 0 && (has_gpus || !has_table)) gpus = ENVIRON["SLURM_GPUS_ON_NODE"] + 0
  # The gates must not take some of a job's devices for all of them.
  is_complete = !asked || descriptions == 1 || (is_answered && descriptions == 0)
  others = max(others, max(per_job, per_node * nodes))
  # Older versions describe only GRES that have device files.
  if (others_here == 0 && others > 0) others_here = per_node > 0 ? per_node : 1
  # The gate does not check a job that claims more GPUs than the node has.
  if (has_table) others_here = min(others_here, capacity + 0)
  if (gpu_list ~ /^[!-~]+$/ && is_complete) print "SLURM_JOB_GPUS=" gpu_list
  if (devices != "" && !is_unmapped && is_complete) print "DAYMARK_DEVICES=" devices
  if (instances != "" && !is_unmapped && is_complete) print "DAYMARK_MIG=" instances
  total = total_gpus(gpus) + others
  # One GRES may consist of several chips.
  if (listed_here > gpus + others_here && descriptions == 1) {
    total = int(total * listed_here / (gpus + others_here))
    others_here = listed_here - gpus
  }
  if (total > 0) printf "DAYMARK_CHIPS=%d\n", min(total, 2 ^ 30)
  if (!asked || is_answered) printf "DAYMARK_CHIPS_HERE=%d\n", min(gpus + others_here, 2 ^ 30)
  if (gpus > 0 && ("gpu", 0) in files_of) print "DAYMARK_NODE_GPUS=" node_gpus()
  if (prolog != "") print "DAYMARK_PROLOG=" prolog
}
