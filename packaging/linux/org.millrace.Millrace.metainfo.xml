<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: CC0-1.0 -->
<component type="desktop-application">
  <id>org.millrace.Millrace</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <name>Millrace</name>
  <summary>Build, run and debug healthcare message channels</summary>
  <summary xml:lang="de">Kanäle für Nachrichten im Gesundheitswesen erstellen, ausführen und debuggen</summary>
  <description>
    <p>
      Millrace opens channel files from Open Integration Engine and Mirth Connect, runs them in an
      embedded engine, and shows each message at every stage. While you type, a preview shows what
      the channel does with a sample message.
    </p>
    <p xml:lang="de">
      Millrace öffnet Kanaldateien von Open Integration Engine und Mirth Connect, führt sie in einer
      eingebetteten Engine aus und zeigt jede Nachricht in jeder Phase. Schon bei der Eingabe zeigt
      eine Vorschau, was der Kanal mit einer Beispielnachricht macht.
    </p>
  </description>
  <launchable type="desktop-id">millrace.desktop</launchable>
  <provides>
    <binary>millrace</binary>
  </provides>
  <releases>
    <release version="2.0.0" date="2027-01-09"/>
    <release version="1.6.0" date="2027-01-05"/>
    <release version="1.5.0" date="2027-01-04"/>
    <release version="1.4.0" date="2027-01-03"/>
    <release version="1.3.0" date="2027-01-01"/>
    <release version="1.2.0" date="2026-12-31"/>
    <release version="1.1.0" date="2026-12-30"/>
    <release version="1.0.0" date="2026-12-27"/>
  </releases>
  <content_rating type="oars-1.1"/>
</component>
