package org.alphadelta.chaos.scenario;

import java.util.List;

/**
 * Random numbers without state: each is a hash of the seed and of the names and numbers that say
 * what it is for. Removing one rule from a scenario therefore changes no draw of another rule,
 * which makes shrinking possible.
 *
 * <p>The hash is the finalizer of SplitMix64 (Steele, Lea and Flood, OOPSLA 2014). It is not
 * cryptographic.
 */
public record Draws(long state) {
  /** Returns the draws for one purpose, rule or node. */
  public Draws of(String name) {
    return of(name.hashCode());
  }

  /** Returns the draws for one height, round or message. */
  public Draws of(long number) {
    return new Draws(mix(mix(state) + number));
  }

  /** Returns true with this probability, from 0 to 1. */
  public boolean chance(double probability) {
    return (mix(state) >>> 11) * 0x1.0p-53 < probability;
  }

  /** Returns a number from 0 to {@code bound - 1}. The bound must be positive. */
  public int below(int bound) {
    return (int) Long.remainderUnsigned(mix(state), bound);
  }

  /** Returns one element of a list that is not empty. */
  public <T> T among(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  private static long mix(long value) {
    long z = value + 0x9E3779B97F4A7C15L;
    z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }
}
