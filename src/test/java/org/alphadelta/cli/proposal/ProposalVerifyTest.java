package org.alphadelta.cli.proposal;

import static org.alphadelta.node.bootstrap.Generations.ONE;
import static org.alphadelta.node.bootstrap.Generations.RIVAL;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.StubServer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.node.api.json.ChainApi.CommitteeJson;
import org.alphadelta.node.api.json.GenesisApi.AttestationJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisCertificateJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisPairJson;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.GenesisApi.ParameterFileJson;
import org.alphadelta.node.api.json.GenesisApi.UpgradeCertificateJson;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi;
import org.alphadelta.node.api.json.StateApi.SupplyJson;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.ipfs.FakeGateway;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.state.StateProof;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests {@code adn proposal show --verify} against a node that serves a real chain, and falsifies
 * one part of it at a time.
 */
class ProposalVerifyTest {
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final GenesisPair TARGET = Pairs.successor(SOURCE, 3, 1000);

  private static final int ACTIVATION = 40;
  private static final String DROPS = "DROPS ALL BALANCES";

  @TempDir Path parameters;

  private final Cli cli = new Cli();
  private final TestChains chains = Pairs.chains(SOURCE);
  private final ProposalTerms terms =
      Records.with(Pairs.terms(SOURCE, TARGET, ACTIVATION), "readinessRequired", false);
  private Optional<SplitProof> split = Optional.empty();
  private StubServer node;

  @BeforeEach
  void startsANodeWithTheParametersOfTheTarget() throws IOException {
    node = new StubServer();
    for (ChainKind kind : ChainKind.values()) {
      Files.write(
          parameters.resolve(kind + ".params"), TARGET.of(kind).parameters().canonical().toArray());
    }
    serveGenesis(SOURCE);
  }

  @AfterEach
  void stopsTheNode() {
    node.close();
  }

  @Test
  void rebuildsBothGenesisBlocks() {
    Cli.Outcome verified = verify(serve(propose(terms))).exitsWith(0);
    assertThat(verified.out()).contains("verified", terms.alphaExpectedHash().hex());
    assertThat(verified.err()).contains("--pins");
  }

  @Test
  void exitsWithFourWithoutTheParameterFiles() throws IOException {
    Hash id = serve(propose(terms));
    Files.delete(parameters.resolve("delta.params"));
    refused(id, 4, terms.deltaParams().toString());
    assertThat(verify(id).out().lines().findFirst().orElseThrow()).contains(DROPS);
  }

  @Test
  @Tag("slow")
  void showsOldAgainstNewAndBeginsWithTheLossOfBalances() throws IOException {
    Hash id = serveProposal(serve(propose(terms)));
    ChainIdJson alpha = ChainIdJson.of(SOURCE.id().chain(ChainKind.ALPHA));
    node.on(
        "GET /testnet/alpha/supply?generation=0",
        new SupplyJson(alpha, 5, 4, 3_999, Optional.empty()));
    node.on(
        "GET /testnet/delta/supply?generation=0",
        new SupplyJson(alpha, 5, 4, 3_999, Optional.empty()));

    Cli.Outcome json = verify(id, "-o", "json");
    JsonNode changes = json.json().path("changes");
    assertThat(json.errLines().getFirst()).contains(DROPS);
    assertThat(changes.at("/old/alpha/supply").asString()).isEqualTo("3999");
    assertThat(changes.at("/old/delta/supply").isNull()).as("another chain's count").isTrue();
    assertThat(changes.at("/new/delta/supply").asString()).isEqualTo("3000");
    assertThat(changes.at("/new/alpha/accounts").intValue()).isEqualTo(3);
    assertThat(changes.at("/old/members")).hasSize(4);
    assertThat(changes.at("/new/members")).hasSize(3);
    assertThat(show(id, "--params", parameters, "-o", "json").json().path("changes"))
        .isEqualTo(changes);
    String text = show(id, "--params", parameters).out();
    assertThat(text.lines().findFirst().orElseThrow()).contains(DROPS);
    assertThat(text).contains("3,999 credits", "3,000 credits", " h)");
  }

  @Test
  void showDoesNotBelieveFilesThatContradictTheTerms() throws IOException {
    GenesisHeader alpha = withOtherState(TARGET.alpha().header());
    GenesisHeader delta =
        Records.with(TARGET.delta().header(), "anchor", Optional.of(new BlockId(0, alpha.hash())));
    Hash id = serveProposal(propose(Pairs.terms(SOURCE, TARGET, ACTIVATION, alpha, delta)));

    JsonNode shown = show(id, "--params", parameters, "-o", "json").json();

    assertThat(shown.path("drops_balances").asBoolean()).isTrue();
    assertThat(shown.at("/changes/new/alpha/parameters").isNull()).isTrue();
  }

  @Test
  void aParameterFileFromTheNodeMustHaveItsContentId() {
    Hash id = serve(propose(terms));
    for (GenesisPair served : List.of(SOURCE, TARGET)) {
      for (ChainKind kind : ChainKind.values()) {
        node.on(
            "GET /v1/proposals/" + id + "/parameters/" + kind,
            new ParameterFileJson("", served.of(kind).parameters().canonical()));
      }
      cli.run("proposal", "show", "--verify", id, "--node", node.url())
          .exitsWith(served.equals(TARGET) ? 0 : 4);
    }
  }

  /** Serves a proposal as a closed one, which needs no tally. */
  private Hash serveProposal(Hash id) {
    Proposal open = chains.alpha.state().governance().proposal(id).orElseThrow();
    Committee voters = chains.alpha.committee();
    node.on(
        "GET /testnet/alpha/committee/" + open.createdAtHeight() + "?generation=0",
        new CommitteeAtJson(
            ChainIdJson.of(chains.alpha.chain()),
            open.createdAtHeight(),
            CommitteeJson.of(NetworkId.TESTNET, voters),
            voters.canonical()));
    node.on("GET /v1/proposals/" + id, ProposalJson.of(open.withStatus(ProposalStatus.REJECTED)));
    return id;
  }

  private Cli.Outcome show(Hash id, Object... more) {
    List<Object> words = new ArrayList<>(List.of("proposal", "show", id, "--node", node.url()));
    words.addAll(List.of(more));
    return cli.run(words.toArray());
  }

  @Test
  @Tag("slow")
  void fetchesOnlyAMissingFileFromGatewaysAndBelievesNoByzantineNode() throws IOException {
    Hash id = serve(propose(terms));
    Files.delete(parameters.resolve("delta.params"));
    try (FakeGateway byzantine = FakeGateway.lying();
        FakeGateway honest = FakeGateway.serving(TARGET.delta().parameters().canonical())) {
      verify(id, "--gateway", byzantine.url()).exitsWith(4);
      Cli.Outcome verified = verify(id, "--gateway", byzantine.url(), "--gateway", honest.url());

      assertThat(verified.exitsWith(0).err())
          .containsOnlyOnce(byzantine.url() + " ")
          .contains(honest.url());
      assertThat(honest.requests()).hasSize(1);
    }
  }

  @Test
  void namesTheFirstFieldThatDiffersAlsoInDeltaAlone() {
    GenesisHeader alpha = withOtherState(TARGET.alpha().header());
    GenesisHeader delta = TARGET.delta().header();
    GenesisHeader anchored =
        Records.with(delta, "anchor", Optional.of(new BlockId(0, alpha.hash())));
    Hash id = serve(propose(Pairs.terms(SOURCE, TARGET, ACTIVATION, alpha, anchored)));
    refused(id, 3, "alpha state_root");

    ProposalTerms onlyDelta =
        Pairs.terms(SOURCE, TARGET, ACTIVATION, TARGET.alpha().header(), withOtherState(delta));
    refused(serve(Pairs.propose(chains, 2, onlyDelta)), 3, "delta state_root");
  }

  @Test
  void aProofUnderItsOwnStateRootIsNotBelieved() {
    Hash id = propose(terms);
    ChainHead before = chains.alphaHeads.get((int) chains.alpha.height() - 1);
    serveProof(id, before.height(), chains.alpha);
    serveBlock(chains.alphaBlocks.get((int) before.height() - 1));
    refused(id, 3, "state root of block " + before.height());
  }

  @Test
  void aBlockNeedsTheCertificateOfItsCommittee() {
    Hash id = serve(propose(terms));
    CertifiedBlock honest = last();
    List<PublicKey> few = SOURCE.committee().keys().subList(0, 2);
    List<PublicKey> outsiders = List.of(Actors.v(7), Actors.v(8), Actors.v(9));
    serveBlock(TestChains.certify(chains.alpha.chain(), honest.block(), few));
    refused(id, 3, "certificate-too-little-weight");
    serveBlock(TestChains.certify(chains.alpha.chain(), honest.block(), outsiders));
    refused(id, 3, "certificate-unknown-signer");
    serveBlock(TestChains.certify(chains.delta.chain(), honest.block(), honest(honest)));
    refused(id, 3, "certificate-bad-signature");
    serveBlock(honest.block().height(), honest, chains.alphaBlocks.get(0));
    refused(id, 3, "certificate is for block " + chains.alphaBlocks.get(0).block().hash());
    serveBlock(honest);
    verify(id).exitsWith(0);
  }

  @Test
  void rejectsAProofOfAnotherProposal() {
    Hash id = serve(propose(terms));
    Hash other = SOURCE.delta().hash();
    node.on("GET " + address(other), proof(id, chains.alpha.height(), chains.alpha));
    refused(other, 3, "a proof for credits.alpha");
  }

  @Test
  void afterTheSplitTheCommitteeOfTheRemainingValidatorsCertifies() {
    Hash id = chains.upgrade(terms, List.of(1, 2, 3));
    split = SplitProof.of(last(), chains.alpha.committee(), chains.alpha.state());
    chains.alphaBlock();
    assertThat(chains.alpha.committee().size()).isEqualTo(1);
    assertThat(verify(serve(id)).exitsWith(0).out()).contains("approved at height 41");

    ChainState state = chains.alpha.state();
    Proposal rejected =
        state.governance().proposal(id).orElseThrow().withStatus(ProposalStatus.REJECTED);
    ChainState forged = TestChains.rewritten(state, rejected);
    Block block =
        new Block(Records.with(last().block().header(), "stateRoot", forged.root()), List.of());
    serveProof(id, chains.alpha.height(), Records.with(chains.alpha, "state", forged));
    serveBlock(TestChains.certify(chains.alpha, block));
    refused(id, 3, "governance-rewritten");

    split = Optional.empty();
    refused(serve(id), 4, ChainTrust.SPLIT_UNKNOWN);
  }

  @Test
  void refusesAProofBelowTheLeastHeight() {
    Hash id = serve(propose(terms));
    verify(id, "--min-height", chains.alpha.height()).exitsWith(0);
    verify(id, "--min-height", chains.alpha.height() + 1).exitsWith(3);
  }

  @Test
  void oldPinsReachOnlyTheGenesisThatTheCertificatesName() throws IOException {
    Path pins =
        Files.writeString(parameters.resolve("pins.json"), PinFile.format(Pairs.pins(SOURCE)));
    serveGenesis(TARGET);
    for (List<UpgradeCertificate> upgrades :
        List.<List<UpgradeCertificate>>of(
            List.of(), List.of(RIVAL), List.of(ONE, RIVAL), List.of(ONE))) {
      node.on(
          "GET /network/genesis/certificate",
          new GenesisCertificateJson(
              PairJson.of(TARGET.id()),
              Json.mapList(Pairs.attestations(TARGET, 1, 3), AttestationJson::of),
              Json.mapList(upgrades, UpgradeCertificateJson::of)));
      cli.run(
              "genesis",
              "export",
              parameters.resolve("fetched"),
              "--node",
              node.url(),
              "--pins",
              pins)
          .exitsWith(upgrades.equals(List.of(ONE)) ? 0 : 3);
    }
  }

  @Test
  void withPinsTheGovernorsMustAttestTheGenesisOfTheNode() throws IOException {
    Hash id = serve(propose(terms));
    Path pins = parameters.resolve("pins.json");
    Files.writeString(pins, PinFile.format(Pairs.pins(SOURCE)));
    serveAttestations(Pairs.attestations(SOURCE, 1, 2));
    assertThat(verify(id, "--pins", pins).err()).contains("2 of 3");
    serveAttestations(Pairs.attestations(SOURCE, 1, 3));
    verify(id, "--pins", pins).exitsWith(0);
  }

  private static GenesisHeader withOtherState(GenesisHeader header) {
    return Records.with(header, "stateRoot", header.committee());
  }

  private static List<PublicKey> honest(CertifiedBlock block) {
    return block.certificate().signatures().stream().map(s -> s.validator()).toList();
  }

  private CertifiedBlock last() {
    return chains.alphaBlocks.get(chains.alphaBlocks.size() - 1);
  }

  private Hash propose(ProposalTerms proposed) {
    return Pairs.propose(chains, 1, proposed);
  }

  /** Serves the newest state and its block. */
  private Hash serve(Hash id) {
    serveProof(id, chains.alpha.height(), chains.alpha);
    serveBlock(last());
    return id;
  }

  private static String address(Hash id) {
    return "/network/program/credits.alpha/mapping/network_upgrade_proposals/"
        + id.hex()
        + "?proof=true";
  }

  private void serveProof(Hash id, long height, ChainHead head) {
    node.on("GET " + address(id), proof(id, height, head));
  }

  /** Returns a response with a proof from this state, labelled with the given height. */
  private Record proof(Hash id, long height, ChainHead head) {
    StateProof proof = head.state().prove(Mappings.proposalKey(ChainKind.ALPHA, id)).orElseThrow();
    return new StateApi.Version(head.chain(), height, head.hash(), head.state().root(), split, 0)
        .toEntryJson(proof, true);
  }

  private void serveBlock(CertifiedBlock block) {
    serveBlock(block.block().height(), block, block);
  }

  /** Serves the header of one block with the certificate of another block at this height. */
  private void serveBlock(long height, CertifiedBlock header, CertifiedBlock certificate) {
    BlockJson json = BlockJson.of(header, false);
    node.on(
        "GET /network/alpha/block/" + height,
        new BlockJson(
            json.hash(),
            json.header(),
            json.transactions(),
            BlockJson.of(certificate, false).certificate(),
            json.afterSplit()));
  }

  private void serveGenesis(GenesisPair pair) {
    node.on("GET /network/genesis", GenesisPairJson.of(pair));
  }

  private void serveAttestations(List<SignedAttestation> attestations) {
    node.on(
        "GET /network/genesis/certificate",
        new GenesisCertificateJson(
            PairJson.of(SOURCE.id()), Json.mapList(attestations, AttestationJson::of), List.of()));
  }

  private Cli.Outcome verify(Hash id, Object... more) {
    List<Object> words = new ArrayList<>(List.of("proposal", "show", "--verify", id));
    words.addAll(List.of("--node", node.url(), "--params", parameters));
    words.addAll(List.of(more));
    return cli.run(words.toArray());
  }

  private void refused(Hash id, int exitCode, String says) {
    Cli.Outcome outcome = verify(id).exitsWith(exitCode);
    assertThat(outcome.err()).contains(says);
  }
}
