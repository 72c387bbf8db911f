package org.alphadelta.operator.proposal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.node.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.node.api.json.ValidatorApi.ChangeListJson;
import org.alphadelta.node.api.json.ValidatorApi.ValidatorsJson;
import org.alphadelta.operator.client.NodeHttpClient;

/** Reads validators and their changes from a node's public port. */
public record ChangeLookup(NodeHttpClient node) {
  private static final String PATH = "/v1/validators";

  /** Bounds the requests that a hostile node can cause. */
  private static final int MAX_PAGES = 1_000;

  public ValidatorsJson fetchValidators() {
    return node.get(PATH, ValidatorsJson.class);
  }

  /**
   * Returns the pending changes, and then the others, newest first. It reads pages until it has
   * more than {@code closed} of the others.
   */
  public List<ChangeJson> fetchPendingAndRecent(int closed) {
    List<ChangeJson> changes = new ArrayList<>();
    Optional<Long> skip = Optional.of(0L);
    for (int i = 0; i < MAX_PAGES && skip.isPresent(); i++) {
      Optional<ChangeListJson> page =
          node.getIfFound(PATH + "/changes?skip=" + skip.get(), ChangeListJson.class);
      page.ifPresent(one -> changes.addAll(one.changes()));
      long found = changes.stream().filter(one -> !one.status().isPending()).count();
      skip = page.flatMap(ChangeListJson::nextSkip).filter(next -> found <= closed);
    }
    return changes;
  }

  /** Returns empty if the node has no validator change with this id. */
  public Optional<ChangeDetailJson> find(Hash id) {
    return node.getIfFound(PATH + "/changes/" + id, ChangeDetailJson.class);
  }
}
