package org.alphadelta.storage.signing;

import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.RemoteAttester;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.storage.disk.CheckedFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * The file that holds this validator's attestation: its signature over the Alpha and Delta genesis
 * hashes. Only governors sign one. A key may attest only one genesis per network and generation
 * (the number of times that the network's genesis has been replaced). The attestation is therefore
 * synced to disk before it is published, and is never replaced. The caller must check that the
 * genesis is correct.
 */
public final class AttestationSlot {

  private final CheckedFile file;

  /** The result of {@link #attest} and {@link #saveIfAbsent}. */
  public sealed interface Outcome {}

  /**
   * The attestation is safely on disk and may be sent to peers. Either this call stored it, or the
   * same one was already stored.
   */
  public record Recorded(SignedAttestation attestation) implements Outcome {}

  /**
   * The new attestation was not stored, because the key has already signed a conflicting one,
   * {@code earlier}.
   */
  public record Refused(SignedAttestation earlier) implements Outcome {}

  /**
   * No attestation is stored, and the private key is gone or its signer has left these chains. The
   * node must go on without it.
   */
  public record KeyMissing() implements Outcome {}

  public AttestationSlot(
      Disk disk, HomeLayout home, NetworkId network, int generation, PublicKey key) {
    Path path = home.attestation(network.number(), generation, key);
    this.file = new CheckedFile(disk, path, Codec.SMALL_BYTES);
  }

  /**
   * Returns this key's stored signature over the genesis hashes, or empty if none is stored.
   *
   * @throws StoreDamage if the file is damaged
   */
  public Optional<SignedAttestation> read() {
    return file.readOrThrow(SignedAttestation.CODEC);
  }

  /**
   * Signs and stores an attestation of the genesis pair. If the key has already attested this pair,
   * returns the stored attestation.
   */
  public static Outcome attest(Disk disk, HomeLayout home, GenesisPair pair, Signer governor) {
    GenesisPairId id = pair.id();
    var slot = new AttestationSlot(disk, home, id.network(), id.generation(), governor.publicKey());
    Attestation unsigned = new Attestation(id, governor.publicKey());
    Optional<Outcome> earlier = slot.compareWithStored(unsigned);
    if (earlier.isPresent()) {
      return earlier.get();
    }
    if (governor instanceof RemoteAttester remote) {
      remote.sendGenesis(pair);
    }
    try {
      return slot.saveIfAbsent(
          new SignedAttestation(unsigned, governor.sign(unsigned.signingBytes())));
    } catch (SignerRefused refused) {
      if (refused.lacksKey() || refused.hasLeftChains()) {
        return new KeyMissing();
      }
      throw refused;
    }
  }

  public Outcome saveIfAbsent(SignedAttestation signed) {
    Optional<Outcome> earlier = compareWithStored(signed.attestation());
    if (earlier.isEmpty()) {
      file.replace(signed.canonical());
    }
    return earlier.orElse(new Recorded(signed));
  }

  private Optional<Outcome> compareWithStored(Attestation wanted) {
    return read()
        .map(one -> one.attestation().equals(wanted) ? new Recorded(one) : new Refused(one));
  }
}
