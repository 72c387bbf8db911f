package org.alphadelta.chaos.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A sequence of random choices that depends only on its seed. Not thread-safe. */
public final class Dice {
  private final Draws draws;
  private long count;

  public Dice(long seed) {
    draws = new Draws(seed).of("search");
  }

  /** Returns a number from {@code least} to {@code most}, both included. */
  public int between(int least, int most) {
    return least + draws.of(count++).below(most - least + 1);
  }

  /** Returns a number from 0 to just below 1. */
  public double fraction() {
    return draws.of(count++).below(Integer.MAX_VALUE) / (double) Integer.MAX_VALUE;
  }

  public boolean oneIn(int cases) {
    return between(1, cases) == 1;
  }

  /** Returns a time in this range, in whole steps of 10 ms. */
  public Duration millis(int least, int most) {
    return Duration.ofMillis(10L * between(least / 10, most / 10));
  }

  /** Returns a seed that is short enough to type. */
  public long seed() {
    return between(1, 999_999);
  }

  public <T> T among(List<T> choices) {
    return choices.get(between(0, choices.size() - 1));
  }

  public <T> List<T> shuffled(List<T> choices) {
    List<T> order = new ArrayList<>();
    choices.forEach(choice -> order.add(between(0, order.size()), choice));
    return order;
  }

  /** Returns this many of the choices, or all if there are fewer. They keep their order. */
  public <T> List<T> sample(int count, List<T> choices) {
    List<T> chosen = shuffled(choices).subList(0, Math.min(count, choices.size()));
    return choices.stream().filter(chosen::contains).toList();
  }

  /** Keeps each choice with a chance of one in so many. */
  public <T> List<T> chooseEach(int cases, List<T> choices) {
    return choices.stream().filter(any -> oneIn(cases)).toList();
  }

  /** Returns at least one of the choices, and never all if there are several. */
  public <T> List<T> properSubset(List<T> choices) {
    return sample(between(1, Math.max(1, choices.size() - 1)), choices);
  }
}
