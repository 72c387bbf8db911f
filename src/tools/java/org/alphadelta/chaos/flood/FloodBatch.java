package org.alphadelta.chaos.flood;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.alphadelta.core.Signature;
import org.alphadelta.wire.Frames;
import org.alphadelta.wire.PeerMessage;

/**
 * Ready-made frames. {@code forged} are the positions of signatures that differ in every copy, so
 * that a victim cannot know its verdict from the last one: altering one costs the attacker nothing,
 * checking it costs the victim as much as a good one.
 */
record FloodBatch(byte[] bytes, int messages, int[] forged) {
  /** Of a signature's first half, the point R, all values are possible. */
  private static final int ALTERED_BYTES = 8;

  /** Frames to be sent as they are. */
  static FloodBatch of(List<? extends PeerMessage> messages) {
    return new FloodBatch(encoded(messages), messages.size(), new int[0]);
  }

  /** One frame with {@code items} in it, whose signatures are forged. */
  static FloodBatch forging(PeerMessage message, int items, List<Signature> signatures) {
    byte[] bytes = encoded(List.of(message));
    int[] forged = new int[signatures.size()];
    int from = 0;
    for (int i = 0; i < forged.length; i++) {
      from = position(bytes, signatures.get(i).bytes().toArray(), from);
      forged[i] = from;
    }
    return new FloodBatch(bytes, items, forged);
  }

  private static byte[] encoded(List<? extends PeerMessage> messages) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    messages.forEach(message -> out.writeBytes(Frames.encode(message).toArray()));
    return out.toByteArray();
  }

  private static int position(byte[] all, byte[] part, int from) {
    for (int at = from; at <= all.length - part.length; at++) {
      if (Arrays.equals(all, at, at + part.length, part, 0, part.length)) {
        return at;
      }
    }
    throw new IllegalStateException("found no such signature in the frame, expected all");
  }

  /** The bytes to send now. */
  byte[] next() {
    if (forged.length == 0) {
      return bytes;
    }
    byte[] copy = bytes.clone();
    ThreadLocalRandom random = ThreadLocalRandom.current();
    for (int at : forged) {
      for (int i = 0; i < ALTERED_BYTES; i++) {
        copy[at + i] = (byte) random.nextInt();
      }
    }
    return copy;
  }

  /** As many lists as needed, each of {@code size} elements or fewer. */
  static <T> List<List<T>> split(List<T> all, int size) {
    List<List<T>> parts = new ArrayList<>();
    for (int at = 0; at < all.size(); at += size) {
      parts.add(all.subList(at, Math.min(all.size(), at + size)));
    }
    return parts;
  }
}
