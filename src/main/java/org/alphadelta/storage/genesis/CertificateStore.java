package org.alphadelta.storage.genesis;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * The directory {@code signing/certificates}, which holds every upgrade certificate (proof of an
 * approved upgrade) that this node has accepted. Each file is named by the chain that was upgraded
 * and the block that approved the upgrade. Files are never deleted. Callers must verify a
 * certificate before storing it.
 *
 * <p>A stored certificate may have been ruled out since. Only {@code Trust} says which ones count.
 */
public final class CertificateStore {
  public static final int MAX_FILE_BYTES = UpgradeCertificate.MAX_BYTES + CheckedFile.HEADER;

  public static final String SUFFIX = ".certificate";

  /**
   * The lock for writes, because the genesis store and the upgrade actor may store the same
   * certificate from different threads.
   */
  private static final Object ONE_WRITER = new Object();

  private final Disk disk;
  private final Path directory;

  public CertificateStore(Disk disk, HomeLayout home) {
    this(disk, home.certificates());
  }

  private CertificateStore(Disk disk, Path directory) {
    this.disk = disk;
    this.directory = directory;
  }

  /** Returns the store of the certificates that are only evidence. A node never reads them. */
  public static CertificateStore ofEvidence(Disk disk, HomeLayout home) {
    return new CertificateStore(disk, home.rivalCertificates());
  }

  /**
   * Stores an upgrade certificate durably. Does nothing if a certificate for the same block is
   * already stored, even one with different signers. The block does not name the source Delta, so a
   * certificate with another one replaces it.
   */
  public void save(UpgradeCertificate certificate) {
    Path path = path(certificate);
    synchronized (ONE_WRITER) {
      if (!disk.exists(path)
          || !UpgradeCertificates.source(read(path))
              .equals(UpgradeCertificates.source(certificate))) {
        file(path).replace(certificate.canonical());
      }
    }
  }

  /** Returns the path for a certificate, whether or not the file exists. */
  public Path path(UpgradeCertificate certificate) {
    return directory.resolve(
        certificate.source().hash().hex() + "-" + certificate.activation().hash().hex() + SUFFIX);
  }

  /**
   * Returns all stored upgrade certificates, sorted by the chain that was upgraded and then by the
   * block that approved the upgrade.
   *
   * @throws StoreDamage if a file is damaged
   */
  public List<UpgradeCertificate> readAll() {
    return disk.list(directory).stream()
        .filter(name -> name.endsWith(SUFFIX))
        .map(name -> read(directory.resolve(name)))
        .toList();
  }

  /**
   * Extracts the certificate from the bytes of a certificate file, or returns empty if they are
   * damaged.
   */
  public static Optional<Bytes> extractCertificateBytes(Bytes file) {
    return CheckedFile.verifyAndStripHeader(file);
  }

  private UpgradeCertificate read(Path path) {
    return file(path)
        .readOrThrow(UpgradeCertificate.CODEC)
        .orElseThrow(() -> new DiskFailure("read", path, "no such file"));
  }

  private CheckedFile file(Path path) {
    return new CheckedFile(disk, path, UpgradeCertificate.MAX_BYTES);
  }
}
