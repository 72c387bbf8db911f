package org.alphadelta.journal;

import org.alphadelta.core.Labeled;

/** Why this validator missed heights. An event stores the label. */
public enum MissCause implements Labeled {
  DOWN("the node was not running or was still starting"),
  PAUSED("the process was frozen or got no processor time"),
  NO_SEAT("no machine that could vote held the seat"),
  DATABASE("the database did not allow signing"),
  SIGNER("the signer or the key was not available"),
  DISK("the disk was full, failed or hung"),
  PEERS("the node received messages from too few validators"),
  BEHIND("the node was catching up"),
  LATE("the others decided before this node voted"),
  WATERMARK("the signing state forbade signing"),
  UNKNOWN("the node does not know why");

  private final String clause;

  MissCause(String clause) {
    this.clause = clause;
  }

  /** Returns the cause in words, without a capital or a full stop. */
  public String clause() {
    return clause;
  }
}
