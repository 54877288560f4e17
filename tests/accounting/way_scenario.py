# SPDX-License-Identifier: GPL-3.0-or-later
"""What a seed stands for with --repairs ways: one channel whose stages depend on each other."""

import collections
import json
import random
import xml.etree.ElementTree as ET
from dataclasses import dataclass, field
from enum import Enum

from .configuration import add_script, assign, channel_xml
from .repair_peers import NO_TICKET, Behavior, Receiver
from .repair_scenario import RepairWorkspace, predecessors
from .scenario import RECOVERING, Channel, Destination, Queue, Scenario, Script, Transport, id_in

# Where a script leaves a value for a later one.
Carrier = Enum("Carrier", "GLOBAL_MAP GLOBAL_CHANNEL_MAP FILE CHANNEL_MAP RESPONSE_MAP")
IN_MEMORY = (Carrier.GLOBAL_MAP, Carrier.GLOBAL_CHANNEL_MAP)
OUTSIDE_THE_MESSAGE = (*IN_MEMORY, Carrier.FILE)
MAPS = {Carrier.GLOBAL_MAP: "$g", Carrier.GLOBAL_CHANNEL_MAP: "$gc", Carrier.CHANNEL_MAP: "$c"}
ID = "var id = String(connectorMessage.getRawData()).split('|')[3];"
UNSET = "unset"
REVISION = "revision"
POSTPROCESSOR = -1  # in place of a connector's number
# A line of the file to which the scripts append. `what` is "ran", "dropped", "passed" or "threw".
Run = collections.namedtuple("Run", "number id what")


@dataclass(frozen=True)
class Value:
    """The message's ID, or the ticket in a response, as an earlier connector passes it on."""

    producer: int
    carrier: Carrier
    is_ticket: bool

    @property
    def label(self):
        return f"{'ticket' if self.is_ticket else 'id'}{self.producer}_{self.carrier.name}"


@dataclass
class Link(Destination):
    reads: list[Value] = field(default_factory=list)
    watches: int = 0  # It runs only if that destination is SENT,
    is_fallback: bool = False  # or only if it is not.
    watches_response: bool = True  # A postprocessor can look at the connector message instead.
    filters_duplicates: bool = False

    @property
    def receiver(self):
        return self.target.destinations[0].name if self.target else self.name


def way_scenario(seed, on_postgres):
    chance = random.Random(f"ways {seed}")

    def happens(probability):
        return chance.random() < probability

    def route(name):
        relay = Channel(name, Transport.ROUTER, RECOVERING[0])
        relay.destinations = [Destination(name + "1", Transport.HTTP)]
        return Link(name, Transport.ROUTER, target=relay)

    def answering(numbers):
        links = {number: entry.destinations[number - 1] for number in numbers}
        return [n for n, each in links.items() if not each.target and each.queue != Queue.ALWAYS]

    entry = Channel("c", Transport.TCP, chance.choice(RECOVERING), filters_duplicates=happens(0.2))
    numbers = range(1, chance.randint(2, 4) + 1)
    for number in numbers:
        if number > 1 and happens(0.12):
            link = route(f"c{number}")
        else:
            link = Link(f"c{number}", chance.choice([Transport.TCP, Transport.HTTP]))
            link.queue = chance.choices(list(Queue), [6, 3, 1])[0]
            link.regenerates = link.queue is not Queue.NEVER and happens(0.5)
        link.starts_chain, link.filters_duplicates = happens(0.15), happens(0.15)
        link.filters = ["M002"] * happens(0.15)
        entry.destinations.append(link)

        earlier = predecessors(entry, number)
        if answering(earlier) and happens(0.5):
            link.watches, link.is_fallback = chance.choice(answering(earlier)), happens(0.25)

        # A destination that filters would leave stale values even without a fault.
        producers = [each for each in earlier if not is_selective(entry, each)]
        stores = (*OUTSIDE_THE_MESSAGE, Carrier.CHANNEL_MAP)
        values = [Value(n, each, False) for n in (0, *producers) for each in stores]
        values += [Value(n, each, True) for n in answering(producers) for each in Carrier]
        link.reads = [each for each in values if happens(0.5)]

    if happens(0.3):
        entry.script_routes[Script.SOURCE] = route("cs")
    if happens(0.4):
        entry.script_routes[Script.POSTPROCESSOR] = link = route("cp")
        link.watches = chance.choice([0] + answering(numbers) * 2)
        link.watches_response = bool(link.watches) and happens(0.5)
    return Scenario(entry, [], on_postgres)


def links_of(entry):
    """Returns each Link by the number of the connector that uses it."""
    numbers = {Script.SOURCE: 0, Script.POSTPROCESSOR: POSTPROCESSOR}
    routes = {numbers[script]: link for script, link in entry.script_routes.items()}
    return dict(enumerate(entry.destinations, 1)) | routes


def is_selective(entry, number):
    """Returns whether a destination may filter a message although nothing has failed."""
    link = entry.destinations[number - 1]
    return link.filters or link.is_fallback or (link.watches and is_selective(entry, link.watches))


def fields_in(content):
    """Returns the message and the values that the channel has added, without the generated IDs."""
    message, _, added = content.partition("ZVA|")
    values = dict(each.split("=") for each in added.strip().split("|") if each)
    return {"message": message} | {key: text for key, text in values.items() if key != "uuid"}


class ChannelScripts:
    """Adds the scripts to the entry channel. They keep their files in `folder`."""

    def __init__(self, entry, folder):
        self.entry, self.folder = entry, folder
        self.values = dict.fromkeys(value for link in entry.destinations for value in link.reads)

    def add_to(self, root):
        self._add_to_source(root.find("sourceConnector"))
        for number, connector in enumerate(root.find("destinationConnectors"), 1):
            self._add_to_destination(connector, number)

        if link := self.entry.script_routes.get(Script.POSTPROCESSOR):
            status = "SENT" if link.watches else "TRANSFORMED"
            seen = ("$r('d%d')" if link.watches_response else "rows.get(%d)") % link.watches
            script = f"""var rows = message.getConnectorMessages(), seen = {seen};
                var text = rows.get(0).getRawData(), id = String(text).split('|')[3];
                {self._record(POSTPROCESSOR, "ran")}
                if (seen && String(seen.getStatus()) == '{status}') router.routeMessage('{link.name}', text);"""
            assign(root, postprocessingScript=script)

    def _add_to_source(self, connector):
        rule = self._begin(0) + self._drop_duplicates(0) * self.entry.filters_duplicates
        add_script(connector, "filter", rule + "return true;")

        step = self._transform(0) + "$c('made', UUIDGenerator.getUUID());"
        if link := self.entry.script_routes.get(Script.SOURCE):
            step += f"router.routeMessage('{link.name}', connectorMessage.getRawData());"
        add_script(connector, "transformer", step)

    def _add_to_destination(self, connector, number):
        link = self.entry.destinations[number - 1]
        rule = self._begin(number) + f"if ({link.filters}.indexOf(id) >= 0) return false;"
        if link.watches:
            rule += f"""var seen = $r('d{link.watches}');
                var isSent = Boolean(seen && seen.getStatus() == Status.SENT);
                if (isSent == {json.dumps(link.is_fallback)}) return false;"""
        rule += self._drop_duplicates(number) * link.filters_duplicates
        connector.find("filter/elements").clear()
        add_script(connector, "filter", rule + "return true;")

        parts = [f"'ZVA|{REVISION}={self.entry.revision}|uuid=' + $c('made')"]
        parts += [f"'|{each.label}=' + ({self._read(each)} || '{UNSET}')" for each in link.reads]
        step = self._transform(number) + f"$co('added', {' + '.join(parts)});"
        add_script(connector, "transformer", step)
        if step := self._write(number, True, self._ticket_in("response")):
            add_script(connector, "responseTransformer", step)

        properties = connector.find("properties")
        if link.target:
            text = r"connectorMessage.getEncodedData() + $co('added') + '\r'"
            assign(properties, script=f"router.routeMessage('{link.name}', {text});")
        else:
            key = "template" if link.transport is Transport.TCP else "content"
            assign(properties, **{key: "${message.encodedData}${added}|uuid=${UUID}\r"})

    def _path(self, name):
        return json.dumps(str(self.folder / name))

    def _record(self, number, what):
        return rf"FileUtil.write({self._path('effects')}, true, '{number} ' + id + ' {what}\n');"

    def _begin(self, number):
        return ID + self._record(number, "ran")

    def _drop_duplicates(self, number):
        return f"""if ($gc('seen {number} ' + id)) {{ {self._record(number, "dropped")} return false; }}
            $gc('seen {number} ' + id, true);"""

    def _transform(self, number):
        return f"""{ID} {self._record(number, "passed")}
            if (String(FileUtil.read({self._path('broken')})).indexOf('{number} ' + id) >= 0) {{
                {self._record(number, "threw")} throw new Error('planned');
            }}
            {self._write(number, False, "id")}"""

    def _ticket_in(self, response):
        return rf"(/T-[\w-]+/.exec({response}.getMessage()) || ['{NO_TICKET}'])[0]"

    def _write(self, number, is_ticket, text):
        script = ""
        for each in self.values:
            if (each.producer, each.is_ticket) != (number, is_ticket):
                continue
            if each.carrier is Carrier.FILE:
                script += f"FileUtil.write({self._path(each.label)}, false, {text});"
            elif each.carrier in MAPS:
                script += f"{MAPS[each.carrier]}('{each.label}', {text});"
        return script

    def _read(self, value):
        if value.carrier is Carrier.FILE:
            return f"String(FileUtil.read({self._path(value.label)}))"
        if value.carrier is Carrier.RESPONSE_MAP:
            response = f"$r('d{value.producer}')"
            return f"({response} && {self._ticket_in(response)})"
        return f"{MAPS[value.carrier]}('{value.label}')"


class RefusingReceiver(Receiver):
    refused = ()  # message IDs

    def behavior_for(self, content):
        return Behavior.REFUSE if id_in(content) in self.refused else Behavior.ACCEPT


class WayWorkspace(RepairWorkspace):
    def add_peers(self):
        values = ChannelScripts(self.scenario.entry, self.top).values
        for name in "effects", "broken", *(each.label for each in values):
            (self.top / name).touch()
        self.add_receivers()

    def add_receivers(self):
        for each in self.scenario.using(Transport.TCP, Transport.HTTP):
            peer = RefusingReceiver(each, lambda name=each.name: self._on_attempt(name))
            peer.set_up(True)
            self.callback(peer.set_up, False)
            self.peers[each.name] = peer

    def _on_attempt(self, name):
        # The retries of a blocked queue are no sign that a job has begun.
        if self.peers[name].attempts[-1].behavior is Behavior.ACCEPT:
            self.on_request()

    def break_transformers(self, places):
        """Makes them throw for these pairs of a connector's number and a message ID."""
        (self.top / "broken").write_text("".join(f"{number} {id}\n" for number, id in places))

    def effects(self):
        lines = map(str.split, (self.top / "effects").read_text().splitlines())
        return [Run(int(number), id, what) for number, id, what in lines]

    def channel_xml(self, channel):
        root = ET.fromstring(channel_xml(channel, self.sender, self.peers))
        if channel is self.scenario.entry:
            ChannelScripts(channel, self.top).add_to(root)
            assign(root, description="Described" if channel.is_described else "")
            for connector in root.find("destinationConnectors"):
                assign(connector, retryIntervalMillis=201 if channel.is_described else 200)
        return ET.tostring(root).replace(b"\r", b"&#13;")
