package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences of tunnels and sentries. See {@link RemovedDefence}. */
final class TunnelDefences {
  private static final String RULES = "actor.tunnel.TunnelsTest";
  private static final String SOCKETS = "actor.peer.mesh.IndirectPeersTest";
  private static final String LINKS = "actor.peer.mesh.MisleadingPathsTest";

  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "TUNNEL_TRUST",
              RULES,
              edit(
                  "actor.tunnel.Tunnels",
                  "Optional<PublicKey> account = from.account();",
                  "Optional<PublicKey> account = Optional.of(from.nodeKey());")),
          row(
              "TUNNEL_REMOVED_MEMBER",
              RULES,
              edit("actor.tunnel.Tunnels", "neighbor.account().isEmpty()", "false")),
          row(
              "TUNNEL_DIVERTED",
              LINKS + "#aTunnelThatLeadsToAConnectedNodeEndsBeforeTheHello",
              edit("actor.peer.PeerHandshake", "isDiverted(key, List.of())", "false")),
          row(
              "TUNNEL_OTHER_VALIDATOR",
              LINKS + "#aTunnelThatLeadsToAnotherValidatorIsClosed",
              edit("actor.peer.PeerHandshake", "done.result().validatorKeys()", "List.of()")),
          row(
              "TUNNEL_PRIVATE_ACCEPTS",
              LINKS + "#aPrivateValidatorShowsItsKeyToNoPublicHost",
              edit(
                  "actor.peer.mesh.PeerConnector",
                  "!settings.sentries().accepts(connection.from().getAddress())",
                  "false")),
          row(
              "TUNNEL_ID",
              RULES,
              edit("actor.tunnel.Tunnels", "!carrier(from).isFree(open.id())", "false")),
          row(
              "TUNNEL_BACKLOG",
              RULES,
              edit("actor.tunnel.Carrier", "memory.addBuffered(weight);", "")),
          row(
              "TUNNEL_ONE_RELAY",
              RULES,
              edit("actor.tunnel.Neighbors", "|| !from.isPrivatePeer()", "")),
          row(
              "TUNNEL_COUNT",
              RULES,
              edit("actor.tunnel.TunnelQuota", "open.count(key) >= limit.open()", "false")),
          row(
              "TUNNEL_PACE",
              RULES,
              edit("actor.tunnel.TunnelQuota", "paidUntilMillis.put(key, until);", "")),
          row(
              "TUNNEL_WINDOW",
              RULES,
              edit("actor.tunnel.Carrier", "queuedWeight() + uncredited + weight >", "weight >")),
          row("TUNNEL_CREDIT", RULES, edit("actor.tunnel.Carrier", "bytes > inFlight", "false")),
          row(
              "TUNNEL_FAIRNESS",
              RULES,
              edit("actor.tunnel.Carrier", "unwritten < MAX_UNWRITTEN_BYTES &&", "")),
          row(
              "TUNNEL_NEXT_RELAY",
              RULES,
              edit("actor.tunnel.TunnelPlan", "route.distance() != Distance.SENTRY", "false")),
          row(
              "TUNNEL_DEADLINE",
              RULES,
              edit("actor.tunnel.TunnelPlan", "nowMillis >= deadlineMillis", "false")),
          row(
              "TUNNEL_REOPENED",
              SOCKETS
                  + "#validatorsInALineExchangeABlockAsMembersUntilADirectLinkReplacesTheTunnel",
              edit("actor.peer.mesh.ConnectionSlots", "|| reopened", "")),
          row(
              "TUNNEL_ROUND_TRIP",
              SOCKETS + "#aTunnelThatIsSlowButNeverSilentIsReplacedAtBothEnds",
              edit(
                  "actor.peer.Peer", "patienceTicks.filter(trip::isOverdue).isPresent()", "false")),
          row(
              "TUNNEL_SENTRY_CONSENT",
              SOCKETS + "#aNamedNodeSharesTheBudgetOnlyIfItAgreesAndNeverReachesConsensus",
              edit("actor.peer.PeerConnection", ".filter(routes().guarded()::contains)", "")),
          row(
              "TUNNEL_SENTRY_NO_CONSENSUS",
              SOCKETS + "#aNamedNodeSharesTheBudgetOnlyIfItAgreesAndNeverReachesConsensus",
              edit("actor.peer.MessageRouter", "from.peerClass()", "holder.get().peerClass()")),
          row(
              "TUNNEL_PRIVATE_ADDRESS",
              SOCKETS + "#privateValidatorsMeetThroughTheirSentriesAndSurviveTheLossOfOne",
              edit("actor.peer.PeerSettings", "!sentries.isPrivate()", "true")),
          row(
              "TUNNEL_PRIVATE_DIALS",
              SOCKETS + "#privateValidatorsMeetThroughTheirSentriesAndSurviveTheLossOfOne",
              edit("actor.peer.mesh.DialPlan", "!settings.sentries().isPrivate()", "true")));

  private TunnelDefences() {}
}
