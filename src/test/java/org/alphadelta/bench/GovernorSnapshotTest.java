package org.alphadelta.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorState;
import org.alphadelta.inspect.Histories;
import org.alphadelta.inspect.read.Forgery;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.verify.JournalVerifier;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.GovernorSnapshot;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.Streams;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.ListFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests snapshots of the governor's journal on a real disk. Each recovery uses a new actor system.
 */
@Tag("slow")
class GovernorSnapshotTest {
  private static final int INTERVAL = 200;

  @TempDir private Path directory;

  private HomeLayout home(String name) {
    return new HomeLayout(directory.resolve(name));
  }

  private static Path file(HomeLayout home) {
    return home.snapshots().resolve(Streams.GOVERNOR);
  }

  private static RecorderRun run(HomeLayout home) {
    return new RecorderRun(home.journal(), home.snapshots(), INTERVAL);
  }

  private static GovernorRecorder.Recovered recovered(HomeLayout home) {
    try (RecorderRun run = run(home)) {
      return run.recovered();
    }
  }

  private HomeLayout written(String name, int... proposals) {
    try (RecorderRun run = run(home(name))) {
      for (int number : proposals) {
        run.record(new RecordedProposal(number).events());
      }
    }
    return home(name);
  }

  @Test
  void restoresStateAndCausesWithoutReplayingAllEvents() throws IOException {
    try (RecorderRun run = run(home("v1"))) {
      run.record(Histories.governor());
      run.record(
          List.of(
              new GovernorEvent.ReadinessAttested(
                  Histories.CHAIN, Histories.PROPOSAL, Histories.CHAIN, Histories.CHAIN)));
    }
    HomeLayout home = written("v1", 0, 1, 2);
    try (RecorderRun run = run(home)) {
      assertThat(run.recovered().records()).as("three causes, and what follows").isEqualTo(3 + 100);
      run.record(List.of(Histories.governor().get(1)));
    }
    assertThat(Forgery.read(home.journal()).getLast().cause())
        .contains(new EventId(Streams.GOVERNOR, 15));

    Hash fromSnapshot = recovered(home).state();
    Files.delete(file(home));
    GovernorRecorder.Recovered fromEvents = recovered(home);
    assertThat(fromEvents.records()).isEqualTo(316);
    assertThat(fromSnapshot).isEqualTo(fromEvents.state());
  }

  @Test
  void dropsASnapshotOfAnotherOrLongerJournal() throws IOException {
    Path foreign = file(written("other", 0, 1));
    for (HomeLayout home :
        List.of(written("rewritten", 0, 2), written("shorter", 0), home("retired"))) {
      Files.createDirectories(home.snapshots());
      Files.copy(foreign, file(home), StandardCopyOption.REPLACE_EXISTING);
      GovernorRecorder.Recovered recovered = recovered(home);
      assertThat(recovered.records()).isEqualTo(recovered.journal().chain().sequence());
      assertThat(file(home)).doesNotExist();
    }
  }

  @Test
  void reportsAndDropsADamagedSnapshot() throws IOException {
    HomeLayout home = written("v1", 0, 1);
    byte[] content = Files.readAllBytes(file(home));
    content[content.length / 2] ^= 1;
    Files.write(file(home), content);
    assertThat(findings(home)).contains("checksum");
    assertThat(recovered(home).records()).isEqualTo(200);
    assertThat(file(home)).doesNotExist();
  }

  @Test
  void verifyReportsASnapshotThatContradictsTheEvents() {
    HomeLayout home = written("v1", 0, 1);
    assertThat(findings(home)).doesNotContain("snapshot");
    ListFile file = new ListFile(new FileDisk(), file(home));
    GovernorSnapshot right = file.read(GovernorSnapshot::decode).orElseThrow();
    file.replace(
        new GovernorSnapshot(right.position(), right.newest(), GovernorState.EMPTY).encode());
    assertThat(findings(home)).contains("snapshots/governor differs");
  }

  @Test
  void continuesWhenASnapshotCannotBeWritten() throws IOException {
    Files.createDirectories(home("v1").home());
    Files.createFile(home("v1").snapshots());
    assertThat(recovered(written("v1", 0, 1, 2)).records()).isEqualTo(300);
  }

  private static String findings(HomeLayout home) {
    return new JournalVerifier(NodeEvents.codecs(), Ed25519.verifier(), List.of())
        .verify(RecordSource.of(Forgery.read(home.journal())), List.of(), home, Optional.empty())
        .findings()
        .toString();
  }
}
