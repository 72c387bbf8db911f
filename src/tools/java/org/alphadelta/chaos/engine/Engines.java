package org.alphadelta.chaos.engine;

import java.util.Optional;
import org.alphadelta.consensus.engine.Engine;
import org.alphadelta.consensus.engine.EngineConfig;
import org.alphadelta.consensus.engine.ValueIdCheck;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.crypto.ValidatorKeys;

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
