package org.alphadelta.chaos.history;

import org.alphadelta.core.Labeled;

/** The outcome of a run, or of one property in it. The constants are ordered from best to worst. */
public enum Verdict implements Labeled {
  /** The run gave a property nothing to check. A whole run never has this verdict. */
  NOT_CHECKED,
  VALID,
  /** Nothing was violated, but the run did not test what its scenario asks for. */
  UNKNOWN,
  INVALID
}
