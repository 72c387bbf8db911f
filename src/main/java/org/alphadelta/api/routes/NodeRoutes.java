package org.alphadelta.api.routes;

import static org.alphadelta.api.http.RouteTable.await;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.HttpOperation;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.NodeApi.ClusterJson;
import org.alphadelta.api.json.NodeApi.ConditionsJson;
import org.alphadelta.api.json.NodeApi.EvidenceJson;
import org.alphadelta.api.json.NodeApi.IdentityJson;
import org.alphadelta.api.json.NodeApi.LiveJson;
import org.alphadelta.api.json.NodeApi.PeersJson;
import org.alphadelta.api.json.NodeApi.ReadyJson;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.api.json.NodeApi.UpgradeJson;
import org.alphadelta.api.json.NodeApi.UpgradesJson;
import org.alphadelta.api.json.NodeApi.VersionJson;
import org.alphadelta.core.Hash;
import org.alphadelta.node.NodePort;
import org.alphadelta.node.NodeStatus;
import org.alphadelta.runtime.Hang;

/** Routes that describe the node itself: identity, status, upgrades, health and metrics. */
public record NodeRoutes(NodePort node) {

  public List<HttpOperation> endpoints() {
    return List.of(
        status("/v1/node/identity", "Get the node's keys", NodeResponses::identity)
            .named("getIdentity", IdentityJson.class),
        status("/v1/node/version", "Get the software version", NodeResponses::version)
            .named("getVersion", VersionJson.class),
        status("/v1/node/status", "Get the node's status", NodeResponses::status)
            .named("getStatus", StatusJson.class),
        status(
                "/v1/node/conditions",
                "List what is wrong, with next steps",
                NodeResponses::conditions)
            .named("listConditions", ConditionsJson.class),
        status("/v1/node/peers", "List the connected peers", NodeResponses::peers)
            .named("listPeers", PeersJson.class),
        status(
                "/v1/cluster",
                "Get the machines and takeovers of a clustered validator",
                NodeResponses::cluster)
            .named("getCluster", ClusterJson.class),
        HttpOperation.get(
                "/v1/evidence", "List the evidence of validator misbehaviour", this::evidence)
            .named("listEvidence", EvidenceJson.class),
        status("/v1/upgrades", "List the upgrades on this node", NodeResponses::upgrades)
            .named("listUpgrades", UpgradesJson.class),
        HttpOperation.get(
                "/v1/upgrades/{proposal}", "Get the progress of an upgrade", this::upgrade)
            .named("getUpgrade", UpgradeJson.class),
        HttpOperation.get(
                "/livez", "Check that the node's actors and disks respond", call -> live())
            .named("checkLive", LiveJson.class)
            .vital(),
        HttpOperation.get("/readyz", "Check that the node is ready to serve clients", this::ready)
            .named("checkReady", ReadyJson.class)
            .with("verbose", "If true, the response lists each check and each condition.")
            .vital(),
        HttpOperation.get("/metrics", "Get metrics in the Prometheus text format", this::metrics)
            .named("getMetrics")
            .producing("text/plain"));
  }

  private HttpOperation status(String template, String summary, Function<NodeStatus, Record> view) {
    return HttpOperation.get(
        template, summary, call -> Answer.ok(view.apply(await(node.status()))));
  }

  private Answer evidence(Call call) {
    return Answer.ok(NodeResponses.evidence(node.network(), await(node.evidence())));
  }

  private Answer upgrade(Call call) {
    Hash proposal = call.hash("proposal");
    for (NodeStatus.UpgradeProgress upgrade : await(node.status()).upgrades()) {
      if (upgrade.proposal().equals(proposal)) {
        return Answer.ok(NodeResponses.upgrade(upgrade));
      }
    }
    throw NodeClient.unknown("upgrade", proposal.hex(), "a proposal id from GET /v1/upgrades");
  }

  private Answer live() {
    Optional<String> reason = node.hang().filter(Hang::isDead).map(Hang::sentence);
    return reason.isEmpty()
        ? Answer.ok(new LiveJson(true, reason))
        : Answer.of(Status.UNAVAILABLE, Answer.JSON, Json.write(new LiveJson(false, reason)));
  }

  private Answer ready(Call call) {
    boolean verbose = call.flag("verbose");
    CompletionStage<Boolean> journal = node.journalAnswers();
    return Health.answer(await(node.status()), await(journal), verbose);
  }

  private Answer metrics(Call call) {
    return Metrics.text(await(node.status()), node.names(), node.metrics().scrape());
  }
}
