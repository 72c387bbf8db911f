package org.alphadelta.api.routes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.actor.chain.LedgerView;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.Json;
import org.alphadelta.api.http.Operation;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.ProblemException;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.json.ChainJson;
import org.alphadelta.api.json.ProposalJson;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.governance.GovernanceState;
import org.alphadelta.governance.VoteKey;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.Mappings;
import org.alphadelta.ledger.StateProof;
import org.alphadelta.ledger.tree.StateKey;

/**
 * Routes for chain state by program, mapping and key, with a proof for readers who trust only a
 * certified header.
 */
public final class MappingRoutes {
  private static final List<String> NAMES =
      List.of(
          Mappings.ACCOUNT,
          Mappings.PROPOSALS,
          Mappings.VOTES,
          Mappings.READINESS,
          Mappings.CLOSURES);

  private final NodeClient client;

  /** The state after the block at a height. */
  private record Version(ChainId chain, long height, Hash block, ChainState state) {}

  /** A key as the state writes it, and its value as people read it, if it has one. */
  private record Entry(String key, Optional<JsonNode> value) {}

  public MappingRoutes(NodeClient client) {
    this.client = client;
  }

  public List<Operation> endpoints() {
    return List.of(
        Operation.get(
                "/{network}/program/{program}/mapping/{name}/{key}",
                "A value of chain state: " + String.join(", ", NAMES),
                this::value)
            .with("proof", "true, to get a Merkle proof against the state root")
            .with("height", "of an earlier block whose state is kept; the newest without it")
            .ofGeneration());
  }

  private CompletionStage<Answer> value(Call call) {
    ChainKind kind = chain(call.pathParam("program"));
    String name = call.pathParam("name");
    if (!NAMES.contains(name)) {
      String expected = "one of " + String.join(", ", NAMES);
      throw Problem.of(Status.NOT_FOUND, "unknown-mapping", Call.brief(name), expected).exception();
    }
    boolean proof = call.flag("proof");
    Optional<Long> wanted =
        call.text("height").map(found -> Call.number("height", found, 1, Long.MAX_VALUE));
    return client.chain(
        call,
        kind,
        view -> {
          long height = wanted.orElse(view.height());
          try {
            return answer(version(view, height), name, call.pathParam("key"), proof);
          } catch (IllegalArgumentException unreadable) {
            // The next block may have deleted the oldest state while it was read.
            throw view.state(height).isEmpty() ? notKept(view, height) : unreadable;
          }
        });
  }

  private static Version version(LedgerView view, long height) {
    ChainState state = view.state(height).orElseThrow(() -> notKept(view, height));
    return new Version(view.chain(), height, view.hash(height).orElseThrow(), state);
  }

  private static ProblemException notKept(LedgerView view, long height) {
    boolean deleted = height <= view.height();
    return Problem.of(
            Status.NOT_FOUND,
            deleted ? "state-not-kept" : "unknown-height",
            "height " + height,
            deleted
                ? "a newer one; see adn.state.keep-heights"
                : "a height from 1 to " + view.height())
        .exception();
  }

  private static Answer answer(Version version, String name, String key, boolean proof) {
    Entry entry = lookUp(version.state(), name, key);
    if (entry.value().isEmpty() && !proof) {
      String expected = "a key of " + name + " at height " + version.height();
      throw Problem.of(Status.NOT_FOUND, "unknown-key", Call.brief(key), expected).exception();
    }
    StateKey at = new StateKey(Mappings.program(version.chain().kind()), name, entry.key());
    ObjectNode json = Json.object();
    json.put("program", at.program());
    json.put("mapping", at.mapping());
    json.put("key", at.key());
    json.set("height", Json.number(version.height()));
    json.set("value", Json.optional(entry.value(), value -> value));
    if (proof) {
      json.set("proof", proof(version, at));
    }
    return Answer.ok(json);
  }

  /** One of {@link #NAMES}; other names were refused before. */
  private static Entry lookUp(ChainState state, String name, String key) {
    NetworkId network = state.network();
    GovernanceState governance = state.governance();
    return switch (name) {
      case Mappings.ACCOUNT -> {
        PublicKey owner = Call.key("key", network, key);
        yield new Entry(
            new Address(network, owner).toString(), state.existing(owner).map(ChainJson::account));
      }
      case Mappings.PROPOSALS -> {
        Hash id = hash(key);
        yield new Entry(id.hex(), governance.proposal(id).map(ProposalJson::proposal));
      }
      case Mappings.CLOSURES -> {
        Hash id = hash(key);
        yield new Entry(id.hex(), governance.closure(id).map(ProposalJson::closure));
      }
      case Mappings.VOTES -> {
        VoteKey at = voteKey(network, key);
        yield new Entry(
            text(network, at),
            governance
                .vote(at.proposal(), at.voter())
                .map(vote -> ProposalJson.vote(network, at.voter(), vote)));
      }
      case Mappings.READINESS -> {
        VoteKey at = voteKey(network, key);
        yield new Entry(
            text(network, at),
            governance
                .readiness(at.proposal(), at.voter())
                .flatMap(
                    attested ->
                        governance
                            .proposal(at.proposal())
                            .map(p -> ProposalJson.readiness(p.terms(), attested))));
      }
      default -> throw new IllegalStateException("a known mapping without a look-up: " + name);
    };
  }

  /** A proof for the reader to verify, who takes the state root from a certified header. */
  private static ObjectNode proof(Version version, StateKey at) {
    StateProof proof = version.state().prove(at).orElseThrow();
    ObjectNode json = Json.object();
    json.set("chain", ChainJson.chain(version.chain()));
    json.set("height", Json.number(version.height()));
    json.put("block", version.block().hex());
    json.put("state_root", version.state().root().hex());
    json.set("value", Json.optional(proof.value(), value -> Json.text(value.hex())));
    json.set("siblings", Json.array(proof.siblings(), Json::hex));
    json.set("mappings", Json.array(proof.mappings(), Json::hex));
    json.put("canonical", proof.canonical().hex());
    return json;
  }

  private static ChainKind chain(String program) {
    return Stream.of(ChainKind.values())
        .filter(kind -> Mappings.program(kind).equals(program))
        .findFirst()
        .orElseThrow(
            () ->
                Problem.of(
                        Status.NOT_FOUND,
                        "unknown-program",
                        Call.brief(program),
                        Stream.of(ChainKind.values())
                            .map(Mappings::program)
                            .collect(Collectors.joining(" or ")))
                    .exception());
  }

  private static Hash hash(String key) {
    return Call.parsed("key", key, "a proposal id of 64 hexadecimal digits", Hash::ofHex);
  }

  private static VoteKey voteKey(NetworkId network, String key) {
    String[] parts = key.split(":", -1);
    if (parts.length != 2) {
      throw Problem.malformed("key", Call.brief(key), "a proposal id, a colon, an address")
          .exception();
    }
    return new VoteKey(hash(parts[0]), Call.key("key", network, parts[1]));
  }

  private static String text(NetworkId network, VoteKey at) {
    return at.proposal().hex() + ":" + new Address(network, at.voter());
  }
}
