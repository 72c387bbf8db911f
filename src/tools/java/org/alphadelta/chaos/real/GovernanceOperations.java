package org.alphadelta.chaos.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.governance.ChangeStatus;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.SignerSetup;
import org.alphadelta.harness.Terminal;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.Transaction;

/**
 * The operations that go through the chain: changes of the committee and its parameters
 * (docs/tasks/change-validators.md) and upgrades (docs/tasks/upgrade-a-network.md).
 */
final class GovernanceOperations {

  /** The Alpha blocks that may pass between the draft of a proposal and its inclusion. */
  static final long MARGIN_BLOCKS = 10;

  /** A surge begins this many blocks early, so that some transfers still wait at the activation. */
  private static final long SURGE_BLOCKS = 4;

  private static final Pattern KEY_REQUEST =
      Pattern.compile("'adn keys generate (.+) --passphrase-file (.+)', copy");

  private final RunContext run;
  private final Crew crew;
  private final Clients clients;
  private final Narrator narrator;
  private long activation;

  GovernanceOperations(RunContext run, Crew crew, Clients clients, Narrator narrator) {
    this.narrator = narrator;
    this.run = run;
    this.crew = crew;
    this.clients = clients;
  }

  private ChainName chain(ChainKind kind) {
    return ChainName.of(crew.stage().pair(), kind);
  }

  /**
   * Returns when both chains have changed their committee. A newcomer must be running.
   *
   * @param rivalFee a transfer fee that wins its vote first, and may lapse the change
   */
  void change(Change change, OptionalLong rivalFee) {
    Supplier<Hash> asking = asking(change);
    if (rivalFee.isEmpty()) {
      awaitEffect(decision(asking.get()));
      return;
    }
    String rival = voters("").getLast();
    Hash fee =
        elect(
            rival,
            parameters(List.of("--transfer-fee", rivalFee.getAsLong())),
            "",
            Optional.empty());
    // A validator has one open change at a time, so it cannot race against itself.
    boolean sameSender = List.of(change.node(), voters(change.node()).getFirst()).contains(rival);
    if (!sameSender && closed(fee).isEmpty()) {
      ChangeJson raced = decision(asking.get());
      if (raced.status() != ChangeStatus.LAPSED) {
        awaitEffect(raced);
        return;
      }
    }
    // The chain accepts no other change until the approved one is in effect.
    awaitEffect(decision(fee));
    awaitEffect(decision(asking.get()));
  }

  /** Returns how to put a change on chain with all its votes. The result is the change's id. */
  private Supplier<Hash> asking(Change change) {
    String node = change.node();
    Address address = run.homes().addressOf(node, crew.stage().network());
    Function<List<Object>, Supplier<Hash>> proposal =
        words -> () -> elect(voters(node).getFirst(), words, node, change.newcomer());
    return switch (change.kind()) {
      case ADD ->
          proposal.apply(
              List.of(
                  "add",
                  application(node, HomeSetup.nameOptions(node)),
                  "--role",
                  change.role().label()));
      case REMOVE -> proposal.apply(List.of("remove", address));
      case REPLACE ->
          proposal.apply(
              List.of(
                  "replace", address, application(change.successor().orElseThrow(), List.of())));
      case ROLE -> proposal.apply(List.of("role", address, change.role().label()));
      case LEAVE -> () -> ask(node, () -> crew.type(node, "validator leave --yes"));
      case ROTATE -> () -> rotate(node);
    };
  }

  /** Returns when both chains have the new values. Some transfers wait while they take effect. */
  void setParameters(Arguments values) {
    List<Object> options = new ArrayList<>();
    for (String name : values.values().keySet()) {
      String unit = Deployment.PARAMETERS.contains(name) ? "blocks" : "";
      options.addAll(List.of("--" + name, values.number(name).orElseThrow() + unit));
    }
    ChangeJson decided =
        decision(elect(voters("").getFirst(), parameters(options), "", Optional.empty()));
    clients.surge();
    awaitEffect(decided);
  }

  private static List<Object> parameters(List<Object> options) {
    return Stream.concat(Stream.<Object>of("parameters"), options.stream()).toList();
  }

  /**
   * Returns a change that is no longer open, as the first honest validator that knows it sees it.
   */
  private Optional<ChangeJson> closed(Hash id) {
    return crew.stage().signing().stream()
        .sorted(Comparator.comparing(run.scenario().byzantine()::contains))
        .flatMap(
            node ->
                crew
                    .holder(node)
                    .member()
                    .ask("/v1/validators/changes/" + id.hex(), ChangeDetailJson.class)
                    .stream())
        .findFirst()
        .map(ChangeDetailJson::change)
        .filter(change -> change.status() != ChangeStatus.OPEN);
  }

  private ChangeJson decision(Hash id) {
    return new Scene(run, crew).await("the decision on the change", () -> closed(id));
  }

  private void awaitEffect(ChangeJson change) {
    long effective =
        change
            .effectiveHeight()
            .orElseThrow(
                () ->
                    new MissionFailed("the change is " + change.status() + ", against the votes"));
    for (ChainKind kind : ChainKind.values()) {
      crew.await(
          "the new committee of " + chain(kind).words(),
          () -> crew.chains().lastChange(chain(kind)) >= effective - 1);
    }
  }

  private Path application(String node, List<String> options) {
    Path file = run.homes().node(node).beside("application.json");
    crew.insist(
        "the application of " + node,
        () -> crew.type(node, "validator apply --out %s %s", file, options));
    return file;
  }

  /**
   * Returns the running governors. The subject of a change comes late, and liars last, because they
   * may be silent.
   */
  private List<String> governors(String subject) {
    return crew.stage().signing().stream()
        .filter(crew.stage().committee().governors()::contains)
        .sorted(
            Comparator.<String, Boolean>comparing(run.scenario().byzantine()::contains)
                .thenComparing(subject::equals))
        .toList();
  }

  /** Returns as many governors as a change needs. */
  private List<String> voters(String subject) {
    return governors(subject).stream()
        .limit(Quorum.governanceNeeded(crew.stage().committee().governors().size()))
        .toList();
  }

  /** Types a command until a block holds its change, and returns the id of that change. */
  private Hash ask(String node, Supplier<Terminal.Outcome> command) {
    crew.chains().forgetTransactions();
    Transaction sent = crew.send(node, Payload.ProposeChange.class, command);
    return ((Payload.ProposeChange) sent.payload())
        .change()
        .id(sent.chain(), sent.sender(), sent.sequence());
  }

  /** Returns when a proposal has won its vote, or is closed. */
  private Hash elect(
      String proposer, List<Object> proposal, String subject, Optional<String> newcomer) {
    clients.pauseAlpha(true);
    Hash id = ask(proposer, () -> crew.type(proposer, "validator propose %s", proposal));
    BiPredicate<String, Class<? extends Payload>> isDone =
        (node, kind) -> crew.chains().included(node, kind).isPresent() || closed(id).isPresent();
    newcomer.ifPresent(
        node ->
            crew.await(
                "the confirmation of " + node, () -> isDone.test(node, Payload.ConfirmSync.class)));
    for (String node : voters(subject)) {
      crew.bringAbout(
          "a block with the vote of " + node,
          () -> isDone.test(node, Payload.VoteOnChange.class),
          () -> crew.type(node, "proposal vote %s yes --yes", id.hex()));
    }
    clients.pauseAlpha(false);
    return id;
  }

  private Hash rotate(String node) {
    crew.services().signer(node).ifPresent(SignerHost::addKey);
    return ask(
        node,
        () -> {
          Terminal.Outcome outcome = crew.type(node, "validator rotate-key --yes");
          Matcher request = KEY_REQUEST.matcher(outcome.err());
          if (request.find()) {
            distribute(node, Path.of(request.group(1)), request.group(2));
          }
          return outcome;
        });
  }

  /**
   * Generates a cluster's next key on the holder, as its refusal has asked, and gives it to the
   * other machines.
   */
  private void distribute(String node, Path key, String passphrase) {
    run.terminal().adn("keys generate %s --passphrase-file %s", key, passphrase);
    for (NodeHome machine : crew.machines(node)) {
      if (!key.startsWith(machine.path())) {
        run.terminal().shell("cp -p %s %s", key, machine.path().resolve("keys"));
        crew.stop(machine);
        crew.start(machine);
      }
    }
  }

  /**
   * Returns when all votes are final and the honest Yes voters are ready. Alpha stays slow.
   *
   * @param spareBlocks the Alpha blocks by which the activation is put off
   */
  void propose(Operation upgrade, long spareBlocks) {
    Stage voted = crew.stage().proposing(upgrade);
    List<String> yes = voted.proposed().orElseThrow().yes();
    String proposer =
        governors("").stream().filter(yes::contains).findFirst().orElse(yes.getFirst());
    PairName target = voted.pair().next().orElseThrow();
    Path folder = run.homes().genesis().folder(target);
    crew.insist(
        "the new genesis",
        () ->
            run.terminal()
                .type(
                    "genesis create --from %s --yes --out %s %s",
                    crew.holder(proposer).path(), folder, differences(voted, upgrade)));
    crew.record(new Event.GenesisCreated(target, run.homes().genesis().read(target)));
    clients.pauseAlpha(true);
    Transaction sent =
        crew.send(
            proposer,
            Payload.SubmitProposal.class,
            () -> submit(proposer, upgrade, folder, spareBlocks));
    ProposalTerms terms = ((Payload.SubmitProposal) sent.payload()).terms();
    String id = terms.id(sent.chain(), sent.sender(), sent.sequence()).hex();
    activation = terms.activationHeight();
    narrator.submitted(upgrade, Hash.ofHex(id), activation, new Scene(run, crew));
    if (upgrade.arguments().flag("preflight")) {
      yes.forEach(
          node ->
              crew.insist(
                  "the preflight of " + node, () -> crew.type(node, "upgrade preflight %s", id)));
    }
    List<String> voters = new ArrayList<>(voted.signing());
    voters.removeAll(upgrade.arguments().list("absent"));
    Collections.shuffle(voters, new Random(run.scenario().seed()));
    for (String node : voters) {
      if (!yes.contains(node) && !run.homes().roster().isHonest(node)) {
        // Peers may disconnect a liar before its vote reaches them. It stays behind all the same.
        crew.insist("the No of " + node, () -> crew.type(node, "proposal vote %s no --yes", id));
        continue;
      }
      if (!yes.contains(node) && changesItsMind(node)) {
        voteNoAfterDismissedYes(node, id);
        continue;
      }
      crew.send(
          node,
          Payload.CastVote.class,
          () ->
              crew.type(node, "proposal vote %s %s --yes", id, yes.contains(node) ? "yes" : "no"));
    }
    yes.stream()
        .filter(run.homes().roster()::isHonest)
        .forEach(
            node ->
                crew.await(
                    "the readiness of " + node,
                    () -> crew.chains().included(node, Payload.AttestReadiness.class).isPresent()));
    crew.enter(voted);
    new Sentries(run).holdBack(crew);
  }

  /** Half of the No voters with a remote signer first try a Yes. */
  private boolean changesItsMind(String node) {
    return crew.services().signer(node).isPresent()
        && run.homes().roster().isHonest(node)
        && (run.scenario().seed() + node.hashCode()) % 2 == 0;
  }

  /** Both votes are typed again until the No is in a block, because the signer may be away. */
  private void voteNoAfterDismissedYes(String node, String proposal) {
    SignerHost signer = crew.services().signer(node).orElseThrow();
    Runnable dismissYes =
        () -> {
          Terminal.Outcome yes =
              run.terminal()
                  .type("proposal vote %s yes --yes --home %s", proposal, crew.holder(node).path());
          SignerSetup.request(yes.out() + yes.err()).ifPresent(signer::dismiss);
        };
    dismissYes.run();
    crew.send(
        node,
        Payload.CastVote.class,
        () -> {
          Terminal.Outcome no = crew.type(node, "proposal vote %s no --yes", proposal);
          if ((no.out() + no.err()).contains("adn signer withdraw")) {
            dismissYes.run();
          }
          return no;
        });
  }

  /** Returns the options of {@code adn genesis create --from} for an upgrade. */
  private List<Object> differences(Stage voted, Operation upgrade) {
    NetworkId network = upgrade.target().orElse(voted.network());
    List<String> members = voted.successors().members();
    List<Object> options = new ArrayList<>(List.of("--network", network));
    BiConsumer<String, List<String>> each =
        (option, nodes) ->
            nodes.forEach(
                node -> options.addAll(List.of(option, run.homes().addressOf(node, network))));
    each.accept(
        "--remove",
        voted.committee().members().stream().filter(node -> !members.contains(node)).toList());
    each.accept(
        "--governor",
        upgrade.arguments().list("promoted").stream().filter(members::contains).toList());
    for (String node : upgrade.newcomers()) {
      options.addAll(
          List.of("--public", HomeSetup.named(node, run.homes().addressOf(node, network))));
    }
    options.addAll(
        upgrade.inherits()
            ? List.of("--inherit-accounts")
            : run.homes()
                .genesis()
                .accounts(
                    network,
                    members.stream().map(node -> run.homes().node(node).node().key()).toList()));
    return options;
  }

  private Terminal.Outcome submit(
      String proposer, Operation upgrade, Path folder, long spareBlocks) {
    // The new genesis has taken the parameters in force.
    ChainParameters periods =
        run.homes()
            .genesis()
            .read(crew.stage().pair().next().orElseThrow())
            .alpha()
            .parameters()
            .chain();
    long height =
        crew.chains().height(chain(ChainKind.ALPHA))
            + periods.votingPeriod()
            + periods.notice()
            + MARGIN_BLOCKS
            + spareBlocks;
    Path terms = folder.resolve("upgrade.terms");
    if (Files.exists(terms)) {
      run.terminal().shell("rm %s %<s.json", terms);
    }
    Terminal.Outcome drafted =
        crew.type(
            proposer,
            "proposal draft %s --params %s --activation-height %s --readiness-required"
                + " --min-governors %s --min-public %s",
            terms,
            folder,
            height,
            upgrade.arguments().number("min-governors").orElse(1),
            upgrade.arguments().number("min-public").orElse(0));
    return drafted.exitCode() == ExitCode.DONE
        ? crew.type(proposer, "proposal submit %s --yes", terms)
        : drafted;
  }

  /** Returns at the activation height. */
  void activate() {
    Stage next = crew.stage().activated();
    for (String node : crew.stage().signing()) {
      if (crew.stage().isClustered(node) && !next.isClustered(node)) {
        new Maintenance(run, crew, run.homes().node(node)).endCluster();
      }
    }
    clients.pauseAlpha(false);
    crew.awaitHeight(chain(ChainKind.ALPHA), activation - SURGE_BLOCKS);
    clients.surge();
    crew.awaitHeight(chain(ChainKind.ALPHA), activation);
    if (crew.chains().isUpgraded(crew.stage().pair()) == next.rejected()) {
      throw new MissionFailed(
          "the upgrade was "
              + (next.rejected() ? "approved" : "not approved")
              + " at height "
              + activation
              + ", against the votes");
    }
  }

  /** Returns the activation height of the proposed upgrade. */
  long activation() {
    return activation;
  }

  /** Runs Alpha at full speed until about so many blocks before the activation height. */
  void approach(long blocks) {
    clients.pauseAlpha(false);
    crew.awaitHeight(chain(ChainKind.ALPHA), activation - blocks);
    clients.pauseAlpha(true);
  }
}
