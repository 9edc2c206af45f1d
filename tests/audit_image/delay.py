"""Relays UDP for one client at a time, and delays the replies: delay.py ADDRESS PORT SERVER_PORT MILLISECONDS

It replaces netem, which not every kernel has.
"""
import socket
import sys
import threading

server = sys.argv[1], int(sys.argv[3])
with socket.socket(type=socket.SOCK_DGRAM) as relay:
    relay.bind((sys.argv[1], int(sys.argv[2])))
    while True:
        packet, sender = relay.recvfrom(65536)
        if sender != server:
            client = sender
            relay.sendto(packet, server)
        else:
            threading.Timer(int(sys.argv[4]) / 1000, relay.sendto, (packet, client)).start()
