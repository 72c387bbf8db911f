package org.alphadelta.protocol.ledger.state;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.governance.VoteKey;
import org.alphadelta.protocol.ledger.tree.StateKey;

/** Defines the mappings (key-value tables) in a chain's state and the text form of their keys. */
public final class Mappings {
  /**
   * The name of the state table that maps an address to its {@link Account}. The table's tree holds
   * the address's public key, so it is the same on every network and an upgrade can pass it on. The
   * same table maps {@code address:nonce} to a {@link Receipt}.
   */
  public static final String ACCOUNT = "account";

  /**
   * The name of the state table that maps a proposal id in hexadecimal to its {@link
   * org.alphadelta.protocol.governance.Proposal}.
   */
  public static final String PROPOSALS = "network_upgrade_proposals";

  /**
   * The name of the state table that maps {@code proposal-id:address} to a {@link
   * org.alphadelta.protocol.governance.CastBallot}.
   */
  public static final String VOTES = "upgrade_votes";

  /**
   * The name of the state table that maps {@code proposal-id:address} to a {@link
   * org.alphadelta.protocol.governance.Readiness}, a validator's report that it has computed the
   * proposal's new genesis hashes.
   */
  public static final String READINESS = "readiness_attestations";

  /**
   * The name of the state table that maps a proposal id to its {@link
   * org.alphadelta.protocol.governance.ClosedAt}, the record of how the proposal ended.
   */
  public static final String CLOSURES = "upgrade_closures";

  /**
   * The name of the state table that maps the id of a validator change to its {@link
   * org.alphadelta.protocol.governance.ChangeProposal}.
   */
  public static final String CHANGES = "validator_changes";

  private static final List<String> OF_ALPHA =
      List.of(ACCOUNT, PROPOSALS, VOTES, READINESS, CLOSURES, CHANGES);

  private static final Pattern RECEIPT_KEY = Pattern.compile("([^:]+):([0-9a-f]{32})");

  private Mappings() {}

  /**
   * Returns the names of the key-value tables (mappings) in a chain's state, in the order in which
   * the state root commits to them.
   */
  public static List<String> of(ChainKind kind) {
    return switch (kind) {
      case ALPHA -> OF_ALPHA;
      case DELTA -> List.of(ACCOUNT);
    };
  }

  /**
   * Returns the names of the key-value tables of a program, or an empty list if the program is
   * unknown. A program is the namespace of one chain's state: {@code credits.alpha} or {@code
   * credits.delta}.
   */
  static List<String> of(String program) {
    return Stream.of(ChainKind.values())
        .filter(kind -> program(kind).equals(program))
        .findFirst()
        .map(Mappings::of)
        .orElse(List.of());
  }

  /**
   * Computes the state root: an RFC 6962 Merkle root with one leaf per key-value table. Each leaf
   * holds the table's name and the root of the table's own Merkle tree.
   *
   * @param roots the tree roots, in the order of {@link #of(ChainKind)}
   */
  public static Hash stateRoot(String program, List<Hash> roots) {
    List<String> names = of(program);
    return MerkleTree.root(
        IntStream.range(0, names.size())
            .mapToObj(i -> Bytes.join(List.of(Bytes.utf8(names.get(i)), roots.get(i).bytes())))
            .map(MerkleTree::leafHash)
            .toList());
  }

  public static String program(ChainKind kind) {
    return switch (kind) {
      case ALPHA -> "credits.alpha";
      case DELTA -> "credits.delta";
    };
  }

  /**
   * Returns the bytes under which a mapping's tree holds a key: the 32 bytes of the public key for
   * an account, those and the nonce for a receipt, and the key in UTF-8 otherwise. Returns empty
   * for an account that is not named by an address. The address's network is not checked here; see
   * {@link #normalizeKey}.
   */
  static Optional<Bytes> treeKey(StateKey at) {
    if (isReceipt(at)) {
      Matcher parts = RECEIPT_KEY.matcher(at.key());
      return parts.matches()
          ? Address.ofAnyNetwork(parts.group(1))
              .map(sender -> Receipt.treeKey(sender.key(), Bytes.ofHex(parts.group(2))))
          : Optional.empty();
    }
    return at.mapping().equals(ACCOUNT)
        ? Address.ofAnyNetwork(at.key()).map(address -> address.key().bytes())
        : Optional.of(Bytes.utf8(at.key()));
  }

  /** Returns the key of the {@link Receipt} that an idempotent transfer with this nonce leaves. */
  public static StateKey receiptStateKey(
      NetworkId network, ChainKind kind, PublicKey sender, Bytes nonce) {
    return new StateKey(program(kind), ACCOUNT, new Address(network, sender) + ":" + nonce.hex());
  }

  /** Returns whether a key asks for a receipt. It may still be malformed. */
  public static boolean isReceipt(StateKey at) {
    return at.mapping().equals(ACCOUNT) && at.key().contains(":");
  }

  public static StateKey proposalKey(ChainKind kind, Hash id) {
    return new StateKey(program(kind), PROPOSALS, id.hex());
  }

  public static StateKey changeKey(Hash id) {
    return new StateKey(program(ChainKind.ALPHA), CHANGES, id.hex());
  }

  static StateKey closureKey(ChainKind kind, Hash id) {
    return new StateKey(program(kind), CLOSURES, id.hex());
  }

  static StateKey ballotKey(NetworkId network, ChainKind kind, VoteKey key) {
    return new StateKey(program(kind), VOTES, formatVoteKey(network, key));
  }

  static StateKey readinessKey(NetworkId network, ChainKind kind, VoteKey key) {
    return new StateKey(program(kind), READINESS, formatVoteKey(network, key));
  }

  /**
   * Returns a key in the only spelling that its mapping uses. A proof of absence for any other
   * spelling is valid but misleading.
   *
   * @throws IllegalArgumentException if the mapping cannot have this key on this network
   */
  public static String normalizeKey(NetworkId network, StateKey at) {
    return switch (at.mapping()) {
      case ACCOUNT ->
          isReceipt(at)
              ? normalizeReceiptKey(network, at.key())
              : Address.parse(network, at.key()).toString();
      case PROPOSALS, CLOSURES, CHANGES -> Hash.ofHex(at.key()).hex();
      case VOTES, READINESS -> formatVoteKey(network, parseVoteKey(network, at.key()));
      default -> throw new IllegalArgumentException("there is no mapping " + at.mapping());
    };
  }

  /**
   * Parses a key of the form {@code proposal-id:address}.
   *
   * @throws IllegalArgumentException if the text has another form
   */
  public static VoteKey parseVoteKey(NetworkId network, String text) {
    int colon = text.indexOf(':');
    checkArgument(colon >= 0, "found '%s', expected <proposal>:<address>", text);
    return new VoteKey(
        Hash.ofHex(text.substring(0, colon)),
        Address.parse(network, text.substring(colon + 1)).key());
  }

  private static String normalizeReceiptKey(NetworkId network, String text) {
    Matcher parts = RECEIPT_KEY.matcher(text);
    checkArgument(parts.matches(), "found '%s', expected <address>:<nonce>", text);
    return Address.parse(network, parts.group(1)) + ":" + parts.group(2);
  }

  public static String formatVoteKey(NetworkId network, VoteKey key) {
    return key.proposal().hex() + ":" + new Address(network, key.voter());
  }
}
