package org.alphadelta.protocol.consensus.signing;

import java.util.Optional;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;

/**
 * Decides whether a machine leaves the signer to a sibling (consensus rule 38). It does so while a
 * sibling was the first to deliver the validator's newest message. The machine that gets a message
 * from its signer first does not wait, so one machine always goes first.
 *
 * <p>This only saves work. The signer is safe whichever machines ask it.
 */
final class SiblingLead {
  /** How long a request waits for a sibling. The engine's poll adds up to 25 ms. */
  static final long WAIT_MILLIS = 75;

  /** How often a waiting machine lets its signer judge what the sibling has sent. */
  static final long SHOW_MILLIS = 5_000;

  /** The connection of the sibling that goes first. */
  private Optional<String> leader = Optional.empty();

  private Position heard = Position.NONE;
  private Optional<OwnMessage> unshown = Optional.empty();
  private long shownMillis;
  private boolean isShowDue;

  boolean isFollowing() {
    return leader.isPresent();
  }

  /** Returns the position of the newest message from a sibling. */
  Position heard() {
    return heard;
  }

  /** Returns whether a message adds nothing to what siblings have sent. */
  boolean covers(OwnMessage message) {
    return message.position().compareTo(heard) < 0
        || unshown.filter(message::hasSameContent).isPresent();
  }

  /** A sibling has delivered a message before this machine's signer did. */
  void follow(String sibling, OwnMessage message) {
    leader = Optional.of(sibling);
    heard = message.position();
    unshown = Optional.of(message);
  }

  /** This machine goes first, until a sibling is faster. */
  void takeLead() {
    leader = Optional.empty();
  }

  void onDisconnected(String peer) {
    leader = leader.filter(sibling -> !sibling.equals(peer));
  }

  /** The signer is asked at the start of a height, where the sibling has the least to sign. */
  void onHeightStarted(long nowMillis) {
    isShowDue = isFollowing() && nowMillis - shownMillis >= SHOW_MILLIS;
  }

  /** Takes out the sibling's newest message, if it is time for the signer to judge it. */
  Optional<OwnMessage> takeMessageToShow(long nowMillis) {
    if (isFollowing() && !isShowDue) {
      return Optional.empty();
    }
    Optional<OwnMessage> taken = unshown;
    unshown = Optional.empty();
    shownMillis = nowMillis;
    isShowDue = false;
    return taken;
  }
}
