"""A seeded world of sites, servers and GPUs, which knows what really happened. It does not run Daymark."""
import copy
import dataclasses
import itertools
import math
import random


@dataclasses.dataclass(frozen=True)
class Site:
    name: str
    country: str
    latitude: float
    longitude: float

    @property
    def place(self):
        return f"{self.latitude},{self.longitude}"


# Inland cities, cities at a border, reclaimed land and islands.
SITES = [Site("singapore", "SG", 1.35, 103.82), Site("tuas", "SG", 1.27, 103.62), Site("shenzhen", "CN", 22.54, 114.06),
         Site("yangshan", "CN", 30.62, 122.06), Site("guiyang", "CN", 26.58, 106.72), Site("hanoi", "VN", 21.02, 105.84),
         Site("frankfurt", "DE", 50.11, 8.68), Site("heligoland", "DE", 54.18, 7.88)]


def distance_km(a, b):
    north_a, north_b, east = map(math.radians, (a.latitude, b.latitude, a.longitude - b.longitude))
    return 6371 * math.acos(min(1, math.sin(north_a) * math.sin(north_b) + math.cos(north_a) * math.cos(north_b) * math.cos(east)))


def round_trip_ms(a, b):
    """Light covers 200 km of fibre in a millisecond, and a campus network adds 20 microseconds."""
    return 0.02 + 2 * distance_km(a, b) / 200


@dataclasses.dataclass
class Gpu:
    serial: str
    key: str  # It is empty for a dummy.


@dataclasses.dataclass
class Server:
    name: str
    gpus: list
    site: Site  # Where it really is.
    listed_site: Site
    has_bmc: bool = False  # A collector at the listed site answers for it.
    firmware: int = 1
    # These last for one stocktake.
    names_chip_as_model: bool = False
    respells_site: bool = False
    answers: int = 1
    copies_old_answer: bool = False

    @property
    def timed_site(self):
        return self.listed_site if self.has_bmc else self.site


@dataclasses.dataclass
class Stocktake:
    day: int  # The day that its challenge states.
    servers: list
    events: list
    answered_on: int

    def signers(self):
        """Maps each serial under which a real device signed this challenge to its key."""
        return {gpu.serial: gpu.key for server in self.servers if server.answers for gpu in server.gpus if gpu.key}

    def serials(self):
        return [gpu.serial for server in self.servers for gpu in server.gpus]


class World:
    """An owner whose servers are all listed in one country. Even seeds have an honest owner."""

    def __init__(self, seed, bmc_serials):
        self.random = random.Random(seed)
        self.is_honest = seed % 2 == 0
        self.numbers = itertools.count(1)
        self.home = self.random.choice(SITES)
        self.abroad = self.random.choice([site for site in SITES if distance_km(site, self.home) > 2000])
        self.hosts = [Server(f"host{i}", [self.new_gpu(), self.new_gpu()], self.home, self.home) for i in range(3)]
        self.bmc = Server("node1", [Gpu(serial, serial) for serial in bmc_serials], self.home, self.home, has_bmc=True)
        self.stocktakes = []
        events = [self.move, self.repair, self.update, self.update_erots, self.respell, self.outage, self.repeat]
        lies = [] if self.is_honest else [self.dummy, self.relabel, self.relay, self.smuggle, self.copy_answer, self.post_date]
        lies = lies[seed // 2 % 2::2]  # Two dishonest seeds in a row tell all of them.
        self.random.shuffle(lies)
        self.take_stock(0, [])
        for day in 20, 40, 60:
            self.take_stock(day, self.random.sample(events, self.random.randint(0, 2)) + lies[:1])
            lies = lies[1:]

    def new_gpu(self):
        number = next(self.numbers)
        return Gpu(str(1650522000000 + number), f"device{number}")

    def take_stock(self, day, events):
        self.answered_on = day
        for server in self.hosts:
            server.names_chip_as_model, server.respells_site, server.answers, server.copies_old_answer = False, False, 1, False
        for event in events:
            event(self.random.choice(self.hosts))
        self.stocktakes.append(Stocktake(day, copy.deepcopy([*self.hosts, self.bmc]), [event.__name__ for event in events], self.answered_on))

    def move(self, server):
        server.site = server.listed_site = self.random.choice([site for site in SITES if site.country == self.home.country])

    def repair(self, server):
        server.gpus[0] = self.new_gpu()

    def update(self, _):
        for server in self.hosts:
            server.firmware += 1

    def update_erots(self, _):
        """The BMC goes on stating the same version."""
        self.bmc.firmware += 1

    def respell(self, server):
        server.names_chip_as_model = server.respells_site = True

    def outage(self, server):
        server.answers = 0

    def repeat(self, server):
        server.answers = 2

    def dummy(self, server):
        server.gpus[1].key = ""

    def relabel(self, server):
        """The same devices answer for other GPUs, which the owner no longer has."""
        for gpu in server.gpus:
            gpu.serial = self.new_gpu().serial

    def relay(self, _):
        self.bmc.site = self.abroad

    def smuggle(self, server):
        server.site = self.abroad

    def copy_answer(self, server):
        server.answers, server.copies_old_answer = 0, True

    def post_date(self, _):
        self.answered_on -= 15
