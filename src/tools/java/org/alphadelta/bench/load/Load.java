package org.alphadelta.bench.load;

/**
 * A load that keeps {@code window} transfers in flight, and submits them over {@code via}.
 *
 * @param isRemote whether the nodes apply their limits for clients on other hosts
 * @param waits whether a post asks to be answered when its transfers are final
 */
public record Load(int window, Via via, boolean isRemote, boolean waits) {
  public Load(int window, Via via) {
    this(window, via, false, false);
  }
}
