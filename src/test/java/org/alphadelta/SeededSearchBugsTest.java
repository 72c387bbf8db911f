package org.alphadelta;

import static org.alphadelta.protocol.consensus.SourceEdit.edit;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.alphadelta.protocol.consensus.SourceEdit;
import org.alphadelta.protocol.consensus.engine.EditedProduct;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Seeds bugs in the actors and the swap, which PIT does not mutate. The replay of the specification
 * and the trust search must find each by themselves. {@code -Dsearch-bugs.only=REGEX} selects bugs
 * by name.
 */
@Tag("full")
@Tag("long")
@NotInMainnetBuild
class SeededSearchBugsTest {
  private static final String SWAP = "spec.SwapSpecTest";
  private static final String SEARCH = "trust.TrustSearchTest#";
  private static final String VETERAN =
      SEARCH + "aNodeUnderAttackBuildsItsCertificatesAndStartsAgain";
  private static final String JOINER =
      SEARCH + "aJoinerAcceptsOnlyTheTruthAndFinishesOrAsksForAPin";
  private static final String MEMBER =
      SEARCH + "aNewMemberAwaitsTheUpgradeAndInheritsTheTrueAccounts";
  private static final String TRUST = "protocol.genesis.Trust";
  private static final String CHECK = "History whole = claim.withHeaderIfCommitteeChanges(header);";

  private static final Set<String> PASSED_UNEDITED = new HashSet<>();

  /**
   * @param test {@code Class} or {@code Class#method}, below {@code org.alphadelta}
   */
  record Bug(String name, String test, List<SourceEdit> edits) {
    @Override
    public String toString() {
      return name;
    }
  }

  private static List<Bug> forTheReplay() {
    return List.of(
        bug(
            "SPEC_CLOSING_BLOCK_SKIPPED",
            SWAP,
            edit("protocol.ledger.AnchorRules", "anchor.height() > cap", "false")),
        bug(
            "SPEC_MARK_TOO_HIGH",
            SWAP,
            edit(
                "node.chain.pair.PairLifecycle",
                "head.split().orElseThrow()",
                "head.split().orElseThrow() + 1"),
            // The signer reads the split for itself, and would correct its node.
            edit(
                "signer.guard.ChainGuard",
                "withLastSignableHeight(header.height())",
                "withLastSignableHeight(header.height() + 1)"),
            edit(
                "signer.guard.ChainGuard",
                "splitHeader().get().height()",
                "splitHeader().get().height() + 1")),
        bug(
            "SPEC_MARK_IGNORED",
            SWAP,
            edit("protocol.consensus.signing.SignRecord", "height > last", "height > last + 1")),
        bug(
            "SPEC_LEAVES_DELTA_EARLY",
            SWAP,
            edit("node.chain.pair.PairState", "isClosedElsewhere && !hasLeft()", "!hasLeft()")),
        bug(
            "SPEC_START_BEFORE_MARK",
            SWAP,
            edit("node.root.DeferredUpgradeCommands", "leaving.add(source);", "")),
        bug(
            "SPEC_NEWEST_ACCOUNTS_INHERITED",
            SWAP,
            edit(
                "protocol.genesis.SourceAccounts",
                "last.get().header().height()",
                "blocks.height()")),
        bug(
            "SPEC_ANY_CHANGE_PROVES_ACCOUNTS",
            SWAP,
            edit(
                "protocol.ledger.proof.ChainTrust",
                "&& header.upgrade().isPresent() && header.height()",
                "&& header.height()")),
        bug(
            "SPEC_REMAINING_MOVES",
            SWAP,
            edit("node.swap.SwapRules", "if (!ownYes && !c.chosen())", "if (false)")),
        bug(
            "SPEC_RESTART_FORGETS_MARK",
            SWAP,
            edit(
                "node.swap.SwapWork",
                "state.activatedUpgrades().forEach(files::writeAlphaLastSignableHeight);",
                "")),
        bug(
            "SPEC_RESTART_FORGETS_DELTA",
            SWAP,
            edit(
                "node.swap.SwapWork",
                "compareTo(UpgradeStep.DELTA_STARTED) >= 0",
                "compareTo(UpgradeStep.DELTA_STARTED) > 0")),
        bug(
            "SPEC_POINTER_BEFORE_GENESIS",
            SWAP,
            edit(
                "node.swap.SwapFiles",
                "directory(upgrade.target()).createIfAbsent(pair);",
                "writeCurrentPairIfNewer(upgrade.target()); directory(upgrade.target()).createIfAbsent(pair);")));
  }

  private static List<Bug> forTheTrustSearch() {
    return List.of(
        bug(
            "SEARCH_SECOND_ATTESTATION",
            JOINER,
            edit(
                "protocol.genesis.AttestationTally",
                "one.by().size(), pins.governors()",
                "one.governors().stream().filter(key -> answers.values().stream()"
                    + ".filter(any -> any.governors().contains(key)).count() == 1).count(), pins.governors()")),
        bug(
            "SEARCH_DELTA_OF_DEPARTED_KEYS",
            JOINER,
            edit(
                "protocol.ledger.sync.PairSnapshot",
                "return fits",
                "return anchor.height() >= alpha.header().height()"),
            edit(
                TRUST, CHECK, "if (header.anchor().isPresent()) return Optional.empty();" + CHECK)),
        bug(
            "SEARCH_SNAPSHOT_ABOVE_SPLIT",
            JOINER,
            edit(
                TRUST,
                CHECK,
                "if (longestHistory(header.chain()).filter(one -> one.split()"
                    + ".filter(at -> at.height() < header.height()).isPresent()"
                    + " && one.changes().equals(claim.changes())).isPresent()) return Optional.empty();"
                    + CHECK)),
        bug(
            "SEARCH_EVIDENCE_AT_START",
            VETERAN,
            edit(
                "node.bootstrap.HeldCertificates",
                "evidence.save(rival);",
                "evidence.save(rival); files.save(rival);"),
            edit(
                "node.home.MainnetHandover",
                "new TrustStore(disk, home, pinned, verifier).get();",
                "Trust.of(pinned).withCertificates(new CertificateStore(disk, home).readAll(), verifier);")),
        bug(
            "SEARCH_RETIRED_IN_SAME_FILE",
            SEARCH + "proofVerifyAcceptsOnlyTheTruth",
            edit(
                "operator.forensics.SavedHistory",
                "client.addCommitteeHistory(signers, Optional.of(last));",
                "")),
        bug(
            "SEARCH_FIRST_INHERITANCE_WINS",
            MEMBER,
            edit(
                "node.bootstrap.InheritanceSearch",
                "members.isOfferedByHonestMember(source.root())",
                "true")),
        bug(
            "SEARCH_ATTESTS_AT_IMPORT",
            MEMBER,
            edit("node.bootstrap.GenesisBootstrap", "needsUpgradeProof(genesis) ?", "false ?")),
        bug(
            "SEARCH_NO_POLL_AFTER_ABSENCE",
            JOINER,
            edit(
                "node.chain.blocksync.BlockFetcher",
                "trust.isCommitteePollPending(head.chain())",
                "false")));
  }

  static Stream<Bug> chosen() {
    return Stream.of(forTheReplay(), forTheTrustSearch())
        .flatMap(List::stream)
        .filter(bug -> bug.name().matches(System.getProperty("search-bugs.only", ".*")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("chosen")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void itsSearchPassesWithoutTheBugAndFailsWithIt(Bug bug) throws ClassNotFoundException {
    if (!PASSED_UNEDITED.contains(bug.test())) {
      assertThat(run(bug.test(), EditedProduct.of(List.of())).getFailures())
          .map(TestExecutionSummary.Failure::getException)
          .isEmpty();
      PASSED_UNEDITED.add(bug.test());
    }
    assertThat(run(bug.test(), EditedProduct.of(bug.edits())).getTestsFailedCount()).isPositive();
  }

  private static Bug bug(String name, String test, SourceEdit... edits) {
    return new Bug(name, test, List.of(edits));
  }

  private static TestExecutionSummary run(String test, ClassLoader product)
      throws ClassNotFoundException {
    LauncherConfig plain =
        LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build();
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    // Akka loads the classes that its configuration names with the thread's class loader.
    thread.setContextClassLoader(product);
    try {
      LauncherFactory.create(plain)
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(selectors(test, product))
                  .filters(EngineFilter.includeEngines("junit-jupiter"))
                  .build(),
              listener);
    } finally {
      thread.setContextClassLoader(before);
    }
    return listener.getSummary();
  }

  private static List<DiscoverySelector> selectors(String test, ClassLoader loader)
      throws ClassNotFoundException {
    String[] name = test.split("#", 2);
    Class<?> type = loader.loadClass("org.alphadelta." + name[0]);
    return name.length == 1
        ? List.of(selectClass(type))
        : Stream.of(type.getDeclaredMethods())
            .filter(method -> method.getName().equals(name[1]))
            .<DiscoverySelector>map(method -> selectMethod(type, method))
            .toList();
  }
}
