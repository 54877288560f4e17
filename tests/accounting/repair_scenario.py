# SPDX-License-Identifier: GPL-3.0-or-later
"""What a seed stands for with --repairs: channels whose scripts record each of their runs in a file."""
import collections
import json
import random
import xml.etree.ElementTree as ET

from .configuration import add_script, assign, is_one_of
from .repair_peers import BREAKING_TEXT, Behavior, Receiver, Version
from .scenario import RECOVERING, Channel, Destination, Mode, Queue, Scenario, Script, Transport
from .workspace import StoredMessage, Workspace

MESSAGE_IDS = [f"M{number:03}" for number in range(1, 7)]
FIRST_IDS, LATER_IDS = MESSAGE_IDS[:4], MESSAGE_IDS[4:]
SHORT_TIMEOUT_MS = 500
MOST_CHANNELS = 4
NEW_CONTROL_ID = "msg['MSH']['MSH.10']['MSH.10.1'] = UUIDGenerator.getUUID();"
NOTE = "msg['NTE']['NTE.3']['NTE.3.1']"
# A line of the file. `what` is the name of a Script, or DROPPED if the source was a duplicate.
Effect = collections.namedtuple("Effect", "channel what id version")
DROPPED = "DROPPED"


def repair_scenario(seed, on_postgres):
    chance, room = random.Random(seed), MOST_CHANNELS - 1

    def happens(probability):
        return chance.random() < probability

    def some_ids(probability):
        return [each for each in MESSAGE_IDS if happens(probability)]

    def adds_channel(name, probability):
        nonlocal room
        adds = room and len(name) < 4 and happens(probability)
        room -= bool(adds)
        return adds

    def destination(name, can_queue):
        common = dict(starts_chain=happens(0.5), filters=some_ids(0.08), throws_on=some_ids(0.08))
        if adds_channel(name, 0.45):
            transport = chance.choice([Transport.CHANNEL] * 3 + [Transport.ROUTER])
            queue = Queue.ALWAYS if can_queue and happens(0.15) else Queue.NEVER
            misroutes = some_ids(0.15) if transport is Transport.ROUTER else []
            target = channel(name, transport, queue)
            return Destination(name, transport, queue, misroutes=misroutes, target=target, **common)
        transport, ignores_nacks = chance.choice([Transport.TCP, Transport.HTTP]), happens(0.15)
        # A queue repeats whatever may have arrived, so its receiver always gives a clear answer.
        queue = Queue.ON_FAILURE if can_queue and happens(0.2) else Queue.NEVER
        behaviors = [Behavior.REFUSE] * 4 + [Behavior.BREAK] * (not ignores_nacks)
        if queue is Queue.NEVER and not ignores_nacks:
            behaviors += [Behavior.CLOSE, Behavior.DROP] + [Behavior.LATE] * happens(0.4)
        answers = {
            each: chance.choices(behaviors, k=chance.randint(1, 2)) for each in some_ids(0.4)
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

    def channel(name, source, queue=Queue.NEVER):
        is_stored = source is Transport.TCP or not happens(0.15)
        # A queue would send the message again after a NACK.
        reports = source is not Transport.ROUTER and queue is Queue.NEVER and happens(0.5)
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
            if adds_channel(side := name + script.name[0].lower(), 0.15):
                target = channel(side, Transport.ROUTER)
                made.script_routes[script] = Destination(side, Transport.ROUTER, target=target)
        made.has_postprocessor = Script.POSTPROCESSOR in made.script_routes or happens(0.4)
        made.destinations = [
            destination(f"{name}{n}", is_stored) for n in range(1, chance.randint(1, 3) + 1)
        ]
        return made

    entry = channel("c", Transport.TCP)
    if happens(0.6):
        stored = [each for each in entry.tree() if each.mode is not Mode.DISABLED]
        chance.choice(stored + [entry]).spoils = chance.sample(FIRST_IDS, 2)
    return Scenario(entry, [], on_postgres)


def answers(destination, behavior):
    return any(behavior in each for each in destination.answers.values())


def paths_from(channel, message_id=None):
    """Yields the links to each final receiver that is to get a message from this channel."""
    for each in channel.links:
        if message_id not in each.filters:
            rests = paths_from(each.target, message_id) if each.target else [[]]
            yield from ([each, *rest] for rest in rests)


def receivers_of(channel, message_id):
    return {path[-1].name for path in paths_from(channel, message_id)}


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
        return [Effect(*words, Version[note.strip("()").upper()]) for *words, note in lines]

    def messages(self, channel):
        """Loads only those whose summary has changed, because loading is most of a seed's cost."""
        summaries = {each["messageId"]: each for each in self.summaries(channel)}
        loaded = self._loaded[channel.name]
        changed = [key for key, each in summaries.items() if loaded.get(key, [None])[0] != each]
        if ids := ",".join(map(str, changed)):
            for document in self.engine.messages(channel.name, "--query", f"id:{ids}"):
                key = document["messageId"]
                loaded[key] = summaries[key], StoredMessage(document)
        return {key: loaded[key][1] for key in sorted(summaries)}

    def summaries(self, channel, **conditions):
        """Searches as the Message Browser does. `conditions` are members of a MessageQuery."""
        query = {"channelId": channel.name, "limit": 1000} | conditions
        return self.engine.session.call("messages.findMessages", query)["messages"]

    def destinations_of_edit(self, channel, key):
        """Returns those that Edit and resend selects."""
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
        self._add_source_scripts(root, channel)
        for connector, each in zip(root.find("destinationConnectors"), channel.destinations):
            if each.throws_on:  # A repair stands for a corrected transformer.
                connector.find(
                    "transformer//script"
                ).text = f"if (!sourceMap.get('reprocessed') && {is_one_of(each.throws_on)}) throw new Error('planned');"
            if each.queue is not Queue.NEVER:  # It retries for as long as its receiver is down.
                assign(connector, retryIntervalMillis=300)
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

    def _add_source_scripts(self, root, channel):
        def record(what, text):
            words = rf"String({text}).split('|')[3] + ' ' + /\(\w+\)/.exec({text})[0]"
            file = json.dumps(str(self.top / "effects"))
            return rf"FileUtil.write({file}, true, '{channel.name} {what} ' + {words} + '\n');"

        def run(script, text):
            lines = f"var text = {text};" + record(script.name, "text")
            if route := channel.script_routes.get(script):
                lines += f"router.routeMessage('{route.target.name}', text);"
            return lines

        source = root.find("sourceConnector")
        if channel.reports_destinations:
            assign(source, responseVariable="Auto-generate (Destinations completed)")
        if channel.filters_duplicates:
            script = f"""var key = 'seen ' + msg['MSH']['MSH.10']['MSH.10.1'];
                if ($gc(key)) {{ {record(DROPPED, "connectorMessage.getRawData()")} return false; }}
                $gc(key, true); return true;"""
            add_script(source, "filter", script)
        if channel.spoils:
            script = f"if ({is_one_of(channel.spoils)}) {NOTE} = '(spoiled)';"
            add_script(source, "transformer", script)
        if channel.generates_control_id:
            add_script(source, "transformer", NEW_CONTROL_ID)
        serialized = "SerializerFactory.getSerializer('HL7V2').fromXML(msg)"
        add_script(source, "transformer", run(Script.SOURCE, serialized))
        if channel.has_postprocessor:
            script = f"""var source = message.getConnectorMessages().get(0);
                if (String(source.getStatus()) == 'TRANSFORMED') {{
                    {run(Script.POSTPROCESSOR, "source.getEncodedData()")}
                }}"""
            assign(root, postprocessingScript=script)
