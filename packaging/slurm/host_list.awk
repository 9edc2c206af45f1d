# Expands Slurm's notation for lists of nodes and files, such as "n[01-03,7],login" or "/dev/dri/renderD[128,136]".

# Puts the items into out[1], out[2] and so on, and returns their number.
function expand_list(text, out,    size, item_end) {
  split("", out)
  size = expand_steps = 0
  while (match(text, /^([^[,]|\[[^]]*\])+/)) {
    item_end = RLENGTH
    size = expand_item("", substr(text, 1, item_end), out, size)
    text = substr(text, item_end + 2)
  }
  return size
}

# Appends PREFIX followed by each value of TEXT. The size is limited, because users can write such lists into a job's name.
function expand_item(prefix, text, out, size,    ranges, count, at, rest, ends, number) {
  if (!match(text, /\[[0-9,-]+\]/)) {
    out[++size] = prefix text
    return size
  }
  prefix = prefix substr(text, 1, RSTART - 1)
  rest = substr(text, RSTART + RLENGTH)
  count = split(substr(text, RSTART + 1, RLENGTH - 2), ranges, ",")
  for (at = 1; at <= count; at++) {
    if (split(ranges[at], ends, "-") == 1) ends[2] = ends[1]
    for (number = ends[1] + 0; number <= ends[2] + 0 && ++expand_steps <= 100000; number++)
      size = expand_item(prefix sprintf("%0" length(ends[1]) "d", number), rest, out, size)
  }
  return size
}
