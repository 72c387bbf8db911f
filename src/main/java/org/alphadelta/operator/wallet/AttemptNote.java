package org.alphadelta.operator.wallet;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.HomeLock;

/**
 * The note of a payment without an idempotency key, from before its first attempt is sent until a
 * command has told the user its result. The same command, typed again, resumes the noted attempt.
 *
 * <p>A note holds the newest attempt as an unsigned transaction in hexadecimal, which {@code adn tx
 * show} takes too. Its name is a hash of what is paid, and its nonce. A command locks its note
 * while it runs, so an equal command at the same time is a payment of its own.
 */
public final class AttemptNote implements AutoCloseable {
  private static final String SUFFIX = ".attempt";
  private static final int MAX_BYTES = 4096;

  private record Held(Path file, HomeLock lock) {}

  /** Empty for a payment that needs no note. */
  private final Optional<NoteFolders> folders;

  private final String prefix;
  private Optional<Held> held = Optional.empty();
  private Optional<Transaction> noted = Optional.empty();

  private AttemptNote(Optional<NoteFolders> folders, String prefix) {
    this.folders = folders;
    this.prefix = prefix;
  }

  /** Returns the note of a payment that is safe to repeat by itself. It writes nothing. */
  public static AttemptNote none() {
    return new AttemptNote(Optional.empty(), "");
  }

  /** Returns the note of a payment. It is no file until it takes or records an attempt. */
  public static AttemptNote of(NoteFolders folders, PaymentOrder order, TransferPublic terms) {
    Hash what =
        Sha256.tagged(
            "adn/attempt-note",
            Bytes.utf8(order.chain() + " " + order.recipient().network()),
            Receipt.hashRecipientAmountAndMemo(terms).bytes());
    return new AttemptNote(Optional.of(folders), what.hex().substring(0, 32) + "-");
  }

  boolean isKept() {
    return folders.isPresent();
  }

  /**
   * Takes over an open attempt of an equal payment that passes a test, and whose command no longer
   * runs. Only such a note is locked, because a lock makes others pass it by.
   */
  Optional<Transaction> tryResume(Predicate<Transaction> isSamePayment) throws IOException {
    if (folders.isEmpty()) {
      return Optional.empty();
    }
    for (Path file : folders.get().listNotes(prefix + "*" + SUFFIX)) {
      if (read(file).filter(isSamePayment).isPresent()
          && tryLock(file) instanceof HomeLock.Taken(HomeLock lock)) {
        held = Optional.of(new Held(file, lock));
        noted = read(file); // Its command may have gone on, or finished, before it let go.
        if (noted.isPresent()) {
          return noted;
        }
        finish();
      }
    }
    return Optional.empty();
  }

  /** Returns the file of a resumed or recorded attempt. */
  Path file() {
    return held.orElseThrow().file();
  }

  /** Durably notes an attempt that is about to be sent. */
  void record(Transaction attempt) {
    if (folders.isEmpty() || noted.equals(Optional.of(attempt))) {
      return;
    }
    if (held.isEmpty()) {
      held = Optional.of(createLock(folders.get(), attempt));
    }
    AtomicFile.ownerOnly(file()).replace(Bytes.utf8(attempt.canonical().hex() + "\n"));
    noted = Optional.of(attempt);
  }

  private Held createLock(NoteFolders in, Transaction attempt) {
    try {
      String name = prefix + nonceOf(attempt).hex();
      Path file = in.createFolder().resolve(name + SUFFIX);
      return switch (tryLock(file)) {
        case HomeLock.Taken(HomeLock lock) -> new Held(file, lock);
        case HomeLock.InUse use -> throw OperatorError.of(ExitCode.SAFETY_STOP, use);
      };
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Deletes the note, because the user knows the result, or nothing was signed. */
  public void finish() {
    held.ifPresent(note -> delete(note.file()));
    noted = Optional.empty();
    close();
  }

  /** Leaves an unfinished note to the next command. */
  @Override
  public void close() {
    held.ifPresent(note -> note.lock().close());
    held = Optional.empty();
  }

  /**
   * Deletes the note of a payment whose proven result the user has seen. A payment has failed only
   * if its newest attempt has.
   */
  public static void finishProven(NoteFolders folders, TransactionReport report)
      throws IOException {
    Optional<Transaction> shown = report.content().filter(one -> !nonceOf(one).isEmpty());
    if (shown.isEmpty() || !report.isProven()) {
      return;
    }
    for (Path file : folders.listNotes("*-" + nonceOf(shown.get()).hex() + SUFFIX)) {
      Predicate<Transaction> isSettled =
          newest ->
              report.exitCode() == ExitCode.DONE
                  ? newest.sender().equals(shown.get().sender())
                      && OutcomeProver.isSamePayment(newest, shown.get())
                  : newest.equals(shown.get());
      if (read(file).filter(isSettled).isPresent()) {
        delete(file);
      }
    }
  }

  private static Bytes nonceOf(Transaction attempt) {
    return attempt.payload() instanceof TransferPublic transfer ? transfer.nonce() : Bytes.EMPTY;
  }

  /** Returns empty if the note is gone. A damaged one may stand for a payment, so that fails. */
  private static Optional<Transaction> read(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      Bytes content = Bytes.ofHex(Bytes.of(in.readNBytes(MAX_BYTES)).utf8().strip());
      return Optional.of(
          Transaction.CODEC.decode(content).orThrow(why -> new IllegalArgumentException()));
    } catch (NoSuchFileException finished) {
      return Optional.empty();
    } catch (IllegalArgumentException damaged) {
      throw OperatorError.cannotTell(
          file
              + " is damaged. It notes an equal payment that may have been made. Check 'adn account history', and then delete the file.");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static HomeLock.Outcome tryLock(Path note) {
    return HomeLock.tryAcquire(AtomicFile.parentOf(note), lockFileOf(note));
  }

  private static Path lockFileOf(Path note) {
    return note.resolveSibling(note.getFileName() + ".lock");
  }

  /** A note that came back after a power cut would swallow the next equal payment. */
  private static void delete(Path note) {
    try {
      Files.deleteIfExists(note);
      Files.deleteIfExists(lockFileOf(note));
      SyncedFiles.syncParentDirectory(note);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
