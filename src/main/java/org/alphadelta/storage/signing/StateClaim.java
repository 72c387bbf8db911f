package org.alphadelta.storage.signing;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.LongStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Tells a signing state in files from its copies. The caller holds the directory's lock, unless it
 * only reads.
 *
 * <p>At its start, every minute and at its stop, a signer creates two empty <i>witnesses</i> with a
 * new number, one in the directory and one in its {@code signing/}. The file {@code signing/claim}
 * records what a copy of them cannot keep. One genuine witness is enough, so either folder may move
 * to another disk. Old witnesses are deleted, so that copying <i>over</i> the directory has to
 * create them anew.
 */
public record StateClaim(Disk disk, HomeLayout home) {
  private static final String WITNESS = "claim-";

  /**
   * After a crash, a copy of the running state that is younger than this may pass for the original.
   */
  static final Duration RENEWAL = Duration.ofMinutes(1);

  /** A hung disk must not prevent the exit. */
  private static final Duration STOP_WAIT = Duration.ofSeconds(5);

  /** Java gives the time of the last change for a birth time that it cannot read. */
  private static final FileTime MODIFIED = FileTime.from(Instant.parse("2000-01-01T00:00:00Z"));

  /**
   * What the file system has chosen for a witness. The device is left out, because a boot may
   * renumber it.
   *
   * @param birth the birth times of the file and of its folder, which no hard link shares; empty if
   *     the file system or Java has none
   */
  @Encoded(name = "signing witness")
  record Witness(@Field(1) String birth, @Field(2) String inode, @Field(3) String changed)
      implements Canonical {
    /** Inodes are reused or unstable, and a new owner changes the file, so these two come last. */
    boolean isSameFileAs(Witness other) {
      return birth.isEmpty() || other.birth.isEmpty()
          ? inode.equals(other.inode) || changed.equals(other.changed)
          : birth.equals(other.birth);
    }
  }

  @Encoded(name = "signing claim")
  record Claim(@Field(1) long number, @Field(2) Witness inRoot, @Field(3) Witness inSigning)
      implements Canonical {
    static final Codec<Claim> CODEC = Codec.of(Claim.class);
  }

  /** Returns whether another directory may have signed later. A state that never ran is no copy. */
  public boolean isCopy() {
    // The last two show a copy from before the first claim, put back or over the directory.
    return read()
            .map(
                claim ->
                    !isGenuine(claim) && read().equals(Optional.of(claim))) // else just renewed
            .orElseGet(() -> listNumbers(home.root()).findAny().isPresent())
        || new FormatFile(home).isOlderThanSigningState(disk);
  }

  /** A later witness in the root shows that the original {@code signing/} has been left behind. */
  private boolean isGenuine(Claim claim) {
    return inspect(home.root().resolve(WITNESS + claim.number()))
            .filter(claim.inRoot()::isSameFileAs)
            .isPresent()
        || (inspect(home.signing().resolve(WITNESS + claim.number()))
                .filter(claim.inSigning()::isSameFileAs)
                .isPresent()
            && listNumbers(home.root()).allMatch(number -> number <= claim.number()));
  }

  /** Returns one line for the operator of a copy. */
  public String describeCopy() {
    return home.root()
        + " is a copy, and the original may have signed since. Run 'adn signer recover'. Only if this copy is the newest and no other will run, use 'adn signer adopt'; see docs/runbooks/restore.md#a-copy-does-not-sign.";
  }

  /** Fails with exit code 10 if this {@link #isCopy}. */
  public void requireOriginal() {
    if (isCopy()) {
      throw OperatorError.safetyStop(describeCopy());
    }
  }

  /** Makes this state the original, and all earlier copies of it recognizable. */
  public void renew() {
    disk.mkdirs(home.signing());
    long number =
        LongStream.concat(listNumbers(home.root()), listNumbers(home.signing())).max().orElse(0)
            + 1;
    Witness inSigning = create(home.signing().resolve(WITNESS + number));
    // Before the record, a later witness in the root would make the state look left behind.
    Path unnamed = home.root().resolve(WITNESS + "new");
    file(disk).replace(new Claim(number, create(unnamed), inSigning).canonical());
    disk.rename(unnamed, home.root().resolve(WITNESS + number));
    disk.syncDirectory(home.root());
    deleteWitnessesIn(home.root(), number);
    deleteWitnessesIn(home.signing(), number);
  }

  /**
   * Claims the state for a signer that starts, and returns what must run after its last signature.
   * Fails with exit code 10 for a copy, and if the process of another directory has this {@code
   * signing/}.
   *
   * @param maySign false for a state that signs no block anyway, and so may run as a copy
   */
  public Runnable take(boolean maySign) {
    disk.mkdirs(home.signing());
    if (!(HomeLock.tryAcquire(home.signing(), home.signing().resolve("claim.lock"))
        instanceof HomeLock.Taken(HomeLock lock))) {
      throw OperatorError.safetyStop(
          "Another process signs with "
              + home.signing()
              + ", to which two directories lead. Stop it, and delete one of them.");
    }
    try {
      if (maySign) {
        requireOriginal();
        renew();
      }
    } catch (RuntimeException refused) {
      lock.close();
      throw refused;
    }
    CountDownLatch stopping = new CountDownLatch(1);
    Thread renewing =
        Thread.ofPlatform()
            .daemon()
            .name("signer-claim")
            .start(
                () -> {
                  try (lock) {
                    boolean isLast;
                    do {
                      isLast = Uninterruptibles.awaitUninterruptibly(stopping, RENEWAL);
                      tryRenewIfOriginal();
                    } while (!isLast);
                  }
                });
    return () -> {
      stopping.countDown();
      Uninterruptibles.joinUninterruptibly(renewing, STOP_WAIT);
    };
  }

  /**
   * Call it whenever the state ends its signing, because {@code rsync} leaves equal witnesses alone
   * when it puts a copy back. The volume may have gone, or be full.
   */
  public void tryRenewIfOriginal() {
    try {
      if (read().filter(this::isGenuine).isPresent()) {
        renew();
      }
    } catch (DiskFailure | StoreDamage failure) {
      LogCode.STORAGE_WRITE_FAILED.log(
          "earlier copies of the signing state stay unnoticed: {}", failure.getMessage());
    }
  }

  /** Forgets the claim of a state that is gone. */
  public void delete() {
    deleteWitnessesIn(home.root(), Long.MAX_VALUE);
    new FileTree(disk, home.signingClaim()).delete();
    deleteWitnessesIn(home.signing(), Long.MAX_VALUE);
  }

  private void deleteWitnessesIn(Path folder, long below) {
    listNumbers(folder)
        .filter(old -> old < below)
        .forEach(old -> new FileTree(disk, folder.resolve(WITNESS + old)).delete());
  }

  private LongStream listNumbers(Path folder) {
    return disk.list(folder, name -> name.matches(WITNESS + "[1-9][0-9]{0,17}")).stream()
        .mapToLong(name -> Digits.toLong(name.substring(WITNESS.length())));
  }

  private Witness create(Path witness) {
    new AtomicFile(disk, witness).replace(Bytes.EMPTY);
    try {
      Files.setLastModifiedTime(witness, MODIFIED);
    } catch (IOException failure) {
      throw new DiskFailure("write", witness, failure);
    }
    return inspect(witness).orElseThrow();
  }

  private static Optional<Witness> inspect(Path witness) {
    try {
      BasicFileAttributes times = Files.readAttributes(witness, BasicFileAttributes.class);
      boolean hasBirth =
          times.creationTime().compareTo(MODIFIED) > 0
              && !times.creationTime().equals(times.lastModifiedTime());
      return Optional.of(
          new Witness(
              hasBirth
                  ? times.creationTime()
                      + " "
                      + Files.getAttribute(AtomicFile.parentOf(witness), "creationTime")
                  : "",
              Files.getAttribute(witness, "unix:ino").toString(),
              Files.getAttribute(witness, "unix:ctime").toString()));
    } catch (NoSuchFileException absent) {
      return Optional.empty();
    } catch (IOException failure) {
      throw new DiskFailure("read", witness, failure);
    }
  }

  private Optional<Claim> read() {
    return file(new ReadOnlyDisk()).readOrThrow(Claim.CODEC);
  }

  private CheckedFile file(Disk on) {
    return new CheckedFile(on, home.signingClaim(), Codec.SMALL_BYTES);
  }
}
