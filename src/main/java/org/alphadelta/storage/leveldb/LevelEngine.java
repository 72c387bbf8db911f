package org.alphadelta.storage.leveldb;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.StoreDamage;
import org.fusesource.leveldbjni.JniDBFactory;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.DBFactory;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.impl.Iq80DBFactory;

/**
 * The LevelDB implementation of this process (docs/design.md#leveldb-engine). It depends only on
 * the platform, never on whether the native library can be loaded. A developer can imitate a
 * platform without that library by setting the system property {@code adn.leveldb.native} to {@code
 * off}. A process never uses both engines, because they ignore each other's locks.
 */
public enum LevelEngine {
  NATIVE,
  JAVA;

  public static final String PROPERTY = "adn.leveldb.native";

  /** How the native engine writes a database. Both engines read the tables of every tuning. */
  public enum Tuning {
    /** For ascending keys, whose tables are never merged. */
    PLAIN(8, CompressionType.NONE),

    /**
     * For a chain's commits and recent records. The buffer is small, because a start and each
     * offline reader go through its log.
     */
    BLOCKS(4, CompressionType.SNAPPY);

    private final int bufferMib;
    private final CompressionType compression;

    Tuning(int bufferMib, CompressionType compression) {
      this.bufferMib = bufferMib;
      this.compression = compression;
    }
  }

  /** The cache holds only blocks that were compressed. The others are read from mapped files. */
  private static final int CACHE_BYTES = 1024 * 1024;

  /** The Java engine's write buffer is small, because it is on the heap. */
  private static final int JAVA_BUFFER_MIB = 4;

  /**
   * The size of a table's blocks. A lookup reads and verifies one block on every level, and most
   * records are far smaller than the default of 4 KB.
   */
  private static final int BLOCK_BYTES = 1024;

  /**
   * The value of LevelDB's {@code maxOpenFiles} option. LevelDB reserves 10 files for itself, which
   * leaves 192 open tables of 2 MB instead of the default of about 1,000. Open tables are
   * memory-mapped. The state of a million accounts fills 60 of them, and is read at random.
   */
  private static final int OPEN_FILES = 202;

  public static LevelEngine current() {
    return "off".equals(System.getProperty(PROPERTY, "on")) || !NativeLibrary.isPlatformSupported()
        ? JAVA
        : NATIVE;
  }

  /**
   * Returns this engine's database factory. It is not kept in a field, because loading the native
   * factory unpacks a library that is not available on every platform.
   */
  private DBFactory factory() {
    return switch (this) {
      case NATIVE -> JniDBFactory.factory;
      case JAVA -> Iq80DBFactory.factory;
    };
  }

  /**
   * Makes this engine ready for use. It may be called again.
   *
   * @throws org.alphadelta.core.OperatorError if the native library cannot be loaded
   */
  public void load() {
    switch (this) {
      case NATIVE -> NativeLibrary.load();
      // iq80 0.12 would map its log a megabyte at a time, and sync only the newest mapping.
      case JAVA -> System.setProperty("leveldb.mmap", "false");
    }
  }

  /**
   * {@linkplain #load Loads} this engine, and makes a closed database safe for it to open. {@link
   * #open} does this itself. Call it before Akka opens the journal.
   *
   * @throws DiskFailure if the directory is locked or cannot be written
   */
  public void loadAndRepair(Path directory) {
    load();
    switch (this) {
      case NATIVE -> TableSizes.repair(directory);
      case JAVA -> FileNumbers.raiseCounterPastExistingFiles(directory);
    }
  }

  /**
   * Opens a database, and creates it if it does not exist. LevelDB rewrites files on every opening.
   */
  public DB open(Path directory) {
    return open(directory, Tuning.PLAIN);
  }

  DB open(Path directory, Tuning tuning) {
    loadAndRepair(directory);
    try {
      try {
        return open(directory, tuning, true);
      } catch (IOException possiblyTorn) {
        if (!LevelDatabase.isCorruption(possiblyTorn)) {
          throw possiblyTorn;
        }
        // Paranoid checks take a torn last batch for corruption. LevelFiles tells the two apart.
        open(directory, tuning, false).close();
        return open(directory, tuning, true);
      }
    } catch (IOException e) {
      throw LevelDatabase.isCorruption(e)
          ? new StoreDamage(directory, 0, String.valueOf(e.getMessage()))
          : new DiskFailure("open LevelDB", directory, e);
    } catch (IllegalStateException failedCheck) {
      throw new UnsafeState(
          "LevelDB in " + directory + ": " + failedCheck.getMessage(), failedCheck);
    }
  }

  /** Only with paranoid checks does the native engine refuse to compact a damaged table. */
  private DB open(Path directory, Tuning tuning, boolean paranoid) throws IOException {
    Options options =
        new Options()
            .createIfMissing(true)
            .verifyChecksums(true)
            .paranoidChecks(paranoid)
            .compressionType(this == NATIVE ? tuning.compression : CompressionType.NONE)
            .cacheSize(CACHE_BYTES)
            .blockSize(BLOCK_BYTES)
            .maxOpenFiles(OPEN_FILES)
            .writeBufferSize((this == NATIVE ? tuning.bufferMib : JAVA_BUFFER_MIB) << 20);
    return factory().open(new File(directory.toString()), options);
  }
}
