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
      case FALSE_SIZE ->
          withUnprefixedName(
              kind, "Announces frames of 1 GiB on new connections, and starts to send them.");
      case SLOW_LORIS ->
          withUnprefixedName(
              kind,
              "Opens 16 connections to each node, and sends a frame that never ends, a byte at a time.");
      case HALF_OPEN ->
          withUnprefixedName(
              kind,
              "Opens 32 connections to each node, and stops in the middle of the TLS handshake.");
      case GARBAGE ->
          withUnprefixedName(kind, "Sends random bytes, and votes with random signatures.");
      case UNFINISHED_FRAMES ->
          forAnyAttacker(kind, "Sends frames of several megabytes without their last byte.");
      case BLOCKS_REQUESTS -> forAnyAttacker(kind, "Requests blocks without pause.");
      case GENESIS_REQUESTS ->
          forAnyAttacker(
              kind, "Requests the attestations and headers of the genesis without pause.");
      case PARAMETERS_REQUESTS -> forAnyAttacker(kind, "Requests a parameter file without pause.");
      case BAD_TRANSACTIONS ->
          forValidatorAttacker(
              kind, "Funds an account, and gossips its transfers with forged signatures.");
      case ONE_ACCOUNT_QUEUE ->
          forValidatorAttacker(
              kind, "Funds an account, and gossips 2,000 valid transfers from it.");
      case MANY_ACCOUNTS ->
          forValidatorAttacker(
              kind, "Funds 40 accounts, and gossips 2,000 valid transfers from them.");
      case FUTURE_SEQUENCES ->
          forValidatorAttacker(
              kind,
              "Funds an account, and gossips its transfers with sequence numbers far in the future.");
      case UNSIGNED_PROPOSALS ->
          forAnyAttacker(kind, "Gossips upgrade proposals in an honest validator's name.");
      case FORGED_BATCHES ->
          forValidatorAttacker(
              kind, "Posts full batches of forged transfers to the public HTTP port.");
      case UNFUNDED_BATCHES ->
          forAnyAttacker(kind, "Posts full batches of unfunded transfers to the public HTTP port.");
      case UNSIGNED_PROPOSALS_REST ->
          forAnyAttacker(
              kind,
              "Posts upgrade proposals in an honest validator's name to the public HTTP port.");
      case TUNNELS ->
          forAnyAttacker(
              kind, "Announces routes, and opens, fills and closes tunnels to every validator.");
      case ENDPOINTS -> forAnyAttacker(kind, "Announces the addresses of nodes that do not exist.");
      case UNTRUSTED_ATTESTATIONS ->
          forAnyAttacker(kind, "Gossips genesis attestations with forged signatures.");
      case IDLE_PLACES ->
          forAnyAttacker(
              kind, "Opens 80 idle connections to each node, which is more than it has slots.");
      case HANDSHAKE_STORM -> forAnyAttacker(kind, "Replays a TLS ClientHello without pause.");
      case BYTE_AT_A_TIME ->
          forAnyAttacker(
              kind, "Sends pings slowly, a byte at a time, on 32 connections to each node.");
      case RECONNECT_STORM -> forAnyAttacker(kind, "Completes handshakes and disconnects at once.");
      case SLOW_READER -> forAnyAttacker(kind, "Requests blocks, and reads the responses slowly.");
      case SLOW_REST ->
          forAnyAttacker(kind, "Sends request headers that never end to the public HTTP port.");
      case REST_REQUESTS ->
          forAnyAttacker(kind, "Sends requests to the public HTTP port without pause.");
      case TINY_RECORDS -> forAnyAttacker(kind, "Sends pings in TLS records of one byte each.");
      case MUTATED_FRAMES ->
          forAnyAttacker(kind, "Sends valid frames in which a few random bytes are changed.");
      case PROPOSALS -> forAnyAttacker(kind, "Sends block proposals with 1 MiB of random content.");
      case COMPACT_BODIES ->
          forValidatorAttacker(kind, "Sends compact blocks with 10,000 random short ids.");
      case MISSING_REQUESTS ->
          forValidatorAttacker(
              kind, "Requests the transactions of an unknown block without pause.");
      case MISSING_RESPONSES ->
          forValidatorAttacker(kind, "Supplies a block's transactions that nobody has requested.");
      case FULL_BLOCKS ->
          forValidatorAttacker(
              kind, "Proposes a second, valid block of 10,000 transfers whenever it is its turn.");
      case EVERY_FRAME ->
          forValidatorAttacker(
              kind,
              "Sends frames of every kind on 30 connections to each node, and reads on only some.");
      case MEMBER_PROPOSALS ->
          forValidatorAttacker(
              kind,
              "Submits and withdraws upgrade proposals without pause, and signs some with an invalid key in them.");
      case VOTE_CHANGES ->
          forValidatorAttacker(
              kind, "Submits an upgrade proposal, and changes its vote on it without pause.");
      case SLOT_GRAB ->
          forValidatorAttacker(
              kind,
              "Opens 64 idle connections to each node as an untrusted peer, and then names that peer as its sentry.");
      case FUTURE_HEIGHT ->
          forValidatorAttacker(
              kind, "Sends correctly signed votes for future heights as fast as they are read.");
      case FUTURE_ROUND ->
          forValidatorAttacker(
              kind, "Sends correctly signed votes for future rounds as fast as they are read.");
      case EVIDENCE ->
          forValidatorAttacker(
              kind, "Sends conflicting, correctly signed votes as fast as they are read.");
    };
  }

  /** An attack that is known under its own name. */
  private static Optional<FloodEntry> withUnprefixedName(FloodKind kind, String description) {
    return Optional.of(
        new FloodEntry(
            kind.toString(),
            description,
            "The nodes close these connections, keep deciding, and keep answering.",
            List.of()));
  }

  private static Optional<FloodEntry> forAnyAttacker(FloodKind kind, String description) {
    return Optional.of(
        new FloodEntry(Rule.FLOOD_PREFIX + kind, description, KEEP_SERVING, List.of()));
  }

  private static Optional<FloodEntry> forValidatorAttacker(FloodKind kind, String description) {
    return Optional.of(
        new FloodEntry(Rule.FLOOD_PREFIX + kind, description, KEEP_SERVING, List.of(Need.MEMBER)));
  }
}
