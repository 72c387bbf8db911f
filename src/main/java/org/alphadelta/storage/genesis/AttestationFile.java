package org.alphadelta.storage.genesis;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.wire.Envelope;
import org.alphadelta.protocol.wire.FrameRead;
import org.alphadelta.protocol.wire.FrameReader;
import org.alphadelta.protocol.wire.Frames;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.Phase;
import org.alphadelta.protocol.wire.WireMessage;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * The file {@code attestations} in a chain pair's directory, which holds the governors'
 * attestations as one frame of the peer protocol. Reading verifies no signatures. Lost attestations
 * can be fetched from peers again.
 */
public final class AttestationFile {
  private static final int MAX_BYTES = 2 * Limits.UNASKED_BYTES;

  private final AtomicFile file;

  public AttestationFile(Disk disk, HomeLayout home, GenesisPairId pair) {
    this.file = new AtomicFile(disk, home.attestations(pair));
  }

  /**
   * Verifies the file and its signatures. Returns the problem, or empty if the file is valid or
   * absent.
   */
  public Optional<String> findDamage(SignatureVerifier verifier) {
    try {
      Optional<Bytes> content = file.read(MAX_BYTES);
      List<SignedAttestation> read = read();
      boolean sound =
          content.isEmpty()
              || encodeFrame(read).equals(content.get())
                  && read.stream().allMatch(attestation -> attestation.verify(verifier));
      return sound
          ? Optional.empty()
          : Optional.of("the file contains data other than valid attestations");
    } catch (DiskFailure failure) {
      return Optional.of(StoreDamage.of(failure).what());
    }
  }

  /** Returns the stored attestations, or an empty list if the file is absent or malformed. */
  public List<SignedAttestation> read() {
    FrameReader reader = new FrameReader();
    file.read(MAX_BYTES).ifPresent(reader::feed);
    return reader.next(Phase.BOOTSTRAP) instanceof FrameRead.Whole frame
            && Envelope.decode(frame.kind(), frame.content()) instanceof Decoded.Ok<WireMessage> ok
            && ok.value() instanceof GenesisMessage.Attestations all
        ? all.attestations()
        : List.of();
  }

  /** Replaces the file's content, durably. */
  public void replace(List<SignedAttestation> attestations) {
    file.replace(encodeFrame(attestations));
  }

  private static Bytes encodeFrame(List<SignedAttestation> attestations) {
    return attestations.isEmpty()
        ? Bytes.EMPTY
        : Frames.encode(new GenesisMessage.Attestations(attestations));
  }
}
