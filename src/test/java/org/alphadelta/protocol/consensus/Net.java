package org.alphadelta.protocol.consensus;

import java.util.List;
import java.util.concurrent.Callable;
import org.alphadelta.chaos.engine.Engines;
import org.alphadelta.chaos.twins.Trial;
import org.alphadelta.protocol.consensus.engine.EditedProduct;

/**
 * The test suites that can detect a seeded bug. Each runs against the code that it was loaded with,
 * either the real code or an {@link EditedProduct}.
 */
public enum Net implements Callable<List<String>> {
  /** Reports the names of all failing stories. */
  STORYBOARDS {
    @Override
    public List<String> call() {
      return Storyboard.all().stream().filter(Storyboard::fails).map(Storyboard::name).toList();
    }
  },

  /** Runs a sample of the Twins schedules and reports the first that fails. */
  TWINS {
    @Override
    public List<String> call() {
      try {
        return Trial.twins(TWINS_STEP, Engines.REAL).stream().toList();
      } catch (RuntimeException e) {
        return List.of("throws " + e.getMessage());
      }
    }
  };

  private static final int TWINS_STEP = 97;

  /** Returns the failures that this suite finds in the edited code. */
  public List<String> notices(EditedProduct product) {
    try {
      Object there = product.loadClass(Net.class.getName()).getEnumConstants()[ordinal()];
      return ((List<?>) ((Callable<?>) there).call()).stream().map(String.class::cast).toList();
    } catch (Exception e) {
      throw new IllegalStateException(this + " failed in itself", e);
    }
  }
}
