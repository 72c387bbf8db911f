package org.alphadelta.testnet;

import static org.alphadelta.chaos.check.FindingPhrases.formatList;
import static org.alphadelta.chaos.scenario.ChainName.ALPHA;
import static org.alphadelta.chaos.scenario.ChainName.DELTA;
import static org.alphadelta.chaos.scenario.ChainName.NEW_DELTA;
import static org.alphadelta.chaos.scenario.PairName.SOURCE;
import static org.alphadelta.chaos.scenario.PairName.TARGET;

import com.google.common.collect.Maps;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.chaos.nodes.Scene;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * The checks of the mission's upgrade, in the order in which they run.
 *
 * @param voted the stage in which the votes are cast
 */
record UpgradeChecks(
    Inspector check,
    Scene scene,
    Stage voted,
    OperationCall upgrade,
    Hash proposal,
    long activation) {
  /** The first validator proposes. */
  private static final String FIRST = "v1";

  /** The blocks that the old chains must add after the split. */
  private static final long FURTHER = 2;

  List<String> yesVoters() {
    return voted.supporters(upgrade.upgrade().orElseThrow());
  }

  private List<String> noVoters() {
    return upgrade.arguments().list("no");
  }

  private boolean isMainnetHandover() {
    return scene.stage().network() == NetworkId.MAINNET;
  }

  /** Runs before the first vote. */
  void checkAfterSubmission() {
    check
        .log()
        .beginStep(
            "votes",
            "%s proposes to upgrade %s to %s at Alpha height %s"
                .formatted(FIRST, check.generation(SOURCE), check.generation(TARGET), activation));
    check.recordCheckOfAll(
        "votes.rebuilt",
        yesVoters().subList(1, yesVoters().size()),
        this::verifyRebuiltGenesis,
        "fetched the parameter files from peers, and rebuilt the proposed genesis");
    check
        .log()
        .beginStep(
            "votes",
            formatList(yesVoters())
                + " vote Yes"
                + (noVoters().isEmpty()
                    ? ""
                    : ", while "
                        + formatList(noVoters())
                        + (noVoters().size() == 1 ? " votes No" : " vote No")));
  }

  private boolean verifyRebuiltGenesis(String voter) {
    scene.await(
        "the parameter files on " + voter,
        () ->
            Optional.of(scene.node(voter)).filter(node -> node.has("governor", "genesis-rebuilt")));
    return check.confirmSuccess(
        check.askNode(
            "proposal show %s --verify --home %s", proposal.hex(), scene.node(voter).home()));
  }

  /** Runs when blocks hold all votes and readiness reports. */
  void checkAfterVotes() {
    String witness = voted.committee().members().getLast();
    long height = scene.height(ALPHA);
    check.awaitCheckerAnswer(
        "all votes on " + witness, facts -> facts.checkAgreement(ALPHA, height, List.of(witness)));
    TallyJson tally =
        check.awaitResponse(witness, "/v1/proposals/" + proposal.hex() + "/tally", TallyJson.class);
    List<String> governors = voted.committee().governors();
    long approving = yesVoters().stream().filter(governors::contains).count();
    String form =
        "governors %s Yes and %s No, public validators %s Yes; %s needed, %s ready; unmet rules: %s";
    String found =
        form.formatted(
            tally.governors().yes(),
            tally.governors().no(),
            tally.publics().yes(),
            tally.needed(),
            tally.committed().size(),
            tally.rules().stream().filter(rule -> !rule.ok()).count());
    String expected =
        form.formatted(
            approving,
            governors.size() - approving,
            yesVoters().size() - approving,
            Quorum.governanceThreshold(governors.size()),
            yesVoters().size(),
            0);
    check.recordEqualityCheck(
        "votes.tally",
        found,
        expected,
        "The chain counted a Yes from %s of the %s governors, and needs %s. All %s Yes voters are ready"
            .formatted(approving, governors.size(), tally.needed(), yesVoters().size()));
  }

  /**
   * Runs when all nodes work again after the activation height. {@code files} holds the proposal's
   * files.
   */
  void checkAfterActivation(Path files) {
    check.awaitAndRecordCheck(
        "split.activation",
        facts -> facts.checkActivation(ALPHA, activation, Optional.of(proposal)));
    if (!noVoters().isEmpty()) {
      checkOldChainsContinue(files);
    }
    check
        .log()
        .beginStep("swap", formatList(yesVoters()) + " have moved to " + check.generation(TARGET));
    check.checkSameGenesisAndBlocks("swap");
    check.awaitAndRecordCheck(
        "swap.gate",
        facts ->
            facts.checkDeltaGate(NEW_DELTA, scene.stage().committee().deltaGate().orElseThrow()));
    if (isMainnetHandover()) {
      check.recordCheckOfAll(
          "swap.handover",
          yesVoters(),
          this::verifyMainnetHandover,
          "restarted once with the mainnet build, and moved the old chains to an archive");
    } else {
      check.recordCheckOfAll(
          "swap.files",
          yesVoters(),
          this::awaitAndVerifySwap,
          "completed the swap, and kept the old chains");
    }
    checkOldChainsServed();
  }

  private void checkOldChainsContinue(Path files) {
    for (ChainName chain : List.of(ALPHA, DELTA)) {
      long later =
          check.awaitCheckerAnswer(
                  "the split of " + chain.words(), facts -> facts.findSplitHeight(chain))
              + FURTHER;
      check.awaitCheckerAnswer(
          "more blocks of the old " + chain.words(),
          facts -> facts.checkAgreement(chain, later, noVoters()));
    }
    check.recordCheckOfAll(
        "split.minority",
        noVoters(),
        node -> storesExactly(home(node), SOURCE),
        "continued both chains of " + check.generation(SOURCE) + ", and started no others");
    Terminal.Outcome second =
        check.askNode(
            "upgrade propose --yes --params %s --home %s",
            files, home(noVoters().getFirst()).root());
    boolean isRefused =
        second.exitCode() == ExitCode.NO && second.err().contains("upgrade-approved");
    scene.recordInspection(
        "split.once",
        isRefused,
        isRefused
            ? "The old chains refused a second upgrade, because they have approved one"
            : "A second upgrade of the old chains got exit code "
                + second.exitCode()
                + ": "
                + second.err().strip().lines().reduce("", (one, later) -> later));
  }

  private boolean awaitAndVerifySwap(String node) {
    scene.await(
        "the end of the upgrade on " + node,
        () -> Optional.of(scene.node(node).upgradeStep()).filter("completed"::equals));
    return storesExactly(home(node), TARGET, SOURCE);
  }

  private boolean verifyMainnetHandover(String node) {
    long handovers =
        check.log().exits(node).stream()
            .filter(exit -> exit.detail().startsWith("exit code " + ExitCode.OTHER_BUILD))
            .count();
    return handovers == 1
        && check.awaitResponse(node, "/v1/node/status", StatusJson.class).build().equals("mainnet")
        && storesExactly(home(node), TARGET)
        && storesExactly(home(node).archive(), SOURCE);
  }

  private HomeLayout home(String node) {
    return new HomeLayout(scene.node(node).home());
  }

  /** Returns whether a home stores exactly these pairs, and runs the first of them. */
  private boolean storesExactly(HomeLayout home, PairName... pairs) {
    FileDisk disk = new FileDisk();
    Set<GenesisPairId> stored =
        ChainDirectory.readAllPairs(disk, home).stream()
            .map(GenesisPair::id)
            .filter(
                pair ->
                    Stream.of(ChainKind.values())
                        .allMatch(kind -> Files.isDirectory(home.blocks(pair, kind))))
            .collect(Collectors.toSet());
    return new ChainPointer(disk, home).read().equals(Optional.of(scene.pair(pairs[0])))
        && stored.equals(Stream.of(pairs).map(scene::pair).collect(Collectors.toSet()));
  }

  /** After a handover, archives without keys serve the old chains. Otherwise the Yes voters do. */
  private void checkOldChainsServed() {
    Map<String, LiveMember> keepers =
        isMainnetHandover()
            ? scene.await(
                "an archive",
                () -> Optional.of(scene.archives()).filter(archives -> !archives.isEmpty()))
            : Maps.toMap(yesVoters(), scene::node);
    for (ChainName chain : noVoters().isEmpty() ? List.of(ALPHA, DELTA) : List.of(ALPHA)) {
      long last =
          check.awaitCheckerAnswer(
              "the split of " + chain.words(), facts -> facts.findSplitHeight(chain));
      Hash hash =
          check.awaitCheckerAnswer(
              "the last common block", facts -> facts.findBlockHash(chain, last));
      check.recordCheckOfAll(
          "swap.old." + chain.kind(),
          List.copyOf(keepers.keySet()),
          node -> verifyServedBlock(Objects.requireNonNull(keepers.get(node)), chain, last, hash),
          "still served block %s of the old %s%s"
              .formatted(last, chain.words(), isMainnetHandover() ? " from an archive" : ""));
    }
  }

  /** Without a No voter, the keeper must also report that the chain has ended there. */
  private boolean verifyServedBlock(LiveMember keeper, ChainName chain, long height, Hash hash) {
    GenesisPairId old = scene.pair(SOURCE);
    if (noVoters().isEmpty()) {
      scene.await(
          "the end of " + chain.words() + " on " + keeper.name(),
          () ->
              keeper.status().stream()
                  .flatMap(status -> status.chains().stream())
                  .filter(
                      one ->
                          one.genesisHash().equals(old.hash(chain.kind()))
                              && one.concluded()
                              && one.height() == height)
                  .findFirst());
    }
    String path = "/%s/%s/block/%s?generation=0".formatted(old.network(), chain.kind(), height);
    return scene
        .await(path + " on " + keeper.name(), () -> keeper.ask(path, BlockJson.class))
        .hash()
        .equals(hash);
  }

  /** Runs at the end. */
  void checkJournalExplanations() {
    List<String> founders = voted.committee().members();
    check.recordCheckOfAll(
        "journals.explained",
        scene.stage().running(),
        node ->
            founders.contains(node)
                ? check.tryCommand(
                        "journal explain upgrade --home %s", homeOfPreUpgradeJournal(node))
                    && check.tryCommand(
                        "journal diff %s %s",
                        homeOfPreUpgradeJournal(FIRST), homeOfPreUpgradeJournal(node))
                : check.tryCommand("journal explain join --home %s", homeOfPreUpgradeJournal(node)),
        "explained the upgrade or the join from their journals, and agreed on every fact");
  }

  /** Returns the home that has a node's first journal, which a handover moves to the archive. */
  private Path homeOfPreUpgradeJournal(String node) {
    HomeLayout home = home(node);
    return (Files.exists(home.archive().currentPairFile()) ? home.archive() : home).root();
  }
}
