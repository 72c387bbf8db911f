package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.harness.Directories;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.inspect.verify.JournalVerifier;
import org.alphadelta.node.runtime.PendingEvents;
import org.alphadelta.operator.backup.Backup;
import org.alphadelta.operator.backup.BackupManifest;
import org.alphadelta.operator.backup.HomeCheck;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.operator.backup.StoredBackup;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.SigningHold;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests moves of a validator that has signed, without a running node. */
@Tag("slow")
@NotInMainnetBuild
class MoveTest extends BackupScene {
  private static final HomeCheck CHECK =
      new HomeCheck(new JournalVerifier(NodeEvents.codecs(), Ed25519.verifier(), List.of()));

  @Test
  void aMoveRetiresTheOldHomeAndLetsOneHomeSignOnce() {
    String ticket = ticket(fresh);
    move(backup, old, ticket.substring(0, ticket.length() - 1)).isRefused(ExitCode.USAGE, "");
    assertThat(isHeld(old)).isFalse();
    move(backup, old, ticket).exitsWith(0);
    refusesToSign(old);
    recover(old).isRefused(ExitCode.SAFETY_STOP, "");
    isRefused(backup, old, ExitCode.SAFETY_STOP);
    Path other = directory.resolve("other");
    move(directory.resolve("second"), old, ticket(other)).isRefused(ExitCode.SAFETY_STOP, "");
    move(directory.resolve("again"), old, ticket).exitsWith(0);

    restore(backup, other).exitsWith(0);
    assertThat(isHeld(other)).isTrue();
    restore(backup, fresh).exitsWith(0);
    assertThat(isHeld(fresh)).isFalse();
    assertThat(new PendingEvents(new FileDisk(), new HomeLayout(fresh)).readAll())
        .hasExactlyElementsOfTypes(HomeEvent.Moved.class);
    assertThat(states(fresh)).isEqualTo(states(old));

    Path back = directory.resolve("back");
    move(back, fresh, ticket(old)).exitsWith(0);
    restore(back, old).exitsWith(0);
    assertThat(List.of(isHeld(old), isHeld(fresh))).containsExactly(false, true);
    isRefused(backup, fresh, ExitCode.SAFETY_STOP);
    restore(back, old).exitsWith(0);
    assertThat(isHeld(old)).isTrue();
  }

  @Test
  void onlyTheHomeThatGoesOnSigningGetsTheKeptOrders() throws IOException {
    Files.writeString(new HomeLayout(old).orders(), "before the move");
    Path ordinary = directory.resolve("ordinary");
    cli.type("backup create %s --home %s", ordinary, old).exitsWith(0);
    assertThat(new HomeLayout(ordinary.resolve("home")).orders()).doesNotExist();
    move(backup, old, ticket(fresh)).exitsWith(0);
    Path other = directory.resolve("other");
    restore(backup, other).exitsWith(0);
    assertThat(new HomeLayout(other).orders()).doesNotExist();
    restore(backup, fresh).exitsWith(0);
    assertThat(new HomeLayout(fresh).orders()).hasContent("before the move");

    Files.writeString(new HomeLayout(fresh).orders(), "after the move");
    Path back = directory.resolve("back");
    move(back, fresh, ticket(old)).exitsWith(0);
    restore(back, old).exitsWith(0);
    assertThat(new HomeLayout(old).orders()).hasContent("after the move");
  }

  /** The orders may have been given up since, and paid with another nonce. */
  @Test
  void aMoveBackDoesNotReviveTheOrdersOfTheRetiredHome() throws IOException {
    Files.writeString(new HomeLayout(old).orders(), "before the move");
    move(backup, old, ticket(directory.resolve("lost"))).exitsWith(0);
    restore(backup, fresh).exitsWith(0);
    Directories.copy(old.resolve("keys"), fresh.resolve("keys"));
    recover(fresh).exitsWith(0);

    Path back = directory.resolve("back");
    move(back, fresh, ticket(old)).exitsWith(0);
    restore(back, old).exitsWith(0);
    assertThat(isHeld(old)).isFalse();
    assertThat(new HomeLayout(old).orders()).doesNotExist();
  }

  @Test
  void aMoveThatIsRestoredLateOrOverLaterSignaturesIsAnOrdinaryBackup() throws IOException {
    Directories.copy(old, fresh);
    move(backup, old, ticket(fresh)).exitsWith(0);
    Path late = directory.resolve("late");
    Directories.copy(fresh, late);
    restores(new FileDisk(), backup, late, Instant.now().plus(Duration.ofHours(25)));
    assertThat(isHeld(late)).isTrue();
    change(fresh, state -> state.covering(11));
    restore(backup, fresh).exitsWith(0);
    assertThat(isHeld(fresh)).isTrue();
  }

  @Test
  void aMoveKilledAtAnyFileOperationLeavesNoValidBackupBesideAHomeThatSigns() throws IOException {
    var origin =
        new BackupManifest.Origin(
            Instant.now().toString(),
            SoleValidator.NETWORK,
            SignStates.findValidator(new HomeLayout(old)),
            false,
            Optional.of(ticket(fresh)));
    for (int operations = 0; !Files.exists(backup); operations++) {
      Path scratch = Files.createDirectory(directory.resolve("scratch" + operations));
      try {
        new Backup(dyingAfter(operations), new HomeLayout(old), origin, CHECK)
            .writeTo(backup, scratch, false);
      } catch (Killed killed) {
        Path left = scratch.resolve("unfinished");
        if (!isHeld(old)) {
          assertThatThrownBy(() -> StoredBackup.openAndVerify(left))
              .isInstanceOf(OperatorError.class);
        }
      }
    }
    assertThat(isHeld(old)).isTrue();
  }

  /** With keys and a configuration but no signing state, it would sign beside the old home. */
  @Test
  void aHomeThatAwaitsAMoveNeitherSignsNorMovesOn() {
    Directories.copy(old.resolve("config"), fresh.resolve("config"));
    Directories.copy(old.resolve("keys"), fresh.resolve("keys"));
    String ticket = ticket(fresh);
    refusesToSign(fresh);
    move(backup, fresh, ticket).isRefused(ExitCode.SAFETY_STOP, "");
    assertThat(SigningHold.of(new HomeLayout(fresh)).retiredMarker().isSet()).isFalse();
  }
}
