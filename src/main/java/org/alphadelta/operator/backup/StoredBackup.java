package org.alphadelta.operator.backup;

import com.google.common.io.MoreFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.conversion.Conversion;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.Room;
import org.alphadelta.storage.disk.StoreDamage;
import tools.jackson.databind.JsonNode;

/**
 * The directory of a backup. It holds a {@link BackupManifest}, the {@code SHA256SUMS} and, in the
 * folder {@code home}, the files that they list. Other files are ignored. The hashes reveal damage.
 * They are not signed, so they do not reveal a forgery. This class never changes the directory.
 */
public final class StoredBackup {
  static final String HOME = "home";

  /** A manifest grows only with upgrades. This is enough for 50,000 of them. */
  private static final int MAX_MANIFEST_BYTES = 16 << 20;

  private final Path directory;
  private final BackupManifest manifest;

  private StoredBackup(Path directory, BackupManifest manifest) {
    this.directory = directory;
    this.manifest = manifest;
  }

  /**
   * Opens a backup, and verifies the paths and hashes of all its files.
   *
   * @throws OperatorError with exit code 3 if it is damaged, incomplete or not a backup, or 11 if
   *     another version has written it
   */
  public static StoredBackup openAndVerify(Path directory) throws IOException {
    StoredBackup backup = new StoredBackup(directory, readManifest(directory));
    backup.forEach(entry -> backup.readVerified(entry, piece -> {}));
    return backup;
  }

  /** Returns the SHA-256 that a backup lists for each of its files, and reads none of them. */
  static Map<Path, Hash> readListedHashes(Path directory) throws IOException {
    Map<Path, Hash> hashes = new HashMap<>();
    HomeLayout home = new HomeLayout(directory.resolve(HOME));
    new StoredBackup(directory, readManifest(directory))
        .forEach(entry -> hashes.put(home.root().resolve(entry.path()), entry.sha256()));
    return hashes;
  }

  /** Returns the directory's name. Its path would tell the journal's readers about this machine. */
  String name() {
    return String.valueOf(directory.toAbsolutePath().normalize().getFileName());
  }

  /** Reads and verifies only the manifest. It fails like {@link #openAndVerify}. */
  static BackupManifest readManifest(Path directory) throws IOException {
    if (!FileStatus.exists(directory)) {
      throw new NoSuchFileException(directory.toString());
    }
    if (!FileStatus.isDirectory(directory)) {
      throw OperatorError.usage(
          directory
              + " is a file, but a backup is a directory. If you packed it, unpack it first.");
    }
    Bytes content =
        Bytes.of(
            MoreFiles.asByteSource(requireFile(directory, BackupManifest.NAME))
                .slice(0, MAX_MANIFEST_BYTES)
                .read());
    try (BufferedReader lines = openChecksums(directory)) {
      if (!Checksums.verifyManifestLine(lines, Sha256.plain(content))) {
        throw invalidBackupError(directory, BackupManifest.NAME + " does not match its hash");
      }
      JsonNode json = Json.parse(content.utf8());
      int format = json.path("format").asInt(0);
      if (format > 0) {
        FormatFile.requireReadable(directory, format);
      }
      if (json.path("origin").path("clustered").asBoolean(false)) {
        throw FormatFile.databaseClusterError(directory, "it is the backup of such a machine");
      }
      return Json.read(json, BackupManifest.class);
    } catch (IllegalArgumentException e) {
      throw invalidBackupError(directory, "its manifest is malformed");
    }
  }

  private static BufferedReader openChecksums(Path directory) throws IOException {
    return Files.newBufferedReader(
        requireFile(directory, Checksums.NAME), StandardCharsets.ISO_8859_1);
  }

  private static Path requireFile(Path directory, String path) {
    if (!FileStatus.isRegularFile(directory.resolve(path))) {
      throw invalidBackupError(directory, path + " is missing");
    }
    return directory.resolve(path);
  }

  public BackupManifest manifest() {
    return manifest;
  }

  /** Returns the free bytes that converting the restored home and its archive needs. */
  long measureBytesToConvert() {
    HomeLayout home = new HomeLayout(directory.resolve(HOME));
    try {
      return Stream.of(home, home.archive())
          .mapToLong(one -> Conversion.ofHome(new ReadOnlyDisk(), one).measureBytesToWrite())
          .sum();
    } catch (StoreDamage damage) {
      throw invalidBackupError(damage.what());
    }
  }

  /** Visits the files in the order of their paths. */
  void forEach(Checksums.Sink<Checksums.Entry> entries) throws IOException {
    try (BufferedReader lines = openChecksums(directory)) {
      lines.readLine();
      Checksums.read(lines, manifest.files(), entries);
    } catch (IllegalArgumentException e) {
      throw invalidBackupError(String.valueOf(e.getMessage()));
    }
  }

  Path file(Checksums.Entry entry) {
    return requireFile(directory, HOME + "/" + entry.path());
  }

  /** Passes a file's content on in pieces, and verifies it at the end. */
  void readVerified(Checksums.Entry entry, Checksums.Sink<Bytes> pieces) throws IOException {
    if (!Checksums.hashFile(file(entry), pieces).equals(entry.sha256())) {
      throw invalidBackupError(HOME + "/" + entry.path() + " does not match its hash");
    }
  }

  /** Copies one file to a path that does not exist yet. Its content is durable on return. */
  void extract(Checksums.Entry entry, Disk disk, Path to) throws IOException {
    disk.mkdirs(to.resolveSibling(".").normalize());
    try (DiskFile written = disk.create(to)) {
      readVerified(entry, written::append);
      written.sync();
    }
  }

  /** Copies the files whose paths pass a test into an empty directory. */
  void extract(Predicate<String> wanted, HomeLayout to) throws IOException {
    forEach(
        entry -> {
          if (wanted.test(entry.path())) {
            extract(entry, new FileDisk(), to.root().resolve(entry.path()));
          }
        });
  }

  /**
   * Checks the backup like a home. The check may repair files, so it runs on a copy. That copy
   * needs little room, because it has symbolic links in place of the files that never change.
   *
   * @param scratch an empty directory
   * @return what could not be checked, such as events about blocks that the node had pruned
   * @throws OperatorError with exit code 3 if the check fails, 11 if only a newer version can start
   *     from it, or 12 if the directory is full
   */
  public List<String> checkOnScratchCopy(Path scratch, HomeCheck check) throws IOException {
    HomeLayout copy = createScratchCopy(path -> true, scratch);
    List<Finding> findings = check.repairAndCheck(copy, manifest.origin(), file -> false);
    if (!findings.stream().allMatch(HomeCheck::isInconclusive)) {
      throw invalidBackupError(HomeCheck.describeFinding(findings.getFirst(), copy));
    }
    check.requireKnownJournalEventTypes(copy, directory);
    requireValidCommitSignatures(copy);
    return findings.stream().map(finding -> HomeCheck.describeFinding(finding, copy)).toList();
  }

  /**
   * Verifies that each chain's signatures lead from its genesis to its newest block, because a node
   * takes the blocks in its home as final. Only a pin file can vouch for that genesis.
   *
   * @param scratch an empty directory
   * @throws OperatorError with exit code 3 if they do not, or 12 if the directory is full
   */
  public void requireValidCommitSignatures(Path scratch) throws IOException {
    requireValidCommitSignatures(
        createScratchCopy(path -> path.matches("(archive/)?chains/.*"), scratch));
  }

  private void requireValidCommitSignatures(HomeLayout copy) {
    try {
      for (HomeView view : List.of(new HomeView(copy), new HomeView(copy.archive()))) {
        for (GenesisPair pair : view.readPairs()) {
          for (ChainKind kind : ChainKind.values()) {
            Optional<Rejection> forged =
                view.checkHeadCertifiedFromGenesis(pair, kind, Ed25519.verifier());
            if (forged.isPresent()) {
              throw invalidBackupError(
                  "its " + pair.id().chain(kind) + " is forged (" + forged.get().sentence() + ")");
            }
          }
        }
      }
    } catch (StoreDamage damage) {
      throw invalidBackupError(damage.what());
    }
  }

  /** Copies the listed files that pass a test. Those that never change become symbolic links. */
  private HomeLayout createScratchCopy(Predicate<String> wanted, Path scratch) throws IOException {
    HomeLayout copy = new HomeLayout(scratch);
    forEach(
        entry -> {
          Path path = copy.root().resolve(entry.path());
          if (!wanted.test(entry.path())) {
            return;
          }
          if (Contents.isImmutable(entry.path())) {
            Files.createDirectories(path.resolveSibling(".").normalize());
            Files.createSymbolicLink(path, file(entry).toAbsolutePath());
          } else {
            new Room().addRequiredSpace(path, Files.size(file(entry))).requireFreeSpace();
            extract(entry, new FileDisk(), path);
          }
        });
    return copy;
  }

  OperatorError invalidBackupError(String why) {
    return invalidBackupError(directory, why);
  }

  private static OperatorError invalidBackupError(Path directory, String why) {
    return OperatorError.no(directory + " is not a usable backup: " + why + ". Use another copy.");
  }
}
