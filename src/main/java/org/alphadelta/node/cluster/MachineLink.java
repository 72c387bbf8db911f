package org.alphadelta.node.cluster;

import java.util.function.Consumer;
import org.alphadelta.protocol.wire.ListenAddress;

/**
 * Carries messages between the machines of one validator. A message arrives at most once, and may
 * be late. Implementations are thread-safe.
 */
public interface MachineLink extends AutoCloseable {
  /** Starts the link. Call this once. {@code receiver} must not block. */
  void open(Consumer<MachineMessage> receiver);

  /** Sends without blocking. The message is dropped if the link is down. */
  void send(ListenAddress to, MachineMessage.Content content);

  @Override
  void close();
}
