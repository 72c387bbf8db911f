package org.alphadelta.protocol.consensus.engine;

import java.util.List;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;

/** Extracts the messages and effects of an engine's last step, for assertions in stories. */
public final class Said {
  private Said() {}

  static List<String> refusals(EngineStage stage) {
    return stage.effects().stream()
        .filter(e -> e instanceof Effect.PeerRefused)
        .map(e -> ((Effect.PeerRefused) e).reason().code())
        .toList();
  }

  public static List<Hash> decisions(EngineStage stage) {
    return stage.effects().stream()
        .filter(e -> e instanceof Effect.Decided)
        .map(e -> ((Effect.Decided) e).value())
        .toList();
  }

  public static ConsensusMessage.HeightAnswer answer(EngineStage stage) {
    return stage.effects().stream()
        .filter(e -> e instanceof Effect.Send)
        .map(e -> ((Effect.Send) e).message())
        .filter(m -> m instanceof ConsensusMessage.HeightAnswer)
        .map(m -> (ConsensusMessage.HeightAnswer) m)
        .findFirst()
        .orElseThrow();
  }
}
