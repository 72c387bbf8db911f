package org.alphadelta.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.MoreFiles;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.inspect.read.Finding;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFile;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.FormatFile;
import org.alphadelta.store.disk.HomeLayout;

/**
 * A backup file whose seal, paths and hashes have been verified. The hashes reveal damage. They are
 * not signed, so they do not reveal a forgery.
 */
public final class BackupArchive implements AutoCloseable {
  private static final int MAX_MANIFEST_BYTES = 64 << 20;

  private final Path file;
  private final ZipFile zip;
  private final BackupManifest manifest;

  private BackupArchive(Path file, ZipFile zip) throws IOException {
    this.file = file;
    this.zip = zip;
    this.manifest = readManifest(file, zip);
  }

  /**
   * Opens and verifies a backup. This writes nothing.
   *
   * @throws OperatorError with exit code 3 if the file is damaged, incomplete or not a backup
   */
  public static BackupArchive open(Path file) throws IOException {
    requireSealed(file);
    ZipFile zip;
    try {
      zip = new ZipFile(file.toFile());
    } catch (ZipException e) {
      throw invalid(file, "it is not a ZIP file");
    }
    try {
      BackupArchive archive = new BackupArchive(file, zip);
      archive.requireListed();
      for (BackupManifest.Entry entry : archive.manifest.files()) {
        archive.read(entry, piece -> {});
      }
      return archive;
    } catch (IOException | RuntimeException e) {
      zip.close();
      throw e;
    }
  }

  public BackupManifest manifest() {
    return manifest;
  }

  private static void requireSealed(Path file) throws IOException {
    if (Files.isDirectory(file)) {
      throw OperatorError.usage(file + " is a directory. Name the file of a backup.");
    }
    long from = Math.max(0, Files.size(file) - ArchiveWriter.SEAL_BYTES);
    byte[] seal = MoreFiles.asByteSource(file).slice(from, ArchiveWriter.SEAL_BYTES).read();
    if (!Bytes.of(seal).equals(ArchiveWriter.expectedSeal(file))) {
      throw invalid(file, "it is damaged, incomplete or another kind of file");
    }
  }

  private static BackupManifest readManifest(Path file, ZipFile zip) throws IOException {
    ZipEntry entry = zip.getEntry(BackupManifest.NAME);
    if (entry == null) {
      throw invalid(file, "it has no manifest");
    }
    try (InputStream in = zip.getInputStream(entry)) {
      JsonNode json = Json.parse(Bytes.of(in.readNBytes(MAX_MANIFEST_BYTES)).utf8());
      int format = json.path("format").asInt();
      if (format > 0) {
        FormatFile.requireCurrent(file, format);
      }
      return Json.read(json, BackupManifest.class);
    } catch (IllegalArgumentException | ZipException | EOFException e) {
      throw invalid(file, "its manifest is malformed");
    }
  }

  private void requireListed() {
    Set<String> listed = new HashSet<>(Set.of(BackupManifest.NAME));
    for (BackupManifest.Entry entry : manifest.files()) {
      if (!Contents.allows(entry.path()) || !listed.add(entry.path())) {
        throw invalid(file, "it must not hold the path '" + entry.path() + "'");
      }
    }
    if (zip.size() != listed.size()
        || !zip.stream().map(ZipEntry::getName).collect(Collectors.toSet()).equals(listed)) {
      throw invalid(file, "its files differ from those in its manifest");
    }
    if (!listed.contains(Contents.CONFIGURATION)) {
      throw invalid(file, "it has no configuration");
    }
  }

  /** Passes a file's content on in pieces, and verifies it at the end. */
  private void read(BackupManifest.Entry entry, ArchiveWriter.Sink pieces) throws IOException {
    try (InputStream in = zip.getInputStream(zip.getEntry(entry.path()))) {
      Hash hash = ArchiveWriter.transfer(in, entry.size(), pieces);
      if (in.read() >= 0 || !hash.equals(entry.sha256())) {
        throw invalid(file, entry.path() + " does not match its hash");
      }
    } catch (ZipException | EOFException e) {
      throw invalid(file, entry.path() + " cannot be unpacked");
    }
  }

  /** Writes one file to a path that does not exist yet. Its content is durable on return. */
  void extract(BackupManifest.Entry entry, Disk disk, Path to) throws IOException {
    disk.mkdirs(to.resolveSibling(".").normalize());
    try (DiskFile written = disk.create(to)) {
      read(entry, written::append);
      written.sync();
    }
  }

  /** Writes the files whose paths pass a test into an empty directory. */
  void extract(Predicate<String> wanted, HomeLayout to) throws IOException {
    for (BackupManifest.Entry entry : manifest.files()) {
      if (wanted.test(entry.path())) {
        extract(entry, new FileDisk(), to.home().resolve(entry.path()));
      }
    }
  }

  /**
   * Unpacks the backup into an empty directory and checks it there like a home.
   *
   * @return what could not be checked, such as events about blocks that the node had pruned
   * @throws OperatorError with exit code 3 if the check fails, or 12 if the directory is too small
   */
  public List<String> rehearse(Path directory, HomeCheck check) throws IOException {
    HomeLayout copy = new HomeLayout(directory);
    new Room().add(copy.chains(), manifest.bytes()).require();
    extract(path -> true, copy);
    List<Finding> findings = check.findings(copy, manifest.origin());
    if (!findings.stream().allMatch(HomeCheck::isDoubt)) {
      throw invalid(HomeCheck.sentence(findings.getFirst(), copy));
    }
    return findings.stream().map(finding -> HomeCheck.sentence(finding, copy)).toList();
  }

  OperatorError invalid(String why) {
    return invalid(file, why);
  }

  private static OperatorError invalid(Path file, String why) {
    return OperatorError.no(file + " is not a usable backup: " + why + ". Use another copy.");
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
