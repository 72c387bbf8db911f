package org.alphadelta.chaos.sim;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.alphadelta.core.Hash;

/** A running hash over the events of a run. Two runs with the same hash behaved identically. */
final class Trace {
  private final MessageDigest digest;
  private final ByteBuffer line = ByteBuffer.allocate(4 * Long.BYTES + Hash.LENGTH);

  Trace() {
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JDK does not provide SHA-256", e);
    }
  }

  void add(long time, long what, long where, long how, Hash content) {
    line.clear();
    line.putLong(time).putLong(what).putLong(where).putLong(how).put(content.bytes().toArray());
    digest.update(line.array(), 0, line.position());
  }

  void add(String text) {
    digest.update(text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
  }

  String hex() {
    return HexFormat.of().formatHex(digest.digest());
  }
}
