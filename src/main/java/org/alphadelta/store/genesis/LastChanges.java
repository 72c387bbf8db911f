package org.alphadelta.store.genesis;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.genesis.LastChange;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.genesis.UpgradeCertificates;
import org.alphadelta.store.disk.CheckedFile;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * The {@link LastChange} of each chain pair in a home. It has its own file, because certificates
 * are judged before the block stores are open. A missing or damaged file is written again when its
 * chain opens.
 */
public record LastChanges(Disk disk, HomeLayout home) {
  /** Stores a change durably, unless the file already holds that change or a later one. */
  public void record(GenesisPairId pair, LastChange change) {
    if (read(pair.directory()).filter(known -> known.height() >= change.height()).isEmpty()) {
      file(pair.directory()).replace(change.canonical());
    }
  }

  /** Returns those of the verified certificates that omit no {@link #known} change. */
  public List<UpgradeCertificate> inForce(List<UpgradeCertificate> verified) {
    return omittingNone(verified, known(verified));
  }

  /**
   * Returns the changes that this home relies on: those of its own chains, and those in the
   * verified certificates that lead to its chains. If rival certificates both do, neither counts.
   */
  public List<LastChange> known(List<UpgradeCertificate> verified) {
    List<LastChange> executed =
        home.pairNames(disk).stream().flatMap(name -> read(name).stream()).toList();
    List<UpgradeCertificate> followed =
        omittingNone(verified, executed).stream()
            .filter(one -> disk.exists(home.genesis(UpgradeCertificates.successor(one.terms()))))
            .toList();
    Stream<LastChange> certified =
        followed.stream()
            .filter(
                one ->
                    followed.stream()
                        .noneMatch(other -> UpgradeCertificates.contradict(one, other)))
            .flatMap(one -> LastChange.of(one).stream());
    return Stream.concat(executed.stream(), certified).toList();
  }

  private static List<UpgradeCertificate> omittingNone(
      List<UpgradeCertificate> certificates, List<LastChange> changes) {
    return certificates.stream()
        .filter(one -> changes.stream().noneMatch(change -> change.isMissingFrom(one)))
        .toList();
  }

  private Optional<LastChange> read(String name) {
    return file(name).read() instanceof CheckedFile.Content content
        ? LastChange.CODEC.decode(content.bytes()).toOptional()
        : Optional.empty();
  }

  private CheckedFile file(String name) {
    return new CheckedFile(disk, home.lastChange(name), Codec.SMALL_BYTES);
  }
}
