# SPDX-License-Identifier: GPL-3.0-or-later
"""What a seed stands for with --repairs: channels whose scripts record each of their runs in a file."""

import collections
import json
import random
import signal
import subprocess
import threading
import xml.etree.ElementTree as ET

from driver import until

from .configuration import add_script, assign, is_one_of
from .repair_peers import BREAKING_TEXT, NO_TICKET, Behavior, Receiver, Version, ticket_of
from .scenario import (
    RECOVERING,
    Channel,
    Destination,
    Message,
    Mode,
    Queue,
    Reading,
    Scenario,
    Script,
    Split,
    Transport,
)
from .workspace import StoredMessage, Workspace

MESSAGE_IDS = [f"M{number:03}" for number in range(1, 7)]
FIRST_IDS, LATER_IDS = MESSAGE_IDS[:4], MESSAGE_IDS[4:]
SHORT_TIMEOUT_MS = 500
MOST_CHANNELS = 4
MOST_DELIVERIES = 36  # of all parts to all receivers, which decides what a seed costs
NEW_CONTROL_ID = "msg['MSH']['MSH.10']['MSH.10.1'] = UUIDGenerator.getUUID();"
NOTE = "msg['NTE']['NTE.3']['NTE.3.1']"
SERIALIZED = "SerializerFactory.getSerializer('HL7V2').fromXML(msg)"
# Only this part has the version of the whole. The others are the same after a correction.
VERSIONED_PART = "1"
SPLITS = [("12", ""), ("12", "3"), ("2", "3"), ("1", "3"), ("2", "2"), ("", "3")]
REQUESTS = dict(zip(FIRST_IDS, ["POST /o/1", "POST /o/2", "PUT /o/1", "POST /o/1?n=2"]))
# A line of the file. `what` is the name of a Script or a destination, or one of the words below.
Effect = collections.namedtuple("Effect", "channel what id version key")
DROPPED = "DROPPED"  # as a duplicate
ROUTED = "ROUTED"  # a part; the channel is its target
THROWN = "THROWN"
# A message enters `channel` as `id`, and leaves it through `link` as `passed`.
Hop = collections.namedtuple("Hop", "channel link id passed")


def repair_scenario(seed, on_postgres):
    chance = random.Random(seed)
    while True:
        entry = random_entry(chance)
        if sum(1 for each in MESSAGE_IDS for _ in paths_from(entry, each)) <= MOST_DELIVERIES:
            return Scenario(entry, [], on_postgres)


def random_entry(chance):
    room = MOST_CHANNELS - 1
    first_ids = {}  # by channel

    def happens(probability):
        return chance.random() < probability

    def some(ids, probability):
        return [each for each in ids if happens(probability)]

    def route(name, ids, queue=Queue.NEVER, **settings):
        link = Destination(name, Transport.ROUTER, queue, **settings)
        if ids == MESSAGE_IDS and happens(0.8):  # A part is not split again.
            link.split = Split(*chance.choice(SPLITS), by_variable=happens(0.4))
        passed = [part for each in ids for part in parts_of(link, each)]
        link.target = channel(name, Transport.ROUTER, passed, must_store=bool(link.split))
        return link

    def add_readings(made):
        def is_direct(each):
            return each in made.direct_peers and not each.ignores_nacks

        for number, each in enumerate(made.destinations, 1):
            earlier = [made.destinations[n - 1] for n in predecessors(made, number)]
            if is_direct(each) and (asked := list(filter(is_direct, earlier))) and happens(0.8):
                each.asks, each.reading = chance.choice(asked).name, chance.choice(list(Reading))

    def adds_channel(name, probability):
        nonlocal room
        adds = room and len(name) < 4 and happens(probability)
        room -= bool(adds)
        return adds

    def destination(name, ids, can_queue):
        common = dict(
            starts_chain=happens(0.35), filters=some(ids, 0.08), throws_on=some(ids, 0.08)
        )
        if adds_channel(name, 0.35):
            queue = Queue.ALWAYS if can_queue and happens(0.15) else Queue.NEVER
            if happens(0.25):
                return route(name, ids, queue, misroutes=some(ids, 0.15), **common)
            target = channel(name, Transport.CHANNEL, ids, queue)
            return Destination(name, Transport.CHANNEL, queue, target=target, **common)
        transport, ignores_nacks = chance.choice([Transport.TCP, Transport.HTTP]), happens(0.15)
        # A queue repeats whatever may have arrived, so its receiver always gives a clear answer.
        queue = Queue.ON_FAILURE if can_queue and happens(0.2) else Queue.NEVER
        behaviors = [Behavior.REFUSE] * 4 + [Behavior.BREAK] * (not ignores_nacks)
        if queue is Queue.NEVER and not ignores_nacks:
            behaviors += [Behavior.CLOSE, Behavior.DROP] + [Behavior.LATE] * happens(0.4)
        answers = {
            each: chance.choices(behaviors, k=chance.randint(1, 2)) for each in some(ids, 0.4)
        }
        return Destination(
            name,
            transport,
            queue,
            answers=answers,
            ignores_nacks=ignores_nacks,
            # An HTTP queue would repeat it for ever.
            refuses_spoiled=(queue is Queue.NEVER or transport is Transport.TCP) and happens(0.8),
            generates_control_id=happens(0.4),
            **common,
        )

    def channel(name, source, ids, queue=Queue.NEVER, must_store=False):
        is_stored = must_store or not happens(0.15)
        # A queue would send the message again after a NACK.
        reports = source is not Transport.ROUTER and queue is Queue.NEVER and happens(0.6)
        made = Channel(
            name,
            source,
            chance.choice(RECOVERING) if is_stored else Mode.DISABLED,
            has_source_queue=is_stored and not reports and happens(0.2),
            reports_destinations=reports,
            filters_duplicates=is_stored and happens(0.2),
            generates_control_id=happens(0.2),
        )
        for script in Script:
            if adds_channel(side := name + script.name[0].lower(), 0.3):
                made.script_routes[script] = route(side, ids)
        made.has_postprocessor = Script.POSTPROCESSOR in made.script_routes or happens(0.4)
        made.destinations = [
            destination(f"{name}{n}", ids, is_stored)
            for n in range(1, chance.choice([1, 1, 2, 2, 3]) + 1)
        ]
        add_readings(made)
        first_ids[name] = [each for each in ids if whole_of(each) in FIRST_IDS]
        return made

    entry = channel(
        "c", chance.choice([Transport.TCP, Transport.HTTP]), MESSAGE_IDS, must_store=True
    )
    if entry.source is Transport.HTTP:
        entry.twins = FIRST_IDS
    if happens(0.6):
        stored = [each for each in entry.tree() if each.mode is not Mode.DISABLED]
        spoiler = chance.choice(stored + [entry])
        spoiler.spoils = chance.sample(first_ids[spoiler.name], 2)
    return entry


def answers(destination, behavior):
    return any(behavior in each for each in destination.answers.values())


def whole_of(message_id):
    return message_id[: len(MESSAGE_IDS[0])]


def parts_of(link, message_id):
    if not link.split:
        return [message_id]
    return sorted({message_id + digit for digit in link.split.always + link.split.once})


def overlaps(message_id, ids):
    """Returns whether `ids` has this message, its whole, or one of its parts."""
    return any(each.startswith(message_id) or message_id.startswith(each) for each in ids)


def body_of(entry, message_id, version=Version.PLAIN):
    """Returns the Message that the sender sends for this ID."""
    whole = whole_of(message_id)
    return Message(entry.twins[0] if whole in entry.twins else whole, version.name.lower().encode())


def faultless_content(entry, channel, destination, attempt):
    """Returns what the deployed revision makes of a message, with the attempt's control ID."""
    fields = body_of(entry, attempt.id, attempt.version).encode().decode().split("|")
    fields[3], fields[9] = attempt.id, attempt.control_id
    ticket = ticket_of(destination.asks, attempt.id) if destination.asks else NO_TICKET
    return "|".join(fields) + f"ZRS|{channel.revision}|{destination.revision}|x|{ticket}\r"


def predecessors(channel, number):
    """Returns the numbers of the destinations before this one in its chain."""
    if number == 1 or channel.destinations[number - 1].starts_chain:
        return []
    return [*predecessors(channel, number - 1), number - 1]


def number_of(hop):
    """Returns the connector that passes the message on. For a script, that is the source."""
    names = [each.name for each in hop.channel.destinations]
    return names.index(hop.link.name) + 1 if hop.link.name in names else 0


def hops_from(channel, message_id):
    for link in channel.links:
        if message_id not in link.filters:
            yield from (Hop(channel, link, message_id, each) for each in parts_of(link, message_id))


def paths_from(channel, message_id):
    """Yields the Hops to each final receiver, once for each part that it is to get."""
    for hop in hops_from(channel, message_id):
        rests = paths_from(hop.link.target, hop.passed) if hop.link.target else [[]]
        yield from ([hop, *rest] for rest in rests)


def end_of(path):
    """Returns the name of the receiver, and the ID of what it is to get."""
    return path[-1].link.name, path[-1].id


def carries_version(path):
    return all(hop.passed.endswith(VERSIONED_PART) for hop in path if hop.link.split)


class Row(StoredMessage):
    """Adds what only the message's summary has."""

    def __init__(self, document, summary):
        super().__init__(document)
        self.origin = summary["origin"]
        closed = [c["metaDataId"] for c in summary["connectors"] if c["resolvedBy"] is not None]
        # If a Channel Writer's target has stored the message, the failure is counted there.
        own = [number for number in self.failures if self.send_result(number) != "routed"]
        self.open_failures = [number for number in own if number not in closed]
        self.closed_failures = [number for number in own if number in closed]
        # Raw does not tell twins apart. This is MSH-4 after the preprocessor.
        self.id = self.connectors[0]["metaData"]["SOURCE"]
        self.runs = [document, *reversed(document.get("earlierRuns", []))]  # newest first

    def sent_contents(self):
        """Yields the run, the number and the body of each stored request of a TCP or HTTP Sender."""
        for run in self.runs:
            for connector in run["connectorMessages"]:
                if stored := connector["content"]["sent"]:
                    properties = ET.fromstring(stored["text"])
                    body = properties.findtext("template") or properties.findtext("content")
                    yield run, connector["metaDataId"], body

    def sent(self, number):
        """Returns the latest body that was made for this destination, or None."""
        return next((body for _, each, body in self.sent_contents() if each == number), None)

    def lost_since(self, earlier):
        """Returns the destinations with Sent content that only an `earlier` Row has."""
        bodies = {each[1:] for each in earlier.sent_contents()}
        bodies -= {each[1:] for each in self.sent_contents()}
        return {number for number, _ in bodies}


class RepairWorkspace(Workspace):
    def __init__(self, scenario, options):
        super().__init__(scenario, options)
        self._loaded = collections.defaultdict(
            dict
        )  # by channel and key: a summary and its message

    def add_peers(self):
        (self.top / "effects").touch()
        for each in self.scenario.using(Transport.TCP, Transport.HTTP):
            self.peers[each.name] = Receiver(each, lambda: self.on_request())
            self.callback(self.peers[each.name].set_up, False)

    def effects(self):
        lines = map(str.split, (self.top / "effects").read_text().splitlines())
        return [
            Effect(name, what, id, Version[note.strip("()").upper()], int(key))
            for name, what, id, note, key in lines
        ]

    def messages(self, channel):
        """Loads only those whose summary has changed, because loading is most of a seed's cost."""
        summaries = {each["messageId"]: each for each in self.summaries(channel)}
        loaded = self._loaded[channel.name]
        changed = [key for key, each in summaries.items() if loaded.get(key, [None])[0] != each]
        if ids := ",".join(map(str, changed)):
            for document in self.engine.messages(channel.name, "--query", f"id:{ids}"):
                key = document["messageId"]
                loaded[key] = summaries[key], Row(document, summaries[key])
        return {key: loaded[key][1] for key in sorted(summaries)}

    def summaries(self, channel, **conditions):
        """Searches as the Message Browser does. `conditions` are members of a MessageQuery."""
        query = {"channelId": channel.name, "limit": 1000} | conditions
        return self.engine.session.call("messages.findMessages", query)["messages"]

    def idle_jobs(self):
        def jobs():
            found = json.loads(self.run("jobs", "--json"))
            return all(each["state"] != "running" for each in found) and [found]

        return until(jobs, "the jobs to end")[0]

    def run_job(self, options, interruption=None, at=0):
        """Interrupts `reprocess` while a receiver has its request number `at`.

        Returns its output, its standard error, and whether it was interrupted.
        """
        requests, struck = iter(range(1, 10**6)), threading.Event()
        process = subprocess.Popen(
            [self.options.millrace, "reprocess", *options, "--data-dir", self.data],
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
        )
        striking = threading.Lock()

        def strike():
            with striking:
                if interruption and next(requests) == at:
                    struck.set()
                    if interruption == "kill":
                        self.kill()
                    else:
                        process.send_signal(signal.SIGINT)

        self.on_request = strike
        output, errors = process.communicate(timeout=120)
        with striking:
            self.on_request, requests = (lambda: None), iter(range(-(10**6), 0))
        # The exit code 1 can also mean that messages have failed again.
        assert process.returncode in (0, 1) or struck.is_set(), errors
        if struck.is_set() and interruption == "kill":
            self.start()
        return output, errors, struck.is_set()

    def destinations_of_edit(self, channel, key):
        """Returns those that an edited copy selects."""
        selection = {"query": {"channelId": channel.name}, "ids": [key]}
        request = {"messages": selection, "recipients": "Edited"}
        plan = self.engine.session.call("messages.planReprocess", [request])[0]
        return [number for number, _ in plan["sends"]]

    def send_edited(self, channel, key, content, destinations):
        message = {
            "content": content.decode(),
            "destinationIds": destinations,
            "reprocessing": {"messageId": key},
        }
        self.engine.session.call("messages.send", channel.name, message)

    def channel_xml(self, channel):
        root = ET.fromstring(super().channel_xml(channel))
        assign(root, description="Described" if channel.is_described else "")
        self._add_source_scripts(root, channel)
        for connector, each in zip(root.find("destinationConnectors"), channel.destinations):
            self._add_destination_scripts(connector, channel, each)
            # A queue retries for as long as its receiver is down.
            assign(connector, retryIntervalMillis=301 if channel.is_described else 300)
            if each.generates_control_id:
                add_script(connector, "transformer", NEW_CONTROL_ID)
            if each.transport is Transport.CHANNEL:
                assign(connector, validateResponse=each.target.reports_destinations)
            if each.ignores_nacks:
                assign(connector, validateResponse=False)
            if answers(each, Behavior.LATE):
                key = "responseTimeout" if each.transport is Transport.TCP else "socketTimeout"
                assign(connector, **{key: SHORT_TIMEOUT_MS})
            if answers(each, Behavior.BREAK):
                script = f"if (String(response.getMessage()).indexOf('{BREAKING_TEXT}') >= 0) throw new Error('planned');"
                add_script(connector, "responseTransformer", script)
        return ET.tostring(root).replace(b"\r", b"&#13;")

    def _record(self, channel, what, text, key="connectorMessage.getMessageId()"):
        """Returns a statement that appends an Effect to the file."""
        words = rf"String({text}).split('|')[3], /\(\w+\)/.exec({text})[0], {key}"
        line = f"['{channel.name}', '{what}', {words}].join(' ')"
        return rf"FileUtil.write({json.dumps(str(self.top / 'effects'))}, true, {line} + '\n');"

    def _routing(self, link):
        """Returns statements that route the variable `text`, or its parts."""
        start = f"""var id = String(text).split('|')[3];
            var target = {json.dumps(link.misroutes)}.indexOf(id) < 0 ? '{link.name}' : 'misspelled';"""
        if not (split := link.split):
            return start + "router.routeMessage(target, text);"
        message = "new RawMessage(body, null, variables)" if split.by_variable else "part"
        return rf"""{start}
            var digits = '{split.always}' + ($gc('{link.name} ' + id) ? '' : '{split.once}');
            $gc('{link.name} ' + id, true);
            for (var i = 0; i < digits.length; i++) {{
                var body = String(text), variables = new java.util.HashMap();
                if (digits[i] != '{VERSIONED_PART}') body = body.replace(/\(\w+\)/, '(plain)');
                var part = body.replace(id, id + digits[i]);
                variables.put('part', id + digits[i]);
                {self._record(link.target, ROUTED, "part", key=0)}
                router.routeMessage(target, {message});
            }}"""

    def _add_destination_scripts(self, connector, channel, destination):
        name, text = destination.name, "connectorMessage.getRawData()"
        connector.find("transformer/elements").clear()
        # A run that sees the maps of its own failed run sends more than one x.
        script = f"$c('runs_{name}', ($c('runs_{name}') || '') + 'x');"
        script += self._record(channel, name, text)
        if destination.throws_on:
            script += f"""var key = '{name} ' + connectorMessage.getMessageId();
                if ({is_one_of(destination.throws_on)} && !sourceMap.get('reprocessed') && !$g(key)) {{
                    $g(key, true); {self._record(channel, THROWN, text)} throw new Error('planned');
                }}"""
        add_script(connector, "transformer", script)

        if destination.transport is Transport.ROUTER:
            script = "var text = connectorMessage.getEncodedData();" + self._routing(destination)
            assign(connector.find("properties"), script=script)
        if destination.target:
            return

        ticket = self._add_reading(connector, channel, destination)
        segment = f"ZRS|${{source}}|{destination.revision}|${{runs_{name}}}|{ticket}\r"
        key = "template" if destination.transport is Transport.TCP else "content"
        assign(connector.find("properties"), **{key: "${message.encodedData}" + segment})
        if any((d.asks, d.reading) == (name, Reading.CHANNEL_MAP) for d in channel.destinations):
            script = f"$c('answer_{name}', String(response.getMessage()));"
            add_script(connector, "responseTransformer", script)

    def _add_reading(self, connector, channel, destination):
        """Returns the part of a template that gives the ticket in an earlier response."""
        if not (asked := destination.asks):
            return NO_TICKET
        number = [each.name for each in channel.destinations].index(asked) + 1
        if destination.reading is Reading.TEMPLATE:
            ticket = "${a.substring($a.indexOf('T-')).trim()}"
            return f"""#set($a = "$!{{d{number}.message}}")#if($a.contains('T-')){ticket}#{{else}}{NO_TICKET}#{{end}}"""
        answer = {
            Reading.RESPONSE_MAP: f"responseMap.get('{asked}')",
            Reading.ANY_MAP: f"$('{asked}')",
            Reading.COMPUTED_KEY: f"$('d' + {number})",
            Reading.CHANNEL_MAP: f"$('answer_{asked}')",
        }[destination.reading]
        text = "answer" if destination.reading is Reading.CHANNEL_MAP else "answer.getMessage()"
        script = rf"""var answer = {answer}, found = answer && /T-[\w-]+/.exec({text});
            $co('ticket', found ? found[0] : '{NO_TICKET}');"""
        add_script(connector, "transformer", script)
        return "${ticket}"

    def _add_source_scripts(self, root, channel):
        def run(script, text, owner="connectorMessage"):
            lines = f"var text = {text};"
            lines += self._record(channel, script.name, "text", key=f"{owner}.getMessageId()")
            if route := channel.script_routes.get(script):
                lines += self._routing(route)
            return lines

        # Messages with equal Raw get their own IDs here, so that the receivers can tell them apart.
        if channel.twins or channel.source is Transport.ROUTER:
            ids = json.dumps({REQUESTS[each]: each for each in channel.twins})
            script = rf"""var query = String($s('query') || '');
                var request = $s('method') + ' ' + $s('contextPath') + (query && '?' + query);
                var id = $s('part') || {ids}[request];
                return id ? String(message).replace(/M\d+/, String(id)) : message;"""
            assign(root, preprocessingScript=script)

        source = root.find("sourceConnector")
        if channel.reports_destinations:
            assign(source, responseVariable="Auto-generate (Destinations completed)")
        if channel.filters_duplicates:
            script = f"""var key = 'seen ' + msg['MSH']['MSH.4']['MSH.4.1'] + msg['MSH']['MSH.10']['MSH.10.1'];
                if ($gc(key)) {{ {self._record(channel, DROPPED, SERIALIZED)} return false; }}
                $gc(key, true); return true;"""
            add_script(source, "filter", script)
        if channel.spoils:
            script = f"if ({is_one_of(channel.spoils)}) {NOTE} = '(spoiled)';"
            add_script(source, "transformer", script)
        if channel.generates_control_id:
            add_script(source, "transformer", NEW_CONTROL_ID)
        add_script(source, "transformer", f"$c('source', '{channel.revision}');")
        add_script(source, "transformer", run(Script.SOURCE, SERIALIZED))
        if channel.has_postprocessor:
            script = f"""var source = message.getConnectorMessages().get(0);
                if (String(source.getStatus()) == 'TRANSFORMED') {{
                    {run(Script.POSTPROCESSOR, "source.getEncodedData()", "message")}
                }}"""
            assign(root, postprocessingScript=script)
