package org.alphadelta.node.home;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.alphadelta.TestVolumes;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoppedJournal;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalCopyTest {
  private static final List<StoredEntry> OLD = governor(RecordSource.of(Histories.records()));
  private static final RecordSource NEW = RecordSource.of(Histories.withARejection());

  @TempDir private Path directory;
  private HomeLayout home;

  @BeforeEach
  void journal() throws IOException {
    home = new HomeLayout(directory);
    Files.createDirectories(home.signing());
    Files.createDirectories(home.journal());
    Forgery.write(home.journal(), Histories.records());
  }

  private static List<StoredEntry> governor(RecordSource source) {
    return source.readPage("governor", 1, Integer.MAX_VALUE);
  }

  private List<StoredEntry> governor() {
    StoppedJournal journal = StoppedJournal.of(StoppedJournal.directory(home));
    assertThat(journal.files().damages()).isEmpty();
    assertThat(journal.keys()).isEmpty();
    return governor(journal.source());
  }

  @Test
  void aPowerFailureAtAnyStepLeavesTheOldOrTheNewJournal() throws IOException {
    boolean isDone = false;
    for (int operation = 1; !isDone; operation++) {
      try {
        JournalCopy.replaceJournal(failingAt(operation), home, NEW);
        isDone = true;
        assertThat(governor()).isEqualTo(governor(NEW));
      } catch (PowerFailure failure) {
        List<StoredEntry> left = governor();
        assertThat(left).isIn(OLD, governor(NEW));
        JournalCopy.recoverAfterCrash(new FileDisk(), home);
        assertThat(home.replacementJournal()).doesNotExist();
        assertThat(governor()).as("after operation %d", operation).isEqualTo(left);
      }
    }
  }

  @Test
  void replacesAndRetiresAJournalThatIsALink() throws IOException {
    Path target = directory.resolve("volume/journal");
    TestVolumes.link(home.journal(), target);
    Files.createDirectory(target.resolve("lost+found"));

    JournalCopy.replaceJournal(new FileDisk(), home, NEW);
    Path kept = new JournalRepair(new FileDisk(), home).quarantineJournal().kept().orElseThrow();

    assertThat(home.journal()).isSymbolicLink();
    assertThat(target.toFile().list()).containsExactly("lost+found");
    assertThat(governor(StoppedJournal.of(kept).source())).isEqualTo(governor(NEW));
  }

  /** LevelDB syncs only its newest log. */
  @Test
  void everyFileIsSyncedBeforeTheOldJournalIsDeleted() throws IOException {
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
    JournalCopy.replaceJournal(watched, home, NEW);
    for (String name : disk.list(home.journal())) {
      assertThat(opened).contains(home.unfinishedJournal().resolve(name));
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
}
