package org.alphadelta.home;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.TestVolumes;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorState;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.inspect.Histories;
import org.alphadelta.inspect.read.Finding;
import org.alphadelta.inspect.read.Forgery;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoppedJournal;
import org.alphadelta.inspect.read.StoppedJournalTest;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.inspect.read.VerificationReport;
import org.alphadelta.inspect.verify.Checkpoint;
import org.alphadelta.inspect.verify.JournalVerifier;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.LinkChain;
import org.alphadelta.journal.Linked;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.AnchorFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pruning the votes on a rejected proposal from a journal. */
class JournalPruningTest {
  private static final long NOW = 2_000_000;

  @TempDir private Path directory;

  private HomeLayout home;
  private Checkpoint checkpoint;

  @BeforeEach
  void journal() throws IOException {
    home = new HomeLayout(directory);
    Files.createDirectories(home.signing());
    Files.createDirectories(home.journal());
    Forgery.write(home.journal(), Histories.withARejection());
    AnchorFile.create(new FileDisk(), home, JournalAnchor.EMPTY.canonical()).close();
    checkpoint = checkpoint();
  }

  private RecordSource source() {
    return StoppedJournal.of(home.journal()).source();
  }

  private Checkpoint checkpoint() {
    return Checkpoint.of(source()).stream()
        .filter(known -> known.stream().equals("governor"))
        .findFirst()
        .orElseThrow();
  }

  private JournalPruning pruning() {
    return new JournalPruning(new FileDisk(), home, Histories.CODECS);
  }

  private JournalPruning.Plan plan() {
    return (JournalPruning.Plan) pruning().plan(checkpoint);
  }

  private void prune() {
    pruning().run(plan(), NOW);
  }

  private List<JournalRecord> governor() {
    return Forgery.read(home.journal()).stream()
        .filter(record -> record.stream().equals("governor"))
        .toList();
  }

  private GovernorState state() {
    GovernorState state = GovernorState.EMPTY;
    for (JournalRecord record : governor()) {
      if (Histories.CODECS.read(record) instanceof EventReading.Known known
          && known.event() instanceof GovernorEvent event) {
        state = state.after(event);
      }
    }
    return state;
  }

  private VerificationReport verified() {
    List<Finding> files = StoppedJournal.of(home.journal()).findings(home);
    return new JournalVerifier(Histories.CODECS, Ed25519.verifier(), List.of())
        .verify(source(), files);
  }

  @Test
  void deletesTheVotesOnAProposalThatWasRejectedAndNothingElse() {
    List<JournalRecord> before = governor();
    GovernorState all = state();
    prune();
    List<JournalRecord> after = governor();
    assertThat(after).hasSize(before.size() - 4 + 1);
    assertThat(after.getFirst().previous()).isEqualTo(before.getLast().link());
    assertThat(after.getFirst().sequence()).isEqualTo(before.size() + 1);
    assertThat(Histories.CODECS.sentence(after.getFirst()))
        .contains("1970-01-01T00:33:20Z", " 21 ", " 17 ");
    assertThat(after.subList(1, after.size()))
        .extracting(JournalRecord::payload)
        .isSubsetOf(before.stream().map(JournalRecord::payload).toList());
    assertThat(state().journaled(Histories.CHAIN).proposals())
        .isEqualTo(all.journaled(Histories.CHAIN).proposals());
    assertThat(state().journaled(Histories.CHAIN).votesOn(Histories.PROPOSAL))
        .isEqualTo(all.journaled(Histories.CHAIN).votesOn(Histories.PROPOSAL))
        .isNotEmpty();
    assertThat(state().journaled(Histories.CHAIN).votesOn(Histories.REJECTED)).isEmpty();
  }

  @Test
  void leavesAJournalThatVerifiesAndCanBeContinued() {
    assertThat(verified().findings()).isEmpty();
    prune();
    assertThat(verified().findings()).isEmpty();
    LinkChain chain = LinkChain.start("governor");
    for (JournalRecord record : governor()) {
      EventReading.Known known = (EventReading.Known) Histories.CODECS.read(record);
      chain = chain.after(new Linked<>(record, known.event()));
    }
    assertThat(chain.sequence()).isEqualTo(governor().getLast().sequence());
  }

  /** Akka Persistence must be able to read a journal that was written without it. */
  @Test
  void anActorRecoversFromAPrunedJournal() {
    prune();
    long last = governor().getLast().sequence();
    StoppedJournalTest.run(home, Map.of("governor", List.of(Histories.governor().get(10))));
    assertThat(governor().getLast().sequence()).isEqualTo(last + 1);
    assertThat(verified().findings()).isEmpty();
  }

  @Test
  void aPrunedJournalStillMatchesItsCheckpoint() {
    prune();
    assertThat(checkpoint.missingIn(source())).isEmpty();
    Checkpoint later = checkpoint();
    assertThat(later.origin()).isEqualTo(checkpoint.origin());
    assertThat(later.size()).isEqualTo(checkpoint.size() + governor().size());
    checkpoint = later;
    assertThat(plan().deleted()).isZero();
    Checkpoint other = new Checkpoint(later.origin(), 21, Histories.hash("other"));
    assertThat(other.missingIn(source()).map(Finding::kind)).contains(Finding.Kind.REWRITTEN);
    Checkpoint older = new Checkpoint(later.origin(), 20, Histories.hash("older"));
    assertThat(older.missingIn(source()).map(Finding::kind)).contains(Finding.Kind.UNKNOWN);
  }

  @Test
  void deletesNothingThatTheCheckpointDoesNotCover() {
    checkpoint = new Checkpoint(checkpoint.origin(), 22, checkpoint.root());
    assertThat(pruning().plan(checkpoint)).isInstanceOf(JournalPruning.Refused.class);
    checkpoint = new Checkpoint(checkpoint.origin(), 21, Histories.hash("other"));
    assertThat(pruning().plan(checkpoint)).isInstanceOf(JournalPruning.Refused.class);
    assertThat(governor()).hasSize(21);
  }

  @Test
  void aRecordThatIsMissingWithoutADeletionIsFound() {
    Forgery.rewrite(home.journal(), records -> {});
    prune();
    List<JournalRecord> cut = new ArrayList<>(Forgery.read(home.journal()));
    cut.remove(governor().getFirst());
    Forgery.clear(home.journal());
    Forgery.write(home.journal(), cut);
    assertThat(verified().verdict()).isEqualTo(VerificationReport.Verdict.WRONG);
  }

  /** After a power failure at any file operation, either the old or the new journal is intact. */
  @Test
  void leavesACompleteJournalAfterAnyInterruption() throws IOException {
    int before = governor().size();
    Path kept = directory.resolve("kept");
    Directories.copy(home.journal(), kept);
    boolean isDone = false;
    int finished = 0;
    for (int operation = 1; !isDone; operation++) {
      Disk disk = failingAt(operation);
      try {
        new JournalPruning(disk, home, Histories.CODECS).run(plan(), NOW);
        isDone = true;
      } catch (PowerFailure failure) {
        assertThat(Forgery.read(StoppedJournal.directory(home))).isNotEmpty();
      }
      JournalPruning.finish(new FileDisk(), home);
      assertThat(verified().findings()).as("after operation %d", operation).isEmpty();
      assertThat(new FileDisk().list(directory)).containsExactly("journal", "kept", "signing");
      if (governor().size() != before) {
        finished++;
        Directories.delete(home.journal());
        Directories.copy(kept, home.journal());
        Files.delete(home.journalAnchor());
        AnchorFile.create(new FileDisk(), home, JournalAnchor.EMPTY.canonical()).close();
      }
    }
    assertThat(finished).isGreaterThan(1);
  }

  @Test
  void prunesAndRetiresAJournalThatIsALink() throws IOException {
    Path target = directory.resolve("volume/journal");
    TestVolumes.link(home.journal(), target);
    Files.createDirectory(target.resolve("lost+found"));

    prune();
    assertThat(home.journal()).isSymbolicLink();
    assertThat(governor()).hasSize(18);
    assertThat(verified().findings()).isEmpty();

    Path kept = new JournalRepair(new FileDisk(), home).retire().kept().orElseThrow();
    assertThat(home.journal()).isSymbolicLink();
    assertThat(target.toFile().list()).containsExactly("lost+found");
    assertThat(StoppedJournal.of(kept).source().entries("governor")).hasSize(18);
  }

  /** LevelDB syncs only its newest log. */
  @Test
  void everyFileIsSyncedBeforeTheOldJournalIsDeleted() {
    FileDisk disk = new FileDisk();
    List<Object> opened = new ArrayList<>();
    Disk watched =
        InterceptedDisk.of(
            disk,
            (operation, file) -> {
              if (operation.equals("open")) {
                opened.add(file);
              }
            });
    new JournalPruning(watched, home, Histories.CODECS).run(plan(), NOW);
    for (String name : disk.list(home.journal())) {
      assertThat(opened).contains(home.prunedJournal().resolve(name));
    }
  }

  private static final class PowerFailure extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** Returns a real disk that fails at the given write operation. */
  private static Disk failingAt(int failing) {
    int[] changes = {0};
    return InterceptedDisk.of(
        new FileDisk(),
        (operation, file) -> {
          if (!Set.of("exists", "list", "open", "size", "read", "close").contains(operation)
              && ++changes[0] == failing) {
            throw new PowerFailure();
          }
        });
  }

  @Test
  void readsAJournalThatACrashLeftUnderAnotherName() throws IOException {
    Optional<JournalRecord> first = governor().stream().findFirst();
    Files.move(home.journal(), directory.resolve("aside"));
    Files.createDirectory(home.journal());
    Files.move(directory.resolve("aside"), home.replacementJournal());
    StoppedJournal.Outcome outcome = StoppedJournal.read(home);
    assertThat(((StoppedJournal.Read) outcome).journal().source().entries("governor"))
        .hasSize(21)
        .first()
        .isEqualTo(new StoredEntry.Recorded(1, first.orElseThrow()));
  }
}
