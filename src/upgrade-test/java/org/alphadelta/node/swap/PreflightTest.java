package org.alphadelta.node.swap;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.Records;
import org.alphadelta.TestVolumes;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.config.Launcher;
import org.alphadelta.node.home.PreflightResult.Answer;
import org.alphadelta.node.home.PreflightResult.Check;
import org.alphadelta.node.ipfs.FakeGateway;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.AccountEstimate;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.genesis.GenesisRebuild;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreflightTest {
  private static final SwapWorld WORLD = new SwapWorld();

  @TempDir private Path home;
  private NodeEnvironment environment;

  @BeforeEach
  void settle() {
    environment = WORLD.machine(new FileDisk(), home, 1);
    WORLD.settle(environment);
  }

  private List<Check> genesis() throws Exception {
    return new Preflight(environment, 1, true)
        .runGenesisChecks(WORLD.sourceId(), WORLD.proposal.terms());
  }

  private static Answer answer(List<Check> checks, String name) {
    return checks.stream().filter(c -> c.name().equals(name)).findFirst().orElseThrow().answer();
  }

  @Test
  void aPreparedMachineIsReady() throws Exception {
    assertThat(genesis()).extracting(Check::answer).containsOnly(Answer.OK);
    assertThat(new Preflight(environment, 1, true).runMachineChecks())
        .extracting(Check::answer)
        .containsOnly(Answer.OK);
  }

  @Test
  void onlyTheVolumesOfTheNewChainsNeedRoom() throws Exception {
    TestVolumes volumes = new TestVolumes();
    try {
      volumes.mount(environment.home().signing(), "size=1m");
      assertThat(new Preflight(environment, 2, true).runMachineChecks())
          .extracting(Check::answer)
          .containsOnly(Answer.OK);

      volumes.mount(environment.home().chains(), "size=1m");
      assertThat(answer(new Preflight(environment, 2, true).runMachineChecks(), "disk of chains"))
          .isEqualTo(Answer.FAILS);
    } finally {
      volumes.close();
    }
  }

  @Test
  void aFolderThatCannotBeWrittenFailsAndNothingIsLeftBehind() throws Exception {
    Path signing = environment.home().signing();
    Path aside = home.resolve("aside");
    Files.move(signing, aside);
    Files.writeString(signing, "no folder");
    assertThat(answer(new Preflight(environment, 1, true).runMachineChecks(), "home"))
        .isEqualTo(Answer.FAILS);
    Files.delete(signing);
    Files.move(aside, signing);
    assertThat(answer(new Preflight(environment, 1, true).runMachineChecks(), "home"))
        .isEqualTo(Answer.OK);
    try (var files = Files.walk(home)) {
      assertThat(files.map(Path::toString)).noneMatch(name -> name.endsWith(".new"));
    }
  }

  @Test
  void aBuildThatCannotRunTheTargetFails() {
    assertThat(Preflight.checkBuild(BuildInfo.Kind.DEV::canRun, WORLD.proposal.terms()).answer())
        .isEqualTo(Answer.FAILS);
    assertThat(
            Preflight.checkBuild(BuildInfo.Kind.NETWORK_UPGRADES::canRun, WORLD.proposal.terms())
                .answer())
        .isEqualTo(Answer.OK);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mainnet/adn.jar", "pom.xml"})
  void aRunningNodeNoticesThatTheMainnetBuildIsMissing(String installed) throws Exception {
    GenesisPairId target =
        UpgradeCertificates.successor(
            new SwapWorld(NetworkId.MAINNET, List.of(1, 2, 3, 5)).proposal.terms());
    Optional<Launcher> launcher = Optional.of(new Launcher(home.resolve("adn")));
    Predicate<NetworkId> runs = BuildInfo.Kind.NETWORK_UPGRADES::canRun;

    assertThat(Obstacles.checkInstalledBuilds(runs, launcher, target).map(Obstacle::kind))
        .contains(Obstacle.Kind.OTHER_BUILD);

    Files.createDirectories(home.resolve(installed).getParent());
    Files.createFile(home.resolve(installed));
    assertThat(Obstacles.checkInstalledBuilds(runs, launcher, target)).isEmpty();
  }

  @Test
  @Tag("slow")
  void aFileFromAGatewayIsCheckedButNotStored() throws Exception {
    Path file = environment.home().parameters(WORLD.proposal.terms().deltaParams());
    try (FakeGateway gateway = FakeGateway.serving(Bytes.of(Files.readAllBytes(file)))) {
      Files.delete(file);
      environment = Records.with(environment, "gateways", FakeGateway.client(gateway));

      List<Check> checks = genesis();

      assertThat(answer(checks, "delta parameters")).isEqualTo(Answer.NOT_YET);
      assertThat(answer(checks, "genesis")).isEqualTo(Answer.OK);
      assertThat(file).doesNotExist();
    }
  }

  @Test
  void aMissingParameterFileIsNotYet() throws Exception {
    Files.delete(environment.home().parameters(WORLD.proposal.terms().deltaParams()));

    List<Check> checks = genesis();

    assertThat(answer(checks, "alpha parameters")).isEqualTo(Answer.OK);
    assertThat(answer(checks, "delta parameters")).isEqualTo(Answer.NOT_YET);
    assertThat(answer(checks, "genesis")).isEqualTo(Answer.NOT_YET);
  }

  @Test
  void aDamagedParameterFileFailsAndStaysWhereItIs() throws Exception {
    Path file = environment.home().parameters(WORLD.proposal.terms().deltaParams());
    byte[] content = Files.readAllBytes(file);
    content[3] ^= 1;
    Files.write(file, content);

    assertThat(answer(genesis(), "delta parameters")).isEqualTo(Answer.FAILS);
    assertThat(file).hasBinaryContent(content);
  }

  @Test
  void aProposalOfAnotherSourceFailsWithTheDifferingField() throws Exception {
    List<Check> checks =
        new Preflight(environment, 1, true)
            .runGenesisChecks(WORLD.targetId(), WORLD.proposal.terms());

    Check genesis = checks.get(2);
    assertThat(genesis.answer()).isEqualTo(Answer.FAILS);
    assertThat(genesis.detail()).startsWith("genesis-differs at alpha predecessor: found");
  }

  @Test
  void aTargetWithRulesThatThisBuildLacksFails() throws Exception {
    GenesisPair target = Pairs.underUnknownRules(WORLD.target);
    WORLD.pin(environment, target.alpha().parameters());
    WORLD.pin(environment, target.delta().parameters());

    Check genesis =
        new Preflight(environment, 1, true)
            .runGenesisChecks(WORLD.sourceId(), WORLD.terms(target, SwapWorld.MIN_ALPHA_BLOCKS))
            .get(2);

    assertThat(genesis.answer()).isEqualTo(Answer.FAILS);
    assertThat(genesis.detail()).startsWith("other-build").contains("new-binary.md");
  }

  @Test
  void aFullDiskFails() {
    List<Check> checks = new Preflight(environment, Integer.MAX_VALUE, true).runMachineChecks();

    assertThat(answer(checks, "disk")).isEqualTo(Answer.FAILS);
    assertThat(answer(checks, "home")).isEqualTo(Answer.OK);
  }

  private ProposalTerms pinned(GenesisParameters alpha) {
    WORLD.pin(environment, alpha);
    return WORLD.terms(
        GenesisGenerator.generatePair(
            alpha, WORLD.target.delta().parameters(), Optional.of(WORLD.sourceId().alpha())),
        SwapWorld.MIN_ALPHA_BLOCKS);
  }

  /** Returns the preflight's result, after checking that a Yes is possible only if it is OK. */
  private Answer agreed(ProposalTerms terms) throws Exception {
    Answer answer =
        answer(
            new Preflight(environment, 1, true).runGenesisChecks(WORLD.sourceId(), terms),
            "genesis");
    assertThat(
            new GenesisRebuild(environment.disk(), environment.home())
                .rebuild(WORLD.sourceId().alpha(), terms)
                .pair()
                .isPresent())
        .as("rebuilt for a Yes")
        .isEqualTo(answer == Answer.OK);
    return answer;
  }

  @Test
  void aGenesisWithTheRightHashThatCannotStartGetsNoYes() throws Exception {
    GenesisParameters alpha = WORLD.target.alpha().parameters();
    assertThat(
            agreed(pinned(Records.with(alpha, "chain", Records.with(alpha.chain(), "notice", 6L)))))
        .isEqualTo(Answer.FAILS);
  }

  /** Returns terms whose accounts are stored separately and were validated with this count. */
  private ProposalTerms withAccounts(long count) {
    StateFiles files = new StateFiles(environment.disk(), environment.home().state());
    StateOutline outline =
        StatePartitioner.divide(
            List.of(Leaf.of(Bytes.utf8("owner"), new Account(5, 0).canonical())).iterator(),
            files::write);
    files.write(outline);
    AccountsRoot accounts = new AccountsRoot(outline.root(), count);
    files.markValidated(accounts);
    return pinned(WORLD.target.alpha().parameters().with(accounts));
  }

  @Test
  void accountsThatDoNotFitOnTheDiskFailBothPreflights() throws Exception {
    SwapFiles node = new SwapFiles(environment);
    ProposalTerms few = withAccounts(10_000);
    assertThat(node.runPreflight(WORLD.sourceId(), few)).isInstanceOf(RebuiltPair.Ready.class);

    ProposalTerms many = withAccounts(home.toFile().getTotalSpace() / 100);
    assertThat(node.runPreflight(WORLD.sourceId(), many))
        .asString()
        .contains("too little free space");
    assertThat(
            answer(
                new Preflight(environment, 1, true).runGenesisChecks(WORLD.sourceId(), many),
                "accounts"))
        .isEqualTo(Answer.FAILS);
  }

  @Test
  void inheritedAccountsNeedNoSpaceOnTheVolumeOfTheSourceChains() {
    GenesisPair target =
        GenesisGenerator.generatePair(
            WORLD.target.alpha().parameters().withInheritedAccounts(),
            WORLD.target.delta().parameters().withInheritedAccounts(),
            Optional.of(WORLD.sourceId().alpha()));
    Map<Bytes, Bytes> accounts = new HashMap<>();
    for (int i = 0; i < 10_000; i++) {
      accounts.put(Bytes.utf8("owner " + i), new Account(5, 0).canonical());
    }
    Path blocks = environment.home().blocks(WORLD.sourceId(), ChainKind.DELTA);
    try (LevelBlockStore store = LevelBlockStore.open(blocks)) {
      store.initialize(GenesisGenerator.origin(target.delta(), StateTree.EMPTY.with(accounts)));
    }

    assertThat(AccountEstimate.of(blocks)).isBetween(9_500L, 10_500L);
    assertThat(new SwapFiles(environment).estimateTotalStoreSpaceMib(WORLD.sourceId(), target))
        .isZero();
    assertThat(
            new SwapFiles(environment).estimateTotalStoreSpaceMib(WORLD.sourceId(), WORLD.target))
        .isZero();
  }

  @Test
  void accountsThatAreLostAfterAGoodPreflightAreMissedAtTheNext() throws Exception {
    StateFiles files = new StateFiles(environment.disk(), environment.home().state());
    ProposalTerms terms = withAccounts(1);

    for (String name : environment.disk().list(files.directory())) {
      assertThat(agreed(terms)).isEqualTo(Answer.OK);
      Path file = files.directory().resolve(name);
      byte[] whole = Files.readAllBytes(file);
      Files.write(file, Arrays.copyOf(whole, whole.length - 1));
      assertThat(agreed(terms)).as(name).isEqualTo(Answer.NOT_YET);
      Files.delete(file);
      assertThat(agreed(terms)).as(name).isEqualTo(Answer.NOT_YET);
      Files.write(file, whole);
    }
  }
}
