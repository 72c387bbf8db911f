package org.alphadelta.chaos.engine;

import java.util.Optional;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.protocol.consensus.engine.Engine;
import org.alphadelta.protocol.consensus.engine.EngineConfig;
import org.alphadelta.protocol.consensus.engine.ValueIdCheck;

/**
 * Creates the consensus engines of honest nodes. Tests can substitute a faulty engine to prove that
 * the simulator detects it.
 */
@FunctionalInterface
public interface Engines {
  Engines REAL = Engine::new;

  Engine create(
      EngineConfig config,
      Engine.Storage storage,
      SignatureVerifier verifier,
      ValueIdCheck names,
      Optional<ValidatorKeys> signer);
}
