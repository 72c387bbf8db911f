package org.alphadelta.storage.genesis;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.protocol.genesis.KnownHistories;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * The {@link Trust} of a home, which all actors of its node share. Any thread may use it.
 *
 * <p>The histories are in one file, and the certificates in {@link CertificateStore}. Both are read
 * on first use. If the file is lost, the node's chains and its peers supply the histories again.
 */
public final class TrustStore {
  private record Opening(Trust trust, long height) {}

  private final Map<ChainId, Opening> openings = new ConcurrentHashMap<>();
  private final Pins pins;
  private final SignatureVerifier verifier;
  private final Upkeep upkeep;
  private final CheckedFile file;
  private final CertificateStore certificates;
  private final Set<ChainId> unpolled = ConcurrentHashMap.newKeySet();
  private volatile Optional<Trust> trust = Optional.empty();
  private KnownHistories written = KnownHistories.NONE;

  public TrustStore(Disk disk, HomeLayout home, Pins pins, SignatureVerifier verifier) {
    this(disk, home, pins, verifier, new Upkeep());
  }

  public TrustStore(
      Disk disk, HomeLayout home, Pins pins, SignatureVerifier verifier, Upkeep upkeep) {
    this.upkeep = upkeep;
    this.pins = pins;
    this.verifier = verifier;
    this.file = new CheckedFile(disk, home.committeeHistoriesFile(), KnownHistories.MAX_BYTES);
    this.certificates = new CertificateStore(disk, home);
  }

  public Pins pins() {
    return pins;
  }

  /**
   * Returns the present value. Only the first call blocks.
   *
   * @throws StoreDamage if a certificate file is damaged
   */
  public Trust get() {
    return trust.orElseGet(this::load);
  }

  /**
   * Returns whether a chain is undisputed, and no trusted block lies at or above a height. Every
   * block asks this, so a yes is kept for the later heights until the value changes.
   */
  @SuppressWarnings("ReferenceEquality")
  public boolean isOpenFrom(ChainId chain, long height) {
    Trust now = get();
    Opening known = openings.get(chain);
    if (known != null && known.trust() == now && known.height() <= height) {
      return true;
    }
    boolean isOpen =
        now.findDispute(chain).isEmpty() && now.findTrustedBlockFrom(chain, height).isEmpty();
    if (isOpen) {
      openings.put(chain, new Opening(now, height));
    }
    return isOpen;
  }

  private synchronized Trust load() {
    if (trust.isEmpty()) {
      if (file.read() instanceof CheckedFile.Content(Bytes content)) {
        written = KnownHistories.CODEC.decode(content).toOptional().orElse(KnownHistories.NONE);
      }
      trust = Optional.of(Trust.of(pins, written, certificates.readAll(), verifier));
    }
    return trust.get();
  }

  /**
   * Changes the value, and syncs its histories to disk if they have changed. The caller stores a
   * new certificate. A full disk must not stop the chains, so the next call repeats a failed write.
   *
   * @throws DiskFailure if an fsync fails
   */
  public synchronized Trust updateAndSave(UnaryOperator<Trust> change) {
    Trust next = change.apply(get());
    if (!next.known().own().equals(get().known().own())) {
      // The own history may now confirm a stored certificate of a retired generation.
      next = next.withCertificates(certificates.readAll(), verifier);
    }
    if (!next.known().equals(written)) {
      write(next.known());
    }
    trust = Optional.of(next);
    return next;
  }

  /**
   * Notes that peers may know changes of these chains that this value lacks, until {@link
   * #markCommitteePollDone} is called.
   */
  public void markCommitteePollPending(GenesisPairId pair) {
    Stream.of(ChainKind.values()).map(pair::chain).forEach(unpolled::add);
  }

  public void markCommitteePollDone(GenesisPairId pair) {
    Stream.of(ChainKind.values()).map(pair::chain).forEach(unpolled::remove);
  }

  /** Returns whether it is too early to take a chain's blocks from peers. */
  public boolean isCommitteePollPending(ChainId chain) {
    return unpolled.contains(chain);
  }

  private void write(KnownHistories histories) {
    try {
      file.replace(histories.canonical());
      written = histories;
    } catch (DiskFailure failure) {
      if (failure.isSyncFailure()) {
        throw failure;
      }
      upkeep.reportFailedAttempt(UpkeepTask.HISTORIES, failure);
    }
  }
}
