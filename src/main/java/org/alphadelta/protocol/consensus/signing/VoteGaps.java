package org.alphadelta.protocol.consensus.signing;

import com.google.common.collect.EvictingQueue;
import java.util.Optional;
import java.util.Queue;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;

/**
 * Finds the heights of one chain at which the validator has certainly signed no vote. It starts
 * from the signing state, so the first gap reaches back to an earlier process or another machine.
 * Signing never depends on this class.
 *
 * <p>A sibling may vote at any height above the watermark, without this machine's knowledge. With
 * siblings, a gap is therefore reported only by the machine whose request ends it.
 */
public final class VoteGaps {
  private static final int MAX_UNTAKEN = 64;

  /**
   * Heights without a vote, whether or not the validator is in their committee. Each report
   * replaces the previous one, unless that was over.
   */
  public record Gap(long first, long last, boolean isOver) {
    static final Gap WITHDRAWN = new Gap(1, 0, true);
  }

  private final Queue<Gap> untaken = EvictingQueue.create(MAX_UNTAKEN);
  private final boolean hasSiblings;
  private boolean isKnown;

  private long voted;

  /** What {@link #voted} was before it last rose. */
  private long votedBefore;

  /** A raised watermark hides which heights below it were signed. */
  private long hidden;

  private long requested;
  private long settled;
  private long lastHeight = Long.MAX_VALUE;
  private long firstDecided;

  private long queued;
  private Gap open = Gap.WITHDRAWN;

  VoteGaps(boolean hasSiblings) {
    this.hasSiblings = hasSiblings;
  }

  /**
   * Takes the watermarks just before and just after one request of a machine with siblings. The
   * first is read by a request of its own, so a sibling may have voted between the two.
   */
  void onWatermarkJumped(Position from, Position to) {
    long first = Math.max(from.height(), voted < to.height() ? voted : votedBefore) + 1;
    if (first < to.height()) {
      untaken.add(new Gap(first, to.height() - 1, true));
    }
  }

  /** Takes the owner's signing state, which answers all requests so far. */
  void onStateLoaded(SignRecord state) {
    Position at = state.watermark();
    if (state.isRemoteSignerStub() || state.disabledReason().isPresent()) {
      stopReportingGaps();
    } else if (!state.isWatermarkRaisedByOperator()) {
      boolean hasVote = at.compareTo(new Position(at.height(), 0, SigningStep.PREVOTE)) >= 0;
      if (hasVote && !open.isOver() && open.last() < at.height() && at.height() <= requested) {
        reportClosedGap(open.first(), open.last()); // only the answer to the next vote was lost
      }
      if (hasVote || !isKnown || at.height() > requested) {
        recordPossibleVote(hasVote ? at.height() : at.height() - 1);
      }
    } else if (isKnown) {
      voted = Math.max(voted, requested);
    } else {
      hidden = at.height();
    }
    state.lastHeight().ifPresent(this::ignoreHeightsAbove);
    isKnown = true;
    requested = 0;
  }

  /** Takes evidence of a signature that another process may have obtained. */
  void recordPossibleVote(long height) {
    if (height > voted) {
      votedBefore = voted;
      voted = height;
      withdrawOpenGap();
    }
  }

  /** A remote signer may sign a request even if its answer never arrives. */
  void onSignatureRequested(long height) {
    requested = Math.max(requested, height);
  }

  void onSigned(OwnMessage message) {
    if (!hasSiblings && message instanceof OwnMessage.OfVote) {
      long height = message.position().height();
      long first = Math.max(voted, hidden) + 1;
      if (first < height) {
        reportClosedGap(first, height - 1);
      }
      recordPossibleVote(height);
    }
  }

  private void reportClosedGap(long first, long last) {
    untaken.add(new Gap(first, last, true));
    open = Gap.WITHDRAWN;
  }

  /** Requests for this height may still go to a remote signer, until the next height starts. */
  void setQueuedHeight(long height) {
    queued = height;
  }

  void ignoreHeightsAbove(long height) {
    lastHeight = Math.min(lastHeight, height);
  }

  /** The signing state is in doubt, so nothing more follows from it. */
  public void stopReportingGaps() {
    ignoreHeightsAbove(0);
    withdrawOpenGap();
  }

  private void withdrawOpenGap() {
    if (!open.isOver()) {
      open = Gap.WITHDRAWN;
      untaken.add(open);
    }
  }

  /**
   * Consensus has decided a height. The first decision may come from an old log. The second shows
   * where the chain is now, and no earlier process can have voted beyond that.
   */
  public void onDecided(long height) {
    firstDecided = firstDecided == 0 ? height : firstDecided;
    if (height > firstDecided) {
      hidden = Math.min(hidden, height + 1);
    }
  }

  /** The engine asks for no further signature up to this height. */
  public void onHeightFinished(long height) {
    settled = Math.max(settled, height);
  }

  /** Returns the next report, if there is one. */
  public Optional<Gap> poll() {
    long first = Math.max(voted, Math.max(hidden, requested)) + 1;
    long last = Math.min(lastHeight, queued > 0 ? Math.min(settled, queued - 1) : settled);
    if (!hasSiblings && isKnown && first <= last && last > open.last()) {
      open = new Gap(first, last, last == lastHeight);
      untaken.add(open);
    }
    return Optional.ofNullable(untaken.poll());
  }
}
