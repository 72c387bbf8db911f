package org.alphadelta.protocol.wire;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/**
 * The messages with which two neighbors find routes and carry tunnels. A tunnel's {@code id} is
 * valid on one connection. The side that dialed the connection opens odd ids, and the other side
 * even ones.
 */
public sealed interface TunnelMessage extends PeerMessage {

  /**
   * The bytes that a sender may have in flight on one tunnel, counted by {@link
   * TunnelData#windowCostBytes}.
   */
  int WINDOW_BYTES = 128 * 1024;

  /**
   * Returns the name of one machine of a validator, which routes and tunnels use like a validator
   * key. It covers both keys, so that no validator can name another's machine as its own.
   */
  static PublicKey machineName(PublicKey validator, PublicKey nodeKey) {
    return new PublicKey(
        Sha256.tagged("adn/machine-name", Bytes.join(List.of(validator.bytes(), nodeKey.bytes())))
            .bytes());
  }

  /**
   * Says which members the sender looks for, and to which it can relay. It replaces the sender's
   * previous message of this kind. The lists hold validator keys and {@linkplain #machineName
   * machine names}, and nothing in them is proven.
   *
   * @param guarded the validators for which the sender is a sentry, and which are connected to it
   * @param wanted the members to which the sender has no connection, or only a poor one
   * @param near the members that the sender reaches over one link, or through their sentries
   * @param far the members that the sender reaches over further relays, or at an address that they
   *     do not claim. The recipient's node key means that this very link uses such an address.
   */
  @Encoded(maxBytes = Limits.UNASKED_BYTES)
  record Routes(
      @Field(value = 1, max = MAX_KEYS) List<PublicKey> guarded,
      @Field(value = 2, max = MAX_KEYS) List<PublicKey> wanted,
      @Field(value = 3, max = MAX_KEYS) List<PublicKey> near,
      @Field(value = 4, max = MAX_KEYS) List<PublicKey> far)
      implements TunnelMessage {
    /** Leaves room for the keys that are members only during a change or an upgrade. */
    public static final int MAX_KEYS = 2 * Committee.MAX_MEMBERS;

    /** What a peer is assumed to have said until its first message. */
    public static final Routes NONE = new Routes(List.of(), List.of(), List.of(), List.of());

    public Routes {
      guarded = Bounds.requireAtMost(guarded, MAX_KEYS);
      wanted = Bounds.requireAtMost(wanted, MAX_KEYS);
      near = Bounds.requireAtMost(near, MAX_KEYS);
      far = Bounds.requireAtMost(far, MAX_KEYS);
    }

    /** Returns the heap, in bytes, that the receiver keeps until the next message of this kind. */
    public long retainedHeapBytes() {
      return 84L * (guarded.size() + wanted.size() + near.size() + far.size());
    }
  }

  /**
   * Opens a tunnel to any machine with a validator key, or to a named machine. Data may follow at
   * once.
   *
   * @param anyRoute asks the sender's own sentry to try detours too, because earlier tunnels failed
   */
  record TunnelOpen(@Field(1) long id, @Field(2) PublicKey target, @Field(3) boolean anyRoute)
      implements TunnelMessage {}

  /** Carries the next bytes of a tunnel. */
  record TunnelData(@Field(1) long id, @Field(value = 2, max = MAX_BYTES) Bytes content)
      implements TunnelMessage {
    /** Enough for one TLS record. */
    public static final int MAX_BYTES = 17 * 1024;

    private static final int FRAME_WEIGHT = 256;

    /**
     * Returns the bytes of the window that a frame takes. A fixed part bounds the number of frames.
     */
    public static int windowCostBytes(Bytes content) {
      return content.length() + FRAME_WEIGHT;
    }
  }

  /** Gives back a part of the window, because the sender has passed on data of this weight. */
  record TunnelCredit(@Field(1) long id, @Field(2) int bytes) implements TunnelMessage {}

  /** Refuses or ends a tunnel. It gets no response. */
  record TunnelClose(@Field(1) long id, @Field(2) Cause cause) implements TunnelMessage {}

  /** Why a tunnel ends. */
  enum Cause implements Numbered, Labeled {
    /** One of its ends, or a connection that carried it, has closed. */
    ENDED,
    /** The opener is neither a member nor a member's sentry. */
    UNTRUSTED,
    NO_ROUTE,
    /** The opener has too many tunnels, or opens them too fast. */
    OVER_QUOTA,
    /** A neighbor has broken the rules for ids or for the window. */
    VIOLATION,
    /** A relay holds too much data that the next hops do not take. */
    BACKLOG;

    static final FieldType<Cause> TYPE = Numbered.type("cause", Cause.class);
  }
}
