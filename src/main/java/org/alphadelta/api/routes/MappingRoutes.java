package org.alphadelta.api.routes;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.alphadelta.actor.chain.LedgerView;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.Operation;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.ProblemException;
import org.alphadelta.api.json.ChainApi.ChainIdJson;
import org.alphadelta.api.json.GovernanceApi.BallotJson;
import org.alphadelta.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.api.json.GovernanceApi.ReadinessJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.StateApi.AccountJson;
import org.alphadelta.api.json.StateApi.ClosureJson;
import org.alphadelta.api.json.StateApi.ProofJson;
import org.alphadelta.api.json.StateApi.StateEntryJson;
import org.alphadelta.api.json.StateApi.StateValueJson;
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
 * The route that reads one entry of the chain state, identified by program, mapping (a key-value
 * table) and key. On request, the response includes a Merkle proof. A client can then check the
 * value against a signed block header instead of trusting this node.
 */
public record MappingRoutes(NodeClient client) {
  private static final List<String> NAMES =
      List.of(
          Mappings.ACCOUNT,
          Mappings.PROPOSALS,
          Mappings.VOTES,
          Mappings.READINESS,
          Mappings.CLOSURES);

  /** A chain's state after the block at {@code height} was executed. */
  private record Version(ChainId chain, long height, Hash block, ChainState state) {}

  /** A key in its normalised form, and its value if it has one. */
  private record Entry(String key, Optional<StateValueJson> value) {}

  public List<Operation> endpoints() {
    return List.of(
        Operation.get(
                "/{network}/program/{program}/mapping/{name}/{key}",
                "Get a value of the chain state from one of these mappings: "
                    + String.join(", ", NAMES),
                this::value)
            .named("getStateEntry", StateEntryJson.class)
            .with("proof", "If true, the response has a Merkle proof against the state root.")
            .with("height", "A recent height whose state is still stored. Default: the latest.")
            .ofGeneration());
  }

  private CompletionStage<Answer> value(Call call) {
    ChainKind kind = chain(call.pathParam("program"));
    String name = call.pathParam("name");
    if (!NAMES.contains(name)) {
      throw NodeClient.unknown("mapping", name, "one of " + String.join(", ", NAMES));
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
            // A new block may have pruned this state while it was being read.
            throw view.state(height).isEmpty() ? notKept(view, height) : unreadable;
          }
        });
  }

  private static Version version(LedgerView view, long height) {
    ChainState state = view.state(height).orElseThrow(() -> notKept(view, height));
    return new Version(view.chain(), height, view.hash(height).orElseThrow(), state);
  }

  private static ProblemException notKept(LedgerView view, long height) {
    return NodeClient.noHeight(view, height, "state", "adn.state.keep-heights");
  }

  private static Answer answer(Version version, String name, String key, boolean proof) {
    Entry entry = lookUp(version.state(), name, key);
    if (entry.value().isEmpty() && !proof) {
      String expected = "a key that has a value in " + name + " at height " + version.height();
      throw NodeClient.unknown("key", key, expected);
    }
    StateKey at = new StateKey(Mappings.program(version.chain().kind()), name, entry.key());
    Optional<ProofJson> proven = proof ? Optional.of(proof(version, at)) : Optional.empty();
    return Answer.ok(
        new StateEntryJson<>(
            at.program(), at.mapping(), at.key(), version.height(), entry.value(), proven));
  }

  /**
   * Looks up a key in one key-value table (mapping) of the chain state. The table's {@code name}
   * must be in {@link #NAMES}.
   */
  private static Entry lookUp(ChainState state, String name, String key) {
    NetworkId network = state.network();
    GovernanceState governance = state.governance();
    return switch (name) {
      case Mappings.ACCOUNT -> {
        PublicKey owner = Call.key("key", network, key);
        yield new Entry(
            new Address(network, owner).toString(),
            state.existing(owner).map(a -> new AccountJson(a.balance(), a.nextSequence())));
      }
      case Mappings.PROPOSALS -> {
        Hash id = hash(key);
        yield new Entry(id.hex(), governance.proposal(id).map(ProposalJson::of));
      }
      case Mappings.CLOSURES -> {
        Hash id = hash(key);
        yield new Entry(id.hex(), governance.closure(id).map(c -> new ClosureJson(c.height())));
      }
      case Mappings.VOTES -> {
        VoteKey at = voteKey(network, key);
        yield new Entry(
            text(network, at),
            governance
                .vote(at.proposal(), at.voter())
                .map(vote -> BallotJson.of(new Address(network, at.voter()), vote)));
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
                            .map(p -> ReadinessJson.of(p.terms(), attested))));
      }
      default ->
          throw new IllegalStateException("no lookup is implemented for the mapping " + name);
    };
  }

  private static ProofJson proof(Version version, StateKey at) {
    StateProof proof = version.state().prove(at).orElseThrow();
    return new ProofJson(
        ChainIdJson.of(version.chain()),
        version.height(),
        version.block(),
        version.state().root(),
        proof.value(),
        proof.siblings(),
        proof.mappings(),
        proof.canonical());
  }

  private static ChainKind chain(String program) {
    List<String> programs = Json.list(List.of(ChainKind.values()), Mappings::program);
    if (!programs.contains(program)) {
      throw NodeClient.unknown("program", program, String.join(" or ", programs));
    }
    return ChainKind.values()[programs.indexOf(program)];
  }

  private static Hash hash(String key) {
    return Call.parsed("key", key, "a proposal id of 64 hexadecimal digits", Hash::ofHex);
  }

  private static VoteKey voteKey(NetworkId network, String key) {
    String[] parts = key.split(":", -1);
    if (parts.length != 2) {
      throw Problem.malformed("key", Call.brief(key), "PROPOSAL_ID:ADDRESS").exception();
    }
    return new VoteKey(hash(parts[0]), Call.key("key", network, parts[1]));
  }

  private static String text(NetworkId network, VoteKey at) {
    return at.proposal().hex() + ":" + new Address(network, at.voter());
  }
}
