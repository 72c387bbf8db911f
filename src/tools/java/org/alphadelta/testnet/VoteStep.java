package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.Ballot;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Participant;

/**
 * Proposes the second genesis pair, waits until the voters have fetched its parameter files, and
 * votes.
 */
final class VoteStep {
  private static final String STEP = "votes";

  /** Result: the proposal and its activation height. */
  record Voted(String proposal, long activation) {}

  private final RunContext run;
  private final BootstrappedNetwork network;
  private final List<Participant> founders;
  private final Watch watch;

  VoteStep(RunContext run, BootstrappedNetwork network) {
    this.run = run;
    this.network = network;
    this.founders = network.founders();
    this.watch = run.watch(founders);
  }

  /** {@code signing}: the machine that signs for the proposer, if that is another one. */
  Voted run(Optional<Participant> signing) {
    Voted voted = propose();
    fetched(voted);
    signing.ifPresent(
        machine ->
            watch.untilTrue(
                STEP,
                "both parameter files at " + machine,
                round ->
                    machine
                        .events("governor")
                        .filter(e -> VoteAssertions.pinned(e, network.second().params()))
                        .isPresent()));
    vote(voted);
    counted(voted);
    return voted;
  }

  private Voted propose() {
    Participant proposer = network.of(network.validators().proposer());
    StatusPoll seen = watch.now();
    long now =
        founders.stream()
            .mapToLong(
                node -> seen.height(node.name(), network.first().generation(), ChainKind.ALPHA))
            .max()
            .orElseThrow();
    long activation = run.plan().numbers().activationHeight(now, founders.size());
    run.begin(
        STEP,
        proposer
            + " proposes "
            + network.first().generation()
            + " to "
            + network.second().generation()
            + " at Alpha height "
            + activation);
    String terms = run.directory().terms().toString();
    String params = run.directory().genesis(1).toString();
    String home = proposer.home().toString();
    run.runner()
        .demand(
            STEP,
            "proposal",
            "draft",
            terms,
            "--params",
            params,
            "--home",
            home,
            "--activation-height",
            String.valueOf(activation),
            "--min-governors",
            String.valueOf(count(Ballot.YES, Role.GOVERNOR)),
            "--min-public",
            "1",
            "--readiness-required");
    run.runner().demand(STEP, "proposal", "submit", terms, "--home", home, "--params", params);
    String id =
        watch.until(
            STEP,
            "the proposal in the state of all",
            round -> founders.stream().map(this::proposal).reduce(this::agreed).orElseThrow());
    Participant asked = last();
    JsonNode stored =
        asked
            .value("network_upgrade_proposals", id)
            .orElseThrow(() -> new MissionFailed(STEP, asked.name() + " shows no proposal " + id));
    run.runLog().check(VoteAssertions.stored(stored, id, network.second(), activation));
    run.runLog().check(VoteAssertions.openTally(tally(asked, id), network.validators().needed()));
    return new Voted(id, activation);
  }

  /** The id of our proposal, as one node shows it. */
  private Optional<String> proposal(Participant node) {
    for (JsonNode proposal :
        node.ask("/v1/proposals")
            .map(p -> p.path("proposals"))
            .orElseGet(MissingNode::getInstance)) {
      if (Assertions.text(proposal, "alpha_expected_hash").equals(network.second().alpha())) {
        return Optional.of(Assertions.text(proposal, "proposal_id"));
      }
    }
    return Optional.empty();
  }

  private Optional<String> agreed(Optional<String> one, Optional<String> other) {
    return one.filter(id -> other.filter(id::equals).isPresent());
  }

  private void fetched(Voted voted) {
    Validators validators = network.validators();
    List<Validator> without =
        validators.voting(Ballot.YES).stream()
            .filter(voter -> !voter.equals(validators.proposer()))
            .toList();
    List<Participant> voters = network.of(without);
    run.begin(
        STEP,
        Validators.names(without)
            + " fetch both parameter files through the node network and rebuild the genesis");
    List<String> cids = network.second().params();
    watch.untilTrue(
        STEP,
        "both parameter files at " + Validators.names(without),
        round ->
            voters.stream()
                .allMatch(
                    v ->
                        v.events("governor")
                            .filter(e -> VoteAssertions.pinned(e, cids))
                            .isPresent()));
    run.runLog()
        .check(
            new Check(
                "votes.parameters",
                true,
                "both files checked and kept by "
                    + voters.size()
                    + " voters who were not given them"));
    for (Participant voter : voters) {
      CommandRunner.Outcome verified =
          run.runner()
              .type("proposal", "verify", voted.proposal(), "--home", voter.home().toString());
      run.runLog()
          .check(
              Check.of(
                  "votes.rebuilt." + voter.name(),
                  verified.exitCode() == 0,
                  verified.exitCode() == 0
                      ? "rebuilt from its own files, as expected"
                      : "exit code " + verified.exitCode() + ": " + verified.complaint(),
                  "exit code 0"));
    }
  }

  private void vote(Voted voted) {
    Validators validators = network.validators();
    List<Validator> order = new ArrayList<>(validators.founders());
    Collections.shuffle(order, run.choice());
    run.begin(
        STEP,
        Validators.names(validators.voting(Ballot.YES))
            + " vote Yes, "
            + Validators.names(validators.voting(Ballot.NO))
            + " No, in the order "
            + order);
    for (Validator voter : order) {
      run.runner()
          .demand(
              STEP,
              "proposal",
              "vote",
              voted.proposal(),
              voter.vote().orElseThrow().label(),
              "--home",
              network.of(voter).home().toString(),
              "--yes");
    }
  }

  private void counted(Voted voted) {
    Participant asked = last();
    int yes = network.validators().voting(Ballot.YES).size();
    run.begin(
        STEP,
        "the tally of chain state, asked over REST: GET "
            + asked.rest()
            + "/v1/proposals/"
            + voted.proposal()
            + "/tally");
    JsonNode tally =
        watch.until(
            STEP,
            "all votes in the tally, and the readiness of " + yes + " that say Yes",
            round ->
                asked
                    .ask("/v1/proposals/" + voted.proposal() + "/tally")
                    .filter(t -> said(t) >= founders.size() && attested(t) >= yes));
    run.runLog().check(ready(tally));
    run.runLog()
        .check(
            VoteAssertions.closedTally(
                tally,
                network.validators().needed(),
                count(Ballot.YES, Role.GOVERNOR),
                count(Ballot.NO, Role.GOVERNOR),
                count(Ballot.YES, Role.PUBLIC)));
    ballots(voted);
  }

  /** Asks another node than the one that gave the tally; it may be a block behind. */
  private void ballots(Voted voted) {
    Map<String, String> found = new LinkedHashMap<>();
    Map<String, String> wanted = new LinkedHashMap<>();
    Participant other = network.of(network.validators().proposer());
    NetworkId source = network.first().generation().network();
    watch.untilTrue(
        STEP,
        "all votes at " + other,
        round ->
            other
                .ask("/v1/proposals/" + voted.proposal() + "/tally")
                .filter(tally -> said(tally) >= founders.size())
                .isPresent());
    for (Participant voter : founders) {
      wanted.put(voter.name(), voter.vote().orElseThrow().label());
      other
          .value("upgrade_votes", voted.proposal() + ":" + voter.address(source))
          .ifPresent(v -> found.put(voter.name(), Assertions.text(v, "ballot")));
    }
    run.runLog().check(VoteAssertions.ballots(found, wanted));
  }

  /** A Yes counts only when its validator attests on the chain what its node has computed. */
  private static Check ready(JsonNode tally) {
    int ready = tally.path("committed").size();
    int divergent = tally.path("divergent").size();
    return Check.of(
        "votes.ready",
        divergent == 0,
        ready + " attested the expected hashes, " + divergent + " others",
        "nobody who computed another genesis");
  }

  private static int attested(JsonNode tally) {
    return tally.path("committed").size() + tally.path("divergent").size();
  }

  private static long said(JsonNode tally) {
    long said = 0;
    for (String electorate : List.of("governors", "public")) {
      for (Ballot ballot : Ballot.values()) {
        said += tally.path(electorate).path(ballot.label()).asLong(0);
      }
    }
    return said;
  }

  private static JsonNode tally(Participant asked, String id) {
    return ConsensusStep.demand(asked, "/v1/proposals/" + id + "/tally");
  }

  /** A founder that did not make the proposal. */
  private Participant last() {
    return founders.get(founders.size() - 1);
  }

  private int count(Ballot ballot, Role role) {
    return (int)
        network.validators().with(0, role).stream().filter(voter -> voter.votes(ballot)).count();
  }
}
