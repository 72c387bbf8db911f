package org.alphadelta.chaos.workload;

import com.google.common.base.CaseFormat;
import java.util.List;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * What the clients of a run send. A scenario names the class {@code FooBar} with {@code
 * load.workload = foo-bar}. The class needs a public constructor without parameters, and each run
 * gets its own instance.
 *
 * <p>A transfer need not be valid: the checker works out what a node must answer. The runner sends
 * a valid transfer again until it is final. An exception ends the run with a message that names the
 * class.
 */
public interface Workload {
  /** Returns the name that scenarios use. */
  default String name() {
    return CaseFormat.UPPER_CAMEL.to(CaseFormat.LOWER_HYPHEN, getClass().getSimpleName());
  }

  /** Returns one sentence on what the clients send. */
  default String description() {
    return "Runs the class " + getClass().getName() + ".";
  }

  /**
   * Returns the transfers that a client sends to one node, each after the answer to the one before.
   * It is called {@code load.transfers-per-second} times a second, on one thread, and must not
   * block.
   */
  List<SignedTransaction> next(Client client);
}
