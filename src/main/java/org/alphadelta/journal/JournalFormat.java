package org.alphadelta.journal;

/**
 * The constants that identify a journal record in Akka Persistence's envelope. They are part of the
 * journal format and must never change.
 */
public final class JournalFormat {
  /** The id of the serializer that writes journal records. */
  public static final int SERIALIZER = 7301;

  /**
   * The Akka serializer manifest (a type tag) that is stored with every journal record. It stands
   * for version 1 of the record layout.
   */
  public static final String MANIFEST = "r1";

  private JournalFormat() {}
}
