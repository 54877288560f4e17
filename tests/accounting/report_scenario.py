# SPDX-License-Identifier: GPL-3.0-or-later
"""What a seed stands for with --repairs reports: a channel whose content cannot be made twice.

The source splits a CSV file with a header. For each message, a script reads a report from a file,
and deletes that file.
"""

import json
import random
import xml.etree.ElementTree as ET
from dataclasses import dataclass

from . import TESTS
from .configuration import add_script, assign, channel_xml
from .repair_peers import NO_TICKET, Version
from .repair_scenario import MESSAGE_IDS
from .scenario import RECOVERING, Channel, Destination, Queue, Scenario, Transport
from .way_scenario import WayWorkspace

HEADER = "id,test,version\n"
ID = "var id = /M\\d+/.exec(connectorMessage.getRawData())[0];"
TEMPLATE = (
    "MSH|^~\\&|LAB|${mirth_source}|WARD|HOSP|20260102||ORU^R01|${mirth_source}|P|2.5\r"
    "NTE|1||(${version})\rZRW|${rows}\rZRP|${report}\rZTK|${ticket}\r"
)


@dataclass
class ReportChannel(Channel):
    groups_rows: bool = False  # Otherwise each row is a message.
    readers: tuple = ()  # The numbers of the connectors that each have a file of their own.
    attaches: bool = False  # Otherwise the report is in a variable.
    filters_without_file: bool = False  # Otherwise the script throws.
    duplicate_filters: tuple = ()  # the numbers of the connectors that have one

    def reader_for(self, number):
        """Returns the connector that reads the report which this destination sends."""
        return 0 if 0 in self.readers else number

    def rows_of(self, message_id, version=Version.PLAIN):
        tests = ("K", "Na", "Cl") if self.groups_rows else ("K",)
        return [f"{message_id},{each},{version.name.lower()}" for each in tests]


def report_scenario(seed, on_postgres):
    chance = random.Random(f"reports {seed}")

    def happens(probability):
        return chance.random() < probability

    numbers = range(1, chance.randint(1, 3) + 1)
    entry = ReportChannel(
        "c",
        Transport.FILE,
        chance.choice(RECOVERING),
        has_source_queue=happens(0.2),
        splits_batches=True,
        groups_rows=happens(0.5),
        readers=(0,) if happens(0.6) else tuple(numbers),
        attaches=happens(0.6),
        filters_without_file=happens(0.3),
        duplicate_filters=tuple(each for each in (0, *numbers) if happens(0.15)),
    )
    for number in numbers:
        queue = Queue.ON_FAILURE if happens(0.3) else Queue.NEVER
        entry.destinations.append(Destination(f"c{number}", Transport.HTTP, queue))
    return Scenario(entry, [], on_postgres)


def report_of(reader, message_id):
    return f"Report {reader} about {message_id}."


class ReportWorkspace(WayWorkspace):
    def add_peers(self):
        (self.top / "broken").touch()
        self.add_receivers()
        self.put_reports(MESSAGE_IDS)

    def report_file(self, reader, message_id):
        return self.top / f"report-{reader}-{message_id}"

    def put_reports(self, ids):
        for reader in self.scenario.entry.readers:
            for each in ids:
                self.report_file(reader, each).write_text(report_of(reader, each))

    def channel_xml(self, channel):
        root = ET.fromstring(channel_xml(channel, self.sender, self.peers))
        connectors = [root.find("sourceConnector"), *root.find("destinationConnectors")]
        for number, connector in enumerate(connectors):
            self._use_delimited_text(connector, channel)
            add_script(connector, "filter", self._rule(channel, number))
            add_script(connector, "transformer", self._step(channel, number))
        for connector in connectors[1:]:
            assign(connector.find("properties"), content=TEMPLATE, validateResponse=False)
            assign(connector, retryIntervalMillis=200)

        ticket = r"var found = /T-[\w-]+/.exec(response.getMessage()); if (found) $c('ticket', found[0]);"
        add_script(connectors[1], "responseTransformer", ticket)
        return ET.tostring(root).replace(b"\r", b"&#13;")

    def _use_delimited_text(self, connector, channel):
        example = ET.parse(TESTS / "cases/delimited_batch_delim/channel.xml")
        properties = example.find("sourceConnector/transformer/inboundProperties")
        split = "Grouping_Column" if channel.groups_rows else "Record"
        assign(properties, splitType=split, batchSkipRecords=1, batchGroupingColumn="column1")

        transformer = connector.find("transformer")
        for side in "inbound", "outbound":
            transformer.find(side + "DataType").text = "DELIMITED"
            own = transformer.find(side + "Properties")
            own[:], own.attrib = list(properties), properties.attrib

    def _file(self, number):
        return json.dumps(str(self.report_file(number, ""))) + " + id"

    def _rule(self, channel, number):
        script = ID + "$c('mirth_source', id);"
        if number in channel.duplicate_filters:
            seen = f"'seen {number} ' + id"
            script += f"if ($gc({seen})) return false; $gc({seen}, true);"
        if number in channel.readers and channel.filters_without_file:
            script += (
                f"try {{ FileUtil.read({self._file(number)}); }} catch (e) {{ return false; }}"
            )
        return script + "return true;"

    def _step(self, channel, number):
        script = f"""{ID}
            var broken = String(FileUtil.read({json.dumps(str(self.top / 'broken'))}));
            if (broken.indexOf('{number} ' + id) >= 0) throw new Error('planned');"""
        if number in channel.readers:
            value = "addAttachment(text, 'text/plain').getAttachmentId()"
            script += f"""var text = String(FileUtil.read({self._file(number)}));
                FileUtil.deleteFile(new java.io.File({self._file(number)}));
                {"$co" if number else "$c"}('report', {value if channel.attaches else "text"});"""
        if number:
            script += rf"""var rows = String(connectorMessage.getRawData()).trim().split('\n');
                $co('rows', rows.join(';'));
                $co('version', rows[0].split(',')[2]);
                $co('ticket', {number} > 1 && $c('ticket') || '{NO_TICKET}');"""
        return script
