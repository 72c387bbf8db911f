#!/bin/bash
# com.typesafe.akka:akka-persistence-query_2.13 2.8.5.
#
# The LevelDB read journal compares the name of the write plugin's class, and not its type. It refuses even an empty
# subclass of LeveldbJournal, and says that this class is no LeveldbJournal.
#
# Output seen:
#   LeveldbJournal: accepted
#   Subclass: refused
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >pom.xml <<'XML'
<project>
  <modelVersion>4.0.0</modelVersion><groupId>example</groupId><artifactId>query</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>com.typesafe.akka</groupId><artifactId>akka-persistence-query_2.13</artifactId><version>2.8.5</version></dependency>
    <dependency><groupId>org.iq80.leveldb</groupId><artifactId>leveldb</artifactId><version>0.12</version></dependency>
  </dependencies>
</project>
XML
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory=lib >setup.log 2>&1 ||
  { cat setup.log; exit 1; }
cat >Query.java <<'JAVA'
import akka.actor.ActorSystem;
import akka.persistence.journal.leveldb.LeveldbJournal;
import akka.persistence.query.PersistenceQuery;
import akka.persistence.query.journal.leveldb.javadsl.LeveldbReadJournal;
import com.typesafe.config.ConfigFactory;
import java.util.*;

class Query {
  public static class Subclass extends LeveldbJournal {}

  public static void main(String[] args) {
    for (Class<?> plugin : List.of(LeveldbJournal.class, Subclass.class)) {
      ActorSystem system = ActorSystem.create("query", ConfigFactory.parseMap(Map.of(
          "akka.loglevel", "OFF",
          "akka.daemonic", true,
          "akka.persistence.journal.plugin", "akka.persistence.journal.leveldb",
          "akka.persistence.journal.leveldb.class", plugin.getName())));
      String outcome = "accepted";
      try {
        PersistenceQuery.get(system).getReadJournalFor(LeveldbReadJournal.class, LeveldbReadJournal.Identifier());
      } catch (IllegalArgumentException e) {
        outcome = e.getCause().getMessage().endsWith("not a LeveldbJournal") ? "refused" : e.toString();
      }
      System.out.println(plugin.getSimpleName() + ": " + outcome);
    }
  }
}
JAVA
javac -cp 'lib/*' Query.java >setup.log 2>&1 || { cat setup.log; exit 1; }
seen=$(java -cp 'lib/*:.' Query)
echo "$seen"
[ "$seen" = $'LeveldbJournal: accepted\nSubclass: refused' ]
