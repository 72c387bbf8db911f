package org.alphadelta.harness.standin;

import com.google.common.math.LongMath;
import java.util.List;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.harness.BlockTrigger;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;

/** Decides how the chains of a rehearsal differ from the real ones. */
record RehearsalPlan(GenesisPair realSource, GenesisPair realTarget, StandIns standIns) {
  private static final long MAX_INTERVAL_MILLIS = 10_000;

  /** The longest time for which the target Delta really waits for the target Alpha. */
  private static final long MAX_GATE_MILLIS = 30_000;

  private static final long FREEZE = 2;

  /**
   * Returns the parameters of a source chain. Alpha makes blocks only on demand, so no vote can be
   * late. It charges no fees, so the transfers that drive it change no balance.
   */
  GenesisParameters sourceParameters(ChainKind kind, ChainParameters real, AccountsRoot accounts) {
    ChainParameters chain =
        kind == ChainKind.ALPHA
            ? new ChainParameters(
                ChainTiming.ON_DEMAND.blockIntervalMillis(),
                votingPeriod(),
                notice(),
                FREEZE,
                activationHeight(),
                0,
                0,
                0,
                0,
                0,
                real.rulesVersion(),
                real.maxBlockBytes())
            : standIns.capIntervalAndExtendNotice(real, MAX_INTERVAL_MILLIS);
    return standIns
        .firstGenesisParameters(realSource.id().network(), kind, chain, List.of())
        .with(accounts);
  }

  /** Returns the accounts that send transactions during the rehearsal. */
  List<GenesisAccount> senders() {
    return standIns.fundedAccounts(List.of(BlockTrigger.sender()));
  }

  /** Each validator needs a block for its vote, and one for its readiness report. */
  private long votingPeriod() {
    return 4L * standIns.committee().size();
  }

  private long notice() {
    return FREEZE + standIns.committee().size();
  }

  /** Returns the Alpha height after which the proposal is submitted. */
  long submissionHeight() {
    return StandIns.DELTA_GATE + 1;
  }

  long activationHeight() {
    return 2 * submissionHeight() + votingPeriod() + notice();
  }

  /** Returns the proposed parameters of a target chain, with the stand-ins as its committee. */
  GenesisParameters targetParameters(ChainKind kind) {
    GenesisParameters real = realTarget.of(kind).parameters();
    return new GenesisParameters(
        real.network(),
        real.network() == realSource.id().network() ? 1 : 0,
        kind,
        standIns.capIntervalAndExtendNotice(real.chain(), MAX_INTERVAL_MILLIS),
        deltaGate(),
        standIns.committee(),
        real.accounts(),
        real.stored(),
        real.inherits());
  }

  private long deltaGate() {
    return Math.min(
        realTarget.alpha().parameters().deltaMinAlphaBlocks(),
        GenesisHeader.MAX_QUICK_BLOCKS + MAX_GATE_MILLIS / blockIntervalMillis());
  }

  private long blockIntervalMillis() {
    return Math.min(
        realTarget.alpha().parameters().chain().blockIntervalMillis(), MAX_INTERVAL_MILLIS);
  }

  /** Returns how much longer the real target chain would wait for its first block. */
  long extraRealPauseMillis(ChainKind kind) {
    GenesisParameters real = realTarget.alpha().parameters();
    boolean gated = kind == ChainKind.DELTA;
    long quick = realTarget.alpha().header().initialBlocksWithoutInterval();
    long realBlocks = Math.max(0, (gated ? real.deltaMinAlphaBlocks() : 1) - quick);
    long blocks = Math.max(0, (gated ? deltaGate() : 1) - quick);
    return LongMath.saturatedMultiply(realBlocks, real.chain().blockIntervalMillis())
        - blocks * blockIntervalMillis();
  }
}
