package org.alphadelta.node.api.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.StateApi.ChangeProofsJson;
import org.alphadelta.node.api.json.StateApi.StateEntryJson;
import org.alphadelta.node.api.json.StateApi.Version;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.protocol.governance.VoteKey;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.state.StateProof;
import org.alphadelta.protocol.ledger.sync.ChangePage;
import org.alphadelta.protocol.ledger.tree.StateKey;

/**
 * The routes for state proofs. The first reads one entry of the chain state, identified by program,
 * mapping (a key-value table) and key. On request, the response includes a Merkle proof. A client
 * can then check the value against a signed block header instead of trusting this node.
 */
public record MappingRoutes(NodeClient client) {
  /** A page of validator changes ends once their proofs have about this many bytes. */
  private static final int PAGE_BYTES = 128 * 1024;

  public List<HttpOperation> endpoints() {
    return List.of(
        HttpOperation.get(
                "/{network}/program/{program}/mapping/{name}/{key}",
                "Get a value of the chain state from one of these mappings: "
                    + String.join(", ", Mappings.of(ChainKind.ALPHA)),
                this::serveStateEntry)
            .withOperationId("getStateEntry", StateEntryJson.class)
            .withQuery("proof", "If true, the response has a Merkle proof against the state root.")
            .withQuery(
                "height", "A recent height whose state is still stored. Default: the latest.")
            .withGenerationQuery(),
        HttpOperation.get(
                "/{network}/{chain}/committee-changes",
                "Get a page of the proofs that lead from the genesis committee to the current one",
                this::serveCommitteeChanges)
            .withOperationId("getCommitteeChanges", ChangeProofsJson.class)
            .withQuery("from", "The number of changes to skip. Default: 0.")
            .withGenerationQuery());
  }

  private Answer serveCommitteeChanges(Call call) {
    long from = call.queryNumber("from", 0, 0, Integer.MAX_VALUE);
    LedgerView view = client.requireChain(call);
    return Answer.ok(ChangeProofsJson.of(view.chain(), (int) from, readChangePage(view, from)));
  }

  private static List<CommitteeChange> readChangePage(LedgerView view, long from) {
    List<CommitteeChange> page = new ArrayList<>();
    long bytes = 0;
    List<CommitteeChange> next;
    do {
      next = view.committeeChanges(from + page.size(), ChangePage.SIZE);
      page.addAll(next);
      bytes += next.stream().mapToLong(change -> change.canonical().length()).sum();
    } while (next.size() == ChangePage.SIZE && bytes < PAGE_BYTES);
    return page;
  }

  private Answer serveStateEntry(Call call) {
    ChainKind kind = chainOfProgram(call.pathParam("program"));
    String name = call.pathParam("name");
    if (!Mappings.of(kind).contains(name)) {
      throw NodeClient.notFoundError(
          "mapping", name, "one of " + String.join(", ", Mappings.of(kind)));
    }
    boolean proof = call.queryFlag("proof");
    Optional<Long> wanted =
        call.queryParam("height")
            .map(found -> Call.parseNumber("height", found, 1, Long.MAX_VALUE));
    LedgerView view = client.requireState(call, kind);
    long height = wanted.orElse(view.height());
    try {
      return readEntryResponse(
          view, height, parseStateKey(view.chain(), name, call.pathParam("key")), proof);
    } catch (IllegalArgumentException unreadable) {
      // A new block may have pruned this state while it was being read.
      throw view.state(height).isEmpty() ? stateNotKeptError(view, height) : unreadable;
    }
  }

  private static ProblemException stateNotKeptError(LedgerView view, long height) {
    return NodeClient.missingHeightError(view, height, "state", "adn.state.keep-heights");
  }

  private static Answer readEntryResponse(
      LedgerView view, long height, StateKey at, boolean withProof) {
    ChainState state = view.state(height).orElseThrow(() -> stateNotKeptError(view, height));
    StateProof proof = state.prove(at).orElseThrow();
    if (proof.value().isEmpty() && !withProof) {
      String expected = "a key that has a value in " + at.mapping() + " at height " + height;
      throw NodeClient.notFoundError("key", at.key(), expected);
    }
    Optional<SplitProof> split = view.isAfterSplit(height) ? view.splitProof() : Optional.empty();
    Hash block = view.hash(height).orElseThrow(() -> stateNotKeptError(view, height));
    return Answer.ok(
        new Version(
                view.chain(),
                height,
                block,
                state.root(),
                split,
                withProof ? view.countValidatorChangesUpTo(height) : 0)
            .toEntryJson(proof, withProof));
  }

  /** Returns a requested key in its normal form. */
  private static StateKey parseStateKey(ChainId chain, String name, String key) {
    NetworkId network = chain.network();
    if (name.equals(Mappings.ACCOUNT) && key.contains(":")) {
      return parseReceiptKey(chain, key);
    }
    String normal =
        switch (name) {
          case Mappings.ACCOUNT ->
              new Address(network, Call.parseKey("key", network, key)).toString();
          case Mappings.PROPOSALS, Mappings.CLOSURES, Mappings.CHANGES ->
              parseProposalId(key).hex();
          default -> Mappings.formatVoteKey(network, parseVoteKey(network, key));
        };
    return new StateKey(Mappings.program(chain.kind()), name, normal);
  }

  private static StateKey parseReceiptKey(ChainId chain, String key) {
    String[] parts = key.split(":", 2);
    if (!parts[1].matches("[0-9a-fA-F]{32}")) {
      throw Problem.malformed(
              "key", Call.truncate(key), "ADDRESS:NONCE, with a nonce of 32 hexadecimal digits")
          .toException();
    }
    return Mappings.receiptStateKey(
        chain.network(),
        chain.kind(),
        Call.parseKey("key", chain.network(), parts[0]),
        Bytes.ofHex(parts[1]));
  }

  private static ChainKind chainOfProgram(String program) {
    List<String> programs = Json.mapList(List.of(ChainKind.values()), Mappings::program);
    if (!programs.contains(program)) {
      throw NodeClient.notFoundError("program", program, String.join(" or ", programs));
    }
    return ChainKind.values()[programs.indexOf(program)];
  }

  private static Hash parseProposalId(String key) {
    return Call.parseOrReject("key", key, "a proposal id of 64 hexadecimal digits", Hash::ofHex);
  }

  private static VoteKey parseVoteKey(NetworkId network, String key) {
    String[] parts = key.split(":", -1);
    if (parts.length != 2) {
      throw Problem.malformed("key", Call.truncate(key), "PROPOSAL_ID:ADDRESS").toException();
    }
    return new VoteKey(parseProposalId(parts[0]), Call.parseKey("key", network, parts[1]));
  }
}
