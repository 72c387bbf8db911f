package org.alphadelta.store.genesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.wire.Envelope;
import org.alphadelta.wire.FrameRead;
import org.alphadelta.wire.FrameReader;
import org.alphadelta.wire.Frames;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.Limits;
import org.alphadelta.wire.Phase;
import org.alphadelta.wire.WireMessage;

/**
 * {@code attestations} in a pair's directory: collected attestations of governors, in the frames in
 * which peers send them. Nothing is verified; damage only costs asking peers again.
 */
public final class AttestationFile {
  /** Each governor's attestation in a frame of its own. */
  private static final int MAX_BYTES = Limits.MAX_ATTESTATIONS * Limits.UNASKED_BYTES;

  private final AtomicFile file;

  public AttestationFile(Disk disk, HomeLayout home, GenesisPairId pair) {
    this.file = new AtomicFile(disk, home.attestations(pair));
  }

  /** Why the file is not as it was written; empty when it is, or does not exist. */
  public Optional<String> damage(SignatureVerifier verifier) {
    try {
      Optional<Bytes> content = file.read(MAX_BYTES);
      List<SignedAttestation> read = read();
      boolean sound =
          content.isEmpty()
              || Bytes.join(frames(read)).equals(content.get())
                  && read.stream().allMatch(attestation -> attestation.verify(verifier));
      return sound ? Optional.empty() : Optional.of("found other bytes than valid attestations");
    } catch (DiskFailure failure) {
      return Optional.of(StoreDamage.of(failure).what());
    }
  }

  /** Those up to the first damage; empty when the file is absent. */
  public List<SignedAttestation> read() {
    FrameReader reader = new FrameReader();
    file.read(MAX_BYTES).ifPresent(reader::feed);
    List<SignedAttestation> all = new ArrayList<>();
    while (reader.next(Phase.BOOTSTRAP) instanceof FrameRead.Whole frame
        && Envelope.decode(frame.kind(), frame.content()) instanceof Decoded.Ok<WireMessage> ok
        && ok.value() instanceof GenesisMessage.Attestations some) {
      all.addAll(some.attestations());
    }
    return all;
  }

  /** Durable on return. */
  public void replace(List<SignedAttestation> attestations) {
    file.replace(frames(attestations).toArray(Bytes[]::new));
  }

  private static List<Bytes> frames(List<SignedAttestation> attestations) {
    return GenesisMessage.Attestations.batches(attestations).stream().map(Frames::encode).toList();
  }
}
