package org.alphadelta.protocol.governance;

import com.google.common.math.LongMath;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.crypto.Ed25519;

/**
 * Validates the terms of a submitted proposal ({@code docs/reference/governance.md}). Rules that
 * depend on chain state, such as one open proposal per proposer, are in {@link Governance}.
 */
public final class ProposalRules {
  /**
   * The upper limit for {@code delta_min_alpha_blocks}, the height that the Alpha chain must reach
   * before the Delta chain starts. With a higher value, Delta would in practice never start.
   */
  public static final long MAX_DELTA_MIN_ALPHA_BLOCKS = 1_000_000;

  private ProposalRules() {}

  /** The first and the last activation height that {@link #checkHeights} accepts. */
  public record Window(long earliest, long latest) {
    /** Throws {@link ArithmeticException} if a height overflows. */
    public static Window of(long created, ChainParameters parameters, int members) {
      long least = Math.addExact(parameters.freeze(), members);
      long extra = Math.max(0, least - parameters.notice());
      long ends = Math.addExact(created, parameters.votingPeriod());
      return new Window(
          Math.addExact(ends, parameters.notice() + extra),
          Math.addExact(Math.addExact(created, parameters.horizon()), extra));
    }
  }

  /**
   * Checks an upgrade proposal's terms against the id and committee of the chain that is to be
   * upgraded. No other chain state is needed, so upgrade certificates are verified offline with the
   * same check.
   */
  public static Optional<Rejection> checkTerms(
      ProposalTerms terms, ChainId source, Committee committee) {
    return checkTermsExceptKeys(terms, source, committee).or(() -> checkKeys(terms, committee));
  }

  /** Checks that a block at {@code height} may hold a proposal or a validator change. */
  public static Optional<Rejection> checkNotTooEarly(long height, long deltaMinAlphaBlocks) {
    return height <= deltaMinAlphaBlocks
        ? Optional.of(GovernanceRejections.tooEarly(height, deltaMinAlphaBlocks))
        : Optional.empty();
  }

  /** Checks that a proposer whose last proposal closed at {@code closed} has waited long enough. */
  public static Optional<Rejection> checkPauseOver(
      long height, long closed, ChainParameters parameters) {
    long notBefore = LongMath.saturatedAdd(closed, parameters.resubmissionPause());
    return height < notBefore
        ? Optional.of(GovernanceRejections.resubmittedTooSoon(height, notBefore))
        : Optional.empty();
  }

  /** Runs the part of {@link #checkTerms} that needs no curve arithmetic. */
  public static Optional<Rejection> checkTermsExceptKeys(
      ProposalTerms terms, ChainId source, Committee committee) {
    return checkTargetAndGenesisHeaders(terms, source)
        .or(() -> checkApprovalPossible(terms, committee));
  }

  /** Validates the {@link #newKeys}. Each costs about as much as a signature check. */
  public static Optional<Rejection> checkKeys(ProposalTerms terms, Committee committee) {
    return newKeys(terms, committee).stream().flatMap(key -> checkKey(key).stream()).findFirst();
  }

  /**
   * Returns the keys that join the committee in an upgrade. The other keys were validated with the
   * source chain's genesis.
   */
  public static List<PublicKey> newKeys(ProposalTerms terms, Committee committee) {
    return terms.successor().without(new TreeSet<>(committee.keys())).keys();
  }

  public static Optional<Rejection> checkKey(PublicKey key) {
    return Ed25519.isValid(key)
        ? Optional.empty()
        : Optional.of(GovernanceRejections.invalidKey(key));
  }

  /** Runs the part of {@link #checkTerms} that does not depend on the committee. */
  public static Optional<Rejection> checkTargetAndGenesisHeaders(
      ProposalTerms terms, ChainId source) {
    if (source.kind() != ChainKind.ALPHA) {
      return Optional.of(GovernanceRejections.notAlpha(source.kind()));
    }
    if (terms.sourceNetwork() != source.network()) {
      return Optional.of(GovernanceRejections.wrongSource(terms.sourceNetwork(), source.network()));
    }
    if (!Progression.allowsUpgrade(
        source.network(), source.generation(), terms.targetNetwork(), terms.targetGeneration())) {
      return Optional.of(
          GovernanceRejections.forbiddenTarget(
              source.network(),
              source.generation(),
              terms.targetNetwork(),
              terms.targetGeneration()));
    }
    return checkDeltaMinAlphaBlocks(terms)
        .or(() -> checkAlphaHeader(terms, source))
        .or(() -> checkDeltaHeader(terms, source));
  }

  /**
   * Checks the timing of an upgrade proposal that is included at height {@code created}. Activation
   * must be at least {@code notice} blocks after voting ends, and at most {@code horizon} blocks
   * after {@code created}. There must also be one block per committee member between the end of
   * voting and the deadline for readiness reports. If the committee has outgrown {@code notice -
   * freeze}, both limits move up by the difference. Heights that overflow are rejected.
   */
  public static Optional<Rejection> checkHeights(
      long activation, long created, ChainParameters parameters, int members) {
    try {
      Window window = Window.of(created, parameters, members);
      long earliest = window.earliest();
      long latest = window.latest();
      if (activation < earliest || activation > latest) {
        return rejectHeight(
            "activation_height", activation, "a height from " + earliest + " to " + latest);
      }
      return Optional.empty();
    } catch (ArithmeticException tooLarge) {
      return rejectHeight("height", created, "heights that fit in 63 bits");
    }
  }

  private static Optional<Rejection> rejectHeight(String what, long found, String expected) {
    return Optional.of(GovernanceRejections.impossibleHeights(what, found, expected));
  }

  private static Optional<Rejection> checkDeltaMinAlphaBlocks(ProposalTerms terms) {
    return terms.deltaMinAlphaBlocks() > MAX_DELTA_MIN_ALPHA_BLOCKS
        ? Optional.of(
            GovernanceRejections.tooLarge(
                "delta_min_alpha_blocks", terms.deltaMinAlphaBlocks(), MAX_DELTA_MIN_ALPHA_BLOCKS))
        : Optional.empty();
  }

  private static Optional<Rejection> checkAlphaHeader(ProposalTerms t, ChainId source) {
    return checkHeader(
        t, source, ChainKind.ALPHA, t.alphaHeader(), t.alphaExpectedHash(), t.alphaParams());
  }

  private static Optional<Rejection> checkDeltaHeader(ProposalTerms t, ChainId source) {
    Optional<BlockId> wanted = Optional.of(new BlockId(0, t.alphaExpectedHash()));
    return checkHeader(
            t, source, ChainKind.DELTA, t.deltaHeader(), t.deltaExpectedHash(), t.deltaParams())
        .or(() -> checkEqual(ChainKind.DELTA, "anchor", t.deltaHeader().anchor(), wanted))
        .or(
            () ->
                checkEqual(
                    ChainKind.DELTA,
                    "inherits_accounts",
                    t.deltaHeader().inheritsAccounts(),
                    t.alphaHeader().inheritsAccounts()));
  }

  private static Optional<Rejection> checkHeader(
      ProposalTerms terms,
      ChainId source,
      ChainKind kind,
      GenesisHeader header,
      Hash expected,
      Cid parameters) {
    return checkEqual(kind, "chain", header.kind(), kind)
        .or(() -> checkEqual(kind, "network", header.network(), terms.targetNetwork()))
        .or(() -> checkEqual(kind, "generation", header.generation(), terms.targetGeneration()))
        .or(
            () ->
                checkEqual(
                    kind, "predecessor", header.predecessor(), Optional.of(source.genesis())))
        .or(() -> checkEqual(kind, "parameters", header.parameters(), parameters.digest()))
        .or(() -> checkEqual(kind, "committee", header.committee(), terms.successor().hash()))
        .or(
            () ->
                checkEqual(
                    kind,
                    "delta_min_alpha_blocks",
                    header.deltaMinAlphaBlocks(),
                    terms.deltaMinAlphaBlocks()))
        .or(() -> checkEqual(kind, "hash", header.hash(), expected));
  }

  private static Optional<Rejection> checkEqual(
      ChainKind kind, String field, Object found, Object wanted) {
    return Objects.equals(found, wanted)
        ? Optional.empty()
        : Optional.of(
            GovernanceRejections.headerDiffers(
                kind, field, Rejection.formatValue(found), Rejection.formatValue(wanted)));
  }

  /** Checks that this committee could approve the terms. */
  public static Optional<Rejection> checkApprovalPossible(
      ProposalTerms terms, Committee committee) {
    if (terms.minGovernorValidators() < 1) {
      return Optional.of(
          GovernanceRejections.governorMinimumBelowOne(terms.minGovernorValidators()));
    }
    for (Approval.Rule rule : Approval.evaluateBestCase(terms, committee).rules()) {
      if (!rule.ok()) {
        return Optional.of(GovernanceRejections.canNeverPass(rule));
      }
    }
    return Optional.empty();
  }

  /**
   * Checks that an upgrade gives no validator's identity to another key, and does not bring back a
   * member's retired first key. A member may start a new identity with its present key.
   */
  public static Optional<Rejection> checkIdentities(ProposalTerms terms, Committee committee) {
    return terms.successor().members().stream()
        .filter(member -> !ownsIdentity(member, committee))
        .findFirst()
        .map(GovernanceRejections::wrongIdentity);
  }

  private static boolean ownsIdentity(Member member, Committee committee) {
    return committee.key(member.id()).orElse(member.id().firstKey()).equals(member.key());
  }
}
