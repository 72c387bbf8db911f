package org.alphadelta.chaos.scenario;

import org.alphadelta.core.Labeled;

/** Where a scenario runs. */
public enum Mode implements Labeled {
  /** Whole nodes, signers and commands on a simulated machine, in virtual time. */
  SIM,
  /** Only the consensus engine and the ledger, in virtual time. */
  ENGINE,
  /** Real node processes on this machine. */
  REAL;

  /** Returns a phrase for reports, such as "on real processes". */
  public String words() {
    return switch (this) {
      case SIM -> "simulated with whole nodes";
      case ENGINE -> "simulated with consensus engines only";
      case REAL -> "on real processes";
    };
  }
}
