package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The defences against IPFS gateways, and against members that make nodes ask them. */
final class IpfsDefences {
  private static final String HOSTILE =
      "ipfs.GatewaysTest#aHostileGatewayCostsOneRequestAndTheNextIsAsked";
  private static final String SCHEDULE = "actor.genesis.GatewayRequests";

  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "GATEWAY_CONTENT_ID",
              HOSTILE,
              edit("ipfs.Gateways", "cid.names(response.body())", "true")),
          row(
              "GATEWAY_SIZE",
              HOSTILE,
              edit("ipfs.BoundedHttp", "buffer.remaining() > maxBytes - content.size()", "false")),
          row(
              "GATEWAY_TIMEOUT",
              "ipfs.GatewaysTest#theTimeoutCoversSilenceAndDripping",
              edit("ipfs.BoundedHttp", "timeout.toMillis()", "Long.MAX_VALUE")),
          row(
              "GATEWAY_REDIRECT",
              "ipfs.GatewaysTest#aRedirectIsNotFollowed",
              edit("ipfs.BoundedHttp", "Redirect.NEVER", "Redirect.ALWAYS")),
          row(
              "GATEWAY_CREDENTIALS",
              "ipfs.GatewaysTest#credentialsAreSentButNeverShown",
              edit("ipfs.IpfsUrl", "return origin(url.getHost());", "return url.toString();")),
          row(
              "GATEWAY_RATE",
              SCHEDULE + "Test#aMemberThatKeepsReplacingItsProposalNeitherHammersNorStarves",
              edit(SCHEDULE, "cost <= creditTicks", "true")),
          row(
              "GATEWAY_SLOTS",
              SCHEDULE + "Test#searchesThatHangUseFewSlotsAndDoNotDelayAnUrgentFile",
              edit(SCHEDULE, "busy < SLOTS", "true")),
          row(
              "GATEWAY_ONE_LINE",
              SCHEDULE + "Test#eachFaultOfAGatewayIsLoggedOnceWhileFilesAreMissing",
              edit(
                  SCHEDULE,
                  "logged.add(new Complaint(failure.gateway(), failure.fault()))",
                  "true")),
          row(
              "PUBLISHED_CONTENT_ID",
              "cli.proposal.ProposalPublishTest#anotherContentIdIsAnError",
              edit("ipfs.KuboClient", "!stored.equals(cid.toString())", "false")));

  private IpfsDefences() {}
}
