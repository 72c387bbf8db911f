package org.alphadelta.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Decoded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends randomly mutated frames through the frame reader and the decoders. */
@Tag("slow")
class MutatedFramesTest {
  private static final int FRAMES = 1_000_000;
  private static final int SAMPLES_PER_KIND = 20;
  private static final int MAX_BYTES = 4096;

  @Test
  void aMillionMutatedFramesEndInAMessageOrARefusal() {
    List<byte[]> frames = frames();
    Random random = new Random(1);
    Map<FrameKind, Integer> taken = new EnumMap<>(FrameKind.class);
    int refused = 0;
    for (int i = 0; i < FRAMES; i++) {
      byte[] mutated = mutated(frames.get(random.nextInt(frames.size())), random);
      Phase phase = Phase.values()[random.nextInt(Phase.values().length)];
      FrameReader reader = new FrameReader();
      reader.feed(Bytes.of(mutated));
      if (reader.next(phase) instanceof FrameRead.Whole whole
          && Envelope.decode(whole.kind(), whole.content()) instanceof Decoded.Ok<WireMessage> ok) {
        assertThat(ok.value().frameKind()).as("frame %d", i).isEqualTo(whole.kind());
        taken.merge(whole.kind(), 1, Integer::sum);
      } else {
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(FRAMES / 10);
    assertThat(taken).as("kinds of which some were taken").containsKeys(FrameKind.values());
  }

  private static List<byte[]> frames() {
    List<byte[]> frames = new ArrayList<>();
    for (Class<?> type : Samples.leaves(WireMessage.class)) {
      for (int seed = 0; seed < SAMPLES_PER_KIND; seed++) {
        byte[] frame = Frames.encode(WireMessage.class.cast(new Samples(seed).of(type))).toArray();
        if (frame.length <= MAX_BYTES) {
          frames.add(frame);
        }
      }
    }
    return frames;
  }

  private static byte[] mutated(byte[] frame, Random random) {
    byte[] mutated = frame.clone();
    for (int i = 0; i <= random.nextInt(3); i++) {
      mutated[random.nextInt(mutated.length)] ^= (byte) (1 << random.nextInt(8));
    }
    return mutated;
  }
}
