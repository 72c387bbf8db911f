package org.alphadelta.chaos.attack;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.ProcessHost;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.storage.disk.HomeLayout;
import tools.jackson.databind.JsonNode;

/** Asks the honest node inside for one rotation after another, through its admin port. */
final class RotateAgain extends Attack {
  private final AtomicBoolean asking = new AtomicBoolean();
  private volatile Optional<NodeHttpClient> admin = Optional.empty();

  RotateAgain() {
    super(
        Rule.ROTATE_AGAIN,
        "Asks for a new key whenever it can, like a thief who wants to dodge its replacement or to block upgrades.",
        "The governors' changes and upgrades take effect all the same.",
        CatalogEntry.ON_NODES,
        Need.MEMBER,
        Need.OPERATIONS);
  }

  @Override
  public void tick(Context context) {
    if (context.host() instanceof ProcessHost host && asking.compareAndSet(false, true)) {
      Thread.ofVirtual().name(name()).start(() -> requestRotation(host, context));
    }
  }

  private void requestRotation(ProcessHost host, Context context) {
    try {
      if (admin.isEmpty()) {
        admin = Optional.of(AdminFile.adminClient(new HomeLayout(host.home())));
      }
      String key = post("next-key").path("key").asString("");
      post("rotation?saved=" + key);
      host.execute(() -> context.fired("asks for a new key"));
    } catch (IOException | OperatorError refused) {
      // The node is starting, or its last request still waits.
    } finally {
      asking.set(false);
    }
  }

  private JsonNode post(String route) {
    return admin
        .orElseThrow()
        .post("/v1/admin/validators/" + route, "application/json", Bytes.EMPTY);
  }
}
