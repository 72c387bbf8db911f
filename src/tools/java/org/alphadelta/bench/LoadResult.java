package org.alphadelta.bench;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** What a network made of a load between two moments. */
record LoadResult(NetworkSample from, NetworkSample to, Clients.Progress progress) {
  double perSecond(long count) {
    return count / to.processor().seconds(from.processor());
  }

  ObjectNode json(int validators) {
    double done = Math.max(1, progress.done());
    ObjectNode json = new JsonMapper().createObjectNode();
    json.put("tx_per_second", Rounded.to(1, perSecond(progress.done())));
    json.put("blocks_per_second", Rounded.to(1, perSecond(to.alpha() - from.alpha())));
    json.put("p50_ms", Rounded.to(2, progress.p50Millis()));
    json.put("p99_ms", Rounded.to(2, progress.p99Millis()));
    json.put("cpu_us_per_tx", Rounded.to(0, to.processor().micros(from.processor()) / done));
    json.put("syncs_per_block", Rounded.to(2, to.syncsPerBlock(from, validators)));
    json.put("checks_per_tx", Rounded.to(2, (to.checks() - from.checks()) / done / validators));
    to.processor()
        .others(from.processor())
        .ifPresentOrElse(
            share -> json.put("others_busy", Rounded.to(2, share)),
            () -> json.putNull("others_busy"));
    json.put("delta_blocks_per_second", Rounded.to(1, perSecond(to.delta() - from.delta())));
    json.put("refused", progress.refused());
    json.put("unsent", progress.unsent());
    json.put("bytes_per_tx", Rounded.to(0, progress.doneBytes() / done));
    return json;
  }
}
