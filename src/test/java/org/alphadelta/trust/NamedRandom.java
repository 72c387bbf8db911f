package org.alphadelta.trust;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Hashes;

/** The only source of chance in the search. Each name has its own sequence for a seed. */
final class NamedRandom {
  private final Random random;

  NamedRandom(int seed, String name) {
    random =
        new Random(ByteBuffer.wrap(Hashes.hash(name + " " + seed).bytes().toArray()).getLong());
  }

  /**
   * Returns dice whose use leaves these alone, so that a change in the node alters few other draws.
   */
  NamedRandom fork() {
    return new NamedRandom(random.nextInt(), "fork");
  }

  boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  /** Returns a number in a range that includes both ends. */
  int between(long least, long most) {
    return (int) random.nextLong(least, most + 1);
  }

  <T> T pick(Collection<T> options) {
    return List.copyOf(options).get(random.nextInt(options.size()));
  }

  <T> List<T> shuffled(Collection<T> items) {
    List<T> all = new ArrayList<>(items);
    Collections.shuffle(all, random);
    return all;
  }

  Hash hash() {
    return Hashes.hash("noise " + random.nextLong());
  }

  Random random() {
    return random;
  }
}
