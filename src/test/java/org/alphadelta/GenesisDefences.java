package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of a genesis download. See {@link RemovedDefence}. */
final class GenesisDefences {
  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "GENESIS_QUORUM",
              "genesis.AttestationTallyTest",
              edit(
                  "genesis.AttestationTally",
                  "Quorum.governance(answer.by().size(), total)",
                  "2 * answer.by().size() > total")),
          row(
              "GENESIS_SIGNATURE",
              "genesis.AttestationTallyTest",
              edit("genesis.AttestationTally", "if (!signed.verify(verifier))", "if (false)")),
          row(
              "GENESIS_PINNED_GOVERNORS",
              "genesis.AttestationTallyTest",
              edit(
                  "genesis.AttestationTally",
                  "if (!pins.governors().contains(attestation.governor()))",
                  "if (false)")),
          row(
              "GENESIS_SYBILS_COST_NO_SIGNATURE_CHECK",
              "genesis.AttestationTallyTest",
              edit(
                  "genesis.AttestationTally",
                  "return pins.governors().contains(attestation.governor()) &&",
                  "return")),
          row(
              "GENESIS_GENERATION",
              "genesis.AttestationTallyTest",
              edit(
                  "genesis.AttestationTally",
                  "if (pair.network() != pins.network() || pair.generation() != pins.generation())",
                  "if (false)")),
          row(
              "GENESIS_DOUBLE_SIGNER_COUNTS",
              "genesis.AttestationTallyTest",
              edit(
                  "genesis.AttestationTally",
                  "new AttestationTally(pins, more)",
                  "evidence.isPresent() ? this : new AttestationTally(pins, more)")),
          row(
              "GENESIS_PINNED_HASHES",
              "actor.genesis.OldFounderSearchTest",
              edit("genesis.AttestationTally", "pins.admits(answer.pair()) &&", "")),
          row(
              "GENESIS_TWO_PAIRS_WAIT",
              "actor.genesis.OldFounderSearchTest",
              edit("actor.genesis.GenesisSearch", "if (isDisputed())", "if (false)")),
          row(
              "GENESIS_ATTESTATION_QUOTA",
              "actor.genesis.OldFounderSearchTest",
              edit("actor.genesis.OfferedAttestations", "subjects.size() < PER_GOVERNOR &&", "")),
          row(
              "GENESIS_HONEST_PEER_NOT_BANNED",
              "actor.genesis.OldFounderSearchTest",
              edit(
                  "actor.genesis.GenesisDownloads",
                  "offered.subjects(from).equals(Set.of(entry.getKey()))",
                  "true")),
          row(
              "GENESIS_ATTESTED_FILES_CHECKED",
              "actor.genesis.OldFounderSearchTest",
              edit(
                  "actor.genesis.GenesisDownloads",
                  ".ifPresentOrElse(",
                  ".filter(why -> false).ifPresentOrElse(")),
          row(
              "GENESIS_DOWNLOADS_BOUNDED",
              "actor.genesis.OldFounderSearchTest#untrustedPeersShareADiskBudgetThatDoesNotBindAConfiguredPeer",
              edit("actor.genesis.GenesisDownloads", "bytes <= freeBytes", "true")),
          row(
              "GENESIS_CONFIGURED_PEER_HAS_ROOM",
              "actor.genesis.OldFounderSearchTest#untrustedPeersShareADiskBudgetThatDoesNotBindAConfiguredPeer",
              edit("actor.genesis.GenesisDownloads", "reserved.contains(one.getKey())", "false")),
          row(
              "YES_NEEDS_ATTESTATIONS",
              "actor.governance.GovernorTest#refusesOnlyAYesWhileACertificateWouldLackAttestations",
              edit("governance.GovernorState", ".or(c::uncertifiable)", "")),
          row(
              "GENESIS_POOL_MANIFESTS",
              "actor.genesis.AttestationPoolTest",
              edit(
                  "actor.genesis.AttestationPool",
                  "|| !held.isNamedBy(attestation.attestation())",
                  "")),
          row(
              "GENESIS_POOL_TAKES_ACCUSED",
              "actor.genesis.AttestationPoolTest",
              edit("actor.genesis.AttestationPool", "held.isNamedBy(attested) ||", "")),
          row(
              "GENESIS_EQUAL_ATTESTATIONS_ASSEMBLED",
              "genesis.UpgradeCertificatesTest#assemblyOrdersTheSignersAndLeavesOutOtherAttestations",
              edit("genesis.UpgradeCertificates", "one.subject()", "source.hash()")),
          row(
              "GENESIS_CHUNK_HASH",
              "genesis.DownloadTest",
              edit("genesis.Download", "if (!found.equals(attested))", "if (false)")),
          row(
              "GENESIS_CATALOGUE_CHUNK_HASH",
              "chaos.ByzantineGenesisIT#noLieOfTheCatalogueMisleadsAJoiner",
              edit("genesis.Download", "if (!found.equals(attested))", "if (false)")),
          row(
              "GENESIS_CATALOGUE_SIGNATURE",
              "chaos.ByzantineGenesisIT#noLieOfTheCatalogueMisleadsAJoiner",
              edit("genesis.AttestationTally", "if (!signed.verify(verifier))", "if (false)")),
          row(
              "GENESIS_UNASKED_CHUNK",
              "genesis.DownloadTest",
              edit("genesis.Download", "!requests.expects(from, piece) ||", "")),
          row(
              "GENESIS_LIAR_BANNED",
              "actor.genesis.GenesisFetcherTest#aPeerThatSendsAWrongChunkIsLeftAndNotAskedAgainWhenItComesBack",
              edit("actor.genesis.GenesisSearch", "badPeers.put(liar.nodeKey(), why);", "")),
          row(
              "GENESIS_SEVERAL_PEERS_AT_ONCE",
              "genesis.DownloadTest",
              edit(
                  "genesis.ChunkRequests",
                  "int room = width - fetching();",
                  "int room = 1 - fetching();")),
          row(
              "GENESIS_MORE_PEERS_AFTER_TIMEOUT",
              "genesis.DownloadTest",
              edit("genesis.ChunkRequests", "width = Math.min(MAX_WIDTH, WIDENING * width);", "")),
          row(
              "GENESIS_ENDLESS_FRAME",
              "wire.FrameReaderTest#aLengthAboveTheCapOfItsKindIsRefusedOnTheFirstBytes",
              edit("wire.FrameReader", "gate.refuse(kind, length)", "gate.refuse(kind, 1)")),
          row(
              "GENESIS_ATTESTED_ONCE",
              "store.disk.CachesTest#aKeyAttestsOnePairPerNetworkAndGeneration",
              edit("store.signing.AttestationSlot", "if (earlier.isEmpty())", "if (true)")),
          row(
              "GENESIS_FITS_THE_HEAP",
              "actor.genesis.GenesisSearchTest",
              edit("actor.genesis.GenesisDownloads", "if (shortage.isPresent())", "if (false)")),
          row(
              "GENESIS_ONE_ANSWER_AT_A_TIME",
              "actor.genesis.GenesisStoreTest#aPeerGetsItsNextAnswerWhenTheLastOneHasLeftAndOthersDoNotWaitForIt",
              edit("actor.genesis.GenesisServer", "if (waiting.size() == 1)", "if (true)")),
          row(
              "GENESIS_DELTA_NAMES_ALPHA",
              "genesis.GenesisGeneratorTest",
              edit(
                  "genesis.GenesisGenerator",
                  ".or(() -> same(kind, \"anchor\", is.anchor(), wanted.anchor()))",
                  "")),
          row(
              "GENESIS_STORED_CHUNK_HASH",
              "actor.genesis.GenesisFetcherTest#afterARestartOnlyWhatIsMissingOrDamagedIsAskedFor",
              edit(
                  "store.genesis.ChunkFiles", "Manifest.chunkHash(content).equals(chunk)", "true")),
          row(
              "GENESIS_CACHE_ATTESTED",
              "actor.genesis.GenesisFetcherTest#rejectsACacheWithTooFewAttestations",
              edit("genesis.CachedGenesisCheck", "return agreed ?", "return true ?")),
          row(
              "GENESIS_CACHE_PINNED",
              "actor.genesis.GenesisFetcherTest#anImportOfOtherGovernorsThanThePinnedOnesIsRefused",
              edit(
                  "genesis.CachedGenesisCheck",
                  "if (unsound.isPresent() || attestations.isEmpty()) { return unsound;",
                  "if (true) { return Optional.empty();")),
          row(
              "GENESIS_PARAMETERS_FROM_PEERS",
              "actor.genesis.GenesisStoreTest#aLyingPeersParametersAreNotStoredAndAnHonestPeersAre",
              edit("actor.genesis.GenesisStore", "answer.cid().names(answer.content())", "true")),
          row(
              "GENESIS_PARAMETERS_FROM_DISK",
              "store.disk.CachesTest#parametersAreFoundByTheirContentIdAndCheckedOnEveryRead",
              edit("store.genesis.ParameterStore", "if (cid.names(content))", "if (true)")));

  private GenesisDefences() {}
}
