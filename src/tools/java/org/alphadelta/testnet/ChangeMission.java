package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.api.json.GenesisApi.GenesisJson;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.harness.Balances;
import org.alphadelta.harness.ChainReader;
import org.alphadelta.harness.CreatedGenesis;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.OtherBuilds;
import org.alphadelta.harness.Participant;
import org.alphadelta.harness.Payer;
import org.alphadelta.harness.Ports;

/**
 * The steps of {@code adn testnet run --change-validators}. One validator founds a network, which
 * grows to four validators. One of them rotates its key, and the founder is removed. The network is
 * then upgraded, unless it is mainnet. At last a node joins that trusts only the founder. Transfers
 * run all the time, and the blocks are audited from outside.
 */
final class ChangeMission {
  private static final List<String> NAMES = List.of("v1", "v2", "v3", "v4", "v5");

  private final RunContext run;
  private final Generation source;
  private final List<Participant> nodes = new ArrayList<>();
  private final Set<Participant> started = new LinkedHashSet<>();
  private final List<Participant> running = new ArrayList<>();

  /** The current validators, with the key that each must be signing with. */
  private final Map<Participant, Member> members = new LinkedHashMap<>();

  private final List<Committee> committees = new ArrayList<>();

  ChangeMission(RunContext run) {
    this.run = run;
    this.source = run.plan().scenario().source();
  }

  /** Returns the nodes that have been started, whether or not they still run. */
  List<Participant> started() {
    return List.copyOf(started);
  }

  void run() throws IOException {
    GenesisPairId first = found();
    Participant founder = nodes.getFirst();
    Participant rotating = nodes.get(1);
    Participant witness = nodes.get(2);
    GenesisPairId last = first;
    Map<ChainKind, Balances> genesis = new TreeMap<>();
    try (SteadyPayments unused = new SteadyPayments(witness)) {
      for (ChainKind kind : ChainKind.values()) {
        genesis.put(
            kind,
            Balances.of(
                founder.require("/network/genesis?chain=" + kind.label(), GenesisJson.class)));
      }
      grow("transfers", source);
      for (Participant newcomer : nodes.subList(1, 4)) {
        add(newcomer);
      }
      rotate(rotating);
      remove(founder);
      restart(rotating);
      if (source.network() != NetworkId.MAINNET) {
        last = upgrade();
      }
      join(last);
    }
    audit(witness, first, last, genesis);
  }

  private GenesisPairId found() throws IOException {
    NetworkId network = source.network();
    if (network == NetworkId.MAINNET) {
      run.begin(Bootstrap.STEP, "Build the mainnet binary, which all nodes run");
      run.command("build", OtherBuilds.of(run.launch()).mainnet("version"));
    }
    run.begin(
        Bootstrap.STEP, "Create the homes of four validators and a joiner, each with one peer");
    Iterator<Integer> ports =
        Ports.free(2 * NAMES.size(), (int) (ProcessHandle.current().pid() * 12)).iterator();
    for (String name : NAMES) {
      List<Integer> peer = nodes.isEmpty() ? List.of() : List.of(nodes.getLast().p2pPort());
      List<String> more = name.equals(NAMES.getLast()) ? List.of("--observer") : List.of();
      nodes.add(
          Bootstrap.home(
              run,
              network,
              name,
              Optional.empty(),
              HomeSetup.loopback(ports.next()),
              ports.next(),
              peer,
              more));
    }
    Participant founder = nodes.getFirst();
    run.begin(
        "genesis",
        founder + " founds " + source + " alone; the others follow it with its pin file");
    List<String> options =
        new ArrayList<>(
            List.of("--governor", founder.address(), "--account", Payer.account(network)));
    options.addAll(run.plan().numbers().arguments(run.plan().scenario().size(), false));
    CreatedGenesis genesis =
        run.runner()
            .setup("genesis")
            .genesis(run.directory().genesis(0), source, Optional.empty(), options);
    for (Participant node : nodes) {
      Bootstrap.pin(run, node, run.directory().pins(0));
    }
    importGenesis(founder);
    nodes.subList(0, 4).forEach(this::start);
    members.put(founder, new Member(key(founder.address()), Role.GOVERNOR));
    committees.add(committee());
    long gate = run.plan().numbers().deltaMinAlphaBlocks();
    watch()
        .untilTrue(
            "genesis",
            "both chains on all nodes",
            round -> round.reached(running, source, gate + 1, 1));
    return genesis.id();
  }

  /** Only a build that runs the network may attest its genesis. */
  private void importGenesis(Participant founder) {
    if (source.network() == NetworkId.MAINNET) {
      run.command(
          "genesis",
          OtherBuilds.of(run.launch())
              .mainnet(
                  "genesis",
                  "import",
                  run.directory().pair(0).toString(),
                  "--home",
                  founder.home().toString()));
    } else {
      run.runner().setup("genesis").importGenesis(run.directory().genesis(0), founder.home());
    }
  }

  private void add(Participant newcomer) {
    String step = "add";
    run.begin(step, newcomer + " applies, and the governors " + members.keySet() + " admit it");
    String application =
        run.directory().root().resolve(newcomer.name() + ".application.json").toString();
    validator(step, newcomer, "apply", "--out", application);
    String id = propose(step, "add", application, "--role", "governor");
    awaitChange(
        step,
        id,
        "the confirmation of " + newcomer,
        change -> change.hasNonNull("confirmed_at_height"));
    vote(step, id, members.keySet());
    members.put(newcomer, new Member(key(newcomer.address()), Role.GOVERNOR));
    changed(step + "." + newcomer, id);
  }

  private void rotate(Participant node) {
    String step = "rotate";
    run.begin(step, node + " rotates its key while it keeps running");
    JsonNode request = validator(step, node, "rotate-key", "--yes");
    PublicKey next = key(request.at("/change/new_key").asText());
    members.computeIfPresent(node, (same, member) -> member.with(next));
    changed(step, request.at("/change/change_id").asText());
  }

  private void remove(Participant founder) {
    String step = "remove";
    members.remove(founder);
    run.begin(step, members.keySet() + " remove " + founder + ", which does not vote");
    String id = propose(step, "remove", founder.address());
    vote(step, id, members.keySet());
    changed(step, id);
    stop(founder);
  }

  /** Three validators need every signature, so the chains wait for the rotated key. */
  private void restart(Participant node) {
    run.begin("restart", node + " restarts and must sign with its new key");
    stop(node);
    start(node);
    grow("restart", source);
  }

  private GenesisPairId upgrade() {
    String step = "upgrade";
    Generation target = run.plan().scenario().target();
    Participant proposer = running.getFirst();
    String home = proposer.home().toString();
    String params = run.directory().proposed().toString();
    String terms = run.directory().terms().toString();
    run.begin(step, members.keySet() + " upgrade to " + target + " without any founder");
    JsonNode made =
        run.runner()
            .demand(
                step,
                "genesis",
                "create",
                "--from",
                home,
                "--network",
                target.network().label(),
                "--out",
                params);
    long now = watch().now().height(proposer.name(), source, ChainKind.ALPHA);
    String activation =
        String.valueOf(run.plan().numbers().activationHeight(now, run.plan().scenario().size()));
    run.runner()
        .demand(
            step,
            "proposal",
            "draft",
            terms,
            "--params",
            params,
            "--home",
            home,
            "--activation-height",
            activation,
            "--min-governors",
            "3",
            "--min-public",
            "0",
            "--readiness-required");
    String id =
        run.runner()
            .demand(step, "proposal", "submit", terms, "--home", home, "--params", params, "--wait")
            .path("proposal_id")
            .asText();
    for (Participant voter : members.keySet()) {
      watch()
          .untilTrue(
              step,
              "the proposal on " + voter,
              round -> voter.ask("/v1/proposals/" + id, JsonNode.class).isPresent());
      run.runner()
          .demand(step, "proposal", "vote", id, "yes", "--home", voter.home().toString(), "--yes");
    }
    watch()
        .untilTrue(
            step,
            "both new chains on all validators",
            round -> round.reached(running, target, 1, 1));
    grow(step, target);
    return new GenesisPairId(
        target.network(),
        target.number(),
        Hash.ofHex(made.path("alpha_hash").asText()),
        Hash.ofHex(made.path("delta_hash").asText()));
  }

  private void join(GenesisPairId pair) {
    Participant joiner = nodes.getLast();
    Generation generation = new Generation(pair.network(), pair.generation());
    run.begin(
        "joiner",
        joiner + " starts with one peer and the first pin file, which names only the founder");
    start(joiner);
    grow("joiner", generation);
    GenesisPairId found = joiner.pair().id();
    run.runLog()
        .check(
            Check.of(
                "joiner.genesis", found.equals(pair), joiner + " runs " + found, pair.toString()));
    ConsensusStep.sameBlock(run, "joiner", running, generation, ChainKind.ALPHA, 1);
    ConsensusStep.sameBlock(run, "joiner", running, generation, ChainKind.DELTA, 1);
  }

  private void audit(
      Participant witness,
      GenesisPairId first,
      GenesisPairId last,
      Map<ChainKind, Balances> genesis) {
    run.begin("audit", "Check every certificate, and every balance on the joiner");
    Map<ChainKind, List<BlockJson>> blocks = new TreeMap<>();
    Participant joiner = nodes.getLast();
    genesis.forEach(
        (kind, start) -> {
          ChainReader reader = new ChainReader(joiner.node(), last.chain(kind));
          List<BlockJson> newest = reader.blocks();
          List<BlockJson> before =
              last.equals(first)
                  ? List.of()
                  : new ChainReader(witness.node(), first.chain(kind)).blocks();
          blocks.put(kind, last.equals(first) ? newest : before);
          Balances expected = start.after(before).after(newest);
          List<String> wrong =
              expected.differences(reader.accounts(expected.accounts().keySet(), newest.size()));
          run.runLog()
              .check(
                  new Check(
                      "balances." + kind.label(),
                      wrong.isEmpty(),
                      wrong.isEmpty()
                          ? expected.accounts().size()
                              + " accounts follow from "
                              + expected.transfers()
                              + " transfers"
                          : wrong.getFirst()));
        });
    new CommitteeAudit(
            committees,
            blocks.getOrDefault(ChainKind.ALPHA, List.of()),
            blocks.getOrDefault(ChainKind.DELTA, List.of()))
        .checks()
        .forEach(run.runLog()::check);
  }

  private String propose(String step, String... change) {
    String[] words = Stream.concat(Stream.of("propose"), Stream.of(change)).toArray(String[]::new);
    return validator(step, run.one(List.copyOf(members.keySet())), words)
        .at("/change/change_id")
        .asText();
  }

  private void vote(String step, String id, Collection<Participant> voters) {
    awaitChange(step, id, "the proposal on all nodes", change -> true);
    voters.forEach(voter -> validator(step, voter, "vote", id, "yes", "--yes"));
  }

  private JsonNode validator(String step, Participant node, String... words) {
    return run.runner()
        .demand(
            step,
            Stream.of(
                    List.of("validator"), List.of(words), List.of("--home", node.home().toString()))
                .flatMap(List::stream)
                .toArray(String[]::new));
  }

  /** Waits until every node shows a change in the wanted state, and returns one node's view. */
  private JsonNode awaitChange(String step, String id, String what, Predicate<JsonNode> wanted) {
    return watch()
        .until(
            step,
            what,
            round -> {
              List<JsonNode> views =
                  running.stream()
                      .flatMap(
                          node -> node.ask("/v1/validators/changes/" + id, JsonNode.class).stream())
                      .map(detail -> detail.path("change"))
                      .filter(wanted)
                      .toList();
              return views.size() == running.size()
                  ? Optional.of(views.getFirst())
                  : Optional.empty();
            });
  }

  /** Checks that the committee changed at the height that the chain had announced, and runs on. */
  private void changed(String step, String id) {
    Committee before = committees.getLast();
    committees.add(committee());
    long height =
        awaitChange(
                step, id, "the approval of " + id, change -> change.hasNonNull("effective_height"))
            .path("effective_height")
            .asLong();
    watch()
        .untilTrue(
            step, "Alpha height " + height, round -> round.reached(running, source, height, 0));
    Participant asked = run.one(running);
    boolean exact =
        asked.block(ChainKind.ALPHA, height - 1).header().committee().equals(before.hash())
            && asked.block(ChainKind.ALPHA, height).header().committee().equals(committee().hash());
    run.runLog()
        .check(
            Check.of(
                step,
                exact,
                "the committee "
                    + (exact ? "is " : "is not ")
                    + members.keySet()
                    + " from Alpha height "
                    + height,
                "the change at exactly that height"));
    grow(step, source);
  }

  /** Waits until every node has three more blocks of both chains than any node has now. */
  private void grow(String step, Generation generation) {
    StatusPoll now = watch().now();
    Function<ChainKind, Long> goal =
        kind ->
            3
                + running.stream()
                    .mapToLong(node -> now.height(node.name(), generation, kind))
                    .max()
                    .orElseThrow();
    watch()
        .untilTrue(
            step,
            "new blocks on " + running,
            round ->
                round.reached(
                    running, generation, goal.apply(ChainKind.ALPHA), goal.apply(ChainKind.DELTA)));
  }

  private Committee committee() {
    return Committee.of(members.values());
  }

  private PublicKey key(String address) {
    return Address.parse(source.network(), address).key();
  }

  private void start(Participant node) {
    run.start(node, false);
    started.add(node);
    running.add(node);
  }

  private void stop(Participant node) {
    boolean graceful = run.stop(node);
    running.remove(node);
    run.runLog()
        .check(
            Check.of(
                "stopped." + node,
                graceful,
                graceful ? node + " shut down gracefully" : "the process had to be killed",
                "a graceful shutdown"));
  }

  private Watch watch() {
    return run.watch(running);
  }
}
