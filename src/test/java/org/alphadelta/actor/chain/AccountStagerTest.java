package org.alphadelta.actor.chain;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.typed.PostStop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.Pairs;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.governance.Actors;
import org.alphadelta.governance.Ballot;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.TestChains;
import org.alphadelta.ledger.tree.StateTree;
import org.alphadelta.store.chain.AccountEstimate;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Validator 1 of four proposes an upgrade. The actor runs on the test's thread. */
class AccountStagerTest {
  private static final int ACTIVATION = 30;
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final GenesisPair LISTED = Pairs.successor(SOURCE, 3, 1);
  private static final GenesisPair INHERITING =
      GenesisGenerator.pair(
          LISTED.alpha().parameters().inheriting(),
          LISTED.delta().parameters().inheriting(),
          LISTED.alpha().header().predecessor());

  private final TestChains chains = Pairs.chains(SOURCE);
  private final List<BehaviorTestKit<AccountStager.Command>> stagers = new ArrayList<>();

  @TempDir private Path directory;

  @AfterEach
  void stop() {
    stagers.forEach(stager -> stager.signal(PostStop.instance()));
  }

  private HomeLayout home() {
    return new HomeLayout(directory);
  }

  private BehaviorTestKit<AccountStager.Command> stager(int validator) {
    new ChainPointer(new FileDisk(), home()).pointAt(SOURCE.id());
    NodeEnvironment node =
        Pairs.machine(directory, Pairs.pins(SOURCE), Optional.of(Actors.pair(validator)));
    stagers.add(BehaviorTestKit.create(AccountStager.create(SOURCE.id(), node)));
    return stagers.getLast();
  }

  private void advance(BehaviorTestKit<AccountStager.Command> stager) {
    stager.run(new AccountStager.Advanced(chains.delta));
    stager.run(new AccountStager.Advanced(chains.alpha));
  }

  private Hash propose(GenesisPair target, int... yes) {
    Hash id =
        Pairs.propose(
            chains,
            1,
            Records.with(Pairs.terms(SOURCE, target, ACTIVATION), "readinessRequired", false));
    for (int voter : yes) {
      Pairs.include(chains, voter, new Payload.CastVote(id, Ballot.YES));
    }
    return id;
  }

  private StagingPlan plan(int validator) {
    return StagingPlan.after(chains.alpha, Optional.of(Actors.v(validator)));
  }

  /** The estimate is exact for a tree this small. */
  private long copied(ChainKind kind) {
    return AccountEstimate.of(home().staging(kind));
  }

  @Test
  void aProposalMakesOnlyItsYesVotersCopyUntilItHasEnoughVotes() {
    Hash id = propose(INHERITING, 1, 2);
    assertThat(plan(2)).isEqualTo(new StagingPlan.Copy(ACTIVATION));
    assertThat(plan(4)).isEqualTo(new StagingPlan.Discard());
    assertThat(StagingPlan.after(chains.alpha, Optional.empty())).isEqualTo(plan(4));

    Pairs.include(chains, 3, new Payload.CastVote(id, Ballot.YES));
    assertThat(StagingPlan.after(chains.alpha, Optional.empty())).isEqualTo(plan(2));
  }

  @Test
  void listedAccountsNeedNoCopy() {
    propose(LISTED, 1, 2, 3);
    assertThat(plan(1)).isEqualTo(new StagingPlan.Discard());
  }

  @Test
  void afterTheSplitOnlyNodesThatMayLeaveKeepTheCopy() {
    propose(INHERITING, 1, 2, 3);
    chains.alphaTo(ACTIVATION);
    assertThat(plan(1)).isEqualTo(new StagingPlan.Keep());
    assertThat(plan(4)).isEqualTo(new StagingPlan.Discard());
    assertThat(StagingPlan.after(chains.alpha, Optional.empty())).isEqualTo(plan(1));

    ChainHead later = Records.with(chains.alpha, "height", ACTIVATION + StagingPlan.KEPT_BLOCKS);
    assertThat(StagingPlan.after(later, Optional.empty())).isEqualTo(plan(4));
  }

  @Test
  void aLongVoteCostsFewUpdatesAndTheLastIsJustBeforeTheActivation() {
    StagingPlan.Copy plan = new StagingPlan.Copy(100_000);
    List<Long> updates = new ArrayList<>(List.of(0L));
    for (long height = 1; height < plan.activation(); height++) {
      if (plan.isDue(updates.getLast(), height)) {
        updates.add(height);
      }
    }
    assertThat(updates).hasSizeLessThan(20).endsWith(plan.activation() - 1);
  }

  @Test
  void followsTheAccountsAndDeletesTheCopyWhenTheProposalFails() {
    var stager = stager(1);
    propose(INHERITING, 1);
    advance(stager);
    assertThat(List.of(copied(ALPHA), copied(DELTA))).containsExactly(4L, 4L);

    Pairs.include(chains, 1, TestChains.pay(Actors.v(5), 1));
    advance(stager);
    assertThat(copied(ALPHA)).isEqualTo(4);
    chains.alphaTo(ACTIVATION - 1);
    Hash id = chains.alpha.state().governance().proposals().firstKey();
    assertThat(chains.alpha.state().governance().closure(id)).isEmpty();
    advance(stager);
    assertThat(copied(ALPHA)).isEqualTo(5);

    chains.alphaTo(ACTIVATION);
    advance(stager);
    assertThat(new FileDisk().list(home().chains())).containsExactly("current");
  }

  @Test
  void aLargeTreeIsCopiedInSeveralMessagesAndAlphaComesFirst() {
    Map<Bytes, Bytes> more = new HashMap<>();
    for (int i = 0; i < 5_000; i++) {
      more.put(Bytes.utf8("owner " + i), Bytes.utf8("credits"));
    }
    propose(INHERITING, 1);
    List<StateTree> trees = new ArrayList<>(chains.alpha.state().trees());
    trees.set(0, trees.getFirst().with(more));
    ChainState large = ChainState.of(SOURCE.id().network(), ALPHA, trees);
    chains.alpha = Records.with(chains.alpha, "state", large);

    var stager = stager(1);
    advance(stager);
    assertThat(home().staging(DELTA)).doesNotExist();
    stager.runOne();
    assertThat(copied(DELTA)).isEqualTo(4);
    assertThat(stager.selfInbox().hasMessages()).isFalse();
  }

  @Test
  void aPairThatTheNodeNoLongerRunsLeavesTheCopyAlone() {
    var stayer = stager(4);
    new FileDisk().mkdirs(home().staging(ALPHA));
    new ChainPointer(new FileDisk(), home()).pointAt(INHERITING.id());
    advance(stayer);
    assertThat(home().staging(ALPHA)).exists();

    propose(INHERITING, 1, 2, 3);
    advance(stayer);
    assertThat(home().staging(DELTA)).doesNotExist();
  }

  @Test
  void aFailureDoesNotStopTheActor() throws IOException {
    var stager = stager(1);
    propose(INHERITING, 1);
    Files.writeString(home().current(), "unreadable");
    advance(stager);
    assertThat(stager.isAlive()).isTrue();
  }
}
