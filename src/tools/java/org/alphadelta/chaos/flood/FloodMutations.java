package org.alphadelta.chaos.flood;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.protocol.wire.Envelope;
import org.alphadelta.protocol.wire.FrameRead;
import org.alphadelta.protocol.wire.FrameReader;
import org.alphadelta.protocol.wire.Phase;

/**
 * Creates frames with randomly changed bytes. Only a few of them are malformed, because a node
 * disconnects at the first malformed frame.
 */
final class FloodMutations {
  private static final int BATCHES = 64;
  private static final int PER_BATCH = 256;

  /**
   * The attacker sends one malformed frame per this many batches of frames. Malformed frames are
   * kept rare because each forces a new handshake, and other floods already test handshakes.
   */
  private static final int BATCHES_PER_MALFORMED = 16;

  private FloodMutations() {}

  static List<FloodBatch> of(List<byte[]> frames, long seed) {
    Random random = new Random(seed);
    List<FloodBatch> batches = new ArrayList<>();
    while (batches.size() < BATCHES) {
      List<byte[]> meaningful = new ArrayList<>();
      byte[] malformed = {0, 0, 0, 0};
      while (meaningful.size() < PER_BATCH) {
        byte[] mutated = mutateBytes(frames.get(random.nextInt(frames.size())), random);
        if (isDecodable(mutated)) {
          meaningful.add(mutated);
        } else {
          malformed = mutated;
        }
      }
      batches.add(FloodBatch.of(meaningful.stream(), PER_BATCH));
      if (batches.size() % BATCHES_PER_MALFORMED == 0) {
        batches.add(FloodBatch.of(Stream.of(malformed), 1));
      }
    }
    return batches;
  }

  /**
   * Returns a copy of the frame with up to three bytes changed. The length prefix is left intact,
   * so that the receiver still finds the next frame.
   */
  private static byte[] mutateBytes(byte[] frame, Random random) {
    byte[] mutated = frame.clone();
    for (int i = 0; i <= random.nextInt(3); i++) {
      mutated[4 + random.nextInt(mutated.length - 4)] = (byte) random.nextInt();
    }
    return mutated;
  }

  private static boolean isDecodable(byte[] frame) {
    FrameReader reader = new FrameReader();
    reader.feed(Bytes.of(frame));
    return reader.next(Phase.FULL) instanceof FrameRead.Whole whole
        && Envelope.decode(whole.kind(), whole.content()) instanceof Decoded.Ok<?>;
  }
}
