package org.alphadelta.chaos.nodes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.harness.simulator.ClusterCalls;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.signer.SignerConnection;
import org.alphadelta.signer.SignerFrame;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.guard.GuardState;

/**
 * Records what the simulated signers of one validator store in etcd, and what they answer, for
 * {@code chaos/check/consensus/OneHistory}. The signers' own threads call it.
 */
final class SigningTap implements ClusterCalls.SignerTap {
  private static final int MAC_BYTES = 32;

  /** A value of etcd after its MAC, as docs/reference/formats.md describes it. */
  @Encoded(name = "tapped value", maxBytes = 64 << 20)
  record Value(
      @Field(1) long incarnation,
      @Field(2) long counter,
      @Field(3) Bytes state,
      @Field(value = 4, max = 3) List<Hash> parts)
      implements Canonical {}

  private record Call(SignerConnection end, long id) {}

  private record Request(SignerMessage message, long millis) {}

  private final RunContext run;
  private final NodeHome validator;
  private final Map<Call, Request> open = new HashMap<>();

  SigningTap(RunContext run, NodeHome validator) {
    this.run = run;
    this.validator = validator;
  }

  void onStored(String name, Bytes stored) {
    if (name.matches(".*/state/[0-9a-f]+")) {
      Value value =
          Codec.of(Value.class).decode(stored.slice(MAC_BYTES, stored.length())).orThrow();
      SignRecord state = Codec.of(GuardState.class).decode(value.state()).orThrow().record();
      record(
          state.chain(),
          chain ->
              new Event.StateShared(
                  validator.name(), chain, value.incarnation(), state.watermark(), state.last()));
    }
  }

  @Override
  public void onRead(SignerConnection end, SignerFrame frame) {
    if (frame.message() instanceof SignerMessage.SignConsensus
        || frame.message() instanceof SignerMessage.Recall) {
      open.put(new Call(end, frame.id()), new Request(frame.message(), run.loop().nowMillis()));
    }
  }

  @Override
  public void onWrite(SignerConnection end, SignerFrame frame) {
    Request request = open.remove(new Call(end, frame.id()));
    if (request == null) {
      return;
    }
    if (frame.message() instanceof SignerMessage.State(SignRecord state, int epoch)
        && isOwn(state.validator().firstKey())) {
      record(
          state.chain(),
          chain ->
              new Event.StateAnswered(
                  validator.name(), chain, request.millis(), state.watermark()));
    } else if (frame.message() instanceof SignerMessage.Signed signed
        && request.message() instanceof SignerMessage.SignConsensus asked
        && isOwn(asked.request().message().author())) {
      record(
          asked.chain(),
          chain ->
              new Event.SignatureAnswered(
                  validator.name(), chain, asked.request().toSignedMessage(signed.signature())));
    }
  }

  private boolean isOwn(PublicKey key) {
    return run.homes().roster().find(validator.name()).orElseThrow().keys().contains(key);
  }

  private void record(ChainId id, Function<ChainName, Event> event) {
    run.loop().execute(() -> run.homes().findChain(id.genesis()).map(event).ifPresent(run::record));
  }
}
