package org.alphadelta.journal;

import java.util.List;
import org.alphadelta.core.codec.Field;

/**
 * What has been done to a node's data or program while it did not run. The next start journals it.
 * Times are milliseconds since 1970, by the clock of the machine that did it.
 */
public sealed interface HomeEvent extends NodeEvent.Informational {
  /** Returns whether the journal may lack events from just before this one. */
  default boolean mayHaveLostEvents() {
    return switch (this) {
      case Restored restored -> true;
      case AnchorAccepted accepted -> true;
      case Recovered recovered -> recovered.kind().equals(Recovered.DATABASE);
      case Moved moved -> false;
      case ReleaseChanged changed -> false;
    };
  }

  /**
   * The home was restored from a backup.
   *
   * @param backup the name of the backup's directory
   * @param kept the ends of the backup's streams
   * @param replaced the ends of the streams that the home had before, if any were readable
   */
  record Restored(
      @Field(1) long occurredMillis,
      @Field(2) String backup,
      @Field(3) long backupMillis,
      @Field(value = 4, max = JournalAnchor.MAX_STREAMS) List<HashChain> kept,
      @Field(value = 5, max = JournalAnchor.MAX_STREAMS) List<HashChain> replaced)
      implements HomeEvent, Dated {
    public Restored {
      backup = NodeEvent.truncate(backup);
      kept = List.copyOf(kept);
      replaced = List.copyOf(replaced);
    }
  }

  /** The operator has reset the anchor from the ends {@code replaced} to the ends {@code kept}. */
  record AnchorAccepted(
      @Field(1) long occurredMillis,
      @Field(value = 2, max = JournalAnchor.MAX_STREAMS) List<HashChain> kept,
      @Field(value = 3, max = JournalAnchor.MAX_STREAMS) List<HashChain> replaced)
      implements HomeEvent, Dated {
    public AnchorAccepted {
      kept = List.copyOf(kept);
      replaced = List.copyOf(replaced);
    }
  }

  /**
   * The validator has recovered from a possible loss of signatures. For a {@link #DATABASE}, which
   * only a cluster of release 0.4.0 had, {@code epoch} and {@code reason} say when and why signing
   * was paused.
   */
  record Recovered(
      @Field(1) long occurredMillis,
      @Field(2) String kind,
      @Field(3) long epoch,
      @Field(4) String reason)
      implements HomeEvent, Dated {
    /** By {@code adn signer recover}, in a home or a remote signer. */
    public static final String SIGNING_STATE = "signing-state";

    public static final String DATABASE = "database";

    public Recovered {
      reason = NodeEvent.truncate(reason);
    }
  }

  /**
   * The validator has moved with its whole journal. Only a cluster of release 0.4.0 has a name for
   * {@code machine}.
   */
  record Moved(@Field(1) long occurredMillis, @Field(2) String kind, @Field(3) String machine)
      implements HomeEvent, Dated {
    public static final String HOME = "home";
    public static final String INTO_CLUSTER = "into-cluster";
    public static final String OUT_OF_CLUSTER = "out-of-cluster";
  }

  /** The start that follows has another {@link NodeEvent.NodeStarted#release} than the last one. */
  record ReleaseChanged(@Field(1) String previous, @Field(2) String current) implements HomeEvent {}
}
