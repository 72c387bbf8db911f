package org.alphadelta.chaos.real.node;

import org.alphadelta.app.Main;

/**
 * Runs {@code adn start} with behaviours and disk faults inside. A {@link NodeAgent} controls it.
 */
public final class ChaosNode {
  private ChaosNode() {}

  public static void main(String[] arguments) {
    Main.main(arguments);
  }
}
