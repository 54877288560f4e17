<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de_DE">
<context>
    <name>ChangeWords</name>
    <message>
        <source>Code changed since deployment: %1 and %2 more.</source>
        <translation>Code wurde seit der Bereitstellung geändert: %1 und %2 weitere.</translation>
    </message>
    <message>
        <source>Code changed since deployment: %1.</source>
        <translation>Code wurde seit der Bereitstellung geändert: %1.</translation>
    </message>
    <message>
        <source>Saved revision %1 is not the deployed revision %2.</source>
        <translation>Die gespeicherte Revision %1 ist nicht die bereitgestellte Revision %2.</translation>
    </message>
    <message>
        <source>code edited</source>
        <comment>since the channel was deployed</comment>
        <translation>Code geändert</translation>
    </message>
    <message>
        <source>edited</source>
        <comment>since the channel was deployed</comment>
        <translation>geändert</translation>
    </message>
    <message>
        <source>Deploy (Ctrl+Alt+P) to use it.</source>
        <translation>Bereitstellen (Strg+Alt+P) übernimmt die Änderung.</translation>
    </message>
</context>
<context>
    <name>ChannelTemplate</name>
    <message>
        <source>MLLP → File</source>
        <translation>MLLP → Datei</translation>
    </message>
    <message>
        <source>MLLP to File</source>
        <translation>MLLP in Datei</translation>
    </message>
    <message>
        <source>MLLP only</source>
        <translation>Nur MLLP</translation>
    </message>
    <message>
        <source>MLLP in</source>
        <translation>MLLP-Eingang</translation>
    </message>
    <message>
        <source>Channel → File</source>
        <translation>Kanal → Datei</translation>
    </message>
    <message>
        <source>Reader to File</source>
        <translation>Reader in Datei</translation>
    </message>
    <message>
        <source>Blank</source>
        <translation>Leer</translation>
    </message>
    <message>
        <source>New channel</source>
        <translation>Neuer Kanal</translation>
    </message>
</context>
<context>
    <name>ConnectorText</name>
    <message>
        <source>no channel</source>
        <translation>kein Kanal</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>Nie</translation>
    </message>
    <message>
        <source>On failure</source>
        <translation>Bei Fehlschlag</translation>
    </message>
    <message>
        <source>Always</source>
        <translation>Immer</translation>
    </message>
    <message numerus="yes">
        <source>%n steps</source>
        <translation>
            <numerusform>%n Schritt</numerusform>
            <numerusform>%n Schritte</numerusform>
        </translation>
    </message>
    <message>
        <source> or </source>
        <translation> oder </translation>
    </message>
    <message>
        <source> and </source>
        <translation> und </translation>
    </message>
</context>
<context>
    <name>ConnectorWords</name>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>Disabled</source>
        <translation>Deaktiviert</translation>
    </message>
    <message>
        <source>%1 connected</source>
        <translation>%1 verbunden</translation>
    </message>
    <message>
        <source>%1 failing</source>
        <translation>%1 gestört</translation>
    </message>
    <message>
        <source>%1 stopped</source>
        <translation>%1 angehalten</translation>
    </message>
    <message>
        <source>Retrying</source>
        <translation>Wiederholt</translation>
    </message>
</context>
<context>
    <name>ConsentDialog</name>
    <message>
        <source>Allow</source>
        <translation>Erlauben</translation>
    </message>
    <message>
        <source>Direct use of files, the network or programs</source>
        <translation>Direkter Zugriff auf Dateien, Netzwerk oder Programme</translation>
    </message>
    <message>
        <source>Global scripts</source>
        <translation>Globale Skripte</translation>
    </message>
    <message>
        <source>Code that can&apos;t be isolated</source>
        <translation>Code, der sich nicht isolieren lässt</translation>
    </message>
    <message>
        <source>Direct Java calls and other programs can reach the site&apos;s real systems. Without your consent, code that needs the JVM is not deployed, and scripts can&apos;t start programs.</source>
        <translation>Direkte Java-Aufrufe und andere Programme können die echten Systeme erreichen. Ohne Zustimmung wird Code, der die JVM braucht, nicht bereitgestellt, und Skripte können keine Programme starten.</translation>
    </message>
    <message>
        <source>Allow checked and deploy</source>
        <translation>Auswahl erlauben und bereitstellen</translation>
    </message>
    <message>
        <source>None was found, but some cannot be detected</source>
        <translation>Keine gefunden, aber nicht alle sind erkennbar</translation>
    </message>
</context>
<context>
    <name>ContentChanges</name>
    <message>
        <source>Too many differences to pair by content</source>
        <translation>Zu viele Unterschiede für eine Zuordnung nach Inhalt</translation>
    </message>
    <message>
        <source>added</source>
        <translation>hinzugefügt</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>entfernt</translation>
    </message>
    <message>
        <source>moved</source>
        <translation>verschoben</translation>
    </message>
    <message>
        <source>renumbered</source>
        <translation>neu nummeriert</translation>
    </message>
</context>
<context>
    <name>ContentMenu</name>
    <message>
        <source>Copy content as</source>
        <translation>Inhalt kopieren als</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>Indented text</source>
        <translation>Eingerückter Text</translation>
    </message>
    <message>
        <source>JSON string</source>
        <translation>JSON-Zeichenkette</translation>
    </message>
    <message>
        <source>Base64</source>
        <translation>Base64</translation>
    </message>
    <message>
        <source>Hex</source>
        <translation>Hex</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Copy value of %1</source>
        <translation>Wert von %1 kopieren</translation>
    </message>
    <message>
        <source>Copy path %1</source>
        <translation>Pfad %1 kopieren</translation>
    </message>
    <message>
        <source>Only messages with “%1” in %2</source>
        <translation>Nur Nachrichten mit „%1“ in %2</translation>
    </message>
    <message>
        <source>Exclude messages with “%1” in %2</source>
        <translation>Nachrichten mit „%1“ in %2 ausschließen</translation>
    </message>
    <message>
        <source>The content can&apos;t be copied as %1.</source>
        <translation>Das lässt sich nicht als %1 kopieren.</translation>
    </message>
</context>
<context>
    <name>DiagnosticMenu</name>
    <message>
        <source>The level could not be saved.</source>
        <translation>Die Warnstufe konnte nicht gespeichert werden.</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>Aus</translation>
    </message>
    <message>
        <source>Warn</source>
        <translation>Warnen</translation>
    </message>
    <message>
        <source>Fail</source>
        <translation>Fehlschlagen</translation>
    </message>
    <message>
        <source>About %1</source>
        <translation>Über %1</translation>
    </message>
    <message>
        <source>%1 in this workspace</source>
        <translation>In diesem Arbeitsbereich: %1</translation>
    </message>
    <message>
        <source>%1 in this channel</source>
        <translation>In diesem Kanal: %1</translation>
    </message>
    <message>
        <source>Change the level of %1 to or from Fail?</source>
        <translation>Die Stufe von %1 auf oder von „Fehlschlagen“ ändern?</translation>
    </message>
    <message>
        <source>With Fail, a message that has the warning is not sent. The change applies to the running channels at once, without a deployment.</source>
        <translation>Mit „Fehlschlagen“ wird eine Nachricht mit dieser Warnung nicht gesendet. Die Änderung gilt sofort für die laufenden Kanäle, ohne Bereitstellung.</translation>
    </message>
    <message>
        <source>Change level</source>
        <translation>Stufe ändern</translation>
    </message>
    <message>
        <source>Change warning level</source>
        <translation>Warnstufe ändern</translation>
    </message>
</context>
<context>
    <name>DockTable</name>
    <message>
        <source>No rows match the filter (%1 hidden).</source>
        <translation>Keine Zeile passt: Alle %1 sind ausgeblendet.</translation>
    </message>
</context>
<context>
    <name>EffectText</name>
    <message>
        <source>the raw content was not stored, or was removed or pruned</source>
        <translation>der Rohinhalt wurde nicht gespeichert, oder er wurde entfernt oder bereinigt</translation>
    </message>
    <message>
        <source>attachments cannot be put back into the input</source>
        <translation>die Anhänge lassen sich nicht wieder in die Eingabe einsetzen</translation>
    </message>
    <message>
        <source>processing has not finished</source>
        <translation>die Verarbeitung ist nicht abgeschlossen</translation>
    </message>
    <message>
        <source>the stored message is damaged</source>
        <translation>die gespeicherte Nachricht ist beschädigt</translation>
    </message>
    <message>
        <source>a script made a call that is not recorded or not allowed</source>
        <translation>ein Aufruf eines Skripts ist nicht aufgezeichnet oder nicht erlaubt</translation>
    </message>
    <message>
        <source>a script did not finish in time</source>
        <translation>ein Skript wurde nicht rechtzeitig fertig</translation>
    </message>
    <message>
        <source>a script needs a reply that is not stored</source>
        <translation>ein Skript braucht eine Antwort, die nicht gespeichert ist</translation>
    </message>
    <message>
        <source>a query followed a write that was skipped</source>
        <translation>eine Abfrage folgte auf einen übersprungenen Schreibzugriff</translation>
    </message>
    <message>
        <source>too large</source>
        <translation>zu groß</translation>
    </message>
    <message>
        <source>it would take too long</source>
        <translation>es würde zu lange dauern</translation>
    </message>
    <message>
        <source>not reproduced</source>
        <translation>nicht reproduziert</translation>
    </message>
    <message>
        <source>not checked</source>
        <translation>nicht geprüft</translation>
    </message>
    <message>
        <source>A test expects another %2</source>
        <translation>Ein Test erwartet in %2 etwas anderes</translation>
    </message>
    <message>
        <source>A test expects another result</source>
        <translation>Ein Test erwartet ein anderes Ergebnis</translation>
    </message>
    <message>
        <source>Not reproduced: %2</source>
        <translation>Nicht reproduziert: %2</translation>
    </message>
    <message>
        <source>would go to a new destination</source>
        <translation>gingen an ein neues Ziel</translation>
    </message>
    <message>
        <source>Would now go to %1</source>
        <translation>Ginge jetzt an %1</translation>
    </message>
    <message>
        <source>would now fail</source>
        <translation>würde jetzt fehlschlagen</translation>
    </message>
    <message>
        <source>would get no reply</source>
        <translation>bekäme keine Antwort</translation>
    </message>
    <message>
        <source>would no longer be sent</source>
        <translation>würde nicht mehr gesendet</translation>
    </message>
    <message>
        <source>would no longer be filtered</source>
        <translation>würde nicht mehr gefiltert</translation>
    </message>
    <message>
        <source>would now pass</source>
        <translation>würde jetzt durchlaufen</translation>
    </message>
    <message>
        <source>would change</source>
        <translation>würde sich ändern</translation>
    </message>
    <message>
        <source>partly checked</source>
        <translation>teilweise geprüft</translation>
    </message>
    <message>
        <source>would not change</source>
        <translation>bliebe gleich</translation>
    </message>
    <message>
        <source>Would now fail at %1</source>
        <translation>Würde jetzt bei %1 fehlschlagen</translation>
    </message>
    <message>
        <source>The sender would get no reply</source>
        <translation>Der Absender bekäme keine Antwort</translation>
    </message>
    <message>
        <source>Would no longer be sent to %1</source>
        <translation>Würde nicht mehr an %1 gesendet</translation>
    </message>
    <message>
        <source>Would no longer be filtered for %1</source>
        <translation>Würde für %1 nicht mehr gefiltert</translation>
    </message>
    <message>
        <source>Would no longer be sent to %1, which is off or removed</source>
        <translation>Würde nicht mehr an %1 gesendet, das ausgeschaltet oder entfernt ist</translation>
    </message>
    <message>
        <source>Would now pass at %1</source>
        <translation>Würde jetzt bei %1 durchlaufen</translation>
    </message>
    <message>
        <source>%1: %2 would change</source>
        <translation>%1: %2 würde sich ändern</translation>
    </message>
    <message>
        <source>%1: the content would change</source>
        <translation>%1: Der Inhalt würde sich ändern</translation>
    </message>
    <message>
        <source>Reply to the sender: %2 would change</source>
        <translation>Antwort an den Absender: %2 würde sich ändern</translation>
    </message>
    <message>
        <source>The reply to the sender would change</source>
        <translation>Die Antwort an den Absender würde sich ändern</translation>
    </message>
    <message>
        <source>%2 would change</source>
        <translation>%2 würde sich ändern</translation>
    </message>
    <message>
        <source>Partly checked: %2 could not be copied</source>
        <translation>Teilweise geprüft: %2 konnte nicht kopiert werden</translation>
    </message>
    <message>
        <source>Would not change</source>
        <translation>Bliebe gleich</translation>
    </message>
</context>
<context>
    <name>EnginePath</name>
    <message>
        <source>Absolute path on %1:</source>
        <translation>Absoluter Pfad auf %1:</translation>
    </message>
</context>
<context>
    <name>ExampleTests</name>
    <message>
        <source>An admission reaches all destinations</source>
        <translation>Eine Aufnahme erreicht alle Ziele</translation>
    </message>
    <message>
        <source>The ward list gets no updates</source>
        <translation>Die Stationsliste erhält keine Änderungen</translation>
    </message>
    <message>
        <source>The archive fails</source>
        <translation>Das Archiv schlägt fehl</translation>
    </message>
</context>
<context>
    <name>ExportNotice</name>
    <message>
        <source>This will not work in OIE:</source>
        <translation>Folgendes funktioniert in OIE nicht:</translation>
    </message>
    <message>
        <source>… and %1 more.</source>
        <translation>… und %1 weitere.</translation>
    </message>
</context>
<context>
    <name>FilterCompletion</name>
    <message>
        <source>the column %1</source>
        <translation>die Spalte %1</translation>
    </message>
    <message>
        <source>destination %1</source>
        <translation>Ziel %1</translation>
    </message>
    <message>
        <source>15 minutes ago</source>
        <translation>vor 15 Minuten</translation>
    </message>
    <message>
        <source>an hour ago</source>
        <translation>vor einer Stunde</translation>
    </message>
    <message>
        <source>24 hours ago</source>
        <translation>vor 24 Stunden</translation>
    </message>
    <message>
        <source>7 days ago</source>
        <translation>vor 7 Tagen</translation>
    </message>
    <message>
        <source>a date, or &quot;date time&quot;</source>
        <translation>ein Datum oder „Datum Uhrzeit“</translation>
    </message>
    <message>
        <source>still processing</source>
        <translation>noch in Arbeit</translation>
    </message>
</context>
<context>
    <name>FilterPicker</name>
    <message>
        <source>Received between</source>
        <translation>Empfangen zwischen</translation>
    </message>
    <message>
        <source>&amp;From</source>
        <translation>&amp;Ab</translation>
    </message>
    <message>
        <source>&amp;Before</source>
        <translation>Vo&amp;r</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Any time</source>
        <translation>Jederzeit</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Letzte Stunde</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>Heute</translation>
    </message>
    <message>
        <source>Yesterday</source>
        <translation>Gestern</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Letzte 7 Tage</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>Letzte 30 Tage</translation>
    </message>
    <message>
        <source>Choose dates…</source>
        <translation>Zeitraum wählen…</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Any outcome</source>
        <translation>Jedes Ergebnis</translation>
    </message>
    <message>
        <source>With warnings</source>
        <translation>Mit Warnungen</translation>
    </message>
    <message>
        <source>Status of a connector</source>
        <translation>Status eines Konnektors</translation>
    </message>
    <message>
        <source>Waiting here or in a later channel</source>
        <translation>Wartet hier oder in einem späteren Kanal</translation>
    </message>
    <message>
        <source>Failed here or in a later channel</source>
        <translation>Hier oder in einem späteren Kanal fehlgeschlagen</translation>
    </message>
</context>
<context>
    <name>FormGroups</name>
    <message>
        <source>Schedule</source>
        <translation>Zeitplan</translation>
    </message>
    <message>
        <source>Serialization</source>
        <translation>Serialisierung</translation>
    </message>
    <message>
        <source>Deserialization</source>
        <translation>Deserialisierung</translation>
    </message>
    <message>
        <source>Batch</source>
        <translation>Batch</translation>
    </message>
    <message>
        <source>Response generation</source>
        <translation>Antworterzeugung</translation>
    </message>
    <message>
        <source>Response validation</source>
        <translation>Antwortprüfung</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>Authentication</source>
        <translation>Authentifizierung</translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>Response</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Warteschlange</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Optionen</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>Queue and threads</source>
        <translation>Verarbeitung</translation>
    </message>
</context>
<context>
    <name>Hl7Names</name>
    <message>
        <source>required</source>
        <translation>Pflicht</translation>
    </message>
    <message>
        <source>conditional</source>
        <translation>bedingt</translation>
    </message>
    <message>
        <source>for older versions only</source>
        <translation>nur für ältere Versionen</translation>
    </message>
    <message>
        <source>optional</source>
        <translation>optional</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 in %2</translation>
    </message>
    <message>
        <source>table %1</source>
        <translation>Tabelle %1</translation>
    </message>
</context>
<context>
    <name>JobScope</name>
    <message>
        <source>All that failed this way</source>
        <translation>Alle mit diesem Fehler</translation>
    </message>
    <message>
        <source>Message %1</source>
        <translation>Nachricht %1</translation>
    </message>
    <message>
        <source>The %1 selected messages</source>
        <translation>Die %1 ausgewählten Nachrichten</translation>
    </message>
    <message>
        <source>All messages of these channels</source>
        <translation>Alle Nachrichten dieser Kanäle</translation>
    </message>
    <message>
        <source>All messages of the channel</source>
        <translation>Alle Nachrichten des Kanals</translation>
    </message>
    <message>
        <source>All that match</source>
        <translation>Alle Treffer</translation>
    </message>
    <message>
        <source>The one that matches</source>
        <translation>Der einzige Treffer</translation>
    </message>
    <message>
        <source>All %1 of this search</source>
        <translation>Alle %1 dieser Suche</translation>
    </message>
    <message>
        <source>All with this warning</source>
        <translation>Alle mit dieser Warnung</translation>
    </message>
</context>
<context>
    <name>MaskCommand</name>
    <message>
        <source>Mas&amp;k patient data</source>
        <translation>Patientendaten &amp;maskieren</translation>
    </message>
    <message>
        <source>Hide patient data on all pages and in copied text</source>
        <translation>Patientendaten auf allen Seiten und in kopiertem Text verbergen</translation>
    </message>
    <message>
        <source>Mask on</source>
        <translation>Maskierung an</translation>
    </message>
    <message>
        <source>Mask off</source>
        <translation>Maskierung aus</translation>
    </message>
</context>
<context>
    <name>MaskSwitch</name>
    <message>
        <source>Hidden while Mask is on.</source>
        <translation>Verborgen, solange die Maskierung an ist.</translation>
    </message>
</context>
<context>
    <name>MessageChanges</name>
    <message>
        <source>Data type</source>
        <translation>Datentyp</translation>
    </message>
    <message>
        <source>Template</source>
        <translation>Vorlage</translation>
    </message>
    <message>
        <source>Source rule %1</source>
        <translation>Quellregel %1</translation>
    </message>
    <message>
        <source>Rule %1</source>
        <translation>Regel %1</translation>
    </message>
    <message>
        <source>Source step %1</source>
        <translation>Quellschritt %1</translation>
    </message>
    <message>
        <source>Step %1</source>
        <translation>Schritt %1</translation>
    </message>
    <message>
        <source>%1, line %2</source>
        <translation>%1, Zeile %2</translation>
    </message>
    <message>
        <source>Source transformer</source>
        <translation>Quell-Transformer</translation>
    </message>
    <message>
        <source>Transformer</source>
        <translation>Transformer</translation>
    </message>
    <message>
        <source>Preprocessor</source>
        <translation>Preprocessor</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 oder %2</translation>
    </message>
    <message>
        <source>%1 of revision %2</source>
        <translation>%1 von Revision %2</translation>
    </message>
    <message>
        <source>Added: %1</source>
        <translation>Hinzugefügt: %1</translation>
    </message>
    <message>
        <source>Added</source>
        <translation>Hinzugefügt</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>Entfernt</translation>
    </message>
    <message>
        <source>Moved</source>
        <translation>Verschoben</translation>
    </message>
    <message>
        <source>%1 renumbered</source>
        <translation>%1 neu nummeriert</translation>
    </message>
    <message>
        <source>Constant</source>
        <translation>Konstante</translation>
    </message>
    <message>
        <source>From %1</source>
        <translation>Aus %1</translation>
    </message>
    <message>
        <source>Equal to %1</source>
        <translation>Gleich %1</translation>
    </message>
    <message>
        <source>From %1, as changed earlier</source>
        <translation>Aus %1, wie zuvor geändert</translation>
    </message>
</context>
<context>
    <name>MessageDetails</name>
    <message>
        <source>Copy value</source>
        <translation>Wert kopieren</translation>
    </message>
</context>
<context>
    <name>MessageFilter</name>
    <message>
        <source>status: expects letters or names, as in status:E,Q or status:error</source>
        <translation>status: erwartet Buchstaben oder Wörter, etwa status:E,Q oder status:error</translation>
    </message>
    <message>
        <source>“%1” is not a status: R received, F filtered, T transformed, S sent, Q queued, E error, P pending</source>
        <translation>„%1“ ist kein Status: R received, F filtered, T transformed, S sent, Q queued, E error, P pending</translation>
    </message>
    <message>
        <source>“%1” is not a connector of this channel: %2</source>
        <translation>„%1“ ist kein Konnektor dieses Kanals: %2</translation>
    </message>
    <message>
        <source>today, yesterday, 2026-11-30, &quot;2026-11-30 10:15&quot;, 10:15, or an age such as 30m, 2h, 7d</source>
        <translation>today, yesterday, 2026-11-30, &quot;2026-11-30 10:15&quot;, 10:15 oder 30m, 2h, 7d für eine Zeit davor</translation>
    </message>
    <message>
        <source>status of any connector</source>
        <translation>ein Konnektor hat einen davon</translation>
    </message>
    <message>
        <source>search only this connector</source>
        <translation>nur diesen ansehen</translation>
    </message>
    <message>
        <source>received at or after</source>
        <translation>seitdem empfangen</translation>
    </message>
    <message>
        <source>received before</source>
        <translation>davor empfangen</translation>
    </message>
    <message>
        <source>received on that day</source>
        <translation>an diesem Tag empfangen</translation>
    </message>
    <message>
        <source>ID or range: 100..200</source>
        <translation>Nummer oder Bereich: 100..200</translation>
    </message>
    <message>
        <source>reprocessed from this ID</source>
        <translation>aus dieser Nachricht neu erzeugt</translation>
    </message>
    <message>
        <source>ID before import</source>
        <translation>importiert; ihre Nummer dort</translation>
    </message>
    <message>
        <source>send attempts: 3 or 2..5</source>
        <translation>Sendeversuche: 3 oder 2..5</translation>
    </message>
    <message>
        <source>yes or no</source>
        <translation>yes oder no</translation>
    </message>
    <message>
        <source>in any content; text~ takes a pattern</source>
        <translation>in jedem Inhalt; text~ erwartet ein Muster</translation>
    </message>
    <message>
        <source>in raw content</source>
        <translation>im Empfangenen</translation>
    </message>
    <message>
        <source>in processed raw content</source>
        <translation>in dem, was der Preprocessor ergab</translation>
    </message>
    <message>
        <source>in transformed content</source>
        <translation>in dem, was ein Transformer ergab</translation>
    </message>
    <message>
        <source>in encoded content</source>
        <translation>in der ausgehenden Form</translation>
    </message>
    <message>
        <source>in the response</source>
        <translation>in der Antwort</translation>
    </message>
    <message>
        <source>in the transformed response</source>
        <translation>in der transformierten Antwort</translation>
    </message>
    <message>
        <source>in the processed response</source>
        <translation>in der verarbeiteten Antwort</translation>
    </message>
    <message>
        <source>in the error text</source>
        <translation>im Fehlertext</translation>
    </message>
    <message>
        <source>in any map</source>
        <translation>in allen Maps</translation>
    </message>
    <message>
        <source>in the source map</source>
        <translation>in der Source Map</translation>
    </message>
    <message>
        <source>in a channel map</source>
        <translation>in einer Channel Map</translation>
    </message>
    <message>
        <source>in a connector map</source>
        <translation>in einer Connector Map</translation>
    </message>
    <message>
        <source>in the response map</source>
        <translation>in der Response Map</translation>
    </message>
    <message>
        <source>“-” negates status:, has:, processed:, columns and text, but not %1:</source>
        <translation>„-“ kehrt status:, has:, processed:, Spalten und Texte um, nicht %1:</translation>
    </message>
    <message>
        <source>%1 takes a colon, or ~ before a regular expression</source>
        <translation>%1 verlangt einen Doppelpunkt oder ~ vor einem regulären Ausdruck</translation>
    </message>
    <message>
        <source>%1 takes a colon, as in %1:</source>
        <translation>%1 verlangt einen Doppelpunkt, also %1:</translation>
    </message>
    <message>
        <source>%1: expects a time: %2</source>
        <translation>%1: erwartet eine Zeit: %2</translation>
    </message>
    <message>
        <source>%1: expects a number or a range, as in %1:5 or %1:5..20</source>
        <translation>%1: erwartet eine Zahl oder einen Bereich, etwa %1:5 oder %1:5..20</translation>
    </message>
    <message>
        <source>%1: the range ends before it begins</source>
        <translation>%1: Der Bereich endet, bevor er beginnt</translation>
    </message>
    <message>
        <source>processed: expects yes or no</source>
        <translation>processed: erwartet yes oder no</translation>
    </message>
    <message>
        <source>%1: expects search text, as in %1:&quot;PV1|1&quot;</source>
        <translation>%1: erwartet, wonach zu suchen ist, etwa %1:&quot;PV1|1&quot;</translation>
    </message>
    <message>
        <source>“%1” is not a valid regular expression: %2; escape literal characters with \</source>
        <translation>„%1“ ist kein regulärer Ausdruck: %2; vor ein Zeichen, das für sich selbst steht, gehört \</translation>
    </message>
    <message>
        <source>%1 needs a value to compare with, as in %1&gt;5</source>
        <translation>%1 ist mit etwas zu vergleichen, etwa %1&gt;5</translation>
    </message>
    <message>
        <source>%1 is not a text column: compare it with =, !=, &lt;, &lt;=, &gt; or &gt;=</source>
        <translation>%1 ist kein Text: Vergleiche gehen mit =, !=, &lt;, &lt;=, &gt; oder &gt;=</translation>
    </message>
    <message>
        <source>%1 expects a number, not “%2”</source>
        <translation>%1 ist eine Zahl, „%2“ ist keine</translation>
    </message>
    <message>
        <source>%1 expects true or false</source>
        <translation>%1 ist true oder false</translation>
    </message>
    <message>
        <source>%1 expects a time: %2</source>
        <translation>%1 ist eine Zeit: %2</translation>
    </message>
    <message>
        <source>Unknown keyword “%1”. Keywords include status:, connector:, after:, before:, on:, id:, original:, import:, attempts:, has:, processed:, error:, text:, raw:, sent: and others</source>
        <translation>Das Wort „%1“ gibt es nicht. Möglich sind status:, connector:, after:, before:, on:, id:, original:, import:, attempts:, has:, processed:, error:, text:, raw:, sent: und ähnliche</translation>
    </message>
    <message>
        <source>; columns are %1</source>
        <translation>; Spalten sind %1</translation>
    </message>
    <message>
        <source>; use quotes to search the content</source>
        <translation>; was im Inhalt zu suchen ist, gehört in Anführungszeichen</translation>
    </message>
    <message>
        <source>“and” is not needed because all terms must match; quote the word to search for it</source>
        <translation>„and“ braucht es nicht, denn alles muss zutreffen; in Anführungszeichen wird danach gesucht</translation>
    </message>
    <message>
        <source>Use “-” to negate a term, as in -status:F; quote “not” to search for it</source>
        <translation>„-“ kehrt einen Begriff um, wie in -status:F; in Anführungszeichen wird nach „not“ gesucht</translation>
    </message>
    <message>
        <source>Commas list values of a text column, as in name=a,b; quote a value that contains one</source>
        <translation>Kommas trennen Werte einer Textspalte, etwa name=a,b; ein Wert mit Komma gehört in Anführungszeichen</translation>
    </message>
    <message>
        <source>“or” is not supported: list statuses with commas, as in status:E,Q, and likewise the values of a column; quote the word to search for it</source>
        <translation>„or“ wird nicht unterstützt: Status mit Kommas aufzählen, etwa status:E,Q, ebenso die Werte einer Spalte; in Anführungszeichen wird das Wort gesucht</translation>
    </message>
    <message>
        <source>Write a comparison without spaces, as in name=a; use quotes to search for this text</source>
        <translation>Einen Vergleich ohne Leerzeichen schreiben, etwa name=a; in Anführungszeichen wird dieser Text gesucht</translation>
    </message>
    <message>
        <source>Commas list values, as in PID-8=F,M; quote a value that contains one</source>
        <translation>Kommas trennen Werte, wie in PID-8=F,M; einen Wert mit Komma in Anführungszeichen setzen</translation>
    </message>
    <message>
        <source>Write a path as in PID-5.1, /Patient/id/@value or $.name[0]; use quotes to search for this text</source>
        <translation>Einen Pfad wie PID-5.1, /Patient/id/@value oder $.name[0] schreiben; Anführungszeichen suchen nach diesem Text</translation>
    </message>
    <message>
        <source>in the warnings</source>
        <translation>in den Warnungen</translation>
    </message>
    <message>
        <source>what has become of the message</source>
        <translation>was aus der Nachricht geworden ist</translation>
    </message>
    <message>
        <source>search only this channel</source>
        <translation>nur diesen Kanal durchsuchen</translation>
    </message>
    <message>
        <source>in the note that resolved a failure</source>
        <translation>in der Notiz, die einen Fehlschlag erledigt hat</translation>
    </message>
    <message>
        <source>outcome: expects failed, waiting, unconfirmed, resolved, delivered or filtered</source>
        <translation>outcome: erwartet failed, waiting, unconfirmed, resolved, delivered oder filtered</translation>
    </message>
    <message>
        <source>No outcome matches all of these terms</source>
        <translation>Kein Ergebnis passt zu all diesen Begriffen</translation>
    </message>
    <message>
        <source>“%1” is not among the channels that are searched</source>
        <translation>„%1“ gehört nicht zu den durchsuchten Kanälen</translation>
    </message>
    <message>
        <source>processed by this revision of the channel</source>
        <translation>von dieser Revision des Kanals verarbeitet</translation>
    </message>
    <message>
        <source>id: takes one list of numbers, as in id:5,8,13</source>
        <translation>id: erwartet eine einzige Liste von Zahlen, etwa id:5,8,13</translation>
    </message>
    <message>
        <source>sent at least this late: 5m</source>
        <translation>mindestens so spät gesendet: 5m</translation>
    </message>
    <message>
        <source>one of several values: a,b,c</source>
        <translation>einer von mehreren Werten: a,b,c</translation>
    </message>
    <message>
        <source>error, repair, attachment and others</source>
        <translation>error, repair, attachment und weitere</translation>
    </message>
    <message>
        <source>in sent content and its address</source>
        <translation>im gesendeten Inhalt und seiner Adresse</translation>
    </message>
    <message>
        <source>delay expects a duration, as in delay&gt;30s, delay&gt;5m or delay&lt;2h</source>
        <translation>delay erwartet eine Dauer, etwa delay&gt;30s, delay&gt;5m oder delay&lt;2h</translation>
    </message>
    <message>
        <source>any: expects a list of values, as in any:a,b,c</source>
        <translation>any: erwartet eine Liste von Werten, etwa any:a,b,c</translation>
    </message>
    <message>
        <source>This list is too long: search for a part of it at a time</source>
        <translation>Diese Liste ist zu lang: Suchen Sie jeweils nach einem Teil</translation>
    </message>
    <message>
        <source>code of a warning, or key of a group in Errors by cause</source>
        <translation>Code einer Warnung oder Schlüssel einer Gruppe aus „Fehler nach Ursache“</translation>
    </message>
    <message>
        <source>cause: expects the key of a group in Errors by cause, or the code of a warning; use error: to search for text</source>
        <translation>cause: erwartet den Schlüssel einer Gruppe aus „Fehler nach Ursache“ oder den Code einer Warnung; error: sucht nach Text</translation>
    </message>
    <message>
        <source>has: expects error, failure, waiting, warning, resolved-warning, repair or attachment</source>
        <translation>has: erwartet error, failure, waiting, warning, resolved-warning, repair oder attachment</translation>
    </message>
    <message>
        <source>The fields before and after “where” must be in the same segment or item</source>
        <translation>Die Felder vor und nach „where“ müssen im selben Segment oder Element stehen</translation>
    </message>
    <message>
        <source>A stage with a connector takes a field, as in sent[Lab]:PID-8=F; use connector: to search for text there</source>
        <translation>Eine Stufe mit Konnektor erwartet ein Feld, etwa sent[Lab]:PID-8=F; mit connector: wird dort nach Text gesucht</translation>
    </message>
    <message>
        <source>Write a field as $.name[0].family, /Patient/name[1]/family, //row[1]/column1 or NM1[2]-3; use quotes to search the content</source>
        <translation>Ein Feld wird als $.name[0].family, /Patient/name[1]/family, //row[1]/column1 oder NM1[2]-3 geschrieben; mit Anführungszeichen wird der Inhalt durchsucht</translation>
    </message>
    <message>
        <source>Put the value last, as in PID-3.1 where PID-3.5 is MR=123</source>
        <translation>Der Wert steht am Ende, etwa PID-3.1 where PID-3.5 is MR=123</translation>
    </message>
    <message>
        <source>name, identifier or birth date</source>
        <translation>Name, Kennung oder Geburtsdatum</translation>
    </message>
    <message>
        <source>patient: matches whole words. To find a part of a name, search for text or for a field, as in PID-5.1=Sm*</source>
        <translation>patient: findet ganze Wörter. Einen Teil eines Namens findet eine Suche nach Text oder einem Feld, etwa PID-5.1=Sm*</translation>
    </message>
    <message>
        <source>patient: expects a name, an identifier or a birth date, as in patient:&quot;Ann Lee 1944-02-11&quot;</source>
        <translation>patient: erwartet einen Namen, eine Kennung oder ein Geburtsdatum, etwa patient:&quot;Ann Lee 1944-02-11&quot;</translation>
    </message>
    <message>
        <source>patient: describes one patient. To list identifiers, use their field, as in PID-3.1=123,456</source>
        <translation>patient: beschreibt einen Patienten. Für mehrere Kennungen deren Feld verwenden, etwa PID-3.1=123,456</translation>
    </message>
    <message>
        <source>Compare the field %1 with =, != or ~; &gt; and &lt; take a number such as 6.5, or a date such as 20260302 or 202603020930</source>
        <translation>Das Feld %1 mit =, != oder ~ vergleichen; &gt; und &lt; erwarten eine Zahl wie 6.5 oder ein Datum wie 20260302 oder 202603020930</translation>
    </message>
    <message>
        <source>“or” is not supported: list the words, as in any:400100,400107; quote the word to search for it</source>
        <translation>„or“ wird nicht unterstützt: die Wörter auflisten, etwa any:400100,400107; in Anführungszeichen wird das Wort gesucht</translation>
    </message>
    <message>
        <source>Put all words about the patient in quotes, as in patient:&quot;Ann Lee&quot;. Words after the quotes are searched as text</source>
        <translation>Alle Wörter zum Patienten in Anführungszeichen setzen, etwa patient:&quot;Ann Lee&quot;. Wörter danach werden als Text gesucht</translation>
    </message>
</context>
<context>
    <name>MessageText</name>
    <message>
        <source>Raw</source>
        <translation>Rohdaten</translation>
    </message>
    <message>
        <source>Processed</source>
        <translation>Vorverarbeitet</translation>
    </message>
    <message>
        <source>Transformed</source>
        <translation>Transformiert</translation>
    </message>
    <message>
        <source>Encoded</source>
        <translation>Kodiert</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Gesendet</translation>
    </message>
    <message>
        <source>Response</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Resp. transformed</source>
        <translation>Antw. transformiert</translation>
    </message>
    <message>
        <source>Processed resp.</source>
        <translation>Verarb. Antw.</translation>
    </message>
    <message>
        <source>Connector map</source>
        <translation>Connector Map</translation>
    </message>
    <message>
        <source>Channel map</source>
        <translation>Channel Map</translation>
    </message>
    <message>
        <source>Response map</source>
        <translation>Response Map</translation>
    </message>
    <message>
        <source>Processing error</source>
        <translation>Verarbeitungsfehler</translation>
    </message>
    <message>
        <source>Postprocessor error</source>
        <translation>Postprocessor-Fehler</translation>
    </message>
    <message>
        <source>Response error</source>
        <translation>Antwortfehler</translation>
    </message>
    <message>
        <source>Source map</source>
        <translation>Source Map</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>Delimited</source>
        <translation>Delimited</translation>
    </message>
    <message>
        <source>1 attempt</source>
        <translation>1 Versuch</translation>
    </message>
    <message>
        <source>%1 attempts</source>
        <translation>%1 Versuche</translation>
    </message>
    <message>
        <source>in the queue</source>
        <translation>in der Warteschlange</translation>
    </message>
    <message>
        <source>response transformer pending</source>
        <translation>beantwortet, der Antwortschritt steht noch aus</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>fehlgeschlagen</translation>
    </message>
    <message>
        <source>not processed yet</source>
        <translation>noch nicht verarbeitet</translation>
    </message>
    <message>
        <source>filtered</source>
        <translation>gefiltert</translation>
    </message>
    <message>
        <source>Rejected by the source filter</source>
        <translation>Vom Filter der Quelle gefiltert</translation>
    </message>
    <message>
        <source>Received, not processed yet</source>
        <translation>Empfangen, noch nicht verarbeitet</translation>
    </message>
    <message>
        <source>rule %1</source>
        <translation>Regel %1</translation>
    </message>
    <message>
        <source>rule %1 “%2”</source>
        <translation>Regel %1 „%2“</translation>
    </message>
    <message>
        <source>filtered by %1</source>
        <translation>gefiltert durch %1</translation>
    </message>
    <message>
        <source>Filtered by %1</source>
        <translation>Gefiltert durch %1</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Warnungen</translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation>Warnung: %1</translation>
    </message>
    <message>
        <source>Filtered</source>
        <translation>Gefiltert</translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation>Zugestellt</translation>
    </message>
    <message>
        <source>Resolved</source>
        <translation>Erledigt</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Wartend</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Resolved by a user</source>
        <translation>Von einem Benutzer erledigt</translation>
    </message>
    <message>
        <source>AS4 transfer %1 failed</source>
        <translation>AS4-Übertragung %1 fehlgeschlagen</translation>
    </message>
    <message>
        <source>failed, and was resolved</source>
        <translation>fehlgeschlagen und erledigt</translation>
    </message>
    <message>
        <source>Not sent</source>
        <translation>Nicht gesendet</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Abgelehnt</translation>
    </message>
    <message>
        <source>May have arrived</source>
        <translation>Möglicherweise angekommen</translation>
    </message>
    <message>
        <source>Accepted</source>
        <translation>Angenommen</translation>
    </message>
    <message>
        <source>The AS4 transfer has not finished</source>
        <translation>Die AS4-Übertragung ist nicht abgeschlossen</translation>
    </message>
    <message>
        <source>The AS4 transfer was not completed</source>
        <translation>Die AS4-Übertragung wurde nicht abgeschlossen</translation>
    </message>
    <message>
        <source>The document is in the outbound store</source>
        <translation>Das Dokument liegt im Ausgangsspeicher</translation>
    </message>
    <message>
        <source>The document has not reached the broker</source>
        <translation>Das Dokument hat den Broker nicht erreicht</translation>
    </message>
    <message>
        <source>Unconfirmed</source>
        <translation>Unbestätigt</translation>
    </message>
    <message>
        <source>A NACK was ignored because Validate Response is off</source>
        <translation>Ein NACK wurde ignoriert, weil „Antwort validieren“ ausgeschaltet ist</translation>
    </message>
    <message>
        <source>A script ignored a failed router call</source>
        <translation>Ein Skript hat einen fehlgeschlagenen router-Aufruf ignoriert</translation>
    </message>
    <message>
        <source>The path ends in a channel that stores nothing or no longer has the message</source>
        <translation>Der Pfad endet in einem Kanal, der nichts speichert oder die Nachricht nicht mehr hat</translation>
    </message>
    <message>
        <source>Failed, and was then pruned</source>
        <translation>Fehlgeschlagen und danach bereinigt</translation>
    </message>
    <message>
        <source>Failed or waited, and was then resolved or deleted</source>
        <translation>Fehlgeschlagen oder wartend, danach erledigt oder gelöscht</translation>
    </message>
    <message>
        <source>In %1: %2</source>
        <translation>In %1: %2</translation>
    </message>
    <message>
        <source>failed in the target channel</source>
        <translation>im Zielkanal fehlgeschlagen</translation>
    </message>
    <message>
        <source>Routed</source>
        <translation>Weitergeleitet</translation>
    </message>
    <message>
        <source>Routed again by an earlier channel</source>
        <translation>Von einem früheren Kanal erneut weitergeleitet</translation>
    </message>
    <message>
        <source>Resent as %1</source>
        <translation>Erneut gesendet als %1</translation>
    </message>
    <message>
        <source>failed, and was resent</source>
        <translation>fehlgeschlagen und erneut gesendet</translation>
    </message>
    <message>
        <source>Send the stored content</source>
        <translation>Gespeicherten Inhalt senden</translation>
    </message>
    <message>
        <source>Process again</source>
        <translation>Erneut verarbeiten</translation>
    </message>
    <message>
        <source>Then tried with the stored content</source>
        <translation>Danach mit dem gespeicherten Inhalt versucht</translation>
    </message>
    <message>
        <source>Then processed again</source>
        <translation>Danach erneut verarbeitet</translation>
    </message>
    <message>
        <source>Resolved warning: %1</source>
        <translation>Erledigte Warnung: %1</translation>
    </message>
    <message>
        <source>Simulated</source>
        <translation>Simuliert</translation>
    </message>
    <message>
        <source>No destination has sent anything</source>
        <translation>Kein Ziel hat etwas gesendet</translation>
    </message>
    <message>
        <source>It was made while an earlier destination had failed or was queued</source>
        <translation>Er entstand, während ein früheres Ziel fehlgeschlagen war oder wartete</translation>
    </message>
    <message>
        <source>A later destination did not run again</source>
        <translation>Ein späteres Ziel lief nicht erneut</translation>
    </message>
    <message>
        <source>The postprocessor did not run again</source>
        <translation>Der Postprocessor lief nicht erneut</translation>
    </message>
    <message>
        <source>1 attempt failed at %1</source>
        <translation>1 Versuch ist um %1 fehlgeschlagen</translation>
    </message>
    <message>
        <source>%1 attempts failed from %2 to %3, the last with this error</source>
        <translation>%1 Versuche sind von %2 bis %3 fehlgeschlagen, der letzte mit diesem Fehler</translation>
    </message>
</context>
<context>
    <name>PathFeed</name>
    <message>
        <source>Message %1: %2</source>
        <translation>Nachricht %1: %2</translation>
    </message>
    <message>
        <source>Broker: %1</source>
        <translation>Broker: %1</translation>
    </message>
    <message>
        <source>Accepted by the broker</source>
        <translation>Vom Broker angenommen</translation>
    </message>
    <message>
        <source>Not stored</source>
        <translation>Nicht gespeichert</translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation>Zugestellt</translation>
    </message>
    <message>
        <source>In the outbound store</source>
        <translation>Im Ausgangsspeicher</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>Gelöscht</translation>
    </message>
    <message>
        <source>Parked</source>
        <translation>Geparkt</translation>
    </message>
    <message>
        <source>Resubmitted</source>
        <translation>Erneut eingereicht</translation>
    </message>
</context>
<context>
    <name>PeerFields</name>
    <message>
        <source>MLLP</source>
        <translation>MLLP</translation>
    </message>
    <message>
        <source>HTTP</source>
        <translation>HTTP</translation>
    </message>
</context>
<context>
    <name>PictureDecoder</name>
    <message>
        <source>Drawing this takes too much time or memory</source>
        <translation>Die Darstellung braucht zu viel Zeit oder Speicher</translation>
    </message>
    <message>
        <source>The image is damaged or too large</source>
        <translation>Das Bild ist beschädigt oder zu groß</translation>
    </message>
</context>
<context>
    <name>PropertySpec</name>
    <message>
        <source>Creates an element for each subcomponent. If off, the subcomponent separator stays in the text.</source>
        <translation>Eine Komponente mit Subkomponenten erhält für jede ein Element. Aus: Das Subkomponenten-Trennzeichen bleibt im Text.</translation>
    </message>
    <message>
        <source>Monthly</source>
        <translation>Monatlich</translation>
    </message>
    <message>
        <source>Leave empty to keep the original name. A fixed or original name replaces an existing file, and any other gets a number if it is taken.</source>
        <translation>Leer: der bisherige Name. Ein fester oder der bisherige Name ersetzt eine vorhandene Datei, jeder andere erhält eine Nummer, wenn er vergeben ist.</translation>
    </message>
    <message>
        <source>Leave empty to keep the original name. A name that is taken gets a number.</source>
        <translation>Leer: der bisherige Name. Ein Name, der vergeben ist, erhält eine Nummer.</translation>
    </message>
    <message>
        <source>Skips recently modified files, which may still be incomplete, until a later poll.</source>
        <translation>In eine eben geänderte Datei wird vielleicht noch geschrieben. Sie wird später gelesen.</translation>
    </message>
    <message>
        <source>Millrace never reuses a connection that the remote host has closed, regardless of this setting.</source>
        <translation>Eine offen gehaltene Verbindung, die die Gegenstelle geschlossen hat, wird hier nie wieder verwendet, ob dies an ist oder aus.</translation>
    </message>
    <message>
        <source>A map variable</source>
        <translation>Eine Map-Variable</translation>
    </message>
    <message>
        <source>Reads the headers from a map variable that maps each name to a value or a list of values.</source>
        <translation>Eine Map-Variable enthält die Header: eine Map von Namen zu einem Wert oder einer Liste von Werten.</translation>
    </message>
    <message>
        <source>Reads the parameters from a map variable that maps each name to a value or a list of values.</source>
        <translation>Eine Map-Variable enthält die Parameter: eine Map von Namen zu einem Wert oder einer Liste von Werten.</translation>
    </message>
    <message>
        <source>A map variable: messages with the same value are sent by the same queue thread, in order.</source>
        <translation>Eine Map-Variable: Nachrichten mit gleichem Wert sendet derselbe Warteschlangen-Thread, der Reihe nach.</translation>
    </message>
    <message>
        <source>A message ends where the value of this column changes.</source>
        <translation>Eine Nachricht endet, wo sich der Wert dieser Spalte ändert.</translation>
    </message>
    <message>
        <source>A message ends where this text begins a record.</source>
        <translation>Eine Nachricht endet, wo ein Datensatz mit diesem Text beginnt.</translation>
    </message>
    <message>
        <source>Reads the delimiters from the ISA segment if the message begins with one.</source>
        <translation>Eine Nachricht, die mit einem ISA-Segment beginnt, nennt ihre Trennzeichen selbst.</translation>
    </message>
    <message>
        <source>Moves a failed message to the end of the queue so that it does not block the others.</source>
        <translation>Eine fehlgeschlagene Nachricht geht hinter die anderen, statt sie aufzuhalten.</translation>
    </message>
    <message>
        <source>New connection</source>
        <translation>Eine neue Verbindung</translation>
    </message>
    <message>
        <source>Auto-generate (after source transformer)</source>
        <translation>Quittung nach dem Quell-Transformer</translation>
    </message>
    <message>
        <source>Auto-generate (before processing)</source>
        <translation>Quittung vor der Verarbeitung</translation>
    </message>
    <message>
        <source>Auto-generate (destinations completed)</source>
        <translation>Quittung, wenn alle Ziele fertig</translation>
    </message>
    <message>
        <source>Active days</source>
        <translation>Aktive Tage</translation>
    </message>
    <message>
        <source>Appended to the URL, or sent as the body if the content type is application/x-www-form-urlencoded.</source>
        <translation>Wird an die URL gehängt oder, beim Inhaltstyp application/x-www-form-urlencoded, an das Formular.</translation>
    </message>
    <message>
        <source>Appends to an existing file. If off, the file is overwritten.</source>
        <translation>Hängt an eine vorhandene Datei an. Aus: ersetzt sie.</translation>
    </message>
    <message>
        <source>After processing</source>
        <translation>Nach der Verarbeitung</translation>
    </message>
    <message>
        <source>All day</source>
        <translation>Ganztägig</translation>
    </message>
    <message>
        <source>Closes an idle connection after this many milliseconds. 0 keeps it open.</source>
        <translation>Eine ungenutzte Verbindung wird nach so vielen Millisekunden geschlossen; 0 hält sie offen.</translation>
    </message>
    <message>
        <source>Anonymous</source>
        <translation>Anonym</translation>
    </message>
    <message>
        <source>Use first response of a batch</source>
        <translation>Batch mit der ersten Antwort beantworten</translation>
    </message>
    <message>
        <source>Ignore maximum size</source>
        <translation>Jede Größe</translation>
    </message>
    <message>
        <source>Append</source>
        <translation>Anhängen</translation>
    </message>
    <message>
        <source>After processing action</source>
        <translation>Wie nach der Verarbeitung</translation>
    </message>
    <message>
        <source>Tests a connection before reusing it.</source>
        <translation>Fragt den Server nach einem Lebenszeichen, bevor eine Verbindung wieder verwendet wird.</translation>
    </message>
    <message>
        <source>Attachment tokens in the outgoing message are replaced by the attachments&apos; content.</source>
        <translation>Anhang-Token in der ausgehenden Nachricht werden durch den Inhalt der Anhänge ersetzt.</translation>
    </message>
    <message>
        <source>Retry count</source>
        <translation>Wiederholungen</translation>
    </message>
    <message>
        <source>Use authentication</source>
        <translation>Anmelden</translation>
    </message>
    <message>
        <source>Authentication type</source>
        <translation>Anmeldeverfahren</translation>
    </message>
    <message>
        <source>Basic</source>
        <translation>Basic</translation>
    </message>
    <message>
        <source>Basic sends the password unencrypted. Digest sends only a hash.</source>
        <translation>Basic sendet das Passwort, wie es ist; Digest sendet es nicht.</translation>
    </message>
    <message>
        <source>Sends Basic credentials with the first request. Digest always waits for a challenge.</source>
        <translation>Basic: Schon die erste Anfrage enthält das Passwort. Digest muss in jedem Fall gefragt werden.</translation>
    </message>
    <message>
        <source>Batch delimiter</source>
        <translation>Batch-Trenner</translation>
    </message>
    <message>
        <source>Batch script</source>
        <translation>Batch-Skript</translation>
    </message>
    <message>
        <source>Binary MIME types</source>
        <translation>Binäre Inhaltstypen</translation>
    </message>
    <message>
        <source>Binary data</source>
        <translation>Binärdaten</translation>
    </message>
    <message>
        <source>Buffer size</source>
        <translation>Puffergröße</translation>
    </message>
    <message>
        <source>Regenerate template</source>
        <translation>Vorlage neu erzeugen</translation>
    </message>
    <message>
        <source>Cron</source>
        <translation>Nach Cron-Ausdrücken</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Bytes after each message, in hexadecimal. If empty, a message ends when the connection closes or the receive timeout expires.</source>
        <translation>Bytes nach jeder Nachricht, hexadezimal. Leer: Die Nachricht endet mit der Verbindung oder wenn die Gegenstelle für die Dauer des Empfangs-Timeouts schweigt.</translation>
    </message>
    <message>
        <source>Bytes before each message, in hexadecimal. May be empty.</source>
        <translation>Bytes vor jeder Nachricht, hexadezimal. Darf leer sein.</translation>
    </message>
    <message>
        <source>Maximum size in bytes. Larger files are skipped.</source>
        <translation>Bytes; größere Dateien werden nicht gelesen.</translation>
    </message>
    <message>
        <source>Minimum size in bytes. Smaller files are skipped.</source>
        <translation>Bytes; kleinere Dateien werden nicht gelesen.</translation>
    </message>
    <message>
        <source>Ignores all carriage returns in an inbound message.</source>
        <translation>Carriage Returns einer eingehenden Nachricht werden überlesen, wo auch immer sie stehen.</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Encoding</source>
        <translation>Zeichensatz</translation>
    </message>
    <message>
        <source>Validate message control ID</source>
        <translation>Message Control Id prüfen</translation>
    </message>
    <message>
        <source>Validate connection</source>
        <translation>Verbindung prüfen</translation>
    </message>
    <message>
        <source>Check remote host</source>
        <translation>Erst die Gegenstelle prüfen</translation>
    </message>
    <message>
        <source>Override local binding</source>
        <translation>Lokale Adresse festlegen</translation>
    </message>
    <message>
        <source>Send timeout</source>
        <translation>Sende-Timeout</translation>
    </message>
    <message>
        <source>Column delimiter</source>
        <translation>Spaltentrenner</translation>
    </message>
    <message>
        <source>Column names</source>
        <translation>Spaltennamen</translation>
    </message>
    <message>
        <source>Column widths</source>
        <translation>Spaltenbreiten</translation>
    </message>
    <message>
        <source>Client</source>
        <translation>Verbinden (Client)</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Content type</source>
        <translation>Inhaltstyp</translation>
    </message>
    <message>
        <source>Convert line breaks</source>
        <translation>Zeilenumbrüche umwandeln</translation>
    </message>
    <message>
        <source>Cron expressions</source>
        <translation>Cron-Ausdrücke</translation>
    </message>
    <message>
        <source>Splits the input into messages according to the batch settings of the inbound data type.</source>
        <translation>Teilt, was ankommt, in mehrere Nachrichten, wie der eingehende Datentyp es sagt.</translation>
    </message>
    <message>
        <source>DELETE</source>
        <translation>DELETE</translation>
    </message>
    <message>
        <source>Date format</source>
        <translation>Datumsformat</translation>
    </message>
    <message>
        <source>Day of the month</source>
        <translation>Tag des Monats</translation>
    </message>
    <message>
        <source>Weekly</source>
        <translation>Wöchentlich</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Delimiter</source>
        <translation>Trenner</translation>
    </message>
    <message>
        <source>Digest</source>
        <translation>Digest</translation>
    </message>
    <message>
        <source>Ignore response</source>
        <translation>Nicht auf eine Antwort warten</translation>
    </message>
    <message>
        <source>Double quote escaping</source>
        <translation>Anführungszeichen verdoppeln</translation>
    </message>
    <message>
        <source>Each CR, LF and CRLF of an inbound message counts as the segment delimiter.</source>
        <translation>Jedes CR, LF und CRLF einer eingehenden Nachricht gilt als Segmenttrenner.</translation>
    </message>
    <message>
        <source>Each element at this depth becomes a message; the root element is level 0.</source>
        <translation>Jedes Element dieser Tiefe wird eine Nachricht; das Wurzelelement hat die Ebene 0.</translation>
    </message>
    <message>
        <source>Each element of this name, in any namespace, becomes a message.</source>
        <translation>Jedes Element dieses Namens, in jedem Namensraum, wird eine Nachricht.</translation>
    </message>
    <message>
        <source>Each node that this query finds becomes a message.</source>
        <translation>Jeder Knoten, den diese Abfrage findet, wird eine Nachricht.</translation>
    </message>
    <message>
        <source>Each of these characters ends a segment. Escapes such as \n and 0x1E are supported.</source>
        <translation>Jedes dieser Zeichen beendet ein Segment. Escapes wie \n und 0x1E werden verstanden.</translation>
    </message>
    <message>
        <source>Creates a separate element for each part.</source>
        <translation>Jeder Teil wird ein eigenes Element.</translation>
    </message>
    <message>
        <source>Creates an element for each repetition of a field. If off, the repetition separator stays in the text.</source>
        <translation>Jede Wiederholung eines Felds wird ein eigenes Element. Aus: Das Wiederholungs-Trennzeichen bleibt im Text.</translation>
    </message>
    <message>
        <source>Element delimiter</source>
        <translation>Elementtrenner</translation>
    </message>
    <message>
        <source>Element name</source>
        <translation>Elementname</translation>
    </message>
    <message>
        <source>Secure mode</source>
        <translation>Verschlüsselt</translation>
    </message>
    <message>
        <source>End bytes</source>
        <translation>Endbytes</translation>
    </message>
    <message>
        <source>Error ACK code</source>
        <translation>ACK-Code bei Fehler</translation>
    </message>
    <message>
        <source>Error ACK codes</source>
        <translation>ACK-Codes für Fehler</translation>
    </message>
    <message>
        <source>Error ACK message</source>
        <translation>ACK-Text bei Fehler</translation>
    </message>
    <message>
        <source>Field delimiter</source>
        <translation>Feldtrenner</translation>
    </message>
    <message>
        <source>File name</source>
        <translation>Dateiname</translation>
    </message>
    <message>
        <source>Filename filter pattern</source>
        <translation>Dateinamen</translation>
    </message>
    <message>
        <source>Reads files as binary data and stores them as Base64.</source>
        <translation>Dateien sind Bytes, kein Text, und werden als Base64 gespeichert.</translation>
    </message>
    <message>
        <source>Files whose name begins with a dot are not read.</source>
        <translation>Dateien, deren Name mit einem Punkt beginnt, werden nicht gelesen.</translation>
    </message>
    <message>
        <source>Include filter/transformer</source>
        <translation>Für jeden Versuch filtern und transformieren</translation>
    </message>
    <message>
        <source>Directory</source>
        <translation>Ordner</translation>
    </message>
    <message>
        <source>Include all subdirectories</source>
        <translation>Auch Unterordner</translation>
    </message>
    <message>
        <source>Java date pattern for the timestamp in MSH-7 and MSH-10 of an acknowledgment.</source>
        <translation>Form der Zeit in MSH-7 und MSH-10 einer Quittung, in den Buchstaben von Java.</translation>
    </message>
    <message>
        <source>Transmission mode</source>
        <translation>Übertragungsmodus</translation>
    </message>
    <message>
        <source>Start hour</source>
        <translation>Ab Stunde</translation>
    </message>
    <message>
        <source>Start minute</source>
        <translation>Ab Minute</translation>
    </message>
    <message>
        <source>GET</source>
        <translation>GET</translation>
    </message>
    <message>
        <source>GET and DELETE send no content.</source>
        <translation>GET und DELETE senden keinen Inhalt.</translation>
    </message>
    <message>
        <source>Maximum file size</source>
        <translation>Größte Größe</translation>
    </message>
    <message>
        <source>Group delimiter</source>
        <translation>Gruppentrenner</translation>
    </message>
    <message>
        <source>Grouping column</source>
        <translation>Gruppierende Spalte</translation>
    </message>
    <message>
        <source>Applies only to the strict parser.</source>
        <translation>Hat nur für den strengen Parser eine Bedeutung.</translation>
    </message>
    <message>
        <source>Header records</source>
        <translation>Kopfzeilen</translation>
    </message>
    <message>
        <source>Headers</source>
        <translation>Header</translation>
    </message>
    <message>
        <source>Use map for headers</source>
        <translation>Header aus einer Variable</translation>
    </message>
    <message>
        <source>Hour</source>
        <translation>Stunde</translation>
    </message>
    <message>
        <source>How a batch is split: at each MSH segment, or by a script.</source>
        <translation>Wie ein Batch zerlegt wird: Eine Nachricht beginnt mit jedem MSH-Segment, oder ein Skript entscheidet.</translation>
    </message>
    <message>
        <source>The maximum number of bytes read from a connection at a time.</source>
        <translation>Wie viele Bytes auf einmal von einer Verbindung gelesen werden.</translation>
    </message>
    <message>
        <source>The number of messages processed concurrently. Above 1, message order is not guaranteed.</source>
        <translation>Wie viele Nachrichten gleichzeitig im Kanal sein dürfen. Bei mehr als 1 können sie einander überholen.</translation>
    </message>
    <message>
        <source>The maximum number of client connections in server mode.</source>
        <translation>Wie viele Gegenstellen sich mit einem Sender verbinden dürfen, der lauscht.</translation>
    </message>
    <message>
        <source>The number of queued messages held in memory. 0 uses the default.</source>
        <translation>Wie viele wartende Nachrichten im Speicher gehalten werden; 0 nimmt den Standard der Engine.</translation>
    </message>
    <message>
        <source>The number of queued messages sent concurrently. Above 1, message order is not guaranteed.</source>
        <translation>Wie viele wartende Nachrichten gleichzeitig gesendet werden. Bei mehr als 1 ist die Reihenfolge nicht garantiert.</translation>
    </message>
    <message>
        <source>How messages are delimited in the byte stream.</source>
        <translation>Woran Nachrichten im Strom der Bytes unterschieden werden.</translation>
    </message>
    <message>
        <source>The number of times a failed send is retried before the message is queued or marked as an error.</source>
        <translation>Wie oft ein fehlgeschlagenes Senden sofort wiederholt wird, bevor die Nachricht wartet oder als Fehler endet.</translation>
    </message>
    <message>
        <source>The character set of the request, and of a response that declares none. NONE omits it from the content type.</source>
        <translation>Wie Text geschrieben wird und gelesen, wenn die Antwort es nicht sagt. NONE lässt es im Inhaltstyp weg.</translation>
    </message>
    <message>
        <source>Error reading action</source>
        <translation>Wenn sie sich nicht lesen lässt</translation>
    </message>
    <message>
        <source>Error in response action</source>
        <translation>Wenn die Antwort ein Fehler ist</translation>
    </message>
    <message>
        <source>Ignore carriage returns</source>
        <translation>Carriage Returns ignorieren</translation>
    </message>
    <message>
        <source>Include batch delimiter</source>
        <translation>Batch-Trenner einschließen</translation>
    </message>
    <message>
        <source>Infer X12 delimiters</source>
        <translation>X12-Trenner erkennen</translation>
    </message>
    <message>
        <source>Interval</source>
        <translation>Intervall</translation>
    </message>
    <message>
        <source>Its return value is the response: a Response, a Status, or text.</source>
        <translation>Sein Rückgabewert ist die Antwort: eine Response, ein Status oder Text.</translation>
    </message>
    <message>
        <source>JavaScript</source>
        <translation>JavaScript</translation>
    </message>
    <message>
        <source>Thread assignment variable</source>
        <translation>Reihenfolge erhalten nach</translation>
    </message>
    <message>
        <source>Keep connection open</source>
        <translation>Verbindung offen halten</translation>
    </message>
    <message>
        <source>Minimum file size</source>
        <translation>Kleinste Größe</translation>
    </message>
    <message>
        <source>Ignore . files</source>
        <translation>Versteckte Dateien auslassen</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>Ebene</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>Lauschen (Server)</translation>
    </message>
    <message>
        <source>A server listens for connections. A client connects to a remote host and reads from it.</source>
        <translation>Lauscht auf Sender oder verbindet sich mit einem Sender und liest von ihm.</translation>
    </message>
    <message>
        <source>Local address</source>
        <translation>Lokale Adresse</translation>
    </message>
    <message>
        <source>Local port</source>
        <translation>Lokaler Port</translation>
    </message>
    <message>
        <source>Logs in to the server without an account.</source>
        <translation>Meldet sich ohne Konto am Server an.</translation>
    </message>
    <message>
        <source>Max idle time</source>
        <translation>Längste Leerlaufzeit</translation>
    </message>
    <message>
        <source>Looked up in the connector map, then in the channel map.</source>
        <translation>Wird in der Connector Map gesucht, dann in der Channel Map.</translation>
    </message>
    <message>
        <source>MLLP</source>
        <translation>MLLP</translation>
    </message>
    <message>
        <source>MSA-1 for a message that ended in an error.</source>
        <translation>MSA-1 für eine Nachricht, die als Fehler endete.</translation>
    </message>
    <message>
        <source>MSA-1 for a message that was filtered.</source>
        <translation>MSA-1 für eine Nachricht, die gefiltert wurde.</translation>
    </message>
    <message>
        <source>MSA-1 for a message that was processed.</source>
        <translation>MSA-1 für eine Nachricht, die verarbeitet wurde.</translation>
    </message>
    <message>
        <source>MSA-2 of the response must match the control ID of the sent message.</source>
        <translation>MSA-2 der Antwort muss die Control Id der gesendeten Nachricht sein.</translation>
    </message>
    <message>
        <source>MSA-3 for a message that ended in an error.</source>
        <translation>MSA-3 für eine Nachricht, die als Fehler endete.</translation>
    </message>
    <message>
        <source>MSA-3 for a message that was filtered.</source>
        <translation>MSA-3 für eine Nachricht, die gefiltert wurde.</translation>
    </message>
    <message>
        <source>MSA-3 for a message that was processed. Omitted if empty.</source>
        <translation>MSA-3 für eine Nachricht, die verarbeitet wurde; ist es leer, wird nichts geschrieben.</translation>
    </message>
    <message>
        <source>MSH segment</source>
        <translation>MSH-Segment</translation>
    </message>
    <message>
        <source>MSH-10 of the encoded message</source>
        <translation>MSH-10 der kodierten Nachricht</translation>
    </message>
    <message>
        <source>Map variable</source>
        <translation>Map-Variable</translation>
    </message>
    <message>
        <source>Map variables to copy into the source map of the target channel.</source>
        <translation>Map-Variablen dieser Nachricht, die der Kanal in seiner Source Map findet.</translation>
    </message>
    <message>
        <source>Receives messages as binary data and stores them as Base64.</source>
        <translation>Nachrichten sind Bytes, kein Text, und werden als Base64 gespeichert.</translation>
    </message>
    <message>
        <source>Max processing threads</source>
        <translation>Verarbeitungs-Threads</translation>
    </message>
    <message>
        <source>Queues messages that are not sent immediately and retries them until they are sent.</source>
        <translation>Nachrichten, die nicht gleich gesendet werden, warten in einer Warteschlange und werden versucht, bis es gelingt.</translation>
    </message>
    <message>
        <source>Method</source>
        <translation>Methode</translation>
    </message>
    <message>
        <source>Milliseconds from the beginning of one poll to the next.</source>
        <translation>Millisekunden vom Beginn einer Abfrage bis zur nächsten.</translation>
    </message>
    <message>
        <source>Milliseconds that a connection stays open without a message; 0 never closes it.</source>
        <translation>Millisekunden, die eine Verbindung ohne Nachricht offen bleibt; 0 schließt sie nie.</translation>
    </message>
    <message>
        <source>The minimum time since the file was last modified, in milliseconds.</source>
        <translation>Millisekunden, die eine Datei unverändert gewesen sein muss.</translation>
    </message>
    <message>
        <source>Milliseconds to wait before retrying a failed message.</source>
        <translation>Millisekunden bis zum nächsten Versuch einer fehlgeschlagenen Nachricht.</translation>
    </message>
    <message>
        <source>Milliseconds to wait before reconnecting.</source>
        <translation>Millisekunden bis zum nächsten Verbinden.</translation>
    </message>
    <message>
        <source>The connect and read timeout in milliseconds. 0 means no timeout.</source>
        <translation>Millisekunden, die auf eine Verbindung gewartet wird und in jeder Pause des Servers. 0 wartet unbegrenzt.</translation>
    </message>
    <message>
        <source>The timeout in milliseconds for connecting, sending and receiving the response. 0 means no timeout.</source>
        <translation>Millisekunden, die auf die Gegenstelle gewartet wird: beim Verbinden, beim Abnehmen der Nachricht, beim Antworten. 0 wartet unbegrenzt.</translation>
    </message>
    <message>
        <source>Milliseconds to wait for the server.</source>
        <translation>Millisekunden, die auf den Server gewartet wird.</translation>
    </message>
    <message>
        <source>Minute</source>
        <translation>Minute</translation>
    </message>
    <message>
        <source>Missing directories are created.</source>
        <translation>Fehlende Ordner werden angelegt.</translation>
    </message>
    <message>
        <source>Missing directories are created. Leave empty to use the file&apos;s current directory.</source>
        <translation>Fehlende Ordner werden angelegt. Leer: der Ordner, in dem sie liegt.</translation>
    </message>
    <message>
        <source>Mode</source>
        <translation>Modus</translation>
    </message>
    <message>
        <source>Max connections</source>
        <translation>Höchstzahl der Verbindungen</translation>
    </message>
    <message>
        <source>Error move-to directory</source>
        <translation>Fehlerhafte verschieben nach</translation>
    </message>
    <message>
        <source>Move</source>
        <translation>Verschieben</translation>
    </message>
    <message>
        <source>Move-to directory</source>
        <translation>Verschieben nach</translation>
    </message>
    <message>
        <source>Multipart</source>
        <translation>Multipart</translation>
    </message>
    <message>
        <source>Error if file exists</source>
        <translation>Vorhandene Dateien nie anrühren</translation>
    </message>
    <message>
        <source>Move-to file name</source>
        <translation>Neuer Name</translation>
    </message>
    <message>
        <source>Error move-to file name</source>
        <translation>Neuer Name fehlerhafter</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keine</translation>
    </message>
    <message>
        <source>Not supported. A channel that requires this setting can&apos;t be deployed.</source>
        <translation>Nicht unterstützt: Ein Kanal, der es braucht, wird beim Bereitstellen abgelehnt.</translation>
    </message>
    <message>
        <source>Numbered rows</source>
        <translation>Nummerierte Zeilen</translation>
    </message>
    <message>
        <source>MSH-15 ACK accept</source>
        <translation>MSH-15 befolgen</translation>
    </message>
    <message>
        <source>The hour of the daily poll, in local time.</source>
        <translation>Der täglichen Abfrage, in Ortszeit.</translation>
    </message>
    <message>
        <source>The minute of the daily poll.</source>
        <translation>Der täglichen Abfrage.</translation>
    </message>
    <message>
        <source>If off, the response to the last message is returned.</source>
        <translation>Aus: antwortet mit der Antwort der letzten Nachricht.</translation>
    </message>
    <message>
        <source>If off, the connection is closed after one message.</source>
        <translation>Aus: schließt sie nach einer Nachricht.</translation>
    </message>
    <message>
        <source>If off, the operating system chooses the local address and port.</source>
        <translation>Aus: Das Betriebssystem wählt Adresse und Port, von denen aus es sich verbindet.</translation>
    </message>
    <message>
        <source>If off, a new connection is opened for each file.</source>
        <translation>Aus: meldet sich für jede Datei an.</translation>
    </message>
    <message>
        <source>If off, a new connection is opened for each message.</source>
        <translation>Aus: öffnet für jede Nachricht eine Verbindung.</translation>
    </message>
    <message>
        <source>If off, a response timeout is an error. If on, a message may be sent twice when only its response was lost.</source>
        <translation>Aus: Es ist ein Fehler. An: Eine Nachricht kann zweimal gesendet werden, wenn die Gegenstelle sie abgenommen hat und nur die Antwort verloren ging.</translation>
    </message>
    <message>
        <source>If off, the MIME types are a comma-separated list of prefixes.</source>
        <translation>Aus: eine Liste mit Kommas, womit die Typen beginnen.</translation>
    </message>
    <message>
        <source>If off, a queued message keeps the content and settings it had when it was queued.</source>
        <translation>Aus: Eine wartende Nachricht wird genau so gesendet, wie sie beim Einreihen aufgebaut wurde.</translation>
    </message>
    <message>
        <source>If off, files above the maximum size are skipped.</source>
        <translation>Aus: Nur Dateien bis zur größten Größe werden gelesen.</translation>
    </message>
    <message>
        <source>If off, polls only during the active hours. A range that crosses midnight belongs to the day on which it starts.</source>
        <translation>Aus: nur in den aktiven Stunden. Sie dürfen über Mitternacht reichen und gehören dann zu dem Tag, an dem sie beginnen.</translation>
    </message>
    <message>
        <source>Date</source>
        <translation>Datum</translation>
    </message>
    <message>
        <source>Polling is skipped on other days.</source>
        <translation>An anderen Tagen wird nicht abgefragt.</translation>
    </message>
    <message>
        <source>If on, only failed messages are queued. If off, all messages are queued.</source>
        <translation>An: Nur was fehlschlägt, kommt in die Warteschlange. Aus: Alles geht durch die Warteschlange.</translation>
    </message>
    <message>
        <source>Once a day</source>
        <translation>Einmal am Tag</translation>
    </message>
    <message>
        <source>The width of each column in characters, for fixed-width records. Leave empty for delimited columns.</source>
        <translation>Je Spalte eine Anzahl Zeichen, für Datensätze fester Breite. Leer: Spalten haben Trenner.</translation>
    </message>
    <message>
        <source>Sort files by</source>
        <translation>Reihenfolge</translation>
    </message>
    <message>
        <source>Original control ID</source>
        <translation>Ursprüngliche Control Id</translation>
    </message>
    <message>
        <source>Basic TCP</source>
        <translation>Basic TCP</translation>
    </message>
    <message>
        <source>PATCH</source>
        <translation>PATCH</translation>
    </message>
    <message>
        <source>POST</source>
        <translation>POST</translation>
    </message>
    <message>
        <source>PUT</source>
        <translation>PUT</translation>
    </message>
    <message>
        <source>Parse field repetitions</source>
        <translation>Feldwiederholungen zerlegen</translation>
    </message>
    <message>
        <source>Parse subcomponents</source>
        <translation>Subkomponenten zerlegen</translation>
    </message>
    <message>
        <source>Passive mode</source>
        <translation>Passiver Modus</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Poll once on start</source>
        <translation>Beim Start abfragen</translation>
    </message>
    <message>
        <source>Schedule type</source>
        <translation>Abfrage</translation>
    </message>
    <message>
        <source>Polls as soon as the channel starts, then follows the schedule.</source>
        <translation>Fragt ab, sobald der Kanal startet, und von da an nach Zeitplan.</translation>
    </message>
    <message>
        <source>Proxy address</source>
        <translation>Proxy-Adresse</translation>
    </message>
    <message>
        <source>Proxy port</source>
        <translation>Proxy-Port</translation>
    </message>
    <message>
        <source>Reattach attachments</source>
        <translation>Anhänge wieder einsetzen</translation>
    </message>
    <message>
        <source>Query parameters</source>
        <translation>Query-Parameter</translation>
    </message>
    <message>
        <source>Use map for query parameters</source>
        <translation>Query-Parameter aus einer Variable</translation>
    </message>
    <message>
        <source>Queue buffer size</source>
        <translation>Warteschlangenpuffer</translation>
    </message>
    <message>
        <source>Queue messages</source>
        <translation>Nachrichten einreihen</translation>
    </message>
    <message>
        <source>Queue threads</source>
        <translation>Warteschlangen-Threads</translation>
    </message>
    <message>
        <source>Queue on response timeout</source>
        <translation>Ohne Antwort einreihen</translation>
    </message>
    <message>
        <source>Quote escape token</source>
        <translation>Escape für Anführungszeichen</translation>
    </message>
    <message>
        <source>Quote token</source>
        <translation>Anführungszeichen</translation>
    </message>
    <message>
        <source>Also reads files in subdirectories, recursively.</source>
        <translation>Liest auch die Ordner in diesem Ordner und die darin.</translation>
    </message>
    <message>
        <source>Receive timeout</source>
        <translation>Empfangs-Timeout</translation>
    </message>
    <message>
        <source>Record</source>
        <translation>Datensatz</translation>
    </message>
    <message>
        <source>Record delimiter</source>
        <translation>Datensatztrenner</translation>
    </message>
    <message>
        <source>Regular expression</source>
        <translation>Regulärer Ausdruck</translation>
    </message>
    <message>
        <source>Rejected ACK code</source>
        <translation>ACK-Code bei Ablehnung</translation>
    </message>
    <message>
        <source>Rejected ACK codes</source>
        <translation>ACK-Codes für Ablehnung</translation>
    </message>
    <message>
        <source>Rejected ACK message</source>
        <translation>ACK-Text bei Ablehnung</translation>
    </message>
    <message>
        <source>Remote address</source>
        <translation>Entfernte Adresse</translation>
    </message>
    <message>
        <source>Remote port</source>
        <translation>Entfernter Port</translation>
    </message>
    <message>
        <source>Removes namespace declarations from an inbound message. Prefixes are kept.</source>
        <translation>Entfernt Namensraum-Deklarationen aus einer eingehenden Nachricht. Präfixe bleiben.</translation>
    </message>
    <message>
        <source>Replies with one of these codes mean an error at the receiver.</source>
        <translation>Antworten mit einem dieser Codes bedeuten einen Fehler beim Empfänger.</translation>
    </message>
    <message>
        <source>Replies with one of these codes mean the receiver rejected the message.</source>
        <translation>Antworten mit einem dieser Codes bedeuten, dass der Empfänger die Nachricht abgelehnt hat.</translation>
    </message>
    <message>
        <source>Replies with one of these codes, separated by commas, mean the message was sent.</source>
        <translation>Antworten mit einem dieser Codes, durch Kommas getrennt, bedeuten, dass die Nachricht gesendet ist.</translation>
    </message>
    <message>
        <source>Respond on</source>
        <translation>Antworten über</translation>
    </message>
    <message>
        <source>Response</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Response address</source>
        <translation>Antwortadresse</translation>
    </message>
    <message>
        <source>Response as XML</source>
        <translation>Antwort als XML</translation>
    </message>
    <message>
        <source>Response port</source>
        <translation>Antwortport</translation>
    </message>
    <message>
        <source>Response timeout</source>
        <translation>Antwort-Timeout</translation>
    </message>
    <message>
        <source>Responses of these types are encoded as Base64.</source>
        <translation>Antworten dieser Typen werden zu Base64.</translation>
    </message>
    <message>
        <source>Returns a string, a RawMessage, or a list of them. Return nothing if there are no messages.</source>
        <translation>Gibt die Nachrichten einer Abfrage zurück: einen Text, eine RawMessage oder eine Liste davon; nichts für keine.</translation>
    </message>
    <message>
        <source>Returns the next message of the batch, or nothing at its end.</source>
        <translation>Gibt die nächste Nachricht des Batches zurück, am Ende nichts.</translation>
    </message>
    <message>
        <source>Rotate queue</source>
        <translation>Warteschlange rotieren</translation>
    </message>
    <message>
        <source>Runs the destination&apos;s filter and transformer in the queue before each attempt.</source>
        <translation>Führt Filter und Transformer des Ziels in der Warteschlange aus, bei jedem Versuch.</translation>
    </message>
    <message>
        <source>Same connection</source>
        <translation>Dieselbe Verbindung</translation>
    </message>
    <message>
        <source>New connection on message recovery</source>
        <translation>Dieselbe Verbindung; eine neue für wiederhergestellte Nachrichten</translation>
    </message>
    <message>
        <source>Sends credentials when the server requests them.</source>
        <translation>Weist sich aus, wenn der Server fragt.</translation>
    </message>
    <message>
        <source>Script</source>
        <translation>Skript</translation>
    </message>
    <message>
        <source>Seconds, minutes, hours, day of month, month, day of week and an optional year.</source>
        <translation>Sekunden, Minuten, Stunden, Tag des Monats, Monat, Wochentag und, falls gewünscht, Jahr.</translation>
    </message>
    <message>
        <source>Segment delimiter</source>
        <translation>Segmenttrenner</translation>
    </message>
    <message>
        <source>Sent with the request. Content-Encoding: gzip compresses the content.</source>
        <translation>Werden mit der Anfrage gesendet. Content-Encoding: gzip komprimiert den Inhalt.</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>The number of records to skip at the beginning of a batch.</source>
        <translation>So viele Datensätze am Anfang eines Batches gehören zu keiner Nachricht.</translation>
    </message>
    <message>
        <source>Message metadata</source>
        <translation>Source-Map-Variablen</translation>
    </message>
    <message>
        <source>Split batch by</source>
        <translation>Batch teilen nach</translation>
    </message>
    <message>
        <source>Process batch</source>
        <translation>Batches teilen</translation>
    </message>
    <message>
        <source>Start bytes</source>
        <translation>Startbytes</translation>
    </message>
    <message>
        <source>Strip namespaces</source>
        <translation>Namensräume entfernen</translation>
    </message>
    <message>
        <source>Subelement delimiter</source>
        <translation>Subelementtrenner</translation>
    </message>
    <message>
        <source>Successful ACK code</source>
        <translation>ACK-Code bei Erfolg</translation>
    </message>
    <message>
        <source>Successful ACK codes</source>
        <translation>ACK-Codes für Erfolg</translation>
    </message>
    <message>
        <source>Successful ACK message</source>
        <translation>ACK-Text bei Erfolg</translation>
    </message>
    <message>
        <source>Parse multipart</source>
        <translation>Multipart-Antworten zerlegen</translation>
    </message>
    <message>
        <source>Treats the filename filter pattern as a regular expression.</source>
        <translation>Nimmt die Dateinamen als regulären Ausdruck.</translation>
    </message>
    <message>
        <source>Template</source>
        <translation>Vorlage</translation>
    </message>
    <message>
        <source>Includes the status line and headers of the response in the XML.</source>
        <translation>Das XML enthält die Statuszeile und die Header der Antwort.</translation>
    </message>
    <message>
        <source>The character set is appended unless one is specified.</source>
        <translation>Der Zeichensatz wird ergänzt, wo keiner steht.</translation>
    </message>
    <message>
        <source>Decodes the content from Base64 before sending it.</source>
        <translation>Der Inhalt ist Base64; gesendet werden seine Bytes.</translation>
    </message>
    <message>
        <source>The content is sent as a file in a multipart/form-data body.</source>
        <translation>Der Inhalt wird als Datei in einem Rumpf vom Typ multipart/form-data gesendet.</translation>
    </message>
    <message>
        <source>Includes the delimiter at the end of the preceding message. If off, it is discarded.</source>
        <translation>Der Trenner ist das Ende der Nachricht davor. Aus: Er gehört zu keiner Nachricht.</translation>
    </message>
    <message>
        <source>Element names for the columns, in order. Unnamed columns are column1, column2 and so on.</source>
        <translation>Die Elemente der Spalten der Reihe nach; Spalten ohne Namen heißen column1, column2 und so weiter.</translation>
    </message>
    <message>
        <source>Names the record elements row1, row2 and so on.</source>
        <translation>Die Elemente der Datensätze heißen row1, row2 und so weiter.</translation>
    </message>
    <message>
        <source>Writes to a temporary file and renames it when complete. Always overwrites; never appends.</source>
        <translation>Die Datei erhält ihren Namen, wenn sie vollständig ist, so liest niemand eine halbe. Ersetzt, hängt nie an.</translation>
    </message>
    <message>
        <source>The ID of the target channel. If none is selected, the message is discarded.</source>
        <translation>Die Id des Kanals, der die Nachricht erhält; none verwirft sie.</translation>
    </message>
    <message>
        <source>The host to send messages to.</source>
        <translation>Der Rechner, der die Nachrichten erhält.</translation>
    </message>
    <message>
        <source>The host to send responses to.</source>
        <translation>Der Rechner, der die Antworten annimmt.</translation>
    </message>
    <message>
        <source>The host to connect to and read from.</source>
        <translation>Der Rechner, mit dem es sich verbindet und von dem es liest.</translation>
    </message>
    <message>
        <source>Marks the message as sent once the remote host has received it, without waiting for a response.</source>
        <translation>Die Nachricht gilt als gesendet, wenn der Rechner der Gegenstelle sie abgenommen hat.</translation>
    </message>
    <message>
        <source>The username for authentication.</source>
        <translation>Der Name beim Server.</translation>
    </message>
    <message>
        <source>The day of the month on which to poll. Months without this day are skipped.</source>
        <translation>Der einzige Tag des Monats, an dem abgefragt wird. Monate ohne ihn entfallen.</translation>
    </message>
    <message>
        <source>The password for authentication.</source>
        <translation>Das Passwort beim Server.</translation>
    </message>
    <message>
        <source>The port on that host.</source>
        <translation>Der Port, auf dem er lauscht.</translation>
    </message>
    <message>
        <source>The port responses are sent to.</source>
        <translation>Der Port, an den Antworten gesendet werden.</translation>
    </message>
    <message>
        <source>The port senders connect to.</source>
        <translation>Der Port, mit dem sich Sender verbinden.</translation>
    </message>
    <message>
        <source>The port to connect to.</source>
        <translation>Der Port, mit dem es sich verbindet.</translation>
    </message>
    <message>
        <source>The host name or address of the proxy server.</source>
        <translation>Der Rechner des Proxys.</translation>
    </message>
    <message>
        <source>Sends the request through a proxy server.</source>
        <translation>Die Anfrage geht an einen Proxy, der sie weiterleitet.</translation>
    </message>
    <message>
        <source>The request body.</source>
        <translation>Der Rumpf der Anfrage.</translation>
    </message>
    <message>
        <source>The response is wrapped in an &lt;HttpResponse&gt; element.</source>
        <translation>Die Antwort wird in ein Element &lt;HttpResponse&gt; gehüllt.</translation>
    </message>
    <message>
        <source>The response transformer&apos;s inbound data type decides whether the peer accepted the message.</source>
        <translation>Der eingehende Datentyp des Antwort-Transformers entscheidet, ob die Gegenstelle die Nachricht angenommen hat.</translation>
    </message>
    <message>
        <source>Sending fails if the file already exists.</source>
        <translation>Das Senden schlägt fehl, wenn es schon eine Datei dieses Namens gibt.</translation>
    </message>
    <message>
        <source>MSH-15 of the message determines when an acknowledgment is sent: AL always, NE never, ER on error or rejection, SU on success.</source>
        <translation>Die Quittungsart des Absenders entscheidet, ob geantwortet wird: AL immer, NE nie, ER nur bei Fehlern und Ablehnungen, SU nur bei Erfolg.</translation>
    </message>
    <message>
        <source>The server chooses the port for the data connection.</source>
        <translation>Der Server nennt den Port für die Daten.</translation>
    </message>
    <message>
        <source>Decodes the template from Base64 before sending it.</source>
        <translation>Die Vorlage ist Base64; gesendet werden ihre Bytes.</translation>
    </message>
    <message>
        <source>Decodes the template from Base64 before writing it.</source>
        <translation>Die Vorlage ist Base64; geschrieben werden ihre Bytes.</translation>
    </message>
    <message>
        <source>The name of the map variable.</source>
        <translation>Der Name der Variable.</translation>
    </message>
    <message>
        <source>Local file</source>
        <translation>Dieser Rechner</translation>
    </message>
    <message>
        <source>Retry interval</source>
        <translation>Zeit zwischen Versuchen</translation>
    </message>
    <message>
        <source>Reconnect interval</source>
        <translation>Zeit zwischen Verbindungen</translation>
    </message>
    <message>
        <source>File age</source>
        <translation>Zeit seit der letzten Änderung</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>Timeout</translation>
    </message>
    <message>
        <source>End hour</source>
        <translation>Bis Stunde</translation>
    </message>
    <message>
        <source>End minute</source>
        <translation>Bis Minute</translation>
    </message>
    <message>
        <source>Queue only on failure</source>
        <translation>Vor dem Einreihen einmal versuchen</translation>
    </message>
    <message>
        <source>Two consecutive quotes in a quoted value represent one quote. If off, the quote escape token is used.</source>
        <translation>Zwei Anführungszeichen in einem Wert in Anführungszeichen bedeuten eines. Aus: Vor einem Anführungszeichen steht das Escape.</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Use proxy server</source>
        <translation>Proxy verwenden</translation>
    </message>
    <message>
        <source>Use strict parser</source>
        <translation>Strengen Parser verwenden</translation>
    </message>
    <message>
        <source>Use strict validation</source>
        <translation>Streng validieren</translation>
    </message>
    <message>
        <source>Username</source>
        <translation>Benutzername</translation>
    </message>
    <message>
        <source>Uses the encrypted form of the protocol.</source>
        <translation>Verwendet die verschlüsselte Form des Protokolls.</translation>
    </message>
    <message>
        <source>Usually contains a variable, such as ${message.messageId}.hl7.</source>
        <translation>Enthält meist eine Variable, etwa ${message.messageId}.hl7.</translation>
    </message>
    <message>
        <source>Uses the XML encoding of the HL7 standard, with groups and named data types.</source>
        <translation>Verwendet die XML-Kodierung des HL7-Standards mit Gruppen und benannten Datentypen.</translation>
    </message>
    <message>
        <source>Validate in strict parser</source>
        <translation>Im strengen Parser validieren</translation>
    </message>
    <message>
        <source>Validate response</source>
        <translation>Antwort validieren</translation>
    </message>
    <message>
        <source>Headers variable</source>
        <translation>Variable mit Headern</translation>
    </message>
    <message>
        <source>Parameters variable</source>
        <translation>Variable mit Parametern</translation>
    </message>
    <message>
        <source>Check file age</source>
        <translation>Warten, bis sie vollständig ist</translation>
    </message>
    <message>
        <source>The action for a file that cannot be read or converted to a message.</source>
        <translation>Was mit einer Datei geschieht, die sich nicht lesen oder zu keiner Nachricht machen lässt.</translation>
    </message>
    <message>
        <source>The action for a processed file. A file that is left in place is read again at the next poll.</source>
        <translation>Was mit einer verarbeiteten Datei geschieht. Bleibt sie liegen, liest die nächste Abfrage sie wieder.</translation>
    </message>
    <message>
        <source>The action for a file whose message gets an error response.</source>
        <translation>Was mit einer Datei geschieht, deren Nachricht mit einem Fehler beantwortet wird.</translation>
    </message>
    <message>
        <source>The characters that escape a quote within a quoted value.</source>
        <translation>Was vor einem Anführungszeichen in einem Wert in Anführungszeichen steht.</translation>
    </message>
    <message>
        <source>The characters that end a record. Escapes such as \n and 0x1E are supported.</source>
        <translation>Was einen Datensatz beendet. Escapes wie \n und 0x1E werden verstanden.</translation>
    </message>
    <message>
        <source>The characters that end a segment of an inbound message. Escapes such as \r, \n and 0x0D are supported.</source>
        <translation>Was ein Segment einer eingehenden Nachricht beendet. Escapes wie \r, \n und 0x0D werden verstanden.</translation>
    </message>
    <message>
        <source>The characters that end each segment of a generated acknowledgment.</source>
        <translation>Was jedes Segment einer erzeugten Quittung beendet.</translation>
    </message>
    <message>
        <source>The response returned to the sender: a predefined choice, a destination (d1, d2 …), or any response map key.</source>
        <translation>Was an den Absender zurückgeht: eine der festen Möglichkeiten, ein Ziel (d1, d2 …) oder ein beliebiger Schlüssel der Response Map.</translation>
    </message>
    <message>
        <source>The content to send between the start and end bytes.</source>
        <translation>Was gesendet wird, zwischen Start- und Endbytes des Rahmens.</translation>
    </message>
    <message>
        <source>The characters written after each segment of an outbound message.</source>
        <translation>Was nach jedem Segment einer ausgehenden Nachricht geschrieben wird.</translation>
    </message>
    <message>
        <source>The content to write.</source>
        <translation>Was geschrieben wird.</translation>
    </message>
    <message>
        <source>How a batch is split into messages.</source>
        <translation>Was von einem Batch eine eigene Nachricht wird.</translation>
    </message>
    <message>
        <source>The characters that separate columns. Escapes such as \t and 0x1F are supported.</source>
        <translation>Was Spalten trennt. Escapes wie \t und 0x1F werden verstanden.</translation>
    </message>
    <message>
        <source>The characters that separate elements. Escapes such as \n and 0x1E are supported.</source>
        <translation>Was Elemente trennt. Escapes wie \n und 0x1E werden verstanden.</translation>
    </message>
    <message>
        <source>The characters that separate subelements. Escapes such as \n and 0x1E are supported.</source>
        <translation>Was die Teile eines Elements trennt. Escapes wie \n und 0x1E werden verstanden.</translation>
    </message>
    <message>
        <source>The characters that enclose a value containing a delimiter.</source>
        <translation>Was um einen Wert steht, der einen Trenner enthält.</translation>
    </message>
    <message>
        <source>The characters that precede a field.</source>
        <translation>Was vor einem Feld steht.</translation>
    </message>
    <message>
        <source>The characters that precede a segment.</source>
        <translation>Was vor einem Segment steht.</translation>
    </message>
    <message>
        <source>The characters that precede a transaction.</source>
        <translation>Was vor einer Transaktion steht.</translation>
    </message>
    <message>
        <source>The content to send to the target channel.</source>
        <translation>Was der Kanal erhält.</translation>
    </message>
    <message>
        <source>Postprocessor</source>
        <translation>Postprocessor</translation>
    </message>
    <message>
        <source>When to poll for messages. Polls never overlap.</source>
        <translation>Wann nach Nachrichten gesehen wird. Eine Abfrage endet, bevor die nächste beginnt.</translation>
    </message>
    <message>
        <source>When the active hours begin, in local time.</source>
        <translation>Wann die aktiven Stunden beginnen, in Ortszeit.</translation>
    </message>
    <message>
        <source>When the active hours begin.</source>
        <translation>Wann die aktiven Stunden beginnen.</translation>
    </message>
    <message>
        <source>When the active hours end.</source>
        <translation>Wann die aktiven Stunden enden.</translation>
    </message>
    <message>
        <source>The address to listen on. 0.0.0.0 accepts connections on all interfaces, 127.0.0.1 only from this computer.</source>
        <translation>Wo er lauscht. 0.0.0.0 nimmt Verbindungen auf allen Adressen an, 127.0.0.1 nur von diesem Rechner.</translation>
    </message>
    <message>
        <source>The source of the control ID that the response must match.</source>
        <translation>Woher die Control Id kommt, die die Antwort nennen muss.</translation>
    </message>
    <message>
        <source>The directory to read files from.</source>
        <translation>Wo die Dateien liegen.</translation>
    </message>
    <message>
        <source>The request URL, starting with http:// or https://.</source>
        <translation>Wohin die Anfrage geht, http:// oder https://.</translation>
    </message>
    <message>
        <source>Where the response is sent.</source>
        <translation>Worüber die Antwort gesendet wird.</translation>
    </message>
    <message>
        <source>The files to read: comma-separated patterns with * and ?, or a regular expression that matches the whole name.</source>
        <translation>Welche Dateien gelesen werden: Namen mit * und ?, durch Kommas getrennt, oder ein regulärer Ausdruck für ganze Namen.</translation>
    </message>
    <message>
        <source>The order in which files are processed, ascending.</source>
        <translation>Die Reihenfolge, in der Dateien verarbeitet werden, aufsteigend.</translation>
    </message>
    <message>
        <source>Include metadata</source>
        <translation>Mit Status und Headern</translation>
    </message>
    <message>
        <source>Preemptive</source>
        <translation>Ohne Aufforderung</translation>
    </message>
    <message>
        <source>Create temp file</source>
        <translation>Erst in eine temporäre Datei schreiben</translation>
    </message>
    <message>
        <source>XPath query</source>
        <translation>XPath-Abfrage</translation>
    </message>
    <message>
        <source>To</source>
        <translation>An</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>Milliseconds to wait for data. A connection that is kept open may be idle for longer between messages. 0 means no timeout.</source>
        <translation>Wartezeit auf Daten in Millisekunden. Eine offen gehaltene Verbindung darf zwischen Nachrichten länger ruhen. 0 bedeutet kein Zeitlimit.</translation>
    </message>
    <message>
        <source>SQL</source>
        <translation>SQL</translation>
    </message>
    <message>
        <source>The query. A script must return a result set or a list of maps.</source>
        <translation>Die Abfrage. Ein Skript muss ein ResultSet oder eine Liste von Maps zurückgeben.</translation>
    </message>
    <message>
        <source>Post-process SQL</source>
        <translation>SQL zur Nachbearbeitung</translation>
    </message>
    <message>
        <source>Marks rows as read, even if their message was filtered or failed. SQL can use ${column}, and a script resultMap.</source>
        <translation>Markiert Zeilen als gelesen, auch wenn ihre Nachricht gefiltert wurde oder fehlschlug. SQL kann ${column} verwenden, ein Skript resultMap.</translation>
    </message>
    <message>
        <source>Aggregate results</source>
        <translation>Ergebnisse bündeln</translation>
    </message>
    <message>
        <source>Puts all rows of a poll into one message.</source>
        <translation>Fasst alle Zeilen einer Abfrage in einer Nachricht zusammen.</translation>
    </message>
    <message>
        <source>Cache results</source>
        <translation>Ergebnisse puffern</translation>
    </message>
    <message>
        <source>Keeps a small result in memory. A large one always goes to an encrypted temporary file.</source>
        <translation>Hält ein kleines Ergebnis im Speicher. Ein großes wird immer in eine verschlüsselte temporäre Datei geschrieben.</translation>
    </message>
    <message>
        <source>Reuses the connection for the next poll.</source>
        <translation>Verwendet die Verbindung für die nächste Abfrage wieder.</translation>
    </message>
    <message>
        <source>Run post-process SQL</source>
        <translation>Nachbearbeitung</translation>
    </message>
    <message>
        <source>When to run the statement that marks rows as read.</source>
        <translation>Wann die Anweisung ausgeführt wird, die Zeilen als gelesen markiert.</translation>
    </message>
    <message>
        <source>Never</source>
        <translation>Nie</translation>
    </message>
    <message>
        <source>After each message</source>
        <translation>Nach jeder Nachricht</translation>
    </message>
    <message>
        <source>Once after all messages</source>
        <translation>Einmal nach allen Nachrichten</translation>
    </message>
    <message>
        <source>Retries on error</source>
        <translation>Wiederholungen bei Fehler</translation>
    </message>
    <message>
        <source>How often a failed statement is repeated.</source>
        <translation>Wie oft eine fehlgeschlagene Anweisung wiederholt wird.</translation>
    </message>
    <message>
        <source>The time before a failed query is repeated.</source>
        <translation>Die Zeit, bis eine fehlgeschlagene Abfrage wiederholt wird.</translation>
    </message>
    <message>
        <source>Fetch size</source>
        <translation>Abrufgröße</translation>
    </message>
    <message>
        <source>The number of rows to load into memory at a time.</source>
        <translation>Die Anzahl der Zeilen, die auf einmal in den Speicher geladen werden.</translation>
    </message>
    <message>
        <source>Driver</source>
        <translation>Treiber</translation>
    </message>
    <message>
        <source>The class of the JDBC driver. For most databases, the URL selects a built-in driver instead.</source>
        <translation>Die Klasse des JDBC-Treibers. Für die meisten Datenbanken wählt die URL stattdessen einen integrierten Treiber.</translation>
    </message>
    <message>
        <source>The JDBC URL, such as jdbc:postgresql://host:5432/name.</source>
        <translation>Die JDBC-URL, zum Beispiel jdbc:postgresql://host:5432/name.</translation>
    </message>
    <message>
        <source>The database user.</source>
        <translation>Der Datenbankbenutzer.</translation>
    </message>
    <message>
        <source>The password of the database user.</source>
        <translation>Das Passwort des Datenbankbenutzers.</translation>
    </message>
    <message>
        <source>Use JavaScript</source>
        <translation>JavaScript verwenden</translation>
    </message>
    <message>
        <source>Runs JavaScript instead of SQL. The script opens its own connection.</source>
        <translation>Führt JavaScript statt SQL aus. Das Skript öffnet seine eigene Verbindung.</translation>
    </message>
    <message>
        <source>Replaces the URL with the pattern for the selected driver.</source>
        <translation>Ersetzt die URL durch das Muster für den gewählten Treiber.</translation>
    </message>
    <message>
        <source>Replaces the statement with one for a table of the database.</source>
        <translation>Ersetzt die Anweisung durch eine für eine Tabelle der Datenbank.</translation>
    </message>
    <message>
        <source>Generate SELECT</source>
        <translation>SELECT erzeugen</translation>
    </message>
    <message>
        <source>Generate INSERT</source>
        <translation>INSERT erzeugen</translation>
    </message>
    <message>
        <source>Runs for each message. In SQL, each ${variable} is a bound value, so do not put it in quotes.</source>
        <translation>Wird für jede Nachricht ausgeführt. In SQL ist jede ${variable} ein gebundener Wert und darf nicht in Anführungszeichen stehen.</translation>
    </message>
    <message>
        <source>Select a table.</source>
        <translation>Wählen Sie eine Tabelle.</translation>
    </message>
    <message>
        <source>Select the columns.</source>
        <translation>Wählen Sie die Spalten.</translation>
    </message>
    <message>
        <source>Kept for OIE. It has no effect in Millrace.</source>
        <translation>Bleibt für OIE erhalten. In Millrace ohne Wirkung.</translation>
    </message>
    <message>
        <source>The size of P-DATA-TF packets. Values above 1024 are bytes.</source>
        <translation>Die Größe der P-DATA-TF-Pakete. Werte über 1024 sind Bytes.</translation>
    </message>
    <message>
        <source>0 lets the system choose. Values above 1024 are bytes.</source>
        <translation>Bei 0 entscheidet das System. Werte über 1024 sind Bytes.</translation>
    </message>
    <message>
        <source>How long to wait for the peer to close the connection.</source>
        <translation>Wie lange darauf gewartet wird, dass die Gegenstelle die Verbindung schließt.</translation>
    </message>
    <message>
        <source>Sends a command and its data in the same P-DATA-TF packet.</source>
        <translation>Sendet einen Befehl und seine Daten im selben P-DATA-TF-Paket.</translation>
    </message>
    <message>
        <source>Application entity</source>
        <translation>Application Entity</translation>
    </message>
    <message>
        <source>If set, associations that call another title are rejected.</source>
        <translation>Falls gesetzt, werden Verbindungen an einen anderen Titel abgelehnt.</translation>
    </message>
    <message>
        <source>Socket close delay after A-ABORT (ms)</source>
        <translation>Schließverzögerung nach A-ABORT (ms)</translation>
    </message>
    <message>
        <source>A-RELEASE-RP timeout (s)</source>
        <translation>A-RELEASE-RP-Zeitlimit (s)</translation>
    </message>
    <message>
        <source>ASSOCIATE-RQ timeout (ms)</source>
        <translation>ASSOCIATE-RQ-Zeitlimit (ms)</translation>
    </message>
    <message>
        <source>How long a new connection may be silent. As in OIE, 5 means five seconds.</source>
        <translation>Wie lange eine neue Verbindung schweigen darf. Wie in OIE bedeutet 5 fünf Sekunden.</translation>
    </message>
    <message>
        <source>DIMSE-RQ timeout (ms)</source>
        <translation>DIMSE-RQ-Zeitlimit (ms)</translation>
    </message>
    <message>
        <source>How long an association may be idle. As in OIE, 60 means one minute.</source>
        <translation>Wie lange eine Verbindung untätig sein darf. Wie in OIE bedeutet 60 eine Minute.</translation>
    </message>
    <message>
        <source>DIMSE-RSP interval period (s)</source>
        <translation>DIMSE-RSP-Prüfintervall (s)</translation>
    </message>
    <message>
        <source>DIMSE-RSP delay</source>
        <translation>DIMSE-RSP-Verzögerung</translation>
    </message>
    <message>
        <source>Milliseconds to wait before confirming an object.</source>
        <translation>Wartezeit in Millisekunden, bevor ein Objekt bestätigt wird.</translation>
    </message>
    <message>
        <source>Pack PDV</source>
        <translation>PDV packen</translation>
    </message>
    <message>
        <source>Max PDU length sent (KB)</source>
        <translation>Max. PDU-Länge beim Senden (KB)</translation>
    </message>
    <message>
        <source>Max PDU length received (KB)</source>
        <translation>Max. PDU-Länge beim Empfang (KB)</translation>
    </message>
    <message>
        <source>Max async operations</source>
        <translation>Max. asynchrone Operationen</translation>
    </message>
    <message>
        <source>Accept explicit VR big endian</source>
        <translation>Explicit VR Big Endian annehmen</translation>
    </message>
    <message>
        <source>Also accepts this retired transfer syntax.</source>
        <translation>Nimmt auch diese veraltete Transfersyntax an.</translation>
    </message>
    <message>
        <source>Transcoder buffer size (KB)</source>
        <translation>Transcoder-Puffer (KB)</translation>
    </message>
    <message>
        <source>Only accept default transfer syntax</source>
        <translation>Nur Standard-Transfersyntax annehmen</translation>
    </message>
    <message>
        <source>Accepts only implicit VR little endian.</source>
        <translation>Nimmt nur Implicit VR Little Endian an.</translation>
    </message>
    <message>
        <source>Store received objects in directory</source>
        <translation>Verzeichnis für empfangene Objekte</translation>
    </message>
    <message>
        <source>Only uncompressed pixel data</source>
        <translation>Nur unkomprimierte Pixeldaten</translation>
    </message>
    <message>
        <source>Rejects compressed transfer syntaxes.</source>
        <translation>Lehnt komprimierte Transfersyntaxen ab.</translation>
    </message>
    <message>
        <source>Receive socket buffer size (KB)</source>
        <translation>Socket-Empfangspuffer (KB)</translation>
    </message>
    <message>
        <source>Send socket buffer size (KB)</source>
        <translation>Socket-Sendepuffer (KB)</translation>
    </message>
    <message>
        <source>TCP delay</source>
        <translation>TCP-Verzögerung</translation>
    </message>
    <message>
        <source>Remote host</source>
        <translation>Entfernter Host</translation>
    </message>
    <message>
        <source>The host name or address of the DICOM server.</source>
        <translation>Hostname oder Adresse des DICOM-Servers.</translation>
    </message>
    <message>
        <source>Remote application entity</source>
        <translation>Entfernte Application Entity</translation>
    </message>
    <message>
        <source>The called title. The default is DCMRCV.</source>
        <translation>Der gerufene Titel. Standard ist DCMRCV.</translation>
    </message>
    <message>
        <source>Local host</source>
        <translation>Lokaler Host</translation>
    </message>
    <message>
        <source>The local address of the connection.</source>
        <translation>Die lokale Adresse der Verbindung.</translation>
    </message>
    <message>
        <source>The port on the local host at which storage commitment reports are accepted.</source>
        <translation>Der Port des lokalen Hosts, an dem Storage-Commitment-Berichte angenommen werden.</translation>
    </message>
    <message>
        <source>Local application entity</source>
        <translation>Lokale Application Entity</translation>
    </message>
    <message>
        <source>The calling title. The default is DCMSND.</source>
        <translation>Der rufende Titel. Standard ist DCMSND.</translation>
    </message>
    <message>
        <source>A DICOM file as Base64.</source>
        <translation>Eine DICOM-Datei als Base64.</translation>
    </message>
    <message>
        <source>Timeout A-ASSOCIATE-AC</source>
        <translation>A-ASSOCIATE-AC-Zeitlimit</translation>
    </message>
    <message>
        <source>Milliseconds to wait for the association. 0 means no timeout.</source>
        <translation>Wartezeit auf die Annahme in Millisekunden. 0 bedeutet kein Zeitlimit.</translation>
    </message>
    <message>
        <source>TCP connection timeout</source>
        <translation>TCP-Verbindungs-Zeitlimit</translation>
    </message>
    <message>
        <source>Milliseconds to wait for the connection. 0 means no timeout.</source>
        <translation>Wartezeit auf die Verbindung in Millisekunden. 0 bedeutet kein Zeitlimit.</translation>
    </message>
    <message>
        <source>Priority</source>
        <translation>Priorität</translation>
    </message>
    <message>
        <source>The priority of the C-STORE request.</source>
        <translation>Die Priorität der C-STORE-Anfrage.</translation>
    </message>
    <message>
        <source>High</source>
        <translation>Hoch</translation>
    </message>
    <message>
        <source>Medium</source>
        <translation>Mittel</translation>
    </message>
    <message>
        <source>Low</source>
        <translation>Niedrig</translation>
    </message>
    <message>
        <source>Pass code</source>
        <translation>Passcode</translation>
    </message>
    <message>
        <source>Seconds to wait for the association to end. 0 means no timeout.</source>
        <translation>Wartezeit auf das Verbindungsende in Sekunden. 0 bedeutet kein Zeitlimit.</translation>
    </message>
    <message>
        <source>DIMSE-RSP timeout (s)</source>
        <translation>DIMSE-RSP-Zeitlimit (s)</translation>
    </message>
    <message>
        <source>Seconds to wait for a response or report. 0 means no timeout.</source>
        <translation>Wartezeit auf eine Antwort oder einen Bericht in Sekunden. 0 bedeutet kein Zeitlimit.</translation>
    </message>
    <message>
        <source>Shutdown delay (ms)</source>
        <translation>Verzögerung beim Beenden (ms)</translation>
    </message>
    <message>
        <source>Request storage commitment</source>
        <translation>Storage Commitment anfordern</translation>
    </message>
    <message>
        <source>A message counts as sent only once the server has committed to keeping it.</source>
        <translation>Eine Nachricht gilt erst als gesendet, wenn der Server ihre Aufbewahrung zugesagt hat.</translation>
    </message>
    <message>
        <source>Default presentation syntax</source>
        <translation>Standard-Präsentationssyntax</translation>
    </message>
    <message>
        <source>Offers implicit VR little endian in a separate presentation context.</source>
        <translation>Bietet Implicit VR Little Endian in einem eigenen Präsentationskontext an.</translation>
    </message>
    <message>
        <source>Request positive user identity response</source>
        <translation>Bestätigung der Identität anfordern</translation>
    </message>
    <message>
        <source>Sends nothing unless the server confirms the user.</source>
        <translation>Sendet nur, wenn der Server den Benutzer bestätigt.</translation>
    </message>
    <message>
        <source>Key password</source>
        <translation>Schlüsselpasswort</translation>
    </message>
    <message>
        <source>Needed if the key has another password than the keystore.</source>
        <translation>Nötig, wenn der Schlüssel ein anderes Passwort hat als der Keystore.</translation>
    </message>
    <message>
        <source>Keystore</source>
        <translation>Keystore</translation>
    </message>
    <message>
        <source>A JKS, PKCS #12 or PEM file with the local certificate and its key.</source>
        <translation>Eine JKS-, PKCS-#12- oder PEM-Datei mit dem lokalen Zertifikat und seinem Schlüssel.</translation>
    </message>
    <message>
        <source>Keystore password</source>
        <translation>Keystore-Passwort</translation>
    </message>
    <message>
        <source>The password of that file.</source>
        <translation>Das Passwort dieser Datei.</translation>
    </message>
    <message>
        <source>Client authentication TLS</source>
        <translation>TLS-Client-Authentifizierung</translation>
    </message>
    <message>
        <source>Requires a trusted certificate on incoming connections.</source>
        <translation>Verlangt bei eingehenden Verbindungen ein vertrauenswürdiges Zertifikat.</translation>
    </message>
    <message>
        <source>Accept SSL v2 TLS handshake</source>
        <translation>SSL-v2-Handshake annehmen</translation>
    </message>
    <message>
        <source>TLS with keystore</source>
        <translation>TLS mit Keystore</translation>
    </message>
    <message>
        <source>Every choice but No TLS uses TLS 1.2 or later with current ciphers.</source>
        <translation>Jede Auswahl außer „Kein TLS“ verwendet TLS 1.2 oder neuer mit aktuellen Verfahren.</translation>
    </message>
    <message>
        <source>No TLS</source>
        <translation>Kein TLS</translation>
    </message>
    <message>
        <source>AES</source>
        <translation>AES</translation>
    </message>
    <message>
        <source>3DES</source>
        <translation>3DES</translation>
    </message>
    <message>
        <source>Without</source>
        <translation>Ohne</translation>
    </message>
    <message>
        <source>Trust store</source>
        <translation>Truststore</translation>
    </message>
    <message>
        <source>A JKS, PKCS #12 or PEM file with the trusted certificates.</source>
        <translation>Eine JKS-, PKCS-#12- oder PEM-Datei mit den vertrauenswürdigen Zertifikaten.</translation>
    </message>
    <message>
        <source>Trust store password</source>
        <translation>Truststore-Passwort</translation>
    </message>
    <message>
        <source>An @page rule in the template overrides this.</source>
        <translation>Eine @page-Regel in der Vorlage hat Vorrang.</translation>
    </message>
    <message>
        <source>An existing file of this name is replaced.</source>
        <translation>Eine vorhandene Datei dieses Namens wird ersetzt.</translation>
    </message>
    <message>
        <source>Document type</source>
        <translation>Dokumenttyp</translation>
    </message>
    <message>
        <source>The format that the template is converted to.</source>
        <translation>Das Format, in das die Vorlage umgewandelt wird.</translation>
    </message>
    <message>
        <source>PDF</source>
        <translation>PDF</translation>
    </message>
    <message>
        <source>RTF</source>
        <translation>RTF</translation>
    </message>
    <message>
        <source>Encrypted</source>
        <translation>Verschlüsselt</translation>
    </message>
    <message>
        <source>Protects a PDF with a password. RTF cannot be encrypted.</source>
        <translation>Schützt ein PDF mit einem Passwort. RTF lässt sich nicht verschlüsseln.</translation>
    </message>
    <message>
        <source>Output</source>
        <translation>Ausgabe</translation>
    </message>
    <message>
        <source>For an attachment, the response is its token.</source>
        <translation>Bei einem Anhang ist die Antwort sein Token.</translation>
    </message>
    <message>
        <source>Attachment</source>
        <translation>Anhang</translation>
    </message>
    <message>
        <source>Both</source>
        <translation>Beides</translation>
    </message>
    <message>
        <source>The password that opens the PDF.</source>
        <translation>Das Passwort zum Öffnen des PDFs.</translation>
    </message>
    <message>
        <source>Page width</source>
        <translation>Seitenbreite</translation>
    </message>
    <message>
        <source>Page height</source>
        <translation>Seitenhöhe</translation>
    </message>
    <message>
        <source>Page unit</source>
        <translation>Maßeinheit</translation>
    </message>
    <message>
        <source>Letter is 8.5 by 11 inches, and A4 is 210 by 297 millimeters.</source>
        <translation>Letter misst 8.5 × 11 Zoll, A4 210 × 297 Millimeter.</translation>
    </message>
    <message>
        <source>Inches</source>
        <translation>Zoll</translation>
    </message>
    <message>
        <source>Millimeters</source>
        <translation>Millimeter</translation>
    </message>
    <message>
        <source>Twips</source>
        <translation>Twips</translation>
    </message>
    <message>
        <source>HTML template</source>
        <translation>HTML-Vorlage</translation>
    </message>
    <message>
        <source>Must be well-formed XML. Insert text with ${XmlUtil.encode($name)}.</source>
        <translation>Muss wohlgeformtes XML sein. Text wird mit ${XmlUtil.encode($name)} eingefügt.</translation>
    </message>
    <message>
        <source>Checks that files can be created in the directory.</source>
        <translation>Prüft, ob sich im Verzeichnis Dateien anlegen lassen.</translation>
    </message>
    <message>
        <source>Trust this host key only if the server&apos;s administrator confirms its fingerprint.</source>
        <translation>Vertrauen Sie diesem Hostschlüssel nur, wenn der Administrator des Servers den Fingerabdruck bestätigt.</translation>
    </message>
    <message>
        <source>Trust Host Key</source>
        <translation>Hostschlüssel vertrauen</translation>
    </message>
    <message>
        <source>Initial commands</source>
        <translation>Anfangsbefehle</translation>
    </message>
    <message>
        <source>FTP commands that are sent before each operation. The server may refuse them.</source>
        <translation>FTP-Befehle, die vor jedem Vorgang gesendet werden. Der Server darf sie ablehnen.</translation>
    </message>
    <message>
        <source>Password authentication</source>
        <translation>Anmeldung mit Passwort</translation>
    </message>
    <message>
        <source>Logs in with the password.</source>
        <translation>Meldet sich mit dem Passwort an.</translation>
    </message>
    <message>
        <source>Public key authentication</source>
        <translation>Anmeldung mit Schlüssel</translation>
    </message>
    <message>
        <source>Logs in with a private key.</source>
        <translation>Meldet sich mit einem privaten Schlüssel an.</translation>
    </message>
    <message>
        <source>Private key file</source>
        <translation>Datei des privaten Schlüssels</translation>
    </message>
    <message>
        <source>A key in OpenSSH or PEM format.</source>
        <translation>Ein Schlüssel im OpenSSH- oder PEM-Format.</translation>
    </message>
    <message>
        <source>Passphrase</source>
        <translation>Passphrase</translation>
    </message>
    <message>
        <source>Leave empty if the key is not encrypted.</source>
        <translation>Leer lassen, wenn der Schlüssel nicht verschlüsselt ist.</translation>
    </message>
    <message>
        <source>Host key checking</source>
        <translation>Hostschlüssel prüfen</translation>
    </message>
    <message>
        <source>Yes accepts only known keys, and Ask also records the first key of a new server. No lets anyone impersonate the server.</source>
        <translation>„Ja“ akzeptiert nur bekannte Schlüssel, „Fragen“ speichert auch den ersten Schlüssel eines neuen Servers. Bei „Nein“ kann sich jeder als der Server ausgeben.</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>Ask</source>
        <translation>Fragen</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Nein</translation>
    </message>
    <message>
        <source>Known hosts file</source>
        <translation>Datei der bekannten Hosts</translation>
    </message>
    <message>
        <source>Host keys in OpenSSH format. Leave empty to use the workspace&apos;s file.</source>
        <translation>Hostschlüssel im OpenSSH-Format. Leer lassen, um die Datei des Arbeitsbereichs zu verwenden.</translation>
    </message>
    <message>
        <source>Configuration options</source>
        <translation>Konfigurationsoptionen</translation>
    </message>
    <message>
        <source>SSH options, such as kex, server_host_key or PreferredAuthentications.</source>
        <translation>SSH-Optionen wie kex, server_host_key oder PreferredAuthentications.</translation>
    </message>
    <message>
        <source>Use default credential provider chain</source>
        <translation>Standardquellen für Zugangsdaten verwenden</translation>
    </message>
    <message>
        <source>If the username and password are empty, uses the AWS credentials of this computer.</source>
        <translation>Verwendet die AWS-Zugangsdaten dieses Computers, wenn Benutzername und Passwort leer sind.</translation>
    </message>
    <message>
        <source>Use temporary credentials</source>
        <translation>Temporäre Zugangsdaten verwenden</translation>
    </message>
    <message>
        <source>Requests a session from the AWS Security Token Service.</source>
        <translation>Fordert eine Sitzung beim AWS Security Token Service an.</translation>
    </message>
    <message>
        <source>Duration (seconds)</source>
        <translation>Dauer (Sekunden)</translation>
    </message>
    <message>
        <source>How long temporary credentials are valid, from 900 to 129600 seconds.</source>
        <translation>Wie lange temporäre Zugangsdaten gelten, von 900 bis 129600 Sekunden.</translation>
    </message>
    <message>
        <source>Region</source>
        <translation>Region</translation>
    </message>
    <message>
        <source>The AWS region of the bucket.</source>
        <translation>Die AWS-Region des Buckets.</translation>
    </message>
    <message>
        <source>Custom HTTP headers</source>
        <translation>Eigene HTTP-Header</translation>
    </message>
    <message>
        <source>Metadata for written objects. Names that start with x-amz- are sent unchanged.</source>
        <translation>Metadaten für geschriebene Objekte. Namen, die mit x-amz- beginnen, werden unverändert gesendet.</translation>
    </message>
    <message>
        <source>SMB v2.0.2</source>
        <translation>SMB v2.0.2</translation>
    </message>
    <message>
        <source>SMB v2.1</source>
        <translation>SMB v2.1</translation>
    </message>
    <message>
        <source>SMB v3.0</source>
        <translation>SMB v3.0</translation>
    </message>
    <message>
        <source>SMB v3.0.2</source>
        <translation>SMB v3.0.2</translation>
    </message>
    <message>
        <source>SMB v3.1.1</source>
        <translation>SMB v3.1.1</translation>
    </message>
    <message>
        <source>SMB minimum version</source>
        <translation>Niedrigste SMB-Version</translation>
    </message>
    <message>
        <source>The oldest protocol version to accept.</source>
        <translation>Die älteste akzeptierte Protokollversion.</translation>
    </message>
    <message>
        <source>SMB maximum version</source>
        <translation>Höchste SMB-Version</translation>
    </message>
    <message>
        <source>The newest protocol version to offer.</source>
        <translation>Die neueste angebotene Protokollversion.</translation>
    </message>
    <message>
        <source>FTP</source>
        <translation>FTP</translation>
    </message>
    <message>
        <source>SFTP</source>
        <translation>SFTP</translation>
    </message>
    <message>
        <source>Amazon S3</source>
        <translation>Amazon S3</translation>
    </message>
    <message>
        <source>SMB</source>
        <translation>SMB</translation>
    </message>
    <message>
        <source>WebDAV</source>
        <translation>WebDAV</translation>
    </message>
    <message>
        <source>The account on the server, or the access key ID for Amazon S3.</source>
        <translation>Das Konto auf dem Server oder die Zugriffsschlüssel-ID für Amazon S3.</translation>
    </message>
    <message>
        <source>The account&apos;s password, or the secret access key for Amazon S3.</source>
        <translation>Das Passwort des Kontos oder der geheime Zugriffsschlüssel für Amazon S3.</translation>
    </message>
    <message>
        <source>Message content</source>
        <translation>Nachrichteninhalt</translation>
    </message>
    <message>
        <source>An XML body wraps the request in an &lt;HttpRequest&gt; element.</source>
        <translation>Als XML wird die Anfrage in ein &lt;HttpRequest&gt;-Element eingebettet.</translation>
    </message>
    <message>
        <source>Plain body</source>
        <translation>Unverändert</translation>
    </message>
    <message>
        <source>XML body</source>
        <translation>Als XML</translation>
    </message>
    <message>
        <source>Includes the URL, parameters and headers of the request in the XML.</source>
        <translation>Nimmt URL, Parameter und Header der Anfrage in das XML auf.</translation>
    </message>
    <message>
        <source>Requests of these types are encoded as Base64.</source>
        <translation>Anfragen dieser Typen werden als Base64 kodiert.</translation>
    </message>
    <message>
        <source>Response content type</source>
        <translation>Inhaltstyp der Antwort</translation>
    </message>
    <message>
        <source>Response status code</source>
        <translation>Statuscode der Antwort</translation>
    </message>
    <message>
        <source>If this gives no number, the status is 200, or 500 for an error response.</source>
        <translation>Ergibt dies keine Zahl, ist der Status 200, bei einer Fehlerantwort 500.</translation>
    </message>
    <message>
        <source>Response headers</source>
        <translation>Header der Antwort</translation>
    </message>
    <message>
        <source>Sent with the response to each message.</source>
        <translation>Werden mit der Antwort auf jede Nachricht gesendet.</translation>
    </message>
    <message>
        <source>The character set of responses. Requests declare their own.</source>
        <translation>Der Zeichensatz der Antworten. Anfragen geben ihren eigenen an.</translation>
    </message>
    <message>
        <source>Base context path</source>
        <translation>Basispfad</translation>
    </message>
    <message>
        <source>Requests outside this path get status 404.</source>
        <translation>Anfragen außerhalb dieses Pfads erhalten den Status 404.</translation>
    </message>
    <message>
        <source>Milliseconds for which a connection may be idle. 0 means no timeout.</source>
        <translation>Millisekunden, die eine Verbindung untätig sein darf. 0 bedeutet kein Zeitlimit.</translation>
    </message>
    <message>
        <source>Static resources</source>
        <translation>Statische Ressourcen</translation>
    </message>
    <message>
        <source>Texts and files that answer GET requests without creating a message.</source>
        <translation>Texte und Dateien, die GET-Anfragen beantworten, ohne eine Nachricht zu erzeugen.</translation>
    </message>
    <message>
        <source>Context path</source>
        <translation>Pfad</translation>
    </message>
    <message>
        <source>Resource type</source>
        <translation>Ressourcentyp</translation>
    </message>
    <message>
        <source>Custom</source>
        <translation>Benutzerdefiniert</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Realm</source>
        <translation>Bereich (Realm)</translation>
    </message>
    <message>
        <source>Tells clients which credentials to use.</source>
        <translation>Teilt Clients mit, welche Zugangsdaten gelten.</translation>
    </message>
    <message>
        <source>Credentials</source>
        <translation>Zugangsdaten</translation>
    </message>
    <message>
        <source>The users who may send requests.</source>
        <translation>Die Benutzer, die Anfragen senden dürfen.</translation>
    </message>
    <message>
        <source>Use map for credentials</source>
        <translation>Map für Zugangsdaten verwenden</translation>
    </message>
    <message>
        <source>Reads the users from a global variable that maps usernames to passwords.</source>
        <translation>Liest die Benutzer aus einer globalen Variablen, die Benutzernamen Passwörter zuordnet.</translation>
    </message>
    <message>
        <source>Credentials variable</source>
        <translation>Variable für Zugangsdaten</translation>
    </message>
    <message>
        <source>Algorithms</source>
        <translation>Algorithmen</translation>
    </message>
    <message>
        <source>The digest algorithms that clients may use.</source>
        <translation>Die Digest-Algorithmen, die Clients verwenden dürfen.</translation>
    </message>
    <message>
        <source>MD5</source>
        <translation>MD5</translation>
    </message>
    <message>
        <source>MD5-sess</source>
        <translation>MD5-sess</translation>
    </message>
    <message>
        <source>QOP modes</source>
        <translation>QOP-Modi</translation>
    </message>
    <message>
        <source>The qualities of protection that clients may use. Only auth-int covers the body.</source>
        <translation>Die Schutzstufen, die Clients verwenden dürfen. Nur auth-int schützt den Inhalt.</translation>
    </message>
    <message>
        <source>auth</source>
        <translation>auth</translation>
    </message>
    <message>
        <source>auth-int</source>
        <translation>auth-int</translation>
    </message>
    <message>
        <source>Opaque</source>
        <translation>Opaque-Wert</translation>
    </message>
    <message>
        <source>A value that clients must return unchanged.</source>
        <translation>Ein Wert, den Clients unverändert zurückgeben müssen.</translation>
    </message>
    <message>
        <source>Accepts a request by returning true or AuthenticationResult.Success().</source>
        <translation>Nimmt eine Anfrage an, indem es true oder AuthenticationResult.Success() zurückgibt.</translation>
    </message>
    <message>
        <source>Token location</source>
        <translation>Ort des Tokens</translation>
    </message>
    <message>
        <source>Where clients put the access token.</source>
        <translation>Wo Clients das Zugriffstoken übergeben.</translation>
    </message>
    <message>
        <source>Request header</source>
        <translation>Header der Anfrage</translation>
    </message>
    <message>
        <source>Query parameter</source>
        <translation>Abfrageparameter</translation>
    </message>
    <message>
        <source>Token name</source>
        <translation>Name des Tokens</translation>
    </message>
    <message>
        <source>The name of that header or parameter.</source>
        <translation>Der Name dieses Headers oder Parameters.</translation>
    </message>
    <message>
        <source>Verification URL</source>
        <translation>Prüf-URL</translation>
    </message>
    <message>
        <source>Receives the token in a GET request, and accepts it with a 2xx status.</source>
        <translation>Erhält das Token in einer GET-Anfrage und bestätigt es mit einem 2xx-Status.</translation>
    </message>
    <message>
        <source>Requests without valid credentials get status 401 and create no message.</source>
        <translation>Anfragen ohne gültige Zugangsdaten erhalten den Status 401 und erzeugen keine Nachricht.</translation>
    </message>
    <message>
        <source>OAuth 2.0 token verification</source>
        <translation>OAuth-2.0-Tokenprüfung</translation>
    </message>
    <message>
        <source>Connects with these settings, without sending a message.</source>
        <translation>Verbindet sich mit diesen Einstellungen, ohne eine Nachricht zu senden.</translation>
    </message>
    <message>
        <source>SMTP host</source>
        <translation>SMTP-Host</translation>
    </message>
    <message>
        <source>The host name or address of the mail server.</source>
        <translation>Hostname oder Adresse des Mailservers.</translation>
    </message>
    <message>
        <source>SMTP port</source>
        <translation>SMTP-Port</translation>
    </message>
    <message>
        <source>Usually 25, 587 for STARTTLS or 465 for SSL.</source>
        <translation>Üblich sind 25, 587 für STARTTLS oder 465 für SSL.</translation>
    </message>
    <message>
        <source>The local port of the connection. 0 means any.</source>
        <translation>Der lokale Port der Verbindung. 0 bedeutet beliebig.</translation>
    </message>
    <message>
        <source>Encryption</source>
        <translation>Verschlüsselung</translation>
    </message>
    <message>
        <source>With STARTTLS or SSL, nothing is sent unless the connection is encrypted.</source>
        <translation>Mit STARTTLS oder SSL wird nur über eine verschlüsselte Verbindung gesendet.</translation>
    </message>
    <message>
        <source>STARTTLS</source>
        <translation>STARTTLS</translation>
    </message>
    <message>
        <source>SSL</source>
        <translation>SSL</translation>
    </message>
    <message>
        <source>Logs in to the mail server.</source>
        <translation>Meldet sich am Mailserver an.</translation>
    </message>
    <message>
        <source>The recipients, separated by commas.</source>
        <translation>Die Empfänger, durch Kommas getrennt.</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>The address of the sender.</source>
        <translation>Die Adresse des Absenders.</translation>
    </message>
    <message>
        <source>Cc</source>
        <translation>Cc</translation>
    </message>
    <message>
        <source>The recipients of copies.</source>
        <translation>Die Empfänger von Kopien.</translation>
    </message>
    <message>
        <source>Bcc</source>
        <translation>Bcc</translation>
    </message>
    <message>
        <source>Recipients that the others do not see.</source>
        <translation>Empfänger, die für die anderen nicht sichtbar sind.</translation>
    </message>
    <message>
        <source>Reply to</source>
        <translation>Antwort an</translation>
    </message>
    <message>
        <source>The addresses that replies go to.</source>
        <translation>Die Adressen, an die Antworten gehen.</translation>
    </message>
    <message>
        <source>Further headers of the email.</source>
        <translation>Weitere Header der E-Mail.</translation>
    </message>
    <message>
        <source>Subject</source>
        <translation>Betreff</translation>
    </message>
    <message>
        <source>The subject of the email.</source>
        <translation>Der Betreff der E-Mail.</translation>
    </message>
    <message>
        <source>HTML body</source>
        <translation>HTML-Text</translation>
    </message>
    <message>
        <source>Sends the body as HTML instead of plain text.</source>
        <translation>Sendet den Text als HTML statt als reinen Text.</translation>
    </message>
    <message>
        <source>The body of the email.</source>
        <translation>Der Text der E-Mail.</translation>
    </message>
    <message>
        <source>Attachments</source>
        <translation>Anhänge</translation>
    </message>
    <message>
        <source>The content is text for text types and application/xml, and otherwise Base64.</source>
        <translation>Der Inhalt ist bei Texttypen und application/xml Text, sonst Base64.</translation>
    </message>
    <message>
        <source>MIME type</source>
        <translation>MIME-Typ</translation>
    </message>
    <message>
        <source>Attachments variable</source>
        <translation>Variable für Anhänge</translation>
    </message>
    <message>
        <source>Use list for attachments</source>
        <translation>Liste für Anhänge verwenden</translation>
    </message>
    <message>
        <source>Reads the attachments from a map variable that holds a list of AttachmentEntry objects.</source>
        <translation>Liest die Anhänge aus einer Map-Variablen mit einer Liste von AttachmentEntry-Objekten.</translation>
    </message>
    <message>
        <source>Sends a short fixed text to the addresses in To.</source>
        <translation>Sendet einen kurzen festen Text an die Adressen unter „An“.</translation>
    </message>
    <message>
        <source>A client connects to the remote host. A server listens on the local port and sends each message to all connected clients.</source>
        <translation>Ein Client verbindet sich mit der Gegenstelle. Ein Server wartet am lokalen Port und sendet jede Nachricht an alle verbundenen Clients.</translation>
    </message>
    <message>
        <source>The address to listen on in server mode, or to connect from if the local binding is overridden.</source>
        <translation>Die Adresse des Servers oder, bei festgelegter lokaler Bindung, die Absenderadresse.</translation>
    </message>
    <message>
        <source>The port to listen on in server mode, or to connect from if the local binding is overridden. For a client, 0 selects a free port.</source>
        <translation>Der Port des Servers oder, bei festgelegter lokaler Bindung, der Absenderport. Für einen Client wählt 0 einen freien Port.</translation>
    </message>
    <message>
        <source>Use TLS</source>
        <translation>TLS verwenden</translation>
    </message>
    <message>
        <source>Encrypts every connection. OIE needs the SSL Manager plugin to load a channel that has this on.</source>
        <translation>Verschlüsselt jede Verbindung. OIE braucht das Plugin SSL Manager, um einen solchen Kanal zu laden.</translation>
    </message>
    <message>
        <source>Local certificate</source>
        <translation>Eigenes Zertifikat</translation>
    </message>
    <message>
        <source>The alias of an entry with a private key on the Certificates page. A client needs one only for mutual TLS.</source>
        <translation>Der Alias eines Eintrags mit privatem Schlüssel auf der Seite Zertifikate. Ein Client braucht ihn nur für gegenseitiges TLS.</translation>
    </message>
    <message>
        <source>Client certificate</source>
        <translation>Client-Zertifikat</translation>
    </message>
    <message>
        <source>When listening, whether clients must present a trusted certificate.</source>
        <translation>Ob Clients bei eingehenden Verbindungen ein vertrauenswürdiges Zertifikat vorlegen müssen.</translation>
    </message>
    <message>
        <source>Not requested</source>
        <translation>Nicht angefordert</translation>
    </message>
    <message>
        <source>Requested</source>
        <translation>Angefordert</translation>
    </message>
    <message>
        <source>Required</source>
        <translation>Erforderlich</translation>
    </message>
    <message>
        <source>Trusted certificates</source>
        <translation>Vertrauenswürdige Zertifikate</translation>
    </message>
    <message>
        <source>The aliases of authorities or peers on the Certificates page.</source>
        <translation>Die Aliasse von Zertifizierungsstellen oder Gegenstellen auf der Seite Zertifikate.</translation>
    </message>
    <message>
        <source>Trust system authorities</source>
        <translation>System-CAs vertrauen</translation>
    </message>
    <message>
        <source>Also accepts certificates from the authorities that the operating system trusts.</source>
        <translation>Akzeptiert auch Zertifikate der Stellen, denen das Betriebssystem vertraut.</translation>
    </message>
    <message>
        <source>Verify host name</source>
        <translation>Hostnamen prüfen</translation>
    </message>
    <message>
        <source>When connecting, requires that the server&apos;s certificate names the host.</source>
        <translation>Verlangt beim Verbinden, dass das Zertifikat des Servers den Host nennt.</translation>
    </message>
    <message>
        <source>Trust all certificates</source>
        <translation>Allen Zertifikaten vertrauen</translation>
    </message>
    <message>
        <source>Lets anyone pose as the peer. Use this only for tests.</source>
        <translation>Jeder kann sich als Gegenstelle ausgeben. Nur für Tests verwenden.</translation>
    </message>
    <message>
        <source>Allow expired certificates</source>
        <translation>Abgelaufene zulassen</translation>
    </message>
    <message>
        <source>Ignores the validity period of the peer&apos;s certificates.</source>
        <translation>Ignoriert die Gültigkeitsdauer der Zertifikate der Gegenstelle.</translation>
    </message>
    <message>
        <source>Implicit FTPS</source>
        <translation>Implizites FTPS</translation>
    </message>
    <message>
        <source>For FTP, starts TLS on connecting. If off, it is negotiated with AUTH TLS.</source>
        <translation>Startet TLS bei FTP sofort beim Verbinden. Andernfalls wird es mit AUTH TLS ausgehandelt.</translation>
    </message>
    <message>
        <source>Use TLS with key stores</source>
        <translation>TLS mit Keystores</translation>
    </message>
    <message>
        <source>Encrypts every connection with the key store settings that this channel was imported with.</source>
        <translation>Verschlüsselt jede Verbindung mit den Keystore-Einstellungen, mit denen dieser Kanal importiert wurde.</translation>
    </message>
    <message>
        <source>Mutual TLS</source>
        <translation>Gegenseitiges TLS</translation>
    </message>
    <message>
        <source>Managed key store</source>
        <translation>Verwalteter Keystore</translation>
    </message>
    <message>
        <source>Uses an entry on the Certificates page instead of a file.</source>
        <translation>Verwendet einen Eintrag der Seite Zertifikate statt einer Datei.</translation>
    </message>
    <message>
        <source>Key store</source>
        <translation>Keystore</translation>
    </message>
    <message>
        <source>A PEM, PKCS #12 or JKS file.</source>
        <translation>Eine PEM-, PKCS-#12- oder JKS-Datei.</translation>
    </message>
    <message>
        <source>Key store password</source>
        <translation>Keystore-Passwort</translation>
    </message>
    <message>
        <source>Key name</source>
        <translation>Schlüsselname</translation>
    </message>
    <message>
        <source>Needed only if the file has several private keys.</source>
        <translation>Nur nötig, wenn die Datei mehrere private Schlüssel enthält.</translation>
    </message>
    <message>
        <source>Needed only if it differs from the password of the file.</source>
        <translation>Nur nötig, wenn es vom Passwort der Datei abweicht.</translation>
    </message>
    <message>
        <source>Managed trust store</source>
        <translation>Verwalteter Truststore</translation>
    </message>
    <message>
        <source>The alias of an entry on the Certificates page.</source>
        <translation>Der Alias eines Eintrags auf der Seite Zertifikate.</translation>
    </message>
    <message>
        <source>Choose an operation.</source>
        <translation>Eine Operation auswählen.</translation>
    </message>
    <message>
        <source>Replace the SOAP envelope with a new one?</source>
        <translation>Den SOAP-Envelope durch einen neuen ersetzen?</translation>
    </message>
    <message>
        <source>With optional elements</source>
        <translation>Mit optionalen Elementen</translation>
    </message>
    <message>
        <source>With required elements only</source>
        <translation>Nur mit Pflichtelementen</translation>
    </message>
    <message>
        <source>Writes a sample request for the operation.</source>
        <translation>Schreibt eine Beispielanfrage für die Operation.</translation>
    </message>
    <message>
        <source>Service class name</source>
        <translation>Dienstklasse</translation>
    </message>
    <message>
        <source>Only the default service is supported.</source>
        <translation>Nur der Standarddienst wird unterstützt.</translation>
    </message>
    <message>
        <source>Service name</source>
        <translation>Dienstname</translation>
    </message>
    <message>
        <source>The service is at /services/NAME, and its WSDL at /services/NAME?wsdl.</source>
        <translation>Der Dienst liegt unter /services/NAME, seine WSDL unter /services/NAME?wsdl.</translation>
    </message>
    <message>
        <source>Binding</source>
        <translation>Binding</translation>
    </message>
    <message>
        <source>The SOAP version that clients must use. The default is 1.1.</source>
        <translation>Die SOAP-Version, die Clients verwenden müssen. Standard ist 1.1.</translation>
    </message>
    <message>
        <source>Default</source>
        <translation>Standard</translation>
    </message>
    <message>
        <source>SOAP 1.1</source>
        <translation>SOAP 1.1</translation>
    </message>
    <message>
        <source>SOAP 1.2</source>
        <translation>SOAP 1.2</translation>
    </message>
    <message>
        <source>WSDL URL</source>
        <translation>WSDL-URL</translation>
    </message>
    <message>
        <source>The description of the service, as an http:, https: or file: URL.</source>
        <translation>Die Beschreibung des Dienstes, als URL mit http:, https: oder file:.</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Dienst</translation>
    </message>
    <message>
        <source>A name from the WSDL, written as {namespace}name.</source>
        <translation>Ein Name aus der WSDL in der Form {Namensraum}Name.</translation>
    </message>
    <message>
        <source>Port / Endpoint</source>
        <translation>Port / Endpunkt</translation>
    </message>
    <message>
        <source>Operation</source>
        <translation>Operation</translation>
    </message>
    <message>
        <source>Used only to generate the envelope.</source>
        <translation>Dient nur zum Erzeugen des Envelopes.</translation>
    </message>
    <message>
        <source>Location URI</source>
        <translation>Ziel-URI</translation>
    </message>
    <message>
        <source>Where requests are sent. If empty, the address in the WSDL is used.</source>
        <translation>Das Ziel der Anfragen. Ohne Angabe gilt die Adresse aus der WSDL.</translation>
    </message>
    <message>
        <source>Socket timeout</source>
        <translation>Socket-Zeitlimit</translation>
    </message>
    <message>
        <source>Sends Basic credentials with each request.</source>
        <translation>Sendet mit jeder Anfrage Basic-Zugangsdaten.</translation>
    </message>
    <message>
        <source>SOAP envelope</source>
        <translation>SOAP-Envelope</translation>
    </message>
    <message>
        <source>Invocation type</source>
        <translation>Aufrufart</translation>
    </message>
    <message>
        <source>A one-way call expects no envelope in response.</source>
        <translation>Ein Einwegaufruf erwartet keinen Envelope als Antwort.</translation>
    </message>
    <message>
        <source>Two-way</source>
        <translation>Mit Antwort</translation>
    </message>
    <message>
        <source>One-way</source>
        <translation>Einweg</translation>
    </message>
    <message>
        <source>HTTP headers. SOAP headers belong in the envelope.</source>
        <translation>HTTP-Header. SOAP-Header gehören in den Envelope.</translation>
    </message>
    <message>
        <source>The content is Base64. The envelope refers to it as cid:ID.</source>
        <translation>Der Inhalt ist Base64. Der Envelope verweist mit cid:ID darauf.</translation>
    </message>
    <message>
        <source>Use MTOM</source>
        <translation>MTOM verwenden</translation>
    </message>
    <message>
        <source>Sends binary attachments along with the envelope.</source>
        <translation>Sendet binäre Anhänge zusammen mit dem Envelope.</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>Reads the attachments from a map variable with a list of AttachmentEntry objects.</source>
        <translation>Liest die Anhänge aus einer Map-Variablen mit einer Liste von AttachmentEntry-Objekten.</translation>
    </message>
    <message>
        <source>SOAP action</source>
        <translation>SOAP-Aktion</translation>
    </message>
    <message>
        <source>Tells the service which operation is meant.</source>
        <translation>Teilt dem Dienst mit, welche Operation gemeint ist.</translation>
    </message>
    <message>
        <source>MySQL</source>
        <translation>MySQL</translation>
    </message>
    <message>
        <source>Oracle</source>
        <translation>Oracle</translation>
    </message>
    <message>
        <source>PostgreSQL</source>
        <translation>PostgreSQL</translation>
    </message>
    <message>
        <source>SQL Server (jTDS)</source>
        <translation>SQL Server (jTDS)</translation>
    </message>
    <message>
        <source>Microsoft SQL Server</source>
        <translation>Microsoft SQL Server</translation>
    </message>
    <message>
        <source>SQLite</source>
        <translation>SQLite</translation>
    </message>
    <message>
        <source>Post-process script</source>
        <translation>Skript zur Nachbearbeitung</translation>
    </message>
    <message>
        <source>Run post-process script</source>
        <translation>Nachbearbeitung</translation>
    </message>
    <message>
        <source>Source queue</source>
        <translation>Warteschlange der Quelle</translation>
    </message>
    <message>
        <source>If off, the response is sent after processing. If on, messages are stored, acknowledged and processed later. A generated acknowledgment then no longer reports errors, and no other response is sent.</source>
        <translation>Wenn aus, folgt die Antwort nach der Verarbeitung. Wenn an, werden Nachrichten gespeichert, quittiert und später verarbeitet. Eine erzeugte Bestätigung meldet dann keine Fehler mehr, und eine andere Antwort wird nicht gesendet.</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>Aus</translation>
    </message>
    <message>
        <source>On</source>
        <translation>An</translation>
    </message>
    <message>
        <source>The hidden value differs.</source>
        <translation>Der verborgene Wert ist verschieden.</translation>
    </message>
    <message>
        <source>Only the line endings differ.</source>
        <translation>Nur die Zeilenenden sind verschieden.</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>Code</translation>
    </message>
    <message>
        <source>Context</source>
        <translation>Kontext</translation>
    </message>
    <message>
        <source>Default value</source>
        <translation>Standardwert</translation>
    </message>
    <message>
        <source>Deploy script</source>
        <translation>Deploy-Skript</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message>
        <source>Enabled</source>
        <translation>Aktiviert</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Inbound data type</source>
        <translation>Eingehender Datentyp</translation>
    </message>
    <message>
        <source>Inbound message template</source>
        <translation>Eingehende Nachrichtenvorlage</translation>
    </message>
    <message>
        <source>Initial state</source>
        <translation>Anfangszustand</translation>
    </message>
    <message>
        <source>Mapping</source>
        <translation>Zuordnung</translation>
    </message>
    <message>
        <source>Message segment</source>
        <translation>Nachrichtensegment</translation>
    </message>
    <message>
        <source>Message storage</source>
        <translation>Nachrichtenspeicherung</translation>
    </message>
    <message>
        <source>Custom metadata</source>
        <translation>Eigene Metadaten</translation>
    </message>
    <message>
        <source>Outbound data type</source>
        <translation>Ausgehender Datentyp</translation>
    </message>
    <message>
        <source>Outbound message template</source>
        <translation>Ausgehende Nachrichtenvorlage</translation>
    </message>
    <message>
        <source>Preprocessor</source>
        <translation>Preprocessor</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>Transformer</source>
        <translation>Transformer</translation>
    </message>
    <message>
        <source>Connector type</source>
        <translation>Konnektortyp</translation>
    </message>
    <message>
        <source>Undeploy script</source>
        <translation>Undeploy-Skript</translation>
    </message>
    <message>
        <source>Variable</source>
        <translation>Variable</translation>
    </message>
    <message>
        <source>Destinations</source>
        <translation>Ziele</translation>
    </message>
    <message>
        <source>Order</source>
        <translation>Reihenfolge</translation>
    </message>
    <message>
        <source>Use JNDI</source>
        <translation>JNDI verwenden</translation>
    </message>
    <message>
        <source>Finds the broker and the destination by their JNDI names.</source>
        <translation>Findet den Broker und das Ziel über ihre JNDI-Namen.</translation>
    </message>
    <message>
        <source>Provider URL</source>
        <translation>Provider-URL</translation>
    </message>
    <message>
        <source>Initial context factory</source>
        <translation>Initial Context Factory</translation>
    </message>
    <message>
        <source>Must be org.apache.qpid.jms.jndi.JmsInitialContextFactory.</source>
        <translation>Muss org.apache.qpid.jms.jndi.JmsInitialContextFactory sein.</translation>
    </message>
    <message>
        <source>Connection factory name</source>
        <translation>Name der Connection Factory</translation>
    </message>
    <message>
        <source>Usually ConnectionFactory.</source>
        <translation>Meist ConnectionFactory.</translation>
    </message>
    <message>
        <source>Connection factory class</source>
        <translation>Klasse der Connection Factory</translation>
    </message>
    <message>
        <source>Empty for the embedded broker. For another AMQP 1.0 broker, org.apache.qpid.jms.JmsConnectionFactory.</source>
        <translation>Leer für den eingebetteten Broker. Für einen anderen AMQP-1.0-Broker org.apache.qpid.jms.JmsConnectionFactory.</translation>
    </message>
    <message>
        <source>Connection properties</source>
        <translation>Verbindungseigenschaften</translation>
    </message>
    <message>
        <source>Destination name</source>
        <translation>Zielname</translation>
    </message>
    <message>
        <source>The name of the queue or topic. With JNDI, dynamicQueues/NAME or dynamicTopics/NAME.</source>
        <translation>Der Name der Warteschlange oder des Topics. Mit JNDI dynamicQueues/NAME oder dynamicTopics/NAME.</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>Topic</translation>
    </message>
    <message>
        <source>A topic gives each message to every subscriber. A queue gives it to one consumer.</source>
        <translation>Ein Topic gibt jede Nachricht an alle Abonnenten, eine Warteschlange an einen Empfänger.</translation>
    </message>
    <message>
        <source>Client ID</source>
        <translation>Client-ID</translation>
    </message>
    <message>
        <source>Identifies the connection to the broker, and names a durable subscription.</source>
        <translation>Weist die Verbindung beim Broker aus und benennt ein dauerhaftes Abonnement.</translation>
    </message>
    <message>
        <source>The connector now uses the embedded broker.</source>
        <translation>Der Konnektor verwendet jetzt den eingebetteten Broker.</translation>
    </message>
    <message>
        <source>Clears the provider settings and the login.</source>
        <translation>Leert die Provider-Einstellungen und die Anmeldung.</translation>
    </message>
    <message>
        <source>Selector</source>
        <translation>Selektor</translation>
    </message>
    <message>
        <source>Receives only the messages whose properties meet this condition, such as ward = &apos;ICU&apos;.</source>
        <translation>Empfängt nur Nachrichten, deren Eigenschaften diese Bedingung erfüllen, etwa ward = &apos;ICU&apos;.</translation>
    </message>
    <message>
        <source>The time to wait after a failure, in milliseconds.</source>
        <translation>Die Wartezeit nach einem Fehler, in Millisekunden.</translation>
    </message>
    <message>
        <source>Durable subscription</source>
        <translation>Dauerhaftes Abonnement</translation>
    </message>
    <message>
        <source>The broker keeps messages while the channel is stopped. This needs a client ID.</source>
        <translation>Der Broker bewahrt Nachrichten auf, solange der Kanal gestoppt ist. Dafür ist eine Client-ID nötig.</translation>
    </message>
    <message>
        <source>The text of the message.</source>
        <translation>Der Text der Nachricht.</translation>
    </message>
    <message>
        <source>The name of a document type of this workspace. It determines the schema, the broker, and whether documents are guaranteed.</source>
        <translation>Der Name eines Dokumenttyps dieses Arbeitsbereichs. Er bestimmt das Schema, den Broker und ob Dokumente garantiert zugestellt werden.</translation>
    </message>
    <message>
        <source>Recipient</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>The client to deliver the document to. If empty, the document is published to all subscribers.</source>
        <translation>Der Client, dem das Dokument zugestellt wird. Ohne Angabe wird es für alle Abonnenten veröffentlicht.</translation>
    </message>
    <message>
        <source>The content of the document.</source>
        <translation>Der Inhalt des Dokuments.</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>Pfad</translation>
    </message>
    <message>
        <source>Requests for any other path get status 404.</source>
        <translation>Anfragen für jeden anderen Pfad erhalten den Status 404.</translation>
    </message>
    <message>
        <source>Always use attachments</source>
        <translation>Immer Anhänge verwenden</translation>
    </message>
    <message>
        <source>If off, a single text of up to 1 MiB becomes the content of the message. Other payloads are streamed attachments.</source>
        <translation>Wenn aus, wird ein einzelner Text bis 1 MiB zum Inhalt der Nachricht. Andere Nutzdaten werden gestreamte Anhänge.</translation>
    </message>
    <message>
        <source>Exchange profile</source>
        <translation>Austauschprofil</translation>
    </message>
    <message>
        <source>The name of an outbound AS4 profile of this workspace. It determines the partner, the security and the splitting.</source>
        <translation>Der Name eines ausgehenden AS4-Profils dieses Arbeitsbereichs. Es bestimmt den Partner, die Sicherheit und die Aufteilung.</translation>
    </message>
    <message>
        <source>Conversation ID</source>
        <translation>Konversations-ID</translation>
    </message>
    <message>
        <source>If empty, each message starts its own conversation.</source>
        <translation>Wenn leer, beginnt jede Nachricht eine eigene Konversation.</translation>
    </message>
    <message>
        <source>Message properties</source>
        <translation>Nachrichteneigenschaften</translation>
    </message>
    <message>
        <source>Sent in the AS4 header, which only TLS encrypts.</source>
        <translation>Werden im AS4-Header gesendet, den nur TLS verschlüsselt.</translation>
    </message>
    <message>
        <source>If empty, an attachment keeps its type, and text is text/plain.</source>
        <translation>Wenn leer, behält ein Anhang seinen Typ, und Text ist text/plain.</translation>
    </message>
    <message>
        <source>Names the first payload. Sent in the AS4 header, which only TLS encrypts.</source>
        <translation>Benennt den ersten Nutzdatenteil. Wird im AS4-Header gesendet, den nur TLS verschlüsselt.</translation>
    </message>
    <message>
        <source>Each streamed attachment, and each text between them, becomes one payload.</source>
        <translation>Jeder gestreamte Anhang und jeder Text dazwischen wird ein Nutzdatenteil.</translation>
    </message>
    <message>
        <source>Stream as attachment</source>
        <translation>Als Anhang streamen</translation>
    </message>
    <message>
        <source>Stores each file unchanged as an attachment, without loading it into memory. The message contains only the attachment&apos;s token.</source>
        <translation>Speichert jede Datei unverändert als Anhang, ohne sie in den Arbeitsspeicher zu laden. Die Nachricht enthält nur den Platzhalter des Anhangs.</translation>
    </message>
    <message>
        <source>Refers to message ID</source>
        <translation>Bezug auf Nachrichten-ID</translation>
    </message>
    <message>
        <source>The AS4 message that this one answers, if any.</source>
        <translation>Die AS4-Nachricht, auf die diese gegebenenfalls antwortet.</translation>
    </message>
    <message>
        <source>Part properties</source>
        <translation>Teileigenschaften</translation>
    </message>
    <message>
        <source>Describe each payload. Sent in the AS4 header, which only TLS encrypts.</source>
        <translation>Beschreiben jeden Nutzdatenteil. Werden im AS4-Header gesendet, den nur TLS verschlüsselt.</translation>
    </message>
    <message>
        <source>Property types</source>
        <translation>Eigenschaftstypen</translation>
    </message>
    <message>
        <source>The type attribute of the message or part property with this name.</source>
        <translation>Das Attribut „type“ der gleichnamigen Eigenschaft der Nachricht oder eines Nutzdatenteils.</translation>
    </message>
    <message>
        <source>At this limit, a new connection replaces one that has never sent a message and makes no progress, or else is closed.</source>
        <translation>An dieser Grenze ersetzt eine neue Verbindung eine, die noch keine Nachricht gesendet hat und nicht vorankommt, oder wird geschlossen.</translation>
    </message>
    <message>
        <source>With Default, Use authentication decides, as in OIE. The other choices always log in, as in BridgeLink.</source>
        <translation>Bei „Standard“ entscheidet wie in OIE „Anmelden“. Die anderen Optionen melden sich wie in BridgeLink immer an.</translation>
    </message>
    <message>
        <source>OAuth 2.0</source>
        <translation>OAuth 2.0</translation>
    </message>
    <message>
        <source>Token endpoint URL</source>
        <translation>URL des Token-Endpunkts</translation>
    </message>
    <message>
        <source>Where the client ID and secret are exchanged for a token.</source>
        <translation>Hier werden Client-ID und Geheimnis gegen ein Token getauscht.</translation>
    </message>
    <message>
        <source>The ID of the application at the identity provider.</source>
        <translation>Die ID der Anwendung beim Identitätsanbieter.</translation>
    </message>
    <message>
        <source>Client secret</source>
        <translation>Client-Geheimnis</translation>
    </message>
    <message>
        <source>The secret of that application.</source>
        <translation>Das Geheimnis dieser Anwendung.</translation>
    </message>
    <message>
        <source>OAuth scope</source>
        <translation>OAuth-Bereich</translation>
    </message>
    <message>
        <source>For Microsoft 365, enter https://outlook.office365.com/.default here.</source>
        <translation>Geben Sie für Microsoft 365 hier https://outlook.office365.com/.default ein.</translation>
    </message>
    <message>
        <source>Disabled</source>
        <translation>Aus</translation>
    </message>
    <message>
        <source>Soft fail</source>
        <translation>Tolerant</translation>
    </message>
    <message>
        <source>Hard fail</source>
        <translation>Streng</translation>
    </message>
    <message>
        <source>Use TLS with TLS Manager</source>
        <translation>TLS mit TLS Manager verwenden</translation>
    </message>
    <message>
        <source>Encrypts every connection with the settings of OIE&apos;s TLS Manager plugin that this channel was imported with.</source>
        <translation>Verschlüsselt jede Verbindung mit den Einstellungen des OIE-Plugins TLS Manager, mit denen dieser Kanal importiert wurde.</translation>
    </message>
    <message>
        <source>Server certificate</source>
        <translation>Serverzertifikat</translation>
    </message>
    <message>
        <source>When listening, the alias of an entry with a private key on the Certificates page.</source>
        <translation>Beim Empfangen der Alias eines Eintrags mit privatem Schlüssel auf der Seite „Zertifikate“.</translation>
    </message>
    <message>
        <source>CRL check</source>
        <translation>CRL-Prüfung</translation>
    </message>
    <message>
        <source>Looks for the peer&apos;s certificate in its authority&apos;s revocation list. Soft fail accepts the peer if that list is unavailable.</source>
        <translation>Sucht das Zertifikat der Gegenstelle in der Sperrliste seiner Zertifizierungsstelle. „Tolerant“ akzeptiert die Gegenstelle, wenn diese Liste nicht verfügbar ist.</translation>
    </message>
    <message>
        <source>OCSP check</source>
        <translation>OCSP-Prüfung</translation>
    </message>
    <message>
        <source>Asks the authority&apos;s responder about the peer&apos;s certificate. Soft fail accepts the peer if there is no answer.</source>
        <translation>Fragt den Responder der Zertifizierungsstelle nach dem Zertifikat der Gegenstelle. „Tolerant“ akzeptiert die Gegenstelle, wenn keine Antwort kommt.</translation>
    </message>
    <message>
        <source>Subject check</source>
        <translation>Inhaberprüfung</translation>
    </message>
    <message>
        <source>Accepts only certificates whose subject equals a name, or has all of its attributes.</source>
        <translation>Akzeptiert nur Zertifikate, deren Inhaber einem Namen gleicht oder alle seine Attribute hat.</translation>
    </message>
    <message>
        <source>Partial</source>
        <translation>Teilweise</translation>
    </message>
    <message>
        <source>Exact</source>
        <translation>Genau</translation>
    </message>
    <message>
        <source>Required subject</source>
        <translation>Geforderter Inhaber</translation>
    </message>
    <message>
        <source>A distinguished name, such as CN=lab,O=Clinic.</source>
        <translation>Ein Distinguished Name, etwa CN=lab,O=Clinic.</translation>
    </message>
    <message>
        <source>Default protocols</source>
        <translation>Standardprotokolle</translation>
    </message>
    <message>
        <source>Offers TLS 1.2 and 1.3.</source>
        <translation>Bietet TLS 1.2 und 1.3 an.</translation>
    </message>
    <message>
        <source>Protocols</source>
        <translation>Protokolle</translation>
    </message>
    <message>
        <source>TLSv1.2, TLSv1.3 or both.</source>
        <translation>TLSv1.2, TLSv1.3 oder beide.</translation>
    </message>
    <message>
        <source>Default cipher suites</source>
        <translation>Standard-Cipher-Suites</translation>
    </message>
    <message>
        <source>Offers the default cipher suites of OpenSSL.</source>
        <translation>Bietet die Standard-Cipher-Suites von OpenSSL an.</translation>
    </message>
    <message>
        <source>Cipher suites</source>
        <translation>Cipher-Suites</translation>
    </message>
    <message>
        <source>Their standard names, such as TLS_AES_256_GCM_SHA384.</source>
        <translation>Die Standardnamen, etwa TLS_AES_256_GCM_SHA384.</translation>
    </message>
    <message>
        <source>Use OAuth 2.0</source>
        <translation>OAuth 2.0 verwenden</translation>
    </message>
    <message>
        <source>Gets an access token with the client credentials grant, and sends it with each request.</source>
        <translation>Holt ein Zugriffstoken mit dem Verfahren Client Credentials und sendet es mit jeder Anfrage.</translation>
    </message>
    <message>
        <source>Where the client asks for its tokens.</source>
        <translation>Wo der Client seine Token anfordert.</translation>
    </message>
    <message>
        <source>Identify by</source>
        <translation>Ausweisen mit</translation>
    </message>
    <message>
        <source>How the client proves its identity. SMART Backend Services require a signed assertion.</source>
        <translation>Wie der Client seine Identität nachweist. SMART Backend Services verlangen eine signierte Assertion.</translation>
    </message>
    <message>
        <source>Secret in the header</source>
        <translation>Geheimnis im Header</translation>
    </message>
    <message>
        <source>Secret in the body</source>
        <translation>Geheimnis im Inhalt</translation>
    </message>
    <message>
        <source>Signed assertion</source>
        <translation>Signierte Assertion</translation>
    </message>
    <message>
        <source>Signing key</source>
        <translation>Signaturschlüssel</translation>
    </message>
    <message>
        <source>Key ID</source>
        <translation>Schlüssel-ID</translation>
    </message>
    <message>
        <source>The name (kid) under which the server knows the public key.</source>
        <translation>Der Name (kid), unter dem der Server den öffentlichen Schlüssel kennt.</translation>
    </message>
    <message>
        <source>The permissions to ask for, separated by spaces, such as system/Patient.write.</source>
        <translation>Die gewünschten Berechtigungen, durch Leerzeichen getrennt, etwa system/Patient.write.</translation>
    </message>
    <message>
        <source>Token parameters</source>
        <translation>Token-Parameter</translation>
    </message>
    <message>
        <source>Further parameters for the token request, such as audience or resource.</source>
        <translation>Weitere Parameter für die Token-Anfrage, etwa audience oder resource.</translation>
    </message>
    <message>
        <source>Asks for an access token, and discards it.</source>
        <translation>Fordert ein Zugriffstoken an und verwirft es.</translation>
    </message>
    <message>
        <source>The address of the broker, such as amqp://host:5672. For a cluster, write failover:(amqp://a,amqp://b).</source>
        <translation>Die Adresse des Brokers, etwa amqp://host:5672. Schreiben Sie für einen Cluster failover:(amqp://a,amqp://b).</translation>
    </message>
    <message>
        <source>For another broker, set remoteURI to its address, such as amqp://host:5672. For a cluster, write failover:(amqp://a,amqp://b).</source>
        <translation>Setzen Sie für einen anderen Broker remoteURI auf seine Adresse, etwa amqp://host:5672. Schreiben Sie für einen Cluster failover:(amqp://a,amqp://b).</translation>
    </message>
    <message>
        <source>Give up after refusals</source>
        <translation>Aufgeben nach Ablehnungen</translation>
    </message>
    <message>
        <source>A message that the receiver has refused this often fails, and later ones pass it. An outage never counts. 0 means never.</source>
        <translation>Eine Nachricht, die der Empfänger so oft abgelehnt hat, schlägt fehl, und spätere überholen sie. Ein Ausfall zählt nie. 0 bedeutet nie.</translation>
    </message>
    <message>
        <source>Statuses that are refusals</source>
        <translation>Statuscodes für Ablehnungen</translation>
    </message>
    <message>
        <source>The HTTP statuses with which the receiver refuses one message, separated by commas. All others are retried without limit.</source>
        <translation>Die HTTP-Statuscodes, mit denen der Empfänger eine einzelne Nachricht ablehnt, durch Kommas getrennt. Bei allen anderen wird unbegrenzt wiederholt.</translation>
    </message>
    <message>
        <source>Longest retry interval</source>
        <translation>Längste Wartezeit</translation>
    </message>
    <message>
        <source>The retry interval doubles up to this many milliseconds, and Retry-After is honored within them. 0 turns this off.</source>
        <translation>Die Zeit zwischen Versuchen verdoppelt sich bis zu so vielen Millisekunden, und Retry-After wird bis dahin beachtet. 0 schaltet das aus.</translation>
    </message>
    <message>
        <source>The character set of binary columns.</source>
        <translation>Der Zeichensatz binärer Spalten.</translation>
    </message>
    <message>
        <source>Insert URL template</source>
        <translation>URL-Vorlage einfügen</translation>
    </message>
    <message>
        <source>Test write</source>
        <translation>Schreiben testen</translation>
    </message>
    <message>
        <source>Request a token</source>
        <translation>Token anfordern</translation>
    </message>
    <message>
        <source>Use the embedded broker</source>
        <translation>Eingebetteten Broker verwenden</translation>
    </message>
    <message>
        <source>The character set of the external data.</source>
        <translation>Der Zeichensatz der externen Daten.</translation>
    </message>
    <message>
        <source>Test connection</source>
        <translation>Verbindung testen</translation>
    </message>
    <message>
        <source>Send test email</source>
        <translation>Test-E-Mail senden</translation>
    </message>
    <message>
        <source>Get operations</source>
        <translation>Operationen abrufen</translation>
    </message>
    <message>
        <source>Generate envelope</source>
        <translation>Envelope erzeugen</translation>
    </message>
    <message>
        <source>Added at position %1.</source>
        <translation>An Position %1 hinzugefügt.</translation>
    </message>
    <message>
        <source>Removed from position %1.</source>
        <translation>Von Position %1 entfernt.</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Ersetzen durch</translation>
    </message>
    <message>
        <source>Replace the URL with the template?</source>
        <translation>Die URL durch die Vorlage ersetzen?</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>SMB v1 (insecure)</source>
        <translation>SMB v1 (unsicher)</translation>
    </message>
    <message>
        <source>How the files are reached.</source>
        <translation>Wie die Dateien erreicht werden.</translation>
    </message>
    <message>
        <source>File exists: Error</source>
        <translation>Datei vorhanden: Fehler</translation>
    </message>
    <message>
        <source>The alias of a private key, from the certificates in Settings.</source>
        <translation>Der Alias eines privaten Schlüssels aus den Zertifikaten in den Einstellungen.</translation>
    </message>
    <message>
        <source>Days of the week</source>
        <translation>Wochentage</translation>
    </message>
    <message>
        <source>The days on which to poll.</source>
        <translation>Die Tage, an denen abgefragt wird.</translation>
    </message>
    <message>
        <source>Choose what the SOAP envelope should contain.</source>
        <translation>Den Inhalt des SOAP-Envelopes wählen.</translation>
    </message>
    <message>
        <source>Reads the WSDL and fills in the service, port, operation and SOAP action, and an empty envelope.</source>
        <translation>Liest die WSDL und trägt Dienst, Port, Operation und SOAP-Aktion ein. Füllt auch einen leeren Envelope.</translation>
    </message>
    <message>
        <source>The server&apos;s name, optionally with :port, or the bucket for Amazon S3. You can also paste a URL.</source>
        <translation>Der Name des Servers, optional mit :Port, oder der Bucket für Amazon S3. Auch eine URL lässt sich einfügen.</translation>
    </message>
    <message>
        <source>no timeout</source>
        <translation>kein Zeitlimit</translation>
    </message>
    <message>
        <source>the default</source>
        <translation>Standard</translation>
    </message>
    <message>
        <source>no limit</source>
        <translation>unbegrenzt</translation>
    </message>
    <message>
        <source>never</source>
        <translation>nie</translation>
    </message>
    <message>
        <source>off</source>
        <translation>aus</translation>
    </message>
    <message>
        <source>None: order is not kept</source>
        <translation>Keine: Reihenfolge geht verloren</translation>
    </message>
    <message>
        <source>any</source>
        <translation>beliebig</translation>
    </message>
    <message>
        <source>The sender still gets an HTTP status, which is a success by default, even if the message fails.</source>
        <translation>Der Absender erhält trotzdem einen HTTP-Status, der standardmäßig Erfolg meldet, auch wenn die Nachricht fehlschlägt.</translation>
    </message>
</context>
<context>
    <name>PropertyText</name>
    <message>
        <source>whole numbers</source>
        <translation>ganze Zahlen</translation>
    </message>
    <message>
        <source>milliseconds</source>
        <translation>Millisekunden</translation>
    </message>
    <message>
        <source>a host name or address</source>
        <translation>ein Name oder eine Adresse</translation>
    </message>
    <message>
        <source>a directory path</source>
        <translation>ein Ordnerpfad</translation>
    </message>
    <message>
        <source>on, off</source>
        <translation>ein, aus</translation>
    </message>
    <message>
        <source>a character set name</source>
        <translation>der Name eines Zeichensatzes</translation>
    </message>
    <message>
        <source>JavaScript</source>
        <translation>JavaScript</translation>
    </message>
    <message>
        <source>cron expressions</source>
        <translation>Cron-Ausdrücke</translation>
    </message>
    <message>
        <source>a channel, or none</source>
        <translation>ein Kanal oder keiner</translation>
    </message>
    <message>
        <source>days</source>
        <translation>Tage</translation>
    </message>
    <message>
        <source>names and values</source>
        <translation>Namen und Werte</translation>
    </message>
    <message>
        <source>text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>on</source>
        <translation>ein</translation>
    </message>
    <message>
        <source>off</source>
        <translation>aus</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>leer</translation>
    </message>
    <message>
        <source> ms</source>
        <translation> ms</translation>
    </message>
    <message>
        <source>a file path</source>
        <translation>ein Dateipfad</translation>
    </message>
</context>
<context>
    <name>ReadableTables</name>
    <message>
        <source>Valid FHIR %1</source>
        <translation>Gültiges FHIR: %1</translation>
    </message>
    <message>
        <source>1 problem in FHIR %1</source>
        <translation>1 Problem in FHIR %1</translation>
    </message>
    <message>
        <source>%1 problems in FHIR %2</source>
        <translation>%1 Probleme in FHIR %2</translation>
    </message>
    <message>
        <source>Observation</source>
        <translation>Beobachtung</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Units</source>
        <translation>Einheit</translation>
    </message>
    <message>
        <source>Flag</source>
        <translation>Bewertung</translation>
    </message>
    <message>
        <source>Range</source>
        <translation>Bereich</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>Code</translation>
    </message>
    <message>
        <source>HTTP header</source>
        <translation>HTTP-Header</translation>
    </message>
    <message>
        <source>FHIR check</source>
        <translation>FHIR-Prüfung</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Valid</source>
        <translation>Gültig</translation>
    </message>
    <message>
        <source>Element</source>
        <translation>Element</translation>
    </message>
    <message>
        <source>Tag</source>
        <translation>Tag</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
</context>
<context>
    <name>RecordingQuestion</name>
    <message>
        <source>Reach the site from this isolated workspace?</source>
        <translation>Aus diesem isolierten Arbeitsbereich auf die echten Systeme zugreifen?</translation>
    </message>
    <message>
        <source>For this one run, the queries, requests and file reads of scripts go to the real systems, unless you have redirected them.</source>
        <translation>Für diesen einen Lauf gehen die Abfragen, Anfragen und lesenden Dateizugriffe der Skripte an die echten Systeme, sofern sie nicht umgeleitet sind.</translation>
    </message>
    <message>
        <source>Record</source>
        <translation>Aufzeichnen</translation>
    </message>
    <message>
        <source>Reach the real systems?</source>
        <translation>Auf die echten Systeme zugreifen?</translation>
    </message>
    <message>
        <source>For this one run, the queries, requests and file reads of scripts really happen.</source>
        <translation>Für diesen einen Lauf finden die Abfragen, Anfragen und Lesezugriffe der Skripte wirklich statt.</translation>
    </message>
    <message>
        <source>These receivers can get the sample&apos;s data, and so can any that scripts call afterwards:</source>
        <translation>Diese Empfänger können die Daten des Beispiels erhalten, ebenso alle, die Skripte danach aufrufen:</translation>
    </message>
</context>
<context>
    <name>ReprocessPlan</name>
    <message>
        <source>%1 to “%2”</source>
        <translation>%1 an „%2“</translation>
    </message>
    <message>
        <source>and to %1 more destinations</source>
        <translation>und an %1 weitere Ziele</translation>
    </message>
    <message>
        <source>%1 still being processed</source>
        <translation>%1 noch in Verarbeitung</translation>
    </message>
    <message>
        <source>%1 without readable raw content</source>
        <translation>%1 ohne lesbare Rohdaten</translation>
    </message>
    <message>
        <source>Sends nothing.</source>
        <translation>Sendet nichts.</translation>
    </message>
    <message>
        <source>Left out: %1.</source>
        <translation>Ausgelassen: %1.</translation>
    </message>
    <message>
        <source>Certain or possible duplicates: %1.</source>
        <translation>Sichere oder mögliche Duplikate: %1.</translation>
    </message>
    <message>
        <source>Later destinations of a chain will not see the responses and maps of skipped ones, which are not stored. Messages affected: %1.</source>
        <translation>Spätere Ziele einer Kette sehen die Antworten und Maps übersprungener Ziele nicht, da diese nicht gespeichert sind. Betroffene Nachrichten: %1.</translation>
    </message>
    <message>
        <source>%1 copies of selected messages</source>
        <translation>%1 Kopien ausgewählter Nachrichten</translation>
    </message>
    <message>
        <source>Only the source runs, as no destination is to get them.</source>
        <translation>Nur die Quelle läuft, da kein Ziel sie erhalten soll.</translation>
    </message>
    <message>
        <source>No stored message is in the chosen scope.</source>
        <translation>Im gewählten Umfang ist keine Nachricht gespeichert.</translation>
    </message>
    <message>
        <source>%1 passed on to another channel, AS4 or the publisher</source>
        <translation>%1 an einen anderen Kanal, AS4 oder den Publisher weitergegeben</translation>
    </message>
    <message>
        <source>%1 imported</source>
        <translation>%1 importiert</translation>
    </message>
    <message>
        <source>%1 to channels that do not have them stored</source>
        <translation>%1 an Kanäle, die sie nicht gespeichert haben</translation>
    </message>
    <message>
        <source>%1 (%2 of them)</source>
        <translation>%1 (%2 davon)</translation>
    </message>
    <message>
        <source>no Sent content is available</source>
        <translation>der Inhalt der Stufe Gesendet ist nicht verfügbar</translation>
    </message>
    <message>
        <source>the destination is a script</source>
        <translation>das Ziel ist ein Skript</translation>
    </message>
    <message>
        <source>the send needs values that were not stored</source>
        <translation>das Senden braucht Werte, die nicht gespeichert wurden</translation>
    </message>
    <message>
        <source>the edited address needs values that were not stored</source>
        <translation>die geänderte Adresse braucht Werte, die nicht gespeichert wurden</translation>
    </message>
    <message>
        <source>another engine made the content</source>
        <translation>eine andere Engine hat den Inhalt erzeugt</translation>
    </message>
    <message>
        <source>the content is in the queue already</source>
        <translation>der Inhalt ist bereits in der Warteschlange</translation>
    </message>
    <message>
        <source>It is not known whether it was made before an edit.</source>
        <translation>Ob er vor einer Änderung entstand, ist nicht bekannt.</translation>
    </message>
    <message>
        <source>It was made while an earlier destination had failed or was queued.</source>
        <translation>Er entstand, als ein früheres Ziel fehlgeschlagen oder eingereiht war.</translation>
    </message>
    <message>
        <source>A later destination that was filtered or not reached will not run.</source>
        <translation>Ein späteres Ziel, das gefiltert oder nicht erreicht wurde, läuft nicht.</translation>
    </message>
    <message>
        <source>The postprocessor will not run.</source>
        <translation>Der Postprocessor läuft nicht.</translation>
    </message>
    <message>
        <source>The sender of message %1 has run again, and has routed other messages.</source>
        <translation>Der Absender von Nachricht %1 lief erneut und hat andere Nachrichten weitergeleitet.</translation>
    </message>
    <message>
        <source>Message %1 came again as %2, which was sent.</source>
        <translation>Nachricht %1 kam erneut als %2. Diese wurde gesendet.</translation>
    </message>
    <message>
        <source>Message %1 came again as %2, which has not been sent successfully.</source>
        <translation>Nachricht %1 kam erneut als %2. Diese wurde nicht erfolgreich gesendet.</translation>
    </message>
    <message>
        <source>Message %1 has the copy %2, which was sent.</source>
        <translation>Nachricht %1 hat die Kopie %2. Diese wurde gesendet.</translation>
    </message>
    <message>
        <source>Message %1 has the copy %2, which has not been sent successfully.</source>
        <translation>Nachricht %1 hat die Kopie %2. Diese wurde nicht erfolgreich gesendet.</translation>
    </message>
    <message>
        <source>%1 to “%2” at %3</source>
        <translation>%1 an „%2“ unter %3</translation>
    </message>
    <message>
        <source>Leaves %1 undelivered: %2.</source>
        <translation>Lässt %1 unzugestellt: %2.</translation>
    </message>
    <message>
        <source>The scripts had routed %1, and may repeat that.</source>
        <translation>Die Skripte hatten %1 weitergeleitet und können das wiederholen.</translation>
    </message>
    <message>
        <source>The channel has been edited since.</source>
        <translation>Der Kanal wurde seitdem bearbeitet.</translation>
    </message>
    <message>
        <source>A code template or global script has been edited since.</source>
        <translation>Eine Codevorlage oder ein globales Skript wurde seitdem bearbeitet.</translation>
    </message>
    <message>
        <source>The configuration map has been edited since.</source>
        <translation>Die Konfigurations-Map wurde seitdem bearbeitet.</translation>
    </message>
    <message>
        <source>A lookup table has been edited since.</source>
        <translation>Eine Nachschlagetabelle wurde seitdem bearbeitet.</translation>
    </message>
    <message>
        <source>The last run has made no content, so that of an earlier run is sent.</source>
        <translation>Der letzte Lauf hat keinen Inhalt erzeugt, daher wird der eines früheren Laufs gesendet.</translation>
    </message>
    <message>
        <source>Another channel runs its scripts on it. Files and global values may now be those of another message.</source>
        <translation>Ein anderer Kanal führt seine Skripte darauf aus. Dateien und globale Werte können jetzt zu einer anderen Nachricht gehören.</translation>
    </message>
    <message>
        <source>up to %1</source>
        <translation>bis zu %1</translation>
    </message>
    <message>
        <source>the setting %1</source>
        <translation>die Einstellung %1</translation>
    </message>
    <message>
        <source>an attachment</source>
        <translation>ein Anhang</translation>
    </message>
    <message>
        <source>the content</source>
        <translation>der Inhalt</translation>
    </message>
    <message>
        <source>%1 changes</source>
        <translation>%1 ändert sich</translation>
    </message>
    <message>
        <source>(empty)</source>
        <translation>(leer)</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 in %2</translation>
    </message>
    <message>
        <source>more fields change</source>
        <translation>weitere Felder ändern sich</translation>
    </message>
    <message>
        <source>new content for “%1”</source>
        <translation>neuer Inhalt für „%1“</translation>
    </message>
    <message>
        <source>nothing to send, because of a filter or an error</source>
        <translation>nichts zu senden, wegen eines Filters oder Fehlers</translation>
    </message>
    <message>
        <source>the same content</source>
        <translation>derselbe Inhalt</translation>
    </message>
    <message>
        <source>unknown, because a script needs more than a preview has</source>
        <translation>unbekannt, weil ein Skript mehr braucht, als eine Vorschau hat</translation>
    </message>
    <message>
        <source>A preview would take too long.</source>
        <translation>Eine Vorschau würde zu lange dauern.</translation>
    </message>
    <message>
        <source>There is no preview: %1</source>
        <translation>Es gibt keine Vorschau: %1</translation>
    </message>
    <message>
        <source>Preview: %1</source>
        <translation>Vorschau: %1</translation>
    </message>
    <message>
        <source>Preview of all %1: %2</source>
        <translation>Vorschau aller %1: %2</translation>
    </message>
    <message>
        <source>Preview of %1 of %2: %3</source>
        <translation>Vorschau für %1 von %2: %3</translation>
    </message>
    <message>
        <source>Sends %1, oldest first.</source>
        <translation>Sendet %1, die älteste zuerst.</translation>
    </message>
    <message>
        <source>The filters of %1 decide again on what they have filtered.</source>
        <translation>Die Filter von %1 entscheiden erneut über das, was sie gefiltert haben.</translation>
    </message>
    <message>
        <source>Skips %1. If a later destination reads a file or a global value from there, it may get that of another message.</source>
        <translation>Überspringt %1. Liest ein späteres Ziel von dort eine Datei oder einen globalen Wert, kann es den einer anderen Nachricht erhalten.</translation>
    </message>
    <message>
        <source>In the preview, later destinations see a simulated success of the earlier ones.</source>
        <translation>In der Vorschau sehen spätere Ziele einen simulierten Erfolg der früheren.</translation>
    </message>
    <message>
        <source>The response transformer runs. Files and global values that it reads may now be those of another message.</source>
        <translation>Der Antwort-Transformer läuft. Dateien und globale Werte, die er liest, können jetzt die einer anderen Nachricht sein.</translation>
    </message>
    <message>
        <source>%1 for %2 of them</source>
        <translation>%1 für %2 davon</translation>
    </message>
    <message>
        <source>The stored content cannot be sent: %1.</source>
        <translation>Der gespeicherte Inhalt kann nicht gesendet werden: %1.</translation>
    </message>
</context>
<context>
    <name>SaveContent</name>
    <message>
        <source>Saved %1 to %2</source>
        <translation>%1 in %2 gespeichert</translation>
    </message>
    <message>
        <source>Not saved.</source>
        <translation>Nicht gespeichert.</translation>
    </message>
    <message>
        <source>Save the embedded document as</source>
        <translation>Eingebettetes Dokument speichern unter</translation>
    </message>
    <message>
        <source>Show as text</source>
        <translation>Als Text anzeigen</translation>
    </message>
    <message>
        <source>Saving %1 to %2…</source>
        <translation>%1 wird in %2 gespeichert…</translation>
    </message>
    <message>
        <source>Embedded document</source>
        <translation>Eingebettetes Dokument</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Öffnen</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>Speichern…</translation>
    </message>
</context>
<context>
    <name>StageContent</name>
    <message>
        <source>stores no messages</source>
        <translation>speichert nichts von einer Nachricht</translation>
    </message>
    <message>
        <source>keeps statuses and columns, no content</source>
        <translation>speichert Status und Spalten, keinen Inhalt</translation>
    </message>
    <message>
        <source>keeps only Raw</source>
        <translation>speichert nur Rohdaten</translation>
    </message>
    <message>
        <source>keeps Raw, Encoded, Sent and Response</source>
        <translation>speichert Rohdaten, Kodiert, Gesendet und Antwort</translation>
    </message>
    <message>
        <source>keeps everything</source>
        <translation>speichert alles</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 oder %2</translation>
    </message>
    <message>
        <source>Not stored: mode %1 %2. %3 would keep it.</source>
        <translation>Nicht gespeichert: Der Modus %1 %2. Erst %3 würde es speichern.</translation>
    </message>
    <message>
        <source>Not available because of an earlier error. %1</source>
        <translation>Nicht entstanden: Vorher kam es zu einem Fehler. %1</translation>
    </message>
    <message>
        <source>Not available: the filter of %1 rejected the message.</source>
        <translation>Nicht entstanden: Der Filter von %1 hat die Nachricht abgewiesen.</translation>
    </message>
    <message>
        <source>The preprocessor did not change the message: Processed is the same as Raw.</source>
        <translation>Der Preprocessor hat die Nachricht gelassen, wie sie kam: Vorverarbeitet ist gleich Rohdaten.</translation>
    </message>
    <message>
        <source>Destinations have no preprocessor.</source>
        <translation>Ziele haben keinen Preprocessor.</translation>
    </message>
    <message>
        <source>Nothing to transform: %1 has no filter rules or transformer steps, so Raw went straight to Encoded.</source>
        <translation>Nichts zu transformieren: %1 hat weder Filterregeln noch Transformer-Schritte, die Rohdaten wurden direkt kodiert.</translation>
    </message>
    <message>
        <source>Not sent yet: the message is in the queue.</source>
        <translation>Noch nicht gesendet: Die Nachricht ist in der Warteschlange.</translation>
    </message>
    <message>
        <source>Not available: response processing failed. %1</source>
        <translation>Nicht entstanden: Die Antwort ist fehlgeschlagen. %1</translation>
    </message>
    <message>
        <source>No response: %1</source>
        <translation>Keine Antwort: %1</translation>
    </message>
    <message>
        <source>No response was returned to the sender.</source>
        <translation>Dem Absender wurde nichts geantwortet.</translation>
    </message>
    <message>
        <source>No response was stored.</source>
        <translation>Es wurde keine Antwort gespeichert.</translation>
    </message>
    <message>
        <source>Not available yet: the response transformer has not run.</source>
        <translation>Noch nicht entstanden: Der Antwort-Transformer steht noch aus.</translation>
    </message>
    <message>
        <source>%1 has no response transformer steps: the response was used unchanged.</source>
        <translation>%1 hat keine Schritte im Antwort-Transformer: Die Antwort wurde verwendet, wie sie kam.</translation>
    </message>
    <message>
        <source>There is no such content for this message.</source>
        <translation>Zu dieser Nachricht gibt es keinen solchen Inhalt.</translation>
    </message>
    <message>
        <source>Not available yet.</source>
        <translation>Noch nicht entstanden.</translation>
    </message>
    <message>
        <source>%1 did not get this message: the source&apos;s status is %2.</source>
        <translation>%1 hat diese Nachricht nicht erhalten: Der Status der Quelle ist „%2“.</translation>
    </message>
    <message>
        <source>%1 did not get this message: it is disabled.</source>
        <translation>%1 hat diese Nachricht nicht erhalten: Es ist deaktiviert.</translation>
    </message>
    <message>
        <source>%1 did not get this message.</source>
        <translation>%1 hat diese Nachricht nicht erhalten.</translation>
    </message>
    <message>
        <source>Removed after processing because “remove content on completion” is enabled.</source>
        <translation>Entfernt, als die Nachricht abgeschlossen war: Im Kanal ist „Inhalte nach Abschluss entfernen“ eingeschaltet.</translation>
    </message>
    <message>
        <source>Filtered by %1.</source>
        <translation>Gefiltert durch %1.</translation>
    </message>
    <message>
        <source>The channel has no destinations.</source>
        <translation>Der Kanal hat keine Ziele.</translation>
    </message>
    <message>
        <source>Not stored: the channel had another storage mode then. %1 would keep it.</source>
        <translation>Nicht gespeichert: Der Kanal hatte damals einen anderen Speichermodus. %1 würde es behalten.</translation>
    </message>
    <message>
        <source>Not stored. The message is from another revision of the channel, whose storage mode may have been different.</source>
        <translation>Nicht gespeichert. Die Nachricht stammt aus einer anderen Revision des Kanals, deren Speichermodus ein anderer gewesen sein kann.</translation>
    </message>
    <message>
        <source>Not available yet: the message is waiting or being processed.</source>
        <translation>Noch nicht verfügbar: Die Nachricht wartet oder wird gerade verarbeitet.</translation>
    </message>
</context>
<context>
    <name>Status</name>
    <message>
        <source>Received</source>
        <translation>Received</translation>
    </message>
    <message>
        <source>Filtered</source>
        <translation>Filtered</translation>
    </message>
    <message>
        <source>Transformed</source>
        <translation>Transformed</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Sent</translation>
    </message>
    <message>
        <source>Queued</source>
        <translation>Queued</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Error</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>Pending</translation>
    </message>
    <message>
        <source>Not deployed</source>
        <translation>Nicht bereitgestellt</translation>
    </message>
    <message>
        <source>Deploying</source>
        <translation>Wird bereitgestellt</translation>
    </message>
    <message>
        <source>Undeploying</source>
        <translation>Wird zurückgezogen</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>Startet</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Gestartet</translation>
    </message>
    <message>
        <source>Pausing</source>
        <translation>Wird pausiert</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>Pausiert</translation>
    </message>
    <message>
        <source>Stopping</source>
        <translation>Hält an</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Angehalten</translation>
    </message>
    <message>
        <source>Idle</source>
        <translation>Leerlauf</translation>
    </message>
    <message>
        <source>Connecting</source>
        <translation>Verbindet</translation>
    </message>
    <message>
        <source>Connected</source>
        <translation>Verbunden</translation>
    </message>
    <message>
        <source>Receiving</source>
        <translation>Empfängt</translation>
    </message>
    <message>
        <source>Sending</source>
        <translation>Sendet</translation>
    </message>
    <message>
        <source>Disconnected</source>
        <translation>Getrennt</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Waiting for response</source>
        <translation>Wartet auf Antwort</translation>
    </message>
</context>
<context>
    <name>StepEdits</name>
    <message>
        <source>The content is empty.</source>
        <translation>Es ist leer.</translation>
    </message>
    <message>
        <source>No steps or rules were found.</source>
        <translation>Es enthält weder Schritte noch Regeln.</translation>
    </message>
    <message>
        <source>Transformer steps can&apos;t be added to a filter.</source>
        <translation>Das sind Schritte eines Transformers; ein Filter nimmt Regeln.</translation>
    </message>
    <message>
        <source>Filter rules can&apos;t be added to a transformer.</source>
        <translation>Das sind Regeln eines Filters; ein Transformer nimmt Schritte.</translation>
    </message>
</context>
<context>
    <name>StepFields</name>
    <message>
        <source>Field</source>
        <translation>Feld</translation>
    </message>
    <message>
        <source>The field is missing: enter an expression or drag in a field.</source>
        <translation>Das Feld fehlt: eingeben oder hineinziehen, was geprüft wird.</translation>
    </message>
    <message>
        <source>Condition</source>
        <translation>Bedingung</translation>
    </message>
    <message>
        <source>Exists</source>
        <translation>Existiert</translation>
    </message>
    <message>
        <source>Does not exist</source>
        <translation>Existiert nicht</translation>
    </message>
    <message>
        <source>Equals</source>
        <translation>Ist gleich</translation>
    </message>
    <message>
        <source>Does not equal</source>
        <translation>Ist ungleich</translation>
    </message>
    <message>
        <source>Contains</source>
        <translation>Enthält</translation>
    </message>
    <message>
        <source>Does not contain</source>
        <translation>Enthält nicht</translation>
    </message>
    <message>
        <source>Values</source>
        <translation>Werte</translation>
    </message>
    <message>
        <source>Mapping</source>
        <translation>Zuordnung</translation>
    </message>
    <message>
        <source>A JavaScript expression for the value. You can drag a field here from the sample.</source>
        <translation>JavaScript mit dem Wert; lässt sich aus dem Beispiel hierher ziehen.</translation>
    </message>
    <message>
        <source>Default value</source>
        <translation>Standardwert</translation>
    </message>
    <message>
        <source>A JavaScript expression used when the mapping is empty. Strings need quotes.</source>
        <translation>JavaScript; gilt, wenn die Zuordnung leer ist. Text steht in Anführungszeichen.</translation>
    </message>
    <message>
        <source>Replacements</source>
        <translation>Ersetzungen</translation>
    </message>
    <message>
        <source>Java regular expression replacements, applied in order. Both columns are JavaScript, so strings need quotes.</source>
        <translation>Werden nacheinander auf den Text angewandt, mit regulären Ausdrücken von Java; beides ist JavaScript, Text steht in Anführungszeichen.</translation>
    </message>
    <message>
        <source>Variable</source>
        <translation>Variable</translation>
    </message>
    <message>
        <source>Read the variable with $(&apos;name&apos;) in scripts or ${name} in templates.</source>
        <translation>Unter diesem Namen wird sie gelesen: $(&apos;name&apos;) in Skripten, ${name} in Vorlagen.</translation>
    </message>
    <message>
        <source>The variable is missing: enter a name.</source>
        <translation>Die Variable fehlt: Sie braucht einen Namen.</translation>
    </message>
    <message>
        <source>Add to</source>
        <translation>Hinzufügen zu</translation>
    </message>
    <message>
        <source>The map determines the scope and lifetime of the variable.</source>
        <translation>Wie lange die Variable lebt und wer sie sieht.</translation>
    </message>
    <message>
        <source>Connector map</source>
        <translation>Connector Map</translation>
    </message>
    <message>
        <source>Channel map</source>
        <translation>Channel Map</translation>
    </message>
    <message>
        <source>Global channel map</source>
        <translation>Global Channel Map</translation>
    </message>
    <message>
        <source>Global map</source>
        <translation>Global Map</translation>
    </message>
    <message>
        <source>Response map</source>
        <translation>Response Map</translation>
    </message>
    <message>
        <source>Message segment</source>
        <translation>Nachrichtensegment</translation>
    </message>
    <message>
        <source>The field to set: in tmp, or in msg if there is no outbound template.</source>
        <translation>Was gesetzt wird: ein Feld von tmp oder, ohne ausgehende Vorlage, von msg.</translation>
    </message>
    <message>
        <source>The message segment is missing: enter or drag in the field to set.</source>
        <translation>Das Nachrichtensegment fehlt: eingeben oder hineinziehen, was gesetzt wird.</translation>
    </message>
    <message>
        <source>Behavior</source>
        <translation>Was geschieht</translation>
    </message>
    <message>
        <source>Which destinations to remove from the destination set.</source>
        <translation>Mit den Zielen, an die die Nachricht ginge.</translation>
    </message>
    <message>
        <source>Remove the following destinations</source>
        <translation>Die folgenden Ziele entfernen</translation>
    </message>
    <message>
        <source>Remove all destinations but the following</source>
        <translation>Alle Ziele außer den folgenden entfernen</translation>
    </message>
    <message>
        <source>Remove all destinations</source>
        <translation>Alle Ziele entfernen</translation>
    </message>
    <message>
        <source>Destinations</source>
        <translation>Ziele</translation>
    </message>
    <message>
        <source>Exists also works on message elements.</source>
        <translation>„Existiert“ passt auch für Elemente der Nachricht.</translation>
    </message>
    <message>
        <source>Iterate on</source>
        <translation>Iterieren über</translation>
    </message>
    <message>
        <source>A repeating element, such as msg[&apos;OBX&apos;]. You can drag it here from the sample.</source>
        <translation>Was mehrfach vorkommt, etwa msg[&apos;OBX&apos;]; lässt sich aus dem Beispiel hierher ziehen.</translation>
    </message>
    <message>
        <source>Nothing to iterate on: enter or drag in a repeating element.</source>
        <translation>Nichts zum Iterieren: eingeben oder hineinziehen, was mehrfach vorkommt.</translation>
    </message>
    <message>
        <source>Index variable</source>
        <translation>Indexvariable</translation>
    </message>
    <message>
        <source>Counts iterations from 0.</source>
        <translation>Zählt die Durchläufe ab 0.</translation>
    </message>
    <message>
        <source>The index variable is missing: enter a name, such as i.</source>
        <translation>Die Indexvariable fehlt: Sie braucht einen Namen, etwa i.</translation>
    </message>
    <message>
        <source>Drag-and-drop substitutions</source>
        <translation>Ersetzungen beim Hineinziehen</translation>
    </message>
    <message>
        <source>When a field dragged into this Iterator starts with one of these prefixes, the index variable is inserted after it.</source>
        <translation>Was in diesen Iterator gezogen wird und so beginnt, erhält die Indexvariable dahinter.</translation>
    </message>
    <message>
        <source>Accept</source>
        <translation>Annehmen</translation>
    </message>
    <message>
        <source>If any iteration accepts</source>
        <translation>Wenn ein Durchlauf annimmt</translation>
    </message>
    <message>
        <source>If all iterations accept</source>
        <translation>Nur wenn alle Durchläufe annehmen</translation>
    </message>
    <message>
        <source>Break early</source>
        <translation>Aufhören, sobald das Ergebnis feststeht</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>A JavaScript expression for the XML string, such as msg.toXMLString().</source>
        <translation>JavaScript mit dem XML als Text, etwa msg.toXMLString().</translation>
    </message>
    <message>
        <source>The source is missing.</source>
        <translation>Die Quelle fehlt.</translation>
    </message>
    <message>
        <source>Result variable</source>
        <translation>Ergebnisvariable</translation>
    </message>
    <message>
        <source>The channel map key under which the result is stored.</source>
        <translation>Unter diesem Namen steht das Ergebnis in der Channel Map.</translation>
    </message>
    <message>
        <source>The result variable is missing: enter a name.</source>
        <translation>Die Ergebnisvariable fehlt: Sie braucht einen Namen.</translation>
    </message>
    <message>
        <source>Template</source>
        <translation>Vorlage</translation>
    </message>
    <message>
        <source>A JavaScript expression for the stylesheet text.</source>
        <translation>JavaScript mit dem Stylesheet als Text.</translation>
    </message>
    <message>
        <source>The template is missing.</source>
        <translation>Die Vorlage fehlt.</translation>
    </message>
    <message>
        <source>Transformer factory</source>
        <translation>Transformer Factory</translation>
    </message>
    <message>
        <source>Preserved for OIE. Millrace always uses its built-in XSLT processor.</source>
        <translation>Bleibt für OIE erhalten. Millrace verwendet immer den eingebauten XSLT-Prozessor.</translation>
    </message>
    <message>
        <source>Default</source>
        <translation>Standard</translation>
    </message>
    <message>
        <source>Custom</source>
        <translation>Eigene</translation>
    </message>
    <message>
        <source>Factory class</source>
        <translation>Factory-Klasse</translation>
    </message>
    <message>
        <source>line %1: </source>
        <translation>Zeile %1: </translation>
    </message>
    <message>
        <source>Invalid JavaScript expression: %1%2.</source>
        <translation>Das ist kein JavaScript-Wert: %1%2.</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
    <message>
        <source>Script</source>
        <translation>Skript</translation>
    </message>
    <message>
        <source>Script file</source>
        <translation>Skriptdatei</translation>
    </message>
    <message>
        <source>Read when the channel is deployed, from the machine that the engine runs on.</source>
        <translation>Wird beim Bereitstellen des Kanals gelesen, auf dem Rechner der Engine.</translation>
    </message>
    <message>
        <source>The script file is missing.</source>
        <translation>Die Skriptdatei fehlt.</translation>
    </message>
    <message>
        <source>Invalid variable name. Use letters, digits, _ and $, and do not start with a digit.</source>
        <translation>Das ist kein Variablenname: zulässig sind Buchstaben, Ziffern, _ und $, keine Ziffer am Anfang.</translation>
    </message>
    <message>
        <source>Exists and Does not exist test the length of a string, so end an expression with .toString().</source>
        <translation>„Existiert“ und „Existiert nicht“ prüfen die Länge einer Zeichenkette; beenden Sie einen Ausdruck daher mit .toString().</translation>
    </message>
    <message>
        <source>Texts such as A01, A04, a ${variable}, or = and a JavaScript expression. Any one must match, or none for a negated condition.</source>
        <translation>Texte wie A01, A04, eine ${variable} oder = und ein JavaScript-Ausdruck. Einer muss passen, bei einer verneinten Bedingung keiner.</translation>
    </message>
    <message>
        <source>A field such as OBX-8 or OBX-5 where OBX-3.1 is K, or a JavaScript expression. You can drag a field here from the sample.</source>
        <translation>Ein Feld wie OBX-8 oder OBX-5 where OBX-3.1 is K, oder ein JavaScript-Ausdruck. Sie können ein Feld aus dem Beispiel hierher ziehen.</translation>
    </message>
    <message>
        <source>If it repeats</source>
        <translation>Bei Wiederholung</translation>
    </message>
    <message>
        <source>Which of its values must meet the condition. A message without any has one empty value.</source>
        <translation>Welche der Werte die Bedingung erfüllen müssen. Eine Nachricht ohne Werte hat einen leeren Wert.</translation>
    </message>
    <message>
        <source>Any value</source>
        <translation>Mindestens ein Wert</translation>
    </message>
    <message>
        <source>Every value</source>
        <translation>Jeder Wert</translation>
    </message>
    <message>
        <source>The value at this position</source>
        <translation>Der Wert an dieser Position</translation>
    </message>
    <message>
        <source>The same item?</source>
        <translation>Dasselbe Element?</translation>
    </message>
    <message>
        <source>An earlier rule, joined by &quot;and&quot;, tests the same repeating item.</source>
        <translation>Eine frühere, mit „und“ verknüpfte Regel prüft dasselbe wiederholte Element.</translation>
    </message>
    <message>
        <source>Yes, the one that the earlier rule accepts</source>
        <translation>Ja, das von der früheren Regel akzeptierte</translation>
    </message>
    <message>
        <source>No, any of them</source>
        <translation>Nein, ein beliebiges</translation>
    </message>
    <message>
        <source>After &quot;where&quot;, name a field of the same segment or item, as in OBX-5 where OBX-3.1 is K.</source>
        <translation>Nennen Sie nach „where“ ein Feld desselben Segments oder Elements, wie in OBX-5 where OBX-3.1 is K.</translation>
    </message>
</context>
<context>
    <name>StepKind</name>
    <message>
        <source>Rule Builder</source>
        <translation>Rule Builder</translation>
    </message>
    <message>
        <source>Mapper</source>
        <translation>Mapper</translation>
    </message>
    <message>
        <source>Message Builder</source>
        <translation>Message Builder</translation>
    </message>
    <message>
        <source>JavaScript</source>
        <translation>JavaScript</translation>
    </message>
    <message>
        <source>XSLT</source>
        <translation>XSLT</translation>
    </message>
    <message>
        <source>External Script</source>
        <translation>Externes Skript</translation>
    </message>
    <message>
        <source>Destination Set Filter</source>
        <translation>Destination Set Filter</translation>
    </message>
    <message>
        <source>Iterator</source>
        <translation>Iterator</translation>
    </message>
    <message>
        <source>Unknown type</source>
        <translation>Unbekannte Art</translation>
    </message>
</context>
<context>
    <name>StepText</name>
    <message>
        <source> or </source>
        <translation> oder </translation>
    </message>
    <message>
        <source>no field yet</source>
        <translation>noch kein Feld</translation>
    </message>
    <message>
        <source>%1 exists</source>
        <translation>%1 existiert</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 existiert nicht</translation>
    </message>
    <message>
        <source>%1 contains %2</source>
        <translation>%1 enthält %2</translation>
    </message>
    <message>
        <source>%1 does not contain %2</source>
        <translation>%1 enthält nicht %2</translation>
    </message>
    <message>
        <source>no destination</source>
        <translation>kein Ziel</translation>
    </message>
    <message>
        <source>%1, connector map</source>
        <translation>%1, Connector Map</translation>
    </message>
    <message>
        <source>%1, global channel map</source>
        <translation>%1, Global Channel Map</translation>
    </message>
    <message>
        <source>%1, global map</source>
        <translation>%1, Global Map</translation>
    </message>
    <message>
        <source>%1, response map</source>
        <translation>%1, Response Map</translation>
    </message>
    <message>
        <source>JavaScript, empty</source>
        <translation>JavaScript, leer</translation>
    </message>
    <message numerus="yes">
        <source>JavaScript, %n lines</source>
        <translation>
            <numerusform>JavaScript, %n Zeile</numerusform>
            <numerusform>JavaScript, %n Zeilen</numerusform>
        </translation>
    </message>
    <message>
        <source>XSLT into %1</source>
        <translation>XSLT in %1</translation>
    </message>
    <message>
        <source>External Script</source>
        <translation>Externes Skript</translation>
    </message>
    <message>
        <source>Iterator</source>
        <translation>Iterator</translation>
    </message>
    <message>
        <source>the variable %1</source>
        <translation>die Variable %1</translation>
    </message>
    <message>
        <source>%1 is %2</source>
        <translation>%1 ist %2</translation>
    </message>
    <message>
        <source>%1 is not %2</source>
        <translation>%1 ist nicht %2</translation>
    </message>
    <message>
        <source>Remove all if %1</source>
        <translation>Alle entfernen, wenn %1</translation>
    </message>
    <message>
        <source>Remove %1 if %2</source>
        <translation>%1 entfernen, wenn %2</translation>
    </message>
    <message>
        <source>Keep only %1 if %2</source>
        <translation>Nur %1 behalten, wenn %2</translation>
    </message>
    <message>
        <source>Clear %1</source>
        <translation>%1 leeren</translation>
    </message>
    <message>
        <source>Run %1</source>
        <translation>%1 ausführen</translation>
    </message>
    <message>
        <source>For each %1</source>
        <translation>Für jedes %1</translation>
    </message>
    <message>
        <source>%1: each value needs its own row</source>
        <translation>%1: Jeder Wert braucht eine eigene Zeile</translation>
    </message>
    <message>
        <source>any %1</source>
        <translation>mindestens ein %1</translation>
    </message>
    <message>
        <source>every %1</source>
        <translation>jedes %1</translation>
    </message>
    <message>
        <source>no %1</source>
        <comment>none of the values of a field</comment>
        <translation>kein %1</translation>
    </message>
    <message>
        <source>%1, where %2</source>
        <translation>%1, wobei %2</translation>
    </message>
    <message>
        <source> and </source>
        <translation> und </translation>
    </message>
    <message>
        <source>%1, unless it repeats</source>
        <translation>%1, außer bei Wiederholung</translation>
    </message>
    <message>
        <source>%1, or it repeats</source>
        <translation>%1, oder es wiederholt sich</translation>
    </message>
</context>
<context>
    <name>TagColours</name>
    <message>
        <source>Blue</source>
        <translation>Blau</translation>
    </message>
    <message>
        <source>Orange</source>
        <translation>Orange</translation>
    </message>
    <message>
        <source>Green</source>
        <translation>Grün</translation>
    </message>
    <message>
        <source>Pink</source>
        <translation>Rosa</translation>
    </message>
    <message>
        <source>Violet</source>
        <translation>Violett</translation>
    </message>
    <message>
        <source>Olive</source>
        <translation>Oliv</translation>
    </message>
    <message>
        <source>Teal</source>
        <translation>Petrol</translation>
    </message>
    <message>
        <source>Red</source>
        <translation>Rot</translation>
    </message>
</context>
<context>
    <name>TemplateVariables</name>
    <message>
        <source>Set by this channel</source>
        <translation>Von diesem Kanal gesetzt</translation>
    </message>
    <message>
        <source>Encoded data</source>
        <translation>Was der Transformer ergab</translation>
    </message>
    <message>
        <source>Transformed data</source>
        <translation>Dasselbe vor dem Kodieren</translation>
    </message>
    <message>
        <source>Raw data of this connector</source>
        <translation>Was an diesem Konnektor ankam</translation>
    </message>
    <message>
        <source>Message ID</source>
        <translation>Die Nummer der Nachricht</translation>
    </message>
    <message>
        <source>Original file name</source>
        <translation>Die gelesene Datei</translation>
    </message>
    <message>
        <source>Channel name</source>
        <translation>Der Name dieses Kanals</translation>
    </message>
    <message>
        <source>Channel ID</source>
        <translation>Die Id dieses Kanals</translation>
    </message>
    <message>
        <source>Formatted current time</source>
        <translation>Die aktuelle Zeit in dieser Form</translation>
    </message>
    <message>
        <source>Current time in milliseconds</source>
        <translation>Die aktuelle Zeit in Millisekunden</translation>
    </message>
    <message>
        <source>Unique ID</source>
        <translation>Jedes Mal eine neue Id</translation>
    </message>
    <message>
        <source>Incrementing counter</source>
        <translation>Jedes Mal eine neue Nummer</translation>
    </message>
    <message>
        <source>Configuration map</source>
        <translation>Konfigurations-Map</translation>
    </message>
    <message>
        <source>%1, escaped for XML</source>
        <translation>%1, für XML maskiert</translation>
    </message>
    <message>
        <source>%1, escaped for a JSON string</source>
        <translation>%1, für einen JSON-String maskiert</translation>
    </message>
</context>
<context>
    <name>TestDisplay</name>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>the network</source>
        <translation>das Netzwerk</translation>
    </message>
    <message>
        <source>other programs</source>
        <translation>andere Programme</translation>
    </message>
    <message>
        <source>unrestricted Java</source>
        <translation>uneingeschränktes Java</translation>
    </message>
    <message>
        <source>Run once with access to %1</source>
        <translation>Einmal mit Zugriff auf %1 ausführen</translation>
    </message>
    <message>
        <source>Record from the real peers…</source>
        <translation>Von den echten Gegenstellen aufzeichnen…</translation>
    </message>
</context>
<context>
    <name>Text</name>
    <message>
        <source>1 byte</source>
        <translation>1 Byte</translation>
    </message>
    <message>
        <source>%1 bytes</source>
        <translation>%1 Bytes</translation>
    </message>
    <message>
        <source>%1 B</source>
        <translation>%1 B</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 h</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 d</translation>
    </message>
    <message>
        <source>%1 (%2 UTC)</source>
        <translation>%1 (%2 UTC)</translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <translation>%1 h %2 min</translation>
    </message>
    <message>
        <source>%1 d %2 h</source>
        <translation>%1 d %2 h</translation>
    </message>
</context>
<context>
    <name>TicketReport</name>
    <message>
        <source>Message %1 of channel %2</source>
        <translation>Nachricht %1 des Kanals %2</translation>
    </message>
    <message>
        <source>Patient data is masked. This report is not de-identified.</source>
        <translation>Patientendaten sind maskiert. Dieser Bericht ist nicht anonymisiert.</translation>
    </message>
    <message>
        <source>Received</source>
        <translation>Empfangen</translation>
    </message>
    <message>
        <source>Connector</source>
        <translation>Konnektor</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Received message</source>
        <translation>Empfangene Nachricht</translation>
    </message>
    <message>
        <source>Response</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>(empty)</source>
        <translation>(leer)</translation>
    </message>
    <message>
        <source>(not stored)</source>
        <translation>(nicht gespeichert)</translation>
    </message>
    <message>
        <source>(cut after %1 of %2 characters)</source>
        <translation>(gekürzt nach %1 von %2 Zeichen)</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>Last attempt</source>
        <translation>Letzter Versuch</translation>
    </message>
    <message>
        <source>End of that attempt</source>
        <translation>Ende dieses Versuchs</translation>
    </message>
    <message>
        <source>Status message</source>
        <translation>Statusmeldung</translation>
    </message>
    <message>
        <source>Sent message</source>
        <translation>Gesendete Nachricht</translation>
    </message>
    <message>
        <source>Message that was not sent</source>
        <translation>Nicht gesendete Nachricht</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>unknown, because this destination is a script</source>
        <translation>unbekannt, weil dieses Ziel ein Skript ist</translation>
    </message>
    <message>
        <source>left out, because it cannot be told from the connector&apos;s settings</source>
        <translation>ausgelassen, weil sie sich nicht von den Einstellungen des Konnektors trennen lässt</translation>
    </message>
    <message>
        <source>Earlier attempts</source>
        <translation>Frühere Versuche</translation>
    </message>
    <message>
        <source>Ended failure</source>
        <translation>Beendete Störung</translation>
    </message>
</context>
<context>
    <name>WriteFile</name>
    <message>
        <source>The file was not saved: %1</source>
        <translation>Die Datei wurde nicht gespeichert: %1</translation>
    </message>
</context>
<context>
    <name>millrace::Application</name>
    <message>
        <source>The workspace %1 can&apos;t be opened.</source>
        <translation>Der Arbeitsbereich %1 lässt sich nicht öffnen.</translation>
    </message>
    <message>
        <source>Choose another folder…</source>
        <translation>Anderen Ordner wählen…</translation>
    </message>
    <message>
        <source>Open a workspace</source>
        <translation>Arbeitsbereich öffnen</translation>
    </message>
    <message>
        <source>The engine on %1 can&apos;t be reached.</source>
        <translation>Die Engine auf %1 ist nicht erreichbar.</translation>
    </message>
    <message>
        <source>Attaching was canceled.</source>
        <translation>Das Verbinden wurde abgebrochen.</translation>
    </message>
    <message>
        <source>Attaching to the engine…</source>
        <translation>Verbindung zur Engine wird hergestellt…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Millrace ended unexpectedly while it opened this workspace.</source>
        <translation>Millrace wurde beim Öffnen dieses Arbeitsbereichs unerwartet beendet.</translation>
    </message>
    <message>
        <source>A channel may be the cause. To change or delete it, open the workspace without deploying or checking its channels.</source>
        <translation>Ein Kanal kann die Ursache sein. Um ihn zu ändern oder zu löschen, öffnen Sie den Arbeitsbereich, ohne seine Kanäle bereitzustellen oder zu prüfen.</translation>
    </message>
    <message>
        <source>Open without deploying</source>
        <translation>Ohne Bereitstellung öffnen</translation>
    </message>
    <message>
        <source>Open normally</source>
        <translation>Normal öffnen</translation>
    </message>
    <message>
        <source>These items of the workspace are damaged:</source>
        <translation>Diese Elemente des Arbeitsbereichs sind beschädigt:</translation>
    </message>
    <message>
        <source>You can open the workspace without them. No channel is deployed then, so that you can first restore them from their history or a linked folder, or enter them again. Messages are kept.</source>
        <translation>Sie können den Arbeitsbereich ohne sie öffnen. Dann wird kein Kanal bereitgestellt, sodass Sie sie zuerst aus dem Verlauf oder einem verknüpften Ordner wiederherstellen oder neu eingeben können. Nachrichten bleiben erhalten.</translation>
    </message>
    <message>
        <source>Set aside and open</source>
        <translation>Beiseitelegen und öffnen</translation>
    </message>
    <message>
        <source>This folder is linked to the isolated workspace %1. Open that instead. To run its channels against the real systems, first delete .millrace-isolated in this folder.</source>
        <translation>Dieser Ordner ist mit dem isolierten Arbeitsbereich %1 verknüpft. Öffnen Sie stattdessen diesen. Um seine Kanäle mit den echten Systemen zu betreiben, löschen Sie zuerst .millrace-isolated in diesem Ordner.</translation>
    </message>
    <message>
        <source>The key of the workspace %1 was not found.</source>
        <translation>Der Schlüssel des Arbeitsbereichs %1 wurde nicht gefunden.</translation>
    </message>
    <message>
        <source>Its channels and settings are encrypted with that key. Where the workspace still opens, choose Export key under Settings &gt; Backup. Millrace keeps a copy of the key that you choose in the desktop&apos;s keyring or, without one, in the workspace folder.</source>
        <translation>Seine Kanäle und Einstellungen sind mit diesem Schlüssel verschlüsselt. Wo sich der Arbeitsbereich noch öffnen lässt, liefert ihn „Schlüssel exportieren“ unter Einstellungen &gt; Sicherung. Millrace legt eine Kopie des gewählten Schlüssels im Schlüsselbund des Desktops ab oder, wenn es keinen gibt, im Ordner des Arbeitsbereichs.</translation>
    </message>
    <message>
        <source>Choose the key file…</source>
        <translation>Schlüsseldatei wählen…</translation>
    </message>
    <message>
        <source>Choose the key file</source>
        <translation>Schlüsseldatei wählen</translation>
    </message>
    <message>
        <source>Open %1 in an isolated workspace?</source>
        <translation>%1 in einem isolierten Arbeitsbereich öffnen?</translation>
    </message>
    <message>
        <source>In an ordinary workspace, deployed channels reach the real systems that they name. In an isolated one, they run unchanged with simulated receivers, and with local ports and folders. You cannot change this later.</source>
        <translation>In einem gewöhnlichen Arbeitsbereich erreichen bereitgestellte Kanäle die echten Systeme, die sie nennen. In einem isolierten laufen sie unverändert mit simulierten Empfängern sowie lokalen Ports und Ordnern. Das lässt sich später nicht ändern.</translation>
    </message>
    <message>
        <source>Create isolated workspace</source>
        <translation>Isolierten Arbeitsbereich anlegen</translation>
    </message>
    <message>
        <source>Create ordinary workspace</source>
        <translation>Gewöhnlichen Arbeitsbereich anlegen</translation>
    </message>
    <message>
        <source>No workspace was created.</source>
        <translation>Es wurde kein Arbeitsbereich angelegt.</translation>
    </message>
    <message>
        <source>Another window has left its own edits of a recovered item.</source>
        <translation>Ein anderes Fenster hat eigene Änderungen an einem wiederhergestellten Element hinterlassen.</translation>
    </message>
    <message>
        <source>To get them back, save or discard the recovered edits, and restart Millrace.</source>
        <translation>Um sie zurückzuholen, speichern oder verwerfen Sie die wiederhergestellten Änderungen und starten Sie Millrace neu.</translation>
    </message>
</context>
<context>
    <name>millrace::authoring::SampleTraits</name>
    <message>
        <source>%1 repeats</source>
        <translation>%1 wiederholt sich</translation>
    </message>
    <message>
        <source>no %1</source>
        <translation>ohne %1</translation>
    </message>
    <message>
        <source>%1 is empty</source>
        <translation>%1 ist leer</translation>
    </message>
    <message>
        <source>with %1</source>
        <translation>mit %1</translation>
    </message>
    <message>
        <source>%1 has an escape</source>
        <translation>%1 hat eine Escape-Sequenz</translation>
    </message>
    <message>
        <source>another kind of %1</source>
        <translation>andere Art von %1</translation>
    </message>
</context>
<context>
    <name>millrace::authoring::SampleVerdicts</name>
    <message>
        <source>The status is ERROR</source>
        <translation>Der Status ist ERROR</translation>
    </message>
    <message>
        <source>Filtered</source>
        <translation>Gefiltert</translation>
    </message>
    <message>
        <source>%1 is not as expected</source>
        <translation>%1 ist nicht wie erwartet</translation>
    </message>
    <message>
        <source>%1 of %2 ran without a new problem</source>
        <translation>%1 von %2 liefen ohne neues Problem</translation>
    </message>
    <message>
        <source>%1 ended at the source&apos;s filter, a blocked call or the sample&apos;s own error</source>
        <translation>%1 endeten am Filter der Quelle, an einem blockierten Aufruf oder am Fehler des Beispiels selbst</translation>
    </message>
    <message>
        <source>a destination filters the sample, so try its steps with another</source>
        <translation>ein Ziel filtert das Beispiel aus; prüfen Sie seine Schritte mit einem anderen</translation>
    </message>
    <message>
        <source>The result is not as expected</source>
        <translation>Das Ergebnis ist nicht wie erwartet</translation>
    </message>
</context>
<context>
    <name>millrace::authoring::VariableRename</name>
    <message>
        <source>Other scripts may use %1. Replace it with Search in workspace.</source>
        <translation>Andere Skripte können %1 verwenden. Ersetzen Sie den Namen mit „Im Arbeitsbereich suchen“.</translation>
    </message>
    <message>
        <source>%1 is a name that the engine provides.</source>
        <translation>%1 ist ein Name, den die Engine bereitstellt.</translation>
    </message>
    <message>
        <source>Another step or rule of this connector also uses %1.</source>
        <translation>Ein anderer Schritt oder eine Regel dieses Konnektors verwendet %1 ebenfalls.</translation>
    </message>
    <message>
        <source>Correct the syntax error first.</source>
        <translation>Korrigieren Sie zuerst den Syntaxfehler.</translation>
    </message>
    <message>
        <source>Place the cursor on a variable or function that this script declares.</source>
        <translation>Setzen Sie den Cursor auf eine Variable oder Funktion, die dieses Skript deklariert.</translation>
    </message>
    <message>
        <source>Names can&apos;t be followed in a script that uses &quot;%1&quot;.</source>
        <translation>In einem Skript mit „%1“ lassen sich Namen nicht verfolgen.</translation>
    </message>
    <message>
        <source>In an XML filter, %1 may also be the name of an element.</source>
        <translation>In einem XML-Filter kann %1 auch der Name eines Elements sein.</translation>
    </message>
    <message>
        <source>%1 is declared in a block and also used outside it.</source>
        <translation>%1 ist in einem Block deklariert und wird auch außerhalb verwendet.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid name.</source>
        <translation>„%1“ ist kein gültiger Name.</translation>
    </message>
    <message>
        <source>This script already uses %1.</source>
        <translation>Dieses Skript verwendet %1 bereits.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ActionQuestionDialog</name>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
</context>
<context>
    <name>millrace::ui::AlertActionList</name>
    <message>
        <source>Protocol of action %1</source>
        <translation>Protokoll der Aktion %1</translation>
    </message>
    <message>
        <source>Recipient of action %1</source>
        <translation>Empfänger der Aktion %1</translation>
    </message>
    <message>
        <source>Email address</source>
        <translation>E-Mail-Adresse</translation>
    </message>
    <message>
        <source>Choose a channel</source>
        <translation>Kanal wählen</translation>
    </message>
    <message>
        <source>Remove action %1</source>
        <translation>Aktion %1 entfernen</translation>
    </message>
    <message>
        <source>Email</source>
        <translation>E-Mail</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
</context>
<context>
    <name>millrace::ui::AlertChannelTree</name>
    <message>
        <source>Channels and connectors</source>
        <translation>Kanäle und Konnektoren</translation>
    </message>
    <message>
        <source>[New destinations]</source>
        <translation>[Neue Ziele]</translation>
    </message>
    <message>
        <source>[New channels]</source>
        <translation>[Neue Kanäle]</translation>
    </message>
</context>
<context>
    <name>millrace::ui::AlertConditionsForm</name>
    <message>
        <source>Needs attention for</source>
        <translation>Handlungsbedarf seit</translation>
    </message>
    <message>
        <source>And weekends</source>
        <translation>Und am Wochenende</translation>
    </message>
    <message>
        <source> min</source>
        <translation> min</translation>
    </message>
    <message>
        <source>Backlog longer than</source>
        <translation>Rückstau länger als</translation>
    </message>
    <message>
        <source>Backlog older than</source>
        <translation>Rückstau älter als</translation>
    </message>
    <message>
        <source>Failing for more than</source>
        <translation>Gestört seit mehr als</translation>
    </message>
    <message>
        <source>No message for</source>
        <translation>Keine Nachricht seit</translation>
    </message>
    <message>
        <source>Start of the quiet hours</source>
        <translation>Beginn der Ruhezeit</translation>
    </message>
    <message>
        <source>End of the quiet hours</source>
        <translation>Ende der Ruhezeit</translation>
    </message>
    <message>
        <source>Quiet hours</source>
        <translation>Ruhezeit</translation>
    </message>
    <message>
        <source>In the engine&apos;s time zone. If both times are equal, no hour is quiet.</source>
        <translation>In der Zeitzone der Engine. Sind beide Zeiten gleich, gibt es keine Ruhezeit.</translation>
    </message>
    <message>
        <source>No limit</source>
        <translation>Keine Grenze</translation>
    </message>
</context>
<context>
    <name>millrace::ui::AlertEdits</name>
    <message>
        <source>Remove alert</source>
        <translation>Alarm entfernen</translation>
    </message>
    <message>
        <source>Recover edits</source>
        <translation>Änderungen wiederherstellen</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Neu laden</translation>
    </message>
</context>
<context>
    <name>millrace::ui::AlertForm</name>
    <message>
        <source>Any</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>Source connector</source>
        <translation>Quellkonnektor</translation>
    </message>
    <message>
        <source>Destination connector</source>
        <translation>Zielkonnektor</translation>
    </message>
    <message>
        <source>Serializer</source>
        <translation>Serialisierung</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Transformer</source>
        <translation>Transformer</translation>
    </message>
    <message>
        <source>User-defined transformer</source>
        <translation>Benutzerdefinierter Transformer</translation>
    </message>
    <message>
        <source>Response validation</source>
        <translation>Antwortprüfung</translation>
    </message>
    <message>
        <source>Response transformer</source>
        <translation>Antwort-Transformer</translation>
    </message>
    <message>
        <source>Attachment handler</source>
        <translation>Anhang-Handler</translation>
    </message>
    <message>
        <source>Deploy script</source>
        <translation>Deploy-Skript</translation>
    </message>
    <message>
        <source>Preprocessor script</source>
        <translation>Preprocessor-Skript</translation>
    </message>
    <message>
        <source>Postprocessor script</source>
        <translation>Postprocessor-Skript</translation>
    </message>
    <message>
        <source>Undeploy script</source>
        <translation>Undeploy-Skript</translation>
    </message>
    <message>
        <source>Enabled</source>
        <translation>Aktiviert</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Optional. Must occur in the text of the error.</source>
        <translation>Optional. Muss im Fehlertext vorkommen.</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Channels</source>
        <translation>Kanäle</translation>
    </message>
    <message>
        <source>Regular expression</source>
        <translation>Regulärer Ausdruck</translation>
    </message>
    <message>
        <source>Action group</source>
        <translation>Aktionsgruppe</translation>
    </message>
    <message>
        <source>Add action</source>
        <translation>Aktion hinzufügen</translation>
    </message>
    <message>
        <source>Used only for email</source>
        <translation>Nur für E-Mail</translation>
    </message>
    <message>
        <source>Insert variable</source>
        <translation>Variable einfügen</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>Aktionen</translation>
    </message>
    <message>
        <source>Template</source>
        <translation>Vorlage</translation>
    </message>
    <message>
        <source>Subject</source>
        <translation>Betreff</translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>Gruppe %1</translation>
    </message>
    <message>
        <source>No channel is selected, so the alert never fires.</source>
        <translation>Kein Kanal ist gewählt, daher wird der Alarm nie ausgelöst.</translation>
    </message>
    <message>
        <source>The alert has no action, so it notifies nobody.</source>
        <translation>Der Alarm hat keine Aktion und benachrichtigt daher niemanden.</translation>
    </message>
    <message>
        <source>Email cannot be sent until a mail server is entered in Settings.</source>
        <translation>E-Mails werden erst gesendet, wenn in den Einstellungen ein Mailserver eingetragen ist.</translation>
    </message>
    <message>
        <source>Message warning</source>
        <translation>Nachrichtenwarnung</translation>
    </message>
    <message>
        <source>Conditions</source>
        <translation>Bedingungen</translation>
    </message>
    <message>
        <source>Show a notification on the desktop</source>
        <translation>Auf dem Desktop melden</translation>
    </message>
    <message>
        <source>No type of error is selected and no limit is set, so the alert never fires.</source>
        <translation>Es ist weder eine Fehlerart gewählt noch eine Grenze gesetzt, daher wird der Alarm nie ausgelöst.</translation>
    </message>
    <message>
        <source>Also fire on each error…</source>
        <translation>Auch bei jedem Fehler auslösen…</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keine</translation>
    </message>
    <message>
        <source>Optional</source>
        <translation>Optional</translation>
    </message>
</context>
<context>
    <name>millrace::ui::AlertsPage</name>
    <message>
        <source>Change alert</source>
        <translation>Alarm ändern</translation>
    </message>
    <message>
        <source>The alert was not saved.</source>
        <translation>Der Alarm wurde nicht gespeichert.</translation>
    </message>
    <message>
        <source>New alert</source>
        <translation>Neuer Alarm</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importieren…</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Export all…</source>
        <translation>Alle exportieren…</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>Alert</source>
        <translation>Alarm</translation>
    </message>
    <message>
        <source>Fired</source>
        <translation>Ausgelöst</translation>
    </message>
    <message>
        <source>Export alerts</source>
        <translation>Alarme exportieren</translation>
    </message>
    <message>
        <source>XML files (*.xml)</source>
        <translation>XML-Dateien (*.xml)</translation>
    </message>
    <message>
        <source>Exported to %1.</source>
        <translation>Nach %1 exportiert.</translation>
    </message>
    <message>
        <source>Nothing was exported.</source>
        <translation>Es wurde nichts exportiert.</translation>
    </message>
    <message>
        <source>Disabled</source>
        <translation>Deaktiviert</translation>
    </message>
    <message>
        <source>There are no alerts. An alert sends an email, or a message to a channel, when an error occurs or a limit is exceeded.</source>
        <translation>Es gibt keine Alarme. Ein Alarm sendet eine E-Mail oder eine Nachricht an einen Kanal, wenn ein Fehler auftritt oder eine Grenze überschritten wird.</translation>
    </message>
    <message>
        <source>How often it fired since the engine started, including conditions that lasted until then</source>
        <translation>Wie oft er seit dem Start der Engine ausgelöst hat, einschließlich der damals noch bestehenden Bedingungen</translation>
    </message>
    <message>
        <source>%1 is quiet</source>
        <translation>%1 empfängt nichts</translation>
    </message>
    <message>
        <source>A channel is quiet</source>
        <translation>Ein Kanal empfängt nichts</translation>
    </message>
    <message>
        <source>The alerts were changed elsewhere.</source>
        <translation>Die Alarme wurden an anderer Stelle geändert.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::As4ConfigurationTab</name>
    <message>
        <source>New…</source>
        <translation>Neu…</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>Bearbeiten…</translation>
    </message>
    <message>
        <source>Copy…</source>
        <translation>Kopieren…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>JSON files (*.json);;All files (*)</source>
        <translation>JSON-Dateien (*.json);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importieren…</translation>
    </message>
    <message>
        <source>Import AS4 configuration</source>
        <translation>AS4-Konfiguration importieren</translation>
    </message>
    <message>
        <source>Export all…</source>
        <translation>Alle exportieren…</translation>
    </message>
    <message>
        <source>Export AS4 configuration</source>
        <translation>AS4-Konfiguration exportieren</translation>
    </message>
    <message>
        <source>Remove %1?</source>
        <translation>%1 entfernen?</translation>
    </message>
    <message>
        <source>This cannot be undone.</source>
        <translation>Dies lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>%1 was not removed.</source>
        <translation>%1 wurde nicht entfernt.</translation>
    </message>
    <message>
        <source>%1 was not imported.</source>
        <translation>%1 wurde nicht importiert.</translation>
    </message>
    <message>
        <source>The file is larger than %1.</source>
        <translation>Die Datei ist größer als %1.</translation>
    </message>
    <message>
        <source>Policies: %1. Profiles: %2.</source>
        <translation>Richtlinien: %1. Profile: %2.</translation>
    </message>
    <message>
        <source>This changes %1.</source>
        <translation>Dies ändert %1.</translation>
    </message>
    <message>
        <source>This changes the AS4 settings (%1).</source>
        <translation>Dies ändert die AS4-Einstellungen (%1).</translation>
    </message>
    <message>
        <source>Import %1?</source>
        <translation>%1 importieren?</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importieren</translation>
    </message>
    <message>
        <source>Nothing was imported.</source>
        <translation>Es wurde nichts importiert.</translation>
    </message>
    <message>
        <source>The policies and profiles were imported, but not the settings.</source>
        <translation>Die Richtlinien und Profile wurden importiert, die Einstellungen aber nicht.</translation>
    </message>
    <message>
        <source>The configuration was imported.</source>
        <translation>Die Konfiguration wurde importiert.</translation>
    </message>
    <message>
        <source>Exported to %1.</source>
        <translation>Nach %1 exportiert.</translation>
    </message>
    <message>
        <source>The file has no passwords or certificates.</source>
        <translation>Die Datei enthält weder Passwörter noch Zertifikate.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::As4Dialogs</name>
    <message>
        <source>New conformance policy</source>
        <translation>Neue Konformitätsrichtlinie</translation>
    </message>
    <message>
        <source>Edit %1</source>
        <translation>%1 bearbeiten</translation>
    </message>
    <message>
        <source>New exchange profile</source>
        <translation>Neues Austauschprofil</translation>
    </message>
    <message>
        <source>AS4 settings</source>
        <translation>AS4-Einstellungen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::As4Example</name>
    <message>
        <source>The AS4 example could not be started.</source>
        <translation>Das AS4-Beispiel konnte nicht gestartet werden.</translation>
    </message>
    <message>
        <source>Starting the AS4 example…</source>
        <translation>Das AS4-Beispiel wird gestartet…</translation>
    </message>
    <message>
        <source>The file was not sent.</source>
        <translation>Die Datei wurde nicht gesendet.</translation>
    </message>
    <message>
        <source>Send a file</source>
        <translation>Datei senden</translation>
    </message>
    <message>
        <source>The AS4 example is running.</source>
        <translation>Das AS4-Beispiel läuft.</translation>
    </message>
    <message>
        <source>A hospital sends files to an archive.</source>
        <translation>Ein Krankenhaus sendet Dateien an ein Archiv.</translation>
    </message>
    <message>
        <source>Stop the archive</source>
        <translation>Archiv anhalten</translation>
    </message>
    <message>
        <source>The archive is stopped.</source>
        <translation>Das Archiv ist angehalten.</translation>
    </message>
    <message>
        <source>Send a file to watch the retries.</source>
        <translation>Eine Datei senden, um die Wiederholungen zu beobachten.</translation>
    </message>
    <message>
        <source>Start the archive</source>
        <translation>Archiv starten</translation>
    </message>
</context>
<context>
    <name>millrace::ui::As4Form</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>The name %1 is already in use.</source>
        <translation>Der Name %1 ist bereits vergeben.</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
</context>
<context>
    <name>millrace::ui::As4Page</name>
    <message>
        <source>Parts of the AS4 page</source>
        <translation>Teile der AS4-Seite</translation>
    </message>
    <message>
        <source>AS4 settings…</source>
        <translation>AS4-Einstellungen…</translation>
    </message>
    <message>
        <source>Transfers</source>
        <translation>Übertragungen</translation>
    </message>
    <message>
        <source>Conformance policies</source>
        <translation>Konformitätsrichtlinien</translation>
    </message>
    <message>
        <source>Exchange profiles</source>
        <translation>Austauschprofile</translation>
    </message>
    <message>
        <source>AS4</source>
        <translation>AS4</translation>
    </message>
</context>
<context>
    <name>millrace::ui::As4SettingsForm</name>
    <message>
        <source>Store the source message of each split transfer</source>
        <translation>Quellnachricht jeder aufgeteilten Übertragung speichern</translation>
    </message>
    <message>
        <source>Spool quota (0 for no limit)</source>
        <translation>Spool-Kontingent (0 für unbegrenzt)</translation>
    </message>
    <message>
        <source>Purge interval (min)</source>
        <translation>Bereinigungsintervall (min)</translation>
    </message>
    <message>
        <source>Keep records and receipts (days)</source>
        <translation>Einträge und Quittungen aufbewahren (Tage)</translation>
    </message>
</context>
<context>
    <name>millrace::ui::As4Text</name>
    <message>
        <source>Outbound</source>
        <translation>Ausgehend</translation>
    </message>
    <message>
        <source>Inbound</source>
        <translation>Eingehend</translation>
    </message>
    <message>
        <source>Push</source>
        <translation>Push</translation>
    </message>
    <message>
        <source>Pull</source>
        <translation>Pull</translation>
    </message>
    <message>
        <source>Submitted</source>
        <translation>Eingereicht</translation>
    </message>
    <message>
        <source>Splitting</source>
        <translation>Wird aufgeteilt</translation>
    </message>
    <message>
        <source>Sending</source>
        <translation>Sendet</translation>
    </message>
    <message>
        <source>Waiting for pull</source>
        <translation>Wartet auf Abholung</translation>
    </message>
    <message>
        <source>Waiting for receipt</source>
        <translation>Wartet auf Quittung</translation>
    </message>
    <message>
        <source>Acknowledged</source>
        <translation>Quittiert</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Gesendet</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Receiving</source>
        <translation>Empfängt</translation>
    </message>
    <message>
        <source>Joining</source>
        <translation>Wird zusammengefügt</translation>
    </message>
    <message>
        <source>Waiting for channel</source>
        <translation>Wartet auf Kanal</translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation>Zugestellt</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>Duplikat</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>Abgelaufen</translation>
    </message>
    <message>
        <source>Rejected</source>
        <translation>Abgelehnt</translation>
    </message>
    <message>
        <source>Missing</source>
        <translation>Fehlt</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Bereit</translation>
    </message>
    <message>
        <source>In transit</source>
        <translation>Unterwegs</translation>
    </message>
    <message>
        <source>Received</source>
        <translation>Empfangen</translation>
    </message>
    <message>
        <source>Synchronous</source>
        <translation>Synchron</translation>
    </message>
    <message>
        <source>Callback</source>
        <translation>Callback</translation>
    </message>
    <message>
        <source>Receipt due by %1</source>
        <translation>Quittung fällig bis %1</translation>
    </message>
    <message>
        <source>All fragments due by %1</source>
        <translation>Alle Fragmente fällig bis %1</translation>
    </message>
    <message>
        <source>Next attempt at %1</source>
        <translation>Nächster Versuch: %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::AttachDialog</name>
    <message>
        <source>Attach to a remote engine</source>
        <translation>Mit einer entfernten Engine verbinden</translation>
    </message>
    <message>
        <source>Millrace connects with ssh, using your keys and SSH configuration. The engine must be running there.</source>
        <translation>Millrace verbindet sich über ssh, mit Ihren Schlüsseln und Ihrer SSH-Konfiguration. Die Engine muss dort laufen.</translation>
    </message>
    <message>
        <source>&amp;Host:</source>
        <translation>&amp;Host:</translation>
    </message>
    <message>
        <source>&amp;Workspace folder:</source>
        <translation>&amp;Ordner des Arbeitsbereichs:</translation>
    </message>
    <message>
        <source>&amp;Program:</source>
        <translation>&amp;Programm:</translation>
    </message>
    <message>
        <source>It must run as the engine&apos;s user, for example: %1</source>
        <translation>Es muss unter dem Benutzer der Engine laufen, zum Beispiel: %1</translation>
    </message>
    <message>
        <source>Attach</source>
        <translation>Verbinden</translation>
    </message>
</context>
<context>
    <name>millrace::ui::AttachmentSettings</name>
    <message>
        <source>None</source>
        <translation>Keine</translation>
    </message>
    <message>
        <source>Entire message</source>
        <translation>Die ganze Nachricht</translation>
    </message>
    <message>
        <source>Regex</source>
        <translation>Regex</translation>
    </message>
    <message>
        <source>DICOM</source>
        <translation>DICOM</translation>
    </message>
    <message>
        <source>JavaScript</source>
        <translation>JavaScript</translation>
    </message>
    <message>
        <source>MIME type</source>
        <translation>MIME-Typ</translation>
    </message>
    <message>
        <source>The type of the attachment, such as application/pdf.</source>
        <translation>Was der Anhang ist, etwa application/pdf.</translation>
    </message>
    <message>
        <source>Patterns (the first group is extracted)</source>
        <translation>Muster: Was die erste Gruppe findet, wird herausgenommen</translation>
    </message>
    <message>
        <source>A regular expression and the MIME type of the content captured by its first group.</source>
        <translation>Ein regulärer Ausdruck und der MIME-Typ dessen, was seine erste Gruppe findet.</translation>
    </message>
    <message>
        <source>Script</source>
        <translation>Skript</translation>
    </message>
    <message>
        <source>Calls addAttachment() for each attachment and returns the remaining message.</source>
        <translation>Ruft addAttachment() für das auf, was es herausnimmt, und gibt den Rest der Nachricht zurück.</translation>
    </message>
    <message>
        <source>Attachments</source>
        <translation>Anhänge</translation>
    </message>
    <message>
        <source>Change attachment handler</source>
        <translation>Attachment-Handler ändern</translation>
    </message>
    <message>
        <source>Change attachments</source>
        <translation>Anhänge ändern</translation>
    </message>
    <message>
        <source>Pattern</source>
        <translation>Muster</translation>
    </message>
</context>
<context>
    <name>millrace::ui::AttachmentsPage</name>
    <message>
        <source>Save as…</source>
        <translation>Speichern unter…</translation>
    </message>
    <message>
        <source>Attachments</source>
        <translation>Anhänge</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>Id</translation>
    </message>
    <message>
        <source>Attachment content</source>
        <translation>Inhalt des Anhangs</translation>
    </message>
    <message>
        <source>The message has no attachments.</source>
        <translation>Die Nachricht hat keine Anhänge.</translation>
    </message>
    <message>
        <source>Select an attachment.</source>
        <translation>Zum Ansehen einen auswählen.</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>Wird gelesen…</translation>
    </message>
    <message>
        <source>Could not read the attachment: %1</source>
        <translation>Lesen nicht möglich: %1</translation>
    </message>
    <message>
        <source>%1, %2: no preview available. Save it to open it elsewhere.</source>
        <translation>%1, %2: weder Text noch Bild. Gespeichert lässt es sich anderswo öffnen.</translation>
    </message>
    <message>
        <source>First %1 of %2 shown</source>
        <translation>Erste %1 von %2 angezeigt</translation>
    </message>
    <message>
        <source>Save the attachment as</source>
        <translation>Anhang speichern unter</translation>
    </message>
    <message>
        <source>This content can&apos;t be masked. Turn off Mask to view it.</source>
        <translation>Darin lässt sich nichts maskieren, daher wird es nicht gezeigt: Maskieren ausschalten, um es zu sehen.</translation>
    </message>
    <message>
        <source>Full size</source>
        <translation>Volle Größe</translation>
    </message>
    <message>
        <source>Show the attachment at full size</source>
        <translation>Den Anhang in voller Größe anzeigen</translation>
    </message>
    <message>
        <source>DICOM image</source>
        <translation>DICOM-Bild</translation>
    </message>
    <message>
        <source>Attachment of message %1</source>
        <translation>Anhang der Nachricht %1</translation>
    </message>
    <message>
        <source>Base64 text, as stored (*.txt)</source>
        <translation>Base64-Text, wie gespeichert (*.txt)</translation>
    </message>
    <message>
        <source>Document (*)</source>
        <translation>Dokument (*)</translation>
    </message>
    <message>
        <source>Decoded from Base64</source>
        <translation>Aus Base64 decodiert</translation>
    </message>
</context>
<context>
    <name>millrace::ui::AttentionList</name>
    <message>
        <source>Damaged and not used</source>
        <translation>Beschädigt und nicht verwendet</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>Zertifikat</translation>
    </message>
    <message>
        <source>Postprocessor</source>
        <translation>Postprocessor</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>last at %1</source>
        <translation>zuletzt %1</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>seit %1</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 wartend</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1 fehlgeschlagen</translation>
    </message>
    <message>
        <source>%1 affected</source>
        <translation>%1 betroffen</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 h</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>Handlungsbedarf</translation>
    </message>
    <message>
        <source>Place</source>
        <translation>Ort</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Aktion</translation>
    </message>
    <message>
        <source>The channel is not running</source>
        <translation>Der Kanal läuft nicht</translation>
    </message>
    <message>
        <source>The destination is stopped</source>
        <translation>Das Ziel ist angehalten</translation>
    </message>
    <message>
        <source>The channel should be running</source>
        <translation>Der Kanal sollte laufen</translation>
    </message>
    <message>
        <source>The last attempt failed</source>
        <translation>Der letzte Versuch ist fehlgeschlagen</translation>
    </message>
    <message>
        <source>The oldest message has waited %1</source>
        <translation>Die älteste Nachricht wartet seit %1</translation>
    </message>
    <message>
        <source>%1 (working again)</source>
        <translation>%1 (funktioniert wieder)</translation>
    </message>
    <message>
        <source>Not delivered, and not tried again</source>
        <translation>Nicht zugestellt, kein weiterer Versuch</translation>
    </message>
    <message>
        <source>No message for %1; the limit is %2</source>
        <translation>Seit %1 keine Nachricht; die Grenze ist %2</translation>
    </message>
    <message>
        <source>Expired on %1</source>
        <translation>Abgelaufen am %1</translation>
    </message>
    <message>
        <source>Expires on %1</source>
        <translation>Läuft am %1 ab</translation>
    </message>
    <message>
        <source>Show events</source>
        <translation>Ereignisse anzeigen</translation>
    </message>
    <message>
        <source>Show certificates</source>
        <translation>Zertifikate anzeigen</translation>
    </message>
    <message>
        <source>Show transfers</source>
        <translation>Übertragungen anzeigen</translation>
    </message>
    <message>
        <source>Show messages</source>
        <translation>Nachrichten anzeigen</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>Bereitstellen</translation>
    </message>
    <message>
        <source>Open channel</source>
        <translation>Kanal öffnen</translation>
    </message>
    <message>
        <source>Show connections</source>
        <translation>Verbindungen anzeigen</translation>
    </message>
    <message>
        <source>Retry now</source>
        <translation>Jetzt wiederholen</translation>
    </message>
    <message>
        <source>Show queues</source>
        <translation>Warteschlangen anzeigen</translation>
    </message>
    <message>
        <source>First message</source>
        <translation>Erste Nachricht</translation>
    </message>
    <message>
        <source>Reprocess…</source>
        <translation>Neu verarbeiten…</translation>
    </message>
    <message>
        <source>Show the first</source>
        <translation>Erste anzeigen</translation>
    </message>
    <message>
        <source>%1 of %2: %3</source>
        <translation>%1 von %2: %3</translation>
    </message>
    <message>
        <source>%1 of the newest %2: %3</source>
        <translation>%1 der neuesten %2: %3</translation>
    </message>
    <message>
        <source>%1, and 1 other cause</source>
        <translation>%1 und 1 weitere Ursache</translation>
    </message>
    <message>
        <source>%1, and %2 other causes</source>
        <translation>%1 und %2 weitere Ursachen</translation>
    </message>
    <message>
        <source>Show the broker</source>
        <translation>Broker anzeigen</translation>
    </message>
    <message>
        <source>Earlier attempts failed</source>
        <translation>Frühere Versuche sind fehlgeschlagen</translation>
    </message>
    <message>
        <source>The destination is stopped until you start it</source>
        <translation>Das Ziel bleibt angehalten, bis es gestartet wird</translation>
    </message>
    <message>
        <source>Start channel</source>
        <translation>Kanal starten</translation>
    </message>
    <message>
        <source>Start destination</source>
        <translation>Ziel starten</translation>
    </message>
    <message>
        <source>Several channels</source>
        <translation>Mehrere Kanäle</translation>
    </message>
    <message>
        <source>Holds up 1 channel</source>
        <translation>Hält 1 Kanal auf</translation>
    </message>
    <message>
        <source>Holds up %1 channels</source>
        <translation>Hält %1 Kanäle auf</translation>
    </message>
    <message>
        <source>Hide them</source>
        <translation>Ausblenden</translation>
    </message>
    <message>
        <source>Show them</source>
        <translation>Anzeigen</translation>
    </message>
    <message>
        <source>Holds up its queues</source>
        <translation>Hält seine Warteschlangen auf</translation>
    </message>
    <message>
        <source>Job %1</source>
        <translation>Auftrag %1</translation>
    </message>
    <message>
        <source>%1 to go</source>
        <translation>noch %1</translation>
    </message>
    <message>
        <source>Reprocessing is paused: %1</source>
        <translation>Die Neuverarbeitung ist pausiert: %1</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::AuditTab</name>
    <message>
        <source>Entries</source>
        <translation>Einträge</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Document type</source>
        <translation>Dokumenttyp</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>Nummer</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Resubmit</source>
        <translation>Erneut einreichen</translation>
    </message>
    <message>
        <source>Delete document</source>
        <translation>Dokument löschen</translation>
    </message>
    <message>
        <source>Any status</source>
        <translation>Jeder Status</translation>
    </message>
    <message>
        <source>No entries match the filter.</source>
        <translation>Kein Eintrag passt zum Filter.</translation>
    </message>
    <message>
        <source>Documents that could not be published appear here.</source>
        <translation>Hier erscheinen Dokumente, die nicht veröffentlicht werden konnten.</translation>
    </message>
    <message>
        <source>Document ID</source>
        <translation>Dokument-ID</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>Published by</source>
        <translation>Veröffentlicht von</translation>
    </message>
    <message>
        <source>Attempt</source>
        <translation>Versuch</translation>
    </message>
    <message>
        <source>The document was not resubmitted.</source>
        <translation>Das Dokument wurde nicht erneut eingereicht.</translation>
    </message>
    <message>
        <source>Delete the document %1?</source>
        <translation>Das Dokument %1 löschen?</translation>
    </message>
    <message>
        <source>This is its only copy. It will never be delivered.</source>
        <translation>Dies ist die einzige Kopie. Es wird nie zugestellt.</translation>
    </message>
    <message>
        <source>The document was not deleted.</source>
        <translation>Das Dokument wurde nicht gelöscht.</translation>
    </message>
    <message>
        <source>Resubmit all</source>
        <translation>Alle erneut einreichen</translation>
    </message>
    <message>
        <source>Not all documents were resubmitted.</source>
        <translation>Nicht alle Dokumente wurden erneut eingereicht.</translation>
    </message>
    <message>
        <source>Documents resubmitted: %1</source>
        <translation>Erneut eingereichte Dokumente: %1</translation>
    </message>
    <message>
        <source>Resubmit all parked documents?</source>
        <translation>Alle geparkten Dokumente erneut einreichen?</translation>
    </message>
    <message>
        <source>Resubmit all parked documents of the type %1?</source>
        <translation>Alle geparkten Dokumente des Typs %1 erneut einreichen?</translation>
    </message>
    <message>
        <source>They are sent in their original order, after those that are waiting.</source>
        <translation>Sie werden in der ursprünglichen Reihenfolge gesendet, nach den wartenden.</translation>
    </message>
    <message>
        <source>Resubmit documents</source>
        <translation>Dokumente erneut einreichen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::AuthenticationField</name>
    <message>
        <source>Method</source>
        <translation>Methode</translation>
    </message>
    <message>
        <source>How the sender identifies itself. OAuth 2.0 gets an access token with the client credentials grant.</source>
        <translation>Wie sich der Sender ausweist. OAuth 2.0 holt ein Zugriffstoken mit dem Client-Credentials-Grant.</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keine</translation>
    </message>
    <message>
        <source>Username and password</source>
        <translation>Benutzername und Passwort</translation>
    </message>
    <message>
        <source>OAuth 2.0 and proxy password</source>
        <translation>OAuth 2.0 und Proxy-Passwort</translation>
    </message>
</context>
<context>
    <name>millrace::ui::BadFrameDialog</name>
    <message>
        <source>Received bytes</source>
        <translation>Empfangene Bytes</translation>
    </message>
    <message>
        <source>The end, after %1 that were not kept:</source>
        <translation>Das Ende, nach %1, die nicht aufbewahrt wurden:</translation>
    </message>
</context>
<context>
    <name>millrace::ui::BrokerDialogs</name>
    <message>
        <source>Document to try</source>
        <translation>Testdokument</translation>
    </message>
    <message>
        <source>It is neither saved nor published.</source>
        <translation>Es wird weder gespeichert noch veröffentlicht.</translation>
    </message>
    <message>
        <source>Validate</source>
        <translation>Prüfen</translation>
    </message>
    <message>
        <source>The document is valid.</source>
        <translation>Das Dokument ist gültig.</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>XML</source>
        <translation>XML</translation>
    </message>
    <message>
        <source>JSON</source>
        <translation>JSON</translation>
    </message>
    <message>
        <source>Guaranteed</source>
        <translation>Garantiert</translation>
    </message>
    <message>
        <source>Volatile</source>
        <translation>Flüchtig</translation>
    </message>
    <message>
        <source>Edit %1</source>
        <translation>%1 bearbeiten</translation>
    </message>
    <message>
        <source>New destination</source>
        <translation>Neues Ziel</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Warteschlange</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>Topic</translation>
    </message>
    <message>
        <source>Maximum messages</source>
        <translation>Höchstzahl der Nachrichten</translation>
    </message>
    <message>
        <source>Maximum total bytes</source>
        <translation>Höchstgröße insgesamt (Bytes)</translation>
    </message>
    <message>
        <source>Maximum bytes per message</source>
        <translation>Höchstgröße je Nachricht (Bytes)</translation>
    </message>
    <message>
        <source>When a limit is reached</source>
        <translation>Beim Erreichen einer Grenze</translation>
    </message>
    <message>
        <source>Make producers wait</source>
        <translation>Producer warten lassen</translation>
    </message>
    <message>
        <source>Reject the newest message</source>
        <translation>Neueste Nachricht ablehnen</translation>
    </message>
    <message>
        <source>Remove the oldest message</source>
        <translation>Älteste Nachricht entfernen</translation>
    </message>
    <message>
        <source>Remove the lowest priority</source>
        <translation>Niedrigste Priorität entfernen</translation>
    </message>
    <message>
        <source>Maximum producers</source>
        <translation>Höchstzahl der Producer</translation>
    </message>
    <message>
        <source>Active consumers of a queue</source>
        <translation>Aktive Consumer einer Warteschlange</translation>
    </message>
    <message>
        <source>Backup consumers of a queue</source>
        <translation>Ersatz-Consumer einer Warteschlange</translation>
    </message>
    <message>
        <source>Unacknowledged messages per consumer</source>
        <translation>Unquittierte Nachrichten je Consumer</translation>
    </message>
    <message>
        <source>Maximum redeliveries</source>
        <translation>Höchstzahl erneuter Zustellungen</translation>
    </message>
    <message>
        <source>Redelivery delay (ms)</source>
        <translation>Pause vor erneuter Zustellung (ms)</translation>
    </message>
    <message>
        <source>Use the dead message queue</source>
        <translation>Dead Message Queue verwenden</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Send a message to %1</source>
        <translation>Nachricht an %1 senden</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Properties</source>
        <translation>Eigenschaften</translation>
    </message>
    <message>
        <source>One name=value on each line. Values are strings.</source>
        <translation>Je Zeile ein Name=Wert. Werte sind Zeichenketten.</translation>
    </message>
    <message>
        <source>Priority</source>
        <translation>Priorität</translation>
    </message>
    <message>
        <source>Time to live (ms, 0 for no limit)</source>
        <translation>Lebensdauer (ms, 0 für unbegrenzt)</translation>
    </message>
    <message>
        <source>Persistent</source>
        <translation>Persistent</translation>
    </message>
    <message>
        <source>Line %1 of the properties is not name=value.</source>
        <translation>Zeile %1 der Eigenschaften hat nicht die Form Name=Wert.</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Broker settings</source>
        <translation>Broker-Einstellungen</translation>
    </message>
    <message>
        <source>Local address</source>
        <translation>Lokale Adresse</translation>
    </message>
    <message>
        <source>Any address other than loopback requires a certificate and users.</source>
        <translation>Jede Adresse außer Loopback erfordert ein Zertifikat und Benutzer.</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Port</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>Zertifikat</translation>
    </message>
    <message>
        <source>An alias, to require TLS</source>
        <translation>Ein Alias, um TLS zu verlangen</translation>
    </message>
    <message>
        <source>Maximum bytes in memory</source>
        <translation>Höchstgröße im Arbeitsspeicher (Bytes)</translation>
    </message>
    <message>
        <source>Messages per transaction</source>
        <translation>Nachrichten je Transaktion</translation>
    </message>
    <message>
        <source>Acknowledgements per transaction</source>
        <translation>Quittungen je Transaktion</translation>
    </message>
    <message>
        <source>Discard the bodies of dead messages</source>
        <translation>Inhalt unzustellbarer Nachrichten verwerfen</translation>
    </message>
    <message>
        <source>Log dead messages</source>
        <translation>Unzustellbare Nachrichten protokollieren</translation>
    </message>
    <message>
        <source>Broker users</source>
        <translation>Broker-Benutzer</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keine</translation>
    </message>
    <message>
        <source>Users</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Aktion</translation>
    </message>
    <message>
        <source>Add a user or change a password</source>
        <translation>Benutzer hinzufügen oder Passwort ändern</translation>
    </message>
    <message>
        <source>Remove a user</source>
        <translation>Benutzer entfernen</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Not needed to remove a user</source>
        <translation>Zum Entfernen nicht nötig</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Anwenden</translation>
    </message>
    <message>
        <source>New document type</source>
        <translation>Neuer Dokumenttyp</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>Format</translation>
    </message>
    <message>
        <source>Storage type</source>
        <translation>Speicherart</translation>
    </message>
    <message>
        <source>Time to live (s, 0 for no limit)</source>
        <translation>Lebensdauer (s, 0 für unbegrenzt)</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>Schema</translation>
    </message>
    <message>
        <source>XSD or JSON Schema. Optional.</source>
        <translation>XSD oder JSON Schema. Optional.</translation>
    </message>
    <message>
        <source>New connection</source>
        <translation>Neue Verbindung</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>Unverändert</translation>
    </message>
    <message>
        <source>Trusted certificate</source>
        <translation>Vertrauenswürdiges Zertifikat</translation>
    </message>
    <message>
        <source>Capacity of the store (documents)</source>
        <translation>Kapazität des Speichers (Dokumente)</translation>
    </message>
    <message>
        <source>Batch size</source>
        <translation>Batchgröße</translation>
    </message>
    <message>
        <source>Create a document type first.</source>
        <translation>Zuerst einen Dokumenttyp anlegen.</translation>
    </message>
    <message>
        <source>Publish a document</source>
        <translation>Dokument veröffentlichen</translation>
    </message>
    <message>
        <source>Document type</source>
        <translation>Dokumenttyp</translation>
    </message>
    <message>
        <source>Recipient</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>All subscribers</source>
        <translation>Alle Abonnenten</translation>
    </message>
    <message>
        <source>Publish</source>
        <translation>Veröffentlichen</translation>
    </message>
    <message>
        <source>The broker has accepted document %1.</source>
        <translation>Der Broker hat Dokument %1 angenommen.</translation>
    </message>
    <message>
        <source>Document %1 is in the outbound store.</source>
        <translation>Dokument %1 liegt im Ausgangsspeicher.</translation>
    </message>
    <message>
        <source>Load from file…</source>
        <translation>Aus Datei laden…</translation>
    </message>
    <message>
        <source>An XSD is loaded with the files that it includes.</source>
        <translation>Ein XSD wird mit den Dateien geladen, die es einbindet.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::BrokerPage</name>
    <message>
        <source>Destinations</source>
        <translation>Ziele</translation>
    </message>
    <message>
        <source>Dead messages</source>
        <translation>Unzustellbar</translation>
    </message>
    <message>
        <source>Clients</source>
        <translation>Clients</translation>
    </message>
    <message>
        <source>Deliveries</source>
        <translation>Zustellungen</translation>
    </message>
    <message>
        <source>Document types</source>
        <translation>Dokumenttypen</translation>
    </message>
    <message>
        <source>Outbound store</source>
        <translation>Ausgangsspeicher</translation>
    </message>
    <message>
        <source>Audit log</source>
        <translation>Audit-Protokoll</translation>
    </message>
    <message>
        <source>Parts of the Broker page</source>
        <translation>Bereiche der Seite „Broker“</translation>
    </message>
    <message>
        <source>Broker users…</source>
        <translation>Broker-Benutzer…</translation>
    </message>
    <message>
        <source>Broker settings…</source>
        <translation>Broker-Einstellungen…</translation>
    </message>
    <message>
        <source>Put online</source>
        <translation>Online schalten</translation>
    </message>
    <message>
        <source>Online</source>
        <translation>Online</translation>
    </message>
    <message>
        <source>Offline</source>
        <translation>Offline</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Angehalten</translation>
    </message>
    <message>
        <source>Take offline</source>
        <translation>Offline schalten</translation>
    </message>
    <message>
        <source>The broker did not go offline.</source>
        <translation>Der Broker ist nicht offline gegangen.</translation>
    </message>
    <message>
        <source>The broker did not go online.</source>
        <translation>Der Broker ist nicht online gegangen.</translation>
    </message>
    <message>
        <source>Broker</source>
        <translation>Broker</translation>
    </message>
</context>
<context>
    <name>millrace::ui::BrokerTab</name>
    <message>
        <source>The broker is stopped. It starts when a channel uses it or you put it online.</source>
        <translation>Der Broker ist angehalten. Er startet, wenn ein Kanal ihn verwendet oder er online geschaltet wird.</translation>
    </message>
    <message>
        <source>Move messages to the dead message queue</source>
        <translation>Nachrichten in die Dead Message Queue</translation>
    </message>
    <message>
        <source>Discard messages</source>
        <translation>Nachrichten verwerfen</translation>
    </message>
    <message>
        <source>The messages were not removed.</source>
        <translation>Die Nachrichten wurden nicht entfernt.</translation>
    </message>
    <message>
        <source>Messages removed: %1</source>
        <translation>Entfernte Nachrichten: %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::BulkStorageDialog</name>
    <message>
        <source>Unchanged</source>
        <translation>Unverändert</translation>
    </message>
    <message numerus="yes">
        <source>Storage and pruning of %n channels</source>
        <translation>
            <numerusform>Speicherung und Bereinigung von %n Kanal</numerusform>
            <numerusform>Speicherung und Bereinigung von %n Kanälen</numerusform>
        </translation>
    </message>
    <message>
        <source>Message storage</source>
        <translation>Nachrichtenspeicherung</translation>
    </message>
    <message>
        <source>Prune metadata after (days)</source>
        <translation>Metadaten bereinigen nach (Tagen)</translation>
    </message>
    <message>
        <source>Prune content after (days)</source>
        <translation>Inhalt bereinigen nach (Tagen)</translation>
    </message>
    <message>
        <source>A new mode applies from the next deployment. Pruned messages can&apos;t be restored.</source>
        <translation>Ein neuer Modus gilt ab der nächsten Bereitstellung. Bereinigte Nachrichten lassen sich nicht wiederherstellen.</translation>
    </message>
    <message>
        <source>It has unsaved changes.</source>
        <translation>Er hat ungespeicherte Änderungen.</translation>
    </message>
    <message>
        <source>It has a queue that this mode does not allow.</source>
        <translation>Er hat eine Warteschlange, die dieser Modus nicht erlaubt.</translation>
    </message>
    <message numerus="yes">
        <source>%n channels were not changed.</source>
        <translation>
            <numerusform>%n Kanal wurde nicht geändert.</numerusform>
            <numerusform>%n Kanäle wurden nicht geändert.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::Caret</name>
    <message>
        <source>To insert this, first click where it should go, or drag it there.</source>
        <translation>Zum Einfügen zuerst die Zielstelle anklicken oder den Eintrag dorthin ziehen.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::CertificateDialog</name>
    <message>
        <source>Alias</source>
        <translation>Alias</translation>
    </message>
    <message>
        <source>The name that connectors use</source>
        <translation>Der Name für Konnektoren</translation>
    </message>
    <message>
        <source>Import certificate</source>
        <translation>Zertifikat importieren</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>If the file has one</source>
        <translation>Falls die Datei eines hat</translation>
    </message>
    <message>
        <source>Key name</source>
        <translation>Schlüsselname</translation>
    </message>
    <message>
        <source>If the file has several keys</source>
        <translation>Falls es mehrere Schlüssel gibt</translation>
    </message>
    <message>
        <source>Key password</source>
        <translation>Schlüsselpasswort</translation>
    </message>
    <message>
        <source>If it is different</source>
        <translation>Falls es abweicht</translation>
    </message>
    <message>
        <source>Replace the certificate that has this alias</source>
        <translation>Zertifikat mit diesem Alias ersetzen</translation>
    </message>
    <message>
        <source>Create development certificate</source>
        <translation>Entwicklungszertifikat erstellen</translation>
    </message>
    <message>
        <source>Host names</source>
        <translation>Hostnamen</translation>
    </message>
    <message>
        <source>The certificate was not added: %1</source>
        <translation>Das Zertifikat wurde nicht hinzugefügt: %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::CertificatesPage</name>
    <message>
        <source>Expires soon</source>
        <translation>Läuft bald ab</translation>
    </message>
    <message>
        <source>Expired</source>
        <translation>Abgelaufen</translation>
    </message>
    <message>
        <source>Not yet valid</source>
        <translation>Noch nicht gültig</translation>
    </message>
    <message>
        <source>Valid</source>
        <translation>Gültig</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importieren…</translation>
    </message>
    <message>
        <source>Create for development…</source>
        <translation>Für Entwicklung erstellen…</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Certificates</source>
        <translation>Zertifikate</translation>
    </message>
    <message>
        <source>Alias</source>
        <translation>Alias</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation>Gültig bis</translation>
    </message>
    <message>
        <source>Private key</source>
        <translation>Privater Schlüssel</translation>
    </message>
    <message>
        <source>Issued to</source>
        <translation>Ausgestellt für</translation>
    </message>
    <message>
        <source>Choose a certificate and any key file</source>
        <translation>Zertifikat und ggf. Schlüsseldatei wählen</translation>
    </message>
    <message>
        <source>Certificates (*.pem *.crt *.cer *.der *.key *.p12 *.pfx *.jks);;All files (*)</source>
        <translation>Zertifikate (*.pem *.crt *.cer *.der *.key *.p12 *.pfx *.jks);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Nothing was imported.</source>
        <translation>Es wurde nichts importiert.</translation>
    </message>
    <message>
        <source>Export certificate without its key</source>
        <translation>Zertifikat ohne Schlüssel exportieren</translation>
    </message>
    <message>
        <source>The certificate was not exported.</source>
        <translation>Das Zertifikat wurde nicht exportiert.</translation>
    </message>
    <message>
        <source>The certificate was not removed.</source>
        <translation>Das Zertifikat wurde nicht entfernt.</translation>
    </message>
    <message>
        <source>Remove the certificate %1?</source>
        <translation>Zertifikat %1 entfernen?</translation>
    </message>
    <message>
        <source>Connectors that use it will not start again. This cannot be undone.</source>
        <translation>Konnektoren, die es verwenden, starten nicht mehr. Dies lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Nein</translation>
    </message>
    <message>
        <source>Import or create a certificate, then enter its alias in the TLS settings of a connector.</source>
        <translation>Importieren oder erstellen Sie ein Zertifikat und tragen Sie seinen Alias in den TLS-Einstellungen eines Konnektors ein.</translation>
    </message>
    <message>
        <source>Issued by: %1</source>
        <translation>Ausgestellt von: %1</translation>
    </message>
    <message>
        <source>Host names: %1</source>
        <translation>Hostnamen: %1</translation>
    </message>
    <message>
        <source>Damaged</source>
        <translation>Beschädigt</translation>
    </message>
    <message>
        <source>The stored entry can&apos;t be read. Import it again, or remove it.</source>
        <translation>Der gespeicherte Eintrag ist nicht lesbar. Importieren Sie ihn erneut oder entfernen Sie ihn.</translation>
    </message>
    <message>
        <source>A private key without a certificate. It can sign OAuth assertions, and Export writes its public key.</source>
        <translation>Ein privater Schlüssel ohne Zertifikat. Er kann OAuth-Assertions signieren. Der Export schreibt seinen öffentlichen Schlüssel.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChangesPage</name>
    <message>
        <source>Changed fields</source>
        <translation>Geänderte Felder</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>Wird gelesen…</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>Feld</translation>
    </message>
    <message>
        <source>Received</source>
        <translation>Empfangen</translation>
    </message>
    <message>
        <source>By</source>
        <translation>Durch</translation>
    </message>
    <message>
        <source>The message is too large to compare.</source>
        <translation>Die Nachricht ist zu groß für einen Vergleich.</translation>
    </message>
    <message>
        <source>Comparing needs the Raw and Encoded content of the source.</source>
        <translation>Der Vergleich braucht die Inhalte Rohdaten und Kodiert der Quelle.</translation>
    </message>
    <message>
        <source>The first %1 are shown.</source>
        <translation>Die ersten %1 werden angezeigt.</translation>
    </message>
    <message>
        <source>No field has changed between %1 and %2.</source>
        <translation>Zwischen %1 und %2 hat sich kein Feld geändert.</translation>
    </message>
    <message>
        <source>Too much differs to pair everything by content, so more changes may be listed than were made.</source>
        <translation>Zu viel weicht ab, um alles nach Inhalt zuzuordnen. Die Liste kann daher mehr Änderungen enthalten, als es gab.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChangesView</name>
    <message>
        <source>No settings or scripts differ.</source>
        <translation>Keine Unterschiede in Einstellungen oder Skripten.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChannelCommands</name>
    <message>
        <source>&amp;Deploy</source>
        <translation>&amp;Bereitstellen</translation>
    </message>
    <message>
        <source>&amp;Undeploy</source>
        <translation>&amp;Zurückziehen</translation>
    </message>
    <message>
        <source>Stop and undeploy the channel</source>
        <translation>Den Kanal außer Betrieb nehmen</translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation>&amp;Starten</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>&amp;Pausieren</translation>
    </message>
    <message>
        <source>Stop receiving; queues keep sending</source>
        <translation>Empfang unterbrechen; Warteschlangen laufen weiter</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <translation>&amp;Anhalten</translation>
    </message>
    <message>
        <source>Finish current messages, then stop</source>
        <translation>Laufendes abschließen, dann anhalten</translation>
    </message>
    <message>
        <source>&amp;Halt</source>
        <translation>S&amp;ofort anhalten</translation>
    </message>
    <message>
        <source>Stop immediately, leaving current messages unfinished</source>
        <translation>Auf der Stelle anhalten; laufende Nachrichten bleiben unvollendet</translation>
    </message>
    <message>
        <source>Send a message to the channel</source>
        <translation>Dem Kanal eine Nachricht übergeben</translation>
    </message>
    <message>
        <source>&amp;Messages</source>
        <translation>Nach&amp;richten</translation>
    </message>
    <message>
        <source>View the channel&apos;s messages</source>
        <translation>Die Nachrichten des Kanals lesen</translation>
    </message>
    <message>
        <source>%1 could not be undeployed.</source>
        <translation>%1 ließ sich nicht zurückziehen.</translation>
    </message>
    <message>
        <source>%1 could not be started.</source>
        <translation>%1 ließ sich nicht starten.</translation>
    </message>
    <message>
        <source>%1 could not be paused.</source>
        <translation>%1 ließ sich nicht pausieren.</translation>
    </message>
    <message>
        <source>%1 could not be stopped.</source>
        <translation>%1 ließ sich nicht anhalten.</translation>
    </message>
    <message>
        <source>%1 could not be halted.</source>
        <translation>%1 ließ sich nicht sofort anhalten.</translation>
    </message>
    <message>
        <source>Remove all messages…</source>
        <translation>Alle Nachrichten entfernen…</translation>
    </message>
    <message>
        <source>Remove every message of the channel</source>
        <translation>Alle Nachrichten des Kanals entfernen</translation>
    </message>
    <message>
        <source>Clear statistics…</source>
        <translation>Statistik zurücksetzen…</translation>
    </message>
    <message>
        <source>Reset the counters to zero</source>
        <translation>Zähler auf null setzen</translation>
    </message>
    <message>
        <source>En&amp;able</source>
        <translation>Ak&amp;tivieren</translation>
    </message>
    <message>
        <source>Allow the channel to be deployed</source>
        <translation>Den Kanal mit den anderen bereitstellen</translation>
    </message>
    <message>
        <source>D&amp;isable</source>
        <translation>&amp;Deaktivieren</translation>
    </message>
    <message>
        <source>Exclude the channel from deployment</source>
        <translation>Den Kanal auslassen, wenn alle bereitgestellt werden</translation>
    </message>
    <message numerus="yes">
        <source>The action failed for %n channels.</source>
        <translation>
            <numerusform>Die Aktion ist bei %n Kanal fehlgeschlagen.</numerusform>
            <numerusform>Die Aktion ist bei %n Kanälen fehlgeschlagen.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 could not be enabled.</source>
        <translation>%1 ließ sich nicht aktivieren.</translation>
    </message>
    <message>
        <source>%1 could not be disabled.</source>
        <translation>%1 ließ sich nicht deaktivieren.</translation>
    </message>
    <message>
        <source>1 message is queued in %1.</source>
        <translation>1 Nachricht wartet in den Warteschlangen von %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n messages are queued in %1.</source>
        <translation>
            <numerusform>%n Nachricht wartet in den Warteschlangen von %1.</numerusform>
            <numerusform>%n Nachrichten warten in den Warteschlangen von %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Messages already prepared for sending keep their old address and content unless “Regenerate template” is on.</source>
        <translation>Bereits zum Senden vorbereitete Nachrichten behalten Adresse und Inhalt, außer „Vorlage neu erzeugen“ ist an.</translation>
    </message>
    <message>
        <source>A connector of %1 could not be started.</source>
        <translation>Ein Konnektor von %1 ließ sich nicht starten.</translation>
    </message>
    <message>
        <source>A connector of %1 could not be stopped.</source>
        <translation>Ein Konnektor von %1 ließ sich nicht anhalten.</translation>
    </message>
    <message>
        <source>The messages of %1 were not removed.</source>
        <translation>Die Nachrichten von %1 wurden nicht entfernt.</translation>
    </message>
    <message>
        <source>The statistics of %1 were not cleared.</source>
        <translation>Die Statistik von %1 wurde nicht zurückgesetzt.</translation>
    </message>
    <message numerus="yes">
        <source>%n disabled channels were skipped:</source>
        <translation>
            <numerusform>%n deaktivierter Kanal wurde übersprungen:</numerusform>
            <numerusform>%n deaktivierte Kanäle wurden übersprungen:</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n channels are deployed.</source>
        <translation>
            <numerusform>%n Kanal ist bereitgestellt.</numerusform>
            <numerusform>%n Kanäle sind bereitgestellt.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 was not deployed because it could not be saved.</source>
        <translation>%1 wurde nicht bereitgestellt: Speichern war nicht möglich.</translation>
    </message>
    <message>
        <source>%1 is deployed.</source>
        <translation>%1 ist bereitgestellt.</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>Bearbe&amp;iten</translation>
    </message>
    <message>
        <source>Open the channel editor</source>
        <translation>Den Editor des Kanals öffnen</translation>
    </message>
    <message>
        <source>Re&amp;name</source>
        <translation>U&amp;mbenennen</translation>
    </message>
    <message>
        <source>Rename the channel in the editor</source>
        <translation>Den Editor des Kanals bei seinem Namen öffnen</translation>
    </message>
    <message>
        <source>&amp;Clone</source>
        <translation>K&amp;lonen</translation>
    </message>
    <message>
        <source>Create and open a copy of the channel</source>
        <translation>Den Kanal kopieren und die Kopie öffnen</translation>
    </message>
    <message>
        <source>Some messages for %1 still have the old address.</source>
        <translation>Einige Nachrichten für %1 haben noch die alte Adresse.</translation>
    </message>
    <message>
        <source>Deploy all…</source>
        <translation>Alle bereitstellen…</translation>
    </message>
    <message>
        <source>Redeploy all…</source>
        <translation>Alle neu bereitstellen…</translation>
    </message>
    <message>
        <source>Undeploy all channels, then deploy the enabled ones</source>
        <translation>Alle Kanäle zurückziehen, dann die aktivierten bereitstellen</translation>
    </message>
    <message>
        <source>Send messa&amp;ge…</source>
        <translation>&amp;Nachricht senden…</translation>
    </message>
    <message>
        <source>Copy ID</source>
        <translation>Id kopieren</translation>
    </message>
    <message>
        <source>Copy the channel ID to the clipboard</source>
        <translation>Die Id des Kanals in die Zwischenablage kopieren</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>&amp;Exportieren…</translation>
    </message>
    <message>
        <source>Export each selected channel to a file</source>
        <translation>Jeden ausgewählten Kanal in eine Datei exportieren</translation>
    </message>
    <message>
        <source>De&amp;lete channel…</source>
        <translation>&amp;Kanal löschen…</translation>
    </message>
    <message>
        <source>Delete the channel and its messages</source>
        <translation>Den Kanal und seine Nachrichten löschen</translation>
    </message>
    <message>
        <source>%1 could not be deleted.</source>
        <translation>%1 ließ sich nicht löschen.</translation>
    </message>
    <message>
        <source>Storage and pruning…</source>
        <translation>Speicherung und Bereinigung …</translation>
    </message>
    <message>
        <source>Set the storage mode and the pruning of the selected channels</source>
        <translation>Speichermodus und Bereinigung der ausgewählten Kanäle festlegen</translation>
    </message>
    <message>
        <source>A queue of %1 could not be retried.</source>
        <translation>Für eine Warteschlange von %1 war kein neuer Versuch möglich.</translation>
    </message>
    <message>
        <source>Alert when quiet…</source>
        <translation>Alarm bei Stille…</translation>
    </message>
    <message>
        <source>Create an alert that fires when the channel receives no messages</source>
        <translation>Einen Alarm anlegen, der auslöst, wenn der Kanal keine Nachrichten empfängt</translation>
    </message>
    <message>
        <source>Start the selected channels or connectors</source>
        <translation>Die ausgewählten Kanäle oder Konnektoren starten</translation>
    </message>
    <message>
        <source>Only a destination with a queue can be stopped</source>
        <translation>Nur ein Ziel mit Warteschlange lässt sich anhalten</translation>
    </message>
    <message>
        <source>Needs attention, on the Channels page, has all errors.</source>
        <translation>Alle Fehler stehen oben auf der Seite Kanäle.</translation>
    </message>
    <message>
        <source>%1 could not be deployed and started.</source>
        <translation>%1 konnte nicht bereitgestellt und gestartet werden.</translation>
    </message>
    <message>
        <source>Deploy the channel</source>
        <translation>Kanal bereitstellen</translation>
    </message>
    <message>
        <source>Deploy all enabled channels</source>
        <translation>Alle aktivierten Kanäle bereitstellen</translation>
    </message>
    <message>
        <source>The job was not canceled.</source>
        <translation>Der Auftrag wurde nicht abgebrochen.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChannelDialogs</name>
    <message>
        <source>%1 is running.</source>
        <translation>%1 läuft.</translation>
    </message>
    <message>
        <source>It listens on %1.</source>
        <translation>Er lauscht auf %1.</translation>
    </message>
    <message>
        <source>View messages</source>
        <translation>Nachrichten lesen</translation>
    </message>
    <message>
        <source>Send a message</source>
        <translation>Nachricht senden</translation>
    </message>
    <message>
        <source>Export %1</source>
        <translation>%1 exportieren</translation>
    </message>
    <message>
        <source>Channel files (*.xml)</source>
        <translation>Kanaldateien (*.xml)</translation>
    </message>
    <message>
        <source>Exported %1</source>
        <translation>%1 exportiert</translation>
    </message>
    <message>
        <source>to %1.</source>
        <translation>nach %1.</translation>
    </message>
    <message>
        <source>%1 was not exported.</source>
        <translation>%1 wurde nicht exportiert.</translation>
    </message>
    <message>
        <source>The channel will be deleted from this workspace.</source>
        <translation>Die Datei des Kanals in diesem Arbeitsbereich wird gelöscht.</translation>
    </message>
    <message>
        <source>The channel and its messages (%1 received) will be deleted; this can&apos;t be undone.</source>
        <translation>Die Datei des Kanals in diesem Arbeitsbereich und seine Nachrichten (%1 empfangen) werden gelöscht; das lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Export first</source>
        <translation>Vorher exportieren</translation>
    </message>
    <message>
        <source>Keep channel</source>
        <translation>Behalten</translation>
    </message>
    <message numerus="yes">
        <source>%n channels</source>
        <translation>
            <numerusform>%n Kanal</numerusform>
            <numerusform>%n Kanäle</numerusform>
        </translation>
    </message>
    <message>
        <source>Remove all messages of %1?</source>
        <translation>Alle Nachrichten von %1 entfernen?</translation>
    </message>
    <message>
        <source>%1 received so far. Queued messages are also removed, and a running channel is restarted. This can&apos;t be undone.</source>
        <translation>Bisher %1 empfangen; auch wartende werden entfernt. Ein laufender Kanal wird angehalten und wieder gestartet. Das lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Remove messages</source>
        <translation>Nachrichten entfernen</translation>
    </message>
    <message>
        <source>Remove messages and clear statistics</source>
        <translation>Nachrichten entfernen, Statistik zurücksetzen</translation>
    </message>
    <message>
        <source>Keep messages</source>
        <translation>Behalten</translation>
    </message>
    <message>
        <source>Only %1 of %2 channels were exported.</source>
        <translation>Nur %1 von %2 Kanälen wurden exportiert.</translation>
    </message>
    <message>
        <source>%1, %2: queued for %3; the new address is %4.</source>
        <translation>%1, %2: eingereiht für %3; die neue Adresse ist %4.</translation>
    </message>
    <message>
        <source>Queued messages still have the old address.</source>
        <translation>Nachrichten in der Warteschlange haben noch die alte Adresse.</translation>
    </message>
    <message>
        <source>Send to the new address</source>
        <translation>An die neue Adresse senden</translation>
    </message>
    <message>
        <source>Keep the old address</source>
        <translation>Alte Adresse beibehalten</translation>
    </message>
    <message>
        <source>All channels are undeployed, and the enabled ones are deployed again.</source>
        <translation>Alle Kanäle werden zurückgezogen und die aktivierten wieder bereitgestellt.</translation>
    </message>
    <message>
        <source>Running channels are restarted, and those that you undeployed run again.</source>
        <translation>Laufende Kanäle starten neu, und zurückgezogene laufen wieder.</translation>
    </message>
    <message>
        <source>The global map is cleared.</source>
        <translation>Die Global Map wird geleert.</translation>
    </message>
    <message>
        <source>Redeploy all channels?</source>
        <translation>Alle Kanäle neu bereitstellen?</translation>
    </message>
    <message>
        <source>Deploy all enabled channels?</source>
        <translation>Alle aktivierten Kanäle bereitstellen?</translation>
    </message>
    <message>
        <source>Redeploy all</source>
        <translation>Alle neu bereitstellen</translation>
    </message>
    <message>
        <source>Deploy all</source>
        <translation>Alle bereitstellen</translation>
    </message>
    <message>
        <source>Delete %1?</source>
        <translation>%1 löschen?</translation>
    </message>
    <message>
        <source>Delete channel and messages</source>
        <translation>Kanal und Nachrichten löschen</translation>
    </message>
    <message>
        <source>%1: %2 undelivered</source>
        <translation>%1: %2 nicht zugestellt</translation>
    </message>
    <message>
        <source>Failed and not resolved: %1</source>
        <translation>Fehlgeschlagen und nicht erledigt: %1</translation>
    </message>
    <message>
        <source>The undelivered messages could not be counted. %1</source>
        <translation>Die nicht zugestellten Nachrichten konnten nicht gezählt werden. %1</translation>
    </message>
    <message>
        <source>Discard the undelivered messages of %1?</source>
        <translation>Die nicht zugestellten Nachrichten von %1 verwerfen?</translation>
    </message>
    <message>
        <source>Discard them and delete</source>
        <translation>Verwerfen und löschen</translation>
    </message>
    <message>
        <source>Enable the channel</source>
        <translation>Kanal aktivieren</translation>
    </message>
    <message>
        <source>Take the broker offline and click Publish 20 to watch the outbound store fill.</source>
        <translation>Nehmen Sie den Broker offline und klicken Sie auf „20 veröffentlichen“, damit sich der Ausgangsspeicher füllt.</translation>
    </message>
    <message>
        <source>Its unsaved edits are discarded.</source>
        <translation>Seine ungespeicherten Änderungen werden verworfen.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChannelDocument</name>
    <message>
        <source>Recover unsaved edits</source>
        <translation>Nicht gespeicherte Änderungen wiederherstellen</translation>
    </message>
    <message>
        <source>It conflicts with someone else&apos;s change.</source>
        <translation>Das steht im Konflikt mit der Änderung einer anderen Person.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChannelDocuments</name>
    <message>
        <source>Unsaved edits can&apos;t be backed up in %1: %2.</source>
        <translation>Nicht gespeicherte Änderungen lassen sich in %1 nicht sichern: %2.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChannelField</name>
    <message>
        <source>None</source>
        <translation>Keiner</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChannelHeader</name>
    <message>
        <source>Push…</source>
        <translation>Übertragen…</translation>
    </message>
    <message>
        <source>Save the channel, and review a push to its server</source>
        <translation>Den Kanal speichern und die Übertragung an seinen Server prüfen</translation>
    </message>
    <message>
        <source>Save and deploy</source>
        <translation>Speichern und bereitstellen</translation>
    </message>
    <message>
        <source>Send a message to the channel</source>
        <translation>Dem Kanal eine Nachricht übergeben</translation>
    </message>
    <message>
        <source>The channel is not started</source>
        <translation>Der Kanal ist nicht gestartet</translation>
    </message>
    <message>
        <source>Save and deploy the channel</source>
        <translation>Den Kanal speichern und in Betrieb nehmen</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Save the channel</source>
        <translation>Den Kanal speichern</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Switch to another channel</source>
        <translation>Zu einem anderen Kanal wechseln</translation>
    </message>
    <message>
        <source>Start, stop and other commands</source>
        <translation>Starten, Anhalten und weitere Befehle</translation>
    </message>
    <message>
        <source>Edited since deployment</source>
        <translation>Seit der Bereitstellung geändert</translation>
    </message>
    <message>
        <source>Code changed since deployment: %1</source>
        <comment>names of code templates</comment>
        <translation>Code seit der Bereitstellung geändert: %1</translation>
    </message>
    <message>
        <source>Edited</source>
        <translation>Geändert</translation>
    </message>
    <message>
        <source>Code changed</source>
        <translation>Code geändert</translation>
    </message>
    <message>
        <source>Discard…</source>
        <translation>Verwerfen…</translation>
    </message>
    <message>
        <source>Discard the unsaved edits of the channel</source>
        <translation>Die ungespeicherten Änderungen des Kanals verwerfen</translation>
    </message>
    <message>
        <source>The channel was changed elsewhere.</source>
        <translation>Der Kanal wurde anderswo geändert.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChannelList</name>
    <message>
        <source>The workspace was not changed.</source>
        <translation>Der Arbeitsbereich wurde nicht geändert.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChannelMaker</name>
    <message>
        <source>The channel was not created.</source>
        <translation>Der Kanal wurde nicht angelegt.</translation>
    </message>
    <message>
        <source>The channel could not be created.</source>
        <translation>Der Kanal ließ sich nicht anlegen.</translation>
    </message>
    <message>
        <source>The channel was created but could not be deployed.</source>
        <translation>Der Kanal ist angelegt, ließ sich aber nicht bereitstellen.</translation>
    </message>
    <message>
        <source>The channel could not be cloned.</source>
        <translation>Der Kanal ließ sich nicht klonen.</translation>
    </message>
    <message>
        <source>%1 copy</source>
        <translation>%1 Kopie</translation>
    </message>
    <message>
        <source>%1 copy %2</source>
        <translation>%1 Kopie %2</translation>
    </message>
    <message>
        <source>The warning levels could not be copied.</source>
        <translation>Die Warnstufen konnten nicht kopiert werden.</translation>
    </message>
    <message>
        <source>The lab could not be started or stopped.</source>
        <translation>Das Labor konnte nicht gestartet oder gestoppt werden.</translation>
    </message>
    <message>
        <source>A sample message was rejected.</source>
        <translation>Eine Beispielnachricht wurde abgelehnt.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChannelPage</name>
    <message>
        <source>The channel could not be saved.</source>
        <translation>Der Kanal ließ sich nicht speichern.</translation>
    </message>
    <message>
        <source>The script can&apos;t be saved.</source>
        <translation>Das Skript lässt sich nicht übernehmen.</translation>
    </message>
    <message>
        <source>Import connector…</source>
        <translation>Konnektor importieren…</translation>
    </message>
    <message>
        <source>Import connector</source>
        <translation>Konnektor importieren</translation>
    </message>
    <message>
        <source>XML files (*.xml);;All files (*)</source>
        <translation>XML-Dateien (*.xml);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>The file was not imported.</source>
        <translation>Die Datei wurde nicht importiert.</translation>
    </message>
    <message>
        <source>To import a filter or transformer, open its editor.</source>
        <translation>Öffnen Sie zum Importieren eines Filters oder Transformers dessen Editor.</translation>
    </message>
    <message>
        <source>The source connector was replaced.</source>
        <translation>Der Quellkonnektor wurde ersetzt.</translation>
    </message>
    <message>
        <source>Imported.</source>
        <translation>Importiert.</translation>
    </message>
    <message>
        <source>Export connector…</source>
        <translation>Konnektor exportieren…</translation>
    </message>
    <message>
        <source>Export connector</source>
        <translation>Konnektor exportieren</translation>
    </message>
    <message>
        <source>The connector was not exported.</source>
        <translation>Der Konnektor wurde nicht exportiert.</translation>
    </message>
    <message>
        <source>Exported the connector</source>
        <translation>Konnektor exportiert</translation>
    </message>
    <message>
        <source>to %1.</source>
        <translation>nach %1.</translation>
    </message>
    <message>
        <source>Add destination…</source>
        <translation>Ziel hinzufügen …</translation>
    </message>
    <message>
        <source>Help and variables</source>
        <translation>Hilfe und Variablen</translation>
    </message>
    <message>
        <source>The destinations were not changed.</source>
        <translation>Die Ziele wurden nicht geändert.</translation>
    </message>
    <message>
        <source>Set data types…</source>
        <translation>Datentypen festlegen…</translation>
    </message>
    <message>
        <source>Pasted.</source>
        <translation>Eingefügt.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChannelScriptsView</name>
    <message>
        <source>Preprocessor</source>
        <translation>Preprocessor</translation>
    </message>
    <message>
        <source>Runs on each raw message. The return value replaces the message.</source>
        <translation>Läuft für jede Nachricht, wie sie kam; stattdessen geht weiter, was es zurückgibt.</translation>
    </message>
    <message>
        <source>Postprocessor</source>
        <translation>Postprocessor</translation>
    </message>
    <message>
        <source>Runs after all destinations. The return value can be used as the response.</source>
        <translation>Läuft, wenn alle Ziele fertig sind; was es zurückgibt, kann die Antwort sein.</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>Deploy</translation>
    </message>
    <message>
        <source>Runs once, when the channel is deployed.</source>
        <translation>Läuft einmal beim Bereitstellen des Kanals.</translation>
    </message>
    <message>
        <source>Undeploy</source>
        <translation>Undeploy</translation>
    </message>
    <message>
        <source>Runs once, when the channel is undeployed.</source>
        <translation>Läuft einmal beim Zurückziehen des Kanals.</translation>
    </message>
    <message>
        <source>Edit %1 script</source>
        <translation>Skript „%1“ bearbeiten</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChannelSwitcher</name>
    <message>
        <source>Name, group or tag</source>
        <translation>Name, Gruppe oder Tag</translation>
    </message>
    <message>
        <source>Channels</source>
        <translation>Kanäle</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ChipRow</name>
    <message>
        <source>Add</source>
        <translation>Hinzufügen</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message>
        <source>New…</source>
        <translation>Neu…</translation>
    </message>
    <message>
        <source>New entry</source>
        <translation>Neuer Eintrag</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ClearStatisticsDialog</name>
    <message>
        <source>Include lifetime statistics</source>
        <translation>Auch die Gesamtzähler</translation>
    </message>
    <message>
        <source>Clear statistics</source>
        <translation>Statistik zurücksetzen</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>Zurücksetzen</translation>
    </message>
    <message>
        <source>Reset these totals of %1 to zero. Messages are not removed. Channels shows the totals for the period Since cleared; its other periods do not change.</source>
        <translation>Diese Summen von %1 auf null setzen. Nachrichten werden nicht entfernt. Die Seite Kanäle zeigt die Summen im Zeitraum „Seit dem Zurücksetzen“; die anderen Zeiträume ändern sich nicht.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ClientsTab</name>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>Client ID</source>
        <translation>Client-ID</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Producers</source>
        <translation>Producer</translation>
    </message>
    <message>
        <source>Consumers</source>
        <translation>Consumer</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Seit</translation>
    </message>
    <message>
        <source>Consumer</source>
        <translation>Consumer</translation>
    </message>
    <message>
        <source>Destination</source>
        <translation>Ziel</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Credit</source>
        <translation>Kredit</translation>
    </message>
    <message>
        <source>Unacknowledged</source>
        <translation>Unquittiert</translation>
    </message>
    <message>
        <source>Acknowledged</source>
        <translation>Quittiert</translation>
    </message>
    <message>
        <source>Selector</source>
        <translation>Selektor</translation>
    </message>
    <message>
        <source>Transactions</source>
        <translation>Transaktionen</translation>
    </message>
    <message>
        <source>Transaction</source>
        <translation>Transaktion</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Acknowledgements</source>
        <translation>Quittungen</translation>
    </message>
    <message>
        <source>There are no consumers.</source>
        <translation>Es gibt keine Consumer.</translation>
    </message>
    <message>
        <source>No transactions are open.</source>
        <translation>Keine Transaktion ist offen.</translation>
    </message>
    <message>
        <source>Close connection</source>
        <translation>Verbindung schließen</translation>
    </message>
    <message>
        <source>Roll back</source>
        <translation>Zurückrollen</translation>
    </message>
    <message>
        <source>This program</source>
        <translation>Dieses Programm</translation>
    </message>
    <message>
        <source>Active</source>
        <translation>Aktiv</translation>
    </message>
    <message>
        <source>Standby</source>
        <translation>Ersatz</translation>
    </message>
    <message>
        <source>No clients are connected.</source>
        <translation>Kein Client ist verbunden.</translation>
    </message>
    <message>
        <source>Close connection %1?</source>
        <translation>Verbindung %1 schließen?</translation>
    </message>
    <message>
        <source>Messages that it has not acknowledged will be delivered again.</source>
        <translation>Nicht quittierte Nachrichten werden erneut zugestellt.</translation>
    </message>
    <message>
        <source>The connection was not closed.</source>
        <translation>Die Verbindung wurde nicht geschlossen.</translation>
    </message>
    <message>
        <source>Roll back transaction %1?</source>
        <translation>Transaktion %1 zurückrollen?</translation>
    </message>
    <message>
        <source>What it sent is discarded, and what it received will be delivered again.</source>
        <translation>Was sie gesendet hat, wird verworfen, und was sie empfangen hat, erneut zugestellt.</translation>
    </message>
    <message>
        <source>The transaction was not rolled back.</source>
        <translation>Die Transaktion wurde nicht zurückgerollt.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::CodeArea</name>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Rückgängig</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>Wieder&amp;herstellen</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>&amp;Ausschneiden</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>&amp;Einfügen</translation>
    </message>
    <message>
        <source>Select &amp;all</source>
        <translation>Alles aus&amp;wählen</translation>
    </message>
    <message>
        <source>Co&amp;mment or uncomment</source>
        <translation>Ko&amp;mmentar ein oder aus</translation>
    </message>
    <message>
        <source>&amp;Duplicate</source>
        <translation>&amp;Duplizieren</translation>
    </message>
    <message>
        <source>&amp;Fold all</source>
        <translation>Alles &amp;zuklappen</translation>
    </message>
    <message>
        <source>U&amp;nfold all</source>
        <translation>Alles a&amp;ufklappen</translation>
    </message>
    <message>
        <source>Wrap &amp;long lines</source>
        <translation>Lange Zeilen um&amp;brechen</translation>
    </message>
    <message>
        <source>Show &amp;whitespace</source>
        <translation>&amp;Leerraum anzeigen</translation>
    </message>
    <message>
        <source>Re&amp;indent</source>
        <translation>&amp;Neu einrücken</translation>
    </message>
    <message>
        <source>Close &amp;brackets and quotes</source>
        <translation>Klammern und Anführungs&amp;zeichen schließen</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Umbenennen…</translation>
    </message>
    <message>
        <source>Select next occurrence</source>
        <translation>Nächstes Vorkommen auswählen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::CodeLibraries</name>
    <message>
        <source>New library</source>
        <translation>Neue Bibliothek</translation>
    </message>
    <message>
        <source>Add a library</source>
        <translation>Bibliothek hinzufügen</translation>
    </message>
    <message>
        <source>New template</source>
        <translation>Neue Vorlage</translation>
    </message>
    <message>
        <source>Add a code template</source>
        <translation>Codevorlage hinzufügen</translation>
    </message>
    <message>
        <source>%1 copy</source>
        <translation>%1 Kopie</translation>
    </message>
    <message>
        <source>Duplicate a code template</source>
        <translation>Codevorlage duplizieren</translation>
    </message>
    <message>
        <source>Delete a library</source>
        <translation>Bibliothek löschen</translation>
    </message>
    <message>
        <source>Delete a code template</source>
        <translation>Codevorlage löschen</translation>
    </message>
    <message>
        <source>Import code templates</source>
        <translation>Codevorlagen importieren</translation>
    </message>
    <message>
        <source>Change code templates</source>
        <translation>Codevorlagen ändern</translation>
    </message>
    <message>
        <source>The code templates were changed elsewhere.</source>
        <translation>Die Codevorlagen wurden anderswo geändert.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::CodeLibraryForm</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message>
        <source>Rename a library</source>
        <translation>Bibliothek umbenennen</translation>
    </message>
    <message>
        <source>Edit library description</source>
        <translation>Bibliothek beschreiben</translation>
    </message>
    <message>
        <source>Include new channels</source>
        <translation>An für später angelegte Kanäle</translation>
    </message>
    <message>
        <source>Filter channels</source>
        <translation>Kanäle filtern</translation>
    </message>
    <message>
        <source>Channels that use this library</source>
        <translation>Kanäle mit dieser Bibliothek</translation>
    </message>
    <message>
        <source>Change “Include new channels”</source>
        <translation>Neue Kanäle ändern</translation>
    </message>
    <message>
        <source>Change a library&apos;s channels</source>
        <translation>Kanäle einer Bibliothek ändern</translation>
    </message>
    <message>
        <source>Channels</source>
        <translation>Kanäle</translation>
    </message>
    <message>
        <source>Enabled for %1 of %2 channels</source>
        <translation>An für %1 von %2 Kanälen</translation>
    </message>
    <message>
        <source>A library needs a name.</source>
        <translation>Eine Bibliothek braucht einen Namen.</translation>
    </message>
    <message>
        <source>A library named &quot;%1&quot; already exists.</source>
        <translation>Es gibt schon eine Bibliothek namens „%1“.</translation>
    </message>
    <message>
        <source>Filter by name, group or tag</source>
        <translation>Nach Name, Gruppe oder Tag filtern</translation>
    </message>
    <message>
        <source>Select all</source>
        <translation>Alle auswählen</translation>
    </message>
    <message>
        <source>Deselect all</source>
        <translation>Keinen auswählen</translation>
    </message>
    <message>
        <source>Applies to the channels that the filter shows</source>
        <translation>Gilt für die Kanäle, die der Filter zeigt</translation>
    </message>
    <message>
        <source>Library</source>
        <translation>Bibliothek</translation>
    </message>
</context>
<context>
    <name>millrace::ui::CodeTableEditor</name>
    <message>
        <source>Table of codes</source>
        <translation>Codetabelle</translation>
    </message>
    <message>
        <source>Inbound</source>
        <translation>Eingehend</translation>
    </message>
    <message>
        <source>Outbound</source>
        <translation>Ausgehend</translation>
    </message>
    <message>
        <source>Meaning</source>
        <translation>Bedeutung</translation>
    </message>
    <message>
        <source>Paste</source>
        <translation>Einfügen</translation>
    </message>
    <message>
        <source>Import CSV…</source>
        <translation>CSV importieren…</translation>
    </message>
    <message>
        <source>Delete rows</source>
        <translation>Zeilen löschen</translation>
    </message>
    <message>
        <source>The code &quot;%1&quot; is in the table twice.</source>
        <translation>Der Code „%1“ steht zweimal in der Tabelle.</translation>
    </message>
    <message>
        <source>%1 can&apos;t be read: %2</source>
        <translation>%1 lässt sich nicht lesen: %2</translation>
    </message>
    <message>
        <source>%1 is not in UTF-8.</source>
        <translation>%1 ist nicht in UTF-8.</translation>
    </message>
    <message>
        <source>Import codes</source>
        <translation>Codes importieren</translation>
    </message>
    <message>
        <source>CSV files (*.csv *.tsv *.txt);;All files (*)</source>
        <translation>CSV-Dateien (*.csv *.tsv *.txt);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>No row contains &quot;%1&quot;.</source>
        <translation>Keine Zeile enthält „%1“.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::CodeTemplateForm</name>
    <message>
        <source>Functions that scripts call.</source>
        <translation>Funktionen, die Skripte aufrufen.</translation>
    </message>
    <message>
        <source>Runs before each script in its contexts.</source>
        <translation>Läuft vor jedem Skript an seinen Stellen.</translation>
    </message>
    <message>
        <source>Text to drag into scripts.</source>
        <translation>Text, der in Skripte gezogen wird.</translation>
    </message>
    <message>
        <source>Template code</source>
        <translation>Code der Vorlage</translation>
    </message>
    <message>
        <source>Edit code</source>
        <translation>Code bearbeiten</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Function</source>
        <translation>Funktion</translation>
    </message>
    <message>
        <source>Rename a code template</source>
        <translation>Codevorlage umbenennen</translation>
    </message>
    <message>
        <source>Change the type</source>
        <translation>Typ ändern</translation>
    </message>
    <message>
        <source>Context</source>
        <translation>Kontext</translation>
    </message>
    <message>
        <source>A code template needs a name.</source>
        <translation>Eine Codevorlage braucht einen Namen.</translation>
    </message>
    <message>
        <source>A code template named &quot;%1&quot; already exists in this library.</source>
        <translation>In dieser Bibliothek gibt es schon eine Codevorlage namens „%1“.</translation>
    </message>
    <message>
        <source>Change the context</source>
        <translation>Kontext ändern</translation>
    </message>
    <message>
        <source>Global scripts</source>
        <translation>Globale Skripte</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>Deploy</translation>
    </message>
    <message>
        <source>Undeploy</source>
        <translation>Undeploy</translation>
    </message>
    <message>
        <source>Preprocessor</source>
        <translation>Preprocessor</translation>
    </message>
    <message>
        <source>Postprocessor</source>
        <translation>Postprocessor</translation>
    </message>
    <message>
        <source>Channel scripts</source>
        <translation>Kanalskripte</translation>
    </message>
    <message>
        <source>Attachment handler</source>
        <translation>Attachment-Handler</translation>
    </message>
    <message>
        <source>Batch splitter</source>
        <translation>Batch-Splitter</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>Filter and transformer</source>
        <translation>Filter und Transformer</translation>
    </message>
    <message>
        <source>Destinations</source>
        <translation>Ziele</translation>
    </message>
    <message>
        <source>Response transformer</source>
        <translation>Antwort-Transformer</translation>
    </message>
    <message>
        <source>Receiver scripts</source>
        <translation>Receiver-Skripte</translation>
    </message>
    <message>
        <source>Dispatcher scripts</source>
        <translation>Dispatcher-Skripte</translation>
    </message>
    <message>
        <source>Compiled code block</source>
        <translation>Kompilierter Code</translation>
    </message>
    <message>
        <source>Drag-and-drop code</source>
        <translation>Drag-and-drop-Code</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keiner</translation>
    </message>
</context>
<context>
    <name>millrace::ui::CodeTemplatesPage</name>
    <message>
        <source>Code templates</source>
        <translation>Codevorlagen</translation>
    </message>
    <message>
        <source>The code templates were not saved.</source>
        <translation>Die Codevorlagen wurden nicht gespeichert.</translation>
    </message>
    <message>
        <source>The file was not imported.</source>
        <translation>Die Datei wurde nicht importiert.</translation>
    </message>
    <message>
        <source>There is no code template library in the file.</source>
        <translation>Die Datei enthält keine Codevorlagen-Bibliothek.</translation>
    </message>
    <message>
        <source>New code template</source>
        <translation>Neue Codevorlage</translation>
    </message>
    <message>
        <source>New library</source>
        <translation>Neue Bibliothek</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>Duplizieren</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Export library…</source>
        <translation>Bibliothek exportieren…</translation>
    </message>
    <message>
        <source>Libraries</source>
        <translation>Bibliotheken</translation>
    </message>
    <message>
        <source>Libraries and code templates</source>
        <translation>Bibliotheken und Codevorlagen</translation>
    </message>
    <message>
        <source>There are no code templates. Use them to share functions between channels.</source>
        <translation>Es gibt keine Codevorlagen. Funktionen, die hier stehen, können die Skripte aller Kanäle aufrufen.</translation>
    </message>
    <message>
        <source>The code templates were changed elsewhere.</source>
        <translation>Die Codevorlagen wurden anderswo geändert.</translation>
    </message>
    <message>
        <source>Line %1, column %2</source>
        <translation>Zeile %1, Spalte %2</translation>
    </message>
    <message>
        <source>There are unsaved changes.</source>
        <translation>Es gibt nicht gespeicherte Änderungen.</translation>
    </message>
    <message>
        <source>Save and import</source>
        <translation>Speichern und importieren</translation>
    </message>
    <message>
        <source>Export library</source>
        <translation>Bibliothek exportieren</translation>
    </message>
    <message>
        <source>Code template libraries (*.xml)</source>
        <translation>Codevorlagen-Bibliotheken (*.xml)</translation>
    </message>
    <message>
        <source>Save and export</source>
        <translation>Speichern und exportieren</translation>
    </message>
    <message>
        <source>The library was not exported.</source>
        <translation>Die Bibliothek wurde nicht exportiert.</translation>
    </message>
    <message>
        <source>Exported.</source>
        <translation>Exportiert.</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importieren…</translation>
    </message>
    <message>
        <source>Import code templates</source>
        <translation>Codevorlagen importieren</translation>
    </message>
    <message>
        <source>Code templates and libraries (*.xml);;All files (*)</source>
        <translation>Codevorlagen und Bibliotheken (*.xml);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>The code template already exists.</source>
        <translation>Die Codevorlage ist schon da.</translation>
    </message>
    <message>
        <source>Some code templates already exist.</source>
        <translation>Codevorlagen sind schon da.</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Import a copy</source>
        <translation>Als Kopie importieren</translation>
    </message>
    <message>
        <source>Imported.</source>
        <translation>Importiert.</translation>
    </message>
    <message>
        <source>Save to keep it.</source>
        <translation>Zum Behalten speichern.</translation>
    </message>
    <message>
        <source>Show differences</source>
        <translation>Unterschiede anzeigen</translation>
    </message>
    <message>
        <source>Changes apply when a channel is next deployed.</source>
        <translation>Änderungen gelten ab der nächsten Bereitstellung eines Kanals.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ComparePage</name>
    <message>
        <source>only left</source>
        <translation>nur links</translation>
    </message>
    <message>
        <source>only right</source>
        <translation>nur rechts</translation>
    </message>
    <message>
        <source>same</source>
        <translation>gleich</translation>
    </message>
    <message>
        <source>1 difference</source>
        <translation>1 Unterschied</translation>
    </message>
    <message>
        <source>%1 differences</source>
        <translation>%1 Unterschiede</translation>
    </message>
    <message>
        <source>ID of the left message</source>
        <translation>ID der linken Nachricht</translation>
    </message>
    <message>
        <source>ID of the right message</source>
        <translation>ID der rechten Nachricht</translation>
    </message>
    <message>
        <source>Channel of the left message</source>
        <translation>Kanal der linken Nachricht</translation>
    </message>
    <message>
        <source>Channel of the right message</source>
        <translation>Kanal der rechten Nachricht</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleichen</translation>
    </message>
    <message>
        <source>with</source>
        <translation>mit</translation>
    </message>
    <message>
        <source>Stages</source>
        <translation>Stufen</translation>
    </message>
    <message>
        <source>Stage</source>
        <translation>Stufe</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>Unterschiede</translation>
    </message>
    <message>
        <source>Compare messages</source>
        <translation>Nachrichten vergleichen</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>Feld</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Message %1</source>
        <translation>Nachricht %1</translation>
    </message>
    <message>
        <source>Choose a channel.</source>
        <translation>Einen Kanal wählen.</translation>
    </message>
    <message>
        <source>Message %1 could not be read: %2</source>
        <translation>Nachricht %1 ließ sich nicht lesen: %2</translation>
    </message>
    <message>
        <source>The first %1 of %2 differences are listed.</source>
        <translation>Die ersten %1 von %2 Unterschieden sind aufgeführt.</translation>
    </message>
    <message>
        <source>No field differs at this stage.</source>
        <translation>Auf dieser Stufe unterscheidet sich kein Feld.</translation>
    </message>
    <message>
        <source>Only messages that both have this stage can be compared.</source>
        <translation>Diese Stufe lässt sich nur vergleichen, wenn beide Nachrichten sie haben.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::CompletionPopup</name>
    <message>
        <source>Completions</source>
        <translation>Vervollständigungen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ConditionDialog</name>
    <message>
        <source>Only if</source>
        <translation>Nur wenn</translation>
    </message>
    <message>
        <source>Remove the condition</source>
        <translation>Bedingung entfernen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ConfigurationModel</name>
    <message>
        <source>(no key)</source>
        <translation>(kein Schlüssel)</translation>
    </message>
    <message>
        <source>This key already exists. Keys must be unique.</source>
        <translation>Es gibt schon einen Wert mit diesem Schlüssel; Schlüssel müssen sich unterscheiden.</translation>
    </message>
    <message>
        <source>A value needs a key.</source>
        <translation>Ein Wert braucht einen Schlüssel.</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Comment</source>
        <translation>Kommentar</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ConfigurationPage</name>
    <message>
        <source>Configuration map</source>
        <translation>Konfigurations-Map</translation>
    </message>
    <message>
        <source>Add value</source>
        <translation>Wert hinzufügen</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importieren…</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Change configuration map</source>
        <translation>Konfigurations-Map ändern</translation>
    </message>
    <message>
        <source>Scripts in any channel can read these values with $cfg(&apos;key&apos;).</source>
        <translation>Die Skripte aller Kanäle lesen diese mit $cfg(&apos;key&apos;).</translation>
    </message>
    <message>
        <source>There are no values. Use this map for settings that vary by environment, such as hosts and folders.</source>
        <translation>Es gibt keine Werte: Hierher gehört, was von Rechner zu Rechner verschieden ist, etwa Hosts und Ordner.</translation>
    </message>
    <message>
        <source>The configuration map was not saved.</source>
        <translation>Die Konfigurations-Map wurde nicht gespeichert.</translation>
    </message>
    <message>
        <source>Remove values</source>
        <translation>Werte entfernen</translation>
    </message>
    <message>
        <source>Import configuration map</source>
        <translation>Konfigurations-Map importieren</translation>
    </message>
    <message>
        <source>Properties (*.properties);;All files (*)</source>
        <translation>Properties (*.properties);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Nothing was imported.</source>
        <translation>Es wurde nichts importiert.</translation>
    </message>
    <message>
        <source>Export configuration map</source>
        <translation>Konfigurations-Map exportieren</translation>
    </message>
    <message>
        <source>Properties (*.properties)</source>
        <translation>Properties (*.properties)</translation>
    </message>
    <message>
        <source>The configuration map was not exported.</source>
        <translation>Die Konfigurations-Map wurde nicht exportiert.</translation>
    </message>
    <message>
        <source>%1 can&apos;t be read: %2</source>
        <translation>%1 lässt sich nicht lesen: %2</translation>
    </message>
    <message>
        <source>Import values</source>
        <translation>Werte importieren</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Save the configuration map</source>
        <translation>Die Konfigurations-Map speichern</translation>
    </message>
    <message>
        <source>The configuration map was changed elsewhere.</source>
        <translation>Die Konfigurations-Map wurde anderswo geändert.</translation>
    </message>
    <message>
        <source>Discard…</source>
        <translation>Verwerfen…</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ConflictNotice</name>
    <message>
        <source>Show differences</source>
        <translation>Unterschiede anzeigen</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Neu laden</translation>
    </message>
    <message>
        <source>Not saved.</source>
        <translation>Nicht gespeichert.</translation>
    </message>
    <message>
        <source>Overwrite</source>
        <translation>Überschreiben</translation>
    </message>
    <message>
        <source>Your edits of %1 conflict with that. Reload discards your edits, and Overwrite saves them.</source>
        <translation>Die eigenen Änderungen an %1 stehen damit im Konflikt. „Neu laden“ verwirft sie, „Überschreiben“ speichert sie.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ConnectionsPanel</name>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Connector</source>
        <translation>Konnektor</translation>
    </message>
    <message>
        <source>Info</source>
        <translation>Info</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>No connection events since startup.</source>
        <translation>Seit dem Start ist keine Verbindung entstanden oder geendet.</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>Bytes</source>
        <translation>Bytes</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ConnectorActionButton</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>%1 is running…</source>
        <translation>„%1“ läuft…</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ConnectorPane</name>
    <message>
        <source>Connector type</source>
        <translation>Konnektortyp</translation>
    </message>
    <message>
        <source>The connector type %1 is not supported, so the channel can&apos;t be deployed. Its settings are preserved unless you choose another type.</source>
        <translation>Der Konnektortyp %1 wird nicht unterstützt, daher lässt sich der Kanal nicht bereitstellen. Die Einstellungen bleiben erhalten, solange kein anderer Typ gewählt wird.</translation>
    </message>
    <message>
        <source>Data type</source>
        <translation>Datentyp</translation>
    </message>
    <message>
        <source>Change connector type to %1</source>
        <translation>Konnektortyp in %1 ändern</translation>
    </message>
    <message>
        <source>%1 · %2: %3</source>
        <translation>%1 · %2: %3</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>Open in the editor</source>
        <translation>Im Editor öffnen</translation>
    </message>
    <message>
        <source>The message format. It determines how scripts see messages and how batches are split. Its properties are in the Summary.</source>
        <translation>Das Nachrichtenformat. Es bestimmt, wie Skripte Nachrichten sehen und wie Batches aufgeteilt werden. Seine Eigenschaften stehen in der Übersicht.</translation>
    </message>
    <message>
        <source>CSV with header</source>
        <translation>CSV mit Kopfzeile</translation>
    </message>
    <message>
        <source>Change data type</source>
        <translation>Datentyp ändern</translation>
    </message>
    <message>
        <source>No exchange profile names this channel, so it refuses every message.</source>
        <translation>Kein Austauschprofil nennt diesen Kanal, daher lehnt er jede Nachricht ab.</translation>
    </message>
    <message>
        <source>Exchange profiles: %1</source>
        <translation>Austauschprofile: %1</translation>
    </message>
    <message>
        <source>New profile…</source>
        <translation>Neues Profil…</translation>
    </message>
    <message>
        <source>%1 · Type ${ to insert a variable</source>
        <translation>%1 · ${ fügt eine Variable ein</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ConnectorTextPage</name>
    <message>
        <source>Not saved.</source>
        <translation>Nicht gespeichert.</translation>
    </message>
    <message>
        <source>The connector no longer has this setting.</source>
        <translation>Der Konnektor hat diese Einstellung nicht mehr.</translation>
    </message>
    <message>
        <source>Change %1</source>
        <translation>%1 ändern</translation>
    </message>
    <message>
        <source>Not changed.</source>
        <translation>Nicht geändert.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ContentHeader</name>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>Tree</source>
        <translation>Baum</translation>
    </message>
    <message>
        <source>Hex</source>
        <translation>Hex</translation>
    </message>
    <message>
        <source>Pane %1 (Ctrl+%1)</source>
        <translation>Bereich %1 (Strg+%1)</translation>
    </message>
    <message>
        <source>Save content as…</source>
        <translation>Inhalt speichern unter…</translation>
    </message>
    <message>
        <source>Show all panes</source>
        <translation>Alle Bereiche anzeigen</translation>
    </message>
    <message>
        <source>Maximize pane</source>
        <translation>Bereich maximieren</translation>
    </message>
    <message>
        <source>Table: observations, HTTP headers, FHIR check or DICOM</source>
        <translation>Tabelle: Beobachtungen, HTTP-Header, FHIR-Prüfung oder DICOM</translation>
    </message>
    <message>
        <source>as received</source>
        <translation>wie empfangen</translation>
    </message>
    <message>
        <source>%1: views and other content</source>
        <translation>%1: Ansichten und andere Inhalte</translation>
    </message>
    <message>
        <source>received %1</source>
        <translation>empfangen %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ContentList</name>
    <message>
        <source>Previous page</source>
        <translation>Vorige Seite</translation>
    </message>
    <message>
        <source>Next page</source>
        <translation>Nächste Seite</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Page %1</source>
        <translation>Seite %1</translation>
    </message>
    <message>
        <source>Nothing on this page matches. More pages follow.</source>
        <translation>Auf dieser Seite passt nichts. Weitere Seiten folgen.</translation>
    </message>
    <message>
        <source>Select one row to see its content.</source>
        <translation>Eine Zeile auswählen, um ihren Inhalt zu sehen.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ContentPane</name>
    <message>
        <source>Save content as…</source>
        <translation>Inhalt speichern unter…</translation>
    </message>
    <message>
        <source>The response is empty.</source>
        <translation>Die Antwort hat keinen Text.</translation>
    </message>
    <message>
        <source>Binary</source>
        <translation>Binär</translation>
    </message>
    <message>
        <source>Select all</source>
        <translation>Alles auswählen</translation>
    </message>
    <message>
        <source>Save content as</source>
        <translation>Inhalt speichern unter</translation>
    </message>
    <message>
        <source>The sent content is empty.</source>
        <translation>Gesendet wurde ein leerer Text.</translation>
    </message>
    <message>
        <source>The content is empty.</source>
        <translation>Der Inhalt ist leer.</translation>
    </message>
    <message>
        <source>All settings</source>
        <translation>Alle Einstellungen</translation>
    </message>
    <message>
        <source>Full XML</source>
        <translation>Ganzes XML</translation>
    </message>
    <message>
        <source>same as Encoded</source>
        <translation>wie Kodiert</translation>
    </message>
    <message>
        <source>same as Raw</source>
        <translation>wie Rohdaten</translation>
    </message>
    <message>
        <source>The Content setting was not sent. The request has no body, or its parameters as the body. See All settings in the menu.</source>
        <translation>Die Einstellung Inhalt wurde nicht gesendet. Die Anfrage hat keinen Body oder ihre Parameter als Body. Siehe „Alle Einstellungen“ im Menü.</translation>
    </message>
    <message>
        <source>Click a value first.</source>
        <translation>Klicken Sie zuerst auf einen Wert.</translation>
    </message>
    <message>
        <source>Show as column</source>
        <translation>Als Spalte anzeigen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ContentPreview</name>
    <message>
        <source>Properties</source>
        <translation>Eigenschaften</translation>
    </message>
    <message>
        <source>Property</source>
        <translation>Eigenschaft</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ContentText</name>
    <message>
        <source>Undecodable character; Hex shows the stored bytes</source>
        <translation>Nicht dekodierbares Zeichen; Hex zeigt die gespeicherten Bytes</translation>
    </message>
    <message>
        <source>Invisible character %1</source>
        <translation>Unsichtbares Zeichen %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ContentTreeModel</name>
    <message>
        <source>Field</source>
        <translation>Feld</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ContentViews</name>
    <message>
        <source>First %1 of %2 shown</source>
        <translation>Erste %1 von %2 angezeigt</translation>
    </message>
    <message>
        <source>Show all</source>
        <translation>Alles anzeigen</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>Speichern unter…</translation>
    </message>
    <message>
        <source>%1, 1 more hit not shown</source>
        <translation>%1, 1 Treffer im Rest</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n more hits not shown</source>
        <translation>
            <numerusform>%1, %n Treffer im Rest</numerusform>
            <numerusform>%1, %n Treffer im Rest</numerusform>
        </translation>
    </message>
    <message>
        <source>This content can&apos;t be masked. Turn off Mask to view it.</source>
        <translation>Darin lässt sich nichts maskieren, daher wird es nicht gezeigt: Maskieren ausschalten, um es zu sehen.</translation>
    </message>
    <message>
        <source>The image is an attachment.</source>
        <translation>Das Bild ist ein Anhang.</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ConversionTexts</name>
    <message>
        <source>Remove the conversion</source>
        <translation>Umwandlung entfernen</translation>
    </message>
    <message>
        <source>Inbound format</source>
        <translation>Eingangsformat</translation>
    </message>
    <message>
        <source>Outbound format</source>
        <translation>Ausgangsformat</translation>
    </message>
    <message>
        <source>A format is HL7, ISO, ISO date, or a pattern of yyyy, MM, M, dd, d, HH, H, mm and ss.</source>
        <translation>Ein Format ist HL7, ISO, ISO date oder ein Muster aus yyyy, MM, M, dd, d, HH, H, mm und ss.</translation>
    </message>
    <message>
        <source>Value if empty</source>
        <translation>Wert, falls leer</translation>
    </message>
    <message>
        <source>Replace other codes with</source>
        <translation>Andere Codes ersetzen durch</translation>
    </message>
    <message>
        <source>Whole field, with its parts</source>
        <translation>Ganzes Feld mit seinen Teilen</translation>
    </message>
    <message>
        <source>JavaScript, such as value.replace(&apos;,&apos;, &apos;.&apos;) or a call of a code template</source>
        <translation>JavaScript, etwa value.replace(&apos;,&apos;, &apos;.&apos;) oder der Aufruf einer Codevorlage</translation>
    </message>
    <message>
        <source>This is not a JavaScript expression.</source>
        <translation>Dies ist kein JavaScript-Ausdruck.</translation>
    </message>
    <message>
        <source>A pattern drops the time zone without shifting the time.</source>
        <translation>Ein Muster verwirft die Zeitzone, ohne die Uhrzeit umzurechnen.</translation>
    </message>
    <message>
        <source>Keep other codes without a warning</source>
        <translation>Andere Codes ohne Warnung beibehalten</translation>
    </message>
</context>
<context>
    <name>millrace::ui::CopyEditor</name>
    <message>
        <source>Send line breaks as CR</source>
        <translation>Zeilenumbrüche als CR senden</translation>
    </message>
    <message>
        <source>Raw content</source>
        <translation>Rohdaten</translation>
    </message>
    <message>
        <source>The content is not UTF-8 text. It is sent byte for byte.</source>
        <translation>Der Inhalt ist kein UTF-8-Text. Er wird Byte für Byte gesendet.</translation>
    </message>
    <message>
        <source>Edit the source map</source>
        <translation>Source Map bearbeiten</translation>
    </message>
</context>
<context>
    <name>millrace::ui::CopyQuestions</name>
    <message>
        <source>Show the waiting message</source>
        <translation>Wartende Nachricht anzeigen</translation>
    </message>
    <message>
        <source>Keep them, because the edit does not affect them</source>
        <translation>Beibehalten, weil die Änderung sie nicht betrifft</translation>
    </message>
    <message>
        <source>Run it too, with the edited message</source>
        <translation>Auch ausführen, mit der geänderten Nachricht</translation>
    </message>
    <message>
        <source>Send it as one message</source>
        <translation>Als eine Nachricht senden</translation>
    </message>
    <message>
        <source>Send it as a new batch</source>
        <translation>Als neuen Batch senden</translation>
    </message>
    <message>
        <source>The copy skips %1, which has left variables or a response for the original. Later steps can read them.</source>
        <translation>Die Kopie überspringt %1, das Variablen oder eine Antwort zum Original hinterlassen hat. Spätere Schritte können sie lesen.</translation>
    </message>
    <message>
        <source>The edit adds records, but a copy is never split.</source>
        <translation>Die Änderung fügt Datensätze hinzu, aber eine Kopie wird nie geteilt.</translation>
    </message>
    <message>
        <source>Messages that a new batch would make of it: %1.</source>
        <translation>Nachrichten, die ein neuer Batch daraus machen würde: %1.</translation>
    </message>
    <message>
        <source>A batch must begin with its header, or its first record is lost.</source>
        <translation>Ein Batch muss mit seiner Kopfzeile beginnen, sonst geht sein erster Datensatz verloren.</translation>
    </message>
    <message>
        <source>It is waiting in “%1” as message %2. Correct it there, so that the wrong one is not sent as well.</source>
        <translation>Sie wartet in „%1“ als Nachricht %2. Dort korrigieren, damit nicht auch die falsche gesendet wird.</translation>
    </message>
    <message>
        <source>Choose how the added records are sent.</source>
        <translation>Wählen, wie die hinzugefügten Datensätze gesendet werden.</translation>
    </message>
    <message>
        <source>Choose what happens with the skipped destination.</source>
        <translation>Wählen, was mit dem übersprungenen Ziel geschieht.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DashboardModel</name>
    <message>
        <source>Disabled</source>
        <translation>Deaktiviert</translation>
    </message>
    <message>
        <source>Show these messages</source>
        <translation>Diese Nachrichten anzeigen</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Received</source>
        <translation>Empfangen</translation>
    </message>
    <message>
        <source>Filtered</source>
        <translation>Gefiltert</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Gesendet</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>1 channel</source>
        <translation>1 Kanal</translation>
    </message>
    <message>
        <source>%1 channels</source>
        <translation>%1 Kanäle</translation>
    </message>
    <message>
        <source>%1, disabled</source>
        <translation>%1, deaktiviert</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>Revision</translation>
    </message>
    <message>
        <source>Last message</source>
        <translation>Letzte</translation>
    </message>
    <message>
        <source>Last deployed</source>
        <translation>Bereitgestellt</translation>
    </message>
    <message>
        <source>Last modified</source>
        <translation>Geändert</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>Id</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message>
        <source>No messages</source>
        <translation>Keine Nachrichten</translation>
    </message>
    <message>
        <source>Messages received in the chosen period</source>
        <translation>Im gewählten Zeitraum empfangene Nachrichten</translation>
    </message>
    <message>
        <source>Messages that are queued</source>
        <translation>Nachrichten in Warteschlangen</translation>
    </message>
    <message>
        <source>Messages that have failed and are not resolved</source>
        <translation>Fehlgeschlagene Nachrichten, die nicht erledigt sind</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Wartend</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Warnungen</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>Disrupted</source>
        <translation>Gestört</translation>
    </message>
    <message>
        <source>Not known, because an earlier version did not record it</source>
        <translation>Unbekannt, weil eine frühere Version es nicht aufgezeichnet hat</translation>
    </message>
    <message>
        <source>Messages filtered in the chosen period, by each connector</source>
        <translation>Im gewählten Zeitraum gefilterte Nachrichten, je Konnektor gezählt</translation>
    </message>
    <message>
        <source>Messages sent in the chosen period, by each destination, also from a queue or by a repair</source>
        <translation>Im gewählten Zeitraum gesendete Nachrichten, je Ziel gezählt, auch aus einer Warteschlange oder durch eine Reparatur</translation>
    </message>
    <message>
        <source>Errors in the chosen period, whether or not they are resolved</source>
        <translation>Fehler im gewählten Zeitraum, ob erledigt oder nicht</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>Letzte 30 Tage</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DashboardPage</name>
    <message>
        <source>No channel matches: all %1 are hidden by “%2”.</source>
        <translation>Kein Kanal passt: Alle %1 sind durch „%2“ ausgeblendet.</translation>
    </message>
    <message>
        <source>No channels yet.</source>
        <translation>Noch keine Kanäle.</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>Leeren</translation>
    </message>
    <message>
        <source>Import channels…</source>
        <translation>Kanäle importieren…</translation>
    </message>
    <message>
        <source>Name, tag, state, port…</source>
        <translation>Name, Tag, Zustand, Port…</translation>
    </message>
    <message>
        <source>More commands</source>
        <translation>Weitere Befehle</translation>
    </message>
    <message>
        <source>Columns</source>
        <translation>Spalten</translation>
    </message>
    <message>
        <source>Choose columns</source>
        <translation>Spalten wählen</translation>
    </message>
    <message>
        <source>New channel</source>
        <translation>Neuer Kanal</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importieren…</translation>
    </message>
    <message>
        <source>Commands for the selected channels</source>
        <translation>Befehle für die ausgewählten Kanäle</translation>
    </message>
    <message>
        <source>Last 6 hours</source>
        <translation>Letzte 6 Stunden</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Letzte 24 Stunden</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Letzte 7 Tage</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>Letzte 30 Tage</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>Click or drag to list the messages of a period</source>
        <translation>Klicken oder ziehen, um die Nachrichten eines Zeitraums aufzulisten</translation>
    </message>
    <message>
        <source>Close the chart</source>
        <translation>Diagramm schließen</translation>
    </message>
    <message>
        <source>List</source>
        <translation>Liste</translation>
    </message>
    <message>
        <source>Map</source>
        <translation>Karte</translation>
    </message>
    <message>
        <source>Map of channels</source>
        <translation>Karte der Kanäle</translation>
    </message>
    <message>
        <source>Since cleared</source>
        <translation>Seit dem Zurücksetzen</translation>
    </message>
    <message>
        <source>Lifetime</source>
        <translation>Insgesamt</translation>
    </message>
    <message>
        <source>Channels</source>
        <translation>Kanäle</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DashboardView</name>
    <message>
        <source>Groups, channels and their connectors</source>
        <translation>Gruppen, Kanäle und ihre Konnektoren</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DataTypesDialog</name>
    <message>
        <source>Data types of %1</source>
        <translation>Datentypen von %1</translation>
    </message>
    <message>
        <source>Location</source>
        <translation>Wo</translation>
    </message>
    <message>
        <source>Data type</source>
        <translation>Datentyp</translation>
    </message>
    <message>
        <source>Apply to</source>
        <translation>Übertragen auf</translation>
    </message>
    <message>
        <source>Copy the selected data type and its properties to other entries</source>
        <translation>Den ausgewählten Datentyp und seine Eigenschaften auf andere Einträge übertragen</translation>
    </message>
    <message>
        <source>All entries</source>
        <translation>Alle Einträge</translation>
    </message>
    <message>
        <source>All entries with this data type</source>
        <translation>Alle Einträge mit diesem Datentyp</translation>
    </message>
    <message>
        <source>All destinations</source>
        <translation>Alle Ziele</translation>
    </message>
    <message>
        <source>All responses</source>
        <translation>Alle Antworten</translation>
    </message>
    <message>
        <source>Apply data type</source>
        <translation>Datentyp übertragen</translation>
    </message>
    <message>
        <source>Inbound</source>
        <translation>Eingehend</translation>
    </message>
    <message>
        <source>Outbound</source>
        <translation>Ausgehend</translation>
    </message>
    <message>
        <source>Response inbound</source>
        <translation>Antwort eingehend</translation>
    </message>
    <message>
        <source>Response outbound</source>
        <translation>Antwort ausgehend</translation>
    </message>
    <message>
        <source>Later entries of the same type change with it, unless a step or a template decides their type.</source>
        <translation>Spätere Einträge desselben Typs ändern sich mit, sofern kein Schritt und keine Vorlage ihren Typ bestimmt.</translation>
    </message>
    <message>
        <source>Template serialization</source>
        <translation>Serialisierung der Vorlage</translation>
    </message>
    <message>
        <source>A destination reads the source&apos;s outbound data type.</source>
        <translation>Ein Ziel liest den ausgehenden Datentyp der Quelle.</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>und %n weiterer</numerusform>
            <numerusform>und %n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>Other entries have values of their own. Keep them?</source>
        <translation>Andere Einträge haben eigene Werte. Sollen sie bleiben?</translation>
    </message>
    <message>
        <source>Keep them</source>
        <translation>Beibehalten</translation>
    </message>
    <message>
        <source>Overwrite them</source>
        <translation>Überschreiben</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DeadMessagesTab</name>
    <message>
        <source>Resend</source>
        <translation>Erneut senden</translation>
    </message>
    <message>
        <source>Not all messages were resent.</source>
        <translation>Nicht alle Nachrichten wurden erneut gesendet.</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Delete all</source>
        <translation>Alle löschen</translation>
    </message>
    <message>
        <source>Delete the selected messages (%1)?</source>
        <translation>Die ausgewählten Nachrichten (%1) löschen?</translation>
    </message>
    <message>
        <source>This cannot be undone.</source>
        <translation>Dies lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Delete all dead messages?</source>
        <translation>Alle unzustellbaren Nachrichten löschen?</translation>
    </message>
    <message>
        <source>This includes those that the selector hides. It cannot be undone.</source>
        <translation>Dazu gehören auch die vom Selektor ausgeblendeten. Dies lässt sich nicht rückgängig machen.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DebuggerView</name>
    <message>
        <source>Click to the left of a line number to set a breakpoint, then start debugging. Without a breakpoint, the debugger pauses at the start of this script.</source>
        <translation>Ein Klick links neben eine Zeilennummer setzt einen Haltepunkt; danach das Debuggen starten. Ohne Haltepunkt hält der Debugger am Anfang dieses Skripts.</translation>
    </message>
    <message>
        <source>Call stack</source>
        <translation>Aufrufliste</translation>
    </message>
    <message>
        <source>Watch an expression</source>
        <translation>Ausdruck beobachten</translation>
    </message>
    <message>
        <source>Watches and variables</source>
        <translation>Beobachtete Ausdrücke und Variablen</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Remove watch</source>
        <translation>Ausdruck entfernen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DeliveriesTab</name>
    <message>
        <source>Recent messages</source>
        <translation>Letzte Nachrichten</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>Nummer</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Destination</source>
        <translation>Ziel</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>Producer</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Follow</source>
        <translation>Folgen</translation>
    </message>
    <message>
        <source>Turn this off to keep the list as it is</source>
        <translation>Ausschalten, um die Liste festzuhalten</translation>
    </message>
    <message>
        <source>No messages have arrived since the broker started.</source>
        <translation>Seit dem Start des Brokers ist keine Nachricht eingegangen.</translation>
    </message>
    <message>
        <source>Not delivered: %1</source>
        <translation>Nicht zugestellt: %1</translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation>Zugestellt</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DeployCheck</name>
    <message>
        <source>Nothing was deployed.</source>
        <translation>Es wurde nichts bereitgestellt.</translation>
    </message>
    <message>
        <source>A channel, its state or shared code has changed meanwhile. Deploy again.</source>
        <translation>Ein Kanal, sein Zustand oder gemeinsamer Code hat sich inzwischen geändert. Stellen Sie erneut bereit.</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>Überspringen</translation>
    </message>
    <message>
        <source>Running the samples of %1 before deploying…</source>
        <translation>Die Beispiele von %1 laufen vor der Bereitstellung…</translation>
    </message>
    <message>
        <source>Checking %3 before deploying: %1 of %2 stored messages…</source>
        <translation>%3 wird vor der Bereitstellung geprüft: %1 von %2 gespeicherten Nachrichten…</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DeployReviewDialog</name>
    <message>
        <source>Queued messages do not match this version. Deliver them with the version that queued them, or remove them:</source>
        <translation>Wartende Nachrichten passen nicht zu dieser Version. Mit der Version zustellen, die sie eingereiht hat, oder entfernen:</translation>
    </message>
    <message>
        <source>Deploying runs it in Millrace, not on an OIE server.</source>
        <translation>Nach dem Bereitstellen läuft er in Millrace, nicht auf einem OIE-Server.</translation>
    </message>
    <message>
        <source>Deploy imported channels</source>
        <translation>Importierte Kanäle bereitstellen</translation>
    </message>
    <message>
        <source>An imported channel runs with your permissions. Check what it uses before you deploy it. Scripts can do more than this list shows, so deploy only files that you trust.</source>
        <translation>Ein importierter Kanal läuft mit Ihren Berechtigungen. Prüfen Sie vor dem Bereitstellen, was er verwendet. Skripte können mehr tun, als diese Liste zeigt; stellen Sie daher nur Dateien bereit, denen Sie vertrauen.</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>Bereitstellen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Runs programs</source>
        <translation>Startet Programme</translation>
    </message>
    <message>
        <source>Loads other code</source>
        <translation>Lädt weiteren Code</translation>
    </message>
    <message>
        <source>Deletes files</source>
        <translation>Löscht Dateien</translation>
    </message>
    <message>
        <source>Moves files to</source>
        <translation>Verschiebt Dateien nach</translation>
    </message>
    <message>
        <source>Writes files</source>
        <translation>Schreibt Dateien</translation>
    </message>
    <message>
        <source>Reads or writes files</source>
        <translation>Liest oder schreibt Dateien</translation>
    </message>
    <message>
        <source>Reads files</source>
        <translation>Liest Dateien</translation>
    </message>
    <message>
        <source>Uses a database</source>
        <translation>Nutzt eine Datenbank</translation>
    </message>
    <message>
        <source>Connects to</source>
        <translation>Verbindet sich mit</translation>
    </message>
    <message>
        <source>Listens on</source>
        <translation>Empfängt auf</translation>
    </message>
    <message>
        <source>Uses other channels</source>
        <translation>Nutzt andere Kanäle</translation>
    </message>
    <message>
        <source>What the channels use</source>
        <translation>Was die Kanäle verwenden</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>Zugriff</translation>
    </message>
    <message>
        <source>Target</source>
        <translation>Ziel</translation>
    </message>
    <message>
        <source>Used in</source>
        <translation>Verwendet in</translation>
    </message>
    <message>
        <source>No access found</source>
        <translation>Kein Zugriff gefunden</translation>
    </message>
    <message>
        <source>Review before deploying</source>
        <translation>Vor dem Bereitstellen prüfen</translation>
    </message>
    <message>
        <source>Deploying makes these changes:</source>
        <translation>Das Bereitstellen bewirkt diese Änderungen:</translation>
    </message>
    <message>
        <source>Deploy anyway</source>
        <translation>Trotzdem bereitstellen</translation>
    </message>
    <message>
        <source>No settings or scripts differ.</source>
        <translation>Keine Unterschiede in Einstellungen oder Skripten.</translation>
    </message>
    <message>
        <source>Global scripts</source>
        <translation>Globale Skripte</translation>
    </message>
    <message>
        <source>A channel gets a new name. The messages that these scripts route to the old name will no longer reach it:</source>
        <translation>Ein Kanal erhält einen neuen Namen. Nachrichten, die diese Skripte an den alten Namen leiten, erreichen ihn nicht mehr:</translation>
    </message>
    <message>
        <source>Scripts that use the old name</source>
        <translation>Skripte, die den alten Namen verwenden</translation>
    </message>
    <message>
        <source>%1 places</source>
        <translation>%1 Stellen</translation>
    </message>
    <message>
        <source>This workspace is isolated: ports and folders are local, and hosts and databases are simulated, unless you have redirected them.</source>
        <translation>Dieser Arbeitsbereich ist isoliert: Ports und Ordner sind lokal, Hosts und Datenbanken werden simuliert, sofern Sie sie nicht umgeleitet haben.</translation>
    </message>
    <message>
        <source>There may be more changes. See Code &gt; Revisions.</source>
        <translation>Es kann weitere Änderungen geben. Siehe Code &gt; Revisionen.</translation>
    </message>
    <message>
        <source>This version removes the queue of a stopped destination:</source>
        <translation>Diese Version entfernt die Warteschlange eines angehaltenen Ziels:</translation>
    </message>
    <message>
        <source>No destination of these channels is on. They will accept messages, but no destination will send or queue them. To keep messages while a receiver is down, turn on its destination and the queue, and stop that destination.</source>
        <translation>In diesen Kanälen ist kein Ziel eingeschaltet. Sie nehmen Nachrichten an, aber kein Ziel sendet sie oder reiht sie ein. Um Nachrichten während des Ausfalls eines Empfängers zu behalten, sein Ziel und die Warteschlange einschalten und das Ziel anhalten.</translation>
    </message>
    <message>
        <source>Channels without a destination</source>
        <translation>Kanäle ohne Ziel</translation>
    </message>
    <message>
        <source>This version changes credentials, and waiting messages keep the server that a variable has given them. If that is the wrong server, stop the destination before you deploy, and then process the waiting messages again.</source>
        <translation>Diese Version ändert Zugangsdaten, und wartende Nachrichten behalten den Server, den ihnen eine Variable gegeben hat. Ist das der falsche Server, das Ziel vor dem Bereitstellen stoppen und die wartenden Nachrichten dann neu verarbeiten.</translation>
    </message>
    <message>
        <source>Servers that would get the credentials</source>
        <translation>Server, die die Zugangsdaten erhalten würden</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DesktopNotifier</name>
    <message>
        <source>… and %1 more.</source>
        <translation>… und %1 weitere.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DestinationClipboard</name>
    <message>
        <source>The clipboard has no destination.</source>
        <translation>Die Zwischenablage enthält kein Ziel.</translation>
    </message>
    <message>
        <source>D%1 seems to use a response by its number, such as d1. Check that the number is still right.</source>
        <translation>D%1 scheint eine Antwort über ihre Nummer zu verwenden, etwa d1. Prüfen Sie, ob die Nummer noch stimmt.</translation>
    </message>
    <message>
        <source>%1 was pasted as %2. Scripts and settings that refer to it were not changed.</source>
        <translation>%1 wurde als %2 eingefügt. Skripte und Einstellungen, die darauf verweisen, wurden nicht geändert.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DestinationTable</name>
    <message>
        <source>Destinations</source>
        <translation>Ziele</translation>
    </message>
    <message>
        <source>+ Add</source>
        <translation>+ Hinzufügen</translation>
    </message>
    <message>
        <source>Add destination</source>
        <translation>Ziel hinzufügen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DestinationTableModel</name>
    <message>
        <source>On</source>
        <translation>An</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>Id</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>Endpunkt</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Warteschlange</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Transformer</source>
        <translation>Transformer</translation>
    </message>
    <message>
        <source>Chain %1</source>
        <translation>Kette %1</translation>
    </message>
    <message>
        <source>Chain %1, waits for previous destination</source>
        <translation>Kette %1, wartet auf das vorige</translation>
    </message>
    <message>
        <source>on</source>
        <translation>ein</translation>
    </message>
    <message>
        <source>off</source>
        <translation>aus</translation>
    </message>
    <message>
        <source>Rename destination</source>
        <translation>Ziel umbenennen</translation>
    </message>
    <message>
        <source>Enable destination</source>
        <translation>Ziel aktivieren</translation>
    </message>
    <message>
        <source>Disable destination</source>
        <translation>Ziel deaktivieren</translation>
    </message>
    <message>
        <source>Wait for previous destination</source>
        <translation>Auf das vorige Ziel warten</translation>
    </message>
    <message>
        <source>Start a new chain</source>
        <translation>Kette beginnen</translation>
    </message>
    <message>
        <source>Chain</source>
        <translation>Kette</translation>
    </message>
    <message>
        <source>parallel</source>
        <translation>parallel</translation>
    </message>
    <message>
        <source>after D%1</source>
        <translation>nach D%1</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Wartend</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Show these messages</source>
        <translation>Diese Nachrichten anzeigen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DestinationsInput</name>
    <message>
        <source>D%1  (there is no such destination)</source>
        <translation>D%1  (dieses Ziel gibt es nicht)</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DestinationsTab</name>
    <message>
        <source>Subscription %1</source>
        <translation>Abonnement %1</translation>
    </message>
    <message>
        <source>Queues and topics</source>
        <translation>Warteschlangen und Topics</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Unacknowledged</source>
        <translation>Unquittiert</translation>
    </message>
    <message>
        <source>Consumers</source>
        <translation>Consumer</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>New…</source>
        <translation>Neu…</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>Bearbeiten…</translation>
    </message>
    <message>
        <source>Send…</source>
        <translation>Senden…</translation>
    </message>
    <message>
        <source>Purge</source>
        <translation>Leeren</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Remove messages</source>
        <translation>Nachrichten entfernen</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pausieren</translation>
    </message>
    <message>
        <source>Pause producers and consumers</source>
        <translation>Producer und Consumer pausieren</translation>
    </message>
    <message>
        <source>Pause producers</source>
        <translation>Producer pausieren</translation>
    </message>
    <message>
        <source>Pause consumers</source>
        <translation>Consumer pausieren</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>The destination was not changed.</source>
        <translation>Das Ziel wurde nicht geändert.</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Warteschlange</translation>
    </message>
    <message>
        <source>Topic</source>
        <translation>Topic</translation>
    </message>
    <message>
        <source>producers paused</source>
        <translation>Producer pausiert</translation>
    </message>
    <message>
        <source>consumers paused</source>
        <translation>Consumer pausiert</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>pausiert</translation>
    </message>
    <message>
        <source>created on first use</source>
        <translation>bei erster Verwendung angelegt</translation>
    </message>
    <message>
        <source>Durable subscription</source>
        <translation>Dauerhaftes Abonnement</translation>
    </message>
    <message>
        <source>Subscription</source>
        <translation>Abonnement</translation>
    </message>
    <message>
        <source>shared</source>
        <translation>geteilt</translation>
    </message>
    <message>
        <source>There are no queues or topics.</source>
        <translation>Es gibt keine Warteschlangen oder Topics.</translation>
    </message>
    <message>
        <source>Select a queue or a subscription to see its messages.</source>
        <translation>Eine Warteschlange oder ein Abonnement auswählen, um die Nachrichten zu sehen.</translation>
    </message>
    <message>
        <source>Purge %1?</source>
        <translation>%1 leeren?</translation>
    </message>
    <message>
        <source>This removes all messages that no consumer holds.</source>
        <translation>Dies entfernt alle Nachrichten, die kein Consumer hält.</translation>
    </message>
    <message>
        <source>Remove %1?</source>
        <translation>%1 entfernen?</translation>
    </message>
    <message>
        <source>Its clients are detached and its subscriptions are removed.</source>
        <translation>Die Clients werden getrennt und die Abonnements entfernt.</translation>
    </message>
    <message>
        <source>The destination was not removed.</source>
        <translation>Das Ziel wurde nicht entfernt.</translation>
    </message>
    <message>
        <source>The broker will no longer keep messages for this subscriber.</source>
        <translation>Der Broker bewahrt für diesen Abonnenten keine Nachrichten mehr auf.</translation>
    </message>
    <message>
        <source>The subscription was not removed.</source>
        <translation>Das Abonnement wurde nicht entfernt.</translation>
    </message>
    <message>
        <source>Remove the selected messages (%1)?</source>
        <translation>Die ausgewählten Nachrichten (%1) entfernen?</translation>
    </message>
    <message>
        <source>Messages that a consumer holds will remain.</source>
        <translation>Nachrichten, die ein Consumer hält, bleiben erhalten.</translation>
    </message>
    <message>
        <source>ends with its connection</source>
        <translation>endet mit der Verbindung</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DestinationsView</name>
    <message>
        <source>Add destination</source>
        <translation>Ziel hinzufügen</translation>
    </message>
    <message>
        <source>This channel has no destinations yet. It receives and stores messages but does not send them.</source>
        <translation>Dieser Kanal hat noch keine Ziele: Er nimmt Nachrichten an und speichert sie, gibt sie aber an niemanden weiter.</translation>
    </message>
    <message>
        <source>Add a destination</source>
        <translation>Ein Ziel hinzufügen</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>Duplizieren</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>Umbenennen</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Move up</source>
        <translation>Nach oben</translation>
    </message>
    <message>
        <source>Move down</source>
        <translation>Nach unten</translation>
    </message>
    <message>
        <source>Destination</source>
        <translation>Ziel</translation>
    </message>
    <message>
        <source>Duplicate destination</source>
        <translation>Ziel duplizieren</translation>
    </message>
    <message>
        <source>Delete destination</source>
        <translation>Ziel löschen</translation>
    </message>
    <message>
        <source>Move destination</source>
        <translation>Ziel verschieben</translation>
    </message>
    <message>
        <source>Rename destination</source>
        <translation>Ziel umbenennen</translation>
    </message>
    <message>
        <source>Move destination up</source>
        <translation>Ziel nach oben</translation>
    </message>
    <message>
        <source>Move destination down</source>
        <translation>Ziel nach unten</translation>
    </message>
    <message>
        <source>Enable</source>
        <translation>Aktivieren</translation>
    </message>
    <message>
        <source>Enable destination</source>
        <translation>Ziel aktivieren</translation>
    </message>
    <message>
        <source>Disable</source>
        <translation>Deaktivieren</translation>
    </message>
    <message>
        <source>Disable destination</source>
        <translation>Ziel deaktivieren</translation>
    </message>
    <message>
        <source>Wait for previous, or run in parallel</source>
        <translation>Auf vorheriges warten oder parallel ausführen</translation>
    </message>
    <message>
        <source>Wait for previous destination, or run in parallel</source>
        <translation>Auf vorheriges Ziel warten oder parallel ausführen</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>Ausschneiden</translation>
    </message>
    <message>
        <source>Cut destination</source>
        <translation>Ziel ausschneiden</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Copy destination</source>
        <translation>Ziel kopieren</translation>
    </message>
    <message>
        <source>Paste</source>
        <translation>Einfügen</translation>
    </message>
    <message>
        <source>Paste destination</source>
        <translation>Ziel einfügen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DiffView</name>
    <message>
        <source>Differences</source>
        <translation>Unterschiede</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DocumentTypesTab</name>
    <message>
        <source>Document types</source>
        <translation>Dokumenttypen</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>Format</translation>
    </message>
    <message>
        <source>Storage type</source>
        <translation>Speicherart</translation>
    </message>
    <message>
        <source>Time to live</source>
        <translation>Lebensdauer</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>Schema</source>
        <translation>Schema</translation>
    </message>
    <message>
        <source>New…</source>
        <translation>Neu…</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>Bearbeiten…</translation>
    </message>
    <message>
        <source>Publish…</source>
        <translation>Veröffentlichen…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>There are no document types. Each published document needs one.</source>
        <translation>Es gibt keine Dokumenttypen. Jedes veröffentlichte Dokument braucht einen.</translation>
    </message>
    <message>
        <source>Unlimited</source>
        <translation>Unbegrenzt</translation>
    </message>
    <message>
        <source>This type has no schema.</source>
        <translation>Dieser Typ hat kein Schema.</translation>
    </message>
    <message>
        <source>Remove %1?</source>
        <translation>%1 entfernen?</translation>
    </message>
    <message>
        <source>Publishing a document of this type will then fail.</source>
        <translation>Dokumente dieses Typs lassen sich dann nicht mehr veröffentlichen.</translation>
    </message>
    <message>
        <source>The document type was not removed.</source>
        <translation>Der Dokumenttyp wurde nicht entfernt.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::DropQuestion</name>
    <message>
        <source>for each %1</source>
        <translation>je %1</translation>
    </message>
    <message>
        <source>one %1 for each %2</source>
        <translation>ein %1 je %2</translation>
    </message>
    <message>
        <source>%1, whole</source>
        <translation>%1, ganz</translation>
    </message>
    <message>
        <source>For each %1: %2</source>
        <translation>Je %1: %2</translation>
    </message>
    <message>
        <source>%1 (overwrites a mapping)</source>
        <translation>%1 (überschreibt eine Zuordnung)</translation>
    </message>
    <message>
        <source>%1 (mixes repetitions)</source>
        <translation>%1 (vermischt Wiederholungen)</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>%1 (keeps: %2)</source>
        <translation>%1 (behält: %2)</translation>
    </message>
    <message>
        <source>%1 (removes: %2)</source>
        <translation>%1 (entfernt: %2)</translation>
    </message>
    <message>
        <source>One message for each row</source>
        <translation>Eine Nachricht je Zeile</translation>
    </message>
    <message>
        <source>Only this one: %1</source>
        <translation>Nur dieses: %1</translation>
    </message>
    <message>
        <source>Only the first: %1</source>
        <translation>Nur das erste: %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::EarlierJobs</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>%1 accepted</source>
        <translation>%1 angenommen</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 wartend</translation>
    </message>
    <message>
        <source>%1 filtered</source>
        <translation>%1 gefiltert</translation>
    </message>
    <message>
        <source>%1 not sent</source>
        <translation>%1 nicht gesendet</translation>
    </message>
    <message>
        <source>%1 refused</source>
        <translation>%1 abgelehnt</translation>
    </message>
    <message>
        <source>%1 may have arrived</source>
        <translation>%1 möglicherweise angekommen</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1 fehlgeschlagen</translation>
    </message>
    <message>
        <source>%1 no longer stored</source>
        <translation>%1 nicht mehr gespeichert</translation>
    </message>
    <message>
        <source>%1 left out</source>
        <translation>%1 ausgelassen</translation>
    </message>
    <message>
        <source>Running, %1 of %2</source>
        <translation>Läuft, %1 von %2</translation>
    </message>
    <message>
        <source>Paused after %1 of %2</source>
        <translation>Pausiert nach %1 von %2</translation>
    </message>
    <message>
        <source>Canceled after %1 of %2</source>
        <translation>Abgebrochen nach %1 von %2</translation>
    </message>
    <message>
        <source>Interrupted after %1 of %2</source>
        <translation>Unterbrochen nach %1 von %2</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Fertig</translation>
    </message>
    <message>
        <source>Earlier jobs</source>
        <translation>Frühere Aufträge</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Job %1</source>
        <translation>Auftrag %1</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
    <message>
        <source>Reprocess</source>
        <translation>Neu verarbeiten</translation>
    </message>
    <message>
        <source>No messages have been reprocessed yet.</source>
        <translation>Bisher wurden keine Nachrichten neu verarbeitet.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::EarlierRunWindow</name>
    <message>
        <source>Message %1 before it was processed again at %2</source>
        <translation>Nachricht %1, bevor sie um %2 neu verarbeitet wurde</translation>
    </message>
</context>
<context>
    <name>millrace::ui::EditCommands</name>
    <message>
        <source>Cu&amp;t</source>
        <translation>A&amp;usschneiden</translation>
    </message>
    <message>
        <source>Move the selection to the clipboard</source>
        <translation>Die Auswahl in die Zwischenablage verschieben</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>Copy the selection to the clipboard</source>
        <translation>Die Auswahl in die Zwischenablage kopieren</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>&amp;Einfügen</translation>
    </message>
    <message>
        <source>Insert what is on the clipboard</source>
        <translation>Den Inhalt der Zwischenablage einfügen</translation>
    </message>
    <message>
        <source>Select &amp;all</source>
        <translation>&amp;Alles auswählen</translation>
    </message>
    <message>
        <source>Select the whole text or list</source>
        <translation>Den ganzen Text oder die ganze Liste auswählen</translation>
    </message>
    <message>
        <source>F&amp;ind…</source>
        <translation>Su&amp;chen…</translation>
    </message>
    <message>
        <source>Find text in the script or page</source>
        <translation>Text im Skript oder auf der Seite suchen</translation>
    </message>
    <message>
        <source>R&amp;eplace…</source>
        <translation>Erse&amp;tzen…</translation>
    </message>
    <message>
        <source>Find and replace text in the script</source>
        <translation>Text im Skript suchen und ersetzen</translation>
    </message>
    <message>
        <source>Re&amp;name variable…</source>
        <translation>Variable um&amp;benennen…</translation>
    </message>
    <message>
        <source>Rename the variable or function at the cursor</source>
        <translation>Die Variable oder Funktion am Cursor umbenennen</translation>
    </message>
    <message>
        <source>Select next &amp;occurrence</source>
        <translation>&amp;Nächstes Vorkommen auswählen</translation>
    </message>
    <message>
        <source>Edit several places of the script at once</source>
        <translation>Mehrere Stellen des Skripts zugleich bearbeiten</translation>
    </message>
    <message>
        <source>Co&amp;mment or uncomment</source>
        <translation>Ko&amp;mmentar umschalten</translation>
    </message>
    <message>
        <source>Turn the selected lines off or on</source>
        <translation>Die ausgewählten Zeilen aus- oder einschalten</translation>
    </message>
    <message>
        <source>Duplicate &amp;line</source>
        <translation>&amp;Zeile duplizieren</translation>
    </message>
    <message>
        <source>Repeat the line or the selected text</source>
        <translation>Die Zeile oder den ausgewählten Text wiederholen</translation>
    </message>
    <message>
        <source>Reindent</source>
        <translation>Neu einrücken</translation>
    </message>
    <message>
        <source>Format the indentation of the script</source>
        <translation>Die Einrückung des Skripts formatieren</translation>
    </message>
</context>
<context>
    <name>millrace::ui::EditReview</name>
    <message>
        <source>Code template › %1</source>
        <translation>Codevorlage › %1</translation>
    </message>
    <message>
        <source>Global scripts › Preprocessor</source>
        <translation>Globale Skripte › Preprocessor</translation>
    </message>
    <message>
        <source>Global scripts › Postprocessor</source>
        <translation>Globale Skripte › Postprocessor</translation>
    </message>
    <message>
        <source>Global scripts › Deploy</source>
        <translation>Globale Skripte › Deploy</translation>
    </message>
    <message>
        <source>Global scripts › Undeploy</source>
        <translation>Globale Skripte › Undeploy</translation>
    </message>
</context>
<context>
    <name>millrace::ui::EditableChoiceField</name>
    <message>
        <source>Choose or type</source>
        <translation>Auswählen oder eingeben</translation>
    </message>
</context>
<context>
    <name>millrace::ui::EditorSettingsForm</name>
    <message>
        <source>Wrap long lines</source>
        <translation>Lange Zeilen umbrechen</translation>
    </message>
    <message>
        <source>Show whitespace</source>
        <translation>Leerraum anzeigen</translation>
    </message>
    <message>
        <source>Font size</source>
        <translation>Schriftgröße</translation>
    </message>
    <message>
        <source> pt</source>
        <translation> pt</translation>
    </message>
    <message>
        <source>Tab width</source>
        <translation>Tabulatorbreite</translation>
    </message>
</context>
<context>
    <name>millrace::ui::EncodingField</name>
    <message>
        <source>Default (UTF-8)</source>
        <translation>Standard (UTF-8)</translation>
    </message>
</context>
<context>
    <name>millrace::ui::EndpointDialogs</name>
    <message>
        <source>JDBC URL</source>
        <translation>JDBC-URL</translation>
    </message>
    <message>
        <source>Local folder</source>
        <translation>Lokaler Ordner</translation>
    </message>
    <message>
        <source>Host and port</source>
        <translation>Host und Port</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Kept unless the URL changes</source>
        <translation>Bleibt erhalten, solange die URL gleich bleibt</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>In place of %1</source>
        <translation>Anstelle von %1</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Verwendet von</translation>
    </message>
    <message>
        <source>Do not redirect if there are any</source>
        <translation>Nicht umleiten, falls es welche gibt</translation>
    </message>
    <message>
        <source>Send them to the new target</source>
        <translation>An die neue Adresse senden</translation>
    </message>
    <message>
        <source>Take them out of their queues</source>
        <translation>Aus den Warteschlangen nehmen</translation>
    </message>
    <message>
        <source>Queued messages (%1)</source>
        <translation>Eingereihte Nachrichten (%1)</translation>
    </message>
    <message>
        <source>Reply</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Map a folder</source>
        <translation>Ordner zuordnen</translation>
    </message>
    <message>
        <source>In the channels</source>
        <translation>In den Kanälen</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Sample reply for %1</source>
        <translation>Beispielantwort für %1</translation>
    </message>
    <message>
        <source>It is kept in this workspace, not in the channel. Leave it empty to remove it.</source>
        <translation>Sie wird in diesem Arbeitsbereich gespeichert, nicht im Kanal. Leeren Sie sie, um sie zu entfernen.</translation>
    </message>
    <message>
        <source>Use the last stored reply</source>
        <translation>Letzte gespeicherte Antwort verwenden</translation>
    </message>
    <message>
        <source>No real reply of this destination is stored.</source>
        <translation>Für dieses Ziel ist keine echte Antwort gespeichert.</translation>
    </message>
    <message>
        <source>Environment variable</source>
        <translation>Umgebungsvariable</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Scripts get the value at once, and deploy scripts at the next deployment. It is not shown again, and no export contains it.</source>
        <translation>Skripte erhalten den Wert sofort, Bereitstellungsskripte bei der nächsten Bereitstellung. Er wird nicht wieder angezeigt, und kein Export enthält ihn.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::EndpointLabels</name>
    <message>
        <source>Script</source>
        <translation>Skript</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>Publisher</source>
        <translation>Publisher</translation>
    </message>
    <message>
        <source>Global scripts</source>
        <translation>Globale Skripte</translation>
    </message>
    <message>
        <source>%1 channels</source>
        <translation>%1 Kanäle</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
    <message>
        <source>Real</source>
        <translation>Echt</translation>
    </message>
    <message>
        <source>Blocked</source>
        <translation>Blockiert</translation>
    </message>
    <message>
        <source>Not mapped</source>
        <translation>Nicht zugeordnet</translation>
    </message>
    <message>
        <source>Local</source>
        <translation>Lokal</translation>
    </message>
    <message>
        <source>Redirected</source>
        <translation>Umgeleitet</translation>
    </message>
    <message>
        <source>Mapped</source>
        <translation>Zugeordnet</translation>
    </message>
    <message>
        <source>Idle</source>
        <translation>Leerlauf</translation>
    </message>
    <message>
        <source>Simulated</source>
        <translation>Simuliert</translation>
    </message>
    <message>
        <source>The path leads out of the local folders</source>
        <translation>Der Pfad führt aus den lokalen Ordnern hinaus</translation>
    </message>
    <message>
        <source>A Windows path needs a local folder</source>
        <translation>Ein Windows-Pfad braucht einen lokalen Ordner</translation>
    </message>
    <message>
        <source>%1 does not exist</source>
        <translation>%1 existiert nicht</translation>
    </message>
    <message>
        <source>No recorded answer to its query</source>
        <translation>Keine aufgezeichnete Antwort auf die Abfrage</translation>
    </message>
    <message>
        <source>No recorded answer to its request</source>
        <translation>Keine aufgezeichnete Antwort auf die Anfrage</translation>
    </message>
    <message numerus="yes">
        <source>%n recorded answer(s)</source>
        <translation>
            <numerusform>%n aufgezeichnete Antwort</numerusform>
            <numerusform>%n aufgezeichnete Antworten</numerusform>
        </translation>
    </message>
    <message>
        <source>Accepts</source>
        <translation>Nimmt an</translation>
    </message>
    <message>
        <source>Refuses</source>
        <translation>Lehnt ab</translation>
    </message>
    <message>
        <source>Is down</source>
        <translation>Ist ausgefallen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::EndpointTree</name>
    <message>
        <source>Endpoints</source>
        <translation>Endpunkte</translation>
    </message>
    <message>
        <source>In the channels</source>
        <translation>In den Kanälen</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Verwendet von</translation>
    </message>
    <message>
        <source>Here</source>
        <translation>Hier</translation>
    </message>
    <message>
        <source>Sources</source>
        <translation>Quellen</translation>
    </message>
    <message>
        <source>Destinations and scripts</source>
        <translation>Ziele und Skripte</translation>
    </message>
    <message>
        <source>Change value</source>
        <translation>Wert ändern</translation>
    </message>
    <message>
        <source>Set value</source>
        <translation>Wert setzen</translation>
    </message>
    <message>
        <source>Saved in this workspace</source>
        <translation>In diesem Arbeitsbereich gespeichert</translation>
    </message>
    <message>
        <source>The engine&apos;s environment overrides the saved value</source>
        <translation>Die Umgebung der Engine hat Vorrang vor dem gespeicherten Wert</translation>
    </message>
    <message>
        <source>From the engine&apos;s environment</source>
        <translation>Aus der Umgebung der Engine</translation>
    </message>
    <message>
        <source>Not set</source>
        <translation>Nicht gesetzt</translation>
    </message>
    <message>
        <source>Set</source>
        <comment>variable</comment>
        <translation>Gesetzt</translation>
    </message>
    <message>
        <source>Environment variables</source>
        <translation>Umgebungsvariablen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::EndpointsPage</name>
    <message>
        <source>Endpoints</source>
        <translation>Endpunkte</translation>
    </message>
    <message>
        <source>Channels in this workspace reach only what you redirect. Their settings stay unchanged.</source>
        <translation>Kanäle in diesem Arbeitsbereich erreichen nur, was umgeleitet ist. Ihre Einstellungen bleiben unverändert.</translation>
    </message>
    <message>
        <source>Channels in this workspace reach the real systems.</source>
        <translation>Kanäle in diesem Arbeitsbereich erreichen die echten Systeme.</translation>
    </message>
    <message>
        <source>Map a folder…</source>
        <translation>Ordner zuordnen…</translation>
    </message>
    <message>
        <source>No channel uses a host, a database or a folder yet.</source>
        <translation>Noch kein Kanal verwendet einen Host, eine Datenbank oder einen Ordner.</translation>
    </message>
    <message>
        <source>No endpoint is listed for this failure.</source>
        <translation>Zu diesem Fehler ist kein Endpunkt aufgeführt.</translation>
    </message>
    <message>
        <source>Addresses from scripts and variables appear once they have been used since the engine started.</source>
        <translation>Adressen aus Skripten und Variablen erscheinen, sobald sie seit dem Start der Engine verwendet wurden.</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 wartend</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>Testen</translation>
    </message>
    <message>
        <source>Edit reply</source>
        <translation>Antwort ändern</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1 fehlgeschlagen</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
    <message>
        <source>Open folder</source>
        <translation>Ordner öffnen</translation>
    </message>
    <message>
        <source>Poll</source>
        <translation>Abfragen</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Change address…</source>
        <translation>Adresse ändern…</translation>
    </message>
    <message>
        <source>Redirect…</source>
        <translation>Umleiten…</translation>
    </message>
    <message>
        <source>Map…</source>
        <translation>Zuordnen…</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>Verbindung wird hergestellt…</translation>
    </message>
    <message>
        <source>Connected to %1.</source>
        <translation>Verbindung zu %1 hergestellt.</translation>
    </message>
    <message>
        <source>The connection to %1 failed.</source>
        <translation>Die Verbindung zu %1 ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Polling…</source>
        <translation>Abfrage läuft…</translation>
    </message>
    <message>
        <source>The poll failed.</source>
        <translation>Die Abfrage ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>%1 has polled.</source>
        <translation>%1 hat die Abfrage ausgeführt.</translation>
    </message>
    <message>
        <source>View messages</source>
        <translation>Nachrichten lesen</translation>
    </message>
    <message>
        <source>The folder is on %1.</source>
        <translation>Der Ordner liegt auf %1.</translation>
    </message>
    <message>
        <source>The folder can&apos;t be opened.</source>
        <translation>Der Ordner lässt sich nicht öffnen.</translation>
    </message>
    <message>
        <source>Set a variable…</source>
        <translation>Variable setzen…</translation>
    </message>
    <message>
        <source>Save a value that scripts get from System.getenv()</source>
        <translation>Einen Wert speichern, den Skripte von System.getenv() erhalten</translation>
    </message>
    <message>
        <source>Set value…</source>
        <translation>Wert setzen…</translation>
    </message>
    <message>
        <source>Remove the saved value</source>
        <translation>Gespeicherten Wert entfernen</translation>
    </message>
    <message>
        <source>Sample reply for %1…</source>
        <translation>Beispielantwort für %1…</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ErrorGroupsView</name>
    <message>
        <source>Errors by cause</source>
        <translation>Fehler nach Ursache</translation>
    </message>
    <message>
        <source>Unresolved</source>
        <translation>Offen</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Connector</source>
        <translation>Konnektor</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>Ort</translation>
    </message>
    <message>
        <source>First</source>
        <translation>Zuerst</translation>
    </message>
    <message>
        <source>Last</source>
        <translation>Zuletzt</translation>
    </message>
    <message>
        <source>Newest error</source>
        <translation>Neuester Fehler</translation>
    </message>
    <message>
        <source>Warning [%1]: %2</source>
        <translation>Warnung [%1]: %2</translation>
    </message>
    <message>
        <source>Ended</source>
        <translation>Beendet</translation>
    </message>
    <message>
        <source>1 of %1 texts</source>
        <translation>1 von %1 Texten</translation>
    </message>
</context>
<context>
    <name>millrace::ui::EventModel</name>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Information</source>
        <translation>Information</translation>
    </message>
    <message>
        <source>Success</source>
        <translation>Erfolg</translation>
    </message>
    <message>
        <source>Failure</source>
        <translation>Fehlschlag</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>Stufe</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Ereignis</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Channels</source>
        <translation>Kanäle</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>Anzahl</translation>
    </message>
    <message>
        <source>Logged in as</source>
        <translation>Angemeldet als</translation>
    </message>
    <message>
        <source>Process ID</source>
        <translation>Prozess-ID</translation>
    </message>
    <message>
        <source>Searched by</source>
        <translation>Gesucht nach</translation>
    </message>
    <message>
        <source>Attachment</source>
        <translation>Anhang</translation>
    </message>
    <message>
        <source>Connector</source>
        <translation>Konnektor</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>Revision</translation>
    </message>
</context>
<context>
    <name>millrace::ui::EventsPage</name>
    <message>
        <source>Attributes of the selected event</source>
        <translation>Attribute des gewählten Ereignisses</translation>
    </message>
    <message>
        <source>Name or attribute</source>
        <translation>Name oder Attribut</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>Stufe</translation>
    </message>
    <message>
        <source>All levels</source>
        <translation>Alle Stufen</translation>
    </message>
    <message>
        <source>Warnings and errors</source>
        <translation>Warnungen und Fehler</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Any outcome</source>
        <translation>Jedes Ergebnis</translation>
    </message>
    <message>
        <source>Success</source>
        <translation>Erfolg</translation>
    </message>
    <message>
        <source>Failure</source>
        <translation>Fehlschlag</translation>
    </message>
    <message>
        <source>From, such as 2h</source>
        <translation>Ab, etwa 2h</translation>
    </message>
    <message>
        <source>Until</source>
        <translation>Bis</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>Aktualisieren</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Export the matching events</source>
        <translation>Passende Ereignisse exportieren</translation>
    </message>
    <message>
        <source>CSV files (*.csv)</source>
        <translation>CSV-Dateien (*.csv)</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>Events: the latest %1; scroll down for more</source>
        <translation>Ereignisse: die letzten %1; weitere durch Blättern</translation>
    </message>
    <message>
        <source>Events: %1</source>
        <translation>Ereignisse: %1</translation>
    </message>
    <message>
        <source>“%1” is not a time.</source>
        <translation>„%1“ ist keine Zeitangabe.</translation>
    </message>
    <message>
        <source>The events cannot be read.</source>
        <translation>Die Ereignisse können nicht gelesen werden.</translation>
    </message>
    <message>
        <source>No events match the filter.</source>
        <translation>Keine Ereignisse passen zum Filter.</translation>
    </message>
    <message>
        <source>Event ID</source>
        <translation>Ereignis-ID</translation>
    </message>
    <message>
        <source>Server ID</source>
        <translation>Server-ID</translation>
    </message>
    <message>
        <source>Exporting…</source>
        <translation>Wird exportiert…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Exported to %1.</source>
        <translation>Nach %1 exportiert.</translation>
    </message>
    <message>
        <source>Nothing was exported.</source>
        <translation>Es wurde nichts exportiert.</translation>
    </message>
    <message>
        <source>An existing file is replaced.</source>
        <translation>Eine vorhandene Datei wird ersetzt.</translation>
    </message>
    <message>
        <source>My views</source>
        <translation>Meine Aufrufe</translation>
    </message>
    <message>
        <source>Also list your own views and searches. An export always has them.</source>
        <translation>Auch eigene Aufrufe und Suchen auflisten. Ein Export enthält sie immer.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ExampleLinks</name>
    <message>
        <source>Try the example:</source>
        <translation>Beispiel ausprobieren:</translation>
    </message>
    <message>
        <source>Send 20 messages</source>
        <translation>20 Nachrichten senden</translation>
    </message>
    <message>
        <source>Watch the threads</source>
        <translation>Threads beobachten</translation>
    </message>
    <message>
        <source>See what the lab received</source>
        <translation>Eingang des Labors ansehen</translation>
    </message>
    <message>
        <source>Stop the lab</source>
        <translation>Labor stoppen</translation>
    </message>
    <message>
        <source>Start the lab</source>
        <translation>Labor starten</translation>
    </message>
    <message>
        <source>See the five stages</source>
        <translation>Die fünf Stufen</translation>
    </message>
    <message>
        <source>Open the editor</source>
        <translation>Editor öffnen</translation>
    </message>
    <message>
        <source>Remove the examples…</source>
        <translation>Beispiele entfernen…</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ExchangeView</name>
    <message>
        <source>Content</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Reply</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>Hex</source>
        <translation>Hex</translation>
    </message>
    <message>
        <source>Bytes</source>
        <translation>Bytes</translation>
    </message>
    <message>
        <source>Delayed…</source>
        <translation>Verzögert…</translation>
    </message>
    <message>
        <source>Only the start of %1 is shown.</source>
        <translation>Nur der Anfang von %1 wird gezeigt.</translation>
    </message>
    <message>
        <source>No content</source>
        <translation>Kein Inhalt</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ExistingFileField</name>
    <message>
        <source>File exists</source>
        <translation>Datei vorhanden</translation>
    </message>
    <message>
        <source>What happens if a file has this name already. With Error, the message fails and the file stays as it is.</source>
        <translation>Was geschieht, wenn es eine Datei mit diesem Namen schon gibt. Mit „Fehler“ schlägt die Nachricht fehl, und die Datei bleibt unverändert.</translation>
    </message>
    <message>
        <source>Append</source>
        <translation>Anhängen</translation>
    </message>
    <message>
        <source>Overwrite</source>
        <translation>Überschreiben</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
</context>
<context>
    <name>millrace::ui::FieldHelp</name>
    <message>
        <source>Variables</source>
        <translation>Variablen</translation>
    </message>
    <message>
        <source>Help for this field</source>
        <translation>Hilfe zu diesem Feld</translation>
    </message>
    <message>
        <source>Default</source>
        <translation>Standard</translation>
    </message>
    <message>
        <source>Accepts</source>
        <translation>Zulässig</translation>
    </message>
    <message>
        <source>XML name</source>
        <translation>XML-Name</translation>
    </message>
    <message>
        <source>Variables for templates</source>
        <translation>Variablen für Vorlagen</translation>
    </message>
    <message>
        <source>Drag a variable into a field, or double-click to insert it at the cursor</source>
        <translation>In ein Feld ziehen oder doppelklicken, um sie an der Schreibmarke einzufügen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::FieldsView</name>
    <message>
        <source>New object</source>
        <translation>Neues Objekt</translation>
    </message>
    <message>
        <source>Missing object</source>
        <translation>Fehlendes Objekt</translation>
    </message>
    <message>
        <source>New element</source>
        <translation>Neues Element</translation>
    </message>
    <message>
        <source>Missing element</source>
        <translation>Fehlendes Element</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>Fields</source>
        <translation>Felder</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>Feld</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Filled</source>
        <translation>Gefüllt</translation>
    </message>
    <message>
        <source>Length</source>
        <translation>Länge</translation>
    </message>
    <message>
        <source>Repetitions</source>
        <translation>Wiederholungen</translation>
    </message>
    <message>
        <source>Values</source>
        <translation>Werte</translation>
    </message>
    <message>
        <source>Most frequent</source>
        <translation>Am häufigsten</translation>
    </message>
    <message>
        <source>Frequent values</source>
        <translation>Häufige Werte</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Frequent value</source>
        <translation>Häufiger Wert</translation>
    </message>
    <message>
        <source>Meaning</source>
        <translation>Bedeutung</translation>
    </message>
    <message>
        <source>Message type</source>
        <translation>Nachrichtentyp</translation>
    </message>
    <message>
        <source>No type</source>
        <translation>Kein Typ</translation>
    </message>
    <message>
        <source>Raw content of the newest matches: %1.</source>
        <translation>Rohdaten der neuesten Treffer: %1.</translation>
    </message>
    <message>
        <source>Raw content of all matches: %1.</source>
        <translation>Rohdaten aller Treffer: %1.</translation>
    </message>
    <message>
        <source>Not stored, or not HL7 v2, XML or JSON: %1.</source>
        <translation>Nicht gespeichert oder weder HL7 v2 noch XML oder JSON: %1.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>(no value)</source>
        <translation>(kein Wert)</translation>
    </message>
    <message>
        <source>More frequent</source>
        <translation>Häufiger</translation>
    </message>
    <message>
        <source>Less frequent</source>
        <translation>Seltener</translation>
    </message>
    <message>
        <source>New type</source>
        <translation>Neuer Typ</translation>
    </message>
    <message>
        <source>Missing type</source>
        <translation>Fehlender Typ</translation>
    </message>
    <message>
        <source>New segment</source>
        <translation>Neues Segment</translation>
    </message>
    <message>
        <source>Missing segment</source>
        <translation>Fehlendes Segment</translation>
    </message>
    <message>
        <source>New field</source>
        <translation>Neues Feld</translation>
    </message>
    <message>
        <source>Missing field</source>
        <translation>Fehlendes Feld</translation>
    </message>
    <message>
        <source>New value</source>
        <translation>Neuer Wert</translation>
    </message>
    <message>
        <source>Missing value</source>
        <translation>Fehlender Wert</translation>
    </message>
    <message>
        <source>Field, name or value</source>
        <translation>Feld, Name oder Wert</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>Unterschiede</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Änderung</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Vorher</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Nachher</translation>
    </message>
    <message>
        <source>Comparison</source>
        <translation>Vergleich</translation>
    </message>
    <message>
        <source>No comparison</source>
        <translation>Kein Vergleich</translation>
    </message>
    <message>
        <source>Compare before and after</source>
        <translation>Vorher und nachher vergleichen</translation>
    </message>
    <message>
        <source>Compare failed with delivered</source>
        <translation>Fehlgeschlagene mit zugestellten vergleichen</translation>
    </message>
    <message>
        <source>Start of the second period</source>
        <translation>Beginn des zweiten Zeitraums</translation>
    </message>
    <message>
        <source>You can also click a bar of the chart</source>
        <translation>Sie können auch auf einen Balken des Diagramms klicken</translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation>Zugestellt</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>%1 before, %2 after.</source>
        <translation>%1 vorher, %2 nachher.</translation>
    </message>
    <message>
        <source>%1 delivered, %2 failed.</source>
        <translation>%1 zugestellt, %2 fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Only the newest of each were read.</source>
        <translation>Es wurden jeweils nur die neuesten gelesen.</translation>
    </message>
    <message>
        <source>There is nothing to compare.</source>
        <translation>Es gibt nichts zu vergleichen.</translation>
    </message>
    <message>
        <source>They differ no more than by chance.</source>
        <translation>Sie unterscheiden sich nur zufällig.</translation>
    </message>
    <message>
        <source>Show these messages</source>
        <translation>Diese Nachrichten anzeigen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::FileDifferences</name>
    <message>
        <source>Files for git</source>
        <translation>Dateien für Git</translation>
    </message>
    <message>
        <source>Continue anyway</source>
        <translation>Trotzdem fortfahren</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>The files do not match the workspace. If you continue, the workspace&apos;s version is used, which may match no commit. To decide first, see Code &gt; Files for git.</source>
        <translation>Die Dateien passen nicht zum Arbeitsbereich. Beim Fortfahren gilt die Version des Arbeitsbereichs, die womöglich keinem Commit entspricht. Vorher entscheiden: Code &gt; Dateien für Git.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::FilesPage</name>
    <message>
        <source>Global scripts</source>
        <translation>Globale Skripte</translation>
    </message>
    <message>
        <source>Code templates</source>
        <translation>Codevorlagen</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>Groups</source>
        <translation>Gruppen</translation>
    </message>
    <message>
        <source>Tags</source>
        <translation>Tags</translation>
    </message>
    <message>
        <source>Conflict</source>
        <translation>Konflikt</translation>
    </message>
    <message>
        <source>This is no longer in the workspace, but still in the files.</source>
        <translation>Nicht mehr im Arbeitsbereich, aber noch in den Dateien.</translation>
    </message>
    <message>
        <source>This was changed in the workspace and deleted in the files.</source>
        <translation>Im Arbeitsbereich geändert und in den Dateien gelöscht.</translation>
    </message>
    <message>
        <source>This was changed both in the workspace and in the files.</source>
        <translation>Im Arbeitsbereich und in den Dateien geändert.</translation>
    </message>
    <message>
        <source>Needs review</source>
        <translation>Prüfung nötig</translation>
    </message>
    <message>
        <source>The change in the files can affect other channels.</source>
        <translation>Die Änderung in den Dateien kann andere Kanäle betreffen.</translation>
    </message>
    <message>
        <source>Deleted</source>
        <translation>Gelöscht</translation>
    </message>
    <message>
        <source>This was deleted in the files.</source>
        <translation>In den Dateien gelöscht.</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Link a folder…</source>
        <translation>Ordner verknüpfen…</translation>
    </message>
    <message>
        <source>Synchronize now</source>
        <translation>Jetzt abgleichen</translation>
    </message>
    <message>
        <source>Unlink</source>
        <translation>Verknüpfung lösen</translation>
    </message>
    <message>
        <source>Items that differ</source>
        <translation>Abweichende Elemente</translation>
    </message>
    <message>
        <source>Item</source>
        <translation>Element</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Link a folder</source>
        <translation>Ordner verknüpfen</translation>
    </message>
    <message>
        <source>The files were not synchronized.</source>
        <translation>Die Dateien wurden nicht abgeglichen.</translation>
    </message>
    <message>
        <source>The folder is still linked.</source>
        <translation>Der Ordner ist weiterhin verknüpft.</translation>
    </message>
    <message>
        <source>Use the files (+)</source>
        <translation>Dateien übernehmen (+)</translation>
    </message>
    <message>
        <source>Use the workspace (−)</source>
        <translation>Arbeitsbereich behalten (−)</translation>
    </message>
    <message>
        <source>The folder was not linked.</source>
        <translation>Der Ordner wurde nicht verknüpft.</translation>
    </message>
    <message>
        <source>Synchronizing…</source>
        <translation>Abgleich läuft…</translation>
    </message>
    <message>
        <source>Nothing is synchronized with %1.</source>
        <translation>Mit %1 wird nichts abgeglichen.</translation>
    </message>
    <message>
        <source>Link a folder to keep the channels, scripts, code templates and tests as plain files, for git or another editor. Changes on either side reach the other within seconds, and nothing is deployed.

Passwords in settings, the configuration map and stored messages stay in the workspace. Message templates and the messages of saved tests are written to the files.

Choose an empty folder, or a clone of one that Millrace or mirthSync wrote. The files of mirthSync keep their passwords.</source>
        <translation>Ein verknüpfter Ordner enthält Kanäle, Skripte, Codevorlagen und Tests als einfache Dateien, für Git oder einen anderen Editor. Änderungen erreichen die jeweils andere Seite in Sekunden, und nichts wird bereitgestellt.

Passwörter in Einstellungen, die Konfigurations-Map und gespeicherte Nachrichten bleiben im Arbeitsbereich. Nachrichtenvorlagen und die Nachrichten gespeicherter Tests werden in die Dateien geschrieben.

Geeignet ist ein leerer Ordner oder der Klon eines Ordners, den Millrace oder mirthSync geschrieben hat. In den Dateien von mirthSync bleiben die Passwörter stehen.</translation>
    </message>
    <message>
        <source>The workspace and the files in %1 are the same.</source>
        <translation>Der Arbeitsbereich und die Dateien in %1 stimmen überein.</translation>
    </message>
    <message>
        <source>These items differ from the files in %1.</source>
        <translation>Diese Elemente weichen von den Dateien in %1 ab.</translation>
    </message>
    <message>
        <source>These lines may contain a password, token or key. Move it to the configuration map before you commit.</source>
        <translation>Diese Zeilen enthalten möglicherweise ein Passwort, ein Token oder einen Schlüssel. Verschieben Sie solche Werte vor dem Commit in die Konfigurations-Map.</translation>
    </message>
    <message>
        <source>The workspace is unchanged. Correct the file to continue.</source>
        <translation>Der Arbeitsbereich ist unverändert. Zum Fortfahren die Datei korrigieren.</translation>
    </message>
    <message>
        <source>Test files that differ</source>
        <translation>Abweichende Testdateien</translation>
    </message>
    <message>
        <source>Delete the channel %1?</source>
        <translation>Den Kanal %1 löschen?</translation>
    </message>
    <message>
        <source>It is undeployed, and its stored messages are deleted too.</source>
        <translation>Er wird zurückgezogen, und seine gespeicherten Nachrichten werden ebenfalls gelöscht.</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>%1 still differs.</source>
        <translation>%1 weicht weiterhin ab.</translation>
    </message>
    <message>
        <source>Files for git</source>
        <translation>Dateien für Git</translation>
    </message>
    <message>
        <source>Document types</source>
        <translation>Dokumenttypen</translation>
    </message>
    <message>
        <source>AS4 policies and profiles</source>
        <translation>AS4-Richtlinien und -Profile</translation>
    </message>
    <message>
        <source>Set aside</source>
        <translation>Zurückgestellt</translation>
    </message>
    <message>
        <source>Has secrets</source>
        <translation>Enthält Geheimnisse</translation>
    </message>
    <message>
        <source>The file of this channel would have its passwords in clear. Move them to the configuration map, or use the workspace&apos;s version to write them anyway.</source>
        <translation>Die Datei dieses Kanals enthielte seine Passwörter im Klartext. Verschieben Sie sie in die Konfigurations-Map, oder verwenden Sie die Version des Arbeitsbereichs, um sie trotzdem zu schreiben.</translation>
    </message>
    <message>
        <source>This channel is disabled and keeps its messages. When its files return, deploy it to deliver what is queued.</source>
        <translation>Dieser Kanal ist deaktiviert und behält seine Nachrichten. Sind seine Dateien wieder da, stellen Sie ihn bereit, um wartende Nachrichten zuzustellen.</translation>
    </message>
    <message>
        <source>Trust this folder…</source>
        <translation>Diesem Ordner vertrauen…</translation>
    </message>
    <message>
        <source>Undeploy and keep</source>
        <translation>Zurückziehen und behalten</translation>
    </message>
    <message>
        <source>Keep the channel and its messages until its files return</source>
        <translation>Den Kanal und seine Nachrichten behalten, bis seine Dateien wieder da sind</translation>
    </message>
    <message>
        <source>Stop trusting</source>
        <translation>Nicht mehr vertrauen</translation>
    </message>
    <message>
        <source>The trust in the folder was not changed.</source>
        <translation>Das Vertrauen in den Ordner wurde nicht geändert.</translation>
    </message>
    <message>
        <source>Trust everyone who can change this folder?</source>
        <translation>Allen vertrauen, die diesen Ordner ändern können?</translation>
    </message>
    <message>
        <source>Channels and code in its files then count as your own edits: previews and tests run them without asking. Running channels still change only when you deploy.</source>
        <translation>Kanäle und Code in seinen Dateien gelten dann als eigene Änderungen: Vorschau und Tests führen sie ohne Rückfrage aus. Laufende Kanäle ändern sich weiterhin erst beim Bereitstellen.</translation>
    </message>
    <message>
        <source>Trust</source>
        <translation>Vertrauen</translation>
    </message>
    <message>
        <source>Discard the undelivered messages of %1?</source>
        <translation>Die nicht zugestellten Nachrichten von %1 verwerfen?</translation>
    </message>
    <message>
        <source>Discard them and delete</source>
        <translation>Verwerfen und löschen</translation>
    </message>
    <message>
        <source>Lookup tables</source>
        <translation>Nachschlagetabellen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::FilterEdit</name>
    <message>
        <source>Clear (Esc)</source>
        <translation>Leeren (Esc)</translation>
    </message>
</context>
<context>
    <name>millrace::ui::FilterLine</name>
    <message>
        <source>Filter the messages</source>
        <translation>Nachrichten filtern</translation>
    </message>
    <message>
        <source>status:error  after:today  raw:…  or any text; press Down for keywords</source>
        <translation>status:error  after:today  raw:…  oder Text, der in einem Inhalt zu finden ist; Pfeil nach unten zeigt alle Wörter</translation>
    </message>
    <message>
        <source>Suggestions</source>
        <translation>Was folgen kann</translation>
    </message>
</context>
<context>
    <name>millrace::ui::FindBar</name>
    <message>
        <source>Find</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>Match case</source>
        <translation>Groß-/Kleinschreibung</translation>
    </message>
    <message>
        <source>Whole words</source>
        <translation>Ganze Wörter</translation>
    </message>
    <message>
        <source>Regular expression</source>
        <translation>Regulärer Ausdruck</translation>
    </message>
    <message>
        <source>Previous match</source>
        <translation>Voriger Treffer</translation>
    </message>
    <message>
        <source>Next match</source>
        <translation>Nächster Treffer</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Ersetzen durch</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Replace all</source>
        <translation>Alle ersetzen</translation>
    </message>
    <message>
        <source>No matches</source>
        <translation>Keine Treffer</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>1 match</source>
        <translation>1 Treffer</translation>
    </message>
    <message numerus="yes">
        <source>%n matches</source>
        <translation>
            <numerusform>%n Treffer</numerusform>
            <numerusform>%n Treffer</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n replaced</source>
        <translation>
            <numerusform>%n ersetzt</numerusform>
            <numerusform>%n ersetzt</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::FollowUpNotice</name>
    <message>
        <source>On</source>
        <translation>An</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>Aus</translation>
    </message>
    <message>
        <source>Data type: %1</source>
        <translation>Datentyp: %1</translation>
    </message>
    <message>
        <source>Inbound template</source>
        <translation>Eingehende Vorlage</translation>
    </message>
    <message>
        <source>Attachment handler: %1</source>
        <translation>Anhang-Handler: %1</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keine</translation>
    </message>
    <message>
        <source>Change related settings</source>
        <translation>Zugehörige Einstellungen ändern</translation>
    </message>
    <message>
        <source>The settings were not changed.</source>
        <translation>Die Einstellungen wurden nicht geändert.</translation>
    </message>
    <message>
        <source>Also changed:</source>
        <translation>Ebenfalls geändert:</translation>
    </message>
    <message>
        <source>Change these settings too?</source>
        <translation>Diese Einstellungen auch ändern?</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Änderung</translation>
    </message>
</context>
<context>
    <name>millrace::ui::FormDialog</name>
    <message>
        <source>Unlimited</source>
        <translation>Unbegrenzt</translation>
    </message>
    <message>
        <source>Enter -1 for no limit.</source>
        <translation>Für unbegrenzt -1 eingeben.</translation>
    </message>
    <message>
        <source>Sections</source>
        <translation>Abschnitte</translation>
    </message>
    <message>
        <source>bytes</source>
        <translation>Bytes</translation>
    </message>
    <message>
        <source>Unit</source>
        <translation>Einheit</translation>
    </message>
    <message>
        <source>The name is already in use.</source>
        <translation>Der Name ist bereits vergeben.</translation>
    </message>
    <message>
        <source>Overwrite</source>
        <translation>Überschreiben</translation>
    </message>
    <message>
        <source>This was changed elsewhere. Overwrite that change, or cancel to keep it.</source>
        <translation>Dies wurde an anderer Stelle geändert. Überschreiben ersetzt diese Änderung, Abbrechen behält sie.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::FormTabs</name>
    <message>
        <source>Error: %1</source>
        <translation>Fehler: %1</translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation>Warnung: %1</translation>
    </message>
    <message>
        <source>Not the default: %1</source>
        <translation>Weicht vom Standard ab: %1</translation>
    </message>
    <message>
        <source>Groups of settings</source>
        <translation>Gruppen von Einstellungen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::FragmentMap</name>
    <message>
        <source>Fragments</source>
        <translation>Fragmente</translation>
    </message>
    <message>
        <source>Fragment %1 of %2: %3</source>
        <translation>Fragment %1 von %2: %3</translation>
    </message>
    <message>
        <source>%1. In all: %2. Arrow keys move, Space finds the next unfinished fragment, and Enter shows its last event.</source>
        <translation>%1. Insgesamt: %2. Die Pfeiltasten bewegen die Auswahl, die Leertaste sucht das nächste offene Fragment, und die Eingabetaste zeigt sein letztes Ereignis.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::GlobalScriptsPage</name>
    <message>
        <source>Global scripts</source>
        <translation>Globale Skripte</translation>
    </message>
    <message>
        <source>Preprocessor</source>
        <translation>Preprocessor</translation>
    </message>
    <message>
        <source>Runs on each message of every channel, before the channel&apos;s preprocessor.</source>
        <translation>Läuft für jede Nachricht jedes Kanals, vor dem Preprocessor des Kanals.</translation>
    </message>
    <message>
        <source>Postprocessor</source>
        <translation>Postprocessor</translation>
    </message>
    <message>
        <source>Runs after the channel&apos;s postprocessor. The return value is the response.</source>
        <translation>Läuft nach dem Postprocessor des Kanals; was es zurückgibt, ist die Antwort.</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>Deploy</translation>
    </message>
    <message>
        <source>Runs once, before channels are deployed.</source>
        <translation>Läuft einmal, bevor Kanäle bereitgestellt werden.</translation>
    </message>
    <message>
        <source>Undeploy</source>
        <translation>Undeploy</translation>
    </message>
    <message>
        <source>Runs once, after channels are undeployed.</source>
        <translation>Läuft einmal, nachdem Kanäle zurückgezogen wurden.</translation>
    </message>
    <message>
        <source>The global scripts were not saved.</source>
        <translation>Die globalen Skripte wurden nicht gespeichert.</translation>
    </message>
    <message>
        <source>Changes apply when a channel is next deployed.</source>
        <translation>Kanäle erhalten sie mit ihrer nächsten Bereitstellung.</translation>
    </message>
    <message>
        <source>Saved, but no channel can be deployed with them:</source>
        <translation>Gespeichert, aber damit lässt sich kein Kanal bereitstellen:</translation>
    </message>
    <message>
        <source>The global scripts were changed elsewhere.</source>
        <translation>Die globalen Skripte wurden anderswo geändert.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::HelpPage</name>
    <message>
        <source>Search the documentation</source>
        <translation>Dokumentation durchsuchen</translation>
    </message>
    <message>
        <source>Topics</source>
        <translation>Themen</translation>
    </message>
    <message>
        <source>Search results</source>
        <translation>Suchergebnisse</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Hilfe</translation>
    </message>
    <message>
        <source>No section contains any of these words.</source>
        <translation>Kein Abschnitt enthält eines dieser Wörter.</translation>
    </message>
    <message>
        <source>The documentation cannot be searched: %1</source>
        <translation>Die Dokumentation kann nicht durchsucht werden: %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::HelpView</name>
    <message>
        <source>Documentation</source>
        <translation>Dokumentation</translation>
    </message>
</context>
<context>
    <name>millrace::ui::HexView</name>
    <message>
        <source>Copy bytes as hex</source>
        <translation>Bytes als Hex kopieren</translation>
    </message>
    <message>
        <source>Select all</source>
        <translation>Alles auswählen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::HistoryPage</name>
    <message>
        <source>Imported</source>
        <translation>Importiert</translation>
    </message>
    <message>
        <source>From files</source>
        <translation>Aus Dateien</translation>
    </message>
    <message>
        <source>Reverted to %1</source>
        <translation>Zurück auf %1</translation>
    </message>
    <message>
        <source>Earlier version</source>
        <translation>Frühere Fassung</translation>
    </message>
    <message>
        <source>Saved</source>
        <translation>Gespeichert</translation>
    </message>
    <message>
        <source>Revision %1</source>
        <translation>Revision %1</translation>
    </message>
    <message>
        <source>Revisions</source>
        <translation>Revisionen</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>Revision</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Change</source>
        <translation>Änderung</translation>
    </message>
    <message>
        <source>Revert to this revision</source>
        <translation>Auf diese Revision zurücksetzen</translation>
    </message>
    <message>
        <source>Compare with</source>
        <translation>Vergleichen mit</translation>
    </message>
    <message>
        <source>Previous revision</source>
        <translation>Vorherige Revision</translation>
    </message>
    <message>
        <source>Current version, as edited</source>
        <translation>Aktuelle Fassung im Editor</translation>
    </message>
    <message>
        <source>Global scripts</source>
        <translation>Globale Skripte</translation>
    </message>
    <message>
        <source>%1 (deleted)</source>
        <translation>%1 (gelöscht)</translation>
    </message>
    <message>
        <source>Restore this revision</source>
        <translation>Diese Revision wiederherstellen</translation>
    </message>
    <message>
        <source>There are no revisions yet. Each save adds one.</source>
        <translation>Es gibt noch keine Revisionen. Jedes Speichern fügt eine hinzu.</translation>
    </message>
    <message>
        <source>Changes from %1 (−) to %2 (+)</source>
        <translation>Änderungen von %1 (−) zu %2 (+)</translation>
    </message>
    <message>
        <source>the editor</source>
        <translation>Editor</translation>
    </message>
    <message>
        <source>The content of the first revision</source>
        <translation>Inhalt der ersten Revision</translation>
    </message>
    <message>
        <source>The content of revision %1 is saved.</source>
        <translation>Der Inhalt von Revision %1 ist gespeichert.</translation>
    </message>
    <message>
        <source>Changes apply when a channel is next deployed.</source>
        <translation>Kanäle erhalten sie mit ihrer nächsten Bereitstellung.</translation>
    </message>
    <message>
        <source>The revision was not restored.</source>
        <translation>Die Revision wurde nicht wiederhergestellt.</translation>
    </message>
    <message>
        <source>Delete all revisions of %1?</source>
        <translation>Alle Revisionen von %1 löschen?</translation>
    </message>
    <message>
        <source>This can&apos;t be undone.</source>
        <translation>Das lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Revisions of</source>
        <translation>Revisionen von</translation>
    </message>
    <message>
        <source>Delete all revisions…</source>
        <translation>Alle Revisionen löschen …</translation>
    </message>
    <message>
        <source>deployed</source>
        <translation>bereitgestellt</translation>
    </message>
    <message>
        <source>The revisions were not deleted.</source>
        <translation>Die Revisionen wurden nicht gelöscht.</translation>
    </message>
    <message>
        <source>Show its messages</source>
        <translation>Nachrichten dazu anzeigen</translation>
    </message>
    <message>
        <source>Revision %1 is no longer kept.</source>
        <translation>Revision %1 wird nicht mehr aufbewahrt.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::HoldBanner</name>
    <message>
        <source>No channel, script, pruner, alert, broker or AS4 transfer runs until you release it.</source>
        <translation>Bis zur Freigabe laufen weder Kanäle, Skripte, Bereinigung und Alarme noch Broker und AS4-Übertragungen.</translation>
    </message>
    <message>
        <source>This workspace was restored from a backup.</source>
        <translation>Dieser Arbeitsbereich wurde aus einer Sicherung wiederhergestellt.</translation>
    </message>
    <message>
        <source>Release…</source>
        <translation>Freigeben…</translation>
    </message>
    <message>
        <source>Release the workspace?</source>
        <translation>Den Arbeitsbereich freigeben?</translation>
    </message>
    <message>
        <source>Its channels start, and send the messages that were queued at the time of the backup, even if those have been delivered since. Make sure that the original workspace is not running.</source>
        <translation>Seine Kanäle starten und senden die Nachrichten, die bei der Sicherung eingereiht waren, auch wenn sie inzwischen zugestellt wurden. Der ursprüngliche Arbeitsbereich darf nicht laufen.</translation>
    </message>
    <message>
        <source>Release and start</source>
        <translation>Freigeben und starten</translation>
    </message>
    <message>
        <source>It could not be released. %1</source>
        <translation>Er konnte nicht freigegeben werden. %1</translation>
    </message>
    <message>
        <source>They run the versions that were deployed, without unsaved edits. A channel stays undeployed if it or its shared code was saved after the restore.</source>
        <translation>Sie laufen in den bereitgestellten Versionen, ohne ungespeicherte Änderungen. Ein Kanal wird nicht bereitgestellt, wenn er oder sein gemeinsamer Code nach der Wiederherstellung gespeichert wurde.</translation>
    </message>
    <message>
        <source>These channels still use the folder %1 of the original workspace: %2.</source>
        <translation>Diese Kanäle verwenden noch den Ordner %1 des ursprünglichen Arbeitsbereichs: %2.</translation>
    </message>
    <message>
        <source>The workspace was released, but not all channels have started.</source>
        <translation>Der Arbeitsbereich wurde freigegeben, aber nicht alle Kanäle sind gestartet.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ImportDialogs</name>
    <message>
        <source>Importing file %1 of %2…</source>
        <translation>Datei %1 von %2 wird importiert…</translation>
    </message>
    <message>
        <source>Import channels</source>
        <translation>Kanäle importieren</translation>
    </message>
    <message>
        <source>Channel files (*.xml);;All files (*)</source>
        <translation>Kanaldateien (*.xml);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Import a folder</source>
        <translation>Ordner importieren</translation>
    </message>
    <message>
        <source>%1 can&apos;t be read.</source>
        <translation>%1 lässt sich nicht lesen.</translation>
    </message>
    <message>
        <source>%1 already exists in this workspace.</source>
        <translation>%1 ist schon in diesem Arbeitsbereich.</translation>
    </message>
    <message numerus="yes">
        <source>%n channels already exist in this workspace.</source>
        <translation>
            <numerusform>%n Kanal ist schon in diesem Arbeitsbereich.</numerusform>
            <numerusform>%n Kanäle sind schon in diesem Arbeitsbereich.</numerusform>
        </translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>, …</source>
        <translation>, …</translation>
    </message>
    <message>
        <source>Replacing discards unsaved edits of %1.</source>
        <translation>Ersetzen verwirft nicht gespeicherte Änderungen an %1.</translation>
    </message>
    <message>
        <source>The imported destinations would send the queued messages of %1.</source>
        <translation>Die importierten Ziele würden die wartenden Nachrichten von %1 senden.</translation>
    </message>
    <message>
        <source>Replace</source>
        <translation>Ersetzen</translation>
    </message>
    <message>
        <source>Import as copy</source>
        <translation>Als Kopie importieren</translation>
    </message>
    <message>
        <source>Not imported: %1.</source>
        <translation>Nicht importiert: %1.</translation>
    </message>
    <message>
        <source>Nothing was imported.</source>
        <translation>Es wurde nichts importiert.</translation>
    </message>
    <message>
        <source>Imported %1.</source>
        <translation>%1 importiert.</translation>
    </message>
    <message numerus="yes">
        <source>Imported %n workspace items.</source>
        <translation>
            <numerusform>%n Teil eines Arbeitsbereichs importiert.</numerusform>
            <numerusform>%n Teile eines Arbeitsbereichs importiert.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Imported %n channels.</source>
        <translation>
            <numerusform>%n Kanal importiert.</numerusform>
            <numerusform>%n Kanäle importiert.</numerusform>
        </translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>Wird geprüft…</translation>
    </message>
    <message>
        <source>Problems lists %1 for this import.</source>
        <translation>Unter „Probleme“ zu diesem Import: %1.</translation>
    </message>
    <message>
        <source>Map Windows paths</source>
        <translation>Windows-Pfade zuordnen</translation>
    </message>
    <message>
        <source>Migration report</source>
        <translation>Migrationsbericht</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ImportReviewDialog</name>
    <message>
        <source>Code templates</source>
        <translation>Codevorlagen</translation>
    </message>
    <message>
        <source>Global scripts</source>
        <translation>Globale Skripte</translation>
    </message>
    <message>
        <source>Configuration map</source>
        <translation>Konfigurations-Map</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>Data Pruner</source>
        <translation>Data Pruner</translation>
    </message>
    <message>
        <source>Wider script permissions</source>
        <translation>Erweiterte Skriptberechtigungen</translation>
    </message>
    <message>
        <source>Changes not applied: %1.</source>
        <translation>Nicht übernommene Änderungen: %1.</translation>
    </message>
    <message>
        <source>Review changes</source>
        <translation>Änderungen prüfen</translation>
    </message>
    <message>
        <source>%1 contains changes that can affect other channels. Lines marked - are yours, and lines marked + come from the file. Select the changes to apply.</source>
        <translation>%1 enthält Änderungen, die andere Kanäle betreffen können. Zeilen mit - sind Ihre, Zeilen mit + stammen aus der Datei. Wählen Sie die Änderungen, die übernommen werden sollen.</translation>
    </message>
    <message>
        <source>Apply selected</source>
        <translation>Auswahl übernehmen</translation>
    </message>
    <message>
        <source>Apply none</source>
        <translation>Nichts übernehmen</translation>
    </message>
    <message>
        <source>Migration report</source>
        <translation>Migrationsbericht</translation>
    </message>
    <message>
        <source>Resources (folders of Java code)</source>
        <translation>Ressourcen (Ordner mit Java-Code)</translation>
    </message>
    <message>
        <source>Lookup tables</source>
        <translation>Nachschlagetabellen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::Importer</name>
    <message>
        <source>Configuration map</source>
        <translation>Konfigurations-Map</translation>
    </message>
    <message>
        <source>Global scripts</source>
        <translation>Globale Skripte</translation>
    </message>
</context>
<context>
    <name>millrace::ui::IsolatedBadge</name>
    <message>
        <source>Isolated</source>
        <translation>Isoliert</translation>
    </message>
    <message>
        <source>Show the endpoints of this isolated workspace</source>
        <translation>Endpunkte dieses isolierten Arbeitsbereichs anzeigen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::IsolationOffer</name>
    <message>
        <source>Open in an isolated workspace?</source>
        <translation>In einem isolierten Arbeitsbereich öffnen?</translation>
    </message>
    <message>
        <source>In this workspace, deployed channels reach the real systems that they name. In an isolated one, they run unchanged with simulated receivers, and with local ports and folders.</source>
        <translation>In diesem Arbeitsbereich erreichen bereitgestellte Kanäle die echten Systeme, die sie nennen. In einem isolierten laufen sie unverändert mit simulierten Empfängern sowie lokalen Ports und Ordnern.</translation>
    </message>
    <message>
        <source>Folder of the new workspace</source>
        <translation>Ordner des neuen Arbeitsbereichs</translation>
    </message>
    <message>
        <source>Enter the absolute path of a new or empty folder.</source>
        <translation>Den absoluten Pfad eines neuen oder leeren Ordners eingeben.</translation>
    </message>
    <message>
        <source>Create isolated workspace</source>
        <translation>Isolierten Arbeitsbereich anlegen</translation>
    </message>
    <message>
        <source>Use this workspace</source>
        <translation>Diesen Arbeitsbereich verwenden</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ItemNameField</name>
    <message>
        <source>New…</source>
        <translation>Neu…</translation>
    </message>
</context>
<context>
    <name>millrace::ui::JavaModeField</name>
    <message>
        <source>Java</source>
        <translation>Java</translation>
    </message>
    <message>
        <source>Automatic uses the JVM only if the built-in Java classes and database drivers are not enough.</source>
        <translation>„Automatisch“ verwendet die JVM nur, wenn die integrierten Java-Klassen und Datenbanktreiber nicht ausreichen.</translation>
    </message>
    <message>
        <source>Automatic</source>
        <translation>Automatisch</translation>
    </message>
    <message>
        <source>Built-in</source>
        <translation>Integriert</translation>
    </message>
    <message>
        <source>JVM</source>
        <translation>JVM</translation>
    </message>
    <message>
        <source>Change Java setting</source>
        <translation>Java-Einstellung ändern</translation>
    </message>
    <message>
        <source>Uses the built-in classes.</source>
        <translation>Verwendet die integrierten Klassen.</translation>
    </message>
    <message>
        <source>The JVM cannot be used. See Problems.</source>
        <translation>Die JVM ist nicht verwendbar. Siehe „Probleme“.</translation>
    </message>
    <message>
        <source>Uses the JVM for the libraries of %1.</source>
        <translation>Verwendet die JVM für die Bibliotheken von %1.</translation>
    </message>
    <message>
        <source>Uses the JVM for the class %1.</source>
        <translation>Verwendet die JVM für die Klasse %1.</translation>
    </message>
    <message>
        <source>%1 is not available. See Problems.</source>
        <translation>%1 ist nicht verfügbar. Siehe „Probleme“.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::JobPanel</name>
    <message>
        <source>1 message</source>
        <translation>1 Nachricht</translation>
    </message>
    <message>
        <source>%1 messages</source>
        <translation>%1 Nachrichten</translation>
    </message>
    <message>
        <source>Delete messages</source>
        <translation>Nachrichten löschen</translation>
    </message>
    <message>
        <source>Export messages</source>
        <translation>Nachrichten exportieren</translation>
    </message>
    <message>
        <source>Import messages</source>
        <translation>Nachrichten importieren</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Also clear current statistics</source>
        <translation>Auch die aktuellen Zähler auf null setzen</translation>
    </message>
    <message>
        <source>Browse…</source>
        <translation>Durchsuchen…</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>Format</translation>
    </message>
    <message>
        <source>Complete messages (can be imported)</source>
        <translation>Ganze Nachrichten, zum erneuten Importieren</translation>
    </message>
    <message>
        <source>One content type, one file per message</source>
        <translation>Ein Inhalt, je Nachricht eine Datei</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>File name pattern</source>
        <translation>Name jeder Datei</translation>
    </message>
    <message>
        <source>May contain ${messageId}, ${connector}, ${channelId} and ${channelName}</source>
        <translation>Kann ${messageId}, ${connector}, ${channelId} und ${channelName} enthalten</translation>
    </message>
    <message>
        <source>File pattern</source>
        <translation>in Dateien namens</translation>
    </message>
    <message>
        <source>To</source>
        <translation>Nach</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>%1 löschen</translation>
    </message>
    <message>
        <source>All stored messages of the channel are permanently deleted. The channel is stopped and restarted.</source>
        <translation>Alles, was von den Nachrichten des Kanals gespeichert ist, wird endgültig gelöscht. Der Kanal wird dafür angehalten und wieder gestartet.</translation>
    </message>
    <message>
        <source>All stored messages of the channel are permanently deleted.</source>
        <translation>Alles, was von den Nachrichten des Kanals gespeichert ist, wird endgültig gelöscht.</translation>
    </message>
    <message>
        <source>Export %1</source>
        <translation>%1 exportieren</translation>
    </message>
    <message>
        <source>Choose a folder to export to.</source>
        <translation>Angeben, in welchen Ordner die Dateien kommen.</translation>
    </message>
    <message>
        <source>Choose a file to export to.</source>
        <translation>Angeben, in welche Datei sie kommen.</translation>
    </message>
    <message>
        <source>%1 is a file: a folder is needed.</source>
        <translation>%1 ist eine Datei: Ein Ordner wird gebraucht.</translation>
    </message>
    <message>
        <source>Writes the stored bytes, one file per message, in ID order. No existing file is replaced.</source>
        <translation>Die Bytes, wie sie gespeichert sind, je Nachricht eine Datei, in der Reihenfolge ihrer Nummern. Vorhandene Dateien werden nicht ersetzt.</translation>
    </message>
    <message>
        <source>The file already exists and will be replaced.</source>
        <translation>Die Datei gibt es schon, sie wird ersetzt.</translation>
    </message>
    <message>
        <source>Writes complete messages, including attachments, to one file in ID order.</source>
        <translation>Eine Datei mit allem zu jeder Nachricht, auch den Anhängen, in der Reihenfolge ihrer Nummern.</translation>
    </message>
    <message>
        <source>Import</source>
        <translation>Importieren</translation>
    </message>
    <message>
        <source>message %1</source>
        <translation>Nachricht %1</translation>
    </message>
    <message>
        <source>all messages</source>
        <translation>Alle Nachrichten</translation>
    </message>
    <message>
        <source>all messages that match</source>
        <translation>Alle passenden Nachrichten</translation>
    </message>
    <message>
        <source>%1 is a folder: a file is needed.</source>
        <translation>%1 ist ein Ordner: Eine Datei wird gebraucht.</translation>
    </message>
    <message>
        <source>Include credentials from HTTP headers</source>
        <translation>Zugangsdaten aus HTTP-Headern einschließen</translation>
    </message>
    <message>
        <source>Replace file</source>
        <translation>Datei ersetzen</translation>
    </message>
    <message>
        <source>Archive</source>
        <translation>Archiv</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keine</translation>
    </message>
    <message>
        <source>Password (optional, zip only)</source>
        <translation>Passwort (optional, nur zip)</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Exported message files, an archive or a folder</source>
        <translation>Exportierte Nachrichtendateien, ein Archiv oder ein Ordner</translation>
    </message>
    <message>
        <source>For an encrypted zip file</source>
        <translation>Für eine verschlüsselte zip-Datei</translation>
    </message>
    <message>
        <source>Writes one file per message into the archive, which is not encrypted.</source>
        <translation>Schreibt je Nachricht eine Datei in das Archiv, das nicht verschlüsselt wird.</translation>
    </message>
    <message>
        <source>Writes one file per message into the archive and encrypts it with AES-256. File names stay readable.</source>
        <translation>Schreibt je Nachricht eine Datei in das Archiv und verschlüsselt sie mit AES-256. Die Dateinamen bleiben lesbar.</translation>
    </message>
    <message>
        <source>Writes to this path on %1. No existing file is replaced.</source>
        <translation>Schreibt in diesen Pfad auf %1. Vorhandene Dateien werden nicht ersetzt.</translation>
    </message>
    <message>
        <source>Give an absolute path on %1.</source>
        <translation>Geben Sie einen absoluten Pfad auf %1 an.</translation>
    </message>
    <message>
        <source>Delete entire messages, even if only a destination matches</source>
        <translation>Ganze Nachrichten löschen, auch wenn nur ein Ziel passt</translation>
    </message>
    <message>
        <source>The messages are permanently deleted for all destinations, with their content, attachments and metadata.</source>
        <translation>Die Nachrichten werden für alle Ziele endgültig gelöscht, mit Inhalten, Anhängen und Metadaten.</translation>
    </message>
    <message>
        <source>The messages are permanently deleted for the destinations that match. Other connectors keep their copies.</source>
        <translation>Die Nachrichten werden für die passenden Ziele endgültig gelöscht. Andere Konnektoren behalten ihre Kopien.</translation>
    </message>
    <message>
        <source>The messages are permanently deleted for the destinations that match, or entirely if their source matches.</source>
        <translation>Die Nachrichten werden für die passenden Ziele endgültig gelöscht, oder ganz, wenn ihre Quelle passt.</translation>
    </message>
    <message>
        <source>Statistics are kept, and so are messages that the source has not finished.</source>
        <translation>Zähler bleiben, ebenso Nachrichten, die die Quelle noch nicht abgeschlossen hat.</translation>
    </message>
    <message>
        <source>Statistics are kept.</source>
        <translation>Zähler bleiben.</translation>
    </message>
    <message>
        <source>None of them is waiting for delivery.</source>
        <translation>Keine davon wartet auf Zustellung.</translation>
    </message>
    <message>
        <source>Undelivered messages could not be counted: %1</source>
        <translation>Nicht zugestellte Nachrichten konnten nicht gezählt werden: %1</translation>
    </message>
    <message>
        <source>%1 for %2</source>
        <translation>%1 für %2</translation>
    </message>
    <message>
        <source>This deletes undelivered messages: %1.</source>
        <translation>Dabei werden nicht zugestellte Nachrichten gelöscht: %1.</translation>
    </message>
    <message>
        <source>Counting undelivered messages…</source>
        <translation>Nicht zugestellte Nachrichten werden gezählt…</translation>
    </message>
    <message>
        <source>Mark as</source>
        <translation>Markieren als</translation>
    </message>
    <message>
        <source>Resolved</source>
        <translation>Erledigt</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Notiz</translation>
    </message>
    <message>
        <source>How it was resolved, such as “Sent by fax”</source>
        <translation>Wie es erledigt wurde, etwa „Per Fax gesendet“</translation>
    </message>
    <message>
        <source>all with this warning</source>
        <translation>alle mit dieser Warnung</translation>
    </message>
    <message>
        <source>all that failed this way</source>
        <translation>alle mit diesem Fehler</translation>
    </message>
    <message>
        <source>Resolve %1</source>
        <translation>%1 erledigen</translation>
    </message>
    <message>
        <source>Reopen %1</source>
        <translation>%1 wieder öffnen</translation>
    </message>
    <message>
        <source>Failures that a user has resolved count as failed again.</source>
        <translation>Von Benutzern erledigte Fehlschläge zählen wieder als fehlgeschlagen.</translation>
    </message>
    <message>
        <source>This includes the same failure in %1.</source>
        <translation>Das schließt denselben Fehlschlag in %1 ein.</translation>
    </message>
    <message>
        <source>This destination belongs to “%1”. Select only messages of that channel.</source>
        <translation>Dieses Ziel gehört zu „%1“. Wählen Sie nur Nachrichten dieses Kanals aus.</translation>
    </message>
    <message>
        <source>Earlier jobs</source>
        <translation>Frühere Aufträge</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Complete messages for OIE</source>
        <translation>Vollständige Nachrichten für OIE</translation>
    </message>
    <message>
        <source>Each message is imported once, with a new ID beside its original one, and nothing is sent. Unfinished messages are imported as errors.</source>
        <translation>Jede Nachricht wird einmal importiert, mit einer neuen ID neben der ursprünglichen, und nichts wird gesendet. Unfertige Nachrichten werden als Fehler importiert.</translation>
    </message>
    <message>
        <source>Patient data is not masked in the files, even with Mask on. For a ticket, use Copy as report.</source>
        <translation>Patientendaten werden in den Dateien nie maskiert. Verwenden Sie für ein Ticket „Als Bericht kopieren“.</translation>
    </message>
    <message>
        <source>Take out of queue</source>
        <translation>Aus Warteschlange nehmen</translation>
    </message>
    <message>
        <source>Takes %1 out of the queue of “%2”. Later messages that will overtake: %3.</source>
        <translation>Nimmt %1 aus der Warteschlange von „%2“. Spätere Nachrichten, die dann überholen: %3.</translation>
    </message>
    <message>
        <source>None of them is in a destination&apos;s queue.</source>
        <translation>Keine davon ist in der Warteschlange eines Ziels.</translation>
    </message>
    <message>
        <source>A message that is taken out becomes a failure, which you can reprocess or resolve later. To correct it without changing the order, use Reprocess instead.</source>
        <translation>Eine herausgenommene Nachricht gilt als fehlgeschlagen und lässt sich später neu verarbeiten oder erledigen. Eine Korrektur mit „Neu verarbeiten“ erhält dagegen die Reihenfolge.</translation>
    </message>
    <message>
        <source>Nothing is sent. These failures are no longer counted, and Reprocess can only copy them. Their statuses and statistics stay as they are.</source>
        <translation>Es wird nichts gesendet. Diese Fehler werden nicht mehr gezählt, und „Neu verarbeiten“ kann sie nur noch kopieren. Status und Statistik bleiben unverändert.</translation>
    </message>
    <message>
        <source>Mark as resolved</source>
        <translation>Als erledigt markieren</translation>
    </message>
    <message>
        <source>Applies to</source>
        <translation>Gilt für</translation>
    </message>
    <message>
        <source>Failures</source>
        <translation>Fehlschläge</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Warnungen</translation>
    </message>
    <message>
        <source>Open again</source>
        <translation>Wieder offen</translation>
    </message>
    <message>
        <source>These warnings are no longer counted. Failures and waiting messages stay as they are.</source>
        <translation>Diese Warnungen werden nicht mehr gezählt. Fehlschläge und wartende Nachrichten bleiben unverändert.</translation>
    </message>
    <message>
        <source>Warnings that a user has resolved are counted again.</source>
        <translation>Von einem Benutzer erledigte Warnungen werden wieder gezählt.</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Waiting messages stay in their queues. To stop their attempts, use Take out of queue.</source>
        <translation>Wartende Nachrichten bleiben in ihren Warteschlangen. Ihre Versuche enden, wenn sie aus der Warteschlange genommen werden.</translation>
    </message>
    <message>
        <source>De-identify</source>
        <translation>Anonymisieren</translation>
    </message>
    <message>
        <source>Patient data</source>
        <translation>Patienten</translation>
    </message>
    <message>
        <source>Only the Raw content of HL7 v2 messages is written. Names, numbers and dates are replaced. Free text, documents and Z segments are emptied. Codes, results and facilities stay, so read the files before you pass them on.</source>
        <translation>Nur die Rohdaten von HL7-v2-Nachrichten werden geschrieben. Namen, Nummern und Daten werden ersetzt. Freitext, Dokumente und Z-Segmente werden geleert. Codes, Ergebnisse und Einrichtungen bleiben; die Dateien daher vor der Weitergabe lesen.</translation>
    </message>
    <message>
        <source>Writes one numbered file per message. No existing file is replaced.</source>
        <translation>Schreibt eine nummerierte Datei je Nachricht. Keine vorhandene Datei wird ersetzt.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::KeyLocationLine</name>
    <message>
        <source>Export key…</source>
        <translation>Schlüssel exportieren…</translation>
    </message>
    <message>
        <source>Export key</source>
        <translation>Schlüssel exportieren</translation>
    </message>
    <message>
        <source>Exported the key to %1.</source>
        <translation>Der Schlüssel wurde nach %1 exportiert.</translation>
    </message>
    <message>
        <source>Anyone who has it can decrypt this workspace and its backups.</source>
        <translation>Wer ihn besitzt, kann diesen Arbeitsbereich und seine Sicherungen entschlüsseln.</translation>
    </message>
    <message>
        <source>The key was not exported.</source>
        <translation>Der Schlüssel wurde nicht exportiert.</translation>
    </message>
    <message>
        <source>Without a copy of the key, you can&apos;t open the channels elsewhere or restore a backup.</source>
        <translation>Ohne eine Kopie des Schlüssels lassen sich die Kanäle anderswo nicht öffnen und Sicherungen nicht wiederherstellen.</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unbekannt</translation>
    </message>
    <message>
        <source>In the desktop&apos;s keyring</source>
        <translation>Im Schlüsselbund</translation>
    </message>
    <message>
        <source>In %1</source>
        <translation>In %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::KeysPage</name>
    <message>
        <source>Shortcuts</source>
        <translation>Tasten</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>Befehl</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Taste</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Wirkung</translation>
    </message>
    <message>
        <source>Command or shortcut</source>
        <translation>Befehl oder Taste</translation>
    </message>
    <message>
        <source>&amp;Assign</source>
        <translation>&amp;Zuweisen</translation>
    </message>
    <message>
        <source>&amp;No shortcut</source>
        <translation>&amp;Keine Taste</translation>
    </message>
    <message>
        <source>&amp;Default</source>
        <translation>&amp;Standard</translation>
    </message>
    <message>
        <source>Filter the commands</source>
        <translation>Befehle filtern</translation>
    </message>
    <message>
        <source>Commands and their shortcuts</source>
        <translation>Befehle und ihre Tasten</translation>
    </message>
    <message>
        <source>New shortcut</source>
        <translation>Neue Taste</translation>
    </message>
    <message>
        <source>The command remains available in menus and the locator</source>
        <translation>Der Befehl steht dann nur noch in Menüs und Schnellsuche</translation>
    </message>
    <message>
        <source>Select a command to change its shortcut.</source>
        <translation>Einen Befehl auswählen, um seine Taste zu ändern.</translation>
    </message>
    <message>
        <source>%1 is already assigned to “%2”.</source>
        <translation>%1 ist die Taste von „%2“.</translation>
    </message>
    <message>
        <source>Reassign</source>
        <translation>Dort wegnehmen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::LineField</name>
    <message>
        <source>ms</source>
        <translation>ms</translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation>Ordner wählen</translation>
    </message>
    <message>
        <source>Choose a file</source>
        <translation>Datei wählen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::LineInput</name>
    <message>
        <source>Choose a file</source>
        <translation>Datei wählen</translation>
    </message>
    <message>
        <source>JavaScript files (*.js)</source>
        <translation>JavaScript-Dateien (*.js)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
</context>
<context>
    <name>millrace::ui::LineOverlay</name>
    <message>
        <source>Breakpoint</source>
        <translation>Haltepunkt</translation>
    </message>
    <message>
        <source>Conditional breakpoint</source>
        <translation>Bedingter Haltepunkt</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ListArea</name>
    <message>
        <source>Legend</source>
        <translation>Legende</translation>
    </message>
    <message>
        <source>Clear the filter</source>
        <translation>Filter leeren</translation>
    </message>
    <message>
        <source>Search all channels</source>
        <translation>Alle Kanäle durchsuchen</translation>
    </message>
    <message>
        <source>Search these fields in all stages, not only Raw</source>
        <translation>Diese Felder in allen Stufen suchen, nicht nur in den Rohdaten</translation>
    </message>
    <message>
        <source>Search for a patient with these words, with or without accents</source>
        <translation>Mit diesen Wörtern nach einem Patienten suchen, mit oder ohne Akzente</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ListExport</name>
    <message>
        <source>Exporting the list…</source>
        <translation>Liste wird exportiert…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Exporting the list: %1 so far…</source>
        <translation>Liste wird exportiert: bisher %1…</translation>
    </message>
    <message>
        <source>Patient data is masked. This is not de-identification.</source>
        <translation>Patientendaten sind maskiert. Das ist keine Anonymisierung.</translation>
    </message>
    <message>
        <source>Patient data is not masked.</source>
        <translation>Patientendaten sind nicht maskiert.</translation>
    </message>
    <message>
        <source>The list was not exported.</source>
        <translation>Die Liste wurde nicht exportiert.</translation>
    </message>
    <message>
        <source>Saved a list of %1 to %2.</source>
        <translation>Liste mit %1 Zeilen in %2 gespeichert.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ListenerPane</name>
    <message>
        <source>Test listener on port %1</source>
        <translation>Test-Listener auf Port %1</translation>
    </message>
    <message>
        <source>Text of the reply</source>
        <translation>Text der Antwort</translation>
    </message>
    <message>
        <source>Start the listener and send a message to its port.</source>
        <translation>Den Listener starten und eine Nachricht an seinen Port senden.</translation>
    </message>
    <message>
        <source>Listen on</source>
        <translation>Empfangen auf</translation>
    </message>
    <message>
        <source>Local address</source>
        <translation>Lokale Adresse</translation>
    </message>
    <message>
        <source>Only this computer can reach 127.0.0.1. Use 0.0.0.0 for all interfaces.</source>
        <translation>Nur dieser Rechner erreicht 127.0.0.1. 0.0.0.0 steht für alle Schnittstellen.</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Port</translation>
    </message>
    <message>
        <source>Reply</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>ACK (AA, 200)</source>
        <translation>ACK (AA, 200)</translation>
    </message>
    <message>
        <source>NACK (AE, 500)</source>
        <translation>NACK (AE, 500)</translation>
    </message>
    <message>
        <source>Reject (AR, 400)</source>
        <translation>Ablehnen (AR, 400)</translation>
    </message>
    <message>
        <source>Custom text</source>
        <translation>Eigener Text</translation>
    </message>
    <message>
        <source>No reply</source>
        <translation>Keine Antwort</translation>
    </message>
    <message>
        <source>Drop the connection</source>
        <translation>Verbindung trennen</translation>
    </message>
    <message>
        <source>Delay</source>
        <translation>Verzögerung</translation>
    </message>
    <message>
        <source>Received messages</source>
        <translation>Empfangene Nachrichten</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>The port must be a number.</source>
        <translation>Der Port muss eine Zahl sein.</translation>
    </message>
    <message>
        <source>Start listener</source>
        <translation>Listener starten</translation>
    </message>
    <message>
        <source>Stop listener</source>
        <translation>Listener anhalten</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Starten</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Anhalten</translation>
    </message>
</context>
<context>
    <name>millrace::ui::Locator</name>
    <message>
        <source>No matches found.</source>
        <translation>Keine Treffer.</translation>
    </message>
    <message>
        <source>Go to a channel, step, message or command</source>
        <translation>Zu Kanal, Schritt, Nachricht oder Befehl gehen</translation>
    </message>
    <message>
        <source>Locator results</source>
        <translation>Fundstellen der Schnellsuche</translation>
    </message>
    <message>
        <source>Go to channel, command or patient</source>
        <translation>Kanal, Befehl oder Patient suchen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::LocatorIndex</name>
    <message>
        <source>Recent</source>
        <translation>Zuletzt</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>%1 · Messages</source>
        <translation>%1 · Nachrichten</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Revisions</source>
        <translation>Revisionen</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Transformer</source>
        <translation>Transformer</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>%1 · Filter</source>
        <translation>%1 · Filter</translation>
    </message>
    <message>
        <source>%1 · Transformer</source>
        <translation>%1 · Transformer</translation>
    </message>
    <message>
        <source>%1 · Response</source>
        <translation>%1 · Antwort</translation>
    </message>
    <message>
        <source>Preprocessor</source>
        <translation>Preprocessor</translation>
    </message>
    <message>
        <source>Postprocessor</source>
        <translation>Postprocessor</translation>
    </message>
    <message>
        <source>Deploy script</source>
        <translation>Deploy-Skript</translation>
    </message>
    <message>
        <source>Undeploy script</source>
        <translation>Undeploy-Skript</translation>
    </message>
    <message>
        <source>Message %1</source>
        <translation>Nachricht %1</translation>
    </message>
    <message>
        <source>Not available for the current page or selection</source>
        <translation>Für diese Seite oder Auswahl nicht verfügbar</translation>
    </message>
    <message>
        <source>Search the messages of all channels</source>
        <translation>Die Nachrichten aller Kanäle durchsuchen</translation>
    </message>
    <message>
        <source>Find this patient in all channels</source>
        <translation>Diesen Patienten in allen Kanälen suchen</translation>
    </message>
    <message>
        <source>%1 in the Administrator</source>
        <translation>%1 im Administrator</translation>
    </message>
    <message>
        <source>Export workspace…</source>
        <translation>Arbeitsbereich exportieren…</translation>
    </message>
</context>
<context>
    <name>millrace::ui::LogPanel</name>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>Stufe</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Connector</source>
        <translation>Konnektor</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>Log</translation>
    </message>
    <message>
        <source>Nothing has been logged yet.</source>
        <translation>Noch keine Einträge im Log.</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Failures that need attention</source>
        <translation>Jemand muss handeln</translation>
    </message>
    <message>
        <source>Warn</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Problems that were handled</source>
        <translation>Etwas wurde aufgefangen</translation>
    </message>
    <message>
        <source>Info</source>
        <translation>Info</translation>
    </message>
    <message>
        <source>Start and stop events</source>
        <translation>Was startet und anhält</translation>
    </message>
    <message>
        <source>Debug</source>
        <translation>Debug</translation>
    </message>
    <message>
        <source>Per-message details, logged only while this is on</source>
        <translation>Jede Nachricht; nur im Log, solange dies eingeschaltet ist</translation>
    </message>
    <message>
        <source>Error %1</source>
        <translation>Fehler %1</translation>
    </message>
    <message>
        <source>Warn %1</source>
        <translation>Warnung %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::LookCommands</name>
    <message>
        <source>Reduce &amp;motion</source>
        <translation>Bewegung &amp;reduzieren</translation>
    </message>
    <message>
        <source>Turn off animations</source>
        <translation>Nichts gleitet oder blendet über</translation>
    </message>
    <message>
        <source>System &amp;default</source>
        <translation>Wie der &amp;Desktop</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>&amp;Hell</translation>
    </message>
    <message>
        <source>Dar&amp;k</source>
        <translation>D&amp;unkel</translation>
    </message>
    <message>
        <source>Color theme</source>
        <translation>Farbschema des Fensters</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>Scale of text and controls</source>
        <translation>Größe aller Texte und Bedienelemente</translation>
    </message>
    <message>
        <source>User interface language</source>
        <translation>Sprache des Fensters</translation>
    </message>
</context>
<context>
    <name>millrace::ui::LookupTablesPage</name>
    <message>
        <source>New table</source>
        <translation>Neue Tabelle</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>Umbenennen</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importieren…</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Scripts read these with LookupHelper.get(table, key). Saved changes apply at once.</source>
        <translation>Skripte lesen sie mit LookupHelper.get(table, key). Gespeicherte Änderungen gelten sofort.</translation>
    </message>
    <message>
        <source>Tables</source>
        <translation>Tabellen</translation>
    </message>
    <message>
        <source>Lookup tables</source>
        <translation>Nachschlagetabellen</translation>
    </message>
    <message>
        <source>Rename table</source>
        <translation>Tabelle umbenennen</translation>
    </message>
    <message>
        <source>There are no lookup tables. Use them for codes that several channels translate, or that change without a deployment.</source>
        <translation>Es gibt keine Nachschlagetabellen. Sie eignen sich für Codes, die mehrere Kanäle übersetzen oder die sich ohne Bereitstellung ändern.</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message>
        <source>Find a key or value</source>
        <translation>Schlüssel oder Wert suchen</translation>
    </message>
    <message>
        <source>Change description</source>
        <translation>Beschreibung ändern</translation>
    </message>
    <message>
        <source>Change rows</source>
        <translation>Zeilen ändern</translation>
    </message>
    <message>
        <source>The table &quot;%1&quot; has the key &quot;%2&quot; twice.</source>
        <translation>Die Tabelle „%1“ enthält den Schlüssel „%2“ zweimal.</translation>
    </message>
    <message>
        <source>Rows: %L1</source>
        <translation>Zeilen: %L1</translation>
    </message>
    <message>
        <source>The lookup tables were not saved.</source>
        <translation>Die Nachschlagetabellen wurden nicht gespeichert.</translation>
    </message>
    <message>
        <source>Delete table</source>
        <translation>Tabelle löschen</translation>
    </message>
    <message>
        <source>Import lookup table</source>
        <translation>Nachschlagetabelle importieren</translation>
    </message>
    <message>
        <source>Lookup tables (*.csv *.tsv *.json);;All files (*)</source>
        <translation>Nachschlagetabellen (*.csv *.tsv *.json);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Export lookup table</source>
        <translation>Nachschlagetabelle exportieren</translation>
    </message>
    <message>
        <source>BridgeLink&apos;s format (*.json);;CSV files (*.csv)</source>
        <translation>Format von BridgeLink (*.json);;CSV-Dateien (*.csv)</translation>
    </message>
    <message>
        <source>Nothing was imported.</source>
        <translation>Es wurde nichts importiert.</translation>
    </message>
    <message>
        <source>The table was not exported.</source>
        <translation>Die Tabelle wurde nicht exportiert.</translation>
    </message>
    <message>
        <source>The lookup tables can&apos;t be read.</source>
        <translation>Die Nachschlagetabellen können nicht gelesen werden.</translation>
    </message>
    <message>
        <source>The lookup tables were changed elsewhere.</source>
        <translation>Die Nachschlagetabellen wurden an anderer Stelle geändert.</translation>
    </message>
    <message>
        <source>Change lookup tables</source>
        <translation>Nachschlagetabellen ändern</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MainWindow</name>
    <message>
        <source>Broker example</source>
        <translation>Beispiel Broker</translation>
    </message>
    <message>
        <source>Database example</source>
        <translation>Beispiel Datenbank</translation>
    </message>
    <message>
        <source>HL7 to FHIR example</source>
        <translation>Beispiel HL7 nach FHIR</translation>
    </message>
    <message>
        <source>Install and start this example</source>
        <translation>Dieses Beispiel installieren und starten</translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation>Wird gespeichert…</translation>
    </message>
    <message>
        <source>%1 – Millrace</source>
        <translation>%1 – Millrace</translation>
    </message>
    <message>
        <source>The page can&apos;t be opened.</source>
        <translation>Das lässt sich nicht anzeigen.</translation>
    </message>
    <message>
        <source>The item is no longer in this workspace.</source>
        <translation>Das Zugehörige ist nicht mehr in diesem Arbeitsbereich.</translation>
    </message>
    <message>
        <source>New channel from a &amp;template</source>
        <translation>Neuer Kanal aus &amp;Vorlage</translation>
    </message>
    <message>
        <source>&amp;New channel…</source>
        <translation>&amp;Neuer Kanal…</translation>
    </message>
    <message>
        <source>New channel from a template</source>
        <translation>Neuer Kanal aus einer Vorlage</translation>
    </message>
    <message>
        <source>&amp;Import channels…</source>
        <translation>Kanäle &amp;importieren…</translation>
    </message>
    <message>
        <source>Import channel files from OIE or Mirth Connect</source>
        <translation>Kanaldateien von OIE oder Mirth Connect importieren</translation>
    </message>
    <message>
        <source>&amp;Open workspace…</source>
        <translation>Arbeitsbereich ö&amp;ffnen…</translation>
    </message>
    <message>
        <source>Open another workspace, or a clone that Millrace or mirthSync wrote</source>
        <translation>Anderen Arbeitsbereich oder einen Klon mit Dateien von Millrace oder mirthSync öffnen</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Beenden</translation>
    </message>
    <message>
        <source>Stop the engine and quit</source>
        <translation>Engine anhalten und beenden</translation>
    </message>
    <message>
        <source>All channels with state and counters</source>
        <translation>Alle Kanäle mit Zustand und Zählern</translation>
    </message>
    <message>
        <source>Move to the next pane</source>
        <translation>Zum nächsten Bereich wechseln</translation>
    </message>
    <message>
        <source>Move to the previous pane</source>
        <translation>Zum vorigen Bereich wechseln</translation>
    </message>
    <message>
        <source>&amp;Start page</source>
        <translation>&amp;Startseite</translation>
    </message>
    <message>
        <source>Show the start page</source>
        <translation>Die Möglichkeiten anzufangen</translation>
    </message>
    <message>
        <source>&amp;About Millrace</source>
        <translation>&amp;Über Millrace</translation>
    </message>
    <message>
        <source>Version and license</source>
        <translation>Version und Lizenz</translation>
    </message>
    <message>
        <source>&amp;Go to…</source>
        <translation>&amp;Gehe zu…</translation>
    </message>
    <message>
        <source>Go to a channel, step, message or command</source>
        <translation>Zu Kanal, Schritt, Nachricht oder Befehl gehen</translation>
    </message>
    <message>
        <source>Run a &amp;command…</source>
        <translation>&amp;Befehl ausführen…</translation>
    </message>
    <message>
        <source>Find a command by its name</source>
        <translation>Einen Befehl nach Namen suchen</translation>
    </message>
    <message>
        <source>Open the page “%1”</source>
        <translation>Seite „%1“ öffnen</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>Save the current page</source>
        <translation>Die vordere Seite speichern</translation>
    </message>
    <message>
        <source>Save &amp;all</source>
        <translation>&amp;Alle speichern</translation>
    </message>
    <message>
        <source>Save all open pages</source>
        <translation>Alle offenen Seiten speichern</translation>
    </message>
    <message>
        <source>&amp;Close tab</source>
        <translation>Tab s&amp;chließen</translation>
    </message>
    <message>
        <source>Close the tab</source>
        <translation>Den Tab schließen</translation>
    </message>
    <message>
        <source>&amp;Next tab</source>
        <translation>&amp;Nächster Tab</translation>
    </message>
    <message>
        <source>The tab to the right</source>
        <translation>Der Tab rechts daneben</translation>
    </message>
    <message>
        <source>Pre&amp;vious tab</source>
        <translation>&amp;Voriger Tab</translation>
    </message>
    <message>
        <source>The tab to the left</source>
        <translation>Der Tab links daneben</translation>
    </message>
    <message>
        <source>Close &amp;other tabs</source>
        <translation>&amp;Andere Tabs schließen</translation>
    </message>
    <message>
        <source>Close all tabs except the current one</source>
        <translation>Alle Tabs außer dem vorderen schließen</translation>
    </message>
    <message>
        <source>Turn split view on or off</source>
        <translation>Zwei Seiten nebeneinander oder wieder eine</translation>
    </message>
    <message>
        <source>Move to the other &amp;side</source>
        <translation>Auf die andere &amp;Seite</translation>
    </message>
    <message>
        <source>Move the current page to the other side</source>
        <translation>Die vordere Seite auf die andere Seite verschieben</translation>
    </message>
    <message>
        <source>Move to a new &amp;window</source>
        <translation>In ein neues &amp;Fenster</translation>
    </message>
    <message>
        <source>Open the current page in a separate window</source>
        <translation>Die vordere Seite erhält ein eigenes Fenster</translation>
    </message>
    <message>
        <source>Move &amp;back to the main window</source>
        <translation>Zurück ins &amp;Hauptfenster</translation>
    </message>
    <message>
        <source>Return the current page to the main window</source>
        <translation>Die vordere Seite steht wieder im Hauptfenster</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>&amp;Zurück</translation>
    </message>
    <message>
        <source>Go to the previous location</source>
        <translation>Wo man vorher war</translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation>V&amp;orwärts</translation>
    </message>
    <message>
        <source>Go to the next location</source>
        <translation>Woher man zurückgekommen ist</translation>
    </message>
    <message>
        <source>continue</source>
        <translation>fortfahren</translation>
    </message>
    <message>
        <source>Unsaved edits can&apos;t be backed up for crash recovery.</source>
        <translation>Nicht gespeicherte Änderungen lassen sich nicht für den Fall eines Absturzes sichern.</translation>
    </message>
    <message>
        <source>Open a workspace</source>
        <translation>Arbeitsbereich öffnen</translation>
    </message>
    <message>
        <source>open the workspace</source>
        <translation>den Arbeitsbereich öffnen</translation>
    </message>
    <message>
        <source>About Millrace</source>
        <translation>Über Millrace</translation>
    </message>
    <message>
        <source>Millrace %1
Qt %2

A workbench that builds, runs and debugs healthcare message channels.
Free software under the GNU General Public License, version 3 or later.</source>
        <translation>Millrace %1
Qt %2

Eine Werkbank, die Kanäle für Nachrichten im Gesundheitswesen baut, betreibt und prüft.
Freie Software unter der GNU General Public License, Version 3 oder später.</translation>
    </message>
    <message>
        <source>quit</source>
        <translation>beenden</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>Probleme</translation>
    </message>
    <message>
        <source>Channel errors and warnings</source>
        <translation>Was an den Kanälen nicht stimmt</translation>
    </message>
    <message>
        <source>These channels will stop receiving and sending: %1.</source>
        <translation>Diese Kanäle empfangen und senden dann nicht mehr: %1.</translation>
    </message>
    <message>
        <source>Queued messages are kept until their channel runs again: %1.</source>
        <translation>Wartende Nachrichten bleiben erhalten, bis ihr Kanal wieder läuft: %1.</translation>
    </message>
    <message>
        <source>Channels are running.</source>
        <translation>Es laufen Kanäle.</translation>
    </message>
    <message>
        <source>Stop channels and %1</source>
        <translation>Kanäle anhalten und %1</translation>
    </message>
    <message>
        <source>These certificates are not valid or expire soon:</source>
        <translation>Diese Zertifikate sind ungültig oder laufen bald ab:</translation>
    </message>
    <message>
        <source>Show certificates</source>
        <translation>Zertifikate anzeigen</translation>
    </message>
    <message>
        <source>&amp;Help for this page</source>
        <translation>&amp;Hilfe zu dieser Seite</translation>
    </message>
    <message>
        <source>Open the documentation of the current page</source>
        <translation>Die Dokumentation der aktuellen Seite öffnen</translation>
    </message>
    <message>
        <source>&amp;Documentation</source>
        <translation>&amp;Dokumentation</translation>
    </message>
    <message>
        <source>Browse and search the documentation</source>
        <translation>Die englische Dokumentation lesen und durchsuchen</translation>
    </message>
    <message>
        <source>S&amp;plit view</source>
        <translation>Ansicht &amp;teilen</translation>
    </message>
    <message>
        <source>Script &amp;reference</source>
        <translation>Skript&amp;referenz</translation>
    </message>
    <message>
        <source>List the variables and functions that scripts can use</source>
        <translation>Variablen und Funktionen auflisten, die Skripte verwenden können</translation>
    </message>
    <message>
        <source>N&amp;ext pane</source>
        <translation>Nächster B&amp;ereich</translation>
    </message>
    <message>
        <source>P&amp;revious pane</source>
        <translation>V&amp;origer Bereich</translation>
    </message>
    <message>
        <source>AS4 &amp;example</source>
        <translation>AS4-Beis&amp;piel</translation>
    </message>
    <message>
        <source>Send a large file between two local AS4 partners</source>
        <translation>Eine große Datei zwischen zwei lokalen AS4-Partnern senden</translation>
    </message>
    <message>
        <source>Attach to &amp;remote engine…</source>
        <translation>Mit &amp;entfernter Engine verbinden…</translation>
    </message>
    <message>
        <source>Work with the engine on another machine, through SSH</source>
        <translation>Über SSH mit der Engine auf einem anderen Rechner arbeiten</translation>
    </message>
    <message>
        <source>Quit and leave the engine running</source>
        <translation>Beenden und die Engine weiterlaufen lassen</translation>
    </message>
    <message>
        <source>Attached to a local engine</source>
        <translation>Mit lokaler Engine verbunden</translation>
    </message>
    <message>
        <source>Attached to %1</source>
        <translation>Verbunden mit %1</translation>
    </message>
    <message>
        <source>attach</source>
        <translation>verbinden</translation>
    </message>
    <message>
        <source>The engine can&apos;t be reached.</source>
        <translation>Die Engine ist nicht erreichbar.</translation>
    </message>
    <message>
        <source>Trying again. What you see may be out of date; unsaved edits are kept.</source>
        <translation>Es wird erneut versucht. Die Anzeige kann veraltet sein; ungespeicherte Änderungen bleiben erhalten.</translation>
    </message>
    <message>
        <source>The edits can&apos;t be saved now.</source>
        <translation>Die Änderungen können jetzt nicht gespeichert werden.</translation>
    </message>
    <message>
        <source>Keep the edits and %1</source>
        <translation>Änderungen behalten und %1</translation>
    </message>
    <message>
        <source>&amp;Tutorial</source>
        <translation>&amp;Tutorial</translation>
    </message>
    <message>
        <source>Build your first channel in ten minutes</source>
        <translation>In zehn Minuten zum ersten Kanal</translation>
    </message>
    <message>
        <source>What the engine and the scripts have logged</source>
        <translation>Was die Engine und die Skripte protokolliert haben</translation>
    </message>
    <message>
        <source>The login was refused. What you see may be out of date; unsaved edits are kept.</source>
        <translation>Die Anmeldung wurde abgelehnt. Die Anzeige kann veraltet sein; ungespeicherte Änderungen bleiben erhalten.</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>The channels have not been deployed or checked.</source>
        <translation>Die Kanäle wurden weder bereitgestellt noch geprüft.</translation>
    </message>
    <message>
        <source>Restart Millrace to open the workspace normally.</source>
        <translation>Starten Sie Millrace neu, um den Arbeitsbereich normal zu öffnen.</translation>
    </message>
    <message>
        <source>Pin the c&amp;hannel list</source>
        <translation>Kanal&amp;liste anheften</translation>
    </message>
    <message>
        <source>Show or hide a sidebar with all channels</source>
        <translation>Eine Seitenleiste mit allen Kanälen ein- oder ausblenden</translation>
    </message>
    <message>
        <source>&amp;Outline</source>
        <translation>Glieder&amp;ung</translation>
    </message>
    <message>
        <source>Show or hide the list of sections beside a page</source>
        <translation>Die Liste der Abschnitte neben einer Seite ein- oder ausblenden</translation>
    </message>
    <message>
        <source>Add destination…</source>
        <translation>Ziel hinzufügen …</translation>
    </message>
    <message>
        <source>Add a destination to the channel</source>
        <translation>Dem Kanal ein Ziel hinzufügen</translation>
    </message>
    <message>
        <source>Move to group…</source>
        <translation>In Gruppe verschieben…</translation>
    </message>
    <message>
        <source>Put the selected channels into a group</source>
        <translation>Die ausgewählten Kanäle einer Gruppe zuordnen</translation>
    </message>
    <message>
        <source>Tags…</source>
        <translation>Tags…</translation>
    </message>
    <message>
        <source>Tag the selected channels</source>
        <translation>Den ausgewählten Kanälen Tags geben</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>Log</translation>
    </message>
    <message>
        <source>These wait until the engine runs again: %1.</source>
        <translation>Diese warten, bis die Engine wieder läuft: %1.</translation>
    </message>
    <message>
        <source>Alert</source>
        <translation>Alarm</translation>
    </message>
    <message>
        <source>%1 – Isolated</source>
        <translation>%1 – Isoliert</translation>
    </message>
    <message>
        <source>ADT example</source>
        <translation>ADT-Beispiel</translation>
    </message>
    <message>
        <source>%1 alerts, which Events lists. The first:</source>
        <translation>%1 Alarme, aufgeführt unter Ereignisse. Der erste:</translation>
    </message>
    <message>
        <source>Hide details</source>
        <translation>Details ausblenden</translation>
    </message>
    <message>
        <source>How do &amp;I…?</source>
        <translation>&amp;Wie kann ich …?</translation>
    </message>
    <message>
        <source>Show short answers to everyday questions</source>
        <translation>Kurze Antworten auf alltägliche Fragen anzeigen</translation>
    </message>
    <message>
        <source>Show the channels</source>
        <translation>Kanäle anzeigen</translation>
    </message>
    <message>
        <source>Remove the e&amp;xamples…</source>
        <translation>Beispiele ent&amp;fernen…</translation>
    </message>
    <message>
        <source>Delete the channels of the examples</source>
        <translation>Die Kanäle der Beispiele löschen</translation>
    </message>
    <message>
        <source>Channels (&amp;Dashboard)</source>
        <translation>Kanäle (&amp;Dashboard)</translation>
    </message>
    <message>
        <source>Import a &amp;folder…</source>
        <translation>O&amp;rdner importieren…</translation>
    </message>
    <message>
        <source>Import all exported files in a folder, or the files of mirthSync</source>
        <translation>Alle exportierten Dateien eines Ordners oder die Dateien von mirthSync importieren</translation>
    </message>
    <message>
        <source>Open the &amp;default workspace</source>
        <translation>Standar&amp;d-Arbeitsbereich öffnen</translation>
    </message>
    <message>
        <source>The checked examples were removed.</source>
        <translation>Die markierten Beispiele wurden entfernt.</translation>
    </message>
    <message>
        <source>Discard &amp;edits…</source>
        <translation>Änderungen ver&amp;werfen…</translation>
    </message>
    <message>
        <source>Discard the unsaved edits of the current page</source>
        <translation>Die ungespeicherten Änderungen der aktuellen Seite verwerfen</translation>
    </message>
    <message>
        <source>They come back when you attach to this engine again.</source>
        <translation>Sie kehren beim nächsten Verbinden mit dieser Engine zurück.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MapCanvas</name>
    <message>
        <source>Map of senders, channels and receivers</source>
        <translation>Karte der Absender, Kanäle und Empfänger</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 wartend</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1 fehlgeschlagen</translation>
    </message>
    <message>
        <source>%1 received</source>
        <translation>%1 empfangen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MapView</name>
    <message>
        <source>Zoom out</source>
        <translation>Verkleinern</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>Vergrößern</translation>
    </message>
    <message>
        <source>Fit</source>
        <translation>Einpassen</translation>
    </message>
    <message>
        <source>Show the whole map</source>
        <translation>Die ganze Karte anzeigen</translation>
    </message>
    <message>
        <source>Save as HTML</source>
        <translation>Als HTML speichern</translation>
    </message>
    <message>
        <source>Saves the map and a description of all channels as one file</source>
        <translation>Speichert die Karte und eine Beschreibung aller Kanäle in einer Datei</translation>
    </message>
    <message>
        <source>Save as HTML…</source>
        <translation>Als HTML speichern…</translation>
    </message>
    <message>
        <source>Save as HTML with the values of rules and rows…</source>
        <translation>Als HTML mit den Werten der Regeln und Zeilen speichern…</translation>
    </message>
    <message>
        <source>HTML files (*.html)</source>
        <translation>HTML-Dateien (*.html)</translation>
    </message>
    <message>
        <source>Writing the report…</source>
        <translation>Der Bericht wird geschrieben…</translation>
    </message>
    <message>
        <source>The report was not saved.</source>
        <translation>Der Bericht wurde nicht gespeichert.</translation>
    </message>
    <message>
        <source>The report was saved without a map.</source>
        <translation>Der Bericht wurde ohne Karte gespeichert.</translation>
    </message>
    <message>
        <source>Saved the report</source>
        <translation>Bericht gespeichert</translation>
    </message>
    <message>
        <source>to %1.</source>
        <translation>nach %1.</translation>
    </message>
    <message>
        <source>Drawing the map…</source>
        <translation>Die Karte wird gezeichnet…</translation>
    </message>
    <message>
        <source>Waiting and failed messages cannot be counted now.</source>
        <translation>Wartende und fehlgeschlagene Nachrichten können gerade nicht gezählt werden.</translation>
    </message>
    <message>
        <source>The map needs Graphviz. Install it on this computer, for example with “sudo apt install graphviz”, and then open the map again.</source>
        <translation>Die Karte benötigt Graphviz. Installieren Sie es auf diesem Computer, zum Beispiel mit „sudo apt install graphviz“, und öffnen Sie die Karte dann erneut.</translation>
    </message>
    <message>
        <source>The map cannot be drawn. If it is very large, filter the channels.</source>
        <translation>Die Karte kann nicht gezeichnet werden. Wenn sie sehr groß ist, filtern Sie die Kanäle.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MapsPage</name>
    <message>
        <source>Name or value</source>
        <translation>Name oder Wert</translation>
    </message>
    <message>
        <source>Maps</source>
        <translation>Maps</translation>
    </message>
    <message>
        <source>Filter the maps by name or value</source>
        <translation>Maps nach Name oder Wert filtern</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Selected value</source>
        <translation>Der gewählte Wert</translation>
    </message>
    <message>
        <source>Channel map</source>
        <translation>Channel Map</translation>
    </message>
    <message>
        <source>Connector map</source>
        <translation>Connector Map</translation>
    </message>
    <message>
        <source>Response map</source>
        <translation>Response Map</translation>
    </message>
    <message>
        <source>Source map</source>
        <translation>Source Map</translation>
    </message>
    <message>
        <source>Columns</source>
        <translation>Spalten</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>leer</translation>
    </message>
    <message>
        <source>The value is truncated. Use Copy value to get all of it.</source>
        <translation>Nur der Anfang ist zu sehen; „Wert kopieren“ nimmt alles.</translation>
    </message>
    <message>
        <source>Show credentials</source>
        <translation>Zugangsdaten anzeigen</translation>
    </message>
    <message>
        <source>Global channel map</source>
        <translation>Global Channel Map</translation>
    </message>
    <message>
        <source>Global map</source>
        <translation>Global Map</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MapsPanel</name>
    <message>
        <source>Maps</source>
        <translation>Maps</translation>
    </message>
    <message>
        <source>The global maps and the configuration map are empty.</source>
        <translation>Skripte halten nichts in den globalen Maps, und die Konfigurations-Map ist leer.</translation>
    </message>
    <message>
        <source>Map</source>
        <translation>Map</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Selected value</source>
        <translation>Der ausgewählte Wert</translation>
    </message>
    <message>
        <source>Select a row to view its value.</source>
        <translation>Eine Zeile auswählen, um ihren Wert zu lesen.</translation>
    </message>
    <message>
        <source>Global map</source>
        <translation>Global Map</translation>
    </message>
    <message>
        <source>%1 · Global channel map</source>
        <translation>%1 · Global Channel Map</translation>
    </message>
    <message>
        <source>Configuration map</source>
        <translation>Konfigurations-Map</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MessageActions</name>
    <message>
        <source>1 message</source>
        <translation>1 Nachricht</translation>
    </message>
    <message>
        <source>%1 messages</source>
        <translation>%1 Nachrichten</translation>
    </message>
    <message>
        <source>&amp;Export…</source>
        <translation>&amp;Exportieren…</translation>
    </message>
    <message>
        <source>Write messages or their contents to files</source>
        <translation>Nachrichten oder ihre Inhalte in Dateien schreiben</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>&amp;Importieren…</translation>
    </message>
    <message>
        <source>Import exported messages</source>
        <translation>Exportierte Nachrichten aufnehmen</translation>
    </message>
    <message>
        <source>De&amp;lete…</source>
        <translation>&amp;Löschen…</translation>
    </message>
    <message>
        <source>Delete messages permanently</source>
        <translation>Nachrichten endgültig entfernen</translation>
    </message>
    <message>
        <source>Import messages</source>
        <translation>Nachrichten importieren</translation>
    </message>
    <message>
        <source>Export to a folder</source>
        <translation>In einen Ordner exportieren</translation>
    </message>
    <message>
        <source>Export to a file</source>
        <translation>In eine Datei exportieren</translation>
    </message>
    <message>
        <source>The job continues if you close this page.</source>
        <translation>Es läuft weiter, wenn diese Seite geschlossen wird.</translation>
    </message>
    <message>
        <source>The operation failed.</source>
        <translation>Das hat nicht geklappt.</translation>
    </message>
    <message>
        <source>Message %1: %2</source>
        <translation>Nachricht %1: %2</translation>
    </message>
    <message>
        <source>and %1 more; see the log.</source>
        <translation>und %1 weitere; alle stehen im Log.</translation>
    </message>
    <message>
        <source>Stopped early: %1</source>
        <translation>Vorzeitig beendet: %1</translation>
    </message>
    <message>
        <source>%1 %2 failed.</source>
        <translation>%1 %2 fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Deleting…</source>
        <translation>Wird gelöscht…</translation>
    </message>
    <message>
        <source>%1 deleted.</source>
        <translation>%1 gelöscht.</translation>
    </message>
    <message>
        <source>All messages of the channel were deleted.</source>
        <translation>Alle Nachrichten des Kanals sind gelöscht.</translation>
    </message>
    <message>
        <source>Exporting…</source>
        <translation>Wird exportiert…</translation>
    </message>
    <message>
        <source>%1 exported to %2.</source>
        <translation>%1 nach %2 exportiert.</translation>
    </message>
    <message>
        <source>Open the folder</source>
        <translation>Ordner öffnen</translation>
    </message>
    <message>
        <source>Importing…</source>
        <translation>Wird importiert…</translation>
    </message>
    <message>
        <source>%1 imported.</source>
        <translation>%1 importiert.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>%1 %2 %</source>
        <translation>%1 %2 %</translation>
    </message>
    <message>
        <source>Canceled.</source>
        <translation>Abgebrochen.</translation>
    </message>
    <message>
        <source>Files already written are kept.</source>
        <translation>Die bis dahin geschriebenen Dateien bleiben.</translation>
    </message>
    <message>
        <source>The file was not written.</source>
        <translation>Die Datei wurde nicht geschrieben.</translation>
    </message>
    <message>
        <source>Completed changes are not undone.</source>
        <translation>Was bis dahin getan war, bleibt.</translation>
    </message>
    <message>
        <source>Save as &amp;test…</source>
        <translation>Als &amp;Test speichern…</translation>
    </message>
    <message>
        <source>Keep this message and its results as a test</source>
        <translation>Diese Nachricht und ihre Ergebnisse als Test behalten</translation>
    </message>
    <message>
        <source>&amp;Open in preview</source>
        <translation>In der V&amp;orschau öffnen</translation>
    </message>
    <message>
        <source>Edit the channel with this message as the sample</source>
        <translation>Den Kanal mit dieser Nachricht als Beispiel bearbeiten</translation>
    </message>
    <message>
        <source>Show the path of the message through all channels</source>
        <translation>Den Weg der Nachricht durch alle Kanäle zeigen</translation>
    </message>
    <message>
        <source>Trace</source>
        <translation>Verlauf</translation>
    </message>
    <message>
        <source>It ended with an error.</source>
        <translation>Sie endete mit einem Fehler.</translation>
    </message>
    <message>
        <source>%1 ended with an error.</source>
        <translation>Mit Fehler beendet: %1.</translation>
    </message>
    <message>
        <source>%1 deleted for the matching destinations.</source>
        <translation>%1 für die passenden Ziele gelöscht.</translation>
    </message>
    <message>
        <source>%1 deleted, entirely or for the matching destinations.</source>
        <translation>%1 gelöscht, ganz oder für die passenden Ziele.</translation>
    </message>
    <message>
        <source>Saving…</source>
        <translation>Wird gespeichert…</translation>
    </message>
    <message>
        <source>%1 resolved.</source>
        <translation>%1 erledigt.</translation>
    </message>
    <message>
        <source>%1 reopened.</source>
        <translation>%1 wieder geöffnet.</translation>
    </message>
    <message>
        <source>Left out: %1.</source>
        <translation>Ausgelassen: %1.</translation>
    </message>
    <message>
        <source>Mark as resolved…</source>
        <translation>Als erledigt markieren…</translation>
    </message>
    <message>
        <source>Filtered, and not delivered: %1.</source>
        <translation>Gefiltert und nicht zugestellt: %1.</translation>
    </message>
    <message>
        <source>Earlier jobs</source>
        <translation>Frühere Aufträge</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>Fortsetzen</translation>
    </message>
    <message>
        <source>Waiting in a queue: %1.</source>
        <translation>In einer Warteschlange: %1.</translation>
    </message>
    <message>
        <source>The job is paused.</source>
        <translation>Der Auftrag ist pausiert.</translation>
    </message>
    <message>
        <source>Show the results</source>
        <translation>Ergebnisse anzeigen</translation>
    </message>
    <message>
        <source>From another channel: %1.</source>
        <translation>Aus einem anderen Kanal: %1.</translation>
    </message>
    <message>
        <source>Imported before: %1.</source>
        <translation>Schon früher importiert: %1.</translation>
    </message>
    <message>
        <source>Attachments that are not in the files: %1.</source>
        <translation>Anhänge, die in den Dateien fehlen: %1.</translation>
    </message>
    <message>
        <source>&amp;Reprocess…</source>
        <translation>Neu ve&amp;rarbeiten…</translation>
    </message>
    <message>
        <source>Send messages again, or edit one and send it</source>
        <translation>Nachrichten erneut senden oder eine bearbeiten und senden</translation>
    </message>
    <message>
        <source>Take out of queue…</source>
        <translation>Aus Warteschlange nehmen…</translation>
    </message>
    <message>
        <source>Stop retrying a message, so that those behind it are sent</source>
        <translation>Eine Nachricht nicht mehr wiederholen, damit die folgenden gesendet werden</translation>
    </message>
    <message>
        <source>List the reprocessing jobs, and resume an unfinished one</source>
        <translation>Aufträge zur Neuverarbeitung auflisten und einen unfertigen fortsetzen</translation>
    </message>
    <message>
        <source>A message is being edited.</source>
        <translation>Eine Nachricht wird gerade bearbeitet.</translation>
    </message>
    <message>
        <source>Send it or cancel the form first.</source>
        <translation>Zuerst senden oder das Formular abbrechen.</translation>
    </message>
    <message>
        <source>Reprocess…</source>
        <translation>Neu verarbeiten…</translation>
    </message>
    <message>
        <source>Taking out of the queue…</source>
        <translation>Wird aus der Warteschlange genommen…</translation>
    </message>
    <message>
        <source>%1 taken out of the queue of “%2”.</source>
        <translation>%1 aus der Warteschlange von „%2“ genommen.</translation>
    </message>
    <message>
        <source>None of these messages is queued anymore.</source>
        <translation>Keine dieser Nachrichten ist noch eingereiht.</translation>
    </message>
    <message>
        <source>Reprocessing…</source>
        <translation>Wird neu verarbeitet…</translation>
    </message>
    <message>
        <source>The edited copy is message %1.</source>
        <translation>Die bearbeitete Kopie ist Nachricht %1.</translation>
    </message>
    <message>
        <source>It was delivered.</source>
        <translation>Sie wurde zugestellt.</translation>
    </message>
    <message>
        <source>It was filtered.</source>
        <translation>Sie wurde gefiltert.</translation>
    </message>
    <message>
        <source>It was queued.</source>
        <translation>Sie wurde eingereiht.</translation>
    </message>
    <message>
        <source>How should this job of an earlier version go on?</source>
        <translation>Wie soll dieser Auftrag einer früheren Version fortgesetzt werden?</translation>
    </message>
    <message>
        <source>The stored content may predate an edit. Processing again repeats the effects of all scripts.</source>
        <translation>Der gespeicherte Inhalt kann älter als eine Änderung sein. Erneutes Verarbeiten wiederholt die Wirkungen aller Skripte.</translation>
    </message>
    <message>
        <source>%1 reprocessed.</source>
        <translation>%1 neu verarbeitet.</translation>
    </message>
    <message>
        <source>Still undelivered, because the stored content cannot be sent: %1.</source>
        <translation>Weiterhin nicht zugestellt, da der gespeicherte Inhalt nicht gesendet werden kann: %1.</translation>
    </message>
    <message>
        <source>Close a failure or warning with a note, without sending anything</source>
        <translation>Einen Fehlschlag oder eine Warnung mit einer Notiz abschließen, ohne etwas zu senden</translation>
    </message>
    <message>
        <source>The text was sent as a new batch.</source>
        <translation>Der Text wurde als neuer Batch gesendet.</translation>
    </message>
    <message>
        <source>Once its messages are delivered, mark the original as resolved.</source>
        <translation>Sobald seine Nachrichten zugestellt sind, das Original als erledigt markieren.</translation>
    </message>
    <message>
        <source>The job is paused, with %1 to go.</source>
        <translation>Der Auftrag ist pausiert, offen: %1.</translation>
    </message>
    <message>
        <source>%1 reprocessed and delivered.</source>
        <translation>%1 neu verarbeitet und zugestellt.</translation>
    </message>
    <message>
        <source>Delivered: %1.</source>
        <translation>Zugestellt: %1.</translation>
    </message>
    <message>
        <source>Left out for lack of this content: %1.</source>
        <translation>Ausgelassen, weil dieser Inhalt fehlt: %1.</translation>
    </message>
    <message>
        <source>Left out, because they could not be de-identified: %1.</source>
        <translation>Ausgelassen, weil sie nicht anonymisiert werden konnten: %1.</translation>
    </message>
    <message>
        <source>The channel is started.</source>
        <translation>Der Kanal ist gestartet.</translation>
    </message>
    <message>
        <source>Start the channel</source>
        <translation>Kanal starten</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MessageBar</name>
    <message>
        <source>Notice</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Close this notice</source>
        <translation>Diesen Hinweis schließen</translation>
    </message>
    <message>
        <source>Show the next notice</source>
        <translation>Nächsten Hinweis anzeigen</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>%1 weitere</translation>
    </message>
    <message>
        <source>Show the whole notice</source>
        <translation>Den ganzen Hinweis anzeigen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MessageBrowser</name>
    <message>
        <source>Messages could not be read.</source>
        <translation>Nachrichten ließen sich nicht lesen.</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>1 new message</source>
        <translation>1 neue Nachricht</translation>
    </message>
    <message>
        <source>%1 new messages</source>
        <translation>%1 neue Nachrichten</translation>
    </message>
    <message>
        <source>The channel no longer exists.</source>
        <translation>Den Kanal gibt es nicht mehr.</translation>
    </message>
    <message>
        <source>No messages match: all are hidden by %1.</source>
        <translation>Keine Nachricht passt: Alle sind durch %1 ausgeblendet.</translation>
    </message>
    <message>
        <source>No messages: message storage is DISABLED for this channel. New messages are counted, but not stored.</source>
        <translation>Keine Nachrichten: Der Speichermodus DISABLED des Kanals speichert nichts. Neue Nachrichten werden gezählt, aber nicht gespeichert.</translation>
    </message>
    <message>
        <source>No messages yet. They appear here as soon as the channel receives one.</source>
        <translation>Noch keine Nachrichten. Sie erscheinen hier, sobald der Kanal eine empfängt.</translation>
    </message>
    <message>
        <source>No message is selected.</source>
        <translation>Keine Nachricht ist ausgewählt.</translation>
    </message>
    <message>
        <source>Nothing to show yet.</source>
        <translation>Noch nichts anzuzeigen.</translation>
    </message>
    <message>
        <source>More message actions</source>
        <translation>Mehr mit Nachrichten tun</translation>
    </message>
    <message>
        <source>Compare…</source>
        <translation>Vergleichen…</translation>
    </message>
    <message>
        <source>Compare two messages stage by stage</source>
        <translation>Zwei Nachrichten Stufe für Stufe vergleichen</translation>
    </message>
    <message>
        <source>Maximize viewer</source>
        <translation>Nachrichtenansicht maximieren</translation>
    </message>
    <message>
        <source>Give the table&apos;s room to the message</source>
        <translation>Den Platz der Tabelle für die Nachricht nutzen</translation>
    </message>
    <message>
        <source>Maximize table</source>
        <translation>Tabelle maximieren</translation>
    </message>
    <message>
        <source>Give the message&apos;s room to the table</source>
        <translation>Den Platz der Nachricht für die Tabelle nutzen</translation>
    </message>
    <message>
        <source>Table columns</source>
        <translation>Tabellenspalten</translation>
    </message>
    <message>
        <source>List</source>
        <translation>Liste</translation>
    </message>
    <message>
        <source>List the messages that match</source>
        <translation>Die passenden Nachrichten auflisten</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Group their errors by cause</source>
        <translation>Die Fehler nach Ursache gruppieren</translation>
    </message>
    <message>
        <source>Fields</source>
        <translation>Felder</translation>
    </message>
    <message>
        <source>Show statistics of their fields</source>
        <translation>Statistik ihrer Felder zeigen</translation>
    </message>
    <message>
        <source>List of messages</source>
        <translation>Liste der Nachrichten</translation>
    </message>
    <message>
        <source>Errors by cause</source>
        <translation>Fehler nach Ursache</translation>
    </message>
    <message>
        <source>Field statistics</source>
        <translation>Feldstatistik</translation>
    </message>
    <message>
        <source>View of the messages</source>
        <translation>Ansicht der Nachrichten</translation>
    </message>
    <message>
        <source>Message %1 is no longer in the list.</source>
        <translation>Nachricht %1 ist nicht mehr in der Liste.</translation>
    </message>
    <message>
        <source>Show a field as column…</source>
        <translation>Feld als Spalte anzeigen…</translation>
    </message>
    <message>
        <source>Show a field of each message in the list</source>
        <translation>Ein Feld jeder Nachricht in der Liste anzeigen</translation>
    </message>
    <message>
        <source>Show a field as column</source>
        <translation>Feld als Spalte anzeigen</translation>
    </message>
    <message>
        <source>Copy as report</source>
        <translation>Als Bericht kopieren</translation>
    </message>
    <message>
        <source>Copy what the selected destination sent and got back, for a ticket</source>
        <translation>Für ein Ticket kopieren, was das gewählte Ziel gesendet und zurückerhalten hat</translation>
    </message>
    <message>
        <source>Copy as report for the sender</source>
        <translation>Als Bericht für den Absender kopieren</translation>
    </message>
    <message>
        <source>Copy what the channel received and answered, for a ticket</source>
        <translation>Für ein Ticket kopieren, was der Kanal empfangen und geantwortet hat</translation>
    </message>
    <message>
        <source>Export list as CSV…</source>
        <translation>Liste als CSV exportieren…</translation>
    </message>
    <message>
        <source>Save one row for each match, for a spreadsheet</source>
        <translation>Für eine Tabellenkalkulation je Treffer eine Zeile speichern</translation>
    </message>
    <message>
        <source>Export the list, masked</source>
        <translation>Liste maskiert exportieren</translation>
    </message>
    <message>
        <source>Export the list, with patient data</source>
        <translation>Liste mit Patientendaten exportieren</translation>
    </message>
    <message>
        <source>Copied a report of message %1 at %2.</source>
        <translation>Bericht über Nachricht %1 bei %2 kopiert.</translation>
    </message>
    <message>
        <source>It is masked, but not de-identified.</source>
        <translation>Er ist maskiert, aber nicht anonymisiert.</translation>
    </message>
    <message>
        <source>Patient data is not masked.</source>
        <translation>Patientendaten sind nicht maskiert.</translation>
    </message>
    <message>
        <source>None found for:</source>
        <translation>Nichts gefunden für:</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>To find each value of a list, put any: or a field such as ORC-2= before it.</source>
        <translation>Um jeden Wert einer Liste zu finden, stellen Sie ihr any: oder ein Feld wie ORC-2= voran.</translation>
    </message>
    <message>
        <source>“%1” is not a path such as PID-5.1, CLM-1 or $.name.family.</source>
        <translation>„%1“ ist kein Pfad wie PID-5.1, CLM-1 oder $.name.family.</translation>
    </message>
    <message>
        <source>If its column stays empty, choose Show as column in the value&apos;s menu.</source>
        <translation>Bleibt die Spalte leer, wählen Sie im Menü des Werts „Als Spalte anzeigen“.</translation>
    </message>
    <message>
        <source>None of these messages has an error or an open warning.</source>
        <translation>Keine dieser Nachrichten hat einen Fehler oder eine offene Warnung.</translation>
    </message>
    <message>
        <source>Field, such as ORC-2, sent:PID-3, $.subject.reference or //id/@extension:</source>
        <translation>Feld, etwa ORC-2, sent:PID-3, $.subject.reference oder //id/@extension:</translation>
    </message>
    <message>
        <source>No messages are waiting at this connector.</source>
        <translation>An diesem Konnektor warten keine Nachrichten.</translation>
    </message>
    <message>
        <source>No messages are waiting here.</source>
        <translation>Hier warten keine Nachrichten.</translation>
    </message>
    <message>
        <source>No messages are queued.</source>
        <translation>Keine Nachricht wartet in einer Warteschlange.</translation>
    </message>
    <message>
        <source>This connector has no open failures.</source>
        <translation>Dieser Konnektor hat keine offenen Fehlschläge.</translation>
    </message>
    <message>
        <source>There are no open failures here.</source>
        <translation>Hier gibt es keine offenen Fehlschläge.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MessageDetails</name>
    <message>
        <source>Maps</source>
        <translation>Maps</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Info</source>
        <translation>Info</translation>
    </message>
    <message>
        <source>Message details</source>
        <translation>Mehr zur Nachricht</translation>
    </message>
    <message>
        <source>IDs, times and attempts</source>
        <translation>Ids, Zeiten und Versuche</translation>
    </message>
    <message>
        <source>Processing error</source>
        <translation>Verarbeitungsfehler</translation>
    </message>
    <message>
        <source>Postprocessor error</source>
        <translation>Postprocessor-Fehler</translation>
    </message>
    <message>
        <source>Response error</source>
        <translation>Antwortfehler</translation>
    </message>
    <message>
        <source>No errors.</source>
        <translation>Keine Fehler.</translation>
    </message>
    <message>
        <source>Errors, %1</source>
        <translation>Fehler, %1</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Received</source>
        <translation>Empfangen</translation>
    </message>
    <message>
        <source>Complete</source>
        <translation>Abgeschlossen</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>Not yet</source>
        <translation>Noch nicht</translation>
    </message>
    <message>
        <source>Original message</source>
        <translation>Ursprüngliche Nachricht</translation>
    </message>
    <message>
        <source>Imported as</source>
        <translation>Importiert als</translation>
    </message>
    <message>
        <source>Chain, position</source>
        <translation>Kette, Platz</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Gesendet</translation>
    </message>
    <message>
        <source>Response date</source>
        <translation>Beantwortet</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>Tree</source>
        <translation>Baum</translation>
    </message>
    <message>
        <source>Attachments</source>
        <translation>Anhänge</translation>
    </message>
    <message>
        <source>Attachments %1</source>
        <translation>Anhänge %1</translation>
    </message>
    <message>
        <source>Open %1</source>
        <translation>%1 öffnen</translation>
    </message>
    <message>
        <source>Open the preprocessor, %1</source>
        <translation>Preprocessor öffnen, %1</translation>
    </message>
    <message>
        <source>Open the postprocessor, %1</source>
        <translation>Postprocessor öffnen, %1</translation>
    </message>
    <message>
        <source>Response</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Copy full text</source>
        <translation>Ganzen Text kopieren</translation>
    </message>
    <message>
        <source>… %1 characters in total.</source>
        <translation>… insgesamt %1 Zeichen.</translation>
    </message>
    <message>
        <source>Open the script, %1</source>
        <translation>Skript öffnen, %1</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Warnungen</translation>
    </message>
    <message>
        <source>Show all panes</source>
        <translation>Alle Bereiche anzeigen</translation>
    </message>
    <message>
        <source>Maximize pane</source>
        <translation>Bereich maximieren</translation>
    </message>
    <message>
        <source>More details</source>
        <translation>Weitere Details</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>Changes %1</source>
        <translation>Änderungen %1</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>Revision</translation>
    </message>
    <message>
        <source>Earlier attempt</source>
        <translation>Früherer Versuch</translation>
    </message>
    <message>
        <source>Resolved by message %1</source>
        <translation>Durch Nachricht %1 erledigt</translation>
    </message>
    <message>
        <source>Resolved by a user</source>
        <translation>Von einem Benutzer erledigt</translation>
    </message>
    <message>
        <source>Note: %1</source>
        <translation>Notiz: %1</translation>
    </message>
    <message>
        <source>Show endpoint</source>
        <translation>Endpunkt anzeigen</translation>
    </message>
    <message>
        <source>Earlier run, replaced %1</source>
        <translation>Früherer Lauf, ersetzt %1</translation>
    </message>
    <message>
        <source>Show its content</source>
        <translation>Inhalt anzeigen</translation>
    </message>
    <message>
        <source>Ended</source>
        <translation>Beendet</translation>
    </message>
    <message>
        <source>Reprocessed by %1</source>
        <translation>Neu verarbeitet von %1</translation>
    </message>
    <message>
        <source>No errors in this channel.</source>
        <translation>Keine Fehler in diesem Kanal.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MessageListModel</name>
    <message>
        <source>%1 refused: %2</source>
        <translation>%1 hat abgelehnt: %2</translation>
    </message>
    <message>
        <source>%1 may have it: %2</source>
        <translation>%1 hat sie vielleicht: %2</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>Destinations by chain</source>
        <translation>Ziele nach Kette</translation>
    </message>
    <message>
        <source>Time from receipt to the last response</source>
        <translation>Vom Empfang bis zur letzten Antwort</translation>
    </message>
    <message>
        <source>Size of the raw message in bytes</source>
        <translation>Bytes der Rohdaten</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>Id</translation>
    </message>
    <message>
        <source>Received</source>
        <translation>Empfangen</translation>
    </message>
    <message>
        <source>Destinations</source>
        <translation>Ziele</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Notiz</translation>
    </message>
    <message>
        <source>%1 (metadata)</source>
        <translation>%1 (Metadaten)</translation>
    </message>
    <message>
        <source>Source status</source>
        <translation>Quellstatus</translation>
    </message>
    <message>
        <source>Imported, originally %1</source>
        <translation>Importiert, ursprünglich %1</translation>
    </message>
    <message>
        <source>Resent from %1</source>
        <translation>Erneut gesendet aus %1</translation>
    </message>
    <message>
        <source>With attachments</source>
        <translation>Mit Anhängen</translation>
    </message>
    <message>
        <source>Edited and resent from %1</source>
        <translation>Bearbeitet und erneut gesendet von %1</translation>
    </message>
    <message>
        <source>Repaired; sent %1 later</source>
        <translation>Repariert; %1 später gesendet</translation>
    </message>
    <message>
        <source>Sent %1 later</source>
        <translation>%1 später gesendet</translation>
    </message>
    <message>
        <source>Patient</source>
        <translation>Patient</translation>
    </message>
    <message>
        <source>Repaired; sent to %1 %2 later</source>
        <translation>Repariert; %2 später an %1 gesendet</translation>
    </message>
    <message>
        <source>Sent to %1 %2 later</source>
        <translation>%2 später an %1 gesendet</translation>
    </message>
    <message>
        <source>Not reached</source>
        <translation>Nicht erreicht</translation>
    </message>
    <message>
        <source>Outcome at %1 destinations</source>
        <translation>Ergebnis bei %1 Zielen</translation>
    </message>
    <message>
        <source>Outcome at %1</source>
        <translation>Ergebnis bei %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MessageLoader</name>
    <message>
        <source>Message %1 could not be read: %2</source>
        <translation>Nachricht %1 ließ sich nicht lesen: %2</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MessagePanes</name>
    <message>
        <source>The content of pane %1 has no fields.</source>
        <translation>Der Inhalt von Bereich %1 hat keine Felder.</translation>
    </message>
    <message>
        <source>Masking…</source>
        <translation>Es wird ermittelt, was zu verbergen ist…</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>Wird gelesen…</translation>
    </message>
    <message>
        <source>Find in message</source>
        <translation>In der Nachricht suchen</translation>
    </message>
    <message>
        <source>Find text in the panes</source>
        <translation>Text in den Bereichen suchen</translation>
    </message>
    <message>
        <source>Maximize pane</source>
        <translation>Bereich maximieren</translation>
    </message>
    <message>
        <source>Show only the active pane</source>
        <translation>Nur den aktiven Bereich anzeigen</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Maximize the errors, maps and attachments</source>
        <translation>Fehler, Maps und Anhänge maximieren</translation>
    </message>
    <message>
        <source>Show this revision of the channel</source>
        <translation>Diese Revision des Kanals anzeigen</translation>
    </message>
    <message>
        <source>Revision %1</source>
        <translation>Revision %1</translation>
    </message>
    <message>
        <source>Raw and Sent</source>
        <translation>Rohdaten und Gesendet</translation>
    </message>
    <message>
        <source>Show Raw beside Sent, line by line</source>
        <translation>Rohdaten und Gesendetes zeilenweise nebeneinander anzeigen</translation>
    </message>
    <message>
        <source>Five stages</source>
        <translation>Fünf Stufen</translation>
    </message>
    <message>
        <source>Next change</source>
        <translation>Nächste Änderung</translation>
    </message>
    <message>
        <source>Go to the next change</source>
        <translation>Zur nächsten Änderung gehen</translation>
    </message>
    <message>
        <source>Previous change</source>
        <translation>Vorherige Änderung</translation>
    </message>
    <message>
        <source>Go to the previous change</source>
        <translation>Zur vorherigen Änderung gehen</translation>
    </message>
    <message>
        <source>Filtered.</source>
        <translation>Gefiltert.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MessagePath</name>
    <message>
        <source>Path of the message</source>
        <translation>Weg der Nachricht</translation>
    </message>
    <message>
        <source>Show the whole path</source>
        <translation>Den ganzen Weg anzeigen</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MessageTableView</name>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Copy cell</source>
        <translation>Zelle kopieren</translation>
    </message>
    <message>
        <source>Copy rows</source>
        <translation>Zeilen kopieren</translation>
    </message>
    <message>
        <source>Copy ID</source>
        <translation>Id kopieren</translation>
    </message>
    <message>
        <source>Only %1 at %2</source>
        <translation>Nur %1 an %2</translation>
    </message>
    <message>
        <source>Only %1 anywhere</source>
        <translation>Nur %1 irgendwo</translation>
    </message>
    <message>
        <source>Exclude %1</source>
        <translation>%1 ausschließen</translation>
    </message>
    <message>
        <source>From %1 on</source>
        <translation>Ab %1</translation>
    </message>
    <message>
        <source>Up to %1</source>
        <translation>Bis %1</translation>
    </message>
    <message>
        <source>Only from this time</source>
        <translation>Nur von da an</translation>
    </message>
    <message>
        <source>Only before this time</source>
        <translation>Nur davor</translation>
    </message>
    <message>
        <source>Only on that day</source>
        <translation>Nur an diesem Tag</translation>
    </message>
    <message>
        <source>Only without %1</source>
        <translation>Nur ohne %1</translation>
    </message>
    <message>
        <source>Only %1 = %2</source>
        <translation>Nur %1 = %2</translation>
    </message>
    <message>
        <source>Only with %1</source>
        <translation>Nur mit %1</translation>
    </message>
    <message>
        <source>Exclude %1 = %2</source>
        <translation>%1 = %2 ausschließen</translation>
    </message>
    <message>
        <source>Only with this error</source>
        <translation>Nur mit diesem Fehler</translation>
    </message>
    <message>
        <source>Exclude this error</source>
        <translation>Diesen Fehler ausschließen</translation>
    </message>
    <message>
        <source>Reset columns</source>
        <translation>Spalten zurücksetzen</translation>
    </message>
    <message>
        <source>Open rule %1 of %2</source>
        <translation>Regel %1 von %2 öffnen</translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation>Nur %1</translation>
    </message>
    <message>
        <source>Add a field…</source>
        <translation>Feld hinzufügen…</translation>
    </message>
    <message>
        <source>Search for this patient</source>
        <translation>Nach diesem Patienten suchen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MessagesPage</name>
    <message>
        <source>%1 · Messages</source>
        <translation>%1 · Nachrichten</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Messages of all channels</source>
        <translation>Nachrichten aller Kanäle</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MetaDataColumnsTable</name>
    <message>
        <source>Number</source>
        <translation>Zahl</translation>
    </message>
    <message>
        <source>Boolean</source>
        <translation>Ja oder nein</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Typ</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Add column</source>
        <translation>Spalte hinzufügen</translation>
    </message>
    <message>
        <source>Remove column</source>
        <translation>Spalte entfernen</translation>
    </message>
    <message>
        <source>Column</source>
        <translation>Spalte</translation>
    </message>
    <message>
        <source>Variable mapping</source>
        <translation>Aus Variable</translation>
    </message>
    <message>
        <source>String</source>
        <translation>String</translation>
    </message>
    <message>
        <source>Timestamp</source>
        <translation>Zeitstempel</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MoreLine</name>
    <message>
        <source>More</source>
        <translation>Mehr</translation>
    </message>
</context>
<context>
    <name>millrace::ui::MovedWorkspace</name>
    <message>
        <source>Use the new folder</source>
        <translation>Neuen Ordner verwenden</translation>
    </message>
    <message>
        <source>Keep the old folder</source>
        <translation>Alten Ordner behalten</translation>
    </message>
    <message>
        <source>The folder was not mapped.</source>
        <translation>Der Ordner wurde nicht zugeordnet.</translation>
    </message>
    <message>
        <source>This workspace was moved or restored.</source>
        <translation>Dieser Arbeitsbereich wurde verschoben oder wiederhergestellt.</translation>
    </message>
    <message>
        <source>Its folder %1 is now %2. These channels still use the old one: %3.</source>
        <translation>Sein Ordner %1 ist jetzt %2. Diese Kanäle verwenden noch den alten: %3.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::NoticePage</name>
    <message>
        <source>Change storage settings</source>
        <translation>Ändern, was gespeichert wird</translation>
    </message>
    <message>
        <source>Open rule %1</source>
        <translation>Regel %1 öffnen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::OutboundTab</name>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>Documents</source>
        <translation>Dokumente</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Gesendet</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>Nummer</translation>
    </message>
    <message>
        <source>Published</source>
        <translation>Veröffentlicht</translation>
    </message>
    <message>
        <source>Document type</source>
        <translation>Dokumenttyp</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>Recipient</source>
        <translation>Empfänger</translation>
    </message>
    <message>
        <source>Publish…</source>
        <translation>Veröffentlichen…</translation>
    </message>
    <message>
        <source>New connection…</source>
        <translation>Neue Verbindung…</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>Bearbeiten…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Not used yet</source>
        <translation>Noch nicht verwendet</translation>
    </message>
    <message>
        <source>Publishing directly</source>
        <translation>Veröffentlicht direkt</translation>
    </message>
    <message>
        <source>Broker unavailable</source>
        <translation>Broker nicht erreichbar</translation>
    </message>
    <message>
        <source>Draining</source>
        <translation>Wird geleert</translation>
    </message>
    <message>
        <source>store full, publishers waiting: %1</source>
        <translation>Speicher voll, wartende Publisher: %1</translation>
    </message>
    <message>
        <source>No documents are waiting. Guaranteed ones wait here while the broker is unavailable.</source>
        <translation>Keine Dokumente warten. Garantierte warten hier, solange der Broker nicht erreichbar ist.</translation>
    </message>
    <message>
        <source>Remove %1?</source>
        <translation>%1 entfernen?</translation>
    </message>
    <message>
        <source>This cannot be undone.</source>
        <translation>Dies lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>The connection was not removed.</source>
        <translation>Die Verbindung wurde nicht entfernt.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::OutlineRows</name>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Transformer</source>
        <translation>Transformer</translation>
    </message>
    <message>
        <source>Response</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Übersicht</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
    <message>
        <source>Destinations</source>
        <translation>Ziele</translation>
    </message>
    <message>
        <source>Scripts</source>
        <translation>Skripte</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Tests</source>
        <translation>Tests</translation>
    </message>
    <message>
        <source>Revisions</source>
        <translation>Revisionen</translation>
    </message>
    <message>
        <source>off</source>
        <translation>aus</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>Prüfung</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PageArea</name>
    <message>
        <source>%1 has unsaved changes.</source>
        <translation>%1 hat nicht gespeicherte Änderungen.</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>S&amp;chließen</translation>
    </message>
    <message>
        <source>Close &amp;others</source>
        <translation>&amp;Andere schließen</translation>
    </message>
    <message>
        <source>Close tabs to the &amp;right</source>
        <translation>&amp;Rechts davon schließen</translation>
    </message>
    <message>
        <source>Move &amp;back to the main window</source>
        <translation>Zurück ins &amp;Hauptfenster</translation>
    </message>
    <message>
        <source>Move to the other &amp;side</source>
        <translation>Auf die andere &amp;Seite</translation>
    </message>
    <message>
        <source>&amp;Split to the right</source>
        <translation>Nach rechts &amp;teilen</translation>
    </message>
    <message>
        <source>Move to a new &amp;window</source>
        <translation>In ein neues &amp;Fenster</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>Queues</source>
        <translation>Warteschlangen</translation>
    </message>
    <message>
        <source>Global maps</source>
        <translation>Globale Maps</translation>
    </message>
    <message>
        <source>Threads</source>
        <translation>Threads</translation>
    </message>
    <message>
        <source>Timings</source>
        <translation>Zeiten</translation>
    </message>
    <message>
        <source>Discard the unsaved edits of %1?</source>
        <translation>Die ungespeicherten Änderungen an %1 verwerfen?</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>This can&apos;t be undone.</source>
        <translation>Das lässt sich nicht rückgängig machen.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PageOutline</name>
    <message>
        <source>Outline</source>
        <translation>Gliederung</translation>
    </message>
    <message>
        <source>not saved</source>
        <translation>nicht gespeichert</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>&amp;Open</source>
        <translation>Ö&amp;ffnen</translation>
    </message>
    <message>
        <source>Open to the &amp;side</source>
        <translation>&amp;Daneben öffnen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PagePane</name>
    <message>
        <source>%1 (not saved)</source>
        <translation>%1 (nicht gespeichert)</translation>
    </message>
    <message>
        <source>Close %1</source>
        <translation>%1 schließen</translation>
    </message>
    <message>
        <source>Outline</source>
        <translation>Gliederung</translation>
    </message>
    <message>
        <source>Open channels</source>
        <translation>Geöffnete Kanäle</translation>
    </message>
    <message>
        <source>Open a channel</source>
        <translation>Kanal öffnen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PagePanes</name>
    <message>
        <source>%1 – Millrace</source>
        <translation>%1 – Millrace</translation>
    </message>
    <message>
        <source>%1 – Isolated – Millrace</source>
        <translation>%1 – Isoliert – Millrace</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PageRail</name>
    <message>
        <source>Workspace pages</source>
        <translation>Seiten des Arbeitsbereichs</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>Code</translation>
    </message>
    <message>
        <source>Tests</source>
        <translation>Tests</translation>
    </message>
    <message>
        <source>Broker</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>AS4</source>
        <translation>AS4</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>%1 (not saved)</source>
        <translation>%1 (nicht gespeichert)</translation>
    </message>
    <message>
        <source>Channels</source>
        <translation>Kanäle</translation>
    </message>
    <message>
        <source>Monitor</source>
        <translation>Monitor</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>Server</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PageRecovery</name>
    <message>
        <source>%1 is damaged.</source>
        <translation>%1 ist beschädigt.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PaneFindBar</name>
    <message>
        <source>Find in this message</source>
        <translation>In dieser Nachricht suchen</translation>
    </message>
    <message>
        <source>Pre&amp;vious hit</source>
        <translation>Vori&amp;ger Treffer</translation>
    </message>
    <message>
        <source>Go to the previous search hit</source>
        <translation>Zur vorigen Stelle, die die Suche fand</translation>
    </message>
    <message>
        <source>Ne&amp;xt hit</source>
        <translation>Nä&amp;chster Treffer</translation>
    </message>
    <message>
        <source>Go to the next search hit</source>
        <translation>Zur nächsten Stelle, die die Suche fand</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Stop finding</source>
        <translation>Suche beenden</translation>
    </message>
    <message>
        <source>more than %1</source>
        <translation>mehr als %1</translation>
    </message>
    <message>
        <source>No hits in these panes</source>
        <translation>Keine Treffer im gezeigten Teil</translation>
    </message>
    <message>
        <source>No hits</source>
        <translation>Keine Treffer</translation>
    </message>
    <message>
        <source>Hit %1 of %2</source>
        <translation>Treffer %1 von %2</translation>
    </message>
    <message>
        <source>More than %1 hits</source>
        <translation>Mehr als %1 Treffer</translation>
    </message>
    <message>
        <source>1 hit</source>
        <translation>1 Treffer</translation>
    </message>
    <message>
        <source>%1 hits</source>
        <translation>%1 Treffer</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PaneLinks</name>
    <message>
        <source>Refused</source>
        <translation>Abgelehnt</translation>
    </message>
    <message>
        <source>Named in the response</source>
        <translation>In der Antwort genannt</translation>
    </message>
    <message>
        <source>Tested by rule %1</source>
        <translation>Von Regel %1 geprüft</translation>
    </message>
    <message>
        <source>Named in rule %1</source>
        <translation>In Regel %1 genannt</translation>
    </message>
    <message>
        <source>A constant of the mapping</source>
        <translation>Eine Konstante der Zuordnung</translation>
    </message>
    <message>
        <source>Mapped from %1</source>
        <translation>Übernommen aus %1</translation>
    </message>
    <message>
        <source>Mapped to %1</source>
        <translation>Übernommen nach %1</translation>
    </message>
    <message>
        <source>Equal value in %1: %2</source>
        <translation>Gleicher Wert in %1: %2</translation>
    </message>
    <message>
        <source>In %1: %2</source>
        <translation>In %1: %2</translation>
    </message>
    <message>
        <source>“%1”, 1 character</source>
        <translation>„%1“, 1 Zeichen</translation>
    </message>
    <message>
        <source>“%1”, %2 characters</source>
        <translation>„%1“, %2 Zeichen</translation>
    </message>
    <message>
        <source>That change is beyond the part that is shown. Choose Show all.</source>
        <translation>Diese Änderung liegt hinter dem angezeigten Teil. Wählen Sie „Alles anzeigen“.</translation>
    </message>
    <message>
        <source>too large to compare with the other panes</source>
        <translation>zu groß für einen Vergleich mit den anderen Bereichen</translation>
    </message>
    <message>
        <source>Line %1, column %2</source>
        <translation>Zeile %1, Spalte %2</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PaneTools</name>
    <message>
        <source>Highlight the field at the cursor in all panes</source>
        <translation>Das Feld an der Schreibmarke in allen Bereichen markieren</translation>
    </message>
    <message>
        <source>Differences</source>
        <translation>Unterschiede</translation>
    </message>
    <message>
        <source>Underline fields that differ from pane 1</source>
        <translation>Felder unterstreichen, die von Bereich 1 abweichen</translation>
    </message>
    <message>
        <source>Line ends</source>
        <translation>Zeilenenden</translation>
    </message>
    <message>
        <source>Show how each line ends</source>
        <translation>Zeigen, wie jede Zeile endet</translation>
    </message>
    <message>
        <source>Indent</source>
        <translation>Einrücken</translation>
    </message>
    <message>
        <source>Indent XML and JSON without changing the stored content</source>
        <translation>XML und JSON einrücken; der gespeicherte Inhalt bleibt, wie er ist</translation>
    </message>
    <message>
        <source>Wrap lines</source>
        <translation>Zeilen umbrechen</translation>
    </message>
    <message>
        <source>Continue long lines on the next row</source>
        <translation>Lange Zeilen in der nächsten Zeile fortsetzen</translation>
    </message>
    <message>
        <source>Linked selection</source>
        <translation>Verknüpfte Auswahl</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Ansicht</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PdfView</name>
    <message>
        <source>Previous page</source>
        <translation>Vorige Seite</translation>
    </message>
    <message>
        <source>Next page</source>
        <translation>Nächste Seite</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>Kleiner</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>Größer</translation>
    </message>
    <message>
        <source>Page</source>
        <translation>Seite</translation>
    </message>
    <message>
        <source>Page of the PDF</source>
        <translation>Seite des PDFs</translation>
    </message>
    <message>
        <source>Reading…</source>
        <translation>Wird gelesen…</translation>
    </message>
    <message>
        <source>of %1</source>
        <comment>page 2 of 5</comment>
        <translation>von %1</translation>
    </message>
    <message>
        <source>Page %1 of %2</source>
        <translation>Seite %1 von %2</translation>
    </message>
    <message>
        <source>%1. Save the file to open it elsewhere.</source>
        <translation>%1. Speichern Sie die Datei, um sie anderswo zu öffnen.</translation>
    </message>
    <message>
        <source>The PDF requires a password. Save it to open it elsewhere.</source>
        <translation>Das PDF verlangt ein Passwort. Gespeichert lässt es sich anderswo öffnen.</translation>
    </message>
    <message>
        <source>The PDF is damaged and can&apos;t be shown. Save it to open it elsewhere.</source>
        <translation>Das PDF ist beschädigt und kann nicht angezeigt werden. Gespeichert lässt es sich anderswo öffnen.</translation>
    </message>
    <message>
        <source>Page %1 is damaged and can&apos;t be shown.</source>
        <translation>Seite %1 ist beschädigt und kann nicht angezeigt werden.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PeopleRow</name>
    <message>
        <source>Search as text</source>
        <translation>Als Text suchen</translation>
    </message>
    <message>
        <source>Find these words anywhere, also in messages without a recognized patient</source>
        <translation>Diese Wörter überall suchen, auch in Nachrichten ohne erkannten Patienten</translation>
    </message>
    <message>
        <source>Looking for patients…</source>
        <translation>Patienten werden gesucht…</translation>
    </message>
    <message>
        <source>The patients could not be read</source>
        <translation>Die Patienten konnten nicht gelesen werden</translation>
    </message>
    <message>
        <source>1 patient</source>
        <translation>1 Patient</translation>
    </message>
    <message>
        <source>%1 patients</source>
        <translation>%1 Patienten</translation>
    </message>
    <message>
        <source>More</source>
        <translation>Mehr</translation>
    </message>
    <message>
        <source>Show only the messages of this patient</source>
        <translation>Nur die Nachrichten dieses Patienten zeigen</translation>
    </message>
    <message>
        <source>Add a word to the search to see the others</source>
        <translation>Ein weiteres Wort in der Suche zeigt die übrigen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PictureView</name>
    <message>
        <source>The pixel data is damaged</source>
        <translation>Die Pixeldaten sind beschädigt</translation>
    </message>
    <message>
        <source>Image</source>
        <translation>Bild</translation>
    </message>
    <message>
        <source>Frame</source>
        <translation>Einzelbild</translation>
    </message>
    <message>
        <source>Frame %1 of %2</source>
        <translation>Bild %1 von %2</translation>
    </message>
    <message>
        <source>%1. Save the file to open it elsewhere.</source>
        <translation>%1. Speichern Sie die Datei, um sie anderswo zu öffnen.</translation>
    </message>
    <message>
        <source>%1 by %2 pixels. Click to switch between fitted and actual size.</source>
        <translation>%1 mal %2 Pixel. Ein Klick wechselt zwischen eingepasster und tatsächlicher Größe.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PoliciesTab</name>
    <message>
        <source>Conformance policies</source>
        <translation>Konformitätsrichtlinien</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Security</source>
        <translation>Sicherheit</translation>
    </message>
    <message>
        <source>Receipts</source>
        <translation>Quittungen</translation>
    </message>
    <message>
        <source>Fragment size</source>
        <translation>Fragmentgröße</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>Verwendet von</translation>
    </message>
    <message>
        <source>There are no conformance policies. A policy holds the rules that you have agreed on with a partner: security, receipts and splitting.</source>
        <translation>Es gibt keine Konformitätsrichtlinien. Eine Richtlinie enthält die mit einem Partner vereinbarten Regeln: Sicherheit, Quittungen und Aufteilung.</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keine</translation>
    </message>
    <message>
        <source>Signed</source>
        <translation>Signiert</translation>
    </message>
    <message>
        <source>Encrypted</source>
        <translation>Verschlüsselt</translation>
    </message>
    <message>
        <source>Signed and encrypted</source>
        <translation>Signiert und verschlüsselt</translation>
    </message>
    <message>
        <source>Not split</source>
        <translation>Nicht aufgeteilt</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PolicyForm</name>
    <message>
        <source>General</source>
        <translation>Allgemein</translation>
    </message>
    <message>
        <source>Compress each payload with gzip</source>
        <translation>Nutzdaten einzeln mit gzip komprimieren</translation>
    </message>
    <message>
        <source>Notifications</source>
        <translation>Benachrichtigungen</translation>
    </message>
    <message>
        <source>Notify of receipts</source>
        <translation>Quittungen melden</translation>
    </message>
    <message>
        <source>Notify when a message has been pulled</source>
        <translation>Melden, wenn eine Nachricht abgeholt wurde</translation>
    </message>
    <message>
        <source>Notify of errors</source>
        <translation>Fehler melden</translation>
    </message>
    <message>
        <source>Security</source>
        <translation>Sicherheit</translation>
    </message>
    <message>
        <source>Sign with RSA-SHA256</source>
        <translation>Mit RSA-SHA256 signieren</translation>
    </message>
    <message>
        <source>Encrypt</source>
        <translation>Verschlüsseln</translation>
    </message>
    <message>
        <source>Cipher</source>
        <translation>Verschlüsselungsverfahren</translation>
    </message>
    <message>
        <source>Certificate reference</source>
        <translation>Zertifikatsverweis</translation>
    </message>
    <message>
        <source>Binary security token</source>
        <translation>Binäres Sicherheitstoken</translation>
    </message>
    <message>
        <source>PKI path</source>
        <translation>PKI-Pfad</translation>
    </message>
    <message>
        <source>Issuer and serial number</source>
        <translation>Aussteller und Seriennummer</translation>
    </message>
    <message>
        <source>Subject key identifier</source>
        <translation>Schlüsselkennung des Inhabers</translation>
    </message>
    <message>
        <source>Require the partner to sign the fragment header</source>
        <translation>Signatur des Partners über den Fragment-Header verlangen</translation>
    </message>
    <message>
        <source>Receipts</source>
        <translation>Quittungen</translation>
    </message>
    <message>
        <source>Use receipts</source>
        <translation>Quittungen verwenden</translation>
    </message>
    <message>
        <source>Reply pattern</source>
        <translation>Antwortmuster</translation>
    </message>
    <message>
        <source>Acknowledge</source>
        <translation>Quittieren</translation>
    </message>
    <message>
        <source>The source message</source>
        <translation>Die Quellnachricht</translation>
    </message>
    <message>
        <source>Each fragment</source>
        <translation>Jedes Fragment</translation>
    </message>
    <message>
        <source>Both</source>
        <translation>Beides</translation>
    </message>
    <message>
        <source>Receipt timeout (s)</source>
        <translation>Frist für die Quittung (s)</translation>
    </message>
    <message>
        <source>Sign receipts</source>
        <translation>Quittungen signieren</translation>
    </message>
    <message>
        <source>Include non-repudiation information</source>
        <translation>Angaben zur Nichtabstreitbarkeit aufnehmen</translation>
    </message>
    <message>
        <source>Reception awareness</source>
        <translation>Empfangskontrolle</translation>
    </message>
    <message>
        <source>Retries</source>
        <translation>Wiederholungen</translation>
    </message>
    <message>
        <source>First retry interval (s)</source>
        <translation>Erstes Wiederholungsintervall (s)</translation>
    </message>
    <message>
        <source>Interval multiplier</source>
        <translation>Faktor des Intervalls</translation>
    </message>
    <message>
        <source>Duplicate detection window (h)</source>
        <translation>Zeitraum der Duplikaterkennung (h)</translation>
    </message>
    <message>
        <source>File Size Optimization</source>
        <translation>Dateigrößenoptimierung</translation>
    </message>
    <message>
        <source>Split and join</source>
        <translation>Aufteilen und Zusammenfügen</translation>
    </message>
    <message>
        <source>Fragment size</source>
        <translation>Fragmentgröße</translation>
    </message>
    <message>
        <source>Compress before splitting</source>
        <translation>Vor dem Aufteilen komprimieren</translation>
    </message>
    <message>
        <source>Apply security to the source message</source>
        <translation>Sicherheit auf die Quellnachricht anwenden</translation>
    </message>
    <message>
        <source>Routing properties</source>
        <translation>Routing-Eigenschaften</translation>
    </message>
    <message>
        <source>The message properties that each fragment repeats, separated by commas</source>
        <translation>Die Nachrichteneigenschaften, die jedes Fragment wiederholt, durch Kommas getrennt</translation>
    </message>
    <message>
        <source>Join timeout (min)</source>
        <translation>Frist zum Zusammenfügen (min)</translation>
    </message>
    <message>
        <source>Maximum fragments</source>
        <translation>Höchstzahl der Fragmente</translation>
    </message>
    <message>
        <source>Maximum size of a received message</source>
        <translation>Maximale Größe einer empfangenen Nachricht</translation>
    </message>
    <message>
        <source>Split and join does not allow synchronous receipts, because the receipt can be made only after the fragments are joined. Under Receipts, choose Callback.</source>
        <translation>Aufteilen und Zusammenfügen erlaubt keine synchronen Quittungen, weil die Quittung erst nach dem Zusammenfügen der Fragmente entsteht. Unter „Quittungen“ Callback wählen.</translation>
    </message>
    <message>
        <source>Send fragments with PayloadInfo</source>
        <translation>Fragmente mit PayloadInfo senden</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PreviewBar</name>
    <message>
        <source>Files</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>Network and databases</source>
        <translation>Netzwerk und Datenbanken</translation>
    </message>
    <message>
        <source>Programs</source>
        <translation>Programme</translation>
    </message>
    <message>
        <source>Other channels</source>
        <translation>Andere Kanäle</translation>
    </message>
    <message>
        <source>Java, without restrictions</source>
        <translation>Java, ohne Einschränkungen</translation>
    </message>
    <message>
        <source>This channel was imported.</source>
        <translation>Dieser Kanal wurde importiert.</translation>
    </message>
    <message>
        <source>The preview runs its scripts, with files, network and programs blocked.</source>
        <translation>Die Vorschau führt seine Skripte aus; Dateien, Netzwerk und Programme sind dabei gesperrt.</translation>
    </message>
    <message>
        <source>Run its scripts</source>
        <translation>Skripte ausführen</translation>
    </message>
    <message>
        <source>Allow and run</source>
        <translation>Erlauben und ausführen</translation>
    </message>
    <message>
        <source>Block all</source>
        <translation>Alles sperren</translation>
    </message>
    <message>
        <source>Java code can&apos;t be kept from using files, the network and programs.</source>
        <translation>Java-Code lässt sich nicht von Dateien, Netzwerk und Programmen fernhalten.</translation>
    </message>
    <message>
        <source>Allowed: %1.</source>
        <translation>Erlaubt: %1.</translation>
    </message>
    <message>
        <source>These calls have real effects, so the preview runs only on request.</source>
        <translation>Diese Aufrufe wirken sich wirklich aus, daher läuft die Vorschau nur auf Anforderung.</translation>
    </message>
    <message>
        <source>The script permissions in Settings still block a call.</source>
        <translation>Die Skriptberechtigungen in den Einstellungen sperren weiterhin einen Aufruf.</translation>
    </message>
    <message>
        <source>Recording runs the channel once with real queries, requests and routing.</source>
        <translation>Zum Aufzeichnen läuft der Kanal einmal mit echten Abfragen, Anfragen und Weiterleitungen.</translation>
    </message>
    <message>
        <source>The calls were recorded.</source>
        <translation>Die Aufrufe wurden aufgezeichnet.</translation>
    </message>
    <message>
        <source>Unless you save them, they last until you close the window.</source>
        <translation>Ungespeichert bleiben sie, bis Sie das Fenster schließen.</translation>
    </message>
    <message>
        <source>Review and save…</source>
        <translation>Prüfen und speichern…</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
    <message>
        <source>Change data type</source>
        <translation>Datentyp ändern</translation>
    </message>
    <message>
        <source>Read it so</source>
        <translation>So lesen</translation>
    </message>
    <message>
        <source>It has no header</source>
        <translation>Es hat keine Kopfzeile</translation>
    </message>
    <message>
        <source>The sample looks like %1.</source>
        <translation>Das Beispiel sieht aus wie %1.</translation>
    </message>
    <message>
        <source>Edit the answer…</source>
        <translation>Antwort bearbeiten…</translation>
    </message>
    <message>
        <source>Type a reply…</source>
        <translation>Antwort eingeben…</translation>
    </message>
    <message>
        <source>Use the last stored reply</source>
        <translation>Letzte gespeicherte Antwort verwenden</translation>
    </message>
    <message>
        <source>It reads only values that the workspace has, and only in a reviewed channel.</source>
        <translation>Sie liest nur Werte des Arbeitsbereichs, und nur in einem geprüften Kanal.</translation>
    </message>
    <message>
        <source>Show endpoints</source>
        <translation>Endpunkte anzeigen</translation>
    </message>
    <message>
        <source>Record…</source>
        <translation>Aufzeichnen…</translation>
    </message>
    <message>
        <source>Functions and connections are left out, so the deployed channel may have another result.</source>
        <translation>Funktionen und Verbindungen fehlen, daher kann der bereitgestellte Kanal ein anderes Ergebnis haben.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PreviewComparison</name>
    <message>
        <source>Message to compare</source>
        <translation>Zu vergleichende Nachricht</translation>
    </message>
    <message>
        <source>Back to the selected message</source>
        <translation>Zurück zur ausgewählten Nachricht</translation>
    </message>
    <message>
        <source>Message %1 to “%2”</source>
        <translation>Nachricht %1 an „%2“</translation>
    </message>
    <message>
        <source>Stored content</source>
        <translation>Gespeicherter Inhalt</translation>
    </message>
    <message>
        <source>Preview of Process again</source>
        <translation>Vorschau der neuen Verarbeitung</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PreviewFooter</name>
    <message>
        <source>Channel to run</source>
        <translation>Auszuführender Kanal</translation>
    </message>
    <message>
        <source>Simulated reply</source>
        <translation>Simulierte Antwort</translation>
    </message>
    <message>
        <source>Message of the batch</source>
        <translation>Nachricht im Batch</translation>
    </message>
    <message>
        <source>Reply: ACK</source>
        <translation>Antwort: ACK</translation>
    </message>
    <message>
        <source>Reply: NACK</source>
        <translation>Antwort: NACK</translation>
    </message>
    <message>
        <source>Reply: timeout</source>
        <translation>Antwort: Zeitüberschreitung</translation>
    </message>
    <message>
        <source>Reply: inbound template</source>
        <translation>Antwort: eingehende Vorlage</translation>
    </message>
    <message>
        <source>Reply: as stored</source>
        <translation>Antwort: wie gespeichert</translation>
    </message>
    <message>
        <source>Reply: typed text</source>
        <translation>Antwort: eingegebener Text</translation>
    </message>
    <message>
        <source>Reply: none</source>
        <translation>Antwort: keine</translation>
    </message>
    <message>
        <source>Use the last stored reply</source>
        <translation>Letzte gespeicherte Antwort verwenden</translation>
    </message>
    <message>
        <source>Reply: sample reply</source>
        <translation>Antwort: Beispielantwort</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PreviewList</name>
    <message>
        <source>More rows are not shown.</source>
        <translation>Weitere Zeilen werden nicht angezeigt.</translation>
    </message>
    <message>
        <source>Rule, step or field</source>
        <translation>Regel, Schritt oder Feld</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Previous value</source>
        <translation>Vorheriger Wert</translation>
    </message>
    <message>
        <source>No change</source>
        <translation>Keine Änderung</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>Entfernt</translation>
    </message>
    <message>
        <source>No rule or step has run.</source>
        <translation>Es wurde keine Regel und kein Schritt ausgeführt.</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>Location</source>
        <translation>Stelle</translation>
    </message>
    <message>
        <source>No errors or log entries.</source>
        <translation>Keine Fehler oder Logeinträge.</translation>
    </message>
    <message>
        <source>The nearest recording: %1</source>
        <translation>Die ähnlichste Aufzeichnung: %1</translation>
    </message>
    <message>
        <source>The preview has not run this script.</source>
        <translation>Die Vorschau hat dieses Skript nicht ausgeführt.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PreviewPane</name>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Vorschau</translation>
    </message>
    <message>
        <source>Input</source>
        <translation>Eingabe</translation>
    </message>
    <message>
        <source>Output</source>
        <translation>Ausgabe</translation>
    </message>
    <message>
        <source>Debugger</source>
        <translation>Debugger</translation>
    </message>
    <message>
        <source>Preview options</source>
        <translation>Optionen der Vorschau</translation>
    </message>
    <message>
        <source>Allow side effects</source>
        <translation>Nebenwirkungen erlauben</translation>
    </message>
    <message>
        <source>Paused in %1</source>
        <translation>Angehalten in %1</translation>
    </message>
    <message>
        <source>Run the preview to see the current result.</source>
        <translation>Für das aktuelle Ergebnis die Vorschau ausführen.</translation>
    </message>
    <message>
        <source>Running…</source>
        <translation>Läuft…</translation>
    </message>
    <message>
        <source>Not run: %1</source>
        <translation>Nicht ausgeführt: %1</translation>
    </message>
    <message>
        <source>Not run.</source>
        <translation>Nicht ausgeführt.</translation>
    </message>
    <message>
        <source>No channel uses this code, so there is nothing to run.</source>
        <translation>Kein Kanal verwendet diesen Code, daher lässt sich nichts ausführen.</translation>
    </message>
    <message>
        <source>The result appears when the debugger has finished.</source>
        <translation>Das Ergebnis erscheint, wenn der Debugger fertig ist.</translation>
    </message>
    <message>
        <source>The preview has not run yet.</source>
        <translation>Die Vorschau wurde noch nicht ausgeführt.</translation>
    </message>
    <message>
        <source>The sample gave no message.</source>
        <translation>Das Beispiel ergab keine Nachricht.</translation>
    </message>
    <message numerus="yes">
        <source>%1 (%n more in the log)</source>
        <translation>
            <numerusform>%1 (%n weiteres im Protokoll)</numerusform>
            <numerusform>%1 (%n weitere im Protokoll)</numerusform>
        </translation>
    </message>
    <message>
        <source>Valid FHIR R4 (profiles and invariants are not checked)</source>
        <translation>Gültiges FHIR R4 (Profile und Invarianten werden nicht geprüft)</translation>
    </message>
    <message>
        <source>skipped</source>
        <translation>übersprungen</translation>
    </message>
    <message>
        <source>Script log</source>
        <translation>Skriptprotokoll</translation>
    </message>
    <message>
        <source>Restore the page</source>
        <translation>Seite wiederherstellen</translation>
    </message>
    <message>
        <source>Variables</source>
        <translation>Variablen</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Ausführen</translation>
    </message>
    <message>
        <source>Debug</source>
        <translation>Debuggen</translation>
    </message>
    <message>
        <source>Not run, because of the syntax error.</source>
        <translation>Wegen des Syntaxfehlers nicht ausgeführt.</translation>
    </message>
    <message>
        <source>There is no sample. Choose one, or give the source an inbound template.</source>
        <translation>Es gibt kein Beispiel. Wählen Sie eines, oder geben Sie der Quelle eine Eingangsvorlage.</translation>
    </message>
    <message>
        <source>Script log %1</source>
        <translation>Skriptprotokoll %1</translation>
    </message>
    <message>
        <source>Not checked. %1</source>
        <translation>Nicht geprüft. %1</translation>
    </message>
    <message>
        <source>The preview has not run this script.</source>
        <translation>Die Vorschau hat dieses Skript nicht ausgeführt.</translation>
    </message>
    <message>
        <source>D%1 and %2 more</source>
        <translation>D%1 und %2 weitere</translation>
    </message>
    <message>
        <source>D%1 cannot send with these settings.</source>
        <translation>D%1 kann mit diesen Einstellungen nicht senden.</translation>
    </message>
    <message>
        <source>would not finish</source>
        <translation>würde nicht fertig</translation>
    </message>
    <message>
        <source>would be transformed</source>
        <translation>würde transformiert</translation>
    </message>
    <message>
        <source>would be filtered</source>
        <translation>würde gefiltert</translation>
    </message>
    <message>
        <source>would be sent</source>
        <translation>würde gesendet</translation>
    </message>
    <message>
        <source>would be queued</source>
        <translation>würde eingereiht</translation>
    </message>
    <message>
        <source>would fail</source>
        <translation>würde fehlschlagen</translation>
    </message>
    <message>
        <source>Partly checked. %1</source>
        <translation>Teilweise geprüft. %1</translation>
    </message>
    <message>
        <source>Nothing would be sent: %1</source>
        <translation>Es würde nichts gesendet: %1</translation>
    </message>
    <message>
        <source>Would be filtered by %1.</source>
        <translation>Würde durch %1 gefiltert.</translation>
    </message>
    <message>
        <source>The message would not reach this destination.</source>
        <translation>Die Nachricht würde dieses Ziel nicht erreichen.</translation>
    </message>
    <message>
        <source>The message would be filtered.</source>
        <translation>Die Nachricht würde gefiltert.</translation>
    </message>
    <message>
        <source>The message would wait in the queue.</source>
        <translation>Die Nachricht würde in der Warteschlange warten.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PreviewSession</name>
    <message>
        <source>Its Raw content is not stored.</source>
        <translation>Ihre Rohdaten sind nicht gespeichert.</translation>
    </message>
    <message>
        <source>Message %1 can&apos;t be used as the sample. %2</source>
        <translation>Nachricht %1 lässt sich nicht als Beispiel verwenden. %2</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ProblemList</name>
    <message>
        <source>1 error</source>
        <translation>1 Fehler</translation>
    </message>
    <message numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>%n Fehler</numerusform>
            <numerusform>%n Fehler</numerusform>
        </translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>1 Warnung</translation>
    </message>
    <message numerus="yes">
        <source>%n warnings</source>
        <translation>
            <numerusform>%n Warnung</numerusform>
            <numerusform>%n Warnungen</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>The channel can be saved, but not deployed. %1</source>
        <translation>Speichern ist möglich, Bereitstellen nicht. %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ProblemModel</name>
    <message>
        <source>Workspace</source>
        <translation>Arbeitsbereich</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Error: %1</source>
        <translation>Fehler: %1</translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation>Warnung: %1</translation>
    </message>
    <message>
        <source>Problem</source>
        <translation>Problem</translation>
    </message>
    <message>
        <source>Location</source>
        <translation>Wo</translation>
    </message>
    <message>
        <source>%1 of %2 solved</source>
        <translation>%1 von %2 gelöst</translation>
    </message>
    <message>
        <source>Solved</source>
        <translation>Gelöst</translation>
    </message>
    <message>
        <source>Solved: %1</source>
        <translation>Gelöst: %1</translation>
    </message>
    <message>
        <source>Remedy</source>
        <translation>Abhilfe</translation>
    </message>
    <message>
        <source>%1 (%2 channels)</source>
        <translation>%1 (%2 Kanäle)</translation>
    </message>
    <message>
        <source>%1 (%2 places)</source>
        <translation>%1 (%2 Stellen)</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>Code</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ProblemRemedy</name>
    <message>
        <source>Add key</source>
        <translation>Schlüssel hinzufügen</translation>
    </message>
    <message>
        <source>Map Windows paths</source>
        <translation>Windows-Pfade zuordnen</translation>
    </message>
    <message>
        <source>Choose libraries</source>
        <translation>Bibliotheken wählen</translation>
    </message>
    <message>
        <source>Choose contexts</source>
        <translation>Kontexte wählen</translation>
    </message>
    <message>
        <source>Enter secret</source>
        <translation>Geheimnis eingeben</translation>
    </message>
    <message>
        <source>Set source queue</source>
        <translation>Quellwarteschlange einstellen</translation>
    </message>
    <message>
        <source>Open line %1</source>
        <translation>Zeile %1 öffnen</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Öffnen</translation>
    </message>
    <message>
        <source>Update the table</source>
        <translation>Tabelle aktualisieren</translation>
    </message>
    <message>
        <source>Record the header…</source>
        <translation>Kopfzeile festhalten…</translation>
    </message>
    <message>
        <source>Choose the item…</source>
        <translation>Element wählen…</translation>
    </message>
    <message>
        <source>Add JAR files…</source>
        <translation>JAR-Dateien hinzufügen…</translation>
    </message>
    <message>
        <source>Add the driver…</source>
        <translation>Treiber hinzufügen…</translation>
    </message>
    <message>
        <source>Consent and deploy…</source>
        <translation>Zustimmen und bereitstellen…</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ProblemStrip</name>
    <message>
        <source>1 error</source>
        <translation>1 Fehler</translation>
    </message>
    <message numerus="yes">
        <source>%n errors</source>
        <translation>
            <numerusform>%n Fehler</numerusform>
            <numerusform>%n Fehler</numerusform>
        </translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>1 Warnung</translation>
    </message>
    <message numerus="yes">
        <source>%n warnings</source>
        <translation>
            <numerusform>%n Warnung</numerusform>
            <numerusform>%n Warnungen</numerusform>
        </translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
    <message>
        <source>Correct it</source>
        <translation>Korrigieren</translation>
    </message>
    <message>
        <source>Write %1</source>
        <translation>Ersetzen durch %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ProblemsPanel</name>
    <message>
        <source>Filter these problems</source>
        <translation>Diese Probleme filtern</translation>
    </message>
    <message>
        <source>Check destinations</source>
        <translation>Ziele prüfen</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Errors prevent deployment</source>
        <translation>Mit einem davon lässt sich ein Kanal nicht bereitstellen</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Warnungen</translation>
    </message>
    <message>
        <source>Likely mistakes</source>
        <translation>Was vermutlich ein Versehen ist</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>Probleme</translation>
    </message>
    <message>
        <source>Errors %1</source>
        <translation>Fehler %1</translation>
    </message>
    <message>
        <source>Warnings %1</source>
        <translation>Warnungen %1</translation>
    </message>
    <message>
        <source>Checking destinations…</source>
        <translation>Ziele werden geprüft…</translation>
    </message>
    <message>
        <source>Select a channel to test the connections to its destinations</source>
        <translation>Einen Kanal auswählen, um zu prüfen, ob seine Ziele erreichbar sind</translation>
    </message>
    <message>
        <source>Open a test connection to each destination of %1</source>
        <translation>Prüfen, ob die Ziele von %1 erreichbar sind: Zu jedem wird eine Verbindung geöffnet</translation>
    </message>
    <message>
        <source>No problems match the filter (%1 hidden).</source>
        <translation>Kein Problem passt: Alle %1 sind ausgeblendet.</translation>
    </message>
    <message>
        <source>No problems were found in the channels.</source>
        <translation>In den Kanälen wurden keine Probleme gefunden.</translation>
    </message>
    <message>
        <source>Show all</source>
        <translation>Alles anzeigen</translation>
    </message>
    <message>
        <source>Check destinations of %1</source>
        <translation>Ziele von %1 prüfen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ProfileForm</name>
    <message>
        <source>Own party</source>
        <translation>Eigene Partei</translation>
    </message>
    <message>
        <source>Partner</source>
        <translation>Partner</translation>
    </message>
    <message>
        <source>General</source>
        <translation>Allgemein</translation>
    </message>
    <message>
        <source>Conformance policy</source>
        <translation>Konformitätsrichtlinie</translation>
    </message>
    <message>
        <source>Direction</source>
        <translation>Richtung</translation>
    </message>
    <message>
        <source>Binding</source>
        <translation>Binding</translation>
    </message>
    <message>
        <source>It receives this profile&apos;s messages, receipts and pull requests.</source>
        <translation>Er empfängt die Nachrichten, Quittungen und Pull-Anfragen dieses Profils.</translation>
    </message>
    <message>
        <source>Notification target</source>
        <translation>Ziel für Benachrichtigungen</translation>
    </message>
    <message>
        <source>Optional: channel://name, queue://name or topic://name</source>
        <translation>Optional: channel://Name, queue://Name oder topic://Name</translation>
    </message>
    <message>
        <source>Party ID</source>
        <translation>Partei-ID</translation>
    </message>
    <message>
        <source>Party ID type</source>
        <translation>Typ der Partei-ID</translation>
    </message>
    <message>
        <source>Optional</source>
        <translation>Optional</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>Certificate</source>
        <translation>Zertifikat</translation>
    </message>
    <message>
        <source>Also accept</source>
        <translation>Auch akzeptieren</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Dienst</translation>
    </message>
    <message>
        <source>Service type</source>
        <translation>Diensttyp</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Aktion</translation>
    </message>
    <message>
        <source>Agreement</source>
        <translation>Vereinbarung</translation>
    </message>
    <message>
        <source>P-Mode ID</source>
        <translation>P-Mode-ID</translation>
    </message>
    <message>
        <source>Message partition channel</source>
        <translation>Message Partition Channel</translation>
    </message>
    <message>
        <source>Default</source>
        <translation>Standard</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>Verbindung</translation>
    </message>
    <message>
        <source>Partner&apos;s URL</source>
        <translation>URL des Partners</translation>
    </message>
    <message>
        <source>The system&apos;s authorities</source>
        <translation>Die Zertifizierungsstellen des Systems</translation>
    </message>
    <message>
        <source>Trusted TLS certificate</source>
        <translation>Vertrauenswürdiges TLS-Zertifikat</translation>
    </message>
    <message>
        <source>TLS client certificate</source>
        <translation>TLS-Clientzertifikat</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>Optional: host:port</source>
        <translation>Optional: Host:Port</translation>
    </message>
    <message>
        <source>Timeout (s)</source>
        <translation>Zeitlimit (s)</translation>
    </message>
    <message>
        <source>Fragments sent in parallel</source>
        <translation>Parallel gesendete Fragmente</translation>
    </message>
    <message>
        <source>Pull user</source>
        <translation>Pull-Benutzer</translation>
    </message>
    <message>
        <source>Pull password</source>
        <translation>Pull-Passwort</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>Unverändert</translation>
    </message>
    <message>
        <source>Pull interval (s)</source>
        <translation>Pull-Intervall (s)</translation>
    </message>
    <message>
        <source>Ask for fragments by group and number</source>
        <translation>Fragmente nach Gruppe und Nummer anfordern</translation>
    </message>
    <message>
        <source>Listening channel</source>
        <translation>Empfangender Kanal</translation>
    </message>
    <message>
        <source>Agreement type</source>
        <translation>Typ der Vereinbarung</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ProfilesTab</name>
    <message>
        <source>Exchange profiles</source>
        <translation>Austauschprofile</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Direction</source>
        <translation>Richtung</translation>
    </message>
    <message>
        <source>Partner</source>
        <translation>Partner</translation>
    </message>
    <message>
        <source>Policy</source>
        <translation>Richtlinie</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Partner&apos;s URL</source>
        <translation>URL des Partners</translation>
    </message>
    <message>
        <source>There are no exchange profiles. A profile describes one kind of message to or from one partner.</source>
        <translation>Es gibt keine Austauschprofile. Ein Profil beschreibt eine Art von Nachrichten an einen Partner oder von ihm.</translation>
    </message>
    <message>
        <source>Create a conformance policy first.</source>
        <translation>Zuerst eine Konformitätsrichtlinie anlegen.</translation>
    </message>
    <message>
        <source>Send test message</source>
        <translation>Testnachricht senden</translation>
    </message>
    <message>
        <source>The test message was not submitted.</source>
        <translation>Die Testnachricht wurde nicht übergeben.</translation>
    </message>
    <message>
        <source>The test message was submitted. Its result appears under Transfers.</source>
        <translation>Die Testnachricht wurde übergeben. Das Ergebnis erscheint unter „Übertragungen“.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PropertyForm</name>
    <message>
        <source>Change %1</source>
        <translation>%1 ändern</translation>
    </message>
</context>
<context>
    <name>millrace::ui::PublishLink</name>
    <message>
        <source>Publish 20</source>
        <translation>20 veröffentlichen</translation>
    </message>
    <message>
        <source>Make the example publish 20 documents</source>
        <translation>Das Beispiel 20 Dokumente veröffentlichen lassen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::QueueBrowser</name>
    <message>
        <source>Number</source>
        <translation>Nummer</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>Original destination</source>
        <translation>Ursprüngliches Ziel</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>Erstellt</translation>
    </message>
    <message>
        <source>Priority</source>
        <translation>Priorität</translation>
    </message>
    <message>
        <source>Redeliveries</source>
        <translation>Wiederholungen</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Selector, such as JMSPriority &gt; 4</source>
        <translation>Selektor, etwa JMSPriority &gt; 4</translation>
    </message>
    <message>
        <source>Selector</source>
        <translation>Selektor</translation>
    </message>
    <message>
        <source>No messages are waiting.</source>
        <translation>Keine Nachrichten warten.</translation>
    </message>
    <message>
        <source>No messages match the selector.</source>
        <translation>Keine Nachricht passt zum Selektor.</translation>
    </message>
    <message>
        <source>Damaged</source>
        <translation>Beschädigt</translation>
    </message>
    <message>
        <source>Delivered</source>
        <translation>Zugestellt</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Wartet</translation>
    </message>
    <message>
        <source>Message ID</source>
        <translation>Nachrichten-ID</translation>
    </message>
    <message>
        <source>Correlation ID</source>
        <translation>Korrelations-ID</translation>
    </message>
    <message>
        <source>Subject</source>
        <translation>Betreff</translation>
    </message>
    <message>
        <source>Reply to</source>
        <translation>Antwort an</translation>
    </message>
    <message>
        <source>Content type</source>
        <translation>Inhaltstyp</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppe</translation>
    </message>
    <message>
        <source>Persistent</source>
        <translation>Persistent</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Nein</translation>
    </message>
    <message>
        <source>Expires</source>
        <translation>Läuft ab</translation>
    </message>
</context>
<context>
    <name>millrace::ui::QueueField</name>
    <message>
        <source>Never</source>
        <translation>Nie</translation>
    </message>
    <message>
        <source>On failure</source>
        <translation>Bei Fehlschlag</translation>
    </message>
    <message>
        <source>Always</source>
        <translation>Immer</translation>
    </message>
    <message>
        <source>Messages that can&apos;t be sent are marked as errors</source>
        <translation>Was nicht gesendet wird, endet als Fehler</translation>
    </message>
    <message>
        <source>Messages that can&apos;t be sent immediately are queued</source>
        <translation>Was nicht gleich gesendet wird, wartet in der Warteschlange</translation>
    </message>
    <message>
        <source>All messages are queued</source>
        <translation>Alles geht durch die Warteschlange</translation>
    </message>
    <message>
        <source>Queue: %1</source>
        <translation>Warteschlange: %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::QueuesPanel</name>
    <message>
        <source>Queues</source>
        <translation>Warteschlangen</translation>
    </message>
    <message>
        <source>No messages are queued.</source>
        <translation>Keine Nachricht wartet in einer Warteschlange.</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Connector</source>
        <translation>Konnektor</translation>
    </message>
    <message>
        <source>Queued</source>
        <translation>Wartend</translation>
    </message>
    <message>
        <source>Oldest</source>
        <translation>Älteste</translation>
    </message>
    <message>
        <source>Oldest message</source>
        <translation>Älteste Nachricht</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Jetzt</translation>
    </message>
    <message>
        <source>In %1</source>
        <translation>In %1</translation>
    </message>
    <message>
        <source>Attempts</source>
        <translation>Versuche</translation>
    </message>
    <message>
        <source>Next attempt</source>
        <translation>Nächster Versuch</translation>
    </message>
    <message>
        <source>Last error</source>
        <translation>Letzter Fehler</translation>
    </message>
    <message>
        <source>Retry now</source>
        <translation>Jetzt wiederholen</translation>
    </message>
    <message>
        <source>Stop destination</source>
        <translation>Ziel anhalten</translation>
    </message>
    <message>
        <source>Show messages</source>
        <translation>Nachrichten zeigen</translation>
    </message>
    <message>
        <source>Remove messages…</source>
        <translation>Nachrichten entfernen…</translation>
    </message>
    <message>
        <source>Start destination</source>
        <translation>Ziel starten</translation>
    </message>
    <message>
        <source>The queue was not retried.</source>
        <translation>Es wurde kein neuer Versuch gestartet.</translation>
    </message>
    <message>
        <source>Remove the queued messages (%1) of %2 in %3?</source>
        <translation>Die eingereihten Nachrichten (%1) von %2 in %3 entfernen?</translation>
    </message>
    <message>
        <source>This destination will never send them. Other connectors keep their copies.</source>
        <translation>Dieses Ziel wird sie nie senden. Andere Konnektoren behalten ihre Kopien.</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Removing…</source>
        <translation>Wird entfernt…</translation>
    </message>
    <message>
        <source>The messages were not removed.</source>
        <translation>Die Nachrichten wurden nicht entfernt.</translation>
    </message>
    <message>
        <source>Queued messages removed: %1</source>
        <translation>Entfernte eingereihte Nachrichten: %1</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Wartend</translation>
    </message>
    <message>
        <source>Hidden by Mask</source>
        <translation>Maskiert</translation>
    </message>
    <message>
        <source>%1 (held)</source>
        <translation>%1 (hält)</translation>
    </message>
    <message>
        <source>The fault may be the receiver&apos;s. The queue keeps retrying, but gives up no more until a message is accepted or you choose Continue.</source>
        <translation>Der Fehler kann beim Empfänger liegen. Die Warteschlange versucht es weiter, gibt aber nichts mehr auf, bis eine Nachricht angenommen wird oder Sie Fortfahren wählen.</translation>
    </message>
    <message>
        <source>An outage does not count.</source>
        <translation>Ein Ausfall zählt nicht.</translation>
    </message>
    <message>
        <source>The retry interval doubles, up to %1.</source>
        <translation>Die Zeit zwischen Versuchen verdoppelt sich bis auf %1.</translation>
    </message>
    <message>
        <source>Continue</source>
        <translation>Fortfahren</translation>
    </message>
    <message>
        <source>Lets the queue give up refused messages again</source>
        <translation>Lässt die Warteschlange abgelehnte Nachrichten wieder aufgeben</translation>
    </message>
    <message>
        <source>Held: three messages in a row were given up.</source>
        <translation>Die Warteschlange hält: Drei Nachrichten in Folge wurden aufgegeben.</translation>
    </message>
    <message>
        <source>Next:</source>
        <translation>Als Nächstes:</translation>
    </message>
    <message>
        <source>Message %1 fails at its next refusal, and can then be reprocessed.</source>
        <translation>Nachricht %1 schlägt bei der nächsten Ablehnung fehl und kann dann neu verarbeitet werden.</translation>
    </message>
    <message>
        <source>Message %1 fails after %2 more refusals, and can then be reprocessed.</source>
        <translation>Nachricht %1 schlägt nach %2 weiteren Ablehnungen fehl und kann dann neu verarbeitet werden.</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1 fehlgeschlagen</translation>
    </message>
    <message>
        <source>Take out of queue…</source>
        <translation>Aus Warteschlange nehmen…</translation>
    </message>
    <message>
        <source>Stop retrying the oldest message, so that those behind it are sent</source>
        <translation>Die älteste Nachricht nicht weiter versuchen, damit die folgenden gesendet werden</translation>
    </message>
    <message>
        <source>Take message %1 out of the queue of %2 in %3?</source>
        <translation>Nachricht %1 aus der Warteschlange von %2 in %3 nehmen?</translation>
    </message>
    <message>
        <source>It becomes a failure, which you can reprocess or resolve later. The messages behind it will overtake it.</source>
        <translation>Sie wird zu einem Fehlschlag, der sich später neu verarbeiten oder erledigen lässt. Die folgenden Nachrichten überholen sie.</translation>
    </message>
    <message>
        <source>Take out</source>
        <translation>Herausnehmen</translation>
    </message>
    <message>
        <source>Taking out of the queue…</source>
        <translation>Wird aus der Warteschlange genommen…</translation>
    </message>
    <message>
        <source>The message was not taken out.</source>
        <translation>Die Nachricht wurde nicht herausgenommen.</translation>
    </message>
    <message>
        <source>Message %1 is not queued anymore.</source>
        <translation>Nachricht %1 ist nicht mehr in der Warteschlange.</translation>
    </message>
    <message>
        <source>Message %1 was taken out of the queue.</source>
        <translation>Nachricht %1 wurde aus der Warteschlange genommen.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RawSettingsView</name>
    <message>
        <source>Connector settings</source>
        <translation>Konnektoreinstellungen</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>Einstellung</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ReadableView</name>
    <message>
        <source>The first %1 of %2 rows are listed.</source>
        <translation>Die ersten %1 von %2 Zeilen sind aufgeführt.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RecordedCallsDialog</name>
    <message>
        <source>Recorded calls</source>
        <translation>Aufgezeichnete Aufrufe</translation>
    </message>
    <message>
        <source>A recording is not pruned, and can be kept in git.</source>
        <translation>Eine Aufzeichnung wird nicht bereinigt und kann in git liegen.</translation>
    </message>
    <message>
        <source>Remove any patient data from it, and any credential that is not masked.</source>
        <translation>Entfernen Sie daraus Patientendaten und nicht maskierte Zugangsdaten.</translation>
    </message>
    <message>
        <source>The saved calls can&apos;t be read.</source>
        <translation>Die gespeicherten Aufrufe können nicht gelesen werden.</translation>
    </message>
    <message>
        <source>The calls were not saved.</source>
        <translation>Die Aufrufe wurden nicht gespeichert.</translation>
    </message>
    <message>
        <source>No calls are recorded. To write them by hand, see Recorded calls in the help.</source>
        <translation>Es sind keine Aufrufe aufgezeichnet. Wie Sie sie von Hand schreiben, steht in der Hilfe unter „Recorded calls“.</translation>
    </message>
    <message>
        <source>Overwrite</source>
        <translation>Überschreiben</translation>
    </message>
    <message>
        <source>This was changed elsewhere. Overwrite that change, or cancel to keep it.</source>
        <translation>Dies wurde an anderer Stelle geändert. Überschreiben ersetzt diese Änderung, Abbrechen behält sie.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RecoveryNotices</name>
    <message>
        <source>The edits can&apos;t be recovered.</source>
        <translation>Die Änderungen lassen sich nicht wiederherstellen.</translation>
    </message>
    <message>
        <source>Unsaved edits were recovered: %1.</source>
        <translation>Ungespeicherte Änderungen wurden wiederhergestellt: %1.</translation>
    </message>
    <message>
        <source>You can save or discard them there.</source>
        <translation>Sie lassen sich dort speichern oder verwerfen.</translation>
    </message>
    <message>
        <source>Unsaved edits come back when you open these: %1.</source>
        <translation>Ungespeicherte Änderungen kehren beim Öffnen zurück: %1.</translation>
    </message>
    <message>
        <source>Discard them</source>
        <translation>Änderungen verwerfen</translation>
    </message>
    <message>
        <source>The channel could not be saved.</source>
        <translation>Der Kanal ließ sich nicht speichern.</translation>
    </message>
    <message>
        <source>%1 was deleted, and has unsaved edits.</source>
        <translation>%1 wurde gelöscht und hat ungespeicherte Änderungen.</translation>
    </message>
    <message>
        <source>You can create the channel again with these edits, but without its messages.</source>
        <translation>Der Kanal lässt sich mit diesen Änderungen neu anlegen, aber ohne seine Nachrichten.</translation>
    </message>
    <message>
        <source>Create it again</source>
        <translation>Neu anlegen</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ReferenceList</name>
    <message>
        <source>Search the reference</source>
        <translation>Referenz durchsuchen</translation>
    </message>
    <message>
        <source>Script reference</source>
        <translation>Skriptreferenz</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message>
        <source>Code templates: %1</source>
        <translation>Codevorlagen: %1</translation>
    </message>
    <message>
        <source>Members of %1</source>
        <translation>Elemente von %1</translation>
    </message>
    <message>
        <source>No entry matches.</source>
        <translation>Kein Eintrag passt.</translation>
    </message>
    <message>
        <source>Double-click or drag an entry to insert it.</source>
        <translation>Doppelklick oder Ziehen fügt einen Eintrag ein.</translation>
    </message>
    <message>
        <source>Double-click an entry to copy it.</source>
        <translation>Ein Doppelklick kopiert einen Eintrag.</translation>
    </message>
    <message>
        <source>API: %1</source>
        <translation>API: %1</translation>
    </message>
    <message>
        <source>Search for a task or name</source>
        <translation>Aufgabe oder Namen suchen</translation>
    </message>
    <message>
        <source>Insert</source>
        <translation>Einfügen</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>Code</translation>
    </message>
    <message>
        <source>For another script: %1.</source>
        <translation>Für ein anderes Skript: %1.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ReferencePage</name>
    <message>
        <source>Copied: %1</source>
        <translation>Kopiert: %1</translation>
    </message>
    <message>
        <source>Script reference</source>
        <translation>Skriptreferenz</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RelatedChannelsQuestion</name>
    <message>
        <source>The selection depends on channels that are not started.</source>
        <translation>Die Auswahl hängt von Kanälen ab, die nicht gestartet sind.</translation>
    </message>
    <message>
        <source>Other channels depend on the selection.</source>
        <translation>Andere Kanäle hängen von der Auswahl ab.</translation>
    </message>
    <message>
        <source>Messages that are sent to them may fail.</source>
        <translation>Nachrichten an diese Kanäle können fehlschlagen.</translation>
    </message>
    <message>
        <source>Their messages may fail if they keep running.</source>
        <translation>Laufen sie weiter, können ihre Nachrichten fehlschlagen.</translation>
    </message>
    <message>
        <source>Only the selection</source>
        <translation>Nur die Auswahl</translation>
    </message>
    <message>
        <source>Start them too</source>
        <translation>Auch diese starten</translation>
    </message>
    <message>
        <source>Undeploy them too</source>
        <translation>Auch diese zurückziehen</translation>
    </message>
    <message>
        <source>Pause them too</source>
        <translation>Auch diese pausieren</translation>
    </message>
    <message>
        <source>Stop them too</source>
        <translation>Auch diese anhalten</translation>
    </message>
    <message>
        <source>%1 (disabled)</source>
        <translation>%1 (deaktiviert)</translation>
    </message>
    <message>
        <source>%1, and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RemedyDialogs</name>
    <message>
        <source>Deploy now</source>
        <translation>Jetzt bereitstellen</translation>
    </message>
    <message>
        <source>Update the table</source>
        <translation>Tabelle aktualisieren</translation>
    </message>
    <message>
        <source>The table was not updated.</source>
        <translation>Die Tabelle wurde nicht aktualisiert.</translation>
    </message>
    <message>
        <source>Each matching item</source>
        <translation>Jedes passende Element</translation>
    </message>
    <message>
        <source>The first item</source>
        <translation>Das erste Element</translation>
    </message>
    <message>
        <source>Which item should this row change?</source>
        <translation>Welches Element soll diese Zeile ändern?</translation>
    </message>
    <message>
        <source>Copy the JAR file to %1 on %2.</source>
        <translation>Kopieren Sie die JAR-Datei auf %2 nach %1.</translation>
    </message>
    <message>
        <source>Add JAR files</source>
        <translation>JAR-Dateien hinzufügen</translation>
    </message>
    <message>
        <source>Java libraries (*.jar)</source>
        <translation>Java-Bibliotheken (*.jar)</translation>
    </message>
    <message>
        <source>Not all JAR files were copied to %1.</source>
        <translation>Nicht alle JAR-Dateien wurden nach %1 kopiert.</translation>
    </message>
    <message>
        <source>Copied to %1.</source>
        <translation>Nach %1 kopiert.</translation>
    </message>
    <message>
        <source>Channels load the files when they are next deployed.</source>
        <translation>Kanäle laden die Dateien bei ihrer nächsten Bereitstellung.</translation>
    </message>
    <message>
        <source>Record the header</source>
        <translation>Kopfzeile festhalten</translation>
    </message>
    <message>
        <source>Paste the header row of a file that the channel reads correctly:</source>
        <translation>Fügen Sie die Kopfzeile einer Datei ein, die der Kanal richtig liest:</translation>
    </message>
    <message>
        <source>The header was not recorded.</source>
        <translation>Die Kopfzeile wurde nicht festgehalten.</translation>
    </message>
    <message>
        <source>Not all Windows paths were mapped.</source>
        <translation>Nicht alle Windows-Pfade wurden zugeordnet.</translation>
    </message>
    <message>
        <source>Show endpoints</source>
        <translation>Endpunkte anzeigen</translation>
    </message>
    <message>
        <source>The Windows paths are mapped.</source>
        <translation>Die Windows-Pfade sind zugeordnet.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RemoteFolderField</name>
    <message>
        <source>Directory</source>
        <translation>Ordner</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RemoveExamplesDialog</name>
    <message>
        <source>Remove the examples</source>
        <translation>Beispiele entfernen</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Reason to keep it</source>
        <translation>Grund zum Behalten</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Edited</source>
        <translation>Geändert</translation>
    </message>
    <message>
        <source>Messages received: %1</source>
        <translation>Empfangene Nachrichten: %1</translation>
    </message>
    <message>
        <source>Used by %1</source>
        <translation>Verwendet von %1</translation>
    </message>
    <message>
        <source>Nothing was removed, because an example has been used meanwhile.</source>
        <translation>Nichts wurde entfernt, weil ein Beispiel inzwischen verwendet wurde.</translation>
    </message>
    <message>
        <source>%1 could not be deleted.</source>
        <translation>%1 ließ sich nicht löschen.</translation>
    </message>
    <message>
        <source>The undelivered messages could not be counted. %1</source>
        <translation>Die nicht zugestellten Nachrichten konnten nicht gezählt werden. %1</translation>
    </message>
    <message>
        <source>Undelivered: %1</source>
        <translation>Nicht zugestellt: %1</translation>
    </message>
    <message>
        <source>The checked channels are deleted, with their messages and tests. Files, certificates and AS4 profiles stay. So do the broker&apos;s topic, subscription and document type, and the broker stays online.</source>
        <translation>Die markierten Kanäle werden mit ihren Nachrichten und Tests gelöscht. Dateien, Zertifikate und AS4-Profile bleiben erhalten, ebenso Topic, Abonnement und Dokumenttyp im Broker. Der Broker bleibt online.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RenameBar</name>
    <message>
        <source>New name</source>
        <translation>Neuer Name</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RepliesForm</name>
    <message>
        <source>Reply of %1</source>
        <translation>Antwort von %1</translation>
    </message>
    <message>
        <source>ACK</source>
        <translation>ACK</translation>
    </message>
    <message>
        <source>NACK</source>
        <translation>NACK</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>Timeout</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ReprocessForm</name>
    <message>
        <source>Edit the message first</source>
        <translation>Nachricht zuerst bearbeiten</translation>
    </message>
    <message>
        <source>Reprocess</source>
        <translation>Neu verarbeiten</translation>
    </message>
    <message>
        <source>All of the original search</source>
        <translation>Alle der ursprünglichen Suche</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Sends an edited copy. The original keeps its content.</source>
        <translation>Sendet eine bearbeitete Kopie. Das Original behält seinen Inhalt.</translation>
    </message>
    <message>
        <source>To</source>
        <translation>An</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Overwrite delivered messages instead of copying them</source>
        <translation>Zugestellte Nachrichten überschreiben statt kopieren</translation>
    </message>
    <message>
        <source>Earlier jobs</source>
        <translation>Frühere Aufträge</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Optionen</translation>
    </message>
    <message>
        <source>All destinations</source>
        <translation>Alle Ziele</translation>
    </message>
    <message>
        <source>No destination</source>
        <translation>Kein Ziel</translation>
    </message>
    <message>
        <source>The raw content of this message is not stored.</source>
        <translation>Die Rohdaten dieser Nachricht sind nicht gespeichert.</translation>
    </message>
    <message>
        <source>Finding out what would go where…</source>
        <translation>Es wird ermittelt, was wohin gesendet würde…</translation>
    </message>
    <message>
        <source>Select at least one destination.</source>
        <translation>Es ist kein Ziel ausgewählt: Mindestens eines ankreuzen.</translation>
    </message>
    <message>
        <source>Choose how the failed messages are sent again.</source>
        <translation>Wählen, wie die fehlgeschlagenen Nachrichten erneut gesendet werden.</translation>
    </message>
    <message>
        <source>The edited copy takes the original&apos;s place in the queue of “%1”.</source>
        <translation>Die bearbeitete Kopie übernimmt den Platz des Originals in der Warteschlange von „%1“.</translation>
    </message>
    <message>
        <source>“%1” is not started: deploy it first.</source>
        <translation>„%1“ ist nicht gestartet: Stellen Sie den Kanal zuerst bereit.</translation>
    </message>
    <message>
        <source>For messages that have failed in a later channel (%1), the filtered destinations and the postprocessor of “%2” do not run again.</source>
        <translation>Für Nachrichten, die in einem späteren Kanal fehlgeschlagen sind (%1), laufen die gefilterten Ziele und der Postprocessor von „%2“ nicht erneut.</translation>
    </message>
    <message>
        <source>Reprocess message %1</source>
        <translation>Nachricht %1 verarbeiten</translation>
    </message>
    <message>
        <source>Not sent, because the content is empty.</source>
        <translation>Nicht gesendet, da der Inhalt leer ist.</translation>
    </message>
    <message>
        <source>Nothing was sent, because the plan has changed. Check it again.</source>
        <translation>Es wurde nichts gesendet, da sich der Plan geändert hat. Bitte erneut prüfen.</translation>
    </message>
    <message>
        <source>The %1 messages selected earlier</source>
        <translation>Die %1 zuvor ausgewählten Nachrichten</translation>
    </message>
    <message>
        <source>Only the first</source>
        <translation>Nur die erste</translation>
    </message>
    <message>
        <source>Send the oldest message and open it. The job stays paused until you resume it.</source>
        <translation>Die älteste Nachricht senden und öffnen. Der Auftrag bleibt pausiert, bis er fortgesetzt wird.</translation>
    </message>
    <message>
        <source>Previewing…</source>
        <translation>Vorschau läuft…</translation>
    </message>
    <message>
        <source>There is no preview: %1</source>
        <translation>Es gibt keine Vorschau: %1</translation>
    </message>
    <message>
        <source>Confirm that the server may get the credentials, or process again.</source>
        <translation>Bestätigen, dass der Server die Zugangsdaten erhalten darf, oder neu verarbeiten.</translation>
    </message>
    <message>
        <source>Sends the text through the source to all destinations, as new messages. Message %1 stays as it is.</source>
        <translation>Sendet den Text als neue Nachrichten durch die Quelle an alle Ziele. Nachricht %1 bleibt, wie sie ist.</translation>
    </message>
    <message>
        <source>No copies are made. The new results take the place of the previous ones.</source>
        <translation>Es entstehen keine Kopien. Die neuen Ergebnisse treten an die Stelle der bisherigen.</translation>
    </message>
    <message>
        <source>Send the batch</source>
        <translation>Batch senden</translation>
    </message>
    <message>
        <source>Reprocess %1 + %2</source>
        <translation>%1 + %2 erneut verarbeiten</translation>
    </message>
    <message>
        <source>Reprocess %1</source>
        <translation>%1 erneut verarbeiten</translation>
    </message>
    <message>
        <source>Take out of queue…</source>
        <translation>Aus Warteschlange nehmen…</translation>
    </message>
    <message>
        <source>Stop retrying a message, so that those behind it are sent</source>
        <translation>Eine Nachricht nicht mehr wiederholen, damit die folgenden gesendet werden</translation>
    </message>
    <message>
        <source>“%1” was not reached either, and stays open (%2).</source>
        <translation>„%1“ wurde ebenfalls nicht erreicht und bleibt offen (%2).</translation>
    </message>
    <message>
        <source>“%1” was filtered after the failure, and does not run again (%2).</source>
        <translation>„%1“ wurde nach dem Fehlschlag gefiltert und läuft nicht erneut (%2).</translation>
    </message>
    <message>
        <source>To include such a destination, check it under To.</source>
        <translation>Um ein solches Ziel einzubeziehen, es unter „An“ ankreuzen.</translation>
    </message>
    <message>
        <source>“%1” or a value that it can use has changed, so this is a new plan.</source>
        <translation>„%1“ oder ein Wert, den der Kanal verwenden kann, hat sich geändert. Dies ist daher ein neuer Plan.</translation>
    </message>
    <message>
        <source>These messages cannot be repaired or overwritten until %1, because they were processed while the clock was ahead.</source>
        <translation>Diese Nachrichten können bis %1 weder repariert noch überschrieben werden, weil die Uhr bei ihrer Verarbeitung vorging.</translation>
    </message>
    <message>
        <source>Confirm that the failed messages are processed again.</source>
        <translation>Bitte bestätigen, dass die fehlgeschlagenen Nachrichten neu verarbeitet werden.</translation>
    </message>
    <message>
        <source>“%1” is not started: start it first.</source>
        <translation>„%1“ ist nicht gestartet: Bitte zuerst starten.</translation>
    </message>
    <message>
        <source>“%1” reprocesses what it has received. To apply a change that was made before that channel, mark the failures as resolved, and then send copies.</source>
        <translation>„%1“ verarbeitet neu, was der Kanal empfangen hat. Um eine Änderung vor diesem Kanal anzuwenden, die Fehler als erledigt markieren und dann Kopien senden.</translation>
    </message>
    <message>
        <source>“%1” runs as it was deployed, without the changes that were saved since.</source>
        <translation>„%1“ läuft wie bereitgestellt, ohne die seither gespeicherten Änderungen.</translation>
    </message>
    <message>
        <source>“%1” runs without the unsaved edits in: %2.</source>
        <translation>„%1“ läuft ohne die ungespeicherten Änderungen in: %2.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ReprocessGroups</name>
    <message>
        <source>The receiver never got them.</source>
        <translation>Der Empfänger hat sie nie erhalten.</translation>
    </message>
    <message>
        <source>The receiver answered with an error.</source>
        <translation>Der Empfänger hat mit einem Fehler geantwortet.</translation>
    </message>
    <message>
        <source>No answer says whether the receiver has them. Sending again can duplicate them.</source>
        <translation>Keine Antwort sagt, ob der Empfänger sie hat. Erneutes Senden kann sie verdoppeln.</translation>
    </message>
    <message>
        <source>The receiver has them. They failed afterwards, as in the response transformer.</source>
        <translation>Der Empfänger hat sie. Sie schlugen danach fehl, etwa im Antwort-Transformer.</translation>
    </message>
    <message>
        <source>Include</source>
        <translation>Einbeziehen</translation>
    </message>
    <message>
        <source>Waiting in a queue</source>
        <translation>In einer Warteschlange</translation>
    </message>
    <message>
        <source>A message that is processed again keeps its place in the queue.</source>
        <translation>Eine erneut verarbeitete Nachricht behält ihren Platz in der Warteschlange.</translation>
    </message>
    <message>
        <source>Possibly replaced</source>
        <translation>Möglicherweise ersetzt</translation>
    </message>
    <message>
        <source>A later message may have taken their place.</source>
        <translation>Eine spätere Nachricht kann sie ersetzt haben.</translation>
    </message>
    <message>
        <source>Mark as resolved</source>
        <translation>Als erledigt markieren</translation>
    </message>
    <message>
        <source>Close these failures without sending anything</source>
        <translation>Diese Fehler schließen, ohne etwas zu senden</translation>
    </message>
    <message>
        <source>Already delivered, as a copy</source>
        <translation>Bereits zugestellt, als Kopie</translation>
    </message>
    <message>
        <source>Sends linked copies to the destinations where a message has no open failure and is not queued.</source>
        <translation>Sendet verknüpfte Kopien an die Ziele, bei denen eine Nachricht keinen offenen Fehler hat und nicht eingereiht ist.</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
    <message>
        <source>List these messages, up to %1 of a channel</source>
        <translation>Diese Nachrichten auflisten, bis zu %1 eines Kanals</translation>
    </message>
    <message>
        <source>Also filtered, unconfirmed, resolved or passed on.</source>
        <translation>Auch gefilterte, unbestätigte, erledigte oder weitergegebene.</translation>
    </message>
    <message>
        <source>All scripts run again for these.</source>
        <translation>Für diese laufen alle Skripte erneut.</translation>
    </message>
    <message>
        <source>Not checked for a newer message about the same patient: %1.</source>
        <translation>Nicht auf eine neuere Nachricht zum selben Patienten geprüft: %1.</translation>
    </message>
    <message>
        <source>patient ID</source>
        <translation>Patienten-ID</translation>
    </message>
    <message>
        <source>Left out where a newer message with the same %2 was sent or queued since: %1.</source>
        <translation>Ausgelassen, weil inzwischen eine neuere Nachricht mit gleichem Wert in %2 gesendet oder eingereiht wurde: %1.</translation>
    </message>
    <message>
        <source>For %1 of the chosen messages, a newer one with the same %2 was sent or queued since.</source>
        <translation>Zu %1 der gewählten Nachrichten wurde inzwischen eine neuere mit gleichem Wert in %2 gesendet oder eingereiht.</translation>
    </message>
    <message>
        <source>Leave out</source>
        <translation>Auslassen</translation>
    </message>
    <message>
        <source>Sent without the correction that an edited copy has made since: %1.</source>
        <translation>Ohne die spätere Korrektur einer bearbeiteten Kopie gesendet: %1.</translation>
    </message>
    <message>
        <source>Left out because an unfinished job has sent them: %1.</source>
        <translation>Ausgelassen, weil ein unfertiger Auftrag sie gesendet hat: %1.</translation>
    </message>
    <message>
        <source>Sent again, although an unfinished job has sent them: %1.</source>
        <translation>Erneut gesendet, obwohl ein unfertiger Auftrag sie gesendet hat: %1.</translation>
    </message>
    <message>
        <source>Replaced by a later message</source>
        <translation>Durch eine spätere Nachricht ersetzt</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>und %1 weitere</translation>
    </message>
    <message>
        <source>The column that identifies the patient</source>
        <translation>Die Spalte, die den Patienten identifiziert</translation>
    </message>
    <message>
        <source>Patient in column %1</source>
        <translation>Patient in Spalte %1</translation>
    </message>
    <message>
        <source>Choose a column</source>
        <translation>Spalte wählen</translation>
    </message>
    <message>
        <source>Taken out of a queue</source>
        <translation>Aus einer Warteschlange genommen</translation>
    </message>
    <message>
        <source>A user has ended their attempts on purpose.</source>
        <translation>Ihre Versuche wurden absichtlich beendet.</translation>
    </message>
    <message>
        <source>They also count in the groups above.</source>
        <translation>Sie zählen auch in den Gruppen darüber.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ReprocessWays</name>
    <message>
        <source>Choose one.</source>
        <translation>Eine Auswahl ist nötig.</translation>
    </message>
    <message>
        <source>How</source>
        <translation>Vorgehen</translation>
    </message>
    <message>
        <source>This destination comes after a failure, and was filtered or not reached. Its filter decides again.</source>
        <translation>Dieses Ziel folgt auf einen Fehler und wurde gefiltert oder nicht erreicht. Sein Filter entscheidet erneut.</translation>
    </message>
    <message>
        <source>Also run “%1” (%2)</source>
        <translation>Auch „%1“ ausführen (%2)</translation>
    </message>
    <message>
        <source>Send the current credentials there</source>
        <translation>Die aktuellen Zugangsdaten dorthin senden</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleichen</translation>
    </message>
    <message>
        <source>Show the stored and the previewed content side by side</source>
        <translation>Den gespeicherten Inhalt und die Vorschau nebeneinander anzeigen</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>The stored content is sent unchanged. Only the response transformer runs.</source>
        <translation>Der gespeicherte Inhalt wird unverändert gesendet. Nur der Antwort-Transformer läuft.</translation>
    </message>
    <message>
        <source>Processing again runs all scripts, which repeat their effects. The earlier content is kept.</source>
        <translation>Die neue Verarbeitung führt alle Skripte aus, die ihre Wirkungen wiederholen. Der frühere Inhalt bleibt erhalten.</translation>
    </message>
    <message>
        <source>Only for the failures.</source>
        <translation>Nur für die Fehlschläge.</translation>
    </message>
    <message>
        <source>The credentials have changed, but it still goes to %1, which a variable had supplied. If the server has changed too, process again.</source>
        <translation>Die Zugangsdaten haben sich geändert, aber der Inhalt geht weiter an %1, das eine Variable geliefert hatte. Hat sich auch der Server geändert, neu verarbeiten.</translation>
    </message>
    <message>
        <source>If the problem was at the receiver, or with its address or password.</source>
        <translation>Wenn das Problem beim Empfänger, seiner Adresse oder seinem Passwort lag.</translation>
    </message>
    <message>
        <source>If you have changed the channel, or later steps wait for this delivery.</source>
        <translation>Wenn der Kanal geändert wurde oder spätere Schritte auf diese Zustellung warten.</translation>
    </message>
    <message>
        <source>Select it to confirm.</source>
        <translation>Zum Bestätigen auswählen.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ResourceDialog</name>
    <message>
        <source>Add resource</source>
        <translation>Ressource hinzufügen</translation>
    </message>
    <message>
        <source>Edit resource</source>
        <translation>Ressource bearbeiten</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Directory</source>
        <translation>Ordner</translation>
    </message>
    <message>
        <source>Absolute, or relative to the workspace</source>
        <translation>Absolut oder relativ zum Arbeitsbereich</translation>
    </message>
    <message>
        <source>Choose a folder</source>
        <translation>Ordner wählen</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message>
        <source>Include all subdirectories</source>
        <translation>Auch Unterordner</translation>
    </message>
    <message>
        <source>Include with global scripts</source>
        <translation>Auch für globale Skripte</translation>
    </message>
    <message>
        <source>Load parent-first</source>
        <translation>Installierte Klassen zuerst</translation>
    </message>
    <message>
        <source>Prefers the classes of installed libraries to those of the channel&apos;s resources.</source>
        <translation>Klassen installierter Bibliotheken haben Vorrang vor denen aus den Ressourcen des Kanals.</translation>
    </message>
    <message>
        <source>Overwrite</source>
        <translation>Überschreiben</translation>
    </message>
    <message>
        <source>This was changed elsewhere. Overwrite that change, or cancel to keep it.</source>
        <translation>Dies wurde an anderer Stelle geändert. Überschreiben ersetzt diese Änderung, Abbrechen behält sie.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ResourcesPage</name>
    <message>
        <source>Add resource…</source>
        <translation>Ressource hinzufügen…</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>Bearbeiten…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>Aktualisieren</translation>
    </message>
    <message>
        <source>Resources</source>
        <translation>Ressourcen</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Global scripts</source>
        <translation>Globale Skripte</translation>
    </message>
    <message>
        <source>Load parent-first</source>
        <translation>Installierte Klassen zuerst</translation>
    </message>
    <message>
        <source>Directory</source>
        <translation>Ordner</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message>
        <source>Loaded libraries</source>
        <translation>Geladene Bibliotheken</translation>
    </message>
    <message>
        <source>The resource was not removed.</source>
        <translation>Die Ressource wurde nicht entfernt.</translation>
    </message>
    <message>
        <source>Remove the resource %1?</source>
        <translation>Ressource %1 entfernen?</translation>
    </message>
    <message>
        <source>Channels lose its libraries when they are next deployed. No files are deleted.</source>
        <translation>Kanäle verlieren ihre Bibliotheken bei der nächsten Bereitstellung. Dateien werden nicht gelöscht.</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>No</source>
        <translation>Nein</translation>
    </message>
    <message>
        <source>Channels that use this resource load the JAR files in %1 when they are deployed.</source>
        <translation>Kanäle mit dieser Ressource laden bei der Bereitstellung die JAR-Dateien in %1.</translation>
    </message>
    <message>
        <source>The folder %1 does not exist. Create it and put JAR files into it.</source>
        <translation>Der Ordner %1 existiert nicht. Ordner anlegen und JAR-Dateien darin ablegen.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ResultComparison</name>
    <message>
        <source>There is no such result.</source>
        <translation>Dieses Ergebnis gibt es nicht.</translation>
    </message>
    <message>
        <source>Differences by field</source>
        <translation>Unterschiede nach Feld</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>Feld</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>Ort</translation>
    </message>
    <message>
        <source>Expected</source>
        <translation>Erwartet</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Vorher</translation>
    </message>
    <message>
        <source>Actual</source>
        <translation>Tatsächlich</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Danach</translation>
    </message>
    <message>
        <source>Changed by</source>
        <translation>Geändert von</translation>
    </message>
    <message>
        <source>Changes %1</source>
        <translation>Änderungen %1</translation>
    </message>
    <message>
        <source>Results</source>
        <translation>Ergebnisse</translation>
    </message>
    <message>
        <source>(none)</source>
        <translation>(nichts)</translation>
    </message>
    <message>
        <source>Input</source>
        <translation>Eingabe</translation>
    </message>
    <message>
        <source>The content of this message is not available.</source>
        <translation>Der Inhalt dieser Nachricht ist nicht verfügbar.</translation>
    </message>
    <message>
        <source>The sender would get no reply.</source>
        <translation>Der Absender bekäme keine Antwort.</translation>
    </message>
    <message>
        <source>Would fail: %1</source>
        <translation>Würde fehlschlagen: %1</translation>
    </message>
    <message>
        <source>Would be filtered at the source.</source>
        <translation>Würde an der Quelle gefiltert.</translation>
    </message>
    <message>
        <source>Would be filtered at this destination.</source>
        <translation>Würde an diesem Ziel gefiltert.</translation>
    </message>
    <message>
        <source>The message would not reach this destination.</source>
        <translation>Die Nachricht würde dieses Ziel nicht erreichen.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::Review</name>
    <message>
        <source>Variable %1</source>
        <translation>Variable %1</translation>
    </message>
    <message>
        <source>Column %1</source>
        <translation>Spalte %1</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Warnungen</translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) would fail at %1.</source>
        <translation>
            <numerusform>%n Nachricht würde bei %1 fehlschlagen.</numerusform>
            <numerusform>%n Nachrichten würden bei %1 fehlschlagen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The sender would get no reply to %n message(s).</source>
        <translation>
            <numerusform>Der Absender bekäme auf %n Nachricht keine Antwort.</numerusform>
            <numerusform>Der Absender bekäme auf %n Nachrichten keine Antwort.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 would no longer get %2 of these messages.</source>
        <translation>%1 bekäme %2 dieser Nachrichten nicht mehr.</translation>
    </message>
    <message numerus="yes">
        <source>%1 would get %n message(s) that it does not get now.</source>
        <translation>
            <numerusform>%1 bekäme %n Nachricht, die bisher nicht dorthin geht.</numerusform>
            <numerusform>%1 bekäme %n Nachrichten, die bisher nicht dorthin gehen.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n saved test(s) expect another value of %1.</source>
        <translation>
            <numerusform>%n gespeicherter Test erwartet in %1 einen anderen Wert.</numerusform>
            <numerusform>%n gespeicherte Tests erwarten in %1 einen anderen Wert.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n message(s) not checked</source>
        <translation>
            <numerusform>%n Nachricht nicht geprüft</numerusform>
            <numerusform>%n Nachrichten nicht geprüft</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n message(s) %2</source>
        <translation>
            <numerusform>%1 von %n Nachricht %2</numerusform>
            <numerusform>%1 von %n Nachrichten %2</numerusform>
        </translation>
    </message>
    <message>
        <source>Input</source>
        <translation>Eingabe</translation>
    </message>
    <message>
        <source>Message %1 · %2</source>
        <translation>Nachricht %1 · %2</translation>
    </message>
    <message>
        <source>Deploy script</source>
        <translation>Deploy-Skript</translation>
    </message>
    <message>
        <source>Attachment %1</source>
        <translation>Anhang %1</translation>
    </message>
    <message>
        <source>Write %1 · %2</source>
        <translation>Schreibzugriff %1 · %2</translation>
    </message>
    <message>
        <source>Call</source>
        <translation>Aufruf</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>The edit has a problem</source>
        <translation>Die Änderung hat ein Problem</translation>
    </message>
    <message>
        <source>Another type of source</source>
        <translation>Andere Art von Quelle</translation>
    </message>
    <message numerus="yes">
        <source>%n test(s) expect another result</source>
        <translation>
            <numerusform>%n Test erwartet ein anderes Ergebnis</numerusform>
            <numerusform>%n Tests erwarten ein anderes Ergebnis</numerusform>
        </translation>
    </message>
    <message>
        <source>No messages to check</source>
        <translation>Keine Nachrichten zu prüfen</translation>
    </message>
    <message>
        <source>The source would change from %1 to %2.</source>
        <translation>Die Quelle würde von %1 zu %2 wechseln.</translation>
    </message>
    <message>
        <source>The source has another address</source>
        <translation>Die Quelle hat eine andere Adresse</translation>
    </message>
    <message numerus="yes">
        <source>%n edit(s) not checked</source>
        <translation>
            <numerusform>%n Änderung nicht geprüft</numerusform>
            <numerusform>%n Änderungen nicht geprüft</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::ReviewPage</name>
    <message>
        <source>Review of all edits</source>
        <translation>Prüfung aller Änderungen</translation>
    </message>
    <message>
        <source>The %1 newest messages</source>
        <translation>Die %1 neuesten Nachrichten</translation>
    </message>
    <message>
        <source>The list has more.</source>
        <translation>Die Liste enthält mehr.</translation>
    </message>
    <message>
        <source>Not deployed yet: %1</source>
        <translation>Noch nicht bereitgestellt: %1</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>Prüfung</translation>
    </message>
    <message>
        <source>Open message</source>
        <translation>Nachricht öffnen</translation>
    </message>
    <message>
        <source>Open in the editor</source>
        <translation>Im Editor öffnen</translation>
    </message>
    <message>
        <source>Accept the new result</source>
        <translation>Neues Ergebnis übernehmen</translation>
    </message>
    <message>
        <source>Ignore this field</source>
        <translation>Dieses Feld ignorieren</translation>
    </message>
    <message>
        <source>Check all</source>
        <translation>Alle prüfen</translation>
    </message>
    <message>
        <source>Ignored fields</source>
        <translation>Ignorierte Felder</translation>
    </message>
    <message>
        <source>Ignore, such as MSH-7, OBX[*]-14</source>
        <translation>Ignorieren, etwa MSH-7, OBX[*]-14</translation>
    </message>
    <message>
        <source>Back to editing</source>
        <translation>Weiter bearbeiten</translation>
    </message>
    <message>
        <source>Deploy anyway</source>
        <translation>Trotzdem bereitstellen</translation>
    </message>
    <message>
        <source>%1 · Review</source>
        <translation>%1 · Prüfung</translation>
    </message>
    <message>
        <source>the saved version against the deployed one</source>
        <translation>die gespeicherte Version im Vergleich zur bereitgestellten</translation>
    </message>
    <message>
        <source>the channel has no edits since its deployment</source>
        <translation>der Kanal wurde seit der Bereitstellung nicht geändert</translation>
    </message>
    <message>
        <source>the channel is not deployed</source>
        <translation>der Kanal ist nicht bereitgestellt</translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>Wird geprüft…</translation>
    </message>
    <message>
        <source>your edit against deployed revision %1</source>
        <translation>Änderung gegenüber der bereitgestellten Revision %1</translation>
    </message>
    <message>
        <source>the channel against its stored messages</source>
        <translation>der Kanal mit seinen gespeicherten Nachrichten</translation>
    </message>
    <message>
        <source>no deployed channel has edits, or uses edited code</source>
        <translation>kein bereitgestellter Kanal ist geändert oder nutzt geänderten Code</translation>
    </message>
    <message numerus="yes">
        <source>your edits against %n deployed channel(s)</source>
        <translation>
            <numerusform>Änderungen gegenüber %n bereitgestelltem Kanal</numerusform>
            <numerusform>Änderungen gegenüber %n bereitgestellten Kanälen</numerusform>
        </translation>
    </message>
    <message>
        <source>Checking channel %1 of %2…</source>
        <translation>Kanal %1 von %2 wird geprüft…</translation>
    </message>
    <message>
        <source>The channel has changed since the last full check.</source>
        <translation>Der Kanal wurde seit der letzten vollständigen Prüfung geändert.</translation>
    </message>
    <message>
        <source>Check again</source>
        <translation>Erneut prüfen</translation>
    </message>
    <message>
        <source>Checking: %1%</source>
        <translation>Prüfung: %1 %</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Scripts were kept from making some calls.</source>
        <translation>Einige Aufrufe von Skripten wurden verhindert.</translation>
    </message>
    <message>
        <source>If you allow or record them, they really happen for every message.</source>
        <translation>Werden sie erlaubt oder aufgezeichnet, finden sie für jede Nachricht wirklich statt.</translation>
    </message>
    <message>
        <source>Accept the %1 new results</source>
        <translation>Die %1 neuen Ergebnisse übernehmen</translation>
    </message>
    <message>
        <source>The test was not saved.</source>
        <translation>Der Test wurde nicht gespeichert.</translation>
    </message>
    <message>
        <source>All stored messages</source>
        <translation>Alle gespeicherten Nachrichten</translation>
    </message>
    <message>
        <source>Check all stored messages, however long that takes</source>
        <translation>Alle gespeicherten Nachrichten prüfen, auch wenn es lange dauert</translation>
    </message>
    <message>
        <source>Discard edits…</source>
        <translation>Änderungen verwerfen…</translation>
    </message>
    <message>
        <source>what the deployed edit would do to these messages</source>
        <translation>was die bereitgestellte Änderung mit diesen Nachrichten täte</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ReviewView</name>
    <message>
        <source>Sample</source>
        <translation>Beispiel</translation>
    </message>
    <message>
        <source>Edits and messages</source>
        <translation>Änderungen und Nachrichten</translation>
    </message>
    <message>
        <source>Edits</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>Settings and scripts</source>
        <translation>Einstellungen und Skripte</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>%1 weitere</translation>
    </message>
    <message>
        <source>%1 older ones are not listed.</source>
        <translation>%1 ältere sind nicht aufgeführt.</translation>
    </message>
    <message>
        <source>the run does not show what would happen</source>
        <translation>der Lauf zeigt nicht, was geschehen würde</translation>
    </message>
    <message>
        <source>Not checked: %1</source>
        <translation>Nicht geprüft: %1</translation>
    </message>
    <message>
        <source>Notes on this check</source>
        <translation>Hinweise zu dieser Prüfung</translation>
    </message>
    <message>
        <source>%1: before (-) and after (+)</source>
        <translation>%1: vorher (-) und nachher (+)</translation>
    </message>
    <message>
        <source>Partly checked: %1</source>
        <translation>Teilweise geprüft: %1</translation>
    </message>
    <message>
        <source>%1 has no value here, but may have one on the server.</source>
        <translation>%1 hat hier keinen Wert, auf dem Server aber vielleicht schon.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RevisionWatch</name>
    <message>
        <source>%1 was changed elsewhere. Check that change first.</source>
        <translation>%1 wurde anderswo geändert. Prüfen Sie zuerst diese Änderung.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RouteNode</name>
    <message>
        <source>%1 waiting</source>
        <translation>%1 wartend</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1 fehlgeschlagen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RoutePicture</name>
    <message>
        <source>Scripts</source>
        <translation>Skripte</translation>
    </message>
    <message>
        <source>Route of the messages</source>
        <translation>Weg der Nachrichten</translation>
    </message>
    <message>
        <source>disabled</source>
        <translation>deaktiviert</translation>
    </message>
    <message>
        <source>through its %1</source>
        <translation>über dessen %1</translation>
    </message>
    <message>
        <source>from %1</source>
        <translation>von %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RowResults</name>
    <message numerus="yes">
        <source>%n segments</source>
        <translation>
            <numerusform>%n Segment</numerusform>
            <numerusform>%n Segmente</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n items</source>
        <translation>
            <numerusform>%n Eintrag</numerusform>
            <numerusform>%n Einträge</numerusform>
        </translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>Kopiert</translation>
    </message>
    <message>
        <source>No match</source>
        <translation>Kein Treffer</translation>
    </message>
    <message>
        <source>tested: %1</source>
        <translation>geprüft: %1</translation>
    </message>
    <message>
        <source>At least %1 removed</source>
        <translation>Mindestens %1 entfernt</translation>
    </message>
    <message>
        <source>%1 removed</source>
        <translation>%1 entfernt</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>Übersprungen</translation>
    </message>
    <message>
        <source>Skipped, keeps %1</source>
        <translation>Übersprungen, behält %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RowText</name>
    <message>
        <source>first row: %1</source>
        <translation>erste Zeile: %1</translation>
    </message>
    <message>
        <source>row %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
    <message>
        <source>Count from 1</source>
        <translation>Zähler ab 1</translation>
    </message>
    <message>
        <source>Current time</source>
        <translation>Aktuelle Zeit</translation>
    </message>
    <message>
        <source>Message ID</source>
        <translation>Nachrichten-ID</translation>
    </message>
    <message numerus="yes">
        <source>Table, %n codes</source>
        <translation>
            <numerusform>Tabelle, %n Code</numerusform>
            <numerusform>Tabelle, %n Codes</numerusform>
        </translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a field of this data type.</source>
        <translation>„%1“ ist kein Feld dieses Datentyps.</translation>
    </message>
    <message>
        <source>Date</source>
        <translation>Datum</translation>
    </message>
    <message>
        <source>Upper case</source>
        <translation>Großbuchstaben</translation>
    </message>
    <message>
        <source>Lower case</source>
        <translation>Kleinbuchstaben</translation>
    </message>
    <message>
        <source>Trim</source>
        <translation>Leerraum entfernen</translation>
    </message>
    <message>
        <source>Default</source>
        <translation>Standard</translation>
    </message>
    <message>
        <source>Table of codes</source>
        <translation>Codetabelle</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>Zahl</translation>
    </message>
    <message>
        <source>Boolean</source>
        <translation>Ja oder nein</translation>
    </message>
    <message>
        <source>Loop</source>
        <translation>Schleife</translation>
    </message>
    <message>
        <source>One %1</source>
        <translation>Ein %1</translation>
    </message>
    <message>
        <source>Whole field</source>
        <translation>Ganzes Feld</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an inbound field. Put text in quotation marks.</source>
        <translation>„%1“ ist kein Eingangsfeld. Setzen Sie Text in Anführungszeichen.</translation>
    </message>
    <message>
        <source>for each</source>
        <translation>je</translation>
    </message>
    <message>
        <source>The source is missing. To clear the target, type &quot;&quot;.</source>
        <translation>Die Quelle fehlt. Zum Leeren des Ziels &quot;&quot; eingeben.</translation>
    </message>
    <message>
        <source>Expression</source>
        <translation>Ausdruck</translation>
    </message>
    <message>
        <source>Type = before a JavaScript expression.</source>
        <translation>Vor einem JavaScript-Ausdruck = eingeben.</translation>
    </message>
    <message>
        <source>To set a variable, type ${name}. The fields of another data type need an outbound template.</source>
        <translation>Um eine Variable zu setzen, geben Sie ${name} ein. Die Felder eines anderen Datentyps brauchen eine ausgehende Vorlage.</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Remove with notes</source>
        <translation>Mit Notizen entfernen</translation>
    </message>
    <message>
        <source>To join a text and a variable, type them as in &quot;A-&quot; + ${id}.</source>
        <translation>Um Text und Variable zu verbinden, schreiben Sie sie wie in &quot;A-&quot; + ${id}.</translation>
    </message>
    <message>
        <source>&quot;where&quot; needs inbound fields on both sides. To give a row a condition, type it as in &quot;ER&quot; only if PV1-2 = E.</source>
        <translation>&quot;where&quot; braucht auf beiden Seiten eingehende Felder. Eine Bedingung für die Zeile schreiben Sie wie in &quot;ER&quot; only if PV1-2 = E.</translation>
    </message>
    <message>
        <source>A field, a &quot;text&quot;, a ${variable}, # for a counter, several of these joined by +, = and a JavaScript expression, or Remove. You can add &quot;only if&quot; and a condition.</source>
        <translation>Ein Feld, ein &quot;Text&quot;, eine ${variable}, # für einen Zähler, mehrere davon mit + verbunden, = und ein JavaScript-Ausdruck, oder Entfernen. Sie können &quot;only if&quot; und eine Bedingung anfügen.</translation>
    </message>
    <message>
        <source>Only if %1</source>
        <translation>Nur wenn %1</translation>
    </message>
    <message>
        <source>A condition is a field, then =, != or &quot;contains&quot;, and then one or more values with commas between them.</source>
        <translation>Eine Bedingung besteht aus einem Feld, dann =, != oder &quot;contains&quot; und dann einem oder mehreren durch Kommas getrennten Werten.</translation>
    </message>
    <message>
        <source>A condition tests one field. Put commas between its values, and quotation marks around a text with &quot;and&quot; or &quot;or&quot;.</source>
        <translation>Eine Bedingung prüft ein Feld. Kommas zwischen ihre Werte setzen, und Anführungszeichen um einen Text mit „and“ oder „or“.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RowsField</name>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Expression</source>
        <translation>Ausdruck</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Hinzufügen</translation>
    </message>
    <message>
        <source>Add to %1</source>
        <translation>Zu %1 hinzufügen</translation>
    </message>
    <message>
        <source>Remove from %1</source>
        <translation>Aus %1 entfernen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::RowsInput</name>
    <message>
        <source>Regular expression</source>
        <translation>Regulärer Ausdruck</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Ersetzen durch</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SampleChooser</name>
    <message>
        <source>Sample</source>
        <translation>Beispiel</translation>
    </message>
    <message>
        <source>Content (%1). It does not become part of the channel.</source>
        <translation>Inhalt (%1). Er wird nicht Teil des Kanals.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SampleDelegate</name>
    <message>
        <source>Source or value</source>
        <translation>Quelle oder Wert</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SampleEntry</name>
    <message>
        <source>Malformed</source>
        <translation>Fehlerhaft</translation>
    </message>
    <message>
        <source>A usual message</source>
        <translation>Eine übliche Nachricht</translation>
    </message>
    <message numerus="yes">
        <source>like %n others</source>
        <translation>
            <numerusform>wie %n weitere</numerusform>
            <numerusform>wie %n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>Invalid FHIR</source>
        <translation>Ungültiges FHIR</translation>
    </message>
    <message>
        <source>Choose a sample</source>
        <translation>Beispiel wählen</translation>
    </message>
    <message>
        <source>Variation</source>
        <translation>Variante</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>Test</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>Shown now</source>
        <translation>Gerade angezeigt</translation>
    </message>
    <message>
        <source>Message %1</source>
        <translation>Nachricht %1</translation>
    </message>
    <message>
        <source>Pasted</source>
        <translation>Eingefügt</translation>
    </message>
    <message>
        <source>Built-in</source>
        <translation>Integriert</translation>
    </message>
    <message>
        <source>Not checked: %1</source>
        <translation>Nicht geprüft: %1</translation>
    </message>
    <message>
        <source>Not run</source>
        <translation>Nicht ausgeführt</translation>
    </message>
    <message>
        <source>Passed</source>
        <translation>Bestanden</translation>
    </message>
    <message>
        <source>Ran</source>
        <translation>Gelaufen</translation>
    </message>
    <message>
        <source>Its Raw content is not stored.</source>
        <translation>Ihre Rohdaten sind nicht gespeichert.</translation>
    </message>
    <message>
        <source>The test expects another result</source>
        <translation>Der Test erwartet ein anderes Ergebnis</translation>
    </message>
    <message>
        <source>Would be filtered by %1</source>
        <translation>Würde durch %1 gefiltert</translation>
    </message>
    <message>
        <source>Partly checked: %1</source>
        <translation>Teilweise geprüft: %1</translation>
    </message>
    <message>
        <source>Would now fail</source>
        <translation>Würde jetzt fehlschlagen</translation>
    </message>
    <message>
        <source>Would no longer be sent, because of %1</source>
        <translation>Würde wegen %1 nicht mehr gesendet</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SampleList</name>
    <message>
        <source>Samples</source>
        <translation>Beispiele</translation>
    </message>
    <message>
        <source>Sample</source>
        <translation>Beispiel</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Herkunft</translation>
    </message>
    <message>
        <source>Result of the edited channel</source>
        <translation>Ergebnis des bearbeiteten Kanals</translation>
    </message>
    <message>
        <source>Add files…</source>
        <translation>Dateien hinzufügen…</translation>
    </message>
    <message>
        <source>Paste</source>
        <translation>Einfügen</translation>
    </message>
    <message>
        <source>Built-in</source>
        <translation>Integriert</translation>
    </message>
    <message>
        <source>Add from stored messages</source>
        <translation>Aus gespeicherten Nachrichten</translation>
    </message>
    <message>
        <source>Try variations</source>
        <translation>Varianten ausprobieren</translation>
    </message>
    <message>
        <source>Run the shown HL7 v2 message with each change that the standard allows</source>
        <translation>Die angezeigte HL7-v2-Nachricht mit jeder Änderung ausführen, die der Standard erlaubt</translation>
    </message>
    <message>
        <source>The inbound template of the source</source>
        <translation>Die eingehende Vorlage der Quelle</translation>
    </message>
    <message>
        <source>The inbound template of the destination, skipping the source</source>
        <translation>Die eingehende Vorlage des Ziels, ohne die Quelle</translation>
    </message>
    <message>
        <source>Typed text…</source>
        <translation>Eingegebener Text…</translation>
    </message>
    <message>
        <source>Remove from the samples (Del)</source>
        <translation>Aus den Beispielen entfernen (Entf)</translation>
    </message>
    <message>
        <source>%1 of %2 tried…</source>
        <translation>%1 von %2 ausprobiert…</translation>
    </message>
    <message>
        <source>Variations of %1</source>
        <translation>Varianten von %1</translation>
    </message>
    <message>
        <source>Add files to the samples</source>
        <translation>Dateien zu den Beispielen hinzufügen</translation>
    </message>
    <message>
        <source>Choose about 20 of the last 1,000 messages that differ in shape or destination</source>
        <translation>Etwa 20 der letzten 1.000 Nachrichten wählen, die sich in Aufbau oder Ziel unterscheiden</translation>
    </message>
    <message numerus="yes">
        <source>The %n newest messages</source>
        <translation>
            <numerusform>%n neueste Nachricht</numerusform>
            <numerusform>Die %n neuesten Nachrichten</numerusform>
        </translation>
    </message>
    <message>
        <source>Stored</source>
        <translation>Gespeichert</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SampleMenu</name>
    <message>
        <source>A stored message of this channel</source>
        <translation>Eine gespeicherte Nachricht dieses Kanals</translation>
    </message>
    <message>
        <source>A file…</source>
        <translation>Eine Datei…</translation>
    </message>
    <message>
        <source>Loading…</source>
        <translation>Wird gesucht…</translation>
    </message>
    <message>
        <source>The channel has no messages</source>
        <translation>Der Kanal hat keine Nachrichten</translation>
    </message>
    <message>
        <source>Message %1   %2</source>
        <translation>Nachricht %1   %2</translation>
    </message>
    <message>
        <source>Load a file as the sample</source>
        <translation>Datei als Beispiel holen</translation>
    </message>
    <message>
        <source>The input of a saved test</source>
        <translation>Die Eingabe eines gespeicherten Tests</translation>
    </message>
    <message>
        <source>A synthetic message</source>
        <translation>Eine synthetische Nachricht</translation>
    </message>
    <message>
        <source>The channel has no tests</source>
        <translation>Der Kanal hat keine Tests</translation>
    </message>
    <message>
        <source>A01, admission</source>
        <translation>A01, Aufnahme</translation>
    </message>
    <message>
        <source>A08, update</source>
        <translation>A08, Änderung</translation>
    </message>
    <message>
        <source>A03, discharge</source>
        <translation>A03, Entlassung</translation>
    </message>
    <message>
        <source>A04, registration</source>
        <translation>A04, Anmeldung</translation>
    </message>
    <message>
        <source>A02, transfer</source>
        <translation>A02, Verlegung</translation>
    </message>
    <message>
        <source>A01, two identifiers</source>
        <translation>A01, zwei Kennungen</translation>
    </message>
    <message>
        <source>DFT, charge</source>
        <translation>DFT, Leistung</translation>
    </message>
    <message>
        <source>MDM, document</source>
        <translation>MDM, Dokument</translation>
    </message>
    <message>
        <source>ORM, order</source>
        <translation>ORM, Auftrag</translation>
    </message>
    <message>
        <source>ORU, lab results</source>
        <translation>ORU, Laborbefund</translation>
    </message>
    <message>
        <source>SIU, appointment</source>
        <translation>SIU, Termin</translation>
    </message>
    <message>
        <source>VXU, vaccination</source>
        <translation>VXU, Impfung</translation>
    </message>
    <message>
        <source>270, eligibility inquiry</source>
        <translation>270, Anspruchsprüfung</translation>
    </message>
    <message>
        <source>B1, billing</source>
        <translation>B1, Abrechnung</translation>
    </message>
    <message>
        <source>FHIR Patient</source>
        <translation>FHIR-Patient</translation>
    </message>
    <message>
        <source>One patient</source>
        <translation>Ein Patient</translation>
    </message>
    <message>
        <source>List of patients</source>
        <translation>Patientenliste</translation>
    </message>
    <message>
        <source>Plain text</source>
        <translation>Einfacher Text</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SampleNames</name>
    <message>
        <source>Template of %1</source>
        <translation>Vorlage von %1</translation>
    </message>
    <message>
        <source>Message %1 without attachments</source>
        <translation>Nachricht %1 ohne Anhänge</translation>
    </message>
    <message>
        <source>Message %1</source>
        <translation>Nachricht %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SamplePane</name>
    <message>
        <source>The tree is incomplete.</source>
        <translation>Der Baum ist unvollständig.</translation>
    </message>
    <message>
        <source>Inbound</source>
        <translation>Eingehend</translation>
    </message>
    <message>
        <source>Outbound</source>
        <translation>Ausgehend</translation>
    </message>
    <message>
        <source>The outbound message template: tmp in scripts</source>
        <translation>Die ausgehende Nachrichtenvorlage: tmp in Skripten</translation>
    </message>
    <message>
        <source>Filter fields and values</source>
        <translation>Felder und Werte filtern</translation>
    </message>
    <message>
        <source>Paste a message here</source>
        <translation>Hier eine Nachricht einfügen</translation>
    </message>
    <message>
        <source>Edit message template</source>
        <translation>Nachrichtenvorlage bearbeiten</translation>
    </message>
    <message>
        <source>Scripts see messages of this data type as strings; they have no fields.</source>
        <translation>Nachrichten dieses Datentyps sind in Skripten ein Text; sie haben keine Felder.</translation>
    </message>
    <message>
        <source>Insert into the script or field</source>
        <translation>In das Skript oder Feld einfügen</translation>
    </message>
    <message>
        <source>Add a rule for this field</source>
        <translation>Regel dafür hinzufügen</translation>
    </message>
    <message>
        <source>Add a Mapper step</source>
        <translation>Mapper daraus hinzufügen</translation>
    </message>
    <message>
        <source>Add a Message Builder step</source>
        <translation>Message Builder dafür hinzufügen</translation>
    </message>
    <message>
        <source>Copy as JavaScript</source>
        <translation>Als JavaScript kopieren</translation>
    </message>
    <message>
        <source>The inbound message: msg in scripts</source>
        <translation>Die eingehende Nachricht: msg in Skripten</translation>
    </message>
    <message>
        <source>Inbound data type</source>
        <translation>Eingehender Datentyp</translation>
    </message>
    <message>
        <source>Outbound data type</source>
        <translation>Ausgehender Datentyp</translation>
    </message>
    <message>
        <source>Inbound fields</source>
        <translation>Eingehende Felder</translation>
    </message>
    <message>
        <source>Outbound fields</source>
        <translation>Ausgehende Felder</translation>
    </message>
    <message>
        <source>Inbound message template</source>
        <translation>Eingehende Nachrichtenvorlage</translation>
    </message>
    <message>
        <source>Outbound message template</source>
        <translation>Ausgehende Nachrichtenvorlage</translation>
    </message>
    <message>
        <source>The sample has not reached this connector, and there is no inbound template.</source>
        <translation>Das Beispiel hat diesen Konnektor nicht erreicht, und es gibt keine eingehende Vorlage.</translation>
    </message>
    <message>
        <source>The message is malformed.</source>
        <translation>Die Nachricht ist fehlerhaft.</translation>
    </message>
    <message>
        <source>The message is too large or too deeply nested.</source>
        <translation>Die Nachricht ist zu groß oder zu tief verschachtelt.</translation>
    </message>
    <message>
        <source>The message can&apos;t be read: %1</source>
        <translation>Die Nachricht kann nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>There are no fields in the message.</source>
        <translation>Die Nachricht hat keine Felder.</translation>
    </message>
    <message>
        <source>+ Add a template</source>
        <translation>+ Vorlage hinzufügen</translation>
    </message>
    <message>
        <source>Collapse the tree</source>
        <translation>Baum einklappen</translation>
    </message>
    <message>
        <source>Expand the tree</source>
        <translation>Baum ausklappen</translation>
    </message>
    <message>
        <source>Without a template, the inbound message is changed in place. With one, its fields are filled.</source>
        <translation>Ohne Vorlage wird die Eingangsnachricht direkt geändert. Mit einer Vorlage werden deren Felder gefüllt.</translation>
    </message>
    <message>
        <source>CSV with header</source>
        <translation>CSV mit Kopfzeile</translation>
    </message>
    <message>
        <source>Set to a value or field…</source>
        <translation>Auf einen Wert oder ein Feld setzen…</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>Leeren</translation>
    </message>
    <message>
        <source>Next row</source>
        <translation>Nächste Zeile</translation>
    </message>
    <message>
        <source>Previous row</source>
        <translation>Vorige Zeile</translation>
    </message>
    <message>
        <source>While the debugger runs, the message is among its values.</source>
        <translation>Solange der Debugger läuft, steht die Nachricht bei seinen Werten.</translation>
    </message>
    <message>
        <source>The message is not %1.</source>
        <translation>Die Nachricht ist nicht %1.</translation>
    </message>
    <message>
        <source>The sample has no reply here, and there is no inbound template.</source>
        <translation>Das Beispiel hat hier keine Antwort, und es gibt keine eingehende Nachrichtenvorlage.</translation>
    </message>
    <message>
        <source>The template has no fields. Output shows those that the steps add.</source>
        <translation>Die Vorlage hat keine Felder. Die Ausgabe zeigt die Felder, die die Schritte hinzufügen.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SampleReply</name>
    <message>
        <source>Simulated reply</source>
        <translation>Simulierte Antwort</translation>
    </message>
    <message>
        <source>No reply of this destination is stored.</source>
        <translation>Von diesem Ziel ist keine Antwort gespeichert.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SampleSet</name>
    <message>
        <source>The samples run once you have agreed to run this imported channel.</source>
        <translation>Die Beispiele laufen, sobald Sie der Ausführung dieses importierten Kanals zugestimmt haben.</translation>
    </message>
    <message>
        <source>Variations need an HL7 v2 message for the source as the sample.</source>
        <translation>Varianten brauchen als Beispiel eine HL7-v2-Nachricht für die Quelle.</translation>
    </message>
    <message>
        <source>Text %1</source>
        <translation>Text %1</translation>
    </message>
    <message>
        <source>%1, text %2</source>
        <translation>%1, Text %2</translation>
    </message>
    <message>
        <source>The sample was not kept: %1</source>
        <translation>Das Beispiel wurde nicht gespeichert: %1</translation>
    </message>
    <message>
        <source>Reading the stored messages…</source>
        <translation>Die gespeicherten Nachrichten werden gelesen…</translation>
    </message>
    <message>
        <source>The channel has no stored messages with Raw content.</source>
        <translation>Der Kanal hat keine gespeicherten Nachrichten mit Rohinhalt.</translation>
    </message>
    <message>
        <source>The edit could not be checked: %1</source>
        <translation>Die Änderung konnte nicht geprüft werden: %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SampleSetup</name>
    <message>
        <source>CSV with header</source>
        <translation>CSV mit Kopfzeile</translation>
    </message>
    <message>
        <source>%1, separated by tabs</source>
        <translation>%1, getrennt durch Tabulatoren</translation>
    </message>
    <message>
        <source>%1, separated by “%2”</source>
        <translation>%1, getrennt durch „%2“</translation>
    </message>
    <message>
        <source>Choose a sample that begins with the header row first.</source>
        <translation>Zuerst ein Beispiel wählen, das mit der Kopfzeile beginnt.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SampleStatus</name>
    <message>
        <source>Show the samples and their results</source>
        <translation>Die Beispiele und ihre Ergebnisse anzeigen</translation>
    </message>
    <message>
        <source>Samples: %1</source>
        <translation>Beispiele: %1</translation>
    </message>
    <message>
        <source>Review the edit</source>
        <translation>Änderung prüfen</translation>
    </message>
    <message>
        <source>Review: %1</source>
        <translation>Prüfung: %1</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n sample(s) ran</source>
        <translation>
            <numerusform>%1 von %n Beispiel lief</numerusform>
            <numerusform>%1 von %n Beispielen liefen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n test(s) expect another result</source>
        <translation>
            <numerusform>%n Test erwartet ein anderes Ergebnis</numerusform>
            <numerusform>%n Tests erwarten ein anderes Ergebnis</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 would fail</source>
        <translation>
            <numerusform>%n von %1 würde fehlschlagen</numerusform>
            <numerusform>%n von %1 würden fehlschlagen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n of %1 would warn</source>
        <translation>
            <numerusform>%n von %1 würde warnen</numerusform>
            <numerusform>%n von %1 würden warnen</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 would be filtered</source>
        <translation>%1 von %2 würden gefiltert</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SampleTreeModel</name>
    <message>
        <source>Mapped</source>
        <translation>Zugeordnet</translation>
    </message>
    <message>
        <source>Variables</source>
        <translation>Variablen</translation>
    </message>
    <message>
        <source>‹ %1 of %2 ›</source>
        <translation>‹ %1 von %2 ›</translation>
    </message>
    <message>
        <source>Required and empty</source>
        <translation>Erforderlich und leer</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SaveBar</name>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Review the effect on channels</source>
        <translation>Wirkung auf Kanäle prüfen</translation>
    </message>
    <message>
        <source>Discard…</source>
        <translation>Verwerfen…</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SavedTestsView</name>
    <message>
        <source>Tests</source>
        <translation>Tests</translation>
    </message>
    <message>
        <source>Test</source>
        <translation>Test</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>Run all</source>
        <translation>Alle ausführen</translation>
    </message>
    <message>
        <source>Run this test</source>
        <translation>Diesen Test ausführen</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>New test…</source>
        <translation>Neuer Test…</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>Bearbeiten…</translation>
    </message>
    <message>
        <source>Rename test…</source>
        <translation>Test umbenennen…</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Accept the new result</source>
        <translation>Neues Ergebnis übernehmen</translation>
    </message>
    <message>
        <source>Ignore this field</source>
        <translation>Dieses Feld ignorieren</translation>
    </message>
    <message>
        <source>The tests of %1 can&apos;t be read.</source>
        <translation>Die Tests von %1 können nicht gelesen werden.</translation>
    </message>
    <message>
        <source>Not run</source>
        <translation>Nicht ausgeführt</translation>
    </message>
    <message>
        <source>Passed</source>
        <translation>Bestanden</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>The test could not run.</source>
        <translation>Der Test konnte nicht ausgeführt werden.</translation>
    </message>
    <message>
        <source>Passed.</source>
        <translation>Bestanden.</translation>
    </message>
    <message>
        <source>Ignored: %1</source>
        <translation>Ignoriert: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n difference(s).</source>
        <translation>
            <numerusform>%n Unterschied.</numerusform>
            <numerusform>%n Unterschiede.</numerusform>
        </translation>
    </message>
    <message>
        <source>Show messages</source>
        <translation>Nachrichten anzeigen</translation>
    </message>
    <message>
        <source>No tests yet.</source>
        <translation>Noch keine Tests.</translation>
    </message>
    <message>
        <source>Select a message in the Message Browser and choose Save as test.</source>
        <translation>Eine Nachricht auswählen und „Als Test speichern“ wählen.</translation>
    </message>
    <message>
        <source>Running, %1 left…</source>
        <translation>Läuft, noch %1…</translation>
    </message>
    <message>
        <source>%1 passed, %2 failed</source>
        <translation>%1 bestanden, %2 fehlgeschlagen</translation>
    </message>
    <message>
        <source>The test was not saved.</source>
        <translation>Der Test wurde nicht gespeichert.</translation>
    </message>
    <message>
        <source>Rename test</source>
        <translation>Test umbenennen</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>The test was not deleted.</source>
        <translation>Der Test wurde nicht gelöscht.</translation>
    </message>
    <message>
        <source>Delete the test %1?</source>
        <translation>Den Test %1 löschen?</translation>
    </message>
    <message>
        <source>The test expects another result.</source>
        <translation>Der Test erwartet ein anderes Ergebnis.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ScriptEditor</name>
    <message>
        <source>Script</source>
        <translation>Skript</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ScriptMarks</name>
    <message>
        <source>(removed)</source>
        <translation>(entfernt)</translation>
    </message>
    <message>
        <source>… %1 times</source>
        <translation>… %1-mal</translation>
    </message>
    <message>
        <source>Blocked file access: %1</source>
        <translation>Dateizugriff gesperrt: %1</translation>
    </message>
    <message>
        <source>Blocked network access: %1</source>
        <translation>Netzwerkzugriff gesperrt: %1</translation>
    </message>
    <message>
        <source>Blocked program: %1</source>
        <translation>Programm gesperrt: %1</translation>
    </message>
    <message>
        <source>The channel needs the JVM: %1</source>
        <translation>Der Kanal braucht die JVM: %1</translation>
    </message>
    <message>
        <source>Message %1 failed here: %2</source>
        <translation>Nachricht %1 ist hier fehlgeschlagen: %2</translation>
    </message>
    <message>
        <source>Log: %1</source>
        <translation>Log: %1</translation>
    </message>
    <message>
        <source>Invalid FHIR at %1</source>
        <translation>Ungültiges FHIR bei %1</translation>
    </message>
    <message>
        <source>Not recorded, so its answer is invented: %1</source>
        <translation>Nicht aufgezeichnet, die Antwort ist daher erfunden: %1</translation>
    </message>
    <message>
        <source>Not recorded: %1</source>
        <translation>Nicht aufgezeichnet: %1</translation>
    </message>
    <message>
        <source>Replayed: %1</source>
        <translation>Wiedergegeben: %1</translation>
    </message>
    <message>
        <source>Recorded: %1</source>
        <translation>Aufgezeichnet: %1</translation>
    </message>
    <message>
        <source>Skipped: %1</source>
        <translation>Übersprungen: %1</translation>
    </message>
    <message>
        <source>No sample reply for %1.</source>
        <translation>Keine Beispielantwort für %1.</translation>
    </message>
    <message>
        <source>This query cannot find a row that the preview did not write: %1</source>
        <translation>Diese Abfrage kann eine Zeile nicht finden, die die Vorschau nicht geschrieben hat: %1</translation>
    </message>
    <message>
        <source>The preview may not read the environment variable %1.</source>
        <translation>Die Vorschau darf die Umgebungsvariable %1 nicht lesen.</translation>
    </message>
    <message>
        <source>%1 holds an object that the preview could not copy.</source>
        <translation>%1 enthält ein Objekt, das die Vorschau nicht kopieren konnte.</translation>
    </message>
    <message>
        <source>Answered by the redirected database: %1</source>
        <translation>Von der umgeleiteten Datenbank beantwortet: %1</translation>
    </message>
    <message>
        <source>Would accept</source>
        <translation>Würde annehmen</translation>
    </message>
    <message>
        <source>Would reject</source>
        <translation>Würde ablehnen</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>Nicht geprüft</translation>
    </message>
    <message>
        <source>Would fail</source>
        <translation>Würde fehlschlagen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ScriptNames</name>
    <message>
        <source>Global deploy script</source>
        <translation>Globales Deploy-Skript</translation>
    </message>
    <message>
        <source>Global undeploy script</source>
        <translation>Globales Undeploy-Skript</translation>
    </message>
    <message>
        <source>Global preprocessor</source>
        <translation>Globaler Preprocessor</translation>
    </message>
    <message>
        <source>Global postprocessor</source>
        <translation>Globaler Postprocessor</translation>
    </message>
    <message>
        <source>Deploy script</source>
        <translation>Deploy-Skript</translation>
    </message>
    <message>
        <source>Undeploy script</source>
        <translation>Undeploy-Skript</translation>
    </message>
    <message>
        <source>Preprocessor</source>
        <translation>Preprocessor</translation>
    </message>
    <message>
        <source>Postprocessor</source>
        <translation>Postprocessor</translation>
    </message>
    <message>
        <source>Response of %1</source>
        <translation>Antwort von %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ScriptSet</name>
    <message>
        <source>Scripts</source>
        <translation>Skripte</translation>
    </message>
    <message>
        <source>%1 script</source>
        <translation>%1-Skript</translation>
    </message>
    <message>
        <source>Line %1, column %2</source>
        <translation>Zeile %1, Spalte %2</translation>
    </message>
    <message>
        <source>Problem in line %1</source>
        <translation>Problem in Zeile %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ScriptSetModel</name>
    <message>
        <source>No script</source>
        <translation>Kein Skript</translation>
    </message>
    <message>
        <source>1 line</source>
        <translation>1 Zeile</translation>
    </message>
    <message numerus="yes">
        <source>%n lines</source>
        <translation>
            <numerusform>%n Zeile</numerusform>
            <numerusform>%n Zeilen</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>millrace::ui::ScriptWorkbench</name>
    <message>
        <source>Run the preview</source>
        <translation>Vorschau ausführen</translation>
    </message>
    <message>
        <source>Run the channel on the sample without deploying it</source>
        <translation>Den Kanal mit dem Beispiel ausführen, ohne ihn bereitzustellen</translation>
    </message>
    <message>
        <source>Preview the previous stored message</source>
        <translation>Vorschau der vorherigen gespeicherten Nachricht</translation>
    </message>
    <message>
        <source>Preview the next stored message</source>
        <translation>Vorschau der nächsten gespeicherten Nachricht</translation>
    </message>
    <message>
        <source>Run while typing</source>
        <translation>Beim Tippen ausführen</translation>
    </message>
    <message>
        <source>Show values beside the lines</source>
        <translation>Werte neben den Zeilen anzeigen</translation>
    </message>
    <message>
        <source>Show the preview</source>
        <translation>Vorschau anzeigen</translation>
    </message>
    <message>
        <source>Show the script reference</source>
        <translation>Skriptreferenz anzeigen</translation>
    </message>
    <message>
        <source>Start or continue debugging</source>
        <translation>Debuggen starten oder fortsetzen</translation>
    </message>
    <message>
        <source>Step over</source>
        <translation>Nächste Anweisung</translation>
    </message>
    <message>
        <source>Step into</source>
        <translation>In die Funktion springen</translation>
    </message>
    <message>
        <source>Step out</source>
        <translation>Funktion verlassen</translation>
    </message>
    <message>
        <source>Stop debugging</source>
        <translation>Debuggen beenden</translation>
    </message>
    <message>
        <source>Set or remove a breakpoint</source>
        <translation>Haltepunkt setzen oder entfernen</translation>
    </message>
    <message>
        <source>Remove all breakpoints</source>
        <translation>Alle Haltepunkte entfernen</translation>
    </message>
    <message>
        <source>Save as test…</source>
        <translation>Als Test speichern…</translation>
    </message>
    <message>
        <source>Keep the sample and its results as a test</source>
        <translation>Das Beispiel und seine Ergebnisse als Test behalten</translation>
    </message>
    <message>
        <source>Set a conditional breakpoint…</source>
        <translation>Bedingten Haltepunkt setzen…</translation>
    </message>
    <message>
        <source>Pause on uncaught exceptions</source>
        <translation>Bei nicht abgefangenen Ausnahmen anhalten</translation>
    </message>
    <message>
        <source>Conditional breakpoint</source>
        <translation>Bedingter Haltepunkt</translation>
    </message>
    <message>
        <source>Pause at line %1 if this JavaScript expression is true:</source>
        <translation>In Zeile %1 anhalten, wenn dieser JavaScript-Ausdruck wahr ist:</translation>
    </message>
    <message>
        <source>Show the input as text</source>
        <translation>Eingabe als Text anzeigen</translation>
    </message>
    <message>
        <source>Show what would be sent</source>
        <translation>Anzeigen, was gesendet würde</translation>
    </message>
    <message>
        <source>Maximize the script</source>
        <translation>Skript maximieren</translation>
    </message>
    <message>
        <source>Give the script the whole page, or give it back</source>
        <translation>Dem Skript die ganze Seite geben oder sie zurückgeben</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Fehlgeschlagen</translation>
    </message>
    <message>
        <source>Blocked</source>
        <translation>Blockiert</translation>
    </message>
    <message>
        <source>Run once with real queries, requests, file reads and routing, and keep the answers</source>
        <translation>Einmal mit echten Abfragen, Anfragen, Lesezugriffen und Weiterleitungen ausführen und die Antworten behalten</translation>
    </message>
    <message>
        <source>Recorded calls…</source>
        <translation>Aufgezeichnete Aufrufe…</translation>
    </message>
    <message>
        <source>Record from the real peers…</source>
        <translation>Von den echten Gegenstellen aufzeichnen…</translation>
    </message>
    <message>
        <source>Would fail</source>
        <translation>Würde fehlschlagen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SearchBar</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Saved searches</source>
        <translation>Gespeicherte Suchen</translation>
    </message>
    <message>
        <source>Show new messages as they arrive</source>
        <translation>Neue Nachrichten erscheinen, sobald sie kommen</translation>
    </message>
    <message>
        <source>Search progress</source>
        <translation>Wie viel von den Nachrichten durchsucht wird</translation>
    </message>
    <message>
        <source>&amp;Save this search as</source>
        <translation>&amp;Diese Suche speichern als</translation>
    </message>
    <message>
        <source>Name of the search</source>
        <translation>Name der Suche</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Save this search…</source>
        <translation>Diese Suche speichern…</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Warnings about the search</source>
        <translation>Warnungen zur Suche</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SearchPage</name>
    <message>
        <source>%1 was not saved.</source>
        <translation>%1 wurde nicht gespeichert.</translation>
    </message>
    <message>
        <source>Search scripts, steps and settings</source>
        <translation>Skripte, Schritte und Einstellungen durchsuchen</translation>
    </message>
    <message>
        <source>Match case</source>
        <translation>Groß-/Kleinschreibung</translation>
    </message>
    <message>
        <source>Whole words</source>
        <translation>Ganze Wörter</translation>
    </message>
    <message>
        <source>Regular expression</source>
        <translation>Regulärer Ausdruck</translation>
    </message>
    <message>
        <source>Only code, without comments and strings</source>
        <translation>Nur Code, ohne Kommentare und Zeichenketten</translation>
    </message>
    <message>
        <source>Replace…</source>
        <translation>Ersetzen…</translation>
    </message>
    <message>
        <source>Replace with</source>
        <translation>Ersetzen durch</translation>
    </message>
    <message>
        <source>Replace checked matches</source>
        <translation>Markierte Treffer ersetzen</translation>
    </message>
    <message>
        <source>Invalid regular expression: %1</source>
        <translation>Ungültiger regulärer Ausdruck: %1</translation>
    </message>
    <message>
        <source>Unsaved edits are included, passwords are not.</source>
        <translation>Mit ungespeicherten Änderungen, ohne Passwörter.</translation>
    </message>
    <message>
        <source>Only the first %1 matches are listed.</source>
        <translation>Nur die ersten %1 Treffer werden angezeigt.</translation>
    </message>
    <message>
        <source>No matches</source>
        <translation>Keine Treffer</translation>
    </message>
    <message>
        <source>Matches: %1</source>
        <translation>Treffer: %1</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Rückgängig</translation>
    </message>
    <message>
        <source>Scripts and settings changed: %1.</source>
        <translation>Geänderte Skripte und Einstellungen: %1.</translation>
    </message>
    <message>
        <source>Skipped, because they have changed or would lose a password: %1</source>
        <translation>Übersprungen, weil inzwischen geändert oder ein Passwort verloren ginge: %1</translation>
    </message>
    <message>
        <source>Use File &gt; Save all to keep the changes.</source>
        <translation>Datei &gt; Alle speichern übernimmt die Änderungen.</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Suche</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SearchResults</name>
    <message>
        <source>Search results</source>
        <translation>Suchergebnisse</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>Location</source>
        <translation>Fundstelle</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SearchScopeButton</name>
    <message>
        <source>Channels to search</source>
        <translation>Zu durchsuchende Kanäle</translation>
    </message>
    <message>
        <source>All channels</source>
        <translation>Alle Kanäle</translation>
    </message>
    <message>
        <source>Selected channels</source>
        <translation>Ausgewählte Kanäle</translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>Gruppe %1</translation>
    </message>
    <message>
        <source>Tag %1</source>
        <translation>Tag %1</translation>
    </message>
    <message>
        <source>Destination to search</source>
        <translation>Zu durchsuchendes Ziel</translation>
    </message>
    <message>
        <source>All destinations</source>
        <translation>Alle Ziele</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SearchStatus</name>
    <message>
        <source>Reading…</source>
        <translation>Wird gelesen…</translation>
    </message>
    <message>
        <source>%1 found, %2 % read</source>
        <translation>%1 gefunden, %2 % gelesen</translation>
    </message>
    <message>
        <source>%1 found, stopped at %2 %</source>
        <translation>%1 gefunden, bei %2 % abgebrochen</translation>
    </message>
    <message>
        <source>More than %1 found</source>
        <translation>Mehr als %1 gefunden</translation>
    </message>
    <message>
        <source>%1 found</source>
        <translation>%1 gefunden</translation>
    </message>
    <message>
        <source>damaged content</source>
        <translation>beschädigte Inhalte</translation>
    </message>
    <message>
        <source>content that is not stored</source>
        <translation>nicht gespeicherte Inhalte</translation>
    </message>
    <message>
        <source>attachments</source>
        <translation>Anhänge</translation>
    </message>
    <message>
        <source>Base64 content</source>
        <translation>Base64-Inhalte</translation>
    </message>
    <message>
        <source>%1 (such as message %2)</source>
        <translation>%1 (etwa Nachricht %2)</translation>
    </message>
    <message>
        <source>Not searched: %1 in %2.</source>
        <translation>Nicht durchsucht: %1 in %2.</translation>
    </message>
    <message>
        <source>a metadata column that is missing</source>
        <translation>eine fehlende Metadatenspalte</translation>
    </message>
    <message>
        <source>Values without a match: %1</source>
        <translation>Werte ohne Treffer: %1</translation>
    </message>
    <message>
        <source>messages without a recognized patient</source>
        <translation>Nachrichten ohne erkannten Patienten</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SearchedFields</name>
    <message>
        <source>Response</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Transformer</source>
        <translation>Transformer</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Quelle</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SendDialog</name>
    <message>
        <source>Send line breaks as CR, as HL7 v2 requires</source>
        <translation>Zeilenumbrüche als CR senden, wie HL7 v2 es verlangt</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Send message</source>
        <translation>Nachricht senden</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Paste a message, open a file or choose a sample</source>
        <translation>Nachricht einfügen, Datei öffnen oder Beispiel nehmen</translation>
    </message>
    <message>
        <source>Send (Ctrl+Enter)</source>
        <translation>Senden (Strg+Eingabe)</translation>
    </message>
    <message>
        <source>Response</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>&amp;Channel</source>
        <translation>&amp;Kanal</translation>
    </message>
    <message>
        <source>Open file…</source>
        <translation>Datei öffnen…</translation>
    </message>
    <message>
        <source>Load a message from a file (Ctrl+O)</source>
        <translation>Die Bytes einer Datei nehmen (Strg+O)</translation>
    </message>
    <message>
        <source>Samples</source>
        <translation>Beispiele</translation>
    </message>
    <message>
        <source>Open a message</source>
        <translation>Nachricht öffnen</translation>
    </message>
    <message>
        <source>%1 can&apos;t be read.</source>
        <translation>%1 lässt sich nicht lesen.</translation>
    </message>
    <message>
        <source>%1 is not UTF-8 text. It is sent byte for byte.</source>
        <translation>%1 ist kein UTF-8-Text. Die Datei wird Byte für Byte gesendet.</translation>
    </message>
    <message>
        <source>%1, exactly as in %2</source>
        <translation>%1, genau wie in %2</translation>
    </message>
    <message>
        <source>Not sent.</source>
        <translation>Nicht gesendet.</translation>
    </message>
    <message>
        <source>Message %1: %2.</source>
        <translation>Nachricht %1: %2.</translation>
    </message>
    <message>
        <source>Response: %1.</source>
        <translation>Antwort: %1.</translation>
    </message>
    <message>
        <source>Show message</source>
        <translation>Nachricht anzeigen</translation>
    </message>
    <message>
        <source>line breaks as CR</source>
        <translation>Zeilenumbrüche als CR</translation>
    </message>
    <message>
        <source>line breaks as LF</source>
        <translation>Zeilenumbrüche als LF</translation>
    </message>
    <message>
        <source>line breaks as CRLF</source>
        <translation>Zeilenumbrüche als CRLF</translation>
    </message>
    <message>
        <source>line breaks as in %1</source>
        <translation>Zeilenumbrüche wie in %1</translation>
    </message>
    <message>
        <source>%1, UTF-8, %2</source>
        <translation>%1, UTF-8, %2</translation>
    </message>
    <message>
        <source>, with its source map</source>
        <translation>, mit ihrer Source Map</translation>
    </message>
    <message>
        <source>Inbound message template</source>
        <translation>Eingehende Nachrichtenvorlage</translation>
    </message>
    <message>
        <source>Sending…</source>
        <translation>Wird gesendet…</translation>
    </message>
    <message>
        <source>The channel&apos;s samples and synthetic messages</source>
        <translation>Die Beispiele des Kanals und synthetische Nachrichten</translation>
    </message>
    <message>
        <source>The sample of the preview: %1</source>
        <translation>Das Beispiel der Vorschau: %1</translation>
    </message>
    <message>
        <source>the sample</source>
        <translation>dem Beispiel</translation>
    </message>
    <message>
        <source>This is the stored message %1.</source>
        <translation>Das ist die gespeicherte Nachricht %1.</translation>
    </message>
    <message>
        <source>If you send it, its receivers may get it twice.</source>
        <translation>Wenn Sie sie senden, erhalten ihre Empfänger sie möglicherweise doppelt.</translation>
    </message>
    <message>
        <source>It was still queued when the channel responded.</source>
        <translation>Sie war noch in der Warteschlange, als der Kanal antwortete.</translation>
    </message>
    <message>
        <source>A source map like that of the %1</source>
        <translation>Eine Source Map wie die von %1</translation>
    </message>
    <message>
        <source>Message %1 can&apos;t be loaded.</source>
        <translation>Nachricht %1 kann nicht geladen werden.</translation>
    </message>
    <message>
        <source>Its Raw content is not stored.</source>
        <translation>Ihre Rohdaten sind nicht gespeichert.</translation>
    </message>
    <message>
        <source>It has attachments. Use Reprocess to send it again.</source>
        <translation>Sie hat Anhänge. Senden Sie sie mit „Neu verarbeiten“ noch einmal.</translation>
    </message>
    <message>
        <source>The source will split it as a new batch, and skip any header records. Reprocess sends it whole.</source>
        <translation>Die Quelle teilt sie als neuen Batch auf und überspringt Kopfzeilen. „Neu verarbeiten“ sendet sie vollständig.</translation>
    </message>
    <message>
        <source>The source has split the content as a batch, and found no message after any header records.</source>
        <translation>Die Quelle hat den Inhalt als Batch aufgeteilt und nach den Kopfzeilen keine Nachricht gefunden.</translation>
    </message>
    <message>
        <source>The channel makes no reply.</source>
        <translation>Der Kanal erzeugt keine Antwort.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SendOptions</name>
    <message>
        <source>Destinations</source>
        <translation>Ziele</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SenderPane</name>
    <message>
        <source>Headers, one “Name: value” per line</source>
        <translation>Header, je Zeile ein „Name: Wert“</translation>
    </message>
    <message>
        <source>Message to send</source>
        <translation>Zu sendende Nachricht</translation>
    </message>
    <message>
        <source>The reply appears here.</source>
        <translation>Hier erscheint die Antwort.</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Timeout</source>
        <translation>Zeitlimit</translation>
    </message>
    <message>
        <source>Method</source>
        <translation>Methode</translation>
    </message>
    <message>
        <source>Send to</source>
        <translation>Senden an</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Host:port</source>
        <translation>Host:Port</translation>
    </message>
    <message>
        <source>Canceled</source>
        <translation>Abgebrochen</translation>
    </message>
    <message>
        <source>Cancel sending</source>
        <translation>Senden abbrechen</translation>
    </message>
    <message>
        <source>Send test message</source>
        <translation>Testnachricht senden</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Send</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Take the address of a channel that is listening</source>
        <translation>Die Adresse eines empfangsbereiten Kanals übernehmen</translation>
    </message>
    <message>
        <source>No started channel listens for MLLP or HTTP</source>
        <translation>Kein gestarteter Kanal empfängt MLLP oder HTTP</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>Anzahl</translation>
    </message>
    <message>
        <source>If it is more than 1, ${n} in the message becomes 1, 2, 3 and so on</source>
        <translation>Bei mehr als 1 wird ${n} in der Nachricht zu 1, 2, 3 und so weiter</translation>
    </message>
    <message>
        <source>Parallel connections</source>
        <translation>Parallele Verbindungen</translation>
    </message>
    <message>
        <source>%1 of %2 answered, %3 negative</source>
        <translation>%1 von %2 beantwortet, %3 negativ</translation>
    </message>
    <message>
        <source>Some of the messages may have arrived.</source>
        <translation>Einige der Nachrichten können angekommen sein.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SentPreview</name>
    <message>
        <source>The preview does not run automatically. Run it in the transformer.</source>
        <translation>Die Vorschau läuft nicht automatisch. Starten Sie sie im Transformer.</translation>
    </message>
    <message>
        <source>The channel can&apos;t run: %1</source>
        <translation>Der Kanal lässt sich nicht ausführen: %1</translation>
    </message>
    <message>
        <source>The preview has not run yet.</source>
        <translation>Die Vorschau wurde noch nicht ausgeführt.</translation>
    </message>
    <message>
        <source>The sample gave no message.</source>
        <translation>Das Beispiel ergab keine Nachricht.</translation>
    </message>
    <message>
        <source>What would be sent</source>
        <translation>Was gesendet würde</translation>
    </message>
    <message>
        <source>Binary content, %1.</source>
        <translation>Binärer Inhalt, %1.</translation>
    </message>
    <message>
        <source>First %1 of %2 shown</source>
        <translation>Erste %1 von %2 angezeigt</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
    <message>
        <source>Hide</source>
        <translation>Ausblenden</translation>
    </message>
    <message>
        <source>for the first message of this sample</source>
        <translation>für die erste Nachricht dieses Beispiels</translation>
    </message>
    <message>
        <source>for this sample</source>
        <translation>für dieses Beispiel</translation>
    </message>
    <message>
        <source>The script of this destination decides what is sent.</source>
        <translation>Das Skript dieses Ziels bestimmt, was gesendet wird.</translation>
    </message>
    <message>
        <source>The content is empty.</source>
        <translation>Der Inhalt ist leer.</translation>
    </message>
    <message>
        <source>Nothing would be sent: %1</source>
        <translation>Es würde nichts gesendet: %1</translation>
    </message>
    <message>
        <source>if this destination were enabled</source>
        <translation>wenn dieses Ziel aktiviert wäre</translation>
    </message>
    <message>
        <source>A message that is filtered gets no reply, or an empty one.</source>
        <translation>Eine gefilterte Nachricht erhält keine oder eine leere Antwort.</translation>
    </message>
    <message>
        <source>for this sample, indented for reading</source>
        <translation>für dieses Beispiel, zum Lesen eingerückt</translation>
    </message>
    <message>
        <source>The channel would make no reply.</source>
        <translation>Der Kanal würde nicht antworten.</translation>
    </message>
    <message>
        <source>What the sender would get</source>
        <translation>Was der Absender bekäme</translation>
    </message>
    <message>
        <source>The reply would be empty.</source>
        <translation>Die Antwort wäre leer.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SentSettings</name>
    <message>
        <source>All settings of the connector as sent</source>
        <translation>Alle Einstellungen des Konnektors, wie gesendet</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SequenceDiagram</name>
    <message>
        <source>Steps of the delivery</source>
        <translation>Schritte der Zustellung</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>Schritt</translation>
    </message>
    <message>
        <source>Elapsed</source>
        <translation>Zeit seit Eingang</translation>
    </message>
    <message>
        <source>Producer</source>
        <translation>Producer</translation>
    </message>
    <message>
        <source>Broker</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Store</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>Client library</source>
        <translation>Client-Bibliothek</translation>
    </message>
    <message>
        <source>Consumer</source>
        <translation>Consumer</translation>
    </message>
    <message>
        <source>Sent to the broker</source>
        <translation>An den Broker gesendet</translation>
    </message>
    <message>
        <source>Placed in its destination</source>
        <translation>Im Ziel abgelegt</translation>
    </message>
    <message>
        <source>Written to the store</source>
        <translation>In den Speicher geschrieben</translation>
    </message>
    <message>
        <source>Confirmed to the producer</source>
        <translation>Dem Producer bestätigt</translation>
    </message>
    <message>
        <source>Routed</source>
        <translation>Zugeordnet</translation>
    </message>
    <message>
        <source>Sent to the client library</source>
        <translation>An die Client-Bibliothek gesendet</translation>
    </message>
    <message>
        <source>Handed to the consumer</source>
        <translation>Dem Consumer übergeben</translation>
    </message>
    <message>
        <source>Acknowledged</source>
        <translation>Quittiert</translation>
    </message>
    <message>
        <source>Deleted from the store</source>
        <translation>Aus dem Speicher gelöscht</translation>
    </message>
    <message>
        <source>Acknowledgement confirmed</source>
        <translation>Quittung bestätigt</translation>
    </message>
    <message>
        <source>Not persistent</source>
        <translation>Nicht persistent</translation>
    </message>
    <message>
        <source>%1 (consumer %2)</source>
        <translation>%1 (Consumer %2)</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ServerChannelTable</name>
    <message>
        <source>Equal</source>
        <translation>Gleich</translation>
    </message>
    <message>
        <source>Differs on OIE</source>
        <translation>In OIE anders</translation>
    </message>
    <message>
        <source>Partly checked</source>
        <translation>Teilweise geprüft</translation>
    </message>
    <message>
        <source>Not checkable</source>
        <translation>Nicht prüfbar</translation>
    </message>
    <message>
        <source>Different</source>
        <translation>Verschieden</translation>
    </message>
    <message>
        <source>The server runs an earlier version than its saved one.</source>
        <translation>Auf dem Server läuft eine frühere Version als die gespeicherte.</translation>
    </message>
    <message>
        <source>Channels of the server</source>
        <translation>Kanäle des Servers</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Compared</source>
        <translation>Vergleich</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>Received</source>
        <translation>Empfangen</translation>
    </message>
    <message>
        <source>Sent</source>
        <translation>Gesendet</translation>
    </message>
    <message>
        <source>Errors</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Queued</source>
        <translation>Wartend</translation>
    </message>
    <message>
        <source>Pulled</source>
        <translation>Geholt</translation>
    </message>
    <message>
        <source>Proof</source>
        <translation>Nachweis</translation>
    </message>
    <message>
        <source>Same</source>
        <translation>Gleich</translation>
    </message>
    <message>
        <source>Changed here</source>
        <translation>Hier geändert</translation>
    </message>
    <message>
        <source>Changed there</source>
        <translation>Dort geändert</translation>
    </message>
    <message>
        <source>Changed on both</source>
        <translation>Beiderseits geändert</translation>
    </message>
    <message>
        <source>Only here</source>
        <translation>Nur hier</translation>
    </message>
    <message>
        <source>Not pulled</source>
        <translation>Nicht geholt</translation>
    </message>
    <message>
        <source>Invalid there</source>
        <translation>Dort ungültig</translation>
    </message>
    <message>
        <source>Push unfinished</source>
        <translation>Übertragung unfertig</translation>
    </message>
    <message>
        <source>Would pass</source>
        <translation>Würde bestehen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ServerDialogs</name>
    <message>
        <source>Pull it to see its error</source>
        <translation>Der Fehler ist nach dem Holen sichtbar</translation>
    </message>
    <message>
        <source>Failed messages</source>
        <translation>Fehlgeschlagene Nachrichten</translation>
    </message>
    <message>
        <source>Select all</source>
        <translation>Alle auswählen</translation>
    </message>
    <message>
        <source>Only these messages</source>
        <translation>Nur diese Nachrichten</translation>
    </message>
    <message>
        <source>IDs on the server, such as 47, 112</source>
        <translation>IDs auf dem Server, etwa 47, 112</translation>
    </message>
    <message>
        <source>Add a server</source>
        <translation>Server hinzufügen</translation>
    </message>
    <message>
        <source>Server %1</source>
        <translation>Server %1</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Unchanged</source>
        <translation>Unverändert</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>The host</source>
        <translation>Der Host</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>Zugriff</translation>
    </message>
    <message>
        <source>Read-only</source>
        <translation>Schreibgeschützt</translation>
    </message>
    <message>
        <source>Allow pushing, deploying and reprocessing</source>
        <translation>Übertragen, Bereitstellen und Neuverarbeiten erlauben</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Hinzufügen</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Speichern</translation>
    </message>
    <message>
        <source>Pull from %1</source>
        <translation>Von %1 holen</translation>
    </message>
    <message>
        <source>Channels</source>
        <translation>Kanäle</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Alle</translation>
    </message>
    <message>
        <source>The selected ones: %1</source>
        <translation>Die ausgewählten: %1</translation>
    </message>
    <message>
        <source>Messages of each channel</source>
        <translation>Nachrichten je Kanal</translation>
    </message>
    <message>
        <source>Up to half of them are the latest failed messages.</source>
        <translation>Bis zur Hälfte davon sind die neuesten fehlgeschlagenen Nachrichten.</translation>
    </message>
    <message>
        <source>Messages per second</source>
        <translation>Nachrichten pro Sekunde</translation>
    </message>
    <message>
        <source>Patient data</source>
        <translation>Patientendaten</translation>
    </message>
    <message>
        <source>Copy it</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>De-identify it (HL7 v2 only, without results)</source>
        <translation>Anonymisieren (nur HL7 v2, ohne Ergebnisse)</translation>
    </message>
    <message>
        <source>Changes made here</source>
        <translation>Änderungen hier</translation>
    </message>
    <message>
        <source>Keep them</source>
        <translation>Behalten</translation>
    </message>
    <message>
        <source>Overwrite them</source>
        <translation>Überschreiben</translation>
    </message>
    <message>
        <source>Pull</source>
        <translation>Holen</translation>
    </message>
    <message>
        <source>What needs your consent</source>
        <translation>Was Ihre Zustimmung braucht</translation>
    </message>
    <message>
        <source>These differences are intended</source>
        <translation>Diese Unterschiede sind beabsichtigt</translation>
    </message>
    <message>
        <source>Why it cannot be pushed</source>
        <translation>Warum er nicht übertragen werden kann</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Warnungen</translation>
    </message>
    <message>
        <source>This channel cannot be pushed now.</source>
        <translation>Dieser Kanal kann jetzt nicht übertragen werden.</translation>
    </message>
    <message>
        <source>No setting or script differs from the server&apos;s.</source>
        <translation>Keine Einstellung und kein Skript weicht vom Server ab.</translation>
    </message>
    <message>
        <source>Push %1 to %2</source>
        <translation>%1 auf %2 übertragen</translation>
    </message>
    <message>
        <source>Push</source>
        <translation>Übertragen</translation>
    </message>
    <message>
        <source>Reprocess on %1</source>
        <translation>Auf %1 neu verarbeiten</translation>
    </message>
    <message>
        <source>Reprocess</source>
        <translation>Neu verarbeiten</translation>
    </message>
    <message>
        <source>The server sends each ticked message to the destinations at which it has failed, or to all if it has failed at the source. After a timeout, or if the server has pruned a copy that someone else has sent, a receiver may have it already.</source>
        <translation>Der Server sendet jede angekreuzte Nachricht an die Ziele, bei denen sie fehlgeschlagen ist, oder an alle, wenn sie in der Quelle fehlgeschlagen ist. Nach einer Zeitüberschreitung, oder wenn der Server eine von anderen gesendete Kopie gelöscht hat, kann ein Empfänger sie schon haben.</translation>
    </message>
    <message>
        <source>Enter it again for the new workspace</source>
        <translation>Für den neuen Arbeitsbereich erneut eingeben</translation>
    </message>
    <message>
        <source>The server&apos;s version will be replaced with yours. It keeps running the old one until you deploy.</source>
        <translation>Die Version des Servers wird durch die hiesige ersetzt. Bis zur Bereitstellung läuft dort die alte.</translation>
    </message>
    <message>
        <source>Checks</source>
        <translation>Prüfungen</translation>
    </message>
    <message>
        <source>Configuration map and lookup tables</source>
        <translation>Konfigurations-Map und Nachschlagetabellen</translation>
    </message>
    <message>
        <source>Leave them out</source>
        <translation>Auslassen</translation>
    </message>
    <message>
        <source>Pull them, with their passwords</source>
        <translation>Holen, samt Passwörtern</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ServersPage</name>
    <message>
        <source>The server has no failed message in this channel.</source>
        <translation>Der Server hat in diesem Kanal keine fehlgeschlagene Nachricht.</translation>
    </message>
    <message>
        <source>The server gets the channel and the shared code templates from before your push. If yours was deployed, it redeploys the channel. A channel that was not deployed before is undeployed, and one that the push has created is deleted unless it has messages.</source>
        <translation>Der Server erhält den Kanal und die gemeinsamen Codevorlagen von vor Ihrer Übertragung. War Ihre Version bereitgestellt, stellt er den Kanal neu bereit. War der Kanal vorher nicht bereitgestellt, wird er zurückgezogen. Hat die Übertragung ihn angelegt, wird er gelöscht, sofern er keine Nachrichten hat.</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
    <message>
        <source>Server</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>Aktualisieren</translation>
    </message>
    <message>
        <source>Add server…</source>
        <translation>Server hinzufügen…</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>Bearbeiten…</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Pull…</source>
        <translation>Holen…</translation>
    </message>
    <message>
        <source>Prove</source>
        <translation>Nachweisen</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Debug failure</source>
        <translation>Fehler debuggen</translation>
    </message>
    <message>
        <source>Servers</source>
        <translation>Server</translation>
    </message>
    <message>
        <source>The servers can&apos;t be listed.</source>
        <translation>Die Server können nicht aufgelistet werden.</translation>
    </message>
    <message>
        <source>Work on the channels of an OIE or Mirth Connect server.</source>
        <translation>Arbeiten Sie an den Kanälen eines OIE- oder Mirth-Connect-Servers.</translation>
    </message>
    <message>
        <source>Pull them with a sample of their messages, debug and test them here, and push them back. Nothing on the server changes until you allow it.</source>
        <translation>Holen Sie sie mit einer Stichprobe ihrer Nachrichten, debuggen und testen Sie sie hier, und übertragen Sie sie zurück. Auf dem Server ändert sich nichts, bevor Sie es erlauben.</translation>
    </message>
    <message>
        <source>Add a server</source>
        <translation>Server hinzufügen</translation>
    </message>
    <message>
        <source>Connecting…</source>
        <translation>Verbindung wird hergestellt…</translation>
    </message>
    <message>
        <source>Version %1</source>
        <translation>Version %1</translation>
    </message>
    <message>
        <source>Not connected</source>
        <translation>Nicht verbunden</translation>
    </message>
    <message>
        <source>Read-only</source>
        <translation>Schreibgeschützt</translation>
    </message>
    <message>
        <source>Global scripts: %1</source>
        <translation>Globale Skripte: %1</translation>
    </message>
    <message>
        <source>The server can&apos;t be read.</source>
        <translation>Der Server kann nicht gelesen werden.</translation>
    </message>
    <message>
        <source>Edit the server</source>
        <translation>Server bearbeiten</translation>
    </message>
    <message>
        <source>The server was not saved.</source>
        <translation>Der Server wurde nicht gespeichert.</translation>
    </message>
    <message>
        <source>No authority vouches for the certificate of %1.</source>
        <translation>Keine Zertifizierungsstelle bürgt für das Zertifikat von %1.</translation>
    </message>
    <message>
        <source>The certificate of %1 has changed.</source>
        <translation>Das Zertifikat von %1 hat sich geändert.</translation>
    </message>
    <message>
        <source>Compare it with the server&apos;s before your password is sent.</source>
        <translation>Vergleichen Sie es mit dem des Servers, bevor Ihr Passwort gesendet wird.</translation>
    </message>
    <message>
        <source>Trust this certificate</source>
        <translation>Diesem Zertifikat vertrauen</translation>
    </message>
    <message>
        <source>The server was not removed.</source>
        <translation>Der Server wurde nicht entfernt.</translation>
    </message>
    <message>
        <source>Remove the server %1?</source>
        <translation>Den Server %1 entfernen?</translation>
    </message>
    <message>
        <source>What was pulled stays. A push can no longer be finished or rolled back.</source>
        <translation>Was geholt wurde, bleibt erhalten. Eine Übertragung lässt sich nicht mehr abschließen oder zurückrollen.</translation>
    </message>
    <message>
        <source>Canceled.</source>
        <translation>Abgebrochen.</translation>
    </message>
    <message>
        <source>That did not finish.</source>
        <translation>Das wurde nicht abgeschlossen.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Pulling…</source>
        <translation>Wird geholt…</translation>
    </message>
    <message>
        <source>Some things were not pulled; see below.</source>
        <translation>Einiges wurde nicht geholt; siehe unten.</translation>
    </message>
    <message>
        <source>Shared code or settings were held back, because they can affect other channels.</source>
        <translation>Gemeinsamer Code oder Einstellungen wurden zurückgehalten, weil sie andere Kanäle betreffen können.</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>Durchsehen</translation>
    </message>
    <message>
        <source>Debug a failed message</source>
        <translation>Fehlgeschlagene Nachricht debuggen</translation>
    </message>
    <message>
        <source>New or changed channels: %1. New messages: %2.</source>
        <translation>Neue oder geänderte Kanäle: %1. Neue Nachrichten: %2.</translation>
    </message>
    <message>
        <source>Replaying the pulled messages…</source>
        <translation>Die geholten Nachrichten werden nachgespielt…</translation>
    </message>
    <message>
        <source>Unsaved changes were not included.</source>
        <translation>Ungespeicherte Änderungen wurden nicht berücksichtigt.</translation>
    </message>
    <message>
        <source>Save report…</source>
        <translation>Bericht speichern…</translation>
    </message>
    <message>
        <source>With patient data…</source>
        <translation>Mit Patientendaten…</translation>
    </message>
    <message>
        <source>Save report</source>
        <translation>Bericht speichern</translation>
    </message>
    <message>
        <source>The report was not saved.</source>
        <translation>Der Bericht wurde nicht gespeichert.</translation>
    </message>
    <message>
        <source>None of the pulled messages has failed.</source>
        <translation>Keine der geholten Nachrichten ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>The messages can&apos;t be read.</source>
        <translation>Die Nachrichten können nicht gelesen werden.</translation>
    </message>
    <message>
        <source>Push…</source>
        <translation>Übertragen…</translation>
    </message>
    <message>
        <source>Deploy…</source>
        <translation>Bereitstellen…</translation>
    </message>
    <message>
        <source>Roll back…</source>
        <translation>Zurückrollen…</translation>
    </message>
    <message>
        <source>Reprocess…</source>
        <translation>Neu verarbeiten…</translation>
    </message>
    <message>
        <source>%1 or its shared code has unsaved changes.</source>
        <translation>%1 oder sein gemeinsamer Code hat ungespeicherte Änderungen.</translation>
    </message>
    <message>
        <source>Save them first.</source>
        <translation>Speichern Sie sie zuerst.</translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>Wird geprüft…</translation>
    </message>
    <message>
        <source>It is not deployed now, and will take its initial state.</source>
        <translation>Er ist jetzt nicht bereitgestellt und nimmt seinen Anfangszustand an.</translation>
    </message>
    <message>
        <source>It is interrupted briefly, and keeps its state.</source>
        <translation>Er wird kurz unterbrochen und behält seinen Zustand.</translation>
    </message>
    <message>
        <source>Deploy %1 on %2?</source>
        <translation>%1 auf %2 bereitstellen?</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>Bereitstellen</translation>
    </message>
    <message>
        <source>Roll back %1 on %2?</source>
        <translation>%1 auf %2 zurückrollen?</translation>
    </message>
    <message>
        <source>Roll back</source>
        <translation>Zurückrollen</translation>
    </message>
    <message>
        <source>Waiting for the server…</source>
        <translation>Warten auf den Server…</translation>
    </message>
    <message>
        <source>The server has sent %1 of %2.</source>
        <translation>Der Server hat %1 von %2 gesendet.</translation>
    </message>
    <message>
        <source>Done.</source>
        <translation>Fertig.</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>Abschließen</translation>
    </message>
    <message>
        <source>The push of %1 is unfinished.</source>
        <translation>Die Übertragung von %1 ist unfertig.</translation>
    </message>
    <message>
        <source>The server may have either version, and the channel may be down.</source>
        <translation>Der Server kann jede der beiden Versionen haben, und der Kanal kann ausgefallen sein.</translation>
    </message>
    <message>
        <source>Overwrite what was changed here</source>
        <translation>Hier Geändertes überschreiben</translation>
    </message>
    <message>
        <source>Nothing was accepted, because the server has changed since. Review it again.</source>
        <translation>Es wurde nichts übernommen, weil sich der Server inzwischen geändert hat. Prüfen Sie es erneut.</translation>
    </message>
    <message>
        <source>Lookup tables not compared</source>
        <translation>Nachschlagetabellen nicht verglichen</translation>
    </message>
    <message>
        <source>Lookup tables that differ: %1</source>
        <translation>Abweichende Nachschlagetabellen: %1</translation>
    </message>
    <message>
        <source>Read from the real peers…</source>
        <translation>Von den echten Gegenstellen lesen…</translation>
    </message>
    <message>
        <source>Equal channels: %1. Would pass: %2. Different: %3. Others: %4.</source>
        <translation>Gleiche Kanäle: %1. Würden bestehen: %2. Verschieden: %3. Andere: %4.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SettingsPage</name>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>Change settings</source>
        <translation>Einstellungen ändern</translation>
    </message>
    <message>
        <source>Deployment</source>
        <translation>Bereitstellung</translation>
    </message>
    <message>
        <source>Clear global map on redeploy of all channels</source>
        <translation>Die Global Map leeren, wenn alle Kanäle erneut bereitgestellt werden</translation>
    </message>
    <message>
        <source>Scripts</source>
        <translation>Skripte</translation>
    </message>
    <message>
        <source>Permissions and limits for scripts in this workspace. Changes apply when a channel is next deployed.</source>
        <translation>Was Skripte dieses Arbeitsbereichs erreichen und wie weit sie gehen dürfen. Für Kanäle gilt es ab ihrer nächsten Bereitstellung.</translation>
    </message>
    <message>
        <source>Allow reading and writing files</source>
        <translation>Dürfen Dateien lesen und schreiben</translation>
    </message>
    <message>
        <source>Allow network access: HTTP, mail, databases</source>
        <translation>Dürfen das Netzwerk nutzen: HTTP, Mail, Datenbanken</translation>
    </message>
    <message>
        <source>Allow running other programs</source>
        <translation>Dürfen andere Programme ausführen</translation>
    </message>
    <message>
        <source>Script timeout</source>
        <translation>Zeitlimit eines Skripts</translation>
    </message>
    <message>
        <source> s</source>
        <translation> s</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keins</translation>
    </message>
    <message>
        <source>Script memory limit</source>
        <translation>Speicher eines Skripts</translation>
    </message>
    <message>
        <source> MB</source>
        <translation> MB</translation>
    </message>
    <message>
        <source>Data Pruner</source>
        <translation>Data Pruner</translation>
    </message>
    <message>
        <source>Removes old messages according to each channel&apos;s pruning settings.</source>
        <translation>Entfernt alte Nachrichten der Kanäle, deren Einstellungen sagen, nach wie vielen Tagen.</translation>
    </message>
    <message>
        <source>Run on a schedule</source>
        <translation>Nach Zeitplan ausführen</translation>
    </message>
    <message>
        <source>Schedule (cron)</source>
        <translation>Zeitplan (Cron)</translation>
    </message>
    <message>
        <source>Block size</source>
        <translation>Nachrichten auf einmal</translation>
    </message>
    <message>
        <source>Keep events for</source>
        <translation>Ereignisse behalten für</translation>
    </message>
    <message>
        <source> days</source>
        <translation> Tage</translation>
    </message>
    <message>
        <source>unlimited</source>
        <translation>unbegrenzt</translation>
    </message>
    <message>
        <source>Archive messages before pruning</source>
        <translation>Nachrichten vor dem Entfernen in ein Archiv schreiben</translation>
    </message>
    <message>
        <source>Archive folder</source>
        <translation>Ordner des Archivs</translation>
    </message>
    <message>
        <source>Run now</source>
        <translation>Jetzt ausführen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Cancel pruning</source>
        <translation>Bereinigung abbrechen</translation>
    </message>
    <message>
        <source>The pruner has not run since startup.</source>
        <translation>Seit dem Start ist er nicht gelaufen.</translation>
    </message>
    <message>
        <source>Backup</source>
        <translation>Sicherung</translation>
    </message>
    <message>
        <source>Exports what OIE&apos;s server configuration has to one file, for another workspace or OIE. It is no backup: it lacks messages, certificates, tests, and the broker&apos;s and AS4&apos;s configuration.</source>
        <translation>Exportiert, was die Serverkonfiguration von OIE enthält, in eine Datei für einen anderen Arbeitsbereich oder OIE. Das ist keine Sicherung: Nachrichten, Zertifikate, Tests und die Konfiguration von Broker und AS4 fehlen.</translation>
    </message>
    <message>
        <source>Export workspace…</source>
        <translation>Arbeitsbereich exportieren…</translation>
    </message>
    <message>
        <source>The Data Pruner&apos;s settings can&apos;t be read.</source>
        <translation>Die Einstellungen des Data Pruner lassen sich nicht lesen.</translation>
    </message>
    <message>
        <source>The Data Pruner&apos;s settings were not saved.</source>
        <translation>Die Einstellungen des Data Pruner wurden nicht gespeichert.</translation>
    </message>
    <message>
        <source>The settings were not saved.</source>
        <translation>Die Einstellungen wurden nicht gespeichert.</translation>
    </message>
    <message>
        <source>Running…</source>
        <translation>Läuft…</translation>
    </message>
    <message>
        <source>%1: %2 removed, content removed from %3</source>
        <translation>%1: %2 Nachrichten entfernt, %3 geleert</translation>
    </message>
    <message>
        <source>, archived in %1</source>
        <translation>, archiviert in %1</translation>
    </message>
    <message>
        <source>Nothing to do: no channel has pruning enabled.</source>
        <translation>Nichts zu tun: Kein Kanal gibt seine Nachrichten zum Entfernen frei.</translation>
    </message>
    <message>
        <source>Export workspace</source>
        <translation>Arbeitsbereich exportieren</translation>
    </message>
    <message>
        <source>Backups (*.xml)</source>
        <translation>Sicherungen (*.xml)</translation>
    </message>
    <message>
        <source>Exported the workspace</source>
        <translation>Arbeitsbereich exportiert</translation>
    </message>
    <message>
        <source>to %1.</source>
        <translation>nach %1.</translation>
    </message>
    <message>
        <source>The workspace was not exported.</source>
        <translation>Der Arbeitsbereich wurde nicht exportiert.</translation>
    </message>
    <message>
        <source>New channels</source>
        <translation>Neue Kanäle</translation>
    </message>
    <message>
        <source>Default metadata columns for new channels. Existing channels are not affected.</source>
        <translation>Spalten der Nachrichtentabelle, mit denen jeder neue Kanal beginnt. Vorhandene Kanäle behalten ihre.</translation>
    </message>
    <message>
        <source>Metadata columns</source>
        <translation>Metadatenspalten</translation>
    </message>
    <message>
        <source>Restore deployed channels when the workspace is opened</source>
        <translation>Bereitgestellte Kanäle beim Öffnen des Arbeitsbereichs wiederherstellen</translation>
    </message>
    <message>
        <source>Message time limit</source>
        <translation>Zeitlimit je Nachricht</translation>
    </message>
    <message>
        <source>Processor time for each stage of a message, including its scripts. Waiting does not count.</source>
        <translation>Prozessorzeit für jede Verarbeitungsstufe einer Nachricht, einschließlich ihrer Skripte. Wartezeit zählt nicht.</translation>
    </message>
    <message>
        <source>Message memory limit</source>
        <translation>Speicherlimit je Nachricht</translation>
    </message>
    <message>
        <source>Memory for converting a message, in addition to 16 times its size.</source>
        <translation>Speicher für die Umwandlung einer Nachricht, zusätzlich zum 16-Fachen ihrer Größe.</translation>
    </message>
    <message>
        <source>A backup contains everything, including messages. Channels keep running while it is written.</source>
        <translation>Eine Sicherung enthält alles, auch die Nachrichten. Die Kanäle laufen währenddessen weiter.</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Export</translation>
    </message>
    <message>
        <source>Email</source>
        <translation>E-Mail</translation>
    </message>
    <message>
        <source>The mail server for alerts and scripts. Destinations have their own settings.</source>
        <translation>Der Mailserver für Alarme und Skripte. Ziele haben eigene Einstellungen.</translation>
    </message>
    <message>
        <source>SMTP host</source>
        <translation>SMTP-Host</translation>
    </message>
    <message>
        <source>SMTP port</source>
        <translation>SMTP-Port</translation>
    </message>
    <message>
        <source>Send timeout (ms)</source>
        <translation>Sende-Zeitlimit (ms)</translation>
    </message>
    <message>
        <source>Default from address</source>
        <translation>Standardabsender</translation>
    </message>
    <message>
        <source>Secure connection</source>
        <translation>Sichere Verbindung</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keine</translation>
    </message>
    <message>
        <source>STARTTLS</source>
        <translation>STARTTLS</translation>
    </message>
    <message>
        <source>SSL</source>
        <translation>SSL</translation>
    </message>
    <message>
        <source>Require authentication</source>
        <translation>Authentifizierung erforderlich</translation>
    </message>
    <message>
        <source>Username</source>
        <translation>Benutzername</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Passwort</translation>
    </message>
    <message>
        <source>Sent a test email to the default from address.</source>
        <translation>Eine Test-E-Mail wurde an den Standardabsender gesendet.</translation>
    </message>
    <message>
        <source>The test email was not sent.</source>
        <translation>Die Test-E-Mail wurde nicht gesendet.</translation>
    </message>
    <message>
        <source>Warn about features that do not work on OIE</source>
        <translation>Vor Funktionen warnen, die in OIE nicht laufen</translation>
    </message>
    <message>
        <source>These settings apply to the whole workspace.</source>
        <translation>Diese Einstellungen gelten für den ganzen Arbeitsbereich.</translation>
    </message>
    <message>
        <source>Environment</source>
        <translation>Umgebung</translation>
    </message>
    <message>
        <source>A name and color at the top of the window tell this workspace from others.</source>
        <translation>Name und Farbe oben im Fenster unterscheiden diesen Arbeitsbereich von anderen.</translation>
    </message>
    <message>
        <source>Environment name</source>
        <translation>Name der Umgebung</translation>
    </message>
    <message>
        <source>Such as Test or Production</source>
        <translation>Zum Beispiel Test oder Produktion</translation>
    </message>
    <message>
        <source>Environment color</source>
        <translation>Farbe der Umgebung</translation>
    </message>
    <message>
        <source>, canceled</source>
        <translation>, abgebrochen</translation>
    </message>
    <message>
        <source>Script editor</source>
        <translation>Skripteditor</translation>
    </message>
    <message>
        <source>Changes apply at once, to all workspaces.</source>
        <translation>Änderungen gelten sofort und für alle Arbeitsbereiche.</translation>
    </message>
    <message>
        <source>The settings were changed elsewhere.</source>
        <translation>Die Einstellungen wurden anderswo geändert.</translation>
    </message>
    <message>
        <source>Treat message warnings as errors</source>
        <translation>Nachrichtenwarnungen als Fehler behandeln</translation>
    </message>
    <message>
        <source>A message that is empty, or has replaced characters or unset variables, is not sent. Applies from the next deployment.</source>
        <translation>Eine Nachricht, die leer ist oder ersetzte Zeichen oder nicht gesetzte Variablen enthält, wird nicht gesendet. Gilt ab der nächsten Bereitstellung.</translation>
    </message>
    <message>
        <source>Incoming memory limit</source>
        <translation>Speicherlimit für eingehende Nachrichten</translation>
    </message>
    <message>
        <source>automatic</source>
        <translation>automatisch</translation>
    </message>
    <message>
        <source>Memory for the large messages that all listeners are receiving and processing. Beyond it, senders wait. A message counts four times its size. Changes apply at once.</source>
        <translation>Speicher für die großen Nachrichten, die alle Listener gerade empfangen und verarbeiten. Darüber hinaus warten die Absender. Eine Nachricht zählt mit dem Vierfachen ihrer Größe. Änderungen gelten sofort.</translation>
    </message>
    <message>
        <source>No setting matches the search.</source>
        <translation>Keine Einstellung passt zur Suche.</translation>
    </message>
    <message>
        <source>Search settings</source>
        <translation>Einstellungen durchsuchen</translation>
    </message>
    <message>
        <source>Log in with OAuth 2.0 instead of a password</source>
        <translation>Mit OAuth 2.0 statt mit einem Passwort anmelden</translation>
    </message>
    <message>
        <source>Token endpoint URL</source>
        <translation>URL des Token-Endpunkts</translation>
    </message>
    <message>
        <source>Client ID</source>
        <translation>Client-ID</translation>
    </message>
    <message>
        <source>Client secret</source>
        <translation>Client-Geheimnis</translation>
    </message>
    <message>
        <source>OAuth scope</source>
        <translation>OAuth-Bereich</translation>
    </message>
    <message>
        <source>Send test email</source>
        <translation>Test-E-Mail senden</translation>
    </message>
    <message>
        <source>Warning levels</source>
        <translation>Warnstufen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SeveralPeopleLabel</name>
    <message>
        <source>Checking whether these messages concern several patients…</source>
        <translation>Es wird geprüft, ob diese Nachrichten mehrere Patienten betreffen…</translation>
    </message>
    <message>
        <source>The patients could not be read: %1</source>
        <translation>Die Patienten konnten nicht gelesen werden: %1</translation>
    </message>
    <message>
        <source>These messages concern %1 patients.</source>
        <translation>Diese Nachrichten betreffen %1 Patienten.</translation>
    </message>
    <message>
        <source>1 message also names another patient.</source>
        <translation>1 Nachricht nennt auch einen anderen Patienten.</translation>
    </message>
    <message>
        <source>%1 messages also name another patient.</source>
        <translation>%1 Nachrichten nennen auch einen anderen Patienten.</translation>
    </message>
    <message>
        <source>These messages are not limited to the patient that you searched for.</source>
        <translation>Diese Nachrichten sind nicht auf den gesuchten Patienten beschränkt.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SideTabs</name>
    <message>
        <source>Message trees and script reference</source>
        <translation>Nachrichtenbäume und Skriptreferenz</translation>
    </message>
    <message>
        <source>Message trees</source>
        <translation>Nachrichtenbäume</translation>
    </message>
    <message>
        <source>Reference</source>
        <translation>Referenz</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SourceMapEditor</name>
    <message>
        <source>Source map</source>
        <translation>Source Map</translation>
    </message>
    <message>
        <source>Variable</source>
        <translation>Variable</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Wert</translation>
    </message>
    <message>
        <source>Add a variable</source>
        <translation>Variable hinzufügen</translation>
    </message>
    <message>
        <source>Remove the variable</source>
        <translation>Variable entfernen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::StageView</name>
    <message>
        <source>The content is empty.</source>
        <translation>Der Inhalt ist leer.</translation>
    </message>
    <message>
        <source>Binary content, %1.</source>
        <translation>Binärer Inhalt, %1.</translation>
    </message>
    <message>
        <source>First %1 of %2 shown</source>
        <translation>Erste %1 von %2 angezeigt</translation>
    </message>
    <message>
        <source>Content in the preview</source>
        <translation>Inhalt in der Vorschau</translation>
    </message>
    <message>
        <source>Address and fields of the request</source>
        <translation>Adresse und Felder der Anfrage</translation>
    </message>
</context>
<context>
    <name>millrace::ui::StartPage</name>
    <message>
        <source>A workspace, a clone of Millrace or mirthSync files, or an empty folder.</source>
        <translation>Ein Arbeitsbereich, ein Klon von Millrace- oder mirthSync-Dateien oder ein leerer Ordner.</translation>
    </message>
    <message>
        <source>Connect to an OIE or Mirth Connect server</source>
        <translation>Mit einem OIE- oder Mirth-Connect-Server verbinden</translation>
    </message>
    <message>
        <source>Pull its channels and messages, test a fix, and push it back.</source>
        <translation>Kanäle und Nachrichten holen, eine Korrektur testen und übertragen.</translation>
    </message>
    <message>
        <source>The engine is running, so a channel can receive messages as soon as it is deployed.</source>
        <translation>In diesem Arbeitsbereich läuft die Engine bereits; ein Kanal empfängt, sobald er bereitgestellt ist.</translation>
    </message>
    <message>
        <source>You can also drop channel and message files anywhere on this window.</source>
        <translation>Kanal- und Nachrichtendateien lassen sich auch irgendwo in dieses Fenster ziehen.</translation>
    </message>
    <message>
        <source>New channel from a template</source>
        <translation>Neuer Kanal aus einer Vorlage</translation>
    </message>
    <message>
        <source>Ctrl+N</source>
        <translation>Strg+N</translation>
    </message>
    <message>
        <source>Import channels from OIE or Mirth Connect</source>
        <translation>Kanäle aus OIE oder Mirth Connect importieren</translation>
    </message>
    <message>
        <source>Channel, channel group or backup, as XML.</source>
        <translation>Kanal, Kanalgruppe oder Sicherung, als XML.</translation>
    </message>
    <message>
        <source>Ctrl+I</source>
        <translation>Strg+I</translation>
    </message>
    <message>
        <source>Open another workspace</source>
        <translation>Anderen Arbeitsbereich öffnen</translation>
    </message>
    <message>
        <source>Ctrl+O</source>
        <translation>Strg+O</translation>
    </message>
    <message>
        <source>New channel %1</source>
        <translation>Neuer Kanal %1</translation>
    </message>
    <message>
        <source>Name of the new channel</source>
        <translation>Name des neuen Kanals</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Create and deploy</source>
        <translation>Anlegen und bereitstellen</translation>
    </message>
    <message>
        <source>This workspace</source>
        <translation>Dieser Arbeitsbereich</translation>
    </message>
    <message>
        <source>Directory</source>
        <translation>Ordner</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>Listens on</source>
        <translation>Lauscht auf</translation>
    </message>
    <message>
        <source>Shortcuts</source>
        <translation>Tastenkürzel</translation>
    </message>
    <message>
        <source>Deploy the selected channel</source>
        <translation>Den ausgewählten Kanal bereitstellen</translation>
    </message>
    <message>
        <source>Ctrl+M</source>
        <translation>Strg+M</translation>
    </message>
    <message>
        <source>View its messages, stages side by side</source>
        <translation>Seine Nachrichten, alle Stufen nebeneinander</translation>
    </message>
    <message>
        <source>F6</source>
        <translation>F6</translation>
    </message>
    <message>
        <source>Move to the next pane</source>
        <translation>Von Bereich zu Bereich wechseln</translation>
    </message>
    <message>
        <source>This workspace is empty</source>
        <translation>Dieser Arbeitsbereich ist leer</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Start</translation>
    </message>
    <message>
        <source>None yet</source>
        <translation>Noch keine</translation>
    </message>
    <message>
        <source>%1 received</source>
        <translation>%1 empfangen</translation>
    </message>
    <message>
        <source>Nothing yet</source>
        <translation>Noch nichts</translation>
    </message>
    <message>
        <source>listens on 127.0.0.1:%1</source>
        <translation>lauscht auf 127.0.0.1:%1</translation>
    </message>
    <message>
        <source>writes to %1</source>
        <translation>schreibt nach %1</translation>
    </message>
    <message>
        <source>The channel %1.</source>
        <translation>Er %1.</translation>
    </message>
    <message>
        <source> and </source>
        <translation> und </translation>
    </message>
    <message>
        <source>Ctrl+K</source>
        <translation>Strg+K</translation>
    </message>
    <message>
        <source>Go to anything by name</source>
        <translation>Nach Namen überallhin gehen</translation>
    </message>
    <message>
        <source>Deploy a ready-made channel from a template, or start with a blank one.</source>
        <translation>Quelle und Ziel sind ausgefüllt, bereitgestellt, sobald er einen Namen hat; oder leer.</translation>
    </message>
    <message>
        <source>Create</source>
        <translation>Anlegen</translation>
    </message>
    <message>
        <source>The channel opens in the editor.</source>
        <translation>Er wird im Editor geöffnet, um gebaut zu werden.</translation>
    </message>
    <message>
        <source>A channel with this name already exists.</source>
        <translation>Einen Kanal dieses Namens gibt es schon. Bitte einen anderen wählen.</translation>
    </message>
    <message>
        <source>Open an example</source>
        <translation>Beispiel öffnen</translation>
    </message>
    <message>
        <source>Starts a local channel and sends it five sample messages.</source>
        <translation>Startet einen lokalen Kanal und sendet ihm fünf Beispielnachrichten.</translation>
    </message>
    <message>
        <source>Example %1</source>
        <translation>Beispiel %1</translation>
    </message>
    <message>
        <source>HL7 to FHIR</source>
        <translation>HL7 zu FHIR</translation>
    </message>
    <message>
        <source>HL7 into a database</source>
        <translation>HL7 in eine Datenbank</translation>
    </message>
    <message>
        <source>Broker</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>AS4</source>
        <translation>AS4</translation>
    </message>
    <message>
        <source>Tutorial</source>
        <translation>Tutorial</translation>
    </message>
    <message>
        <source>Ctrl+Alt+P</source>
        <translation>Strg+Alt+P</translation>
    </message>
    <message>
        <source>ADT example</source>
        <translation>ADT-Beispiel</translation>
    </message>
    <message>
        <source>Encryption key</source>
        <translation>Schlüssel</translation>
    </message>
    <message>
        <source>Nothing runs in this workspace until you release it.</source>
        <translation>In diesem Arbeitsbereich läuft nichts, bis er freigegeben wird.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::StatePanel</name>
    <message>
        <source>Filter rows</source>
        <translation>Diese Zeilen filtern</translation>
    </message>
</context>
<context>
    <name>millrace::ui::StatusLegend</name>
    <message>
        <source>Hide the legend</source>
        <translation>Legende ausblenden</translation>
    </message>
</context>
<context>
    <name>millrace::ui::StatusLine</name>
    <message>
        <source>%1 failed</source>
        <translation>%1 fehlgeschlagen</translation>
    </message>
    <message>
        <source>Unresolved failures, including dead messages, parked documents and AS4 transfers</source>
        <translation>Nicht erledigte Fehlschläge, auch unzustellbare Nachrichten, geparkte Dokumente und AS4-Übertragungen</translation>
    </message>
    <message>
        <source>Show the messages with warnings</source>
        <translation>Die Nachrichten mit Warnungen zeigen</translation>
    </message>
    <message>
        <source>%1 with warnings</source>
        <translation>%1 mit Warnungen</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Nachrichten</translation>
    </message>
    <message>
        <source>%1 of %2 started</source>
        <translation>%1 von %2 gestartet</translation>
    </message>
    <message>
        <source> · %1 msg/s</source>
        <translation> · %1 Nachr./s</translation>
    </message>
    <message>
        <source>%1 waiting</source>
        <translation>%1 wartend</translation>
    </message>
    <message>
        <source>%1 waiting (outdated)</source>
        <translation>%1 wartend (veraltet)</translation>
    </message>
    <message>
        <source>Show the queues</source>
        <translation>Warteschlangen anzeigen</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
    <message>
        <source>Reprocess…</source>
        <translation>Neu verarbeiten…</translation>
    </message>
</context>
<context>
    <name>millrace::ui::StepDelegate</name>
    <message>
        <source>or</source>
        <translation>oder</translation>
    </message>
    <message>
        <source>and</source>
        <translation>und</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Disabled</source>
        <translation>Deaktiviert</translation>
    </message>
    <message>
        <source>Invalid</source>
        <translation>Ungültig</translation>
    </message>
    <message>
        <source>Only if…</source>
        <translation>Nur wenn…</translation>
    </message>
    <message>
        <source>Convert…</source>
        <translation>Umwandeln…</translation>
    </message>
    <message>
        <source>field = value, value</source>
        <translation>Feld = Wert, Wert</translation>
    </message>
</context>
<context>
    <name>millrace::ui::StepForm</name>
    <message>
        <source>Script</source>
        <translation>Skript</translation>
    </message>
    <message>
        <source>XML of the step</source>
        <translation>Der Schritt, wie ihn die Datei des Kanals enthält</translation>
    </message>
    <message>
        <source>This step type requires an unavailable plugin. The step is preserved, but the channel can&apos;t be deployed while it is enabled.</source>
        <translation>Schritte dieser Art kommen von einem Plugin, das es hier nicht gibt. Er bleibt, wie er ist; ist er aktiviert, lässt sich ein Kanal damit nicht bereitstellen.</translation>
    </message>
    <message>
        <source>Change %1</source>
        <translation>%1 ändern</translation>
    </message>
    <message>
        <source>Edit script</source>
        <translation>Skript bearbeiten</translation>
    </message>
    <message>
        <source>Put in quotes</source>
        <translation>In Anführungszeichen setzen</translation>
    </message>
    <message>
        <source>%1 contains an undefined name. Literal text needs quotes.</source>
        <translation>%1 enthält einen undefinierten Namen. Text braucht Anführungszeichen.</translation>
    </message>
    <message>
        <source>%1 is one component, so it never contains ^ or ~. Test each component by itself.</source>
        <translation>%1 ist eine einzelne Komponente und enthält daher nie ^ oder ~. Prüfen Sie jede Komponente für sich.</translation>
    </message>
    <message>
        <source>The same %1?</source>
        <translation>Dasselbe %1?</translation>
    </message>
</context>
<context>
    <name>millrace::ui::StepListModel</name>
    <message>
        <source>or</source>
        <translation>oder</translation>
    </message>
    <message>
        <source>and</source>
        <translation>und</translation>
    </message>
    <message>
        <source>disabled</source>
        <translation>deaktiviert</translation>
    </message>
    <message>
        <source>Target</source>
        <translation>Ziel</translation>
    </message>
    <message>
        <source>Source or value</source>
        <translation>Quelle oder Wert</translation>
    </message>
    <message>
        <source>Conversion</source>
        <translation>Umwandlung</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>Ergebnis</translation>
    </message>
</context>
<context>
    <name>millrace::ui::StepListPane</name>
    <message>
        <source>Rename step</source>
        <translation>Schritt umbenennen</translation>
    </message>
    <message>
        <source>Enable step</source>
        <translation>Schritt aktivieren</translation>
    </message>
    <message>
        <source>Disable step</source>
        <translation>Schritt deaktivieren</translation>
    </message>
    <message>
        <source>Change operator</source>
        <translation>Operator ändern</translation>
    </message>
    <message>
        <source>Move up</source>
        <translation>Nach oben</translation>
    </message>
    <message>
        <source>Move down</source>
        <translation>Nach unten</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>Umbenennen</translation>
    </message>
    <message>
        <source>Enable or disable</source>
        <translation>Aktivieren oder deaktivieren</translation>
    </message>
    <message>
        <source>Swap &quot;and&quot; and &quot;or&quot;</source>
        <translation>„und“ und „oder“ tauschen</translation>
    </message>
    <message>
        <source>Duplicate</source>
        <translation>Duplizieren</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Cut</source>
        <translation>Ausschneiden</translation>
    </message>
    <message>
        <source>Paste</source>
        <translation>Einfügen</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Löschen</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importieren…</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportieren…</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Hinzufügen</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Regeln</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
    <message>
        <source>No rules: every message is accepted.</source>
        <translation>Keine Regeln: Jede Nachricht wird angenommen.</translation>
    </message>
    <message>
        <source>No steps: the message passes through unchanged.</source>
        <translation>Keine Schritte: Die Nachricht geht weiter, wie sie ist.</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>Es wurde nichts geändert.</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>%1 hinzufügen</translation>
    </message>
    <message numerus="yes">
        <source>Move %n steps</source>
        <translation>
            <numerusform>%n Schritt verschieben</numerusform>
            <numerusform>%n Schritte verschieben</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Duplicate %n steps</source>
        <translation>
            <numerusform>%n Schritt duplizieren</numerusform>
            <numerusform>%n Schritte duplizieren</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Delete %n steps</source>
        <translation>
            <numerusform>%n Schritt löschen</numerusform>
            <numerusform>%n Schritte löschen</numerusform>
        </translation>
    </message>
    <message>
        <source>Not pasted.</source>
        <translation>Nicht eingefügt.</translation>
    </message>
    <message>
        <source>Invalid step XML: %1.</source>
        <translation>Das ist kein XML mit Schritten: %1.</translation>
    </message>
    <message>
        <source>Drop steps</source>
        <translation>Schritte ablegen</translation>
    </message>
    <message>
        <source>Not added.</source>
        <translation>Nicht übernommen.</translation>
    </message>
    <message>
        <source>%1 was not imported.</source>
        <translation>%1 wurde nicht importiert.</translation>
    </message>
    <message>
        <source>Import steps</source>
        <translation>Schritte importieren</translation>
    </message>
    <message>
        <source>Not exported.</source>
        <translation>Nicht exportiert.</translation>
    </message>
    <message>
        <source>Exported to %1.</source>
        <translation>Nach %1 exportiert.</translation>
    </message>
    <message>
        <source>XML files (*.xml);;All files (*)</source>
        <translation>XML-Dateien (*.xml);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Export all</source>
        <translation>Die ganze Liste exportieren</translation>
    </message>
    <message>
        <source>XML files (*.xml)</source>
        <translation>XML-Dateien (*.xml)</translation>
    </message>
    <message>
        <source>Imported.</source>
        <translation>Importiert.</translation>
    </message>
    <message>
        <source>No steps: the outbound template replaces the message.</source>
        <translation>Keine Schritte: Die ausgehende Vorlage ersetzt die Nachricht.</translation>
    </message>
    <message>
        <source>No steps: data types alone do not convert to or from JSON.</source>
        <translation>Keine Schritte: Datentypen allein wandeln nicht in oder aus JSON um.</translation>
    </message>
    <message>
        <source>No steps, but the message is read as %1 and written as %2.</source>
        <translation>Keine Schritte, aber die Nachricht wird als %1 gelesen und als %2 geschrieben.</translation>
    </message>
    <message>
        <source>No steps, but the data type&apos;s properties may change the message.</source>
        <translation>Keine Schritte, aber die Eigenschaften des Datentyps können die Nachricht ändern.</translation>
    </message>
    <message>
        <source>+ Add</source>
        <translation>+ Hinzufügen</translation>
    </message>
    <message>
        <source>Click Add, or drag a field here.</source>
        <translation>Klicken Sie auf „Hinzufügen“, oder ziehen Sie ein Feld hierher.</translation>
    </message>
    <message>
        <source>Target of a new row</source>
        <translation>Ziel einer neuen Zeile</translation>
    </message>
    <message>
        <source>Type a field to set, copy or clear it</source>
        <translation>Feld eingeben, um es zu setzen, zu kopieren oder zu leeren</translation>
    </message>
    <message>
        <source>Drag a field onto the outbound tree, or type a target here</source>
        <translation>Feld auf den Ausgangsbaum ziehen oder hier ein Ziel eingeben</translation>
    </message>
    <message>
        <source>Edit as a script</source>
        <translation>Als Skript bearbeiten</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>Feld</translation>
    </message>
    <message>
        <source>Loop</source>
        <translation>Schleife</translation>
    </message>
    <message>
        <source>Store the value as text, even if it is a number or an object</source>
        <translation>Den Wert als Text speichern, auch wenn er eine Zahl oder ein Objekt ist</translation>
    </message>
    <message>
        <source>Source of %1</source>
        <translation>Quelle von %1</translation>
    </message>
    <message>
        <source>OIE step</source>
        <translation>OIE-Schritt</translation>
    </message>
    <message>
        <source>The template has no %1.</source>
        <translation>Die Vorlage enthält %1 nicht.</translation>
    </message>
    <message>
        <source>Outside an Iterator, the step fails unless an earlier one creates it.</source>
        <translation>Außerhalb eines Iterators schlägt der Schritt fehl, wenn kein früherer das Element anlegt.</translation>
    </message>
    <message>
        <source>The selected steps or rules</source>
        <translation>Die ausgewählten Schritte oder Regeln</translation>
    </message>
    <message>
        <source>Add a step or rule of any type</source>
        <translation>Einen Schritt oder eine Regel beliebigen Typs hinzufügen</translation>
    </message>
    <message>
        <source>Add a script after the current step or rule</source>
        <translation>Ein Skript nach dem aktuellen Schritt oder der aktuellen Regel hinzufügen</translation>
    </message>
    <message>
        <source>Steps or rules from the clipboard</source>
        <translation>Schritte oder Regeln aus der Zwischenablage</translation>
    </message>
    <message>
        <source>Add rule…</source>
        <translation>Regel hinzufügen…</translation>
    </message>
    <message>
        <source>Add step…</source>
        <translation>Schritt hinzufügen…</translation>
    </message>
    <message>
        <source>Add JavaScript rule</source>
        <translation>JavaScript-Regel hinzufügen</translation>
    </message>
    <message>
        <source>Add JavaScript step</source>
        <translation>JavaScript-Schritt hinzufügen</translation>
    </message>
    <message>
        <source>This edit turns the OIE step into a row of the table. Apply it?</source>
        <translation>Diese Änderung macht aus dem OIE-Schritt eine Zeile der Tabelle. Übernehmen?</translation>
    </message>
    <message>
        <source>Source or value, &quot;&quot; to clear it, or Remove</source>
        <translation>Quelle oder Wert, &quot;&quot; zum Leeren, oder Entfernen</translation>
    </message>
    <message>
        <source>Put in quotes</source>
        <translation>In Anführungszeichen setzen</translation>
    </message>
    <message>
        <source>There are several. Which do you mean?</source>
        <translation>Es gibt mehrere. Welches meinen Sie?</translation>
    </message>
    <message>
        <source>For each %1</source>
        <translation>Für jedes %1</translation>
    </message>
    <message>
        <source>Only this one: %1</source>
        <translation>Nur dieses: %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::StepPane</name>
    <message>
        <source>Generated script</source>
        <translation>Erzeugtes Skript</translation>
    </message>
    <message>
        <source>Change to %1</source>
        <translation>In %1 ändern</translation>
    </message>
    <message>
        <source>The script can&apos;t be generated: %1.</source>
        <translation>Es lässt sich nichts erzeugen: %1.</translation>
    </message>
    <message>
        <source>Showing the script of the enclosing Iterator.</source>
        <translation>Läuft als Teil des umgebenden Iterators: Dies ist das Skript des ganzen.</translation>
    </message>
    <message>
        <source>Change the type…</source>
        <translation>Typ ändern…</translation>
    </message>
    <message>
        <source>Show the generated script</source>
        <translation>Erzeugtes Skript anzeigen</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Read-only</source>
        <translation>Schreibgeschützt</translation>
    </message>
</context>
<context>
    <name>millrace::ui::StepsPage</name>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Transformer</source>
        <translation>Transformer</translation>
    </message>
    <message>
        <source>Response</source>
        <translation>Antwort</translation>
    </message>
    <message>
        <source>Not saved.</source>
        <translation>Nicht gespeichert.</translation>
    </message>
    <message>
        <source>Show the message trees</source>
        <translation>Nachrichtenbäume anzeigen</translation>
    </message>
    <message>
        <source>Maximize</source>
        <translation>Maximieren</translation>
    </message>
</context>
<context>
    <name>millrace::ui::StoragePanel</name>
    <message>
        <source>Back up…</source>
        <translation>Sichern…</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>Wiederherstellen…</translation>
    </message>
    <message>
        <source>Check for damage</source>
        <translation>Auf Schäden prüfen</translation>
    </message>
    <message>
        <source>Export key…</source>
        <translation>Schlüssel exportieren…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Backed up to %1.</source>
        <translation>In %1 gesichert.</translation>
    </message>
    <message>
        <source>Backing up…</source>
        <translation>Wird gesichert…</translation>
    </message>
    <message>
        <source>The backup failed.</source>
        <translation>Die Sicherung ist fehlgeschlagen.</translation>
    </message>
    <message>
        <source>Restored to %1.</source>
        <translation>In %1 wiederhergestellt.</translation>
    </message>
    <message>
        <source>Restoring…</source>
        <translation>Wird wiederhergestellt…</translation>
    </message>
    <message>
        <source>The backup was not restored.</source>
        <translation>Die Sicherung wurde nicht wiederhergestellt.</translation>
    </message>
    <message>
        <source>No damage was found.</source>
        <translation>Es wurden keine Schäden gefunden.</translation>
    </message>
    <message>
        <source>Messages checked: %1</source>
        <translation>Geprüfte Nachrichten: %1</translation>
    </message>
    <message>
        <source>Problems found: %1</source>
        <translation>Gefundene Probleme: %1</translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>Wird geprüft…</translation>
    </message>
    <message>
        <source>The check could not be completed.</source>
        <translation>Die Prüfung konnte nicht abgeschlossen werden.</translation>
    </message>
    <message>
        <source>Choose where to put the backup</source>
        <translation>Speicherort der Sicherung wählen</translation>
    </message>
    <message>
        <source>Choose a backup</source>
        <translation>Sicherung wählen</translation>
    </message>
    <message>
        <source>Choose an empty folder for the restored workspace</source>
        <translation>Leeren Ordner für den wiederhergestellten Arbeitsbereich wählen</translation>
    </message>
    <message>
        <source>Keep it private. It includes the key, so anyone who has it can read all patient data and passwords in it.</source>
        <translation>Vertraulich aufbewahren. Sie enthält den Schlüssel: Wer sie hat, kann alle Patientendaten und Passwörter darin lesen.</translation>
    </message>
    <message>
        <source>Keep it private. Anyone who has it can read the patient data in it, unless a channel stored that encrypted. Restoring it needs the key, which it doesn&apos;t contain.</source>
        <translation>Vertraulich aufbewahren. Wer sie hat, kann die Patientendaten darin lesen, sofern ein Kanal sie nicht verschlüsselt gespeichert hat. Die Wiederherstellung braucht den Schlüssel, den sie nicht enthält.</translation>
    </message>
    <message>
        <source>Nothing runs in that workspace until you open and release it.</source>
        <translation>In diesem Arbeitsbereich läuft nichts, bis er geöffnet und freigegeben wird.</translation>
    </message>
    <message>
        <source>Key for restoring:</source>
        <translation>Schlüssel zum Wiederherstellen:</translation>
    </message>
</context>
<context>
    <name>millrace::ui::StorageTableModel</name>
    <message>
        <source>Raw message</source>
        <translation>Rohdaten</translation>
    </message>
    <message>
        <source>Processed raw</source>
        <translation>Vorverarbeitete Rohdaten</translation>
    </message>
    <message>
        <source>Transformed: source, destinations</source>
        <translation>Transformiert: Quelle, Ziele</translation>
    </message>
    <message>
        <source>Encoded source = destination raw</source>
        <translation>Kodiert (Quelle) = Rohdaten (Ziel)</translation>
    </message>
    <message>
        <source>Encoded, sent, response, reply</source>
        <translation>Kodiert, gesendet, Antwort</translation>
    </message>
    <message>
        <source>Transformed, processed response</source>
        <translation>Transformierte, verarbeitete Antwort</translation>
    </message>
    <message>
        <source>Channel, connector, response maps</source>
        <translation>Channel, Connector, Response Map</translation>
    </message>
    <message>
        <source>Status, errors, metadata columns</source>
        <translation>Status, Fehler, Metadatenspalten</translation>
    </message>
    <message>
        <source>Statistics</source>
        <translation>Statistik</translation>
    </message>
    <message>
        <source>Attachments</source>
        <translation>Anhänge</translation>
    </message>
    <message>
        <source>Capabilities</source>
        <translation>Was es bedeutet</translation>
    </message>
    <message>
        <source>Survives a crash</source>
        <translation>Übersteht einen Absturz</translation>
    </message>
    <message>
        <source>Recovers messages at start</source>
        <translation>Setzt beim Start Offenes fort</translation>
    </message>
    <message>
        <source>Source queue allowed</source>
        <translation>Quellwarteschlange erlaubt</translation>
    </message>
    <message>
        <source>Destination queue allowed</source>
        <translation>Zielwarteschlange erlaubt</translation>
    </message>
    <message>
        <source>Reprocess possible</source>
        <translation>Neu verarbeiten möglich</translation>
    </message>
    <message>
        <source>Pruner can remove</source>
        <translation>Pruner kann entfernen</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>raw only</source>
        <translation>nur roh</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>meta</source>
        <translation>Meta</translation>
    </message>
    <message>
        <source>Development</source>
        <translation>Development</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Production</translation>
    </message>
    <message>
        <source>Raw</source>
        <translation>Raw</translation>
    </message>
    <message>
        <source>Metadata</source>
        <translation>Metadata</translation>
    </message>
    <message>
        <source>Disabled</source>
        <translation>Disabled</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>entfernt</translation>
    </message>
    <message>
        <source>if filtered, removed</source>
        <translation>falls gefiltert, entfernt</translation>
    </message>
    <message>
        <source>kept</source>
        <translation>behalten</translation>
    </message>
    <message>
        <source>Stored data</source>
        <translation>Was gespeichert wird</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>Kosten</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Danach</translation>
    </message>
    <message>
        <source>Bytes per message before compression</source>
        <translation>Bytes einer Nachricht, bevor sie komprimiert werden</translation>
    </message>
    <message>
        <source>Data remaining after the message completes</source>
        <translation>Was davon bleibt, wenn die Nachricht fertig ist</translation>
    </message>
    <message>
        <source>Source map</source>
        <translation>Source Map</translation>
    </message>
    <message>
        <source>if enabled</source>
        <translation>wenn an</translation>
    </message>
    <message>
        <source>all</source>
        <translation>alles</translation>
    </message>
    <message>
        <source>you can queue, recover after a crash and reprocess failed messages</source>
        <translation>Warteschlangen, die Wiederherstellung nach einem Absturz und das Neuverarbeiten fehlgeschlagener Nachrichten möglich sind</translation>
    </message>
    <message>
        <source>you can queue, recover after a crash and reprocess</source>
        <translation>Warteschlangen, die Wiederherstellung nach einem Absturz und das Neuverarbeiten möglich sind</translation>
    </message>
    <message>
        <source>every stage of each message</source>
        <translation>jede Nachricht in allen Stufen</translation>
    </message>
    <message>
        <source>you can queue, recover after a crash, reprocess and see what each transformer did</source>
        <translation>Warteschlangen, die Wiederherstellung nach einem Absturz, das Neuverarbeiten und das Prüfen jedes Transformers möglich sind</translation>
    </message>
    <message>
        <source>each message as it was received, sent and answered</source>
        <translation>jede Nachricht wie empfangen, gesendet und beantwortet</translation>
    </message>
    <message>
        <source>each message only as it was received</source>
        <translation>jede Nachricht nur wie empfangen</translation>
    </message>
    <message>
        <source>you can reprocess failed messages and queue at the source, but not queue at a destination or recover after a crash</source>
        <translation>das Neuverarbeiten fehlgeschlagener Nachrichten und eine Warteschlange an der Quelle möglich sind, aber keine an einem Ziel und keine Wiederherstellung nach einem Absturz</translation>
    </message>
    <message>
        <source>you can reprocess and queue at the source, but not queue at a destination or recover after a crash</source>
        <translation>das Neuverarbeiten und eine Warteschlange an der Quelle möglich sind, aber keine an einem Ziel und keine Wiederherstellung nach einem Absturz</translation>
    </message>
    <message>
        <source>Keeps the status, errors and metadata of each message but not its content, so you can look it up, but not queue, recover or reprocess it.</source>
        <translation>Speichert Status, Fehler und Metadaten jeder Nachricht, aber nicht ihren Inhalt, sodass Sie sie nachschlagen, aber nicht einreihen, wiederherstellen oder neu verarbeiten können.</translation>
    </message>
    <message>
        <source>Keeps only statistics, so you can count messages, but not look them up, queue, recover or reprocess them.</source>
        <translation>Speichert nur Statistiken, sodass Sie Nachrichten zählen, aber nicht nachschlagen, einreihen, wiederherstellen oder neu verarbeiten können.</translation>
    </message>
    <message>
        <source>%1 (encrypted)</source>
        <translation>%1 (verschlüsselt)</translation>
    </message>
    <message>
        <source>Keeps %1 until it is completed, so %2.</source>
        <translation>Speichert %1, bis sie abgeschlossen ist, sodass %2.</translation>
    </message>
    <message>
        <source>Keeps %1 unless it is filtered, so %2.</source>
        <translation>Speichert %1, sofern sie nicht gefiltert wird, sodass %2.</translation>
    </message>
    <message>
        <source>Keeps %1, so %2.</source>
        <translation>Speichert %1, sodass %2.</translation>
    </message>
    <message>
        <source>Attachments are stored.</source>
        <translation>Anhänge werden gespeichert.</translation>
    </message>
    <message>
        <source>Attachments are neither encrypted nor removed.</source>
        <translation>Anhänge werden weder verschlüsselt noch entfernt.</translation>
    </message>
    <message>
        <source>Attachments are not encrypted.</source>
        <translation>Anhänge werden nicht verschlüsselt.</translation>
    </message>
    <message>
        <source>Attachments are not removed.</source>
        <translation>Anhänge werden nicht entfernt.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::StorageView</name>
    <message>
        <source>keeps more</source>
        <translation>speichert mehr</translation>
    </message>
    <message>
        <source>writes less</source>
        <translation>schreibt weniger</translation>
    </message>
    <message>
        <source>Message storage</source>
        <translation>Nachrichtenspeicherung</translation>
    </message>
    <message>
        <source>What each storage mode keeps</source>
        <translation>Was jeder Speichermodus speichert</translation>
    </message>
    <message>
        <source>Remove on completion</source>
        <translation>Nach Abschluss entfernen</translation>
    </message>
    <message>
        <source>Content</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Attachments</source>
        <translation>Anhänge</translation>
    </message>
    <message>
        <source>Only filtered messages</source>
        <translation>Nur gefilterte Nachrichten</translation>
    </message>
    <message>
        <source>Remove on completion: %1</source>
        <translation>Nach Abschluss entfernen: %1</translation>
    </message>
    <message>
        <source>Change what is removed on completion</source>
        <translation>Ändern, was nach Abschluss entfernt wird</translation>
    </message>
    <message>
        <source>Change message storage to %1</source>
        <translation>Nachrichtenspeicherung in %1 ändern</translation>
    </message>
    <message>
        <source>The source queue is on.</source>
        <translation>Die Quelle reiht ein, was sie empfängt.</translation>
    </message>
    <message>
        <source>Go to the source queue</source>
        <translation>Zur Warteschlange der Quelle</translation>
    </message>
    <message>
        <source>%1 queues on failure.</source>
        <translation>%1 reiht bei Fehlschlag ein.</translation>
    </message>
    <message>
        <source>%1 always queues.</source>
        <translation>%1 reiht immer ein.</translation>
    </message>
    <message>
        <source>Go to the queue of D%1</source>
        <translation>Zur Warteschlange von D%1</translation>
    </message>
    <message>
        <source>%1 does not support a source queue.</source>
        <translation>%1 erlaubt keine Quellwarteschlange.</translation>
    </message>
    <message>
        <source>%1 does not support a destination queue.</source>
        <translation>%1 erlaubt keine Zielwarteschlange.</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>%1 verwenden</translation>
    </message>
    <message>
        <source>%1 per message</source>
        <translation>%1 je Nachricht</translation>
    </message>
    <message>
        <source>Nothing is written</source>
        <translation>Es wird nichts geschrieben</translation>
    </message>
    <message>
        <source>%1 per day</source>
        <translation>%1 am Tag</translation>
    </message>
    <message>
        <source>%1 per day written, %2 kept</source>
        <translation>%1 am Tag, solange offen, %2 bleiben</translation>
    </message>
    <message>
        <source>Encrypt</source>
        <translation>Verschlüsseln</translation>
    </message>
    <message>
        <source>Encrypt: %1</source>
        <translation>Verschlüsseln: %1</translation>
    </message>
    <message>
        <source>Applies to messages stored after the next deployment.</source>
        <translation>Gilt für Nachrichten, die nach der nächsten Bereitstellung gespeichert werden.</translation>
    </message>
    <message>
        <source>Change what is encrypted</source>
        <translation>Verschlüsselung ändern</translation>
    </message>
    <message>
        <source>Message content</source>
        <translation>Nachrichteninhalt</translation>
    </message>
    <message>
        <source>Custom metadata</source>
        <translation>Eigene Metadaten</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>%1 per message written, %2 kept</source>
        <translation>%1 je Nachricht geschrieben, %2 behalten</translation>
    </message>
    <message>
        <source>Messages measured: %1</source>
        <translation>Gemessene Nachrichten: %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::StoredMessageCheck</name>
    <message>
        <source>The check was canceled.</source>
        <translation>Die Prüfung wurde abgebrochen.</translation>
    </message>
    <message>
        <source>Not run</source>
        <translation>Nicht ausgeführt</translation>
    </message>
    <message>
        <source>This version is deployed</source>
        <translation>Diese Version ist bereitgestellt</translation>
    </message>
    <message>
        <source>%1 of %2 compared…</source>
        <translation>%1 von %2 verglichen…</translation>
    </message>
    <message>
        <source>Not checked: %1</source>
        <translation>Nicht geprüft: %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::SummaryView</name>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Channel names must be unique.</source>
        <translation>Jeder Kanal hat einen eigenen Namen.</translation>
    </message>
    <message>
        <source>Initial state</source>
        <translation>Anfangszustand</translation>
    </message>
    <message>
        <source>The state of the channel after deployment.</source>
        <translation>Welchen Zustand der Kanal nach dem Bereitstellen hat.</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Gestartet</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>Pausiert</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Angehalten</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Description</source>
        <translation>Beschreibung</translation>
    </message>
    <message>
        <source>Notes about the channel.</source>
        <translation>Notizen zum Kanal.</translation>
    </message>
    <message>
        <source>Enabled</source>
        <translation>Aktiviert</translation>
    </message>
    <message>
        <source>Only enabled channels can be deployed.</source>
        <translation>Nur aktivierte Kanäle lassen sich bereitstellen.</translation>
    </message>
    <message>
        <source>If off, the map keeps its values across deployments.</source>
        <translation>Aus: Sie behält, was Skripte hineingelegt haben.</translation>
    </message>
    <message>
        <source>Store attachments</source>
        <translation>Anhänge speichern</translation>
    </message>
    <message>
        <source>If off, attachments are extracted from the message and discarded.</source>
        <translation>Aus: Sie werden aus der Nachricht genommen und verworfen.</translation>
    </message>
    <message>
        <source>Older messages are removed completely. Leave empty to keep them indefinitely.</source>
        <translation>Ältere Nachrichten werden ganz entfernt. Leer: nie.</translation>
    </message>
    <message>
        <source>The content of older messages is removed; their metadata is kept. Leave empty to keep it indefinitely.</source>
        <translation>Ältere Nachrichten verlieren ihren Inhalt und behalten ihren Status. Leer: nie.</translation>
    </message>
    <message>
        <source>If off, messages with errors are kept.</source>
        <translation>Aus: Nachrichten mit Fehlern bleiben.</translation>
    </message>
    <message>
        <source>Exports messages before pruning them, if archiving is enabled for the Data Pruner.</source>
        <translation>Ist der Pruner zum Archivieren eingestellt, exportiert er Nachrichten vor dem Entfernen.</translation>
    </message>
    <message>
        <source>Set…</source>
        <translation>Festlegen…</translation>
    </message>
    <message>
        <source>Set data types</source>
        <translation>Datentypen festlegen</translation>
    </message>
    <message>
        <source>Data types</source>
        <translation>Datentypen</translation>
    </message>
    <message>
        <source>Attachments</source>
        <translation>Anhänge</translation>
    </message>
    <message>
        <source>Tags belong to the workspace and are saved immediately</source>
        <translation>Tags gehören zum Arbeitsbereich und werden sofort gespeichert</translation>
    </message>
    <message>
        <source>Tags</source>
        <translation>Tags</translation>
    </message>
    <message>
        <source>Dependencies</source>
        <translation>Abhängigkeiten</translation>
    </message>
    <message>
        <source>missing: %1</source>
        <translation>fehlt: %1</translation>
    </message>
    <message>
        <source>Change dependencies</source>
        <translation>Abhängigkeiten ändern</translation>
    </message>
    <message>
        <source>Metadata columns</source>
        <translation>Metadatenspalten</translation>
    </message>
    <message>
        <source>Change metadata columns</source>
        <translation>Metadatenspalten ändern</translation>
    </message>
    <message>
        <source>Java</source>
        <translation>Java</translation>
    </message>
    <message>
        <source>Folders of Java libraries that this channel can use</source>
        <translation>Ordner mit Java-Bibliotheken, die dieser Kanal verwenden kann</translation>
    </message>
    <message>
        <source>Resources</source>
        <translation>Ressourcen</translation>
    </message>
    <message>
        <source>Change resources</source>
        <translation>Ressourcen ändern</translation>
    </message>
    <message>
        <source>Clear global channel map on deploy</source>
        <translation>Global Channel Map beim Deploy leeren</translation>
    </message>
    <message>
        <source>Message pruning</source>
        <translation>Bereinigung</translation>
    </message>
    <message>
        <source>Content (days)</source>
        <translation>Inhalte (Tage)</translation>
    </message>
    <message>
        <source>Prune errored messages</source>
        <translation>Nachrichten mit Fehlern bereinigen</translation>
    </message>
    <message>
        <source>Code template libraries that this channel uses. Changes are saved immediately.</source>
        <translation>Bibliotheken mit Codevorlagen, die dieser Kanal verwendet. Änderungen werden sofort gespeichert.</translation>
    </message>
    <message>
        <source>Libraries</source>
        <translation>Bibliotheken</translation>
    </message>
    <message>
        <source>Copy ID</source>
        <translation>Id kopieren</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>Id</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>Revision</translation>
    </message>
    <message>
        <source>%1, last modified %2</source>
        <translation>%1, geändert am %2</translation>
    </message>
    <message>
        <source>Stored values belong to a column&apos;s name and type. If you change either or remove the column, they are hidden until you restore it.</source>
        <translation>Gespeicherte Werte gehören zu Name und Typ einer Spalte. Wird eines davon geändert oder die Spalte entfernt, bleiben sie verborgen, bis die Spalte wiederhergestellt ist.</translation>
    </message>
    <message>
        <source>Java, resources and ID</source>
        <translation>Java, Ressourcen und ID</translation>
    </message>
    <message>
        <source>Allow message archiving</source>
        <translation>Archivieren von Nachrichten erlauben</translation>
    </message>
    <message>
        <source>Archiving is off in Settings, so pruning keeps no copy.</source>
        <translation>Die Archivierung ist in den Einstellungen aus; beim Bereinigen bleibt keine Kopie.</translation>
    </message>
    <message>
        <source>Whole messages (days)</source>
        <translation>Ganze Nachrichten (Tage)</translation>
    </message>
    <message>
        <source>Channels that start before this one, and stop after it</source>
        <translation>Kanäle, die vor diesem starten und nach ihm anhalten</translation>
    </message>
    <message>
        <source>With Fail, a message that has this warning is not sent. A change applies when the channel is deployed.</source>
        <translation>Mit „Fehlschlagen“ wird eine Nachricht mit dieser Warnung nicht gesendet. Eine Änderung gilt ab der Bereitstellung des Kanals.</translation>
    </message>
    <message>
        <source>Warning levels</source>
        <translation>Warnstufen</translation>
    </message>
    <message>
        <source>Change warning level</source>
        <translation>Warnstufe ändern</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TableEditor</name>
    <message>
        <source>Map the selected fields</source>
        <translation>Ausgewählte Felder zuordnen</translation>
    </message>
    <message>
        <source>The outbound field has parts. Choose one of them.</source>
        <translation>Das ausgehende Feld hat Teile. Einen davon wählen.</translation>
    </message>
    <message>
        <source>The inbound field has parts. Choose one of them.</source>
        <translation>Das eingehende Feld hat Teile. Einen davon wählen.</translation>
    </message>
    <message>
        <source>Replace with %1</source>
        <translation>Durch %1 ersetzen</translation>
    </message>
    <message>
        <source>Join: %1</source>
        <translation>Verbinden: %1</translation>
    </message>
    <message>
        <source>Map a field</source>
        <translation>Feld zuordnen</translation>
    </message>
    <message>
        <source>Edit a mapping</source>
        <translation>Zuordnung bearbeiten</translation>
    </message>
    <message>
        <source>Edit a loop</source>
        <translation>Schleife bearbeiten</translation>
    </message>
    <message>
        <source>Change a conversion</source>
        <translation>Umwandlung ändern</translation>
    </message>
    <message>
        <source>The row was changed elsewhere.</source>
        <translation>Die Zeile wurde an anderer Stelle geändert.</translation>
    </message>
    <message>
        <source>This row has a source. Replace it, or join the two?</source>
        <translation>Diese Zeile hat eine Quelle. Ersetzen oder beide verbinden?</translation>
    </message>
    <message>
        <source>Map the field like this?</source>
        <translation>Das Feld so zuordnen?</translation>
    </message>
    <message>
        <source>The target is already mapped. Overwrite it?</source>
        <translation>Das Ziel ist bereits zugeordnet. Überschreiben?</translation>
    </message>
    <message>
        <source>There can be several. Which do you mean?</source>
        <translation>Es kann mehrere geben. Was ist gemeint?</translation>
    </message>
    <message>
        <source>Remove %1 from the message</source>
        <translation>%1 aus der Nachricht entfernen</translation>
    </message>
    <message>
        <source>Remove the notes of %1 too?</source>
        <translation>Auch die Notizen zu %1 entfernen?</translation>
    </message>
    <message>
        <source>%1 with its notes</source>
        <translation>%1 mit seinen Notizen</translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation>Nur %1</translation>
    </message>
    <message>
        <source>What does ^ mean in %1?</source>
        <translation>Was bedeutet ^ in %1?</translation>
    </message>
    <message>
        <source>It is part of the text</source>
        <translation>Es gehört zum Text</translation>
    </message>
    <message>
        <source>It separates components</source>
        <translation>Es trennt Komponenten</translation>
    </message>
    <message>
        <source>Only if…</source>
        <translation>Nur wenn…</translation>
    </message>
    <message>
        <source>Change a condition</source>
        <translation>Bedingung ändern</translation>
    </message>
    <message>
        <source>There is no inbound field %1. What do you mean?</source>
        <translation>Es gibt kein eingehendes Feld %1. Was ist gemeint?</translation>
    </message>
    <message>
        <source>The field %1</source>
        <translation>Das Feld %1</translation>
    </message>
    <message>
        <source>The text %1</source>
        <translation>Der Text %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TableEdits</name>
    <message>
        <source>The row uses the item of a loop. Put it at the depth that it came from, and then drag it here.</source>
        <translation>Die Zeile verwendet das Element einer Schleife. Sie in der Tiefe einfügen, aus der sie stammt, und dann hierher ziehen.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TagsDialog</name>
    <message>
        <source>Tags</source>
        <translation>Tags</translation>
    </message>
    <message>
        <source>New tag</source>
        <translation>Neuer Tag</translation>
    </message>
    <message>
        <source>Delete tag</source>
        <translation>Tag löschen</translation>
    </message>
    <message>
        <source>Tag name</source>
        <translation>Name des Tags</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Color</source>
        <translation>Farbe</translation>
    </message>
    <message>
        <source>Other…</source>
        <translation>Andere…</translation>
    </message>
    <message>
        <source>Other color</source>
        <translation>Andere Farbe</translation>
    </message>
    <message>
        <source>On 1 channel</source>
        <translation>An 1 Kanal</translation>
    </message>
    <message numerus="yes">
        <source>On %n channels</source>
        <translation>
            <numerusform>An %n Kanal</numerusform>
            <numerusform>An %n Kanälen</numerusform>
        </translation>
    </message>
    <message>
        <source>The tag needs a name.</source>
        <translation>Der Tag braucht einen Namen.</translation>
    </message>
    <message>
        <source>A tag with this name already exists.</source>
        <translation>Es gibt einen anderen Tag dieses Namens.</translation>
    </message>
    <message>
        <source>New tag %1</source>
        <translation>Neuer Tag %1</translation>
    </message>
    <message>
        <source>There are no tags yet. Use tags to label and filter channels.</source>
        <translation>Es gibt noch keine Tags. An ihnen findet und unterscheidet man Kanäle.</translation>
    </message>
    <message>
        <source>Overwrite</source>
        <translation>Überschreiben</translation>
    </message>
    <message>
        <source>This was changed elsewhere. Overwrite that change, or cancel to keep it.</source>
        <translation>Dies wurde an anderer Stelle geändert. Überschreiben ersetzt diese Änderung, Abbrechen behält sie.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TailPanel</name>
    <message>
        <source>Debug</source>
        <translation>Debug</translation>
    </message>
    <message>
        <source>Info</source>
        <translation>Info</translation>
    </message>
    <message>
        <source>Warn</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Filter rows</source>
        <translation>Diese Zeilen filtern</translation>
    </message>
    <message>
        <source>Follow</source>
        <translation>Folgen</translation>
    </message>
    <message>
        <source>Keep the newest line in view</source>
        <translation>Die neueste Zeile im Blick behalten</translation>
    </message>
    <message>
        <source>Clear</source>
        <translation>Leeren</translation>
    </message>
    <message>
        <source>Clear this panel; the log file is not changed</source>
        <translation>Diesen Bereich leeren; die Log-Datei behält ihre Zeilen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TemplateChoices</name>
    <message>
        <source>HL7 v2 message</source>
        <translation>HL7-v2-Nachricht</translation>
    </message>
    <message>
        <source>Message type</source>
        <translation>Nachrichtentyp</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>FHIR R4 resource</source>
        <translation>FHIR-R4-Ressource</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TemplateCommands</name>
    <message>
        <source>CSV with header</source>
        <translation>CSV mit Kopfzeile</translation>
    </message>
    <message>
        <source>One message for each row</source>
        <translation>Eine Nachricht je Zeile</translation>
    </message>
    <message>
        <source>Properties…</source>
        <translation>Eigenschaften…</translation>
    </message>
    <message>
        <source>Change data type</source>
        <translation>Datentyp ändern</translation>
    </message>
    <message>
        <source>Save the sample as the inbound template</source>
        <translation>Beispiel als eingehende Vorlage speichern</translation>
    </message>
    <message>
        <source>Template</source>
        <translation>Vorlage</translation>
    </message>
    <message>
        <source>An HL7 v2 message type…</source>
        <translation>Ein HL7-v2-Nachrichtentyp…</translation>
    </message>
    <message>
        <source>A FHIR R4 resource…</source>
        <translation>Eine FHIR-R4-Ressource…</translation>
    </message>
    <message>
        <source>Add a resource to the Bundle…</source>
        <translation>Ressource zum Bundle hinzufügen…</translation>
    </message>
    <message>
        <source>Load %1 as the template</source>
        <translation>%1 als Vorlage laden</translation>
    </message>
    <message>
        <source>%1 can&apos;t be read.</source>
        <translation>%1 lässt sich nicht lesen.</translation>
    </message>
    <message>
        <source>Edit the template as text</source>
        <translation>Vorlage als Text bearbeiten</translation>
    </message>
    <message>
        <source>The resource that this transformer writes:</source>
        <translation>Die Ressource, die dieser Transformer schreibt:</translation>
    </message>
    <message>
        <source>A resource in the entries of the Bundle:</source>
        <translation>Eine Ressource in den Einträgen des Bundles:</translation>
    </message>
    <message>
        <source>Add %1 to the Bundle</source>
        <translation>%1 zum Bundle hinzufügen</translation>
    </message>
    <message>
        <source>Message %1 could not be loaded.</source>
        <translation>Nachricht %1 wurde nicht geholt.</translation>
    </message>
    <message>
        <source>The connector did not receive the message, or its content was not stored.</source>
        <translation>Sie hat hier keinen Inhalt: Der Konnektor hat sie nicht erhalten, oder der Speichermodus hat ihn nicht gespeichert.</translation>
    </message>
    <message>
        <source>Load message %1 as the template</source>
        <translation>Nachricht %1 als Vorlage laden</translation>
    </message>
    <message>
        <source>The template is saved and exported with the channel. Remove any patient data from it.</source>
        <translation>Die Vorlage wird mit dem Kanal gespeichert und exportiert. Patientendaten daraus entfernen.</translation>
    </message>
    <message>
        <source>The template is not %1.</source>
        <translation>Die Vorlage ist nicht %1.</translation>
    </message>
    <message>
        <source>Empty JSON</source>
        <translation>Leeres JSON</translation>
    </message>
    <message>
        <source>Empty XML</source>
        <translation>Leeres XML</translation>
    </message>
    <message>
        <source>Paste</source>
        <translation>Einfügen</translation>
    </message>
    <message>
        <source>Change to %1</source>
        <translation>In %1 ändern</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TestDialog</name>
    <message>
        <source>The machine&apos;s, or one such as Europe/Berlin</source>
        <translation>Die des Rechners oder eine wie Europe/Berlin</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>Zeitzone</translation>
    </message>
    <message>
        <source>The expected results rest on this:</source>
        <translation>Die erwarteten Ergebnisse beruhen auf Folgendem:</translation>
    </message>
    <message>
        <source>And %1 more.</source>
        <translation>Und %1 weitere.</translation>
    </message>
    <message>
        <source>&amp;De-identify</source>
        <translation>&amp;Anonymisieren</translation>
    </message>
    <message>
        <source>Input</source>
        <translation>Eingabe</translation>
    </message>
    <message>
        <source>Source map</source>
        <translation>Source Map</translation>
    </message>
    <message>
        <source>Expected results</source>
        <translation>Erwartete Ergebnisse</translation>
    </message>
    <message>
        <source>Save as test</source>
        <translation>Als Test speichern</translation>
    </message>
    <message>
        <source>Edit test</source>
        <translation>Test bearbeiten</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Replace names, identifiers, addresses and dates in HL7 v2</source>
        <translation>Namen, Kennungen, Adressen und Datumsangaben in HL7 v2 ersetzen</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Name</translation>
    </message>
    <message>
        <source>Parts of the test</source>
        <translation>Teile des Tests</translation>
    </message>
    <message>
        <source>Replies</source>
        <translation>Antworten</translation>
    </message>
    <message>
        <source>Paste a message here.</source>
        <translation>Hier eine Nachricht einfügen.</translation>
    </message>
    <message>
        <source>Compare the entries of this map</source>
        <translation>Die Einträge dieser Map vergleichen</translation>
    </message>
    <message>
        <source>Ignored fields</source>
        <translation>Ignorierte Felder</translation>
    </message>
    <message>
        <source>&amp;Ignored fields, one per line. Times and new IDs are filled in.</source>
        <translation>&amp;Ignorierte Felder, eines pro Zeile. Zeiten und neue IDs werden eingetragen.</translation>
    </message>
    <message>
        <source>Message %1</source>
        <translation>Nachricht %1</translation>
    </message>
    <message>
        <source>The message can&apos;t be used.</source>
        <translation>Die Nachricht kann nicht verwendet werden.</translation>
    </message>
    <message>
        <source>A test is not pruned, and can be kept in git.</source>
        <translation>Ein Test wird nicht bereinigt und kann in git liegen.</translation>
    </message>
    <message>
        <source>De-identify a message that is about a real patient.</source>
        <translation>Nachrichten zu echten Patienten sollten anonymisiert werden.</translation>
    </message>
    <message>
        <source>Free text: %1.</source>
        <translation>Freitext: %1.</translation>
    </message>
    <message>
        <source>Nothing was replaced.</source>
        <translation>Nichts wurde ersetzt.</translation>
    </message>
    <message>
        <source>Replaced: %1.</source>
        <translation>Ersetzt: %1.</translation>
    </message>
    <message>
        <source>The message was not de-identified.</source>
        <translation>Die Nachricht wurde nicht anonymisiert.</translation>
    </message>
    <message>
        <source>The channel can&apos;t be run.</source>
        <translation>Der Kanal kann nicht ausgeführt werden.</translation>
    </message>
    <message>
        <source>A deploy script was restricted.</source>
        <translation>Ein Deploy-Skript wurde eingeschränkt.</translation>
    </message>
    <message>
        <source>The test was not saved.</source>
        <translation>Der Test wurde nicht gespeichert.</translation>
    </message>
    <message>
        <source>Global map</source>
        <translation>Global Map</translation>
    </message>
    <message>
        <source>Global channel map</source>
        <translation>Global Channel Map</translation>
    </message>
    <message>
        <source>Recorded calls</source>
        <translation>Aufgezeichnete Aufrufe</translation>
    </message>
    <message>
        <source>Calls</source>
        <translation>Aufrufe</translation>
    </message>
    <message>
        <source>Maps and clock</source>
        <translation>Maps und Uhr</translation>
    </message>
    <message>
        <source>The real time, or one such as 2026-01-02T03:04:05</source>
        <translation>Die echte Zeit oder eine wie 2026-01-02T03:04:05</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>Uhr</translation>
    </message>
    <message>
        <source>%1: This must be a JSON object.</source>
        <translation>%1: Dies muss ein JSON-Objekt sein.</translation>
    </message>
    <message>
        <source>Other names and places are not found, so read the input, the replies, the calls and the maps, and correct them.</source>
        <translation>Andere Namen und Orte werden nicht gefunden. Lesen und korrigieren Sie daher die Eingabe, die Antworten, die Aufrufe und die Maps.</translation>
    </message>
    <message>
        <source>Remove any patient data from its input and its calls.</source>
        <translation>Entfernen Sie Patientendaten aus seiner Eingabe und seinen Aufrufen.</translation>
    </message>
    <message>
        <source>A call has no recording.</source>
        <translation>Ein Aufruf ist nicht aufgezeichnet.</translation>
    </message>
    <message>
        <source>The results may differ from those of the deployed channel.</source>
        <translation>Die Ergebnisse können von denen des bereitgestellten Kanals abweichen.</translation>
    </message>
    <message>
        <source>Overwrite</source>
        <translation>Überschreiben</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TestPeerPage</name>
    <message>
        <source>Test sender and listener</source>
        <translation>Testsender und Listener</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TestsPage</name>
    <message>
        <source>Tests</source>
        <translation>Tests</translation>
    </message>
    <message>
        <source>Run tests</source>
        <translation>Tests ausführen</translation>
    </message>
    <message>
        <source>Run the saved tests of the channel, with its unsaved changes</source>
        <translation>Die gespeicherten Tests des Kanals samt ungespeicherten Änderungen ausführen</translation>
    </message>
    <message>
        <source>Check against history</source>
        <translation>Am Verlauf prüfen</translation>
    </message>
    <message>
        <source>Run the channel over its stored messages and show what changes</source>
        <translation>Den Kanal mit seinen gespeicherten Nachrichten ausführen und die Änderungen zeigen</translation>
    </message>
    <message>
        <source>The test was saved.</source>
        <translation>Der Test wurde gespeichert.</translation>
    </message>
    <message>
        <source>Show tests</source>
        <translation>Tests anzeigen</translation>
    </message>
    <message>
        <source>%1 · Tests</source>
        <translation>%1 · Tests</translation>
    </message>
    <message>
        <source>Tests use the unsaved changes</source>
        <translation>Tests verwenden die ungespeicherten Änderungen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ThreadsPanel</name>
    <message>
        <source>Threads</source>
        <translation>Threads</translation>
    </message>
    <message>
        <source>Thread</source>
        <translation>Thread</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>No channel is deployed.</source>
        <translation>Kein Kanal ist bereitgestellt.</translation>
    </message>
    <message>
        <source>Connector</source>
        <translation>Konnektor</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Nachricht</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Activity</source>
        <translation>Tätigkeit</translation>
    </message>
    <message>
        <source>A sender is waiting for its turn</source>
        <translation>Ein Absender wartet, bis er an der Reihe ist</translation>
    </message>
    <message>
        <source>%1 is waiting for its turn</source>
        <translation>%1 wartet auf Verarbeitung</translation>
    </message>
    <message>
        <source>Waiting to retry</source>
        <translation>Wartet auf den nächsten Versuch</translation>
    </message>
    <message>
        <source>Storing, or waiting for another chain</source>
        <translation>Speichert oder wartet auf eine andere Kette</translation>
    </message>
    <message>
        <source>Preparing or storing</source>
        <translation>Bereitet vor oder speichert</translation>
    </message>
    <message>
        <source>Deploy script</source>
        <translation>Deploy-Skript</translation>
    </message>
    <message>
        <source>Undeploy script</source>
        <translation>Undeploy-Skript</translation>
    </message>
    <message>
        <source>Starting or stopping</source>
        <translation>Startet oder stoppt</translation>
    </message>
    <message>
        <source>Attachment handler</source>
        <translation>Anhang-Handler</translation>
    </message>
    <message>
        <source>Preprocessor</source>
        <translation>Preprocessor</translation>
    </message>
    <message>
        <source>Filter and transformer</source>
        <translation>Filter und Transformer</translation>
    </message>
    <message>
        <source>Response transformer</source>
        <translation>Antwort-Transformer</translation>
    </message>
    <message>
        <source>Postprocessor</source>
        <translation>Postprocessor</translation>
    </message>
    <message>
        <source>Sending</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Idle</source>
        <translation>Untätig</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TimingsPanel</name>
    <message>
        <source>Timings</source>
        <translation>Zeiten</translation>
    </message>
    <message>
        <source>No channel has processed a message since it was deployed.</source>
        <translation>Kein Kanal hat seit seiner Bereitstellung eine Nachricht verarbeitet.</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>Connector</source>
        <translation>Konnektor</translation>
    </message>
    <message>
        <source>Stage or step</source>
        <translation>Stufe oder Schritt</translation>
    </message>
    <message>
        <source>Share</source>
        <translation>Anteil</translation>
    </message>
    <message>
        <source>Average (ms)</source>
        <translation>Mittel (ms)</translation>
    </message>
    <message>
        <source>Longest (ms)</source>
        <translation>Maximum (ms)</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>Läufe</translation>
    </message>
    <message>
        <source>Rule %1</source>
        <translation>Regel %1</translation>
    </message>
    <message>
        <source>Step %1</source>
        <translation>Schritt %1</translation>
    </message>
    <message>
        <source>Attachment handler</source>
        <translation>Attachment-Handler</translation>
    </message>
    <message>
        <source>Preprocessor</source>
        <translation>Preprocessor</translation>
    </message>
    <message>
        <source>Filter and transformer</source>
        <translation>Filter und Transformer</translation>
    </message>
    <message>
        <source>Sending</source>
        <translation>Senden</translation>
    </message>
    <message>
        <source>Response transformer</source>
        <translation>Antwort-Transformer</translation>
    </message>
    <message>
        <source>Postprocessor</source>
        <translation>Postprocessor</translation>
    </message>
    <message>
        <source>Waiting for storage</source>
        <translation>Warten auf Speicherung</translation>
    </message>
    <message>
        <source>%1%</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>Slowest first</source>
        <translation>Langsamste zuerst</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TracePage</name>
    <message>
        <source>Click a row to open its message. An outlined bar is time spent waiting or transforming.</source>
        <translation>Ein Klick auf eine Zeile öffnet ihre Nachricht. Ein umrandeter Balken ist Warte- oder Transformationszeit.</translation>
    </message>
    <message>
        <source>Refresh</source>
        <translation>Aktualisieren</translation>
    </message>
    <message>
        <source>%1 · Trace</source>
        <translation>%1 · Verlauf</translation>
    </message>
    <message>
        <source>Select a message in the Message Browser and choose Trace.</source>
        <translation>Im Nachrichtenbrowser eine Nachricht und dann „Verlauf“ wählen.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TraceView</name>
    <message>
        <source>another channel</source>
        <translation>einen anderen Kanal</translation>
    </message>
    <message>
        <source>Sent by %1, whose storage mode is Disabled or whose script had no message.</source>
        <translation>Gesendet durch %1, dessen Speichermodus Disabled ist oder dessen Skript keine Nachricht hatte.</translation>
    </message>
    <message>
        <source>Sent by a message of %1 that has been pruned or removed.</source>
        <translation>Gesendet durch %1, dessen Nachricht bereinigt oder entfernt wurde.</translation>
    </message>
    <message>
        <source>Sent to %1, whose storage mode is Disabled.</source>
        <translation>Gesendet an %1, dessen Speichermodus Disabled ist.</translation>
    </message>
    <message>
        <source>Sent to %1, where it has been pruned or removed, or was stored without a link.</source>
        <translation>Gesendet an %1; dort bereinigt, entfernt oder ohne Verknüpfung gespeichert.</translation>
    </message>
    <message>
        <source>Messages that scripts routed appear only while they are stored.</source>
        <translation>Von Skripten weitergeleitete Nachrichten erscheinen nur, solange sie gespeichert sind.</translation>
    </message>
    <message>
        <source>More messages are linked to this one than a trace can show.</source>
        <translation>Mit dieser Nachricht sind mehr verknüpft, als ein Verlauf zeigen kann.</translation>
    </message>
    <message>
        <source>Messages and connectors of the trace</source>
        <translation>Nachrichten und Konnektoren des Verlaufs</translation>
    </message>
    <message>
        <source>Message and connector</source>
        <translation>Nachricht und Konnektor</translation>
    </message>
    <message>
        <source>Chain</source>
        <translation>Kette</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Received</source>
        <translation>Empfangen</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Zeitleiste</translation>
    </message>
    <message>
        <source>Timeline (%1)</source>
        <translation>Zeitleiste (%1)</translation>
    </message>
    <message>
        <source>%1 · Message %2</source>
        <translation>%1 · Nachricht %2</translation>
    </message>
    <message>
        <source>%1 min %2 s</source>
        <translation>%1 min %2 s</translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <translation>%1 h %2 min</translation>
    </message>
    <message>
        <source>A trace does not follow messages through the broker.</source>
        <translation>Nachrichten werden nicht durch den Broker verfolgt.</translation>
    </message>
    <message>
        <source>A trace does not follow messages through an AS4 transfer.</source>
        <translation>Nachrichten werden nicht durch eine AS4-Übertragung verfolgt.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TrafficChart</name>
    <message>
        <source>Depth</source>
        <translation>Füllstand</translation>
    </message>
    <message>
        <source>Rate</source>
        <translation>Rate</translation>
    </message>
    <message>
        <source>In %1/s</source>
        <translation>Ein %1/s</translation>
    </message>
    <message>
        <source>Out %1/s</source>
        <translation>Aus %1/s</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TransferView</name>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Ereignis</translation>
    </message>
    <message>
        <source>Fragment</source>
        <translation>Fragment</translation>
    </message>
    <message>
        <source>SOAP</source>
        <translation>SOAP</translation>
    </message>
    <message>
        <source>Detail</source>
        <translation>Detail</translation>
    </message>
    <message>
        <source>SOAP envelope</source>
        <translation>SOAP-Envelope</translation>
    </message>
    <message>
        <source>Export source message…</source>
        <translation>Quellnachricht exportieren…</translation>
    </message>
    <message>
        <source>Save receipt…</source>
        <translation>Quittung speichern…</translation>
    </message>
    <message>
        <source>Show receipt</source>
        <translation>Quittung anzeigen</translation>
    </message>
    <message>
        <source>Channel message</source>
        <translation>Kanalnachricht</translation>
    </message>
    <message>
        <source>Export source message: none is stored. See the AS4 settings.</source>
        <translation>Quellnachricht exportieren: Es ist keine gespeichert. Siehe AS4-Einstellungen.</translation>
    </message>
    <message>
        <source>Source SHA-256: %1</source>
        <translation>SHA-256 der Quelle: %1</translation>
    </message>
    <message>
        <source>Payload: %1, %2</source>
        <translation>Nutzdaten: %1, %2</translation>
    </message>
    <message>
        <source>Group: %1</source>
        <translation>Gruppe: %1</translation>
    </message>
    <message>
        <source>Yes</source>
        <translation>Ja</translation>
    </message>
    <message>
        <source>Select an event or a fragment to see its envelope.</source>
        <translation>Ein Ereignis oder Fragment auswählen, um seinen Envelope zu sehen.</translation>
    </message>
    <message>
        <source>This event has no envelope.</source>
        <translation>Dieses Ereignis hat keinen Envelope.</translation>
    </message>
    <message>
        <source>Save receipt</source>
        <translation>Quittung speichern</translation>
    </message>
    <message>
        <source>The receipt was not saved.</source>
        <translation>Die Quittung wurde nicht gespeichert.</translation>
    </message>
    <message>
        <source>Export source message</source>
        <translation>Quellnachricht exportieren</translation>
    </message>
    <message>
        <source>Exporting to %1…</source>
        <translation>Export nach %1 läuft…</translation>
    </message>
    <message>
        <source>Exported to %1.</source>
        <translation>Nach %1 exportiert.</translation>
    </message>
    <message>
        <source>The source message was not exported.</source>
        <translation>Die Quellnachricht wurde nicht exportiert.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TransfersTab</name>
    <message>
        <source>Direction</source>
        <translation>Richtung</translation>
    </message>
    <message>
        <source>Both directions</source>
        <translation>Ein und aus</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Zustand</translation>
    </message>
    <message>
        <source>All states</source>
        <translation>Alle Zustände</translation>
    </message>
    <message>
        <source>Profile</source>
        <translation>Profil</translation>
    </message>
    <message>
        <source>All profiles</source>
        <translation>Alle Profile</translation>
    </message>
    <message>
        <source>Retry now</source>
        <translation>Jetzt wiederholen</translation>
    </message>
    <message>
        <source>The transfers were not retried.</source>
        <translation>Die Übertragungen wurden nicht wiederholt.</translation>
    </message>
    <message>
        <source>Retry now: makes all retries and pull requests due</source>
        <translation>Jetzt wiederholen: macht alle Wiederholungen und Pull-Anfragen fällig</translation>
    </message>
    <message>
        <source>Resubmit…</source>
        <translation>Erneut einreichen…</translation>
    </message>
    <message>
        <source>Cancel transfer</source>
        <translation>Übertragung abbrechen</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Transfers</source>
        <translation>Übertragungen</translation>
    </message>
    <message>
        <source>Message ID</source>
        <translation>Nachrichten-ID</translation>
    </message>
    <message>
        <source>Fragments</source>
        <translation>Fragmente</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Error</source>
        <translation>Fehler</translation>
    </message>
    <message>
        <source>Newer transfers</source>
        <translation>Neuere Übertragungen</translation>
    </message>
    <message>
        <source>Older transfers</source>
        <translation>Ältere Übertragungen</translation>
    </message>
    <message>
        <source>No transfers match the filters.</source>
        <translation>Keine Übertragung passt zu den Filtern.</translation>
    </message>
    <message>
        <source>There are no transfers. Create a conformance policy and an exchange profile, or open the AS4 example on the start page.</source>
        <translation>Es gibt keine Übertragungen. Eine Konformitätsrichtlinie und ein Austauschprofil anlegen oder das AS4-Beispiel auf der Startseite öffnen.</translation>
    </message>
    <message>
        <source>The transfer was not resubmitted.</source>
        <translation>Die Übertragung wurde nicht erneut eingereicht.</translation>
    </message>
    <message>
        <source>Resubmit %1?</source>
        <translation>%1 erneut einreichen?</translation>
    </message>
    <message>
        <source>A partner that has the message already recognizes the same ID and only repeats its receipt. With a new ID, it may process the message twice.</source>
        <translation>Ein Partner, der die Nachricht schon hat, erkennt dieselbe ID und wiederholt nur seine Quittung. Mit einer neuen ID verarbeitet er sie möglicherweise doppelt.</translation>
    </message>
    <message>
        <source>Same message ID</source>
        <translation>Dieselbe Nachrichten-ID</translation>
    </message>
    <message>
        <source>New message ID</source>
        <translation>Neue Nachrichten-ID</translation>
    </message>
    <message>
        <source>Cancel %1?</source>
        <translation>%1 abbrechen?</translation>
    </message>
    <message>
        <source>The transfer fails and can be resubmitted. Later messages may then arrive before it, and the partner may have it already.</source>
        <translation>Die Übertragung schlägt fehl und kann erneut eingereicht werden. Spätere Nachrichten können dann vor ihr ankommen, und der Partner hat sie möglicherweise schon.</translation>
    </message>
    <message>
        <source>The transfer was not canceled.</source>
        <translation>Die Übertragung wurde nicht abgebrochen.</translation>
    </message>
    <message>
        <source>Remove %1?</source>
        <translation>%1 entfernen?</translation>
    </message>
    <message>
        <source>The partner has not confirmed this message. Its payload is deleted, so it cannot be resubmitted.</source>
        <translation>Der Partner hat diese Nachricht nicht bestätigt. Ihre Nutzdaten werden gelöscht, sodass sie nicht erneut eingereicht werden kann.</translation>
    </message>
    <message>
        <source>The transfer was not removed.</source>
        <translation>Die Übertragung wurde nicht entfernt.</translation>
    </message>
    <message>
        <source>There are no transfers. They appear when a channel sends or receives an AS4 message.</source>
        <translation>Es gibt keine Übertragungen. Sie erscheinen, wenn ein Kanal eine AS4-Nachricht sendet oder empfängt.</translation>
    </message>
    <message>
        <source>Resubmit all…</source>
        <translation>Alle erneut einreichen…</translation>
    </message>
    <message>
        <source>Resubmit all failed transfers?</source>
        <translation>Alle fehlgeschlagenen Übertragungen erneut einreichen?</translation>
    </message>
    <message>
        <source>Resubmit all failed transfers of %1?</source>
        <translation>Alle fehlgeschlagenen Übertragungen von %1 erneut einreichen?</translation>
    </message>
    <message>
        <source>Resubmit all</source>
        <translation>Alle erneut einreichen</translation>
    </message>
    <message>
        <source>Not all transfers were resubmitted.</source>
        <translation>Nicht alle Übertragungen wurden erneut eingereicht.</translation>
    </message>
    <message>
        <source>The channel has not received this message, and the partner will not send it again. Its payload is deleted, so the message is lost.</source>
        <translation>Der Kanal hat diese Nachricht nicht erhalten, und der Partner sendet sie nicht erneut. Ihre Nutzdaten werden gelöscht, sodass die Nachricht verloren ist.</translation>
    </message>
    <message>
        <source>They are sent in their original order and keep their message IDs. Canceled transfers are left out, and so are those whose message was sent again or resolved.</source>
        <translation>Sie werden in der ursprünglichen Reihenfolge gesendet und behalten ihre Nachrichten-IDs. Abgebrochene Übertragungen werden ausgelassen, ebenso solche, deren Nachricht erneut gesendet oder erledigt wurde.</translation>
    </message>
    <message>
        <source>Transfers resubmitted: %1</source>
        <translation>Erneut eingereichte Übertragungen: %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TreePage</name>
    <message>
        <source>Field, name or value</source>
        <translation>Feld, Name oder Wert</translation>
    </message>
    <message>
        <source>Find a field by its name or value</source>
        <translation>Ein Feld nach Name oder Wert suchen</translation>
    </message>
    <message>
        <source>Fields of the focused pane</source>
        <translation>Felder des aktiven Bereichs</translation>
    </message>
</context>
<context>
    <name>millrace::ui::TypedValues</name>
    <message>
        <source>This condition compares only with text. If %1 is text, put it in quotation marks.</source>
        <translation>Diese Bedingung vergleicht nur mit Text. Falls %1 Text ist, in Anführungszeichen setzen.</translation>
    </message>
    <message>
        <source>This condition takes one value. Use a loop for several, or quotation marks for a text with a comma.</source>
        <translation>Diese Bedingung erwartet einen Wert. Für mehrere eine Schleife verwenden, für einen Text mit Komma Anführungszeichen.</translation>
    </message>
</context>
<context>
    <name>millrace::ui::UndeliveredFeed</name>
    <message>
        <source>Source queue</source>
        <translation>Quellwarteschlange</translation>
    </message>
    <message>
        <source>Destination queue</source>
        <translation>Zielwarteschlange</translation>
    </message>
    <message>
        <source>Unfinished messages</source>
        <translation>Unfertige Nachrichten</translation>
    </message>
    <message>
        <source>Broker</source>
        <translation>Broker</translation>
    </message>
    <message>
        <source>Dead messages</source>
        <translation>Unzustellbare Nachrichten</translation>
    </message>
    <message>
        <source>Outbound store</source>
        <translation>Ausgangsspeicher</translation>
    </message>
    <message>
        <source>AS4 transfers</source>
        <translation>AS4-Übertragungen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::UndoCommands</name>
    <message>
        <source>Undo the last change</source>
        <translation>Die letzte Änderung zurücknehmen</translation>
    </message>
    <message>
        <source>Redo the last undone change</source>
        <translation>Die zuletzt zurückgenommene Änderung wiederherstellen</translation>
    </message>
    <message>
        <source>Undone: %1</source>
        <translation>Rückgängig gemacht: %1</translation>
    </message>
    <message>
        <source>Redone: %1</source>
        <translation>Wiederhergestellt: %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::UnsavedEdits</name>
    <message>
        <source>Not saved: %1.</source>
        <translation>Nicht gespeichert: %1.</translation>
    </message>
    <message>
        <source>, </source>
        <translation>, </translation>
    </message>
    <message>
        <source>Save all and %1</source>
        <translation>Alles speichern und %1</translation>
    </message>
    <message>
        <source>Discard and %1</source>
        <translation>Verwerfen und %1</translation>
    </message>
    <message>
        <source>A deployment uses only what is saved.</source>
        <translation>Eine Bereitstellung verwendet nur Gespeichertes.</translation>
    </message>
    <message>
        <source>Save and deploy</source>
        <translation>Speichern und bereitstellen</translation>
    </message>
    <message>
        <source>Deploy without saving</source>
        <translation>Ohne Speichern bereitstellen</translation>
    </message>
    <message>
        <source>The deployment waits until this is saved: %1.</source>
        <translation>Die Bereitstellung wartet, bis dies gespeichert ist: %1.</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::ValueChoices</name>
    <message>
        <source>Warn if there are only other values</source>
        <translation>Warnen, wenn es nur andere Werte gibt</translation>
    </message>
    <message>
        <source>Take the one where</source>
        <translation>Eintrag wählen, dessen Feld</translation>
    </message>
    <message>
        <source>has the value</source>
        <translation>diesen Wert hat</translation>
    </message>
    <message>
        <source>If %1 has several values:</source>
        <translation>Wenn %1 mehrere Werte hat:</translation>
    </message>
    <message>
        <source>Warn if they do not fit</source>
        <translation>Warnen, wenn sie nicht passen</translation>
    </message>
    <message>
        <source>Take the first</source>
        <translation>Den ersten nehmen</translation>
    </message>
    <message>
        <source>Take all</source>
        <translation>Alle nehmen</translation>
    </message>
    <message>
        <source>Take the one where…</source>
        <translation>Nach Bedingung wählen…</translation>
    </message>
    <message>
        <source>Read only %1</source>
        <translation>Nur %1 lesen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::VolumeChart</name>
    <message>
        <source>Messages and errors over time</source>
        <translation>Nachrichten und Fehler im Zeitverlauf</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>Messages: %1</source>
        <translation>Nachrichten: %1</translation>
    </message>
    <message>
        <source>With errors: %1</source>
        <translation>Mit Fehlern: %1</translation>
    </message>
    <message>
        <source>Largest backlog: %1</source>
        <translation>Größter Rückstau: %1</translation>
    </message>
    <message>
        <source>Outage</source>
        <translation>Ausfall</translation>
    </message>
    <message>
        <source>Deployments: %1</source>
        <translation>Bereitstellungen: %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::WaitingNotice</name>
    <message>
        <source>message %1</source>
        <translation>Nachricht %1</translation>
    </message>
    <message>
        <source>a message</source>
        <translation>eine Nachricht</translation>
    </message>
    <message>
        <source>Waiting for the deploy script.</source>
        <translation>Wartet auf das Deploy-Skript.</translation>
    </message>
    <message>
        <source>Waiting for the undeploy script.</source>
        <translation>Wartet auf das Undeploy-Skript.</translation>
    </message>
    <message>
        <source>Waiting for the source connector.</source>
        <translation>Wartet auf den Quellkonnektor.</translation>
    </message>
    <message>
        <source>Waiting for %1 in the attachment handler.</source>
        <translation>Wartet auf %1 im Anhang-Handler.</translation>
    </message>
    <message>
        <source>Waiting for %1 in the preprocessor.</source>
        <translation>Wartet auf %1 im Preprocessor.</translation>
    </message>
    <message>
        <source>Waiting for %1 in the postprocessor.</source>
        <translation>Wartet auf %1 im Postprocessor.</translation>
    </message>
    <message>
        <source>Waiting for %1 in the filter or transformer of %2.</source>
        <translation>Wartet auf %1 im Filter oder Transformer von %2.</translation>
    </message>
    <message>
        <source>Waiting for %1 in the response transformer of %2.</source>
        <translation>Wartet auf %1 im Antwort-Transformer von %2.</translation>
    </message>
    <message>
        <source>Waiting for %2 to send %1.</source>
        <translation>Wartet darauf, dass %2 %1 sendet.</translation>
    </message>
    <message>
        <source>Stopping a destination</source>
        <translation>Ein Ziel wird angehalten</translation>
    </message>
    <message>
        <source>Others in progress: %1.</source>
        <translation>Weitere in Arbeit: %1.</translation>
    </message>
    <message>
        <source>Halt</source>
        <translation>Sofort anhalten</translation>
    </message>
</context>
<context>
    <name>millrace::ui::WarningLevelsList</name>
    <message>
        <source>Reset level</source>
        <translation>Warnstufe zurücksetzen</translation>
    </message>
    <message>
        <source>Warning levels</source>
        <translation>Warnstufen</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>Code</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>Warnstufe</translation>
    </message>
    <message>
        <source>Channel</source>
        <translation>Kanal</translation>
    </message>
    <message>
        <source>All channels</source>
        <translation>Alle Kanäle</translation>
    </message>
    <message>
        <source>No warning level has been changed. To change one, use the menu of a warning.</source>
        <translation>Keine Warnstufe wurde geändert. Das Menü einer Warnung ändert ihre Stufe.</translation>
    </message>
    <message>
        <source>These warning levels have been changed. A level in the Summary of a channel can override them:</source>
        <translation>Diese Warnstufen wurden geändert. Eine Stufe in der Übersicht eines Kanals kann sie ersetzen:</translation>
    </message>
</context>
<context>
    <name>millrace::ui::WeekDaysField</name>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
</context>
<context>
    <name>millrace::ui::WindowMenus</name>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Datei</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Bearbeiten</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ansicht</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>&amp;Farbschema</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>S&amp;prache</translation>
    </message>
    <message>
        <source>&amp;Channel</source>
        <translation>&amp;Kanal</translation>
    </message>
    <message>
        <source>&amp;Page</source>
        <translation>&amp;Seite</translation>
    </message>
    <message>
        <source>&amp;Window</source>
        <translation>&amp;Fenster</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Hilfe</translation>
    </message>
    <message>
        <source>&amp;Scale</source>
        <translation>S&amp;kalierung</translation>
    </message>
    <message>
        <source>Organize</source>
        <translation>Organisieren</translation>
    </message>
    <message>
        <source>Stored data</source>
        <translation>Gespeicherte Daten</translation>
    </message>
    <message>
        <source>&amp;Debug</source>
        <translation>Debu&amp;ggen</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Anzeigen</translation>
    </message>
    <message>
        <source>Go to</source>
        <translation>Gehe zu</translation>
    </message>
    <message>
        <source>Import and export</source>
        <translation>Import und Export</translation>
    </message>
    <message>
        <source>&amp;Pages</source>
        <translation>Se&amp;iten</translation>
    </message>
</context>
<context>
    <name>millrace::ui::WorkspaceCommands</name>
    <message>
        <source>&amp;Search in workspace…</source>
        <translation>Im Arbeitsbereich &amp;suchen…</translation>
    </message>
    <message>
        <source>Find and replace text in all scripts and settings</source>
        <translation>Text in allen Skripten und Einstellungen suchen und ersetzen</translation>
    </message>
    <message>
        <source>Go to &amp;definition</source>
        <translation>Zur &amp;Definition</translation>
    </message>
    <message>
        <source>Show where the function at the cursor is defined</source>
        <translation>Zeigen, wo die Funktion am Cursor definiert ist</translation>
    </message>
    <message>
        <source>&amp;Find usages</source>
        <translation>Verwendungen &amp;finden</translation>
    </message>
    <message>
        <source>List all code that uses the name at the cursor</source>
        <translation>Allen Code auflisten, der den Namen am Cursor verwendet</translation>
    </message>
    <message>
        <source>Compare or revert the revisions of the current channel or scripts</source>
        <translation>Revisionen des aktuellen Kanals oder der Skripte vergleichen oder zurücksetzen</translation>
    </message>
    <message>
        <source>Place the cursor on a name in a script first.</source>
        <translation>Zuerst den Cursor auf einen Namen in einem Skript setzen.</translation>
    </message>
    <message>
        <source>%1 is not a function of this script or of a code template.</source>
        <translation>%1 ist keine Funktion dieses Skripts oder einer Codevorlage.</translation>
    </message>
    <message>
        <source>The workspace and its files differ.</source>
        <translation>Der Arbeitsbereich und seine Dateien weichen voneinander ab.</translation>
    </message>
    <message>
        <source>The files for git may contain a password.</source>
        <translation>Die Dateien für Git enthalten möglicherweise ein Passwort.</translation>
    </message>
    <message>
        <source>Show files</source>
        <translation>Dateien anzeigen</translation>
    </message>
    <message>
        <source>Show re&amp;visions</source>
        <translation>Re&amp;visionen anzeigen</translation>
    </message>
    <message>
        <source>Replace usages…</source>
        <translation>Verwendungen ersetzen…</translation>
    </message>
    <message>
        <source>Replace the name at the cursor in all scripts</source>
        <translation>Den Namen am Cursor in allen Skripten ersetzen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::WorkspaceEdits</name>
    <message>
        <source>Replace in workspace</source>
        <translation>Im Arbeitsbereich ersetzen</translation>
    </message>
</context>
<context>
    <name>millrace::ui::WorkspaceModel</name>
    <message>
        <source>Group name</source>
        <translation>Name der Gruppe</translation>
    </message>
    <message>
        <source>Disabled: excluded from deployment</source>
        <translation>Deaktiviert: bleibt außen vor, wenn alle bereitgestellt werden</translation>
    </message>
    <message>
        <source>Tags: %1</source>
        <translation>Tags: %1</translation>
    </message>
</context>
<context>
    <name>millrace::ui::WorkspacePane</name>
    <message>
        <source>No channels yet.</source>
        <translation>Noch keine Kanäle.</translation>
    </message>
    <message>
        <source>New channel…</source>
        <translation>Neuer Kanal…</translation>
    </message>
    <message>
        <source>Filter by name or tag</source>
        <translation>Nach Name oder Tag filtern</translation>
    </message>
    <message>
        <source>New group</source>
        <translation>Neue Gruppe</translation>
    </message>
    <message>
        <source>Create a channel group</source>
        <translation>Eine Gruppe für Kanäle, die zusammengehören</translation>
    </message>
    <message>
        <source>Rename group</source>
        <translation>Gruppe umbenennen</translation>
    </message>
    <message>
        <source>Export group…</source>
        <translation>Gruppe exportieren…</translation>
    </message>
    <message>
        <source>Delete group, keep its channels</source>
        <translation>Gruppe löschen, Kanäle behalten</translation>
    </message>
    <message>
        <source>Move to group</source>
        <translation>In Gruppe verschieben</translation>
    </message>
    <message>
        <source>No group</source>
        <translation>Keine Gruppe</translation>
    </message>
    <message>
        <source>Tags</source>
        <translation>Tags</translation>
    </message>
    <message>
        <source>New tag…</source>
        <translation>Neuer Tag…</translation>
    </message>
    <message>
        <source>New group %1</source>
        <translation>Neue Gruppe %1</translation>
    </message>
    <message>
        <source>New tag</source>
        <translation>Neuer Tag</translation>
    </message>
    <message>
        <source>Tag name:</source>
        <translation>Name des Tags:</translation>
    </message>
    <message>
        <source>Edit tags…</source>
        <translation>Tags bearbeiten…</translation>
    </message>
    <message>
        <source>Edit tag names and colors</source>
        <translation>Namen und Farben der Tags</translation>
    </message>
    <message>
        <source>Unpin the channel list</source>
        <translation>Kanalliste lösen</translation>
    </message>
    <message>
        <source>Group name:</source>
        <translation>Gruppenname:</translation>
    </message>
</context>
<context>
    <name>millrace::ui::WorkspaceText</name>
    <message>
        <source>%1, line %2</source>
        <translation>%1, Zeile %2</translation>
    </message>
    <message>
        <source>Global scripts</source>
        <translation>Globale Skripte</translation>
    </message>
</context>
<context>
    <name>millrace::ui::WorkspaceTree</name>
    <message>
        <source>Workspace</source>
        <translation>Arbeitsbereich</translation>
    </message>
</context>
</TS>
