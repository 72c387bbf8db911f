package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/**
 * Defences whose removal {@code TrustSearchTest} must discover by itself, with its default seeds.
 */
final class TrustSearchDefences {
  private static final String SEARCH = "trust.TrustSearchTest#";
  private static final String VETERAN =
      SEARCH + "aNodeUnderAttackBuildsItsCertificatesAndStartsAgain";
  private static final String JOINER =
      SEARCH + "aJoinerAcceptsOnlyTheTruthAndFinishesOrAsksForAPin";
  private static final String MEMBER =
      SEARCH + "aNewMemberAwaitsTheUpgradeAndInheritsTheTrueAccounts";
  private static final String TRUST = "genesis.Trust";
  private static final String CHECK = "History whole = claim.with(header);";

  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "SEARCH_FALSE_CHUNK_HASH",
              VETERAN,
              edit(
                  "actor.genesis.AttestationPool",
                  "|| !held.isNamedBy(attestation.attestation())",
                  "")),
          row(
              "SEARCH_SECOND_ATTESTATION",
              JOINER,
              edit(
                  "genesis.AttestationTally",
                  "Quorum.governance(answer.by().size(), total)",
                  "Quorum.governance(answer.governors().stream().filter(key -> answers.values().stream()"
                      + ".filter(one -> one.governors().contains(key)).count() == 1).count(), total)")),
          row(
              "SEARCH_DELTA_OF_DEPARTED_KEYS",
              JOINER,
              edit(
                  "ledger.sync.PairSnapshot",
                  "return fits",
                  "return anchor.height() >= alpha.header().height()"),
              edit(
                  TRUST,
                  CHECK,
                  "if (header.anchor().isPresent()) return Optional.empty();" + CHECK)),
          row(
              "SEARCH_SNAPSHOT_ABOVE_SPLIT",
              JOINER,
              edit(
                  TRUST,
                  CHECK,
                  "if (history(header.chain()).filter(one -> one.split()"
                      + ".filter(at -> at.height() < header.height()).isPresent()"
                      + " && one.changes().equals(claim.changes())).isPresent()) return Optional.empty();"
                      + CHECK)),
          row(
              "SEARCH_EVIDENCE_AT_START",
              VETERAN,
              edit(
                  "actor.genesis.HeldCertificates",
                  "evidence.keep(rival);",
                  "evidence.keep(rival); files.keep(rival);"),
              edit(
                  "home.Takeover",
                  "store.get();",
                  "Trust.of(pinned).withCertificates(new CertificateStore(disk, home).all(), verifier);")),
          row(
              "SEARCH_RETIRED_IN_SAME_FILE",
              SEARCH + "proofVerifyAcceptsOnlyTheTruth",
              edit("cli.node.SavedHistory", "client.show(signers, Optional.of(last));", "")),
          row(
              "SEARCH_FIRST_INHERITANCE_WINS",
              MEMBER,
              edit("actor.genesis.InheritanceSearch", "members.vouchFor(source.root())", "true")),
          row(
              "SEARCH_ATTESTS_AT_IMPORT",
              MEMBER,
              edit(
                  "actor.genesis.GenesisBootstrap",
                  "acceptance.awaitsUpgrade(candidate)",
                  "false")),
          row(
              "SEARCH_NO_POLL_AFTER_ABSENCE",
              JOINER,
              edit("actor.chain.BlockFetcher", "trust.awaitsPoll(head.chain())", "false")));

  private TrustSearchDefences() {}
}
