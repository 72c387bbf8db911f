package org.alphadelta.cli.node;

import static org.alphadelta.operator.client.ProofCase.ALPHA;
import static org.alphadelta.operator.client.ProofCase.DELTA;
import static org.alphadelta.protocol.ledger.SplitChains.ACTIVATION;
import static org.alphadelta.protocol.ledger.SplitChains.ALPHA_SPLIT;
import static org.alphadelta.protocol.ledger.SplitChains.CHAINS;
import static org.alphadelta.protocol.ledger.SplitChains.CLOSED_DELTA;
import static org.alphadelta.protocol.ledger.SplitChains.DELTA_SPLIT;
import static org.alphadelta.protocol.ledger.SplitChains.PAIR;
import static org.alphadelta.protocol.ledger.SplitChains.PROPOSAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.collect.Collections2;
import com.google.common.collect.Iterables;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.BlockTree;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.ChainApi.AncestorProofJson;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.node.api.json.ChainApi.CommitteeJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi;
import org.alphadelta.node.api.json.StateApi.ChangeProofsJson;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.operator.client.LightClient;
import org.alphadelta.operator.client.ProofCase;
import org.alphadelta.operator.client.ProofCase.Head;
import org.alphadelta.operator.forensics.SavedResponses;
import org.alphadelta.protocol.genesis.Dispute;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.SignedHistory;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.state.StateProof;
import org.alphadelta.protocol.ledger.tree.StateKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Responses about a chain pair on which one validator has remained after an upgrade. */
class ProofCommandTest {
  private static final StateKey ACCOUNT = TestChains.accountKey(ChainKind.ALPHA, Actors.v(1));
  private static final StateKey NOBODY = TestChains.accountKey(ChainKind.ALPHA, Actors.v(9));
  private static final StateKey APPROVED = Mappings.proposalKey(ChainKind.ALPHA, PROPOSAL);
  private static final String VOTER = PROPOSAL.hex() + ":" + ACCOUNT.key();
  private static final int LATEST = ACTIVATION + 1;

  @TempDir private Path directory;

  /** Returns a node's response to a state query with a proof. */
  private static ObjectNode entry(ChainHead head, StateKey at) {
    Optional<SplitProof> split =
        Optional.of(head.kind() == ChainKind.ALPHA ? ALPHA_SPLIT : DELTA_SPLIT)
            .filter(one -> one.header().height() < head.height());
    return json(
        new StateApi.Version(
                head.chain(), head.height(), head.hash(), head.state().root(), split, 0)
            .toEntryJson(head.state().prove(at).orElseThrow(), true));
  }

  private static ObjectNode entry(int height, StateKey at) {
    return entry(CHAINS.alphaHeads.get(height), at);
  }

  /** Returns a response without readable fields. */
  private static ObjectNode bare(StateProof proof) {
    return Json.parse("{\"proof\":{\"canonical\":\"" + proof.canonical().hex() + "\"}}");
  }

  private static ObjectNode block(int height) {
    return json(BlockJson.of(CHAINS.alphaBlocks.get(height - 1), height > ACTIVATION));
  }

  private static ObjectNode committee(long height, Committee committee) {
    return json(
        new CommitteeAtJson(
            ChainIdJson.of(CHAINS.alpha.chain()),
            height,
            CommitteeJson.of(NetworkId.TESTNET, committee),
            committee.canonical()));
  }

  private static ObjectNode json(Record response) {
    return Json.parse(Json.write(response).utf8());
  }

  private static int exitCode(JsonNode... responses) {
    return exitCode(PAIR, responses);
  }

  private static int exitCode(GenesisPair pair, JsonNode... responses) {
    try {
      new SavedResponses(Path.of("answers"), List.of(responses))
          .verify(LightClient.of(pair, Optional.empty()));
      return 0;
    } catch (OperatorError e) {
      assertThat(e.lines()).hasSize(1);
      return e.exitCode();
    }
  }

  private Cli.Outcome verify(String answers, Object... options) throws IOException {
    return run(Files.writeString(directory.resolve("answers.json"), answers), options);
  }

  private Cli.Outcome run(Path file, Object... options) throws IOException {
    Path genesis = Files.write(directory.resolve("genesis.pair"), PAIR.canonical().toArray());
    return new Cli()
        .run(
            Stream.concat(
                    Stream.of("verify", "proof", file, "--genesis", genesis), Stream.of(options))
                .toArray());
  }

  private static String answers(int height, StateKey at) {
    return entry(height, at) + "\n" + block(height);
  }

  @Test
  void printsTheDecodedValueAndItsHeight() throws IOException {
    assertThat(verify(answers(LATEST, ACCOUNT)).exitsWith(0).out())
        .contains(ACCOUNT + " is present at height " + LATEST, "value.balance 1250", "1 of 4");
    assertThat(verify(answers(4, NOBODY)).exitsWith(0).out()).contains("absent at height 4");
    JsonNode report = Json.parse(verify(answers(LATEST, APPROVED), "-o", "json").out());
    assertThat(report.at("/value/status").asString()).isEqualTo("approved");
    assertThat(report.path("height").asInt()).isEqualTo(LATEST);
  }

  @Test
  void refusesATrueProofOfAnotherKeyOrOfALowerHeight() throws IOException {
    String old = answers(4, ACCOUNT);
    verify(old, "--key", ACCOUNT, "--min-height", 4).exitsWith(0);
    verify(old, "--min-height", 5).exitsWith(3);
    verify(old, "--key", TestChains.accountKey(ChainKind.DELTA, Actors.v(1))).exitsWith(3);
    verify(old, "--key", ACCOUNT.key()).exitsWith(2);
  }

  @Test
  void theAnswersMayComeFromStandardInput() throws IOException {
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream(answers(4, ACCOUNT).getBytes(StandardCharsets.UTF_8)));
    try {
      run(Path.of("-")).exitsWith(0);
    } finally {
      System.setIn(before);
    }
  }

  @Test
  void theRemainingValidatorCannotProveThatTheUpgradeWasRejected() {
    ChainState state = CHAINS.alpha.state();
    GovernanceState governance = state.governance();
    ChainState forged =
        TestChains.rewritten(
            state, governance.proposal(PROPOSAL).orElseThrow().withStatus(ProposalStatus.REJECTED));
    Block real = CHAINS.alphaBlocks.getLast().block();
    Block block =
        new Block(Records.with(real.header(), "stateRoot", forged.root()), real.transactions());
    ChainHead head =
        Records.with(Records.with(CHAINS.alpha, "state", forged), "hash", block.hash());
    JsonNode signed = json(BlockJson.of(TestChains.certify(CHAINS.alpha, block), false));
    JsonNode remaining = committee(LATEST, ALPHA_SPLIT.stayers());

    assertThat(exitCode(entry(LATEST, APPROVED), block(LATEST), block(ACTIVATION), remaining))
        .isZero();
    assertThat(exitCode(entry(head, APPROVED), signed, block(ACTIVATION), remaining)).isEqualTo(3);
    assertThat(
            exitCode(
                bare(forged.prove(APPROVED).orElseThrow()), signed, block(ACTIVATION), remaining))
        .isEqualTo(4);
  }

  @Test
  void aProofAfterValidatorChangesNeedsAllTheirPagesInAnyOrder() {
    SignedHistory history =
        new SignedHistory(CHAINS.alphaBlocks.getFirst().block(), PAIR.committee())
            .to(2, 3, 4, 5)
            .to(3, 4, 5);
    ChainHead head = CHAINS.alphaHeads.get(1);
    Hash hash = history.block(25).block().hash();
    JsonNode entry =
        json(
            new StateApi.Version(head.chain(), 25, hash, head.state().root(), Optional.empty(), 2)
                .toEntryJson(head.state().prove(ACCOUNT).orElseThrow(), true));
    JsonNode block = json(BlockJson.of(history.block(25), false));
    JsonNode first = json(ChangeProofsJson.of(head.chain(), 0, history.changes().subList(0, 1)));
    JsonNode second = json(ChangeProofsJson.of(head.chain(), 1, history.changes().subList(1, 2)));

    assertThat(exitCode(entry, block, first, second, committee(25, history.committee()))).isZero();
    assertThat(exitCode(entry, block, first)).isEqualTo(4);
    assertThat(exitCode(entry, block, second, first, first)).isZero();
    assertThat(exitCode(entry, block, second)).isEqualTo(4);
    assertThat(exitCode(entry, block, first, second, committee(25, PAIR.committee()))).isEqualTo(3);
  }

  /** Returns the code of the refusal, which must be the same for every order of the responses. */
  private static String verdict(Head proven, Record... more) {
    List<ObjectNode> responses =
        Stream.concat(
                Stream.of(proven.entry(), BlockJson.of(proven.block(), false)), Stream.of(more))
            .map(ProofCommandTest::json)
            .toList();
    return Iterables.getOnlyElement(
        Collections2.permutations(responses).stream()
            .map(order -> new SavedResponses(Path.of("answers"), List.copyOf(order)))
            .map(
                file ->
                    ProofCase.verdict(() -> file.verify(LightClient.of(PAIR, Optional.empty()))))
            .distinct()
            .toList());
  }

  private static BlockJson lastChange(SignedHistory history) {
    CommitteeChange change = history.changes().getLast();
    return BlockJson.of(
        new CertifiedBlock(
            new Block(change.header(), history.model().transactions()), change.certificate()),
        false);
  }

  @Test
  void aChangeOrSplitAnywhereInTheFileRetiresItsSigners() {
    SignedHistory real = ALPHA.to(1, 2, 3);
    Head forged = new Head(ALPHA, 99);
    BlockJson split = BlockJson.of(CHAINS.alphaBlocks.get(ACTIVATION - 1), false);

    assertThat(verdict(forged)).isEqualTo(ProofCase.OK);
    for (Record evidence : List.of(lastChange(real), new Head(real, 11).page(0), split)) {
      assertThat(verdict(forged, evidence)).isEqualTo(Trust.REPLACED);
      assertThat(verdict(new Head(ALPHA, 5), evidence)).isEqualTo(Trust.BEFORE_CHECKPOINT);
      assertThat(verdict(new Head(DELTA, 99), evidence)).isEqualTo(LightClient.BEHIND);
    }
  }

  @Test
  void rivalChangesInOneFileAreADispute() {
    SignedHistory real = ALPHA.to(1, 2, 3);
    Head forged = new Head(ALPHA.to(1, 2, 4), 99);
    Head onDelta = new Head(DELTA.to(1, 2, 4), 99);

    assertThat(verdict(onDelta, onDelta.page(0), forged.page(0))).isEqualTo(ProofCase.OK);
    for (Record evidence : List.of(lastChange(real), new Head(real, 11).page(0))) {
      assertThat(verdict(forged, forged.page(0), evidence)).isEqualTo(Dispute.CODE);
      assertThat(verdict(onDelta, onDelta.page(0), evidence)).isEqualTo(Dispute.CODE);
    }
  }

  @Test
  void aBlockBelowACheckpointPassesOnlyWithItsProof() {
    JsonNode entry = entry(LATEST, ACCOUNT);
    Head head = new Head(ALPHA.to(1, 2, 3), 99);
    JsonNode forged = json(BlockJson.of(ALPHA.block(5), false));
    AncestorProof real = TestChains.prove(CHAINS.alphaBlocks, 5, ACTIVATION);
    BlockId other = BlockId.of(ALPHA.block(5).block().header());

    assertThat(verdict(head, head.page(0), BlockJson.of(ALPHA.block(5), false)))
        .isEqualTo(Trust.BEFORE_CHECKPOINT);
    assertThat(exitCode(entry, block(LATEST), block(5), proof(real))).isZero();
    assertThat(exitCode(entry, block(LATEST), block(5).without("certificate"), proof(real)))
        .isZero();
    assertThat(
            List.of(
                exitCode(entry, block(LATEST), forged, proof(real)),
                exitCode(
                    entry, block(LATEST), forged, proof(Records.with(real, "ancestor", other))),
                exitCode(entry, block(LATEST), proof(real).put("block", other.hash().hex()))))
        .containsOnly(3);
  }

  @Test
  void theRemainingValidatorCannotVouchForABlockBeforeTheSplit() {
    List<CertifiedBlock> rewritten = new ArrayList<>(CHAINS.alphaBlocks);
    rewritten.set(4, ALPHA.block(5));
    Block last = rewritten.getLast().block();
    BlockTree tree = BlockTree.EMPTY;
    for (CertifiedBlock one : rewritten.subList(0, ACTIVATION)) {
      tree = tree.with(one.block().hash());
    }
    Block top =
        new Block(Records.with(last.header(), "ancestorRoot", tree.root()), last.transactions());
    rewritten.set(ACTIVATION, TestChains.certify(CHAINS.alpha, top));
    JsonNode entry = entry(Records.with(CHAINS.alpha, "hash", top.hash()), ACCOUNT);
    JsonNode signed = json(BlockJson.of(rewritten.getLast(), true));
    AncestorProof proof = TestChains.prove(rewritten, 5, LATEST);

    assertThat(proof.check(BlockId.of(top.header()))).isEmpty();
    assertThat(exitCode(entry, signed)).isZero();
    assertThat(exitCode(entry, signed, proof(proof))).isEqualTo(3);
  }

  @Test
  void aBlockWithoutACertificateNeedsAProofUnderACertifiedOne() {
    JsonNode entry = entry(9, ACCOUNT);
    JsonNode bare = block(5).without("certificate");
    JsonNode under7 = proof(TestChains.prove(CHAINS.alphaBlocks, 5, 7));

    assertThat(exitCode(entry, block(9), bare, under7, block(7))).isZero();
    assertThat(exitCode(entry, block(9), bare)).isEqualTo(4);
    assertThat(exitCode(entry, block(9), bare, under7)).isEqualTo(4);
    assertThat(exitCode(entry, block(9).without("certificate"))).isEqualTo(3);
    assertThat(exitCode(entry, block(9), json(BlockJson.of(ALPHA.block(8), false)))).isEqualTo(3);
  }

  private static ObjectNode proof(AncestorProof proof) {
    return json(AncestorProofJson.of(proof));
  }

  @Test
  void deltaIsProvenAtAndAfterItsClosingBlock() {
    StateKey key = TestChains.accountKey(ChainKind.DELTA, Actors.v(1));
    JsonNode closing = json(BlockJson.of(CHAINS.deltaBlocks.get(1), false));
    JsonNode later = json(BlockJson.of(CHAINS.deltaBlocks.get(2), true));
    assertThat(exitCode(entry(CLOSED_DELTA, key), closing)).isZero();
    assertThat(exitCode(entry(CHAINS.delta, key), later)).isZero();
    assertThat(exitCode(bare(CLOSED_DELTA.state().prove(key).orElseThrow()), block(4)))
        .isEqualTo(3);
  }

  @Test
  void heightZeroProvesTheGenesisAndNeverABlock() {
    ObjectNode bare = bare(CHAINS.alphaHeads.getFirst().state().prove(ACCOUNT).orElseThrow());
    assertThat(exitCode(entry(0, ACCOUNT))).isZero();
    assertThat(exitCode(bare)).isEqualTo(3);
    assertThat(exitCode(bare.put("height", "0"), block(LATEST))).isEqualTo(3);
    assertThat(exitCode(entry(0, ACCOUNT), block(1))).isEqualTo(3);
    assertThat(exitCode(bare(CHAINS.alpha.state().prove(ACCOUNT).orElseThrow()).put("height", "0")))
        .isEqualTo(3);
  }

  @Test
  void refusesAProofOfAnotherKeyStateOrGeneration() {
    StateProof proof = CHAINS.alphaHeads.get(4).state().prove(ACCOUNT).orElseThrow();
    CertifiedBlock uncertified =
        new CertifiedBlock(
            CHAINS.alphaBlocks.get(3).block(), CHAINS.alphaBlocks.getFirst().certificate());
    assertThat(exitCode(bare(proof), block(4))).isZero();
    assertThat(
            List.of(
                exitCode(bare(Records.with(proof, "at", NOBODY)), block(4)),
                exitCode(bare(proof), block(ACTIVATION)),
                exitCode(bare(proof), json(BlockJson.of(uncertified, false))),
                exitCode(Pairs.successor(PAIR, 4, 1000), bare(proof), block(4))))
        .containsOnly(3);
  }

  /** The tree holds only the public key, so two of these proofs fit the state root. */
  @Test
  void refusesAProofOfAMisspelledKey() {
    StateProof proof = CHAINS.alphaHeads.get(4).state().prove(ACCOUNT).orElseThrow();
    for (String spelling :
        List.of(
            ACCOUNT.key().toUpperCase(Locale.ROOT),
            ACCOUNT.key() + " ",
            new Address(NetworkId.DEVNET, Actors.v(1)).toString())) {
      StateKey at = Records.with(ACCOUNT, "key", spelling);
      assertThat(exitCode(bare(Records.with(proof, "at", at)), block(4))).isEqualTo(3);
    }
    StateKey capitals = new StateKey("credits.alpha", "network_upgrade_proposals", "AB".repeat(32));
    StateProof absent = CHAINS.alphaHeads.get(4).state().prove(capitals).orElseThrow();
    assertThat(exitCode(bare(absent), block(4))).isEqualTo(3);
  }

  /** To a script, a missing value looks like the null of an absent key. */
  @Test
  void refusesAnEntryThatHidesItsValue() {
    ObjectNode partial = entry(5, ACCOUNT);
    ((ObjectNode) partial.path("value")).remove("balance");
    assertThat(exitCode(entry(5, ACCOUNT).without("value"), block(5))).isEqualTo(3);
    assertThat(exitCode(partial, block(5))).isEqualTo(3);
    assertThat(exitCode(entry(5, NOBODY).without("value"), block(5))).isZero();
  }

  @Test
  void refusesResponsesAndFieldsThatTheProofDoesNotCover() {
    JsonNode entry = entry(5, ACCOUNT);
    Block first = CHAINS.alphaBlocks.getFirst().block();
    CertifiedBlock unsigned = TestChains.certify(CHAINS.alpha.chain(), first, List.of());
    ObjectNode empty = block(5);
    empty.putArray("transactions");
    assertThat(
            List.of(
                exitCode(entry(5, ACCOUNT).put("balance", "9"), block(5)),
                exitCode(entry(5, ACCOUNT).putNull("value"), block(5)),
                exitCode(entry(5, NOBODY).set("value", entry.path("value")), block(5)),
                exitCode(entry, empty),
                exitCode(entry, block(5), entry),
                exitCode(entry, block(5), Json.parse("{\"value\":null}")),
                exitCode(entry, block(5), json(BlockJson.of(unsigned, false))),
                exitCode(entry, block(5), committee(5, ALPHA_SPLIT.stayers())),
                exitCode(entry, block(5), committee(LATEST, PAIR.committee()))))
        .containsOnly(3);
  }

  @Test
  void refusesRepeatedFieldsAndInputThatIsNotAFewObjects() throws IOException {
    verify("{\"value\":null," + answers(4, ACCOUNT).substring(1)).exitsWith(2);
    for (String wrong :
        List.of(
            "no JSON",
            "{} []",
            "{}".repeat(3),
            "{\"a\":" + "[".repeat(20) + "]".repeat(20) + "}")) {
      assertThat(
              catchThrowableOfType(
                  Json.MalformedException.class, () -> Json.parseAll(Bytes.utf8(wrong), 2)))
          .as(wrong)
          .isNotNull();
    }
  }

  @Test
  @Tag("slow")
  void refusesInputThatIsTooLarge() throws IOException {
    verify(answers(4, ACCOUNT) + " ".repeat(32 << 20)).exitsWith(2);
    Bytes many = Bytes.utf8("{\"a\":[" + "0,".repeat(1_000_000) + "0]}");
    assertThat(catchThrowableOfType(Json.MalformedException.class, () -> Json.parseAll(many, 1)))
        .isNotNull();
  }

  /** Changes each scalar of the responses in turn, for a value of every mapping. */
  @Test
  @Tag("slow")
  void everyFieldOfEveryKindOfValueIsVerified() {
    for (StateKey at :
        List.of(
            ACCOUNT,
            APPROVED,
            Records.with(APPROVED, "mapping", Mappings.CLOSURES),
            new StateKey(APPROVED.program(), Mappings.VOTES, VOTER),
            new StateKey(APPROVED.program(), Mappings.READINESS, VOTER))) {
      ObjectNode entry = entry(LATEST, at);
      assertThat(entry.path("value").isObject()).isTrue();
      assertThat(exitCode(entry, block(LATEST))).isZero();
      assertThat(altered(entry)).allMatch(one -> exitCode(one, block(LATEST)) == 3);
    }
    assertThat(altered(block(LATEST))).allMatch(one -> exitCode(entry(LATEST, ACCOUNT), one) == 3);
  }

  private static List<JsonNode> altered(JsonNode response) {
    List<JsonNode> all = new ArrayList<>();
    for (JsonPointer at : scalars(JsonPointer.empty(), response).toList()) {
      JsonNode copy = response.deepCopy();
      String other = response.at(at).asString() + "00";
      if (copy.at(at.head()) instanceof ArrayNode list) {
        list.set(at.last().getMatchingIndex(), other);
      } else {
        ((ObjectNode) copy.at(at.head())).put(at.last().getMatchingProperty(), other);
      }
      all.add(copy);
    }
    return all;
  }

  private static Stream<JsonPointer> scalars(JsonPointer at, JsonNode json) {
    if (json.isArray()) {
      return Stream.iterate(0, i -> i < json.size(), i -> i + 1)
          .flatMap(i -> scalars(at.appendIndex(i), json.path(i)));
    }
    return json.isObject()
        ? json.properties().stream()
            .flatMap(f -> scalars(at.appendProperty(f.getKey()), f.getValue()))
        : Stream.of(at);
  }

  @Test
  void theMarkOfDataAfterTheSplitCannotBeRemoved() {
    JsonNode unmarked = json(BlockJson.of(CHAINS.alphaBlocks.getLast(), false));
    assertThat(exitCode(entry(LATEST, ACCOUNT), block(LATEST))).isZero();
    assertThat(exitCode(entry(LATEST, ACCOUNT), unmarked)).isEqualTo(3);
    assertThat(exitCode(entry(LATEST, ACCOUNT).without("after_split"), block(LATEST))).isEqualTo(3);
  }
}
