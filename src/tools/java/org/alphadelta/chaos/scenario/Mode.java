package org.alphadelta.chaos.scenario;

import org.alphadelta.core.Labeled;

/** Where a scenario runs. */
public enum Mode implements Labeled {
  /** The deterministic simulator, in virtual time. */
  SIM,
  /** Real node processes on this machine. */
  REAL
}
