# shellcheck shell=dash
# Configures one network port at a time. init sets these variables to values that read-settings has checked.
address='' gateway='' dns='' interface='' vlan=''
link_seconds=30

load_network_drivers() {
  local bus
  # A driver for one bus can add devices to the next.
  for bus in pci virtio auxiliary; do
    # shellcheck disable=SC2046 # Each alias is an argument.
    /sbin/modprobe -q -a $(sort -u /sys/bus/$bus/devices/*/modalias)
  done
  ip link set lo up
}

all_ports() { # prints the name and MAC address of each
  local path
  for path in /sys/class/net/*; do
    [ ! -e "$path/device" ] || echo "${path##*/} $(cat "$path/address")"
  done
}

selected_ports() { all_ports | awk -v wanted="$interface" 'wanted == "" || wanted == $1 || wanted == $2 { print $1 }'; }

linked_ports() {
  local port
  for port in $(selected_ports); do
    ip link set "$port" up && grep -q 1 "/sys/class/net/$port/carrier" && echo "$port"
  done
}

wait_for_links() { # prints the selected ports that have a link, or says why there are none
  local seconds=0
  if [ -z "$(all_ports)" ]; then
    say "Error: There is no network, because no supported Ethernet adapter was found."
    return
  elif [ -z "$(selected_ports)" ]; then
    say "Error: There is no network, because the interface $interface does not exist. The ports are:"
  else
    while [ $((seconds += 1)) -le $link_seconds ]; do
      linked_ports | grep . && return
      sleep 1
    done
    say "Error: There is no network, because no link was detected${interface:+ on $interface}. Check the cable. The ports are:"
  fi
  all_ports | say_lines
}

connect() { # PORT
  local device="$1${vlan:+.$vlan}" own="$address" router="$gateway" resolvers='' resolver label
  label="$device ($(cat "/sys/class/net/$1/address"))"
  if [ -n "$vlan" ]; then
    show_output ip link add link "$1" name "$device" type vlan id "$vlan" && ip link set "$device" up || return
  fi
  if [ -z "$own" ]; then
    udhcpc -f -q -n -t 5 -T 3 -i "$device" -s /lib/daymark/dhcp-event ||
      { say "Error: There is no network on $label, because no DHCP server replied."; return 1; }
    IFS='|' read -r own router resolvers </run/lease
  fi
  show_output ip address add "$own" dev "$device" || return
  [ -z "$router" ] || show_output ip route add default via "$router" dev "$device" onlink || return
  for resolver in ${dns:-$resolvers}; do echo "nameserver $resolver"; done >/run/resolv.conf
  say "Network: $label has the address $own${router:+ and the gateway $router}."
}

disconnect() { # PORT
  if [ -n "$vlan" ]; then ip link delete "$1.$vlan"; else ip address flush dev "$1"; fi
}
