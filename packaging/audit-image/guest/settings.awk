# The parser of read-settings. No accepted value contains a space, a shell metacharacter or a leading hyphen.
function trim(text) {
  sub(/^ +/, "", text)
  sub(/ +$/, "", text)
  return text
}

# Leading zeros are refused, because some tools read them as octal.
function is_number(text, least, most) {
  return text ~ /^(0|[1-9][0-9]*)$/ && length(text) <= 5 && text + 0 >= least && text + 0 <= most
}

function is_ipv4(text,    part) {
  return split(text, part, "[.]") == 4 &&
    is_number(part[1], 1, 223) && is_number(part[2], 0, 255) && is_number(part[3], 0, 255) && is_number(part[4], 0, 255)
}

function is_collector(text,    part) {
  if (text !~ "^http://[a-z0-9][a-z0-9.-]*(:[0-9]+)?$" || length(text) > 266) return 0
  if (split(substr(text, 8), part, ":") == 2 && !is_number(part[2], 1, 65535)) return 0
  return part[1] ~ /[a-z]/ || is_ipv4(part[1])
}

function is_valid(name, text,    part) {
  if (name == "collector") return is_collector(text)
  if (name == "address") return text == "dhcp" || (split(text, part, "/") == 2 && is_ipv4(part[1]) && is_number(part[2], 1, 32))
  if (name == "interface") return text ~ /^eth[0-9][0-9]?$/ || (length(text) == 17 && text ~ /^[0-9a-f][0-9a-f](:[0-9a-f][0-9a-f])+$/)
  if (name == "vlan") return is_number(text, 1, 4094)
  return is_ipv4(text)
}

function refuse_line(reason) {
  print "Error: Line " NR " of settings.txt is invalid: " substr($0, 1, 80)
  problem = reason
  exit
}

BEGIN {
  expected["collector"] = "an HTTP URL without a path, such as http://192.0.2.10:4470"
  expected["address"] = "dhcp, or an IPv4 address with a prefix length, such as 192.0.2.20/24"
  expected["gateway"] = expected["dns"] = "one IPv4 address, such as 192.0.2.1"
  expected["interface"] = "a MAC address such as 52:54:00:12:34:56, or a name such as eth0"
  expected["vlan"] = "a number from 1 to 4094"
}

/^ *(#|$)/ { next }

{
  line = tolower($0)
  sub(/ #.*/, "", line)
  name = trim(substr(line, 1, index(line, "=") - 1))
  value = trim(substr(line, index(line, "=") + 1))
  if (!(name in expected)) refuse_line("Write NAME = VALUE, where NAME is collector, address, gateway, dns, interface or vlan.")
  if (name in setting) refuse_line("The setting \"" name "\" is given twice.")
  if (name == "collector") sub("/$", "", value)
  if (name == "interface") gsub("-", ":", value)
  if (!is_valid(name, value)) refuse_line("The setting \"" name "\" must be " expected[name] ".")
  setting[name] = (value == "dhcp" ? "" : value)
}

function missing_setting() {
  if (setting["collector"] == "") return "No collector is set in settings.txt."
  if (setting["gateway"] != "" && setting["address"] == "") return "The setting \"gateway\" needs a static \"address\"."
  if (setting["address"] != "" && setting["dns"] == "" && substr(setting["collector"], 8) ~ /[a-z]/)
    return "With a static address, the collector's host name needs the setting \"dns\"."
  return ""
}

END {
  if (problem == "") problem = missing_setting()
  if (problem != "") {
    print problem
    exit 1
  }
  print setting["collector"] "|" setting["address"] "|" setting["gateway"] "|" setting["dns"] "|" setting["interface"] "|" setting["vlan"]
}
