package org.alphadelta.app.upgrade;

import static org.alphadelta.harness.ProposedUpgrade.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ObjectArrays;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.Records;
import org.alphadelta.app.Adn;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.harness.AdminOrders;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.ProposedUpgrade;
import org.alphadelta.harness.Simulated;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.node.api.json.GovernanceApi.VotesJson;
import org.alphadelta.node.api.json.RequestApi.RecordedVoteJson;
import org.alphadelta.operator.access.OperatorErrors;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.NodeLink;
import org.alphadelta.operator.proposal.VoteWait;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.governor.GovernorEvent.VoteCast;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Yes is journaled while Alpha stalls, so no block can take it yet. */
@NotInMainnetBuild
@Simulated
class RecordedVoteIT {
  private static final ChainTiming TIMING = new ChainTiming(500, 60);

  @TempDir private Path directory;

  @Test
  void aYesThatFindsTheMempoolFullIsRecordedAndCastLater() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 2, TIMING)) {
      LiveMember voter = network.members().getFirst();
      LiveMember other = network.members().getLast();
      ProposedUpgrade upgrade = proposeAndStall(network);
      fillMempool(voter, other);

      Adn.Outcome first = vote(voter, upgrade, "yes", "--timeout", "1s");
      assertThat(first.exitCode()).as(first.err()).isEqualTo(ExitCode.CANNOT_TELL);
      assertThat(first.err()).contains("mempool", "is final, and may still count");
      assertThat(vote(voter, upgrade, "no").exitCode()).isEqualTo(ExitCode.NO);
      assertThat(vote(voter, upgrade, "yes", "--wait", "--timeout", "1s").exitCode())
          .isEqualTo(ExitCode.CANNOT_TELL);
      assertThat(
              Adn.run(
                      "journal",
                      "show",
                      "--home",
                      voter.home().toString(),
                      "--type",
                      "admin-outcome")
                  .out()
                  .lines())
          .filteredOn(line -> line.contains("cast-vote") && line.contains("refused"))
          .hasSize(1);

      // The command's own checks fail from now on, but they cannot take the Yes back.
      Files.writeString(new HomeLayout(voter.home()).pins(), "damaged");
      network.start(other);
      assertThat(vote(voter, upgrade, "yes").exitCode()).isZero();
      assertThat(ballotOf(voter, upgrade)).contains(Ballot.YES);
    }
  }

  @Test
  void afterVotingOnlyACountedYesSucceedsAndNothingIsSent() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 2, TIMING)) {
      LiveMember voter = network.members().getFirst();
      LiveMember late = network.members().getLast();
      network.members().forEach(network::start);
      ProposedUpgrade upgrade = ProposedUpgrade.submit(network, TIMING);
      upgrade.awaitRebuild(voter);
      Adn.Outcome counted = vote(voter, upgrade, "yes");
      assertThat(counted.exitCode()).as(counted.err()).isZero();
      await("the end of voting", () -> late.has("governor", "status-recorded"));

      assertThat(vote(voter, upgrade, "yes").out()).isEqualTo(counted.out());
      Adn.Outcome refused = vote(late, upgrade, "yes");
      assertThat(refused.exitCode()).as(refused.err()).isEqualTo(ExitCode.NO);
      assertThat(Adn.run("journal", "show", "--home", late.home().toString()).out())
          .doesNotContain("cast-vote");

      // As if that Yes had been signed in time, on a node that was cut off.
      NodeLink link =
          NodeLink.dialLater(
              () -> NodeHttpClient.at(URI.create("http://127.0.0.1:" + late.restPort())),
              OperatorErrors::of);
      VoteWait wait = new VoteWait(link, Hash.ofHex(upgrade.id()), Ballot.YES, (id, status) -> {});
      Address address = new Address(network.pair().network(), late.key());
      var sent =
          new RecordedVoteJson(Optional.empty(), address, Optional.empty(), Optional.empty());
      assertThatThrownBy(() -> wait.awaitCounted(sent, new Deadline(1)))
          .isInstanceOfSatisfying(
              OperatorError.class, error -> assertThat(error.exitCode()).isEqualTo(ExitCode.NO));
    }
  }

  @Test
  void afterVotingOnlyTheCountedBallotCanBeRepeated() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 2, TIMING)) {
      LiveMember voter = network.members().getFirst();
      network.members().forEach(network::start);
      ProposedUpgrade upgrade = ProposedUpgrade.submit(network, TIMING);
      Adn.Outcome counted = vote(voter, upgrade, "no");
      assertThat(counted.exitCode()).as(counted.err()).isZero();
      await("the end of voting", () -> voter.has("governor", "status-recorded"));

      assertThat(vote(voter, upgrade, "no").out()).isEqualTo(counted.out());
      assertThat(vote(voter, upgrade, "abstain").exitCode()).isEqualTo(ExitCode.NO);
      assertThat(vote(network.members().getLast(), upgrade, "no").exitCode())
          .isEqualTo(ExitCode.NO);
    }
  }

  @Test
  void anUnsentYesOfRelease040IsCastOnlyByTheValidatorThatWroteTheJournal() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory, 2, TIMING)) {
      LiveMember voter = network.members().getFirst();
      LiveMember other = network.members().getLast();
      ProposedUpgrade upgrade = proposeAndStall(network);
      assertThat(vote(voter, upgrade, "yes", "--timeout", "0s").exitCode())
          .isEqualTo(ExitCode.CANNOT_TELL);
      network.stop(List.of(voter));

      HomeLayout own = new HomeLayout(voter.home());
      HomeLayout copy = new HomeLayout(other.home());
      Forgery.rewrite(own.journal(), records -> records.replaceAll(RecordedVoteIT::withoutVoter));
      Directories.delete(own.mempools());
      Directories.delete(copy.journal());
      Files.createDirectories(copy.journal());
      Forgery.write(copy.journal(), Forgery.read(own.journal()));
      for (LiveMember node : network.members()) {
        ProposedUpgrade.adn("journal", "anchor", "--accept", "--yes", "--home", node.home());
      }
      network.members().forEach(network::start);

      await("the Yes", () -> ballotOf(voter, upgrade).isPresent());
      assertThat(vote(other, upgrade, "no", "--wait").exitCode()).isZero();
      assertThat(ballotOf(other, upgrade)).contains(Ballot.NO);
    }
  }

  private static JournalRecord withoutVoter(JournalRecord record) {
    if (!record.manifest().equals("governor.vote-cast.2")) {
      return record;
    }
    VoteCast cast =
        Codec.forType(VoteCast.class).decode(record.payload()).toOptional().orElseThrow();
    VoteCast unnamed = new VoteCast(cast.chain(), cast.proposal(), cast.ballot(), Optional.empty());
    return Records.with(
        Records.with(record, "manifest", "governor.vote-cast.1"), "payload", unnamed.canonical());
  }

  private static ProposedUpgrade proposeAndStall(LiveNetwork network) {
    network.members().forEach(network::start);
    ProposedUpgrade upgrade = ProposedUpgrade.submit(network, TIMING);
    network.members().forEach(upgrade::awaitRebuild);
    network.stop(List.of(network.members().getLast()));
    return upgrade;
  }

  private static void fillMempool(LiveMember payer, LiveMember payee) {
    NodeHttpClient admin = payer.adminClient();

    assertThatThrownBy(
            () -> {
              for (int i = 0; i <= 1_000; i++) {
                admin.post("/v1/admin/transfers", AdminOrders.next("alpha", payee.key().hex(), 1));
              }
            })
        .isInstanceOf(OperatorError.class)
        .hasMessageContaining("mempool-full");
  }

  private static Adn.Outcome vote(
      LiveMember node, ProposedUpgrade upgrade, String ballot, String... options) {
    String[] command = {
      "proposal",
      "vote",
      upgrade.id(),
      ballot,
      "--yes",
      "-o",
      "json",
      "--home",
      node.home().toString()
    };
    return Adn.run(ObjectArrays.concat(command, options, String.class));
  }

  private static Optional<Ballot> ballotOf(LiveMember node, ProposedUpgrade upgrade) {
    return node.ask("/v1/proposals/" + upgrade.id() + "/votes", VotesJson.class).stream()
        .flatMap(votes -> votes.votes().stream())
        .filter(vote -> vote.cast().voter().key().equals(node.key()))
        .map(vote -> vote.cast().ballot())
        .findFirst();
  }
}
