package org.alphadelta.chaos.sim;

import java.util.Optional;
import org.alphadelta.consensus.engine.Engine;
import org.alphadelta.consensus.engine.EngineConfig;
import org.alphadelta.consensus.engine.ValueIdCheck;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;

/**
 * Creates the engines of honest nodes: the real ones, unless a test proves that a wrong one is
 * detected.
 */
@FunctionalInterface
public interface Engines {
  Engines REAL = Engine::new;

  Engine create(
      EngineConfig config,
      Engine.Storage storage,
      SignatureVerifier verifier,
      ValueIdCheck names,
      Optional<Signer> signer);
}
