package org.alphadelta.chaos.attack;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.ProcessHost;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.api.json.GovernanceApi;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Reads the {@link AttackerState} from the public port of the honest node inside, in the
 * background.
 */
final class AttackerStatePoll implements AttackerState.Source {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final AtomicBoolean reading = new AtomicBoolean();
  private final CountDownLatch first = new CountDownLatch(1);
  private volatile Optional<NodeHttpClient> client = Optional.empty();
  private volatile Optional<AttackerState> latest = Optional.empty();

  @Override
  public void refreshInBackground(Context context) {
    if (context.host() instanceof ProcessHost host && reading.compareAndSet(false, true)) {
      HomeLayout home = new HomeLayout(host.home());
      PublicKey key = host.signer().publicKey();
      Thread.ofVirtual().name("standing-poll").start(() -> pollOnce(home, key));
    }
  }

  @Override
  public Optional<AttackerState> latest() {
    return latest;
  }

  /** Blocks until a poll has succeeded. Returns 0 if none does in time. */
  long awaitNextSequence() {
    return Uninterruptibles.awaitUninterruptibly(first, PATIENCE)
        ? latest.orElseThrow().nextSequence()
        : 0;
  }

  private void pollOnce(HomeLayout home, PublicKey key) {
    try {
      if (client.isEmpty()) {
        client = AdminFile.readIfRunning(home).flatMap(admin -> admin.publicClient(home));
      }
      client.ifPresent(
          node -> {
            latest = Optional.of(readState(node, key));
            first.countDown();
          });
    } catch (IOException | OperatorError notReady) {
      // The node is starting, or between two chains. The next poll tries again.
    } finally {
      reading.set(false);
    }
  }

  private static AttackerState readState(NodeHttpClient node, PublicKey key) {
    List<AttackerState.OpenProposal> open =
        node.get("/v1/proposals", GovernanceApi.ProposalsJson.class).proposals().stream()
            .filter(proposal -> proposal.status() == ProposalStatus.OPEN)
            .sorted(Comparator.comparingLong(proposal -> proposal.terms().activationHeight()))
            .map(
                p ->
                    new AttackerState.OpenProposal(
                        p.proposalId(),
                        p.proposer().key(),
                        p.votingEndsHeight(),
                        p.terms().alphaExpectedHash(),
                        readBallot(node, p.proposalId(), key)))
            .toList();
    String account =
        node.get("/network/program/credits.alpha/mapping/" + Mappings.ACCOUNT + "/" + key.hex())
            .toString();
    return new AttackerState(
        Json.readEntry(account, StateApi.AccountJson.class)
            .value()
            .map(StateApi.AccountJson::nextSequence)
            .orElse(0L),
        open);
  }

  private static Optional<Ballot> readBallot(NodeHttpClient node, Hash proposal, PublicKey key) {
    return node
        .get("/v1/proposals/" + proposal.hex() + "/votes", GovernanceApi.VotesJson.class)
        .votes()
        .stream()
        .map(GovernanceApi.VoteJson::cast)
        .filter(cast -> cast.voter().key().equals(key))
        .map(GovernanceApi.BallotJson::ballot)
        .findFirst();
  }
}
