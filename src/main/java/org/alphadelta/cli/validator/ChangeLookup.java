package org.alphadelta.cli.validator;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.ValidatorApi.ChangeDetailJson;
import org.alphadelta.api.json.ValidatorApi.ChangeJson;
import org.alphadelta.api.json.ValidatorApi.ChangeListJson;
import org.alphadelta.api.json.ValidatorApi.ValidatorsJson;
import org.alphadelta.cli.HashPrefix;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;

/** Reads validators and their changes from a node's public port. */
record ChangeLookup(NodeHttpClient node) {
  private static final String PATH = "/v1/validators";

  /** Bounds the requests that a hostile node can cause. */
  private static final int MAX_PAGES = 1_000;

  ValidatorsJson validators() {
    return node.get(PATH, ValidatorsJson.class);
  }

  /**
   * Returns the newest changes, at most {@code limit}. Its {@code nextSkip} tells of older ones.
   */
  ChangeListJson newest(int limit) {
    List<ChangeJson> changes = new ArrayList<>();
    ChangeListJson page = page(0);
    changes.addAll(page.changes());
    for (int i = 1; i < MAX_PAGES && changes.size() < limit && page.nextSkip().isPresent(); i++) {
      page = page(page.nextSkip().get());
      changes.addAll(page.changes());
    }
    return changes.size() > limit
        ? new ChangeListJson(page.height(), changes.subList(0, limit), Optional.of((long) limit))
        : new ChangeListJson(page.height(), changes, page.nextSkip());
  }

  private ChangeListJson page(long skip) {
    return node.get(PATH + "/changes?skip=" + skip, ChangeListJson.class);
  }

  Optional<ChangeDetailJson> find(Hash id) {
    return node.find(PATH + "/changes/" + id, ChangeDetailJson.class);
  }

  /**
   * Returns the change with this id. Fails with exit code 3 if there is none, or 2 if several
   * match.
   */
  ChangeDetailJson get(HashPrefix typed) {
    return typed
        .whole()
        .or(() -> typed.among(Json.list(newest(Integer.MAX_VALUE).changes(), ChangeJson::changeId)))
        .flatMap(this::find)
        .orElseThrow(
            () ->
                OperatorError.no(
                    "unknown-change: "
                        + node
                        + " has no validator change "
                        + typed
                        + ". 'adn validator history' shows the ids."));
  }
}
