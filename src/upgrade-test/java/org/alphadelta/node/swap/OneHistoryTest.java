package org.alphadelta.node.swap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.alphadelta.Records;
import org.alphadelta.app.SecondVerifier;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.JournalHome;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.journal.inspect.read.RecordJson;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.verify.JournalStreamCheckpoint;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.JournalAnchorFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands read a home that was handed over to mainnet as one history. */
@Tag("slow")
class OneHistoryTest {
  private static final List<JournalRecord> OLD = JournalBook.handedOver();
  private static final String MISSING = JournalHistory.MISSING.what();
  private static final KeyPair KEY = JournalBook.WORLD.key(7);

  @TempDir private Path directory;
  private final Cli cli = new Cli();

  /** The archive's own process has started since, and the new journal's clock is far behind. */
  private HomeLayout handedOver() throws IOException {
    HomeLayout home = new HomeLayout(JournalHome.of(directory.resolve("node1"), mainnet()));
    List<JournalRecord> archived = new ArrayList<>(OLD);
    archived.add(
        HashChain.findOrStart(ends(), "node")
            .buildNextRecord(start("archive"), Histories.CODECS, 1)
            .record());
    JournalHome.of(home.archive().root(), archived);
    return home;
  }

  private static List<HashChain> ends() {
    Map<String, HashChain> ends = new TreeMap<>();
    OLD.forEach(
        last ->
            ends.put(last.stream(), new HashChain(last.stream(), last.sequence(), last.link())));
    return List.copyOf(ends.values());
  }

  private static List<JournalRecord> mainnet() {
    return Histories.stream("node", List.of(new NodeEvent.JournalBegan(ends()), start("mainnet")));
  }

  private static NodeEvent start(String build) {
    return new NodeEvent.NodeStarted(build, "1", Histories.CHAIN, "none", List.of(), List.of());
  }

  private Path export(HomeLayout home) throws IOException {
    return Files.writeString(
        directory.resolve("export.jsonl"), cli.type("journal export --home %s", home.root()).out());
  }

  private Path checkpoint(List<JournalRecord> records) throws IOException {
    return Files.writeString(
        directory.resolve("checkpoint"),
        JournalStreamCheckpoint.sign(JournalStreamCheckpoint.of(RecordSource.of(records)), KEY)
            .toString());
  }

  private Cli.Outcome verify(Path export, List<JournalRecord> covered) throws IOException {
    return cli.type(
        "journal verify --file %s --checkpoint %s --node-key %s",
        export, checkpoint(covered), KEY.publicKey().hex());
  }

  @Test
  void showsTheEarlierEventsFirstAndNoneOfTheArchivesOwn() throws IOException {
    HomeLayout home = handedOver();

    List<String> lines =
        cli.type("journal show --home %s", home.root()).exitsWith(0).out().lines().toList();

    assertThat(lines).hasSize(OLD.size() + 2);
    assertThat(lines.subList(0, OLD.size())).allMatch(line -> line.contains("Z  earlier."));
    assertThat(cli.type("journal show succession --home %s", home.root()).out())
        .contains("earlier.succession 7");
    assertThat(cli.type("journal show succession 5 --home %s", home.root()).exitsWith(0).out())
        .contains("caused by earlier.succession 4");
    assertThat(cli.type("journal show --home %s", home.archive().root()).exitsWith(0).out().lines())
        .hasSize(OLD.size() + 1)
        .noneMatch(line -> line.contains("earlier."));
  }

  @Test
  void everyStoryHasTheEarlierEvents() throws IOException {
    HomeLayout home = handedOver();

    for (String source : List.of("--home=" + home.root(), "--file=" + export(home))) {
      assertThat(cli.run("journal", "explain", "upgrade", source).exitsWith(0).out())
          .contains("Rebuilt the genesis", "[earlier.succession 7]");
      assertThat(cli.run("journal", "explain", "join", source).exitsWith(0).out())
          .contains("[earlier.genesis 1]");
      assertThat(cli.run("journal", "explain", source).exitsWith(0).out())
          .contains("exit code 20")
          .doesNotContain("incomplete");
      assertThat(
              cli.run("journal", "replay", "--to=earlier.succession:7", source).exitsWith(0).out())
          .contains("earlier.ratifier 1, state");
      assertThat(cli.run("journal", "replay", source).exitsWith(0).out())
          .startsWith("node 2, state")
          .doesNotContain("ratifier");
    }
    assertThat(
            cli.type("upgrade status --home %s -o json", home.root())
                .json()
                .findValuesAsString("step"))
        .containsExactly("handed-over");
  }

  @Test
  void aCopyFromBeforeTheHandoverSharesItsLinesInAMerge() throws IOException {
    Path before = JournalHome.of(directory.resolve("before"), OLD);

    assertThat(
            cli.type("journal show --home %s --home %s", handedOver().root(), before).out().lines())
        .hasSize(OLD.size() + 2);
  }

  @Test
  void checkpointsFromBeforeAndAfterTheHandoverHold() throws IOException {
    Path export = export(handedOver());

    verify(export, mainnet()).exitsWith(0);
    verify(export, OLD.subList(0, 10)).exitsWith(0);
    if (SecondVerifier.isPresent()) {
      String[] options = {
        "--checkpoint",
        directory.resolve("checkpoint").toString(),
        "--node-key",
        KEY.publicKey().hex()
      };
      assertThat(SecondVerifier.second(export, options))
          .isEqualTo(SecondVerifier.first(export, options));
    }
    verify(export, JournalBook.upgraded()).exitsWith(3);
  }

  @Test
  void anArchiveWithRecomputedHashesIsRewritten() throws IOException {
    HomeLayout home = handedOver();
    Forgery.rewrite(
        home.archive().journal(),
        stream ->
            stream.replaceAll(
                record ->
                    record.id().toString().equals("genesis 2")
                        ? Records.with(record, "timeMillis", 5L)
                        : record));

    assertThat(cli.type("journal verify --file %s", export(home)).exitsWith(3).out())
        .contains("rewritten earlier.genesis 2");
  }

  @Test
  void anExportCannotLoseOrRenameEarlierRecords() throws IOException {
    Path export = export(handedOver());
    String whole = Files.readString(export);

    for (String forged :
        List.of(
            whole.replaceAll(".*node.stopped.*\n", ""),
            whole.replace("\"cause\":\"earlier.", "\"cause\":\""),
            whole + RecordJson.toExportJson(Histories.audit(1).getFirst().asEarlier()) + "\n")) {
      cli.type("journal verify --file %s", Files.writeString(export, forged)).exitsWith(3);
    }
  }

  @Test
  void everyCommandSaysThatTheArchiveIsAway() throws IOException {
    HomeLayout home = handedOver();
    Files.move(home.archive().root(), directory.resolve("away"));
    Files.createSymbolicLink(home.archive().root(), directory.resolve("unmounted"));

    for (String command : List.of("show", "export", "explain")) {
      assertThat(cli.run("journal", command, "--home", home.root()).exitsWith(0).err())
          .contains(MISSING);
    }
    for (String command :
        List.of("journal explain upgrade", "journal show governor", "upgrade status")) {
      assertThat(cli.type(command + " --home %s", home.root()).exitsWith(4).err())
          .contains(MISSING);
    }
    Path export = export(home);
    assertThat(verify(export, mainnet()).exitsWith(0).out()).contains(MISSING);
    assertThat(verify(export, OLD).exitsWith(4).out()).contains(MISSING);
    verify(export, JournalBook.upgraded()).exitsWith(3); // longer than the journal that is away
  }

  @Test
  void theJournalOfAnotherNodeInTheArchiveIsNotTakenForTheEarlierOne() throws IOException {
    HomeLayout home = new HomeLayout(JournalHome.of(directory.resolve("node1"), mainnet()));
    JournalHome.of(home.archive().root(), Histories.records());

    Cli.Outcome shown = cli.type("journal show --home %s", home.root()).exitsWith(0);

    assertThat(shown.out().lines()).hasSize(2);
    assertThat(shown.err()).contains(MISSING);
  }

  @Test
  void aRetiredJournalIsNoHandover() throws IOException {
    List<JournalRecord> next =
        Histories.stream(
            "node", List.of(new NodeEvent.JournalBegan(ends()), start("network-upgrades")));
    HomeLayout home = new HomeLayout(JournalHome.of(directory.resolve("node1"), next));

    assertThat(verify(export(home), OLD).exitsWith(3).out()).doesNotContain(MISSING);
  }

  @Test
  void afterARetirementOnMainnetTheEarlierUpgradesAreUnknown() throws IOException {
    List<HashChain> retired = List.of(new HashChain("node", 2, mainnet().getLast().link()));
    List<JournalRecord> next =
        Histories.stream("node", List.of(new NodeEvent.JournalBegan(retired), start("mainnet")));
    Path home = JournalHome.of(directory.resolve("node1"), next);

    for (String command :
        List.of("journal explain upgrade", "journal explain evidence", "upgrade status")) {
      assertThat(cli.type(command + " --home %s", home).exitsWith(4).err()).contains("retired");
    }
  }

  @Test
  void theArchiveIsReadUntilMainnetHasBegunItsJournal() throws IOException {
    HomeLayout home = handedOver();
    Forgery.clear(home.journal());
    Files.delete(home.journalAnchor());
    JournalAnchorFile.create(
            new FileDisk(), home, JournalAnchor.emptySuccessorOf(ends()).canonical())
        .close();

    assertThat(cli.type("journal explain upgrade --home %s", home.root()).exitsWith(0).out())
        .contains("succession 7]");
  }

  @Test
  void aDumpOfTheLastReleaseIsOneHistoryToo() throws IOException {
    Path file = directory.resolve("dump.zip");
    try (FileSystem zip = FileSystems.newFileSystem(file, Map.of("create", "true"))) {
      Files.createDirectory(zip.getPath("journal"));
      Files.write(zip.getPath("journal/events.jsonl"), lines(mainnet()));
      Files.write(zip.getPath("archive.jsonl"), lines(OLD));
      Files.writeString(zip.getPath("journal/node-key.pub"), KEY.publicKey().hex());
      Files.copy(checkpoint(mainnet()), zip.getPath("journal/checkpoint"));
    }

    assertThat(cli.type("journal show --file %s", file).exitsWith(0).out().lines())
        .hasSize(OLD.size() + 2);
  }

  private static List<String> lines(List<JournalRecord> records) {
    return records.stream().map(record -> RecordJson.toExportJson(record).toString()).toList();
  }
}
