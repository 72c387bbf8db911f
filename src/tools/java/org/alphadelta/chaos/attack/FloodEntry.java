package org.alphadelta.chaos.attack;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.flood.FloodKind;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.Rule;

/** A kind of flood as the catalogue shows it. */
record FloodEntry(String name, String description, String mustHold, List<Need> needs) {
  private static final String KEEP_SERVING =
      "The nodes stay within their budgets, keep deciding, and keep answering.";

  /**
   * Returns empty for a flood that no scenario can name. A peer does not know the admin port, and a
   * scenario mixes floods with several rules. Waiting posts need an account that is funded in the
   * genesis.
   */
  static Optional<FloodEntry> of(FloodKind kind) {
    return switch (kind) {
      case SLOW_ADMIN, ALL, WAITING_POSTS -> Optional.empty();
      case SIZE_LIAR ->
          withoutPrefix(
              kind, "Announces frames of 1 GiB on new connections, and starts to send them.");
      case SLOW_LORIS ->
          withoutPrefix(
              kind,
              "Opens 16 connections to each node, and sends a frame that never ends, a byte at a time.");
      case HALF_OPEN ->
          withoutPrefix(
              kind,
              "Opens 32 connections to each node, and stops in the middle of the TLS handshake.");
      case GARBAGE -> withoutPrefix(kind, "Sends random bytes, and votes with random signatures.");
      case UNFINISHED_FRAMES ->
          forAnyNode(kind, "Sends frames of several megabytes without their last byte.");
      case BLOCKS_REQUESTS -> forAnyNode(kind, "Requests blocks without pause.");
      case GENESIS_REQUESTS ->
          forAnyNode(kind, "Requests the attestations and headers of the genesis without pause.");
      case PARAMETERS_REQUESTS -> forAnyNode(kind, "Requests a parameter file without pause.");
      case BAD_TRANSACTIONS ->
          forMember(kind, "Funds an account, and gossips its transfers with forged signatures.");
      case ONE_ACCOUNT_QUEUE ->
          forMember(kind, "Funds an account, and gossips 2,000 valid transfers from it.");
      case MANY_ACCOUNTS ->
          forMember(kind, "Funds 40 accounts, and gossips 2,000 valid transfers from them.");
      case FUTURE_SEQUENCES ->
          forMember(
              kind,
              "Funds an account, and gossips its transfers with sequence numbers far in the future.");
      case UNSIGNED_PROPOSALS ->
          forAnyNode(kind, "Gossips upgrade proposals in an honest validator's name.");
      case FORGED_BATCHES ->
          forMember(kind, "Posts full batches of forged transfers to the public HTTP port.");
      case UNFUNDED_BATCHES ->
          forAnyNode(kind, "Posts full batches of unfunded transfers to the public HTTP port.");
      case UNSIGNED_PROPOSALS_REST ->
          forAnyNode(
              kind,
              "Posts upgrade proposals in an honest validator's name to the public HTTP port.");
      case TUNNELS ->
          forAnyNode(
              kind, "Announces routes, and opens, fills and closes tunnels to every validator.");
      case ENDPOINTS -> forAnyNode(kind, "Announces the addresses of nodes that do not exist.");
      case UNTRUSTED_ATTESTATIONS ->
          forAnyNode(kind, "Gossips genesis attestations with forged signatures.");
      case IDLE_PLACES ->
          forAnyNode(
              kind, "Opens 80 idle connections to each node, which is more than it has slots.");
      case HANDSHAKE_STORM -> forAnyNode(kind, "Replays a TLS ClientHello without pause.");
      case BYTE_AT_A_TIME ->
          forAnyNode(kind, "Sends pings slowly, a byte at a time, on 32 connections to each node.");
      case RECONNECT_STORM -> forAnyNode(kind, "Completes handshakes and disconnects at once.");
      case SLOW_READER -> forAnyNode(kind, "Requests blocks, and reads the responses slowly.");
      case SLOW_REST ->
          forAnyNode(kind, "Sends request headers that never end to the public HTTP port.");
      case REST_REQUESTS ->
          forAnyNode(kind, "Sends requests to the public HTTP port without pause.");
      case TINY_RECORDS -> forAnyNode(kind, "Sends pings in TLS records of one byte each.");
      case MUTATED_FRAMES ->
          forAnyNode(kind, "Sends valid frames in which a few random bytes are changed.");
      case PROPOSALS -> forAnyNode(kind, "Sends block proposals with 1 MiB of random content.");
      case COMPACT_BODIES -> forMember(kind, "Sends compact blocks with 10,000 random short ids.");
      case MISSING_REQUESTS ->
          forMember(kind, "Requests the transactions of an unknown block without pause.");
      case MISSING_RESPONSES ->
          forMember(kind, "Supplies a block's transactions that nobody has requested.");
      case FULL_BLOCKS ->
          forMember(
              kind, "Proposes a second, valid block of 10,000 transfers whenever it is its turn.");
      case EVERY_FRAME ->
          forMember(
              kind,
              "Sends frames of every kind on 30 connections to each node, and reads on only some.");
      case MEMBER_PROPOSALS ->
          forMember(
              kind,
              "Submits and withdraws upgrade proposals without pause, and signs some with an invalid key in them.");
      case VOTE_CHANGES ->
          forMember(kind, "Submits an upgrade proposal, and changes its vote on it without pause.");
      case SLOT_GRAB ->
          forMember(
              kind,
              "Opens 64 idle connections to each node as an untrusted peer, and then names that peer as its sentry.");
      case FUTURE_HEIGHT ->
          forMember(
              kind, "Sends correctly signed votes for future heights as fast as they are read.");
      case FUTURE_ROUND ->
          forMember(
              kind, "Sends correctly signed votes for future rounds as fast as they are read.");
      case EVIDENCE ->
          forMember(kind, "Sends conflicting, correctly signed votes as fast as they are read.");
    };
  }

  /** An attack that is known under its own name. */
  private static Optional<FloodEntry> withoutPrefix(FloodKind kind, String description) {
    return Optional.of(
        new FloodEntry(
            kind.toString(),
            description,
            "The nodes close these connections, keep deciding, and keep answering.",
            List.of()));
  }

  private static Optional<FloodEntry> forAnyNode(FloodKind kind, String description) {
    return Optional.of(
        new FloodEntry(Rule.FLOOD_PREFIX + kind, description, KEEP_SERVING, List.of()));
  }

  private static Optional<FloodEntry> forMember(FloodKind kind, String description) {
    return Optional.of(
        new FloodEntry(Rule.FLOOD_PREFIX + kind, description, KEEP_SERVING, List.of(Need.MEMBER)));
  }
}
