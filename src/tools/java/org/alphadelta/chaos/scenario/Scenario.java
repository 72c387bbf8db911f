package org.alphadelta.chaos.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A chaos test: a network, the rules that attack it, when it ends and what must hold.
 *
 * @param name the file's name without its extension
 * @param about one sentence that says what the scenario shows
 * @param transfersPerSecond the load that clients send to honest nodes
 * @param workload the name of the workload that draws these transfers
 * @param rules the behaviours and faults. A node is Byzantine if it is the actor of a rule. An
 *     actor that is not a validator is an attacker from outside the committee.
 * @param operations what the operators do, in order. A scenario with operations has no joiners or
 *     calm of its own: its calm period begins after the last operation.
 */
public record Scenario(
    String name,
    String about,
    long seed,
    Network network,
    int transfersPerSecond,
    String workload,
    List<Rule> rules,
    List<Joiner> joiners,
    Optional<Calm> calm,
    End end,
    Expectations expect,
    Deployment deployment,
    List<OperationCall> operations) {
  /**
   * The validators and the chain parameters.
   *
   * @param governors the validators that approve upgrades and sign the genesis
   * @param validators the other validators
   * @param clustered the validators that run on several machines at the same time
   * @param blockInterval the longest time for which a proposer waits for a transaction
   * @param minBlockInterval the shortest time between two Alpha blocks
   * @param deltaGate the Alpha height at which Delta starts, or empty if Delta never starts
   */
  public record Network(
      List<String> governors,
      List<String> validators,
      List<String> clustered,
      Duration blockInterval,
      Duration minBlockInterval,
      OptionalLong deltaGate,
      Signers signers) {

    public Network {
      governors = List.copyOf(governors);
      validators = List.copyOf(validators);
      clustered = List.copyOf(clustered);
    }

    /** Returns the whole committee, governors first. */
    public List<String> members() {
      return Stream.concat(governors.stream(), validators.stream()).toList();
    }

    public Network withCommittee(List<String> otherGovernors, List<String> otherValidators) {
      return new Network(
          otherGovernors,
          otherValidators,
          clustered,
          blockInterval,
          minBlockInterval,
          deltaGate,
          signers);
    }

    public Network with(List<String> otherClustered, Signers otherSigners) {
      return new Network(
          governors,
          validators,
          otherClustered,
          blockInterval,
          minBlockInterval,
          deltaGate,
          otherSigners);
    }

    public Network withDeltaGate(OptionalLong gate) {
      return new Network(
          governors, validators, clustered, blockInterval, minBlockInterval, gate, signers);
    }

    /** Returns whether a validator has a remote signer, or several. */
    public boolean hasSigner(String node) {
      return signers.nodes().contains(node);
    }

    /** Returns the network with the newcomers of a scenario among its other validators. */
    public Network withNewcomersOf(List<OperationCall> operations) {
      return withCommittee(
          governors,
          Stream.concat(
                  validators.stream(), operations.stream().flatMap(one -> one.newcomers().stream()))
              .toList());
    }
  }

  /**
   * The validators whose signing state is at a remote signer.
   *
   * @param redundant those of them that are clusters with a signer on each host
   * @param distance the time that a message takes from a node to its signer, or back
   */
  public record Signers(List<String> nodes, List<String> redundant, Duration distance) {
    public static final Signers NONE = new Signers(List.of(), List.of(), Duration.ofMillis(1));

    public Signers {
      nodes =
          Stream.concat(
                  nodes.stream().filter(Predicate.not(redundant::contains)), redundant.stream())
              .toList();
      redundant = List.copyOf(redundant);
    }
  }

  /**
   * An honest observer that starts with nothing but the pins, when {@code chain} reaches {@code
   * height}.
   */
  public record Joiner(String name, ChainName chain, long height) {}

  /**
   * The start of the period without attacks and faults: at an Alpha height, or after this much time
   * if the chain does not get there.
   */
  public record Calm(long height, Duration atLatest) {}

  /**
   * The end of a run: when every honest node has reached its last height, or after {@code atMost}.
   *
   * @param height the last Alpha height
   */
  public record End(long height, Duration atMost) {

    public End withHeight(long otherHeight) {
      return new End(otherHeight, atMost);
    }
  }

  /**
   * What must hold besides the properties that are always checked.
   *
   * @param sometimes the situations that the run must reach
   * @param evidenceAgainst the validators against which an honest node must record evidence
   * @param decidesWithinRounds how many rounds a height may take once the calm period has begun
   * @param allCaughtUp how soon after the calm period begins all honest nodes must have caught up
   * @param observations what single nodes must say about the fault of a scripted test
   */
  public record Expectations(
      List<String> sometimes,
      List<String> evidenceAgainst,
      OptionalInt decidesWithinRounds,
      Optional<Duration> allCaughtUp,
      List<Observation> observations) {
    public static final Expectations NONE =
        new Expectations(List.of(), List.of(), OptionalInt.empty(), Optional.empty());

    public Expectations {
      sometimes = List.copyOf(sometimes);
      evidenceAgainst = List.copyOf(evidenceAgainst);
      observations = List.copyOf(observations);
    }

    public Expectations(
        List<String> sometimes,
        List<String> evidenceAgainst,
        OptionalInt decidesWithinRounds,
        Optional<Duration> allCaughtUp) {
      this(sometimes, evidenceAgainst, decidesWithinRounds, allCaughtUp, List.of());
    }
  }

  public Scenario {
    rules = List.copyOf(rules);
    joiners = List.copyOf(joiners);
    operations = List.copyOf(operations);
  }

  public boolean hasOperations() {
    return !operations.isEmpty();
  }

  /** Returns whether the scenario has payers or an exchange. */
  public boolean hasPayments() {
    return operations.stream()
        .anyMatch(one -> one.runsUntilSettle() || one.is("settle", "restart"));
  }

  /** Returns the probable stage after the first so many operations. No verdict may depend on it. */
  public Stage expectedStageAfter(int count) {
    Stage stage = firstStage();
    for (OperationCall operation : operations.subList(0, count)) {
      stage = operation.expectedAfter(stage);
    }
    return stage;
  }

  /** Returns the network as it starts. */
  public Stage firstStage() {
    return Stage.first(network, deployment);
  }

  /**
   * Returns the clustered validator to which a machine belongs. Any other node stands for itself.
   */
  public String nodeOf(String machine) {
    return network.clustered().stream()
        .filter(node -> deployment.machinesOf(node, network).contains(machine))
        .findFirst()
        .orElse(machine);
  }

  /** Returns the other machines of a machine's cluster, or none if it is in no cluster. */
  public List<String> siblingsOf(String machine) {
    return hasSiblings(machine)
        ? deployment.machinesOf(nodeOf(machine), network).stream()
            .filter(one -> !one.equals(machine))
            .toList()
        : List.of();
  }

  public boolean hasSiblings(String machine) {
    return network.clustered().contains(nodeOf(machine));
  }

  /** Returns the founders, followed by the nodes that a change may bring into the committee. */
  public List<String> validators() {
    return network.withNewcomersOf(operations).members();
  }

  /** Returns the nodes that run a behaviour, in the order of their first rule. */
  public List<String> byzantine() {
    return rules.stream().flatMap(rule -> rule.actor().stream()).distinct().toList();
  }

  /** Returns the behaviours of one node. */
  public List<Rule> rulesOf(String node) {
    return rules.stream().filter(rule -> rule.actor().equals(Optional.of(node))).toList();
  }

  public List<Rule> faults() {
    return rules.stream().filter(rule -> rule.actor().isEmpty()).toList();
  }

  public Scenario withSeed(long other) {
    return ScenarioDraft.of(this, d -> d.seed = other);
  }

  public Scenario withName(String other) {
    return ScenarioDraft.of(this, d -> d.name = other);
  }

  public Scenario withRules(List<Rule> other) {
    return ScenarioDraft.of(this, d -> d.rules = other);
  }
}
