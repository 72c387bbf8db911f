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
          classic(kind, "Announces frames of 1 GiB on new connections, and starts to send them.");
      case SLOW_LORIS ->
          classic(
              kind,
              "Opens 16 connections to each node, and sends a frame that never ends, a byte at a time.");
      case HALF_OPEN ->
          classic(
              kind,
              "Opens 32 connections to each node, and stops in the middle of the TLS handshake.");
      case GARBAGE -> classic(kind, "Sends random bytes, and votes with random signatures.");
      case UNFINISHED_FRAMES ->
          anybody(kind, "Sends frames of several megabytes without their last byte.");
      case BLOCKS_REQUESTS -> anybody(kind, "Requests blocks without pause.");
      case GENESIS_REQUESTS ->
          anybody(kind, "Requests the attestations and headers of the genesis without pause.");
      case PARAMETERS_REQUESTS -> anybody(kind, "Requests a parameter file without pause.");
      case BAD_TRANSACTIONS ->
          member(kind, "Funds an account, and gossips its transfers with forged signatures.");
      case ONE_ACCOUNT_QUEUE ->
          member(kind, "Funds an account, and gossips 2,000 valid transfers from it.");
      case MANY_ACCOUNTS ->
          member(kind, "Funds 40 accounts, and gossips 2,000 valid transfers from them.");
      case FUTURE_SEQUENCES ->
          member(
              kind,
              "Funds an account, and gossips its transfers with sequence numbers far in the future.");
      case UNSIGNED_PROPOSALS ->
          anybody(kind, "Gossips upgrade proposals in an honest validator's name.");
      case FORGED_BATCHES ->
          member(kind, "Posts full batches of forged transfers to the public HTTP port.");
      case UNFUNDED_BATCHES ->
          anybody(kind, "Posts full batches of unfunded transfers to the public HTTP port.");
      case UNSIGNED_PROPOSALS_REST ->
          anybody(
              kind,
              "Posts upgrade proposals in an honest validator's name to the public HTTP port.");
      case TUNNELS ->
          anybody(
              kind, "Announces routes, and opens, fills and closes tunnels to every validator.");
      case ENDPOINTS -> anybody(kind, "Announces the addresses of nodes that do not exist.");
      case UNTRUSTED_ATTESTATIONS ->
          anybody(kind, "Gossips genesis attestations with forged signatures.");
      case IDLE_PLACES ->
          anybody(kind, "Opens 80 idle connections to each node, which is more than it has slots.");
      case HANDSHAKE_STORM -> anybody(kind, "Replays a TLS ClientHello without pause.");
      case BYTE_AT_A_TIME ->
          anybody(kind, "Sends pings slowly, a byte at a time, on 32 connections to each node.");
      case RECONNECT_STORM -> anybody(kind, "Completes handshakes and disconnects at once.");
      case SLOW_READER -> anybody(kind, "Requests blocks, and reads the responses slowly.");
      case SLOW_REST ->
          anybody(kind, "Sends request headers that never end to the public HTTP port.");
      case REST_REQUESTS -> anybody(kind, "Sends requests to the public HTTP port without pause.");
      case TINY_RECORDS -> anybody(kind, "Sends pings in TLS records of one byte each.");
      case MUTATED_FRAMES ->
          anybody(kind, "Sends valid frames in which a few random bytes are changed.");
      case PROPOSALS -> anybody(kind, "Sends block proposals with 1 MiB of random content.");
      case COMPACT_BODIES -> member(kind, "Sends compact blocks with 10,000 random short ids.");
      case MISSING_REQUESTS ->
          member(kind, "Requests the transactions of an unknown block without pause.");
      case MISSING_RESPONSES ->
          member(kind, "Supplies a block's transactions that nobody has requested.");
      case FULL_BLOCKS ->
          member(
              kind, "Proposes a second, valid block of 10,000 transfers whenever it is its turn.");
      case EVERY_FRAME ->
          member(
              kind,
              "Sends frames of every kind on 30 connections to each node, and reads on only some.");
      case MEMBER_PROPOSALS ->
          member(
              kind,
              "Submits and withdraws upgrade proposals without pause, and signs some with an invalid key in them.");
      case VOTE_CHANGES ->
          member(kind, "Submits an upgrade proposal, and changes its vote on it without pause.");
      case SLOT_GRAB ->
          member(
              kind,
              "Opens 64 idle connections to each node as an untrusted peer, and then names that peer as its sentry.");
      case FUTURE_HEIGHT ->
          member(kind, "Sends correctly signed votes for future heights as fast as they are read.");
      case FUTURE_ROUND ->
          member(kind, "Sends correctly signed votes for future rounds as fast as they are read.");
      case EVIDENCE ->
          member(kind, "Sends conflicting, correctly signed votes as fast as they are read.");
    };
  }

  /** An attack that is known under its own name. */
  private static Optional<FloodEntry> classic(FloodKind kind, String description) {
    return Optional.of(
        new FloodEntry(
            kind.toString(),
            description,
            "The nodes close these connections, keep deciding, and keep answering.",
            List.of()));
  }

  private static Optional<FloodEntry> anybody(FloodKind kind, String description) {
    return Optional.of(
        new FloodEntry(Rule.FLOOD_PREFIX + kind, description, KEEP_SERVING, List.of()));
  }

  private static Optional<FloodEntry> member(FloodKind kind, String description) {
    return Optional.of(
        new FloodEntry(Rule.FLOOD_PREFIX + kind, description, KEEP_SERVING, List.of(Need.MEMBER)));
  }
}
