package org.alphadelta.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;

/**
 * Jazzer target for every decoder and for the frame reader; {@code .ci/campaign 1h fuzz} runs it.
 *
 * <p>The first two bytes of an input select the codec. A decoder must reject the remaining bytes or
 * return a value that encodes to exactly those bytes. It must never throw.
 */
public final class DecoderFuzzer {
  private static final List<AllCodecs> CODECS = AllCodecs.list();

  private DecoderFuzzer() {}

  public static void fuzzerTestOneInput(byte[] input) {
    if (input.length < Short.BYTES) {
      return;
    }
    int selector = Short.toUnsignedInt(ByteBuffer.wrap(input).getShort());
    Bytes bytes = Bytes.of(Arrays.copyOfRange(input, Short.BYTES, input.length));
    AllCodecs codec = CODECS.get(selector % CODECS.size());
    codec.decode(bytes).ifPresent(value -> assertThat(codec.encode(value)).isEqualTo(bytes));

    FrameReader reader = new FrameReader();
    reader.feed(bytes);
    if (reader.next(Phase.values()[selector % Phase.values().length])
        instanceof FrameRead.Whole frame) {
      Envelope.decode(frame.kind(), frame.content());
    }
  }

  /** Writes the seed corpus, valid values and frames of every type, into the given directory. */
  public static void main(String[] arguments) throws IOException {
    for (int index = 0; index < CODECS.size(); index++) {
      for (Canonical value : CODECS.get(index).samples()) {
        seed(arguments[0], index, CODECS.get(index).encode(value));
        if (value instanceof WireMessage message) {
          for (Phase phase : Phase.values()) {
            seed(arguments[0], phase.ordinal(), Frames.encode(message));
          }
        }
      }
    }
  }

  private static void seed(String corpus, int selector, Bytes bytes) throws IOException {
    ByteBuffer input = ByteBuffer.allocate(Short.BYTES + bytes.length());
    Files.write(
        Files.createTempFile(Path.of(corpus), "seed", ""),
        input.putShort((short) selector).put(bytes.toArray()).array());
  }
}
