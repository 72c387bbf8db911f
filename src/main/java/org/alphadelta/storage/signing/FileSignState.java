package org.alphadelta.storage.signing;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SignState;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.FailureLatch;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.SlotFile;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Stores the last consensus message that a validator signed on one chain, to prevent double
 * signing. All its keys share one file, which is named after its identity. The {@link SlotFile}
 * {@code signing/<genesis>-<validator>.state} is created once and never deleted. A record is
 * durable before {@link #store} returns, and is never replaced by one for an earlier height, round
 * or step. {@link SignRecord#checkSigning} decides what may be signed.
 */
public final class FileSignState implements SignState {
  private static final int SLOT_BYTES = 4096;

  /** The slot size to which the file of a remote signer grows once its record spans sectors. */
  private static final int LARGE_SLOT_BYTES = SlotFile.LARGE_SLOT_BYTES;

  private final Disk disk;
  private final Path path;
  private final ChainId chain;
  private final ValidatorId validator;
  private final FailureLatch use;
  private Optional<SlotFile> slots = Optional.empty();
  private Optional<SignRecord> stored = Optional.empty();

  public FileSignState(Disk disk, HomeLayout home, ChainId chain, ValidatorId validator) {
    this.disk = disk;
    this.path = home.signState(chain, validator);
    this.chain = chain;
    this.validator = validator;
    this.use = new FailureLatch(path);
  }

  /**
   * Creates or replaces the file of a stopped node, atomically and durably. Unlike {@link #store},
   * this may drop the last signature at an unchanged watermark. The caller must not lower it.
   */
  public static void overwrite(Disk disk, HomeLayout home, SignRecord record) {
    Path file = home.signState(record.chain(), record.validator());
    Bytes content = record.canonical();
    SlotFile.overwrite(disk, file, slotBytes(content), content);
  }

  public Path path() {
    return path;
  }

  @Override
  public Optional<SignRecord> load() throws IOException {
    Optional<SlotFile> open = use.call(() -> open());
    return open.isEmpty() ? Optional.empty() : Optional.of(use.call(() -> read(open.get())));
  }

  @Override
  public void store(SignRecord record) throws IOException {
    SlotFile open =
        use.call(() -> open())
            .orElseThrow(
                () ->
                    new IOException(
                        path
                            + " is missing, and signing without it could cause double signing; see "
                            + "docs/monitoring/damage.md"));
    requireNotBackwards(use.call(() -> stored.orElseGet(() -> read(open))), record);
    stored = Optional.of(use.call(() -> write(open, record)));
  }

  private SignRecord write(SlotFile open, SignRecord record) {
    Bytes content = record.canonical();
    if (slotBytes(content) > open.slotBytes()) {
      close();
      SlotFile.overwrite(disk, path, LARGE_SLOT_BYTES, content);
    } else {
      open.replace(content);
    }
    return record;
  }

  private static int slotBytes(Bytes content) {
    return content.length() <= SlotFile.ONE_SECTOR_BYTES ? SLOT_BYTES : LARGE_SLOT_BYTES;
  }

  private static int slotBytes(DiskFile file) {
    return file.size() == 2L * LARGE_SLOT_BYTES ? LARGE_SLOT_BYTES : SLOT_BYTES;
  }

  @Override
  public void close() {
    slots.ifPresent(SlotFile::close);
    stored = Optional.empty();
    slots = Optional.empty();
  }

  static Optional<SlotFile> open(Disk disk, Path path) {
    return SlotFile.open(disk, path, FileSignState::slotBytes);
  }

  private Optional<SlotFile> open() {
    if (slots.isEmpty()) {
      slots = open(disk, path);
      slots.ifPresent(SlotFile::rewrite);
    }
    return slots;
  }

  private SignRecord read(SlotFile open) {
    SignRecord record =
        SignRecord.CODEC
            .decode(open.current())
            .orThrow(why -> new StoreDamage(path, 0, why.sentence()));
    if (!record.chain().equals(chain) || !record.validator().equals(validator)) {
      throw new StoreDamage(
          path,
          0,
          lenientFormat(
              "found the signing state of %s and validator %s, expected %s and validator %s",
              record.chain(), record.validator().brief(), chain, validator.brief()));
    }
    return record;
  }

  private static void requireNotBackwards(SignRecord before, SignRecord after) {
    int order = after.watermark().compareTo(before.watermark());
    boolean markFalls =
        before.lastHeight().isPresent()
            && after.lastHeight().filter(h -> h <= before.lastHeight().get()).isEmpty();
    boolean otherContent = order == 0 && !after.last().equals(before.last());
    if (order < 0 || markFalls || otherContent) {
      throw new UnsafeState(
          "a signing state must not move backwards: cannot store " + after + " over " + before);
    }
  }
}
