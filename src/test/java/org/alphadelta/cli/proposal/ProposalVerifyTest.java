package org.alphadelta.cli.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.actor.Pairs;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.api.json.ChainApi.ChainIdJson;
import org.alphadelta.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.api.json.ChainApi.CommitteeJson;
import org.alphadelta.api.json.GenesisApi.AttestationJson;
import org.alphadelta.api.json.GenesisApi.GenesisCertificateJson;
import org.alphadelta.api.json.GenesisApi.GenesisPairJson;
import org.alphadelta.api.json.GenesisApi.PairJson;
import org.alphadelta.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.api.json.GovernanceApi.ProposalsJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.StateApi.ProofJson;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.FakeNode;
import org.alphadelta.cli.client.RemoteGenesis;
import org.alphadelta.config.PinFile;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.governance.Actors;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.Mappings;
import org.alphadelta.ledger.StateProof;
import org.alphadelta.ledger.TestChains;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code adn proposal verify} against a node that serves a real chain, and falsifies one part
 * of it at a time.
 */
class ProposalVerifyTest {
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final GenesisPair TARGET = Pairs.successor(SOURCE, 3, 1000);

  private static final int ACTIVATION = 40;

  @TempDir Path parameters;

  private final Cli cli = new Cli();
  private final TestChains chains = Pairs.chains(SOURCE);
  private final ProposalTerms terms =
      Records.with(Pairs.terms(SOURCE, TARGET, ACTIVATION), "readinessRequired", false);
  private FakeNode node;

  @BeforeEach
  void startsANodeWithTheParametersOfTheTarget() throws IOException {
    node = new FakeNode();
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
  }

  @Test
  void namesTheFirstFieldThatDiffersAlsoInDeltaAlone() {
    GenesisHeader alpha = withOtherState(TARGET.alpha().header());
    GenesisHeader delta = TARGET.delta().header();
    GenesisHeader anchored =
        Records.with(delta, "anchor", Optional.of(new Anchor(0, alpha.hash())));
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
    List<PublicKey> strangers = List.of(Actors.v(7), Actors.v(8), Actors.v(9));
    serveBlock(TestChains.certify(chains.alpha.chain(), honest.block(), few));
    refused(id, 3, "commit certificate is invalid");
    serveBlock(TestChains.certify(chains.alpha.chain(), honest.block(), strangers));
    refused(id, 3, "commit certificate is invalid");
    serveBlock(TestChains.certify(chains.delta.chain(), honest.block(), honest(honest)));
    refused(id, 3, "commit certificate is invalid");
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
  void afterTheSplitTheCommitteeOfTheStayersCertifies() {
    Hash id = chains.upgrade(terms, List.of(1, 2, 3));
    chains.alphaBlock();
    assertThat(chains.alpha.committee().size()).isEqualTo(1);
    serve(id);
    serveBlock(chains.alphaBlocks.get(ACTIVATION - 1));
    serveUpgrade(id, "approved", chains.alpha.committee());
    verify(id).exitsWith(0);

    serveUpgrade(id, "open", chains.alpha.committee());
    refused(id, 3, "no approved upgrade");
    serveUpgrade(id, "approved", Actors.committee(List.of(7), List.of()));
    refused(id, 3, "neither the genesis committee");
    serveUpgrade(id, "approved", chains.alpha.committee());
    CertifiedBlock earlier = chains.alphaBlocks.get(ACTIVATION - 2);
    serveBlock(ACTIVATION, earlier, earlier);
    refused(id, 3, "at height " + ACTIVATION);
  }

  @Test
  void withPinsTheGovernorsMustAttestTheGenesisOfTheNode() throws IOException {
    Hash id = serve(propose(terms));
    Path pins = parameters.resolve("pins.json");
    Files.writeString(pins, PinFile.text(Pairs.pins(SOURCE)));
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
  private static Record proof(Hash id, long height, ChainHead head) {
    StateProof proof = head.state().prove(Mappings.proposal(ChainKind.ALPHA, id)).orElseThrow();
    record Entry(ProofJson proof) {}
    Hash root = head.state().root();
    return new Entry(
        new ProofJson(
            ChainIdJson.of(head.chain()),
            height,
            root,
            root,
            proof.value(),
            proof.siblings(),
            proof.mappings(),
            proof.canonical()));
  }

  private void serveBlock(CertifiedBlock block) {
    serveBlock(block.block().height(), block, block);
  }

  /** Serves the header of one block with the certificate of another block at this height. */
  private void serveBlock(long height, CertifiedBlock header, CertifiedBlock certificate) {
    BlockJson json = BlockJson.of(header);
    node.on(
        "GET /network/alpha/block/" + height,
        new BlockJson(
            json.hash(),
            json.header(),
            json.transactions(),
            BlockJson.of(certificate).certificate()));
  }

  private void serveUpgrade(Hash id, String status, Committee remaining) {
    long height = chains.alpha.height();
    Bytes value =
        chains
            .alpha
            .state()
            .prove(Mappings.proposal(ChainKind.ALPHA, id))
            .flatMap(StateProof::value)
            .orElseThrow();
    ProposalJson approved = ProposalJson.of(RemoteGenesis.decoded(value, Proposal.CODEC));
    String proposals = Json.write(new ProposalsJson(height, List.of(approved))).utf8();
    node.on("GET /v1/proposals", 200, proposals.replace("approved", status));
    node.on(
        "GET /network/alpha/committee/" + height,
        new CommitteeAtJson(
            ChainIdJson.of(chains.alpha.chain()),
            height,
            CommitteeJson.of(NetworkId.TESTNET, remaining),
            remaining.canonical()));
  }

  private void serveGenesis(GenesisPair pair) {
    node.on("GET /network/genesis", GenesisPairJson.of(pair));
  }

  private void serveAttestations(List<SignedAttestation> attestations) {
    node.on(
        "GET /network/genesis/certificate",
        new GenesisCertificateJson(
            PairJson.of(SOURCE.id()), Json.list(attestations, AttestationJson::of), List.of()));
  }

  private Cli.Outcome verify(Hash id, Object... more) {
    List<Object> words = new ArrayList<>(List.of("proposal", "verify", id));
    words.addAll(List.of("--node", node.url(), "--params", parameters));
    words.addAll(List.of(more));
    return cli.run(words.toArray());
  }

  private void refused(Hash id, int exitCode, String says) {
    Cli.Outcome outcome = verify(id).exitsWith(exitCode);
    assertThat(outcome.err()).contains(says);
  }
}
