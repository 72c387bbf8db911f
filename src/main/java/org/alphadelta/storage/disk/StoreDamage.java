package org.alphadelta.storage.disk;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.UnsafeState;

/**
 * Reports that a file in the node's home is corrupt and cannot be restored automatically. The node
 * then stops with exit code 10. Damaged cache files do not cause this exception, because the node
 * can fetch their content again.
 */
public final class StoreDamage extends UnsafeState {
  private final transient Path file;
  private final long offset;
  private final String what;

  public StoreDamage(Path file, long offset, String what) {
    super(file + " at byte " + offset + ": " + what);
    this.file = file;
    this.offset = offset;
    this.what = what;
  }

  /**
   * Converts a failed read, such as an I/O error or a directory in place of a file, to a {@link
   * StoreDamage}.
   *
   * @throws DiskFailure if the system has refused to open the file, as for lack of permission or
   *     descriptors
   */
  public static StoreDamage of(DiskFailure failure) {
    if (failure.isRefusedOpening()) {
      throw failure;
    }
    return new StoreDamage(failure.file(), 0, "the file cannot be read: " + failure.reason());
  }

  /**
   * Runs a check, and returns the damage that it throws. A failed read counts as in {@link #of}.
   */
  public static Optional<StoreDamage> findIn(Runnable check) {
    return readOr(
        () -> {
          check.run();
          return Optional.empty();
        },
        Optional::of);
  }

  /** Like {@link #findIn}, for a read whose result {@code ifDamaged} replaces. */
  public static <T> T readOr(Supplier<T> reading, Function<StoreDamage, T> ifDamaged) {
    try {
      return reading.get();
    } catch (StoreDamage damage) {
      return ifDamaged.apply(damage);
    } catch (DiskFailure failure) {
      return ifDamaged.apply(of(failure));
    }
  }

  @Override
  public PublicText kind() {
    return PublicText.of("a file of the home is damaged");
  }

  /** Returns this damage with more text at the end of its message. */
  public StoreDamage withAdvice(String ending) {
    return new StoreDamage(file, offset, what + ending);
  }

  public Path file() {
    return file;
  }

  public long offset() {
    return offset;
  }

  /** Returns the message without the file and offset. */
  public String what() {
    return what;
  }
}
