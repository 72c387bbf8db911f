package org.alphadelta.backup;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.Finding;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.HomeLock;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.signing.SigningHold;
import org.alphadelta.store.signing.SigningOrigin;

/**
 * Creates a backup: it copies the home to a scratch directory, checks the copy, and packs it. An
 * ordinary backup neither locks nor changes the home.
 *
 * <p>The backup for a move retires the home. The archive gets its seal only after that, so no crash
 * leaves both a home that can sign and an archive that lets another home sign.
 *
 * @param disk makes the writes whose order matters for safety
 */
public record Backup(Disk disk, HomeLayout home, BackupManifest.Origin origin, HomeCheck check) {
  private static final int ATTEMPTS = 8;

  /** Gives the node time to journal what the last copy has missed. */
  private static final Duration PAUSE = Duration.ofMillis(250);

  /**
   * Fails if this validator cannot move with a ticket. A retired home may repeat its own move. The
   * caller must hold the home's lock from here until the backup is complete.
   */
  public void requireMovable() {
    SigningHold hold = new SigningHold(disk, home);
    if (origin.clustered()) {
      throw OperatorError.usage(
          home.home() + " belongs to a clustered validator. Add a machine with 'adn cluster add'.");
    }
    if (origin.validator().isEmpty()) {
      throw OperatorError.usage(home.home() + " has no validator to move. Leave out --move-to.");
    }
    if (origin.remoteSigner()) {
      throw OperatorError.usage(
          "A node with a remote signer needs no ticket. Leave out --move-to, and restore the backup on the new machine.");
    }
    hold.requireNoTicket();
    signingOrigin().require();
    if (!hold.retired().lines().equals(origin.moveTo().stream().toList())) {
      hold.requireNotRetired();
    }
  }

  /**
   * Writes the backup to a new file.
   *
   * @param scratch an empty directory on the file's volume
   * @throws OperatorError with exit code 3 if the home is damaged, or 12 if the volume is too full
   */
  public BackupManifest writeTo(Path file, Path scratch) throws IOException {
    HomeLayout copy = new HomeLayout(scratch.resolve("home"));
    Path packed = scratch.resolve("unfinished.zip");
    Room room = new Room().add(packed, 0);
    try {
      cut(copy);
      BackupManifest manifest = ArchiveWriter.write(packed, copy, origin);
      origin.moveTo().ifPresent(this::retire);
      ArchiveWriter.seal(disk, packed);
      Files.move(packed, file);
      disk.syncDirectory(file.toAbsolutePath().resolveSibling(".").normalize());
      return manifest;
    } catch (IOException | DiskFailure failure) {
      room.explain(failure);
      throw failure;
    }
  }

  /** Fails with exit code 12 unless the volume of {@code file} can hold a copy and an archive. */
  public void requireRoom(Path file) {
    new Room().add(file, 2 * bytes()).require();
  }

  private long bytes() {
    return Contents.of(home.home()).stream()
        .mapToLong(path -> home.home().resolve(path).toFile().length())
        .sum();
  }

  private SigningOrigin signingOrigin() {
    return new SigningOrigin(new FileDisk(), home, origin.validator().orElseThrow());
  }

  private void retire(String ticket) {
    new SigningHold(disk, home).retired().set(List.of(ticket));
  }

  /** Copies until the check passes, or repeats its findings, which rules out a race. */
  private void cut(HomeLayout copy) throws IOException {
    if (origin.moveTo().isPresent()) {
      signingOrigin()
          .copyTo(copy); // suspended, so that a copy that is unpacked by hand does not start
    }
    HomeCut cut = new HomeCut(home, copy, origin);
    List<Finding> findings = attempt(cut);
    List<Finding> before = List.of();
    for (int made = 1; made < ATTEMPTS && !isSettled(findings, before); made++) {
      Uninterruptibles.sleepUninterruptibly(PAUSE);
      before = findings;
      findings = attempt(cut);
    }
    if (!findings.stream().allMatch(HomeCheck::isDoubt)) {
      Finding first = findings.getFirst();
      boolean inCopy = first.file().filter(file -> file.startsWith(copy.home())).isPresent();
      throw OperatorError.no(
          lenientFormat(
              "No backup was made, because %s fails its check (%s). Run 'adn journal verify'.",
              home.home(), HomeCheck.sentence(first, inCopy ? copy : home)));
    }
  }

  /** A problem may last while the node is between two steps, so only a doubt settles early. */
  private boolean isSettled(List<Finding> findings, List<Finding> before) {
    return findings.isEmpty()
        || (findings.equals(before)
            && (findings.stream().allMatch(HomeCheck::isDoubt)
                || origin.moveTo().isPresent()
                || HomeLock.heldBy(home).isEmpty()));
  }

  private List<Finding> attempt(HomeCut cut) throws IOException {
    try {
      cut.prepare();
      cut.update();
      return check.findings(cut.to(), origin);
    } catch (StoreDamage damage) {
      return List.of(
          Finding.of(Finding.Kind.DAMAGED, damage.file(), damage.offset(), damage.what()));
    }
  }
}
