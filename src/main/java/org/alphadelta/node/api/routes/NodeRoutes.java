package org.alphadelta.node.api.routes;

import static org.alphadelta.node.api.http.RouteTable.await;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi.ClusterJson;
import org.alphadelta.node.api.json.NodeApi.ConditionsJson;
import org.alphadelta.node.api.json.NodeApi.EvidenceJson;
import org.alphadelta.node.api.json.NodeApi.IdentityJson;
import org.alphadelta.node.api.json.NodeApi.LiveJson;
import org.alphadelta.node.api.json.NodeApi.PeersJson;
import org.alphadelta.node.api.json.NodeApi.ReadyJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.api.json.NodeApi.UpgradeJson;
import org.alphadelta.node.api.json.NodeApi.UpgradesJson;
import org.alphadelta.node.api.json.NodeApi.VersionJson;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.node.runtime.Hang;
import org.alphadelta.protocol.governance.Progression;

/**
 * Routes that describe the node itself: identity, status, upgrades, health and metrics.
 *
 * @param earlierUpgrades the upgrades from before a handover to mainnet; may block
 */
public record NodeRoutes(NodePort node, Supplier<List<UpgradeJson>> earlierUpgrades) {

  public List<HttpOperation> endpoints() {
    return List.of(
        statusRoute("/v1/node/identity", "Get the node's keys", NodeResponses::identity)
            .withOperationId("getIdentity", IdentityJson.class),
        statusRoute("/v1/node/version", "Get the software version", NodeResponses::version)
            .withOperationId("getVersion", VersionJson.class),
        statusRoute("/v1/node/status", "Get the node's status", NodeResponses::status)
            .withOperationId("getStatus", StatusJson.class),
        statusRoute(
                "/v1/node/conditions",
                "List what is wrong, with next steps",
                NodeResponses::conditions)
            .withOperationId("listConditions", ConditionsJson.class),
        statusRoute("/v1/node/peers", "List the connected peers", NodeResponses::peers)
            .withOperationId("listPeers", PeersJson.class),
        statusRoute(
                "/v1/cluster", "Get the machines of a clustered validator", NodeResponses::cluster)
            .withOperationId("getCluster", ClusterJson.class),
        HttpOperation.get(
                "/v1/evidence", "List the evidence of validator misbehaviour", this::serveEvidence)
            .withOperationId("listEvidence", EvidenceJson.class),
        HttpOperation.get(
                "/v1/upgrades",
                "List the upgrades on this node",
                call -> Answer.ok(new UpgradesJson(listUpgrades(call))))
            .withOperationId("listUpgrades", UpgradesJson.class),
        HttpOperation.get(
                "/v1/upgrades/{proposal}", "Get the progress of an upgrade", this::serveUpgrade)
            .withOperationId("getUpgrade", UpgradeJson.class),
        HttpOperation.get(
                "/livez", "Check that the node's actors and disks respond", call -> serveLiveness())
            .withOperationId("checkLive", LiveJson.class)
            .asHealthCheck(),
        HttpOperation.get(
                "/readyz", "Check that the node is ready to serve clients", this::serveReadiness)
            .withOperationId("checkReady", ReadyJson.class)
            .withQuery("verbose", "If true, the response lists each check and each condition.")
            .withQuery("cluster", "If true, the node must also be a ready machine of a cluster.")
            .asHealthCheck(),
        HttpOperation.get(
                "/metrics", "Get metrics in the Prometheus text format", this::serveMetrics)
            .withOperationId("getMetrics")
            .withResponseMediaType("text/plain"));
  }

  private HttpOperation statusRoute(
      String template, String summary, Function<NodeStatus, Record> view) {
    return HttpOperation.get(
        template, summary, call -> Answer.ok(view.apply(call.turn().query(node::status))));
  }

  private Answer serveEvidence(Call call) {
    return Answer.ok(NodeResponses.evidence(node.network(), await(node.evidence())));
  }

  private List<UpgradeJson> listUpgrades(Call call) {
    List<UpgradeJson> own = NodeResponses.upgrades(call.turn().query(node::status)).upgrades();
    return own.isEmpty() && Progression.isNeverUpgraded(node.network())
        ? earlierUpgrades.get()
        : own;
  }

  private Answer serveUpgrade(Call call) {
    Hash proposal = call.pathHash("proposal");
    for (UpgradeJson upgrade : listUpgrades(call)) {
      if (upgrade.proposalId().equals(proposal)) {
        return Answer.ok(upgrade);
      }
    }
    throw NodeClient.notFoundError(
        "upgrade", proposal.hex(), "a proposal id from GET /v1/upgrades");
  }

  private Answer serveLiveness() {
    Optional<String> reason = node.findHang().filter(Hang::needsRestart).map(Hang::sentence);
    return reason.isEmpty()
        ? Answer.ok(new LiveJson(true, reason))
        : Answer.of(Status.UNAVAILABLE, Answer.JSON, Json.write(new LiveJson(false, reason)));
  }

  private Answer serveReadiness(Call call) {
    boolean verbose = call.queryFlag("verbose");
    boolean asMachine = call.queryFlag("cluster");
    CompletionStage<Boolean> journal = node.isJournalResponsive();
    NodeStatus status = await(node.status());
    boolean isLeftBehind =
        Stream.of(ChainKind.values()).anyMatch(kind -> LeftBehind.isLeft(node, kind));
    return Health.readinessResponse(status, isLeftBehind, await(journal), asMachine, verbose);
  }

  private Answer serveMetrics(Call call) {
    return Metrics.render(call.turn().query(node::status), node.names(), node.metrics().scrape());
  }
}
