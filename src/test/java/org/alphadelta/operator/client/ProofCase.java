package org.alphadelta.operator.client;

import static org.alphadelta.Records.with;
import static org.alphadelta.protocol.ledger.SplitChains.CHAINS;
import static org.alphadelta.protocol.ledger.SplitChains.PAIR;

import java.net.URI;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.cli.StubServer;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.GenesisApi.AttestationJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisCertificateJson;
import org.alphadelta.node.api.json.GenesisApi.GenesisPairJson;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.GenesisApi.UpgradeCertificateJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.Dispute;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.SignedHistory;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.tree.StateKey;

/**
 * Nodes that a verifier asks one after the other for an account on both chains. The commands and
 * the console must reach the same verdict.
 *
 * @param verdict {@link #OK}, or the code with which the last node's answer is refused
 */
public record ProofCase(String name, Pins pins, String verdict, List<Node> nodes) {
  public static final String OK = "ok";
  public static final SignedHistory ALPHA = founded(CHAINS.alphaBlocks.getFirst().block());
  public static final SignedHistory DELTA = founded(CHAINS.deltaBlocks.getFirst().block());
  public static final String ADDRESS = key(ChainKind.ALPHA).key();

  private static final Pattern CODE = Pattern.compile(": ([a-z]+(-[a-z]+)+): ");

  /** The newest block of one chain of a node, and the changes that the node serves. */
  public record Head(
      CertifiedBlock block, List<CommitteeChange> changes, Optional<SplitProof> split) {
    public Head(CertifiedBlock block, List<CommitteeChange> changes) {
      this(block, changes, Optional.empty());
    }

    public Head(SignedHistory history, long height) {
      this(history.block(height), history.changes());
    }

    public Record entry() {
      Header header = block.block().header();
      ChainKind kind = header.chain().kind();
      int stated =
          (int) changes.stream().filter(one -> one.header().height() <= header.height()).count();
      return new StateApi.Version(
              header.chain(), header.height(), header.hash(), header.stateRoot(), split, stated)
          .toEntryJson(state(kind).prove(key(kind)).orElseThrow(), true);
    }

    public Record page(int from) {
      return StateApi.ChangeProofsJson.of(
          block.block().header().chain(), from, changes.subList(from, changes.size()));
    }

    private void addTo(Map<String, String> responses) {
      ChainKind kind = block.block().header().chain().kind();
      String path = "/network/" + kind + "/block/" + block.block().height();
      responses.put(entryPath(kind), Json.write(entry()).utf8());
      responses.put(path, Json.write(BlockJson.of(block, false)).utf8());
      responses.put(path + "?canonical=true", block.canonical().hex());
      for (int from = 0; from <= changes.size(); from++) {
        responses.put(
            "/network/" + kind + "/committee-changes?from=" + from, Json.write(page(from)).utf8());
      }
    }
  }

  /** What one node serves. */
  public record Node(Head alpha, Head delta, List<UpgradeCertificate> upgrades) {
    /** Returns a node whose chains have both made the same changes. */
    public static Node at(long height, UnaryOperator<SignedHistory> changes) {
      return new Node(
          new Head(changes.apply(ALPHA), height),
          new Head(changes.apply(DELTA), height),
          List.of());
    }

    /** Returns each body by its path. Binary bodies are in hexadecimal. */
    public Map<String, String> responses() {
      var certificates =
          new GenesisCertificateJson(
              PairJson.of(PAIR.id()),
              Json.mapList(Pairs.attestations(PAIR, 1, 3), AttestationJson::of),
              Json.mapList(upgrades, UpgradeCertificateJson::of));
      Map<String, String> responses = new HashMap<>();
      responses.put("/network/genesis", Json.write(GenesisPairJson.of(PAIR)).utf8());
      responses.put("/network/genesis/certificate", Json.write(certificates).utf8());
      alpha.addTo(responses);
      delta.addTo(responses);
      return responses;
    }

    public NodeHttpClient serve(StubServer server) {
      responses().forEach((path, body) -> server.on("GET " + path, 200, body));
      return NodeHttpClient.at(URI.create(server.url()));
    }
  }

  private ProofCase(String name, Pins pins, String verdict, Node... nodes) {
    this(name, pins, verdict, List.of(nodes));
  }

  /** The true changes, in blocks 10 and 20. */
  public static SignedHistory real(SignedHistory founded) {
    return founded.to(2, 3, 4, 5).to(3, 4, 5);
  }

  public static Stream<ProofCase> all() {
    Pins old = Pins.of(PAIR);
    Pins recent =
        old.withBlocks(
            Map.of(ChainKind.ALPHA, real(ALPHA).pin(25), ChainKind.DELTA, real(DELTA).pin(25)));
    Node honest = Node.at(25, ProofCase::real);
    Node founders = Node.at(99, same -> same);
    Node rival = Node.at(99, founded -> founded.to(1, 2, 3));
    var upgrades =
        List.of(Pairs.certificate(PAIR, Pairs.successor(PAIR, 3, 1000), 40, List.of(1, 2, 3)));
    Head early = new Head(ALPHA.to(2, 3, 4, 5).block(15), real(ALPHA).changes());
    Head reanchored =
        new Head(altered(DELTA, "anchor", Optional.of(new BlockId(15, PAIR.id().alpha()))), 99);
    Head twin = new Head(altered(real(ALPHA), "timeMillis", 7L), 25);
    return Stream.concat(
        brokenChanges(honest),
        Stream.of(
            new ProofCase("the truth after a lie", old, OK, founders, honest),
            new ProofCase("a lie after the truth", old, Trust.REPLACED, honest, founders),
            new ProofCase("rival changes", old, Dispute.CODE, rival, honest),
            new ProofCase("a pin decides", recent, OK, rival, honest),
            new ProofCase("no way to the pin", recent, BlockPin.CONTRADICTED, founders),
            new ProofCase(
                "below the pin", recent, Trust.BEFORE_CHECKPOINT, Node.at(24, ProofCase::real)),
            new ProofCase(
                "beside the pin", recent, "checkpoint-contradicted", with(honest, "alpha", twin)),
            new ProofCase(
                "a later change on the page",
                old,
                Trust.BEFORE_CHECKPOINT,
                with(honest, "alpha", early)),
            new ProofCase(
                "Delta of the founders",
                old,
                LightClient.BEHIND,
                with(honest, "delta", founders.delta())),
            new ProofCase(
                "Alpha of the founders",
                old,
                LightClient.BEHIND,
                with(honest, "alpha", founders.alpha())),
            new ProofCase(
                "an anchor after a change",
                old,
                "chains-differ",
                with(honest, "delta", reanchored)),
            new ProofCase(
                "another change on Delta", old, Dispute.CODE, with(honest, "delta", rival.delta())),
            new ProofCase(
                "above an upgrade", old, Trust.REPLACED, with(founders, "upgrades", upgrades)),
            new ProofCase(
                "a withheld upgrade",
                old,
                Trust.REPLACED,
                with(founders, "upgrades", upgrades),
                founders),
            new ProofCase("a rival upgrade", old, Dispute.CODE, with(honest, "upgrades", upgrades)),
            new ProofCase(
                "an upgrade against the pin", recent, OK, with(honest, "upgrades", upgrades))));
  }

  private static Stream<ProofCase> brokenChanges(Node honest) {
    Pins pins = Pins.of(PAIR);
    List<CommitteeChange> both = real(ALPHA).changes();
    SignedHistory back = ALPHA.to(1, 2, 3, 4, 5).to(1, 2, 3, 4);
    Function<List<CommitteeChange>, Node> showing =
        changes -> with(honest, "alpha", new Head(back.block(99), changes));
    return Stream.of(
        new ProofCase(
            "a missing change", pins, "wrong-committee", showing.apply(both.subList(1, 2))),
        new ProofCase(
            "a repeated change",
            pins,
            "change-out-of-order",
            showing.apply(Collections.nCopies(2, both.getFirst()))),
        new ProofCase(
            "two members at once", pins, "change-wrong", showing.apply(ALPHA.to(1, 2).changes())),
        new ProofCase(
            "a key returns",
            pins,
            "change-wrong",
            showing.apply(ALPHA.to(1, 2, 3).to(1, 2, 3, 4).changes())),
        new ProofCase(
            "hidden changes before a block", pins, "wrong-epoch", showing.apply(List.of())),
        new ProofCase(
            "hidden changes before a change",
            pins,
            "wrong-epoch",
            showing.apply(back.to(1, 2, 3).changes().subList(2, 3))));
  }

  /** Returns {@link #OK}, or the rejection code in the error of a check. */
  public static String verdict(Runnable check) {
    try {
      check.run();
      return OK;
    } catch (OperatorError failure) {
      String line = failure.lines().getFirst();
      return CODE.matcher(line).results().map(code -> code.group(1)).findFirst().orElse(line);
    }
  }

  static StateKey key(ChainKind kind) {
    return TestChains.accountKey(kind, PAIR.committee().keys().getFirst());
  }

  static String entryPath(ChainKind kind) {
    return "/network/program/"
        + Mappings.program(kind)
        + "/mapping/account/"
        + ADDRESS
        + "?proof=true";
  }

  public static ChainState state(ChainKind kind) {
    return (kind == ChainKind.ALPHA ? CHAINS.alpha : CHAINS.delta).state();
  }

  /** Every block has the same state, and on Delta an anchor from before all changes. */
  private static SignedHistory founded(Block model) {
    Header header = model.header();
    SignedHistory history =
        altered(
            new SignedHistory(model, PAIR.committee()),
            "stateRoot",
            state(header.chain().kind()).root());
    return altered(
        history, "anchor", header.anchor().map(any -> new BlockId(0, PAIR.id().alpha())));
  }

  private static SignedHistory altered(SignedHistory history, String field, Object value) {
    Block model = history.model();
    return with(
        history, "model", new Block(with(model.header(), field, value), model.transactions()));
  }

  @Override
  public String toString() {
    return name;
  }
}
