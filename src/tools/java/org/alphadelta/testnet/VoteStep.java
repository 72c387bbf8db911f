package org.alphadelta.testnet;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.api.json.GovernanceApi.BallotJson;
import org.alphadelta.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.api.json.GovernanceApi.ProposalsJson;
import org.alphadelta.api.json.GovernanceApi.TallyJson;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.Ballot;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Participant;

/**
 * The voting step of a test run. It proposes the upgrade, waits until the voters have fetched the
 * parameter files from which the new genesis is generated, and casts the votes.
 */
final class VoteStep {
  private static final String STEP = "votes";

  /** The id of the proposal and its activation height. */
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

  /**
   * Proposes the upgrade and casts all votes. If the proposing validator runs on several machines,
   * {@code signing} is the machine that currently signs for it.
   */
  Voted run(Optional<Participant> signing) {
    Voted voted = propose();
    fetched(voted);
    signing.ifPresent(
        machine ->
            watch.untilTrue(
                STEP, "both parameter files on " + machine, round -> hasParameters(machine)));
    vote(voted);
    counted(voted);
    return voted;
  }

  private Voted propose() {
    String params = new TargetGenesis(run, network).create(STEP).toString();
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
            + " proposes to upgrade "
            + network.first().generation()
            + " to "
            + network.second().generation()
            + " at Alpha height "
            + activation);
    String terms = run.directory().terms().toString();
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
            "the proposal on all nodes",
            round -> founders.stream().map(this::proposal).reduce(this::agreed).orElseThrow());
    Participant asked = last();
    ProposalJson stored =
        asked
            .value("network_upgrade_proposals", id, ProposalJson.class)
            .orElseThrow(
                () -> new MissionFailed(STEP, asked.name() + " does not serve proposal " + id));
    run.runLog()
        .check(
            VoteAssertions.stored(
                stored.proposalId(), stored.terms(), Hash.ofHex(id), network.second(), activation));
    run.runLog().check(VoteAssertions.openTally(tally(asked, id), network.validators().needed()));
    return new Voted(id, activation);
  }

  /**
   * Returns the id of the upgrade proposal that this test run has submitted, or empty if the node
   * does not list that proposal yet.
   */
  private Optional<String> proposal(Participant node) {
    return node.ask("/v1/proposals", ProposalsJson.class).stream()
        .flatMap(all -> all.proposals().stream())
        .filter(p -> p.terms().alphaExpectedHash().hex().equals(network.second().alpha()))
        .map(p -> p.proposalId().hex())
        .findFirst();
  }

  private boolean hasParameters(Participant node) {
    return VoteAssertions.pinned(node.events("governor"), network.second().params());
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
            + " fetch both parameter files from their peers and rebuild the genesis");

    watch.untilTrue(
        STEP,
        "both parameter files on " + Validators.names(without),
        round -> voters.stream().allMatch(this::hasParameters));
    run.runLog()
        .check(
            new Check(
                "votes.parameters",
                true,
                "both files were fetched and verified by " + voters.size() + " voters"));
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
                      ? "the rebuilt genesis matches the proposal"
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
            + " vote Yes; No votes: "
            + Validators.names(validators.voting(Ballot.NO))
            + "; order of voting: "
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
        "Read the tally: GET " + asked.rest() + "/v1/proposals/" + voted.proposal() + "/tally");
    TallyJson tally =
        watch.until(
            STEP,
            "all votes in the tally, and the readiness of " + yes + " Yes voters",
            round ->
                asked
                    .ask("/v1/proposals/" + voted.proposal() + "/tally", TallyJson.class)
                    .filter(t -> votesCast(t) >= founders.size() && attested(t) >= yes));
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

  /**
   * Checks that the chain state holds each validator's vote. First waits until the queried node has
   * counted all votes, because that node may be a block behind the others.
   */
  private void ballots(Voted voted) {
    Map<String, String> found = new LinkedHashMap<>();
    Map<String, String> wanted = new LinkedHashMap<>();
    Participant other = network.of(network.validators().proposer());
    NetworkId source = network.first().generation().network();
    watch.untilTrue(
        STEP,
        "all votes on " + other,
        round ->
            other
                .ask("/v1/proposals/" + voted.proposal() + "/tally", TallyJson.class)
                .filter(tally -> votesCast(tally) >= founders.size())
                .isPresent());
    for (Participant voter : founders) {
      wanted.put(voter.name(), voter.vote().orElseThrow().label());
      other
          .value("upgrade_votes", voted.proposal() + ":" + voter.address(source), BallotJson.class)
          .ifPresent(v -> found.put(voter.name(), v.ballot().label()));
    }
    run.runLog().check(VoteAssertions.ballots(found, wanted));
  }

  /**
   * Checks that no validator has reported genesis hashes that differ from those in the upgrade
   * proposal. A Yes voter reports on chain which hashes it computed, and counts as ready only if
   * they match.
   */
  private static Check ready(TallyJson tally) {
    int ready = tally.committed().size();
    int divergent = tally.divergent().size();
    return Check.of(
        "votes.ready",
        divergent == 0,
        ready
            + " validators attested the expected genesis hashes, "
            + divergent
            + " attested different hashes",
        "no different hashes");
  }

  private static int attested(TallyJson tally) {
    return tally.committed().size() + tally.divergent().size();
  }

  private static long votesCast(TallyJson tally) {
    return Stream.of(tally.governors(), tally.publics())
        .mapToLong(e -> e.yes() + e.no() + e.abstain())
        .sum();
  }

  private static TallyJson tally(Participant node, String id) {
    return node.require("/v1/proposals/" + id + "/tally", TallyJson.class);
  }

  /** Returns a validator of the initial committee other than the one that proposes the upgrade. */
  private Participant last() {
    return founders.get(founders.size() - 1);
  }

  private int count(Ballot ballot, Role role) {
    return (int)
        network.validators().with(0, role).stream().filter(voter -> voter.votes(ballot)).count();
  }
}
